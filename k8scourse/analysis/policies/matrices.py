"""The reachability matrix for one port, marking the cells that depend on the network plugin."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from itertools import permutations
from typing import Any

from k8scourse.analysis.display import Displayable
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.networking.policies.behavior import PluginBehavior, alternatives
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection

YES, NO, SELF = "yes", "no", "-"
PLUGIN_LEGEND = "?: depends on the network plugin"
MAX_ENDPOINTS = 60
"""Maximum number of endpoints shown in one table."""

Pair = tuple[str, str]


@dataclass(frozen=True, repr=False)
class ReachMatrix(Displayable):
    """Reachability between endpoints on one port. Displayed as a table in a notebook."""

    port: int
    protocol: str
    names: tuple[str, ...]
    """The endpoint names. Rows are sources and columns are targets."""
    denied: tuple[Pair, ...]
    """The denied (source, target) pairs."""
    differing: frozenset[Pair] = frozenset()
    """The pairs whose result depends on the network plugin."""

    @cached_property
    def _denied_set(self) -> frozenset[Pair]:
        return frozenset(self.denied)

    def allows(self, source: str, target: str) -> bool:
        """Return whether *source* may connect to *target*. Raises KeyError for an unknown endpoint."""
        for name in (source, target):
            if name not in self.names:
                raise KeyError(name)
        return (source, target) not in self._denied_set

    def cell(self, source: str, target: str) -> str:
        """Return "yes", "no" or "-", followed by "?" if the result depends on the plugin."""
        if source == target:
            return SELF
        mark = "?" if (source, target) in self.differing else ""
        return f"{YES if self.allows(source, target) else NO}{mark}"

    @property
    def title(self) -> str:
        """A title that names the port and protocol."""
        return f"Reachability on port {self.port}/{self.protocol}"

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "port": self.port,
            "protocol": self.protocol,
            "ends": list(self.names),
            "denied": [list(pair) for pair in self.denied],
            "differing": [list(pair) for pair in sorted(self.differing)],
        }

    def __str__(self) -> str:
        rows = [["FROM \\ TO", *self.names], *([name, *self._row(name)] for name in self.names)]
        drawn = tabwriter.table("".join("\t".join(row) + "\n" for row in rows))
        legend = [PLUGIN_LEGEND] if self.differing else []
        return "\n".join([f"{self.title}:", *(line.rstrip() for line in drawn.splitlines()), *legend])

    __repr__ = __str__

    def _row(self, source: str) -> list[str]:
        return [self.cell(source, target) for target in self.names]


def reach_matrix(
    network: ClusterNetwork, endpoints: Iterable[tuple[str, Endpoint]], port: int, protocol: str = "TCP"
) -> ReachMatrix:
    """Compute the matrix for (display name, endpoint) pairs."""
    named = list(endpoints)

    def denied(behavior: PluginBehavior) -> set[Pair]:
        pairs: set[Pair] = set()
        for (source, client), (target, server) in permutations(named, 2):
            if not evaluate_connection(Connection(client, server, port, protocol), network.book, behavior).allowed:
                pairs.add((source, target))
        return pairs

    refused = denied(network.behaviour)
    differing: set[Pair] = set()
    if network.behaviour.enforces and network.policies:
        for _, other in alternatives(network.behaviour):
            differing |= denied(other) ^ refused
    ordered = tuple((a, b) for a, _ in named for b, _ in named if (a, b) in refused)
    return ReachMatrix(port, protocol, tuple(name for name, _ in named), ordered, frozenset(differing))
