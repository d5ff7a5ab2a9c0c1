"""API discovery and the mapping of command-line resource names to API resources.

Kubernetes: client-go/restmapper (discovery.go, shortcut.go, category_expansion.go), apimachinery/pkg/api/meta
(priority.go) and cli-runtime/pkg/resource/builder.go mappingFor.
"""

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.discovery import AGGREGATED
from k8scourse.kube.kinds.registry import ResourceInfo, Subresource
from k8scourse.kube.kubectl.api import Api
from k8scourse.kube.kubectl.errors import KubectlError, NoMatchError, UnknownResourceTypeError
from k8scourse.kube.machinery.go_format import go_quote

ACCEPT = f"{AGGREGATED},application/json"
"""Requests aggregated discovery, which returns all groups in one response."""


class NoKindMatchError(KubectlError):
    """No served resource matches the kind."""

    def __init__(self, kind: str, group_version: str) -> None:
        super().__init__(f"no matches for kind {go_quote(kind)} in version {go_quote(group_version)}")
        self.wanted = kind, group_version.rpartition("/")[0]


class ApiGroup(NamedTuple):
    """One group of the API and its versions, the preferred one first."""

    name: str
    versions: tuple[str, ...]


class Mapper:
    """The resources of a server, in the order of its discovery documents."""

    def __init__(self, resources: Iterable[ResourceInfo], groups: Iterable[ApiGroup]) -> None:
        self.resources = tuple(resources)
        self.groups = tuple(groups)

    def resolve(self, word: str) -> ResourceInfo:
        """Resolve a plural, singular, short name or kind, optionally followed by `.group` or `.version.group`.

        Raises UnknownResourceTypeError.
        """
        # Try a case-insensitive resource name first, then a case-sensitive kind.
        found = self._find(word.lower()) or self._find_kind(word)
        if found is None:
            # Like upstream, report only `foo` for `foo.example.com`.
            raise UnknownResourceTypeError(word.partition(".")[0] if "." in word else word)
        return found

    def resolve_resource(self, word: str) -> ResourceInfo:
        """Resolve a resource name without falling back to kinds. Raises NoMatchError (RESTMapper.KindFor)."""
        found = self._find(word.lower())
        if found is None:
            name, _, group = word.partition(".")
            raise NoMatchError(name, group)
        return found

    def in_group(self, name: str, group: str) -> ResourceInfo:
        """Resolve *name* in *group*, which may be a prefix, or empty for any group. Raises NoMatchError."""
        named = [resource for resource in self.resources if _matches_name(resource, name.lower())]
        exact = [resource for resource in named if resource.group == group.lower()] if group else named
        # Without an exact match, `deployments.app` matches the group apps.
        found = exact or [resource for resource in named if resource.group.startswith(group.lower())]
        if not found:
            raise NoMatchError(name, group)
        # Full names take precedence over short names.
        plain = [resource for resource in found if name.lower() not in resource.short_names]
        return (plain or found)[0]

    def for_kind(self, api_version: str, kind: str) -> ResourceInfo:
        """Return the resource for *api_version* and *kind*. Raises NoKindMatchError."""
        for resource in self.resources:
            if resource.kind == kind and resource.group_version == api_version:
                return resource
        raise NoKindMatchError(kind, api_version)

    def category(self, name: str) -> list[ResourceInfo]:
        """Return the resources in a category such as `all`, or an empty list."""
        found: dict[tuple[str, str], ResourceInfo] = {}
        for resource in self.resources:
            if name in resource.categories:
                # Keep the first version, which is the preferred one.
                found.setdefault((resource.group, resource.plural), resource)
        return list(found.values())

    def preferred(self) -> list[ResourceInfo]:
        """Return each resource once, in its preferred version."""
        found: dict[tuple[str, str], ResourceInfo] = {}
        for resource in self.resources:
            found.setdefault((resource.group, resource.plural), resource)
        return list(found.values())

    def _find(self, word: str) -> ResourceInfo | None:
        name, _, rest = word.partition(".")
        # `deployments.v1.apps` has a version in the middle, `deployments.apps` hasn't.
        version, dot, group = rest.partition(".")
        named = [resource for resource in self.resources if _matches_name(resource, name)]
        if dot:
            for resource in named:
                # Tried first: a group may itself begin with something like `v1`.
                # With a short name, kubectl uses the preferred version whichever one is named.
                if resource.group == group and (resource.version == version or name in resource.short_names):
                    return resource
        if rest:
            exact = [resource for resource in named if resource.group == rest]
            # Like upstream, accept a prefix of the group name.
            named = exact or [resource for resource in named if resource.group.startswith(rest)]
        plain = [resource for resource in named if name not in resource.short_names]
        return next(iter(plain or named), None)

    def _find_kind(self, word: str) -> ResourceInfo | None:
        kind, _, rest = word.partition(".")
        version, _, group = rest.partition(".")
        for resource in self.resources:
            # `rest` is a group, a version and a group, or nothing.
            if resource.kind == kind and (
                resource.group == rest or (resource.group, resource.version) == (group, version) or not rest
            ):
                return resource
        return None


