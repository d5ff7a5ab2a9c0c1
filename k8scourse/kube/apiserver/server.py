"""The API server's handler chain.

authenticate -> impersonate -> authorize -> decode (strict, 400) -> default -> mutating admission -> validate (422) ->
validating admission -> one write = one revision -> watchers. A patch reads and applies after authorize.
Source: staging/src/k8s.io/apiserver/pkg/server/config.go DefaultBuildHandlerChain
"""

from typing import Any

from k8scourse.kube.apiserver import cohabitation, listing, subresources, writing
from k8scourse.kube.apiserver.authentication import authenticate
from k8scourse.kube.apiserver.authorization.authorizer import forbidden
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.custom_resources.controller import CustomResourceController
from k8scourse.kube.apiserver.custom_resources.deletion import delete_definition
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.apiserver.discovery import discover
from k8scourse.kube.apiserver.field_management import with_managed_fields
from k8scourse.kube.apiserver.namespaces import delete_namespace
from k8scourse.kube.apiserver.options import DEFAULT_OPTIONS, Options
from k8scourse.kube.apiserver.request import Request, RequestInfo, Response
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.request_metadata import RequestMetadata
from k8scourse.kube.apiserver.reviews import REVIEWS
from k8scourse.kube.apiserver.routes import check_route
from k8scourse.kube.apiserver.server_state import ServerState
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.users import ANONYMOUS, UserInfo
from k8scourse.kube.kinds.catalog import is_stored_only
from k8scourse.kube.kinds.registry import Registry, ResourceInfo, UnknownResourceError
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.engine import Engine

_ONLY_STORED = "{kind} objects are only stored: the components that create, enforce or act on them are not simulated"
_WITHOUT_CONTROLLER = ("apiservices", "podtemplates")
"""Stored resources that need no warning: built-in APIServices are computed, and nothing acts on a real PodTemplate."""


