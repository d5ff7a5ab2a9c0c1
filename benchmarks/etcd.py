"""Raft and etcd benchmarks. Run: make bench (or python -m benchmarks.etcd)."""

from __future__ import annotations

import sys

from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster
from k8scourse.kube.etcd.raft.group import Group, Member
from k8scourse.kube.etcd.raft.types import Message

WRITES = 2_000
DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: many}
spec:
  replicas: 1000
  selector: {matchLabels: {app: many}}
  template: {metadata: {labels: {app: many}}, spec: {containers: [{name: main, image: nginx}]}}
"""


class CountingGroup(Group):
    """A group that counts the messages that arrive."""

    arrived = 0

    def _receive(self, message: Message) -> Member | None:
        self.arrived += 1
        return super()._receive(message)


def time_message() -> float:
    """Return the CPU seconds per message when three members replicate sequential writes."""
    group = CountingGroup((1, 2, 3), options={"pre_vote": True, "check_quorum": True})
    group.campaign(1)
    group.settle()
    group.arrived = 0

    def write() -> None:
        for number in range(WRITES):
            group.propose(1, number)
            group.settle()

    seconds = best_of(1, write)
    if len(group.members[3].values) != WRITES:
        raise SystemExit("not everything was applied")
    return seconds / group.arrived


def time_pod_startup(members: int) -> float:
    """Return the CPU seconds to start 1,000 pods on 100 nodes with *members* etcd members."""
    cluster = Cluster(nodes=100, etcd=members)
    seconds = best_of(1, lambda: cluster.apply(DEPLOYMENT))
    if sum(pod["status"]["phase"] == "Running" for pod in cluster.list("pods")) != 1000:
        raise SystemExit("not all pods are running")
    return seconds


def main() -> int:
    """Measure and print; exit code 1 when a goal is missed."""
    loop = best_of(3, lambda: [number * number for number in range(1_000_000)])
    single, three = time_pod_startup(1), time_pod_startup(3)
    return report(
        [
            Measurement("one message between members", time_message(), None, "a million squares", loop, limit=0.0006),
            Measurement("1,000 pods Running, one member", single, None, "a million squares", loop, limit=80),
            Measurement("1,000 pods Running, three members", three, 3, "one member", single, limit=4),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
