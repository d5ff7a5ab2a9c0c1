"""Grading of one submission: variant selection, notebook selection and error handling."""

import json

import pytest
import yaml

from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.assigned import with_record, write_record
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.execution import request_handlers
from k8scourse.grading.execution.grader import Grader
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.execution.workers import WorkerDiedError, WorkerTimeoutError
from k8scourse.grading.scores.grades import (
    LearnerGrades,
)
from k8scourse.kube.machinery.fieldpath import set_path
from tests.support.grading.classes import (
    HOSTILE_ANSWERS,
    OVER_A_LIMIT,
    PLACE,
    PLACE_ID,
    PREDICT_ID,
    answer,
    made_for,
    place,
    pod,
    right_pod,
    write,
)
from tests.support.grading.in_process import SECRET, grader, submit


def grade_of(grades: LearnerGrades, exercise: str = PLACE_ID):
    return next(grade for grade in grades.grades if grade.exercise == exercise)


def test_a_right_answer_gets_all_points_and_a_missing_one_none(tmp_path, root, here) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, right_pod(place(root), "self-study")))
    grades = grader(root).grade(entry, here)
    assert (grades.earned, grades.points, grades.pending) == (3, 4, ())
    assert [grade.status for grade in grades.grades] == ["graded", "missing"]
    assert grade_of(grades, PREDICT_ID).reason == "no answer"


@pytest.mark.parametrize("below", [["node: _\n"], ["node: _\n", "", "node: _", "# later"]])
def test_an_untouched_cell_does_not_hide_an_edited_copy(below: list[str], tmp_path, root, here) -> None:
    entry = submit(tmp_path, *(answer(PREDICT_ID, text) for text in ["node: n2", *below]))
    grades = grader(root).grade(entry, here)
    assert (grade_of(grades, PREDICT_ID).earned, grades.rejected_files) == (1, ())


def test_several_edited_cells_are_pending_if_the_last_one_loses_points(tmp_path, root, here) -> None:
    entry = submit(tmp_path, *(answer(PREDICT_ID, text) for text in ["node: n2", "node: n1", "node: _"]))
    grades = grader(root).grade(entry, here)
    assert grades.answers[PREDICT_ID] == {"": "node: n1"}
    assert (grade_of(grades, PREDICT_ID).status, grade_of(grades, PREDICT_ID).earned) == ("ambiguous", None)


def test_what_fails_first_is_the_reason_and_a_missing_field_has_no_line(tmp_path, root, here) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, pod(place(root).variant("self-study").values["app"], selector="")))
    grade = grade_of(grader(root).grade(entry, here))
    assert (grade.earned, grade.points) == (1, 3)
    assert grade.reason.startswith("place: ") and grade.reason.endswith("is on the node `n1`.")


def test_the_variant_is_the_rosters_and_never_the_submissions(tmp_path, root, here) -> None:
    exercise = place(root)
    own = variant_for(exercise, "ada", SECRET)
    foreign = next(f"s{i}" for i in range(99) if exercise.variant(f"s{i}").values != own.values)
    right = submit(tmp_path / "1", answer(PLACE_ID, right_pod(exercise, own.seed)), origin=made_for(exercise, foreign))
    wrong = submit(tmp_path / "2", answer(PLACE_ID, right_pod(exercise, foreign)), origin=made_for(exercise, foreign))
    judge = grader(root, secret=SECRET)
    assert grade_of(judge.grade(right, here)).earned == 3
    assert grade_of(judge.grade(wrong, here)).earned is None
    assert grade_of(judge.grade(wrong, here)).variant == own.seed
    assert "was made for another variant" in grade_of(judge.grade(wrong, here)).remark


@pytest.mark.parametrize("secret", [SECRET, None])
def test_self_study_and_class_variants_are_never_graded_as_each_other(tmp_path, root, here, secret) -> None:
    exercise = place(root)
    of_class = next(f"c{i}" for i in range(99) if _differs(exercise, f"c{i}", "self-study"))
    learner = next(
        f"l{i}" for i in range(99) if _differs(exercise, variant_for(exercise, f"l{i}", SECRET).seed, "self-study")
    )
    seed = "self-study" if secret else of_class
    entry = submit(
        tmp_path, answer(PLACE_ID, right_pod(exercise, seed)), origin=made_for(exercise, seed), learner=learner
    )
    grades = grader(root, secret=secret).grade(entry, here)
    grade = grade_of(grades)
    assert (grade.status, grade.earned) == ("other variant", None)
    assert grade in grades.pending


def test_an_untouched_answer_cell_is_reported_from_a_wrong_answer(tmp_path, root, here) -> None:
    grades = grader(root).grade(submit(tmp_path, answer(PREDICT_ID, "node: _\n")), here)
    assert (grade_of(grades, PREDICT_ID).earned, grade_of(grades, PREDICT_ID).reason_code) == (0, "untouched")
    grades = grader(root).grade(submit(tmp_path, answer(PREDICT_ID, "node: n1")), here)
    assert grade_of(grades, PREDICT_ID).reason == "node (line 1): A node that is cordoned gets no pod."


