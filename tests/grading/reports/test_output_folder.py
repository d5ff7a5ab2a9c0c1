"""`k8scourse course grade` keeps files that it did not create."""

from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.upgrades.course_folder import upgrade_course_folder
from tests.support.folders import kept_texts, snapshot, user_file
from tests.support.grading.classes import PLACE_ID, archive, place, solved, write
from tests.support.grading.workshop import OUT, write_workshop


@pytest.fixture
def submissions(tmp_path, root) -> Path:
    return archive(tmp_path / "class.zip", {"ada/a.ipynb": solved(place(root))})


@pytest.mark.parametrize(
    "name",
    ["answers.csv", "final-grades.csv", "results.db", "journal.jsonl", "reports", "reports/ada.html"],
)
def test_conflict_names_the_folder_and_changes_nothing(tmp_path, submissions, grade, capsys, root, name):
    write_workshop(tmp_path, root, submissions)
    upgrade_course_folder(tmp_path)
    user_file(tmp_path / OUT / name)
    before = snapshot(tmp_path)
    grade(submissions, code=2)
    assert f"{tmp_path / OUT}: contains {name}" in capsys.readouterr().err
    assert snapshot(tmp_path) == before


def test_rerun_keeps_gradebook_and_added_files(tmp_path, submissions, grade):
    out = tmp_path / OUT
    grade(submissions)
    options = ["--reason", "appeal", "-C", str(tmp_path)]
    assert main(["gradebook", "points", "ada", PLACE_ID, "1.25", *options]) == 0
    added = [user_file(out / name) for name in ("notes", "reports/notes.html", "unpacked/notes")]
    grade(submissions)
    assert "1.25" in (out / "final-grades.csv").read_text()
    assert {path.read_text() for path in added} == {"mine"}
    assert not list(out.rglob("*.ipynb"))


def test_edited_results_are_kept_when_they_are_replaced(tmp_path, submissions, grade):
    out = tmp_path / OUT
    grade(submissions)
    user_file(out / "final-grades.csv")
    report = (out / "reports/ada.html").read_text("utf-8").replace("<body>", "<body>Well done!")
    user_file(out / "reports/ada.html", report)
    grade(submissions)  # The report is still up to date, so it stays.
    assert kept_texts(tmp_path) == {f"1/{OUT}/final-grades.csv": "mine"}
    assert main(["gradebook", "points", "ada", PLACE_ID, "1", "--reason", "appeal", "-C", str(tmp_path)]) == 0
    grade(submissions)
    assert kept_texts(tmp_path) == {f"1/{OUT}/final-grades.csv": "mine", f"2/{OUT}/reports/ada.html": report}


def test_preview_does_not_claim_files_it_never_wrote(tmp_path, submissions, grade):
    grade(submissions, "--dry-run")
    roster = user_file(tmp_path / OUT / "answers.csv")
    grade(submissions, code=2)
    assert roster.read_text() == "mine"


def test_only_own_feedback_is_replaced_in_the_exchange(tmp_path, root, grade):
    folder = tmp_path / "submitted" / "ada" / "ps1"
    write(folder / "a.ipynb", solved(place(root)))
    user_file(folder / "submission_secret.txt")
    words = [tmp_path / "submitted", "--exchange", tmp_path]
    grade(*words)
    grade(*words)
    (page,) = (tmp_path / "feedback").iterdir()
    user_file(page)
    before = snapshot(tmp_path)
    grade(*words, code=2)
    assert snapshot(tmp_path) == before
