"""A forecast applies every setting in a manifest or rejects the manifest."""

import random
from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.analysis.autoscaling.forecast import FixedReplicas, Phase, QueueScaling, Worker, forecast
from k8scourse.analysis.autoscaling.strategies import QUEUE_TRIGGERS, UnsupportedScalingError, strategy_from_manifest
from k8scourse.kube.autoscaling.load.arrivals import read_arrivals

RATE = {"serverAddress": "http://prometheus.monitoring", "query": "sum(rate(orders[1m]))", "threshold": "10"}
QUEUES = {
    "rabbitmq": {"queueName": "q", "mode": "QueueLength", "value": "{}", "host": "amqp://rabbitmq.default/"},
    "redis": {"address": "redis.default:6379", "listName": "q", "listLength": "{}"},
    "redis-cluster": {"addresses": "redis.default:6379", "listName": "q", "listLength": "{}"},
    "redis-sentinel": {"addresses": "redis.default:26379", "sentinelMaster": "m", "listName": "q", "listLength": "{}"},
    "aws-sqs-queue": {"queueURL": "q", "awsRegion": "eu-west-1", "identityOwner": "operator", "queueLength": "{}"},
    "azure-queue": {"queueName": "q", "accountName": "a", "queueLength": "{}"},
}


def queue(host: str = "http://rabbitmq/") -> dict[str, Any]:
    return {"type": "rabbitmq", "metadata": {"queueName": "q", "mode": "QueueLength", "value": "10", "host": host}}


def scaled(**spec: Any) -> dict[str, Any]:
    return {"kind": "ScaledObject", "metadata": {}, "spec": {"triggers": [queue()], **spec}}


def test_over_amqp_only_what_waits_is_counted() -> None:
    assert strategy_from_manifest(scaled()) == QueueScaling(10)
    assert strategy_from_manifest(scaled(triggers=[queue("amqp://rabbitmq/")])) == QueueScaling(
        10, counts_in_flight=False
    )


def test_paused_replicas_are_a_fixed_number() -> None:
    assert strategy_from_manifest(
        {**scaled(), "metadata": {"annotations": {"autoscaling.keda.sh/paused-replicas": "3"}}}
    ) == FixedReplicas(3)


@pytest.mark.parametrize(
    ("spec", "said"),
    [
        ({"triggers": [queue(), queue()]}, "several triggers"),
        (
            {"triggers": [{**queue(), "metadata": {**queue()["metadata"], "mode": "MessageRate"}}]},
            "length of the queue",
        ),
        ({"triggers": [{"type": "prometheus", "metadata": RATE}]}, "length of the queue"),
        ({"minReplicaCount": 5, "idleReplicaCount": 0}, "idleReplicaCount"),
        ({"minReplicaCount": 9, "maxReplicaCount": 3}, "must be less than"),
        ({"advanced": {"scalingModifiers": {"formula": "a", "target": "1"}}}, "scalingModifiers"),
        (
            {"triggers": [{"type": "memory", "metricType": "Utilization", "metadata": {"value": "50"}}]},
            "the only resource metric that forecasts support is CPU with a Utilization target",
        ),
    ],
)
def test_what_a_forecast_would_leave_out_is_rejected(spec: dict[str, Any], said: str) -> None:
    with pytest.raises(UnsupportedScalingError, match=said):
        strategy_from_manifest(scaled(**spec))


@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=pytest.mark.slow if seed < 2 else pytest.mark.long) for seed in range(24)]
)
def test_the_forecast_of_each_accepted_trigger_agrees_with_the_simulator(seed: int) -> None:
    rng = random.Random(seed)
    kind = QUEUE_TRIGGERS[seed % len(QUEUE_TRIGGERS)]
    target = rng.choice([5, 10, 20])
    trigger = {"type": kind, "metadata": {key: value.format(target) for key, value in QUEUES[kind].items()}}
    limits = {"maxReplicaCount": rng.choice([4, 12]), "cooldownPeriod": rng.choice([60, 300])}
    manifest = scaled(triggers=[trigger], scaleTargetRef={"name": "shop"}, **limits)
    orders = f"00:10 {rng.randint(1, 3)}/s, 00:30 {rng.randint(4, 9)}/s, 00:40 0"
    cluster = Cluster(addons=["keda"])
    cluster.kubectl("create deployment shop --image=nginx --replicas=0", check=True)
    cluster.apply({**manifest, "apiVersion": "keda.sh/v1alpha1", "metadata": {"name": "shop"}})
    cluster.load.generate("deployment/shop", orders, queue={"kind": "ScaledObject", "name": "shop"})
    cluster.run("90m")
    strategy = strategy_from_manifest(manifest)
    # The Pods of this cluster start at once.
    phases = [Phase(sync, poll) for sync in range(15) for poll in (0, 15)]
    days = [forecast(read_arrivals(orders), strategy, Worker(start=0), phase).pod_seconds for phase in phases]
    assert 0.98 * min(days) <= cluster.load.statistics("deployment/shop").pod_seconds <= 1.02 * max(days)
