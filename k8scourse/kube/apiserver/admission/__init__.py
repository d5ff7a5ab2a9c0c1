"""Admission plugins, which mutate or reject a request between decoding and storage.

Each plugin has a ``name`` and implements ``admit(attributes)`` (before validation; may mutate the object),
``validate(attributes)`` (after validation), or both. Plugins reject a request by raising ApiError. A plugin that
defines ``resources`` is called only for those resources.

docs/fidelity.md lists the default plugins that are not simulated.
"""

from collections.abc import Callable
from functools import lru_cache
from typing import Any

from k8scourse.kube.apiserver.admission.attributes import CONNECT, CREATE, DELETE, UPDATE, Attributes
from k8scourse.kube.apiserver.admission.default_ingress_class import DefaultIngressClass
from k8scourse.kube.apiserver.admission.default_storage_class import DefaultStorageClass
from k8scourse.kube.apiserver.admission.default_toleration_seconds import DefaultTolerationSeconds
from k8scourse.kube.apiserver.admission.limit_ranger import LimitRanger
from k8scourse.kube.apiserver.admission.namespace_lifecycle import NamespaceLifecycle
from k8scourse.kube.apiserver.admission.node_restriction import NodeRestriction
from k8scourse.kube.apiserver.admission.persistent_volume_claim_resize import PersistentVolumeClaimResize
from k8scourse.kube.apiserver.admission.pod_security import PodSecurity
from k8scourse.kube.apiserver.admission.pod_topology_labels import PodTopologyLabels
from k8scourse.kube.apiserver.admission.priority import Priority
from k8scourse.kube.apiserver.admission.resource_quota import ResourceQuota
from k8scourse.kube.apiserver.admission.service_account import ServiceAccount
from k8scourse.kube.apiserver.admission.storage_object_in_use_protection import StorageObjectInUseProtection
from k8scourse.kube.apiserver.admission.taint_nodes_by_condition import TaintNodesByCondition
from k8scourse.kube.apiserver.admission.webhooks import ValidatingAdmissionWebhook

__all__ = [
    "CONNECT",
    "CREATE",
    "DEFAULT_PLUGINS",
    "DELETE",
    "UPDATE",
    "Attributes",
    "Plugin",
    "admission_chain",
]

Plugin = (
    NamespaceLifecycle
    | LimitRanger
    | ServiceAccount
    | NodeRestriction
    | TaintNodesByCondition
    | PodSecurity
    | Priority
    | DefaultTolerationSeconds
    | StorageObjectInUseProtection
    | DefaultStorageClass
    | DefaultIngressClass
    | PodTopologyLabels
    | PersistentVolumeClaimResize
    | ValidatingAdmissionWebhook
    | ResourceQuota
)

# Order matters: Priority must run before ResourceQuota counts by priority class. ResourceQuota runs last so that
# requests rejected by other plugins consume no quota.
DEFAULT_PLUGINS: tuple[Plugin, ...] = (
    NamespaceLifecycle(),
    LimitRanger(),
    ServiceAccount(),
    NodeRestriction(),
    TaintNodesByCondition(),
    PodSecurity(),
    Priority(),
    DefaultTolerationSeconds(),
    DefaultStorageClass(),
    StorageObjectInUseProtection(),
    PersistentVolumeClaimResize(),
    DefaultIngressClass(),
    PodTopologyLabels(),
    ValidatingAdmissionWebhook(),
    ResourceQuota(),
)
"""The simulated plugins of a default API server, in their real order."""


@lru_cache(maxsize=1024)  # about 60 resources; called twice per write
def admission_chain(method: str, group_resource: str) -> tuple[tuple[str, Callable[[Attributes], Any]], ...]:
    """Return (plugin name, bound method) for each plugin that implements ``admit`` or ``validate`` for a resource."""
    return tuple(
        (plugin.name, getattr(plugin, method))
        for plugin in DEFAULT_PLUGINS
        if hasattr(plugin, method) and group_resource in getattr(plugin, "resources", (group_resource,))
    )
