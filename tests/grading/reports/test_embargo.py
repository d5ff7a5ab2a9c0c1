"""Nothing that gives the answer away reaches a learner who can still hand in."""

import zipfile
from datetime import UTC, datetime
from pathlib import Path

import pytest

from k8scourse.course.assignments.received import find_assignment
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.gradebook import history
from tests.support.grading.classes import PLACE_ID, hide_a_goal
from tests.support.grading.downloads import MOODLE_HEADER, NAMES, NUMBERS, Course, download, open_attempt, opened

WITHHELD = "Your report will follow"
FIX = "With this change"
EXTENDED = '"Submitted - Extension granted until: 2 January 2031, 9:00 AM"'


def use_worksheet(course: Course, group: str) -> None:
    """Give Ada an extension in Moodle, which runs until the day after grading."""
    rows = [f"{'Group' if group else 'Room'},{MOODLE_HEADER.strip()},Feedback comments\n"]
    for name in ("ada", "bob"):
        status = EXTENDED if name == "ada" else "Submitted"
        rows.append(f"{group},Participant {NUMBERS[name]},{NAMES[name]},{name}@example.org,{status},,3,,,\n")
    course.use_worksheet("".join(rows))
    course.assignment["due"] = "2030-03-01"


def sent(name: str) -> str:
    """Return the report that the instructor would send by email."""
    return Path(f"grades/homework/reports/{name}.html").read_text("utf-8")


def in_archive() -> list[bool]:
    with zipfile.ZipFile("grades/homework/moodle-feedback.zip") as archive:
        return [WITHHELD in archive.read(name).decode() for name in archive.namelist()]


@pytest.mark.parametrize("points", [1, 3])
def test_hidden_goals_and_comments_go_out_only_after_the_learners_own_deadline(course, monkeypatch, points) -> None:
    hide_a_goal()
    use_worksheet(course, "")
    course.submit(download("moodle", {name: {"a.ipynb": course.notebook(name, points)} for name in ("ada", "bob")}))
    course.grade()
    for name in ("ada", "bob"):
        course.run("gradebook", "points", name, PLACE_ID, "2", "--comment", "Use n2.", "--reason", "read")
    course.grade()
    assert in_archive() == [True, False]
    assert WITHHELD in sent("ada") and "n2" not in sent("ada") and "Use n2." in sent("bob")
    assert list(course.column("moodle-grades.csv", "Identifier", "Feedback comments").values()) == ["", "Use n2."]
    assert "they can still hand in (grade again after their deadline): ada" in course.attention
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 3, tzinfo=UTC))
    course.grade()
    assert in_archive() == [False, False] and "Use n2." in sent("ada")


def test_one_members_extension_holds_back_the_reports_of_the_whole_group(course) -> None:
    hide_a_goal()
    use_worksheet(course, "Red")
    course.submit({"Red_7_assignsubmission_file/a.ipynb": course.notebook("ada", 1)})
    assert course.grade()["bob"] == "1"
    assert in_archive() == [True] and WITHHELD in sent("bob")
    assert "a member of their group can still hand in (grade again after that deadline): bob" in course.attention


@pytest.mark.parametrize("is_hidden", [True, False])
def test_the_exchange_gets_an_early_report_only_if_check_shows_as_much(course, is_hidden) -> None:
    if is_hidden:
        hide_a_goal()
    course.assignment |= {"due": "2030-12-31 23:50", "late": {"per_day": 10, "grace": "15m"}}
    course.submit(download("exchange", {"ada": {"a.ipynb": course.notebook("ada", 1), "submission_secret.txt": b"s"}}))
    course.grade("--exchange", "lms/download")
    (page,) = Path("lms/download/feedback").iterdir()
    assert (WITHHELD in page.read_text("utf-8")) == is_hidden


@pytest.mark.slow
def test_an_exam_keeps_its_fixes_from_a_learner_with_an_extension_but_not_from_their_teammate(course) -> None:
    Path("roster.csv").write_text("learner,group,extension homework\nada,Red,2031-02-01\nbob,Red,\n")
    course.assignment = {"incidents": {"count": 1, "chapters": "1-3"}, "due": "2030-03-01"}
    course.hand_out()
    files = {}
    for name in ("ada", "bob"):
        work = Path(name).resolve()
        opened(name, work)
        open_attempt(work, find_assignment(work, "homework").items[0].id).run("kubectl create configmap first-try")
        files[f"{name}/work.zip"] = hand_in(work, "homework").archive
    course.submit(files)
    course.grade()
    assert ["Faults and fixes" in sent(name) for name in ("ada", "bob")] == [False, True]


@pytest.mark.parametrize(("extension", "is_withheld"), [("2031-02-01", True), ("2020-01-01", False), ("3d", True)])
def test_an_extension_counts_without_a_due_date_and_makes_nobody_late(course, extension, is_withheld) -> None:
    hide_a_goal()
    use_worksheet(course, "")
    del course.assignment["due"]
    Path("roster.csv").write_text(
        f"learner,name,extension homework\nada,{NAMES['ada']},\nbob,{NAMES['bob']},{extension}\n"
    )
    course.submit(
        download("moodle", {"ada": {"a.ipynb": course.notebook("ada", 1)}, "bob": {"a.ipynb": course.notebook("bob")}})
    )
    assert course.grade() == {"ada": "", "bob": "3"}
    assert in_archive() == [True, is_withheld]
    assert "late" not in course.attention
    assert ("their extension has no end" in course.attention) == (extension == "3d")


@pytest.mark.slow
def test_a_report_tells_more_after_the_deadline_and_has_the_fix_once_late_work_is_refused(course, monkeypatch) -> None:
    task = "rbac/revoke-secret-access"
    course.assignment = {"exercises": [task], "due": "2031-01-02", "late": {"per_day": 10, "refused_after": "7d"}}
    course.hand_out()
    work = Path("work").resolve()
    opened("ada", work)
    open_attempt(work, task).run("kubectl create configmap first-try")
    course.submit({"ada/work.zip": hand_in(work, "homework").archive, "ada/timestamp.txt": b"2030-12-31 12:00 UTC"})
    reports = []
    for day in (1, 4, 12):
        monkeypatch.setattr(history, "clock", lambda day=day: datetime(2031, 1, day, tzinfo=UTC))
        course.grade()
        reports.append(sent("ada"))
    assert ["RoleBinding" in report.partition("All exercises")[0] for report in reports] == [False, True, True]
    assert [FIX in report for report in reports] == [False, False, True]


@pytest.mark.slow
def test_the_fix_for_a_hidden_goal_waits_for_the_last_deadline_in_the_class(course, monkeypatch) -> None:
    hide_a_goal()
    use_worksheet(course, "")
    course.submit(download("moodle", {"bob": {"a.ipynb": course.notebook("bob", 1)}}))
    course.grade()
    assert WITHHELD not in sent("bob") and FIX not in sent("bob")
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 3, tzinfo=UTC))
    course.grade()
    assert FIX in sent("bob")
