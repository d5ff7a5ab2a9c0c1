"""The overhead of running kubectl through the shell."""

from __future__ import annotations

import sys

from benchmarks.measure import Measurement, alternately, best_of, report
from k8scourse import Cluster


def compare(cluster: Cluster, command: str) -> Measurement:
    """Time one command with and without the shell."""
    shell, direct = alternately(
        200, lambda: best_of(1, lambda: cluster.shell(command)), lambda: best_of(1, lambda: cluster.kubectl(command))
    )
    return Measurement(command, shell, 1.3, "cluster.kubectl", direct, limit=1.8)


def run_benchmarks() -> list[Measurement]:
    """Run the shell benchmarks."""
    cluster = Cluster.from_config({})
    cluster.shell(
        "k create deployment web --image=nginx --replicas=3 --dry-run=client -o yaml | tee web.yaml | k apply -f -"
    )
    commands = ("get pods", "get deployment web -o yaml", "describe pods", "apply -f web.yaml")
    return [compare(cluster, f"kubectl {command}") for command in commands]


if __name__ == "__main__":
    sys.exit(report(run_benchmarks()))
