"""Discovery and a generic client for resources of any kind.

Sources: staging/src/k8s.io/client-go/{discovery,restmapper,metadata}
"""

from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.apiserver.discovery import AGGREGATED
from k8scourse.kube.apiserver.request import MERGE_PATCH, STRATEGIC_MERGE_PATCH, Request, resource_path
from k8scourse.kube.client.client import Handler
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

# No JSON patch: neither the garbage collector nor the namespace controller sends any.
_PATCHES = {"strategic": STRATEGIC_MERGE_PATCH, "merge": MERGE_PATCH}


class NoKindMatchError(K8sCourseError, LookupError):
    """No served resource has this kind. The message matches the Kubernetes REST mapper's."""


class Resource(NamedTuple):
    """One served resource."""

    group: str
    version: str
    plural: str
    kind: str
    namespaced: bool
    verbs: frozenset[str]

    @property
    def group_resource(self) -> str:
        """The name in messages: pods, deployments.apps."""
        return f"{self.plural}.{self.group}" if self.group else self.plural


class ResourceMap:
    """Maps kinds to served resources using on-demand discovery.

    The garbage collector and namespace controller use it to handle kinds that are added after they start.
    """

    __slots__ = ("_by_kind", "_groups", "_handler", "_user")

    def __init__(self, handler: Handler, user: str, groups: tuple[str, ...]) -> None:
        self._handler = handler
        self._user = user
        self._groups = groups
        self._by_kind: dict[tuple[str, str], Resource] = {}

    def find(self, api_version: str, kind: str) -> Resource:
        """Return the resource for *api_version* and *kind*, or raise NoKindMatchError."""
        key = (api_version, kind)
        # Repeat discovery on every miss, because CustomResourceDefinitions can be added at any time.
        if key not in self._by_kind:
            for resource in self.all():
                version = f"{resource.group}/{resource.version}" if resource.group else resource.version
                # If several resources have the same kind, use the first one in discovery.
                self._by_kind.setdefault((version, resource.kind), resource)
        found = self._by_kind.get(key)
        if found is None:
            raise NoKindMatchError(f'no matches for kind "{kind}" in version "{api_version}"')
        return found

    def all(self) -> list[Resource]:
        """Return all served resources in all versions, preferred versions first. Raises ApiError."""
        return [
            _resource(entry)
            # The core group lives under /api for historical reasons, all others under /apis.
            for path in ("/api", "/apis")
            for group in self._discover(path)["items"]
            for version in group["versions"]
            for entry in version["resources"]
        ]

    def preferred(self) -> list[Resource]:
        """Return each served resource in its group's preferred version. Raises ApiError."""
        found: dict[tuple[str, str], Resource] = {}
        # Versions come with the preferred one first, so that the first wins.
        for resource in self.all():
            found.setdefault((resource.group, resource.plural), resource)
        return list(found.values())

    def _discover(self, path: str) -> Any:
        # Aggregated discovery returns all groups in one response.
        response = self._handler(Request("GET", path, accept=AGGREGATED, user=self._user, groups=self._groups))
        if response.code >= 400:
            raise ApiError(response.body)
        return response.body


def _resource(entry: Object) -> Resource:
    kind = entry["responseKind"]
    return Resource(
        kind["group"],
        kind["version"],
        entry["resource"],
        kind["kind"],
        entry["scope"] == "Namespaced",
        frozenset(entry["verbs"]),
    )


class MetadataClient:
    """A client for any resource. Every method raises ApiError if the request is rejected."""

    __slots__ = ("_groups", "_handler", "_user")

    def __init__(self, handler: Handler, user: str, groups: tuple[str, ...]) -> None:
        self._handler = handler
        self._user = user
        self._groups = groups

    def _send(
        self,
        method: str,
        resource: Resource,
        namespace: str,
        name: str = "",
        body: Any = None,
        content_type: str = "application/json",
    ) -> Any:
        # A namespace in the path of a cluster-scoped resource would be a 404.
        place = namespace if resource.namespaced else ""
        path = resource_path(resource.group, resource.version, resource.plural, place, name)
        request = Request(method, path, body=body, content_type=content_type, user=self._user, groups=self._groups)
        response = self._handler(request)
        if response.code >= 400:
            raise ApiError(response.body)
        return response.body

    def get(self, resource: Resource, name: str, namespace: str = "") -> Object:
        """Return the named object."""
        return self._send("GET", resource, namespace, name)

    def list(self, resource: Resource, namespace: str = "") -> list[Object]:
        """Return the objects in *namespace*, or in all namespaces if it is empty."""
        return self._send("GET", resource, namespace)["items"]

    def patch(self, resource: Resource, name: str, patch: Any, namespace: str = "", *, kind: str = "merge") -> Object:
        """Patch an object. *kind* is merge or strategic. Custom resources do not support strategic."""
        return self._send("PATCH", resource, namespace, name, patch, _PATCHES[kind])

    def delete(self, resource: Resource, name: str, namespace: str = "", **options: Any) -> Any:
        """Delete one object; *options* are fields of DeleteOptions."""
        return self._send("DELETE", resource, namespace, name, options or None)

    def delete_collection(self, resource: Resource, namespace: str, **options: Any) -> Any:
        """Delete the objects of a namespace; *options* are fields of DeleteOptions."""
        return self._send("DELETE", resource, namespace, body=options or None)
