"""Until the answers come out, a learner receives nothing that tells more than their own Check."""

import zipfile
from datetime import UTC, datetime
from pathlib import Path

import pytest

from k8scourse.checking.diagnosis import explainer
from k8scourse.course.assignments.received import find_assignment
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.gradebook import history
from tests.support.grading.classes import PLACE_ID, hide_a_goal
from tests.support.grading.downloads import (
    CANVAS_HEADER,
    MOODLE_HEADER,
    NAMES,
    NUMBERS,
    Course,
    download,
    open_attempt,
    opened,
)
from tests.support.grading.in_process import InProcess

LIMITED = "This report has only what Check shows you"
FIX = "With this change"
GIVE_OUT = "--give-out-answers"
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


def limited_in_archive() -> list[bool]:
    with zipfile.ZipFile("grades/homework/moodle-feedback.zip") as archive:
        return [LIMITED in archive.read(name).decode() for name in archive.namelist()]


def in_moodle(course: Course, column: str) -> list[str]:
    return list(course.column("moodle-grades.csv", "Identifier", column).values())


def set_day(monkeypatch: pytest.MonkeyPatch, day: int) -> None:
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, day, tzinfo=UTC))


def test_points_and_comments_wait_for_the_answers_and_then_for_the_learners_own_deadline(course, monkeypatch) -> None:
    use_worksheet(course, "")
    course.submit(download("moodle", {name: {"a.ipynb": course.notebook(name, 1)} for name in ("ada", "bob")}))
    course.grade()
    assert in_moodle(course, "Grade") == ["", "1"]
    for name in ("ada", "bob"):
        course.run("gradebook", "points", name, PLACE_ID, "2", "--comment", "Use n2.", "--reason", "read")
    assert course.grade()["bob"] == "2"
    assert (limited_in_archive(), in_moodle(course, "Grade")) == ([True, True], ["", ""])
    assert "Use n2." not in sent("bob") + Path("grades/homework/moodle-grades.csv").read_text()
    assert "not exported until the answers come out" in course.attention
    course.grade(GIVE_OUT)
    assert (limited_in_archive(), in_moodle(course, "Feedback comments")) == ([True, False], ["", "Use n2."])
    assert "n2" not in sent("ada") and "Use n2." in sent("bob")
    assert "get only what Check shows: ada\n" in course.printed
    set_day(monkeypatch, 3)
    course.grade()
    assert (limited_in_archive(), in_moodle(course, "Grade")) == ([False, False], ["2", "2"])


def test_the_lms_file_and_the_report_do_not_tell_who_has_met_a_hidden_goal(course) -> None:
    hide_a_goal()
    course.use_worksheet(f"{CANVAS_HEADER}A,201,ada,K,\n")
    received = []
    for points in (1, 3):
        course.submit({"ada/a.ipynb": course.notebook("ada", points)})
        assert course.grade()["ada"] == str(points)
        received.append((sent("ada"), Path("grades/homework/canvas-grades.csv").read_text()))
    assert received[0] == received[1]
    course.grade(GIVE_OUT)
    assert course.column("canvas-grades.csv", "ID", "Homework (9)")["201"] == "3"


def test_one_members_extension_limits_what_the_whole_group_receives(course) -> None:
    hide_a_goal()
    use_worksheet(course, "Red")
    course.submit({"Red_7_assignsubmission_file/a.ipynb": course.notebook("ada", 1)})
    assert course.grade(GIVE_OUT)["bob"] == "1"
    assert (limited_in_archive(), in_moodle(course, "Grade")) == ([True], ["", ""])
    assert "(grade again after that deadline): bob" in course.attention


@pytest.mark.parametrize("is_hidden", [True, False])
def test_the_exchange_gets_an_early_result_only_if_check_shows_it(course, is_hidden) -> None:
    if is_hidden:
        hide_a_goal()
    course.submit(download("exchange", {"ada": {"a.ipynb": course.notebook("ada", 1), "submission_secret.txt": b"s"}}))
    course.grade("--exchange", "lms/download")
    (page,) = Path("lms/download/feedback").iterdir()
    assert ("1 of 3" in page.read_text("utf-8")) != is_hidden


