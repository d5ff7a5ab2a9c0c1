"""Run one tier of checks side by side, show their progress, and end with one summary.

    python tools/run_checks.py fast    what `make test` runs
    python tools/run_checks.py slow    what `make test-slow` runs

The output of each check is kept in build/checks, and is printed if the check fails.
"""

from __future__ import annotations

import argparse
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

ROOT = Path(__file__).resolve().parent.parent
PROGRESS_SECONDS = 15

_PERCENTAGE = re.compile(r"\[ *(\d+%)\]$", re.M)
_MAKE = ("make", "--no-print-directory", "--old-file=dev")  # The environment is already installed.
_PYTHON = sys.executable
_PYTEST = (_PYTHON, "-m", "pytest", "-q")
# Browsers and kernels often wait. Work that never waits gets a lower priority, and fills their gaps.
_NICE = ("nice", "-n", "5")
_PYTHON_TESTS = (*_NICE, *_PYTEST, "-n", "auto", "--dist", "worksteal", "--ignore=tests/browser")
_HEAVY_TESTS = ("tests/course/test_exercises.py", "tests/cli", "tests/grading", "tests/packaging")
"""Where a slow test can need a core for a minute, or starts workers of its own."""
_NBVAL = (*_PYTEST, "-n", "auto", "--dist", "loadscope", "--nbval", "--nbval-current-env")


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


def fast_stages(folder: Path) -> list[list[Check]]:
    """Return the checks of `make test`. The first stage also provides the solutions and the browser's packages."""
    solutions = str(folder / "solutions")
    notebooks = ("-p", "tests.notebooks.forked_kernels", "notebooks", "--ignore=notebooks/files", solutions)
    log = ("--test-reporter=spec", "--test-reporter-destination=stdout")
    report = ("--test-reporter=junit", f"--test-reporter-destination={folder / 'js-tests.xml'}")
    return [
        [
            Check("lint", (*_MAKE, "lint")),
            Check("solution-notebooks", (_PYTHON, "tools/exercise_notebooks.py", solutions, "--solutions")),
        ],
        [
            Check("fast-tests", (*_PYTHON_TESTS, "-m", "not slow and not long")),
            Check("js-tests", (_PYTHON, "tools/run_js_tests.py", *log, *report)),
            Check("nbval", (*_NBVAL, *notebooks)),
            Check("browser-journey", (*_PYTEST, "tests/browser", "-m", "journey")),
        ],
    ]


def slow_stages() -> list[list[Check]]:
    """Return the checks of `make test-slow`: all that are neither in `make test` nor marked `long`."""
    slow = ("-m", "slow and not long")
    others = [f"--ignore={path}" for path in ("tests/browser", *_HEAVY_TESTS)]
    return [
        [
            Check("browser-tests", (*_PYTEST, "-vv", "tests/browser", "-m", "not journey and not long")),
            Check("types", (*_NICE, *_MAKE, "types")),
            Check("slow-tests", (*_NICE, *_PYTEST, *slow, *others)),
        ],
        # Beside the browser, these would get only part of a core, and their timeout would measure that.
        [Check("heavy-tests", (*_PYTHON_TESTS, *slow, *_HEAVY_TESTS))],
    ]


def run_stages(stages: Sequence[Sequence[Check]], folder: Path, at_once: int | None = None) -> int:
    """Run all stages in order, even after a failure, with their logs in *folder*. Return the exit code.

    The checks of a stage run side by side. With *at_once*, only so many do, and the others follow in order.
    """
    results: list[Result] = []
    for checks in stages:
        results += _run_side_by_side(checks, folder, at_once or len(checks))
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
    elif not counts:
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


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tier", choices=("fast", "slow"))
    tier = parser.parse_args().tier
    folder = ROOT / "build" / "checks" / tier
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    try:
        if tier == "fast":
            return run_stages(fast_stages(folder), folder)
        # The browser leaves idle time for one other process.
        return run_stages(slow_stages(), folder, at_once=2)
    except KeyboardInterrupt:
        print(f"\nInterrupted. The logs are in {folder}.")
        return 130


if __name__ == "__main__":
    sys.exit(main())
