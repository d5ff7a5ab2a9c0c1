"""An upload keeps what the teacher has typed in Moodle."""

import csv
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from k8scourse.grading.grade_sheet import GradeSheet
from k8scourse.grading.lms.grade_entry import GradeEntry

HEADER = "Identifier,Grade,Maximum grade,Last modified (grade),Feedback comments"
BEFORE, AFTER = "1 March 2030 9:00 AM", "3 March 2030 9:00 AM"
NOW = "2030-03-02T09:00:00Z"


def export(folder: Path, entry: GradeEntry, grade: str = "", comment: str = "", time: str = "-") -> tuple[str, str]:
    """Return the exported grade and comment, given those in the worksheet."""
    (folder / "sheet.csv").write_text(f"{HEADER}\nParticipant 1,{grade},10,{time},{comment}\n")
    sheet = GradeSheet(folder / "sheet.csv", zone=ZoneInfo("Europe/Berlin"))
    edits = sheet.edits({"1": entry}, folder / "record.json", folder / "export.csv", NOW)
    assert edits is not None
    text = sheet.text(edits.entries, folder / "export.csv", NOW)
    edits.save()
    (folder / "export.csv").write_text(text, "utf-8")
    (row,) = csv.DictReader(text.splitlines())
    return row["Grade"], row.get("Feedback comments", comment)


@pytest.mark.parametrize("has_record", [True, False])
def test_a_typed_grade_stays_until_the_grade_changes_here(tmp_path: Path, has_record: bool) -> None:
    export(tmp_path, GradeEntry(0, 10))
    if not has_record:
        (tmp_path / "record.json").unlink()
    for earned, exported in ((0, ""), (0, ""), (7, "7"), (7, "7")):
        assert export(tmp_path, GradeEntry(earned, 10), "5.00", time=BEFORE)[0] == exported


@pytest.mark.parametrize(("time", "exported"), [(BEFORE, "7"), (AFTER, "")])
def test_an_earlier_export_is_replaced_unless_it_was_entered_again(tmp_path: Path, time: str, exported: str) -> None:
    export(tmp_path, GradeEntry(4, 10))
    export(tmp_path, GradeEntry(7, 10))
    assert export(tmp_path, GradeEntry(7, 10), "4.00", time=time)[0] == exported


@pytest.mark.parametrize(
    ("in_moodle", "exported"),
    [
        ("Old.", "New."),
        ("<p>Old.</p>", "New."),
        ("Typed.", "Typed.<br>New."),
        ("Typed.<br>Old.", "Typed.<br>New."),
        ("Typed.<br>New.", "Typed.<br>New."),
        ("<p>New. Typed.</p>", "<p>New. Typed.</p>"),
    ],
)
def test_only_the_graders_own_comment_is_replaced(tmp_path: Path, in_moodle: str, exported: str) -> None:
    export(tmp_path, GradeEntry(4, 10, "Old."))
    assert export(tmp_path, GradeEntry(4, 10, "New."), "4.00", in_moodle)[1] == exported
