"""Exercises' notebooks run from top to bottom: as handed out, and with the solution in their cells."""

import json

import pytest

from k8scourse.authoring.notebook_runner import run_notebook, with_answers
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution
from k8scourse.course.assignments.exercise_notebook import notebook_name
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.effort import long_except

NAMES = exercise_ids(content_dir("exercises"))
CASES = long_except(NAMES, "annotations/configure-ingresses", "etcd/quorum", "network-policies/quarantine-a-pod")


def solved(task: Task) -> dict[str, object]:
    variant = task.variant(SELF_STUDY)
    return with_answers(task, variant, as_answers(task, load_solution(task).solution, variant))


@pytest.mark.parametrize("name", CASES)
def test_a_notebook_runs_as_handed_out_and_says_what_is_missing(name: str) -> None:
    task = find_task(name)
    found = run_notebook(json.loads((task.folder / notebook_name(task)).read_bytes()))
    assert found.errors == []
    assert found.results[name].earned == 0
    assert not found.passed
    assert len(str(found).splitlines()) > 1, "it says more than a number"


@pytest.mark.parametrize("name", CASES)
def test_a_notebook_with_the_solution_in_its_cells_runs_and_earns_all_points(name: str) -> None:
    found = run_notebook(solved(find_task(name)))
    assert found.passed, found
    assert list(found.results) == [name]


@pytest.mark.slow
def test_a_cell_that_fails_is_named_and_the_others_still_run() -> None:
    cells = [{"cell_type": "code", "source": text} for text in ("1 / 0", "%%answer a/b\nx", "print(2)", "1 +")]
    faults = run_notebook({"cells": cells}).errors
    assert len(faults) == 3
    assert faults[0] == "cell 1 failed: ZeroDivisionError: division by zero"
    assert faults[1].startswith('cell 2 failed: UsageError: there is no task "a/b"')
    assert faults[2].startswith("cell 4 failed: SyntaxError: invalid syntax")
