"""Explanation of a policy decision: which policies select the pod, and where each rule fails to match."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.manifests.lineage import reference
from k8scourse.cluster.origins import SourceLocation
from k8scourse.kube.machinery.fieldpath import Path, format_path
from k8scourse.kube.networking.policies import verdict as reasons
from k8scourse.kube.networking.policies.messages import describe_side, mismatch_text, subject_endpoint
from k8scourse.kube.networking.policies.mismatches import mismatches
from k8scourse.kube.networking.policies.rules import Policy
from k8scourse.kube.networking.policies.verdict import Connection, ConnectionVerdict, DirectionVerdict, RuleMatch

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


@dataclass(frozen=True, slots=True)
class EvidenceLine:
    """One line of an explanation, and the manifest field that it refers to."""

    text: str
    depth: int = 0
    place: SourceLocation | None = None
    fits: bool = False
    """Whether this part of the policy allows the connection."""
    policy: Policy | None = field(default=None, repr=False)
    path: Path = ()
    """The path of the field within `policy`."""

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        place = None if self.place is None else self.place._asdict()
        return {"text": self.text, "depth": self.depth, "fits": self.fits, "place": place}

    def __str__(self) -> str:
        return f"{'  ' * self.depth}{self.text}{f'  [{self.place}]' if self.place else ''}"


@dataclass(frozen=True, slots=True)
class DirectionEvidence:
    """The decision for one direction (ingress or egress), with its explanation."""

    direction: str
    pod: str
    allowed: bool
    text: str
    lines: tuple[EvidenceLine, ...]

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "direction": self.direction,
            "of": self.pod,
            "allowed": self.allowed,
            "text": self.text,
            "lines": [line.to_dict() for line in self.lines],
        }


class PolicyExplainer:
    """A builder of explanations for a cluster's network policy decisions."""

    def __init__(self, cluster: BaseCluster, service_port: int | None = None) -> None:
        """*service_port* is the requested port if the connection goes through a Service."""
        self._cluster = cluster
        self._service_port = service_port

    def sides(self, verdict: ConnectionVerdict) -> tuple[DirectionEvidence, ...]:
        """Explain the client's egress, then the server's ingress."""
        return tuple(self._side(side, verdict.connection) for side in verdict.sides)

    def _side(self, side: DirectionVerdict, requested: Connection) -> DirectionEvidence:
        pod, text = str(subject_endpoint(side, requested)), describe_side(side, requested)
        return DirectionEvidence(side.direction, pod, side.allowed, text, tuple(self._lines(side, requested)))

    def _lines(self, side: DirectionVerdict, requested: Connection) -> Iterator[EvidenceLine]:
        if side.reason == reasons.RULE:
            for ground in side.matching_rules:
                yield self._matching_rule_line(ground)
        elif side.reason == reasons.CLUSTER_RULE:
            yield self._matching_rule_line(side.findings[-1], fits=side.allowed)
        elif side.reason == reasons.NO_RULE:
            for policy in side.policies:
                yield from self._denial_lines(policy, side, requested)

    def _matching_rule_line(self, finding: RuleMatch, *, fits: bool = True) -> EvidenceLine:
        """Describe a rule that matches the connection. A matching ClusterNetworkPolicy rule may deny it."""
        parts = [part.path for part in (finding.peer, finding.port) if part is not None]
        shown = " and ".join(format_path(path[len(finding.rule.path) :]) for path in parts)
        which = f": {shown}" if shown else ", which matches all traffic"
        path = parts[0] if parts else finding.rule.path
        text = f"{finding.policy}, {format_path(finding.rule.path)}{which}"
        return self._line(text, finding.policy, path, fits=fits)

    def _denial_lines(self, policy: Policy, side: DirectionVerdict, requested: Connection) -> Iterator[EvidenceLine]:
        if not policy.rules[side.direction]:
            text = f"{policy} selects it and has no {side.direction} rule"
            yield self._line(text, policy, ("spec", "podSelector"))
            return
        yield self._line(f"{policy} selects it", policy, ("spec", "podSelector"))
        for finding in side.findings:
            if finding.policy is policy:
                yield self._line(format_path(finding.rule.path), policy, finding.rule.path, 1)
                for mismatch in mismatches(
                    finding, requested, side.direction, self._cluster.view.config.network_policy
                ):
                    text = mismatch_text(mismatch, requested, side.direction, self._service_port)
                    yield self._line(text, policy, mismatch.path, 2)

    def _line(self, text: str, policy: Policy, path: Path, depth: int = 0, *, fits: bool = False) -> EvidenceLine:
        """Build a line for a policy field, with its source location."""
        return EvidenceLine(
            text, depth, self._cluster.view.origins.locate(reference(policy.source), path), fits, policy, path
        )
