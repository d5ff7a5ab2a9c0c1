"""A pytest plugin that makes `pytest --nbval exercises` validate the solutions.

An exercise's notebook has no solution and no stored output, so nbval alone would pass it whatever it holds. This
plugin submits the answer and the solution in its place. `k8scourse task test` uses it too. It is loaded in every run of
nbval, so it imports the course only for a file that belongs to it.
"""

import re
from collections import defaultdict
from collections.abc import Generator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Literal

import nbformat
import pytest
from nbval.kernel import CURRENT_ENV_KERNEL_NAME, RunningKernel
from nbval.plugin import IPyNbCell, IPyNbFile

_TASK_TEST = "--k8scourse-task-test"
_KERNEL = pytest.StashKey[RunningKernel]()
_NOTES = pytest.StashKey[list[str]]()
_TOP_LEVEL_KEY = re.compile(rb"^(\w+):", re.MULTILINE)
_TASK_KEYS = {b"title", b"type", b"task", b"goals"}


def pytest_addoption(parser: pytest.Parser) -> None:
    """Only `task test` loads this plugin early enough for an option, so nobody else's `--help` lists it."""
    parser.addoption(_TASK_TEST, action="store_true", help="test the named tasks, and only the answers of notebooks")


@pytest.hookimpl(hookwrapper=True)  # The newer form would stop the notebook tests of anyone with pytest 7.0.
def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> Generator[None, Any]:
    """Replace nbval's collector of an exercise's notebook, and add one for each task that has no notebook."""
    outcome = yield
    is_named = parent.session.isinitpath(file_path)
    is_chosen = is_named and parent.config.getoption(_TASK_TEST, False)
    if is_chosen or _is_exercise(file_path) or _is_task(file_path, is_named=is_named):
        outcome.force_result([TaskFile.from_parent(parent, path=file_path)])


def pytest_collectstart(collector: pytest.Collector) -> None:
    """Keep a lesson in a clone from reading or changing the work of the learner who tests it."""
    if not (isinstance(collector, IPyNbFile) and _mentions_us(collector.path)):
        return
    from k8scourse.course.working_folder.location import SCRATCH_VARIABLE, is_scratch

    if not is_scratch():
        folder = TemporaryDirectory()
        environment = pytest.MonkeyPatch()
        environment.setenv(SCRATCH_VARIABLE, folder.name)
        collector.config.add_cleanup(folder.cleanup)
        collector.config.add_cleanup(environment.undo)


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    """List the wrong answers that get no cause. They fail no test, so pytest would not show them."""
    for line in config.stash.get(_NOTES, ()):
        terminalreporter.write_line(line)


def _mentions_us(path: Path) -> bool:
    return path.suffix == ".ipynb" and b"k8scourse" in path.read_bytes()


def _is_exercise(path: Path) -> bool:
    if not _mentions_us(path):
        return False
    from k8scourse.course.assignments.exercise_notebook import is_exercise_notebook

    return is_exercise_notebook(path.read_bytes())


def _is_task(path: Path, *, is_named: bool) -> bool:
    """Other projects have such paths too, as an Ansible role has tasks/main.yaml. So the content decides."""
    if path.name == "exercise.yaml":
        if not is_named and path.with_name(f"{path.parent.name}.ipynb").is_file():
            return False
    elif path.suffix != ".yaml" or path.parent.name != "tasks":
        return False
    missing_keys = _TASK_KEYS - set(_TOP_LEVEL_KEY.findall(path.read_bytes()))
    # In a course, a task with a misspelled key must fail, and not be skipped.
    exercises = path.parent.parent.parent
    is_in_course = (exercises / "published.txt").is_file() or (exercises.parent / "course.yaml").is_file()
    return len(missing_keys) <= (1 if is_in_course else 0)


class TaskFile(IPyNbFile):
    """A task's file or an exercise's notebook. Its tests are the solution, and the notebook's answer if it has one."""

    def collect(self) -> Generator[IPyNbCell]:
        from k8scourse.authoring.solved_notebooks import notebooks_for
        from k8scourse.errors import K8sCourseError

        try:
            notebooks = notebooks_for(self.path, only_answer=bool(self.config.getoption(_TASK_TEST, False)))
        except K8sCourseError as error:
            raise self.CollectError(str(error)) from None
        for name, notebook in notebooks.items():
            yield self._test(name, notebook)

    def _test(self, name: str, notebook: dict[str, Any]) -> IPyNbCell:
        cells = [nbformat.NotebookNode(cell) for cell in notebook["cells"]]
        test = Submission.from_parent(self, name=name, cell_num=0, cell=cells[0], options=defaultdict(bool))
        test.cells = cells
        return test

    def setup(self) -> None:
        """Use one kernel for all tasks, because starting one takes longer than checking a solution."""
        kernel = self.config.stash.get(_KERNEL, None)
        if kernel is None or not kernel.is_alive():
            folder = TemporaryDirectory()
            timeout = self.config.option.nbval_kernel_startup_timeout
            kernel = self.config.stash[_KERNEL] = RunningKernel(CURRENT_ENV_KERNEL_NAME, folder.name, timeout)
            self.config.add_cleanup(folder.cleanup)
            self.config.add_cleanup(kernel.stop)
        self.kernel = kernel

    def teardown(self) -> None:
        """Leave the kernel to the next task."""


class Submission(IPyNbCell):
    """The cells that submit one answer, and then assert that it earned full points."""

    cells: list[nbformat.NotebookNode]

    def runtest(self) -> None:
        for number, cell in enumerate(self.cells):
            self.cell_num, self.cell = number, cell
            super().runtest()
            if cell.metadata.get("shows_notes"):
                printed = "".join(output.get("text", "") for output in self.test_outputs or ())
                self.config.stash.setdefault(_NOTES, []).extend(printed.splitlines())

    def reportinfo(self) -> tuple[Any, Literal[0], str]:
        return self.path, 0, self.nodeid
