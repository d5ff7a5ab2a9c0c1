"""Small random clusters with policies, for properties."""

from hypothesis import strategies as some

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.endpoints import Endpoint, pod_endpoint

NAMESPACES = ["x", "y"]
NODES = ["n1", "n2"]
KEYS, VALUES = ["app", "tier"], ["a", "b"]
PORTS = [80, 81, 9000]
PROTOCOLS = ["TCP", "UDP"]
CIDRS = ["10.0.0.0/29", "10.0.0.4/30", "10.0.0.2/31", "10.0.0.3/32", "0.0.0.0/0", "fd00::/125", "fd00::4/126", "::/0"]

labels = some.dictionaries(some.sampled_from(KEYS), some.sampled_from(VALUES), max_size=2)


def _expression(key: str, operator: str, values: list[str]) -> Object:
    return {"key": key, "operator": operator, **({"values": values} if operator in ("In", "NotIn") else {})}


expressions = some.builds(
    _expression,
    some.sampled_from(KEYS),
    some.sampled_from(["In", "NotIn", "Exists", "DoesNotExist"]),
    some.lists(some.sampled_from(VALUES), min_size=1, max_size=2),
)
selectors = some.one_of(
    some.just({}),
    some.builds(lambda found: {"matchLabels": found}, labels),
    some.builds(lambda found: {"matchExpressions": found}, some.lists(expressions, min_size=1, max_size=2)),
)
blocks = some.builds(
    lambda cidr, excluded: {"cidr": cidr, "except": [part for part in excluded if (":" in part) == (":" in cidr)]},
    some.sampled_from(CIDRS),
    some.lists(some.sampled_from(CIDRS), max_size=2),
)
peers = some.one_of(
    some.builds(lambda found: {"podSelector": found}, selectors),
    some.builds(lambda found: {"namespaceSelector": found}, selectors),
    some.builds(lambda pods, spaces: {"podSelector": pods, "namespaceSelector": spaces}, selectors, selectors),
    some.builds(lambda found: {"ipBlock": found}, blocks),
)
ports = some.one_of(
    some.builds(lambda protocol: {"protocol": protocol}, some.sampled_from(PROTOCOLS)),
    some.builds(
        lambda protocol, port: {"protocol": protocol, "port": port},
        some.sampled_from(PROTOCOLS),
        some.sampled_from([80, 81, "web"]),
    ),
    some.just({"protocol": "TCP", "port": 81, "endPort": 9000}),
)


@some.composite
def network_policies(draw: some.DrawFn) -> Object:
    """A NetworkPolicy as it is stored."""
    spec: Object = {"podSelector": draw(selectors)}
    spec["policyTypes"] = draw(some.sampled_from([["Ingress"], ["Egress"], ["Ingress", "Egress"]]))
    for direction, side in (("ingress", "from"), ("egress", "to")):
        rule = some.fixed_dictionaries(
            {}, optional={side: some.lists(peers, max_size=2), "ports": some.lists(ports, max_size=2)}
        )
        spec[direction] = draw(some.lists(rule, max_size=2))
    return {
        "kind": "NetworkPolicy",
        "metadata": {"name": "p", "namespace": draw(some.sampled_from(NAMESPACES))},
        "spec": spec,
    }


_chosen = some.one_of(
    some.builds(lambda found: {"namespaces": found}, selectors),
    some.builds(
        lambda spaces, pods: {"pods": {"namespaceSelector": spaces, "podSelector": pods}}, selectors, selectors
    ),
)
_networks = some.builds(lambda found: {"networks": found}, some.lists(some.sampled_from(CIDRS), min_size=1, max_size=2))
_protocols = some.sampled_from(
    [
        {"tcp": {"destinationPort": {"number": 80}}},
        {"udp": {}},
        {"tcp": {"destinationPort": {"range": {"start": 80, "end": 81}}}},
        {"destinationNamedPort": "web"},
    ]
)


@some.composite
def cluster_policies(draw: some.DrawFn) -> Object:
    """A ClusterNetworkPolicy as it is stored."""
    spec: Object = {
        "tier": draw(some.sampled_from(["Admin", "Baseline"])),
        "priority": draw(some.integers(0, 3)),
        "subject": draw(_chosen),
    }
    for direction, side in (("ingress", "from"), ("egress", "to")):
        peer = _chosen if direction == "ingress" else some.one_of(_chosen, _networks)
        rule = some.fixed_dictionaries(
            {"action": some.sampled_from(["Accept", "Deny", "Pass"]), side: some.lists(peer, min_size=1, max_size=2)},
            optional={"protocols": some.lists(_protocols, min_size=1, max_size=2)},
        )
        spec[direction] = draw(some.lists(rule, max_size=2))
    return {"kind": "ClusterNetworkPolicy", "metadata": {"name": draw(some.sampled_from("abc"))}, "spec": spec}


@some.composite
def pods(draw: some.DrawFn, number: int) -> Object:
    """A pod that runs; its name and addresses come from *number*."""
    families = draw(some.sampled_from([[4], [4, 6], [6, 4], [6]]))
    node, host = draw(some.sampled_from(NODES)), draw(some.integers(0, 5)) == 0
    named = [
        {"name": "web", "containerPort": draw(some.sampled_from(PORTS)), "protocol": draw(some.sampled_from(PROTOCOLS))}
    ]
    addresses = {4: f"10.0.0.{number}", 6: f"fd00::{number:x}"}
    if host:
        addresses = {4: f"10.0.0.{30 + NODES.index(node)}", 6: f"fd00::{30 + NODES.index(node):x}"}
    return {
        "kind": "Pod",
        "metadata": {"name": f"p{number}", "namespace": draw(some.sampled_from(NAMESPACES)), "labels": draw(labels)},
        "spec": {
            "nodeName": node,
            "containers": [{"name": "c", "ports": draw(some.sampled_from([[], named]))}],
            **({"hostNetwork": True} if host else {}),
        },
        "status": {"phase": "Running", "podIPs": [{"ip": addresses[family]} for family in families]},
    }


@some.composite
def namespaces(draw: some.DrawFn) -> list[Object]:
    """The namespaces with labels of their own."""
    return [{"kind": "Namespace", "metadata": {"name": name, "labels": draw(labels)}} for name in NAMESPACES]


@some.composite
def many_pods(draw: some.DrawFn) -> list[Object]:
    """A few pods."""
    return [draw(pods(number)) for number in range(1, draw(some.integers(2, 7)) + 1)]


policy_sets = some.builds(
    lambda own, wide: [*own, *wide],
    some.lists(network_policies(), max_size=4),
    some.one_of(
        some.just([]), some.lists(cluster_policies(), max_size=3, unique_by=lambda item: item["metadata"]["name"])
    ),
)


def endpoints_of(pods: list[Object], namespaces: list[Object]) -> list[Endpoint]:
    """Pods as ends."""
    homes = {item["metadata"]["name"]: item for item in namespaces}
    return [pod_endpoint(pod, homes[pod["metadata"]["namespace"]]) for pod in pods]
