"""Allowed and blocked connections as arrows from clients to servers.

Positions depend only on the workloads, so nothing moves while a policy is edited.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from ipaddress import IPv4Address, IPv4Network
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.manifests.lineage import reference
from k8scourse.analysis.policies.evidence import DirectionEvidence, PolicyExplainer
from k8scourse.analysis.snapshot import pod_key, workload_name
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.connectivity import OUTSIDE_ADDRESS, find_endpoint
from k8scourse.kube.networking.name_server import name_servers
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.verdict import Connection, DirectionVerdict
from k8scourse.views.drawing.markup import Html, collapsible_table, element, muted_paragraph, table, view
from k8scourse.views.live.scene import ADDON_NAMESPACES, label_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_WORKLOADS = 10
_MAX_RANGES = 2
_WIDTH, _CLIENTS, _SERVERS, _BOX = 320, 96, 140, 20
"""The widths of the picture and its two columns, and the height of a box."""
_EXTERNAL = "outside"


class Peer(NamedTuple):
    """A workload, DNS or the internet, represented by one endpoint and one port."""

    group: str
    name: str
    endpoint: Endpoint
    port: int
    protocol: str = "TCP"


class Arrow(NamedTuple):
    """The decision for one connection. *lines* are the lines of the edited file that contribute to it."""

    client: Peer
    server: Peer
    allowed: bool
    changed: bool
    explanation: str
    lines: list[int]
    is_unrestricted: bool
    """Whether no policy applies to either side."""
    sides: Sequence[DirectionVerdict]
    """The decisions about the client's egress and the server's ingress."""


class ConnectionGraph(NamedTuple):
    """Peers, the arrows between them, and the number of workloads that did not fit."""

    clients: list[Peer]
    servers: list[Peer]
    arrows: list[Arrow]
    omitted: int


def connection_graph(
    before: BaseCluster,
    after: BaseCluster,
    text: str,
    source: str,
    *,
    port: int | None = None,
    namespaces: Sequence[str] = (),
    shows_ranges: bool = False,
) -> ConnectionGraph:
    """Evaluate the connections in *after*, the result of applying *text* from the file *source* to *before*.

    With *shows_ranges*, the outside address ranges that egress rules name are servers too.
    """
    network, objects = after.view.network, after.view.informers
    workloads = [peer for peer in _workloads(after, port) if not namespaces or peer.group in namespaces]
    shown = workloads
    if len(workloads) > MAX_WORKLOADS:
        # The Pods of addons must not crowd out the learner's own.
        shown = [peer for peer in workloads if peer.group not in ADDON_NAMESPACES][:MAX_WORKLOADS]
    internet = Peer(_EXTERNAL, "Internet", find_endpoint(objects, network, "outside"), port or 443)
    dns = [
        Peer("kube-system", "DNS", endpoint, number, "UDP") for endpoint, number in name_servers(objects, network)[:1]
    ]
    ranges = _named_ranges(after)[:_MAX_RANGES] if shows_ranges else []
    graph = ConnectionGraph([*shown, internet], [*shown, *dns, *ranges, internet], [], len(workloads) - len(shown))
    explainer, rows = PolicyExplainer(after), text.split("\n")
    for client in graph.clients:
        for server in shown if client is internet else graph.servers:
            if client is server:
                continue
            connection = Connection(client.endpoint, server.endpoint, server.port, server.protocol)
            verdict = network.evaluate(connection)
            changed = before.view.network.evaluate(connection).allowed != verdict.allowed
            sides = [side for side in explainer.sides(verdict) if side.allowed == verdict.allowed]
            explanation = "\n".join(
                line
                for side in sides
                for line in (f"{side.direction.capitalize()}: {side.text}", *map(str, side.lines))
            )
            lines = sorted(set(_deciding_lines(after, sides, rows, source)))
            is_unrestricted = verdict.allowed and not any(side.policies or side.findings for side in verdict.sides)
            arrow = Arrow(client, server, verdict.allowed, changed, explanation, lines, is_unrestricted, verdict.sides)
            graph.arrows.append(arrow)
    return graph


def _named_ranges(cluster: BaseCluster) -> list[Peer]:
    """Return a peer for each ipBlock of an egress rule that one address outside the cluster can stand for."""
    peers: dict[str, Peer] = {}
    for policy in cluster.view.informers.list("networkpolicies.networking.k8s.io"):
        for rule in policy["spec"].get("egress") or ():
            port = (rule.get("ports") or [{}])[0]
            number = port["port"] if isinstance(port.get("port"), int) else 443
            for target in rule.get("to") or ():
                if address := _first_address(target.get("ipBlock")):
                    endpoint = cluster.view.network.at(address)
                    peer = Peer(_EXTERNAL, target["ipBlock"]["cidr"], endpoint, number, port.get("protocol", "TCP"))
                    peers.setdefault(address, peer)
    return [peer for peer in peers.values() if not peer.endpoint.namespace]


def _first_address(block: Object | None) -> str:
    """Return "" for a block that has exceptions, or that the peer for the internet already stands for."""
    if block is None or block.get("except"):
        return ""
    try:
        network = IPv4Network(block["cidr"], strict=False)
    except ValueError:
        return ""
    return "" if IPv4Address(OUTSIDE_ADDRESS) in network else str(network[0])


def _workloads(cluster: BaseCluster, port: int | None) -> list[Peer]:
    """Return one peer for each set of Pods with the same owner and labels."""
    network = cluster.view.network
    pods = {pod_key(pod): pod for pod in network.pods}
    groups: dict[tuple[str, str, str], list[Endpoint]] = {}
    for endpoint in network.endpoints:
        if endpoint.namespace != "kube-system":
            name = workload_name(pods[str(endpoint)]) or endpoint.name
            groups.setdefault((endpoint.namespace, name, str(sorted(endpoint.labels.items()))), []).append(endpoint)
    peers: list[Peer] = []
    for (namespace, name, _), endpoints in sorted(groups.items()):
        containers = pods[str(endpoints[0])]["spec"]["containers"]
        declared = [
            (one["containerPort"], one["protocol"]) for container in containers for one in container.get("ports") or ()
        ]
        # A program listens whether or not the manifest declares its port.
        opened = [(number, "TCP") for one in containers for number in sorted(cluster.view.servers.ports(one) or ())]
        known = declared or opened
        number, protocol = known[0] if known and not port else (port or 80, "TCP")
        label = f"{name} ×{len(endpoints)}" if len(endpoints) > 1 else label_of(pods[str(endpoints[0])])
        peers.append(Peer(namespace, label, endpoints[0], number, protocol))
    return peers


def _deciding_lines(
    cluster: BaseCluster, sides: Sequence[DirectionEvidence], rows: Sequence[str], source: str
) -> Iterator[int]:
    for proof in (line for side in sides for line in side.lines):
        if proof.policy is None or proof.depth == 1:  # Depth 1 only introduces the mismatches of a rule.
            continue
        paths = [proof.path, ("spec", "podSelector")]
        if proof.fits:
            paths.append((*proof.path[:3], "ports"))
        for path in paths:
            place = cluster.view.origins.locate(reference(proof.policy.source), path)
            if place is not None and place.source == source and place.line <= len(rows):
                yield from _block(rows, place.line)


def _block(rows: Sequence[str], line: int) -> Iterator[int]:
    """Yield *line* and the lines nested under it. A list can have the same indentation as its key."""

    def depth(row: str) -> tuple[int, bool]:
        return len(row) - len(row.lstrip()), row.lstrip().startswith("- ")

    yield line
    for number, row in enumerate(rows[line:], line + 1):
        if row.strip() and not row.lstrip().startswith("#"):
            if depth(row) <= depth(rows[line - 1]):
                return
            yield number


def to_html(graph: ConnectionGraph) -> Html:
    """Render the graph as SVG, followed by a table of the same connections."""
    left, starts = _column(graph.clients, "client", 1, _CLIENTS)
    right, ends = _column(graph.servers, "server", _WIDTH - _SERVERS - 1, _SERVERS)
    arrows = [_arrow(arrow, starts[arrow.client], ends[arrow.server]) for arrow in graph.arrows]
    size = f"0 0 {_WIDTH} {max(ends.values()) + _BOX + 4}"
    rows = [(str(one.client.endpoint), str(one.server.endpoint), one.server.port, _result(one)) for one in graph.arrows]
    return view(
        "connections",
        "Connections",
        element("svg", left, right, arrows, viewBox=size, role="group", aria_label="Clients and servers"),
        element("div", _legend(graph.arrows), class_="k8s-legend"),
        muted_paragraph(f"{graph.omitted} more workloads are not shown. Filter with namespaces=[...].")
        if graph.omitted
        else None,
        element("div", class_="k8s-detail"),
        collapsible_table(table(("Client", "Server", "Port", "Result"), rows, caption="All connections")),
        style="connections",
    )


def _legend(arrows: Sequence[Arrow]) -> Iterator[Html]:
    blocked = sum(not arrow.allowed for arrow in arrows)
    unrestricted = sum(arrow.is_unrestricted for arrow in arrows)
    if unrestricted == len(arrows):
        yield element("span", "No policy applies, so every connection is allowed.", class_="k8s-soft")
        return
    yield element("span", f"→ {len(arrows) - blocked - unrestricted} allowed by a policy", class_="k8s-good")
    yield element("span", f"╌× {blocked} blocked", class_="k8s-bad")
    if any(arrow.changed for arrow in arrows):
        yield element("span", "Bold: changed by this edit", class_="k8s-soft")
    if unrestricted:
        yield element("span", f"Not drawn: {unrestricted} allowed because no policy applies", class_="k8s-soft")


def _column(peers: Sequence[Peer], side: str, x: int, width: int) -> tuple[list[Html], dict[Peer, int]]:
    """Return the boxes, grouped by namespace, and the top of each peer's box."""
    parts = [element("text", "From" if side == "client" else "To", x=x + 4, y=11, font_weight=600)]
    tops: dict[Peer, int] = {}
    y = 16
    for group, grouped in groupby(peers, lambda peer: peer.group):
        members = list(grouped)
        height = 13 + len(members) * (_BOX + 2)
        parts.append(element("rect", x=x, y=y, width=width, height=height, rx=7, class_="k8s-group"))
        parts.append(element("text", _shorten(group, 15), x=x + 4, y=y + 10, class_="k8s-caption"))
        y += 13
        for peer in members:
            tops[peer] = y
            box = [
                element("title", f"{side} {peer.name} ({group})"),
                element("rect", x=x + 2, y=y, width=width - 4, height=_BOX, rx=7),
                element("text", _shorten(peer.name, 12), x=x + 6, y=y + 14),
            ]
            if side == "server":
                port = f"{peer.port}/{peer.protocol}"
                box.append(element("text", port, x=x + width - 5, y=y + 14, text_anchor="end", class_="k8s-caption"))
            parts.append(
                element("g", box, class_="k8s-peer", role="button", tabindex=-1, data_key=f"{side} {peer.endpoint}")
            )
            y += _BOX + 2
        y += 2
    return parts, tops