@pytest.mark.slow
def test_an_incident_keeps_its_fixes_from_a_learner_with_an_extension(course) -> None:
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
    for options, expected in (([], [False, False]), ([GIVE_OUT], [False, True])):
        course.grade(*options)
        assert ["Faults and fixes" in sent(name) for name in ("ada", "bob")] == expected


@pytest.mark.parametrize(("extension", "is_limited"), [("2031-02-01", True), ("2020-01-01", False), ("3d", True)])
def test_an_extension_counts_without_a_due_date_and_makes_nobody_late(course, extension, is_limited) -> None:
    use_worksheet(course, "")
    del course.assignment["due"]
    Path("roster.csv").write_text(
        f"learner,name,extension homework\nada,{NAMES['ada']},\nbob,{NAMES['bob']},{extension}\n"
    )
    course.submit(
        download("moodle", {"ada": {"a.ipynb": course.notebook("ada", 1)}, "bob": {"a.ipynb": course.notebook("bob")}})
    )
    assert course.grade(GIVE_OUT) == {"ada": "", "bob": "3"}
    assert limited_in_archive() == [True, is_limited]
    assert "late" not in course.attention


@pytest.mark.parametrize(
    ("late", "extension", "sentence"),
    [
        (None, "", "at any time, because the assignment has no `refused_after`"),
        ({"per_day": 10, "at_most": 50}, "", "at any time, because the assignment has no `refused_after`"),
        ({"per_day": 10}, "", "Work from ada, bob can earn points until 2031-01-03 12:00 UTC."),
        ({"per_day": 15}, "", "The answers are out."),
        ({"per_day": 10, "refused_after": "6d"}, "", "The answers are out."),
        ({"per_day": 10, "refused_after": "6d"}, "2d", "Work from bob can earn points until 2031-01-02 12:00 UTC."),
        ({"per_day": 100, "grace": "7d"}, "excused", "Work from ada can earn points until 2031-01-01 12:00 UTC."),
    ],
)
def test_the_answers_come_out_by_themselves_once_nobody_can_earn_points(course, late, extension, sentence) -> None:
    Path("roster.csv").write_text(f"learner,extension homework\nada,\nbob,{extension}\n")
    course.assignment |= {"due": "2030-12-25 12:00", **({"late": late} if late else {})}
    course.submit({"ada/a.ipynb": course.notebook("ada", 1), "ada/timestamp.txt": b"2030-12-24 12:00"})
    course.grade()
    assert sentence in course.printed
    assert (LIMITED in sent("ada")) == (GIVE_OUT in course.printed) == (sentence != "The answers are out.")


@pytest.mark.slow
def test_no_fix_is_sought_and_nothing_is_named_while_late_work_earns_points(course, monkeypatch) -> None:
    task = "rbac/revoke-secret-access"
    course.assignment = {"exercises": [task], "due": "2031-01-02", "late": {"per_day": 10, "refused_after": "7d"}}
    course.hand_out()
    work = Path("work").resolve()
    opened("ada", work)
    open_attempt(work, task).run("kubectl create configmap tried-before-the-answers")
    course.submit({"ada/work.zip": hand_in(work, "homework").archive, "ada/timestamp.txt": b"2030-12-31 12:00 UTC"})
    searches = []
    search = explainer.search
    monkeypatch.setattr(explainer, "search", lambda *arguments: searches.append(arguments) or search(*arguments))
    for day, is_out in ((1, False), (4, False), (12, True)):
        set_day(monkeypatch, day)
        course.grade()
        report = sent("ada")
        assert ["RoleBinding" in report.partition("All exercises")[0], FIX in report, bool(searches)] == [is_out] * 3


def test_all_grades_are_on_disk_before_the_first_search_and_no_search_is_repeated(course, monkeypatch) -> None:
    def call_and_look(worker, request):
        if request.get("reveals"):
            seen.append(course.column("final-grades.csv", "learner", "earned"))
        return call(worker, request)

    seen = []
    call = InProcess.call
    monkeypatch.setattr(InProcess, "call", call_and_look)
    course.submit({f"{name}/place.yaml": f"# {name}\n{course.manifest(name, 1)}".encode() for name in ("ada", "bob")})
    grades = course.grade(GIVE_OUT)
    assert seen == [grades] * 2
    grade_log = Path("grades/homework/journal.jsonl").read_bytes()
    assert course.grade() == grades and Path("grades/homework/journal.jsonl").read_bytes() == grade_log
