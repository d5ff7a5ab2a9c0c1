"""Resources that share storage with another API: events.k8s.io Events and autoscaling/v1 autoscalers.

They are stored as core Events and autoscaling/v2 autoscalers, with one resourceVersion for both APIs. A request is
decoded and validated in its own version, executed on the storage version, and its response is converted back.

Sources: pkg/apis/events/v1/conversion.go, pkg/apis/autoscaling/v1/conversion.go and
pkg/kubeapiserver/default_storage_factory_builder.go
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from k8scourse.kube.apiserver import rest, writing
from k8scourse.kube.apiserver.decode import decode
from k8scourse.kube.apiserver.patching import apply_patch, check_options, read_patch
from k8scourse.kube.apiserver.request import APPLY_PATCH, PROTOBUF
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.watch import Watch
from k8scourse.kube.kinds.catalog import strategy_for
from k8scourse.kube.kinds.core.event import CORE_NAMES
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object

# The mapping is one-to-one, so it can be inverted.
_EVENT_NAMES = {core: name for name, core in CORE_NAMES.items()}
_CPU = "cpu"


class Conversion(NamedTuple):
    """A resource's storage version and the conversions to and from it."""

    stored_version: str
    to_stored: Callable[[Object, Object | None], Object]
    """Takes the new object and the stored object that it replaces, if any."""
    from_stored: Callable[[Object], Object]
    labels: Mapping[str, str]
    """Field selector names that differ in the storage version."""


def _event_to_core(event: Object, old: Object | None) -> Object:
    return {CORE_NAMES.get(name, name): value for name, value in event.items()}


def _event_from_core(event: Object) -> Object:
    return {_EVENT_NAMES.get(name, name): value for name, value in event.items()}


def _is_cpu_utilization(metric: Mapping[str, Any]) -> bool:
    """Return whether a metric is CPU utilization, the only one that autoscaling/v1 supports."""
    # All other metrics exist only in the storage version.
    resource = metric.get("resource") or {}
    holder = resource.get("target") or resource.get("current") or {}
    return metric.get("type") == "Resource" and resource.get("name") == _CPU and "averageUtilization" in holder


def _autoscaler_to_v2(autoscaler: Object, old: Object | None) -> Object:
    spec = dict(autoscaler["spec"])
    percent = spec.pop("targetCPUUtilizationPercentage", None)
    before = (old or {}).get("spec") or {}
    # Fields that v1 cannot express must survive a v1 update. Kubernetes round-trips them through annotations; the
    # simulator copies them from the stored object.
    metrics = [metric for metric in before.get("metrics") or () if not _is_cpu_utilization(metric)]
    if percent is not None:
        # The CPU metric comes last, as in the upstream conversion.
        target = {"type": "Utilization", "averageUtilization": percent}
        metrics.append({"type": "Resource", "resource": {"name": _CPU, "target": target}})
    if metrics:
        spec["metrics"] = metrics
    if "behavior" in before:
        spec["behavior"] = before["behavior"]
    found = dict(autoscaler.get("status") or {})
    percent = found.pop("currentCPUUtilizationPercentage", None)
    if percent is not None:
        current = {"name": _CPU, "current": {"averageUtilization": percent}}
        found["currentMetrics"] = [{"type": "Resource", "resource": current}]
    return {**autoscaler, "spec": spec, "status": found}


def _autoscaler_from_v2(autoscaler: Object) -> Object:
    # Other metrics are omitted from the response but remain in storage.
    spec = {name: value for name, value in autoscaler["spec"].items() if name not in ("metrics", "behavior")}
    for metric in autoscaler["spec"].get("metrics") or ():
        if _is_cpu_utilization(metric):
            spec["targetCPUUtilizationPercentage"] = metric["resource"]["target"]["averageUtilization"]
    found = dict(autoscaler.get("status") or {})
    found.pop("conditions", None)
    for metric in found.pop("currentMetrics", None) or ():
        if _is_cpu_utilization(metric):
            found["currentCPUUtilizationPercentage"] = metric["resource"]["current"]["averageUtilization"]
    return {**autoscaler, "spec": spec, "status": found}


CONVERSIONS: Mapping[tuple[str, str], Conversion] = {
    ("events.k8s.io/v1", "Event"): Conversion(
        "v1",
        _event_to_core,
        _event_from_core,
        {
            "reportingController": "reportingComponent",
            **{
                f"regarding.{name}": f"involvedObject.{name}"
                for name in ("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")
            },
        },
    ),
    ("autoscaling/v1", "HorizontalPodAutoscaler"): Conversion(
        "autoscaling/v2", _autoscaler_to_v2, _autoscaler_from_v2, {}
    ),
}


def conversion_of(call: RequestContext) -> Conversion | None:
    """Return the conversion for the request's resource, or None if it needs none."""
    return CONVERSIONS.get((call.resource.group_version, call.resource.kind))


