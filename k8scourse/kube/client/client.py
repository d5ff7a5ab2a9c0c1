"""The typed API client that components use (client-go).

Each component has its own client, so authorization, admission, and the journal see its identity. Rejected requests
raise the same ApiError that a user would get.
"""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from k8scourse.kube.apiserver.request import (
    APPLY_PATCH,
    JSON_PATCH,
    MERGE_PATCH,
    PROTOBUF,
    STRATEGIC_MERGE_PATCH,
    Request,
    Response,
    resource_path,
)
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

Handler = Callable[[Request], Response]

# Maps short patch type names to content types.
_PATCHES = {"strategic": STRATEGIC_MERGE_PATCH, "merge": MERGE_PATCH, "json": JSON_PATCH}

GROUP_VERSIONS: Mapping[str, tuple[str, str]] = {
    "": ("", "v1"),
    "admissionregistration.k8s.io": ("admissionregistration.k8s.io", "v1"),
    "apps": ("apps", "v1"),
    "autoscaling": ("autoscaling", "v2"),
    "batch": ("batch", "v1"),
    "coordination.k8s.io": ("coordination.k8s.io", "v1"),
    "discovery.k8s.io": ("discovery.k8s.io", "v1"),
    "gateway.networking.k8s.io": ("gateway.networking.k8s.io", "v1"),
    "networking.k8s.io": ("networking.k8s.io", "v1"),
    "policy": ("policy", "v1"),
    "rbac.authorization.k8s.io": ("rbac.authorization.k8s.io", "v1"),
    "scheduling.k8s.io": ("scheduling.k8s.io", "v1"),
    "storage.k8s.io": ("storage.k8s.io", "v1"),
}
"""The API version that components use for each group."""


def _parts(resource: str) -> tuple[str, str, str]:
    """Return the plural name, group, and version of a resource."""
    plural, _, group = resource.partition(".")
    if group in GROUP_VERSIONS:
        return plural, *GROUP_VERSIONS[group]
    version, _, group = group.partition(".")
    return plural, group, version


@lru_cache(maxsize=4096)  # The same paths are used repeatedly.
def _path(resource: str, namespace: str, name: str, subresource: str) -> str:
    """Return the URL path of a collection, object, or subresource."""
    plural, group, version = _parts(resource)
    return resource_path(group, version, plural, namespace, name, subresource)


class Client:
    """Sends requests as one user. Every method raises ApiError if the request is rejected.

    Resources are named like pods or deployments.apps. Addon resources include the version, as in
    scaledobjects.v1alpha1.keda.sh. Bodies are typed and cannot have unknown fields. Returned objects are shared with
    the store and must not be modified.
    """

    __slots__ = ("_handler", "groups", "user")

    def __init__(self, handler: Handler, user: str, groups: tuple[str, ...] = ()) -> None:
        self._handler = handler
        self.user = user
        self.groups = groups

    def acting_as(self, user: str) -> Client:
        """Return a client for another user with the same groups."""
        return Client(self._handler, user, self.groups)

    def _send(
        self,
        method: str,
        resource: str,
        namespace: str = "",
        name: str = "",
        subresource: str = "",
        body: Any = None,
        # Real control plane components use protobuf, which cannot carry unknown fields.
        content_type: str = PROTOBUF,
        *,
        # If set, the server takes ownership of *body* and stores it without copying.
        fresh: bool = False,
        query: Mapping[str, str] | None = None,
    ) -> Any:
        # The request has the same form as one received over HTTP.
        path = _path(resource, namespace, name, subresource)
        request = Request(method, path, query or {}, body, content_type, fresh, user=self.user, groups=self.groups)
        response = self._handler(request)
        # ApiError preserves the whole Status object, including causes and retryAfterSeconds.
        if response.code >= 400:
            raise ApiError(response.body)
        return response.body

    def request(self, method: str, path: str, body: Any = None, *, query: Mapping[str, str] | None = None) -> Any:
        """Send a JSON request to *path*, for kinds that are known only at run time."""
        request = Request(method, path, query or {}, body, user=self.user, groups=self.groups)
        response = self._handler(request)
        if response.code >= 400:
            raise ApiError(response.body)
        return response.body

    def get(self, resource: str, name: str, namespace: str = "") -> Object:
        """Return the named object."""
        return self._send("GET", resource, namespace, name)

    def list(self, resource: str, namespace: str = "") -> list[Object]:
        """Return the objects in *namespace*, or in all namespaces if it is empty."""
        return self._send("GET", resource, namespace)["items"]

    def create(
        self, resource: str, obj: Object, namespace: str = "", subresource: str = "", *, fresh: bool = False
    ) -> Object:
        """Create *obj*. For a subresource such as binding or eviction, its name identifies the parent object.

        *fresh* transfers ownership: the caller must not keep a reference to any part of *obj*.
        """
        # Only a subresource POST has the name in the path. Otherwise, the POST goes to the collection.
        name = obj["metadata"]["name"] if subresource else ""
        return self._send("POST", resource, namespace, name, subresource, obj, fresh=fresh)

    def update(self, resource: str, obj: Object, subresource: str = "", *, fresh: bool = False) -> Object:
        """Replace the object (or its status); a stale resourceVersion is a 409 Conflict."""
        metadata = obj["metadata"]
        return self._send(
            "PUT", resource, metadata.get("namespace", ""), metadata["name"], subresource, obj, fresh=fresh
        )

    def update_status(self, resource: str, obj: Object, *, fresh: bool = False) -> Object:
        """Replace the object's status. *fresh* transfers ownership of the status."""
        return self.update(resource, obj, "status", fresh=fresh)

    def patch(
        self,
        resource: str,
        name: str,
        patch: Any,
        namespace: str = "",
        *,
        subresource: str = "",
        kind: str = "strategic",
    ) -> Object:
        """Patch the object; *kind* is strategic, merge or json."""
        return self._send("PATCH", resource, namespace, name, subresource, patch, _PATCHES[kind])

    def apply(self, resource: str, configuration: Object, kind: str, manager: str, subresource: str = "") -> Object:
        """Server-side apply *configuration* as *manager*, forcing conflicts."""
        _, group, version = _parts(resource)
        metadata = configuration["metadata"]
        body = {"apiVersion": f"{group}/{version}" if group else version, "kind": kind, **configuration}
        # Controllers always force, because they cannot resolve conflicts interactively.
        query = {"fieldManager": manager, "force": "true"}
        namespace = metadata.get("namespace", "")
        return self._send(
            "PATCH", resource, namespace, metadata["name"], subresource, body, content_type=APPLY_PATCH, query=query
        )

    def delete(self, resource: str, name: str, namespace: str = "", **options: Any) -> Any:
        """Delete the object; *options* are fields of DeleteOptions, e.g. gracePeriodSeconds=0."""
        # No body means the same as DeleteOptions without a field.
        return self._send("DELETE", resource, namespace, name, body=options or None)
