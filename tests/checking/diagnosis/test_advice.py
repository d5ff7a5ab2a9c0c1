"""A learner who follows the printed advice makes progress, and breaks no rule."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.following import follow, gives_advice
from tests.support.checking.lesson_examples import CORE_PAGES, Work, perform, steps_of, with_each_snippet

pytestmark = pytest.mark.filterwarnings("error::RuntimeWarning")

SAMPLE = ("storage/keep-the-orders", "rbac/on-call-role")
MAX_ROUNDS = 4


def new_attempt(task: Task, folder: Path) -> Attempt:
    return Attempt(task, task.variant(SELF_STUDY), folder)


def without_each_step(steps: Work) -> Iterator[Work]:
    for index in range(len(steps) if len(steps) > 1 else 0):
        yield [*steps[:index], *steps[index + 1 :]]


def recommended_commands(task: Task) -> list[str]:
    instance = task.instance(task.variant(SELF_STUDY))
    text = " ".join([instance.text, *(goal.text for goal in instance.goals)])
    return re.findall(r"`((?:kubectl|helm|docker|etcdctl|raft|curl) [^`]+)`", text)


def dead_end(attempt: Attempt) -> tuple[int, str]:
    """Follow the advice until there is none. Return how many edits and commands it had, and what went wrong, or ""."""
    result = attempt.check(diagnoses=True)
    edits = 0
    for _ in range(MAX_ROUNDS):
        goal = next((goal for goal in result.goals if goal.diagnosis), None)
        if goal is None or goal.diagnosis is None:
            return edits, ""
        diagnosis = goal.diagnosis.with_fix()
        if not diagnosis.remedy:
            return edits, "" if diagnosis.observed else f"{goal.id} has no evidence"
        follow(attempt, diagnosis)
        edits += sum(step.kind != "undo" for step in diagnosis.remedy)
        before = result
        result = attempt.check(diagnoses=True)
        [after] = [other for other in result.goals if other.id == goal.id]
        if result.has_violation and not before.has_violation:
            return edits, f"this breaks a rule:\n{diagnosis}"
        # Graded work may be told only to take its mistake back.
        has_only_undone = diagnosis.remedy[-1].kind == "undo"
        if has_only_undone and not attempt.task.policy.shows_edits and diagnosis.source:
            return edits, ""  # Undo leaves the file as it is, and its edit is the learner's to find.
        if not has_only_undone and (result.earned < before.earned or after.diagnosis == goal.diagnosis):
            return edits, f"this makes no progress:\n{diagnosis}"
    return edits, "" if result.complete else f"the advice does not end:\n{result}"


def sampled(names: Sequence[str]) -> list[object]:
    return [pytest.param(name, marks=pytest.mark.slow if name in SAMPLE else pytest.mark.long) for name in names]


@pytest.mark.parametrize("name", sampled([name for name in CORE_PAGES if gives_advice(find_task(name))]))
def test_advice_helps_after_a_pasted_snippet_or_a_missing_step(name: str, tmp_path: Path) -> None:
    task = find_task(name)
    solved = new_attempt(task, tmp_path / "solved")
    solved.apply_solution()
    steps = steps_of(solved)
    answers = [*with_each_snippet(steps, CORE_PAGES[name], task), *without_each_step(steps)]
    if commands := recommended_commands(task):
        answers += [[*answer, *commands] for answer in answers]
    followed = 0
    failures = []
    for number, answer in enumerate(answers):
        attempt = new_attempt(task, tmp_path / str(number))
        perform(attempt, answer)
        edits, failure = dead_end(attempt)
        followed += edits
        if failure:
            failures.append(f"After {answer}, {failure}")
    assert not failures, "\n\n".join(failures)
    assert followed or name not in SAMPLE


@pytest.mark.parametrize("name", sampled([*task_ids(), *exercise_ids(content_dir("exercises"))]))
def test_advice_helps_after_each_wrong_answer(name: str, tmp_path: Path) -> None:
    task = find_task(name)
    if not gives_advice(task):
        pytest.skip("Check gives no advice here.")
    for number, wrong in enumerate(load_solution(task).wrong):
        attempt = new_attempt(task, tmp_path / str(number))
        attempt.adopt(as_answers(task, wrong.answer, attempt.variant))
        _, failure = dead_end(attempt)
        assert not failure
