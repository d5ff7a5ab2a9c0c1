"""Whose work a submission is, in a whole grading run."""

import json
import zipfile
from pathlib import Path

import pytest

from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from tests.support.grading.classes import PLACE_ID
from tests.support.grading.downloads import MOODLE_HEADER, NAMES, NUMBERS, Course, download, open_attempt, opened
from tests.support.grading.reviewing import reviewing

CANVAS = "Student,ID,SIS Login ID,Section,Homework (9)\nPoints Possible,,,,3\n" + "".join(
    f"{name},{NUMBERS[learner]},{learner},K,\n" for learner, name in NAMES.items()
)


def use_groups(course: Course, groups: dict[str, str]) -> None:
    """Use the worksheet of a Moodle assignment that is submitted in groups."""
    rows = [
        f'"{group}",Participant {NUMBERS[learner]},{NAMES[learner]},{learner}@example.org,Submitted,,3,,\n'
        for learner, group in groups.items()
    ]
    course.use_worksheet("".join([f"Group,{MOODLE_HEADER}", *rows]))


def put_on_roster(group: str) -> None:
    rows = [f"{name},{group if name in ('ada', 'bob') else ''}\n" for name in NAMES]
    Path("roster.csv").write_text("".join(["learner,group\n", *rows]))


def hand_in_from(course: Course, folder: str, points: int) -> bytes:
    opened("ada", folder)
    open_attempt(Path(folder).resolve(), PLACE_ID).adopt({"": course.manifest("ada", points)})
    return hand_in(Path(folder), "homework").archive


@pytest.mark.parametrize(
    ("group", "folder"),
    [
        ("team_3", "team 3_203"),
        ("Lab 1: Monday", "Lab 1 Monday_203"),
        ("R&D", "Ramp;D_203"),
        ("Who's there?", "Whos there__203"),
        (".NET", ".NET_203"),
        ("Default group", "Default group"),
    ],
)
def test_a_moodle_group_counts_for_the_members_in_the_worksheet_in_the_variant_of_any(course, group, folder) -> None:
    course.hand_out()
    use_groups(course, {"ada": group, "bob": group, "cyd": "Other"})
    course.submit({f"{folder}_assignsubmission_file/place.yaml": course.manifest("bob").encode()}, as_zip=True)
    assert course.grade() == {"ada": "3", "bob": "3", "cyd": "", "eve": "0"}
    assert Path("grades/homework/moodle-feedback.zip").exists() == (group != "Default group")


@pytest.mark.parametrize(("in_moodle", "totals"), [(("cyd", "eve"), ["3", "3"]), (("cyd",), ["", ""])])
def test_a_roster_without_addresses_gets_a_moodle_groups_work_if_the_sizes_agree(course, in_moodle, totals) -> None:
    Path("roster.csv").write_text("learner,group\nada,Red\nbob,Red\n")
    use_groups(course, dict.fromkeys(in_moodle, "Red"))
    course.submit({"Red_7_assignsubmission_file/a.ipynb": course.notebook("ada")})
    assert list(course.grade(code=0 if all(totals) else 1).values()) == totals


def test_groups_that_a_download_cannot_tell_apart_are_pending(course) -> None:
    use_groups(course, {"ada": "A_1", "bob": "A 1", "cyd": "C"})
    course.submit({f"{name}_assignsubmission_file/a.ipynb": course.notebook("cyd") for name in ("A 1_5", "C_6")})
    assert course.grade() == {"ada": "", "bob": "", "cyd": "3", "eve": "0"}
    assert 'the groups "A_1" and "A 1" (rename one' in course.attention
    assert "did you mean" not in course.attention


def test_without_a_roster_each_member_of_a_moodle_group_is_exported_unless_the_group_is_in_doubt(course) -> None:
    course.settings["roster"] = False
    use_groups(course, {"ada": "A_1", "bob": "A 1", "cyd": "C", "eve": "C"})
    course.submit({f"{name}_assignsubmission_file/place.yaml": b"# nothing" for name in ("A 1_5", "C_201")})
    course.grade()
    assert list(course.column("moodle-grades.csv", "Identifier", "Grade").values()) == ["", "", "0", "0"]


def test_the_number_of_a_group_is_not_tried_as_that_of_a_participant(course) -> None:
    course.use_worksheet(f"{MOODLE_HEADER}Participant 201,Ada Lovelace,ada@example.org,,,3,,\n")
    course.submit({"Red_201_assignsubmission_file/a.ipynb": course.notebook("ada")})
    assert course.grade(code=1)["ada"] == ""
    assert "no such participant or group" in course.attention


