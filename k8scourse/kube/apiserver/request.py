"""The request and response types of the API server.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from http import HTTPStatus
from typing import Any
from urllib.parse import parse_qsl, unquote

from k8scourse.kube.machinery.labels import (
    EVERYTHING,
    FieldSelector,
    Selector,
    SelectorError,
    parse_field_selector,
    parse_selector,
)
from k8scourse.kube.machinery.names import is_path_segment_name
from k8scourse.kube.machinery.status import failure
from k8scourse.kube.machinery.unknown import UNKNOWN_REASON, Unknown

JSON = "application/json"
YAML = "application/yaml"
PROTOBUF = "application/vnd.kubernetes.protobuf"
"""Sent by typed clients: the body is an already decoded object, which cannot have unknown fields."""
JSON_PATCH = "application/json-patch+json"
MERGE_PATCH = "application/merge-patch+json"
STRATEGIC_MERGE_PATCH = "application/strategic-merge-patch+json"
APPLY_PATCH = "application/apply-patch+yaml"

AS_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"
"""The Accept header with which kubectl asks for rows instead of objects."""

SUPERUSER = "kubernetes-admin"
SUPERUSER_GROUPS = ("system:masters", "system:authenticated")

# A shared empty default that must not be modified.
_NO_QUERY: Mapping[str, str] = {}
_EVERY_FIELD = FieldSelector()


@dataclass(frozen=True, slots=True)
class RequestInfo:
    """The attributes of a request, derived from its method and URL."""

    verb: str
    """get, list, watch, create, update, patch, delete, deletecollection; for other URLs the lower-case method."""
    path: str
    is_resource_request: bool = False
    group: str = ""
    version: str = ""
    namespace: str = ""
    resource: str = ""
    subresource: str = ""
    name: str = ""
    field_selector: FieldSelector = _EVERY_FIELD
    label_selector: Selector = EVERYTHING
    """The selector of a list, watch, or deletecollection request. An invalid selector matches everything here.

    RBAC ignores selectors. The node authorizer uses them to let a kubelet list the pods on its own node.
    """

    @property
    def group_version(self) -> str:
        """The apiVersion, e.g. v1 or apps/v1."""
        return f"{self.group}/{self.version}" if self.group else self.version


@dataclass(slots=True)
class Request:
    """One request to the API server."""

    method: str
    """GET, POST, PUT, PATCH or DELETE."""
    path: str
    """The path without the query, e.g. /api/v1/namespaces/default/pods/p."""
    query: Mapping[str, str] = field(default_factory=lambda: _NO_QUERY)
    body: Any = None
    """A decoded JSON value, or text (JSON or YAML) as it came over the wire."""
    content_type: str = JSON
    fresh: bool = False
    """Whether the caller transfers ownership of the body, so that the server does not have to copy it."""
    accept: str = JSON
    user: str = SUPERUSER
    groups: tuple[str, ...] | None = None
    """If None, the groups are derived from the user name."""
    headers: Mapping[str, str] = field(default_factory=lambda: _NO_QUERY)
    """Additional headers with lowercase names, such as impersonate-user. Repeated values are separated by newlines."""
    managed_fields: bool = False
    """Whether to compute metadata.managedFields for the returned objects."""

    @property
    def info(self) -> RequestInfo:
        """The parsed request attributes."""
        query = self.query
        if not query:
            return request_info(self.method, self.path)
        # Any value other than false or 0 is true (conversion of url.Values).
        watch = query.get("watch", "false").lower() not in ("false", "0")
        return request_info(
            self.method, self.path, watch, query.get("fieldSelector", ""), query.get("labelSelector", "")
        )


@dataclass(slots=True)
class Response:
    """A response from the API server."""

    code: int
    body: Any = None
    """An object, a list, a Table, a Status, or text for logs and health."""
    warnings: tuple[str, ...] = ()
    user: str = ""
    """The effective user after authentication and impersonation. Empty if authentication failed."""
    notes: tuple[str, ...] = ()
    """What the simulator has to say about the response. A real server has no such field."""
    unknown: Unknown | None = None
    """In the copy of a real cluster, why the response is an error, or why it may lack objects."""
    left_out: Unknown | None = None
    """In such a copy, an object that a list lacks. The list can be shown, but acting on all its items is a guess."""

    @property
    def ok(self) -> bool:
        """Whether the request succeeded."""
        return self.code < 400


def declined(unknown: Unknown) -> Response:
    """Return the error with which the copy of a real cluster refuses to guess."""
    error = failure(HTTPStatus.NOT_IMPLEMENTED.value, UNKNOWN_REASON, f"the result is unknown. {unknown}")
    return Response(error.code, error.status, unknown=unknown)


_VERBS = {"POST": "create", "GET": "get", "HEAD": "get", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
_SPECIAL_VERBS = {"proxy", "watch"}
"""Legacy verbs that precede the resource in the path, as in /api/v1/watch/pods."""
_NAMESPACE_SUBRESOURCES = {"status", "finalize"}
"""Any other segment after a namespace name is a namespaced resource."""


# Components request the same few paths repeatedly.
@lru_cache(maxsize=4096)
def request_info(
    method: str, path: str, watch: bool = False, field_selector: str = "", label_selector: str = ""
) -> RequestInfo:
    """Parse the verb, group, version, namespace, resource, name, and subresource from *method* and *path*.

    For a path such as /api/v1/namespaces/dev, dev is both the name and the namespace. A list or watch takes its name
    from an exact metadata.name field selector.
    """
    parts = path.strip("/").split("/")
    prefix, rest = parts[0], parts[1:]
    # Too short for a resource: /api, /apis/apps, /healthz.
    if len(rest) < (3 if prefix == "apis" else 2) or prefix not in ("api", "apis"):
        return RequestInfo(verb=method.lower(), path=path)
    group = ""
    if prefix == "apis":
        group, rest = rest[0], rest[1:]
    version, rest = rest[0], rest[1:]
    verb, by_path = _VERBS.get(method, ""), False
    if rest[0] in _SPECIAL_VERBS and len(rest) > 1:
        # Selectors are ignored for legacy watch paths.
        verb, rest, by_path = rest[0], rest[1:], True
    namespace = ""
    if rest[0] == "namespaces" and len(rest) > 1:
        namespace = rest[1]
        # namespaces/dev/status is about the namespace, namespaces/dev/pods is not.
        if len(rest) > 2 and rest[2] not in _NAMESPACE_SUBRESOURCES:
            rest = rest[2:]
    resource, name, subresource = (*rest, "", "")[:3]
    if verb == "proxy":
        # The rest of the path belongs to the proxy target.
        subresource = ""
    fields, labels = _selectors(field_selector, label_selector)
    if not name and verb == "get":
        verb = "watch" if watch else "list"
        if fields is not None and labels is not None:
            # This lets a rule with resourceNames authorize a watch on one object.
            name = _selected_name(fields)
    elif not name and verb == "delete":
        verb = "deletecollection"
    limited = not by_path and verb in ("list", "watch", "deletecollection")
    # This API lists the metrics of several objects with a get request for the name "*".
    lists_metrics = group == "custom.metrics.k8s.io" and name == "*"
    return RequestInfo(
        verb=verb,
        path=path,
        is_resource_request=True,
        group=group,
        version=version,
        namespace=namespace,
        resource=resource,
        subresource=subresource,
        name=name,
        field_selector=(fields if limited else None) or _EVERY_FIELD,
        label_selector=(labels if limited or lists_metrics else None) or EVERYTHING,
    )


def _selectors(fields: str, labels: str) -> tuple[FieldSelector | None, Selector | None]:
    """Parse the field and label selectors, returning None for an invalid one."""
    try:
        field_selector = parse_field_selector(fields) if fields else _EVERY_FIELD
    except SelectorError:
        field_selector = None
    # Parse errors are reported after authorization.
    try:
        return field_selector, parse_selector(labels) if labels else EVERYTHING
    except SelectorError:
        return field_selector, None


def _selected_name(selector: FieldSelector) -> str:
    """Return the name that *selector* matches exactly, or ""."""
    name = selector.exact_value("metadata.name") or ""
    # A name with slashes is invalid and would look like a path to authorizers.
    return "" if is_path_segment_name(name) else name


def read_url(url: str) -> tuple[str, dict[str, str]]:
    """Split a server-relative URL into its path and query parameters."""
    path, _, query = url.partition("?")
    # First split, then decode: a name may contain an encoded question mark.
    return unquote(path), read_query(query)


def read_query(text: str) -> dict[str, str]:
    """Parse a query string. The first value of a repeated parameter is used, as in Go's url.Values.Get."""
    found: dict[str, str] = {}
    for name, value in parse_qsl(text, keep_blank_values=True):
        found.setdefault(name, value)
    return found


def resource_path(
    group: str, version: str, plural: str, namespace: str = "", name: str = "", subresource: str = ""
) -> str:
    """Return the URL path of a collection, object, or subresource."""
    parts = [f"/apis/{group}/{version}" if group else f"/api/{version}"]
    if namespace:
        parts.append(f"namespaces/{namespace}")
    parts.append(plural)
    if name:
        parts.append(name)
    if subresource:
        parts.append(subresource)
    return "/".join(parts)
