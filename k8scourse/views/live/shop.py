"""The scene of the project's photo shop. It has so many objects that only the path of a request is drawn."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.component_helpers.project_images import running_pods
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.shop.photo_shop.orders import PRINTED, WAITING
from k8scourse.views.live.scene import Card, Objects, Scene, Stage

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

NAMESPACE = "shop"
_CLIENTS = ("Pod/default/visitor", "Pod/studio/photographer")


class Orders(NamedTuple):
    """The lengths of the shop's lists."""

    waiting: int
    printed: int


def count_orders(cluster: BaseCluster) -> Orders:
    """Return the orders in the shop's running Redis servers."""
    applications = cluster.view.component(Kubelet).tools.processes.applications
    waiting = 0
    printed = 0
    for pod in running_pods(cluster.view.informers.list("pods", NAMESPACE), "redis"):
        if lists := applications.lists_of(pod):
            waiting += lists.length(WAITING)
            printed += lists.length(PRINTED)
    return Orders(waiting, printed)


class ShopStage(Stage):
    """Builds scenes with the Services and Pods of the shop."""

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        scene = super().scene({key: obj for key, obj in objects.items() if key not in _CLIENTS}, queues)
        nodes = []
        for node in scene.nodes:
            if node.label == "control-plane" and not node.pods:
                continue
            status = "NotReady" if node.state == "failing" else ""
            pods = [_short(pod) if pod else None for pod in node.pods]
            nodes.append(replace(node, status=status, notes=(), pods=pods))
        services = [replace(service, notes=()) for service in reversed(scene.services)]
        return Scene(services=services, nodes=nodes, unscheduled=[_short(pod) for pod in scene.unscheduled])


def _short(pod: Card) -> Card:
    """Name a Pod after its Deployment."""
    return replace(pod, label=pod.label.partition("-…")[0])


def with_live_state(scene: Scene, cluster: BaseCluster) -> Scene:
    """Add what no object says: the orders in Redis, and that a node has lost its power."""
    orders = count_orders(cluster)
    services = []
    for service in scene.services:
        has_orders = service.label == "redis" and service.state != "failing"
        notes = [f"{orders.waiting} waiting", f"{orders.printed} printed"] if has_orders else []
        services.append(replace(service, notes=notes))
    nodes = []
    for node in scene.nodes:
        is_off = node.label in cluster.view.component(Kubelet).heartbeats.powered_off
        nodes.append(replace(node, state="failing", status=node.status or "No power") if is_off else node)
    return replace(scene, services=services, nodes=nodes)
