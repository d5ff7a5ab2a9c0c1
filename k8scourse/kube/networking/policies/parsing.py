"""Parses stored, defaulted policy objects."""

from collections.abc import Iterable, Iterator, Mapping

from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.labels import EVERYTHING, selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.rules import (
    CLUSTER_KIND,
    DIRECTIONS,
    PEERS,
    PROTOCOLS,
    Block,
    MatchedAttributes,
    Peer,
    Pods,
    Policy,
    Ports,
    Rule,
)


def read_policy(policy: Object) -> Policy:
    """Parse a stored, defaulted NetworkPolicy or ClusterNetworkPolicy."""
    return _read_cluster_policy(policy) if policy["kind"] == CLUSTER_KIND else _read_network_policy(policy)


def _read_network_policy(policy: Object) -> Policy:
    spec = policy.get("spec") or {}
    home = policy["metadata"].get("namespace") or "default"
    types = [item.lower() for item in spec.get("policyTypes") or ()]
    rules = {
        direction: tuple(_rules(spec.get(direction) or (), direction, home)) if direction in types else None
        for direction in DIRECTIONS
    }
    path = ("spec", "podSelector")
    subject = Pods(path, home, pods=selector_from(spec.get("podSelector") or {}), pods_at=path)
    return Policy(policy, subject, rules, _interest_in(subject, rules))


def _rules(rules: Iterable[Object], direction: str, home: str) -> Iterator[Rule]:
    for index, rule in enumerate(rules):
        path = ("spec", direction, index)
        side = PEERS[direction]
        yield Rule(
            path,
            tuple(_ports(item, (*path, "ports", at)) for at, item in enumerate(rule.get("ports") or ())),
            tuple(_peer(item, (*path, side, at), home) for at, item in enumerate(rule.get(side) or ())),
        )


def _ports(item: Object, path: Path) -> Ports:
    protocol, port = item.get("protocol") or "TCP", item.get("port")
    if port is None:
        return Ports(path, protocol)
    if isinstance(port, str):
        return Ports(path, protocol, name=port)
    return Ports(path, protocol, port, item.get("endPort") or port)


def _peer(peer: Object, path: Path, home: str) -> Peer:
    block = peer.get("ipBlock")
    if block is not None:
        return Block((*path, "ipBlock"), block["cidr"], tuple(block.get("except") or ()))
    namespaces, pods = peer.get("namespaceSelector"), peer.get("podSelector")
    return Pods(
        path,
        home if namespaces is None else "",
        EVERYTHING if namespaces is None else selector_from(namespaces),
        EVERYTHING if pods is None else selector_from(pods),
        (*path, "namespaceSelector"),
        (*path, "podSelector"),
    )


def _read_cluster_policy(policy: Object) -> Policy:
    spec = policy["spec"]
    rules = {
        direction: tuple(_cluster_rules(spec[direction], direction)) if spec.get(direction) else None
        for direction in DIRECTIONS
    }
    subject = _cluster_pods(spec["subject"], ("spec", "subject"))
    return Policy(policy, subject, rules, _interest_in(subject, rules), spec["tier"], spec["priority"])


def _cluster_rules(rules: Iterable[Object], direction: str) -> Iterator[Rule]:
    for index, rule in enumerate(rules):
        path = ("spec", direction, index)
        side = PEERS[direction]
        ports = (_cluster_ports(item, (*path, "protocols", at)) for at, item in enumerate(rule.get("protocols") or ()))
        peers = (peer for at, item in enumerate(rule[side]) for peer in _cluster_peers(item, (*path, side, at)))
        yield Rule(path, tuple(ports), tuple(peers), rule["action"], rule.get("name") or "")


def _cluster_ports(item: Object, path: Path) -> Ports:
    if item.get("destinationNamedPort"):
        return Ports(path, "", name=item["destinationNamedPort"])
    protocol = next(name for name in PROTOCOLS if item.get(name.lower()) is not None)
    port = item[protocol.lower()].get("destinationPort") or {}
    if port.get("range"):
        return Ports(path, protocol, port["range"]["start"], port["range"]["end"])
    return Ports(path, protocol, port["number"], port["number"]) if port.get("number") else Ports(path, protocol)


def _cluster_peers(peer: Object, path: Path) -> Iterator[Peer]:
    if peer.get("networks"):
        yield from (Block((*path, "networks", index), cidr) for index, cidr in enumerate(peer["networks"]))
    else:
        yield _cluster_pods(peer, path)


def _cluster_pods(peer: Object, path: Path) -> Pods:
    """Parse a `namespaces` or `pods` peer. An empty selector matches everything."""
    if peer.get("pods") is not None:
        chosen = peer["pods"]
        namespaces, pods = (chosen.get(name) or {} for name in ("namespaceSelector", "podSelector"))
        path = (*path, "pods")
        places = (*path, "namespaceSelector"), (*path, "podSelector")
        return Pods(path, "", selector_from(namespaces), selector_from(pods), *places)
    path = (*path, "namespaces")
    return Pods(path, "", selector_from(peer.get("namespaces") or {}), namespaces_at=path)


def _interest_in(subject: Pods, directions: Mapping[str, tuple[Rule, ...] | None]) -> MatchedAttributes:
    labels = {requirement.key for requirement in subject.pods.requirements}
    names: set[str] = set()
    ranges: set[str] = set()
    for rule in (rule for rules in directions.values() for rule in rules or ()):
        names.update(entry.name for entry in rule.ports if entry.name)
        for peer in rule.peers:
            if isinstance(peer, Block):
                ranges.update((peer.cidr, *peer.excluded))
            else:
                labels.update(requirement.key for requirement in peer.pods.requirements)
    return MatchedAttributes(frozenset(labels), frozenset(names), frozenset(ranges))