def test_a_groups_report_has_nothing_that_a_member_sent_or_was_told_alone(course) -> None:
    put_on_roster("Red")
    rows = "".join(f"Red,Participant {NUMBERS[name]},,{name},Submitted,,3,,,\n" for name in ("ada", "bob"))
    course.use_worksheet(f"Group,{MOODLE_HEADER.strip()},Feedback comments\n{rows}")
    course.submit({"Red_7_assignsubmission_file/a.ipynb": course.notebook("ada", 1)})
    Path("submissions/homework/ada").mkdir(parents=True)
    Path("submissions/homework/ada/by-email.ipynb").write_bytes(course.notebook("ada"))
    course.grade()
    course.run("gradebook", "points", "bob", PLACE_ID, "2", "--comment", "See me.", "--reason", "appeal")
    course.grade("--give-out-answers")
    assert course.column("moodle-grades.csv", "Grade", "Feedback comments") == {"3": "", "2": "See me."}
    with zipfile.ZipFile("grades/homework/moodle-feedback.zip") as archive:
        page = archive.read("Red_7_assignsubmission_file/feedback.html").decode()
    assert "Red: 1 of 3 points" in page and "by-email" not in page and "See me" not in page


@pytest.mark.parametrize(
    ("group", "sender", "totals"),
    [
        ("Team Red", "teamred_202", ["3", "3", "0", "0"]),
        ("Team_1", "team_1_202", ["3", "3", "0", "0"]),
        ("Red", "teamred_202", ["", "3", "0", "0"]),
        ("Team Red", "kahnbob_202", ["0", "3", "0", "0"]),
        ("", "teamred_201", ["3", "", "", ""]),
    ],
)
def test_a_canvas_group_counts_for_its_members_on_the_roster(course, group, sender, totals) -> None:
    put_on_roster(group)
    course.use_worksheet(CANVAS)
    course.submit({f"{sender}_77_a.ipynb": course.notebook("ada")})
    assert list(course.grade().values()) == totals


def test_a_canvas_group_whose_sender_the_roster_has_elsewhere_is_pending(course) -> None:
    put_on_roster("Red")
    course.use_worksheet(CANVAS)
    course.submit({"red_203_77_a.ipynb": course.notebook("ada")})
    assert list(course.grade(code=1).values())[:3] == ["", "", ""]
    assert "disagree about the members of a group" in course.attention


def test_unequal_grades_of_a_canvas_group_are_not_exported(course) -> None:
    put_on_roster("Red")
    course.use_worksheet(CANVAS)
    course.submit({"red_202_77_a.ipynb": course.notebook("ada")})
    course.grade()
    assert list(course.column("canvas-grades.csv", "ID", "Homework (9)").values())[1:] == ["3", "3", "0", "0"]
    course.run("gradebook", "points", "bob", PLACE_ID, "2", "--reason", "did less")
    course.grade()
    assert list(course.column("canvas-grades.csv", "ID", "Homework (9)").values())[1:] == ["0", "0"]
    assert "Each Student Individually" in course.attention
    assert "less than a teammate" not in course.attention


def test_swapped_addresses_on_the_roster_leave_both_learners_pending(course) -> None:
    roster = Path("roster.csv").read_text()
    Path("roster.csv").write_text(roster.replace("ada@", "x@").replace("bob@", "ada@").replace("x@", "bob@"))
    rows = [f"Participant {NUMBERS[learner]},{name},{learner}@example.org,,,3,,\n" for learner, name in NAMES.items()]
    course.use_worksheet("".join([MOODLE_HEADER, *rows]))
    course.submit(download("moodle", {name: {"a.ipynb": course.notebook(name)} for name in ("ada", "cyd")}))
    assert course.grade() == {"ada": "", "bob": "", "cyd": "3", "eve": "0"}
    assert "did you mean bob or ada?" in course.attention


@pytest.mark.slow
def test_the_instructor_sees_the_name_of_an_unmatched_file_and_classmates_do_not(course) -> None:
    course.submit({"homework_adda.handin.zip": b"", "bob/a.ipynb": course.notebook("bob")})
    course.grade()
    assert "adda (did you mean ada?)" in course.attention
    with reviewing(course) as client:
        assert (
            "homework_adda.handin.zip" in client.request(client.site.url("answer", learner="ada", task=PLACE_ID)).text
        )
        assert "1 of 4 have handed in" in client.request(client.site.url("statistics")).text
    assert "adda" not in Path("grades/homework/reports/ada.html").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("has_roster", [True, False])
def test_unrelated_histories_under_one_typed_id_are_pending_until_the_instructor_files_them(course, has_roster) -> None:
    course.hand_out()
    first, later, other = (hand_in_from(course, *work) for work in (("one", 1), ("one", 3), ("two", 1)))
    if not has_roster:
        course.settings["roster"] = False
    own = {"homework_ada.handin.zip": first, "homework_ada.handin (1).zip": later}
    course.submit(own)
    course.grade()
    assert "two people" not in course.attention
    course.submit({**own, "homework_ada.handin (2).zip": other})
    assert set(course.grade().values()) == {""}
    assert "two people may have typed this ID" in course.attention
    if has_roster:
        course.submit({"ada/a.zip": later, "ada/b.zip": other})
        assert course.grade() == {"ada": "3", "bob": "0", "cyd": "0", "eve": "0"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "totals"),
    [
        ("final version.zip", ["3", "0", "0", "0"]),
        ("cy.zip", ["3", "0", "0", "0"]),
        ("homework_bob.handin.zip", ["", "", "0", "0"]),
        ("bob (1).zip", ["", "", "0", "0"]),
        ("bob/homework_ada.handin.zip", ["0", "3", "0", "0"]),
    ],
)
def test_a_loose_hand_in_belongs_to_the_id_inside_unless_its_name_contradicts_that(course, name, totals) -> None:
    course.hand_out()
    if "/" in name:
        course.assignment["accept_variant"] = ["bob"]
    course.submit({name: hand_in_from(course, "work", 3)})
    assert list(course.grade().values()) == totals