class APIServer(ServerState):
    """The handler for all Kubernetes API requests."""

    def __init__(
        self,
        engine: Engine,
        storage: Storage,
        registry: Registry,
        schemas: Schemas,
        policy: Policy | None = None,
        options: Options = DEFAULT_OPTIONS,
    ) -> None:
        """Initialize the server state and start the custom resource controller."""
        super().__init__(engine, storage, registry, schemas, policy, options)
        # No reference is needed: the controller registers itself with the engine and the storage.
        CustomResourceController(self, self.handle)

    def fork(self, engine: Engine, storage: Storage) -> APIServer:
        """Return a copy of the server that uses the forked *engine* and *storage*."""
        # Reuse the RBAC policy, because rebuilding it would dominate the cost of a fork.
        clone = APIServer(engine, storage, self.registry.fork(), self.schemas, self.rbac.policy, self.options)
        # The last-used impersonation mode affects error messages, so copy it.
        clone.impersonation.last_modes = dict(self.impersonation.last_modes)
        clone.aggregated, clone.webhooks = self.aggregated.copy(), self.webhooks.copy()
        clone.access_checks = self.access_checks
        clone.audit_log = None if self.audit_log is None else self.audit_log.fork()
        return clone

    def aggregate(self, resource: ResourceInfo, component: str) -> None:
        """Register *resource* and delegate all requests for its group version to `component.serve(info)`."""
        self.aggregated[resource.group_version] = component
        self.registry.register(resource)

    def handle(self, request: Request) -> Response:
        """Handle *request*. Errors are returned as a Response with a Status body."""
        request_metadata = RequestMetadata()
        try:
            code, body = self._serve(request, request_metadata)
        except ApiError as error:
            code, body = error.code, error.status
        if request_metadata.record is not None:
            request_metadata.record.end(code, body, request_metadata.annotations)
        # Deduplicate warnings, since several steps may add the same one.
        return Response(
            code,
            body,
            tuple(dict.fromkeys(request_metadata.warnings)) if request_metadata.warnings else (),
            request_metadata.user,
        )

    def _serve(self, request: Request, request_metadata: RequestMetadata) -> tuple[int, Any]:
        info = request.info
        user = self._identify(request, info, request_metadata)
        request_metadata.user = user.name
        verdict = self.authorize(user, info)
        # The audit log records the decision for denied requests too.
        if request_metadata.record is not None:
            request_metadata.annotations["authorization.k8s.io/decision"] = "allow" if verdict.allowed else "forbid"
            request_metadata.annotations["authorization.k8s.io/reason"] = verdict.reason
        if not verdict.allowed:
            raise forbidden(user, info, verdict.reason)
        if not info.is_resource_request:
            # Discovery also requires authorization.
            return 200, discover(request.path, request.accept, self)
        if self.aggregated and info.group_version in self.aggregated:
            return 200, self.engine.components[self.aggregated[info.group_version]].serve(info)
        try:
            resource = self.registry.resource(info.group_version, info.resource)
        # Unauthorized users have already received a 403, even for an unknown resource.
        except UnknownResourceError:
            raise status.unknown_path(info.verb, info.resource, info.name) from None
        check_route(info, resource)
        if resource.deprecation:
            request_metadata.warnings.append(resource.deprecation)
        if is_stored_only(resource) and resource.plural not in _WITHOUT_CONTROLLER:
            request_metadata.warnings.append(_ONLY_STORED.format(kind=resource.kind))
        call = RequestContext(self, request, info, user, resource, request_metadata)
        # Some resources store their objects in the form of another API.
        conversion = cohabitation.conversion_of(call)
        if conversion is not None:
            return cohabitation.serve(call, conversion, self._dispatch)
        return self._dispatch(call)

    def _identify(self, request: Request, info: RequestInfo, request_metadata: RequestMetadata) -> UserInfo:
        """Authenticate the request and apply impersonation. Raises ApiError 401 or 403."""
        try:
            user = authenticate(request, self.tokens, request_metadata)
            if user.name == ANONYMOUS and not self.options.anonymous:
                raise status.unauthorized()
        # Failed authentication is audited too.
        except ApiError:
            if self.audit_log is not None:
                request_metadata.record = self.audit_log.begin(request, info, None, self.engine)
            raise
        request_metadata.user = user.name
        if self.audit_log is not None:
            request_metadata.record = self.audit_log.begin(request, info, user, self.engine)
        # Authorization uses only the impersonated user; the audit log records both users.
        impersonated = self.impersonation.apply(user, request.headers, info) if request.headers else None
        if impersonated is None:
            return user
        if request_metadata.record is not None:
            request_metadata.record.record_impersonation(*impersonated)
        return impersonated.user

    def _dispatch(self, call: RequestContext) -> tuple[int, Any]:
        info, request, resource = call.info, call.request, call.resource
        if info.subresource:
            code, body = subresources.serve(call)
        elif info.verb not in resource.verbs:
            raise status.method_not_allowed()
        else:
            code, body = self._handle_verb(call)
        # List handlers populate managedFields themselves.
        if call.ownership is not None and request.managed_fields and body.get("kind") == resource.kind:
            body = with_managed_fields(body, call.ownership, self.kind_of(resource))
        return code, body

    def _handle_verb(self, call: RequestContext) -> tuple[int, Any]:
        verb = call.info.verb
        if verb == "get":
            return 200, listing.get(call)
        if verb == "list":
            return 200, listing.list_(call)
        if verb == "watch":
            return 200, listing.watch(call)
        if verb == "create":
            # Reviews are created and never stored.
            review = REVIEWS.get(call.resource.group_resource)
            return 201, writing.create(call) if review is None else review(call)
        if verb == "update":
            return writing.update(call)
        if verb == "patch":
            return writing.patch(call)
        if verb == "deletecollection":
            return 200, listing.render(call, writing.delete_collection(call, listing.selection_predicate(call)))
        # Namespaces and CRDs have their own handlers, because their contents are deleted first.
        if call.resource.group_resource == "namespaces":
            return 200, delete_namespace(call)
        if call.resource.group_resource == DEFINITIONS:
            return 200, delete_definition(call)
        return 200, writing.delete(call)
