"""Which checks each tier has. A tier is a list of batches, and the checks of one batch may run side by side."""

import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from k8scourse.errors import K8sCourseError
from tools import ROOT
from tools.checks.affected import affected_tests, can_change_grades
from tools.checks.changes import Changes

BROWSER = "tests/browser"
JOURNEY = f"{BROWSER}/test_journey.py::test_a_learner_solves_tasks_loses_the_kernel_and_continues_on_a_new_server"
VALIDATION = "tests/content/test_exercises.py::test_the_task_passes_the_quick_validation"
LARGE_AREAS = ("kube", "checking", "course", "grading", "conformance")
"""The folders of tests whose fast tier has a process of its own. All other folders share one."""
SLOW_AREAS = ("checking", "grading", "course", "authoring", "cli", "content", "kube", "packaging", "publishing")
"""The same for the slow tier."""
PARTS = {
    "long": ("browser", "long-tests", "notebooks", "docs"),
    "fuzz": ("properties", "raft", "mutants", "transfer", "slips"),
    "platforms": ("firefox", "webkit", "wine", "hub", "oldest-jupyterlab", "newest-jupyterlab", "binder"),
    "measurements": ("coverage", "bench"),
}
"""The steps beyond `.ci/run`. Most are in release.sh."""

_MAKE = ("make", "--no-print-directory", "--old-file=dev")  # The environment is already installed.
_PYTHON = sys.executable
PYTEST = (_PYTHON, "-m", "pytest", "-q")
# Browsers and kernels often wait. Work that never waits gets a lower priority, and fills their gaps.
_NICE = ("nice", "-n", "5")
_NBVAL = (
    *("-p", "tests.support.notebooks.forked_kernels", "--nbval", "--nbval-current-env"),
    *("-W", "error", "--timeout=180", "--ignore=notebooks/files"),
)


@dataclass(frozen=True)
class Check:
    """A command that passes if its exit code is 0."""

    name: str
    command: Sequence[str]
    has_browser: bool = False
    """A browser with its server and kernels needs more than one core."""


Batches = list[list[Check]]


def batches_of_check(folder: Path, changes: Changes) -> Batches:
    """Return the checks of `make check`, and say what they test."""
    files = [path.relative_to(ROOT) for path in changes.files]
    tests = affected_tests(files)
    print(f"Changed files: {len(files)}. Tests to run: {' '.join(tests)}")
    checks = [_lint(), *_shards("affected-tests", (*PYTEST, "--exitfirst", *tests), 2)]
    if can_change_grades(files):
        checks.append(Check("solutions", (*PYTEST, *_NBVAL, "--exitfirst", "exercises")))
    if any(file.suffix == ".js" for file in files):
        checks.append(_js_tests(folder))
    return [checks]


def batches_of_test(folder: Path) -> Batches:
    """Return the checks of `make test`."""
    journey = Check("browser-journey", (*PYTEST, JOURNEY), has_browser=True)
    nbval = Check("nbval", (*_NICE, *PYTEST, *_NBVAL, "-n", "auto", "notebooks", "exercises"))
    return [[_lint(), journey, nbval, *fast_tests(PYTEST), _js_tests(folder)]]


def batches_of_ci() -> Batches:
    """Return the checks that `.ci/run` adds to `make test`: types, and all other tests that are not marked `long`."""
    browser = (*PYTEST, "-vv", BROWSER, "-m", "not long", f"--deselect={JOURNEY}")
    # These may get only the time that a browser leaves, so they have the browser tests' timeout.
    beside_a_browser = (*_NICE, *PYTEST, "--timeout=900")
    slow = (*_NICE, *PYTEST, "-m", "slow and not (fast or long)", f"--deselect={VALIDATION}")
    return [
        [
            *_shards("browser-tests", browser, 3, has_browser=True),
            *_shards("task-validation", (*beside_a_browser, VALIDATION), 6),
            Check("types", (*_NICE, *_MAKE, "types")),
            *_by_area("slow", slow, SLOW_AREAS),
        ]
    ]


def batches_beyond_ci(names: Sequence[str], seed: int, *, is_sample: bool) -> Batches:
    """Return the checks of the named `PARTS` or steps.

    Raises:
        K8sCourseError: If a name is unknown.
    """
    steps = [step for name in names for step in PARTS.get(name, (name,))]
    for step in steps:
        if not any(step in part for part in PARTS.values()):
            raise K8sCourseError(f"There is no part or step named {step}. The parts are {', '.join(PARTS)}.")

    def sampled(minutes: int) -> tuple[str, ...]:
        budget = f"--sample-minutes={minutes if is_sample else 'inf'}"
        return (*PYTEST, "-m", "long", "-p", "tools.checks.sampling", f"--sample-seed={seed}", budget)

    def in_script(step: str) -> Check:
        variables = (f"RUN={_PYTHON}", f"SEED={seed}", f"ALL={'' if is_sample else 1}")
        return Check(step, ("env", *variables, "bash", "tools/checks/release.sh", step))

    side_by_side = {
        "browser": [Check("browser", ("env", "K8SCOURSE_CHAPTERS=all", *sampled(22), BROWSER), has_browser=True)],
        "long-tests": _shards("long-tests", (*_NICE, *sampled(9), f"--ignore={BROWSER}"), 4),
        "notebooks": [in_script("notebooks")],
    }
    shared = [check for step in steps for check in side_by_side.get(step, ())]
    # The other steps use all cores, install packages or measure time.
    return [shared, *([in_script(step)] for step in steps if step not in side_by_side)]


def fast_tests(pytest: Sequence[str]) -> list[Check]:
    """Return the fast tier, run by the command *pytest*."""
    return _by_area("fast", (*_NICE, *pytest), LARGE_AREAS)


def _by_area(tier: str, pytest: Sequence[str], areas: Sequence[str]) -> list[Check]:
    """Split the tests by folder. With `-n auto`, every worker would collect all of them."""
    ignored = [f"--ignore=tests/{area}" for area in (*areas, "browser")]
    others = Check(f"{tier}-other-areas", (*pytest, *ignored))
    return [others, *(Check(f"{tier}-{area}", (*pytest, f"tests/{area}")) for area in areas)]


def _shards(name: str, pytest: Sequence[str], count: int, *, has_browser: bool = False) -> list[Check]:
    return [
        Check(f"{name}-{number}", (*pytest, "-p", "tools.checks.shards", f"--shard={number}/{count}"), has_browser)
        for number in range(1, count + 1)
    ]


def _lint() -> Check:
    return Check("lint", (*_MAKE, "lint"))


def _js_tests(folder: Path) -> Check:
    log = ("--test-reporter=spec", "--test-reporter-destination=stdout")
    report = ("--test-reporter=junit", f"--test-reporter-destination={folder / 'js-tests.xml'}")
    return Check("js-tests", (_PYTHON, "-m", "tools.checks.js_tests", *log, *report))
