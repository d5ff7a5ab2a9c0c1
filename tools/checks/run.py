"""Run checks side by side, show their progress, and end with one summary.

    python -m tools.checks.run check       what `make check` runs
    python -m tools.checks.run test        what `make test` runs
    python -m tools.checks.run ci          what `.ci/run` adds to that
    python -m tools.checks.run release     what `make release-check` runs
    python -m tools.checks.run nightly     what `make nightly` runs
    python -m tools.checks.run coverage    the fast tests, and which branches of each package they take

The output of each check is kept in build/checks, and is printed if the check fails. A check that has passed is not
repeated until a file changes, so the same command continues an interrupted run. Delete that folder to repeat them all.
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
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.text import pluralize
from tools import ROOT
from tools.checks import branch_coverage, tiers
from tools.checks.changes import Changes
from tools.checks.passed import Pass, PassedChecks
from tools.checks.tiers import Check

PROGRESS_SECONDS = 15
DEFAULT_PARTS = {"release": ["long"], "nightly": ["fuzz", "platforms", "measurements"]}

_PERCENTAGE = re.compile(r"\[ *(\d+%)\]$", re.M)


@dataclass(frozen=True)
class Result:
    """The outcome of a check. A command that writes no JUnit report counts as one test."""

    name: str
    counts: Counter[str]
    seconds: float
    is_earlier: bool = False
    """Whether it comes from an earlier run with the same files."""

    def __str__(self) -> str:
        verdict = "ok" if self.counts["passed"] else "skip"
        if self.counts["failed"]:
            verdict = "FAIL"
        skipped = f", {self.counts['skipped']} skipped" if self.counts["skipped"] else ""
        earlier = " (in an earlier run)" if self.is_earlier else ""
        return f"{verdict:<5}{self.name:<20}{self.seconds:4.0f} s  {_totals(self.counts)}{skipped}{earlier}"


def run_batches(
    batches: Sequence[Sequence[Check]], folder: Path, at_once: int = 2, passed: PassedChecks | None = None
) -> int:
    """Run the batches in order, with their logs in *folder*. Return the exit code.

    Up to *at_once* checks of a batch run side by side, and the others follow in order.
    With *passed*, each pass is recorded there, and a check that it already has does not run.
    """
    started = time.monotonic()
    results = [result for checks in batches for result in _run_side_by_side(checks, folder, at_once, passed)]
    total: Counter[str] = Counter()
    print(f"\nSummary after {time.monotonic() - started:.0f} s (the logs are in {folder})")
    for result in results:
        print(result)
        total += result.counts
    print(_totals(total))
    return 1 if total["failed"] else 0


def _run_side_by_side(checks: Sequence[Check], folder: Path, at_once: int, passed: PassedChecks | None) -> list[Result]:
    results: dict[str, Result] = {}
    for check in checks:
        if earlier := passed and passed.find(check.name, check.command):
            results[check.name] = Result(check.name, earlier.counts, earlier.seconds, is_earlier=True)
    waiting = [check for check in checks if check.name not in results]
    running: dict[Future[Result], Check] = {}
    with ThreadPoolExecutor(at_once) as pool:
        while waiting or running:
            while check := _next_check(waiting, list(running.values()), at_once):
                waiting.remove(check)
                running[pool.submit(_run, check, folder)] = check
            print("Running", ", ".join(_progress(check, folder) for check in running.values()), flush=True)
            finished, _ = wait(running, PROGRESS_SECONDS, FIRST_COMPLETED)
            for future in finished:
                check = running.pop(future)
                result = results[check.name] = future.result()
                if result.counts["failed"]:
                    print(f"\n{check.name} failed:\n{_output(check, folder)}", flush=True)
                elif passed and result.counts["passed"]:  # What was skipped for lack of a program may run next time.
                    passed.add(check.name, check.command, Pass(result.counts, result.seconds))
    return [results[check.name] for check in checks]


def _next_check(waiting: Sequence[Check], running: Sequence[Check], at_once: int) -> Check | None:
    """Return the first check for which there is room. Browsers get at most every second place."""
    if len(running) >= at_once:
        return None
    has_room_for_a_browser = sum(check.has_browser for check in running) < max(1, at_once // 2)
    return next((check for check in waiting if has_room_for_a_browser or not check.has_browser), None)


def _run(check: Check, folder: Path) -> Result:
    report = folder / f"{check.name}.xml"
    report.unlink(missing_ok=True)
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
    return Result(check.name, counts, time.monotonic() - started)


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


def outlook(checks: Sequence[Check], passed: PassedChecks, at_once: int) -> str:
    """Say how many checks remain and, if all have been timed before, how long they will take."""
    remaining = [check for check in checks if not passed.find(check.name, check.command)]
    text = f"{len(remaining)} of {pluralize(len(checks), 'check')} to run"
    times = [seconds for check in remaining if (seconds := passed.last_seconds(check.name)) is not None]
    if not remaining or len(times) < len(remaining):
        return f"{text}."
    return f"{text}, in about {pluralize(math.ceil(max(*times, sum(times) / at_once) / 60), 'minute')}."


def _batches(options: argparse.Namespace, folder: Path, passed: PassedChecks) -> tiers.Batches:
    match options.tier:
        case "check":
            return tiers.batches_of_check(folder, Changes(ROOT, options.since))
        case "test":
            return tiers.batches_of_test(folder)
        case "ci":
            return tiers.batches_of_ci()
    # The same files draw the same sample, so that an interrupted run can continue.
    seed = int((passed.tree or "0")[:4], 16) if options.seed is None else options.seed
    print(f"The seed is {seed}.")
    os.environ["CI"] = "true"  # A missing browser is then a failure, not a skip.
    return tiers.batches_beyond_ci(options.only or DEFAULT_PARTS[options.tier], seed, is_sample=not options.all)


def _coverage(folder: Path, cores: int) -> int:
    shutil.rmtree(folder)  # The report would add up the measurements of all runs.
    folder.mkdir()
    exit_code = run_batches([tiers.fast_tests(branch_coverage.pytest_command(folder))], folder, cores)
    print(branch_coverage.report(folder))
    return exit_code


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tier", choices=("check", "test", "ci", *DEFAULT_PARTS, "coverage"))
    parser.add_argument("only", nargs="*", help="for `release` and `nightly`, the parts or steps to run")
    parser.add_argument("--since", metavar="COMMIT", help="for `check`, compare with this instead of the main branch")
    parser.add_argument("--seed", type=int, help="draws the samples of `release` and `nightly`")
    parser.add_argument("--all", action="store_true", help="run everything instead of a sample")
    options = parser.parse_args()
    folder = ROOT / "build" / "checks" / options.tier
    folder.mkdir(parents=True, exist_ok=True)
    cores = os.process_cpu_count() or 1
    try:
        if options.tier == "coverage":
            return _coverage(folder, cores)
        passed = PassedChecks(folder, ROOT)
        batches = _batches(options, folder, passed)
        # The kernels of `make test` often wait. A browser always leaves time for one other check.
        at_once = cores + 1 if options.tier in ("check", "test") else max(cores, 2)
        print(outlook([check for checks in batches for check in checks], passed, at_once), flush=True)
        return run_batches(batches, folder, at_once, passed)
    except K8sCourseError as error:
        print(error)
        return 1
    except KeyboardInterrupt:
        print(f"\nInterrupted. Run the same command to continue. The logs are in {folder}.")
        return 130


if __name__ == "__main__":
    sys.exit(main())
