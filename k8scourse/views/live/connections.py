"""Who may call one workload, whom it may call, and how a change to a policy or a label alters that."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Self

from k8scourse.analysis.reasons.words import enumeration, statement
from k8scourse.kube.component_helpers.endpoints import selects
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import ClientRequest
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import UNKNOWN
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import NO_RULE, RULE, DirectionVerdict, RuleMatch
from k8scourse.kube.shell.machine import TIMED_OUT
from k8scourse.views.live.diagram import Box, Row
from k8scourse.views.live.object_keys import Objects, key_of
from k8scourse.views.live.placed import Part, placed_scene
from k8scourse.views.live.scene import UNKNOWN_EFFECT, Caption, Knows, Note, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import writes_since
from k8scourse.views.live.walls import CENTER, Aim, Lane, Side
from k8scourse.views.policies.connection_graph import INTERNET_ID, Arrow, ConnectionGraph, Peer, connection_graph

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_STEPS = 4
_ANY_PORT = "any port"
_GENERATED_LABELS = ("pod-template-hash", "controller-revision-hash", "pod-template-generation")
_NETWORK_KINDS: Sequence[str] = ("Pod", "Namespace", "NetworkPolicy", "ClusterNetworkPolicy")


class ConnectionSceneBuilder(SceneBuilder):
    """Shows one workload between its callers and its destinations. It turns to another if only that one changes."""

    kinds = ()
    _graph: ConnectionGraph | None = None
    _told: ConnectionGraph | None = None
    """The graph whose changes have had their captions."""
    _told_revision = 0
    _is_graph_new = False
    """Whether `observe_first` has read the graph for the next `observe`."""
    _is_enforced = True
    _tried: tuple[str, str] | None = None
    """The IDs of the two ends of the connection that the learner's last command has tried."""
    _has_timed_out = False
    _policies: Sequence[Object] = ()
    _focus = ""
    """The ID of the workload in the middle."""
    _is_chosen = False
    """Whether the learner has selected it, and nothing has happened since."""
    _keeps_focus = False

    def fork(self) -> Self:
        clone = super().fork()
        clone._keeps_focus = self._is_chosen  # A preview can then be seen from any workload.
        return clone

    def focus_on(self, name: str) -> None:
        self._focus = name
        self._is_chosen = True

    def return_to_subject(self) -> bool:
        named = [peer.id for peer in self._graph.clients if f"focus={peer.name}" in self.fields] if self._graph else []
        if self._tried is None or not named or self._focus in named:
            return False
        self._tried = None
        self._focus = named[0]
        return True

    def caveats(self, cluster: BaseCluster) -> list[str]:
        unknown = next((arrow.unknown for arrow in self._graph.arrows if arrow.unknown), None) if self._graph else None
        notes = [str(unknown)] if unknown else []
        notes += cluster.view.caveats.of_network() if cluster.view.caveats else ()
        if self._graph and self._graph.omitted:
            notes.append(f"This picture leaves out {pluralize(self._graph.omitted, 'workload')}, which may connect.")
        return notes

    def tells_about(self, kind: str, author: str) -> bool:
        return not author

    def observe_first(self, cluster: BaseCluster) -> None:
        # The frame of a command must already have the workload in the middle that it affects.
        self._is_enforced = cluster.view.config.network_policy.enforces
        before = self._graph
        self._graph = connection_graph(cluster, namespace=self.namespace)
        self._is_graph_new = True
        if before and not self._keeps_focus:
            affected = _with_other_decisions(before, self._graph)
            # The lesson's text is about its own workload, wherever an earlier command has turned the picture.
            named = [peer for peer in affected if f"focus={peer.name}" in self.fields and not self._is_chosen]
            # A copy has many workloads, and a policy matters most to those that serve.
            servers = [peer for peer in affected if peer.port and _is_own(peer) and peer.group == self.namespace]
            self._turn_to(named or servers or affected)

    @property
    def _has_adversary(self) -> bool:
        """Whether some connections should fail, so that an allowed one is not simply good."""
        return any(field == "unwanted" or field.startswith("intruder=") for field in self.fields)

    def _is_intruder(self, peer: Peer) -> bool:
        return f"intruder={peer.name}" in self.fields

    def _aim(self, arrow: Arrow, is_ingress: bool) -> Aim:
        if arrow.unknown:
            return "untried"
        if not self._has_adversary:
            return "wanted"
        is_suspect = self._is_intruder(arrow.client) if is_ingress else arrow.server.is_outside
        if _ends(arrow) == self._tried:
            return "unwanted" if "unwanted" in self.fields else "wanted"
        if "unwanted" in self.fields:
            # A public range is a part of the internet, although it has a box of its own.
            if self._tried == (arrow.client.id, INTERNET_ID) and arrow.allowed and arrow.server.is_public:
                return "unwanted"
            return "untried" if is_suspect and self._tried is None else "neutral"
        return "neutral" if is_ingress or is_suspect or self._is_intruder(arrow.server) else "wanted"

    def _turn_to(self, peers: Sequence[Peer]) -> None:
        if self._has_adversary and any(field.startswith("focus=") for field in self.fields):
            return
        workloads = [peer.id for peer in peers if _is_own(peer)]
        self._is_chosen &= not workloads
        # Before the first scene, captions are only about how the lesson was set up.
        if workloads and self._focus not in ("", *workloads):
            self._focus = workloads[0]

    def begin_story(self) -> None:
        self._tried = None

    def moments(self, cluster: BaseCluster, start: int) -> Iterator[tuple[int, Caption]]:
        # A changed connection is told at its own time, before what the visitors notice of it.
        revision = self._told_revision
        if self._is_graph_new and self._graph and (captions := list(self._changes(cluster))):
            time = _time_of_change(cluster, self._graph, revision, self.namespace)
            yield from ((time, caption) for caption in captions)

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        if not self._is_graph_new:
            self.observe_first(cluster)
        self._is_graph_new = False
        yield from self._changes(cluster)
        kubelet = cluster.view.find_component(Kubelet)
        request = kubelet and kubelet.tools.processes.last_request
        is_new, self._request = request is not self._request, request
        if (
            request
            and is_new
            and not request.reply.unknown
            and self._graph
            and (arrow := _arrow_of(cluster, self._graph, request))
        ):
            self._tried = _ends(arrow)
            self._turn_to([arrow.server, arrow.client])
            self._has_timed_out = request.reply.outcome == TIMED_OUT
            result = "blocked" if self._has_timed_out else "allowed"
            caption = f"**{arrow.client.name}** tried to connect to **{arrow.server.name}**, which is {result}."
            yield Caption(caption)

    def _changes(self, cluster: BaseCluster) -> Iterator[Caption]:
        before, graph = self._told, self._graph
        self._told = graph
        self._told_revision = cluster.revision
        policies = [policy["spec"] for policy in cluster.view.informers.list("networkpolicies.networking.k8s.io")]
        is_edited = policies != self._policies
        self._policies = policies
        if before is None or graph is None or not graph.arrows:
            return
        earlier = {_ends(arrow): arrow.allowed for arrow in before.arrows}
        changed = [arrow for arrow in graph.arrows if earlier.get(_ends(arrow), True) != arrow.allowed]
        yield from self._captions_by_cause(changed)
        if any(arrow.unknown for arrow in graph.arrows):
            if not before.arrows:
                yield Caption("It is **unknown** which connections the real cluster allows.")
            return
        if is_edited and before.arrows and not changed:
            yield Caption("None of these connections changes.")
        if not before.arrows and all(arrow.is_unrestricted for arrow in graph.arrows):
            if self._is_enforced:
                yield Caption("No policy applies, so the **network plugin** allows every connection.")
            else:
                yield Caption("The **network plugin** allows every connection.", cause=statement("policies_ignored"))

    def _captions_by_cause(self, changed: Sequence[Arrow]) -> Iterator[Caption]:
        """Yield one caption for the connections that have changed alike, beginning with the blocked ones."""
        by_cause: dict[tuple[bool, str, bool], list[Arrow]] = {}
        has_causes = len(set(map(_cause, changed))) <= _MAX_STEPS
        # A long caption names only the first connections, which must be those in the picture.
        drawn_first = sorted(changed, key=lambda arrow: [end != self._focus for end in reversed(_ends(arrow))])
        for arrow in sorted(drawn_first, key=lambda arrow: arrow.allowed):
            by_cause.setdefault(
                (arrow.allowed, _cause(arrow) if has_causes else "", arrow.server.is_named_range), []
            ).append(arrow)
        for (is_allowed, cause, is_named_range), arrows in by_cause.items():
            pairs = enumeration([f"**{arrow.client.name} → {arrow.server.name}**" for arrow in arrows])
            text = f"The **network plugin** now {'allows' if is_allowed else 'blocks'} {pairs}."
            if any(arrow.unknown for arrow in arrows):
                text = f"The policies in the copy {'allow' if is_allowed else 'block'} {pairs}. {UNKNOWN_EFFECT}"
            yield Caption(text, cause=cause, is_finding=is_named_range)

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        earlier = _network_at(cluster, self.moment.revision) if self.moment else None
        graph = connection_graph(cluster, earlier, self.namespace) if earlier else self._graph
        workloads = list(filter(_is_own, graph.clients)) if graph else []
        if graph is None or not any(map(self._is_in_view, workloads)):
            return Scene(hint="Once Pods are running, this view shows which can connect to which.")
        center = self._center(graph, workloads)
        if earlier is None:
            self._focus = center.id
        incoming = [arrow for arrow in graph.arrows if arrow.server is center]
        outgoing = [arrow for arrow in graph.arrows if arrow.client is center]
        box = self._center_box(center, [*incoming, *outgoing], graph.omitted)
        if self._is_intruder(center):
            box = replace(box, shape="intruder workload", rows=[Row("intruder inside")])
        sides = {"ingress": self._side(incoming, is_ingress=True), "egress": self._side(outgoing, is_ingress=False)}
        chosen = [side for name, side in sides.items() if name in self.fields]
        if (
            len(chosen) == 1
            and "unwanted" not in self.fields
            and (entrance := self._closed_entrance(cluster, time, center))
        ):
            chosen = [entrance]  # The visitors' requests end here, so the other side decides nothing.
        if len(chosen) == 1:
            scene = placed_scene("one side", list(chosen[0].alone(box)))
        else:
            scene = placed_scene("connections", [box, *sides["ingress"].parts(), *sides["egress"].parts()])
        from_outside = partial(self._from_outside, graph, center)
        unknown = frozenset(_results(graph._replace(arrows=[arrow for arrow in graph.arrows if arrow.unknown])))
        return replace(scene, connections=_results(graph), unknown_connections=unknown, from_outside=from_outside)

    def _closed_entrance(self, cluster: BaseCluster, time: int, center: Peer) -> Side | None:
        """Return the wall at which the visitors' requests to *center* are dropped, if they are."""
        for visit in cluster.view.visits(time):
            if visit.why is None or visit.why.code != Code.POLICY_DROPS:
                continue
            if (visit.why.facts["direction"], visit.why.facts["ends"][1]) == ("ingress", center.id):
                rows = [Row("timed out", style="status")]
                box = Box("//visitors", "Visitors", rows=rows, state="failing", shape="outside")
                remark = self._remark(set(visit.why.facts["policies"]))
                return Side(True, [Lane(is_stopped_here=True, peers=[box])], True, remark, "plain" in self.fields)
        return None

    def _from_outside(self, graph: ConnectionGraph, center: Peer, knows: Knows) -> Scene:
        """Return what trying each connection would show: whether it works, and only walls that the learner knows."""
        arrows = [arrow for arrow in graph.arrows if not arrow.server.is_named_range]
        incoming = [arrow for arrow in arrows if arrow.server is center]
        outgoing = [arrow for arrow in arrows if arrow.client is center]
        parts: list[Part] = [_workload_box(center, [], list(map(_sentence, incoming + outgoing)))]
        for is_ingress, side in ((True, incoming), (False, outgoing)):
            whole = [arrow for arrow in graph.arrows if (arrow.server if is_ingress else arrow.client) is center]
            policies = {key_of(policy.source) for arrow in whole for policy in arrow.sides[is_ingress].policies}
            if policies and all(knows(key, "spec") for key in policies):
                parts += self._side(whole, is_ingress=is_ingress).parts()
                continue
            lanes = self._lanes(side, is_ingress, lambda arrow: Lane(is_stopped_here=not arrow.allowed))
            parts += Side(is_ingress, sorted(lanes, key=lambda lane: lane.is_stopped_here), None, "").parts()
        return replace(placed_scene("connections", parts), connections=_results(graph._replace(arrows=arrows)))

    def _center(self, graph: ConnectionGraph, workloads: Sequence[Peer]) -> Peer:
        """Return the same workload as before, or the one that the lesson names, or the one that is blocked most."""
        blocked = Counter(end for arrow in graph.arrows if not arrow.allowed for end in _ends(arrow))

        def rank(peer: Peer) -> tuple[int, ...]:
            is_named = f"focus={peer.name}" in self.fields
            serves_in_copy = bool(self.namespace and peer.port)
            return peer.id == self._focus, is_named, self._is_in_view(peer), serves_in_copy, blocked[peer.id]

        return max(workloads, key=rank)

    def _is_in_view(self, peer: Peer) -> bool:
        return self.namespace in ("", peer.group)

    def _center_box(self, center: Peer, arrows: Sequence[Arrow], omitted: int) -> Box:
        labels = [f"{key}={value}" for key, value in center.endpoint.labels.items() if key not in _GENERATED_LABELS]
        details = [f"This picture leaves out {pluralize(omitted, 'workload')}."] if omitted else []
        for arrow in sorted(arrows, key=lambda arrow: (arrow.is_unrestricted, arrow.allowed)):
            cause = "" if arrow.is_unrestricted else _cause(arrow).replace("**", "")
            port = f"port {arrow.port}" if arrow.port and (arrow.allowed or arrow.server.port) else "every port"
            details.append(f"{_sentence(arrow)} on {port}. {'' if arrow.unknown else cause}")
        if "plain" in self.fields:
            return _workload_box(center, [], details)
        own_port = Row(f"port {center.port}" if center.port else "no known port")
        return _workload_box(center, [*map(Row, labels[:2]), own_port], details)

    def _side(self, arrows: Sequence[Arrow], *, is_ingress: bool) -> Side:
        here, there = (1, 0) if is_ingress else (0, 1)
        doors: dict[str, RuleMatch] = {}
        policies: set[str] = set()
        for verdict in (arrow.sides[here] for arrow in arrows):
            policies.update(policy.name for policy in verdict.policies)
            doors |= {_door(match): match for match in verdict.findings if verdict.reason in (RULE, NO_RULE)}
        lanes = self._lanes(arrows, is_ingress, lambda arrow: _lane(arrow.sides[here], arrow.sides[there]))
        used = {lane.door for lane in lanes}
        lanes += [_unused_lane(match) for door, match in doors.items() if door not in used]
        lanes.sort(key=lambda lane: (lane.is_stopped_here, lane.door, lane.is_stopped_there, lane.aim))
        if "plain" in self.fields:
            lanes = [replace(lane, ports="" if lane.ports == _ANY_PORT else f"port {lane.ports}") for lane in lanes]
        if not policies and any(arrow.unknown for arrow in arrows):
            return Side(is_ingress, lanes, None, "its policies are unknown", "plain" in self.fields)
        return Side(is_ingress, lanes, bool(policies), self._remark(policies), "plain" in self.fields)

    def _lanes(self, arrows: Sequence[Arrow], is_ingress: bool, lane_of: Callable[[Arrow], Lane]) -> list[Lane]:
        lanes: list[Lane] = []
        lacks_dns = any(arrow.server.is_name_server and not arrow.allowed for arrow in arrows)
        # What the learner has tried comes first in its lane, and so is never folded away.
        for arrow in sorted(arrows, key=lambda arrow: (_ends(arrow) != self._tried, _has_addon(arrow))):
            lane = replace(lane_of(arrow), aim=self._aim(arrow, is_ingress))
            # An addon matters if a rule names it, or if it may need to call and cannot.
            if _has_addon(arrow) and not (lane.door or (is_ingress and lane.is_stopped_here)):
                continue
            box = self._peer_box(arrow, is_ingress)
            # The plain picture tells what becomes of a call, and without an address, an allowed one is never made.
            if "plain" in self.fields and lacks_dns and lane.aim == "wanted" and not lane.is_stopped_here:
                lane = replace(lane, is_unused=True, aim="neutral")
                box = replace(box, rows=[*box.rows, Row("address unknown")])
            if lane not in lanes:
                lanes.append(lane)
            peers = lanes[lanes.index(lane)].peers
            if not (_has_addon(arrow) and any(other.name == box.name for other in peers)):
                peers.append(box)
        return lanes

    def _remark(self, policies: set[str]) -> str:
        if policies:
            return f"by {', '.join(sorted(policies))}"
        return "no policy restricts it" if self._is_enforced else "the plugin ignores policies"

    def _peer_box(self, arrow: Arrow, is_ingress: bool) -> Box:
        peer, center = (arrow.client, arrow.server) if is_ingress else (arrow.server, arrow.client)
        key = f"{'Client' if is_ingress else 'Server'}/{peer.id}"
        if _is_own(peer):
            rows = [] if peer.group == center.group else [Row(f"in {peer.group}")]
            box = Box(key, peer.name, rows=rows, shape="pod", focus=peer.id)
            if self._is_intruder(peer):
                box = replace(box, rows=[*rows, Row("intruder")], shape="intruder pod")
        elif _has_addon(arrow):
            box = Box(f"/{key}", peer.group, shape="pod")
        else:
            box = Box(f"/{key}", peer.name, shape="outside")
        if _ends(arrow) == self._tried:
            result = ("got through" if is_ingress else "was reached") if arrow.allowed else "timed out"
            rows = [Row(result, style="status")]
            if arrow.allowed and self._has_timed_out and peer.is_outside:
                rows = [Row("timed out, but"), Row("partly open", style="status")]
            is_good = arrow.allowed != ("unwanted" in self.fields)
            box = replace(box, rows=[*box.rows, *rows], state="ready" if is_good else "failing")
        return replace(box, relation=_sentence(arrow))


