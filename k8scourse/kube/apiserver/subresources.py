"""Subresources: status and scale of every kind that has them, binding and eviction of pods, finalize of namespaces.

Sources: pkg/registry/core/pod/storage/{storage,eviction}.go, pkg/registry/apps/deployment/storage/storage.go,
pkg/registry/core/namespace/storage/storage.go
"""

from collections.abc import Callable
from typing import Any, NamedTuple

from k8scourse.kube.apiserver import binding, eviction, listing, pod_connections, writing
from k8scourse.kube.apiserver.authorization.additional_checks import STREAM_SUBRESOURCES, check_stream
from k8scourse.kube.apiserver.patching import apply_patch, read_patch
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.tokens.token_request import create_token
from k8scourse.kube.kinds.tables import table
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.fieldpath import get_path, set_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

HandlerResult = tuple[int, Any]


def serve(call: RequestContext) -> HandlerResult:
    """Handle a subresource request. Raises ApiError."""
    if call.info.subresource not in call.resource.subresources:
        raise status.unknown_path(call.info.verb, call.info.resource, call.info.name)
    # Authorize streaming connections first, whether or not they are simulated.
    if call.resource.group_resource == "pods" and call.info.subresource in STREAM_SUBRESOURCES:
        check_stream(call)
    # A resource-specific handler takes precedence over a generic one.
    handler = _HANDLERS.get((call.resource.group_resource, call.info.subresource))
    if handler is None:
        handler = _GENERIC.get(call.info.subresource)
    if handler is None:
        raise status.not_simulated(f"the subresource {call.resource.plural}/{call.info.subresource}")
    return handler(call)


def _partial_update(call: RequestContext) -> HandlerResult:
    """Handle GET, PUT and PATCH for the status and ephemeralcontainers subresources."""
    verb = call.info.verb
    if verb == "get":
        return 200, listing.get(call)
    if verb == "update":
        return writing.update(call)
    if verb == "patch":
        return writing.patch(call)
    raise status.method_not_supported(f"{call.resource.group_resource}/{call.info.subresource}", verb)


def _scale(call: RequestContext) -> HandlerResult:
    """Handle the scale subresource."""
    obj = _scale_target(call)
    paths = _scale_paths(call)
    # A Scale is derived on demand and never stored.
    if call.info.verb == "get":
        return 200, _render_scale(call, _scale_of(obj, paths))
    if call.info.verb == "patch":
        change = read_patch(call.request.body, call.request.content_type)
        # The patch applies to the Scale; only the replica count is copied to the object.
        desired = apply_patch(_scale_of(obj, paths), change, call.request.content_type, call.server.scale_schema)
    elif call.info.verb == "update":
        desired = writing.parse_body(call.request.body)
    else:
        raise status.method_not_supported(f"{call.resource.group_resource}/scale", call.info.verb)
    replicas = (desired.get("spec") or {}).get("replicas", 0)
    if not isinstance(replicas, int) or replicas < 0:
        error = field.invalid("spec.replicas", replicas, "must be greater than or equal to 0")
        raise status.invalid("Scale.autoscaling", obj["metadata"]["name"], [error])
    # Copy along the path so that the stored object is not modified.
    changed = {**set_path(obj, paths.replicas, replicas), "metadata": dict(obj["metadata"])}
    version = (desired.get("metadata") or {}).get("resourceVersion")
    # A Scale shares its object's resourceVersion, so conflicts are detected.
    if version:
        changed["metadata"]["resourceVersion"] = version
    return 200, _scale_of(writing.replace(call, changed, obj), paths)


def _scale_target(call: RequestContext) -> Object:
    """Return the workload. For built-in kinds, a NotFound error names the scale subresource."""
    try:
        return call.server.read(call.resource, call.namespace, call.info.name)
    except ApiError:
        if call.resource.columns:
            raise
        name = f"{call.resource.plural}/scale"
        group = call.resource.group
        raise status.not_found(f"{name}.{group}" if group else name, call.info.name) from None


def _render_scale(call: RequestContext, scale: Object) -> Object:
    """Return the Scale, as a Table if the client requested one."""
    if listing.TABLE_MARK not in call.request.accept:
        return scale
    kind = call.resource.subresources["scale"]
    include = call.request.query.get("includeObject", "")
    return table(kind, [scale], call.server.engine.now, list_metadata=scale["metadata"], include_object=include)


class _ScalePaths(NamedTuple):
    """The field paths from which a Scale is built. A custom resource stores its selector as a string."""

    replicas: str = "spec.replicas"
    current: str = "status.replicas"
    selector: str = "spec.selector"


_DEFAULT_SCALE_PATHS = _ScalePaths()


def _scale_paths(call: RequestContext) -> _ScalePaths:
    custom = call.server.custom_resources.version(call.resource)
    if custom is None:
        return _DEFAULT_SCALE_PATHS
    scale = custom.subresources["scale"]
    names = ("specReplicasPath", "statusReplicasPath", "labelSelectorPath")
    # CRD paths have a leading dot, as in ".spec.replicas".
    return _ScalePaths(*((scale.get(name) or "").lstrip(".") for name in names))


def _selector_text(obj: Object, path: str) -> str:
    found = get_path(obj, path) if path else ""
    if isinstance(found, str):
        return found
    # Custom resources keep the selector as text, Deployments as a LabelSelector; an autoscaler needs text.
    return str(selector_from(found)) if isinstance(found, dict) else ""


def _number(obj: Object, path: str) -> int:
    found = get_path(obj, path)
    return found if isinstance(found, int) else 0


def _scale_of(obj: Object, paths: _ScalePaths) -> Object:
    metadata = obj["metadata"]
    names = ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")
    found: Object = {"replicas": _number(obj, paths.current)}
    selector = _selector_text(obj, paths.selector)
    if selector:
        found["selector"] = selector
    return {
        "kind": "Scale",
        "apiVersion": "autoscaling/v1",
        "metadata": {name: metadata[name] for name in names if name in metadata},
        "spec": {"replicas": _number(obj, paths.replicas)},
        "status": found,
    }


def _finalize_namespace(call: RequestContext) -> HandlerResult:
    """Handle PUT namespaces/finalize. A terminating namespace is removed once spec.finalizers is empty."""
    if call.info.verb != "update":
        raise status.method_not_supported("namespaces/finalize", call.info.verb)
    obj = writing.read_body(call, call.request.body)
    writing.check_name(call, obj)
    if not (obj.get("spec") or {}).get("finalizers"):
        # `replace` removes a terminating namespace that has no finalizers.
        obj["spec"] = {}
    return 200, writing.replace(call, obj, call.server.read(call.resource, "", call.info.name))


# By subresource, for all kinds.
_GENERIC: dict[str, Callable[[RequestContext], HandlerResult]] = {"status": _partial_update, "scale": _scale}
# By resource and subresource.
_HANDLERS: dict[tuple[str, str], Callable[[RequestContext], HandlerResult]] = {
    ("pods", "binding"): binding.bind,
    ("pods", "ephemeralcontainers"): _partial_update,
    ("pods", "eviction"): eviction.evict,
    ("pods", "log"): pod_connections.log,
    ("pods", "exec"): pod_connections.exec_,
    ("pods", "attach"): pod_connections.connect,
    ("pods", "portforward"): pod_connections.connect,
    ("namespaces", "finalize"): _finalize_namespace,
    ("serviceaccounts", "token"): create_token,
}
