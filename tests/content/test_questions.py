"""Reading the predictions and the questions from lessons, and choosing those that return."""

import json
from types import SimpleNamespace

import pytest

from k8scourse.content import questions
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir, using_course
from k8scourse.content.notebook_files import notebook_files
from k8scourse.content.questions import (
    course_predictions,
    course_questions,
    option_key,
    prediction_key,
    questions_data,
    returning_questions,
)
from k8scourse.content.routes import CORE
from k8scourse.content.syllabus import course_syllabus

QUESTION = """**Predict:** is the [Pod](https://example.com) **ready**?

<details><summary>A. <code>a &lt; b</code></summary>

> **Incorrect.** It is **not**.

</details>
<details><summary>B. No</summary>

> **Correct.** It waits.

</details>
"""


def test_a_key_depends_on_the_words_but_not_on_markup_or_the_order_of_the_options():
    key = prediction_key("Is `web` ready?", ["`yes`", "no"])
    assert key == prediction_key("Is web ready?", ["no", "yes"])
    assert key != prediction_key("Is web ready?", ["never", "yes"])
    assert key != prediction_key("Is db ready?", ["no", "yes"])


def test_a_prediction_comes_with_two_earlier_cells_and_the_one_that_follows_it_directly(tmp_path, monkeypatch):
    sources = ["%%shell\none", "%%manifest a.yaml\ntwo", "%%shell\nthree", QUESTION, "Text", QUESTION, "%%shell\nfour"]
    (tmp_path / "lesson.ipynb").write_text(json.dumps({"cells": [{"source": [source]} for source in sources]}))
    monkeypatch.setattr(questions, "content_file", lambda _, name: tmp_path / name)
    first, second = questions._read_predictions(SimpleNamespace(file="lesson.ipynb"))
    assert first.question == "is the Pod ready?"
    assert first.options == (("`a < b`", False, "It is not."), ("No", True, "It waits."))
    assert first.before == ("# File: a.yaml\ntwo", "three")
    assert (first.after, second.after) == ("", "four")


def test_an_option_has_the_key_of_its_rendered_text_and_of_no_other_option():
    assert option_key("`0/1` and  *ready*") == option_key("0/1 and ready")
    assert option_key("a < b") != option_key("a > b")
    for prediction in course_predictions().values():
        assert len({option.id for option in prediction.options}) == len(prediction.options)


def explain(text, attributes=""):
    details = f"<details{attributes}><summary>A good answer</summary>\n\n- One\n- Two\n\n</details>"
    return f"**Explain it:** {text}\n\n{details}"


def write_course(folder, chapters, *sources):
    (folder / "course.yaml").write_text(f"title: Ours\nchapters: {chapters}\n")
    cells = [{"cell_type": "markdown", "source": source} for source in ("# Lab", *sources)]
    (folder / "notebooks" / "ours").mkdir(parents=True)
    (folder / "notebooks" / "ours" / "01-Lab one.ipynb").write_text(json.dumps({"cells": cells}))


def test_a_teachers_lesson_has_predictions_and_questions_with_ids_that_can_name_files(tmp_path):
    with_listing = "Why?\n\n```yaml\na: 1\n```"
    sources = [QUESTION, explain(with_listing), explain("How?"), explain("Who?", ' id="../x"'), "**Explain it:** aloud"]
    write_course(tmp_path, "[ours]", *sources)
    built_in = len(course_predictions())
    with using_course(tmp_path):
        assert len(course_predictions()) == built_in + 1
        own = [question for question in course_questions().values() if question.page.chapter == "ours"]
    assert [(question.id, question.text, question.answer_file) for question in own] == [
        ("ours/lab-one", with_listing, "explanations/ours.lab-one.md"),
        ("ours/lab-one-2", "How?", "explanations/ours.lab-one-2.md"),
        ("ours/-x", "Who?", "explanations/ours.-x.md"),
    ]
    assert own[0].good_answer == "- One\n- Two"


@pytest.mark.parametrize("route", course_outline().routes, ids=lambda route: route.name)
def test_each_later_chapter_asks_two_earlier_questions_of_the_route_and_none_returns_twice(route):
    outline = course_outline()
    returning = returning_questions(outline, route, course_questions())
    files = [page.file for page in outline.pages_on(route)]
    assert [len(asked) for asked in returning.values()] == [0] + [2] * (len(returning) - 1)
    ids = [question.id for asked in returning.values() for question in asked]
    assert len(set(ids)) == len(ids)
    for file, asked in returning.items():
        assert {question.page.file for question in asked} <= set(files[: files.index(file)])


def test_probes_rollouts_and_configuration_return_on_the_core_path():
    core = next(route for route in course_outline().routes if route.name == CORE)
    returning = returning_questions(course_outline(), core, course_questions()).values()
    ids = {question.id for asked in returning for question in asked}
    assert ids >= {"concepts/probes", "concepts/rolling-updates", "concepts/configmaps-and-secrets"}


def test_questions_return_only_from_the_lessons_that_a_teacher_has_chosen_in_their_order(tmp_path):
    write_course(tmp_path, "[{name: rbac, lessons: [cluster-roles]}, ours, taints]", explain("Why?"))
    with using_course(tmp_path):
        data = questions_data(course_outline(), notebook_files(content_dir("notebooks"), course_syllabus()))
    assert {question["answer_file"]: question["returns_in"][CORE] for question in data if question["returns_in"]} == {
        "explanations/rbac.cluster-roles.md": "notebooks/ours/01-Lab one.ipynb",
        "explanations/ours.lab-one.md": "notebooks/03-taints-and-tolerations/04-project.ipynb",
    }
