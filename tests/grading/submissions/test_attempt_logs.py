"""The file from Download my work, from a learner's workbench to the final grade."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.content.loader import find_task, load_solution
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.download import pack_work
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.submissions.attempt_logs import read_attempt
from k8scourse.session.actions import Action
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.variants import SELF_STUDY
from tests.support import small_tasks
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, fill_in
from tests.support.grading.downloads import NAMES, SECRET, download, opened

TASK, OTHER_TASK = "concepts/pod-that-returns", "concepts/one-pod-does-the-work"
POINTS = str(find_task(TASK).points)


def receive_handouts(course) -> None:
    course.hand_out()
    for learner in NAMES:
        opened(learner, Path("work", learner))


def file_of(learner: str, name: str) -> Path:
    return next(Path("work", learner).glob(f"assignments/*/{name}"))


def open_handout(learner: str, name: str = PLACE_ID) -> Attempt:
    exercise = find_task(name, Path("exercises").resolve())
    handout = parse_handout(serialize_handout(exercise, variant_for(exercise, learner, SECRET)))
    return Attempt(handout, handout.variant(handout.raw["variant"]), Path("work", learner))


def apply(attempt: Attempt, manifest: str) -> Attempt:
    attempt.write("answer.yaml", manifest)
    attempt.run("kubectl replace --force -f answer.yaml")
    attempt.check()
    return attempt


def lesson_solution(name: str) -> str:
    task = find_task(name)
    return as_answers(task, load_solution(task).solution, task.variant(SELF_STUDY))[""]


def solve_task(learner: str) -> Attempt:
    attempt = Attempt.open(TASK, Path("work", learner))
    for line in lesson_solution(TASK).splitlines():
        attempt.run(line)
    assert attempt.check().complete
    return attempt


def hand_in(course, layout: str = "folders") -> dict[str, str]:
    files = {folder.name: {"work.zip": pack_work(folder)[0]} for folder in Path("work").iterdir()}
    course.submit(download(layout, files))
    return course.grade()


@pytest.mark.parametrize("layout", ["folders", "canvas", "gradescope"])
@pytest.mark.slow
def test_the_log_is_graded_although_the_notebook_was_not_saved(course, layout) -> None:
    receive_handouts(course)
    apply(open_handout("ada"), course.manifest("ada"))
    apply(open_handout("bob"), course.manifest("bob", 1))
    assert hand_in(course, layout) == {"ada": "3", "bob": "1", "cyd": "0", "eve": "0"}
    assert "ada" not in course.attention and "bob" not in course.attention


@pytest.mark.slow
def test_a_log_replaces_its_older_copy_but_not_an_answer_that_was_typed_later(course) -> None:
    receive_handouts(course)
    attempt = apply(open_handout("ada"), course.manifest("ada", 0))
    fill_in(file_of("ada", "demo/place.ipynb"), attempt.answers()[""])
    apply(attempt, course.manifest("ada", 1))
    for learner, points in (("bob", 3), ("cyd", 1)):
        apply(open_handout(learner), course.manifest(learner, 0))
        fill_in(file_of(learner, "demo/place.ipynb"), course.manifest(learner, points))
    assert hand_in(course) == {"ada": "1", "bob": "3", "cyd": "1", "eve": "0"}


@pytest.mark.slow
def test_self_study_work_is_never_graded_against_other_values(course) -> None:
    exercise = course.exercise
    practice = exercise.variant(SELF_STUDY)
    first, second = [
        learner
        for learner in ("ada", "bob", "cyd", "eve")
        if variant_for(exercise, learner, SECRET).values != practice.values
    ][:2]
    receive_handouts(course)
    for learner in (first, second):
        apply(Attempt(exercise, practice, Path("work", learner)), course.manifest(learner, 0))
    apply(open_handout(second), course.manifest(second, 1))
    totals = hand_in(course)
    assert (totals[first], totals[second]) == ("", "1")
    assert course.column("answers.csv", "learner", "status")[first] == "other variant"


@pytest.mark.slow
def test_a_recorded_score_earns_nothing_and_another_version_is_pending(course) -> None:
    receive_handouts(course)
    apply(open_handout("ada"), course.manifest("ada", 1)).remember("earned", 3)
    apply(open_handout("bob"), course.manifest("bob", 1)).remember("version", "0123456789ab 0.0.1")
    damaged = apply(open_handout("cyd"), course.manifest("cyd")).action_log.path
    damaged.write_bytes(damaged.read_bytes().replace(b'"line"', b'"lime"'))
    assert hand_in(course) == {"ada": "", "bob": "", "cyd": "", "eve": "0"}


@pytest.mark.slow
def test_choices_and_written_answers_are_in_the_download(course) -> None:
    rubric = {"all": {"points": 2, "description": "Everything."}}
    course.assignment = {
        "exercises": [PREDICT_ID],
        "written": {"why": {"title": "T", "question": "?", "rubric": rubric}},
    }
    receive_handouts(course)
    for learner in ("ada", "bob", "cyd"):
        open_handout(learner, PREDICT_ID).choose("node", "n2")
    file_of("bob", "why.md").write_text("Because.")
    file_of("cyd", "why.md").unlink()
    totals = hand_in(course)
    assert [totals[learner] for learner in ("ada", "bob", "cyd")] == ["1", "", ""]


@pytest.mark.slow
def test_a_dockerfile_is_found_by_replaying_the_log(course) -> None:
    exercise = find_task("distroless-images/modernize-a-build")
    course.assignment = {"exercises": [exercise.id]}
    variant = variant_for(exercise, "ada", SECRET)
    handout = parse_handout(serialize_handout(exercise, variant))
    attempt = Attempt(handout, handout.variant(handout.raw["variant"]), "work/ada")
    attempt.write("draft", as_answers(exercise, load_solution(exercise).solution, variant)[""])
    attempt.run("cp draft Dockerfile")
    assert hand_in(course)["ada"] == str(exercise.points)


@pytest.mark.slow
def test_a_solved_task_stays_solved_and_one_that_was_not_started_earns_nothing(course) -> None:
    course.assignment = {"tasks": [TASK, OTHER_TASK]}
    receive_handouts(course)
    solve_task("ada")
    solve_task("bob").start_over()
    solve_task("cyd").run("kubectl delete deployments --all")
    Attempt.open("taints/finish-a-drain", "work/eve").run("kubectl get nodes")
    lesson_file = Path("work/ada/notebooks/files/lesson", f"{OTHER_TASK.partition('/')[2]}.sh")
    lesson_file.parent.mkdir(parents=True)
    lesson_file.write_text(lesson_solution(OTHER_TASK))
    assert hand_in(course) == {"ada": POINTS, "bob": POINTS, "cyd": POINTS, "eve": ""}


@pytest.mark.slow
@pytest.mark.parametrize("is_checked", [True, False])
def test_a_script_that_was_only_saved_in_a_lessons_task_is_pending(course, is_checked) -> None:
    course.assignment = {"tasks": [TASK]}
    receive_handouts(course)
    attempt = Attempt.open(TASK, "work/ada")
    if is_checked:
        attempt.run("kubectl create configmap first-try")
        attempt.check()
    attempt.write("fix.sh", lesson_solution(TASK))
    assert hand_in(course)["ada"] == ""
    assert f"fix.sh was saved and not applied, and would earn {POINTS}" in course.attention


@pytest.mark.slow
def test_the_report_has_the_last_try_if_that_earns_as_much_as_the_best(course) -> None:
    course.assignment = {"tasks": ["taints/shorter-outage"]}
    receive_handouts(course)
    attempt = Attempt.open("taints/shorter-outage", "work/ada")
    fingerprints = set()
    for command in ("kubectl label deployment web try=first", "kubectl annotate deployment web try=last"):
        attempt.run(command)
        attempt.check()
        assert hand_in(course)["ada"] == "0"
        assert command in next(Path("grades").glob("*/reports/ada.html")).read_text("utf-8")
        records = map(json.loads, next(Path("grades").glob("*/grades.jsonl")).read_text("utf-8").splitlines())
        fingerprints |= {record["grades"][0]["fingerprint"] for record in records if record["learner"] == "ada"}
    assert len(fingerprints) == 1  # Otherwise, the instructor's points and comments would no longer apply.


@pytest.mark.slow
def test_a_milestone_is_replayed_with_the_learners_own_earlier_files(course) -> None:
    course.assignment = {"tasks": ["project/routing"]}
    milestone = find_task("project/routing")
    earlier = milestone.raw["files"]
    files = load_solution(milestone).as_written["files"]
    for learner, carried in (("ada", earlier), ("bob", {"shop/web.yaml": "# lost\n"})):
        log = [["set", "files", carried], *(Action("write", text, path).to_json() for path, text in files.items())]
        path = Path("work", learner, "my-work/project/routing.jsonl")
        path.parent.mkdir(parents=True)
        path.write_text("".join(json.dumps([number, *record]) + "\n" for number, record in enumerate(log)))
    expected = Attempt.open(milestone.id, "work/bob").check().earned
    assert expected < milestone.points
    totals = hand_in(course)
    assert (totals["ada"], totals["bob"]) == (str(milestone.points), str(expected))

    course.submit({f"cyd/photo-shop/{path}": text.encode() for path, text in (earlier | files).items()})
    assert course.grade()["cyd"] == ""  # A folder earns nothing by itself, and the instructor is asked.


@pytest.mark.slow
def test_a_chapter_selects_the_tasks_of_its_core_lessons(course) -> None:
    course.assignment = {"tasks": ["taints"]}
    course.submit({"ada/node-for-redis.sh": b"kubectl get pods"})
    course.grade()
    graded = course.column("answers.csv", "exercise", "learner")
    assert "taints/node-for-redis" in graded and "taints/finish-a-drain" not in graded
    course.assignment = {"exercises": ["taints/finish-a-drain"]}
    assert "`tasks`" in course.run("course", "assign", "homework", code=2)


def read_log(attempt: Attempt, **fields: object) -> dict:
    task = replace(attempt.task, raw={**attempt.task.raw, **fields})
    return read_attempt(attempt.action_log.path.read_bytes(), task, task.variant(SELF_STUDY))


@pytest.mark.parametrize(("kind", "names", "recorded"), [("practice", ["a", "b"], 1), ("exercise", ["b"], 0)])
def test_the_best_state_before_starting_over_counts_only_in_a_lesson(tmp_path, kind, names, recorded) -> None:
    attempt = small_tasks.small_attempt(tmp_path, type=kind)
    attempt.run(small_tasks.create("a"))
    attempt.check()
    attempt.start_over()
    attempt.run(small_tasks.create("b"))
    attempt.check()
    log = read_log(attempt)
    assert [answer[""].partition("$ ")[2].strip() for answer in log["answers"]] == list(map(small_tasks.create, names))
    assert (log["recorded"], log["version"], log["discarded"]) == (recorded, attempt.task.version, [])


@pytest.mark.parametrize(("names", "has_more"), [("bcd", False), ("abcd", True)])
def test_the_last_three_discarded_answers_are_kept_if_a_goal_is_hidden(tmp_path, names, has_more) -> None:
    attempt = small_tasks.small_attempt(tmp_path, type="exercise")
    for name in names:
        attempt.run(small_tasks.create(name))
        attempt.start_over()
    log = read_log(attempt, goals=[small_tasks.goal("a", hidden=True)])
    assert [answer[""].partition("$ ")[2].strip() for answer in log["discarded"]] == list(
        map(small_tasks.create, "bcd")
    )
    assert log["has_more_discarded"] == has_more


@pytest.mark.parametrize("score", [-1, 2, "1"])
def test_an_impossible_recorded_score_is_ignored(tmp_path, score) -> None:
    attempt = small_tasks.small_attempt(tmp_path)
    attempt.run(small_tasks.create("a"))
    attempt.remember("best", score)
    assert read_log(attempt)["recorded"] == 0
