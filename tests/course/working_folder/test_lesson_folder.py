"""Running a lesson again never loses what the learner wrote."""

from pathlib import Path

from k8scourse.course.working_folder.lesson_folder import LessonFolder


def contents(root: Path) -> dict[str, bytes]:
    return {path.relative_to(root).as_posix(): path.read_bytes() for path in root.rglob("*") if path.is_file()}


def test_each_overwritten_edit_gets_its_own_copy(tmp_path: Path) -> None:
    root = tmp_path / "lesson"
    root.mkdir()
    folder = LessonFolder(root)
    for edit in (b"cell", b"first", b"second"):
        folder.write_bytes("a", edit)
        with folder.running_cell():
            folder.write_bytes("a", b"cell")
    assert contents(root) == {"a": b"cell", "a.bak": b"first", "a.bak1": b"second"}


def test_a_new_run_keeps_edits_and_copies_and_renews_the_other_starting_files(tmp_path: Path) -> None:
    root = tmp_path / "lesson"
    root.mkdir()
    folder = LessonFolder(root)
    folder.begin_run({"app/edited": "old", "app/untouched": "old", "app/same": "same"})
    folder.write_bytes("app/edited", b"mine")
    folder.write_bytes("app/copy", b"old")
    folder.begin_run({"app/edited": "new", "app/untouched": "new", "app/same": "same"})
    with folder.running_cell():
        assert contents(root) == {
            "app/edited": b"mine",
            "app/copy": b"old",
            "app/untouched": b"new",
            "app/same": b"same",
        }
    assert contents(tmp_path / "lesson.previous") == {"app/untouched": b"old"}
