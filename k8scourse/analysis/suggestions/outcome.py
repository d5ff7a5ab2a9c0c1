"""Observes what an edit does to the objects in its namespace."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8scourse.analysis.explain.checks import find_problems
from k8scourse.analysis.manifests.lineage import lineage, reference
from k8scourse.analysis.reasons.words import Severity
from k8scourse.cluster.origins import Reference

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_SETTLE_TIME = "2m"


def settle(fork: BaseCluster, namespace: str) -> dict[Reference, str]:
    """Advance time, and return the first problem, or "", of each Service, claim, workload and pod without an owner."""
    fork.run(_SETTLE_TIME)
    found: dict[Reference, str] = {}
    for resource in ("services", "persistentvolumeclaims", "pods"):
        for obj in fork.view.informers.list(resource, namespace):
            owner = reference(lineage(fork, obj)[-1] if resource == "pods" else obj)
            errors = (
                finding.text for finding in find_problems(fork, resource, obj) if finding.severity is Severity.ERROR
            )
            found[owner] = found.get(owner) or next(errors, "")
    return found
