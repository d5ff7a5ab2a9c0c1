"""The API server state shared by request handlers: options, storage, authorizers and resource metadata.

Handlers depend on this module instead of server.py, which imports them.
"""

from collections.abc import Callable
from functools import cached_property

from k8scourse.kube.apiserver.admission.webhooks import AdmissionResponse, AdmissionReview
from k8scourse.kube.apiserver.audit.log import AuditLog
from k8scourse.kube.apiserver.authorization.authorizer import MASTERS, AuthorizationDecision, Authorizer
from k8scourse.kube.apiserver.authorization.impersonation import LEGACY, MODES, Impersonation
from k8scourse.kube.apiserver.authorization.modes import build_authorizer
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.authorization.rbac import AccessCheck, RBACAuthorizer
from k8scourse.kube.apiserver.custom_resources.versions import CustomResources
from k8scourse.kube.apiserver.managed_fields.kinds import UNTYPED, builtin_kind
from k8scourse.kube.apiserver.managed_fields.ownership import KindSchema
from k8scourse.kube.apiserver.object_cache import ObjectCache
from k8scourse.kube.apiserver.options import CONSTRAINED_IMPERSONATION, DEFAULT_OPTIONS, SCALE_TO_ZERO, Options
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.service_allocation import ServiceAddresses
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.tokens.authenticator import TokenAuthenticator
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.kinds.autoscaling.horizontal_pod_autoscaler import SCALE_TO_ZERO_AUTOSCALER
from k8scourse.kube.kinds.catalog import strategy_for
from k8scourse.kube.kinds.registry import Registry, ResourceInfo
from k8scourse.kube.kinds.schemas import Schemas, TypeSchema
from k8scourse.kube.kinds.strategy import Strategy
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.engine import Engine

_MAX_ACCESS_CHECKS = 8


class ServerState:
    """The configuration and dependencies of one API server. Objects are kept in *storage*.

    Each cluster and each fork has its own instance (see `APIServer.fork`).
    """

    def __init__(
        self,
        engine: Engine,
        storage: Storage,
        registry: Registry,
        schemas: Schemas,
        policy: Policy | None = None,
        options: Options = DEFAULT_OPTIONS,
    ) -> None:
        """*policy* is the RBAC policy in *storage*, if it has already been computed."""
        self.options = options
        self.engine = engine
        self.storage = storage
        self.registry = registry
        self.schemas = schemas
        self.tokens = TokenAuthenticator(storage, engine)
        self.rbac = RBACAuthorizer(storage, policy, engine.decisions.get("is_allowed"))
        self.access_checks: tuple[AccessCheck, ...] = ()
        """The latest decisions about clients other than administrators."""
        self.authorizer: Authorizer = build_authorizer(options.modes, storage, self.rbac)
        # With the feature gate disabled, only the legacy `impersonate` verb applies.
        modes = (LEGACY,) if CONSTRAINED_IMPERSONATION in options.gates_off else MODES
        self.impersonation = Impersonation(self.authorizer, modes)
        self.audit_log: AuditLog | None = None
        """None if auditing is disabled."""
        self.read_hooks: dict[str, Callable[[Object], Object]] = {}
        """Per-resource hooks that update time-dependent fields on read, such as Lease renewals."""
        self.aggregated: dict[str, str] = {}
        """The component that serves each aggregated group version (kube-aggregator)."""
        self.webhooks: dict[str, str] = {}
        """The component that serves the webhook paths with each prefix."""
        self.custom_resources = CustomResources(storage)
        self.object_cache = ObjectCache()

    def authorize(self, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
        """Ask the authorizer, and keep its decision if a learner has asked for it."""
        decision = self.authorizer.authorize(user, info)
        is_routine = self.engine.running or MASTERS in user.groups or info.resource.startswith("selfsubject")
        if info.is_resource_request and not is_routine:
            earlier = self.access_checks[1 - _MAX_ACCESS_CHECKS :]
            number = earlier[-1].number + 1 if earlier else 1
            self.access_checks = (*earlier, AccessCheck(number, user, info, decision.allowed, self.rbac.policy))
        return decision

    def read(self, resource: ResourceInfo, namespace: str, name: str) -> Object:
        """Return the stored object in the version of *resource*. Raises ApiError 404."""
        obj = self.storage.get(resource.group_resource, namespace, name)
        if obj is None:
            raise status.not_found(resource.group_resource, name)
        return self.to_version(obj, resource)

    def to_version(self, obj: Object, resource: ResourceInfo) -> Object:
        """Apply any read hook to *obj* and set its apiVersion to that of *resource*."""
        # Node Lease renewals are computed on read (kube/client/heartbeats.py).
        as_read = self.read_hooks.get(resource.group_resource)
        if as_read is not None:
            obj = as_read(obj)
        if obj["apiVersion"] == resource.group_version:
            return obj
        return {**obj, "apiVersion": resource.group_version}

    def call_webhook(self, service: str, review: AdmissionReview) -> AdmissionResponse | None:
        """Call the webhook behind *service*, or return None if none is registered. Raises Unreachable."""
        component = next((name for prefix, name in self.webhooks.items() if review.path.startswith(prefix)), None)
        return None if component is None else self.engine.components[component].review(service, review)

    def schema_of(self, resource: ResourceInfo) -> TypeSchema | None:
        """Return the schema of the resource's kind, or None for a custom resource."""
        return self.schemas.find_kind(resource.group_version, resource.kind)

    def kind_of(self, resource: ResourceInfo) -> KindSchema:
        """Return the resource's type information for field management."""
        custom = self.custom_resources.version(resource)
        if custom is not None:
            return custom.kind
        schema = self.schemas.find_kind(resource.group_version, resource.kind)
        # The kinds of addons may have no schema at all.
        return UNTYPED if schema is None else builtin_kind(schema.name)

    def strategy_of(self, resource: ResourceInfo) -> Strategy:
        """Return the resource's create and update strategy."""
        if SCALE_TO_ZERO in self.options.gates_on and resource.kind == "HorizontalPodAutoscaler":
            return SCALE_TO_ZERO_AUTOSCALER
        custom = self.custom_resources.version(resource)
        return strategy_for(resource) if custom is None else custom.strategy

    # Created lazily, because many exercise clusters never allocate a Service address.
    @cached_property
    def service_addresses(self) -> ServiceAddresses:
        """The allocated cluster IPs and node ports."""
        addresses = ServiceAddresses(self.storage.list("services"))
        self.storage.listeners.append(addresses)
        return addresses

    @cached_property
    def scale_schema(self) -> TypeSchema | None:
        """The schema of autoscaling/v1 Scale."""
        return self.schemas.for_kind("autoscaling/v1", "Scale")
