"""The progress file is replaced atomically and is optional."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.checking.result import GoalResult, TaskResult
from k8scourse.course.working_folder.progress import Progress

RESULT = TaskResult(
    "taints/x", "v1", "self-study", "0.1.0", (GoalResult("a", "passed", 3, "s"), GoalResult("b", "failed", 2, "s"))
)


def test_two_writers_lose_no_entry(tmp_path: Path) -> None:
    def write(chapter: str) -> None:
        for number in range(30):
            Progress(tmp_path).merge({f"{chapter}/{number}": {"solved": True}})

    with ThreadPoolExecutor() as writers:
        list(writers.map(write, ("rbac", "taints")))
    assert len(Progress(tmp_path).read()) == 60


def test_a_lower_score_never_replaces_a_higher_one(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.record(RESULT)
    progress.record(replace(RESULT, goals=(replace(RESULT.goals[0], verdict="failed"), RESULT.goals[1])))
    assert progress.read() == {"taints/x": {"best": 3, "points": 5, "solved": False}}


def test_each_variant_has_its_own_entry(tmp_path: Path) -> None:
    Progress(tmp_path).record(replace(RESULT, variant="ada"))
    assert list(Progress(tmp_path).read()) == ["taints/x ada"]


def test_merging_ignores_values_of_the_wrong_type(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.record(RESULT)
    progress.merge({"taints/x": {"best": "9", "points": 10**30, "solved": True, "script": "<b>"}, "other": 7})
    assert progress.read() == {"taints/x": {"best": 3, "points": 5, "solved": True}}


def test_a_damaged_file_is_replaced(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.path.parent.mkdir()
    for text in ("{", "[]", '{"taints/x": 7}', "\x00"):
        progress.path.write_text(text)
        progress.record(RESULT)
        assert progress.read()["taints/x"]["best"] == 3
    assert list(progress.folder.iterdir()) == [progress.path]


@pytest.mark.parametrize(
    ("first", "second", "merged"),
    [
        ({"best": 3, "helped": False}, {"best": 1, "helped": True}, {"best": 3, "helped": True}),
        ({"due": "2026-03-09", "passes": 1}, {"due": "2026-03-02", "passes": 2}, {"due": "2026-03-09", "passes": 2}),
        (
            {"reviews": 1, "due": "2026-03-09", "passes": 2, "solved": True},
            {"reviews": 2, "due": "2026-03-02", "passes": 0, "solved": False},
            {"reviews": 2, "due": "2026-03-02", "passes": 0, "solved": True},
        ),
        ({"best": 0}, {"points": -1, "passes": True, "solved": 1, "opened": "x" * 201}, {"best": 0}),
    ],
)
def test_merging_in_either_order_keeps_the_higher_values_and_the_later_review(
    tmp_path: Path, first: dict, second: dict, merged: dict
) -> None:
    progress = Progress(tmp_path)
    progress.merge({"a": first, "b": second, "other": {"best": 1}})
    progress.merge({"a": second, "b": first})
    assert progress.read() == {"a": merged, "b": merged, "other": {"best": 1}}
