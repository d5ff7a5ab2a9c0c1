"""A course folder has one format version, which every command of a teacher respects."""

import json
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.upgrades import course_folder
from k8scourse.upgrades.course_folder import STAMP_FILE
from k8scourse.upgrades.stamp import FORMAT, STAMP
from tests.support.course.transfer import contents


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    assert main(["course", "init", str(tmp_path / "course")]) == 0
    monkeypatch.chdir(tmp_path / "course")
    return tmp_path / "course"


def test_a_new_course_has_the_stamp_and_an_older_one_gets_nothing_else(folder: Path) -> None:
    created = contents(folder)
    assert json.loads(created[folder / STAMP_FILE]) == STAMP
    (folder / STAMP_FILE).unlink()
    course_folder.upgrade_course_folder(folder)
    assert contents(folder) == created


@pytest.mark.slow
def test_a_course_that_cannot_be_written_still_opens(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(_: Path) -> None:
        raise PermissionError

    (folder / STAMP_FILE).unlink()
    monkeypatch.setattr(course_folder, "atomic_write", refuse)
    assert main(["course", "check", "--variants", "1"]) == 0


@pytest.mark.parametrize(
    "command",
    [
        "course check",
        "course assign week-1",
        "course grade week-1",
        "course review week-1",
        "course build",
        "course preview",
        "course add labs",
        "course copy taints/drain-while-open mine/drain",
        "gradebook history",
        "gradebook points ada a/b 1 --reason why",
    ],
)
def test_a_newer_course_is_refused_and_left_untouched(folder: Path, command: str, capsys) -> None:
    (folder / STAMP_FILE).write_text(json.dumps({"format": FORMAT + 1}))
    with (folder / "course.yaml").open("a") as settings:
        settings.write("a_new_key: true\n")
    before = contents(folder)
    assert main(command.split()) != 0
    assert f"the course in {folder} was written by a newer release" in capsys.readouterr().err
    assert contents(folder) == before
