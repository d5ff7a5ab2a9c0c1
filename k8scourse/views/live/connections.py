"""Which workload can connect to which, and how a change to a policy or a label alters that."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.words import enumeration, statement
from k8scourse.kube.component_helpers.endpoints import selects
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import ClientRequest
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.verdict import NO_RULE, RULE, RuleMatch
from k8scourse.kube.shell.machine import TIMED_OUT
from k8scourse.views.live.scene import Card, Flow, News, Objects, Scene, Stage
from k8scourse.views.policies.connection_graph import Arrow, ConnectionGraph, Peer, connection_graph

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_LEGEND = {"open": "allowed: no policy applies", "allowed": "allowed by a policy", "blocked": "blocked"}
_MAX_STEPS = 4
_UNFRAMED = ("", "kube-system")


class ConnectionStage(Stage):
    """Shows each workload twice, as a client and as a server, with a line for each connection."""

    kinds = ()
    _graph: ConnectionGraph | None = None
    _told: ConnectionGraph | None = None
    """The graph whose changes have had their captions."""
    _is_enforced = True
    _tried: tuple[str, str] | None = None
    """The keys of the two ends of the connection that the learner's last command has tried."""
    _policies: Sequence[Object] = ()

    def tells_about(self, kind: str, author: str) -> bool:
        return not author

    def observe_first(self, cluster: BaseCluster) -> Iterator[News]:
        # A policy takes effect as it is written, so the frame of that command must already have the new lines.
        self._is_enforced = cluster.view.config.network_policy.enforces
        self._graph = connection_graph(cluster, shows_ranges=not self.hides_causes)
        yield from ()

    def begin_story(self) -> None:
        self._tried = None

    def observe(self, cluster: BaseCluster) -> Iterator[News]:
        if self._graph is self._told:
            yield from self.observe_first(cluster)
        yield from self._changes(cluster)
        kubelet = cluster.view.find_component(Kubelet)
        request = kubelet and kubelet.tools.processes.last_request
        is_new, self._request = request is not self._request, request
        if request and is_new and self._graph and (arrow := _arrow_of(cluster, self._graph, request)):
            self._tried = _ends(arrow)
            result = "allowed" if arrow.allowed else "blocked"
            caption = f"**{arrow.client.name}** tried to connect to **{arrow.server.name}**, which is {result}."
            yield News(caption, self._tried)

    def _changes(self, cluster: BaseCluster) -> Iterator[News]:
        before, graph = self._told, self._graph
        self._told = graph
        policies = [policy["spec"] for policy in cluster.view.informers.list("networkpolicies.networking.k8s.io")]
        is_edited = policies != self._policies
        self._policies = policies
        if before is None or graph is None or not graph.arrows:
            return
        earlier = {_ends(arrow): arrow.allowed for arrow in before.arrows}
        changed = [arrow for arrow in graph.arrows if earlier.get(_ends(arrow), True) != arrow.allowed]
        yield from self._captions_by_cause(changed)
        if is_edited and before.arrows and not changed:
            yield News("None of these connections changes. Select a workload for the details.")
        if not before.arrows and all(arrow.is_unrestricted for arrow in graph.arrows):
            if self._is_enforced:
                yield News("No policy applies, so the **network plugin** allows every connection.")
            else:
                yield News("The **network plugin** allows every connection.", cause=statement("policies_ignored"))

    def _captions_by_cause(self, changed: Sequence[Arrow]) -> Iterator[News]:
        """Yield one caption for the connections that have changed alike, beginning with the blocked ones."""
        by_cause: dict[tuple[bool, str], list[Arrow]] = {}
        has_causes = not self.hides_causes and len(set(map(_cause, changed))) <= _MAX_STEPS
        for arrow in sorted(changed, key=lambda arrow: arrow.allowed):
            by_cause.setdefault((arrow.allowed, _cause(arrow) if has_causes else ""), []).append(arrow)
        for (is_allowed, cause), arrows in by_cause.items():
            pairs = enumeration([f"**{arrow.client.name} → {arrow.server.name}**" for arrow in arrows])
            keys = [key for arrow in arrows for key in _ends(arrow)]
            yield News(f"The **network plugin** now {'allows' if is_allowed else 'blocks'} {pairs}.", keys, cause=cause)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        graph = self._graph
        if graph is None or not graph.arrows:
            return Scene(hint="Once Pods are running, this view shows which can connect to which.")
        # What a policy decides is what the learner is looking for.
        moving = [arrow for arrow in graph.arrows if not arrow.is_unrestricted] or graph.arrows
        kinds = {self._line(arrow) for arrow in graph.arrows}
        legend = {kind: text for kind, text in _LEGEND.items() if kind in kinds}
        if "open" in legend and (self.hides_causes or not self._is_enforced):
            legend["open"] = "allowed"
        if graph.omitted:
            legend["none"] = f"{graph.omitted} more workloads are not shown"
        return Scene(
            levels=[self._column("Client", graph.clients, graph), self._column("Server", graph.servers, graph)],
            titles=("From", "To"),
            flows=[Flow(_ends(arrow), arrow.allowed) for arrow in moving],
            legend=legend,
            style="connections",
        )

    def _line(self, arrow: Arrow) -> str:
        if not arrow.allowed:
            return "blocked"
        if _ends(arrow) == self._tried:
            return "tried"
        return "open" if arrow.is_unrestricted or self.hides_causes else "allowed"

    def _column(self, side: str, peers: Sequence[Peer], graph: ConnectionGraph) -> list[Card]:
        cards = []
        namespaces = {peer.endpoint.namespace for peer in peers} - set(_UNFRAMED)
        for namespace, group in groupby(peers, lambda peer: peer.endpoint.namespace):
            members = [self._peer(side, peer, graph) for peer in group]
            if namespace in _UNFRAMED or len(namespaces) == 1:
                cards += members
            else:
                cards.append(
                    Card(f"//{side} {namespace}", f"{side} {namespace}", "Namespace", namespace, members=members)
                )
        return cards

    def _peer(self, side: str, peer: Peer, graph: ConnectionGraph) -> Card:
        key = _key(side, peer)
        is_client = side == "Client"
        arrows = [arrow for arrow in graph.arrows if key in _ends(arrow)]
        policies = {policy.name for arrow in arrows for policy in arrow.sides[0 if is_client else 1].policies}
        policy_note = f"{'egress' if is_client else 'ingress'}: {', '.join(sorted(policies))}"
        scope = f"-n {peer.group}" if peer.endpoint.namespace else "-A"
        card = Card(
            key,
            key,
            side,
            peer.name,
            state="plain",
            status="" if is_client else f"{peer.port}/{peer.protocol}",
            notes=[policy_note] if policies and not self.hides_causes else (),
            details=self._details(arrows),
            command=f"kubectl describe networkpolicies {scope}",
        )
        return self._with_outgoing(card, arrows if is_client else [])

    def _details(self, arrows: Sequence[Arrow]) -> list[str]:
        """Return a sentence for each connection, beginning with those that a policy decides."""
        details = []
        for arrow in sorted(arrows, key=lambda arrow: (arrow.is_unrestricted, arrow.allowed)):
            reason = "" if self.hides_causes or arrow.is_unrestricted else arrow.explanation.partition("\n")[0]
            result = "allowed" if arrow.allowed else "blocked"
            details.append(f"{arrow.client.name} → {arrow.server.name} is {result}. {reason}")
        return details

    def _with_outgoing(self, card: Card, arrows: Sequence[Arrow]) -> Card:
        """Add the lines that start at a card, and the result of the connection that the learner has tried."""
        blocked = [arrow.server.name for arrow in arrows if not arrow.allowed]
        tried = [arrow for arrow in arrows if _ends(arrow) == self._tried]
        return replace(
            card,
            state="failing" if any(not arrow.allowed for arrow in tried) else card.state,
            tags=[f"{'got through to' if one.allowed else 'failed to reach'} {one.server.name}" for one in tried],
            links=[(_key("Server", arrow.server), self._line(arrow)) for arrow in arrows],
            relation=f"cannot reach {', '.join(blocked)}" if blocked else "",
        )


