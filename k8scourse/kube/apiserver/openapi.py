"""The OpenAPI v3 documents, one per group version, and their index.

Clients use them to detect server-side field validation (kubectl apply, create -f, diff) and to describe types (kubectl
explain). Paths include only what those clients need: verbs, kinds, and write parameters.

Source: vendor/k8s.io/kube-openapi/pkg/handler3/handler.go and apiserver/pkg/endpoints/installer.go
"""

import hashlib
import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.openapi_schemas import (
    GVK,
    OBJECT_META,
    REFERENCE,
    STATUS,
    custom_definition,
    definition_name,
    definitions,
)
from k8scourse.kube.kinds.registry import ResourceInfo, Subresource
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.machinery.objects import Object

ROOT = "/openapi/v3"

# Verbs such as list and create share a URL and differ in method and action.
_METHODS = {
    "create": ("post", "post"),
    "delete": ("delete", "delete"),
    "deletecollection": ("delete", "deletecollection"),
    "get": ("get", "get"),
    "list": ("get", "list"),
    "patch": ("patch", "patch"),
    "update": ("put", "put"),
}
"""HTTP method and x-kubernetes-action by verb; watching is a parameter of get."""
_COLLECTION_VERBS = ("create", "deletecollection", "list")
_WRITE_VERBS = ("create", "patch", "update")


class Resource(NamedTuple):
    """A served resource; *schema* is the JSON text of a custom resource's own schema, None for built-in kinds."""

    info: ResourceInfo
    schema: str | None


def root(served: tuple[Resource, ...]) -> Object:
    """Return the document index. Each URL includes a content hash, so clients can cache it indefinitely."""
    # kubectl caches the documents on disk by URL.
    return {"paths": {key: {"serverRelativeURL": f"{ROOT}/{key}?hash={hash_}"} for key, hash_ in _hashes(served)}}


def document(served: tuple[Resource, ...], key: str) -> Object | None:
    """Return the document for *key* (such as api/v1 or apis/apps/v1), or None. Callers must not modify it."""
    resources = tuple(resource for resource in served if _key(resource.info) == key)
    return _document(resources)[0] if resources else None


# The index needs every document's hash, which requires building them all. Cache a few different sets of CRDs.
@lru_cache(maxsize=8)
def _hashes(served: tuple[Resource, ...]) -> tuple[tuple[str, str], ...]:
    by_key: dict[str, list[Resource]] = {}
    for resource in served:
        by_key.setdefault(_key(resource.info), []).append(resource)
    return tuple((key, _document(tuple(resources))[1]) for key, resources in sorted(by_key.items()))


# One entry per group version and state; clusters with the same kinds share them.
@lru_cache(maxsize=128)
def _document(resources: tuple[Resource, ...]) -> tuple[Object, str]:
    """Return the document for one group version and its hash."""
    paths: Object = {}
    for resource in resources:
        for path, verbs, kind in _paths(resource.info):
            # Several verbs share one URL.
            item = paths.setdefault(path, {})
            for verb in verbs:
                if verb in _METHODS:
                    method, action = _METHODS[verb]
                    item[method] = _operation(verb, action, kind)
    found = {
        "openapi": "3.0.0",
        "info": {"title": "Kubernetes", "version": "unversioned"},
        "paths": dict(sorted(paths.items())),
        # Sort so that the hash does not depend on the order of the definitions.
        "components": {"schemas": dict(sorted(_schemas(resources).items()))},
    }
    return found, hash_of(encode_document(found))


def hash_of(data: bytes) -> str:
    """Return the hash of an encoded document, for URLs and ETags."""
    # Upstream uses uppercase in ETags.
    return hashlib.sha512(data).hexdigest().upper()


def encode_document(found: Any) -> bytes:
    """Serialize a document deterministically."""
    return json.dumps(found, separators=(",", ":"), sort_keys=True).encode()


def _key(info: ResourceInfo) -> str:
    return f"{'apis' if info.group else 'api'}/{info.group_version}"


