"""When the answer cells are written."""

import pytest

from k8scourse.session.actions import Action
from k8scourse.widgets.answer_mirror import AnswerMirror
from tests.support.small_tasks import create, small_attempt


@pytest.mark.parametrize(
    ("kind", "action", "is_stale", "has_cells"),
    [
        ("exercise", Action("wait", seconds=1), False, False),
        ("exercise", Action("line", "true"), True, True),
        ("practice", Action("line", "true"), True, False),
    ],
)
def test_only_work_on_an_exercise_is_written_to_cells(tmp_path, kind, action, is_stale, has_cells):
    attempt = small_attempt(tmp_path, type=kind)
    mirror = AnswerMirror(attempt)
    mirror.update()
    attempt.do(action)
    assert mirror.is_stale == is_stale
    mirror.update()
    assert (mirror.is_stale, bool(mirror.message)) == (False, has_cells)


def test_starting_over_takes_the_work_out_of_the_cell(tmp_path):
    attempt = small_attempt(tmp_path, type="exercise")
    mirror = AnswerMirror(attempt)
    attempt.run(create("a"))
    mirror.update()
    before = mirror.message
    attempt.start_over()
    mirror.update()
    assert [f"{cell}\n$ {create('a')}" for cell in mirror.message["cells"]] == before["cells"]
    assert mirror.message["version"] != before["version"]
