"""Words the journal's decisions: as the cause of a write, or as a step of their own if they changed no object."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from k8scourse.analysis.scheduling.filter_messages import amount_text
from k8scourse.cluster.interfaces import CLIENT_ACTION
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import matching_tolerations
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.scheduler.explanation import Finding, explain
from k8scourse.kube.scheduler.pod_info import pod_info
from k8scourse.kube.scheduler.snapshot import snapshot_of
from k8scourse.simulation.journal import Decision, DecisionJournal
from k8scourse.views.live import scaling
from k8scourse.views.live.scene import SCALERS, Objects, controller_key, is_system, key_of, target_key
from k8scourse.views.live.wording import Event, about, as_sentence, enumeration, first_sentence

_MAX_OBJECTS = 80
"""In a larger cluster, the scheduler's own summary takes the place of a reason for each node."""
_MAX_NODE_REASONS = 2
_UNWRITTEN_VERDICTS = ("Kept", "KeptUntil", "Created", "Wait", "ImageRemoved")
_UNKNOWN_KIND = re.compile(r'no matches for kind "(\w+)" in version "([^"]+)"')


def cause_of(obj: Object, decisions: Iterable[Decision], objects: Objects) -> str:
    """Return why a component wrote *obj*, or "". *decisions* are those that it made at that moment."""
    for decision in decisions:
        key = "/".join(decision.subject)
        subject = objects.get(key)
        if subject is None:
            continue
        cause = ""
        if subject["kind"] in SCALERS:
            if target_key(subject) == key_of(obj) or (obj["kind"] == "Job" and controller_key(obj) == key):
                cause = scaling.cause_of(decision, subject, objects)
        elif key == key_of(obj):
            cause = _own_cause(decision, subject, obj, objects)
        elif key == controller_key(obj) and get_path(decision.detail, "replicaSet") == obj["metadata"]["name"]:
            cause = _rollout_cause(decision, subject, obj)
        if cause:
            return cause
    return ""


def _own_cause(decision: Decision, old: Object, new: Object, objects: Objects) -> str:
    if decision.verdict == ("Scheduled" if get_path(new, "spec.nodeName") else "Unschedulable"):
        if controller_key(old).startswith("DaemonSet/"):
            return ""  # Its Pod is made for one node.
        is_explainable = len(objects) <= _MAX_OBJECTS and not old["spec"].get("nodeName")
        return _scheduling_cause(decision, old, objects) if is_explainable else ""
    if decision.component == "taint-eviction-controller" and decision.verdict == "Evicted":
        taint = decision.detail
        return f"No toleration matches the taint `{taint_text(taint)}`." if taint else as_sentence(decision.rule)
    if decision.component == "pod-garbage-collector-controller":
        return as_sentence(decision.rule)
    return ""


def _rollout_cause(decision: Decision, deployment: Object, replica_set: Object) -> str:
    if decision.verdict == "DeleteReplicaSet" and not replica_set["spec"]["replicas"]:
        return f"`revisionHistoryLimit` keeps only {pluralize(decision.detail['limit'], 'old ReplicaSet')}."
    if decision.verdict != "Scale" or decision.detail["to"] != replica_set["spec"]["replicas"]:
        return ""
    if "Recreate" in decision.rule and not decision.detail["to"]:
        return "The strategy `Recreate` stops all old Pods before it starts new ones."
    limit = get_path(deployment, "spec.strategy.rollingUpdate")
    if limit and "maxUnavailable" in decision.rule:
        return f"An old Pod goes as soon as `maxUnavailable: {limit['maxUnavailable']}` allows it."
    return ""


def _scheduling_cause(decision: Decision, pod: Object, objects: Objects) -> str:
    """Say what ruled out each node. Return "" unless the drawn nodes and Pods account for the scheduler's result."""
    nodes = [obj for obj in objects.values() if obj["kind"] == "Node"]
    feasible = decision.detail["feasible"] if decision.verdict == "Scheduled" else 0
    if feasible == len(nodes):
        taints = [taint for node in nodes for taint in get_path(node, "spec.taints") or ()]
        chosen = objects.get(f"Node//{decision.detail.get('node')}")
        if not get_path(chosen, "spec.taints") and matching_tolerations(taints, pod["spec"].get("tolerations") or ()):
            return "A toleration permits a tainted node, but does not attract the Pod. Every node was suitable."
        return ""
    if feasible > len(nodes) / 2:
        return ""  # The few unsuitable nodes do not explain the choice.
    others = [obj for obj in objects.values() if obj["kind"] == "Pod" and obj is not pod]
    findings = explain(pod_info(pod), snapshot_of([*nodes, *others]))
    obstacles = {node: text for node, found in findings.items() if found and (text := _obstacle(found[0]))}
    if len(obstacles) != len(nodes) - feasible:
        return ""
    nodes_by_obstacle: dict[str, list[str]] = {}
    for node, text in obstacles.items():
        # That applications stay off the control plane is no news.
        if len(nodes) == 1 or "node-role.kubernetes.io/control-plane" not in text:
            nodes_by_obstacle.setdefault(text, []).append(f"**{node}**")
    if len(nodes_by_obstacle) > _MAX_NODE_REASONS:
        return ""
    return " ".join(f"Not {enumeration(names, 'or')}: {text}." for text, names in nodes_by_obstacle.items())


