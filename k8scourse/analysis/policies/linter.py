"""A linter that checks network policies against the cluster's pods and Services."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from functools import cached_property
from itertools import product
from operator import is_not
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.display import Displayable
from k8scourse.analysis.manifests.lineage import pod_templates, reference
from k8scourse.analysis.policies.descriptions import subject_text
from k8scourse.analysis.reasons.words import endpoint_phrase, policies_phrase
from k8scourse.cluster.origins import SourceLocation
from k8scourse.kube.machinery.fieldpath import MISSING, Path, get_path
from k8scourse.kube.machinery.labels import EVERYTHING
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.name_server import name_servers
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint
from k8scourse.kube.networking.policies.rules import (
    DIRECTIONS,
    EGRESS,
    INGRESS,
    NAMESPACED,
    Block,
    Peer,
    Pods,
    Policy,
    Ports,
    Rule,
    network,
)
from k8scourse.kube.networking.policies.verdict import NO_RULE, RULE, Connection

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


@dataclass(frozen=True, slots=True)
class PolicyWarning:
    """A likely mistake in a policy."""

    rule: str
    """The name of the check, such as "dns", "selector" or "section"."""
    policy: str
    text: str
    remedy: str = ""
    place: SourceLocation | None = None

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        place = None if self.place is None else self.place._asdict()
        return {"rule": self.rule, "policy": self.policy, "text": self.text, "remedy": self.remedy, "place": place}

    def __str__(self) -> str:
        place = f"  [{self.place}]" if self.place else ""
        return f"{self.policy}: {self.text}{place}{f'{chr(10)}  {self.remedy}' if self.remedy else ''}"


@dataclass(frozen=True, slots=True, repr=False)
class PolicyWarnings(Displayable):
    """The linter's warnings. Falsy if there are none."""

    warnings: tuple[PolicyWarning, ...]

    def __bool__(self) -> bool:
        return bool(self.warnings)

    def __iter__(self) -> Iterator[PolicyWarning]:
        return iter(self.warnings)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {"warnings": [warning.to_dict() for warning in self]}

    def __str__(self) -> str:
        return "\n".join(map(str, self.warnings)) or "No problems found."

    __repr__ = __str__


