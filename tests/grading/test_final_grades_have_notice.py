"""Through the command line: a final grade is right, or it is pending and listed under ATTENTION."""

import json
from pathlib import Path

import pytest

from k8scourse.cli import grade
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, answer, code, notebook
from tests.support.grading.downloads import MOODLE_HEADER, Course, download, nested_archives, zipped
from tests.support.grading.in_process import HereWorkers

CANVAS = (
    "Student,ID,SIS Login ID,Section,Homework (9)\nPoints Possible,,,,30\n"
    '"Lovelace, Ada",201,ada,K,\n"Kahn, Bob",202,bob,K,\n"Harrell, Cyd",203,cyd,K,27\n"Adams, Eve",204,eve,K,\n'
)


def as_bytes(*cells) -> bytes:
    return json.dumps(notebook(*cells)).encode()


def set_points(course: Course, *words: str) -> None:
    course.run("gradebook", "points", "ada", PLACE_ID, *words, "--reason", "appeal")


# Unread and ambiguous work


@pytest.mark.parametrize("entry", ["kahnbob_202_text.html", "kahnbob_LATE_202_link.html"])
def test_a_canvas_text_entry_leaves_only_its_author_pending(course, entry) -> None:
    course.submit({"lovelaceada_201_7_a.ipynb": course.notebook("ada"), entry: b"<p>"}, as_zip=True)
    course.use_worksheet(CANVAS)
    course.grade()
    exported = course.column("canvas-grades.csv", "ID", "Homework (9)")
    assert (exported["201"], exported.get("202"), exported["204"]) == ("30", None, "0")
    assert entry in course.attention


@pytest.mark.slow
@pytest.mark.parametrize("as_zip", [False, True])
@pytest.mark.parametrize(
    "files",
    [
        {"answers.pdf": b"%PDF"},
        {"place.ipynb.json": b"{}"},
        {"place.ipynb": b'{"cells": ['},
        {"work.zip": zipped({"notes.docx": b"x"})},
        {"work.zip": zipped({})},
        {"work.zip": nested_archives()},
        {"a/" * 60 + "place.ipynb": b"{}"},
        {"last-week.ipynb": as_bytes(answer(PREDICT_ID, "n2"))},
        {"place.ipynb": as_bytes(code("kind: Pod"))},
        {"place.ipynb": as_bytes(code(f"import os\n%%answer {PLACE_ID}\nkind: Pod"))},
    ],
    ids=lambda files: next(iter(files))[-20:],
)
def test_work_that_was_not_read_is_pending(course, files, as_zip) -> None:
    course.submit(download("folders", {"ada": files, "bob": {"a.ipynb": course.notebook("bob")}}), as_zip=as_zip)
    assert course.grade() == {"ada": "", "bob": "3", "cyd": "0", "eve": "0"}
    assert "ada" in course.attention


@pytest.mark.parametrize("time", ["0001-01-01T00:00:00+14:00", "0001-01-02", "9999-12-31T23:59:59-14:00"])
def test_a_timestamp_in_a_subfolder_neither_stops_the_run_nor_hides_lateness(course, time) -> None:
    course.assignment |= {"due": "2030-01-01 12:00", "late": {"per_day": 50}}
    files = {"timestamp.txt": b"2030-01-01 13:00", "x/timestamp.txt": time.encode()}
    course.submit(download("folders", {"ada": {**files, "x/a.ipynb": course.notebook("ada")}}))
    assert course.grade()["ada"] == "1.5"


def test_a_comment_above_the_answer_line_does_not_hide_the_answer(course) -> None:
    course.submit({"ada/a.ipynb": as_bytes(code(f"# mine\n%%answer {PLACE_ID}\n{course.manifest('ada')}"))})
    assert course.grade()["ada"] == "3"


@pytest.mark.parametrize(("older", "newer"), [("place.ipynb", "place (1).ipynb"), ("p_v9.ipynb", "p_v10.ipynb")])
def test_if_the_last_attempt_counts_two_undated_answers_are_pending_until_one_is_removed(course, older, newer) -> None:
    course.settings["attempts"] = "last"
    course.submit({f"ada/{older}": course.notebook("ada", 0), f"ada/{newer}": course.notebook("ada", 1)})
    assert course.grade()["ada"] == ""
    assert older in course.attention and newer in course.attention
    Path("lms/download/ada", older).unlink()
    assert course.grade()["ada"] == "1"