def _obstacle(finding: Finding) -> str:
    facts = finding.facts
    if finding.plugin == "NodeResourcesFit":
        shortages = [name for name in facts if any(reason.endswith(name) for reason in finding.reasons)]
        return f"too little `{shortages[-1]}` ({amount_text(shortages[-1], facts[shortages[-1]])})" if shortages else ""
    if finding.plugin == "NodeUnschedulable":
        return "cordoned, and so unschedulable"
    if facts.get("taints"):
        return f"no toleration matches `{taint_text(facts['taints'][0])}`"
    if labels := facts.get("nodeSelector"):
        return f"the node selector requires `{','.join(map('='.join, labels.items()))}`"
    return ""


def unwritten_events(
    journal: DecisionJournal, decisions: Sequence[Decision], objects: Objects
) -> Iterator[tuple[Decision, Event]]:
    """Yield those of *decisions* that changed no object, such as to wait or to refuse, with their events.

    A component that comes to the same conclusion as the last time is not quoted again.
    """
    latest: dict[tuple[str, ...], Event | None] = {}
    for decision in decisions:
        topic = (decision.component, *decision.subject)
        event = unwritten_event(decision, objects)
        if event and topic not in latest:
            previous = _previous(journal, decision)
            latest[topic] = previous and unwritten_event(previous, objects)
        if event and (is_command(decision) or _conclusion(event) != _conclusion(latest[topic])):
            yield decision, event
        latest[topic] = event


def _conclusion(event: Event | None) -> tuple[str, str] | None:
    return event and (event.sentence, event.subject)


def _previous(journal: DecisionJournal, decision: Decision) -> Decision | None:
    previous = None
    for other in journal.about(decision.subject, component=decision.component):
        if other is decision:
            break
        previous = other
    return previous


def is_command(decision: Decision) -> bool:
    """Return whether a decision answers a new command. `kubectl drain` repeats its evictions within one."""
    return decision.subject[0] == CLIENT_ACTION and not decision.subject[2].endswith("/eviction")


def unwritten_event(decision: Decision, objects: Objects) -> Event | None:
    """Return the event for a decision that changed no object, or None."""
    if decision.subject[0] == CLIENT_ACTION:
        return _client_event(decision, objects)
    if decision.verdict not in _UNWRITTEN_VERDICTS:
        return None
    obj = objects.get("/".join(decision.subject))
    if obj is None or is_system(obj):
        return None
    if obj["kind"] in SCALERS:
        return scaling.waiting_event(decision, obj, objects)
    cause = as_sentence(decision.rule)
    if decision.component == "taint-eviction-controller":
        how_long = " for now" if decision.verdict == "KeptUntil" else ""
        return about(obj, f"The **taint eviction controller** lets {{}} stay{how_long}.", cause=cause)
    if decision.verdict == "ImageRemoved":
        return about(obj, "The **kubelet** removed an image from {}.", cause=cause)
    if obj["kind"] == "StatefulSet" and decision.verdict == "Wait" and (pod := get_path(decision.detail, "pod")):
        cause = "It works on one Pod at a time, and does nothing else until that Pod is ready."
        return Event("The **StatefulSet controller** waits for {}.", f"**{pod}**", key_of(obj), 0, cause)
    return None


def _client_event(decision: Decision, objects: Objects) -> Event | None:
    if decision.verdict == "Rejected":
        return _rejection(decision, objects)
    if decision.verdict != "Failed":
        return scaling.input_event(decision)
    # Other errors of kubectl itself, such as an unknown flag, say nothing about the cluster.
    if match := _UNKNOWN_KIND.search(decision.rule):
        cause = f"The API server has no kind `{match[1]}` in `{match[2]}`."
        return Event("**kubectl** could not send {}.", f"the **{match[1]}**", "", cause=cause)
    return None


def _rejection(decision: Decision, objects: Objects) -> Event:
    info = decision.detail
    if info.subresource == "eviction" and (pod := objects.get(f"Pod/{info.namespace}/{info.name}")):
        return about(pod, "The **API server** refused to evict {}.", cause=first_sentence(decision.rule))
    # The message begins by naming the object again.
    named, _, reason = decision.rule.partition(": ")
    message = reason if reason and '"' in named else decision.rule
    # A quoted object would crowd out the reason, and a Secret's values do not belong on the screen.
    cause = first_sentence(re.sub(r'Invalid value: (\{.*?\}|"map\[.*?\]"): ', "", message))
    if info.resource == "secrets" and "Invalid value" in cause:
        cause = ""
    if "permissions not currently held" in reason:
        cause = "It would grant permissions that its sender does not have."
    resource = f"{info.resource}/{info.subresource}".removesuffix("/")
    request = " ".join(filter(None, [info.verb, resource, info.name]))
    return Event("The **API server** rejected the request {}.", f"`{request}`", "", cause=cause)
