"""Bring everything that is derived from the lessons and tasks up to date, and check what has changed.

A file has changed if it differs from the main branch, whether or not the change is committed.
"""

import argparse
import sys
from contextlib import redirect_stdout
from io import StringIO

import pytest

from k8scourse.cli.main import main as run_command
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.errors import K8sCourseError
from tools import ROOT
from tools.checks.changes import Changes
from tools.lessons.course_index import outdated_files
from tools.lessons.execute_notebooks import LessonError, execute_notebook, read_notebook, store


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
