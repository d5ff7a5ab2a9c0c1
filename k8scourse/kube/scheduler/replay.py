"""Replay a scheduling cycle to recover the details that the journal omits.

`cluster.explain` and the views call this with the objects as of the decision's revision.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.cycle import FilterMatrix, ScheduleResult, Scores, evaluate, matrix, score_table
from k8scourse.kube.scheduler.pod_info import pod_info
from k8scourse.kube.scheduler.snapshot import snapshot_of

SCHEDULER_RESOURCES = (
    "nodes",
    "pods",
    "namespaces",
    "services",
    "replicationcontrollers",
    "replicasets.apps",
    "statefulsets.apps",
    "poddisruptionbudgets.policy",
    "persistentvolumeclaims",
    "persistentvolumes",
    "storageclasses.storage.k8s.io",
    "csidrivers.storage.k8s.io",
    "csinodes.storage.k8s.io",
    "csistoragecapacities.storage.k8s.io",
    "volumeattachments.storage.k8s.io",
)
"""The resources that a scheduling cycle reads."""


@dataclass(frozen=True, slots=True)
class Scheduling:
    """A scheduling cycle's outcome, with every plugin's verdict on every node."""

    revision: int
    """The revision that the cycle worked on."""
    outcome: ScheduleResult
    matrix: FilterMatrix
    table: Scores

    @property
    def scores(self) -> Mapping[str, Mapping[str, int]]:
        """The weighted score that each plugin gives each feasible node: node -> plugin -> points."""
        return {
            node: {plugin: score.weighted for plugin, score in by_plugin.items()}
            for node, by_plugin in self.table.items()
        }


def replay(pod: Object, objects: Iterable[Object], revision: int) -> Scheduling:
    """Schedule the unbound *pod* again against the *objects* that existed at *revision*."""
    snapshot = snapshot_of(objects)
    info = pod_info(pod)
    outcome = evaluate(info, snapshot)
    # Always score the chosen node, even if it later became infeasible.
    also = [outcome.node] if outcome.node else []
    return Scheduling(revision, outcome, matrix(info, snapshot), score_table(info, snapshot, also))
