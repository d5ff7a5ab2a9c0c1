"""Finds the selectors of a manifest that match nothing. The API server accepts them without a word."""

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.lineage import TEMPLATES, pod_templates, reference
from k8scourse.analysis.policies.linter import PolicyLinter
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.labels import Selector, selector_from, selector_from_set

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_SELECTOR = ("spec", "selector")


def unmatched_selectors(cluster: BaseCluster, written: Sequence[Reference]) -> Iterator[tuple[SourceLocation, str]]:
    """Yield the place of each such selector in the objects that were *written* from manifests, and a sentence.

    A selector for the Pods of a workload counts as matching even while that workload has no Pods.
    """
    for ref in written:
        for path, sentence in _unmatched_in(cluster, ref):
            if place := cluster.view.origins.locate(ref, path):
                yield place, sentence
    policies = [policy for policy in cluster.view.network.book.policies if reference(policy.source) in written]
    for warning in PolicyLinter(cluster).review_selectors(policies):
        if warning.place:
            yield warning.place, "This selector matches no Pod."


def _unmatched_in(cluster: BaseCluster, ref: Reference) -> Iterator[tuple[Path, str]]:
    kind, namespace, _ = ref
    document = cluster.view.origins.document(ref)
    obj = document.value if document else {}
    if kind in ("Service", "PodDisruptionBudget") and (fields := get_path(obj, _SELECTOR)):
        selector = selector_from_set(fields) if kind == "Service" else selector_from(fields)
        if not any(map(selector.matches, _pod_labels(cluster, namespace))):
            yield _SELECTOR, f"No Pod in the namespace `{namespace}` matches `{selector}`."
    if kind in TEMPLATES:
        path = (*TEMPLATES[kind], "spec", "nodeSelector")
        if (fields := get_path(obj, path)) and not _has_node(cluster, selector_from_set(fields)):
            yield path, f"No node matches `{selector_from_set(fields)}`."


def _pod_labels(cluster: BaseCluster, namespace: str) -> Iterator[Mapping[str, str]]:
    for pod in cluster.view.informers.list("pods", namespace):
        yield pod["metadata"].get("labels") or {}
    for workload, labels in pod_templates(cluster):
        if workload["metadata"]["namespace"] == namespace:
            yield labels


def _has_node(cluster: BaseCluster, selector: Selector) -> bool:
    return any(selector.matches(node["metadata"].get("labels") or {}) for node in cluster.view.informers.list("nodes"))
