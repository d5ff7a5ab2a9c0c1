"""ReplicationController, the predecessor of ReplicaSet.

Sources: kubernetes pkg/apis/core/v1/defaults.go; pkg/registry/core/replicationcontroller/strategy.go;
pkg/apis/core/validation/validation.go ValidateReplicationController and following;
pkg/printers/internalversion/printers.go.
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.kinds.apps.workloads import (
    NO_MATCH,
    check_always_running,
    check_replica_counts,
    check_status_numbers,
    fill_missing,
    new_workload,
    replica_cells,
    replica_fields,
    warnings_on_change,
    workload_warnings,
)
from k8scourse.kube.kinds.cells import label_map
from k8scourse.kube.kinds.generation import next_generation
from k8scourse.kube.kinds.kind import Kind
from k8scourse.kube.kinds.pod_spec.template import check_pod_template, default_pod_template
from k8scourse.kube.kinds.validation.object_meta import check_metadata, check_metadata_update
from k8scourse.kube.kinds.validation.support import Errors, check_nonnegative
from k8scourse.kube.machinery.field import FieldError, invalid, required
from k8scourse.kube.machinery.objects import Object

_COUNTS = ("replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas", "observedGeneration")

Controller = Mapping[str, Any]


def _default_replication_controller(controller: dict[str, Any]) -> None:
    """Set defaults. The selector and labels default to the template's labels."""
    spec = controller.setdefault("spec", {})
    template = spec.get("template")
    labels = ((template or {}).get("metadata") or {}).get("labels")
    # Unlike in apps/v1, the selector is optional.
    if labels:
        if not spec.get("selector"):
            spec["selector"] = dict(labels)
        metadata = controller.setdefault("metadata", {})
        if not metadata.get("labels"):
            metadata["labels"] = dict(labels)
    fill_missing(spec, replicas=1)
    if template is not None:
        default_pod_template(template)


def validate_replication_controller(controller: Controller) -> list[FieldError]:
    """Return the validation errors for a ReplicationController."""
    errors = check_metadata(controller["metadata"], namespaced=True)
    _check_spec(errors, controller["spec"])
    return errors


def validate_replication_controller_update(new: Controller, old: Controller) -> list[FieldError]:
    """Return the validation errors for an update. Unlike in newer workload kinds, the selector is mutable."""
    errors = check_metadata_update(new["metadata"], old["metadata"])
    _check_spec(errors, new["spec"])
    return errors


def validate_replication_controller_status_update(new: Controller, old: Controller) -> list[FieldError]:
    """Return the validation errors for a status update."""
    errors = check_status_numbers(new, old, _COUNTS)
    check_replica_counts(errors, new.get("status") or {}, "fullyLabeledReplicas")
    return errors


def _check_spec(errors: Errors, spec: Mapping[str, Any]) -> None:
    check_nonnegative(errors, "spec.minReadySeconds", spec.get("minReadySeconds"))
    selector = spec.get("selector") or {}
    if not selector:
        errors.append(required("spec.selector"))
    if spec.get("replicas") is None:
        errors.append(required("spec.replicas"))
    check_nonnegative(errors, "spec.replicas", spec.get("replicas"))
    template = spec.get("template")
    if template is None:
        errors.append(required("spec.template"))
        return
    labels = (template.get("metadata") or {}).get("labels")
    # The selector is a plain map that must be a subset of the labels.
    if not selector.items() <= (labels or {}).items():
        errors.append(invalid("spec.template.metadata.labels", labels, NO_MATCH))
    check_pod_template(errors, template, "spec.template")
    check_always_running(errors, template["spec"], "ReplicationController")


def _replication_controller_row(obj: Object, now: int) -> list[Any]:
    """NAME DESIRED CURRENT READY AGE CONTAINERS IMAGES SELECTOR; the selector is a plain map."""
    return [*replica_cells(obj, now), label_map(obj["spec"].get("selector"))]


REPLICATION_CONTROLLER = Kind(
    group="",
    name="ReplicationController",
    default=_default_replication_controller,
    prepare_for_create=new_workload(replicas=0),
    prepare_for_update=next_generation,
    validate=validate_replication_controller,
    validate_update=validate_replication_controller_update,
    validate_status_update=validate_replication_controller_status_update,
    warnings_on_create=workload_warnings,
    warnings_on_update=warnings_on_change,
    selectable_fields=replica_fields,
    has_status=True,
    # This default predates the garbage collector, when clients deleted the pods themselves.
    default_propagation="Orphan",
    columns="Name|Desired|Current|Ready|Age|Containers*|Images*|Selector*",
    row=_replication_controller_row,
)