def _differs(exercise, one: str, other: str) -> bool:
    return exercise.variant(one).values != exercise.variant(other).values


def test_an_exercise_with_equal_values_is_graded_whatever_the_notebook_was_made_for(tmp_path, root, here) -> None:
    exercise = find_task(PREDICT_ID, root)
    entry = submit(tmp_path, answer(PREDICT_ID, "n2"), origin=made_for(exercise, "self-study"))
    assert grade_of(grader(root, secret=SECRET).grade(entry, here), PREDICT_ID).earned == 1


def test_variants_differ_between_learners_and_depend_on_the_secret(root) -> None:
    seeds = {variant_for(place(root), learner, secret).seed for learner in "abc" for secret in (SECRET, SECRET + "!")}
    assert len(seeds) == 6


def test_an_answer_to_another_version_is_pending_if_it_loses_points(tmp_path, root, here) -> None:
    exercise = place(root)
    origin = made_for(exercise, "self-study", "0123456789ab")
    right = submit(tmp_path / "1", answer(PLACE_ID, right_pod(exercise, "self-study")), origin=origin)
    assert grade_of(grader(root).grade(right, here)).earned == 3
    grades = grader(root).grade(submit(tmp_path / "2", answer(PLACE_ID, pod("other")), origin=origin), here)
    grade = grade_of(grades)
    assert (grade.status, grade.earned) == ("other version", None)
    assert all(word in grade.reason for word in ("0123456789ab", exercise.version, "regrade"))
    assert grades.pending == (grade,)


def test_a_notebook_of_another_exercise_says_nothing_about_the_version(tmp_path, root, here) -> None:
    other = find_task(PREDICT_ID, root)
    origin = made_for(other, "self-study", "0123456789ab")
    entry = submit(tmp_path, answer(PLACE_ID, right_pod(place(root), "self-study")), origin=origin)
    assert grade_of(grader(root).grade(entry, here)).earned == 3


@pytest.mark.parametrize("names", ["ab", "ba"])
def test_each_of_two_notebooks_is_graded_alone(names: str, tmp_path, root, here) -> None:
    submit(tmp_path, answer(PLACE_ID, right_pod(place(root), "self-study")), name=names[0])
    grades = grader(root).grade(submit(tmp_path, answer(PLACE_ID, "x"), name=names[1]), here)
    assert [grade.earned for grade in grades.attempts(grade_of(grades))] == [0, 3]


@pytest.mark.slow
@pytest.mark.parametrize("kind", HOSTILE_ANSWERS)
def test_a_hostile_answer_costs_its_own_points_with_a_reason(kind: str, tmp_path, root, here) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, HOSTILE_ANSWERS[kind]), answer(PREDICT_ID, "n2"))
    grades = grader(root).grade(entry, here)
    grade = grade_of(grades)
    assert (grade.status, grade.earned) == (("not graded", None) if kind in OVER_A_LIMIT else ("graded", 0))
    assert grade.reason
    assert grade_of(grades, PREDICT_ID).earned == 1
    json.dumps(grades.to_dict(), ensure_ascii=False).encode()


def test_unknown_exercises_and_parts_are_named(tmp_path, root, here) -> None:
    entry = submit(tmp_path, answer("demo/plac", "x"), answer(PLACE_ID, "x", "p"))
    grades = grader(root).grade(entry, here)
    assert 'answers unknown exercise "demo/plac"; did you mean demo/place?' in grades.rejected_files[0].reason
    assert "there is an answer to part p; expected an answer without a part" in grade_of(grades).reason


def test_equal_answers_are_checked_once_though_their_variants_have_different_seeds(tmp_path, root, here) -> None:
    judge, exercise = grader(root, secret=SECRET), place(root)
    seeds = set()
    for number in range(12):
        learner = f"l{number}"
        variant = variant_for(exercise, learner, SECRET)
        entry = submit(tmp_path, answer(PLACE_ID, right_pod(exercise, variant.seed)), learner=learner)
        grade = grade_of(judge.grade(entry, here))
        assert (grade.earned, grade.variant) == (3, variant.seed)
        assert grade.result is not None
        assert (grade.result["variant"], grade.result["values"]) == (variant.seed, dict(variant.values))
        seeds.add(variant.seed)
    assert len(seeds) == 12
    assert here.calls.count("check") == 3, "there are three values of the variable"


def test_a_result_from_the_cache_is_the_one_that_a_check_returns(tmp_path, root, here) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, right_pod(place(root), "self-study")))
    judge = grader(root)
    assert judge.grade(entry, here) == judge.grade(entry, here) == grader(root).grade(entry, here)


class Failing:
    """Fails at one kind of request."""

    def __init__(self, what: str, error: Exception) -> None:
        self.what, self.error = what, error

    def call(self, request: WorkerRequest) -> Reply:
        if request["do"] == self.what:
            raise self.error
        return handle_request(request)


