"""How triggers become scalers (kedacore/keda pkg/scalers, pkg/scalers/scalersconfig)."""

import contextlib
import re
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse import Cluster
from k8scourse.kube.addons.keda.scalers import Scaler, ScalerContext, ScalerError, build, is_in_cron_window, read
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.client.measurements import Measurements
from k8scourse.kube.component_helpers.keda.scaler_types import scaler_types
from k8scourse.kube.machinery.timestamps import parse_time

BROKER = "amqp://guest:guest@rabbitmq.shop.svc:5672/"


def made(kind: str, metadata: dict[str, str], **more: Any) -> Scaler:
    return build({"type": kind, "metadata": metadata, **more}, 2, "shop", {}, {})


def refusal(kind: str, metadata: dict[str, str], **more: Any) -> str:
    with pytest.raises(ScalerError) as caught:
        made(kind, metadata, **more)
    return str(caught.value)


def test_every_scaler_names_parameters_that_it_has() -> None:
    types = scaler_types()
    assert len(types) == 78
    for kind, known in types.items():
        names = {parameter.name for parameter in known.parameters}
        used = {place for pattern in known.names for place in re.findall(r"\{(\w+)/?\}", pattern)}
        used |= {*known.targets, known.activation} - {""}
        assert used <= names | {"namespace", "consumerGroup"}, kind


@pytest.mark.parametrize(
    ("kind", "metadata", "metric", "target"),
    [
        ("rabbitmq", {"host": BROKER, "queueName": "orders"}, "s2-rabbitmq-orders", "20"),
        (
            "rabbitmq",
            {"host": BROKER, "queueName": "a.b", "mode": "QueueLength", "value": "2.5"},
            "s2-rabbitmq-a-b",
            "2500m",
        ),
        ("kafka", {"bootstrapServers": "k:9092", "consumerGroup": "g", "topic": "t"}, "s2-kafka-t", "10"),
        ("kafka", {"bootstrapServers": "k:9092", "consumerGroup": "g"}, "s2-kafka-g-topics", "10"),
        ("redis", {"address": "r:6379", "listName": "jobs", "listLength": "3"}, "s2-redis-jobs", "3"),
        ("prometheus", {"serverAddress": "http://p:9090", "query": "up", "threshold": "7"}, "s2-prometheus", "7"),
        ("kubernetes-workload", {"podSelector": "app=web", "value": "2"}, "s2-workload-shop", "2"),
        (
            "cron",
            {"timezone": "Europe/Madrid", "start": "0 8 * * 1-5", "end": "0 20 * * 1-5", "desiredReplicas": "4"},
            "s2-cron-Europe-Madrid-08xx1-5-020xx1-5",
            "1",
        ),
    ],
)
def test_name_and_target_of_the_metric(kind: str, metadata: dict[str, str], metric: str, target: str) -> None:
    external = made(kind, metadata).spec["external"]
    assert external["metric"]["name"] == metric
    assert external["target"] == {"type": "AverageValue", "averageValue": target}


def test_parameters_come_from_the_trigger_an_authentication_or_the_environment() -> None:
    trigger = {"type": "rabbitmq", "metadata": {"queueName": "q", "hostFromEnv": "BROKER"}}
    assert build(trigger, 0, "shop", {}, {"BROKER": BROKER}).values["host"] == BROKER
    del trigger["metadata"]["hostFromEnv"]
    assert build(trigger, 0, "shop", {"host": BROKER}, {}).values["host"] == BROKER
    with pytest.raises(ScalerError, match=r'"host" in \[triggerMetadata authParams resolvedEnv\]'):
        build(trigger, 0, "shop", {}, {})


def test_rejections_are_those_of_keda() -> None:
    assert refusal("rabbit-mq", {}) == "no scaler found for type: rabbit-mq"
    assert "'Utilization' metric type is unsupported" in refusal("redis", {}, metricType="Utilization")
    text = "unable to unmarshal to field type float64: invalid character 'f' looking for beginning of value"
    assert text in refusal("rabbitmq", {"host": BROKER, "queueName": "q", "mode": "QueueLength", "value": "five"})
    assert "mode must be specified" in refusal("rabbitmq", {"host": BROKER, "queueName": "q", "value": "5"})
    assert "unknown host URL scheme: `ftp`" in refusal("rabbitmq", {"host": "ftp://r", "queueName": "q"})
    assert "unknown metric type: , allowed values" in refusal("cpu", {"value": "50"})
    days = {"timezone": "UTC", "start": "0 8 * * *", "end": "0 8 * * *", "desiredReplicas": "2"}
    assert "start and end can not have exactly same time input" in refusal("cron", days)


@pytest.mark.parametrize(
    ("at", "is_open"),
    [
        ("2026-03-02T07:59:59Z", False),
        ("2026-03-02T08:00:00Z", True),
        ("2026-03-02T19:59:59Z", True),
        ("2026-03-02T20:00:00Z", False),
    ],
)
def test_a_window_opens_and_closes_on_time_also_over_midnight(at: str, is_open: bool) -> None:
    day = {"timezone": "UTC", "start": "0 8 * * *", "end": "0 20 * * *"}
    night = {"timezone": "UTC", "start": "0 20 * * *", "end": "0 8 * * *"}
    assert is_in_cron_window(day, parse_time(at)) is is_open
    assert is_in_cron_window(night, parse_time(at)) is not is_open


