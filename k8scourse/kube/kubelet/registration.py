"""Node registration and node status reporting.

Source: pkg/kubelet/kubelet_node_status.go, pkg/kubelet/nodestatus/setters.go
"""

from k8scourse.kube.apiserver.admission.node_restriction_labels import forbidden_labels
from k8scourse.kube.apiserver.request import SUPERUSER, SUPERUSER_GROUPS
from k8scourse.kube.client.client import Client
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.heartbeats import LEASE_NAMESPACE, RENEW_INTERVAL, SECOND
from k8scourse.kube.component_helpers.resource_names import is_extended
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_micro_time, format_time

LEASE_SECONDS = 4 * RENEW_INTERVAL // SECOND
"""40 s: four renewals."""


def extended_capacity(node: Object) -> dict[str, str]:
    """Return the extended resources in a node's capacity."""
    capacity = (node.get("status") or {}).get("capacity") or {}
    return {name: amount for name, amount in capacity.items() if is_extended(name)}


class NodeRegistration:
    """Registers nodes and reports their conditions."""

    def __init__(self, context: ComponentContext) -> None:
        self._engine = context.engine
        self._informers = context.informers
        self._heartbeats = context.heartbeats
        self._handler = context.handler

    def register(self, client: Client, node: Object) -> None:
        """Create the Node and its Lease, and start sending heartbeats.

        As with kubeadm, restricted labels are set by the administrator.
        """
        metadata, name = node["metadata"], node["metadata"]["name"]
        # NodeRestriction forbids kubelets to set some labels themselves, for example roles.
        labels = metadata.get("labels") or {}
        given = {key: labels[key] for key in forbidden_labels(labels)}
        own = {key: value for key, value in labels.items() if key not in given}
        self._heartbeats.begin(name, self._engine.now)
        stored = client.create("nodes", {**node, "metadata": {**metadata, "labels": own}} if given else node)
        # Done in a second write, as `kubeadm` does it for the control plane's label.
        if given:
            administrator = Client(self._handler, SUPERUSER, SUPERUSER_GROUPS)
            administrator.patch("nodes", name, {"metadata": {"labels": given}})
        # The Lease is garbage collected with its Node.
        owner = {"apiVersion": "v1", "kind": "Node", "name": name, "uid": stored["metadata"]["uid"]}
        lease = {
            "metadata": {"name": name, "namespace": LEASE_NAMESPACE, "ownerReferences": [owner]},
            "spec": {
                "holderIdentity": name,
                "leaseDurationSeconds": LEASE_SECONDS,
                "renewTime": format_micro_time(self._engine.now),
            },
        }
        client.create("leases.coordination.k8s.io", lease, LEASE_NAMESPACE)

    def needs_kubelet(self, node: Object) -> bool:
        """Whether *node* is Ready and has no kubelet yet."""
        conditions = (node.get("status") or {}).get("conditions") or ()
        ready = any(item["type"] == "Ready" and item["status"] == "True" for item in conditions)
        # A node keeps its kubelet even while it is NotReady.
        return ready and not self._heartbeats.known(node["metadata"]["name"])

    def report_allocatable(self, client: Client, name: str) -> None:
        """Copy a node's extended resources from its capacity to its allocatable resources."""
        if (node := self._informers.get("nodes", name)) is not None:
            old = node["status"].get("allocatable") or {}
            new = {key: value for key, value in old.items() if not is_extended(key)} | extended_capacity(node)
            client.update_status("nodes", {**node, "status": {**node["status"], "allocatable": new}})

    def report_ready(self, client: Client, name: str) -> None:
        """Reset the Unknown conditions of a reconnected node to their healthy values."""
        node = self._informers.get("nodes", name)
        if node is None:
            return
        now = format_time(self._engine.now)
        conditions = [
            {
                **condition,
                "status": "True" if condition["type"] == "Ready" else "False",
                "reason": "KubeletReady" if condition["type"] == "Ready" else f"KubeletHasNo{condition['type']}",
                "message": "kubelet is posting ready status" if condition["type"] == "Ready" else "",
                "lastHeartbeatTime": now,
                "lastTransitionTime": now,
            }
            # Keep conditions with a known status, such as reported pressure.
            if condition["status"] == "Unknown"
            else condition
            for condition in (node.get("status") or {}).get("conditions") or ()
        ]
        client.update_status("nodes", {**node, "status": {**node["status"], "conditions": conditions}})
