"""Tests candidate edits on forks, and reports only those that fix the problem without causing another."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.pod_names import pod_key
from k8scourse.analysis.suggestions.edits import Edit, canonical_json, smallest_first
from k8scourse.analysis.suggestions.outcome import settle
from k8scourse.analysis.suggestions.pod_edits import pod_edits
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.scheduler.explanation import explain as findings_of
from k8scourse.kube.scheduler.pod_info import pod_info
from k8scourse.kube.scheduler.replay import SCHEDULER_RESOURCES
from k8scourse.kube.scheduler.snapshot import Snapshot, snapshot_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


MAX_ATTEMPTS = 200
"""Edits tried before the search gives up."""
MAX_SUGGESTIONS = 3
_MAX_REPLICAS = 10
_MAX_TRIALS = 8
"""Successful edits whose consequences are simulated."""
PREEMPTION_TIMEOUT = "60s"
"""How long to wait for preempted pods to terminate."""

_SIDE_EFFECTS = {"memory": "OOMKilled|low on resource", "PersistentVolumeClaim": "Multi-Attach|volumeMode|Volume's"}
"""Matches the problems that an edit to a field or kind can cause in the pods that it is meant to fix."""
_TAINT_PLUGINS = ("TaintToleration", "NodeUnschedulable")


@dataclass(frozen=True, slots=True)
class SuggestedEdit:
    """A verified edit and its effect."""

    edit: Edit
    effect: str
    """The result, such as ``pod gpu-pod would be scheduled to n1``."""
    opens: tuple[str, ...] = ()
    """Other nodes whose taints the pod would then tolerate."""
    place: SourceLocation | None = None
    remaining: str = ""
    """Another problem that the edit does not fix."""

    def to_dict(self) -> dict[str, Any]:
        """Return the suggestion as a JSON-serializable dict."""
        place = None if self.place is None else self.place._asdict()
        return {
            "edit": str(self.edit),
            "effect": self.effect,
            "opens": list(self.opens),
            "place": place,
            "remaining": self.remaining,
        }

    def __str__(self) -> str:
        where = f"{self.place}: " if self.place else ""
        opens = f"; it would also tolerate the taints on {_format_names(self.opens)}" if self.opens else ""
        remaining = self.remaining and f"; another problem would remain: {self.remaining}"
        return f"{where}{self.edit}\n  {self.effect}{opens}{remaining}"


@dataclass(frozen=True, slots=True)
class EditSearchResult:
    """The smallest successful edits and the number of edits tried."""

    suggestions: tuple[SuggestedEdit, ...]
    tried: int


class Trial(NamedTuple):
    """A fork in which an edit has removed the original problem."""

    fork: BaseCluster
    effect: str
    opens: tuple[str, ...] = ()


def _format_names(nodes: Sequence[str], maximum: int = 5) -> str:
    shown = ", ".join(nodes[:maximum])
    return f"{shown} and {len(nodes) - maximum} more" if len(nodes) > maximum else shown


def search(
    cluster: BaseCluster,
    obj: Object,
    edits: Sequence[Edit],
    try_edit: Callable[[Object], Trial | None],
    subjects: Sequence[Reference],
) -> EditSearchResult:
    """Try *edits*, which are sorted by size, and return those that leave the fewest problems.

    The callback applies an edited object to a fork, or returns None if the edit does not help. An edit may not break
    anything other than *subjects*, the objects that it is meant to fix. It names their remaining problem.
    """
    namespace = subjects[0][1]
    before = cache(lambda: settle(cluster.fork(), namespace))
    found: dict[str, tuple[int, SuggestedEdit]] = {}
    tried = 0
    for edit in edits:
        tried += 1
        edited = edit.apply(obj)
        if canonical_json(edited) in found or (trial := try_edit(edited)) is None:
            continue
        problems = {ref: text for ref, text in settle(trial.fork, namespace).items() if text}
        own = [problems[ref] for ref in subjects if ref in problems]
        patterns = (_SIDE_EFFECTS.get(str(key)) for key in (obj.get("kind"), edit.path[-1]))
        is_harmful = any(re.search(pattern, text) for pattern in filter(None, patterns) for text in own)
        if is_harmful or any(ref not in subjects and before().get(ref) == "" for ref in problems):
            continue
        suggestion = SuggestedEdit(edit, trial.effect, trial.opens, remaining="".join(own[:1]))
        found[canonical_json(edited)] = len(problems), suggestion
        if len(found) == _MAX_TRIALS or sum(not count for count, _ in found.values()) == MAX_SUGGESTIONS:
            break
    fewest = min((count for count, _ in found.values()), default=0)
    return EditSearchResult(tuple(one for count, one in found.values() if count == fewest)[:MAX_SUGGESTIONS], tried)


def search_pod_edits(cluster: BaseCluster, pod: Object, family: Sequence[Object]) -> EditSearchResult:
    """Search for edits to the manifest *pod* that make it schedulable. *family* is the pending pod and its owners."""
    stored, namespace = family[0], pod["metadata"]["namespace"]
    snapshot = snapshot_of(_scheduler_objects(cluster, stored))
    daemon = family[-1]["kind"] == "DaemonSet"
    edits = smallest_first(pod_edits(pod, snapshot, is_daemon_pod=daemon), pod, limit=MAX_ATTEMPTS)
    before = untolerated_nodes(stored, snapshot)
    # An edit to a template also applies to the other pending replicas.
    replicas = owned_pods(cluster, family[1]) if family[1:] and not daemon else ()
    pending = [stored, *(one for one in replicas if not one["spec"].get("nodeName"))]
    names = list(dict.fromkeys(one["metadata"]["name"] for one in pending))[:_MAX_REPLICAS]
    base = cluster.fork()
    for owner in reversed(family[1:]):  # They would restore the unedited pods.
        base.delete(owner["kind"], owner["metadata"]["name"], namespace=namespace, propagationPolicy="Orphan")

    def try_edit(edited: Object) -> Trial | None:
        if (fork := _schedule_on_fork(base, edited)) is None:
            return None
        now = fork.get("pod", names[0], namespace=namespace)
        node = now["spec"]["nodeName"]
        opened = before - untolerated_nodes(now, snapshot) - {node}
        for name in names[1:]:
            fork = _schedule_on_fork(fork, {**edited, "metadata": {**edited["metadata"], "name": name}}) or fork
        effect = f"pod {names[0]} would be scheduled to {node}{_describe_preemption(cluster, fork, stored)}"
        return Trial(fork, effect, tuple(sorted(opened)))

    return search(base, pod, edits, try_edit, [("Pod", namespace, name) for name in names])


def _describe_preemption(cluster: BaseCluster, fork: BaseCluster, stored: Object) -> str:
    """Describe the pods that would be preempted."""
    before = {pod_key(pod): pod for pod in cluster.view.informers.list("pods") if not is_terminating(pod)}
    after = {pod_key(pod) for pod in fork.view.informers.list("pods") if not is_terminating(pod)}
    gone = sorted(key for key in before if key not in after and key != pod_key(stored))
    return f", preempting {_format_names(gone)}" if gone else ""


def _schedule_on_fork(cluster: BaseCluster, pod: Object) -> BaseCluster | None:
    """Return a fork in which *pod* replaces the pod with the same name, or None if it is not scheduled."""
    name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
    fork = cluster.fork()
    try:
        with fork.paused():
            fork.delete("pod", name, namespace=namespace, gracePeriodSeconds=0)
            fork.create(pod)
        now = fork.get("pod", name, namespace=namespace)
        if not now["spec"].get("nodeName") and (now.get("status") or {}).get("nominatedNodeName"):
            fork.run(PREEMPTION_TIMEOUT)
            now = fork.get("pod", name, namespace=namespace)
    except ApiError:
        return None
    return fork if now["spec"].get("nodeName") and not (now.get("status") or {}).get("reason") else None


def _scheduler_objects(cluster: BaseCluster, without: Object) -> list[Object]:
    """Return the objects that the scheduler reads, excluding one pod."""
    uid = without["metadata"].get("uid")
    found = [obj for resource in SCHEDULER_RESOURCES for obj in cluster.list(resource, namespace=None)]
    return [obj for obj in found if obj["metadata"].get("uid") != uid]


def _unbound(pod: Object) -> Object:
    return {**pod, "spec": {name: value for name, value in pod["spec"].items() if name != "nodeName"}}


def untolerated_nodes(pod: Object, snapshot: Snapshot) -> set[str]:
    """Return the nodes that reject *pod* because they are tainted or cordoned."""
    found = findings_of(pod_info(_unbound(pod)), snapshot)
    return {node for node, findings in found.items() if any(one.plugin in _TAINT_PLUGINS for one in findings)}
