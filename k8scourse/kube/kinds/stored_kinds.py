"""A generic strategy for kinds that are stored with only metadata validation.

Sources: kubernetes staging/src/k8s.io/apiserver/pkg/registry/rest; which kinds count generations:
pkg/registry/*/*/strategy.go; columns: pkg/printers/internalversion/printers.go, and kube-aggregator
pkg/registry/apiservice/etcd/etcd.go.
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.kinds.cells import NONE, container_cells, creation_age, label_map
from k8scourse.kube.kinds.generation import bump_generation, init_generation
from k8scourse.kube.kinds.kind import Row
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kinds.strategy import Strategy, cluster_object_fields, object_fields, preserve_field
from k8scourse.kube.kinds.validation.equality import semantic_equal
from k8scourse.kube.kinds.validation.object_meta import check_metadata, check_metadata_update
from k8scourse.kube.machinery import duration
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.objects import Object

# The kinds whose generation increments when anything except metadata and status changes.
_KINDS_WITH_GENERATION = frozenset(
    {
        ("", "PodTemplate"),
        ("admissionregistration.k8s.io", "MutatingAdmissionPolicy"),
        ("admissionregistration.k8s.io", "MutatingAdmissionPolicyBinding"),
        ("admissionregistration.k8s.io", "ValidatingAdmissionPolicy"),
        ("admissionregistration.k8s.io", "ValidatingAdmissionPolicyBinding"),
        ("apiextensions.k8s.io", "CustomResourceDefinition"),
        ("flowcontrol.apiserver.k8s.io", "FlowSchema"),
        ("flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration"),
        ("networking.k8s.io", "NetworkPolicy"),
        ("resource.k8s.io", "DeviceClass"),
        ("resource.k8s.io", "DeviceTaintRule"),
        ("resource.k8s.io", "ResourceSlice"),
    }
)
_SPEC_FIELDS = {
    ("certificates.k8s.io", "CertificateSigningRequest"): ("signerName",),
    ("resource.k8s.io", "ResourceSlice"): ("driver", "nodeName"),
}
"""The spec fields available to field selectors."""
_ANY_FINALIZER = frozenset({"admissionregistration.k8s.io", "apiregistration.k8s.io", "node.k8s.io"})
"""The API groups that allow unqualified finalizer names."""
_NON_CONTENT_FIELDS = ("apiVersion", "kind", "metadata", "status")
_SECOND = 1_000_000_000


def generic_strategy(resource: ResourceInfo, *, any_finalizer: bool = False) -> Strategy:
    """Return the default strategy for a resource. *any_finalizer* allows unqualified finalizer names."""
    has_status = "status" in resource.subresources
    counts = (resource.group, resource.kind) in _KINDS_WITH_GENERATION
    any_finalizer = any_finalizer or resource.group in _ANY_FINALIZER

    def prepare_for_create(obj: Object) -> None:
        if has_status:
            obj["status"] = {}
        if counts:
            init_generation(obj)

    def prepare_for_update(new: Object, old: Object) -> None:
        if has_status:
            preserve_field(new, old, "status")
        if counts and not semantic_equal(_content(new), _content(old)):
            bump_generation(new, old)

    def prepare_for_status_update(new: Object, old: Object) -> None:
        # A status update cannot change other fields.
        for name in {*new, *old}.difference(_NON_CONTENT_FIELDS):
            # Kinds without a spec keep their content in top-level fields.
            preserve_field(new, old, name)

    def validate(obj: Object) -> list[FieldError]:
        return check_metadata(obj["metadata"], namespaced=resource.namespaced, any_finalizer=any_finalizer)

    def validate_update(new: Object, old: Object) -> list[FieldError]:
        return check_metadata_update(new["metadata"], old["metadata"], any_finalizer=any_finalizer)

    def selectable_fields(obj: Mapping[str, Any]) -> dict[str, str]:
        spec = obj.get("spec") or {}
        names = _SPEC_FIELDS.get((resource.group, resource.kind), ())
        own = {f"spec.{name}": spec.get(name) or "" for name in names}
        return {**(object_fields(obj) if resource.namespaced else cluster_object_fields(obj)), **own}

    return Strategy(
        prepare_for_create=prepare_for_create,
        prepare_for_update=prepare_for_update,
        prepare_for_status_update=prepare_for_status_update,
        validate=validate,
        validate_update=validate_update,
        validate_status_update=validate_update,
        selectable_fields=selectable_fields,
        has_status=has_status,
    )


def _content(obj: Object) -> Object:
    return {name: value for name, value in obj.items() if name not in _NON_CONTENT_FIELDS}


def pod_template_row(obj: Object, now: int) -> list[Any]:
    """NAME CONTAINERS IMAGES POD-LABELS."""
    template = obj.get("template") or {}
    labels = (template.get("metadata") or {}).get("labels")
    return [obj["metadata"]["name"], *container_cells(template.get("spec") or {}), label_map(labels)]


def scale_row(obj: Object, now: int) -> list[Any]:
    """NAME DESIRED AVAILABLE AGE."""
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    return [obj["metadata"]["name"], spec.get("replicas", 0), status.get("replicas", 0), creation_age(obj, now)]


def _spec(obj: Object) -> Object:
    return obj.get("spec") or {}


def service_cidr_row(obj: Object, now: int) -> list[Any]:
    """NAME CIDRS AGE."""
    return [obj["metadata"]["name"], ",".join(_spec(obj).get("cidrs") or ()), creation_age(obj, now)]


def runtime_class_row(obj: Object, now: int) -> list[Any]:
    """NAME HANDLER AGE."""
    return [obj["metadata"]["name"], obj.get("handler", ""), creation_age(obj, now)]


def certificate_request_row(obj: Object, now: int) -> list[Any]:
    """NAME AGE SIGNERNAME REQUESTOR REQUESTEDDURATION CONDITION."""
    spec = _spec(obj)
    seconds = spec.get("expirationSeconds")
    return [
        obj["metadata"]["name"],
        creation_age(obj, now),
        spec.get("signerName") or NONE,
        spec.get("username", ""),
        NONE if seconds is None else duration.human_duration(seconds * _SECOND),
        _certificate_state(obj.get("status") or {}),
    ]


def _certificate_state(found: Object) -> str:
    """Return Denied, Approved or Pending, followed by Failed and Issued if they apply."""
    types = {condition["type"] for condition in found.get("conditions") or ()}
    state = next((name for name in ("Denied", "Approved") if name in types), "Pending")
    return state + ",Failed" * ("Failed" in types) + ",Issued" * bool(found.get("certificate"))


def api_service_row(obj: Object, now: int) -> list[Any]:
    """NAME SERVICE AVAILABLE AGE."""
    service = _spec(obj).get("service")
    conditions = (obj.get("status") or {}).get("conditions") or ()
    # The condition is missing until the aggregator has checked the service.
    available = next((one for one in conditions if one["type"] == "Available"), {"status": "Unknown"})
    state = available["status"]
    if state != "True" and available.get("reason"):
        state = f"{state} ({available['reason']})"
    # Without a service the API server itself serves the group.
    where = f"{service.get('namespace', '')}/{service.get('name', '')}" if service else "Local"
    return [obj["metadata"]["name"], where, state, creation_age(obj, now)]


COLUMNS: Mapping[tuple[str, str], tuple[str, Row]] = {
    ("", "PodTemplate"): ("Name|Containers|Images|Pod Labels", pod_template_row),
    ("apiregistration.k8s.io", "APIService"): ("Name|Service|Available|Age", api_service_row),
    ("autoscaling", "Scale"): ("Name|Desired|Available|Age", scale_row),
    ("certificates.k8s.io", "CertificateSigningRequest"): (
        "Name|Age|SignerName|Requestor|RequestedDuration|Condition",
        certificate_request_row,
    ),
    ("networking.k8s.io", "ServiceCIDR"): ("Name|CIDRs|Age", service_cidr_row),
    ("node.k8s.io", "RuntimeClass"): ("Name|Handler|Age", runtime_class_row),
}
"""The column headers and row function for each kind. Other kinds show their creation time."""
