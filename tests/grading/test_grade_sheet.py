"""A grade sheet completes a download with names, times and extensions."""

from datetime import UTC
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.batch import entries_of
from k8scourse.grading.grade_sheet import GradeSheet, InvalidSheetError
from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.scores.grades import Standing
from k8scourse.grading.submissions.discovery import Submission
from tests.support.grading.classes import write

WORKSHEET = b"""\
Identifier;Full name;Room;Status;Grade;Maximum grade;Last modified (submission);Last modified (grade)
Participant 1;Ada;Red;Submitted for grading;50,00;100,00;1 March 2030, 9:00 AM;-
Participant 2;Bob;Red;Submitted for grading;0,00;100,00;2 March 2030, 9:00 AM;-
Participant 3;Cyd;;Submitted for grading;70,00;100,00;3 March 2030, 9:00 AM;-
Participant 4;Eve;;No submission - Extension granted until: 9 March 2030, 9:00 AM;;100,00;-;-
"""
FILE = Path("work.ipynb")
OWN_TIME = SubmissionTime("2030-01-01T00:00:00Z")
ADA = Account("moodle", "1", "Ada")


@pytest.fixture
def sheet(tmp_path: Path) -> GradeSheet:
    return GradeSheet(write(tmp_path / "sheet.csv", WORKSHEET), zone=ZoneInfo("Europe/Berlin"))


def submission(account: Account) -> Submission:
    return Submission(account.id, (FILE,), Path(), account=account, arrivals={FILE: OWN_TIME})


@pytest.mark.parametrize(
    ("downloaded", "account", "time"),
    [
        (Account("moodle", "1"), ADA, SubmissionTime("2030-03-01T08:00:00Z", source="worksheet")),
        (Account("moodle", "4"), Account("moodle", "4", "Eve"), OWN_TIME),
        (Account("moodle", "9"), Account("moodle", "9"), OWN_TIME),
        (Account("", "1"), Account("", "1"), OWN_TIME),
    ],
)
def test_a_submission_gets_the_account_and_the_time_of_its_row(sheet, downloaded, account, time) -> None:
    completed = sheet.add_metadata([submission(downloaded)])[0]
    assert (completed.account, completed.arrival(FILE)) == (account, time)


@pytest.mark.parametrize(
    ("downloaded", "absent"),
    [
        ([], ["1", "2", "3"]),
        ([ADA], ["2", "3"]),
        ([Account("", "eve")], []),
        ([Account("", "eve"), ADA], ["2", "3"]),
    ],
)
def test_submitted_work_that_a_moodle_download_lacks_is_added_as_unreadable(sheet, downloaded, absent) -> None:
    completed = sheet.add_metadata([submission(account) for account in downloaded])
    assert [item.learner for item in completed if item.rejected_files] == absent


@pytest.mark.parametrize(
    ("zone", "time"), [(ZoneInfo("America/Chicago"), "2030-03-03T16:15:00Z"), (UTC, "2030-03-03T22:15:00Z")]
)
def test_the_time_of_a_grade_is_exported_with_its_zone_or_else_as_late_as_it_can_be(tmp_path, zone, time) -> None:
    path = write(tmp_path / "sheet.csv", WORKSHEET.replace(b"AM;-", b"AM;Sunday, 3 March 2030, 10:15 AM", 1))
    assert GradeSheet(path, zone=zone).text({}).splitlines()[1].endswith(f",{time}")


@pytest.mark.parametrize(
    ("maximum", "grade"), [("1,000.00", "500"), ("1.000,00", "500"), ("0", "5"), ("ten", ""), ("", "")]
)
def test_grades_are_refused_if_the_maximum_is_not_a_number(tmp_path, maximum: str, grade: str) -> None:
    text = f"Student;ID;Section;Pods (9)\nPoints Possible;;;{maximum}\nAda;1;K;\n"
    sheet = GradeSheet(write(tmp_path / "sheet.csv", text.encode()))
    assert ("" if sheet.refusal else sheet.text({"1": GradeEntry(5, 10)}).split(",")[-1].strip()) == grade


def test_an_extension_reaches_only_its_learner_even_without_a_submission(sheet: GradeSheet) -> None:
    entries = entries_of([], [Learner(name.lower(), name) for name in ("Ada", "Eve", "Zoe")], sheet.accounts)
    standings = [entry.standing for entry in sheet.with_standings(entries)]
    assert standings == [Standing(), Standing("2030-03-09T08:00:00Z"), Standing()]


def test_differences_are_the_numbers_in_the_sheet_that_the_scaled_grades_contradict(sheet: GradeSheet) -> None:
    entered = {"1": GradeEntry(5, 10), "2": GradeEntry(1, 10), "3": GradeEntry(None, 10), "4": GradeEntry(9, 10)}
    assert list(sheet.differences(entered)) == [("2", 0, 10), ("3", 70, None)]
    assert list(sheet.differences({})) == []


@pytest.mark.parametrize("header", [b"Student,ID", b"Student,Section", b"ID,Section"])
def test_a_table_of_neither_lms_is_rejected(tmp_path: Path, header: bytes) -> None:
    with pytest.raises(InvalidSheetError, match="has neither"):
        GradeSheet(write(tmp_path / "sheet.csv", header))
