"""Suspending KEDA's polling while nothing changes has no observable effect."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.addons.keda.scaled_objects import ScaledObjectController

SHOP = """apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: shop}}
  template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: shop}
spec:
  scaleTargetRef: {name: shop}
  pollingInterval: 20
  cooldownPeriod: 90
  triggers:
  - {type: rabbitmq, metadata: {queueName: orders, mode: QueueLength, value: "10", host: "amqp://rabbitmq:5672/"}}
"""


@pytest.fixture(scope="module")
def shop() -> Cluster:
    cluster = Cluster(addons=["keda"])
    _queue(cluster, 10)
    cluster.apply(SHOP)
    return cluster


def _queue(cluster: Cluster, length: int) -> None:
    cluster.set_metric(kind="ScaledObject", name="shop", trigger=0, value=length)


def _watched(cluster: Cluster, *, wakes: bool) -> list[object]:
    """Pods and the status of the ScaledObject, every 7 seconds, while the queue is busy and then empty."""
    found: list[object] = []
    for moment in range(50):
        if moment == 25:
            _queue(cluster, 0)
        if wakes:
            cluster.set_metric(external="nobody-cares", value=moment)
        cluster.run("7s")
        found.append((cluster.get("deployments", "shop")["spec"]["replicas"], cluster.get("so", "shop")["status"]))
    return found


def test_a_keda_that_sleeps_polls_when_it_would_have_polled_awake(shop: Cluster) -> None:
    asleep = _watched(shop.fork(), wakes=False)
    assert asleep == _watched(shop.fork(), wakes=True)
    assert len({str(one) for one in asleep}) > 10  # lastActiveTime moves on while it sleeps


def test_a_quiet_week_costs_next_to_nothing(shop: Cluster) -> None:
    cluster = shop.fork()
    engine = cluster.internals.component(ScaledObjectController).engine
    cluster.run("5m")
    before = engine.steps
    cluster.run("7d")
    assert engine.steps - before < 100


def test_a_cron_trigger_keeps_it_awake(shop: Cluster) -> None:
    cluster = shop.fork()
    hours = {"timezone": "UTC", "start": "0 3 * * *", "end": "0 4 * * *", "desiredReplicas": "5"}
    patch = {"spec": {"triggers": [{"type": "cron", "metadata": hours}]}}
    cluster.patch("so", "shop", patch, type="merge")
    cluster.run("2h")
    assert cluster.get("deployments", "shop")["spec"]["replicas"] == 0
    cluster.run("90m")
    assert cluster.get("deployments", "shop")["spec"]["replicas"] == 5


def test_a_queue_name_is_not_a_format_string(shop: Cluster) -> None:
    cluster = shop.fork()
    cluster.apply(SHOP.replace("orders", '"{1}"'))
    for length in (0, 10):
        _queue(cluster, length)
        cluster.run("5m")
    assert "triggered by s0-rabbitmq-{1}" in cluster.kubectl("get events").stdout
