"""The learner's notebook: generated, valid, the same every time."""

import json
from pathlib import Path

import nbformat
import pytest

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution
from k8scourse.course.assignments.exercise_notebook import notebook_name, notebook_of, notebook_text
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task


def test_the_metadata_say_what_a_grader_needs(small: Task) -> None:
    variant = small.variant("seed")
    assert notebook_of(small, variant)["metadata"]["k8scourse"] == {
        "format": 1,
        "exercise": "chapter/small",
        "version": small.version,
        "variant": "seed",
    }


def test_a_notebook_is_valid_and_has_one_first_heading(small: Task) -> None:
    notebook = nbformat.reads(notebook_text(small), as_version=4)
    nbformat.validate(notebook)
    headings = [line for cell in notebook.cells if cell.cell_type == "markdown" for line in cell.source.splitlines()]
    assert [line for line in headings if line.startswith("# ")] == ["# The small one"]
    assert notebook.cells[0].source.startswith("# ")


def test_the_answer_cell_holds_the_starter_of_the_variant(small: Task) -> None:
    sources = ["".join(cell["source"]) for cell in notebook_of(small)["cells"]]
    [answer] = [source for source in sources if source.startswith("%%answer")]
    assert answer.splitlines()[:3] == ["%%answer chapter/small", "apiVersion: v1", "kind: Pod"]
    assert any(f"%exercise chapter/small {'self-study'}" in source for source in sources)


def test_the_setup_cell_can_run_again_without_a_warning(small: Task) -> None:
    setup = next(cell for cell in notebook_of(small)["cells"] if cell["cell_type"] == "code")
    assert "%reload_ext k8scourse\n" in setup["source"], "%load_ext complains the second time"


def test_the_same_variant_returns_the_same_bytes_and_another_one_others(small: Task) -> None:
    texts = [notebook_text(small, small.variant(seed)) for seed in ("1", "1", "2")]
    assert texts[0] == texts[1] != texts[2]


@pytest.mark.parametrize("name", exercise_ids(content_dir("exercises")))
def test_the_notebooks_of_the_course_are_in_step(name: str) -> None:
    task = find_task(name)
    assert (task.folder / notebook_name(task)).read_text("utf-8") == notebook_text(task), "run make lessons"


@pytest.mark.parametrize("name", exercise_ids(content_dir("exercises")))
def test_no_notebook_holds_a_solution(name: str) -> None:
    task = find_task(name)
    notebook = json.loads(Path(task.folder / notebook_name(task)).read_text("utf-8"))
    text = "\n".join("".join(cell["source"]) for cell in notebook["cells"])
    variant = task.variant("self-study")
    for answer in as_answers(task, load_solution(task).solution, variant).values():
        assert answer.strip() not in text
