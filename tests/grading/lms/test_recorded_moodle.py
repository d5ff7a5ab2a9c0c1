"""Courses with the downloads and worksheets that Moodle 5.0.8 wrote for a class of made-up people, in Berlin time."""

import csv
import re
import shutil
import zipfile
from contextlib import redirect_stdout
from datetime import datetime
from io import StringIO
from pathlib import Path

import pytest

from k8scourse.cli import grade as command
from k8scourse.cli.main import main
from k8scourse.grading.gradebook import history
from tests.support.grading.in_process import HereWorkers

pytestmark = pytest.mark.slow

LEARNERS = ("zmuller", "akim1", "akim2", "jnunez", "nobrien", "lwei", "tdvorak")
HOMEWORK = ["10", "9", "6", "8", "10", "", "0"]


@pytest.fixture
def enter(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Change to a copy of one of the recorded courses."""
    monkeypatch.setattr(command, "WorkerPool", HereWorkers)
    shutil.unpack_archive(Path(__file__).with_name("moodle-5.0.8.zip"), tmp_path)
    return lambda name: monkeypatch.chdir(tmp_path / name)


def run(*words: str, code: int = 0) -> str:
    with redirect_stdout(StringIO()) as out:
        assert main(list(words)) == code
    return " ".join(out.getvalue().split())


def grade(name: str, code: int = 0) -> str:
    return run("course", "grade", name, "--jobs", "1", "--give-out-answers", code=code)


def rows(path: str) -> dict[str, dict[str, str]]:
    with Path(path).open(encoding="utf-8-sig", newline="") as file:
        return {row["Email address"].partition("@")[0]: row for row in csv.DictReader(file)}


def exported(name: str, column: str = "Grade") -> list[str]:
    table = rows(f"grades/{name}/moodle-grades.csv")
    return [table[learner][column] for learner in LEARNERS]


def reports(name: str) -> dict[str, str]:
    """Return the page for each number, which Moodle takes from between the first two underscores."""
    with zipfile.ZipFile(f"grades/{name}/moodle-feedback.zip") as archive:
        return {file.split("_")[1]: archive.read(file).decode() for file in archive.namelist()}


def title(page: str) -> str:
    return re.findall("<title>(.*)</title>", page)[0]


@pytest.mark.parametrize(
    ("folder", "name", "variation", "grades"),
    [
        pytest.param("main", "homework", "", HOMEWORK, marks=pytest.mark.fast),
        ("main", "homework", "moodle/homework-flat.zip", HOMEWORK),
        ("main", "homework", "roster-with-user-ids.csv", HOMEWORK),
        ("main", "scaled", "", ["100", "92.31", "53.85", "80", "76.92", "", "0"]),
        ("main", "personal", "", ["10", "6", "0", "0", "0", "0", "0"]),
        ("user-ids", "homework", "", ["10", "10", "0", "0", "10", "10", "0"]),
        ("reopened", "again", "", ["10", "", "0", "0", "0", "0", "0"]),
    ],
)
def test_each_learner_gets_their_own_grade_and_report(enter, folder, name, variation, grades) -> None:
    enter(folder)
    if variation:
        shutil.copy(variation, "roster.csv" if variation.endswith(".csv") else "moodle/homework.zip")
    printed = grade(name)
    assert exported(name) == grades
    pages = reports(name)
    for learner, row in rows(f"moodle/{name}.csv").items():
        assert f">{learner}</p>" in pages[row["Identifier"].removeprefix("Participant ")]
    assert ("was reopened in Moodle" in printed) == (folder == "reopened")


@pytest.mark.parametrize("variation", ["", "flat", "no groups on the roster"])
def test_each_group_gets_one_report_without_anything_personal(enter, variation) -> None:
    enter("main")
    if variation == "flat":
        shutil.copy("moodle/team-flat.zip", "moodle/team.zip")
    elif variation:
        Path("roster.csv").write_text(Path("roster.csv").read_text("utf-8").replace(",group", ",room"), "utf-8")
    printed = grade("team")
    assert exported("team") == ["10", "10", "6", "6", "10", "8", "0"]
    pages = reports("team")
    assert {number: title(page) for number, page in pages.items()} == {
        "1": "Team Red: 10 of 10 points",
        "2": "Team Blue: 6 of 10 points",
        "3": "Équipe Verte: 10 of 10 points",
    }
    assert "your own grade in Moodle may differ" in pages["3"] and "days late" not in pages["3"]
    assert re.search(r"send these yourself from reports/: tdvorak", printed)


def test_a_group_is_found_by_its_name_and_never_by_its_number(enter) -> None:
    enter("group-names")
    grade("team")
    assert exported("team") == ["10", "10", "0", "0", "10", "10", "0"]
    assert [title(page).partition(":")[0] for _, page in sorted(reports("team").items())] == [
        "Team_Red",
        "Team_Blue",
        "Équipe_Verte",
    ]


def test_personal_files_are_not_sent_through_a_group_assignment(enter) -> None:
    enter("group-names")
    with Path("course.yaml").open("a") as settings:
        settings.write("    separate_files: true\n")
    assert "without group submission" in run("course", "assign", "team")
    assert not Path("handouts/team/moodle-upload.zip").exists()
    assert Path("handouts/team/team-lwei.assignment").exists()


@pytest.mark.parametrize("worksheet", ["homework.csv", "homework-second.csv"])
def test_a_second_upload_changes_the_new_grades_and_no_others(enter, monkeypatch, worksheet) -> None:
    enter("main")
    grade("homework")
    Path("grades/homework/moodle-grades.csv").unlink()
    shutil.copyfile(Path("moodle", worksheet), "new.csv")
    shutil.move("new.csv", "moodle/homework.csv")
    for learner, points in (("lwei", "5"), ("akim2", "7")):
        run("gradebook", "points", learner, "deployments/scale-out", points, "--reason", "appeal")
    for day in (2, 3):
        monkeypatch.setattr(history, "clock", lambda day=day: datetime.fromisoformat(f"2031-01-0{day}T10:00:00Z"))
        grade("homework")
        assert exported("homework") == ["10", "9", "7", "8", "10", "5", "0"]
        old = "-" if worksheet == "homework.csv" else "2027-01-05T19:53:00Z"
        new = "2031-01-02T10:00:00Z"
        assert exported("homework", "Last modified (grade)") == [old, old, new, old, old, new, old]
    assert "Feedback comments" not in rows("grades/homework/moodle-grades.csv")["lwei"]


def test_a_grade_on_a_scale_is_refused_and_the_reports_are_delivered(enter) -> None:
    enter("main")
    assert "on a scale; give the assignment a maximum number of points" in grade("letters", code=1)
    assert not Path("grades/letters/moodle-grades.csv").exists()
    assert title(reports("letters")["34"]) == "Alex Kim: 6 of 10 points"


def test_anonymous_submissions_ask_to_reveal_the_identities(enter) -> None:
    enter("main")
    assert "reveal the identities" in grade("anonymous", code=1)
    assert not list(Path("grades/anonymous").glob("moodle-*"))


def test_a_draft_and_a_locked_grade_are_named(enter) -> None:
    enter("main")
    printed = grade("drafts")
    assert "only a draft: akim2" in printed and "and download again): jnunez" in printed
    assert exported("drafts")[:3] == ["10", "0", "6"]
    assert "47" not in reports("drafts"), "the report would contradict the grade that Moodle keeps"
