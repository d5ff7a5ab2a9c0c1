"""Usage errors of `k8scourse course grade`."""

from pathlib import Path

import pytest

from k8scourse.cli import course
from tests.grading.workshop import parse


def grade(root: Path, *words: str) -> int:
    return course.main(parse(root, ["grade", "--submissions", *words]))


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["{tmp}/nowhere"], "{tmp}/nowhere is not a folder"),
        (["{tmp}", "--secret-file", "{tmp}/secret"], "--secret-file needs --roster"),
        (["{tmp}", "--roster", "{tmp}/roster.csv"], "roster.csv:1: has no column learner"),
        (["{tmp}", "--exercises", "demp"], 'there is no exercise or chapter "demp"; did you mean demo?'),
        (["{tmp}", "--gradebook", "no url"], "'no url' is not a database URL"),
        (["{tmp}", "--gradebook", "sqlite:////no/such/folder/x.db"], "x.db: unable to open database file"),
        (["{tmp}", "--gradebook", "nosuch://x"], "gradebook: Can't load plugin"),
    ],
)
def test_a_usage_error_is_one_line(words, expected, tmp_path, root, capsys) -> None:
    (tmp_path / "secret").write_text("s" * 20, "utf-8")
    (tmp_path / "roster.csv").write_text("who\nada\n", "utf-8")
    filled = [word.format(tmp=tmp_path) for word in words]
    assert grade(root, *filled, "--out", f"{tmp_path}/out") == 2
    printed = capsys.readouterr().err
    assert expected.format(tmp=tmp_path) in printed
    assert printed.count("\n") == 1


def test_an_empty_folder_is_an_empty_class(tmp_path, root, capsys) -> None:
    (tmp_path / "s").mkdir()
    assert grade(root, str(tmp_path / "s"), "--out", str(tmp_path / "out")) == 0
    assert "0 learners, 2 exercises" in capsys.readouterr().out


def test_a_workshop_uses_the_default_folders(tmp_path, root) -> None:
    (tmp_path / "submissions").mkdir()
    assert course.main(parse(root, ["grade", "-C", tmp_path])) == 0
    assert (tmp_path / "grades" / "gradebook.db").is_file()


@pytest.mark.parametrize(
    ("words", "expected"),
    [([], "name one of the assignments"), (["homework", "--roster", "other.csv"], "--roster cannot be used")],
)
def test_a_course_is_never_graded_with_workshop_settings(words, expected, tmp_path, root, capsys) -> None:
    assert course.main(parse(root, ["init", tmp_path])) == 0
    assert course.main(parse(root, ["grade", "-C", tmp_path, *words])) == 2
    assert expected in capsys.readouterr().err
    assert not (tmp_path / "grades").exists()
