"""The owner references that implement a StatefulSet's PersistentVolumeClaim retention policy.

Source: pkg/controller/statefulset/stateful_set_utils.go (isClaimOwnerUpToDate, updateClaimOwnerRefForSetAndPod)
"""

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.ownership import controller_reference
from k8scourse.kube.controllers.statefulset_rules import claim_name, ordinal_of, ordinals

SET_KIND = ("apps/v1", "StatefulSet")
POD_KIND = ("v1", "Pod")

_Kind = tuple[str, str]


def new_claim(owner: Object, template: Object, ordinal: int) -> Object:
    """Build the claim for the pod with *ordinal* from a volume claim template."""
    metadata = {**template["metadata"], "name": claim_name(owner, template, ordinal)}
    metadata["namespace"] = owner["metadata"]["namespace"]
    # Labels of the selector are added, so that `kubectl get pvc -l app=web` finds them.
    labels = {**(metadata.get("labels") or {}), **(owner["spec"]["selector"].get("matchLabels") or {})}
    if labels:
        metadata["labels"] = labels
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": template["spec"]}


def retention(owner: Object) -> tuple[bool, bool]:
    """Return whether the whenDeleted and whenScaled policies are Delete."""
    policy = owner["spec"].get("persistentVolumeClaimRetentionPolicy") or {}
    # Retain is the default for both: data outlives the set.
    return policy.get("whenDeleted") == "Delete", policy.get("whenScaled") == "Delete"


def is_up_to_date(claim: Object, owner: Object, pod: Object) -> bool:
    """Return whether the claim's owner references need no update."""
    # A claim with a stale owner is about to be garbage collected and must not be changed.
    if has_stale_reference(claim, owner, SET_KIND) or has_stale_reference(claim, pod, POD_KIND):
        return True
    by_set, by_pod = _owned_by(claim, owner), _owned_by(claim, pod)
    if has_unexpected_controller(claim, owner, pod):
        # Another controller manages the claim, so neither the set nor the pod may own it.
        return not (by_set or by_pod)
    if _has_non_controller_owner(claim, owner, pod):
        return False
    return (by_set, by_pod) == _desired_owners(owner, pod)


def updated_references(claim: Object, owner: Object, pod: Object) -> list[Object]:
    """Return the owner references that the retention policy requires."""
    references = [
        reference
        # Remove the set and the pod, then add back the required ones.
        for reference in _references(claim)
        if not _refers_to(reference, owner, SET_KIND) and not _refers_to(reference, pod, POD_KIND)
    ]
    if has_unexpected_controller(claim, owner, pod):
        return references
    by_set, by_pod = _desired_owners(owner, pod)
    desired = [*([owner] if by_set else []), *([pod] if by_pod else [])]
    present = {reference["uid"] for reference in references}
    return [*references, *(controller_reference(obj) for obj in desired if obj["metadata"].get("uid") not in present)]


def has_stale_reference(claim: Object, obj: Object, kind: _Kind) -> bool:
    """Return whether the claim references an earlier object with the same name as *obj*."""
    for reference in _references(claim):
        if _refers_to(reference, obj, kind):
            return reference["uid"] != obj["metadata"].get("uid")
    return False


def has_unexpected_controller(claim: Object, owner: Object, pod: Object) -> bool:
    """Return whether another controller conflicts with a Delete retention policy for the claim."""
    if not any(retention(owner)):
        return False
    for reference in _references(claim):
        for obj, kind in ((owner, SET_KIND), (pod, POD_KIND)):
            if _refers_to(reference, obj, kind):
                if reference["uid"] != obj["metadata"].get("uid"):
                    return True
                # A reference to the set or the pod is expected.
                break
        else:
            if reference.get("controller"):
                return True
    return False


def _desired_owners(owner: Object, pod: Object) -> tuple[bool, bool]:
    """Whether the set and the pod should own the claim."""
    when_deleted, when_scaled = retention(owner)
    scaled_down = ordinal_of(pod) not in ordinals(owner)
    if not when_scaled:
        return when_deleted, False
    # After a scale-down, the pod owns the claim so that both are deleted together.
    return when_deleted and not scaled_down, scaled_down


def _has_non_controller_owner(claim: Object, owner: Object, pod: Object) -> bool:
    uids = {owner["metadata"].get("uid"), pod["metadata"].get("uid")}
    return any(reference["uid"] in uids and not reference.get("controller") for reference in _references(claim))


def _owned_by(claim: Object, obj: Object) -> bool:
    return any(reference["uid"] == obj["metadata"].get("uid") for reference in _references(claim))


def _refers_to(reference: Object, obj: Object, kind: _Kind) -> bool:
    return (reference["apiVersion"], reference["kind"]) == kind and reference["name"] == obj["metadata"]["name"]


def _references(claim: Object) -> list[Object]:
    return claim["metadata"].get("ownerReferences") or []
