"""The notebooks that nbval runs: what is stored in their answer cells is what these cells say."""

import json
from pathlib import Path

import nbformat
import pytest

from k8scourse.authoring.notebook_runner import run_notebook
from k8scourse.host.output import MANIFEST
from tools.lessons.exercise_notebooks import main

NAME = "garbage-collection/rename-a-deployment"


@pytest.mark.slow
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
