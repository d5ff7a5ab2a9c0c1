"""Moodle import and export, with fixtures that follow mod/assign."""

import csv
import io
import re
import zipfile
from datetime import UTC
from pathlib import Path

import pytest

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.csv_tables import read_table
from k8scourse.grading.grade_sheet import GradeSheet, InvalidSheetError
from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.moodle import Worksheet, write_feedback
from k8scourse.grading.submissions.collection import collect
from k8scourse.tasks.assignment_file import read_assignment_file
from tests.support.grading.classes import archive, notebook, place, solved, write
from tests.support.grading.downloads import MOODLE_HEADER
from tests.support.grading.moodle import HEADER
from tests.support.grading.workshop import OUT

WORKSHEET = (
    "\ufeff"
    + HEADER
    + (
        '"Participant 101","Ada Lovelace",,ada@example.org,"Submitted for grading",,100.00,Yes,'
        '"Monday, 2 November 2026, 9:30 AM",-,\n'
        '"Participant 102","Müller, Zoë",,zoe@example.org,"Submitted for grading",55.00,100.00,Yes,'
        '"Sunday, November 1, 2026, 11:00 PM","Monday, 2 November 2026, 8:00 AM","Well, ""done"""\n'
        '"Participant 103","Bob Late",,bob@example.org,"No submission",,100.00,Yes,-,-,\n'
    )
)
RULES = {"due": "2026-11-01 23:59", "late": {"per_day": 20}, "time_zone": "UTC"}


@pytest.fixture
def downloaded(tmp_path: Path, root: Path) -> Path:
    """A download with a folder per learner, one of them with an archive of its own, and a text typed into Moodle."""
    exercise = place(root)
    own = archive(tmp_path / "own.zip", {"homework/place.ipynb": solved(exercise), "__MACOSX/._place.ipynb": b"x"})
    return archive(
        tmp_path / "K8S101-Pods-77.zip",
        {
            "Ada Lovelace_101_assignsubmission_file/week 1/place.ipynb": solved(exercise),
            "Zoë Müller_102_assignsubmission_file/all.zip": own.read_bytes(),
            "Zoë Müller_102_assignsubmission_onlinetext/onlinetext.html": b"<p>see my file</p>",
        },
    )


def table(path: Path) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(path.read_text("utf-8-sig"), newline="")))


def test_a_class_goes_from_moodle_to_moodle(tmp_path, downloaded, grade) -> None:
    (tmp_path / "sheet.csv").write_text(WORKSHEET, "utf-8")
    (tmp_path / "class.csv").write_text(
        "learner;name;email\nada;;ADA@example.org\nzoe;Zoë Müller;\nbob;Late Bob;\n", "utf-8"
    )
    out = tmp_path / OUT
    printed = grade(downloaded, worksheet="sheet.csv", roster="class.csv", exercises=["demo/place"], **RULES)
    assert "onlinetext.html" in printed
    before, after = table(tmp_path / "sheet.csv"), table(out / "moodle-grades.csv")
    # Ada is half a day late: 20% of 3 points less make 2.4 of 3, of which Moodle wants hundredths.
    assert [row["Grade"] for row in after] == ["80", "100", "0"]
    assert [row["Last modified (grade)"] for row in after] == ["-", "2026-11-02T08:00:00Z", "-"]
    ours = {"Grade": "", "Last modified (grade)": ""}
    for old, new in zip(before, after, strict=True):
        assert old | ours == new | ours, "everything else is Moodle's own"
    with zipfile.ZipFile(out / "moodle-feedback.zip") as feedback:
        owners = {name.split("/")[0].split("_", 5)[1]: feedback.read(name).decode() for name in feedback.namelist()}
    assert set(owners) == {"101", "102", "103"}
    assert "1 day late: 20% of the points deducted" in owners["101"]


def test_the_owner_of_each_file_is_reported_by_its_folder_or_name(tmp_path, root) -> None:
    folder = tmp_path / "flat"
    write(folder / "Ada Lovelace_101_assignsubmission_file_place.ipynb", notebook())
    write(folder / "Participant_7_assignsubmission_file_essay.pdf", b"%PDF")
    ada, blind = collect(folder, tmp_path / "out")
    assert (ada.account, len(ada.notebooks)) == (Account("moodle", "101", "Ada Lovelace"), 1)
    assert (blind.learner, len(blind.other_files)) == ("7", 1)