@pytest.mark.slow
def test_a_misfiled_hand_in_stops_counting_when_it_is_in_doubt_or_with_its_author(course) -> None:
    course.hand_out()
    archive = hand_in_from(course, "work", 3)
    course.assignment["accept_variant"] = ["bob"]
    course.submit({"bob.zip": archive})
    assert course.grade()["bob"] == "3"
    del course.assignment["accept_variant"]
    assert course.grade()["bob"] == ""
    course.submit({"ada/work.zip": archive})
    assert course.grade() == {"ada": "3", "bob": "0", "cyd": "0", "eve": "0"}


@pytest.mark.slow
def test_a_learner_who_changes_groups_has_only_the_work_of_the_present_one(course) -> None:
    course.hand_out()
    work = {"Red_1": course.manifest("bob").encode(), "Blue_2": b"# nothing"}
    course.submit({f"{group}_assignsubmission_file/place.yaml": text for group, text in work.items()})
    for group, total in (("Red", "3"), ("Green", ""), ("Blue", "0"), ("Red", "3")):
        use_groups(course, {"ada": group, "bob": "Red", "cyd": "Blue"})
        if group == "Green":
            sheet = Path(course.assignment["worksheet"])
            sheet.write_text(sheet.read_text().replace("Submitted", "No submission", 1))
        assert course.grade()["ada"] == total
        assert ("is no longer a member" in course.attention) == (group == "Green")
        assert "no longer in the submissions" not in course.attention


def test_a_replaced_answer_still_counts_although_a_classmate_has_the_same_file(course) -> None:
    same = {"place.yaml": course.manifest("ada").encode()}
    course.submit(download("moodle", {"ada": same}))
    course.grade()
    course.submit(download("moodle", {"ada": {"place.yaml": b"# nothing"}, "bob": same}))
    assert course.grade()["ada"] == "3"


def loose_hand_in(learner: str, full_name: str | None, work: str = "work") -> dict[str, bytes]:
    """Return the unanswered hand-in of somebody who has typed an ID and a name, or was not asked for a name."""
    file = Path("handouts/homework/homework.assignment").read_bytes()
    assignment, _ = open_assignment(file, learner, Path(work), full_name or "")
    if full_name is None:
        manifest = Path(work, assignment.folder, "assignment.json")
        fields = json.loads(manifest.read_bytes())
        del fields["full_name"]
        manifest.write_text(json.dumps(fields))
    submission = hand_in(Path(work), "homework")
    return {submission.file_name: submission.archive}


@pytest.mark.parametrize(
    ("typed_id", "full_name", "pending", "warning"),
    [
        ("s1001", "ruiz, ana", "", ""),
        ("s1001", "Ana Maria Ruiz", "", ""),
        ("s1003", "Jose Nunez", "", ""),
        ("s1002", "Ana Ruiz", "s1001 s1002", "has the ID s1002 and the name Ana Ruiz (did you mean s1001 or s1002?)"),
        ("s1003", "Chen", "s1002 s1003", "the ID and the name that were typed disagree"),
        ("s1002", "Ana", "s1001 s1002", "no name confirms the typed ID"),
        ("s1002", "", "s1001 s1002 s1003", "no name confirms the typed ID"),
        ("s1002", None, "", "an earlier release asked for no name (check who sent the file): s1002"),
    ],
)
def test_a_typed_id_counts_only_if_the_typed_name_confirms_it(course, typed_id, full_name, pending, warning) -> None:
    Path("roster.csv").write_text("learner,name\ns1001,Ana Ruiz\ns1002,Ana Chen\ns1003,José Núñez\n", "utf-8")
    course.hand_out()
    course.submit(loose_hand_in(typed_id, full_name))
    assert [learner for learner, total in course.grade().items() if not total] == pending.split()
    assert warning in course.attention and ("typed" in course.attention) == bool(warning)


def test_a_roster_without_names_confirms_typed_ids_only_if_everyone_has_handed_in(course) -> None:
    Path("roster.csv").write_text("learner\ns1001\ns1002\n")
    course.hand_out()
    first = loose_hand_in("s1002", "Bo Chen", "bo")
    course.submit(first)
    assert course.grade() == {"s1001": "", "s1002": ""}
    course.submit(first | loose_hand_in("s1001", "Ana Ruiz"))
    assert course.grade() == {"s1001": "0", "s1002": "0"}


def test_the_mistyped_id_of_another_group_is_noticed(course) -> None:
    Path("roster.csv").write_text("learner,name,group\nada,Ada Lovelace,team1\nbob,Bob Kahn,team2\ncyd,Cyd Harrell,\n")
    course.hand_out()
    course.submit(loose_hand_in("team2", "Ada Lovelace"))
    assert course.grade() == {"ada": "", "bob": "", "cyd": "0"}
