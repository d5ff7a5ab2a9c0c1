"""The notebooks that nbval runs: what is stored in their answer cells is what these cells say."""

from __future__ import annotations

import json
from pathlib import Path

import nbformat

from k8scourse.course.authoring.notebook_runner import run_notebook
from k8scourse.host.output import MANIFEST
from tools.lessons.exercise_notebooks import main, solutions_notebook

NAME = "garbage-collection/rename-a-deployment"


def test_both_notebooks_hold_the_verdicts_that_a_run_returns(tmp_path: Path) -> None:
    main([str(tmp_path), NAME])
    stem = NAME.replace("/", "-")
    solved, handed_out = (tmp_path / f"{stem}-{state}.ipynb" for state in ("solved", "handed-out"))
    assert sorted(tmp_path.iterdir()) == sorted([solved, handed_out, tmp_path / MANIFEST])
    for path, complete in ((solved, True), (handed_out, False)):
        notebook = json.loads(path.read_text())
        nbformat.validate(nbformat.from_dict(notebook))
        *_, last = (cell for cell in notebook["cells"] if cell.get("outputs"))
        result = run_notebook(notebook).results[NAME]
        assert last["outputs"][0]["data"] == {"text/plain": str(result), "text/html": result._repr_html_()}
        assert result.complete == complete


def test_the_notebook_of_solved_tasks_fails_for_an_answer_that_misses_a_goal() -> None:
    notebook = solutions_notebook(["concepts/pod-that-returns"])
    assert run_notebook(notebook).passed
    notebook["cells"][1]["source"] = notebook["cells"][1]["source"].replace("delete deployment", "get deployment")
    assert "AssertionError" in run_notebook(notebook).errors[0]
