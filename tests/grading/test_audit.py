"""What was issued, received, checked and graded is compared before a grade is final."""

import csv
import io
import json
import shutil
import zipfile
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading import audit
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.policy import Deadline, LatePenalty
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.handouts import hand_out
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades, GradeOverride
from k8scourse.grading.scores.grades import LearnerGrades, Standing
from k8scourse.tasks.handout import variant_id
from k8scourse.tasks.receipt import Claim
from tests.support.exams import EXAMPLE
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, hide_a_goal, pod, write
from tests.support.grading.downloads import SECRET, Course, open_attempt, opened, zipped
from tests.support.grading.raw_scores import (
    A_DAY_LATE,
    DUE,
    LAB,
    MISSING,
    ON_TIME,
    POLICY,
    TASK,
    checked,
    handed_in,
    scored,
    with_result,
)

SOURCE = Path("exercises", PLACE_ID, "exercise.yaml")
LATE = {"due": "2030-03-01 23:59", "late": {"per_day": 10}}


def answer(course: Course, learner: str, points: int) -> Attempt:
    opened(learner, learner)
    attempt = open_attempt(Path(learner), PLACE_ID)
    attempt.adopt({"": course.manifest(learner, points)})
    attempt.check()
    return attempt


def submit(course: Course, *learners: str, at: str = "2030-03-01 10:00") -> dict[str, str]:
    files = {}
    for learner in learners:
        files[f"{learner}/work.zip"] = hand_in(Path(learner), "homework").archive
        files[f"{learner}/timestamp.txt"] = at.encode()
    course.submit(files)
    return course.grade()


def edit(old: str, new: str) -> None:
    assert old in SOURCE.read_text()
    SOURCE.write_text(SOURCE.read_text().replace(old, new))


def losses() -> set[tuple[str, ...]]:
    with Path("grades/homework/lost-points.csv").open(encoding="utf-8") as file:
        return {tuple(row) for row in list(csv.reader(file))[1:]}


@pytest.mark.slow
def test_each_lost_point_has_one_reason(course: Course) -> None:
    course.assignment |= LATE
    hide_a_goal()
    edit(
        " on n2.\ncluster:", " on n2. Keep the nodes.\nrules: {limits: [{says: Keep the nodes, kind: Node}]}\ncluster:"
    )
    course.hand_out()
    answer(course, "ada", 0)
    answer(course, "bob", 3).run("kubectl delete node n1")
    opened("cyd", "cyd")
    assert submit(course, "ada", "bob", "cyd", at="2030-03-02 10:00") == {
        "ada": "0",
        "bob": "1.2",
        "cyd": "0",
        "eve": "0",
    }
    assert losses() == {
        ("ada", PLACE_ID, "1", audit.FAILED_GOAL),
        ("ada", PLACE_ID, "2", audit.HIDDEN_GOAL),
        ("bob", PLACE_ID, "1.5", audit.RULE),
        ("bob", PLACE_ID, "0.3", audit.LATE),
        ("cyd", PLACE_ID, "3", audit.NOT_STARTED),
        ("eve", PLACE_ID, "3", audit.NOT_SUBMITTED),
    }
    assert "nothing was submitted: eve" in Path("grades/homework/attention.txt").read_text("utf-8")


@pytest.mark.parametrize(
    ("claim", "total"),
    [([True, 3, "", ["v", [1, 2], 3, False], ""], ""), ([False, -1, 7, None, ""], "1"), ({"a": []}, "1")],
)
@pytest.mark.slow
def test_a_forged_claim_never_raises_a_grade(course: Course, claim: object, total: str) -> None:
    course.hand_out()
    answer(course, "ada", 1)
    with zipfile.ZipFile(io.BytesIO(hand_in(Path("ada"), "homework").archive)) as archive:
        files = {name: archive.read(name) for name in archive.namelist()}
    manifest = next(name for name in files if name.endswith("assignment.json"))
    files[manifest] = json.dumps(json.loads(files[manifest]) | {"claims": {PLACE_ID: claim}}).encode()
    course.submit({"ada/work.zip": zipped(files)})
    assert course.grade()["ada"] == total
    assert "ada" in course.attention


