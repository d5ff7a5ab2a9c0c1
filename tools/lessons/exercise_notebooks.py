"""Write starter and solved notebooks for each exercise, with expected outputs for nbval.

    python -m tools.lessons.exercise_notebooks FOLDER [EXERCISE...]            chapter/slug; without names: all
    python -m pytest --nbval -p no:k8scourse FOLDER

The notebooks are generated from the exercise definitions and are not committed.
"""

import argparse
import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from k8scourse.authoring.notebook_runner import with_answers
from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import exercise_ids, find_task, load_solution
from k8scourse.host.output import OutputConflictError, OutputFolder
from k8scourse.tasks.answer_cells import as_answers, starting_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

_ANSWER = "%%answer "


def notebooks(exercise: Task) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield (file name, notebook) for the starter and solved versions of *exercise*."""
    variant = exercise.variant(SELF_STUDY)
    given = starting_answers(exercise, exercise.instance(variant))
    solution = as_answers(exercise, load_solution(exercise).solution, variant)
    name = exercise.id.replace("/", "-")
    yield f"{name}-handed-out.ipynb", with_expected_outputs(exercise, with_answers(exercise, variant, given))
    yield f"{name}-solved.ipynb", with_expected_outputs(exercise, with_answers(exercise, variant, solution))


def with_expected_outputs(exercise: Task, notebook: Mapping[str, Any]) -> dict[str, Any]:
    """Return *notebook* with expected outputs for answer cells. The output of other cells is ignored."""
    answers: dict[str, str] = {}
    cells: list[dict[str, Any]] = []
    for cell in notebook["cells"]:
        source = "".join(cell["source"])
        if cell["cell_type"] == "code" and source.startswith(_ANSWER):
            first, _, text = source.partition("\n")
            # IPython adds a line break to the body of a cell magic only if it lacks one.
            answers[first.removeprefix(f"{_ANSWER}{exercise.id}").strip()] = text.removesuffix("\n") + "\n"
            result = check_answer(
                exercise, exercise.variant(SELF_STUDY), answers, diagnoses=not exercise.policy.is_timed
            )
            data = {"text/plain": str(result), "text/html": result._repr_html_()}
            shown = {"output_type": "execute_result", "execution_count": 1, "metadata": {}, "data": data}
            cell = {**cell, "execution_count": 1, "outputs": [shown]}
        elif cell["cell_type"] == "code":
            cell = {**cell, "metadata": {"tags": ["nbval-ignore-output"]}}
        cells.append(cell)
    return {**notebook, "cells": cells}


def main(words: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(description="Write exercise notebooks with their expected outputs.")
    parser.add_argument("folder", type=Path)
    parser.add_argument("exercises", nargs="*", metavar="EXERCISE", help="chapter/slug (all)")
    arguments = parser.parse_args(words)
    files = (file for name in arguments.exercises or exercise_ids() for file in notebooks(find_task(name)))
    try:
        with OutputFolder(arguments.folder, "exercise_notebooks.py").rebuild() as staging:
            for file, notebook in files:
                (staging / file).write_text(json.dumps(notebook), encoding="utf-8")
    except OutputConflictError as error:
        raise SystemExit(str(error)) from error


if __name__ == "__main__":
    main()
