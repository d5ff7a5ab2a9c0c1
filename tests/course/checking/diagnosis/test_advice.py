"""A learner who follows the advice of Check, with the solution's values, meets the goal and breaks no rule."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import islice, pairwise
from pathlib import Path

import pytest

from k8scourse.course import Attempt
from k8scourse.course.authoring.mutants import mutants_of
from k8scourse.course.checking.diagnosis.wording import at_command
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.content import content_dir
from k8scourse.course.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import SELF_STUDY

pytestmark = pytest.mark.filterwarnings("error::RuntimeWarning")

QUICK = ("storage/keep-the-orders", "storage/cheap-disks")
PAIRS = 4


def wrong_answers(task: Task) -> Iterator[Mapping[str, str]]:
    for wrong in load_solution(task).wrong:
        yield as_answers(task, wrong.answer, task.variant(SELF_STUDY))


def pairs_of_mutations(task: Task) -> Iterator[Mapping[str, str]]:
    """Yield solutions with two changes, one from each end of the list of mutations."""
    variant = task.variant(SELF_STUDY)
    answers = as_answers(task, load_solution(task).solution, variant)
    part = task.parts[0]
    mutants = list(mutants_of(task, variant, part, answers[part.name]))
    for number, first in enumerate(islice(reversed(mutants), 0, None, len(mutants) // PAIRS + 1)):
        others = list(mutants_of(task, variant, part, first.text)) if first.text.strip() else []
        if others:
            yield {**answers, part.name: others[-1 - 3 * number % len(others)].text}


def attempt_with(task: Task, answers: Mapping[str, str], folder: Path) -> Attempt:
    attempt = Attempt(task, task.variant(SELF_STUDY), folder)
    attempt.adopt(dict(answers))
    return attempt


def follow(attempt: Attempt, diagnosis: Diagnosis, solved: Attempt) -> bool:
    """Go the advised way, and then do what the solution does. Return False if its commands cannot be repeated."""
    if diagnosis.way == "undo":
        quoted = [(one.start, at_command(one).quoted) for one in attempt.session.commands]
        named = [start for start, text in quoted if f"`{text}` is" in diagnosis.remedy]
        for runs, text in re.findall(r"the last (\d+) runs of `(.*?)` are", diagnosis.remedy):
            named = [start for start, other in quoted if other == text][-int(runs) :]
        start = min(named or [start for start, text in quoted if text == diagnosis.quoted])
        while len(attempt.session.actions) > start and attempt.undo():
            pass
    for kind, name in re.findall(r"(?i)(?:delete|and) the (\w+) `([^`]+)`", diagnosis.remedy):
        for obj in attempt.cluster.list(kind, namespace=None) if diagnosis.way == "replace" else ():
            if obj["metadata"]["name"] == name:
                attempt.run(f"kubectl delete {kind} {name} -n {obj['metadata'].get('namespace', 'default')}")
    if diagnosis.file:
        attempt.write(diagnosis.file, solved.session.files.texts().get(diagnosis.file, ""))
    for text in re.findall(r"`([^`]+)`(?= again| and `)", diagnosis.remedy):
        attempt.run(text)
    done = [command.text for command in attempt.session.commands if not command.has_failed]
    files = {path: text for path, text in solved.session.files.texts().items() if path in solved.session.saved_at}
    for previous, command in pairwise([None, *solved.session.commands]):
        if command is None or (command.text in done and not command.used_files):
            continue
        if previous and previous.needs_replace and not attempt.session.needs_replace:
            continue  # The solution replaces its objects only because the server has rejected the update.
        for path in command.used_files.keys() & files:
            attempt.write(path, command.used_files[path])
        attempt.run(command.text)
        if attempt.session.needs_replace and diagnosis.way == "replace":
            attempt.run(re.findall(r"`(kubectl replace .*?)`", diagnosis.remedy + "`kubectl replace -f none`")[0])
        if attempt.session.commands[-1].has_failed and not command.has_failed and not command.used_files:
            return False
    for path, text in files.items() if attempt.task.project else ():
        attempt.write(path, text)
    return True


def dead_end(attempt: Attempt, solved: Attempt, *, is_pair: bool) -> str | None:
    """Follow the advice. Return it with the result if that misses the goal, "" if not, and None if nobody can tell."""
    before = attempt.check(diagnoses=True)
    goal = next((goal for goal in before.goals if goal.diagnosis), None)
    if goal is None or goal.diagnosis is None or not goal.diagnosis.way:
        return None
    # Only files and Undo can be followed without reading the sentence.
    if not (goal.diagnosis.file or goal.diagnosis.way == "undo") or not follow(attempt, goal.diagnosis, solved):
        return None
    if is_pair and attempt.session.needs_replace:
        return None  # The solution also corrects the other mutation, which may be in an immutable field.
    after = attempt.check()
    is_met = any(other.id == goal.id and other.verdict == "passed" for other in after.goals)
    return "" if is_met and (before.has_violation or not after.has_violation) else f"{goal.diagnosis}\n{after}"


def dead_ends(
    task: Task, answers: list[Mapping[str, str]], folder: Path, *, are_pairs: bool = False
) -> tuple[int, list[str]]:
    """Return how often the advice was followed, and the advice that did not lead to the goal."""
    variant = task.variant(SELF_STUDY)
    correct = [as_answers(task, answer, variant) for answer in task.correct_answers(variant)]
    solved = cache(lambda index: attempt_with(task, correct[index], folder / f"solved-{index}"))
    followed = 0
    failures = []
    for number, answer in enumerate(answers):
        outcomes = (
            dead_end(attempt_with(task, answer, folder / f"{number}-{index}"), solved(index), is_pair=are_pairs)
            for index in range(len(correct))
        )
        with_solution = next(outcomes)
        followed += with_solution is not None
        # The advice may keep the learner's design, whose values only an alternative has.
        if with_solution and "" not in outcomes:
            failures.append(with_solution)
    return followed, failures


@pytest.mark.slow
@pytest.mark.parametrize("name", QUICK)
def test_the_advice_for_wrong_answers_on_the_shop_works(name: str, tmp_path: Path) -> None:
    task = find_task(name)
    followed, failures = dead_ends(task, list(wrong_answers(task)), tmp_path)
    assert followed
    assert not failures


@pytest.mark.long
@pytest.mark.parametrize("name", [*task_ids(), *exercise_ids(content_dir("exercises"))])
def test_the_advice_for_every_wrong_answer_and_for_pairs_of_mutations_works(name: str, tmp_path: Path) -> None:
    task = find_task(name)
    if (
        task.solution is None
        or task.has_only_questions
        or task.policy.has_independent_goals
        or task.policy.plays_incidents
    ):
        pytest.skip("Check gives no advice here.")
    _, failures = dead_ends(task, list(wrong_answers(task)), tmp_path / "wrong")
    if not task.project:
        failures += dead_ends(task, list(pairs_of_mutations(task)), tmp_path / "pairs", are_pairs=True)[1]
    assert not failures, "\n\n".join(failures)