def serve(
    call: RequestContext, conversion: Conversion, dispatch: Callable[[RequestContext], tuple[int, Any]]
) -> tuple[int, Any]:
    """Convert a request to the storage version, run it with *dispatch*, and convert the response. Raises ApiError."""
    inner = _storage_request(call, conversion)
    # Only writes have a request body to convert.
    if call.info.verb in ("create", "update"):
        return _write(call, inner, conversion, dispatch)
    if call.info.verb == "patch":
        return _patch(call, inner, conversion)
    code, body = dispatch(inner)
    return code, _convert_response(call, conversion, body)


def _storage_request(call: RequestContext, conversion: Conversion) -> RequestContext:
    """Return the equivalent request for the storage resource."""
    hub = call.server.registry.resource(conversion.stored_version, call.resource.plural)
    query = dict(call.request.query)
    # Selectors use the field names of the request's API: regarding.name, not involvedObject.name.
    selector = query.get("fieldSelector", "")
    for name, stored in conversion.labels.items():
        selector = ",".join(
            # Include the operator so that `regarding.name` does not also match `regarding.namespace`.
            stored + term.removeprefix(name) if term.startswith((f"{name}=", f"{name}!")) else term
            for term in selector.split(",")
        )
    if selector:
        query["fieldSelector"] = selector
    request = replace(call.request, query=query)
    info = replace(call.info, group=hub.group, version=hub.version)
    # Share warnings and audit annotations with the original request.
    return RequestContext(call.server, request, info, call.user, hub, call.request_metadata)


def _write(
    call: RequestContext,
    inner: RequestContext,
    conversion: Conversion,
    dispatch: Callable[[RequestContext], tuple[int, Any]],
) -> tuple[int, Any]:
    obj = writing.read_body(call, call.request.body)
    # Validate against the request's API here, because the write validates only the storage version.
    if call.info.verb == "create":
        rest.match_namespace(obj, call.resource, call.namespace)
        _validate_create(call, obj)
    stored = _to_stored(inner, conversion, obj, _existing_object(inner))
    # Mark the decoded body as protobuf so that it is not checked for unknown fields again.
    inner.request = replace(inner.request, body=stored, content_type=PROTOBUF, fresh=True)
    code, body = dispatch(inner)
    return code, _convert_response(call, conversion, body)


def _validate_create(call: RequestContext, obj: Object) -> None:
    """Validate a new object against the additional rules of the request's API."""
    metadata = obj.setdefault("metadata", {})
    # The name has not been generated yet, so validate its prefix.
    checked = {**obj, "metadata": {"namespace": call.namespace, "name": metadata.get("generateName", ""), **metadata}}
    errors = strategy_for(call.resource).validate(checked)
    if errors:
        raise status.invalid(call.resource.group_kind, metadata.get("name", ""), errors)


def _patch(call: RequestContext, inner: RequestContext, conversion: Conversion) -> tuple[int, Any]:
    if call.request.content_type == APPLY_PATCH:
        raise status.not_simulated(f"server-side apply of a {call.resource.group_version} {call.resource.kind}")
    check_options(call)
    change = read_patch(call.request.body, call.request.content_type)
    old = call.server.read(inner.resource, call.namespace, call.info.name)
    # The patch applies to the object in the client's API version.
    shown = _from_stored(call, conversion, old)
    patched = apply_patch(shown, change, call.request.content_type, call.server.schema_of(call.resource))
    mode = call.request.query.get("fieldValidation") or "Warn"
    obj, warnings = decode(patched, call.resource, call.server.schemas, mode)
    call.warnings.extend(warnings)
    changed = writing.replace(inner, _to_stored(inner, conversion, obj, old), old)
    return 200, _from_stored(call, conversion, changed)


def _existing_object(inner: RequestContext) -> Object | None:
    if not inner.info.name:
        # A create request has no name in its URL and no existing object.
        return None
    return inner.server.storage.get(inner.resource.group_resource, inner.namespace, inner.info.name)


def _to_stored(inner: RequestContext, conversion: Conversion, obj: Object, old: Object | None) -> Object:
    stored = conversion.to_stored(obj, old)
    return {**stored, "apiVersion": inner.resource.group_version, "kind": inner.resource.kind}


def _from_stored(call: RequestContext, conversion: Conversion, stored: Object) -> Object:
    return {**conversion.from_stored(stored), "apiVersion": call.resource.group_version}


def _convert_response(call: RequestContext, conversion: Conversion, body: Any) -> Any:
    """Convert an object, list or watch to the request's version. Tables and Status objects are unchanged."""
    # Watch events are converted lazily.
    if isinstance(body, Watch):
        return body.with_conversion(lambda obj: _convert_response(call, conversion, obj))
    kind = body.get("kind")
    if kind == call.resource.kind:
        return _from_stored(call, conversion, body)
    if kind == f"{call.resource.kind}List":
        # Items of a list carry neither apiVersion nor kind.
        items = [conversion.from_stored(item) for item in body["items"]]
        return {**body, "apiVersion": call.resource.group_version, "items": items}
    return body
