"""The catalog of built-in kinds, with their defaults and create, update and delete strategies.

Kinds with their own rules are listed here. All others are only stored (`stored_kinds.py`).
"""

from collections.abc import Mapping
from types import MappingProxyType

from k8scourse.kube.kinds.admission.webhook_configurations import (
    MUTATING_WEBHOOK_CONFIGURATION,
    VALIDATING_WEBHOOK_CONFIGURATION,
)
from k8scourse.kube.kinds.apiextensions.custom_resource_definition import CUSTOM_RESOURCE_DEFINITION
from k8scourse.kube.kinds.apps.controller_revision import CONTROLLER_REVISION
from k8scourse.kube.kinds.apps.daemon_set import DAEMON_SET
from k8scourse.kube.kinds.apps.deployment import DEPLOYMENT
from k8scourse.kube.kinds.apps.replica_set import REPLICA_SET
from k8scourse.kube.kinds.apps.stateful_set import STATEFUL_SET
from k8scourse.kube.kinds.autoscaling.horizontal_pod_autoscaler import HORIZONTAL_POD_AUTOSCALER
from k8scourse.kube.kinds.batch.cron_job import CRON_JOB
from k8scourse.kube.kinds.batch.job.job import JOB
from k8scourse.kube.kinds.coordination.lease import LEASE
from k8scourse.kube.kinds.core.config_map import CONFIG_MAP
from k8scourse.kube.kinds.core.endpoints import ENDPOINTS
from k8scourse.kube.kinds.core.event import CURRENT_EVENT, EVENT
from k8scourse.kube.kinds.core.limit_range import LIMIT_RANGE
from k8scourse.kube.kinds.core.namespace import NAMESPACE
from k8scourse.kube.kinds.core.node import NODE
from k8scourse.kube.kinds.core.persistent_volume import PERSISTENT_VOLUME
from k8scourse.kube.kinds.core.persistent_volume_claim import PERSISTENT_VOLUME_CLAIM
from k8scourse.kube.kinds.core.pod.pod import POD
from k8scourse.kube.kinds.core.replication_controller import REPLICATION_CONTROLLER
from k8scourse.kube.kinds.core.resource_quota import RESOURCE_QUOTA
from k8scourse.kube.kinds.core.secret import SECRET
from k8scourse.kube.kinds.core.service.service import SERVICE
from k8scourse.kube.kinds.core.service_account import SERVICE_ACCOUNT
from k8scourse.kube.kinds.discovery.endpoint_slice import ENDPOINT_SLICE
from k8scourse.kube.kinds.kind import Kind
from k8scourse.kube.kinds.networking.ingress import INGRESS
from k8scourse.kube.kinds.networking.ingress_class import INGRESS_CLASS
from k8scourse.kube.kinds.networking.network_policy import NETWORK_POLICY
from k8scourse.kube.kinds.policy.pod_disruption_budget import POD_DISRUPTION_BUDGET
from k8scourse.kube.kinds.rbac.role import CLUSTER_ROLE, ROLE
from k8scourse.kube.kinds.rbac.role_binding import CLUSTER_ROLE_BINDING, ROLE_BINDING
from k8scourse.kube.kinds.registry import Registry, ResourceInfo
from k8scourse.kube.kinds.scheduling.priority_class import PRIORITY_CLASS
from k8scourse.kube.kinds.storage.csi_driver import CSI_DRIVER
from k8scourse.kube.kinds.storage.csi_node import CSI_NODE
from k8scourse.kube.kinds.storage.csi_storage_capacity import CSI_STORAGE_CAPACITY
from k8scourse.kube.kinds.storage.storage_class import STORAGE_CLASS
from k8scourse.kube.kinds.storage.volume_attachment import VOLUME_ATTACHMENT
from k8scourse.kube.kinds.storage.volume_attributes_class import VOLUME_ATTRIBUTES_CLASS
from k8scourse.kube.kinds.stored_kinds import generic_strategy
from k8scourse.kube.kinds.strategy import Strategy
from k8scourse.kube.machinery.objects import Object

