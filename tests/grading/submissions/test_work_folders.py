"""Which of a learner's files the course itself has written."""

from pathlib import Path

import pytest

from k8scourse.grading.submissions.discovery import Submission
from k8scourse.grading.submissions.work_folders import WorkFolders, saved_attempt
from k8scourse.tasks.assignment_file import FOLDER, MANIFEST


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("my-work/demo/place.jsonl", ("demo/place", "self-study")),
        ("ada/my-work/demo/place@0123456789ab.jsonl", ("demo/place", "0123456789ab")),
        ("my-work/demo/place@review-1.jsonl", None),
        ("my-work/demo/place.jsonl.bak", None),
        ("not-my-work/demo/place.jsonl", None),
    ],
)
def test_the_path_of_a_log_names_its_task_and_variant(path: str, expected: tuple[str, str] | None) -> None:
    assert saved_attempt(Path(path)) == expected


def test_a_file_belongs_to_the_innermost_working_folder() -> None:
    outer = Path("download/ada/work")
    inner = outer / "copy"
    files = (
        outer / "my-work/demo/place.jsonl",
        inner / FOLDER / "lab" / MANIFEST,
        inner / "a.yaml",
        outer.parent / "a.yaml",
    )
    folders = WorkFolders(Submission("ada", (), Path("download"), other_files=files))
    assert [folders.root_of(path) for path in files] == [outer, inner, inner, None]
    assert [folders.is_written_by_course(path) for path in files] == [True, True, False, False]