class PolicyLinter:
    """A linter for the network policies of one cluster."""

    def __init__(self, cluster: BaseCluster) -> None:
        self._cluster = cluster
        self._network = cluster.view.network
        self._checks: tuple[Callable[[Policy], Iterator[PolicyWarning]], ...] = (
            self._check_policy_types,
            self._check_pod_selector,
            self._check_peers,
            self._check_except_ranges,
            self._check_ports,
            self._check_shadowed_rules,
            self._check_dns,
            self._check_peer_policies,
        )

    def review(self, policies: Sequence[Policy]) -> PolicyWarnings:
        """Run all checks on *policies*, in order."""
        found = [warning for policy in policies for check in self._checks for warning in check(policy)]
        if self._network.policies and not self._network.behaviour.enforces:
            text = "this cluster's network plugin does not enforce policies; they are stored but have no effect"
            found.insert(0, PolicyWarning("plugin", "every policy", text, "Install a plugin that enforces them."))
        return PolicyWarnings(tuple(found))

    def review_selectors(self, policies: Sequence[Policy]) -> list[PolicyWarning]:
        """Return only the warnings about selectors that match no pod."""
        warnings = []
        for policy in policies:
            warnings += [*self._check_pod_selector(policy), *self._check_peers(policy)]
        return [warning for warning in warnings if warning.rule != "block"]

    def _warning(self, rule: str, policy: Policy, path: Path, text: str, remedy: str = "") -> PolicyWarning:
        place = self._cluster.view.origins.locate(reference(policy.source), path)
        return PolicyWarning(rule, str(policy), text, remedy, place)

    def _selected_pods(self, policy: Policy) -> list[Endpoint]:
        behavior = self._network.behaviour
        return [end for end in self._network.endpoints if end.is_selectable(behavior) and policy.subject.match(end)]

    def _matching_pods(self, peer: Pods) -> list[Endpoint]:
        """Return the pods that *peer* matches, including implicit DNS servers that have no Pod object."""
        behavior = self._network.behaviour
        servers = [server for server, _ in name_servers(self._cluster.view.informers, self._network)]
        unseen = [server for server in servers if self._network.find(str(server)) is None]
        return [end for end in (*self._network.endpoints, *unseen) if end.is_selectable(behavior) and peer.match(end)]

    @cached_property
    def _namespaces(self) -> dict[str, dict[str, str]]:
        found = (one["metadata"] for one in self._cluster.view.informers.list("namespaces"))
        return {one["name"]: one.get("labels") or {} for one in found}

    @cached_property
    def _templates(self) -> list[Endpoint]:
        """A pod for each workload, because a CronJob or a Deployment that scales to zero often has none."""
        found = ((one["metadata"]["namespace"], labels) for one, labels in pod_templates(self._cluster))
        return [
            Endpoint(POD, "", namespace=name, labels=labels, namespace_labels=self._namespaces.get(name, {}))
            for name, labels in found
        ]

    def _is_defined_elsewhere(self, peer: Pods) -> bool:
        """Return whether a peer that matches no pod may be in another namespace, as nothing resembles its labels."""
        has_namespace = any(map(peer.namespaces.matches, self._namespaces.values()))
        selector = peer.pods if has_namespace else peer.namespaces
        known = {value for end in self._network.endpoints for value in (*end.labels.values(), end.namespace)}
        selected = (value for one in selector.requirements for value in one.values)
        return not peer.namespace and not any(get_close_matches(value, known, cutoff=0.66) for value in selected)

    # Checks on the policy spec

    def _check_policy_types(self, policy: Policy) -> Iterator[PolicyWarning]:
        """Warn about rules missing from policyTypes, and about isolation caused by its default value."""
        if policy.tier != NAMESPACED:
            return
        document = self._cluster.view.origins.document(reference(policy.source))
        written = MISSING if document is None else get_path(document.value, ("spec", "policyTypes"))
        for direction in DIRECTIONS:
            word, rules = direction.title(), policy.rules[direction]
            if rules is None and (policy.source.get("spec") or {}).get(direction):
                text = f"its {direction} rules have no effect: policyTypes does not include {word}"
                yield self._warning("section", policy, ("spec", direction), text, f"Add {word} to spec.policyTypes.")
            elif rules == () and document is not None and not written and policy.rules[INGRESS] is not None:
                if direction == INGRESS and policy.rules[EGRESS]:
                    text = "it denies all ingress to the selected pods: policyTypes defaults to Ingress and Egress here"
                    yield self._warning("types", policy, ("spec",), text, "Write policyTypes: [Egress].")
                elif direction == EGRESS:
                    text = (
                        "it denies all egress from the selected pods: policyTypes kept Egress from an earlier version"
                    )
                    yield self._warning("types", policy, ("spec",), text, "Write policyTypes: [Ingress].")

    def _check_pod_selector(self, policy: Policy) -> Iterator[PolicyWarning]:
        if not self._selected_pods(policy) and not any(map(policy.subject.match, self._templates)):
            where = f"namespace {policy.namespace}" if policy.namespace else "this cluster"
            yield self._warning("selector", policy, policy.subject.path, f"it selects no pods in {where}")

    def _rules(self, policy: Policy) -> Iterator[tuple[str, Rule]]:
        yield from ((direction, rule) for direction in DIRECTIONS for rule in policy.rules[direction] or ())

    def _check_peers(self, policy: Policy) -> Iterator[PolicyWarning]:
        for _, rule in self._rules(policy):
            for peer in rule.peers:
                if isinstance(peer, Block):
                    yield from self._check_ip_block(policy, peer)
                elif not self._matching_pods(peer) and not any(map(peer.match, self._templates)):
                    check = "elsewhere" if self._is_defined_elsewhere(peer) else "selector"
                    yield self._warning(check, policy, peer.path, f"{_place(peer.path)} matches no existing pods")

    def _check_ip_block(self, policy: Policy, block: Block) -> Iterator[PolicyWarning]:
        """Warn about a narrow ipBlock that covers pod or Service IPs. Wide ranges are assumed to be intentional."""
        inside = [
            end for end in self._network.endpoints if not end.host_network and end.address and block.match(end.address)
        ]
        if inside and network(block.cidr).prefixlen > 8:
            text = f"{_place(block.path)} covers pod IPs, which are not stable and which some plugins do not match"
            yield self._warning("block", policy, block.path, text, "Select pods by their labels.")
        for service in self._cluster.view.informers.list("services"):
            address = service["spec"].get("clusterIP") or "None"
            if address != "None" and network(block.cidr).prefixlen > 16 and block.match(address):
                text = (
                    f"{_place(block.path)} covers the IP of Service {key_of(service)}, but policies apply to its pods"
                )
                yield self._warning("block", policy, block.path, text, "Select the pods by their labels.")

    def _check_except_ranges(self, policy: Policy) -> Iterator[PolicyWarning]:
        """Warn about an `except` range that another peer in the same direction allows."""
        for direction in DIRECTIONS:
            rules = policy.rules[direction] or ()
            peers = [(rule, peer) for rule in rules for peer in rule.peers]
            for rule, peer in peers:
                for index, part in enumerate(peer.excluded if isinstance(peer, Block) else ()):
                    if any(
                        other is not peer and _covers_ports(again, rule) and _has_range(other, part)
                        for again, other in peers
                    ) or any(not again.peers and _covers_ports(again, rule) for again in rules):
                        path = (*peer.path, "except", index)
                        text = f"excluding {part} has no effect: another entry allows these addresses"
                        yield self._warning("except", policy, path, text)

    def _check_ports(self, policy: Policy) -> Iterator[PolicyWarning]:
        for direction, rule in self._rules(policy):
            targets = self._selected_pods(policy) if direction == INGRESS else self._targets(rule)
            # A rule for all destinations is not meant for a particular Service.
            is_general = direction != INGRESS and not rule.peers
            for entry in (one for one in rule.ports if one.name or not is_general):
                yield from self._check_port(policy, entry, targets)

    def _targets(self, rule: Rule) -> list[Endpoint]:
        if not rule.peers:
            return list(self._network.endpoints)
        return [end for peer in rule.peers if isinstance(peer, Pods) for end in self._matching_pods(peer)]

    def _check_port(self, policy: Policy, entry: Ports, targets: Sequence[Endpoint]) -> Iterator[PolicyWarning]:
        if entry.name:
            if targets and not any(
                (entry.name, entry.protocol or port[1]) == port[:2] for end in targets for port in end.ports
            ):
                text = f'none of the destination pods has a port named "{entry.name}"'
                yield self._warning("port", policy, entry.path, text)
            return
        names = {str(end) for end in targets}
        for service in self._cluster.view.informers.list("services"):
            for port in service["spec"].get("ports") or () if entry.first == entry.last else ():
                target = port.get("targetPort", port["port"])
                requested = port["port"] == entry.first and port.get("protocol", "TCP") == entry.protocol
                if not requested or target == entry.first or service["spec"].get("clusterIP") == "None":
                    continue
                behind = self._service_pods(service)
                if behind and behind <= names:
                    name = service["metadata"]["name"]
                    text = f"{entry.first} is the port of the Service `{name}`, which forwards to {target}"
                    yield self._warning("port", policy, entry.path, text, f"Write port: {target}.")

    def _service_pods(self, service: dict[str, Any]) -> set[str]:
        labels, home = service["spec"].get("selector") or {}, service["metadata"]["namespace"]
        return {
            str(end)
            for end in self._network.endpoints
            if labels and end.namespace == home and labels.items() <= end.labels.items()
        }

    def _check_shadowed_rules(self, policy: Policy) -> Iterator[PolicyWarning]:
        """Warn about rules that a broader rule for the same pods makes redundant."""
        if policy.tier != NAMESPACED:
            return
        for direction, rule in self._rules(policy):
            for other in self._network.book.by_namespace.get(policy.namespace, ()):
                if other.subject.pods not in (policy.subject.pods, EVERYTHING):
                    continue
                wider = next(
                    (
                        again
                        for again in other.rules[direction] or ()
                        if again is not rule
                        and covers(again, rule)
                        and not (covers(rule, again) and again.path > rule.path)
                    ),
                    None,
                )
                if wider is not None:
                    whose = "" if other is policy else f" of {other}"
                    text = f"{_place(rule.path)} adds nothing to {_place(wider.path)}{whose}"
                    yield self._warning("shadowed", policy, rule.path, text)
                    break

    # Checks on connectivity

    def _check_dns(self, policy: Policy) -> Iterator[PolicyWarning]:
        """Warn if the selected pods cannot reach the cluster DNS."""
        if policy.rules[EGRESS] is None:
            return
        servers = name_servers(self._cluster.view.informers, self._network)
        for end in self._selected_pods(policy):
            verdicts = [self._network.evaluate(Connection(end, server, port, "UDP")) for server, port in servers]
            if verdicts and not any(verdict.allowed for verdict in verdicts):
                who = subject_text(policy)
                text = f"{who[0].lower()}{who[1:]} cannot resolve names: DNS is unreachable on UDP port 53"
                remedy = "Allow UDP and TCP port 53 to pods labeled k8s-app=kube-dns in namespace kube-system."
                yield self._warning("dns", policy, ("spec", "egress"), text, remedy)
                return

    def _check_peer_policies(self, policy: Policy) -> Iterator[PolicyWarning]:
        """Warn about connections that this policy allows but the peer's policies deny."""
        if policy.tier != NAMESPACED:
            return
        for direction, rule in self._rules(policy):
            for peer in rule.peers:
                pair = self._find_denied_by_peer(policy, direction, rule, peer)
                if pair is not None:
                    source, target, port, refusing = pair
                    on_port = f" on port {port}" if rule.ports else ""
                    client = endpoint_phrase(*source.short_form(policy.namespace))
                    server = endpoint_phrase(*target.short_form(policy.namespace))
                    text = f"{_place(peer.path)} lets {client} reach {server}{on_port}, which is denied by {refusing}"
                    yield self._warning("half-open", policy, peer.path, text)

    def _find_denied_by_peer(
        self, policy: Policy, direction: str, rule: Rule, peer: Peer
    ) -> tuple[Endpoint, Endpoint, str, str] | None:
        """Return a denied connection if the peers' policies deny everything that one port entry of *rule* allows."""
        others = self._matching_pods(peer) if isinstance(peer, Pods) else []
        ends = [pair for pair in product(_sample(self._selected_pods(policy)), _sample(others)) if is_not(*pair)]
        if direction != EGRESS:
            ends = [pair[::-1] for pair in ends]
        for connections in self._connections_by_port_entry(rule, ends):
            verdicts = [self._network.evaluate(connection) for connection in connections]
            if any(verdict.allowed for verdict in verdicts):
                continue
            for verdict in verdicts:
                here, beyond = verdict.sides if direction == EGRESS else verdict.sides[::-1]
                if here.reason == RULE and beyond.reason == NO_RULE:
                    one = verdict.connection
                    refusing = policies_phrase([denying.name for denying in beyond.policies])
                    return one.source, one.destination, f"{one.port}/{one.protocol}", refusing
        return None

    def _connections_by_port_entry(
        self, rule: Rule, ends: Sequence[tuple[Endpoint, ...]]
    ) -> Iterator[list[Connection]]:
        """Yield for each port entry of a rule some connections to its ports, between pairs of source and target."""
        # A rule without ports is useful if any port that some policy lists is open.
        rules = [other for policy in self._network.book.policies for _, other in self._rules(policy)]
        listed = [entry for other in rules for entry in other.ports]
        usual = [] if rule.ports else [(80, "TCP")]
        for entries in [[entry] for entry in rule.ports] or [listed]:
            connections = []
            for source, target in ends:
                ports = dict.fromkeys((*usual, *_sample_ports(entries, target)))
                connections += [Connection(source, target, *port) for port in ports]
            yield connections


