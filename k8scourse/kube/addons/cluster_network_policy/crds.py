"""The ClusterNetworkPolicy API (v1alpha2, standard channel)."""

from functools import cache

from k8scourse.kube.addons.crd import (
    AGE,
    array,
    cel_rule,
    column,
    conditions,
    definition,
    describe,
    embedded,
    integer,
    string,
    struct,
)
from k8scourse.kube.machinery.objects import Object

VERSION = "v0.2.0"
_MAX_ITEMS = 25


@cache
def definitions() -> tuple[Object, ...]:
    """Return the addon's CustomResourceDefinitions. Callers must not modify them."""
    selector = embedded("meta/v1.LabelSelector")
    workloads = {
        "namespaces": describe(selector, "Every Pod in the matching namespaces."),
        "pods": struct(
            "Matching Pods in matching namespaces.", ["podSelector"], namespaceSelector=selector, podSelector=selector
        ),
    }
    cidr = string(maxLength=43) | cel_rule("isCIDR(self)", "Invalid CIDR format provided")
    networks = _nonempty(cidr, "IP ranges in CIDR notation.") | {"x-kubernetes-list-type": "set"}
    spec = struct(
        "The Pods that the policy covers, and its rules.",
        ["tier", "priority", "subject"],
        tier=string("Admin is evaluated before NetworkPolicies, Baseline after them.", enum=["Admin", "Baseline"]),
        priority=integer("Order within the tier, lowest number first.", minimum=0, maximum=1000),
        subject=describe(_one_of(**workloads), "The Pods that the policy covers."),
        ingress=_rules("incoming", "from", _one_of(**workloads)),
        egress=_rules("outgoing", "to", _one_of(**workloads, networks=networks)),
    )
    status = struct("Reported by the network plugin.", ["conditions"], conditions=conditions())
    policy = definition(
        "clusternetworkpolicies.policy.networking.k8s.io",
        "v1alpha2",
        "ClusterNetworkPolicy",
        struct("Network rules that apply across namespaces.", ["metadata", "spec"], spec=spec, status=status),
        short_names=["cnp"],
        columns=[column("Tier", ".spec.tier"), column("Priority", ".spec.priority"), AGE],
        scope="Cluster",
        annotations={
            # The API server requires this annotation for groups under k8s.io.
            "api-approved.kubernetes.io": "https://github.com/kubernetes-sigs/network-policy-api/pull/347",
            "policy.networking.k8s.io/bundle-version": VERSION,
            "policy.networking.k8s.io/channel": "standard",
        },
    )
    return (policy,)


def _one_of(**fields: Object) -> Object:
    return struct(**fields) | {"minProperties": 1, "maxProperties": 1}


def _nonempty(items: Object, description: str) -> Object:
    return array(items, description, minItems=1, maxItems=_MAX_ITEMS)


def _rules(direction: str, peer_field: str, peer: Object) -> Object:
    port = integer(minimum=1, maximum=65535)
    port_range = struct("A port range that includes both ends.", ["start", "end"], start=port, end=port)
    port_range |= cel_rule("self.start < self.end", "Start port must be less than End port")
    ports = struct(destinationPort=_one_of(number=port, range=port_range)) | {"minProperties": 1}
    protocol = _one_of(tcp=ports, udp=ports, sctp=ports, destinationNamedPort=string("A container port name."))
    rule = struct(
        "",
        ["action", peer_field],
        name=string("Identifies the rule in diagnostics.", maxLength=100),
        action=string("Accept and Deny are final. Pass skips to the next tier.", enum=["Accept", "Deny", "Pass"]),
        protocols=_nonempty(protocol, "Protocols and ports to match. Omit to match all."),
        **{peer_field: _nonempty(peer, "The other end of the connection. One entry must match.")},
    )
    return array(rule, f"Rules for {direction} connections. The first match applies.", maxItems=_MAX_ITEMS)
