"""Stores what Check says about wrong answers, pairs of mistakes and lessons' examples, so that a person reads it.

After a change, run this file with `UPDATE_TEXTS=1`, and read `git diff` as a learner would.
"""

import os
import re
from pathlib import Path
from textwrap import indent

import pytest
import yaml

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from tests.support.checking.following import advice_for, follow, gives_advice, with_mistakes
from tests.support.checking.lesson_examples import CORE_PAGES, perform, steps_of, with_each_snippet
from tests.support.effort import sampled

pytestmark = pytest.mark.filterwarnings("error::RuntimeWarning")

NAMES = [name for name in (*task_ids(), *exercise_ids(content_dir("exercises"))) if gives_advice(find_task(name))]
PAIRS = yaml.safe_load(Path(__file__).with_name("pairs.yaml").read_text(encoding="utf-8"))
GENERATED = re.compile(r"(-[bcdfghjklmnpqrstvwxz2456789]{5,10}){1,2}\b|[0-9a-f]{8}-[0-9a-f-]{27}")
"""The end of a generated name, or a UID."""


def text_of(attempt: Attempt) -> str:
    """Return what Check says, followed by the fix."""
    result = attempt.check(diagnoses=True)
    assert result.problem is None or result.problem.kind not in ("not simulated", "defect"), result
    lines = [note.text for note in (result.problem, *result.notes) if note and note.kind not in ("missing", "remark")]
    for diagnosis in (goal.diagnosis for goal in result.goals if goal.diagnosis):
        lines += [str(diagnosis), *(indent(str(step), "    fix: ") for step in diagnosis.fix)]
    return GENERATED.sub("…", "\n".join(lines))


@pytest.mark.parametrize("name", sampled(NAMES, 6))
def test_check_says_what_is_stored(name: str, tmp_path: Path) -> None:
    sections = [f"# Untouched\n{text_of(Attempt.open(name, tmp_path))}\n"]
    for number, wrong in enumerate(load_solution(find_task(name)).wrong):
        attempt = Attempt.open(name, tmp_path / str(number))
        attempt.adopt(as_answers(attempt.task, wrong.answer, attempt.variant))
        sections.append(f"# {wrong.misconception}\n{text_of(attempt)}\n")
    compare_with_stored(name, sections)


@pytest.mark.parametrize("name", sampled(list(PAIRS), 6))
def test_two_mistakes_are_explained_one_after_the_other(name: str, tmp_path: Path) -> None:
    sections = []
    for number, (description, mistakes) in enumerate(PAIRS[name].items()):
        attempt = with_mistakes(name, tmp_path / str(number), mistakes)
        sections.append(f"# {description}\n{text_of(attempt)}\n")
        if (advice := advice_for(attempt)).remedy:
            follow(attempt, advice)
            sections.append(f"# After that fix\n{text_of(attempt) or 'Solved'}\n")
    compare_with_stored(f"pairs/{name}", sections)


@pytest.mark.parametrize("name", sampled([name for name in NAMES if name in CORE_PAGES], 12))
def test_the_example_of_the_lesson_is_explained(name: str, tmp_path: Path) -> None:
    solved = Attempt.open(name, tmp_path)
    solved.apply_solution()
    steps = steps_of(solved)
    sections = []
    for number, answer in enumerate(with_each_snippet(steps, CORE_PAGES[name], solved.task)):
        pasted = [step if isinstance(step, str) else step.target for step in answer if step not in steps]
        if pasted:
            attempt = Attempt.open(name, tmp_path / str(number))
            perform(attempt, answer)
            sections.append(f"# From the lesson: {pasted[0]}\n{text_of(attempt) or 'Solved'}\n")
    if not sections:
        pytest.skip("The lesson has no example that could stand in for a step of the solution.")
    compare_with_stored(f"examples/{name}", sections)


def compare_with_stored(name: str, sections: list[str]) -> None:
    text = "\n".join(sections)
    path = Path(__file__).with_name("texts") / f"{name}.txt"
    if os.environ.get("UPDATE_TEXTS"):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    assert text == path.read_text(encoding="utf-8"), "Run this test with UPDATE_TEXTS=1, and read the difference."
