"""The reasons for the result of a scheduling cycle, made from the snapshot on which the cycle ran."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.cycle import ScheduleResult
from k8scourse.kube.scheduler.explanation import Finding, explain
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.scheduler.snapshot import Snapshot
from k8scourse.kube.storage.placement import volume_out_of_reach
from k8scourse.kube.storage.topology import affinity_terms
from k8scourse.simulation.journal import Reason

_MAX_OBSTACLES = 3
_MAX_NODES = 8
_MAX_PODS = 80
"""In a larger cluster, the scheduler's own summary takes the place of a reason for each node."""


def scheduled_reason(info: PodInfo, outcome: ScheduleResult, snapshot: Snapshot, revision: int) -> Reason:
    """Return why a pod goes to the node in *outcome*."""
    taints = snapshot.nodes[outcome.node or ""].taints
    tolerated = [taint_text(taint) for taint in taints if taint["effect"] != "PreferNoSchedule"]
    is_daemon = any(owner["kind"] == "DaemonSet" for owner in info.pod["metadata"].get("ownerReferences", ()))
    # A few unsuitable nodes do not explain the choice, and the pod of a DaemonSet is made for one node.
    is_narrow = outcome.feasible <= outcome.total / 2 and not is_daemon and _is_small(snapshot)
    has_passed_taints = outcome.feasible == outcome.total and not taints and _is_small(snapshot)
    return reason_for(
        info.pod,
        Code.SCHEDULED,
        *(_obstacles(info, snapshot, snapshot.nodes.keys() - {outcome.node}, limit=1) if is_narrow else ()),
        node=outcome.node,
        nodes=outcome.total,
        feasible=outcome.feasible,
        rejections=outcome.reasons,
        revision=revision,
        tolerated=() if is_daemon else tolerated,
        passes_over_taint=has_passed_taints and any(_is_reserved(node.taints) for node in snapshot.nodes.values()),
    )


def unschedulable_reason(info: PodInfo, outcome: ScheduleResult, snapshot: Snapshot, revision: int) -> Reason:
    """Return why a pod fits on no node. It waits for those of its claims that have no volume."""
    namespace = info.key[0]
    claims = {name: snapshot.storage.claim(namespace, name) for name in info.claims}
    missing = [name for name, claim in claims.items() if claim is None and name in info.volumes.named]
    awaits = [("PersistentVolumeClaim", namespace, name) for name in claims if name not in missing]
    causes = [reason_for(info.pod, Code.CLAIM_MISSING, claim=name) for name in missing]
    if any(messages.CLAIM_IN_USE in status.reasons for status in outcome.statuses.values()):
        pods = (pod for node in snapshot.nodes.values() for pod in node.pods.values() if pod.key[0] == namespace)
        users = [pod.key[1] for pod in pods if set(pod.claims) & set(claims)]
        causes.append(reason_for(info.pod, Code.CLAIM_TAKEN, pods=users))
    if _is_small(snapshot):
        # A problem with a claim ends the cycle before any node is looked at, and so would hide a second one.
        obstacles = _obstacles(info, snapshot, outcome.statuses or snapshot.nodes, limit=_MAX_OBSTACLES)
        causes += [obstacle for obstacle in obstacles if not (causes and obstacle.code == Code.NODE_FILTERED)]
    if not causes:
        causes = [reason_for(info.pod, Code.SCHEDULER_SUMMARY, error=outcome.message.partition(". ")[0])]
    for cause in causes:
        if cause.code == Code.NODE_TAINTED:
            awaits += [("Node", "", node) for node in cause.facts["nodes"]]
    facts: dict[str, Any] = {"message": outcome.message, "victims": [victim.key[1] for victim in outcome.victims]}
    if outcome.nominated or info.nominated_node:
        facts["revision"] = revision  # The cycle cannot be replayed once its nomination has changed.
    return reason_for(info.pod, Code.UNSCHEDULABLE, *causes, awaits=awaits, nominated=outcome.nominated, **facts)


def _is_small(snapshot: Snapshot) -> bool:
    nodes = snapshot.nodes.values()
    return len(nodes) <= _MAX_NODES and sum(len(node.pods) for node in nodes) <= _MAX_PODS


def _is_reserved(taints: Collection[Any]) -> bool:
    return any(taint["effect"] != "PreferNoSchedule" for taint in taints)


