"""The endpoints of a connection: pods, nodes, and external addresses."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache

from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.networking.policies.behavior import AS_PODS, PluginBehavior

Labels = Mapping[str, str]

POD, NODE, ADDRESS = "pod", "node", "address"
_ENDED = ("Succeeded", "Failed")
_NO_LABELS: Labels = {}


@dataclass(frozen=True, slots=True, eq=False)
class Endpoint:
    """A connection endpoint. Equality is by identity; use `is_same` to compare by name."""

    kind: str
    name: str
    """The pod name, node name, or IP address."""
    namespace: str = ""
    addresses: tuple[str, ...] = ()
    """The IP addresses. The first is the primary address, which clients connect to."""
    labels: Labels = field(default_factory=dict)
    namespace_labels: Labels = field(default_factory=dict)
    node: str = ""
    """The node that a pod runs on, or a node's own name."""
    ports: frozenset[tuple[str, str, int]] = frozenset()
    """The pod's named ports as (name, protocol, number)."""
    host_network: bool = False
    workload: str = ""
    """The name of the workload that has generated the pod's name, if any."""

    @property
    def address(self) -> str:
        """The primary address, or "" if none is assigned."""
        return self.addresses[0] if self.addresses else ""

    def address_for(self, other: str) -> str:
        """Return the source address in the same IP family as *other*, or ""."""
        version6 = ":" in other
        return next((address for address in self.addresses if (":" in address) == version6), "")

    def is_same(self, other: Endpoint) -> bool:
        """Return whether both endpoints are the same pod, node, or address."""
        return (self.kind, self.namespace, self.name) == (other.kind, other.namespace, other.name)

    def is_selectable(self, behaviour: PluginBehavior) -> bool:
        """Return whether policies can select this endpoint: any pod except a hostNetwork pod treated as its node."""
        return self.kind == POD and (not self.host_network or behaviour.host_network_pods == AS_PODS)

    def short_form(self, home: str) -> tuple[str, str, str]:
        """Return the kind, the name that a picture shows, and the namespace unless that is *home*."""
        return self.kind, self.workload or self.name, "" if self.namespace == home else self.namespace

    def __str__(self) -> str:
        if self.kind == POD:
            return f"{self.namespace}/{self.name}"
        return f"node/{self.name}" if self.kind == NODE else self.name

    def __repr__(self) -> str:
        return f"<Endpoint {self}>"


def has_ended(pod: Object) -> bool:
    """Return whether a pod has Succeeded or Failed and has therefore released its IP."""
    return (pod.get("status") or {}).get("phase") in _ENDED


def pod_endpoint(pod: Object, namespace: Object | None) -> Endpoint:
    """Return the endpoint for a pod. *namespace* is its Namespace object."""
    metadata, spec, status = pod["metadata"], pod.get("spec") or {}, pod.get("status") or {}
    addresses = [item["ip"] for item in status.get("podIPs") or () if item.get("ip")]
    if not addresses and status.get("podIP"):
        addresses = [status["podIP"]]
    return Endpoint(
        kind=POD,
        name=metadata["name"],
        namespace=metadata.get("namespace") or "default",
        addresses=tuple(addresses),
        labels=metadata.get("labels") or _NO_LABELS,
        namespace_labels=((namespace or {}).get("metadata") or {}).get("labels") or _NO_LABELS,
        node=spec.get("nodeName") or "",
        ports=_named_ports(spec),
        host_network=bool(spec.get("hostNetwork")),
        workload=_workload_of(pod),
    )


def _workload_of(pod: Object) -> str:
    owner = controller_of(pod)
    if owner is None or owner["kind"] not in ("ReplicaSet", "DaemonSet", "Job"):
        return ""
    template_hash = (pod["metadata"].get("labels") or {}).get("pod-template-hash")
    return owner["name"].removesuffix(f"-{template_hash}")


def _named_ports(spec: Object) -> frozenset[tuple[str, str, int]]:
    """Return the named ports of containers and sidecars, as Services resolve them.

    kubernetes: pkg/api/v1/pod/util.go FindPort (staging/src/k8s.io/api/core/v1/types.go ContainerPort.Name).
    """
    sidecars = [item for item in spec.get("initContainers") or () if item.get("restartPolicy") == "Always"]
    return frozenset(
        (port["name"], port.get("protocol") or "TCP", port["containerPort"])
        for container in (*(spec.get("containers") or ()), *sidecars)
        for port in container.get("ports") or ()
        if port.get("name")
    )


def node_endpoint(node: Object) -> Endpoint:
    """Return the endpoint for a process in a node's host network, such as the kubelet."""
    addresses = (node.get("status") or {}).get("addresses") or ()
    found = tuple(item["address"] for item in addresses if item["type"] in ("InternalIP", "ExternalIP"))
    name = node["metadata"]["name"]
    return Endpoint(kind=NODE, name=name, addresses=found, labels=node["metadata"].get("labels") or {}, node=name)


@lru_cache(maxsize=1024)
def external_endpoint(address: str) -> Endpoint:
    """Return the endpoint for an address outside the cluster."""
    return Endpoint(kind=ADDRESS, name=address, addresses=(address,))
