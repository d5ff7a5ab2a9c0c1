"""Enforcement of network policies along a request's path."""

from functools import lru_cache

from k8scourse.kube.machinery.fieldpath import format_path
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking.policies import verdict as reasons
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint
from k8scourse.kube.networking.policies.messages import describe_side, mismatch_text, subject_endpoint
from k8scourse.kube.networking.policies.mismatches import mismatches
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection
from k8scourse.kube.networking.policy_denial import Denial, denial_facts
from k8scourse.kube.networking.request_trace import POLICY, Hop

# Other reasons, such as no policy selecting the pod, are the default and add no hop.
_REPORTED_REASONS = (reasons.RULE, reasons.NO_RULE, reasons.CLUSTER_RULE, reasons.OWN_NODE, reasons.REPLACED)


class PolicyEnforcer:
    """Evaluates network policies for a single request."""

    def __init__(self, network: ClusterNetwork, source: Endpoint) -> None:
        self.network = network
        self.source = source
        self.service_address = ""
        """The cluster IP that the request was sent to."""
        self.unknown: Unknown | None = None
        """Why policies that an export lacks may have decided otherwise about a connection so far."""
        self._through: Endpoint | None = None
        self._has_left = False

    def forward_via(self, node: str) -> None:
        """Record that *node* forwards the request, so pods on other nodes see the node's IP as the source.

        Source: the concept page "Network Policies" on how cluster ingress rewrites the source IP.
        """
        self._through = self.network.find(f"node/{node}")

    def mark_egress_checked(self) -> None:
        """Record that the request passed the client's egress check at a node port, so it is not checked again."""
        self._has_left = True

    def evaluate(
        self, target: Endpoint, port: int, protocol: str, *, is_lookup: bool = False
    ) -> tuple[list[Hop], Denial | None]:
        """Evaluate a connection, and return the policy hops and why it is denied, if it is.

        *is_lookup* says that the target is a DNS server, which a working cluster keeps open for its Pods.
        """
        plugin = self.network.behaviour
        if not (self.network.policies or self.network.coverage or plugin.accepts) or not plugin.enforces:
            return [], None
        source = self.source
        # Pods keep their source IP; only other sources are rewritten.
        if self._through is not None and source.kind != POD and self._through.node != target.node:
            source = self._through
        connection = Connection(source, target, port, protocol, self.service_address)
        hops, denial = _policy_hops(connection, self.network.book, self.network.behaviour, self._has_left)
        if self.network.coverage is not None:
            unknown = self.network.unknown_about(connection, (EGRESS,) if is_lookup else DIRECTIONS)
            # A certain denial ends the request, whatever came before it.
            self.unknown = unknown if denial else self.unknown or unknown
        return list(hops), denial


# The arguments are immutable: a changed Pod has a new endpoint, and changed policies have a new index.
@lru_cache(maxsize=256)
def _policy_hops(
    connection: Connection, policies: PolicyIndex, behavior: PluginBehavior, has_left: bool
) -> tuple[tuple[Hop, ...], Denial | None]:
    hops: list[Hop] = []
    for side in evaluate_connection(connection, policies, behavior).sides:
        # The client's egress was already checked at the node port.
        if side.reason in _REPORTED_REASONS and not (has_left and side.direction == EGRESS):
            sentence = describe_side(side, connection)
            details = tuple(
                f"in {rule.policy.name}, {format_path(rule.rule.path[1:])}."
                f"{mismatch_text(one, connection, side.direction)}"
                for rule in (side.findings if side.reason == reasons.NO_RULE else ())
                for one in mismatches(rule, connection, side.direction, behavior)
            )
            name = f"{side.direction} of {subject_endpoint(side, connection)}"
            hops.append(Hop(POLICY, name, sentence, side.allowed, details))
            if not side.allowed:
                return tuple(hops), Denial(sentence, denial_facts(side, connection, behavior))
    return tuple(hops), None