_KINDS = (
    MUTATING_WEBHOOK_CONFIGURATION,
    VALIDATING_WEBHOOK_CONFIGURATION,
    CUSTOM_RESOURCE_DEFINITION,
    CONTROLLER_REVISION,
    DAEMON_SET,
    DEPLOYMENT,
    REPLICA_SET,
    STATEFUL_SET,
    HORIZONTAL_POD_AUTOSCALER,
    CRON_JOB,
    JOB,
    LEASE,
    CONFIG_MAP,
    ENDPOINTS,
    CURRENT_EVENT,
    EVENT,
    LIMIT_RANGE,
    NAMESPACE,
    NODE,
    PERSISTENT_VOLUME,
    PERSISTENT_VOLUME_CLAIM,
    POD,
    REPLICATION_CONTROLLER,
    RESOURCE_QUOTA,
    SECRET,
    SERVICE,
    SERVICE_ACCOUNT,
    ENDPOINT_SLICE,
    INGRESS,
    INGRESS_CLASS,
    NETWORK_POLICY,
    POD_DISRUPTION_BUDGET,
    CLUSTER_ROLE,
    ROLE,
    CLUSTER_ROLE_BINDING,
    ROLE_BINDING,
    PRIORITY_CLASS,
    CSI_DRIVER,
    CSI_NODE,
    CSI_STORAGE_CAPACITY,
    STORAGE_CLASS,
    VOLUME_ATTACHMENT,
    VOLUME_ATTRIBUTES_CLASS,
)

KINDS: Mapping[tuple[str, str], Kind] = MappingProxyType({(kind.group, kind.name): kind for kind in _KINDS})
"""By group and name."""

VIRTUAL_KINDS: frozenset[tuple[str, str]] = frozenset(
    {
        ("", "Binding"),
        ("authentication.k8s.io", "SelfSubjectReview"),
        ("authentication.k8s.io", "TokenReview"),
        ("authorization.k8s.io", "LocalSubjectAccessReview"),
        ("authorization.k8s.io", "SelfSubjectAccessReview"),
        ("authorization.k8s.io", "SelfSubjectRulesReview"),
        ("authorization.k8s.io", "SubjectAccessReview"),
    }
)
"""Virtual kinds that are handled but never stored (see apiserver/reviews)."""

SIMULATED: frozenset[tuple[str, str]] = frozenset(KINDS) | VIRTUAL_KINDS
"""The (group, kind) pairs whose own rules are simulated."""

# A cache: most kinds have no rules of their own, and their strategies differ in a few traits only.
_generic: dict[tuple[str, str, bool, bool], Strategy] = {}


def default_object(group: str, kind: str, obj: Object) -> None:
    """Apply the kind's defaults, if any, in place. Used for both create and update."""
    own = KINDS.get((group, kind))
    if own is not None:
        own.default(obj)


def strategy_for(resource: ResourceInfo) -> Strategy:
    """Return the strategy of a resource's kind; kinds that are only stored get a generic one."""
    own = KINDS.get((resource.group, resource.kind))
    if own is not None:
        return own
    # Everything that the generic strategy depends on, and nothing else.
    traits = (resource.group, resource.kind, resource.namespaced, "status" in resource.subresources)
    if traits not in _generic:
        _generic[traits] = generic_strategy(resource)
    return _generic[traits]


def is_stored_only(resource: ResourceInfo) -> bool:
    """Return whether a resource is stored and validated by its metadata only."""
    # Custom resources have columns, and rules in their schema.
    return not resource.columns and (resource.group, resource.kind) not in SIMULATED


def stored_only(registry: Registry) -> list[ResourceInfo]:
    """Return the resources of *registry* that are only stored."""
    return list(filter(is_stored_only, registry))