def test_a_task_that_the_learner_never_received_is_pending_until_the_instructor_decides(course: Course) -> None:
    course.hand_out()
    answer(course, "ada", 3)
    course.assignment["tasks"] = ["concepts/first-pod"]
    assert submit(course, "ada")["ada"] == "3"
    assert "concepts/first-pod is not graded" in course.attention
    course.hand_out()
    assert course.grade()["ada"] == ""
    course.run("gradebook", "settle", "ada", "homework", "0", "--reason", "announced in class")
    assert course.grade()["ada"] == "3"


@pytest.mark.slow
def test_a_task_that_was_handed_out_counts_until_it_is_dropped(course: Course) -> None:
    course.assignment["exercises"] = [PLACE_ID, PREDICT_ID]
    course.hand_out()
    answer(course, "ada", 3)
    course.assignment["exercises"] = [PREDICT_ID]
    assert submit(course, "ada")["ada"] == "3"
    course.hand_out()
    assert course.grade()["ada"] == ""
    course.assignment["drop"] = [PLACE_ID]
    assert course.grade()["ada"] == "0"


@pytest.mark.slow
def test_a_removed_task_that_nobody_started_is_listed(course: Course) -> None:
    course.assignment["exercises"] = [PLACE_ID, PREDICT_ID]
    course.hand_out()
    answer(course, "ada", 3)
    course.assignment["exercises"] = [PLACE_ID]
    course.hand_out()
    assert submit(course, "ada")["ada"] == "3"
    assert PREDICT_ID in course.attention


@pytest.mark.parametrize("command", ["", "kubectl get pods"])
@pytest.mark.slow
def test_looking_at_a_corrected_exercise_keeps_its_recorded_version_and_result(course: Course, command: str) -> None:
    course.hand_out()
    before = answer(course, "ada", 3).action_log.settings
    edit("disk: fast", "disk: quick")
    course.hand_out()
    opened("ada", "ada")
    attempt = open_attempt(Path("ada"), PLACE_ID)
    if command:
        attempt.run(command)
    assert attempt.check().earned < 3
    assert [attempt.action_log.settings[name] for name in ("version", "earned")] == [before["version"], 3]
    assert not open_attempt(Path("ada"), PLACE_ID).notices
    assert submit(course, "ada")["ada"] == ""


@pytest.mark.slow
def test_a_deadline_earlier_than_the_learner_was_told_is_pending(course: Course) -> None:
    course.assignment |= LATE
    course.hand_out()
    answer(course, "ada", 3)
    assert submit(course, "ada")["ada"] == "3"
    course.assignment["due"] = "2030-02-27 23:59"
    assert course.grade()["ada"] == ""


@pytest.mark.slow
def test_a_deadline_that_was_never_issued_hides_no_lateness(course: Course) -> None:
    course.assignment |= LATE
    course.hand_out()
    answer(course, "ada", 3)
    manifest = next(Path("ada").rglob("assignment.json"))
    manifest.write_text(manifest.read_text().replace("2030-03-01T", "2030-03-08T"))
    assert submit(course, "ada", at="2030-03-06 10:00")["ada"] == "1.5"


@pytest.mark.slow
def test_times_are_read_in_the_time_zone_of_the_course_and_one_late_penalty_is_routine(course: Course) -> None:
    course.settings["time_zone"] = "Europe/Berlin"
    course.assignment |= LATE
    course.hand_out()
    answer(course, "ada", 3)
    assert submit(course, "ada", at="2030-03-01 23:59:30")["ada"] == "3"
    answer(course, "bob", 3)
    assert submit(course, "bob", at="2030-03-01 23:30 UTC")["bob"] == "2.7"
    assert "bob" not in course.attention


