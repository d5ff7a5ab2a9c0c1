"""The reachability matrix, marking the cells that depend on the network plugin."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, NamedTuple

from k8scourse.analysis.display import Displayable
from k8scourse.analysis.policies.ports import verdict_on
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.machinery.unknown import UNKNOWN, Unknown, require_known
from k8scourse.kube.networking.policies.behavior import alternatives
from k8scourse.kube.networking.policies.classes import EquivalenceClasses
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.rules import merge_matched_attributes
from k8scourse.kube.networking.policies.verdict import ITSELF, OWN_NODE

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

    @cached_property
    def _name_set(self) -> frozenset[str]:
        return frozenset(self.names)

    def allows(self, source: str, target: str) -> bool:
        """Return whether *source* may connect to *target*.

        Raises KeyError for an endpoint that is not in the matrix, and UnknownResultError if the cell is unknown.
        """
        for name in (source, target):
            if name not in self._name_set:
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
    cells = _Cells(network, protocol)
    pods = [endpoint for _, endpoint in named if _is_ordinary_pod(endpoint)]
    interest = merge_matched_attributes(policy.interest for policy in network.book.policies)
    classes = EquivalenceClasses(pods, interest, network.behaviour).number_of
    # Pods that no policy can tell apart share their results. Any other endpoint is a group of its own.
    columns = [(name, endpoint, classes.get(endpoint, endpoint), ports[name]) for name, endpoint in named]
    rows: dict[object, dict[object, _Cell]] = {}
    denied: list[Pair] = []
    differing: list[Pair] = []
    unknown: dict[Pair, Unknown] = {}
    for source, client, source_group, _ in columns:
        row = rows.setdefault(source_group, {})
        for target, server, target_group, port in columns:
            key = target_group, port, _exemption(client, server) if client.node == server.node else ""
            if (cell := row.get(key)) is None:
                cell = row[key] = cells.evaluate(client, server, port)
            if cell.unknown:
                unknown[source, target] = cell.unknown
                continue
            if not cell.is_allowed:
                denied.append((source, target))
            if cell.depends_on_plugin:
                differing.append((source, target))
    distinct = set(ports.values())
    port = distinct.pop() if len(distinct) == 1 else None
    names = tuple(name for name, _ in named)
    return ReachMatrix(port, protocol, names, tuple(denied), frozenset(differing), ports, unknown)


class _Cell(NamedTuple):
    is_allowed: bool
    depends_on_plugin: bool
    unknown: Unknown | None


class _Cells:
    """Evaluates connections, also with each other behavior of the plugin that could decide them differently."""

    def __init__(self, network: ClusterNetwork, protocol: str) -> None:
        self._network = network
        self._protocol = protocol
        self._has_blocks = any(policy.interest.ranges for policy in network.book.policies)
        self._variants: dict[str, ClusterNetwork] = {}
        if network.behaviour.enforces and network.policies:
            for setting, behavior in alternatives(network.behaviour):
                self._variants[setting] = replace(network, behaviour=behavior, earlier=network.read)

    def evaluate(self, client: Endpoint, server: Endpoint, port: int | None) -> _Cell:
        verdict = verdict_on(self._network, client, server, port, self._protocol)
        # The other settings are about Services and open connections, which a matrix does not show.
        settings = ["ip_blocks_match_pods"] if self._has_blocks else []
        if client.host_network or server.host_network:
            settings.append("host_network_pods")
        variants = [self._variants[setting] for setting in settings if self._variants]
        results = {verdict_on(variant, client, server, port, self._protocol).allowed for variant in variants}
        return _Cell(
            verdict.allowed, bool(results - {verdict.allowed}), self._network.unknown_about(verdict.connection)
        )


def _is_ordinary_pod(endpoint: Endpoint) -> bool:
    return endpoint.kind == POD and not endpoint.host_network


def _exemption(client: Endpoint, server: Endpoint) -> str:
    """Return what may exempt two endpoints on one node from the policies that apply to their groups, or ""."""
    if client.is_same(server):
        return ITSELF
    return "" if _is_ordinary_pod(client) and _is_ordinary_pod(server) else OWN_NODE
