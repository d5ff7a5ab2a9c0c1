"""Turns "only these clients can connect" into reference policies, whichever labels the learner uses for them."""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.analysis.policies.bounds import NAME_LABEL
from k8scourse.cluster.base import BaseCluster
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.networking.policies.endpoints import Labels
from k8scourse.kube.networking.policies.policy_index import PolicyIndex, index_policies
from k8scourse.kube.networking.policies.rules import DIRECTIONS

_WORKLOADS = ("deployments.apps", "statefulsets.apps", "daemonsets.apps")


def client_policies(
    cluster: BaseCluster, namespace: str, server: Labels, clients: Sequence[Labels] = (), namespaces: Sequence[str] = ()
) -> list[Mapping[str, Any]]:
    """Return the specs of the widest policies that let only some clients connect to a server.

    A policy may recognize a client by any label that no other workload has, such as `redis-client: "true"`.

    Args:
        cluster: The cluster, whose workloads and namespaces supply the labels.
        namespace: The namespace of the server and of *clients*.
        server: The labels by which the task knows the server.
        clients: The labels by which it knows each client.
        namespaces: The namespaces all of whose Pods are clients.
    """
    workloads = _workload_labels(cluster, namespace)
    peers = [{"podSelector": selector} for selector in _distinctive_selectors([server, *clients], workloads)]
    names = [{NAME_LABEL: name} for name in namespaces]
    existing = [obj["metadata"].get("labels") or {} for obj in cluster.view.informers.list("namespaces")]
    peers += [{"namespaceSelector": selector} for selector in _distinctive_selectors(names, existing)]
    specs = []
    for selector in _exact_selectors(cluster, namespace, server):
        specs.append({"namespace": namespace, "podSelector": selector, "ingress": [{"from": peers}]})
    return specs


def egress_policies(
    cluster: BaseCluster, namespace: str, client: Labels, ranges: Sequence[str]
) -> list[Mapping[str, Any]]:
    """Return the specs of the widest policies that let a client connect only to Pods and to some address ranges."""
    peers = [{"namespaceSelector": {}}, *({"ipBlock": {"cidr": cidr}} for cidr in ranges)]
    selectors = _exact_selectors(cluster, namespace, client)
    return [{"namespace": namespace, "podSelector": selector, "egress": [{"to": peers}]} for selector in selectors]


def reference_policies(specs: Sequence[Mapping[str, Any]]) -> PolicyIndex:
    """Parse policy specs, each of which applies to the directions whose key it has."""
    policies = []
    for spec in specs:
        metadata = {"name": "reference", "namespace": spec.get("namespace", "default")}
        types = [direction for direction in DIRECTIONS if direction in spec]
        policies.append({"kind": "NetworkPolicy", "metadata": metadata, "spec": {**spec, "policyTypes": types}})
    return index_policies(policies)


def _exact_selectors(cluster: BaseCluster, namespace: str, known: Labels) -> list[Mapping[str, Any]]:
    """Return selectors for the present and future Pods of the workloads with the *known* labels, and for no others.

    A Pod with a further label would be another workload, which the learner's policies may treat differently.
    """
    keys = set()
    for policy in cluster.view.informers.list("networkpolicies.networking.k8s.io", namespace):
        keys.update(get_path(policy, "spec.podSelector.matchLabels") or ())
        keys.update(item["key"] for item in get_path(policy, "spec.podSelector.matchExpressions") or ())
    workloads = [labels for labels in _workload_labels(cluster, namespace) if known.items() <= labels.items()]
    selectors: list[Mapping[str, Any]] = []
    for labels in workloads or [known]:
        absent = [{"key": key, "operator": "DoesNotExist"} for key in sorted(keys - labels.keys())]
        selectors.append({"matchLabels": dict(labels), "matchExpressions": absent})
    return selectors


def _workload_labels(cluster: BaseCluster, namespace: str) -> list[Labels]:
    """Return the labels of each bare Pod, and those that each workload gives its next Pod."""
    informers = cluster.view.informers
    label_sets = []
    for resource in _WORKLOADS:
        for workload in informers.list(resource, namespace):
            label_sets.append(get_path(workload, "spec.template.metadata.labels") or {})
    for pod in informers.list("pods", namespace):
        if not controller_of(pod):
            label_sets.append(pod["metadata"].get("labels") or {})
    return label_sets


def _distinctive_selectors(known: Sequence[Labels], label_sets: Sequence[Labels]) -> list[Mapping[str, Any]]:
    """Return the *known* selectors, and one for each label that only the objects which they select have."""
    own: list[tuple[str, str]] = []
    foreign: set[tuple[str, str]] = set()
    for labels in label_sets:
        if any(selector.items() <= labels.items() for selector in known):
            own += labels.items()
        else:
            foreign.update(labels.items())
    shared_keys = {key for key, _ in foreign}.union(*known)
    selectors: list[Mapping[str, Any]] = [{"matchLabels": dict(selector)} for selector in known]
    for key, value in dict.fromkeys(own):
        if key not in shared_keys:
            selectors.append({"matchExpressions": [{"key": key, "operator": "Exists"}]})
        elif (key, value) not in foreign:
            selectors.append({"matchLabels": {key: value}})
    return selectors
