"""Run checks side by side, show their progress, and end with one summary.

    python -m tools.checks.run check       what `make check` runs
    python -m tools.checks.run test        what `make test` runs
    python -m tools.checks.run ci          what `.ci/run` adds to that
    python -m tools.checks.run coverage    the fast tests, and which branches of each package they take

The output of each check is kept in build/checks, and is printed if the check fails.
"""

import argparse
import math
import os
import re
import shutil
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.text import pluralize
from tools import ROOT
from tools.checks import branch_coverage
from tools.checks.affected import affected_tests, can_change_grades
from tools.checks.changes import Changes

PROGRESS_SECONDS = 15
BROWSER = "tests/browser"
JOURNEY = f"{BROWSER}/test_journey.py::test_a_learner_solves_tasks_loses_the_kernel_and_continues_on_a_new_server"
VALIDATION = "tests/content/test_exercises.py::test_the_task_passes_the_quick_validation"
LARGE_AREAS = ("kube", "checking", "course", "grading", "conformance")
"""The folders of tests whose fast tier has a process of its own. All other folders share one."""
MINUTES = {"test": (1, 9), "ci": (15, 20)}
"""The minutes that further cores do not shorten, and the CPU minutes that they share."""

_PERCENTAGE = re.compile(r"\[ *(\d+%)\]$", re.M)
_MAKE = ("make", "--no-print-directory", "--old-file=dev")  # The environment is already installed.
_PYTHON = sys.executable
_PYTEST = (_PYTHON, "-m", "pytest", "-q")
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


@dataclass(frozen=True)
class Result:
    """The outcome of a check. A command that writes no JUnit report counts as one test."""

    name: str
    counts: Counter[str]
    seconds: float
    output: str

    def __str__(self) -> str:
        verdict = "ok" if self.counts["passed"] else "skip"
        if self.counts["failed"]:
            verdict = "FAIL"
        skipped = f", {self.counts['skipped']} skipped" if self.counts["skipped"] else ""
        return f"{verdict:<5}{self.name:<20}{self.seconds:4.0f} s  {_totals(self.counts)}{skipped}"


def batches_of_check(folder: Path, changes: Changes) -> list[list[Check]]:
    """Return the checks of `make check`, and say what they test."""
    files = [path.relative_to(ROOT) for path in changes.files]
    tests = affected_tests(files)
    print(f"Changed files: {len(files)}. Tests to run: {' '.join(tests)}")
    checks = [Check("affected-tests", (*_PYTEST, "--exitfirst", *tests))]
    if can_change_grades(files):
        checks.append(Check("solutions", (*_PYTEST, *_NBVAL, "--exitfirst", "exercises")))
    if any(file.suffix == ".js" for file in files):
        checks.append(_js_tests(folder))
    return [[_lint()], checks]


def batches_of_test(folder: Path) -> list[list[Check]]:
    """Return the checks of `make test`."""
    journey = Check("browser-journey", (*_PYTEST, JOURNEY))
    nbval = Check("nbval", (*_NICE, *_PYTEST, *_NBVAL, "-n", "auto", "--dist", "loadscope", "notebooks", "exercises"))
    return [[_lint()], [journey, nbval, *_fast_tests(_PYTEST), _js_tests(folder)]]


def batches_of_ci() -> list[list[Check]]:
    """Return the checks that `.ci/run` adds to `make test`: types, and all other tests that are not marked `long`."""
    browser = Check("browser-tests", (*_PYTEST, "-vv", BROWSER, "-m", "not long", f"--deselect={JOURNEY}"))
    # It gets only the time that the browser leaves, so it has the browser tests' timeout.
    validation = Check("task-validation", (*_NICE, *_PYTEST, "--timeout=900", VALIDATION))
    slow = ("-m", "slow and not (fast or long)", f"--ignore={BROWSER}", f"--deselect={VALIDATION}")
    return [
        [browser, validation, Check("types", (*_NICE, *_MAKE, "types"))],
        # Beside the browser, these would get only part of a core, and their timeout would measure that.
        [Check("slow-tests", (*_NICE, *_PYTEST, "-n", "auto", "--dist", "worksteal", *slow))],
    ]


def _lint() -> Check:
    return Check("lint", (*_MAKE, "lint"))


def _js_tests(folder: Path) -> Check:
    log = ("--test-reporter=spec", "--test-reporter-destination=stdout")
    report = ("--test-reporter=junit", f"--test-reporter-destination={folder / 'js-tests.xml'}")
    return Check("js-tests", (_PYTHON, "-m", "tools.checks.js_tests", *log, *report))


