"""The reachability matrix, marking the cells that depend on the network plugin."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import permutations
from typing import Any

from k8scourse.analysis.display import Displayable
from k8scourse.analysis.policies.ports import verdict_on
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.machinery.unknown import UNKNOWN, Unknown, require_known
from k8scourse.kube.networking.policies.behavior import alternatives
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork

YES, NO, SELF = "yes", "no", "-"
PLUGIN_LEGEND = "?: depends on the network plugin"
_ANY_PORT_LEGEND = "any: no port of this target is known, so yes means that some port is allowed"
MAX_ENDPOINTS = 60
"""Maximum number of endpoints shown in one table."""

Pair = tuple[str, str]


@dataclass(frozen=True, repr=False)
class ReachMatrix(Displayable):
    """Reachability between endpoints. Displayed as a table in a notebook."""

    port: int | None
    """The port of all targets, or None if they differ."""
    protocol: str
    names: tuple[str, ...]
    """The endpoint names. Rows are sources and columns are targets."""
    denied: tuple[Pair, ...]
    """The denied (source, target) pairs."""
    differing: frozenset[Pair] = frozenset()
    """The pairs whose result depends on the network plugin."""
    ports: Mapping[str, int | None] = field(default_factory=dict)
    """The port of each target. With None, a connection counts as allowed if it is on any port."""
    unknown_pairs: Mapping[Pair, Unknown] = field(default_factory=dict)
    """On the copy of a real cluster, the pairs about which its policies may decide otherwise, with the reason."""
    notes: tuple[str, ...] = ()

    @property
    def unknown(self) -> Unknown | None:
        """Why the first unknown cell is unknown, or None if there is none."""
        return next(iter(self.unknown_pairs.values()), None)

    @cached_property
    def _denied_set(self) -> frozenset[Pair]:
        return frozenset(self.denied)

    def allows(self, source: str, target: str) -> bool:
        """Return whether *source* may connect to *target*.

        Raises KeyError for an endpoint that is not in the matrix, and UnknownResultError if the cell is unknown.
        """
        for name in (source, target):
            if name not in self.names:
                raise KeyError(name)
        require_known(self.unknown_pairs.get((source, target)))
        return (source, target) not in self._denied_set

    def cell(self, source: str, target: str) -> str:
        """Return "yes", "no", "unknown" or "-", followed by "?" if the result depends on the plugin."""
        if source == target:
            return SELF
        if (source, target) in self.unknown_pairs:
            return UNKNOWN
        mark = "?" if (source, target) in self.differing else ""
        return f"{YES if self.allows(source, target) else NO}{mark}"

    @property
    def title(self) -> str:
        """A title that names the port and protocol."""
        if self.port is None:
            return f"Reachability on each target's own {self.protocol} port"
        return f"Reachability on port {self.port}/{self.protocol}"

    def heading(self, target: str) -> str:
        """Return the heading of a column, which has the port unless the title does."""
        return target if self.port is not None else f"{target}:{self.ports[target] or 'any'}"

    def legend(self) -> list[str]:
        """Return the lines below the table."""
        lines = [PLUGIN_LEGEND] if self.differing else []
        if None in self.ports.values():
            lines.append(_ANY_PORT_LEGEND)
        if self.unknown:
            lines.append(f"{UNKNOWN}: {self.unknown}")
        return [*lines, *(f"Note: {note}" for note in self.notes)]

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "port": self.port,
            "protocol": self.protocol,
            "ends": list(self.names),
            "denied": [list(pair) for pair in self.denied],
            "differing": [list(pair) for pair in sorted(self.differing)],
            "ports": dict(self.ports),
            "unknown_pairs": [list(pair) for pair in self.unknown_pairs],
            "unknown": self.unknown and self.unknown.to_dict(),
        }

    def __str__(self) -> str:
        rows = [["FROM \\ TO", *map(self.heading, self.names)], *([name, *self._row(name)] for name in self.names)]
        drawn = tabwriter.table("".join("\t".join(row) + "\n" for row in rows))
        return "\n".join([f"{self.title}:", *(line.rstrip() for line in drawn.splitlines()), *self.legend()])

    __repr__ = __str__

    def _row(self, source: str) -> list[str]:
        return [self.cell(source, target) for target in self.names]


def reach_matrix(
    network: ClusterNetwork, endpoints: Iterable[tuple[str, Endpoint]], ports: Mapping[str, int | None], protocol: str
) -> ReachMatrix:
    """Compute the matrix for (display name, endpoint) pairs. *ports* has the port of each, or None for any port."""
    named = list(endpoints)

    def denied(variant: ClusterNetwork) -> set[Pair]:
        pairs: set[Pair] = set()
        for (source, client), (target, server) in permutations(named, 2):
            verdict = verdict_on(variant, client, server, ports[target], protocol)
            if variant is network and (missing := network.unknown_about(verdict.connection)):
                unknown[source, target] = missing
            if not verdict.allowed:
                pairs.add((source, target))
        return pairs

    unknown: dict[Pair, Unknown] = {}
    refused = denied(network)
    differing: set[Pair] = set()
    if network.behaviour.enforces and network.policies:
        for _, other in alternatives(network.behaviour):
            differing |= denied(replace(network, behaviour=other, earlier=network.read)) ^ refused
    ordered = tuple((a, b) for a, _ in named for b, _ in named if (a, b) in refused and (a, b) not in unknown)
    distinct = set(ports.values())
    port = distinct.pop() if len(distinct) == 1 else None
    names = tuple(name for name, _ in named)
    return ReachMatrix(port, protocol, names, ordered, frozenset(differing - unknown.keys()), ports, unknown)
