"""The revisions of a workload: replica sets of a deployment, controller revisions of the others.

Kubernetes: staging/src/k8s.io/kubectl/pkg/polymorphichelpers (history.go, rollback.go), pkg/util/deployment.
"""

from dataclasses import dataclass

from k8scourse.kube.kinds.validation.equality import semantic_equal
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import strategic
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import REVISION_ANNOTATION

HASH = "pod-template-hash"
"""The label that the Deployment controller adds to its ReplicaSets."""


_WORKLOADS = {"Deployment": "deployment", "StatefulSet": "Statefulset"}
"""How kubectl writes some kinds when it cannot read their objects."""


@dataclass(frozen=True, slots=True)
class Revision:
    """One entry of a history."""

    number: int
    record: Object
    """The ReplicaSet or ControllerRevision."""
    workload: Object
    """What `-o yaml` shows: the ReplicaSet, or the DaemonSet or StatefulSet as it was."""
    template: Object
    """The pod template."""


def revisions(session: Session, info: Info) -> tuple[Object, list[Revision]]:
    """Return the current workload and its revisions. Raises KubectlError."""
    kind = info.resource.kind
    # The inconsistent capitalization matches upstream.
    name = _WORKLOADS.get(kind, kind)
    try:
        workload = session.api.get(info.resource, info.namespace, info.name)
    except ApiError as error:
        raise KubectlError(f"failed to retrieve {name} {info.name}: {error.message}") from error
    if kind == "Deployment":
        try:
            old, new = replica_sets(session, workload)
        except ApiError as error:
            text = f"failed to retrieve replica sets from deployment {info.name}: {error.message}"
            raise KubectlError(text) from error
        listed = [(revision_of(each), each) for each in (*old, *new)]
        return workload, [
            # Skip ReplicaSets with an invalid revision.
            Revision(number, each, each, each["spec"].get("template") or {})
            for number, each in listed
            if number >= 0
        ]
    try:
        records = _owned(session, "ControllerRevision", workload)
    except ApiError as error:
        raise KubectlError(f"unable to find history controlled by {kind} {info.name}: {error.message}") from error
    schema = session.schemas.for_kind(info.resource.group_version, kind)
    found: list[Revision] = []
    for record in records:
        # A ControllerRevision stores a patch, so apply it to reconstruct the workload.
        applied = strategic.strategic_merge_patch(workload, record.get("data") or {}, schema)
        found.append(Revision(record.get("revision", 0), record, applied, applied["spec"]["template"]))
    return workload, found


def revision_of(obj: Object) -> int:
    """Return the revision annotation as an integer: 0 if missing, or -1 if invalid."""
    text = (obj["metadata"].get("annotations") or {}).get(REVISION_ANNOTATION, "0")
    return int(text) if text.removeprefix("-").isdigit() else -1


def replica_sets(session: Session, deployment: Object) -> tuple[list[Object], list[Object]]:
    """The deployment's replica sets: old ones, and the oldest one of the present template (at most one).

    A template can have more than one ReplicaSet, say after an upgrade of the cluster (FindNewReplicaSet).
    """
    owned = _owned(session, "ReplicaSet", deployment)
    owned.sort(key=lambda each: (each["metadata"].get("creationTimestamp", ""), each["metadata"]["name"]))
    template = deployment["spec"].get("template") or {}
    new = [each for each in owned if equal_ignoring_hash(each["spec"].get("template") or {}, template)][:1]
    return [each for each in owned if each not in new], new


def _owned(session: Session, kind: str, owner: Object) -> list[Object]:
    resource = session.resource_of("apps/v1", kind)
    selector = str(selector_from(owner["spec"].get("selector")))
    # The selector alone could catch those of another deployment.
    listed = session.api.list(resource, owner["metadata"]["namespace"], labelSelector=selector)
    uid = owner["metadata"].get("uid")
    head = {"apiVersion": "apps/v1", "kind": kind}
    return [{**head, **each} for each in listed.get("items") or [] if _controller_uid(each) == uid]


def _controller_uid(obj: Object) -> str | None:
    owners = obj["metadata"].get("ownerReferences") or []
    return next((owner.get("uid") for owner in owners if owner.get("controller")), None)


def equal_ignoring_hash(left: Object, right: Object) -> bool:
    """Return whether two pod templates are equal, ignoring the pod-template-hash label."""
    return semantic_equal(without_hash(left), without_hash(right))


def without_hash(template: Object) -> Object:
    """Return a pod template without the pod-template-hash label."""
    metadata = template.get("metadata") or {}
    # The deployment's own template never has the label.
    labels = {key: value for key, value in (metadata.get("labels") or {}).items() if key != HASH}
    return {**template, "metadata": {**metadata, "labels": labels}}
