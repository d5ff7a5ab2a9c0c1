"""The notebooks "Build it yourself" work with their solutions, and catch typical mistakes."""

import ast
import json
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import nbformat
import pytest
import yaml

from k8scourse import Cluster, K8sCourseError, Output
from k8scourse.decisions.catalog import DECISIONS
from tests.support.notebooks.build_it_yourself import PAGES

ROOT = Path(__file__).resolve().parents[2]
MISTAKES = yaml.safe_load(Path(__file__).with_name("typical_mistakes.yaml").read_bytes())

each_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: page.topic)


def mistakes_on(page):
    for name, solution in page.solutions.items():
        for belief, (old, new) in MISTAKES[name].items():
            assert old in solution, belief
            yield name, belief, solution.replace(old, new)


def outputs_of(page):
    """Return what the commands at the ends of the solved cells print."""
    names, outputs = {}, []
    for source in page.solved_cells():
        *statements, last = ast.parse(source).body
        exec(ast.unparse(statements), names)
        value = (eval if isinstance(last, ast.Expr) else exec)(ast.unparse(last), names)
        if isinstance(value, Output):
            outputs.append(str(value))
    return outputs


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_every_decision_is_on_a_page_and_in_the_small_model():
    assert [name for page in PAGES for name in page.solutions] == list(DECISIONS)
    cells = json.loads((ROOT / "notebooks/small-model.ipynb").read_bytes())["cells"]
    model = "\n".join("".join(cell["source"]) for cell in cells)
    assert [name for page in PAGES for name, source in page.solutions.items() if source not in model] == []


@each_page
def test_a_page_asks_for_one_screen_of_code_and_has_three_mistakes(page):
    assert sum(len(source.splitlines()) for source in page.solutions.values()) <= 30
    assert len(list(mistakes_on(page))) >= 3


@pytest.mark.slow
def test_nbval_accepts_the_solutions_and_catches_the_mistakes(tmp_path):
    for page in PAGES:
        sources = page.solved_cells()
        sources += [f"assert Comparison({name!r}, {name}).passed" for name in page.solutions]
        for name, belief, source in mistakes_on(page):
            sources += [source, f"assert not Comparison({name!r}, {name}).passed, {belief!r}", page.solutions[name]]
        notebook = nbformat.v4.new_notebook(cells=list(map(nbformat.v4.new_code_cell, sources)))
        nbformat.write(notebook, tmp_path / f"{page.topic}.ipynb")
    options = ["-p", "tests.support.notebooks.forked_kernels", "--nbval-lax", "--nbval-current-env", str(tmp_path)]
    run = subprocess.run(
        [sys.executable, "-m", "pytest", *options], cwd=ROOT, capture_output=True, text=True, check=False
    )
    assert run.returncode == 0, run.stdout


@each_page
@pytest.mark.slow
def test_a_cluster_behaves_with_the_solution_as_it_does_by_itself(page, monkeypatch):
    with_solution = outputs_of(page)
    monkeypatch.setattr(Cluster, "replace_decision", lambda *_: None)
    assert outputs_of(page) == with_solution != []


@each_page
@pytest.mark.slow
def test_a_mistake_in_a_running_cluster_ends_without_an_internal_error(page):
    for name, _, source in mistakes_on(page):
        with suppress(K8sCourseError):
            cluster = page.run_solved(**{name: source})["cluster"]
            if cluster.view.raft is None:
                assert str(cluster.status())
