"""Each type of metric, from its API to the replicas and the status of an autoscaler."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.autoscaling.metric_specs import FIELDS
from tests.support.kube.autoscaling import DEPLOYMENT, size

HITS = {"metric": {"name": "hits"}}
INGRESS = HITS | {"describedObject": {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "name": "shop"}}
TARGET_TYPES = {"value": "Value", "averageValue": "AverageValue"}


def autoscaled(kind: str, source: dict, field: str, target: str) -> Cluster:
    """Return a cluster with two replicas, after the first decision of its autoscaler."""
    cluster = Cluster(nodes=1)
    cluster.apply(DEPLOYMENT)
    cluster.kubectl("run other --image=nginx")
    cluster.run("1m")
    for pod, hits in zip(cluster.kubectl("get pods -o name").stdout.split(), (900, 10, 20), strict=True):
        cluster.set_metric(kind="Pod", name=pod.removeprefix("pod/"), metric="hits", value=hits)
    cluster.set_metric(kind="Ingress", name="shop", namespace="a", metric="hits", value=900)
    cluster.set_metric(kind="Gateway", name="shop", metric="hits", value=900)
    cluster.set_metric(kind="Ingress", name="shop", metric="hits", value=30)
    cluster.set_metric(kind="Deployment", name="web", resource="memory", value="3Mi")
    cluster.set_metric(external="hits", value=60)
    metric = {"type": kind, FIELDS[kind]: source | {"target": {"type": TARGET_TYPES[field], field: target}}}
    spec = {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
        "maxReplicas": 9,
        "metrics": [metric],
    }
    cluster.apply(
        {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"}, "spec": spec}
    )
    cluster.run("15s")
    return cluster


@pytest.mark.parametrize(
    ("kind", "source", "field", "target", "current"),
    [
        ("Pods", HITS, "averageValue", "10", "15"),
        ("Object", INGRESS, "value", "20", "30"),
        ("Object", INGRESS, "averageValue", "10", "15"),
        ("External", HITS, "value", "40", "60"),
        ("External", HITS, "averageValue", "20", "30"),
        ("Resource", {"name": "memory"}, "averageValue", "2Mi", "3Mi"),
        ("ContainerResource", {"name": "memory", "container": "app"}, "averageValue", "2Mi", "3Mi"),
    ],
)
def test_half_again_the_target_turns_two_replicas_into_three(kind, source, field, target, current) -> None:
    cluster = autoscaled(kind, source, field, target)
    assert size(cluster) == 3
    assert cluster.get("hpa", "web")["status"]["currentMetrics"] == [
        {"type": kind, FIELDS[kind]: source | {"current": {field: current}}}
    ]


@pytest.mark.parametrize(
    ("kind", "source"),
    [
        ("Pods", {"metric": {"name": "other"}}),
        ("Object", INGRESS | {"metric": {"name": "other"}}),
        ("External", {"metric": {"name": "other"}}),
        ("ContainerResource", {"name": "memory", "container": "other"}),
    ],
)
def test_an_unknown_metric_stops_scaling_and_names_its_type(kind, source) -> None:
    cluster = autoscaled(kind, source, "averageValue", "1")
    reasons = {item["type"]: item["reason"] for item in cluster.get("hpa", "web")["status"]["conditions"]}
    assert (size(cluster), reasons["ScalingActive"]) == (2, f"FailedGet{kind}Metric")
