"""Per-kind information for field management: the schema and the fields that a write resets.

Source: GetResetFields in pkg/registry/*/*/strategy.go
"""

from collections.abc import Mapping
from functools import cache
from typing import Any

from k8scourse.kube.apiserver.managed_fields.field_sets import EMPTY, FieldSet
from k8scourse.kube.apiserver.managed_fields.ownership import KindSchema
from k8scourse.kube.kinds.shapes import DEDUCED, Shape, struct_shape, zero_struct

_STATUS = FieldSet.of([("f:status",)])
_SPEC = FieldSet.of([("f:spec",)])
_SPEC_AND_LABELS = FieldSet.of([("f:spec",), ("f:metadata", "f:labels")])
_METADATA_AND_SPEC = FieldSet.of([("f:metadata",), ("f:spec",)])
_POD_STATUS = FieldSet.of([("f:spec",), ("f:metadata", "f:deletionTimestamp"), ("f:metadata", "f:ownerReferences")])

# The resources whose GetResetFields differs from the default below.
_IGNORED: Mapping[tuple[str, str], FieldSet] = {
    ("deployments.apps", "status"): _SPEC_AND_LABELS,
    ("pods", "status"): _POD_STATUS,
    ("flowschemas.flowcontrol.apiserver.k8s.io", "status"): _METADATA_AND_SPEC,
    ("prioritylevelconfigurations.flowcontrol.apiserver.k8s.io", "status"): _METADATA_AND_SPEC,
    ("customresourcedefinitions.apiextensions.k8s.io", "status"): _METADATA_AND_SPEC,
    ("servicecidrs.networking.k8s.io", "status"): _METADATA_AND_SPEC,
    ("volumeattachments.storage.k8s.io", "status"): _METADATA_AND_SPEC,
}


def ignored_fields(group_resource: str, subresource: str, *, has_status: bool) -> FieldSet:
    """Return the fields that a write to this resource or subresource resets and therefore cannot own."""
    if subresource == "status":
        # Most status writes reset nothing but the spec.
        return _IGNORED.get((group_resource, subresource), _SPEC)
    if subresource in ("", "finalize") and has_status:
        # A write to the main resource cannot change or own the status.
        return _STATUS
    return EMPTY


# Shapes are large and the same for all clusters.
@cache
def builtin_kind(struct: str) -> KindSchema:
    """Return the Kind for a built-in type such as 'apps/v1.Deployment'."""
    return KindSchema(struct_shape(struct), lambda: zero_struct(struct))


def custom_kind(shape: Shape) -> KindSchema:
    """Return the Kind for a custom resource, whose empty object has only metadata."""

    def empty_object() -> Mapping[str, Any]:
        return {"metadata": {"creationTimestamp": None}}

    return KindSchema(shape, empty_object)


# Built-in kinds always have a schema; custom resources may not.
UNTYPED = custom_kind(DEDUCED)
"""The Kind for resources without a schema."""