def _workload_box(center: Peer, rows: Sequence[Row], details: Sequence[str]) -> Box:
    rows = rows if center.group == "default" else [*rows, Row(f"in {center.group}")]
    title = f"{center.name}, with {pluralize(center.replicas, 'Pod')}"
    note = Note(title, details, f"kubectl describe networkpolicies -n {center.group}")
    return Box(f"Workload/{center.id}", center.name, rows=rows, shape="workload", note=note, at=CENTER, uid="center")


def _results(graph: ConnectionGraph) -> dict[tuple[str, str], bool]:
    names = Counter(peer.name for peer in graph.servers)
    shown = {peer.id: peer.name if names[peer.name] == 1 else peer.id for peer in graph.servers}
    return {(shown[arrow.client.id], shown[arrow.server.id]): arrow.allowed for arrow in graph.arrows}


def _time_of_change(cluster: BaseCluster, graph: ConnectionGraph, revision: int, namespace: str) -> int:
    """Return the time after a revision since which the connections are as in *graph*, the present one."""
    last_revisions = {}
    for write in writes_since(cluster, revision):
        if write.kind in _NETWORK_KINDS:
            last_revisions[write.time] = write.revision

    def is_as_now(time: int) -> bool:
        earlier = connection_graph(cluster, _network_at(cluster, last_revisions[time]), namespace)
        return _results(earlier) == _results(graph)

    times = list(last_revisions) or [cluster.now]
    return times[bisect_left(times[:-1], True, key=is_as_now)]


