"""Measures which branches of each package the tests take. It shows where tests are missing, and has no threshold.

Code that runs in another process, such as a kernel or one of the grader's workers, is not measured.
"""

import json
import sys
from collections import Counter
from pathlib import Path

from coverage import Coverage

from tools import ROOT


def pytest_command(folder: Path) -> tuple[str, ...]:
    """Return a command that runs pytest and records in *folder*. It has no timeout, because tracing is slow."""
    options = ("--branch", "--parallel-mode", "--source=k8scourse", f"--data-file={folder / 'coverage'}")
    return (sys.executable, "-m", "coverage", "run", *options, "-m", "pytest", "-q", "--timeout=0")


def report(folder: Path) -> str:
    """Combine the recordings in *folder*, and return a table with a row for each package, down to the second level."""
    recordings = Coverage(data_file=str(folder / "coverage"))
    recordings.combine()
    recordings.save()
    details = folder / "coverage.json"
    recordings.json_report(outfile=str(details))
    taken: Counter[str] = Counter()
    total: Counter[str] = Counter()
    for name, file in json.loads(details.read_bytes())["files"].items():
        package = ".".join((ROOT / name).parent.relative_to(ROOT).parts[:3])
        taken[package] += file["summary"]["covered_branches"]
        total[package] += file["summary"]["num_branches"]
    lines = [f"\nBranches taken ({details} lists the others)"]
    for package, count in sorted(total.items()):
        if count:
            lines.append(f"{package:<40}{taken[package] / count:5.0%} of {count}")
    return "\n".join(lines)
