"""Generated load on a cluster's pods, and the autoscalers' response."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.autoscaling.forecast import Phase, QueueScaling, forecast
from k8scourse.kube.autoscaling.load.arrivals import read_arrivals
from k8scourse.kube.machinery.status import ApiError

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: REPLICAS
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers: [{name: shop, image: nginx, resources: {requests: {cpu: 500m}}}]
"""
SCALED = """
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: shop}
spec:
  scaleTargetRef: {name: shop}
  maxReplicaCount: 60
  triggers:
  - type: rabbitmq
    metadata: {queueName: orders, mode: QueueLength, value: "10", host: "http://guest:guest@rabbitmq/"}
"""


def test_two_pods_serve_what_two_pods_can() -> None:
    cluster = Cluster()
    cluster.apply(SHOP.replace("REPLICAS", "2"))
    cluster.run("1m")
    cluster.load.generate("deployment/shop", "00:00 5/s")
    cluster.run("10m")
    statistics = cluster.load.statistics("deployment/shop")
    assert statistics.backlog == pytest.approx(3 * 600, rel=0.01)
    assert statistics.pod_seconds == 1200
    assert statistics.idle_seconds == pytest.approx(0, abs=2)


def test_a_target_for_the_cpu_follows_the_work() -> None:
    cluster = Cluster()
    cluster.apply(SHOP.replace("REPLICAS", "1"))
    cluster.kubectl("autoscale deployment shop --min=1 --max=9 --cpu=50%")
    cluster.load.generate("deployment/shop", "00:00 3/s", cpu="500m")
    cluster.run("20m")
    assert cluster.get("deployment", "shop")["spec"]["replicas"] == 6
    assert cluster.load.statistics("deployment/shop").backlog == pytest.approx(3, abs=0.1)


@pytest.mark.slow
def test_a_morning_in_the_cluster_costs_what_the_forecast_says() -> None:
    cluster, orders = Cluster(addons=["keda"]), "01:00 2/s, 01:30 20/s, 01:40 0"
    cluster.apply(SHOP.replace("REPLICAS", "0"))
    cluster.apply(SCALED)
    cluster.load.generate("deployment/shop", orders, queue={"kind": "ScaledObject", "name": "shop"})
    fork = cluster.fork()
    cluster.run("2h")
    statistics = cluster.load.statistics("deployment/shop")
    days = [forecast(read_arrivals(orders), QueueScaling(10, 0, 60), phase=Phase(look, 0)) for look in range(15)]
    assert statistics.arrived == pytest.approx(15_600)
    assert min(day.pod_seconds for day in days) <= statistics.pod_seconds <= max(day.pod_seconds for day in days)
    assert statistics.backlog == 0
    assert cluster.get("deployment", "shop")["spec"]["replicas"] == 0
    assert fork.load.statistics("deployment/shop").arrived == 0


def test_a_workload_without_load_has_no_statistics() -> None:
    cluster = Cluster()
    cluster.apply(SHOP.replace("REPLICAS", "1"))
    with pytest.raises(ValueError, match="has no load"):
        cluster.load.statistics("deployment/shop")
    with pytest.raises(ApiError, match="not found"):
        cluster.load.generate("deployment/bar", "00:00 1/s")


def test_each_pod_of_a_scaled_job_takes_a_message() -> None:
    cluster = Cluster(addons=["keda"])
    cluster.apply("""apiVersion: keda.sh/v1alpha1
kind: ScaledJob
metadata: {name: invoices}
spec:
  jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: nginx}]}}}
  pollingInterval: 10
  maxReplicaCount: 4
  scalingStrategy: {strategy: accurate}
  triggers:
  - {type: rabbitmq, metadata: {queueName: q, mode: QueueLength, value: "1", host: "amqp://rabbitmq:5672/"}}
""")
    cluster.load.deliver("invoices", 3)
    other = cluster.fork()
    cluster.run("2m")
    assert len(cluster.list("jobs")) == 3
    other.load.deliver("invoices", 9)
    other.run("2m")
    assert len(other.list("jobs")) == 4
