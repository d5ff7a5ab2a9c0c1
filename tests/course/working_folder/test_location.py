"""A notebook or a command finds its working folder."""

from pathlib import Path

from k8scourse.course.working_folder.location import working_folder


def test_the_working_folder_holds_the_copies_of_chapters_and_exercises(tmp_path: Path) -> None:
    inner = tmp_path / "exercises" / "taints" / "x"
    inner.mkdir(parents=True)
    assert working_folder(inner) == inner.resolve()
    (tmp_path / "exercises" / ".k8scourse.json").write_text("{}")
    assert working_folder(inner) == tmp_path.resolve()


def test_the_working_folder_is_found_from_the_folder_where_lab_ran(tmp_path: Path) -> None:
    (tmp_path / "work" / "exercises").mkdir(parents=True)
    assert working_folder(tmp_path) == tmp_path.resolve()
    (tmp_path / "work" / "exercises" / ".k8scourse.json").write_text("{}")
    assert working_folder(tmp_path) == tmp_path.resolve() / "work"
