"""Bring everything that is derived from the lessons and tasks up to date, and check what has changed.

A file has changed if it differs from the main branch, whether or not the change is committed.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
from collections.abc import Sequence
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path
from typing import Any

import pytest
from course_index import outdated_files
from execute_notebooks import LessonError, execute_notebook, read_notebook, store

from k8scourse.cli.main import main as run_command
from k8scourse.course.loader import exercise_ids, task_ids
from k8scourse.course.outline import course_notebooks
from k8scourse.errors import K8sCourseError

ROOT = Path(__file__).resolve().parent.parent


class Changes:
    """The differences between the files in *root* and the commit at which they left the main branch, or *since*."""

    def __init__(self, root: Path, since: str | None = None) -> None:
        self._root = root
        self._base = self._find_base([since] if since else ["origin/main", "main", "HEAD"])
        names = self._git("diff", "--name-only", "--relative", "-z", self._base)
        names += self._git("ls-files", "--others", "--exclude-standard", "-z")
        self._files = {root / name for name in names.split("\0") if name}

    def tasks(self) -> dict[str, Path]:
        """Return the file of each new or changed task, by ID."""
        exercises = self._root / "exercises"
        changed: dict[str, Path] = {}
        for name in task_ids(exercises):
            chapter, slug = name.split("/")
            file = exercises / chapter / "tasks" / f"{slug}.yaml"
            if self._files & {file, exercises / chapter / "project.yaml"}:
                changed[name] = file
        for name in exercise_ids(exercises):
            if self._files.intersection((exercises / name).glob("*.yaml")):
                changed[name] = exercises / name
        return changed

    def notebooks(self) -> list[Path]:
        """Return the notebooks whose outputs may be out of date. A change to the prose cannot affect them."""
        tasks = self.tasks()
        changed = []
        for path in course_notebooks(self._root / "notebooks"):
            cells = _code_cells(path.read_text(encoding="utf-8"))
            words = " ".join("".join(cell["source"]) for cell in cells).split()
            shows_changed_task = any(name in words for name in tasks)
            was_run_in_order = [cell["execution_count"] for cell in cells] == list(range(1, len(cells) + 1))
            has_changed_code = path in self._files and cells != self._earlier_code_cells(path)
            if shows_changed_task or has_changed_code or not was_run_in_order:
                changed.append(path)
        return changed

    def _earlier_code_cells(self, path: Path) -> list[Any]:
        text = self._git("show", f"{self._base}:./{path.relative_to(self._root).as_posix()}")
        return _code_cells(text) if text else []

    def _find_base(self, branches: Sequence[str]) -> str:
        for branch in branches:
            if commit := self._git("merge-base", "HEAD", branch).strip():
                return commit
        raise LessonError(f"Git cannot compare with {branches[0]}. Work in a clone, and set SINCE to a commit in it.")

    def _git(self, *arguments: str) -> str:
        """Return the output of a Git command, which is empty if the revision or the file does not exist."""
        command = ["git", *arguments]
        return subprocess.run(command, cwd=self._root, capture_output=True, encoding="utf-8", check=False).stdout


def _code_cells(text: str) -> list[Any]:
    return [cell for cell in json.loads(text)["cells"] if cell["cell_type"] == "code"]


class _FailureMessages:
    """A pytest plugin that keeps the message of each failed test, without its traceback."""

    def __init__(self) -> None:
        self.messages: list[str] = []

    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo[None]) -> None:
        if call.excinfo is not None:
            subject = item.name.partition("[")[2].removesuffix("]")
            message = str(call.excinfo.value)
            self.messages.append(f"{subject}: {message}" if subject else message)


def _check_conventions() -> None:
    failures = _FailureMessages()
    with redirect_stdout(StringIO()) as output:
        exit_code = pytest.main(["--assert=plain", str(ROOT / "tests" / "notebooks")], plugins=[failures])
    if exit_code:
        raise LessonError("\n".join(failures.messages) or output.getvalue())


def _run_task_command(*arguments: str) -> None:
    if run_command(["task", *arguments]):
        raise LessonError("docs/tasks.md describes the fields of a task.")


def update(since: str | None, run_all: bool) -> None:
    """Run the steps in order, and stop at the first that fails, because the later ones would repeat its error."""
    notebooks = course_notebooks(ROOT / "notebooks")
    for path in notebooks:
        read_notebook(path)  # The other steps rely on valid notebooks.
    changes = Changes(ROOT, since)
    if tasks := changes.tasks():
        print("Validating", ", ".join(tasks), flush=True)
        _run_task_command("check", *map(str, tasks.values()))
    _run_task_command("build")
    for path in notebooks if run_all else changes.notebooks():
        print(f"Running {path.relative_to(ROOT)}", flush=True)
        store(path, execute_notebook(path))
    for path, text in outdated_files(ROOT).items():
        print(f"Updating {path.relative_to(ROOT)}", flush=True)
        store(path, text)
    _check_conventions()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true", help="run every notebook, as after a change to the simulator")
    parser.add_argument("--since", metavar="COMMIT", help="compare with this commit instead of the main branch")
    options = parser.parse_args()
    try:
        update(options.since, options.all)
    except K8sCourseError as error:
        print(f"\n{error}\n\nCorrect this, and run make lessons again.")
        return 1
    print("The lessons are up to date. Review the result with git diff.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
