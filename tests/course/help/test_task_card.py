"""What a task's cell shows in the notebook."""

import re

import pytest

from k8scourse.course.help.task_card import TaskCard
from tests.support.small_tasks import goal, small_task


def card_of(*, has_text=True, **content):
    files = {"given.yaml": "kind: Pod", "empty.yaml": "\n"}
    task = small_task(goal("a"), goal("deploys"), goal("earlier-b"), files=files, **content)
    return TaskCard("chapter/small 2", task, task.variant("2"), has_text)


@pytest.mark.parametrize(("kind", "is_listed"), [("practice", True), ("exam", False), ("incident", False)])
def test_a_card_lists_its_own_goals_and_given_files_unless_they_are_not_to_be_seen_yet(kind, is_listed):
    card = card_of(type=kind)
    assert repr(card) == "Your turn: Small\n\nDo it." + ("\n\n- [ ] `a` exists." if is_listed else "")
    assert re.findall(r"\w+\.yaml", card.html()) == (["given.yaml"] if is_listed else [])


def test_a_card_renders_lists_and_emphasis():
    html = re.sub(r' style="[^"]*"|\n', "", card_of(task="Do **all this**:\n- a - b\n- `c`\n\n- d").html())
    assert (
        "<p>Do <strong>all this</strong>:</p><ul><li>a - b</li><li><code>c</code></li></ul><ul><li>d</li></ul>" in html
    )


def test_a_button_opens_the_variant_and_is_not_stored_with_a_tasks_text():
    forms = card_of()._repr_html_(), card_of().html(has_button=True), card_of(has_text=False)._repr_html_()
    assert ['data-k8s-task="chapter/small 2"' in html for html in forms] == [False, True, True]
    assert ["Do it." in html for html in forms] == [True, True, False]
