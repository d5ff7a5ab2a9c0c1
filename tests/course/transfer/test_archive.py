"""Download my work and Restore my work."""

from __future__ import annotations

import base64
import io
import json
import shutil
import stat
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.cli.main import main
from k8scourse.course import Attempt
from k8scourse.course.extension.replies import download_reply, original_reply, restore_reply
from k8scourse.course.launcher.lab import sync_work_folder
from k8scourse.course.transfer.archive import (
    MAX_FILE_BYTES,
    ArchiveError,
    hand_in,
    open_assignment,
    pack_work,
    restore_work,
)
from k8scourse.course.working_folder.course_files import cell_sources
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.host.workspace import DownloadError
from k8scourse.tasks.assignment_file import AssignmentError, Item, write_assignment_file
from tests.support.course.assignments import ASSIGNMENT

TASK = "concepts/adapt-a-tutorial"
NOTEBOOK = f"exercises/{TASK}/adapt-a-tutorial.ipynb"
POD = "notebooks/files/demo/pod.yaml"


@pytest.fixture(scope="module")
def pristine(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("pristine")
    sync_work_folder(folder)
    return folder


@pytest.fixture
def home(pristine: Path, tmp_path: Path) -> Path:
    return shutil.copytree(pristine, tmp_path / "home")


@pytest.fixture
def binder(pristine: Path, tmp_path: Path) -> Path:
    return shutil.copytree(pristine, tmp_path / "binder")


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def zipped(*members: tuple[str | zipfile.ZipInfo, bytes]) -> bytes:
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as packed:
        for name, content in members:
            packed.writestr(name, content)
    return archive.getvalue()


def run_manifest_cell(folder: Path) -> None:
    (folder / POD).parent.mkdir(parents=True, exist_ok=True)
    lesson = LessonFolder((folder / POD).parent)
    with lesson.running_cell():
        lesson.write_text("pod.yaml", "lesson")


def add_cell(folder: Path, source: str, kind: str = "code") -> None:
    notebook = json.loads((folder / NOTEBOOK).read_text("utf-8"))
    notebook["cells"].append({"cell_type": kind, "source": source, "outputs": [{"text": "<script>"}]})
    (folder / NOTEBOOK).write_text(json.dumps(notebook), "utf-8")


@pytest.mark.slow
def test_untouched_notebooks_are_left_out_even_after_they_were_saved(home: Path) -> None:
    (home / NOTEBOOK).write_text(json.dumps(json.loads((home / NOTEBOOK).read_text("utf-8"))), "utf-8")
    assert zipfile.ZipFile(io.BytesIO(pack_work(home)[0])).namelist() == []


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


def symlink(name: str) -> zipfile.ZipInfo:
    member = zipfile.ZipInfo(name)
    member.external_attr = (stat.S_IFLNK | 0o777) << 16
    return member


HOSTILE = [
    *(
        (name, b"{}")
        for name in (
            "../outside.ipynb",
            "/absolute.jsonl",
            "my-work/../../outside.jsonl",
            "notebooks/files/..\\..\\yaml.py",
            "notebooks/yaml.py",
            "my-work/yaml.py",
            "course.json",
            "notebooks/files/demo/.git/config",
            "notebooks/files/first/inside",
            "notebooks/files/FIRST",
            "notebooks/00-start.ipynb/a.ipynb",
            "notebooks/no-cells.ipynb",
        )
    ),
    ("notebooks/Files/next-to-a-module.ipynb", b'{"cells": []}'),
    ("my-work/progress.json", b"[" * 100_000),
    ("notebooks/files/bomb", bytes(MAX_FILE_BYTES + 1)),
    (symlink("notebooks/files/link"), b"/etc/passwd"),
]


@pytest.mark.slow
@pytest.mark.parametrize("member", HOSTILE, ids=lambda member: str(member[0]))
def test_a_hostile_archive_changes_nothing(home: Path, member: tuple[str | zipfile.ZipInfo, bytes]) -> None:
    before = contents(home.parent)
    with pytest.raises(ArchiveError):
        restore_work(zipped(("notebooks/files/first", b"valid"), member), home)
    assert contents(home.parent) == before


def test_links_in_the_working_folder_are_not_followed(home: Path, tmp_path: Path) -> None:
    (tmp_path / "private").mkdir()
    (tmp_path / "private" / "key").write_text("secret")
    (home / "notebooks/files").mkdir()
    (home / "notebooks/files/demo").symlink_to(tmp_path / "private")
    archive, notes = pack_work(home)
    assert zipfile.ZipFile(io.BytesIO(archive)).namelist() == []
    assert "notebooks/files/demo" in notes[0]
    with pytest.raises(ArchiveError):
        restore_work(zipped((POD, b"x")), home)


@given(position=st.integers(min_value=0), byte=st.integers(0, 255))
def test_a_damaged_archive_is_restored_or_refused(
    tmp_path_factory: pytest.TempPathFactory, position: int, byte: int
) -> None:
    archive = bytearray(zipped((POD, b"content"), ("my-work/progress.json", b"{}")))
    archive[position % len(archive)] = byte
    folder = tmp_path_factory.mktemp("work")
    try:
        restored = restore_work(bytes(archive), folder)
    except ArchiveError:
        assert contents(folder) == {}
    else:
        assert all((folder / name).read_bytes() == b"content" for name in restored.written)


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


def test_a_download_names_the_work_that_it_leaves_out(tmp_path: Path) -> None:
    for name in (
        "a.md",
        "b.ipynb",
        ".env",
        ".venv/d.md",
        ".ipynb_checkpoints/a.md",
        "__pycache__/c.pyc",
        "old/my-work/e.jsonl",
    ):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_bytes(b"text")
    archive, notes = pack_work(tmp_path)
    assert zipfile.ZipFile(io.BytesIO(archive)).namelist() == ["a.md"]
    assert notes == [
        "Left out: b.ipynb is damaged.",
        "Left out: old/my-work/e.jsonl is from another working folder. To include it, move it to my-work/e.jsonl.",
        "Left out: .env, .venv. Hidden files and folders can contain passwords. Copy them yourself.",
    ]


def test_a_manifest_beside_a_notebook_comes_back_and_nothing_is_left_out(home: Path, binder: Path) -> None:
    Attempt.open(TASK, binder).check()
    run_manifest_cell(binder)
    (binder / "notebooks/manifest.yaml").write_text("mine")
    archive, notes = pack_work(binder)
    assert notes == []
    restore_work(archive, home)
    assert (home / "notebooks/manifest.yaml").read_text() == "mine"
    assert not (home / "notebooks/files/own-files").exists()


def question_file(**changes: str) -> bytes:
    return write_assignment_file([replace(ASSIGNMENT, items=(Item("question", "why", "Why"),), **changes)])


def test_an_earlier_id_stays_on_record_through_a_correction(tmp_path: Path) -> None:
    first = question_file()
    corrected = question_file(issued="2026-02-01T00:00:00+00:00")
    steps = [(first, "ann"), (first, "ANN"), (first, "bob"), (first, "bob"), (corrected, "bob")]
    earlier = [open_assignment(file, learner, tmp_path)[0].previous_learner for file, learner in steps]
    assert earlier == ["", "", "ann", "ann", "ann"]


def test_namesakes_from_two_courses_are_handed_in_by_their_folders(tmp_path: Path) -> None:
    for digit, answer in (("a", b" \n"), ("b", b"It is so.")):
        assignment, _ = open_assignment(question_file(course_id=digit * 16), "ann", tmp_path)
        (tmp_path / assignment.folder / "why.md").write_bytes(answer)
    with pytest.raises(AssignmentError, match="more than one"):
        hand_in(tmp_path, "week-1")
    assert hand_in(tmp_path, "week-1-aaaaaa").items == [("Why", "empty", "No answer")]
    assert hand_in(tmp_path, "week-1-bbbbbb").items == [("Why", "done", "3 words")]
