"""`pytest --nbval exercises` and `k8scourse task test`, with a real nbval."""

import json
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import nbformat
import pytest

from k8scourse.authoring.notebook_runner import with_answers
from k8scourse.cli.main import main
from k8scourse.cli.task import task_files
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.course.assignments.exercise_notebook import handout_notebook, notebook_of, public_part
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout
from tests.support.documents import ROOT, fences
from tests.support.exams import EXAMPLE
from tests.support.own_course import EXERCISE, LESSON, SOLUTION, TASK_FILE, create_own_course, edit

pytestmark = pytest.mark.slow


def run_pytest(*arguments: object, cwd: Path = ROOT) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "pytest", "--nbval-current-env", "-p", "no:cacheprovider", *map(str, arguments)]
    return subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)


def outcomes(run: subprocess.CompletedProcess[str]) -> dict[str, str]:
    found = re.findall(r"^(PASSED|FAILED|ERROR) (\S+(?: \d+)?)", run.stdout, re.MULTILINE)
    return {Path(name).name: outcome for outcome, name in found}


def failed(run: subprocess.CompletedProcess[str]) -> set[str]:
    return {name for name, outcome in outcomes(run).items() if outcome != "PASSED"}


def test_the_documented_command_runs_every_solution_and_notebook() -> None:
    [block] = fences((ROOT / "exercises/README.md").read_text("utf-8"), "sh")
    _, *arguments, folder = shlex.split(block)
    run = run_pytest(*arguments, "--collect-only", "-q", folder)
    assert run.stdout.count("::solution") == len(task_files([ROOT / folder]))
    assert run.stdout.count("::points") == len(list((ROOT / folder).rglob("*.ipynb")))


def test_in_parallel_the_cells_of_an_exercise_share_a_kernel() -> None:
    run = run_pytest("--nbval", "-n", "2", "-rA", "exercises/taints/taint-effects")
    assert outcomes(run)["taint-effects.ipynb::points"] == "PASSED" and not failed(run)


def test_pytest_fails_for_a_broken_solution_answer_or_cell(tmp_path: Path) -> None:
    exercises = create_own_course(tmp_path) / "exercises"
    edit(tmp_path / TASK_FILE, f"solution: {SOLUTION}", f"solution: {SOLUTION}80")
    assert main(["task", "build", str(exercises / EXERCISE)]) == 0
    own = nbformat.read(exercises / EXERCISE / "scale-out.ipynb", as_version=4)
    replicas = "cluster.list('deployments')[0]['spec']['replicas']"
    own.cells += [nbformat.v4.new_code_cell(f"assert {replicas} {test}") for test in ("> 1", "== 1")]
    nbformat.write(own, exercises / EXERCISE / "scale-out.ipynb")
    answered = Path(shutil.copy(ROOT / "exercises/etcd/quorum/quorum.ipynb", exercises))
    edit(answered, '"%%answer etcd/quorum\\n",', '"%%answer etcd/quorum\\n", "not: [YAML\\n",')
    edit(answered, '"%exercise etcd/quorum self-study"', '"%exercise etcd/quorum self-study\\nimport no_such_module"')
    run = run_pytest("--nbval", "-rA", cwd=exercises)
    assert outcomes(run)["scale-out.ipynb::points"] == "PASSED"
    assert failed(run) == {
        "add-a-service.yaml::solution",
        "scale-out.ipynb::Cell 3",
        "quorum.ipynb::Cell 0",
        "quorum.ipynb::points",
    }


def test_an_answer_is_tested_with_the_values_of_its_notebook_and_is_not_saved(tmp_path: Path) -> None:
    task = load_task(create_own_course(tmp_path / "course") / "exercises" / EXERCISE)
    variant = task.variant("ada")
    handout = with_answers(task, variant, as_answers(task, load_solution(task).solution, variant))
    handout["cells"][1] = handout_notebook(parse_handout(public_part(task, variant)))["cells"][1]
    built_in = find_task("rbac/restrict-to-one-secret")
    notebooks = {
        "handout": handout,
        "no-answer": {**handout, "cells": handout["cells"][:-1]},
        "variant": notebook_of(built_in, built_in.variant("ada")),
    }
    (tmp_path / "mine").mkdir()
    for name, notebook in notebooks.items():
        (tmp_path / f"mine/{name}.ipynb").write_text(json.dumps(notebook), "utf-8")
    assert failed(run_pytest("--nbval", "-rA", cwd=tmp_path / "mine")) == {"no-answer.ipynb::points"}
    assert {path.stem for path in (tmp_path / "mine").iterdir()} == notebooks.keys()


def test_a_task_with_a_misspelled_key_is_not_skipped(tmp_path: Path) -> None:
    edit(create_own_course(tmp_path) / TASK_FILE, "goals:", "gaols:")
    assert outcomes(run_pytest("--nbval", "-rA", "exercises", cwd=tmp_path)) == {"add-a-service.yaml": "ERROR"}


@pytest.mark.parametrize("options", [[], ["--nbval"]])
def test_another_project_does_not_notice_the_plugin(tmp_path: Path, options: list[str]) -> None:
    for name in ("roles/web/tasks/main.yaml", "unit/exercise.yaml"):
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text("title: Mine\ntype: quiz\ntask: Count.\n")
    nbformat.write(nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell("x = 1")]), tmp_path / "mine.ipynb")
    (tmp_path / "test_mine.py").write_text(
        "import os, sys\n"
        "def test_mine():\n"
        "    assert 'k8scourse.kube' not in sys.modules and 'K8SCOURSE_SCRATCH' not in os.environ\n"
    )
    run = run_pytest(*options, "-rA", "-W", "error::pytest.PytestWarning", cwd=tmp_path)
    assert run.returncode == 0, run.stdout
    assert outcomes(run) == outcomes(run_pytest(*options, "-rA", "-p", "no:k8scourse", cwd=tmp_path))


def test_testing_a_lesson_leaves_the_working_folder_alone(tmp_path: Path) -> None:
    run = run_pytest("--nbval-lax", LESSON, cwd=create_own_course(tmp_path))
    assert run.returncode == 0, run.stdout
    assert not (tmp_path / "work").exists()


@pytest.mark.fast
def test_a_teachers_tasks_and_exams_pass(tmp_path: Path) -> None:
    assert main(["task", "test", str(create_own_course(tmp_path) / "exercises"), str(EXAMPLE)]) == 0


@pytest.mark.parametrize(
    ("old", "new"),
    [(f"solution: {SOLUTION}", f"solution: {SOLUTION}80"), ("- run: 30s", f"- shell: {SOLUTION}\n  - run: 30s")],
    ids=["wrong solution", "solved from the start"],
)
def test_a_broken_task_fails(tmp_path: Path, capfd, old: str, new: str) -> None:
    file = create_own_course(tmp_path) / TASK_FILE
    edit(file, old, new)
    assert main(["task", "test", str(file)]) == 1
    assert "AssertionError" in capfd.readouterr().out


def test_a_notebook_with_an_empty_answer_fails(tmp_path: Path, capfd) -> None:
    folder = create_own_course(tmp_path) / "exercises" / EXERCISE
    assert main(["task", "build", str(folder)]) == 0
    assert main(["task", "test", str(folder / "scale-out.ipynb")]) == 1
    assert "AssertionError" in capfd.readouterr().out
