"""Restore my work."""

import base64
import io
import json
import zipfile
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.course import Attempt
from k8scourse.course.extension.replies import download_reply, original_reply, restore_reply
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.course_files import cell_sources
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.host.workspace import DownloadError
from k8scourse.upgrades.work import PROGRESS_PATH
from tests.support.course.transfer import NOTEBOOK, POD, TASK, add_cell, contents, run_manifest_cell, zipped


def test_the_commands_move_attempts_files_and_notebooks(home: Path, binder: Path, tmp_path: Path) -> None:
    Attempt.open(TASK, binder).run("kubectl create namespace mine")
    for folder in (home, binder):
        run_manifest_cell(folder)
    (binder / POD).write_text("mine")
    add_cell(binder, "My note on `kubectl get mine`", "markdown")
    file = str(tmp_path / "work.zip")
    assert main(["work", "download", file, "--folder", str(binder)]) == 0
    assert main(["work", "restore", file, "--folder", str(home)]) == 0
    assert "mine" in str(Attempt.open(TASK, home).cluster.shell("kubectl get namespaces"))
    assert (home / POD).read_text() == "mine"
    assert "kubectl get mine" in (home / NOTEBOOK).read_text("utf-8")
    assert "<script>" not in (home / NOTEBOOK).read_text("utf-8")
    restored, original = (json.loads((folder / NOTEBOOK).read_bytes())["metadata"] for folder in (home, binder))
    assert restored == original  # Without its version, an edited lesson would be taken for an outdated one.


def test_edits_on_both_sides_are_kept_and_a_second_restore_changes_nothing(home: Path, binder: Path) -> None:
    for folder in (home, binder):
        run_manifest_cell(folder)
        (folder / POD).write_text(folder.name)
        add_cell(folder, f"%%shell\necho {folder.name}")
    archive, _ = pack_work(binder)
    restore_work(archive, home)
    assert (home / POD).read_text() == "home"
    assert (home / f"{POD}.restored").read_text() == "binder"
    assert "echo home" in (home / NOTEBOOK).read_text("utf-8")
    assert "echo binder" in (home / NOTEBOOK).with_suffix(".restored.ipynb").read_text("utf-8")
    assert restore_work(archive, home).written == []


def work_in_notebook(folder: Path, *commands: str) -> None:
    attempt = Attempt.open(TASK, folder)
    for command in commands:
        attempt.run(command)
    (log,) = attempt.answers().values()
    notebook = json.loads((folder / NOTEBOOK).read_text("utf-8"))
    notebook["cells"][-1]["source"] = f"%%answer {TASK}\n{log}"
    (folder / NOTEBOOK).write_text(json.dumps(notebook), "utf-8")


@pytest.mark.parametrize("is_archive_newer", [False, True])
def test_an_answer_that_was_continued_is_no_conflict(home: Path, binder: Path, is_archive_newer: bool) -> None:
    newer, older = (binder, home) if is_archive_newer else (home, binder)
    work_in_notebook(older, "kubectl create namespace first")
    work_in_notebook(newer, "kubectl create namespace first", "kubectl create namespace second")
    restore_work(pack_work(binder)[0], home)
    assert "namespace second" in (home / NOTEBOOK).read_text("utf-8")
    assert not list(home.rglob("*.restored*"))


def test_answers_that_went_different_ways_are_both_kept(home: Path, binder: Path) -> None:
    for folder in (home, binder):
        work_in_notebook(folder, f"kubectl create namespace {folder.name}")
    restore_work(pack_work(binder)[0], home)
    assert "namespace home" in (home / NOTEBOOK).read_text("utf-8")
    assert "namespace binder" in (home / NOTEBOOK).with_suffix(".restored.ipynb").read_text("utf-8")


def test_restoring_never_lowers_a_score(home: Path) -> None:
    for best in (12, 3):
        entries = {TASK: {"best": best, "points": 12, "solved": best == 12}}
        restore_work(zipped(("my-work/progress.json", json.dumps(entries).encode())), home)
    entry = Progress(home).read()[TASK]
    assert (entry["best"], entry["solved"]) == (12, True)


@pytest.mark.parametrize("source", ["import os", "%%shell\nls"])
def test_an_added_code_cell_comes_back_as_text_in_a_copy(home: Path, binder: Path, source: str) -> None:
    add_cell(binder, source)
    (copy,) = restore_work(pack_work(binder)[0], home).written
    assert copy == NOTEBOOK.replace(".ipynb", ".restored.ipynb")
    assert ("raw", source) in cell_sources((home / copy).read_bytes())


def test_a_lesson_cannot_download(tmp_path: Path) -> None:
    with pytest.raises(DownloadError, match="no network"):
        LessonFolder(tmp_path).download("http://127.0.0.1:1/")


