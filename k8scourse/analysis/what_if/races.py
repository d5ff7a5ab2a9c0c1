"""Finds the workloads that the scheduler could have harmed in place of those that it chose on the fork.

A real scheduler sees Pods in another order and breaks ties at random, which matters only if there is too little room.
"""

from collections.abc import Collection, Iterator

from k8scourse.analysis.what_if.impact import Risk
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.workloads import STATIC_POD
from k8scourse.kube.component_helpers.pod_status import is_terminal, is_terminating
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.scheduler.cycle import matrix
from k8scourse.kube.scheduler.framework import Code
from k8scourse.kube.scheduler.pod_info import pod_info, pod_priority
from k8scourse.kube.scheduler.scheduler import Scheduler
from k8scourse.kube.scheduler.snapshot import Snapshot
from k8scourse.simulation.journal import Subject

_ROOM = "The new Pods compete for the last free room, and it is a race which of them stay Pending."
_PREEMPTION = "Pods with a higher priority need room, and a real scheduler may preempt any Pod with a lower one."


def races(before: Side, after: Side, placed: Collection[str], preemptors: Collection[Object]) -> Iterator[Risk]:
    """Yield the risks. *placed* has the UIDs of the Pods that got a node in the trial."""
    scheduler = after.cluster.view.find_component(Scheduler)
    if scheduler is None or not (placed or preemptors):
        return
    losers = list(_possible_losers(after, placed, scheduler.snapshot))
    claimants = [*preemptors, *(pod for _, pod, can_preempt in losers if can_preempt)]
    for subject in _possible_victims(before, after, claimants, scheduler.snapshot) if claimants else ():
        yield Risk(subject, "preemption", _PREEMPTION)
    yield from (Risk(subject, "room", _ROOM) for subject, _, can_preempt in losers if not can_preempt)


def _possible_losers(
    after: Side, placed: Collection[str], snapshot: Snapshot
) -> Iterator[tuple[Subject, Object, bool]]:
    """Yield each new Pod whose room another one could have taken, and whether it would then preempt another."""
    waiting, winners = _waiting_and_placed(after, placed)
    if not winners:
        return
    emptier = _without(snapshot, winners)
    rivals = []
    for rival, (pending, *replicas) in waiting.items():
        if not _nodes_for(pending, emptier, may_preempt=False):
            continue
        rivals += [pending, *replicas]
        others = [(subject, pod) for subject, pod in winners if subject != rival]
        # A Pod that requests nothing is in the way only if its removal alone makes room, as for a host port.
        for has_requests in (True, False):
            group = [(subject, pod) for subject, pod in others if _has_requests(pod) == has_requests]
            nodes = _nodes_for(pending, _without(snapshot, group), may_preempt=False) if group else ()
            for subject, pod in group:
                if pod["spec"]["nodeName"] in nodes:
                    yield subject, pod, _preempts(pod) and pod_priority(pod) > pod_priority(pending)
    for subject, pod in _crowded_out(winners, rivals, emptier):
        yield subject, pod, False
        if _preempts(pod) and pod_priority(pod) > (snapshot.lowest_priority() or 0):
            yield subject, pod, True


def _waiting_and_placed(
    after: Side, placed: Collection[str]
) -> tuple[dict[Subject, list[Object]], list[tuple[Subject, Object]]]:
    """Return the Pods without a node by workload, and the newly placed Pods that still hold their room."""
    waiting: dict[Subject, list[Object]] = {}
    winners = []
    for subject, pods in after.pods.items():
        for pod in pods:
            if not pod["spec"].get("nodeName"):
                waiting.setdefault(subject, []).append(pod)
            elif pod["metadata"]["uid"] in placed and not (is_terminal(pod) or is_terminating(pod)):
                winners.append((subject, pod))
    return waiting, winners


def _without(snapshot: Snapshot, winners: list[tuple[Subject, Object]]) -> Snapshot:
    emptier = snapshot.fork()
    for _, pod in winners:
        emptier.remove_pod(subject_of(pod)[1:])
    return emptier


def _has_requests(pod: Object) -> bool:
    return any(container.get("resources", {}).get("requests") for container in pod["spec"]["containers"])


def _crowded_out(
    winners: list[tuple[Subject, Object]], rivals: list[Object], emptier: Snapshot
) -> Iterator[tuple[Subject, Object]]:
    """Yield the new Pods for which no node might have room if the others came first, and were spread differently."""
    examples = dict(winners)
    if len(examples) < 2:
        return
    requests = [pod_info(pod).traits.requests for pod in (*rivals, *(pod for _, pod in winners))]
    for subject, pod in examples.items():
        nodes = [emptier.nodes[name] for name in _nodes_for(pod, emptier, may_preempt=False)]
        for resource in ("milli_cpu", "memory"):
            own = getattr(pod_info(pod).traits.requests, resource)
            others = sum(getattr(one, resource) for one in requests) - own
            spare = sum(getattr(node.allocatable.resources, resource) - getattr(node, resource) - own for node in nodes)
            if own and nodes and spare < others:
                yield subject, pod
                break


def _possible_victims(before: Side, after: Side, claimants: list[Object], snapshot: Snapshot) -> Iterator[Subject]:
    """Yield the workloads with a Pod that a claimant could preempt, or that the replacement of such a Pod could."""
    highest_claims: dict[str, int] = {}

    def claim(pod: Object) -> None:
        for node in _nodes_for(pod, snapshot, may_preempt=True) if _preempts(pod) else ():
            highest_claims[node] = max(pod_priority(pod), highest_claims.get(node, pod_priority(pod)))

    for pod in claimants:
        claim(pod)
    pods = [(subject, pod) for side in (before, after) for subject, group in side.pods.items() for pod in group]
    victims = set()
    for subject, pod in sorted(pods, key=lambda pair: -pod_priority(pair[1])):
        is_outranked = highest_claims.get(pod["spec"].get("nodeName"), pod_priority(pod)) > pod_priority(pod)
        if is_outranked and subject not in victims and subject[0] != STATIC_POD and not is_terminal(pod):
            victims.add(subject)
            claim(pod)
            yield subject


def _preempts(pod: Object) -> bool:
    return pod["spec"].get("preemptionPolicy") != "Never"


def _nodes_for(pod: Object, snapshot: Snapshot, *, may_preempt: bool) -> set[str]:
    """Return the nodes on which a Pod fits, or for which only other Pods are in its way if it *may_preempt*."""
    table = matrix(pod_info({**pod, "spec": {**pod["spec"], "nodeName": ""}}), snapshot)
    nodes = set()
    for node, row in table.rows.items():
        rejections = [status for status in (table.rejection, *row.values()) if status is not None]
        if all(may_preempt and status.code is Code.UNSCHEDULABLE for status in rejections):
            nodes.add(node)
    return nodes
