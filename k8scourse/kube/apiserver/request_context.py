"""Per-request state in the API server.

`server.py` creates one context per request and passes it to the read, write and subresource handlers.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from k8scourse.kube.apiserver.admission import Attributes
from k8scourse.kube.apiserver.authorization.authorizer import AuthorizationDecision
from k8scourse.kube.apiserver.managed_fields.ownership import FieldOwnership
from k8scourse.kube.apiserver.request import Request, RequestInfo
from k8scourse.kube.apiserver.request_metadata import RequestMetadata
from k8scourse.kube.apiserver.server_state import ServerState
from k8scourse.kube.apiserver.users import UserInfo, default_groups
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object


@dataclass
class RequestContext:
    """A resource request with its resolved user, resource and options."""

    server: ServerState
    request: Request
    info: RequestInfo
    user: UserInfo
    resource: ResourceInfo
    request_metadata: RequestMetadata = field(default_factory=RequestMetadata)
    ownership: FieldOwnership | None = None
    """The field ownership of the object being written."""

    dry_run: bool = field(init=False)
    """Whether this is a dry run (?dryRun=All, or dryRun in DeleteOptions or an Eviction)."""
    names: Any = field(init=False)
    """The name generator. A dry run uses a fork so that it consumes no names."""

    def __post_init__(self) -> None:
        """Determine whether the request is a dry run."""
        request = self.request
        options: Mapping[str, Any] = {}
        # Deletions and evictions can also request a dry run in the body.
        if request.method == "DELETE" and isinstance(request.body, dict):
            options = request.body
        elif self.info.subresource == "eviction" and isinstance(request.body, dict):
            options = request.body.get("deleteOptions") or {}
        self.dry_run = bool(request.query.get("dryRun") or options.get("dryRun"))
        names = self.server.engine.names
        # Repeating the request without dry run generates the same names.
        self.names = names.fork() if self.dry_run else names

    def for_object(self, obj: Object) -> RequestContext:
        """Return a copy of this context that targets *obj*, for deletecollection."""
        # Admission and authorization messages name the object, not the collection.
        metadata = obj["metadata"]
        info = replace(self.info, namespace=metadata.get("namespace", ""), name=metadata["name"])
        # Share the warnings so that those for all objects are returned in one response.
        return RequestContext(self.server, self.request, info, self.user, self.resource, self.request_metadata)

    @property
    def warnings(self) -> list[str]:
        """The warnings to return to the client."""
        return self.request_metadata.warnings

    @property
    def namespace(self) -> str:
        """The namespace of the object; empty for cluster-scoped resources."""
        # A namespace in the URL of a cluster-scoped resource is ignored, except for Namespace objects.
        return self.info.namespace if self.resource.namespaced else ""

    def admission_attributes(
        self, operation: str, new: Object | None, old: Object | None, options: Object | None = None
    ) -> Attributes:
        """Build the admission attributes. *operation* is CREATE, UPDATE, DELETE or CONNECT."""
        metadata = (new or old or {}).get("metadata", {})
        # Pass the first arguments positionally: with more than 15 keywords, Python builds a dict on every call.
        return Attributes(
            operation,
            self.resource,
            self.info.subresource,
            # For admission, a Namespace object is in its own namespace (requestinfo.go sets both).
            self.namespace or (self.info.namespace if self.resource.kind == "Namespace" else ""),
            self.info.name or metadata.get("name", ""),
            new,
            old,
            self.user.name,
            self.user.groups,
            options or {},
            self.server.storage,
            self.names,
            # Without a writer, plugins such as ResourceQuota have no side effects.
            writer=None if self.dry_run else self.server.storage,
            warnings=self.request_metadata.warnings,
            audit=self.request_metadata.annotations,
            allows=self._allows,
            authorize=self._authorize_as,
            find_kind=self.server.registry.find_kind,
            on_read=self.server.engine.record_read,
            call_webhook=self.server.call_webhook if self.server.webhooks else None,
            disabled_plugins=self.server.options.disabled_plugins,
        )

    def _authorize_as(self, info: RequestInfo, name: str) -> AuthorizationDecision:
        user = UserInfo(name, default_groups(name)) if name else self.user
        return self.server.authorizer.authorize(user, info)

    def _allows(self, info: RequestInfo) -> bool:
        return self.server.authorizer.authorize(self.user, info).allowed
