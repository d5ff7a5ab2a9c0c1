"""Follows the writes of a fork, and records how many Pods of each workload can serve at each moment."""

from collections.abc import Iterator
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.clock import SECOND
from k8scourse.analysis.workloads import RESOURCES, is_in_service, owner_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL
from k8scourse.simulation.journal import Occasion, Reason, Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

BUDGETS = "poddisruptionbudgets.policy"
SETTINGS = ("configmaps", "secrets")
_LIMITS = ("resourcequotas", "limitranges", BUDGETS)
"""The resources of which a new object can harm what exists."""
_RECORDS = ("pods", "events", "endpoints", "endpointslices.discovery.k8s.io", "leases.coordination.k8s.io")


class Span(NamedTuple):
    """A time in which a workload has fewer Pods than it would have without the change.

    Attributes:
        start: The seconds from the beginning of the change.
        end: The same for its end. It equals `start` if a Pod is replaced at once.
        serving: The number of Pods that can serve.
    """

    start: int
    end: int
    serving: int


class Loss(NamedTuple):
    """A Pod that has stopped serving."""

    pod: Object
    reason: Reason | None
    """None if a client has removed it, or if the write had no reason."""


class Timeline:
    """A listener that does work only for the Pods that change.

    Args:
        fork: The cluster to follow from now on.
        lost: Its nodes that have no power.
    """

    def __init__(self, fork: BaseCluster, lost: set[str]) -> None:
        self._fork = fork
        self._start = fork.now
        self._lost = set(lost)
        self._control_nodes = set(_control_plane_nodes(fork))
        self._next_decision = fork.view.journal.end
        self._unreal: set[str] = set()
        self._seen: set[tuple[str, int]] = set()
        self.steps: dict[Subject, list[tuple[int, int]]] = {}
        """The second and the difference, 1 or -1, of each change to the number of a workload's serving Pods."""
        self.losses: dict[Subject, Loss] = {}
        """The first Pod that each workload has lost."""
        self.dead_nodes: dict[Subject, set[str]] = {}
        """The nodes with which each workload has lost a Pod."""
        self.refusals: dict[Subject, Reason] = {}
        """The last refused eviction of each Pod."""
        self.last_news = fork.now
        """When a Pod last began or ceased to serve for the first time. Crash loops and Jobs never end."""
        self.revision = fork.revision
        """The revision at the beginning."""
        self.written: dict[str, set[str]] = {}
        """The namespaces in which each resource has changed. "" stands for all."""
        self.scalings: dict[Subject, Reason | None] = {}
        """Why the desired number of each workload's Pods has last changed. None stands for a client."""
        self.edited: dict[str, set[str]] = {}
        """The namespaces in which each resource has changed by more than its status. "" stands for all."""
        self.placed: set[str] = set()
        """The UIDs of the Pods that have got a node."""
        self.preemptors: dict[tuple[str, str], Object] = {}
        """The Pods for which others were preempted."""
        self.control_plane_stop: int | None = None
        """The second in which the control plane has lost its majority."""
        self.deleted: dict[str, list[Object]] = {}
        fork.control.add_listener(self)

    @property
    def seconds(self) -> int:
        """The time since the beginning."""
        return (self._fork.now - self._start) // SECOND

    @property
    def quiet_since(self) -> int:
        """The second of `last_news`."""
        return (self.last_news - self._start) // SECOND

    def namespaces(self, *resources: str) -> set[str]:
        """Return the namespaces in which any of *resources* has changed."""
        return {namespace for resource in resources for namespace in self.written.get(resource, ())}

    def changed(self, resource: str, old: Object | None, new: Object | None) -> None:
        """Take note of a write."""
        self.read_journal(old if resource == "pods" else None)
        self._note_edit(resource, old, new)
        if old is not None and new is None:
            self.deleted.setdefault(resource, []).append(old)
            if resource == "nodes":
                self._lose_node(old["metadata"]["name"], self._fork.now, None, {})
        pod = new or old
        if resource != "pods" or pod is None or pod["spec"].get("nodeName") in self._lost:
            return
        # A Pod whose labels have changed may now belong to another workload.
        before, after = (owner_of(self._fork, one) if one and is_in_service(one) else None for one in (old, new))
        if before == after:
            return
        if after is not None:
            self._step(after, pod, self._fork.now, 1)
        if before is not None:
            self._step(before, pod, self._fork.now, -1)
            if pod["status"].get("phase") != "Succeeded":
                self.losses.setdefault(before, Loss(pod, self._fork.view.reason_of(self._fork.revision)))

    def _note_edit(self, resource: str, old: Object | None, new: Object | None) -> None:
        _, namespace, name = subject = subject_of(new or old or {})
        place = name if resource == "namespaces" else namespace
        self.written.setdefault(resource, set()).add(place)
        if resource not in _RECORDS and (is_edit(old, new) if old else resource in _LIMITS):
            self.edited.setdefault(resource, set()).add(place)
        if (
            resource in RESOURCES.values()
            and old
            and new
            and old["spec"].get("replicas") != new["spec"].get("replicas")
        ):
            self.scalings[subject] = self._fork.view.reason_of(self._fork.revision)
        if resource == "pods" and old and new and new["spec"].get("nodeName") != old["spec"].get("nodeName"):
            self.placed.add(new["metadata"]["uid"])

    def read_journal(self, old: Object | None = None) -> None:
        """Catch up with what is not a write. *old* is the last version of a Pod that is being written."""
        journal = self._fork.view.journal
        if self._next_decision == journal.end:
            return
        decisions = journal.since(self._next_decision)
        self._next_decision = journal.end
        for time, _, _, reason, occasion in decisions:
            if reason.code == Code.NODE_POWERED_OFF and occasion is Occasion.OPENED:
                self._lose_node(reason.subject[2], time, reason, {old["metadata"]["uid"]: old} if old else {})
            elif reason.code == Code.EVICTION_REFUSED:
                self.refusals[reason.subject] = reason
            elif reason.code == Code.PREEMPTED:
                namespace, name = reason.facts["by"]
                if preemptor := self._fork.view.informers.get("pods", name, namespace):
                    self.preemptors[namespace, name] = preemptor

    def _lose_node(self, node: str, time: int, reason: Reason | None, earlier: dict[str, Object]) -> None:
        """Count the Pods of a node as lost. The informers already have the write that replaces the *earlier* Pod."""
        if node in self._lost:
            return
        self._lost.add(node)
        has_majority = 2 * len(self._control_nodes - self._lost) > len(self._control_nodes)
        if reason is not None and node in self._control_nodes and not has_majority:
            self.control_plane_stop = (time - self._start) // SECOND
            self._control_nodes = set()
        pods = {pod["metadata"]["uid"]: pod for pod in self._fork.view.informers.pods_on(node)} | earlier
        for pod in pods.values():
            if is_in_service(pod) and pod["spec"].get("nodeName") == node:
                subject = owner_of(self._fork, pod)
                self._step(subject, pod, time, -1)
                self.dead_nodes.setdefault(subject, set()).add(node)
                why = reason or reason_for(pod, Code.NODE_MISSING, node=node)
                self.losses.setdefault(subject, Loss(pod, why))

    def _step(self, subject: Subject, pod: Object, time: int, difference: int) -> None:
        if self.control_plane_stop is not None:
            # The simulated control plane keeps running, but a real one would start no Pod.
            if difference > 0:
                self._unreal.add(pod["metadata"]["uid"])
            if pod["metadata"]["uid"] in self._unreal:
                return
        self.steps.setdefault(subject, []).append(((time - self._start) // SECOND, difference))
        if subject[0] != "Job" and (pod["metadata"]["uid"], difference) not in self._seen:
            self._seen.add((pod["metadata"]["uid"], difference))
            self.last_news = time

    def shortages(self, subject: Subject, usual: Timeline, first: int, needed: int) -> list[Span]:
        """Return when a workload has fewer than *needed* Pods, and fewer than in *usual*. Both begin with *first*."""
        ours, theirs = (_counts(timeline.steps.get(subject, []), first) for timeline in (self, usual))
        spans: list[Span] = []
        count = usual_count = first
        for start, end in pairwise([*sorted({*ours, *theirs}), self.seconds]):
            lowest, count = ours.get(start, (count, count))
            usual_lowest, usual_count = theirs.get(start, (usual_count, usual_count))
            if lowest < min(count, usual_lowest, needed):
                spans.append(Span(start, start, lowest))
            if count < min(usual_count, needed):
                continues = spans and spans[-1][1:] == (start, count)
                spans.append(Span(spans.pop().start if continues else start, end, count))
        return spans


def _control_plane_nodes(cluster: BaseCluster) -> Iterator[str]:
    informers = cluster.view.informers
    for node in informers.list("nodes"):
        name = node["metadata"]["name"]
        has_label = CONTROL_PLANE_LABEL in node["metadata"].get("labels", ())
        if has_label or informers.get("pods", f"kube-apiserver-{name}", "kube-system"):
            yield name


def is_edit(old: Object, new: Object | None) -> bool:
    """Return whether an object has changed by more than its status."""
    if new is None or any(old.get(field) != new.get(field) for field in ("spec", "data", "value")):
        return True
    return any(old["metadata"].get(field) != new["metadata"].get(field) for field in ("labels", "deletionTimestamp"))


def _counts(steps: list[tuple[int, int]], count: int) -> dict[int, tuple[int, int]]:
    """Return the lowest and the last count in each second in which it changes."""
    counts: dict[int, tuple[int, int]] = {}
    for second, difference in steps:
        count += difference
        counts[second] = min(count, counts.get(second, (count,))[0]), count
    return counts
