"""Notebooks that fail under nbval unless an answer earns full points, and an empty one does not."""

import json
from collections.abc import Mapping
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

from IPython.core.getipython import get_ipython

from k8scourse.authoring.feedback_validation import review_feedback
from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.loader import EXERCISE_FILE, TaskNotFoundError, find_task, is_built_in, load_solution, load_task
from k8scourse.course.assignments.exercise_notebook import is_exercise_notebook, notebook_of
from k8scourse.course.magics.task_magics import CourseMagics
from k8scourse.course.working_folder.course_files import plain_notebook
from k8scourse.tasks.answer_cells import answer_source, as_answers, starting_answers
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

_SETUP = """%reload_ext k8scourse
from k8scourse.authoring import solved_notebooks
course = solved_notebooks.new_magics()"""
_ASSERTION = "solved_notebooks.assert_full_points()"


def notebooks_for(path: Path, *, only_answer: bool = False) -> dict[str, dict[str, Any]]:
    """Return the notebooks that test a task's file or an exercise's notebook, as "answer" and "solution".

    Args:
        path: The file. A notebook belongs to the task that it contains, the one beside it, or else a built-in one.
        only_answer: Whether to test only a notebook's answer, and also one that is as it was handed out.

    Raises:
        TaskNotFoundError: If a notebook belongs to no task.
        InvalidScenarioFileError: If the task is invalid, or has no solution.
    """
    if path.suffix != ".ipynb":
        return {"solution": _solution_notebook(load_task(path, strict=True))}
    notebook = _read_exercise(path)
    if handout := _handout(notebook):  # It has no solution.
        return {"answer": _notebook([f"course.select_handout({handout!r})", *_answers(notebook), _ASSERTION])}
    about = notebook["metadata"]["k8scourse"]
    is_source = path.with_name(EXERCISE_FILE).is_file()
    task = load_task(path.parent, strict=True) if is_source else find_task(about["exercise"])
    variant = task.variant(about.get("variant", SELF_STUDY))
    notebooks = {}
    if only_answer or _answers(notebook) != _answers(notebook_of(task, variant)):
        notebooks["answer"] = _notebook([*_opening(task, variant.seed), *_answers(notebook), _ASSERTION])
    if not only_answer:
        notebooks["solution"] = _solution_notebook(task)
    return notebooks


def _read_exercise(path: Path) -> dict[str, Any]:
    """Return the exercise's notebook at *path*. Raises TaskNotFoundError for any other file."""
    content = path.read_bytes()
    if not is_exercise_notebook(content):
        raise TaskNotFoundError(f"{path} is not an exercise's notebook; `k8scourse course check` runs lessons")
    return json.loads(content)


def _solution_notebook(task: Task) -> dict[str, Any]:
    variant = task.variant(SELF_STUDY)
    is_exam = isinstance(task, Exam)
    solution = "\n".join(fault.fix for fault in task.faults(variant)) if is_exam else load_solution(task).solution
    answers = {task.parts[0].name: str(solution)} if is_exam else as_answers(task, solution, variant)
    cells = [answer_source(task, part, text) for part, text in answers.items()]
    notebook = _notebook([*_opening(task, SELF_STUDY), *cells, _ASSERTION])
    # The package's own tests read the feedback of the built-in tasks.
    if not (is_exam or is_built_in(task)):
        review = _notebook([f"solved_notebooks.assert_harmless_advice({_path_of(task)!r})"])["cells"][-1]
        review["metadata"]["shows_notes"] = True
        notebook["cells"].append(review)
    return notebook


def _code(notebook: Mapping[str, Any]) -> list[str]:
    return [cell["source"] for cell in plain_notebook(notebook)["cells"] if cell["cell_type"] == "code"]


def _answers(notebook: Mapping[str, Any]) -> list[str]:
    return [source for source in _code(notebook) if source.startswith("%%answer ")]


def _handout(notebook: Mapping[str, Any]) -> str:
    """Return the exercise that an instructor's notebook contains as JSON, or ""."""
    lines = [line for source in _code(notebook) for line in source.splitlines()]
    return next((line.removeprefix("%handout ") for line in lines if line.startswith("%handout ")), "")


def _path_of(task: Task) -> str:
    return str((task.folder if task.policy.has_notebook else Path(task.file.name)).absolute())


def _opening(task: Task, seed: str) -> list[str]:
    loading = [] if is_built_in(task) else [f"solved_notebooks.open_unsolved(course, {_path_of(task)!r})"]
    return [*loading, f"course.select({f'{task.id} {seed}'!r})"]


def _notebook(sources: list[str]) -> dict[str, Any]:
    notebook = plain_notebook({"cells": [{"cell_type": "code", "source": text} for text in (_SETUP, *sources)]})
    for cell in notebook["cells"]:
        # An assertion decides, because computing the expected output would check each answer a second time.
        cell["metadata"] = {"tags": ["nbval-ignore-output"]}
    return notebook


def new_magics() -> CourseMagics:
    """Register magics that know nothing of earlier notebooks. Otherwise, a missing answer could be a former one."""
    shell: Any = get_ipython()
    magics = CourseMagics(shell, Path(mkdtemp(prefix="answer-", dir=".")))
    shell.register_magics(magics)
    return magics


def open_unsolved(course: CourseMagics, path: str) -> None:
    """Let `%%answer` cells use the task at *path*. Raises AssertionError if it is solved from the start."""
    task = load_task(Path(path))
    course.add_task(task)
    variant = task.variant(SELF_STUDY)
    if check_answer(task, variant, starting_answers(task, task.instance(variant))).complete:
        raise AssertionError(f"{task.id} gives full points for no work; add a goal that is not met at the start")


def assert_harmless_advice(path: str) -> None:
    """Print the wrong answers of a task that get no cause. Raises AssertionError if the advice for one does harm."""
    task = load_task(Path(path))
    review = review_feedback(task, task.variant(SELF_STUDY), load_solution(task).wrong)
    for note in review.notes:
        print(f"{task.id}: {note}")
    if review.errors:
        raise AssertionError("\n".join(review.errors))


def assert_full_points() -> None:
    """Raise AssertionError unless the previous cell was an answer that earned full points, without a remark."""
    shell: Any = get_ipython()
    # IPython stops updating `_` once anything else in the process has set `builtins._`.
    result = shell.last_execution_result.result
    if not isinstance(result, TaskResult):
        raise AssertionError("There is no answer.")
    # A handout cannot check its hidden goals, so their points are missing.
    has_hidden_goals = any(goal.verdict == "hidden" for goal in result.goals)
    passes_visible_goals = not (result.first_failure or result.penalty or result.problem)
    if not (passes_visible_goals if has_hidden_goals else result.complete) or result.notes:
        raise AssertionError(f"The answer to {result.task} is not fully correct.\n{result}")
