"""The names by which an assignment includes the tasks of lessons."""

from types import SimpleNamespace

import pytest

from k8scourse.content.loader import TaskNotFoundError
from k8scourse.grading.classroom import lesson_tasks

KNOWN = ["pods/extra", "pods/label", "pods/run", "project/extra", "start/try"]


@pytest.fixture(autouse=True)
def small_course(monkeypatch: pytest.MonkeyPatch) -> None:
    pages = [
        SimpleNamespace(core=True, tasks=["pods/run", "pods/label", "pods/exercise"]),
        SimpleNamespace(core=False, tasks=["pods/extra", "project/extra"]),
    ]
    monkeypatch.setattr(
        lesson_tasks, "readable_outline", lambda: SimpleNamespace(chapters=[SimpleNamespace(pages=pages)])
    )
    monkeypatch.setattr(lesson_tasks, "milestone_ids", lambda project: ["project/extra"])


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["pods"], ["pods/run", "pods/label"]),
        (["pods/label", "pods/*"], ["pods/label", "pods/run", "pods/extra"]),
        (["project", "start/try"], ["project/extra", "start/try"]),
    ],
)
def test_a_chapter_selects_its_core_tasks_once_and_in_order(names: list[str], expected: list[str]) -> None:
    assert lesson_tasks.select_tasks(names, KNOWN) == expected


def test_a_chapter_keeps_a_task_that_was_handed_out_before_its_lesson_became_optional() -> None:
    issued = ["pods/extra", "pods/exercise", "pods/run"]
    assert lesson_tasks.select_tasks(["pods"], KNOWN, issued) == ["pods/run", "pods/label", "pods/extra"]


def test_a_name_that_selects_nothing_is_an_error() -> None:
    with pytest.raises(TaskNotFoundError, match="did you mean pods"):
        lesson_tasks.select_tasks(["pods", "pod"], KNOWN)
