"""Usage errors of `k8scourse course grade`."""

import pytest

from tests.support.grading.workshop import run_grade, write_workshop


@pytest.mark.parametrize(
    ("submissions", "settings", "expected"),
    [
        ("nowhere", {}, "nowhere is not a folder"),
        ("s", {"roster": "roster.csv"}, "roster.csv:1: has no column learner"),
        ("s", {"exercises": ["demp"]}, 'there is no exercise or chapter "demp"; did you mean demo?'),
        ("s", {"gradebook": "no url"}, "'no url' is not a database URL"),
        ("s", {"gradebook": "sqlite:////no/such/folder/x.db"}, "x.db: unable to open database file"),
        ("s", {"gradebook": "nosuch://x"}, "gradebook: Can't load plugin"),
    ],
)
def test_a_usage_error_is_one_line(submissions, settings, expected, tmp_path, root, capsys) -> None:
    (tmp_path / "s").mkdir()
    (tmp_path / "roster.csv").write_text("who\nada\n", "utf-8")
    write_workshop(tmp_path, root, submissions, **settings)
    run_grade(tmp_path, code=2)
    printed = capsys.readouterr().err
    assert expected in printed
    assert printed.count("\n") == 1


def test_an_empty_folder_is_an_empty_class(tmp_path, root) -> None:
    (tmp_path / "s").mkdir()
    write_workshop(tmp_path, root, "s")
    assert "0 learners, 2 exercises" in run_grade(tmp_path)
