"""Evaluates a single connection and records the rules behind the decision.

A connection is allowed if both the source's egress and the destination's ingress allow it. Each direction is evaluated
tier by tier: Admin, NetworkPolicy, Baseline.

Sources: kubernetes staging/src/k8s.io/api/networking/v1/types.go NetworkPolicySpec; kubernetes-sigs/network-policy-api
apis/v1alpha2/clusternetworkpolicy_types.go, site-src/api-overview.md.
"""

from typing import NamedTuple

from k8scourse.kube.networking.policies.behavior import BEFORE, PluginBehavior
from k8scourse.kube.networking.policies.endpoints import NODE, POD, Endpoint
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.rules import (
    ACCEPT,
    ADMIN,
    BASELINE,
    DIRECTIONS,
    EGRESS,
    INGRESS,
    NAMESPACED,
    PASS,
    Block,
    Peer,
    Policy,
    Ports,
    Rule,
)

NOT_ENFORCED = "not enforced"
OUTSIDE = "not a pod"
HOST_NETWORK = "in its node's network"
ITSELF = "the pod itself"
OWN_NODE = "its own node"
NOT_ISOLATED = "not isolated"
RULE = "a rule allows it"
NO_RULE = "no rule allows it"
CLUSTER_RULE = "a cluster-wide rule decides"
REPLACED = "a replaced decision differs from the policies"


class Connection(NamedTuple):
    """A new connection, after any Service address has been translated to a pod's address and port."""

    source: Endpoint
    destination: Endpoint
    port: int
    protocol: str = "TCP"
    service_address: str = ""
    """The original cluster IP, if the connection went through a Service."""

    @property
    def is_to_itself(self) -> bool:
        """Whether a pod connects directly to its own address."""
        return not self.service_address and self.source.is_same(self.destination)

    def addresses(self, direction: str, behaviour: PluginBehavior) -> tuple[str, ...]:
        """Return the peer addresses that an ipBlock in *direction* is matched against."""
        if direction == INGRESS:
            return (self.source.address_for(self.destination.address),)
        if self.service_address and behaviour.ip_blocks_of_services == BEFORE:
            return (self.destination.address, self.service_address)
        return (self.destination.address,)

    def __str__(self) -> str:
        return f"{self.source} -> {self.destination} {self.port}/{self.protocol}"


class RuleMatch(NamedTuple):
    """The result of matching a rule against a connection, with the first matching port entry and peer."""

    policy: Policy
    rule: Rule
    ports_fit: bool
    peers_fit: bool
    port: Ports | None = None
    """None if no entry matches or the rule has no ports."""
    peer: Peer | None = None
    """None if no peer matches or the rule has no peers."""

    @property
    def fits(self) -> bool:
        """Whether both the ports and the peers match."""
        return self.ports_fit and self.peers_fit


class DirectionVerdict(NamedTuple):
    """The egress or ingress decision for a connection."""

    direction: str
    allowed: bool
    reason: str
    """One of the constants above."""
    policies: tuple[Policy, ...] = ()
    """The NetworkPolicies that isolate the pod."""
    findings: tuple[RuleMatch, ...] = ()
    """The evaluated rules. For a cluster-wide decision, the last one is the deciding rule."""

    @property
    def matching_rules(self) -> tuple[RuleMatch, ...]:
        """The rules that match the connection."""
        return tuple(finding for finding in self.findings if finding.fits)


class ConnectionVerdict(NamedTuple):
    """The egress and ingress decisions for a connection."""

    connection: Connection
    egress: DirectionVerdict
    ingress: DirectionVerdict

    @property
    def allowed(self) -> bool:
        """Whether both directions allow the connection."""
        return self.egress.allowed and self.ingress.allowed

    @property
    def sides(self) -> tuple[DirectionVerdict, DirectionVerdict]:
        """The egress and ingress decisions, in that order."""
        return self.egress, self.ingress

    @property
    def denying_sides(self) -> tuple[DirectionVerdict, ...]:
        """The directions that deny the connection."""
        return tuple(side for side in self.sides if not side.allowed)


def evaluate_connection(connection: Connection, book: PolicyIndex, behaviour: PluginBehavior) -> ConnectionVerdict:
    """Evaluate a connection against all policies in a cluster."""
    egress, ingress = (_DirectionEvaluator(connection, book, behaviour, direction).side() for direction in DIRECTIONS)
    return ConnectionVerdict(connection, egress, ingress)


def is_exempt(connection: Connection, book: PolicyIndex, behaviour: PluginBehavior, direction: str) -> bool:
    """Return whether no NetworkPolicy could deny one direction of a connection."""
    return _DirectionEvaluator(connection, book, behaviour, direction).is_exempt()


