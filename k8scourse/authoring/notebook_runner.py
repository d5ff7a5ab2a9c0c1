"""Runs a course notebook in this process and reports cell errors and answer scores.

This executes arbitrary code, so use it only on trusted notebooks. Learners' notebooks are read as data.
"""

import atexit
import os
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from dataclasses import dataclass, field
from io import StringIO
from pathlib import Path
from typing import Any

from IPython.core.interactiveshell import InteractiveShell
from traitlets.config import Config

from k8scourse.checking.result import TaskResult
from k8scourse.course.assignments.exercise_notebook import notebook_of
from k8scourse.course.magics.task_magics import register_course_magics
from k8scourse.tasks.answer_cells import answer_source
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant


@dataclass(slots=True)
class NotebookRun:
    """The result of running a notebook."""

    results: dict[str, TaskResult] = field(default_factory=dict)
    """The latest result for each exercise, keyed by name."""
    errors: list[str] = field(default_factory=list)
    """A message for each cell that failed or whose answer could not be submitted."""
    failed_commands: list[str] = field(default_factory=list)
    """A message for each command of a `%%shell` cell that failed, which a lesson may intend."""
    transcripts: dict[int, str] = field(default_factory=dict)
    """The HTML that each `%%shell` cell has shown, by the cell's number."""

    @property
    def passed(self) -> bool:
        """Whether every cell ran and every answer passed all goals that are not hidden."""
        return not self.errors and all(
            not result.first_failure and not result.penalty and not result.problem for result in self.results.values()
        )

    def __str__(self) -> str:
        parts = [*self.errors, *(str(result) for result in self.results.values())]
        return "\n\n".join(parts) or "all cells ran; there are no answers to check"


@contextmanager
def temporary_shell() -> Iterator[InteractiveShell]:
    """Provide a new shell with the course's magics, whose progress is not saved."""
    with tempfile.TemporaryDirectory() as folder:
        shell = InteractiveShell(config=Config({"HistoryManager": {"enabled": False}}), ipython_dir=folder)
        # Each shell would run a full garbage collection at exit, which takes minutes after hundreds of notebooks.
        atexit.unregister(shell.atexit_operations)
        environment = dict(os.environ)
        try:
            # Load the extension first so that the notebook's %reload_ext reuses this setup.
            register_course_magics(shell, Path(folder))
            yield shell
        finally:  # A lesson hides the real clusters, and this process is not its kernel.
            os.environ.clear()
            os.environ.update(environment)


def run_notebook(notebook: Mapping[str, Any]) -> NotebookRun:
    """Run the code cells of *notebook* in a new shell without saving progress."""
    found = NotebookRun()
    with temporary_shell() as shell:
        for number, cell in enumerate(notebook["cells"], start=1):
            if cell.get("cell_type") == "code":
                may_fail = "raises-exception" in cell.get("metadata", {}).get("tags", ())
                _run_cell(shell, number, "".join(cell.get("source", "")), NotebookRun() if may_fail else found)
    return found


def _run_cell(shell: InteractiveShell, number: int, source: str, found: NotebookRun) -> None:
    location = f"cell {number}"
    output = StringIO()
    with redirect_stdout(output), redirect_stderr(output):
        outcome = shell.run_cell(source, store_history=False)
    error = outcome.error_before_exec or outcome.error_in_exec
    if error is not None:
        found.errors.append(f"{location} failed: {type(error).__name__}: {error}")
    elif isinstance(outcome.result, TaskResult):
        found.results[outcome.result.task] = outcome.result
    elif source.startswith("%%shell"):
        magics: Any = shell.magics_manager
        transcript = magics.registry["ClusterMagics"].last_transcript
        found.transcripts[number] = transcript._repr_html_()
        for command, result in transcript.entries:
            if not result.ok:
                printed = result.stderr.strip().partition("\n")[0] or f"exit code {result.exit_code}"
                found.failed_commands.append(f"{location}: `{command.splitlines()[0]}` fails: {printed}")


def with_answers(task: Task, variant: Variant, answers: Mapping[str, str]) -> dict[str, Any]:
    """Return the learner's notebook with its answer cells filled in from *answers*, which is keyed by part."""
    notebook = notebook_of(task, variant)
    for part, cell in zip(task.parts, notebook["cells"][-len(task.parts) :], strict=True):
        cell["source"] = answer_source(task, part.name, answers[part.name]).splitlines(keepends=True)
    return notebook
