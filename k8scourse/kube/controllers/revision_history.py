"""ControllerRevision helpers shared by DaemonSets and StatefulSets.

A revision stores a patch that restores a pod template. Both the revision and its pods are labeled with the template's
hash. Each controller has its own retention rules.

Source: pkg/controller/history/controller_history.go, pkg/controller/daemon/update.go (snapshot)
"""

from k8scourse.kube.client.component import Component
from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.ownership import controller_reference
from k8scourse.kube.machinery.copying import sorted_json
from k8scourse.kube.machinery.status import ApiError

REVISIONS = "controllerrevisions.apps"


def revision_data(owner: Object) -> Object:
    """Return the patch that restores the owner's current template.

    `$patch: replace` ensures that fields added by later templates are removed.
    """
    return {"spec": {"template": {**owner["spec"]["template"], "$patch": "replace"}}}


def new_revision(owner: Object, prefix: str, digest: str, number: int, label: str) -> Object:
    """Build a revision of the owner's current template, named from *prefix* and *digest*.

    *label* is the kind-specific label key for the digest.
    """
    metadata, template = owner["metadata"], owner["spec"]["template"]
    own: Object = {
        "name": f"{prefix}-{digest}",
        "namespace": metadata["namespace"],
        "labels": {**((template.get("metadata") or {}).get("labels") or {}), label: digest},
        "ownerReferences": [controller_reference(owner)],
    }
    if metadata.get("annotations"):
        own["annotations"] = metadata["annotations"]
    return {
        "apiVersion": "apps/v1",
        "kind": "ControllerRevision",
        "metadata": own,
        # Sorted like Go's encoder does: `kubectl rollout history` and controllers compare the raw data.
        "data": sorted_json(revision_data(owner)),
        "revision": number,
    }


def store_revision(component: Component, revision: Object) -> Object:
    """Create a revision, or return an existing one with the same name and template.

    Raises ApiError. AlreadyExists indicates a hash collision, which the caller must count.
    """
    metadata = revision["metadata"]
    try:
        return component.client.create(REVISIONS, revision, metadata["namespace"])
    except ApiError as error:
        if error.reason != "AlreadyExists":
            raise
        present = component.client.get(REVISIONS, metadata["name"], metadata["namespace"])
        # Different data under the same name is a hash collision.
        if present.get("data") != revision["data"]:
            raise
        return present


def delete_revision(component: Component, revision: Object) -> None:
    """Delete one revision; raises ApiError."""
    metadata = revision["metadata"]
    component.client.delete(REVISIONS, metadata["name"], metadata["namespace"])
