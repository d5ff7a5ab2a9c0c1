"""Selects and runs the explainer for an object's kind."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from http import HTTPStatus
from typing import TYPE_CHECKING

from k8scourse.analysis.explain import scaling
from k8scourse.analysis.explain.common import explain_generic
from k8scourse.analysis.explain.pod import explain_pod
from k8scourse.analysis.explain.policy import explain_policy
from k8scourse.analysis.explain.volumes import explain_claim, explain_volume
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.manifests.lineage import owned_pods, title
from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.reasons.words import Severity, in_full
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, not_found
from k8scourse.kube.machinery.unknown import require_known
from k8scourse.kube.networking.objects import CLUSTER_POLICIES, POLICIES
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


Explainer = Callable[["BaseCluster", Object | None, Reference, Sequence[Decision]], Explanation]
"""Builds the explanation of an object (None if deleted) from the decisions recorded about it."""


EXPLAINERS: Mapping[str, Explainer] = {
    "persistentvolumeclaims": explain_claim,
    "persistentvolumes": explain_volume,
    "pods": explain_pod,
    POLICIES: explain_policy,
    CLUSTER_POLICIES: explain_policy,
    **scaling.EXPLAINERS,
}
"""Resources with a dedicated explainer. All others use the generic one."""


def explain_outage(cluster: BaseCluster, subject: str, lead: str) -> Explanation | None:
    """Explain why requests fail whatever they contain, after the sentence *lead*, or return None if they do not."""
    if problem := cluster.view.api_problem:
        return Explanation(subject, f"{lead} The API server does not respond: {problem}.", BAD)
    if obstacle := cluster.view.etcd_obstacle:
        finding = follow(cluster, obstacle)._replace(severity=Severity.ERROR, lead=lead)
        notes = (finding.remedy,) if finding.remedy else ()
        return Explanation(subject, finding.text, BAD, notes=notes, findings=(finding,))
    return None


def explain_object(cluster: BaseCluster, resource: ResourceInfo, name: str, namespace: str) -> Explanation:
    """Explain one object. Raises ApiError (404) if it never existed."""
    ref = (resource.kind, namespace, name)
    try:
        obj = cluster.get(resource.group_resource, name, namespace=namespace, allow_unknown=True)
    except ApiError as error:
        lead = f"{title(ref)} cannot be read, but running containers continue."
        if error.code >= HTTPStatus.INTERNAL_SERVER_ERROR:
            return explain_outage(cluster, title(ref), lead) or Explanation(title(ref), f"{lead} {error.message}", BAD)
        obj = None
    decisions = cluster.view.journal.about(ref)
    if obj is None and not decisions:
        if (coverage := cluster.view.coverage) is not None and not resource.columns:
            require_known(coverage.unknown_in(namespace, resource.group_resource))
        raise not_found(resource.group_resource, name)
    found = EXPLAINERS.get(resource.group_resource, explain_generic)(cluster, obj, ref, decisions)
    if obj is not None and (caveats := cluster.view.caveats):
        found = _with_caveats(found, caveats.of_object(obj, owned_pods(cluster, obj)))
    if obstacle := cluster.view.etcd_obstacle:
        note = in_full(obstacle)
        return replace(found, notes=(note, *found.notes), warnings=(note, *found.warnings))
    return found


def _with_caveats(explanation: Explanation, caveats: list[str]) -> Explanation:
    return replace(
        explanation,
        tone=PLAIN if caveats and explanation.tone == GOOD else explanation.tone,
        notes=(*explanation.notes, *caveats),
        unchecked=(*explanation.unchecked, *caveats),
        caveats=tuple(caveats),
    )