def test_links_in_the_working_folder_are_not_followed(home: Path, tmp_path: Path) -> None:
    (tmp_path / "private").mkdir()
    (tmp_path / "private" / "key").write_text("secret")
    (home / "notebooks/files").mkdir()
    (home / "notebooks/files/demo").symlink_to(tmp_path / "private")
    archive, notes = pack_work(home)
    assert zipfile.ZipFile(io.BytesIO(archive)).namelist() == [PROGRESS_PATH]
    assert "notebooks/files/demo" in notes[0]
    with pytest.raises(ArchiveError):
        restore_work(zipped((POD, b"x")), home)


def test_a_lesson_is_reset_to_the_learners_first_copy_and_no_other_file_is_read(pristine: Path) -> None:
    first_copy = json.loads((pristine / "notebooks/00-start.ipynb").read_text(encoding="utf-8"))
    assert original_reply("notebooks/00-start.ipynb") == {"cells": first_copy["cells"]}
    assert original_reply(f"notebooks/../{NOTEBOOK}").keys() == {"error"}


def stored_by_browser(folder: Path, pristine: Path) -> dict[str, str]:
    """The static site stores only the files that differ from those that it serves. It takes no locks."""
    served = {path.relative_to(pristine): content for path, content in contents(pristine).items()}
    return {
        path.relative_to(folder).as_posix(): base64.b64encode(content).decode()
        for path, content in contents(folder).items()
        if served.get(path.relative_to(folder)) != content and not path.name.endswith("-lock")
    }


@pytest.mark.slow
def test_the_files_of_a_browser_are_packed_and_merged_like_a_folder(home: Path, binder: Path, pristine: Path) -> None:
    Attempt.open(TASK, binder).run("kubectl create namespace mine")
    add_cell(binder, "import os")  # The other browser has never opened this notebook.
    for folder in (home, binder):
        run_manifest_cell(folder)
        (folder / POD).write_text(folder.name)
    encoded = download_reply(stored_by_browser(binder, pristine))["archive"]
    assert base64.b64decode(encoded) == pack_work(binder)[0]
    stored = stored_by_browser(home, pristine)
    reply = restore_reply(encoded, stored)
    assert reply["notes"] == restore_work(base64.b64decode(encoded), home).notes
    assert stored | reply["files"] == stored_by_browser(home, pristine)
    assert NOTEBOOK not in reply["files"]


@pytest.mark.slow
def test_a_download_with_unsaved_text_is_restored(home: Path, binder: Path, pristine: Path) -> None:
    run_manifest_cell(binder)
    reply = download_reply(stored_by_browser(binder, pristine), [("web.yaml", "typed"), ("yaml.py", "import os")])
    restored = restore_work(base64.b64decode(reply["archive"]), home)
    assert POD in restored.written
    assert "unsaved/1-web.yaml" in restored.notes[1]
    assert not (home / "unsaved").exists()


def test_each_different_version_of_a_note_gets_one_copy(tmp_path: Path) -> None:
    for text in (b"1", b"2", b"3", b"2", b"1"):
        restore_work(zipped(("a.md", text)), tmp_path)
    notes = {path.name: path.read_bytes() for path in tmp_path.glob("*.md")}
    assert notes == {"a.md": b"1", "a.restored.md": b"2", "a.restored2.md": b"3"}


def downloaded_files(folder: Path) -> dict[str, bytes]:
    (folder / "notes-zoë.md").write_text("mine")
    with zipfile.ZipFile(io.BytesIO(pack_work(folder)[0])) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


@pytest.mark.parametrize("top", ["", "./", "k8scourse-work 2/", "Downloads\\work\\"])
@pytest.mark.parametrize("is_wrapped", [False, True])
def test_a_download_is_restored_after_it_was_unpacked_and_compressed_again(home, binder, top, is_wrapped) -> None:
    added = {".DS_Store": b"", "my-work/Thumbs.db": b"", "notebooks/yaml.py": b"", "../outside.md": b""}
    members = [(top + name, content) for name, content in (downloaded_files(binder) | added).items()]
    archive = zipped(*members, (f"__MACOSX/{top}._notes-zoë.md", b""))
    restored = restore_work(zipped(("work.zip", archive)) if is_wrapped else archive, home)
    assert restored.written == ["notes-zoë.md"]
    assert restored.notes[1:] == ["Left out, because it is not course work: 'notebooks/yaml.py', '../outside.md'."]


def test_the_command_restores_the_folder_of_an_unpacked_download(home, binder, tmp_path) -> None:
    with zipfile.ZipFile(io.BytesIO(zipped(*downloaded_files(binder).items()))) as archive:
        archive.extractall(tmp_path / "unpacked")
    assert main(["work", "restore", "--folder", str(home), str(tmp_path)]) == 1
    assert main(["work", "restore", "--folder", str(home), str(tmp_path / "unpacked")]) == 0
    assert (home / "notes-zoë.md").read_text() == "mine"


def test_two_downloads_in_one_archive_are_refused(home) -> None:
    with pytest.raises(ArchiveError, match="several downloads"):
        restore_work(zipped((f"a/{PROGRESS_PATH}", b"{}"), (f"b/{PROGRESS_PATH}", b"{}")), home)
