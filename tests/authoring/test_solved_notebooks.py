"""`pytest --nbval exercises` and `k8scourse task test`, with a real nbval."""

import json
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
from k8scourse.course.assignments.exercise_notebook import handout_notebook, public_part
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
    lines = [line.split() for line in run.stdout.splitlines()]
    return {Path(words[1]).name: words[0] for words in lines if words[:1] in (["PASSED"], ["FAILED"], ["ERROR"])}


def test_the_documented_command_runs_every_solution() -> None:
    [block] = fences((ROOT / "exercises/README.md").read_text("utf-8"), "sh")
    _, *arguments, folder = shlex.split(block)
    run = run_pytest(*arguments, folder)
    assert run.returncode == 0, run.stdout
    assert f" {len(task_files([ROOT / folder]))} passed" in run.stdout


def test_pytest_fails_for_a_broken_solution_and_a_broken_answer(tmp_path: Path) -> None:
    exercises = create_own_course(tmp_path) / "exercises"
    edit(tmp_path / TASK_FILE, f"solution: {SOLUTION}", f"solution: {SOLUTION}80")
    assert main(["task", "build", str(exercises / EXERCISE)]) == 0
    answered = Path(shutil.copy(ROOT / "exercises/etcd/quorum/quorum.ipynb", exercises))
    edit(answered, '"%%answer etcd/quorum\\n",', '"%%answer etcd/quorum\\n", "not: [YAML\\n",')
    run = run_pytest("--nbval", "-rA", cwd=exercises)
    assert run.returncode == 1
    assert outcomes(run) == {
        "add-a-service.yaml::solution": "FAILED",
        "scale-out.ipynb::solution": "PASSED",
        "quorum.ipynb::answer": "FAILED",
        "quorum.ipynb::solution": "PASSED",
    }


def test_an_answer_is_tested_with_the_values_of_its_notebook(tmp_path: Path) -> None:
    task = load_task(create_own_course(tmp_path / "course") / "exercises" / EXERCISE)
    built_in = find_task("rbac/restrict-to-one-secret")
    (tmp_path / "mine").mkdir()
    expected = {}
    for name, exercise in (("handout", task), ("variant", built_in)):
        variant = exercise.variant("ada")
        answers = as_answers(exercise, load_solution(exercise).solution, variant)
        solved = with_answers(exercise, variant, answers)
        if name == "handout":
            solved["cells"][1] = handout_notebook(parse_handout(public_part(exercise, variant)))["cells"][1]
        without_answer = {**solved, "cells": solved["cells"][:-1]}
        for suffix, notebook, outcome in (("1", solved, "PASSED"), ("2", without_answer, "FAILED")):
            (tmp_path / f"mine/{name}-{suffix}.ipynb").write_text(json.dumps(notebook), "utf-8")
            expected[f"{name}-{suffix}.ipynb::answer"] = outcome
    assert outcomes(run_pytest("--nbval", "-rA", "-k", "answer", cwd=tmp_path / "mine")).items() >= expected.items()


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


def test_the_written_notebooks_pass(tmp_path: Path) -> None:
    exercises = create_own_course(tmp_path / "course") / "exercises"
    assert main(["task", "test", str(exercises), "--write", str(tmp_path / "written")]) == 0
    assert run_pytest("--nbval", cwd=tmp_path / "written").returncode == 0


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
