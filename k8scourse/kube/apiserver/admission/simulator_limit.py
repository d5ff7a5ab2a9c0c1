"""Declines a workload with more Pods than the simulator can run. A real API server has no such check."""

from http import HTTPStatus

from k8scourse.kube.apiserver.admission.attributes import Attributes
from k8scourse.kube.machinery import status

SIMULATOR_LIMIT = "SimulatorLimit"
"""The reason in the Status."""
MAX_PODS = 5000
"""The Pods that one workload may ask for, unless the cluster has so many nodes that more would fit."""
_PODS_PER_NODE = 110
POD_COUNTS = {
    "deployments.apps": ("replicas",),
    "horizontalpodautoscalers.autoscaling": ("minReplicas",),
    "jobs.batch": ("parallelism", "completions"),
    "replicasets.apps": ("replicas",),
    "replicationcontrollers": ("replicas",),
    "scaledobjects.keda.sh": ("minReplicaCount",),
    "statefulsets.apps": ("replicas",),
}
"""The fields of each spec that make controllers create so many Pods."""


def check_pod_counts(attributes: Attributes) -> None:
    """Raise ApiError if the object asks for too many Pods."""
    for name in POD_COUNTS.get(attributes.resource.group_resource, ()):
        count = ((attributes.object or {}).get("spec") or {}).get(name)
        if not isinstance(count, int) or count <= MAX_PODS:
            continue
        limit = max(MAX_PODS, len(list(attributes.reader.list("nodes"))) * _PODS_PER_NODE)
        if count > limit:
            text = (
                f"spec.{name} is {count}, but the simulator runs at most {limit} Pods for one workload. "
                "Kubernetes itself would accept this. Use a smaller number."
            )
            raise status.failure(HTTPStatus.NOT_IMPLEMENTED.value, SIMULATOR_LIMIT, text)
