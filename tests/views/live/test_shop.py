"""The small picture of the photo shop."""

import pytest

from k8scourse.views.live.shop import Orders, OutsideSceneBuilder, ShopSceneBuilder, count_orders, orders_at
from tests.support.views.building import (
    cluster_after,
    container,
    lines_of,
    node,
    pod,
    scene_of,
    scene_with,
    stored,
    waiting,
)


def test_web_and_the_usual_nodes_come_first_and_clients_are_left_out():
    replica = pod("web-abc-12345", status=waiting("ContainerCreating"), labels={"pod-template-hash": "abc"})
    pods = [replica, pod("visitor"), pod("intruder"), pod("late", {"nodeName": ""}, {})]
    nodes = map(node, ["control-plane", "gpu", "n1"])
    scene = scene_with(ShopSceneBuilder(), *nodes, *pods, stored("Service", "redis"), stored("Service", "web"))
    assert lines_of(scene)[:2] == ["Service web: No endpoints", "Service redis: No endpoints"]
    assert [card.label for card in scene.nodes] == ["n1", "gpu", "Waiting for a node"]
    assert [(card.label, card.state, card.status) for card in scene.nodes[0].members] == [
        ("web", "starting", "Starting"),
        ("intruder", "failing", "default"),
    ]


@pytest.mark.parametrize(
    ("fields", "aside", "notes"),
    [([], "", []), (["capacity"], "3 CPU, 8 Gi free", ["1 CPU"])],
)
def test_placement_is_shown_only_in_its_lesson(fields, aside, notes):
    spec = {
        "nodeName": "control-plane",
        "tolerations": [{"operator": "Exists"}],
        "containers": [container(resources={"requests": {"cpu": "1"}})],
    }
    tainted = node("control-plane", {"taints": [{"key": "gpu", "effect": "NoSchedule"}]})
    [card] = scene_with(ShopSceneBuilder(fields), tainted, pod(spec=spec)).nodes
    assert (card.aside, card.members[0].notes) == (aside, notes)


def test_a_node_has_no_power_from_its_failure_until_kubernetes_notices():
    cluster = cluster_after("")
    start = cluster.now
    cluster.run("20s")
    builder = ShopSceneBuilder()
    cluster.stop_kubelet("n1")
    cluster.control.power_off("n1")
    assert lines_of(builder.scene_at(cluster, builder.objects_of(cluster), start)) == ["Node n1"]
    assert lines_of(scene_of(builder, cluster)) == ["Node n1: No power"]
    cluster.run("1m")
    assert lines_of(scene_of(builder, cluster)) == ["Node n1: NotReady"]


def test_each_waiting_order_has_a_mark_inside_and_outside_the_shop():
    cluster = cluster_after("kubectl run redis --image=redis:8 --port=6379 --expose; sleep 5")
    cluster.shell("kubectl exec redis -- sh -c 'redis-cli rpush orders a b c; redis-cli rpush printed d'")
    assert count_orders(cluster) == Orders(waiting=3, printed=1)
    assert orders_at(cluster, cluster.list("pods"), cluster.now - 1) == Orders(0, 0)
    outside = scene_of(OutsideSceneBuilder(), cluster)
    assert [card.kind for card in outside.cards] == ["Shop", "Queue"]
    for card in (scene_of(ShopSceneBuilder(), cluster).services[0], outside.cards[1]):
        assert (card.status, card.readings) == ("3 waiting", ["1 printed"])
        assert sum(badge.is_ready for badge in card.badges) == 3
    cluster.shell("kubectl run second --image=redis:8; kubectl exec second -- redis-cli rpush orders e")
    assert count_orders(cluster) == Orders(waiting=4, printed=1)


@pytest.mark.parametrize(("fields", "shown"), [([], ("", ["gpu:NoSchedule"])), (["plain"], ("reserved", []))])
def test_a_beginner_sees_that_a_node_is_reserved_and_not_its_taint(fields, shown):
    tainted = node("gpu-1", {"taints": [{"key": "gpu", "effect": "NoSchedule"}]})
    [card] = scene_with(ShopSceneBuilder(fields), tainted).nodes
    assert (card.aside, list(card.notes)) == shown
