"""The `kubectl describe` output, with one module per kind.

Kubernetes: staging/src/k8s.io/kubectl/pkg/describe/describe.go describerMap.
"""

from collections.abc import Callable, Mapping

from k8scourse.kube.kubectl.describe import (
    access,
    config_map,
    daemon_set,
    deployment,
    endpoints,
    generic,
    horizontal_pod_autoscaler,
    ingress,
    job,
    limits,
    namespace,
    network_policy,
    node,
    persistent_volume,
    pod,
    pod_disruption_budget,
    priority_class,
    replica_set,
    replication_controller,
    secret,
    service,
    service_account,
    stateful_set,
    storage_class,
)
from k8scourse.kube.kubectl.describe.common import Subject
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.kubectl.errors import NotSimulatedError

__all__ = ["Subject", "describe"]

_RBAC = "rbac.authorization.k8s.io"
_DESCRIBERS: Mapping[tuple[str, str], Callable[[Subject, Page], None]] = {
    ("", "ConfigMap"): config_map.describe,
    ("", "Endpoints"): endpoints.describe_endpoints,
    ("", "LimitRange"): limits.describe_limit_range,
    ("", "Namespace"): namespace.describe,
    ("", "Node"): node.describe,
    ("", "PersistentVolume"): persistent_volume.describe_volume,
    ("", "PersistentVolumeClaim"): persistent_volume.describe_claim,
    ("", "Pod"): pod.describe,
    ("", "ReplicationController"): replication_controller.describe,
    ("", "ResourceQuota"): limits.describe_quota,
    ("", "Secret"): secret.describe,
    ("", "Service"): service.describe,
    ("", "ServiceAccount"): service_account.describe,
    ("apps", "DaemonSet"): daemon_set.describe,
    ("apps", "Deployment"): deployment.describe,
    ("apps", "ReplicaSet"): replica_set.describe,
    ("apps", "StatefulSet"): stateful_set.describe,
    ("autoscaling", "HorizontalPodAutoscaler"): horizontal_pod_autoscaler.describe,
    ("batch", "CronJob"): job.describe_cron_job,
    ("batch", "Job"): job.describe_job,
    ("discovery.k8s.io", "EndpointSlice"): endpoints.describe_slice,
    ("networking.k8s.io", "Ingress"): ingress.describe,
    ("networking.k8s.io", "IngressClass"): ingress.describe_class,
    ("networking.k8s.io", "NetworkPolicy"): network_policy.describe,
    ("policy", "PodDisruptionBudget"): pod_disruption_budget.describe,
    (_RBAC, "ClusterRole"): access.describe_role,
    (_RBAC, "ClusterRoleBinding"): access.describe_binding,
    (_RBAC, "Role"): access.describe_role,
    (_RBAC, "RoleBinding"): access.describe_binding,
    ("scheduling.k8s.io", "PriorityClass"): priority_class.describe,
    ("storage.k8s.io", "CSINode"): storage_class.describe_csi_node,
    ("storage.k8s.io", "StorageClass"): storage_class.describe_class,
    ("storage.k8s.io", "VolumeAttributesClass"): storage_class.describe_attributes_class,
}

_UNSUPPORTED_KINDS = frozenset(
    {
        ("certificates.k8s.io", "CertificateSigningRequest"),
        ("networking.k8s.io", "IPAddress"),
        ("networking.k8s.io", "ServiceCIDR"),
    }
)
"""Kinds that have a dedicated describer in real kubectl but not here."""


def describe(subject: Subject) -> str:
    """Return the description of *subject*. Raises ApiError, or NotSimulated if its describer is not implemented."""
    key = (subject.resource.group, subject.resource.kind)
    if key in _UNSUPPORTED_KINDS:
        # Generic output would be mistaken for that of real kubectl.
        raise NotSimulatedError(f"`kubectl describe {subject.resource.singular or subject.resource.kind.lower()}`")
    page = Page()
    # Other kinds, including custom resources, use the generic describer.
    _DESCRIBERS.get(key, generic.describe)(subject, page)
    return page.text
