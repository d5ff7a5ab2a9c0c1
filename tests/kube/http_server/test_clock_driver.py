"""How time passes while a cluster is served."""

import time

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from k8scourse.kube.http_server.clock_driver import SECOND
from k8scourse.kube.http_server.service import ClockAheadWarning
from tests.support.http_server.plain_client import PODS, PlainClient

SLOW_START = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "slow"},
    "spec": {
        "containers": [
            {
                "name": "c",
                "image": "nginx",
                "readinessProbe": {"httpGet": {"port": 80}, "initialDelaySeconds": 20, "periodSeconds": 10},
            }
        ]
    },
}


def is_ready(pod: dict) -> bool:
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"]["conditions"])


def test_the_clock_is_paused_while_no_client_waits(client: PlainClient, cluster: Cluster) -> None:
    cluster.create(SLOW_START)
    before = cluster.now
    assert not is_ready(client.ask("GET", f"{PODS}/slow").json)
    time.sleep(0.3)
    assert cluster.now == before


def test_a_client_that_watches_need_not_live_through_the_time(client: PlainClient, cluster: Cluster) -> None:
    cluster.create(SLOW_START)
    start, before = time.monotonic(), cluster.now
    events = client.watch(f"{PODS}?watch=true&timeoutSeconds=60")
    assert any(is_ready(event["object"]) for event in events)
    assert time.monotonic() - start < 10
    assert cluster.now - before >= 20 * SECOND


def test_a_client_that_asks_again_and_again_waits_too(client: PlainClient, cluster: Cluster) -> None:
    cluster.create(SLOW_START)
    deadline = time.monotonic() + 20
    while not is_ready(client.ask("GET", f"{PODS}/slow").json):
        assert time.monotonic() < deadline
        time.sleep(0.2)


def test_with_a_speed_the_clock_follows_the_wall_clock(cluster: Cluster) -> None:
    before = cluster.now
    with cluster.serve(speed=100):
        time.sleep(0.5)
    assert 20 * SECOND < cluster.now - before < 500 * SECOND


def test_a_clock_ahead_of_the_wall_clock_warns_and_says_what_to_do() -> None:
    cluster = Cluster(clock="2999-01-01T00:00:00Z")
    with pytest.warns(ClockAheadWarning, match="ahead of yours.*--clock"):
        served = cluster.serve()
    with served, PlainClient(served.kubeconfig) as client:
        assert "shows some ages as <invalid>" in client.ask("GET", PODS, User_Agent="kubectl/v1.36").headers["Warning"]
        assert "Warning" not in client.ask("GET", PODS, User_Agent="Helm/4.2.0").headers


def test_the_clock_of_a_new_cluster_is_not_ahead(client: PlainClient, served: ServedCluster) -> None:
    assert "Warning" not in client.ask("GET", PODS, User_Agent="kubectl/v1.36").headers
