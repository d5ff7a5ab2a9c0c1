"""Finds the parts of a rule that do not match a connection, with their field paths."""

from collections.abc import Iterator
from dataclasses import dataclass

from k8scourse.kube.machinery.fieldpath import MISSING, Path, get_path
from k8scourse.kube.machinery.labels import Labels, Requirement, Selector
from k8scourse.kube.machinery.selector_syntax import EQUALS
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.rules import EGRESS, Block, Pods, Policy, Ports, is_within
from k8scourse.kube.networking.policies.verdict import Connection, RuleMatch

PROTOCOL = "protocol"
PORT = "port"
PORT_NAME = "port name"
NOT_A_POD = "not a pod"
NAMESPACE = "namespace"
NAMESPACE_LABEL = "namespace label"
POD_LABEL = "pod label"
RANGE = "range"
EXCLUDED = "excluded"
PODS_BY_ADDRESS = "pods by address"


@dataclass(frozen=True, slots=True)
class Mismatch:
    """A part of a rule that does not match a connection."""

    cause: str
    """One of the constants above."""
    path: Path
    """The path of the mismatching field."""
    wanted: str
    found: str
    key: str = ""
    """The label key, for a label mismatch."""


def mismatches(
    finding: RuleMatch, connection: Connection, direction: str, behaviour: PluginBehavior
) -> Iterator[Mismatch]:
    """Yield a mismatch for each port entry and peer that prevents the rule from matching."""
    if not finding.ports_fit:
        for entry in finding.rule.ports:
            yield _port_mismatch(entry, connection, behaviour)
    if not finding.peers_fit:
        for peer in finding.rule.peers:
            if isinstance(peer, Block):
                yield _block_mismatch(peer, connection, direction, behaviour)
            else:
                yield from _pod_mismatches(finding.policy, peer, connection, direction, behaviour)


def _port_mismatch(entry: Ports, connection: Connection, behaviour: PluginBehavior) -> Mismatch:
    requested = f"{connection.port}/{connection.protocol}"
    if entry.protocol not in ("", connection.protocol):
        return Mismatch(PROTOCOL, (*entry.path, "protocol"), entry.protocol, connection.protocol)
    path = (*entry.path, "port") if entry.protocol else entry.path
    if not entry.name:
        span = str(entry.first) if entry.first == entry.last else f"{entry.first}-{entry.last}"
        return Mismatch(PORT, path, span, requested)
    destination = connection.destination
    named = sorted(destination.ports) if destination.is_selectable(behaviour) else []
    suggestion = ", ".join(f"{number}/{protocol}" for name, protocol, number in named if name == entry.name)
    return Mismatch(PORT_NAME, path, entry.name, suggestion)


def _pod_mismatches(
    policy: Policy, peer: Pods, requested: Connection, direction: str, behaviour: PluginBehavior
) -> Iterator[Mismatch]:
    other = requested.destination if direction == EGRESS else requested.source
    if not other.is_selectable(behaviour):
        yield Mismatch(NOT_A_POD, peer.path, "pods", str(other))
        return
    if peer.namespace and peer.namespace != other.namespace:
        yield Mismatch(NAMESPACE, peer.path, peer.namespace, other.namespace)
    yield from _label_mismatches(NAMESPACE_LABEL, policy, peer.namespaces, peer.namespaces_at, other.namespace_labels)
    yield from _label_mismatches(POD_LABEL, policy, peer.pods, peer.pods_at, other.labels)


def _label_mismatches(cause: str, policy: Policy, selector: Selector, path: Path, labels: Labels) -> Iterator[Mismatch]:
    for requirement in selector.requirements:
        if not requirement.matches(labels):
            place = _requirement_path(policy, requirement, path)
            yield Mismatch(cause, place, str(requirement), labels.get(requirement.key, ""), requirement.key)


def _requirement_path(policy: Policy, requirement: Requirement, path: Path) -> Path:
    """Return the field path of a requirement in the selector at *path*."""
    if requirement.operator == EQUALS:
        return (*path, "matchLabels", requirement.key)
    terms = get_path(policy.source, (*path, "matchExpressions"))
    for index, term in enumerate(terms if terms is not MISSING else ()):
        same_values = tuple(term.get("values") or ()) == requirement.values
        if term["key"] == requirement.key and term["operator"].lower() == _WORDS[requirement.operator] and same_values:
            return (*path, "matchExpressions", index)
    return path


_WORDS = {"in": "in", "notin": "notin", "exists": "exists", "!": "doesnotexist"}


def _block_mismatch(block: Block, connection: Connection, direction: str, behaviour: PluginBehavior) -> Mismatch:
    address = connection.addresses(direction, behaviour)[0]
    if not is_within(address, block.cidr):
        return Mismatch(RANGE, (*block.path, "cidr"), block.cidr, address)
    for index, part in enumerate(block.excluded):
        if is_within(address, part):
            return Mismatch(EXCLUDED, (*block.path, "except", index), part, address)
    return Mismatch(PODS_BY_ADDRESS, block.path, block.cidr, address)
