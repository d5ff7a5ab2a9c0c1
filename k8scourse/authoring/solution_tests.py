"""What `pytest --nbval` needs to know about tasks: where a notebook's solution goes, and when an answer is right.

An exercise's notebook runs as it is, except that the solution takes the place of its untouched answer cells:

    %%answer apps/web            %%answer apps/web
    # your answer          ->    kubectl scale deployment web --replicas=3
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from k8scourse.authoring.feedback_validation import review_feedback
from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.loader import EXERCISE_FILE, find_task, is_built_in, load_solution, load_task
from k8scourse.tasks.answer_cells import answer_cell, answer_source, as_answers, starting_answers
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant


def solved_cells(path: Path, notebook: Mapping[str, Any]) -> dict[str, str]:
    """Return the source with the solution for each untouched source of an answer cell. A handout has no solution.

    Raises:
        TaskNotFoundError: If the notebook belongs neither to the task beside it nor to a known one.
        InvalidScenarioFileError: If the task is invalid, or has no solution.
    """
    if any("\n%handout " in f"\n{cell['source']}" for cell in notebook["cells"]):
        return {}
    about = notebook["metadata"]["k8scourse"]
    is_source = path.with_name(EXERCISE_FILE).is_file()
    task = load_task(path.parent, strict=True) if is_source else find_task(about["exercise"])
    variant = task.variant(about.get("variant", SELF_STUDY))
    solution = _solution(task, variant)
    sources = {}
    for part in task.parts:
        untouched = answer_cell(task, task.instance(variant), part).strip()
        sources[untouched] = answer_source(task, part.name, solution.get(part.name, ""))
    return sources


def _solution(task: Task, variant: Variant) -> dict[str, str]:
    answer = task.correct_answers(variant)[0] if isinstance(task, Exam) else load_solution(task).solution
    return as_answers(task, answer, variant)


def assert_solvable(task: Task) -> list[str]:
    """Raise AssertionError unless the solution earns full points, and doing nothing does not.

    Returns:
        A note for each of a teacher's wrong answers that gets no cause.
    """
    variant = task.variant(SELF_STUDY)
    assert_full_points(check_answer(task, variant, _solution(task, variant)))
    # The package's own tests do the rest for the built-in tasks.
    if is_built_in(task):
        return []
    if check_answer(task, variant, starting_answers(task, task.instance(variant))).complete:
        raise AssertionError(f"{task.id} gives full points for no work; add a goal that is not met at the start")
    if isinstance(task, Exam):
        return []
    review = review_feedback(task, variant, load_solution(task).wrong)
    if review.errors:
        raise AssertionError("\n".join(review.errors))
    return [f"{task.id}: {note}" for note in review.notes]


def assert_full_points(result: TaskResult | None) -> None:
    """Raise AssertionError unless an answer has earned all points that can be checked here, without a remark."""
    if result is None:
        raise AssertionError("No %%answer cell has run.")
    if result.first_failure or result.penalty or result.problem or result.notes:
        trace = result.problem.traceback if result.problem else ""
        raise AssertionError(f"The answer to {result.task} is not fully correct.\n{result}\n{trace}".strip())
