"""Validates every task in one variant, and every exercise with two variants and some mutants.

`make test` runs each solution with `k8scourse task test`, and `.ci/run` adds every alternative and wrong answer.
`make release-check` draws from the rest, and `make nightly` validates some tasks with five variants and all mutants.
"""

import os
import re
import subprocess
import sys
from collections.abc import Sequence
from itertools import permutations
from pathlib import Path
from typing import Any

import pytest

from k8scourse.authoring.help_validation import fault_variants
from k8scourse.authoring.validation import validate_task, variants_of
from k8scourse.checking.checker import check_answer
from k8scourse.checking.phases import PHASES
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, load_task, task_ids
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import FAULT, Variant, substitute_variables
from tests.support.effort import long_except, sampled

NAMES = exercise_ids(content_dir("exercises"))
EXAMPLES = (
    "annotations/configure-ingresses",
    "concepts/reconnect-the-gallery",
    "distroless-images/modernize-a-build",
    "etcd/quorum",
    "event-driven-scaling/print-in-batches",
    "garbage-collection/rename-a-deployment",
    "network-policies/admit-the-uploaders",
    "rbac/close-escalation-path",
    "storage/fast-disk-quota",
    "taints/taint-effects",
    "troubleshooting/choose-a-recovery-command",
)
"""The exercises that get the expensive checks on every change."""

RAW_MATERIAL = re.compile(r"\w\[\d+\]|\w\['|\{\w+: |\.\*|^\[|goal-\d")
"""A path with an index or a key, a mapping, a regular expression, a list, or a generated ID."""
PROGRAM_OUTPUT = re.compile(r"(output is|error is|denied|rejected): .*", re.DOTALL)


def raw_material_in_feedback(task: Task) -> list[str]:
    """Return the feedback on the wrong answers that contains notation. Validation has cached their results."""
    variant = variants_of(task, 1)[0]
    texts: list[str] = []
    for wrong in load_solution(task).wrong:
        result = check_answer(task, variant, as_answers(task, wrong.answer, variant))
        texts += [text for goal in result.goals for text in (goal.expected, goal.found)]
        texts += [note.text for note in result.notes if note.kind == "rule violation"]
    return [text for text in texts if RAW_MATERIAL.search(PROGRAM_OUTPUT.sub("", text))]


@pytest.mark.parametrize("name", NAMES)
def test_the_exercise_matches_its_schema(name: str) -> None:
    assert load_solution(load_task(content_dir("exercises") / name, strict=True)).solution


@pytest.mark.parametrize("name", task_ids())
def test_the_lesson_task_matches_its_schema(name: str) -> None:
    assert load_task(Path(find_task(name).file.name), strict=True).id not in NAMES


@pytest.mark.slow
@pytest.mark.parametrize("name", long_except(NAMES, *EXAMPLES))
def test_the_exercise_is_validated(name: str) -> None:
    task = find_task(name)
    proof = validate_task(task, load_solution(task), variants=2, mutated=1, every=10)
    assert proof.errors == []
    assert proof.variants == max(2, len(fault_variants(task)))
    assert raw_material_in_feedback(task) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", [*task_ids(), *NAMES])
def test_the_task_passes_the_quick_validation(name: str) -> None:
    task = find_task(name)
    assert validate_task(task, load_solution(task), variants=1, mutated=0).errors == []
    assert raw_material_in_feedback(task) == []


@pytest.mark.parametrize("name", [*task_ids(), *NAMES])
def test_every_goal_has_a_hint_for_every_fault(name: str) -> None:
    task = find_task(name)
    for variant in variants_of(task, 1):
        assert [goal.id for goal in task.instance(variant).goals if not goal.hints] == []


@pytest.mark.parametrize("name", sampled([*task_ids(), *NAMES], 6, first=3))
def test_the_check_of_an_untouched_task_says_what_was_found_in_words(name: str, tmp_path: Path) -> None:
    assert "test finds:" not in Attempt.open(name, tmp_path).run("course check").stdout


def is_solved_by_fixes(task: Task, variant: Variant, faults: Sequence[Any]) -> bool:
    """Run the solutions for *faults* one after another, with the names that the variant has."""
    script = []
    for fault in faults:
        assumed = Variant(variant.seed, {**variant.values, FAULT: substitute_variables(fault, variant.values)})
        script += as_answers(task, load_solution(task).solution, assumed).values()
    return check_answer(task, variant, {"": "\n".join(script)}).complete


def core_diagnoses() -> list[str]:
    pages = [page for chapter in course_outline().chapters for page in chapter.pages if page.core]
    tasks = [find_task(name) for page in pages for name in page.tasks]
    # A former discovery is a diagnosis too, but draws no fault.
    return [task.id for task in tasks if task.type == "diagnosis" and FAULT in task.raw.get("variables", {})]


@pytest.mark.slow
@pytest.mark.parametrize("name", core_diagnoses())
def test_no_script_of_several_fixes_solves_every_fault_of_a_core_diagnosis(name: str) -> None:
    task = find_task(name)
    faults = task.raw["variables"][FAULT]
    variants = fault_variants(task)
    assert is_solved_by_fixes(task, variants[0], faults[:1])
    universal_scripts = []
    for length in range(2, len(faults) + 1):
        for order in permutations(faults, length):
            if all(is_solved_by_fixes(task, variant, order) for variant in variants):
                universal_scripts.append([fault["name"] for fault in order])
    assert universal_scripts == []


def test_each_of_the_ten_chapters_has_four_to_six_exercises() -> None:
    counts = {chapter.title: len(chapter.exercise_ids) for chapter in course_outline().chapters[:10]}
    assert {title: count for title, count in counts.items() if not 4 <= count <= 6} == {}


def test_each_of_the_ten_topics_has_two_exercises_of_15_to_30_minutes_on_the_core_path() -> None:
    outline = course_outline()
    for chapter in outline.chapters[:10]:
        homework = []
        for name in chapter.exercise_ids:
            lesson = outline.lesson_before(name)
            if lesson and lesson.core and 15 <= find_task(name).minutes <= 30:
                homework.append(name)
        assert len(homework) >= 2, f"{chapter.title} has only {homework}. Offer an exercise in one of its core lessons."


_DIGEST = """
import hashlib, json, sys
from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task, load_solution
from k8scourse.tasks.answer_cells import as_answers
digest = hashlib.sha256()
for name in sys.argv[1:]:
    exercise = find_task(name)
    solution, variant = load_solution(exercise), exercise.variant("1")
    for answer in (solution.solution, *(wrong.answer for wrong in solution.wrong)):
        result = check_answer(exercise, variant, as_answers(exercise, answer, variant))
        digest.update(json.dumps(result.to_dict()).encode())
print(digest.hexdigest())
"""


@pytest.mark.slow
def test_results_do_not_depend_on_the_order_of_hashes() -> None:
    def digest(seed: str) -> str:
        environment = {**os.environ, "PYTHONHASHSEED": seed}
        command = [sys.executable, "-c", _DIGEST, *EXAMPLES]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=True).stdout

    assert len({digest("1"), digest("2")}) == 1


@pytest.mark.slow
def test_four_in_five_typical_mistakes_keep_some_points() -> None:
    scores = []
    for task in map(find_task, NAMES):
        variant = variants_of(task, 1)[0]
        for wrong in () if task.has_only_questions else load_solution(task).wrong:
            scores.append(
                check_answer(task, variant, as_answers(task, wrong.answer, variant), phases=PHASES[:1]).earned
            )
    assert sum(map(bool, scores)) >= 0.8 * len(scores)
