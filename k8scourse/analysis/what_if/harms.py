"""Decides which workloads a change has harmed, and why."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cache

from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, in_full
from k8scourse.analysis.what_if.impact import Harm
from k8scourse.analysis.what_if.timeline import Span, Timeline
from k8scourse.analysis.workloads import STATIC_POD, Side, Workload, lost_nodes, problems_of, workload
from k8scourse.kube.component_helpers.pod_references import claim_names, config_map_names, secret_names
from k8scourse.kube.component_helpers.pod_status import is_terminal, is_terminating
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Subject

_FINE = ("up", "idle")
_WARNINGS = (Code.EVICTION_SCHEDULED, Code.REQUEST_FAILS)
_CONTROL_PLANE = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
_NO_CONTROL_PLANE = (
    "The control plane would stop, but the simulated one keeps running. "
    "On a real cluster, no workload would recover until it is back."
)
_ON_EACH_NODE = ("DaemonSet", STATIC_POD)


class WorkloadComparison:
    """Compares every workload before and after a change.

    Args:
        before: The cluster before the change.
        after: The fork after it.
        timeline: What has happened in between.
        without_change: Returns the same for a fork on which nothing is done. It is called only if something is amiss.
    """

    def __init__(
        self, before: Side, after: Side, timeline: Timeline, without_change: Callable[[], tuple[Side, Timeline]]
    ) -> None:
        self._before = before
        self._after = after
        self._timeline = timeline
        self._without_change = cache(without_change)
        self._lost_before = lost_nodes(before.cluster)
        self._deleted = set(self._deleted_settings())

    def sort(self) -> tuple[list[Harm], list[Workload], list[Workload]]:
        """Return the harms with the worst first, the workloads that had a problem before, and the others."""
        before, after = self._before, self._after
        lost = lost_nodes(after.cluster)
        harms, broken, unharmed = [], [], []
        for subject in {**before.pods, **after.pods}:
            first = workload(before.cluster, subject, before.pods.get(subject, ()), self._lost_before)
            last = workload(after.cluster, subject, after.pods.get(subject, ()), lost)
            problems = [*_harmful(after, last), *self._lost_settings(after.pods.get(subject, ()))]
            # A CronJob removes its old Jobs.
            is_removed = subject not in after.pods and (subject[0] != "Job" or first.state == "up")
            is_amiss = problems or is_removed or subject in self._timeline.losses or last.state not in _FINE
            if is_amiss and (harm := self._harm(first, last, problems, is_removed=is_removed)):
                harms.append(harm)
            elif problems or first.state not in _FINE or last.state not in _FINE:
                broken.append(last)
            elif subject in after.pods:
                unharmed.append(last)
        harms.sort(key=lambda harm: (not harm.goes_down, not harm.is_lasting, -harm.downtime, harm.workload.subject))
        return harms, broken, unharmed

    def _harm(self, first: Workload, last: Workload, problems: list[Finding], *, is_removed: bool) -> Harm | None:
        subject = last.subject
        side, timeline = self._without_change()
        usual = workload(side.cluster, subject, side.pods.get(subject, ()), self._lost_before)
        old_codes = {cause_of(finding).chain[0].code for finding in _harmful(side, usual)}
        is_removed &= subject in side.pods
        if old_codes and not (first.serving or usual.serving or is_removed):
            return None
        needed = max(first.desired, usual.desired)
        spans = self._timeline.shortages(subject, timeline, first.serving, needed)
        is_lasting = last.serving < min(usual.serving, needed)
        if last.desired - last.serving > max(usual.desired - usual.serving, 0) and not is_lasting:
            # It does not get the Pods that the change has added.
            needed = max(needed, last.desired)
            is_lasting = True
            spans.append(Span(spans[-1].end if spans else 0, self._timeline.seconds, last.serving))
        new_problems = [one for one in problems if not one.chain or cause_of(one).chain[0].code not in old_codes]
        if not (spans or new_problems or is_removed):
            return None
        cause = self._cause(last, problems if is_lasting else new_problems, is_lasting=is_lasting)
        is_new = not (first.desired or is_removed)
        return Harm(last, needed, tuple(spans), is_lasting or bool(new_problems) or is_removed, cause, is_new)

    def _cause(self, last: Workload, problems: Sequence[Finding], *, is_lasting: bool) -> str:
        if last.kind == STATIC_POD and last.name in _CONTROL_PLANE and not last.serving:
            return _NO_CONTROL_PLANE
        if last.subject not in self._after.pods and last.kind != STATIC_POD:
            return "It is deleted, and nothing replaces it."
        if is_lasting and last.serving >= last.desired and last.kind not in _ON_EACH_NODE:
            return f"Its desired number of Pods falls to {last.desired}."
        if problems:
            # A StatefulSet does not replace a Pod until that has stopped, which is the reason why it does not recover.
            is_held_up = last.kind == "StatefulSet" and problems[0].has(Code.DELETION_UNCONFIRMED)
            return problems[0].text if is_held_up else cause_of(problems[0]).text
        if last.subject not in self._timeline.losses:
            return "Its new Pods are not ready."
        pod, reason = self._timeline.losses[last.subject]
        return (reason and in_full(reason)) or f"The change stops a Pod on {pod['spec']['nodeName']}."

    def _deleted_settings(self) -> Iterator[Subject]:
        informers = self._after.cluster.view.informers
        for resource in ("configmaps", "secrets", "serviceaccounts"):
            for kind, namespace, name in map(subject_of, self._timeline.deleted.get(resource, ())):
                if informers.get(resource, name, namespace) is None:
                    yield kind, namespace, name
        # A claim stays for as long as a Pod uses it.
        for claim in filter(is_terminating, informers.list("persistentvolumeclaims")):
            _, namespace, name = subject_of(claim)
            earlier = self._before.cluster.view.informers.get("persistentvolumeclaims", name, namespace)
            if not is_terminating(earlier or {}):
                yield subject_of(claim)

    def _lost_settings(self, pods: Sequence[Object]) -> Iterator[Finding]:
        """Yield what a running Pod refers to and is deleted. No component notices that until the Pod is replaced."""
        if not self._deleted or not pods or is_terminal(pod := pods[-1]):
            return
        references = {
            "ConfigMap": config_map_names(pod),
            "Secret": secret_names(pod),
            "PersistentVolumeClaim": claim_names(pod),
            "ServiceAccount": [pod["spec"].get("serviceAccountName", "")],
        }
        for kind, names in references.items():
            for name in names:
                if (kind, pod["metadata"]["namespace"], name) in self._deleted:
                    yield Finding(Severity.WARNING, lead=f"Its next Pod would lack the deleted {kind} {name}.")


def _harmful(side: Side, workload: Workload) -> list[Finding]:
    """Return the errors of a workload, the evictions that are yet to come, and its own requests that fail."""
    pods = side.pods.get(workload.subject, ())
    if workload.state == "up":
        # A Pod on a dead node stays Terminating, which does no harm once it has been replaced.
        pods = [pod for pod in pods if not is_terminating(pod)]
    findings = problems_of(side.cluster, workload.subject, pods)
    return [one for one in findings if one.severity is Severity.ERROR or one.has(*_WARNINGS)]
