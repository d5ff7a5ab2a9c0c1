"""Determines the default StorageClass and the class of a claim or volume.

Sources: kubernetes pkg/volume/util/storageclass.go GetDefaultClass; staging/src/k8s.io/component-helpers/storage/volume
PersistentVolumeClaimHasClass.
"""

from collections.abc import Callable, Iterable

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import STORAGE_CLASS_ANNOTATION

DEFAULT_ANNOTATIONS = (
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
)


def has_class(claim: Object) -> bool:
    """Return whether a claim specifies a class, including the empty string."""
    annotations = claim["metadata"].get("annotations") or {}
    # An empty class explicitly disables dynamic provisioning.
    return STORAGE_CLASS_ANNOTATION in annotations or (claim.get("spec") or {}).get("storageClassName") is not None


def class_of(obj: Object) -> str:
    """Return the storage class of a claim or volume. The annotation takes precedence over the field."""
    annotated = annotation_of(obj, STORAGE_CLASS_ANNOTATION)
    return annotated if annotated is not None else obj["spec"].get("storageClassName") or ""


def annotation_of(item: Object, key: str) -> str | None:
    """Return the value of an annotation, or None."""
    return (item["metadata"].get("annotations") or {}).get(key)


def is_default_class(storage_class: Object) -> bool:
    """Return whether a StorageClass has a default-class annotation with the exact value "true"."""
    return any(annotation_of(storage_class, name) == "true" for name in DEFAULT_ANNOTATIONS)


def default_class[Item: Object](
    classes: Iterable[Item], read: Callable[[Item, str], str | None] = annotation_of
) -> str | None:
    """Return the name of the default StorageClass, or None. If there are several, pick the newest, then by name.

    *read* returns the value of a class's annotation and may record the access.
    """
    # Do not short-circuit: the journal must record reads of both annotations.
    marked = [item["metadata"] for item in classes if "true" in [read(item, name) for name in DEFAULT_ANNOTATIONS]]
    if not marked:
        return None
    newest = max(metadata.get("creationTimestamp") or "" for metadata in marked)
    # Timestamps have one-second resolution, so classes from the same manifest often tie.
    return min(item["name"] for item in marked if (item.get("creationTimestamp") or "") == newest)
