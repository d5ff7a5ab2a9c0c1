"""`k8scourse task check | build | list`: what is printed and with which exit code."""

import argparse
import io
from pathlib import Path

import pytest

from k8scourse.cli.main import main as run_command_line
from k8scourse.cli.task import add_parser, main
from k8scourse.grading.classroom.scaffold import create_course
from tests.support.checking.exercises import EXERCISE, GOOD, SOLUTION, write_exercise
from tests.support.folders import kept_texts


def call(*words: str) -> tuple[int, str]:
    parser = argparse.ArgumentParser()
    add_parser(parser.add_subparsers())
    out = io.StringIO()
    return main(parser.parse_args(["task", *words]), out=out), out.getvalue()


@pytest.mark.slow
def test_a_validated_exercise_is_ok(tmp_path: Path) -> None:
    write_exercise(tmp_path, EXERCISE, GOOD)
    code, printed = call("check", str(tmp_path))
    assert code == 0
    assert printed.startswith("ok   chapter/small: 2 variants")
    assert printed.endswith("1 task: 1 passed, 0 failed\n")


@pytest.mark.slow
def test_what_speaks_against_an_exercise_is_printed(tmp_path: Path) -> None:
    write_exercise(tmp_path, EXERCISE, SOLUTION)
    code, printed = call("check", "--variants", "1", str(tmp_path))
    assert code == 1
    assert printed.startswith("FAIL chapter/small: 1 variant,")
    assert '\n    the equivalent mutant "drop spec.tolerations[0].effect" is listed, but no such mutant' in printed


def test_an_invalid_file_is_exit_code_2(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write_exercise(tmp_path, EXERCISE.replace("type: exercise", "type: exercize"))
    assert call("check", str(tmp_path))[0] == 2
    assert "expected exercise or exam" in capsys.readouterr().err


def test_notebooks_are_built_once(tmp_path: Path) -> None:
    place = write_exercise(tmp_path)
    assert call("build", "--check", str(tmp_path))[0] == 1
    assert call("build", str(tmp_path)) == (0, f"wrote {place}/small.ipynb\n")
    assert call("build", str(tmp_path)) == (0, "")
    assert call("build", "--check", str(tmp_path)) == (0, "")


def test_exercises_are_listed(tmp_path: Path) -> None:
    write_exercise(tmp_path)
    assert call("list", str(tmp_path))[1].startswith("chapter/small  exercise    5 points  ")


def test_a_folder_without_exercises_is_said_to_be_one(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_command_line(["task", "check", str(tmp_path)]) == 2
    assert "does not contain exercise.yaml" in capsys.readouterr().err


@pytest.mark.slow
def test_build_keeps_a_notebook_that_the_teacher_has_edited(tmp_path: Path) -> None:
    create_course(tmp_path)
    command = ["task", "build", str(tmp_path / "exercises")]
    assert run_command_line(command) == 0
    [notebook] = tmp_path.rglob("scale-out.ipynb")
    edited = notebook.read_text("utf-8").replace("Your answer", "My answer")
    notebook.write_text(edited, "utf-8")
    assert run_command_line(command) == 0
    assert kept_texts(tmp_path) == {"1/exercises/deployments/scale-out/scale-out.ipynb": edited}