@pytest.mark.parametrize("attempts", ["best", "last"])
@pytest.mark.slow
def test_a_late_look_at_solved_work_costs_nothing(course: Course, attempts: str) -> None:
    course.settings["attempts"] = attempts
    course.assignment |= LATE
    course.hand_out()
    attempt = answer(course, "ada", 3)
    submit(course, "ada")
    attempt.run("kubectl get pods")
    assert submit(course, "ada", at="2030-03-06 10:00")["ada"] == "3"


@pytest.mark.slow
def test_starting_over_after_a_solution_is_shown_to_the_learner_and_the_instructor(course: Course) -> None:
    course.hand_out()
    attempt = answer(course, "ada", 3)
    attempt.start_over()
    attempt.run("kubectl get pods")
    attempt.check()
    assert hand_in(Path("ada"), "homework").items[0].state == "started"
    assert submit(course, "ada")["ada"] == "0"
    assert "Check once showed 3" in course.attention


def repaired_exam(course: Course) -> Attempt:
    shutil.copytree(EXAMPLE, "exercises/exams/final")
    course.assignment = {"exercises": ["exams/final"]}
    course.hand_out()
    [exam] = load_course(Path()).assignments["homework"].exercises
    opened("ada", "ada")
    attempt = open_attempt(Path("ada"), exam.id)
    attempt.run(exam.correct_answers(variant_for(exam, "ada", SECRET))[0])
    return attempt


@pytest.mark.slow
def test_a_goal_of_an_exam_that_works_without_a_stated_variable_is_a_plain_loss(course: Course) -> None:
    repaired_exam(course).run("kubectl set env deployment --all PASSWORD-")
    assert submit(course, "ada")["ada"] not in ("", "16")
    assert "ada" not in course.attention


@pytest.mark.slow
def test_a_change_that_an_exam_does_not_mention_waits_for_the_instructor(course: Course) -> None:
    repaired_exam(course).run("kubectl delete serviceaccount mailer")
    assert submit(course, "ada")["ada"] == ""
    assert "mailer" in course.attention


@pytest.mark.slow
def test_a_penalty_in_an_exam_is_listed_although_the_learner_was_warned(course: Course) -> None:
    attempt = repaired_exam(course)
    attempt.run("kubectl run mailer --image=nginx --privileged")
    assert attempt.session.violations
    assert submit(course, "ada")["ada"] == "8"
    assert "mailer" in course.attention


@pytest.mark.slow
def test_work_whose_log_is_lost_is_not_a_silent_zero(course: Course) -> None:
    course.hand_out()
    answer(course, "ada", 3).action_log.path.unlink()
    submit(course, "ada")
    assert "Check once showed 3" in course.attention


@pytest.mark.parametrize("change", ["reworded", "build"])
@pytest.mark.slow
def test_a_lost_hidden_goal_is_listed_if_the_learner_had_another_text_or_build(course: Course, change: str) -> None:
    hide_a_goal()
    course.hand_out()
    attempt = answer(course, "ada", 1)
    assert (submit(course, "ada")["ada"], course.attention) == ("1", "")
    if change == "build":
        attempt.remember("build", "older")
    else:
        edit("on n2.", "on the node n2.")
    assert submit(course, "ada")["ada"] == "1"
    assert change in course.attention
    assert "bob, " not in course.attention  # He has submitted nothing.


@pytest.mark.slow
def test_points_that_were_set_are_listed_when_the_answer_scores_more(course: Course) -> None:
    course.hand_out()
    answer(course, "ada", 3)
    submit(course, "ada")
    course.run("gradebook", "points", "ada", PLACE_ID, "1", "--reason", "a guess")
    for _ in range(2):
        assert course.grade()["ada"] == "1"
        assert "it scores 3" in course.attention


@pytest.mark.slow
def test_a_download_of_all_work_is_audited_too(course: Course) -> None:
    course.hand_out()
    answer(course, "ada", 1)
    course.submit({"ada/work.zip": pack_work(Path("ada"))[0], "bob/a.ipynb": course.notebook("bob", 1)})
    course.grade()
    assert {
        ("ada", PLACE_ID, "2", audit.FAILED_GOAL),
        ("bob", PLACE_ID, "2", audit.NOT_COMPARED),
    } < losses()
    assert "bob" in course.attention and "ada" not in course.attention


