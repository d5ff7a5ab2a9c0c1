"""Builds the scene of a cluster's objects. The builders of the chapters' pictures derive from this one."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, replace
from itertools import count
from types import MappingProxyType
from typing import TYPE_CHECKING, ClassVar, Literal, Self

from k8scourse.analysis.pod_names import workload_name
from k8scourse.analysis.reasons.words import statement
from k8scourse.analysis.system_objects import SYSTEM_NAMES, is_out_of_view, is_system
from k8scourse.kube.component_helpers.pod_requests import parse_resources, pod_requests
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.queues import reads_queue
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.control_plane_state import ControlPlaneState
from k8scourse.kube.images.application import Launch
from k8scourse.kube.images.listening import ContainerServers
from k8scourse.kube.kinds.core.node import node_status
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.usage import UsageSample, limit_of
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL
from k8scourse.simulation.state_log import Moment
from k8scourse.views.live import settings
from k8scourse.views.live.cards import (
    batch_card,
    budget_card,
    card_of,
    data_card,
    large_request,
    pod_state,
    pod_status_text,
    queue_card,
    refusal_card,
    route_card,
    scaler_card,
    tolerated,
)
from k8scourse.views.live.damage import Refusal, broken_routes, failed_request, refusal_since
from k8scourse.views.live.object_keys import (
    BUDGET,
    DATA,
    DATA_REFERENCES,
    OWNERS,
    ROUTES,
    SCALERS,
    Objects,
    controller_key,
    endpoints_of,
    key_beside,
    key_of,
    label_of,
    service_name,
    top_owner,
)
from k8scourse.views.live.scene import ASSUMED, MAX_CARDS, Badge, Caption, Card, Scene, State

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.cluster.export.copy import Copy

MAX_PODS = 30
"""With more Pods, those with the same node, owner and state share a card."""
_KINDS = ("Node", "Namespace", "Pod", "Service", "EndpointSlice", BUDGET, *ROUTES, *OWNERS, *SCALERS, *DATA)
_BUSY_MILLICORES = 50
_Strain = Literal["throttled", "above_request"]
_STRAIN_CAPTIONS = {
    "throttled": "The **node** slows **{}** down.",
    "above_request": "**{}** uses more CPU than is reserved for it.",
}


def _queues_at(cluster: BaseCluster, objects: Objects, time: int) -> dict[str, float]:
    """Return what each KEDA object had last read from its first trigger. Reading a queue itself would advance it."""
    queues = {}
    for key, obj in objects.items():
        if obj["kind"] not in ("ScaledObject", "ScaledJob"):
            continue
        for decision in cluster.view.journal.about(
            (obj["kind"], obj["metadata"]["namespace"], obj["metadata"]["name"])
        ):
            if decision.time > time:
                break
            poll = decision.reason.facts.get("poll")
            if demand := getattr(poll, "demand", None):
                queues[key] = demand.queue
            elif (readings := getattr(poll, "metrics", ())) and readings[0].value is not None:
                queues[key] = readings[0].value
    return queues


@dataclass
class SceneBuilder:
    """Builds consecutive scenes, in which Pods keep their places and colors.

    Attributes:
        fields: What the lesson is about, such as `labels` or `ports`. The picture leaves out what nobody has named.
        moment: That of the scene that is being built, or None for the present.
        namespace: The only one to draw, in the copy of a real cluster. Otherwise it is "".
    """

    kinds: ClassVar[Sequence[str]] = _KINDS
    has_preview: ClassVar[bool] = True
    invitation: ClassVar[str] = "Each change plays here. Select an object to learn more about it."
    legend: ClassVar[str] = ""
    fields: Collection[str] = ()
    moment: Moment | None = None
    namespace: str = ""
    _ports: Mapping[str, frozenset[int]] = field(default_factory=dict)
    _has_assumed_probe: Mapping[str, bool] = field(default_factory=dict)
    _places: dict[str, int] = field(default_factory=dict)
    _room: dict[str, int] = field(default_factory=dict)
    _colors: dict[str, int] = field(default_factory=dict)
    _taints: Sequence[Object] = ()
    _busy: Mapping[str, int] = field(default_factory=dict)
    _strained: Mapping[str, _Strain] = field(default_factory=dict)
    _time: int = 0
    """The time of the scene that is being built, in nanoseconds."""
    _servers: ContainerServers | None = None
    _copy: Copy | None = None
    _request: object = None
    _refusal: Refusal | None = None
    _next_refusal: int = 0
    _next_state: int = 0
    _routes_checked_at: int = 0
    _broken_routes: Mapping[str, str] = field(default_factory=dict)

    @property
    def resting_caption(self) -> str:
        """The caption while nothing plays. A plain picture has no legend, whose terms come in a later lesson."""
        return self.invitation if "plain" in self.fields else f"{self.legend} {self.invitation}".strip()

    def needs(self, kind: str) -> bool:
        """Return whether the scenes depend on objects of a kind."""
        return kind in self.kinds

    def return_to_subject(self) -> bool:
        """Turn back to what the fields name, if a test by the user has turned away from it. Returns whether it had."""
        return False

    def caveats(self, cluster: BaseCluster) -> list[str]:
        """Return why the real cluster may differ from this picture of its copy."""
        return []

    def tells_about(self, kind: str, author: str) -> bool:
        """Return whether a write by the component *author*, or by a client, gets a caption."""
        return True

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        """Take in what the objects do not show, such as decisions of the network. `scene` follows each piece."""
        self.observe_first(cluster)
        kubelet = cluster.view.find_component(Kubelet)
        if kubelet is not None:
            yield from self._observe_damage(cluster, kubelet)
        pods = [pod for pod in cluster.view.informers.list("pods") if not is_system(pod)]
        if kubelet is None or len(pods) > MAX_PODS:
            self._busy, self._strained = {}, {}
            return
        sample = UsageSample(kubelet.tools)
        used = {key_of(pod): sum(usage.cpu for usage in sample(pod).values()) for pod in pods}
        self._busy = {key: cpu for key, cpu in used.items() if cpu >= _BUSY_MILLICORES}
        before, self._strained = self._strained, {}
        for pod in pods:
            if key_of(pod) in self._busy and (strain := _strain(pod, used[key_of(pod)])):
                self._strained[key_of(pod)] = strain
        newly = [pod for pod in pods if self._strained.get(key_of(pod)) not in (None, before.get(key_of(pod)))]
        for pod in newly[:1]:
            strain = self._strained[key_of(pod)]
            caption = _STRAIN_CAPTIONS[strain].format(label_of(pod))
            yield Caption(caption, [key_of(pod)], cause=statement(strain, limit=_cpu_limit(pod)), is_finding=True)

    def _observe_damage(self, cluster: BaseCluster, kubelet: Kubelet) -> Iterator[Caption]:
        request = kubelet.tools.processes.last_request
        if request is not self._request:
            self._request = request
            yield from [Caption(failed_request(request))] if request and request.has_failed else []
        # Visitors show by themselves whether a route works.
        if cluster.view.visitors or self._routes_checked_at == cluster.revision:
            return
        self._routes_checked_at = cluster.revision
        before = self._broken_routes
        self._broken_routes = broken_routes(cluster)
        for key, problem in self._broken_routes.items():
            if key not in before:
                kind, _, name = key.split("/")
                yield Caption(f"The {kind} **{name}** does not work.", [key], cause=problem, is_finding=True)

    def observe_first(self, cluster: BaseCluster) -> None:
        """Take in what the frames of the new writes need."""
        self._refusal = refusal_since(cluster, self._next_refusal) or self._refusal
        self._next_refusal = cluster.view.journal.end

    def recorded_captions(self, cluster: BaseCluster) -> Iterator[tuple[Moment, Caption]]:
        """Yield the changes outside the store since the last call. They are told in order among the writes."""
        states = cluster.view.control_plane_states
        if self.tells_about("", "etcd"):
            for moment, before, after in states.changes(self._next_state):
                for caption in self.control_plane_captions(before, after):
                    yield moment, caption
        self._next_state = states.end

    def control_plane_captions(self, before: ControlPlaneState, after: ControlPlaneState) -> Iterator[Caption]:
        """Yield the captions for a change to what runs in the control plane."""
        if after.api_problem and not before.api_problem:
            yield Caption("The **API server** no longer answers.", cause=statement("api_down"))
        elif before.api_problem and not after.api_problem:
            yield Caption("The **API server** answers again.")

    def moments(self, cluster: BaseCluster, start: int) -> Iterator[tuple[int, Caption]]:
        """Yield the times after *start*, in nanoseconds, that deserve a step although no object changed."""
        return iter(())

    def focus_on(self, name: str) -> None:
        """Put something else in the middle, given the `focus` of the box that the learner has selected."""

    def fork(self) -> Self:
        """Return a fork, whose Pods take no places or colors from this scene builder."""
        clone = copy(self)
        clone._room = dict(self._room)
        clone._colors = dict(self._colors)
        return clone

    def objects_of(self, cluster: BaseCluster) -> dict[str, Object]:
        """Return the present objects that a scene needs. This works while the API server is down."""
        self._servers = ContainerServers(cluster.view.config.images)
        self._copy = cluster.view.config.copy
        objects = {}
        for resource in cluster.view.registry:
            if self.needs(resource.kind):
                objects |= {key_of(obj): obj for obj in cluster.view.informers.list(resource.group_resource)}
        return objects

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        """Return the scene for the *objects* that a cluster had at a time, in nanoseconds."""
        if "ports" in self.fields:
            self._ports = {**self._ports, **_listening_ports(cluster, objects)}
        self._note_assumed_probes(cluster, objects)
        self._time = time
        return self.scene(objects, _queues_at(cluster, objects, time))

    def _note_assumed_probes(self, cluster: BaseCluster, objects: Objects) -> None:
        """Ask the kubelet about each ready Pod. It is asked only once, because it has to run the probes' commands."""
        kubelet = cluster.view.find_component(Kubelet)
        if kubelet is None:
            return
        answers = dict(self._has_assumed_probe)
        for obj in objects.values():
            is_new_pod = obj["kind"] == "Pod" and obj["metadata"]["uid"] not in answers
            if is_new_pod and not self.namespace and not is_system(obj) and pod_state(obj) == "ready":
                answers[obj["metadata"]["uid"]] = kubelet.queries.has_assumed_probe(obj)
        self._has_assumed_probe = answers

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        """Return the scene for *objects*, given the latest value that each KEDA object has read."""
        by_kind, system_pods = _sorted_by_kind(objects, self.namespace)
        pods_by_node: dict[str, list[Object]] = {}
        pods_by_owner: dict[str, list[Object]] = {}
        for pod in by_kind["Pod"]:
            node = pod["spec"].get("nodeName")
            pods_by_node.setdefault(node if f"Node//{node}" in objects else "", []).append(pod)
            pods_by_owner.setdefault(top_owner(pod, objects), []).append(pod)
            self._color(pod)

        self._taints = [taint for node in by_kind["Node"] for taint in self._taints_of(node, False)]
        is_grouped = len(by_kind["Pod"]) > MAX_PODS
        scene = Scene(unscheduled=self._pod_cards(pods_by_node.get("", []), is_grouped))
        scene.nodes.extend(self._node_cards(by_kind["Node"], pods_by_node, system_pods, is_grouped))
        scene.routes.extend(map(self._route_card, _in_order(by_kind, ROUTES)))
        for service in _in_order(by_kind, ["Service"]):
            scene.services.append(self._service(service, by_kind["EndpointSlice"], objects))
        # The card of an owner stands for what it controls.
        owners = [obj for obj in _in_order(by_kind, [*OWNERS, *SCALERS]) if controller_key(obj) not in objects]
        self._add_owners(scene, owners, pods_by_owner, queues)
        scene.data.extend(map(data_card, _in_order(by_kind, DATA)))
        scene.owners.extend(map(budget_card, by_kind[BUDGET]))
        if self._refusal and self._refusal.time <= self._time:
            scene.owners.append(refusal_card(self._refusal))
        if any(card and card.is_assumed for node in scene.nodes for card in node.members or ()):
            scene = replace(scene, legend={ASSUMED: "Assumed to run: its program or probe is not simulated"})
        if "namespaces" in self.fields:
            scene = _by_namespace(scene, by_kind["Namespace"])
        return replace(scene, labels_pods=True) if "plain" in self.fields else scene

    def _node_cards(
        self,
        nodes: list[Object],
        pods_by_node: dict[str, list[Object]],
        system_pods: list[Object],
        is_grouped: bool,
    ) -> list[Card]:
        """Return the nodes with their Pods, and remember each Pod's place for the next scene."""
        cards = []
        places: dict[str, int] = {}
        system_by_node = defaultdict(list)
        for pod in system_pods:
            system_by_node[pod["spec"].get("nodeName")].append(pod)
        for node in nodes:
            pods = pods_by_node.get(node["metadata"]["name"], [])
            system = system_by_node[node["metadata"]["name"]]
            seated = self._seat(self._pod_cards(pods, is_grouped), places)
            self._room[key_of(node)] = max(len(seated), self._room.get(key_of(node), 0))
            cards.append(replace(self._node(node, pods, system, pods_by_node.get("", [])), members=seated))
        self._places = places
        return cards

    def _route_card(self, route: Object) -> Card:
        card = _with_settings(route_card(route), self._settings(route))
        return replace(card, finding="failing") if card.key in self._broken_routes else card

    def _add_owners(
        self, scene: Scene, owners: list[Object], pods_by_owner: dict[str, list[Object]], queues: Mapping[str, float]
    ) -> None:
        """Add the workloads and the autoscalers, and the queues that those read."""
        for obj in owners:
            key = key_of(obj)
            pods = pods_by_owner.get(key, [])
            if obj["kind"] in OWNERS:
                scene.owners.append(self._owner(obj, pods))
                continue
            scene.owners.append(scaler_card(obj, queues.get(key), pods))
            if key in queues and reads_queue(obj):
                scene.routes.append(queue_card(obj, queues[key], pods_by_owner))

    def _settings(self, obj: Object) -> settings.Facts:
        return settings.named_settings(obj, self.fields)

    def with_room(self, scene: Scene) -> Scene:
        """Give each node as many places as it has needed since `begin_story`, so that nodes do not move."""
        nodes = []
        for node in scene.nodes:
            pods = node.members or ()
            empty = [None] * (self._room.get(node.key, 0) - len(pods))
            nodes.append(replace(node, members=[*pods, *empty]))
        return replace(scene, nodes=nodes)

    def forget_refusal(self) -> None:
        """Stop drawing the request that was last refused. It was about another text than that of a preview."""
        self._refusal = None

    def begin_story(self) -> None:
        """Forget what belonged to the previous command, so that the nodes can shrink."""
        self._room = {}
        self._refusal = None
        self._busy = {}  # Usage has no history, so the steps of a command cannot show it.

    def _color(self, pod: Object) -> int:
        labels = pod["metadata"].get("labels") or {}
        template = labels.get("pod-template-hash") or labels.get("controller-revision-hash")
        return self._colors.setdefault(template or pod["spec"]["containers"][0]["image"], len(self._colors))

    def _seat(self, cards: list[Card], places: dict[str, int]) -> list[Card | None]:
        """Give each Pod the place that it had, or else the first free one, and record it in *places*."""
        seated = {self._places[card.uid]: card for card in cards if card.uid in self._places}
        for card in cards:
            if card.uid not in self._places:
                seated[next(place for place in count() if place not in seated)] = card
        places.update({card.uid: place for place, card in seated.items()})
        return [seated.get(place) for place in range(max(seated, default=-1) + 1)]

    def _pod_cards(self, pods: list[Object], is_grouped: bool) -> list[Card]:
        if not is_grouped:
            return [self._pod(pod) for pod in pods]
        groups: dict[tuple[str, State, bool], list[Object]] = {}
        for pod in pods:
            likeness = controller_key(pod) or key_of(pod), pod_state(pod), self._is_assumed(pod)
            groups.setdefault(likeness, []).append(pod)
        cards = []
        for first, *others in groups.values():
            card = self._pod(first)
            cards.append(replace(card, label=f"{len(others) + 1} × {workload_name(first)}") if others else card)
        return cards

    def _pod(self, pod: Object) -> Card:
        statuses = []
        for key in ("initContainerStatuses", "containerStatuses"):
            statuses += get_path(pod, ("status", key)) or ()
        ready = [container["name"] for container in statuses if container.get("ready")]
        sidecars = [container for container in pod["spec"].get("initContainers", ()) if container.get("restartPolicy")]
        badges = []
        for container in (*pod["spec"]["containers"], *sidecars):
            badges.append(Badge(_short_version(container["image"]), self._color(pod), container["name"] in ready))
        if len(badges) == 1 and not badges[0].text:
            badges = []
        restarts = sum(container.get("restartCount", 0) for container in statuses)
        links = []
        for path, name in all_fields(pod["spec"]):
            if (kind := DATA_REFERENCES.get(path[-2:])) and name not in SYSTEM_NAMES:
                links.append((key_beside(pod, kind, name), "uses"))
        is_assumed = self._is_assumed(pod)
        readings = []
        notes = []
        if is_assumed or restarts:
            readings = [ASSUMED if is_assumed else pluralize(restarts, "restart")]
        elif key_of(pod) in self._busy:
            notes = [f"uses {self._busy[key_of(pod)]}m CPU"]
        else:
            notes = self._placement(pod)
        ports = sorted(self._ports.get(pod["metadata"]["uid"], ()))
        tags = self._settings(pod) | settings.listening(pod, ports)
        status = pod_status_text(pod, is_plain="plain" in self.fields)
        card = _with_settings(card_of(pod, pod_state(pod), status), tags)
        is_strained = key_of(pod) in self._strained
        return replace(
            card,
            status=status,
            readings=readings,
            notes=notes,
            badges=badges,
            links=links,
            is_strained=is_strained,
            is_assumed=is_assumed,
        )

    def _placement(self, pod: Object) -> list[str]:
        """Return a note about what lets a Pod onto a node, or keeps it off."""
        cores = large_request(pod)
        return tolerated(pod, self._taints) or ([f"requests {cores:g} CPU"] if cores else [])

    def _is_assumed(self, pod: Object) -> bool:
        """Return whether a Pod runs or has completed only by assumption. A failure is always simulated."""
        if self._servers is None or pod_state(pod) not in ("ready", "done"):
            return False
        if self._copy:
            return not self._is_observed(pod)
        if self._has_assumed_probe.get(pod["metadata"]["uid"]):
            return True
        return any(map(self._servers.is_assumed, all_containers(pod)))

    def _is_observed(self, pod: Object) -> bool:
        """Return whether a Pod has a node, and is one of those in the export of a real cluster."""
        return bool(self._copy and self._copy.has(pod) and pod["spec"].get("nodeName"))

    def _node(self, node: Object, pods: list[Object], system: list[Object], waiting: list[Object]) -> Card:
        status = node_status(node)
        facts = []
        # A Pod without a node raises the question of what the nodes have left, and of what keeps it away.
        is_in_question = bool(waiting) or "capacity" in self.fields
        if is_in_question and any(map(pod_requests, (*pods, *waiting))):
            facts.append(_free_capacity(node, [*pods, *system]))
        if system and "system" in self.fields:
            facts.append(pluralize(len(system), "system Pod"))
        taints = {
            taint_text(taint).removeprefix("node.kubernetes.io/"): ("spec.taints.key",)
            for taint in self._taints_of(node, bool(waiting))
        }
        card = card_of(
            node, "plain" if status.startswith("Ready") else "failing", status.removeprefix("Ready").lstrip(",")
        )
        return _with_settings(replace(card, aside=" · ".join(facts)), self._settings(node), taints)

    def _taints_of(self, node: Object, has_waiting_pods: bool) -> list[Object]:
        """Return a node's taints. That of the control plane matters only to a waiting Pod, or in their lesson."""
        is_wanted = has_waiting_pods or "taints" in self.fields
        return [
            taint for taint in get_path(node, "spec.taints") or () if is_wanted or taint["key"] != CONTROL_PLANE_LABEL
        ]

    def _service(self, service: Object, slices: list[Object], objects: Objects) -> Card:
        spec = service["spec"]
        if spec.get("externalName"):
            return card_of(service, "plain", spec["externalName"])
        endpoints: dict[str, bool] = {}
        for endpoint_slice in slices:
            if key_beside(endpoint_slice, "Service", service_name(endpoint_slice)) == key_of(service):
                endpoints |= endpoints_of(endpoint_slice)
        if spec.get("selector"):
            # A deleted Pod leaves the EndpointSlice within the same moment, but several steps later.
            for key in endpoints:
                endpoints[key] &= key in objects and pod_state(objects[key]) != "terminating"
        ready = sum(endpoints.values())
        noun = "ready Pod" if "plain" in self.fields else "endpoint"
        card = (
            card_of(service, "plain", pluralize(ready, noun)) if ready else card_of(service, "failing", f"No {noun}s")
        )
        is_in_question = "labels" in self.fields or not endpoints
        selector = settings.labels(service, "spec.selector") if is_in_question else {}
        ports = {}
        for port in spec.get("ports", ()) if "ports" in self.fields else ():
            ports[f"{port['port']} → {port.get('targetPort')}"] = ("spec.ports.targetPort",)
        links = [(key, "route" if is_ready else "idle") for key, is_ready in endpoints.items()]
        return _with_settings(replace(card, links=links), selector, ports | self._settings(service))

    def _owner(self, owner: Object, pods: list[Object]) -> Card:
        links = [(key_of(pod), "owns") for pod in pods]
        spec = owner["spec"]
        if owner["kind"] in ("CronJob", "Job"):
            return replace(batch_card(owner), links=links)
        # Counting the Pods keeps the card in step with them. The owner's own status follows a moment later.
        active = [pod for pod in pods if pod_state(pod) != "terminating" and not is_terminal(pod)]
        desired = spec.get("replicas", get_path(owner, "status.desiredNumberScheduled") or 0)
        ready = sum(map(is_pod_ready, active))
        badges = [Badge("", self._color(pod), is_pod_ready(pod)) for pod in sorted(active, key=self._color)]
        badges += [Badge("", -1, False)] * min(desired - len(badges), MAX_CARDS)
        card = card_of(owner, "unready" if ready < desired else "plain", f"{ready} ready, {desired} desired")
        card = replace(card, badges=badges if len(badges) <= MAX_CARDS else (), links=links)
        return _with_settings(card, self._settings(owner))


