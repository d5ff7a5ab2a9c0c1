"""Tests of what a workload or a schedule really does, which goals and rules share."""

import re
from collections.abc import Iterator
from datetime import datetime
from itertools import pairwise, product
from urllib.parse import urljoin, urlsplit

from k8scourse.api import Cluster
from k8scourse.checking.objects import PROBES, pod_spec, pods_of
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.probe_actions import SUCCESS, Prober
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.cron import Schedule
from k8scourse.kube.machinery.duration import DAY, SECOND
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.time_zones import load_time_zone

_LINK = re.compile(r'\b(?:href|src|action)="([^"#]+)"')
_MAX_LINKS = 5
_STUCK_POD = "stuck-copy"
_DAYS = 367
_LASTING_PROBES = ("readinessProbe", "livenessProbe")
"""A container that is ready has passed its startup probe, which need not succeed again."""


def linked_urls(url: str, page: str) -> list[str]:
    """Return what a page links to on its own host, including the targets of its forms."""
    links = dict.fromkeys(urljoin(url, link) for link in _LINK.findall(page))
    return [link for link in links if link != url and urlsplit(link)[:2] == urlsplit(url)[:2]][:_MAX_LINKS]


def idle_servers(cluster: Cluster, workload: Object) -> Iterator[Object]:
    """Yield the containers whose image is a server, but whose command opens no port."""
    servers = cluster.view.servers
    for container in pod_spec(workload).get("containers", ()):
        unchanged = {key: value for key, value in container.items() if key not in ("command", "args")}
        if unchanged != container and servers.ports(unchanged) and servers.ports(container) == frozenset():
            yield container


def blind_probes(cluster: Cluster, workload: Object) -> Iterator[tuple[Object, str]]:
    """Yield each container with the name of a probe that succeeds although the container's program does nothing.

    A probe over the network needs the program to accept a connection, so only commands are tried.
    """
    for container in pod_spec(workload).get("containers", ()):
        for probe in PROBES:
            if (action := get_path(container, (probe, "exec"))) and _passes_when_stuck(
                cluster, workload, container, action
            ):
                yield container, probe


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


def _passes_when_stuck(cluster: Cluster, workload: Object, container: Object, action: Object) -> bool:
    stuck = {key: value for key, value in container.items() if key not in (*PROBES, "args", "resources", "ports")}
    stuck |= {"command": ["sleep", "infinity"], "readinessProbe": {"exec": action, "periodSeconds": 1}}
    spec = {key: value for key, value in pod_spec(workload).items() if key not in ("affinity", "ephemeralContainers")}
    metadata = {"name": _STUCK_POD, "namespace": workload["metadata"].get("namespace", "default")}
    fork = cluster.fork()
    try:
        fork.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {**spec, "containers": [stuck]}})
    except ApiError:
        return False  # Without a test, nothing is held against the probe.
    fork.run("30s")
    pod = fork.get("pods", _STUCK_POD, namespace=metadata["namespace"])
    return get_path(pod, "status.containerStatuses[0].ready") is True


def pauses(schedule: Schedule, start: int, time_zone: str | None) -> tuple[int, int] | None:
    """Return the shortest and the longest time between two runs in a year, or None if there are no two runs.

    All times are in nanoseconds. A schedule has the same times on each day on which it runs, so only the first day is
    followed run by run. On the others, it is enough to look for a pause at midnight.
    """
    runs: list[int] = []
    while (run := schedule.next(runs[-1] if runs else start, time_zone)) is not None:
        runs.append(run)
        if run > runs[0] + DAY:
            break
    if len(runs) < 2:
        return None
    gaps = [later - earlier for earlier, later in pairwise(runs)]
    zone = load_time_zone(time_zone or "UTC")
    first_day = datetime.fromtimestamp(runs[0] // SECOND, zone).date()
    last = max(run for run in runs if datetime.fromtimestamp(run // SECOND, zone).date() == first_day)
    longest = max(gaps)
    for moment in range(last, last + _DAYS * DAY, DAY):
        longest = max(longest, (schedule.next(moment, time_zone) or moment) - moment)
    return min(gaps), longest