def _matches_name(resource: ResourceInfo, name: str) -> bool:
    # The singular name defaults to the lowercase kind.
    return name in (resource.plural, resource.singular or resource.kind.lower()) or name in resource.short_names


class Discovery:
    """A discovery cache that refreshes when a lookup fails, as kubectl's does."""

    def __init__(self) -> None:
        self._mapper: Mapper | None = None

    def mapper(self, api: Api) -> Mapper:
        """Return the cached mapper, fetching the discovery documents if necessary."""
        if self._mapper is None:
            self._mapper = read(api)
        return self._mapper

    def lookup(self, api: Api, find: Callable[[Mapper], ResourceInfo]) -> ResourceInfo:
        """Call *find* with the mapper, refreshing the cache and retrying once if nothing matches."""
        try:
            return find(self.mapper(api))
        # A CRD may have been created since the cache was filled.
        except UnknownResourceTypeError, NoKindMatchError:
            self._mapper = None
            return find(self.mapper(api))


_MAPPER_CACHE: dict[tuple[int, int], tuple[Any, Any, Mapper]] = {}
"""Mappers, keyed by the identity of their discovery documents."""
_CACHE_SIZE = 8
"""Maximum number of cached mappers."""


def read(api: Api) -> Mapper:
    """Build a Mapper from the aggregated discovery documents at /api and /apis.

    Impersonation (--as) is ignored, because the real kubectl would use its existing cache.
    """
    kept, headers = api.object, api.headers
    # The impersonated user may not be allowed to use discovery.
    api.headers = {name: value for name, value in headers.items() if not name.startswith("impersonate-")}
    try:
        core, others = (api.call("GET", path, accept=ACCEPT) for path in ("/api", "/apis"))
    finally:
        api.object, api.headers = kept, headers
    key = (id(core), id(others))
    if key not in _MAPPER_CACHE:
        # Evict the oldest entry.
        if len(_MAPPER_CACHE) >= _CACHE_SIZE:
            del _MAPPER_CACHE[next(iter(_MAPPER_CACHE))]
        # Keep references to the documents so that their ids are not reused.
        _MAPPER_CACHE[key] = (core, others, _mapper(core, others))
    return _MAPPER_CACHE[key][2]


def _mapper(*documents: dict[str, Any]) -> Mapper:
    resources: list[ResourceInfo] = []
    groups: list[ApiGroup] = []
    for document in documents:
        for group in document.get("items", []):
            name = (group.get("metadata") or {}).get("name", "")
            groups.append(ApiGroup(name, tuple(version["version"] for version in group["versions"])))
            for version in group["versions"]:
                resources.extend(_resource(name, version["version"], entry) for entry in version.get("resources", []))
    return Mapper(resources, groups)


def _resource(group: str, version: str, entry: dict[str, Any]) -> ResourceInfo:
    return ResourceInfo(
        group=group,
        version=version,
        kind=entry["responseKind"]["kind"],
        plural=entry["resource"],
        singular=entry.get("singularResource", ""),
        short_names=tuple(entry.get("shortNames", ())),
        namespaced=entry.get("scope") == "Namespaced",
        verbs=tuple(entry.get("verbs", ())),
        subresources={sub["subresource"]: _subresource(sub) for sub in entry.get("subresources", [])},
        categories=tuple(entry.get("categories", ())),
    )


def _subresource(entry: dict[str, Any]) -> Subresource:
    kind = entry.get("responseKind") or {}
    return Subresource(
        name=entry["subresource"],
        group=kind.get("group", ""),
        version=kind.get("version", ""),
        kind=kind.get("kind", ""),
        verbs=tuple(entry.get("verbs", ())),
    )
