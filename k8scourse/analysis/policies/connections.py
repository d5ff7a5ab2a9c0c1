"""Connectivity checks between two endpoints, with explanations."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.display import Displayable
from k8scourse.analysis.policies.evidence import DirectionEvidence, PolicyExplainer
from k8scourse.kube.machinery.fieldpath import format_path
from k8scourse.kube.machinery.unknown import Unknown, require_known
from k8scourse.kube.networking.connectivity import ConnectivityResult, check_connectivity
from k8scourse.kube.networking.policies import verdict as reasons
from k8scourse.kube.networking.policies.behavior import PLUGIN_DIFFERENCES, alternatives
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import ConnectionVerdict, evaluate_connection

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


@dataclass(frozen=True, slots=True, repr=False)
class ConnectionCheck(Displayable):
    """The result of a connectivity check, with its explanation. Truthy if the connection is allowed.

    If it is `unknown`, using it as a truth value raises UnknownResultError.
    """

    source: str
    target: str
    port: int
    protocol: str
    allowed: bool | None
    """Whether connections to all destination endpoints are allowed. None if it is unknown."""
    headline: str
    evidence: tuple[tuple[str, tuple[DirectionEvidence, ...]], ...]
    """The name of each destination endpoint, with the egress and ingress explanations."""
    to_stop: tuple[str, ...] = ()
    """The changes that would block an allowed connection."""
    notes: tuple[str, ...] = ()
    unknown: Unknown | None = None
    """On the copy of a real cluster, why its policies may decide otherwise. Otherwise None."""

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return bool(self.allowed)

    @property
    def unknown_lines(self) -> list[str]:
        """Why the result is unknown, and what the evidence then shows."""
        return [str(self.unknown), "The policies in the copy alone would decide as follows:"] if self.unknown else []

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "from": self.source,
            "to": self.target,
            "port": self.port,
            "protocol": self.protocol,
            "allowed": self.allowed,
            "headline": self.headline,
            "endpoints": [{"name": name, "sides": [side.to_dict() for side in sides]} for name, sides in self.evidence],
            "to_stop": list(self.to_stop),
            "notes": list(self.notes),
            "unknown": self.unknown and self.unknown.to_dict(),
        }

    def __str__(self) -> str:
        lines = [self.headline, *self.unknown_lines]
        for name, sides in self.evidence:
            if len(self.evidence) > 1:
                lines.append(f"endpoint {name}:")
            for side in sides:
                lines.append(f"  {side.direction}: {'allowed' if side.allowed else 'denied'}, {side.text}")
                lines += [f"    {line}" for line in side.lines]
        lines += [f"To block it: {one}" for one in self.to_stop]
        return "\n".join([*lines, *(f"Note: {note}" for note in self.notes)])

    __repr__ = __str__


def connect(cluster: BaseCluster, source: str, target: str, port: int, protocol: str = "TCP") -> ConnectionCheck:
    """Check whether network policies allow a new connection, whether or not anything listens on the port.

    Args:
        cluster: The cluster to analyze.
        source: "namespace/pod", "pod" (in the default namespace), "node/name", an IP address or "outside".
        target: The same forms as *source*, or "svc/namespace/name".
        port: The destination port.
        protocol: "TCP", "UDP" or "SCTP".

    Returns:
        The decision and its explanation, truthy if the connection is allowed.

    Raises:
        ApiError: If an endpoint does not exist.
    """
    network = cluster.view.network
    found = check_connectivity(cluster.view.informers, network, source, target, port, protocol)
    through_service = any(verdict.connection.service_address for verdict in found.verdicts)
    prover = PolicyExplainer(cluster, port if through_service else None)
    return ConnectionCheck(
        source,
        target,
        port,
        protocol,
        None if found.unknown else found.is_allowed,
        _headline(found),
        tuple((str(verdict.connection.destination), prover.sides(verdict)) for verdict in found.verdicts),
        tuple(_blocking_changes(found.verdicts[0])) if found.is_allowed else (),
        (*_notes(found, network), *(caveats.of_network() if (caveats := cluster.view.caveats) else ())),
        found.unknown,
    )


def _headline(found: ConnectivityResult) -> str:
    what = f"{found.source} -> {found.target}, port {found.port}/{found.protocol}"
    if found.obstacle:
        return f"No: {what}: {found.obstacle}."
    if found.unknown:
        return f"Unknown: the copy cannot tell whether {what} is allowed."
    passing = sum(verdict.allowed for verdict in found.verdicts)
    if 0 < passing < len(found.verdicts):
        return f"Partly allowed: {what}: {passing} of {len(found.verdicts)} endpoints can be reached."
    return f"Yes: {what} is allowed." if passing else f"No: {what} is dropped; the client times out."


def _blocking_changes(verdict: ConnectionVerdict) -> Iterator[str]:
    """Yield the change that would block the connection, for each direction that can block it."""
    for side in verdict.sides:
        grounds = [f"{format_path(one.rule.path)} of {one.policy}" for one in side.matching_rules]
        if side.reason == reasons.RULE:
            every = " and ".join(grounds)
            yield f"{every} must {'all ' if len(grounds) > 1 else ''}be removed ({side.direction})"
        elif side.reason == reasons.NOT_ISOLATED:
            pod = verdict.connection.source if side.direction == "egress" else verdict.connection.destination
            yield f"a policy for {side.direction} must select {pod}"


def _notes(found: ConnectivityResult, network: ClusterNetwork) -> Iterator[str]:
    if not network.behaviour.enforces:
        if network.policies:
            yield "This cluster's network plugin does not enforce policies; they are stored but have no effect."
        return
    for question, other in alternatives(network.behaviour):
        verdicts = [evaluate_connection(one.connection, network.book, other).allowed for one in found.verdicts]
        if verdicts != [one.allowed for one in found.verdicts]:
            here = getattr(network.behaviour, question) == getattr(type(network.behaviour)(), question)
            answer = PLUGIN_DIFFERENCES[question][1 if here else 0]
            yield f"The API leaves this undefined, and other network plugins behave differently: {answer}."
