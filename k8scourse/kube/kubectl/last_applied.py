"""The last-applied-configuration annotation of `kubectl apply`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/util/apply.go.
"""

from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kubectl.typed_objects import in_struct_order
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION


def configuration(obj: Object) -> str:
    """Serialize *obj* for the annotation as compact JSON, excluding the annotation itself.

    The trailing newline matches Go's encoder and matters because apply compares strings.
    """
    return go_json(_set_annotation(obj, None)) + "\n"


def with_annotation(obj: Object) -> Object:
    """Return *obj* with its last-applied annotation set."""
    return _set_annotation(obj, configuration(obj))


def without_annotation(obj: Object) -> Object:
    """Return *obj* without the annotation, keeping an empty annotations map."""
    # The empty map is upstream's, too, and can be seen in what `diff` sends.
    return _set_annotation(obj, None)


def update_annotation(obj: Object, *, create: bool) -> Object:
    """Refresh the annotation if *obj* has one or if *create* is true."""
    return with_annotation(obj) if create or original(obj) else obj


def original(obj: Object) -> str:
    """The manifest that was applied last; empty when there was none."""
    # Annotations in a manifest may have any type.
    return unstructured.string_map(obj, "annotations").get(LAST_APPLIED_ANNOTATION, "")


def update_typed_annotation(obj: Object, schemas: Schemas, *, create: bool) -> Object:
    """If *create* is true, annotate a generated object, serializing its fields in Go struct order."""
    if not create:
        return obj
    annotations = unstructured.string_map(obj, "annotations")
    text = go_json(in_struct_order(obj, schemas)) + "\n"
    return unstructured.with_metadata(obj, annotations={**annotations, LAST_APPLIED_ANNOTATION: text})


def _set_annotation(obj: Object, text: str | None) -> Object:
    # The annotation must not hold itself, or it would grow with each apply.
    annotations = {
        key: value
        for key, value in unstructured.string_map(obj, "annotations").items()
        if key != LAST_APPLIED_ANNOTATION
    }
    if text is not None:
        annotations[LAST_APPLIED_ANNOTATION] = text
    return unstructured.with_metadata(obj, annotations=annotations)