def _paths(info: ResourceInfo) -> list[tuple[str, tuple[str, ...], Object]]:
    """Return the (path, verbs, kind) entries for a resource."""
    start = f"/{_key(info)}/"
    below = f"{start}namespaces/{{namespace}}/{info.plural}" if info.namespaced else start + info.plural
    kind = _gvk(info)
    of_collection = tuple(verb for verb in info.verbs if verb in _COLLECTION_VERBS)
    of_object = tuple(verb for verb in info.verbs if verb not in _COLLECTION_VERBS)
    found = [(below, of_collection, kind), (f"{below}/{{name}}", of_object, kind)]
    # Listing across all namespaces uses a separate path.
    if info.namespaced and "list" in info.verbs:
        found.append((start + info.plural, ("list",), kind))
    found += [(f"{below}/{{name}}/{sub.name}", sub.verbs, _gvk(sub)) for sub in info.subresources.values()]
    # Omit paths that have no verbs.
    return [entry for entry in found if entry[1]]


def _gvk(kind: ResourceInfo | Subresource) -> Object:
    return {"group": kind.group, "version": kind.version, "kind": kind.kind}


def _operation(verb: str, action: str, kind: Object) -> Object:
    found: Object = {GVK: kind, "x-kubernetes-action": action, "responses": {"200": {"description": "OK"}}}
    if verb in _WRITE_VERBS:
        # kubectl looks for these parameters to find out whether the server can check fields and do dry runs.
        names = ("dryRun", "fieldManager", "fieldValidation", *(("force",) if verb == "patch" else ()))
        found["parameters"] = [_parameter(name) for name in names]
    return found


def _parameter(name: str) -> Object:
    return {"name": name, "in": "query", "schema": {"type": "boolean" if name == "force" else "string"}}


def _schemas(resources: tuple[Resource, ...]) -> dict[str, Object]:
    """Return the schemas for a group version. Kinds are tagged with their GVK so that clients can find them."""
    schemas, first = Schemas(), resources[0].info
    kinds = [(first.group, first.version, kind) for kind in schemas.kinds(first.group_version)]
    kinds += [(sub.group, sub.version, sub.kind) for info, _ in resources for sub in info.subresources.values()]
    # DeleteOptions belong to each group version.
    kinds += [(first.group, first.version, "DeleteOptions")] if kinds else []
    names = {kind: _type_of(schemas, *kind) for kind in kinds}
    found = definitions([OBJECT_META, STATUS, *filter(None, names.values())])
    for (group, version, kind), name in names.items():
        if name is not None:
            found[definition_name(name)][GVK] = [{"group": group, "version": version, "kind": kind}]
    for info, schema in resources:
        if schema is not None:
            # Use reverse domain notation: example.com becomes com.example.
            name = ".".join([*reversed(info.group.split(".")), info.version, info.kind])
            found[name] = custom_definition(info, json.loads(schema))
            found[f"{name}List"] = _custom_list(info, name)
    return found


def _type_of(schemas: Schemas, group: str, version: str, kind: str) -> str | None:
    schema = schemas.find_kind(f"{group}/{version}" if group else version, kind)
    return None if schema is None else schema.name


def _custom_list(info: ResourceInfo, item: str) -> Object:
    return {
        "type": "object",
        "description": f"{info.kind}List is a list of {info.kind}",
        "required": ["items"],
        "properties": {"items": {"type": "array", "items": {"$ref": REFERENCE + item}}},
        GVK: [{"group": info.group, "version": info.version, "kind": f"{info.kind}List"}],
    }


def with_schemas(resources: Mapping[ResourceInfo, Mapping[str, Any] | None]) -> tuple[Resource, ...]:
    """Return the served resources and their custom schemas in a hashable form."""
    return tuple(
        # Serialize the schema, because a dict cannot be a cache key.
        Resource(info, None if schema is None else json.dumps(schema, sort_keys=True))
        for info, schema in resources.items()
    )
