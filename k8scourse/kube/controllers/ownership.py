"""Which objects a controller owns, adopts or releases: the rules of controller references.

Source: pkg/controller/controller_ref_manager.go, staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/controller_ref.go
"""

from collections.abc import Iterable, Sequence
from typing import Literal

from k8scourse.kube.client.client import Client
from k8scourse.kube.client.component import Component
from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.machinery.labels import Selector
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError

ClaimAction = Literal["own", "adopt", "release", "none"]

NAMESPACE_TERMINATING = "NamespaceTerminating"
"""The Status cause when a create is rejected because the namespace is terminating."""


def controller_reference(owner: Object) -> Object:
    """The owner reference that makes *owner* the controller of an object (metav1.NewControllerRef)."""
    metadata = owner["metadata"]
    return {
        "apiVersion": owner["apiVersion"],
        "kind": owner["kind"],
        "name": metadata["name"],
        "uid": metadata["uid"],
        "controller": True,
        # blockOwnerDeletion: in a foreground deletion, the owner waits for this object.
        "blockOwnerDeletion": True,
    }


def claim_action(owner: Object, selector: Selector, obj: Object) -> ClaimAction:
    """Return whether *owner* keeps, adopts, releases or ignores *obj*.

    An object of another controller is never touched; an owner that is being deleted neither adopts nor releases.
    """
    controller = controller_of(obj)
    deleting = "deletionTimestamp" in owner["metadata"]
    matches = selector.matches(obj["metadata"].get("labels"))
    if controller is not None:
        if controller["uid"] != owner["metadata"]["uid"]:
            return "none"
        if matches:
            return "own"
        # A terminating owner leaves its dependents to the garbage collector.
        return "none" if deleting else "release"
    # Terminating objects are never adopted.
    if deleting or not matches or "deletionTimestamp" in obj["metadata"]:
        return "none"
    return "adopt"


def _is_kept(obj: Object, uid: str, selector: Selector) -> bool:
    return claim_action({"metadata": {"uid": uid}}, selector, obj) == "own"


def claim_objects(
    component: Component,
    resource: str,
    owner: Object,
    selector: Selector,
    candidates: Sequence[Object],
    finalizers: Sequence[str] = (),
) -> list[Object]:
    """Adopt and release *candidates*, and return those that *owner* controls.

    Adopted objects get the *finalizers*. All candidates are processed before the first ApiError is raised.
    """
    uid = owner["metadata"]["uid"]
    if all(judge_each(_is_kept, candidates, uid, selector, owner=f"{uid} {resource}")):
        return list(candidates)
    claimed: list[Object] = []
    failure: ApiError | None = None
    for obj in candidates:
        claim = claim_action(owner, selector, obj)
        try:
            if claim == "adopt":
                with component.because(reason_for(obj, Code.ADOPTED, owner=subject_of(owner))):
                    obj = _patch(component.client, resource, obj, adoption_patch(owner, obj, finalizers))
            elif claim == "release":
                with component.because(reason_for(obj, Code.RELEASED_BY_OWNER, owner=subject_of(owner))):
                    _patch(component.client, resource, obj, release_patch([owner["metadata"]["uid"]], obj))
        except ApiError as error:
            # Ignore objects that were deleted (404) or recreated with another uid (422 on release).
            if error.code != 404 and not (claim == "release" and error.code == 422):
                failure = failure or error
            continue
        if claim in ("own", "adopt"):
            claimed.append(obj)
    if failure is not None:
        raise failure
    return claimed


def _patch(client: Client, resource: str, obj: Object, patch: Object) -> Object:
    metadata = obj["metadata"]
    return client.patch(resource, metadata["name"], patch, metadata.get("namespace", ""))


def adoption_patch(owner: Object, obj: Object, finalizers: Sequence[str] = ()) -> Object:
    """The strategic merge patch that makes *owner* the controller of *obj* and adds *finalizers*."""
    # The uid makes the patch fail if the object was recreated.
    metadata: Object = {"ownerReferences": [controller_reference(owner)], "uid": obj["metadata"]["uid"]}
    if finalizers:
        metadata["finalizers"] = list(finalizers)
    return {"metadata": metadata}


def release_patch(owner_uids: Iterable[str], obj: Object) -> Object:
    """Return the strategic merge patch that removes the references to *owner_uids* from *obj*."""
    # A strategic patch finds the reference by its uid and leaves the others.
    references = [{"$patch": "delete", "uid": uid} for uid in owner_uids]
    return {"metadata": {"uid": obj["metadata"]["uid"], "ownerReferences": references}}


def namespace_terminating(error: ApiError) -> bool:
    """Return whether a create was rejected because its namespace is terminating."""
    return any(cause.get("reason") == NAMESPACE_TERMINATING for cause in error.causes)