def _place(path: Path) -> str:
    """Name a rule, or one of its peers, by the position at which a reader would count it."""
    _, direction, rule, *peer = path
    place = f"{direction} rule {int(rule) + 1}"
    return f"peer {int(peer[1]) + 1} of {place}" if peer else place


def _sample(pods: Sequence[Endpoint]) -> list[Endpoint]:
    """Keep two pods of each workload, because the number of pairs grows quadratically."""
    groups: dict[object, list[Endpoint]] = {}
    for pod in pods:
        groups.setdefault((pod.namespace, frozenset(pod.labels.items()), pod.ports), []).append(pod)
    return [pod for group in groups.values() for pod in group[:2]]


def _sample_ports(entries: Sequence[Ports], target: Endpoint) -> Iterator[tuple[int, str]]:
    """Yield a representative (port, protocol) for each port entry."""
    for entry in entries:
        if entry.name:
            yield from ((number, protocol) for name, protocol, number in sorted(target.ports) if name == entry.name)
        else:
            yield entry.first, entry.protocol


def _covers_ports(wide: Rule, narrow: Rule) -> bool:
    if not wide.ports:
        return True
    return bool(narrow.ports) and all(
        any(
            (one.protocol, one.name) == (entry.protocol, entry.name)
            and one.first <= entry.first
            and entry.last <= one.last
            for one in wide.ports
        )
        for entry in narrow.ports
    )


