"""Speed and memory of the simulator: python -m benchmarks.simulator [first_command] [clusters]"""

from __future__ import annotations

import copy
import resource
import sys
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, alternately, best_of, report_parts, side_by_side, time_program
from k8scourse.api import Cluster
from k8scourse.kube.machinery.objects import Object

CONTAINER = {"name": "web", "image": "nginx:1.27", "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}}}
MEMORY_LIMIT = 600
STARTUP = "from k8scourse import Cluster; Cluster().kubectl('create deployment web --image=nginx:1.27')"


def first_command() -> list[Measurement]:
    """Measure the time until the first command in a new process has run."""
    startup, bare = alternately(20, lambda: time_program(STARTUP), lambda: time_program("pass"))
    command = [sys.executable, "-c", f"{STARTUP}; import time; print(time.process_time())"]
    with baseline_checkout() as baseline:
        now, before = zip(*(side_by_side(command, [ROOT, baseline]) for _ in range(20)), strict=True)
    return [
        Measurement("the first command", median(now), 1.05, BASELINE, median(before)),
        Measurement("the first command", startup, None, "a bare Python", bare, limit=40),
    ]


def deployment(replicas: int) -> Object:
    """A Deployment of *replicas* plain pods."""
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [CONTAINER]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": "web"}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def roll_out(replicas: int, nodes: int, times: int) -> float:
    """Seconds from the Deployment to all of its pods Running."""

    def prepare() -> Cluster:
        return Cluster(nodes=[{"name": f"n{number}", "allocatable": {"pods": 250}} for number in range(1, nodes + 1)])

    clusters = [prepare() for _ in range(times)]

    def once() -> None:
        cluster = clusters.pop()
        cluster.create(deployment(replicas))
        running = sum(pod["status"]["phase"] == "Running" for pod in cluster.internals.informers.list("pods"))
        if running != replicas:
            raise SystemExit(f"only {running} of {replicas} pods run")

    return best_of(times, once)


def copy_pods(count: int) -> float:
    """Seconds to deep-copy *count* pods: the reference for work on as many objects."""
    cluster = Cluster(nodes=1)
    cluster.create(deployment(1))
    pod = cluster.list("pods")[0]
    return best_of(3, lambda: [copy.deepcopy(pod) for _ in range(count)])


def large_clusters() -> list[Measurement]:
    """Measure creating, forking and filling clusters."""
    pods = copy_pods(1000)
    warm = best_of(20, lambda: Cluster(nodes=3))
    thousand = roll_out(1000, 100, 3)
    idle_cluster = Cluster(nodes=3)
    short = best_of(3, lambda: idle_cluster.run("1s"))
    idle = best_of(3, lambda: idle_cluster.run("7d"))
    forked = Cluster(nodes=10)
    forked.create(deployment(50))
    fork = best_of(5, forked.fork)
    ten_thousand = roll_out(10_000, 1000, 1)
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
    return [
        Measurement("Cluster(nodes=3), warm", warm, None, "deep copy of 1,000 pods", pods, limit=0.12),
        Measurement(
            "fork of a cluster with 50 pods on 10 nodes", fork, None, "deep copy of 1,000 pods", pods, limit=0.03
        ),
        Measurement(
            "1,000 pods on 100 nodes, created to Running", thousand, None, "deep copy of 1,000 pods", pods, limit=45
        ),
        Measurement("10,000 pods on 1,000 nodes", ten_thousand, None, "1,000 pods", thousand, limit=16),
        Measurement('idle run("7d")', idle, None, 'run("1s")', short, limit=5),
        Measurement(
            "memory with 10,000 pods and their history", memory, None, "the limit", MEMORY_LIMIT, limit=1, unit="MB"
        ),
    ]


if __name__ == "__main__":
    sys.exit(report_parts(first_command=first_command, clusters=large_clusters))
