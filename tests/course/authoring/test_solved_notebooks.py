"""`k8scourse task test`, with a real nbval."""

import shlex
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from tests.support.documents import ROOT, fences
from tests.support.exams import EXAMPLE
from tests.support.own_course import EXERCISE, SOLUTION, TASK_FILE, create_own_course, edit

pytestmark = pytest.mark.slow


def test_the_documented_command_passes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    [block] = fences((ROOT / "exercises/README.md").read_text("utf-8"), "sh")
    assert main(shlex.split(block)[1:]) == 0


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