def _with_settings(
    card: Card, tags: Mapping[str, Sequence[str]], notes: Mapping[str, Sequence[str]] = MappingProxyType({})
) -> Card:
    return replace(card, tags=list(tags), notes=list(notes), sources={**tags, **notes}) if tags or notes else card


def _short_version(image: str) -> str:
    """Return the version in an image's tag, or "" if it is too long for a badge."""
    version = image.rpartition("/")[2].partition(":")[2].partition("-")[0]
    return version if len(version) <= 4 else ""


def _listening_ports(cluster: BaseCluster, objects: Objects) -> dict[str, frozenset[int]]:
    """Return the ports on which the simulated application in each Pod listens, by the Pod's UID."""
    processes = cluster.view.component(Kubelet).tools.processes
    ports = {}
    for pod in objects.values():
        target = processes.running(pod, pod["spec"]["containers"][0]) if pod["kind"] == "Pod" else None
        if target and isinstance(launch := target[3].launch, Launch):
            ports[pod["metadata"]["uid"]] = frozenset([launch.port])
    return ports


def _sorted_by_kind(objects: Objects, namespace: str) -> tuple[dict[str, list[Object]], list[Object]]:
    """Return the learner's objects by kind, and the Pods that are not drawn."""
    by_kind: dict[str, list[Object]] = {kind: [] for kind in _KINDS}
    system_pods = []
    for obj in objects.values():
        if obj["kind"] in by_kind and not is_out_of_view(obj, namespace):
            by_kind[obj["kind"]].append(obj)
        elif obj["kind"] == "Pod":
            system_pods.append(obj)
    return by_kind, system_pods


