"""Generation of exercise notebooks with the task, a workbench and answer cells.

The output is byte-for-byte reproducible for each exercise and variant.
"""

__lazy_modules__ = ["k8scourse.checking.checker"]  # It imports the simulator.

import json
from collections.abc import Iterable, Iterator
from typing import Any

from k8scourse.checking.checker import tolerated_keys
from k8scourse.course.attempts.trust import needs_trust
from k8scourse.course.working_folder.course_files import PYTHON_METADATA, plain_notebook, serialize_notebook
from k8scourse.tasks.answer_cells import FORMAT, answer_cell
from k8scourse.tasks.handout import Handout, serialize_handout
from k8scourse.tasks.markdown import inert_markdown
from k8scourse.tasks.model import Goal, Task, TaskInstance
from k8scourse.tasks.variants import SELF_STUDY, Variant

_ANSWER_INSTRUCTIONS = (
    "The workbench keeps the answer here up to date, and this is what an instructor grades. "
    "Without the workbench, type your answer in the cell and run it."
)

_TRUST_INSTRUCTIONS = (
    "Your instructor has written some tests of this exercise in Python. The grader always runs them, but **Check** "
    "does so only after you have trusted them. To read the code, run the next cell. Then select **Trust this code**."
)

_LOAD = "%reload_ext k8scourse"  # Unlike %load_ext, this prints no warning when it runs again.


def notebook_name(task: Task) -> str:
    """Return the file name of an exercise's notebook."""
    return f"{task.id.partition('/')[2]}.ipynb"


def notebook_of(task: Task, variant: Variant | None = None) -> dict[str, Any]:
    """Return the notebook (nbformat 4.5) of a built-in exercise for *variant*, by default the self-study variant."""
    chosen = variant or task.variant(SELF_STUDY)
    return _notebook(task, chosen.seed, _cells(task, chosen, f"%exercise {task.id} {chosen.seed}"))


def notebook_text(task: Task, variant: Variant | None = None) -> str:
    """Return the notebook of a built-in exercise, serialized as JSON."""
    return serialize_notebook(notebook_of(task, variant))


def public_part(task: Task, variant: Variant) -> str:
    """Return the handout of a variant as JSON."""
    return serialize_handout(task, variant, tolerated_keys(task, variant))


def handout_notebook(handout: Handout) -> dict[str, Any]:
    """Return a notebook that contains a handout, and so works without the exercise's files."""
    variant = handout.raw["variant"]
    # Serializing it again keeps a hostile handout on the line of its magic.
    magic = f"%handout {json.dumps(handout.raw, separators=(',', ':'))}"
    return _notebook(handout, variant, _cells(handout, handout.variant(variant), magic))


def page_notebook(markdown: str) -> dict[str, Any]:
    """Return a notebook that shows an instructor's text, and has no code."""
    return plain_notebook({"cells": [_cell("markdown", inert_markdown(markdown))]})


def _notebook(task: Task, variant: str, cells: Iterable[dict[str, Any]]) -> dict[str, Any]:
    return {
        "cells": [{**cell, "id": f"{cell['cell_type']}-{index}"} for index, cell in enumerate(cells, 1)],
        "metadata": {
            "k8scourse": {"format": FORMAT, "exercise": task.id, "version": task.version, "variant": variant},
            **PYTHON_METADATA,
        },
        "nbformat": 4,
        "nbformat_minor": 5,
    }


def is_exercise_notebook(content: bytes) -> bool:
    """Return whether a file has the metadata of a generated exercise notebook."""
    try:
        return "exercise" in json.loads(content)["metadata"]["k8scourse"]
    except ValueError, KeyError, TypeError:
        return False


def _cell(kind: str, text: str, **metadata: Any) -> dict[str, Any]:
    source = text.rstrip("\n").splitlines(keepends=True)
    cell: dict[str, Any] = {"cell_type": kind, "id": "", "metadata": metadata, "source": source}
    return cell if kind == "markdown" else {**cell, "execution_count": None, "outputs": []}


def _cells(task: Task, variant: Variant, magic: str) -> Iterator[dict[str, Any]]:
    instance = task.instance(variant)
    yield _cell("markdown", _introduction(task, instance))
    setup = f"# Run this cell if the workbench is not open.\n{_LOAD}\n{magic}"
    yield _cell("code", setup, jupyter={"source_hidden": True}, editable=False)
    if isinstance(task, Handout) and needs_trust(task):
        yield _cell("markdown", f"## Python checks\n\n{_TRUST_INSTRUCTIONS}")
        yield _cell("code", f"%trust {task.id}")
    yield _cell("markdown", f"## Your answer\n\n{_ANSWER_INSTRUCTIONS}")
    for part in task.parts:
        yield _cell("code", answer_cell(task, instance, part), k8scourse={"language": part.language})


def _introduction(task: Task, instance: TaskInstance) -> str:
    objectives = "\n".join(f"- {objective}" for objective in task.objectives)
    facts = f"{task.type.capitalize()} · {task.points} points · about {task.minutes} minutes"
    parts = [f"# {task.title}", facts, instance.text.strip()]
    if objectives:
        parts.append(f"**What you practice:**\n\n{objectives}")
    # The workbench shows the goals and the questions. This text is for reading without it.
    goals = [] if task.policy.is_timed else [goal for goal in instance.goals if goal.text and not goal.question]
    listed = ["\n".join(f"- {goal.text}" for goal in goals)] if goals else []
    listed += [_question(goal) for goal in instance.questions if goal not in instance.follow_ups]
    summary = "<details><summary>Read the goals without the workbench</summary>"
    if isinstance(task, Handout):
        parts = list(map(inert_markdown, parts))
        listed = list(map(inert_markdown, listed))
    return "\n\n".join([*parts, *([summary, *listed, "</details>"] if listed else [])])


def _question(goal: Goal) -> str:
    options = "\n".join(f"- `{option.name}`: {option.text}" for option in goal.options)
    return f"**{goal.id}**: {goal.question}\n\n{options}"