def _obstacles(info: PodInfo, snapshot: Snapshot, nodes: Collection[str], *, limit: int) -> list[Reason]:
    """Return a reason for each thing that rules out some of *nodes*, up to *limit* for each node."""
    grouped: list[tuple[tuple[Code, dict[str, Any]], list[str]]] = []
    findings = {node: found for node, found in explain(info, snapshot).items() if node in nodes and found}
    # That applications stay off the control plane is no news, as long as there are other nodes.
    workers = [node for node in findings if not _keeps_off_control_plane(findings[node])]
    for node in workers if len(snapshot.nodes) > len(findings) - len(workers) else findings:
        obstacles = []
        for finding in findings[node]:
            obstacles += _volume_elsewhere(finding, info, snapshot, node) or _in_detail(finding, info)
        for obstacle in obstacles[:limit]:
            names = next((names for known, names in grouped if known == obstacle), None)
            if names is None:
                grouped.append((obstacle, [node]))
            else:
                names.append(node)
    return [reason_for(info.pod, code, nodes=names, **facts) for (code, facts), names in grouped]


def _keeps_off_control_plane(findings: Collection[Finding]) -> bool:
    return any(taint["key"] == CONTROL_PLANE_LABEL for finding in findings for taint in finding.facts.get("taints", ()))


def _volume_elsewhere(
    finding: Finding, info: PodInfo, snapshot: Snapshot, node: str
) -> list[tuple[Code, dict[str, Any]]]:
    """Return the obstacle if a node is ruled out by the node affinity of a volume, bound or not."""
    if {messages.VOLUME_NODE_AFFINITY, messages.NO_VOLUME_TO_BIND}.isdisjoint(finding.reasons):
        return []
    claims = filter(None, (snapshot.storage.claim(info.key[0], name) for name in info.claims))
    volume = volume_out_of_reach(claims, snapshot.nodes[node].node, snapshot.storage)
    if volume is None:
        return []
    return [(Code.VOLUME_ELSEWHERE, {"volume": volume["metadata"]["name"], "places": affinity_terms(volume)})]


def _in_detail(finding: Finding, info: PodInfo) -> Iterator[tuple[Code, dict[str, Any]]]:
    facts = finding.facts
    if finding.plugin == "NodeUnschedulable":
        yield Code.NODE_CORDONED, {}
    elif finding.plugin == "TaintToleration":
        # This taint only repeats that the node is cordoned.
        for taint in [taint for taint in facts["taints"] if taint["key"] != "node.kubernetes.io/unschedulable"][:1]:
            closest = _differences(info, taint)
            other_keys = [] if closest else _tolerated_keys(info)
            yield Code.NODE_TAINTED, {"taint": taint_text(taint), "closest": closest, "other_keys": other_keys}
    elif finding.plugin == "NodeResourcesFit" and facts:
        yield from ((Code.NODE_TOO_FULL, {"shortage": shortage}) for shortage in facts.items())
    elif finding.plugin == "NodeAffinity" and (facts["nodeSelector"] or facts.get("expressions")):
        yield from ((Code.NODE_LACKS_LABEL, {"label": "=".join(label)}) for label in facts["nodeSelector"].items())
        yield from ((Code.NODE_FAILS_AFFINITY, {"expression": unmet}) for unmet in facts.get("expressions", ()))
    elif finding.plugin == "NodePorts" and facts["ports"]:
        yield Code.HOST_PORT_TAKEN, {"port": facts["ports"][0]["port"]}
    else:
        yield Code.NODE_FILTERED, {"error": "; ".join(finding.reasons)}


def _tolerated_keys(info: PodInfo) -> list[str]:
    """Return the keys of the pod's tolerations, except those that every pod has."""
    keys = [toleration.get("key", "") for toleration in info.pod["spec"].get("tolerations") or ()]
    return [key for key in dict.fromkeys(keys) if key and "node.kubernetes.io/" not in key]


def _differences(info: PodInfo, taint: Mapping[str, str]) -> list[str]:
    """Return the fields in which the pod's toleration for the key of *taint* differs from it, if it has one."""
    for toleration in info.pod["spec"].get("tolerations") or ():
        # Every pod has tolerations for the taints of Kubernetes itself, which nobody meant for this one.
        if toleration.get("key", "").lower() == taint["key"].lower() and "node.kubernetes.io/" not in taint["key"]:
            fields = ["key"]
            fields += [] if toleration.get("operator") == "Exists" else ["value"]
            fields += ["effect"] if toleration.get("effect") else []
            values = {field: toleration.get(field, "") for field in fields}
            return [f'{field}: "{value}"' for field, value in values.items() if value != taint.get(field, "")]
    return []