def test_a_damaged_second_version_leaves_a_partial_score_pending_but_a_screenshot_does_not(course) -> None:
    files = {learner: {"place.ipynb": course.notebook(learner, 1)} for learner in ("ada", "bob")}
    files["ada"]["final.ipynb"] = b'{"cells": ['
    files["bob"]["screenshot.png"] = b"x"
    course.submit(download("folders", files))
    totals = course.grade()
    assert (totals["ada"], totals["bob"]) == ("", "1")
    assert "screenshot.png" in course.attention


def test_a_very_long_answer_is_never_a_zero(course) -> None:
    course.submit({"ada/a.ipynb": as_bytes(answer(PLACE_ID, "# [{}]\n" * 300_000 + course.manifest("ada")))})
    assert course.grade()["ada"] in ("", "3")


# Unmatched work


@pytest.mark.parametrize("name", ["adda/a.ipynb", "ada.old.json", "12345/a.ipynb"])
def test_nobody_gets_zero_for_missing_work_while_a_submission_is_unmatched(course, name) -> None:
    course.submit({name: course.notebook("ada"), "bob/a.ipynb": course.notebook("bob", 1)})
    assert course.grade() == {"ada": "", "bob": "1", "cyd": "", "eve": ""}
    assert name.partition("/")[0].removesuffix(".json") in course.attention


def test_a_file_counts_for_an_id_that_was_typed_in_another_case(course) -> None:
    course.submit({"homework_ADA.handin.zip": zipped({"a.ipynb": course.notebook("ada")})})
    assert course.grade()["ada"] == "3"


@pytest.mark.parametrize(("submitters", "total"), [((104, 205), "3"), ((104,), "")])
def test_a_namesake_never_takes_a_learners_place(course, submitters, total) -> None:
    rows = "Participant 104,Ada Lovelace,other@example.org,,,3,,\nParticipant 205,Ada Lovelace,ada@example.org,,,3,,\n"
    course.use_worksheet(f"{MOODLE_HEADER}{rows}Participant 202,Bob Kahn,bob@example.org,,,3,,\n")
    notebooks = {104: course.notebook("ada", 0), 205: course.notebook("ada")}
    members = {f"Ada Lovelace_{number}_assignsubmission_file/a.ipynb": notebooks[number] for number in submitters}
    course.submit(members | download("moodle", {"bob": {"a.ipynb": course.notebook("bob")}}))
    assert course.grade() == {"ada": total, "bob": "3", "cyd": "0", "eve": "0"}
    exported = course.column("moodle-grades.csv", "Identifier", "Grade")
    assert (exported["Participant 104"], exported["Participant 205"]) == ("", total)


def test_work_that_moodle_lists_but_the_download_lacks_is_pending(course) -> None:
    course.use_worksheet(f"{MOODLE_HEADER}Participant 201,Ada Lovelace,ada@example.org,Submitted for grading,,3,,\n")
    course.submit(download("moodle", {"bob": {"a.ipynb": course.notebook("bob")}}))
    assert course.grade()["ada"] == ""


# Exports


def test_an_export_that_lowers_a_grade_says_so(course) -> None:
    course.submit(download("canvas", {"ada": {"a.ipynb": course.notebook("ada")}}))
    course.use_worksheet(CANVAS)
    course.grade()
    assert "cyd from 27 to 0" in course.attention
    assert "cyd from 27 to 0" in Path("grades/homework/attention.json").read_text()


def test_no_lms_file_remains_if_no_submission_matches_anybody(course) -> None:
    course.use_worksheet(CANVAS)
    course.submit(download("canvas", {"ada": {"a.ipynb": course.notebook("ada")}}))
    course.grade()
    course.submit({"stranger_999_7_a.ipynb": course.notebook("ada")})
    course.grade(code=1)
    assert not Path("grades/homework/canvas-grades.csv").exists()


# Overrides and attempts