def _network_at(cluster: BaseCluster, revision: int) -> ClusterNetwork | None:
    """Return the network as it was at a revision, or None if it has not changed since."""
    network = cluster.view.network
    pods = {key_of(pod): pod for pod in network.pods}
    namespaces = {key_of(namespace): namespace for namespace in network.namespaces}
    policies = {key_of(policy): policy for policy in network.policies}
    by_kind = dict(zip(_NETWORK_KINDS, (pods, namespaces, policies, policies), strict=True))
    later = [write for write in writes_since(cluster, revision) if write.kind in by_kind]
    if not later:
        return None
    for write in reversed(later):
        write.undo(by_kind[write.kind])
    return replace(
        network,
        pods=[*pods.values()],
        namespaces=[*namespaces.values()],
        policies=[*policies.values()],
        earlier=network.read,
    )


def _is_own(peer: Peer) -> bool:
    return bool(peer.replicas) and not peer.is_addon


def _has_addon(arrow: Arrow) -> bool:
    return any(peer.replicas and not _is_own(peer) for peer in (arrow.client, arrow.server))


def _sentence(arrow: Arrow) -> str:
    result = "allowed" if arrow.allowed else "blocked"
    if arrow.unknown:
        result = UNKNOWN
    return f"{arrow.client.name} → {arrow.server.name} is {result}"


