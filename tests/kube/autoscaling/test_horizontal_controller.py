"""HorizontalPodAutoscalers in a whole cluster."""

import pytest

from k8scourse import Cluster
from tests.support.kube.autoscaling import DEPLOYMENT, size


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=2)
    made.apply(DEPLOYMENT)
    made.kubectl("autoscale deployment web --min=2 --max=12 --cpu=50%")
    return made


def test_without_metrics_the_autoscaler_says_what_is_missing(cluster: Cluster) -> None:
    cluster.run("15s")
    said = str(cluster.kubectl("describe hpa web"))
    assert "unable to fetch metrics from resource metrics API: the server could not find the requested resource" in said
    assert "(get pods.metrics.k8s.io)" in said
    assert "FailedGetResourceMetric" in said


def test_load_brings_pods_and_its_end_sends_them_away_after_five_minutes(cluster: Cluster) -> None:
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="100m")
    cluster.run("3m")
    assert size(cluster) == 12
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="0")
    cluster.run("280s")
    assert size(cluster) == 12
    cluster.run("40s")
    assert size(cluster) == 2


@pytest.mark.parametrize("pause", ["15s", "7m", "3h"])
def test_time_in_pieces_is_time_in_one(cluster: Cluster, pause: str) -> None:
    """An autoscaler that has nothing to do is not looked at; nobody may notice."""
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="100m")
    cluster.run("2m")
    twin = cluster.fork()
    cluster.run(pause)
    for _ in range(10):
        twin.run(f"{int({'15s': 15, '7m': 420, '3h': 10800}[pause] / 10 * 1000)}ms")
    for one in (cluster, twin):
        one.set_metric(kind="Deployment", name="web", resource="cpu", value="20m")
        one.run("290s")
    assert size(cluster) == size(twin) == 12
    for one in (cluster, twin):
        one.run("30s")
    assert size(cluster) == size(twin) == 5


def test_two_autoscalers_over_the_same_pods_both_stop(cluster: Cluster) -> None:
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="100m")
    cluster.kubectl("autoscale deployment web --name=other --min=2 --max=5 --cpu=50%")
    cluster.run("1m")
    assert size(cluster) == 4  # whoever looks first is still alone
    cluster.run("10m")
    assert size(cluster) == 4
    for name in ("web", "other"):
        conditions = cluster.get("hpa", name)["status"]["conditions"]
        found = next(one for one in conditions if one["type"] == "ScalingActive")
        assert found["reason"] == "AmbiguousSelector"
        text = "pods by selector app=web are controlled by multiple HPAs: [{other default} {web default}]"
        assert found["message"] == text


def test_top_reports_what_is_measured(cluster: Cluster) -> None:
    assert "Metrics API not available" in str(cluster.kubectl("top pods"))
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="70m")
    assert "metrics not available yet" in str(cluster.kubectl("top pods"))
    cluster.run("15s")
    rows = cluster.kubectl("top pods --no-headers").stdout.splitlines()
    assert [row.split()[1:] for row in rows] == [["70m", "2Mi"], ["70m", "2Mi"]]
    assert "140m" in cluster.kubectl("top pods --sum").stdout
    assert cluster.kubectl("top nodes").stdout.splitlines()[1].split() == ["n1", "70m", "0%", "2Mi", "0%"]


@pytest.mark.slow
def test_an_idle_day_of_many_autoscalers_costs_next_to_nothing() -> None:
    cluster = Cluster(nodes=10)
    for number in range(20):
        cluster.apply(DEPLOYMENT.replace("web", f"web{number}"))
        cluster.kubectl(f"autoscale deployment web{number} --min=2 --max=5 --cpu=50%")
        cluster.set_metric(kind="Deployment", name=f"web{number}", resource="cpu", value="50m")
    cluster.run("2h")  # until the last event is forgotten
    before = len(cluster.internals.journal)
    revision = cluster.revision
    cluster.run("1d")
    assert (len(cluster.internals.journal), cluster.revision) == (before, revision)
    assert cluster.internals.next_due is None or cluster.internals.next_due > cluster.now + 60_000_000_000
