"""DefaultBinder: binds through the API server."""

from typing import Any

from k8scourse.kube.scheduler.framework import Plugin
from k8scourse.kube.scheduler.pod_info import PodInfo


class DefaultBinder(Plugin):
    """Source: kubernetes: plugins/defaultbinder."""

    name = "DefaultBinder"

    def binding(self, pod: PodInfo, node: str) -> dict[str, Any]:
        """Return the Binding to post to the pod's binding subresource."""
        namespace, name = pod.key
        metadata: dict[str, Any] = {"name": name, "namespace": namespace}
        # The uid prevents binding a pod that has since been recreated.
        if pod.pod["metadata"].get("uid"):
            metadata["uid"] = pod.pod["metadata"]["uid"]
        return {
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": metadata,
            "target": {"kind": "Node", "name": node},
        }