def _in_order(by_kind: Mapping[str, list[Object]], kinds: Sequence[str]) -> Iterator[Object]:
    """Yield the objects of one kind after another, each sorted by key."""
    for kind in kinds:
        yield from sorted(by_kind[kind], key=key_of)


def _by_namespace(scene: Scene, namespaces: Sequence[Object]) -> Scene:
    """Put the objects inside their namespaces, in place of the Pods on their nodes."""
    pods = [*(pod for node in scene.nodes for pod in node.members or () if pod), *scene.unscheduled]
    groups = []
    for namespace in namespaces:
        name = namespace["metadata"]["name"]
        members = [card for card in (*scene.services, *scene.owners, *pods) if card.key.split("/")[1] == name]
        if not is_system(namespace):
            groups.append(replace(card_of(namespace, "plain", ""), members=members))
    return Scene(routes=scene.routes, nodes=groups, style="namespaces")


def _strain(pod: Object, millicores: int) -> _Strain | None:
    """Return whether a Pod has reached its CPU limit or exceeds its request, or None if it has room."""
    if millicores == _cpu_limit(pod):
        return "throttled"
    request = pod_requests(pod).get("cpu")
    return "above_request" if request is None or millicores > request.milli_value() else None


def _cpu_limit(pod: Object) -> int:
    return sum(limit_of(pod, container, "cpu").milli_value() for container in pod["spec"]["containers"])


def _free_capacity(node: Object, pods: list[Object]) -> str:
    allocatable = parse_resources(get_path(node, "status.allocatable") or {})
    free = defaultdict(float, {name: amount.as_float() for name, amount in allocatable.items()})
    for pod in pods:
        if not is_terminal(pod):
            for name, amount in pod_requests(pod).items():
                free[name] -= amount.as_float()
    return f"{round(free['cpu'], 2):g} CPU, {round(free['memory'] / 2**30, 1):g} Gi free"
