"""Finds the edits of a workload that do harm although the simulation shows none."""

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.what_if.impact import Risk
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.what_if.timeline import BUDGETS, Timeline
from k8scourse.analysis.workloads import object_of, template_of
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.simulation.journal import Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def risky_settings(before: Side, after: Side, timeline: Timeline) -> Iterator[Risk]:
    """Yield the risks."""
    for subject, pods in after.pods.items() if timeline.edited else ():
        old, new = object_of(before.cluster, subject), object_of(after.cluster, subject)
        if old and new and old["spec"] is not new["spec"] and old["spec"] != new["spec"]:
            yield from _risky_probes(before.cluster, after.cluster, subject)
            if new["spec"].get("suspend") and not old["spec"].get("suspend"):
                yield Risk(subject, "later", "It is suspended, so it no longer runs.")
            if _stops_all_pods(new) and not _stops_all_pods(old):
                yield Risk(subject, "later", "With its new strategy, each rollout stops all its Pods at once.")
        if not pods or is_terminal(pod := pods[-1]):
            continue
        if subject[1] in timeline.edited.get(BUDGETS, ()) and budgets_of(before, pod) and not budgets_of(after, pod):
            yield Risk(subject, "later", "No PodDisruptionBudget protects it now, so a drain may stop all its Pods.")


def budgets_of(side: Side, pod: Object) -> list[Object]:
    """Return the PodDisruptionBudgets that select a Pod."""
    budgets = side.cluster.view.informers.list(BUDGETS, subject_of(pod)[1])
    return [one for one in budgets if selector_from(one["spec"].get("selector")).matches(pod["metadata"].get("labels"))]


def _stops_all_pods(workload: Object) -> bool:
    strategy = workload["spec"].get("strategy") or {}
    limit = (strategy.get("rollingUpdate") or {}).get("maxUnavailable")
    is_unlimited = limit == "100%" or (isinstance(limit, int) and limit >= max(workload["spec"].get("replicas", 1), 1))
    return strategy.get("type") == "Recreate" or is_unlimited


def _risky_probes(before: BaseCluster, after: BaseCluster, subject: Subject) -> Iterator[Risk]:
    old, new = ((template_of(cluster, subject) or {})["spec"]["containers"] for cluster in (before, after))
    known = _probed_ports(old) | declared_ports(new) | configured_ports(new)
    for container in new:
        if after.view.servers.ports(container) is None and (ports := _probed_ports([container]) - known):
            text = f"A probe uses port {min(ports)}, which no other setting of the container {container['name']} has."
            yield Risk(subject, "probe", f"{text} If nothing listens there, its new Pods never work.")


def _probed_ports(containers: Sequence[Object]) -> set[int]:
    ports = set()
    for container in containers:
        for probe in ("readinessProbe", "livenessProbe", "startupProbe"):
            ports |= {get_path(container, (probe, action, "port")) for action in ("httpGet", "tcpSocket", "grpc")}
    return {port for port in ports if isinstance(port, int)}


def declared_ports(containers: Sequence[Object]) -> set[int]:
    """Return the numbers under `ports`."""
    return {port["containerPort"] for container in containers for port in container.get("ports") or ()}


def configured_ports(containers: Sequence[Object]) -> set[int]:
    """Return the ports on which variables and arguments, such as `PORT=8080`, seem to tell a program to listen."""
    words = []
    for container in containers:
        words += [f"{variable['name']}={variable.get('value')}" for variable in container.get("env") or ()]
        words += [*(container.get("command") or ()), *(container.get("args") or ())]
    setting = r"(?i)(?:port|listen|bind|addr|address)[= ](?:0\.0\.0\.0)?:?(\d{2,5})\b"
    return set(map(int, re.findall(setting, " ".join(words))))