@pytest.mark.parametrize(
    ("kind", "metadata", "said"),
    [
        ("redis", {"listName": "jobs"}, "no addresses or hosts given"),
        ("redis", {"listName": "jobs", "hosts": "a,b", "ports": "1"}, "not enough hosts or ports given"),
        ("rabbitmq", {"host": BROKER, "queueName": "q", "pageSize": "0"}, "pageSize should be 1 or greater"),
        ("kubernetes-workload", {"podSelector": "app in", "value": "2"}, "error parsing pod selector"),
        ("kubernetes-workload", {"podSelector": "app=web", "value": "0"}, "must be a float greater than 0"),
    ],
)
def test_parameters_that_do_not_fit_together(kind: str, metadata: dict[str, str], said: str) -> None:
    assert said in refusal(kind, metadata)


def test_a_number_in_a_config_map_is_not_read() -> None:
    given = {"resourceKind": "ConfigMap", "resourceName": "sacks", "key": "n", "targetValue": "1"}
    context = ScalerContext(Informers(), Measurements(), 0)
    with pytest.raises(ScalerError, match="has no simulated value"):
        read(made("kubernetes-resource", given), ("ScaledObject", "shop", "mill"), context)


def test_an_unknown_time_zone_is_rejected() -> None:
    day = {"timezone": "Mars/Base", "start": "0 8 * * *", "end": "0 9 * * *", "desiredReplicas": "2"}
    with pytest.raises(ScalerError, match="unable to load timezone: unknown time zone Mars/Base"):
        read(made("cron", day), ("ScaledObject", "shop", "mill"), ScalerContext(Informers(), Measurements(), 0))


@given(kind=st.sampled_from(sorted(scaler_types())), data=st.data())
def test_whatever_is_in_a_trigger_it_makes_sense_or_is_rejected(kind: str, data: st.DataObject) -> None:
    texts = st.sampled_from(
        ["", "0", "-1", "1.5", "nan", "true", "a,b", "%zz", "http://[::1", "* * * * *", "amqp://q/"]
    )
    names = [parameter.name for parameter in scaler_types()[kind].parameters]
    trigger = {"type": kind, "metadata": data.draw(st.dictionaries(st.sampled_from(names), texts))}
    trigger["metricType"] = data.draw(st.sampled_from(["", "Value", "AverageValue", "Utilization"]))
    with contextlib.suppress(ScalerError):
        build(trigger, 0, "shop", data.draw(st.dictionaries(st.sampled_from(names), texts)), {})


STREAM = {"address": "cache:6379", "stream": "orders", "streamLength": "40", "pendingEntriesCount": "7"}


@pytest.mark.parametrize(
    ("kind", "metadata", "target", "activation"),
    [
        ("redis-streams", STREAM, 40, 0),
        ("redis-streams", {**STREAM, "lagCount": "9"}, 40, 0),
        ("redis-streams", {**STREAM, "consumerGroup": "g", "lagCount": "0"}, 7, 0),
        ("redis-streams", {**STREAM, "consumerGroup": "g", "lagCount": "9", "activationLagCount": "3"}, 9, 3),
    ],
)
def test_the_target_depends_on_the_scalers_mode(kind, metadata, target, activation) -> None:
    scaler = build({"type": kind, "metadata": metadata}, 0, "default", {}, {})
    assert (scaler.target, scaler.activation) == (target * 1000, activation)


LOGIN = """apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: worker}
spec:
  scaleTargetRef: {name: worker}
  fallback: {failureThreshold: 3, replicas: 2}
  triggers:
  - {type: redis, metadata: {address: "redis.default:6379", listName: orders, passwordFromEnv: PASSWORD}}
"""


def test_a_fallback_follows_failed_reads_but_not_a_failed_login():
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.shell(
        """kubectl create deployment redis --image=redis:7 --port=6379 -- redis-server --requirepass right
        kubectl expose deployment redis --port=6379
        kubectl create deployment worker --image=nginx --replicas=0
        kubectl set env deployment/worker PASSWORD=right
        sleep 60""",
        check=True,
    )
    cluster.apply(LOGIN)
    cluster.run("2m")

    unreadable = cluster.fork()
    unreadable.set_metric(kind="ScaledObject", name="worker", trigger=0, fails=True)
    unreadable.run("15m")
    assert unreadable.get("deployment", "worker")["spec"]["replicas"] == 2

    rotation = [{"op": "replace", "path": "/spec/template/spec/containers/0/command/2", "value": "new"}]
    cluster.patch("deployment", "redis", rotation, type="json")
    cluster.run("15m")
    assert cluster.get("deployment", "worker")["spec"]["replicas"] == 0
    assert "connection to redis failed" in cluster.kubectl("events --for scaledobject/worker").stdout
