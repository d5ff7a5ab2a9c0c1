"""The facts of the reason for which network policies drop a connection."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any, NamedTuple

from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.networking.policies import mismatches as causes
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.messages import describe_side
from k8scourse.kube.networking.policies.mismatches import Mismatch, mismatches
from k8scourse.kube.networking.policies.rules import EGRESS, Ports
from k8scourse.kube.networking.policies.verdict import NO_RULE, Connection, DirectionVerdict, RuleMatch
from k8scourse.simulation.journal import Reason

_FACT_OF_CAUSE = {
    causes.NAMESPACE: "own_namespace",
    causes.NAMESPACE_LABEL: "namespace_labels",
    causes.POD_LABEL: "pod_labels",
    causes.EXCLUDED: "excluded",
    causes.PODS_BY_ADDRESS: "pod_ranges",
}
"""The ways in which a peer can fail to match, beginning with the one that is the least likely to be intended."""


class Denial(NamedTuple):
    """Why a connection is dropped: a sentence for the trace, and the facts of the reason."""

    text: str
    facts: Mapping[str, Any]


def drop_reason(
    side: DirectionVerdict, connection: Connection, behavior: PluginBehavior, name: str, port: int
) -> Reason:
    """Return the reason of a request for *name* and *port*, which leads to a *connection* that policies deny."""
    facts = denial_facts(side, connection, behavior)
    is_service_port = port != connection.port and facts["open_ports"] == (str(port),)
    return Reason(Code.POLICY_DROPS, ("", "", name), {**facts, "is_service_port": is_service_port})


def denial_facts(side: DirectionVerdict, connection: Connection, behavior: PluginBehavior) -> dict[str, Any]:
    """Return which policies deny a connection, and the one setting in which a rule misses it, if there is one."""
    ends = connection.source, connection.destination
    isolated, peer = ends if side.direction == EGRESS else ends[::-1]
    facts: dict[str, Any] = {
        "isolated": isolated.short_form(isolated.namespace),
        "peer": peer.short_form(isolated.namespace),
        "direction": side.direction,
        "port": _with_protocol(str(connection.port), connection.protocol),
        "policies": (),
        "cluster_rule": "",
        "open_ports": (),
        **dict.fromkeys(_FACT_OF_CAUSE.values(), ()),
    }
    if side.reason != NO_RULE:
        return facts | {"cluster_rule": describe_side(side, connection)}
    facts["policies"] = tuple(policy.name for policy in side.policies)
    # No sentence has these two. They let Check tell connections apart, and see that an edit has changed a rule.
    facts["ends"] = tuple(f"{end.namespace}/{end.workload or end.name}" for end in ends)
    unmatched = [one for rule in side.findings for one in mismatches(rule, connection, side.direction, behavior)]
    facts["unmatched"] = tuple(mismatch.wanted for mismatch in unmatched)
    return facts | _near_miss(side, connection, behavior)


def _near_miss(side: DirectionVerdict, connection: Connection, behavior: PluginBehavior) -> dict[str, tuple[str, ...]]:
    """Return what the rules ask for that miss a connection only by their ports, or by one condition of a peer."""
    # A rule without peers, such as one for DNS, is about this peer only if there is no other rule.
    for_this_peer = [rule for rule in side.findings if rule.peers_fit and (rule.peer or len(side.findings) == 1)]
    if for_this_peer:
        entries = [entry for match in for_this_peer for entry in match.rule.ports]
        return {"open_ports": tuple(_port_text(entry, connection.protocol) for entry in entries)}
    wanted: dict[str, list[str]] = defaultdict(list)
    for rule in side.findings:
        for mismatch in _only_mismatches(rule, connection, side.direction, behavior) if rule.ports_fit else ():
            wanted[mismatch.cause].append(mismatch.wanted)
    for cause, fact in _FACT_OF_CAUSE.items():
        if cause in wanted:
            return {fact: tuple(dict.fromkeys(wanted[cause]))}
    return {}


def _only_mismatches(
    match: RuleMatch, connection: Connection, direction: str, behavior: PluginBehavior
) -> list[Mismatch]:
    """Return the mismatch of each peer that has only one."""
    single = []
    for peer in match.rule.peers:
        alone = match._replace(rule=match.rule._replace(peers=(peer,)))
        of_peer = list(mismatches(alone, connection, direction, behavior))
        if len(of_peer) == 1:
            single += of_peer
    return single


def _port_text(entry: Ports, used_protocol: str) -> str:
    span = str(entry.first) if entry.first == entry.last else f"{entry.first}-{entry.last}"
    port = entry.name or span
    if entry.protocol not in ("", used_protocol):
        return f"{port}/{entry.protocol}"  # Even TCP, because the protocol may be the only difference.
    return _with_protocol(port, entry.protocol)


def _with_protocol(port: str, protocol: str) -> str:
    return port if protocol in ("", "TCP") else f"{port}/{protocol}"
