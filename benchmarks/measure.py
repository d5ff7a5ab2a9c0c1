"""Benchmark timing and reporting against limits and references from the same run."""

import os
import resource
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from benchmarks.baseline import ROOT


@dataclass(frozen=True)
class Measurement:
    """A duration or a size, with its reference from the same run."""

    name: str
    value: float
    reference: str
    reference_value: float
    limit: float | None = None
    """The ratio above which the benchmark fails. It leaves room for noise above the present result."""
    unit: str = "s"

    @property
    def ratio(self) -> float:
        """The value as a multiple of the reference."""
        return self.value / self.reference_value if self.reference_value else float("inf")

    @property
    def status(self) -> str:
        """FAIL above the limit, ok within it, or "" if there is none."""
        if self.limit is None:
            return ""
        return "FAIL" if self.ratio > self.limit else "ok"

    def line(self) -> str:
        """Format the measurement as a report line."""
        limit = f", limit {self.limit:g}" if self.limit else ""
        return (
            f"{self.status:<4} {self.name:<52} {self._format(self.value):>9} "
            f"{self.ratio:8.3g} x {self.reference} ({self._format(self.reference_value)}){limit}"
        )

    def _format(self, value: float) -> str:
        return format_duration(value) if self.unit == "s" else f"{value:.0f} {self.unit}"


def format_duration(seconds: float) -> str:
    """Format a duration in milliseconds or seconds."""
    return f"{seconds * 1000:.2f} ms" if seconds < 1 else f"{seconds:.2f} s"


def best_of(times: int, work: Callable[[], object]) -> float:
    """Return the minimum CPU seconds over *times* runs of *work*."""
    found: list[float] = []
    for _ in range(times):
        start = time.process_time()
        work()
        found.append(time.process_time() - start)
    return min(found)


def child_cpu_seconds() -> float:
    """Return the CPU seconds of all child processes that have ended."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def cpu_of_command(words: Sequence[str], folder: Path = ROOT, checkout: Path = ROOT, **variables: str) -> float:
    """Return the CPU seconds of a command and its workers, which run in *folder* with the package of *checkout*."""
    environment = {**os.environ, "PYTHONPATH": str(checkout), **variables}
    before = child_cpu_seconds()
    done = subprocess.run(words, cwd=folder, env=environment, capture_output=True, text=True)
    if done.returncode:
        raise SystemExit(f"{' '.join(words)} failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
    return child_cpu_seconds() - before


def command(folder: Path, line: str, checkout: Path = ROOT) -> float:
    """Run a `k8scourse` command, and return its CPU seconds."""
    return cpu_of_command([sys.executable, "-m", "k8scourse", *line.split()], folder, checkout)


def report(figures: list[Measurement]) -> int:
    """Print the measurements and return 1 if one exceeds its limit."""
    for figure in figures:
        print(figure.line())
    return int(any(figure.status == "FAIL" for figure in figures))


def report_parts(**parts: Callable[[], list[Measurement]]) -> int:
    """Measure the parts that the command line names, or all of them, and return 1 if one exceeds its limit."""
    return max(report(parts[name]()) for name in sys.argv[1:] or parts)
