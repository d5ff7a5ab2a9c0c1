"""A pytest plugin that makes `pytest --nbval exercises` validate the solutions.

An exercise's notebook has no solution, so nbval alone would pass it whatever its answer earns. With this plugin, nbval
runs the same cells with the solution in the answer cells, and a last test requires full points. A task's file is a test
of its solution. Every run of nbval loads the plugin, so it imports the course only for a file that belongs to it.
"""

import re
from collections import defaultdict
from collections.abc import Generator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any

import nbformat
import pytest
from nbval.kernel import CURRENT_ENV_KERNEL_NAME
from nbval.plugin import IPyNbCell, IPyNbFile

if TYPE_CHECKING:
    from k8scourse.tasks.model import Task

_TASK_TEST = "--k8scourse-task-test"
_NOTES = pytest.StashKey[list[str]]()
_TOP_LEVEL_KEY = re.compile(rb"^(\w+):", re.MULTILINE)
_TASK_KEYS = {b"title", b"type", b"task", b"goals"}
_USE_FOLDER = """from pathlib import Path
from IPython import get_ipython
from k8scourse.course.magics.task_magics import register_course_magics
register_course_magics(get_ipython(), Path({!r}))"""
_ASSERT_POINTS = """from k8scourse.authoring.solution_tests import assert_full_points
assert_full_points(get_ipython().magics_manager.registry["CourseMagics"].results.get({!r}))"""


def pytest_addoption(parser: pytest.Parser) -> None:
    """Only `task test` loads this plugin early enough for an option, so nobody else's `--help` lists it."""
    text = "test the named tasks, and put no solution into a notebook without its exercise.yaml among them"
    parser.addoption(_TASK_TEST, action="store_true", help=text)


def pytest_configure(config: pytest.Config) -> None:
    """With `-n`, keep a notebook's cells together. By default, xdist would spread them over several kernels."""
    if config.getoption("dist", None) == "load":
        config.option.dist = "loadscope"


@pytest.hookimpl(hookwrapper=True)  # The newer form would stop the notebook tests of anyone with pytest 7.0.
def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> Generator[None, Any]:
    """Replace nbval's collector of an exercise's notebook, and add one for each task's file."""
    outcome = yield
    is_named = parent.session.isinitpath(file_path)
    is_chosen = is_named and file_path.suffix == ".yaml" and parent.config.getoption(_TASK_TEST, False)
    if _is_exercise(file_path):
        outcome.force_result([ExerciseNotebook.from_parent(parent, path=file_path)])
    elif is_chosen or _is_task(file_path):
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


def _is_task(path: Path) -> bool:
    """Other projects have such paths too, as an Ansible role has tasks/main.yaml. So the content decides."""
    if path.name != "exercise.yaml" and (path.suffix != ".yaml" or path.parent.name != "tasks"):
        return False
    missing_keys = _TASK_KEYS - set(_TOP_LEVEL_KEY.findall(path.read_bytes()))
    # In a course, a task with a misspelled key must fail, and not be skipped.
    exercises = path.parent.parent.parent
    is_in_course = (exercises / "published.txt").is_file() or (exercises.parent / "course.yaml").is_file()
    return len(missing_keys) <= (1 if is_in_course else 0)


class ExerciseNotebook(IPyNbFile):
    """An exercise's notebook. Its tests are its own cells, and then the points of its answer."""

    def collect(self) -> Generator[IPyNbCell]:
        from k8scourse.authoring.solution_tests import solved_cells
        from k8scourse.errors import K8sCourseError

        tests = list(super().collect())
        # Another kernel with the notebook's kernel name may lack the course.
        self.nb.metadata.kernelspec = {"name": CURRENT_ENV_KERNEL_NAME}
        tests_own_answer = self.config.getoption(_TASK_TEST, False) and not self.session.isinitpath(
            self.path.with_name("exercise.yaml")
        )
        try:
            solved = {} if tests_own_answer else solved_cells(self.path, self.nb)
        except K8sCourseError as error:
            raise self.CollectError(str(error)) from None
        for test in tests:
            if source := solved.get(test.cell.source.strip()):
                test.cell = nbformat.v4.new_code_cell(source)
            yield test
        assertion = nbformat.v4.new_code_cell(_ASSERT_POINTS.format(self.nb.metadata.k8scourse.exercise))
        yield IPyNbCell.from_parent(self, name="points", cell_num=len(tests), cell=assertion, options=defaultdict(bool))

    def setup(self) -> None:
        """Give the kernel an empty working folder, so that the solution never becomes a learner's saved work."""
        super().setup()
        folder = TemporaryDirectory()
        self.config.add_cleanup(folder.cleanup)
        kernel: Any = self.kernel
        kernel.await_reply(kernel.execute_cell_input(f"exec({_USE_FOLDER.format(folder.name)!r}, {{}})"))


class TaskFile(pytest.File):
    """A task's file."""

    def collect(self) -> Generator[pytest.Item]:
        from k8scourse.content.loader import load_all
        from k8scourse.errors import K8sCourseError

        try:
            [task] = load_all([self.path], with_solutions=True)
        except K8sCourseError as error:
            raise self.CollectError(str(error)) from None
        test = SolutionTest.from_parent(self, name="solution")
        test.task = task
        yield test


class SolutionTest(pytest.Item):
    """Requires full points for a task's solution, and none for doing nothing."""

    task: Task

    def runtest(self) -> None:
        from k8scourse.authoring.solution_tests import assert_solvable

        self.config.stash.setdefault(_NOTES, []).extend(assert_solvable(self.task))

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        return excinfo.exconly() if excinfo.errisinstance(AssertionError) else super().repr_failure(excinfo, style)

    def reportinfo(self) -> tuple[Path, int, str]:
        return self.path, 0, self.nodeid
