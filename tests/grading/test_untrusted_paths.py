"""Names and links chosen by a learner cannot leave their folder or stop the run."""

import os
import zipfile
from pathlib import PureWindowsPath

import pytest

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.lms.moodle import write_feedback
from k8scourse.grading.sanitize import file_name
from k8scourse.grading.submissions.archives import member_parts
from k8scourse.grading.submissions.collection import collect
from tests.support.grading.classes import archive, notebook, write

DEVICES = {"con", "nul", "com1", "lpt¹", "conout$"}
TRICKS = [
    "D:",
    "D:x",
    "x/C:../C:..",
    r"\\host\share",
    r"\\?\C:",
    r"..\..",
    "a:stream",
    "bob.",
    "bob ",
    "NUL .x",
    "con.x",
]


@pytest.mark.parametrize("name", [*TRICKS, *sorted(DEVICES)])
def test_member_and_report_names_are_ordinary_files_on_windows(name):
    target = PureWindowsPath("C:/grades")
    for parts in (member_parts(f"{name}/a.ipynb", windows=True), [file_name(name), "a.ipynb"]):
        assert target.joinpath(*parts).parts == (*target.parts, *parts)
        assert parts[-1] == "a.ipynb"
        for part in parts:
            assert ":" not in part and part == part.rstrip(". ")
            assert part.partition(".")[0].strip().lower() not in DEVICES


def test_overlong_member_path_does_not_stop_the_run(tmp_path):
    archive(tmp_path / "s" / "ada" / "a.zip", {("x" * 190 + "/") * 40 + "a.ipynb": b"", "ok.ipynb": notebook()})
    (found,) = collect(tmp_path / "s", tmp_path / "scratch")
    assert [path.name for path in found.notebooks] == ["ok.ipynb"]


@pytest.mark.parametrize("name", ["submitted", "inbound", "eve", "eve/folder"])
def test_linked_folder_is_not_followed(tmp_path, name):
    write(tmp_path / "private" / "bob+ps1+2026-11-02 08:30:00 UTC" / "solution.ipynb", notebook())
    own = write(tmp_path / "s" / "ada" / "a.ipynb", notebook())
    (tmp_path / "s" / name).parent.mkdir(exist_ok=True)
    (tmp_path / "s" / name).symlink_to(tmp_path / "private")
    assert [path for found in collect(tmp_path / "s", tmp_path / "scratch") for path in found.notebooks] == [own]


def test_timestamp_pipe_is_not_opened(tmp_path):
    own = write(tmp_path / "s" / "ada" / "a.ipynb", notebook())
    os.mkfifo(own.with_name("timestamp.txt"))
    (found,) = collect(tmp_path / "s", tmp_path / "scratch")
    assert (found.notebooks, found.arrivals) == ((own,), {})


def test_feedback_archive_has_one_folder_per_learner(tmp_path):
    write_feedback(tmp_path / "f.zip", [(Account("moodle", "/../../x", "../Eve"), "page")])
    with zipfile.ZipFile(tmp_path / "f.zip") as packed:
        assert [name.count("/") for name in packed.namelist()] == [1]
