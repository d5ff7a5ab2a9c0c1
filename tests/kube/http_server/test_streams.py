"""Watches and logs: pushed at once, complete, and ended as a real server ends them."""

import time

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from tests.support.http_server.plain_client import PODS, PlainClient

INITIAL = "watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true"


def test_a_watch_reports_at_once_what_a_notebook_does(client: PlainClient, cluster: Cluster) -> None:
    events = client.watch(f"{PODS}?watch=true&resourceVersion={cluster.revision}")
    cluster.kubectl("run web --image=nginx")
    start = time.monotonic()
    first = next(events)
    assert (first["type"], first["object"]["metadata"]["name"]) == ("ADDED", "web")
    assert time.monotonic() - start < 1
    phases = [next(events)["object"]["status"]["phase"] for _ in range(3)]
    assert phases[-1] == "Running"


def test_a_streaming_list_ends_with_a_bookmark(client: PlainClient, cluster: Cluster) -> None:
    cluster.kubectl("run web --image=nginx")
    events = client.watch(f"{PODS}?{INITIAL}")
    added, end = next(events), next(events)
    assert (added["type"], end["type"]) == ("ADDED", "BOOKMARK")
    assert end["object"]["metadata"]["annotations"] == {"k8s.io/initial-events-end": "true"}


def test_a_watch_may_show_rows(client: PlainClient, cluster: Cluster) -> None:
    cluster.kubectl("run web --image=nginx")
    event = next(client.watch(f"{PODS}?watch=true", Accept="application/json;as=Table;v=v1;g=meta.k8s.io"))
    assert [row["cells"][0] for row in event["object"]["rows"]] == ["web"]


def test_a_watch_ends_when_its_time_is_over(client: PlainClient) -> None:
    start = time.monotonic()
    assert list(client.watch(f"{PODS}?watch=true&timeoutSeconds=1")) == []
    assert 0.9 < time.monotonic() - start < 5
    assert client.ask("GET", "/healthz").text == "ok"  # on the same connection


def test_a_watch_from_a_forgotten_revision_is_rejected(client: PlainClient, cluster: Cluster) -> None:
    cluster.internals.store.compact(cluster.revision)
    reply = client.ask("GET", f"{PODS}?watch=true&resourceVersion=2")
    assert (reply.code, reply.json["reason"]) == (410, "Expired")


def test_a_watch_ends_with_an_error_when_the_cluster_goes_back(client: PlainClient, cluster: Cluster) -> None:
    before = cluster.fork()
    cluster.kubectl("run web --image=nginx")
    events = client.watch(f"{PODS}?watch=true")
    assert next(events)["type"] == "ADDED"
    cluster.restore(before)
    cluster.kubectl("run other --image=nginx")
    assert [(event["type"], event["object"]["code"]) for event in events] == [("ERROR", 410)]


def test_open_watches_end_with_the_server(cluster: Cluster) -> None:
    with cluster.serve() as served, PlainClient(served.kubeconfig) as client:
        response = client.send("GET", f"{PODS}?watch=true")
        served.stop()
        assert response.read() == b""


def test_a_log_is_followed_until_its_container_ends(client: PlainClient, cluster: Cluster) -> None:
    script = "for i in 1 2 3; do echo $i; sleep 5; done"
    cluster.create(
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "count"},
            "spec": {
                "restartPolicy": "Never",
                "containers": [{"name": "c", "image": "busybox", "command": ["sh", "-c", script]}],
            },
        }
    )
    assert client.ask("GET", f"{PODS}/count/log").text == "1\n"
    followed = client.ask("GET", f"{PODS}/count/log?follow=true")
    assert followed.text == "1\n2\n3\n"
    assert followed.headers["Content-Type"].startswith("text/plain")


def test_a_log_that_is_not_there_is_rejected(client: PlainClient, served: ServedCluster) -> None:
    assert client.ask("GET", f"{PODS}/nope/log?follow=true").code == 404
    assert served.requests[-1].verdict == "NotFound"
