"""Drafts an exercise from the solution of a built-in task, and grades that task's other answers with it."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import yaml

from k8scourse.authoring.draft import complete_draft
from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.loader import load_solution, load_task
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables

_START_KEYS = ("cluster", "addons", "given", "setup", "files", "opening")


class Graded(NamedTuple):
    """An answer of a built-in task, such as "wrong 2", with its description and the result of the draft."""

    name: str
    description: str
    result: TaskResult

    @property
    def agrees(self) -> bool:
        """Whether the draft takes no points from a right answer, or gives a wrong one no final full points."""
        return self.result.complete if self.name.startswith("right") else not self.result.is_accepted


def can_be_drafted(task: Task) -> bool:
    """Return whether the answer to a task is one script or manifest, and nothing but the cluster is judged."""
    if task.policy.continues_project or task.policy.ships_program or task.policy.is_timed or len(task.parts) > 1:
        return False
    [part] = task.raw.get("parts", [{"type": "shell"}])
    is_about_kubernetes = task.raw.get("rules", {}).get("apis", ["kubernetes"]) == ["kubernetes"]
    return part["type"] in ("shell", "manifest") and "then" not in part and is_about_kubernetes


def drafted(task: Task, folder: Path) -> Task:
    """Return the draft for the lesson's variant of a task. Raises DraftError."""
    variant = task.variant(SELF_STUDY)
    raw = substitute_variables(task.raw, variant.values)
    start = {"title": "Draft", "type": "exercise", "task": raw["task"], "cluster": {}}
    start |= {key: raw[key] for key in _START_KEYS if key in raw}
    start["parts"] = [{"type": task.parts[0].kind}]
    if starter := task.instance(variant).starter.get(task.parts[0].name):
        start["starter"] = starter
    [solution] = as_answers(task, load_solution(task).solution, variant).values()
    path = folder / task.id / "exercise.yaml"
    path.parent.mkdir(parents=True, exist_ok=True)
    draft = complete_draft(yaml.safe_load(yaml.safe_dump(start)), solution)
    path.write_text(draft.text, "utf-8")
    path.with_name("checks.py").write_text(draft.checks, "utf-8")
    return load_task(path)


def graded_answers(task: Task, draft: Task) -> Iterator[Graded]:
    """Yield the draft's results for the alternatives and the wrong answers of a task."""
    solution = load_solution(task)
    answers = [(f"right {number}", *entry) for number, entry in enumerate(solution.alternatives, 1)]
    answers += [(f"wrong {number}", one.misconception, one.answer) for number, one in enumerate(solution.wrong, 1)]
    for name, description, answer in answers:
        [text] = as_answers(task, answer, task.variant(SELF_STUDY)).values()
        yield Graded(name, description, check_answer(draft, draft.variant("1"), {"": text}))
