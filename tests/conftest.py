"""The settings of our tests. Property tests use the same examples in every run."""

import atexit
import gc
from collections.abc import Generator
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from k8scourse.cluster import base
from k8scourse.cluster.control_plane import ControlPlane
from k8scourse.content.loader import load_task
from k8scourse.tasks.model import Task
from tests.support.checking.exercises import write_exercise
from tests.support.grading.classes import make_exercises
from tests.support.started_clusters import fork_of_started, needs_a_real_start

settings.register_profile(
    "tests",
    max_examples=50,
    deadline=None,
    derandomize=True,
    suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large],
)
# `make nightly ONLY=fuzz` looks for new examples, with the seed that it prints.
settings.register_profile(
    "fuzz", max_examples=500, deadline=None, derandomize=False, suppress_health_check=list(HealthCheck)
)
settings.load_profile("tests")

# Thousands of tests and their modules live to the end: the cycle collector need not walk over them again and again.
gc.set_threshold(500_000)
MAX_NEW_OBJECTS = 10_000
TIMEOUT_SECONDS = 180
"""For one test. The slowest takes a quarter of it on an idle machine."""
MARKERS = (
    "fast: `pytest` and `make test` run it, although the rest of its file is slow",
    "slow: left to `.ci/run`, like every test in tests/browser",
    "long: left to `make release-check`",
)
WARNING_FILTERS = (
    "error",  # This includes the warning about a misspelled marker.
    "ignore:'asyncio.iscoroutinefunction' is deprecated:DeprecationWarning:kr8s.*",  # on Python 3.14
    "ignore:It looks like `register_random`",  # Hypothesis cannot see references from objects that we have frozen.
)


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config: pytest.Config) -> None:
    """Apply our settings, and choose the fast tier unless the command line names markers or only files.

    In pyproject.toml, the settings would also reach users who run pytest in their clone.
    """
    config.option.importmode = "importlib"
    if config.option.timeout is None:
        config.option.timeout = TIMEOUT_SECONDS
    for marker in MARKERS:
        config.addinivalue_line("markers", marker)
    for warning_filter in WARNING_FILTERS:
        config.addinivalue_line("filterwarnings", warning_filter)
    names_markers = config.option.markexpr or "-m" in config.invocation_params.args
    names_only_files = all(Path(argument.partition("::")[0]).is_file() for argument in config.args)
    if not (names_markers or names_only_files):
        config.option.markexpr = "fast or not (slow or long)"


def pytest_collection_finish() -> None:
    gc.freeze()


def pytest_unconfigure() -> None:
    """At exit, every IPython shell that a test has created runs a full collection. Leave them nothing to walk over."""
    atexit.register(gc.freeze)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    vars(base)["ControlPlane"] = ControlPlane if needs_a_real_start(item) else fork_of_started


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> Generator[None, object, object]:
    """Free clusters between tests. Later this is slower, and the pause makes an unrelated test look slow."""
    result = yield
    if nextitem is not None and nextitem.path != item.path:
        gc.collect(1)  # This includes what the module's fixtures have held.
    elif gc.get_count()[0] > MAX_NEW_OBJECTS:
        gc.collect(0)
    return result


@pytest.fixture(scope="session")
def root(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the two exercises of support/grading/classes.py."""
    return make_exercises(tmp_path_factory.mktemp("course") / "exercises")


@pytest.fixture
def small(tmp_path: Path) -> Task:
    return load_task(write_exercise(tmp_path), strict=True)
