from pathlib import Path

import pytest

from k8scourse.course.working_folder.course_files import HASH_RECORD_FILE
from k8scourse.course.working_folder.folder_search import choose_working_folder


def add_course(folder: Path) -> None:
    (folder / "notebooks").mkdir(parents=True)
    (folder / "notebooks" / HASH_RECORD_FILE).touch()


@pytest.mark.parametrize(
    ("courses", "shown", "last_used", "expected"),
    [
        ([], "term", "deleted", "term/kubernetes-course"),
        (["work"], "statistics", None, "work"),
        (["classes/spring/k8s"], "", None, "classes/spring/k8s"),
        (["a", "b"], "b/notebooks", "a", "b"),
        (["a", "b"], "", "b", "b"),
        (["a", "term/b"], "term", "a", "term/b"),
        ([".trash/work", ".."], "", None, "kubernetes-course"),
    ],
)
def test_the_nearest_working_folder_is_continued(
    tmp_path: Path, courses: list[str], shown: str, last_used: str | None, expected: str
) -> None:
    root = tmp_path / "home"
    for name in courses:
        add_course(root / name)
    (root / shown).mkdir(parents=True, exist_ok=True)
    assert choose_working_folder(root, root / shown, last_used and root / last_used) == root / expected


def test_neither_a_shared_copy_nor_an_unrelated_folder_is_taken(tmp_path: Path) -> None:
    root = tmp_path / "home"
    (root / "kubernetes-course").mkdir(parents=True)
    add_course(tmp_path / "class")
    (root / "shared").symlink_to(tmp_path / "class")
    assert choose_working_folder(root, root) == root / "kubernetes-course-2"
