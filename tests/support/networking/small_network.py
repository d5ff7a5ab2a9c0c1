"""A shop with three pods, a second namespace, and policies written as manifests."""

import yaml

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import Connection, ConnectionVerdict

PODS = """
{kind: Pod, metadata: {name: web, namespace: shop, labels: {app: web}},
 spec: {nodeName: n1, containers: [{name: c, ports: [{name: http, containerPort: 8080}]}]},
 status: {podIP: 10.0.0.1}}
---
{kind: Pod, metadata: {name: api, namespace: shop, labels: {app: api, pod-template-hash: x}},
 spec: {nodeName: n2, containers: [{name: c, ports: [{name: http, containerPort: 80}]}]}, status: {podIP: 10.0.0.2}}
---
{kind: Pod, metadata: {name: db, namespace: shop, labels: {app: db}},
 spec: {nodeName: n1, containers: [{name: c}]}, status: {podIP: 10.0.0.3}}
---
{kind: Pod, metadata: {name: web, namespace: test, labels: {app: web}},
 spec: {nodeName: n2, containers: [{name: c}]}, status: {podIP: 10.0.0.4}}
"""
SPACES = [
    {"kind": "Namespace", "metadata": {"name": name, "labels": {"kubernetes.io/metadata.name": name}}}
    for name in ("shop", "test")
]
NODES = [
    {"kind": "Node", "metadata": {"name": name}, "status": {"addresses": [{"type": "InternalIP", "address": address}]}}
    for name, address in (("n1", "172.18.0.2"), ("n2", "172.18.0.3"))
]


def objects(text: str) -> list[Object]:
    """The objects of some manifests."""
    return list(yaml.safe_load_all(text))


def policy(spec: str, name: str = "p", namespace: str = "shop") -> Object:
    """A NetworkPolicy."""
    (found,) = objects(spec)
    return {"kind": "NetworkPolicy", "metadata": {"name": name, "namespace": namespace}, "spec": found}


def incoming(app: str, rules: str) -> Object:
    """A NetworkPolicy for what comes to the pods of an application."""
    return policy(f"{{podSelector: {{matchLabels: {{app: {app}}}}}, policyTypes: [Ingress], ingress: {rules}}}")


def network(*policies: Object, behaviour: PluginBehavior | None = None) -> ClusterNetwork:
    """The shop under some policies."""
    return ClusterNetwork(objects(PODS), SPACES, NODES, policies, behaviour or PluginBehavior())


def asked(found: ClusterNetwork, source: str, target: str, port: int = 80, protocol: str = "TCP") -> ConnectionVerdict:
    """The verdict on a connection between two ends by name or address."""
    ends = [found.find(text) or found.at(text) for text in (source, target)]
    return found.evaluate(Connection(ends[0], ends[1], port, protocol))