def _arrow_of(cluster: BaseCluster, graph: ConnectionGraph, request: ClientRequest) -> Arrow | None:
    """Return the drawn connection that stands for a request, or None if there is none with the same result."""
    source = cluster.view.network.at(request.source)
    address = next(iter(request.reply.addresses), "")
    services = [one for one in cluster.view.informers.list("services") if one["spec"].get("clusterIP") == address]
    target = cluster.view.network.at(address) if address and not services else None

    def is_target(server: Endpoint) -> bool:
        if target is not None:
            return _are_alike(server, target)
        return any(_selects(service, server) for service in services)

    is_allowed = request.reply.outcome != TIMED_OUT
    arrows = [one for one in graph.arrows if _are_alike(one.client.endpoint, source) and one.allowed == is_allowed]
    # The internet comes last, and stands for every outside address.
    return next((arrow for arrow in reversed(arrows) if is_target(arrow.server.endpoint)), None)


def _are_alike(one: Endpoint, other: Endpoint) -> bool:
    return (one.namespace, one.labels) == (other.namespace, other.labels)


def _selects(service: Object, endpoint: Endpoint) -> bool:
    return service["metadata"]["namespace"] == endpoint.namespace and selects(service, endpoint.labels)


def _cause(arrow: Arrow) -> str:
    """Name the policies that decide a connection."""
    sentences = []
    for side in arrow.sides:
        if side.allowed != arrow.allowed or side.reason not in (RULE, NO_RULE):
            continue
        direction = side.direction.lower()
        names = [policy.name for policy in side.policies]
        if side.matching_rules:
            match = side.matching_rules[0]
            rule = _rule_text(match)
            sentences.append(statement("rule_allows", policy=match.policy.name, direction=direction, rule=rule))
        elif len(side.findings) == 1:
            rule = _rule_text(side.findings[0])
            return statement("only_rule_differs", policies=names, direction=direction, rule=rule)
        else:
            entry = "rules_differ" if side.findings else "policy_has_no_rule"
            return statement(entry, policies=names, direction=direction, traffic=direction.capitalize())
    return statement("no_policy_left") if arrow.is_unrestricted else " ".join(sentences)