@pytest.mark.slow
def test_a_retake_has_its_own_log_and_grade(course: Course) -> None:
    course.other_assignments["retake"] = {"exercises": [PLACE_ID]}
    course.hand_out()
    answer(course, "ada", 3)
    assert submit(course, "ada")["ada"] == "3"
    loaded = load_course(Path(), "retake")
    hand_out(loaded, loaded.assignments["retake"])
    opened("ada", "ada", "retake")
    attempt = open_attempt(Path("ada"), f"{PLACE_ID}-retake", "retake")
    assert attempt.check().earned == 0
    attempt.adopt({"": pod(attempt.task.raw["task"].split("`")[1], selector="")})
    write(Path("submissions/retake/ada/work.zip"), hand_in(Path("ada"), "retake").archive)
    course.run("course", "grade", "retake", "--jobs", "1")
    course.run("course", "total")
    assert "ada@example.org,100,33.33," in Path("grades/course-total.csv").read_text("utf-8")


@pytest.mark.slow
def test_a_class_of_100_gets_a_summary_that_fits_on_one_screen(course: Course) -> None:
    learners = [f"s{number:03}" for number in range(100)]
    Path("roster.csv").write_text("\n".join(["learner", *learners]))
    course.settings["secret_file"] = False
    course.assignment |= LATE
    course.hand_out()
    app = course.exercise.variant("self-study").values["app"]
    archives = []
    for text in (pod("other"), pod(app, selector="")):
        opened("anyone", "work")
        open_attempt(Path("work"), PLACE_ID).adopt({"": text})
        archives.append(hand_in(Path("work"), "homework").archive)
    files = {}
    for number, learner in enumerate(learners[:90]):
        files[f"{learner}/work.zip"] = archives[number % 10 > 0]
        files[f"{learner}/timestamp.txt"] = f"2030-03-0{1 + number % 2} 10:00".encode()
    course.submit(files)
    assert "" not in course.grade().values()
    assert sum(1 + len(line) // 121 for line in course.printed.splitlines()) <= 40
    assert f'{PLACE_ID}: 90 of 90 failed "place"' in course.attention
    assert Path("grades/homework/attention.txt").read_text("utf-8").count("late penalty") == 45
    course.assignment["late"] = {"per_day": 20}
    course.grade()
    assert sum(1 + len(line) // 121 for line in course.printed.splitlines()) <= 40
    assert "late penalty" in course.attention and "lower than in the previous run" in course.attention
    assert Path("grades/homework/attention.txt").read_text("utf-8").count("lower than in the previous run") == 45


@pytest.mark.slow
def test_a_goal_that_both_of_two_learners_failed_is_listed(course: Course) -> None:
    course.hand_out()
    answer(course, "ada", 1)
    answer(course, "bob", 1)
    submit(course, "ada", "bob")
    assert f'{PLACE_ID}: 2 of 2 failed "place"' in course.attention


def audited(grade, *hand_ins, earned=None, assignment=LAB, decision=None, roster_extension="", lms_extension=""):
    """Return the reasons for Ada's lost points, or the text that says why her grade is pending."""
    auditor = audit.GradeAudit(assignment, {"ada": hand_ins})
    mark = FinalGrade(TASK.id, grade.earned if earned is None else earned, 10)
    learner = Learner("ada", more={"extension": roster_extension})
    record = LearnerGrades("ada", (grade,), standing=Standing(lms_extension))
    decisions = {TASK.id: decision} if decision else {}
    [reviewed] = auditor.review(learner, record, FinalGrades("ada", (mark,)), decisions).marks
    if reviewed.earned is None:
        return reviewed.attention
    assert reviewed == mark
    return auditor.losses.get(("ada", TASK.id), {})


@pytest.mark.parametrize(
    ("grade", "claim", "reasons"),
    [
        (scored(), checked(4, 0), {}),
        (scored(1, 2), checked(1, 2), {audit.FAILED_GOAL: 7}),
        (scored(4, 0), checked(0, 0), {audit.FAILED_GOAL: 6}),
        (scored(0, 1), checked(0, None), {audit.FAILED_GOAL: 4, audit.HIDDEN_GOAL: 5}),
        (scored(penalty=2), checked(4, None, penalty=2), {audit.RULE: 2}),
        (scored(4, 0, penalty=2), checked(4, None), {audit.HIDDEN_GOAL: 6, audit.UNSEEN_RULE: 2}),
        (scored(0, 0, at=A_DAY_LATE), checked(0, 0), {audit.FAILED_GOAL: 10}),
        (MISSING, Claim(False), {audit.NOT_STARTED: 10}),
        (scored(4, 0), Claim(False), {audit.NOT_COMPARED: 6}),
        (scored(0, 0), None, {audit.NOT_COMPARED: 10}),
        (
            with_result(scored(4, 0, penalty=2), notes=[{"is_accepted": False}]),
            None,
            {audit.NOT_COMPARED: 6, audit.DECISION: 2},
        ),
    ],
)
def test_lost_points_are_divided_among_their_reasons(grade, claim, reasons) -> None:
    assert audited(grade, handed_in(claim, variant=variant_id("s"))) == reasons


@pytest.mark.parametrize(
    ("grade", "receipt", "problem"),
    [
        (scored(4, 5), handed_in(checked(4, 6)), "9 of 10, but the hand-in says that Check showed 10, and"),
        (scored(penalty=2), handed_in(checked(4, 6)), "Check showed 10"),
        (scored(0, 6), handed_in(checked(4, None)), "4 of the lost points"),
        (scored(4, 0), handed_in(checked(4)), "6 of the lost points"),
        (scored(points=12), handed_in(None), "a maximum of 10"),
        (MISSING, handed_in(Claim(True)), "none was found"),
        (MISSING, handed_in(Claim(False), task="old/task"), "never received"),
        (scored(), handed_in(None, task="old/task"), "old/task was handed out but is not graded"),
        (scored(4, 0), handed_in(None, variant=variant_id("other")), "another task or variant"),
        (with_result(scored(4, 0), exercise="old/task"), handed_in(None), "another task or variant"),
        (scored(4, 0, log_checksum="x"), handed_in(checked(4, 0, log="y")), "not the one that was handed in"),
    ],
)
def test_a_grade_that_contradicts_the_hand_in_is_pending(grade, receipt, problem) -> None:
    assert problem in audited(grade, receipt)


@pytest.mark.parametrize(("version", "is_certain"), [("v", True), ("old", False)])
def test_a_claim_of_hidden_points_is_called_an_edited_file(version: str, is_certain: bool) -> None:
    goals = [TASK.raw["goals"][0], {**TASK.raw["goals"][1], "hidden": True}]
    assignment = replace(LAB, exercises=(replace(TASK, raw={**TASK.raw, "goals": goals}),))
    problem = audited(scored(4, 0), handed_in(checked(4, 6, version=version)), assignment=assignment)
    assert "at most 4: the file was edited" in problem
    assert ("unless" not in problem) == is_certain
    assert "edited" not in audited(scored(0, 0), handed_in(checked(4, None)), assignment=assignment)


@pytest.mark.parametrize(("hours", "cost"), [(1, 0), (2, 1), (24, 1), (25, 2), (96, 3), (97, 10)])
def test_lateness_explains_its_penalty_and_no_more(hours, cost) -> None:
    late = LatePenalty(10, at_most=30, grace=timedelta(hours=1), refused_after=timedelta(days=4))
    assignment = replace(LAB, policy=replace(POLICY, general=Deadline(DUE, late)))
    grade = scored(at=(DUE + timedelta(hours=hours)).isoformat())
    reasons = audited(grade, handed_in(checked(4, 6)), earned=10 - cost, assignment=assignment)
    assert reasons == ({audit.LATE: cost} if cost else {})
    assert "0.02 of the lost points" in audited(grade, earned=9.98 - cost, assignment=assignment)


@pytest.mark.parametrize("extension", [{"roster_extension": "1d"}, {"lms_extension": A_DAY_LATE}])
def test_a_penalty_within_an_extension_is_pending(extension) -> None:
    assert "1 of the lost points" in audited(scored(at=A_DAY_LATE), earned=9, **extension)


@pytest.mark.parametrize(("owner", "is_late"), [("", False), ("ada", False), ("bob", True)])
def test_the_deadline_in_a_hand_in_counts_if_it_was_issued_to_the_learner(owner, is_late) -> None:
    assignment = replace(LAB, issued_deadlines=frozenset({(owner, A_DAY_LATE)}))
    reasons = audited(scored(at=A_DAY_LATE), handed_in(None, due=A_DAY_LATE), earned=9, assignment=assignment)
    assert (reasons == {audit.LATE: 1}) == is_late


def test_an_earlier_better_check_matters_only_if_its_attempt_can_count() -> None:
    work = scored(4, 0), handed_in(checked(4, 6), ON_TIME), handed_in(checked(4, 0), A_DAY_LATE)
    assert "Check showed 10" in audited(*work)
    assert audited(*work, assignment=replace(LAB, policy=replace(POLICY, attempts="last"))) == {audit.FAILED_GOAL: 6}
    assert audited(*work, decision=GradeOverride(withdrawn=("earlier",))) == {audit.FAILED_GOAL: 6}


def test_the_best_score_is_owed_for_a_task_of_a_lesson_but_not_for_an_exercise() -> None:
    work = scored(4, 0), handed_in(checked(4, 0, best=10))
    practice = replace(TASK, raw={**TASK.raw, "type": "practice"})
    assert audited(*work) == {audit.FAILED_GOAL: 6}
    assert "Check showed 10" in audited(*work, assignment=replace(LAB, exercises=(practice,)))


def test_a_decision_explains_only_the_answer_that_it_is_about() -> None:
    decision = GradeOverride(8, fingerprint="f", deductions={"Vague.": 1})
    assert audited(scored(), earned=7, decision=decision) == {audit.DECISION: 3}
    assert "3 of the lost points" in audited(scored(fingerprint="new"), earned=7, decision=decision)
    assert audited(scored(), earned=0, decision=GradeOverride(withdrawn=("f",))) == {audit.DECISION: 10}


def test_entered_points_have_a_late_penalty_only_for_a_written_answer() -> None:
    late = scored(at=A_DAY_LATE)
    decision = GradeOverride(8, fingerprint="f")
    assert audited(replace(late, status="written"), earned=7, decision=decision) == {audit.DECISION: 2, audit.LATE: 1}
    assert "1 of the lost points" in audited(late, earned=7, decision=decision)


def test_regrading_explains_a_lower_score_only_for_work_on_another_version() -> None:
    regraded = replace(LAB, policy=replace(POLICY, regrade=frozenset({TASK.id})))
    old = handed_in(checked(4, 6, version="old"))
    assert audited(scored(4, 0), old, assignment=regraded) == {audit.DECISION: 6}
    assert "Check showed 10" in audited(scored(4, 0), old)
    assert "Check showed 10" in audited(scored(4, 0), handed_in(checked(4, 6)), assignment=regraded)


def test_a_dropped_task_is_not_missed() -> None:
    assignment = replace(LAB, dropped=frozenset({"old/a"}))
    hand_ins = [handed_in(None, task=task) for task in ("old/a", "old/b", TASK.id)]
    assert audit.GradeAudit(assignment, {"ada": hand_ins}).removed() == ["old/b"]
    assert audited(scored(), hand_ins[0], assignment=assignment) == {}


def test_a_second_review_forgets_the_losses_of_the_first() -> None:
    auditor = audit.GradeAudit(LAB, {})
    for earned, expected in ((0, [{audit.NOT_SUBMITTED: 10}]), (10, [])):
        final = FinalGrades("ada", (FinalGrade(TASK.id, earned, 10),))
        auditor.review(Learner("ada"), LearnerGrades("ada", (MISSING,)), final, {})
        assert list(auditor.losses.values()) == expected