@pytest.mark.parametrize("error", [WorkerTimeoutError("3 seconds"), WorkerDiedError()])
def test_a_stopped_check_is_open_and_not_final(error: Exception, tmp_path, root) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, "x"))
    grades = grader(root).grade(entry, Failing("check", error))
    assert (grade_of(grades).status, grade_of(grades).earned, grades.final) == ("not graded", None, False)
    assert "to check" in grade_of(grades).reason


def test_a_notebook_that_takes_too_long_to_read_is_named(tmp_path, root) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, "x"))
    grades = grader(root).grade(entry, Failing("read", WorkerTimeoutError("3 seconds")))
    assert (grades.final, grade_of(grades).earned) == (False, None)
    assert grade_of(grades).reason == "no answer; ada/place.ipynb takes longer than 3 seconds to read"


def test_an_unexpected_error_leaves_the_learner_pending(tmp_path, root) -> None:
    grades = grader(root).grade(submit(tmp_path, answer(PLACE_ID, "x")), Failing("check", RecursionError()))
    assert (grades.pending, grades.final) == (grades.grades, False)


def test_what_is_not_simulated_is_left_to_the_instructor(tmp_path, root) -> None:
    class Unsimulated:
        def call(self, request: WorkerRequest) -> Reply:
            reply = handle_request(request)
            if request["do"] == "check":
                text = {"kind": "not simulated", "text": "x", "part": "", "line": None, "remedy": ""}
                reply["result"] |= {"problem": text, "earned": 0}
            return reply

    entry = submit(tmp_path, answer(PLACE_ID, "x"))
    grade = grade_of(grader(root).grade(entry, Unsimulated()))
    assert (grade.status, grade.earned) == ("not graded", None)
    assert grade.reason == "the answer uses a feature that is not simulated: x"


def test_who_is_not_on_the_roster_is_not_graded(tmp_path, root, here) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, "x"))._replace(on_roster=False)
    grades = grader(root).grade(entry, here)
    assert grades.grades == ()
    assert grades.rejected_files[0].reason == "is not on the roster; nothing was graded"
    assert here.calls == []


def test_the_key_changes_with_notebook_secret_and_max_steps(tmp_path, root) -> None:
    entry = submit(tmp_path, answer(PLACE_ID, "x"))
    keys = {grader(root).key(entry), grader(root, secret=SECRET).key(entry), grader(root, max_steps=7).key(entry)}
    submit(tmp_path, answer(PLACE_ID, "y"))
    assert len(keys | {grader(root).key(entry)}) == 4


def test_grades_survive_the_journey_through_json(tmp_path, root, here) -> None:
    grades = grader(root).grade(submit(tmp_path, answer(PLACE_ID, "x")), here)
    assert LearnerGrades.from_dict(json.loads(json.dumps(grades.to_dict()))) == grades


@pytest.mark.parametrize(
    ("handed_out", "declared", "node", "earned"),
    [
        ("old", "old", "n1", 3),
        ("old", "new", "n1", 3),
        ("new", "new", "n1", 1),
        ("new", "old", "n1", None),
        ("new", "old", "n2", 3),
        ("new", "old", "missing", 0),
    ],
)
def test_points_that_only_the_declared_version_of_a_lessons_task_gives_are_pending(
    tmp_path, here, monkeypatch, handed_out: str, declared: str, node: str, earned: int | None
) -> None:
    lesson_task = {**yaml.safe_load(PLACE), "type": "practice", "variables": {"app": ["red"]}}
    path = "goals[1].expect"
    any_node = lesson_task["goals"][0]["expect"]
    write(tmp_path / "old/demo/tasks/place.yaml", set_path(lesson_task, path, any_node))
    tasks = {"old": find_task(PLACE_ID, tmp_path / "old")}
    lesson_task["earlier_versions"] = {tasks["old"].version: {path: any_node}}
    write(tmp_path / "new/demo/tasks/place.yaml", lesson_task)
    tasks["new"] = find_task(PLACE_ID, tmp_path / "new")
    # A worker looks for a lesson's task among the built-in ones.
    monkeypatch.setattr(request_handlers, "find_task", lambda name: tasks["new"])
    write_record(tasks[handed_out], tmp_path, [Learner("ada")], SECRET)

    cell = answer(PLACE_ID, pod("red", selector=f"\n  nodeSelector: {{kubernetes.io/hostname: {node}}}"))
    entry = submit(tmp_path / "submissions", cell, origin=made_for(tasks[declared], "self-study"))
    grade = grade_of(Grader([with_record(tasks["new"], tmp_path)], [PLACE_ID], SECRET).grade(entry, here))
    assert (grade.earned, grade.status) == (earned, "other version" if earned is None else "graded"), grade.reason
    if earned is None:
        assert "earns 1 of 3 points, but it would earn 3" in grade.reason
