"""A learner's own files in Download my work and Restore my work."""

import io
import random
import zipfile
from pathlib import Path

import pytest

from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.own_files import MAX_OWN_FILES, OWN_FOLDER
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.grading.submissions.discovery import find_submissions
from k8scourse.grading.submissions.work_folders import WorkFolders
from k8scourse.upgrades.work import PROGRESS_LOCK, PROGRESS_PATH


def folder_with(folder: Path, files: dict[str, bytes]) -> Path:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return folder


def files_in(folder: Path) -> dict[str, bytes]:
    """Return the files, without those with which every restore records the format of the folder."""
    files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    return {name: files[name] for name in sorted(files.keys() - {PROGRESS_PATH, PROGRESS_LOCK})}


def archive_with(*names: str) -> bytes:
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as packed:
        for name in names:
            packed.writestr(name, b"theirs")
    return archive.getvalue()


def test_data_returns_to_its_place_and_anything_else_is_set_aside(tmp_path: Path) -> None:
    data = {"web.yaml": b"1", "notebooks/my notes/größe.txt": b"", "web.yaml.bak": b"3", "a.png": b"\x89\xff"}
    others = {"notebooks/helper.py": b"5", "app/.dockerignore": b"6"}
    first = folder_with(tmp_path / "first", data | others)
    archive, notes = pack_work(first)
    restored = restore_work(archive, tmp_path / "second")
    assert notes == []
    assert files_in(tmp_path / "second") == data | {OWN_FOLDER + name: content for name, content in others.items()}
    assert "notebooks/helper.py" in restored.notes[-1]
    assert restore_work(pack_work(tmp_path / "second")[0], first).written == []


@pytest.mark.parametrize(
    "name",
    [
        "notebooks/yaml.py",
        "notebooks/yaml.txt.pyc",
        "jupyter_server_config.json",
        "course.json",
        "notebooks/.k8scourse.json",
        ".pre-commit-config.yaml",
        "notebooks/a.dist-info/entry_points.txt",
        "MY-WORK/a.yaml",
        "NOTEBO~1/a.yaml",
        "a.svg",
        "Makefile",
    ],
)
def test_a_file_that_a_program_could_act_on_stays_aside(tmp_path: Path, name: str) -> None:
    restore_work(archive_with(OWN_FOLDER + name), tmp_path)
    assert list(files_in(tmp_path)) == [OWN_FOLDER + name]


@pytest.mark.parametrize("name", ["../a.yaml", "/tmp/a.yaml", "C:/a.yaml", ".git/a.txt", "beside-a-module.ipynb"])
def test_a_hostile_path_is_refused(tmp_path: Path, name: str) -> None:
    with pytest.raises(ArchiveError):
        restore_work(archive_with(OWN_FOLDER + name), tmp_path / "work")
    assert files_in(tmp_path) == {}


def test_no_file_is_overwritten_and_no_link_is_followed(tmp_path: Path) -> None:
    private = folder_with(tmp_path / "private", {"key.txt": b"secret"})
    work = folder_with(tmp_path / "work", {"a.yaml": b"mine"})
    (work / "link").symlink_to(private)
    (work / "key.txt").symlink_to(private / "key.txt")
    assert zipfile.ZipFile(io.BytesIO(pack_work(work)[0])).namelist() == [PROGRESS_PATH, f"{OWN_FOLDER}a.yaml"]
    archive = archive_with(*(OWN_FOLDER + name for name in ("a.yaml", "link/b.txt", "key.txt", "c.txt")), "c.txt/d.md")
    restore_work(archive, work)
    assert files_in(private) == {"key.txt": b"secret"}
    assert ((work / "a.yaml").read_bytes(), (work / "a.yaml.restored").read_bytes()) == (b"mine", b"theirs")
    assert restore_work(archive, work).written == []


def test_a_script_travels_beside_its_copy_from_an_earlier_restore(tmp_path: Path) -> None:
    first = folder_with(tmp_path / "first", {"a.py": b"new", f"{OWN_FOLDER}a.py": b"old"})
    restore_work(pack_work(first)[0], tmp_path / "second")
    assert sorted(files_in(tmp_path / "second").values()) == [b"new", b"old"]


@pytest.mark.slow
def test_own_files_leave_the_download_small_enough_for_a_browser(tmp_path: Path) -> None:
    photos = {f"{number}.png": random.Random(number).randbytes(2_500_000) for number in range(3)}
    tool = {f"a/tool/{number}.js": b"" for number in range(MAX_OWN_FILES)}
    archive, (note,) = pack_work(folder_with(tmp_path, {**photos, **tool, "z.yaml": b"", "z.md": b""}))
    names = zipfile.ZipFile(io.BytesIO(archive)).namelist()
    assert len(archive) < 7 * 1024 * 1024
    assert len(names) == MAX_OWN_FILES + 2
    assert {"z.md", f"{OWN_FOLDER}z.yaml"} <= set(names)
    assert "2.png" in note


def test_a_grader_takes_no_own_file_for_an_answer(tmp_path: Path) -> None:
    own = {"scale-out.yaml": b"draft", "old.zip": archive_with("a.ipynb"), "old/my-work/progress.json": b"{}"}
    archive, (note,) = pack_work(folder_with(tmp_path / "work", {"my-work/progress.json": b"{}", **own}))
    (submission,) = find_submissions(folder_with(tmp_path / "in", {"ann.zip": archive}), extract_dir=tmp_path / "out")
    work = WorkFolders(submission)
    assert (len(work.roots), submission.notebooks, submission.rejected_files) == (1, (), ())
    assert all(map(work.is_written_by_course, submission.other_files))
    assert "old.zip" in note
