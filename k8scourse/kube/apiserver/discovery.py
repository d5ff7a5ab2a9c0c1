"""API discovery: versions, groups, resources and OpenAPI schemas.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/discovery/{root,group,version}.go and aggregated/wrapper.go
"""

from collections.abc import Callable
from functools import lru_cache
from typing import Any

from k8scourse.kube.apiserver import openapi
from k8scourse.kube.apiserver.server_state import ServerState
from k8scourse.kube.kinds.registry import Registry, ResourceInfo, Subresource
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.version import GIT_VERSION, MAJOR, MINOR

VERSION = {
    "major": MAJOR,
    "minor": MINOR,
    "gitVersion": GIT_VERSION,
    "gitTreeState": "clean",
    "platform": "linux/amd64",
}
# The media type parameters specify the group, version and kind of the response.
AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
"""The media type for aggregated discovery. The beta version ended with Kubernetes 1.35."""

_HEALTH_PATHS = ("/healthz", "/livez", "/readyz")
_UNSIMULATED_PATHS = (".well-known", "debug", "flagz", "healthz", "livez", "metrics", "openid", "readyz", "statusz")
"""The first segments of the endpoints that a real API server has, apart from those that are simulated."""
_OPENAPI_V2 = {"swagger": "2.0", "info": {"title": "Kubernetes", "version": GIT_VERSION}}
"""A minimal document for kubectl before 1.29. Other clients use OpenAPI v3."""


def discover(path: str, accept: str, server: ServerState) -> Any:
    """Handle a GET for a non-resource URL. Raises ApiError 404.

    For /api and /apis, the Accept header in *accept* selects aggregated or legacy discovery.
    """
    # `/api/` is the same as `/api`.
    path, registry = path.rstrip("/"), server.registry
    if path in _HEALTH_PATHS:
        if server.storage.log is not None:
            _check_etcd(path, server.storage.log.check_quorum)
        # Plain text, not JSON.
        return "ok"
    if path.strip("/").partition("/")[0] in _UNSIMULATED_PATHS:
        raise status.not_simulated(f"the endpoint {path}")
    if path == "/version":
        return VERSION
    if path in ("/api", "/apis"):
        if is_aggregated(accept):
            return _aggregated(tuple(registry), path == "/api")
        return _versions(registry) if path == "/api" else _groups(registry)
    found = _openapi(path, server) if path.startswith("/openapi/") else _group_document(path, registry)
    if found is None:
        raise status.unknown_path("get")
    return found


def _check_etcd(path: str, check_quorum: Callable[[], None]) -> None:
    """Raise ApiError 500 if etcd is unavailable (staging/src/k8s.io/apiserver/pkg/server/healthz)."""
    try:
        check_quorum()
    except status.ApiError:
        raise status.internal_error(f"[-]etcd failed: reason withheld\n{path[1:]} check failed") from None


def is_aggregated(accept: str) -> bool:
    """Whether an Accept header prefers the aggregated document to the plain one."""
    required = set(AGGREGATED.split(";")[1:])
    for clause in accept.replace(" ", "").split(","):
        media_type, *parameters = clause.split(";")
        if media_type == "application/json":
            # Use the first JSON clause, because clients list media types in order of preference.
            return set(parameters) >= required
    return False


def _openapi(path: str, server: ServerState) -> Object | None:
    if path == "/openapi/v2":
        return _OPENAPI_V2
    custom = {info: server.custom_resources.version(info) for info in server.registry}
    # Schemas of custom resources come from their definitions, and may change while the server runs.
    served = openapi.with_schemas({info: known and known.schema for info, known in custom.items()})
    if path == openapi.ROOT:
        return openapi.root(served)
    return openapi.document(served, path.removeprefix(f"{openapi.ROOT}/"))


