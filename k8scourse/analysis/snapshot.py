"""A cluster's nodes and pods at one revision, used as input for views."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


@dataclass(frozen=True, slots=True)
class NodesAndPods:
    """Nodes and pods at *revision*; *elapsed* is the virtual time since the cluster's start in nanoseconds."""

    revision: int
    elapsed: int
    nodes: tuple[Object, ...]
    pods: tuple[Object, ...]


def snapshot(cluster: BaseCluster, revision: int | None = None) -> NodesAndPods:
    """Return a snapshot of the cluster's current state, or of its state at *revision*.

    Raises RevisionCompactedError for a compacted revision and ValueError for a future one.
    """
    source = cluster if revision is None or revision == cluster.revision else cluster.at(revision)
    at = cluster.revision if revision is None else revision
    elapsed = cluster.now - cluster.view.config.clock if revision is None else elapsed_at(cluster, revision)
    return NodesAndPods(at, elapsed, tuple(source.list("nodes")), tuple(source.list("pods", namespace=None)))


def elapsed_at(cluster: BaseCluster, revision: int) -> int:
    """Return the nanoseconds from cluster start to *revision*."""
    return cluster.view.time_of(revision) - cluster.view.config.clock


def pod_key(pod: Mapping[str, Any]) -> str:
    """Return the pod's "namespace/name" key."""
    return f"{pod['metadata'].get('namespace', 'default')}/{pod['metadata']['name']}"


def workload_name(pod: Mapping[str, Any]) -> str:
    """Return the name of the pod's controller without its template hash, or "" if it has none."""
    metadata = pod["metadata"]
    name = next((one["name"] for one in metadata.get("ownerReferences") or () if one.get("controller")), "")
    return name.removesuffix(f"-{(metadata.get('labels') or {}).get('pod-template-hash', '')}")