def test_feedback_has_the_names_that_moodle_looks_for(tmp_path) -> None:
    path = tmp_path / "feedback.zip"
    write_feedback(path, [(Account("moodle", "5", "../A_b/c:d"), "<p>"), (Account("moodle", "6", ""), "<p>")])
    names = zipfile.ZipFile(path).namelist()
    for name, number in zip(names, "56", strict=True):
        # is_valid_filename_for_import: fullname_userid_plugintype_pluginname, split at underscores
        assert re.fullmatch(rf"[^_/]+_{number}_assignsubmission_file/feedback\.html", name)
    first = path.read_bytes()
    write_feedback(path, [(Account("moodle", "5", "../A_b/c:d"), "<p>"), (Account("moodle", "6", ""), "<p>")])
    assert path.read_bytes() == first


def test_a_worksheet_in_another_language_says_what_to_do(tmp_path) -> None:
    path = tmp_path / "sheet.csv"
    path.write_text(HEADER.replace('"Grade"', '"Bewertung"') + "x\n", "utf-8")
    with pytest.raises(
        InvalidSheetError, match="has no column Grade; download the worksheet again, with Moodle in English"
    ):
        GradeSheet(path)


def test_each_learner_gets_their_own_file_through_the_feedback_upload(course) -> None:
    course.assignment["separate_files"] = True
    rows = "Participant 201,Ada Lovelace,ada@example.org,,,3,,\nParticipant 202,Bob Kahn,bob@example.org,,,3,,\n"
    course.use_worksheet(MOODLE_HEADER + rows)
    course.hand_out()
    with zipfile.ZipFile("handouts/homework/moodle-upload.zip") as upload:
        files = {name.partition("/")[0]: upload.read(name) for name in upload.namelist()}
    assert files.keys() == {"Ada Lovelace_201_assignsubmission_file", "Bob Kahn_202_assignsubmission_file"}
    assert read_assignment_file(files["Bob Kahn_202_assignsubmission_file"], "bob").learner == "bob"
    assert "cyd@example.org,homework-cyd.assignment,no" in Path("handouts/homework/recipients.csv").read_text("utf-8")


@pytest.mark.parametrize(
    ("entered", "cells"),
    [
        ({}, ("55.00", 'Well, "done"')),
        ({"102": GradeEntry(None, 4)}, ("", 'Well, "done"')),
        ({"102": GradeEntry(0, 4, "Use <name>.\nThen apply.")}, ("0", "Use &lt;name&gt;.<br>Then apply.")),
    ],
)
def test_a_pending_grade_is_empty_and_a_comment_is_replaced_only_by_another(tmp_path, entered, cells) -> None:
    worksheet = Worksheet(read_table(write(tmp_path / "sheet.csv", WORKSHEET.encode())))
    rows = csv.DictReader(worksheet.text(entered).splitlines())
    assert [(row["Grade"], row["Feedback comments"]) for row in rows] == [("", ""), cells, ("", "")]


def test_a_comment_is_left_out_if_the_worksheet_has_no_column_for_it(tmp_path) -> None:
    path = write(tmp_path / "sheet.csv", b"Identifier,Grade,Last modified (grade)\nParticipant 1,,-\n")
    assert Worksheet(read_table(path)).text({"1": GradeEntry(2, 4, "Good.")}).splitlines()[1] == "Participant 1,2,-"


def test_the_later_of_an_extension_and_an_override_is_the_deadline(tmp_path) -> None:
    extended = "Submitted for grading - Extension granted until: 5 March 2030, 9:00 PM - Graded"
    text = (
        "Identifier;Status;Due date\n"
        f"1;{extended};4 March 2030, 9:00 PM\n"
        f"2;{extended};6 March 2030, 9:00 PM\n"
        "3;No submission;\n"
    )
    standings = Worksheet(read_table(write(tmp_path / "sheet.csv", text.encode()))).standings(UTC)
    deadlines = {number: standing.extension for number, standing in standings.items()}
    assert deadlines == {"1": "2030-03-05T21:00:00Z", "2": "2030-03-06T21:00:00Z", "3": ""}


@pytest.mark.parametrize(
    ("column", "cell", "message"),
    [("Due date", "12/11/2026 23:59", "not in the form that Moodle writes"), ("Feedback comments", "Dobře", "UTF-8")],
)
def test_a_cell_that_a_spreadsheet_made_ambiguous_is_refused(tmp_path, column: str, cell: str, message: str) -> None:
    path = tmp_path / "grades.csv"
    path.write_text(f"Identifier,Grade,Last modified (grade),{column}\nParticipant 1,,-,{cell}\n", "cp1250")
    with pytest.raises(InvalidSheetError, match=f"line 2: .*{message}"):
        GradeSheet(path)


def test_a_row_of_totals_is_no_participant(tmp_path: Path) -> None:
    path = tmp_path / "worksheet.csv"
    path.write_text(f"{WORKSHEET}Total,,,,,55.00,300.00,,,,\n", "utf-8")
    assert list(Worksheet.read(read_table(path)).accounts()) == ["101", "102", "103"]
