"""Runs the probes of running Pods once, whatever their delays and thresholds are."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product

from k8scourse.api import Cluster
from k8scourse.course.checking.objects import pods_of
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.probe_actions import SUCCESS, Prober
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object

_LASTING_PROBES = ("readinessProbe", "livenessProbe")
"""A container that is ready has passed its startup probe, which need not succeed again."""


def failing_probes(cluster: Cluster, workload: Object) -> Iterator[tuple[Object, str]]:
    """Yield each running container of a stored workload with the name of a probe that does not succeed now."""
    tools = None
    for pod in pods_of(cluster, workload):
        for container, name in product(all_containers(pod), _LASTING_PROBES):
            if name not in container:
                continue
            tools = tools or cluster.fork().view.component(Kubelet).tools  # A command can write files.
            target = tools.processes.running(pod, container)
            if target and Prober(tools).run(*target, container[name]).verdict != SUCCESS:
                yield container, name