def covers(wide: Rule, narrow: Rule) -> bool:
    """Return whether *wide* allows everything that *narrow* does, comparing only the rules themselves."""
    if not _covers_ports(wide, narrow):
        return False
    if not wide.peers:
        return True
    return bool(narrow.peers) and all(any(_is_wider(one, peer) for one in wide.peers) for peer in narrow.peers)


def _is_wider(wide: Peer, narrow: Peer) -> bool:
    if isinstance(wide, Block):
        return (
            isinstance(narrow, Block) and _has_range(wide, narrow.cidr) and set(wide.excluded) <= set(narrow.excluded)
        )
    if isinstance(narrow, Block):
        return False
    homes = wide.namespace == narrow.namespace or (not wide.namespace and wide.namespaces == EVERYTHING)
    return homes and wide.namespaces in (narrow.namespaces, EVERYTHING) and wide.pods in (narrow.pods, EVERYTHING)


def _has_range(peer: Peer, cidr: str) -> bool:
    if not isinstance(peer, Block):
        return False
    wide, narrow = network(peer.cidr), network(cidr)
    same = wide.version == narrow.version and wide.prefixlen <= narrow.prefixlen
    return (
        same
        and narrow.network_address in wide
        and not any(network(part).overlaps(narrow) for part in peer.excluded if network(part).version == narrow.version)
    )
