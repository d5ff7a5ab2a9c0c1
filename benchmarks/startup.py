"""The time until the first command in a new process has run: python -m benchmarks.startup"""

from __future__ import annotations

import sys

from benchmarks.measure import Measurement, alternately, report, time_program

STARTUP = "from k8scourse import Cluster; Cluster().kubectl('create deployment web --image=nginx:1.27')"


def main() -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    startup, bare = alternately(20, lambda: time_program(STARTUP), lambda: time_program("pass"))
    results = [Measurement("new process, cluster and first command", startup, None, "a bare Python", bare, limit=40)]
    return report(results)


if __name__ == "__main__":
    sys.exit(main())
