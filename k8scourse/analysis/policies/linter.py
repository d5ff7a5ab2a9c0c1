"""A linter that checks network policies against the cluster's pods and Services."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from functools import cache, cached_property
from itertools import chain, product
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.display import Displayable
from k8scourse.analysis.manifests.lineage import pod_templates, reference
from k8scourse.analysis.policies.descriptions import subject_text
from k8scourse.analysis.policies.lookup import AddressLookup, PodLookup, selection_key
from k8scourse.analysis.reasons.words import endpoint_phrase, policies_phrase
from k8scourse.cluster.origins import SourceLocation
from k8scourse.kube.component_helpers.endpoints import find_port
from k8scourse.kube.machinery.fieldpath import MISSING, Path, get_path
from k8scourse.kube.machinery.labels import EVERYTHING, Selector, selector_from_set
from k8scourse.kube.machinery.objects import Object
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

_NamedPorts = frozenset[tuple[str, str, int]]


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
        self._samples: dict[object, list[Endpoint]] = {}
        self._resembles_known_value = cache(self._search_similar_value)
        self._cannot_resolve = cache(self._is_dns_denied)
        self._ports_to_try = cache(self._listed_ports_of)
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

    def selected_pods(self, policy: Policy) -> list[Endpoint]:
        """Return the pods to which a policy applies. Do not change the list."""
        return self._pods.matching(policy.subject)

    def _matching_pods(self, peer: Pods) -> list[Endpoint]:
        """Return the pods that *peer* matches, including implicit DNS servers that have no Pod object."""
        return self._peers.matching(peer)

    def _sample_of(self, lookup: PodLookup, peer: Pods) -> list[Endpoint]:
        key = lookup, selection_key(peer)
        if key not in self._samples:
            self._samples[key] = _sample(lookup.matching(peer))
        return self._samples[key]

    @cached_property
    def _pods(self) -> PodLookup:
        return PodLookup(end for end in self._network.endpoints if end.is_selectable(self._network.behaviour))

    @cached_property
    def _peers(self) -> PodLookup:
        unseen = [server for server, _ in self._name_servers if self._network.find(str(server)) is None]
        if not unseen:
            return self._pods
        ends = (*self._network.endpoints, *unseen)
        return PodLookup(end for end in ends if end.is_selectable(self._network.behaviour))

    @cached_property
    def _name_servers(self) -> list[tuple[Endpoint, int]]:
        return name_servers(self._cluster.view.informers, self._network)

    @cached_property
    def _pod_addresses(self) -> AddressLookup[Endpoint]:
        return AddressLookup(
            (end.address, end) for end in self._network.endpoints if end.address and not end.host_network
        )

    @cached_property
    def _service_addresses(self) -> AddressLookup[Object]:
        services = self._cluster.view.informers.list("services")
        addresses = [(service["spec"].get("clusterIP") or "None", service) for service in services]
        return AddressLookup((address, service) for address, service in addresses if address != "None")

    @cached_property
    def _service_ports(self) -> dict[Endpoint, list[tuple[Object, Object, int]]]:
        """For each Pod: the Services that select it, each of their ports, and the port of the Pod to which it leads."""
        informers = self._cluster.view.informers
        ports = defaultdict(list)
        for service in informers.list("services"):
            if not service["spec"].get("selector") or service["spec"].get("clusterIP") == "None":
                continue
            selection = Pods((), service["metadata"]["namespace"], pods=selector_from_set(service["spec"]["selector"]))
            for end, port in product(self._pods.matching(selection), service["spec"].get("ports") or ()):
                if target := find_port(informers.get("pods", end.name, end.namespace) or {}, port):
                    ports[end].append((service, port, target))
        return ports

    @cached_property
    def _policies_by_subject(self) -> dict[tuple[str, Selector], list[tuple[int, Policy]]]:
        policies = defaultdict(list)
        for position, policy in enumerate(chain.from_iterable(self._network.book.by_namespace.values())):
            policies[policy.namespace, policy.subject.pods].append((position, policy))
        return policies

    @cached_property
    def _known_values(self) -> set[str]:
        return {value for end in self._network.endpoints for value in (*end.labels.values(), end.namespace)}

    @cached_property
    def _namespaces(self) -> dict[str, dict[str, str]]:
        found = (one["metadata"] for one in self._cluster.view.informers.list("namespaces"))
        return {one["name"]: one.get("labels") or {} for one in found}

    @cached_property
    def _templates(self) -> PodLookup:
        """A pod for each workload, because a CronJob or a Deployment that scales to zero often has none."""
        found = ((one["metadata"]["namespace"], labels) for one, labels in pod_templates(self._cluster))
        return PodLookup(
            Endpoint(POD, "", namespace=name, labels=labels, namespace_labels=self._namespaces.get(name, {}))
            for name, labels in found
        )

    def _is_defined_elsewhere(self, peer: Pods) -> bool:
        """Return whether a peer that matches no pod may be in another namespace, as nothing resembles its labels."""
        if peer.namespace:
            return False
        has_namespace = any(map(peer.namespaces.matches, self._namespaces.values()))
        selector = peer.pods if has_namespace else peer.namespaces
        selected = (value for one in selector.requirements for value in one.values)
        return not any(map(self._resembles_known_value, selected))

    def _search_similar_value(self, value: str) -> bool:
        return any(get_close_matches(value, [known], cutoff=0.66) for known in self._known_values)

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
        if not self.selected_pods(policy) and not self._templates.matching(policy.subject):
            where = f"namespace {policy.namespace}" if policy.namespace else "this cluster"
            yield self._warning("selector", policy, policy.subject.path, f"it selects no pods in {where}")

    def _rules(self, policy: Policy) -> Iterator[tuple[str, Rule]]:
        yield from ((direction, rule) for direction in DIRECTIONS for rule in policy.rules[direction] or ())

    def _check_peers(self, policy: Policy) -> Iterator[PolicyWarning]:
        for _, rule in self._rules(policy):
            for peer in rule.peers:
                if isinstance(peer, Block):
                    yield from self._check_ip_block(policy, peer)
                elif not self._matching_pods(peer) and not self._templates.matching(peer):
                    check = "elsewhere" if self._is_defined_elsewhere(peer) else "selector"
                    yield self._warning(check, policy, peer.path, f"{_place(peer.path)} matches no existing pods")

    def _check_ip_block(self, policy: Policy, block: Block) -> Iterator[PolicyWarning]:
        """Warn about a narrow ipBlock that covers pod or Service IPs. Wide ranges are assumed to be intentional."""
        if network(block.cidr).prefixlen > 8 and self._pod_addresses.within(block):
            text = f"{_place(block.path)} covers pod IPs, which are not stable and which some plugins do not match"
            yield self._warning("block", policy, block.path, text, "Select pods by their labels.")
        if network(block.cidr).prefixlen > 16:
            for service in self._service_addresses.within(block):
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
            targets = self.selected_pods(policy) if direction == INGRESS else self._targets(rule)
            # A rule for all destinations is not meant for a particular Service.
            is_general = direction != INGRESS and not rule.peers
            for entry in (one for one in rule.ports if one.name or not is_general):
                yield from self._check_port(policy, rule, entry, targets)

    def _targets(self, rule: Rule) -> list[Endpoint]:
        if not rule.peers:
            return self._network.endpoints
        return [end for peer in rule.peers if isinstance(peer, Pods) for end in self._matching_pods(peer)]

    def _check_port(
        self, policy: Policy, rule: Rule, entry: Ports, targets: Sequence[Endpoint]
    ) -> Iterator[PolicyWarning]:
        if entry.name:
            if targets and not any(entry.match(end, port[2], port[1]) for end in targets for port in end.ports):
                text = f'none of the destination pods has a port named "{entry.name}"'
                yield self._warning("port", policy, entry.path, text)
            return
        routes = [(end, *route) for end in targets for route in self._service_ports.get(end, ())]
        # The entry has a purpose if any Service leads to its port.
        if any(entry.match(end, target, port["protocol"]) for end, _, port, target in routes):
            return
        for end, service, port, target in routes:
            is_service_port = entry.first == entry.last and entry.match(end, port["port"], port["protocol"])
            if is_service_port and not any(other.match(end, target, port["protocol"]) for other in rule.ports):
                name, written = service["metadata"]["name"], port["targetPort"]
                text = f"{entry.first} is the port of the Service `{name}`, which forwards to {written}"
                yield self._warning("port", policy, entry.path, text, f"Write port: {written}.")
                return

    def _check_shadowed_rules(self, policy: Policy) -> Iterator[PolicyWarning]:
        """Warn about rules that a broader rule for the same pods makes redundant."""
        if policy.tier != NAMESPACED:
            return
        subjects = {(policy.namespace, policy.subject.pods), (policy.namespace, EVERYTHING)}
        others = sorted(entry for subject in subjects for entry in self._policies_by_subject.get(subject, ()))
        for direction, rule in self._rules(policy):
            for _, other in others:
                wider = next(
                    (
                        again
                        for again in other.rules[direction] or ()
                        if again is not rule
                        and covers(again, rule)
                        and not (covers(rule, again) and again.path > rule.path)  # pyright: ignore[reportOperatorIssue]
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
        if self._name_servers and any(map(self._cannot_resolve, self.selected_pods(policy))):
            who = subject_text(policy)
            text = f"{who[0].lower()}{who[1:]} cannot resolve names: DNS is unreachable on UDP port 53"
            remedy = "Allow UDP and TCP port 53 to pods labeled k8s-app=kube-dns in namespace kube-system."
            yield self._warning("dns", policy, ("spec", "egress"), text, remedy)

    def _is_dns_denied(self, pod: Endpoint) -> bool:
        queries = [Connection(pod, server, port, "UDP") for server, port in self._name_servers]
        return not any(self._network.evaluate(query).allowed for query in queries)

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
        if not isinstance(peer, Pods):
            return None
        for entry in rule.ports or [None]:
            denied_by_peer = None
            for connection in self._connections(policy, direction, peer, entry):
                verdict = self._network.evaluate(connection)
                if verdict.allowed:
                    denied_by_peer = None
                    break
                here, beyond = verdict.sides if direction == EGRESS else verdict.sides[::-1]
                if denied_by_peer is None and here.reason == RULE and beyond.reason == NO_RULE:
                    refusing = policies_phrase([denying.name for denying in beyond.policies])
                    port = f"{connection.port}/{connection.protocol}"
                    denied_by_peer = connection.source, connection.destination, port, refusing
            if denied_by_peer is not None:
                return denied_by_peer
        return None

    def _connections(self, policy: Policy, direction: str, peer: Pods, entry: Ports | None) -> Iterator[Connection]:
        """Yield some connections between a policy's pods and a peer, for a port entry or for a rule without ports."""
        for own in self._sample_of(self._pods, policy.subject):
            for other in self._sample_of(self._peers, peer):
                if own is other:
                    continue
                source, target = (own, other) if direction == EGRESS else (other, own)
                ports = self._ports_to_try(target.ports) if entry is None else _sample_ports([entry], target.ports)
                yield from (Connection(source, target, *port) for port in ports)

    def _listed_ports_of(self, named_ports: _NamedPorts) -> list[tuple[int, str]]:
        """Return the ports to try for a rule without ports, which is useful if any port that a policy lists is open."""
        rules = [rule for policy in self._network.book.policies for _, rule in self._rules(policy)]
        listed = [entry for rule in rules for entry in rule.ports]
        return list(dict.fromkeys([(80, "TCP"), *_sample_ports(listed, named_ports)]))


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


def _sample_ports(entries: Sequence[Ports], named_ports: _NamedPorts) -> Iterator[tuple[int, str]]:
    """Yield a representative (port, protocol) for each port entry."""
    for entry in entries:
        if entry.name:
            yield from ((number, protocol) for name, protocol, number in sorted(named_ports) if name == entry.name)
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