def _fast_tests(pytest: Sequence[str]) -> list[Check]:
    """Return the fast tier, split by folder. With `-n auto`, every worker would collect all tests."""
    areas = [Check(f"fast-{area}", (*_NICE, *pytest, f"tests/{area}")) for area in LARGE_AREAS]
    ignored = [f"--ignore=tests/{area}" for area in (*LARGE_AREAS, "browser")]
    return [Check("fast-other-areas", (*_NICE, *pytest, *ignored)), *areas]


def run_batches(
    batches: Sequence[Sequence[Check]], folder: Path, at_once: int | None = None, *, fail_fast: bool = False
) -> int:
    """Run the batches in order, with their logs in *folder*. Return the exit code.

    The checks of a batch run side by side. With *at_once*, only so many do, and the others follow in order.
    With *fail_fast*, a batch in which a check has failed is the last.
    """
    results: list[Result] = []
    for checks in batches:
        results += _run_side_by_side(checks, folder, at_once or len(checks))
        if fail_fast and any(result.counts["failed"] for result in results):
            break
    total: Counter[str] = Counter()
    print(f"\nSummary (the logs are in {folder})")
    for result in results:
        print(result)
        total += result.counts
    print(_totals(total))
    return 1 if total["failed"] else 0


def _run_side_by_side(checks: Sequence[Check], folder: Path, at_once: int) -> list[Result]:
    pool = ThreadPoolExecutor(at_once)
    try:
        running = {pool.submit(_run, check, folder): check for check in checks}
        futures = list(running)
        while running:
            started = list(running.values())[:at_once]
            print("Running", ", ".join(_progress(check, folder) for check in started), flush=True)
            finished, _ = wait(running, PROGRESS_SECONDS, FIRST_COMPLETED)
            for future in finished:
                del running[future]
                result = future.result()
                if result.counts["failed"]:
                    print(f"\n{result.name} failed:\n{result.output}", flush=True)
    finally:
        pool.shutdown(cancel_futures=True)  # After Ctrl-C, the waiting checks must not start.
    return [future.result() for future in futures]


def _run(check: Check, folder: Path) -> Result:
    report = folder / f"{check.name}.xml"
    command = list(check.command)
    if "pytest" in command:
        command.append(f"--junitxml={report}")
    started = time.monotonic()
    with (folder / f"{check.name}.log").open("wb") as log:
        process = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=False)
    counts = _count_tests(report) if report.is_file() else Counter()
    if process.returncode != 0:
        # pytest can fail without a failed test, for example if it crashes or selects nothing.
        counts["failed"] = max(counts["failed"], 1)
    elif not report.is_file():
        counts["passed"] = 1
    return Result(check.name, counts, time.monotonic() - started, _output(check, folder))


def _count_tests(report: Path) -> Counter[str]:
    counts: Counter[str] = Counter()
    for case in ElementTree.parse(report).iter("testcase"):
        tags = {child.tag for child in case}
        if tags & {"failure", "error"}:
            counts["failed"] += 1
        elif "skipped" in tags:
            counts["skipped"] += 1
        else:
            counts["passed"] += 1
    return counts


def _output(check: Check, folder: Path) -> str:
    log = folder / f"{check.name}.log"
    return log.read_text("utf-8", "replace") if log.is_file() else ""


def _progress(check: Check, folder: Path) -> str:
    percentages = _PERCENTAGE.findall(_output(check, folder))
    return f"{check.name} {percentages[-1]}" if percentages else check.name


def _totals(counts: Counter[str]) -> str:
    return f"{counts['passed']} passed, {counts['failed']} failed"


def estimate(tier: str, cores: int) -> str:
    """Say how long a tier takes on a computer with so many *cores*."""
    fixed, shared = MINUTES[tier]
    return f"This takes about {fixed + math.ceil(shared / cores)} minutes on {pluralize(cores, 'core')}."


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tier", choices=("check", "test", "ci", "coverage"))
    parser.add_argument("--since", metavar="COMMIT", help="for `check`, compare with this instead of the main branch")
    options = parser.parse_args()
    folder = ROOT / "build" / "checks" / options.tier
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    try:
        if options.tier == "check":
            return run_batches(batches_of_check(folder, Changes(ROOT, options.since)), folder, fail_fast=True)
        cores = os.cpu_count() or 1
        if options.tier == "coverage":
            exit_code = run_batches([_fast_tests(branch_coverage.pytest_command(folder))], folder, at_once=cores)
            print(branch_coverage.report(folder))
            return exit_code
        print(estimate(options.tier, cores), flush=True)
        if options.tier == "test":
            return run_batches(batches_of_test(folder), folder, at_once=cores + 1)
        # The browser leaves idle time for one other check.
        return run_batches(batches_of_ci(), folder, at_once=2)
    except K8sCourseError as error:
        print(error)
        return 1
    except KeyboardInterrupt:
        print(f"\nInterrupted. The logs are in {folder}.")
        return 130


if __name__ == "__main__":
    sys.exit(main())
