"""Reads one object, and runs the explainer for its kind."""

from collections.abc import Callable, Mapping, Sequence
from http import HTTPStatus
from typing import TYPE_CHECKING

from k8scourse.analysis.explain import scaling
from k8scourse.analysis.explain.common import draft_deleted, draft_generic
from k8scourse.analysis.explain.deeper_causes import add_deeper_causes
from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explain.effects import add_effects
from k8scourse.analysis.explain.history import lives
from k8scourse.analysis.explain.pod import draft_pod
from k8scourse.analysis.explain.policy import draft_policy
from k8scourse.analysis.explain.volumes import draft_claim, draft_volume
from k8scourse.analysis.explanation import Explanation, NoteKind
from k8scourse.analysis.manifests.lineage import owned_pods, title
from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.reasons.words import Severity
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.kube.autoscaling.horizontal_controller import AUTOSCALERS
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, not_found
from k8scourse.kube.machinery.unknown import require_known
from k8scourse.kube.networking.objects import CLUSTER_POLICIES, POLICIES
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


Explainer = Callable[["BaseCluster", Object, Sequence[Decision]], Draft]
"""Begins the explanation of an object, given the decisions recorded about it."""

EXPLAINERS: Mapping[str, Explainer] = {
    "persistentvolumeclaims": draft_claim,
    "persistentvolumes": draft_volume,
    "pods": draft_pod,
    POLICIES: draft_policy,
    CLUSTER_POLICIES: draft_policy,
    AUTOSCALERS: scaling.draft_autoscaler,
    "scaledobjects.keda.sh": scaling.draft_keda_object,
    "scaledjobs.keda.sh": scaling.draft_keda_object,
}
"""Resources with a dedicated explainer. All others use the generic one."""


def explain_outage(cluster: BaseCluster, subject: str, lead: str) -> Explanation | None:
    """Explain why requests fail whatever they contain, after the sentence *lead*, or return None if they do not."""
    if not (cluster.view.api_problem or cluster.view.etcd_obstacle):
        return None
    return _draft_outage(cluster, subject, lead).finish()


def _draft_outage(cluster: BaseCluster, subject: str, lead: str, error: str = "") -> Draft:
    draft = Draft(subject, BAD)
    if problem := cluster.view.api_problem:
        draft.say(Part.FINDINGS, lead, f"The API server does not respond: {problem}.")
    elif obstacle := cluster.view.etcd_obstacle:
        finding = follow(cluster, obstacle)._replace(severity=Severity.ERROR, lead=lead)
        draft.findings.append(finding)
        draft.say(Part.FINDINGS, finding.text)
        draft.note(NoteKind.REMEDY, [finding.remedy])
    else:
        draft.say(Part.FINDINGS, lead, error)
    return draft


def explain_object(cluster: BaseCluster, resource: ResourceInfo, name: str, namespace: str) -> Explanation:
    """Explain what is wrong with one object, for Check, which knows from its goals what is intended."""
    return draft_object(cluster, resource, name, namespace).finish()


def draft_with_effects(cluster: BaseCluster, resource: ResourceInfo, name: str, namespace: str) -> Draft:
    """Collect what is wrong with one object and why, or else what its settings amount to."""
    draft = draft_object(cluster, resource, name, namespace)
    if draft.tone == BAD:
        add_deeper_causes(cluster, draft)
    elif obj := cluster.view.informers.get(resource.group_resource, name, namespace):
        add_effects(cluster, draft, resource, obj)
    return draft


def draft_object(cluster: BaseCluster, resource: ResourceInfo, name: str, namespace: str) -> Draft:
    """Collect the state of one object. Raises ApiError (404) if it never existed."""
    ref = (resource.kind, namespace, name)
    try:
        obj = cluster.get(resource.group_resource, name, namespace=namespace, allow_unknown=True)
    except ApiError as error:
        if error.code >= HTTPStatus.INTERNAL_SERVER_ERROR:
            lead = f"{title(ref)} cannot be read, but running containers continue."
            return _draft_outage(cluster, title(ref), lead, error.message)
        obj = None
    decisions = cluster.view.journal.about(ref)
    if obj is not None:
        draft = EXPLAINERS.get(resource.group_resource, draft_generic)(cluster, obj, decisions)
    elif decisions or lives(cluster, ref):
        draft = draft_deleted(cluster, ref, decisions)
    else:
        if (coverage := cluster.view.coverage) is not None and not resource.columns:
            require_known(coverage.unknown_in(namespace, resource.group_resource))
        raise not_found(resource.group_resource, name)
    copy = cluster.view.caveats
    caveats = copy.of_object(obj, owned_pods(cluster, obj)) if copy and obj else []
    draft.note(NoteKind.CAVEAT, caveats)
    if obstacle := cluster.view.etcd_obstacle:
        finding = follow(cluster, obstacle)
        draft.say(Part.NEIGHBOR, finding.text, kind=NoteKind.WARNING)
        draft.note(NoteKind.REMEDY, [finding.remedy])
    if draft.tone == GOOD and (caveats or obstacle):
        draft.tone = PLAIN
    return draft