def _shorten(name: str, length: int) -> str:
    return name if len(name) <= length else f"{name[: length - 6]}…{name[-5:]}"


def _result(arrow: Arrow) -> str:
    return "allowed" if arrow.allowed else "blocked"


def _arrow(arrow: Arrow, client_top: int, server_top: int) -> Html:
    # At each box, the allowed connections meet in the upper half and the blocked ones in the lower half.
    offset = _BOX // 4 if arrow.allowed else 3 * _BOX // 4
    start, end = client_top + offset, server_top + offset
    tip = _WIDTH - _SERVERS + (0 if arrow.allowed else -7)
    middle = (_CLIENTS + tip - 8) // 2
    curve = f"M{_CLIENTS - 1} {start}C{middle} {start} {middle} {end} {tip - 8} {end}H{tip}"
    head = f"M{tip - 6} {end - 3}l6 3-6 3" if arrow.allowed else f"M{tip - 3} {end - 3}l6 6m0-6l-6 6"
    title = f"{arrow.client.name} → {arrow.server.name}, {arrow.server.port}/{arrow.server.protocol}: {_result(arrow)}"
    tone = "unrestricted" if arrow.is_unrestricted else "good" if arrow.allowed else "bad"
    return element(
        "g",
        element("title", title),
        element("path", d=curve, class_="k8s-hit"),
        element("path", d=curve, stroke_dasharray=None if arrow.allowed else "5 4"),
        element("path", d=head),
        class_=f"k8s-arrow k8s-{tone}{' k8s-changed' * arrow.changed}",
        role="button",
        tabindex=-1,
        data_key=f"{arrow.client.endpoint} {arrow.server.endpoint}",
        data_source=f"client {arrow.client.endpoint}",
        data_target=f"server {arrow.server.endpoint}",
        data_lines=json.dumps(arrow.lines),
        data_detail=f"{title}\n{arrow.explanation}",
    )