def _group_document(path: str, registry: Registry) -> Object | None:
    """Return the discovery document for a group or group version, or None."""
    for prefix, in_core in (("/api/", True), ("/apis/", False)):
        name = path.removeprefix(prefix)
        if name == path:
            continue
        # /api/v1 has no slash in its name, /apis/apps/v1 has one: neither is served under the other's prefix.
        if registry.has_group_version(name) and ("/" not in name) == in_core:
            return _resource_list(registry, name)
        if name in registry.groups() and not in_core:
            return {"kind": "APIGroup", "apiVersion": "v1", **_group(registry, name)}
    return None


def _versions(registry: Registry) -> Object:
    # All client CIDRs use the same server address.
    addresses = [{"clientCIDR": "0.0.0.0/0", "serverAddress": "10.96.0.1:443"}]
    return {"kind": "APIVersions", "versions": list(registry.versions("")), "serverAddressByClientCIDRs": addresses}


def _groups(registry: Registry) -> Object:
    groups = [_group(registry, name) for name in registry.groups() if name]
    return {"kind": "APIGroupList", "apiVersion": "v1", "groups": groups}


def _group(registry: Registry, name: str) -> Object:
    versions = [{"groupVersion": f"{name}/{version}", "version": version} for version in registry.versions(name)]
    return {"name": name, "versions": versions, "preferredVersion": versions[0]}


# kubectl requests this large document before every command, and it rarely changes. Eight entries hold both documents
# for a few registry states.
@lru_cache(maxsize=8)
def _aggregated(resources: tuple[ResourceInfo, ...], in_core: bool) -> Object:
    """Return the aggregated document for the core group or for all other groups. Callers must not modify it."""
    # Dicts keep the order of the registry, in which the preferred version of a group comes first.
    by_group: dict[str, dict[str, list[Object]]] = {}
    for info in resources:
        if (info.group == "") == in_core:
            by_group.setdefault(info.group, {}).setdefault(info.version, []).append(_resource(info))
    items: list[Object] = [
        {
            "metadata": {"name": group} if group else {},
            "versions": [
                {"version": version, "resources": served, "freshness": "Current"}
                for version, served in versions.items()
            ],
        }
        for group, versions in by_group.items()
    ]
    return {"kind": "APIGroupDiscoveryList", "apiVersion": "apidiscovery.k8s.io/v2", "metadata": {}, "items": items}


def _resource(info: ResourceInfo) -> Object:
    found: Object = {
        "resource": info.plural,
        "responseKind": {"group": info.group, "version": info.version, "kind": info.kind},
        "scope": "Namespaced" if info.namespaced else "Cluster",
        "singularResource": info.singular,
        "verbs": list(info.verbs),
    }
    if info.short_names:
        found["shortNames"] = list(info.short_names)
    if info.categories:
        found["categories"] = list(info.categories)
    if info.subresources:
        found["subresources"] = [
            {
                "subresource": sub.name,
                "responseKind": {"group": sub.group, "version": sub.version, "kind": sub.kind},
                "verbs": list(sub.verbs),
            }
            for sub in info.subresources.values()
        ]
    return found


def _resource_list(registry: Registry, group_version: str) -> Object:
    resources: list[Object] = []
    for info in registry:
        if info.group_version == group_version:
            entry: Object = {
                "name": info.plural,
                "singularName": info.singular,
                "namespaced": info.namespaced,
                "kind": info.kind,
                "verbs": list(info.verbs),
            }
            if info.short_names:
                entry["shortNames"] = list(info.short_names)
            if info.categories:
                entry["categories"] = list(info.categories)
            resources.append(entry)
            # Legacy discovery lists each subresource as a separate "resource/subresource" entry.
            resources.extend(_subresource(info, subresource) for subresource in info.subresources.values())
    return {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": group_version, "resources": resources}


def _subresource(info: ResourceInfo, subresource: Subresource) -> Object:
    found: Object = {
        "name": f"{info.plural}/{subresource.name}",
        "singularName": "",
        "namespaced": info.namespaced,
        "kind": subresource.kind,
        "verbs": list(subresource.verbs),
    }
    # Group and version are included only if they differ from the parent's, as for deployments/scale.
    if (subresource.group, subresource.version) != (info.group, info.version):
        found["group"], found["version"] = subresource.group, subresource.version
    return found