@pytest.mark.slow
def test_an_override_applies_only_to_the_answer_that_it_was_about(course) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada", 1)})
    course.grade()
    set_points(course, "2")
    course.submit({"ada/renamed.ipynb": course.notebook("ada", 1)})
    assert course.grade()["ada"] == "2"
    course.submit({"ada/a.ipynb": course.notebook("ada", 3)})
    assert course.grade()["ada"] == ""
    assert "ada" in course.attention
    set_points(course, "--clear")
    assert (course.grade()["ada"], course.attention) == ("3", "")


@pytest.mark.slow
def test_points_for_unread_work_apply_until_the_file_changes(course) -> None:
    course.submit({"ada/answers.pdf": b"first"}, as_zip=True)
    course.grade()
    set_points(course, "2")
    assert course.grade()["ada"] == "2"
    course.submit({"ada/answers.pdf": b"other"}, as_zip=True)
    assert course.grade()["ada"] == ""


@pytest.mark.parametrize("lost", ["grades/gradebook.db", "overrides.yaml"])
def test_overrides_survive_the_loss_of_either_copy(course, lost) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada", 1)})
    course.grade()
    set_points(course, "2.5", "--comment", "no: 1e3\n'Très' bien")
    Path(lost).unlink()
    assert course.grade("--give-out-answers")["ada"] == "2.5"
    assert "Très" in Path("grades/homework/reports/ada.html").read_text("utf-8")
    assert Path(lost).exists()


def test_a_damaged_gradebook_is_named(course) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada", 1)})
    course.grade()
    Path("grades/gradebook.db").write_bytes(b"damaged" * 1000)
    course.grade(code=2)
    assert "gradebook.db" in course.printed
    Path("grades/gradebook.db").unlink()
    course.grade()
    assert "earlier attempts" in course.attention


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "total", "is_listed"),
    [
        ("points: 2", "points: 2.5", "2.5", False),
        ("points: 2", "points: 20", "", True),
        ('"ada"', '"adda"', "1", True),
        ("place", "plaec", "1", True),
    ],
)
def test_an_edit_of_the_overrides_file_is_applied_or_reported(course, old, new, total, is_listed) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada", 1)})
    course.grade()
    set_points(course, "2")
    path = Path("overrides.yaml")
    path.write_text(path.read_text().replace(old, new))
    assert (course.grade()["ada"], bool(course.attention)) == (total, is_listed)


def test_misfiled_work_is_pending_until_it_is_withdrawn(course) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada"), "bob/a.ipynb": course.notebook("bob")})
    course.grade()
    course.submit({"bob/a.ipynb": course.notebook("bob")})
    assert course.grade()["ada"] == ""
    assert "withdraw" in course.attention
    course.run("gradebook", "withdraw", "ada", PLACE_ID, "--reason", "misfiled")
    assert (course.grade()["ada"], course.attention) == ("0", "")


def test_a_withdrawn_answer_that_is_still_submitted_stays_withdrawn_with_notice(course) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    course.grade()
    course.run("gradebook", "withdraw", "ada", PLACE_ID, "--reason", "misfiled")
    Path("lms/download/ada/timestamp.txt").write_text("2030-01-01")
    assert course.grade()["ada"] == "0"
    assert "ada" in course.attention


@pytest.mark.slow
def test_a_best_attempt_that_is_no_longer_submitted_is_listed_and_can_be_withdrawn(course) -> None:
    course.settings["attempts"] = "best"
    for points in (3, 1):
        course.submit({"ada/a.ipynb": course.notebook("ada", points)})
        assert course.grade()["ada"] == "3"
    assert "ada" in course.attention
    withdraw = ("gradebook", "withdraw", "ada", PLACE_ID, "--reason", "misfiled")
    course.run(*withdraw, code=2)
    course.run(*withdraw, "--attempt", "1")
    assert course.grade()["ada"] == "1"
    course.run(*withdraw, "--clear")
    assert course.grade()["ada"] == "3"


def test_a_second_run_is_refused_while_the_first_is_grading(course, monkeypatch) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    messages = []

    def start_second_run(count: int) -> HereWorkers:
        monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
        messages.append(course.run("course", "grade", "homework", code=2))
        return HereWorkers(count)

    monkeypatch.setattr(grade, "WorkerPool", start_second_run)
    assert course.grade()["ada"] == "3"
    assert "another" in messages[0]
