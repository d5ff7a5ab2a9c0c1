"""The scene of the project's photo shop. It has so many objects that only the path of a request is drawn."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.component_helpers.project_images import running_pods
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.shop.photo_shop.orders import PRINTED, WAITING
from k8scourse.views.live.cards import large_request, waiting_room
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.scene import Badge, Caption, Card, Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

NAMESPACE = "shop"
INTRUDER = "Pod/default/intruder"
CLOSED_SHOP = "/shop/shop"
_QUEUE_PLACES = 60
_MAX_NOTE_LENGTH = 14
"""A longer note would cover the neighboring Pod."""
_CLIENTS = ("Pod/default/visitor", "Pod/studio/photographer")


class Orders(NamedTuple):
    """The lengths of the shop's lists."""

    waiting: int
    printed: int


def count_orders(cluster: BaseCluster) -> Orders:
    """Return the orders in the shop's running Redis servers."""
    return orders_at(cluster, cluster.view.informers.list("pods"), cluster.now)


def orders_at(cluster: BaseCluster, pods: Iterable[Object], time: int) -> Orders:
    """Return the orders that the Redis servers among some Pods had at a time, in nanoseconds."""
    applications = cluster.view.component(Kubelet).tools.processes.applications
    waiting = 0
    printed = 0
    for pod in running_pods(pods, "redis"):
        waiting += applications.list_length_at(pod, WAITING, time)
        printed += applications.list_length_at(pod, PRINTED, time)
    return Orders(waiting, printed)


class ShopSceneBuilder(SceneBuilder):
    """Builds scenes with the Services, the order queue and the Pods of the shop."""

    _orders = Orders(0, 0)
    _is_shop = True
    _powered_off: frozenset[str] = frozenset()

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        self._is_shop = cluster.view.config.program is None
        return iter(())

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        self._orders = orders_at(cluster, [obj for obj in objects.values() if obj["kind"] == "Pod"], time)
        heartbeats = cluster.view.component(Kubelet).heartbeats
        self._powered_off = frozenset(
            node for node in heartbeats.powered_off if (heartbeats.stopped_at(node) or 0) <= time
        )
        return super().scene_at(cluster, objects, time)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        scene = super().scene({key: obj for key, obj in objects.items() if key not in _CLIENTS}, queues)
        nodes = [node for node in scene.nodes if node.members or node.label != "control-plane"]
        nodes.sort(key=lambda node: not node.label.startswith("n"))
        nodes += [waiting_room(scene.unscheduled)] if scene.unscheduled else []
        services = sorted(scene.services, key=lambda service: service.label != "web")
        return Scene(
            services=[self._small_service(service) for service in services],
            nodes=[self._small_node(node) for node in nodes],
            style="shop",
        )

    def _placement(self, pod: Object) -> list[str]:
        cores = large_request(pod)
        return [f"{cores:g} CPU"] if cores and "capacity" in self.fields else []

    def _small_service(self, service: Card) -> Card:
        if not self._is_shop or service.label != "redis" or service.state == "failing":
            return replace(service, notes=())
        return self._with_orders(service)

    def _with_orders(self, card: Card) -> Card:
        waiting, printed = self._orders
        badges = [Badge("", 3, place < waiting) for place in range(_QUEUE_PLACES)]
        return replace(card, status=f"{waiting} waiting", readings=[f"{printed} printed"], notes=(), badges=badges)

    def _small_node(self, node: Card) -> Card:
        pods = [_small_pod(pod) if pod else None for pod in node.members or ()]
        if node.state == "failing":
            node = replace(
                node, status="NotReady", aside="", notes=(), members=pods
            )  # Its taints would only repeat that.
        elif "capacity" in self.fields:
            node = replace(node, members=pods)
        elif "plain" in self.fields and node.notes:
            # The notes are taints, which a later chapter explains.
            node = replace(node, status="", aside="reserved", notes=(), members=pods)
        else:
            node = replace(node, status="", aside="", members=pods)
        if node.label in self._powered_off:
            return replace(node, state="failing", status=node.status or "No power")
        return node


class OutsideSceneBuilder(ShopSceneBuilder):
    """Shows the shop as a closed box beside its orders. In an incident, even a Pod's state says where to look."""

    has_preview = False
    invitation = "What is inside the shop, only the terminal can tell you."

    def tells_about(self, kind: str, author: str) -> bool:
        return False  # What `kubectl apply` has changed would answer the questions about the cause.

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        orders = self._with_orders(Card("/shop/orders", "orders", "Queue", "Print orders", "plain", ""))
        shop = Card(CLOSED_SHOP, "shop", "Shop", "The shop", "plain", "", links=[(orders.key, "route")])
        return Scene(levels=[[shop], [orders]], style="outside")


def _small_pod(pod: Card) -> Card:
    """Name a Pod after its Deployment, and shorten its status."""
    if pod.key == INTRUDER:
        return replace(pod, state="failing", status="default", badges=[Badge("!", 4, True)])
    status = "Starting" if pod.state == "starting" else pod.status
    notes = [note for note in pod.notes if len(note) <= _MAX_NOTE_LENGTH]
    return replace(pod, label=pod.label.partition("…")[0].rstrip("-"), status=status, notes=notes)