def _rule_text(match: RuleMatch) -> str:
    """Describe a rule's peers, or only the one that matched, and its ports."""
    rule = get_path(match.policy.source, match.rule.path)
    preposition = "from" if "ingress" in match.rule.path else "to"
    peers = rule.get(preposition)
    if match.fits and match.peer:
        # The path of an address range leads into its peer.
        peers = [get_path(match.policy.source, match.peer.path[: len(match.rule.path) + 2])]
    text = f"{preposition} {enumeration(list(map(_peer_text, peers)), 'or') if peers else 'anywhere'}"
    ports = []
    for port in rule.get("ports") or ():
        number = "–".join(str(port[name]) for name in ("port", "endPort") if name in port)
        ports.append(f"{number}/{port['protocol']}".lstrip("/"))
    return f"{text} on {enumeration(ports, 'or')}" if ports else text


def _peer_text(peer: Object) -> str:
    if block := peer.get("ipBlock"):
        return f"`{block['cidr']}`" + (f" except `{', '.join(block['except'])}`" if block.get("except") else "")
    labels = str(selector_from(peer.get("podSelector") or {}))
    pods = f"Pods with `{labels}`" if labels else "all Pods"
    if "namespaceSelector" not in peer:
        return f"{pods} in the same namespace"
    labels = str(selector_from(peer["namespaceSelector"]))
    return f"{pods} in namespaces with `{labels}`" if labels else f"{pods} in any namespace"


def _key(side: str, peer: Peer) -> str:
    return f"{side}//{peer.endpoint}"


def _ends(arrow: Arrow) -> tuple[str, str]:
    return _key("Client", arrow.client), _key("Server", arrow.server)
