"""A cluster with or without a change, as a probe reads it.

On the copy of a real cluster, an object may be a stand-in, and a list may never have been exported. Each such read
leaves a gap, so no probe needs a list of what it depends on. For example, the probe of a deleted claim reads its volume
to learn the reclaim policy, and has thereby said that it cannot tell if the volume is made up.
"""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.workloads import is_in_service, pods_by_workload
from k8scourse.cluster.export.stand_ins import is_stand_in
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.simulation.journal import Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


class Side:
    """A cluster, the Pods of its workloads, and the gaps that reading it has met."""

    def __init__(
        self,
        cluster: BaseCluster,
        pods: Mapping[Subject, Sequence[Object]] | None = None,
        gaps: list[Unknown] | None = None,
    ) -> None:
        self.cluster = cluster
        self.pods = pods_by_workload(cluster) if pods is None else pods
        self.gaps = [] if gaps is None else gaps
        coverage = cluster.view.coverage
        self._coverage = None if coverage is None or coverage.is_whole_cluster else coverage

    def client(self, subject: Subject) -> Object | None:
        """Return the newest Pod of a workload that serves, which stands for its replicas."""
        return next(filter(is_in_service, reversed(self.pods.get(subject, ()))), None)

    def depends_on(self, unknown: Unknown | None) -> None:
        """Record the gap that a result of the simulator has, if any."""
        if unknown is not None:
            self.gaps.append(unknown)

    def get(self, resource: str, name: str, namespace: str = "") -> Object | None:
        """Return an object, or None."""
        self.depends_on(self.gap_at(resource, name, namespace))
        return self.cluster.view.informers.get(resource, name, namespace)

    def gap_at(self, resource: str, name: str, namespace: str) -> Unknown | None:
        """Return why the real object may differ from that of the copy, or None."""
        if self._coverage is None:
            return None
        obj = self.cluster.view.informers.get(resource, name, namespace)
        if obj is None:
            return self._coverage.unknown_in(namespace, resource)
        return Unknown("stand-ins", (resource,), namespace, name) if is_stand_in(obj) else None

    def objects(self, resource: str, namespace: str = "") -> list[Object]:
        """Return the objects in a namespace, or those in the namespaces that the cluster has."""
        if self._coverage:
            self.depends_on(self._coverage.unknown_in(namespace, resource))
        return self.cluster.view.informers.list(resource, namespace)

    def all_pods(self) -> list[Object]:
        """Return the Pods of every namespace."""
        if self._coverage:
            self.depends_on(self._coverage.unknown_anywhere("pods"))
        return self.cluster.view.informers.list("pods")

    def policy(self, namespace: str) -> Policy:
        """Return the roles and bindings, for a question about *namespace*."""
        if self._coverage:
            self.depends_on(self._coverage.unknown_access(namespace))
        return self.cluster.view.policy