def _with_other_decisions(before: ConnectionGraph, after: ConnectionGraph) -> list[Peer]:
    """Return the peers whose own side now decides a connection differently."""
    earlier = {_ends(arrow): arrow for arrow in before.arrows}
    peers = []
    for arrow in after.arrows:
        old_sides = earlier.get(_ends(arrow), arrow).sides
        for peer, old, new in zip((arrow.client, arrow.server), old_sides, arrow.sides, strict=True):
            if old.allowed != new.allowed:
                peers.append(peer)
    return peers


def _door(match: RuleMatch) -> str:
    return f"{match.policy.name} {match.rule.path}"


def _lane(here: DirectionVerdict, there: DirectionVerdict) -> Lane:
    lane = Lane(is_stopped_here=not here.allowed, is_stopped_there=here.allowed and not there.allowed)
    if here.allowed and here.matching_rules:
        match = here.matching_rules[-1]
        return replace(lane, door=_door(match), ports=_ports(match))
    return lane


def _unused_lane(match: RuleMatch) -> Lane:
    """Return the lane of a rule through which no drawn connection goes. Its box says whom the rule names."""
    rule = get_path(match.policy.source, match.rule.path)
    names = []
    for peer in rule.get("from") or rule.get("to") or ():
        selectors = [str(selector_from(peer.get(key) or {})) for key in ("podSelector", "namespaceSelector")]
        selectors = [text.replace("kubernetes.io/metadata.name=", "in ") for text in selectors]
        names.append(get_path(peer, "ipBlock.cidr") or ", ".join(filter(None, selectors)) or "all Pods")
    text = f"The policy {match.policy.name} allows connections {_rule_text(match)}."
    command = f"kubectl describe networkpolicy {match.policy.name} -n {match.policy.namespace}"
    note = Note("A rule that no drawn connection uses", [text], command)
    box = Box(f"Rule//{_door(match)}", ", ".join(names) or "anyone", shape="missing", note=note, relation=text)
    return Lane(_door(match), _ports(match, has_protocols=True), is_unused=True, peers=[box])


def _ports(match: RuleMatch, *, has_protocols: bool = False) -> str:
    names = []
    for port in match.rule.ports:
        name = port.name or (str(port.first) if port.first == port.last else f"{port.first}–{port.last}")
        names.append(f"{name}/{port.protocol}" if has_protocols else name)
    return ", ".join(dict.fromkeys(names)) or _ANY_PORT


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
    # The internet comes last, and stands for every outside address.
    arrows = [one for one in reversed(graph.arrows) if _are_alike(one.client.endpoint, source)]
    arrows = [arrow for arrow in arrows if is_target(arrow.server.endpoint)]
    if arrows and arrows[0].server.is_outside and not is_allowed:
        return arrows[0]  # It is drawn as allowed if another port or address is open.
    return next((arrow for arrow in arrows if arrow.allowed == is_allowed), None)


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


def _ends(arrow: Arrow) -> tuple[str, str]:
    return arrow.client.id, arrow.server.id