class _DirectionEvaluator:
    """Evaluates one direction of a connection."""

    def __init__(self, connection: Connection, book: PolicyIndex, behaviour: PluginBehavior, direction: str) -> None:
        self._connection = connection
        self._book = book
        self._behaviour = behaviour
        self._direction = direction
        ends = connection.source, connection.destination
        self._pod, self._other = ends if direction == EGRESS else ends[::-1]
        self._other_is_pod = self._other.is_selectable(behaviour)

    def side(self) -> DirectionVerdict:
        """Return the decision for this direction."""
        exempt = self._exemption()
        if exempt:
            return DirectionVerdict(self._direction, allowed=True, reason=exempt)
        decided = self._by_tier(ADMIN) or self._by_network_policies() or self._by_tier(BASELINE)
        decided = decided or DirectionVerdict(self._direction, allowed=True, reason=NOT_ISOLATED)
        accepts = self._behaviour.accepts
        if accepts and self._direction == INGRESS and self._other.namespace == self._pod.namespace:
            allowed = accepts(self._connection, self._book)
            return decided if allowed == decided.allowed else DirectionVerdict(self._direction, allowed, REPLACED)
        return decided

    def is_exempt(self) -> bool:
        """Return whether NetworkPolicies do not apply to this direction."""
        return bool(self._exemption() or self._local_exemption())

    def _exemption(self) -> str:
        """Return why the connection is exempt from all policies, or ""."""
        if not self._behaviour.enforces:
            return NOT_ENFORCED
        if not self._pod.is_selectable(self._behaviour):
            return HOST_NETWORK if self._pod.kind == POD else OUTSIDE
        return ITSELF if self._connection.is_to_itself else ""

    def _local_exemption(self) -> str:
        """Return why the connection is exempt from NetworkPolicy isolation, or ""."""
        if self._behaviour.pod_to_itself_through_service and self._pod.is_same(self._other):
            return ITSELF
        is_node = self._other.kind == NODE or (self._other.kind == POD and not self._other_is_pod)
        return OWN_NODE if is_node and self._other.node and self._other.node == self._pod.node else ""

    def _by_network_policies(self) -> DirectionVerdict | None:
        """Evaluate the union of the NetworkPolicies that select the pod. Return None if there are none."""
        policies = tuple(self._book.policies_for(self._pod, self._direction))
        if not policies:
            return None
        close = self._local_exemption()
        if close:
            return DirectionVerdict(self._direction, allowed=True, reason=close, policies=policies)
        findings = tuple(
            self._match_rule(policy, rule) for policy in policies for rule in policy.rules[self._direction] or ()
        )
        allowed = any(finding.fits for finding in findings)
        return DirectionVerdict(self._direction, allowed, RULE if allowed else NO_RULE, policies, findings)

    def _by_tier(self, tier: str) -> DirectionVerdict | None:
        """Return the decision of a tier's first matching rule, or None if there is none or its action is Pass."""
        findings: list[RuleMatch] = []
        for policy in self._book.tiers.get(tier, ()):
            if policy.rules[self._direction] is None or not policy.subject.match(self._pod):
                continue
            for rule in policy.rules[self._direction] or ():
                findings.append(self._match_rule(policy, rule))
                if findings[-1].fits:
                    if rule.action == PASS:
                        return None
                    return DirectionVerdict(
                        self._direction, rule.action == ACCEPT, CLUSTER_RULE, (policy,), tuple(findings)
                    )
        return None

    def _match_rule(self, policy: Policy, rule: Rule) -> RuleMatch:
        """Match a rule against the connection."""
        requested = self._connection
        destination = requested.destination
        unnamed = destination.kind == POD and not destination.is_selectable(self._behaviour)
        port = next(
            (
                entry
                for entry in rule.ports
                if not (unnamed and entry.name) and entry.match(destination, requested.port, requested.protocol)
            ),
            None,
        )
        peer = next((peer for peer in rule.peers if self._peer_matches(peer, policy)), None)
        return RuleMatch(
            policy, rule, port is not None or not rule.ports, peer is not None or not rule.peers, port, peer
        )

    def _peer_matches(self, peer: Peer, policy: Policy) -> bool:
        if not isinstance(peer, Block):
            return self._other_is_pod and peer.match(self._other)
        if self._other_is_pod and policy.tier == NAMESPACED and not self._behaviour.ip_blocks_match_pods:
            return False
        return any(peer.match(address) for address in self._connection.addresses(self._direction, self._behaviour))
