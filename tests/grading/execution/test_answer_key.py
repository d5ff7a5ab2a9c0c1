"""A hidden goal costs points only if the reference solution earns it in the learner's variant."""

from pathlib import Path

import pytest
import yaml

from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.scores.grades import Grade
from k8scourse.grading.submissions.discovery import find_submissions
from tests.support.grading.classes import PLACE, PLACE_ID, answer, notebook, pod, write
from tests.support.grading.downloads import SECRET
from tests.support.grading.in_process import InProcess


def graded(folder: Path, solution: str | None, app: str, text: str, *, hidden: int = 1) -> Grade:
    """Grade *text* for a learner whose Pod is to be named *app*. *hidden* is the index of the hidden goal."""
    content = yaml.safe_load(PLACE) | ({"solution": solution} if solution else {})
    content["goals"][hidden]["hidden"] = True
    write(folder / "exercises" / PLACE_ID / "exercise.yaml", yaml.safe_dump(content).encode())
    task = find_task(PLACE_ID, folder / "exercises")
    learner = next(name for name in "abcdefghijklmnop" if variant_for(task, name, SECRET).values["app"] == app)
    write(folder / "submissions" / learner / "place.ipynb", notebook(answer(PLACE_ID, text)))
    [submission] = find_submissions(folder / "submissions")
    return Grader([task], [PLACE_ID], SECRET).grade(GradingEntry(Learner(learner), submission), InProcess()).grades[0]


@pytest.mark.parametrize(("app", "earned"), [("red", 1), ("green", None)])
def test_a_solution_that_fits_one_variant_vouches_only_for_that_one(tmp_path, app: str, earned: int | None) -> None:
    assert graded(tmp_path, pod("red"), app, pod(app, selector="")).earned == earned


@pytest.mark.parametrize("hidden", [0, 1])
def test_the_reason_names_the_goal_also_if_it_only_follows_a_hidden_one(tmp_path, hidden: int) -> None:
    grade = graded(tmp_path, pod("$(app)", selector=""), "red", pod("red", selector=""), hidden=hidden)
    assert grade.earned is None
    assert "the reference solution does not meet place" in grade.reason


@pytest.mark.parametrize("solution", [None, "```\nconfidential\n```"])
def test_a_hidden_goal_without_a_gradable_solution_costs_nothing(tmp_path, solution: str | None) -> None:
    grade = graded(tmp_path, solution, "red", pod("red", selector=""))
    assert grade.earned is None
    assert "reference solution" in grade.reason


def test_a_right_answer_does_not_wait_for_a_broken_solution(tmp_path) -> None:
    assert graded(tmp_path, pod("red"), "green", pod("green")).earned == 3
