"""Many clients and a notebook at once: nothing is lost, nobody is blocked."""

import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from tests.support.http_server.plain_client import PODS, PlainClient

pytestmark = pytest.mark.slow

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
CLIENTS, ROUNDS = 12, 20


def together(served: ServedCluster, work: Callable[[PlainClient, int], None]) -> None:
    """Let every client do *work* at the same time."""

    def one(number: int) -> None:
        with PlainClient(served.kubeconfig) as client:
            work(client, number)

    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(one, range(CLIENTS)))


def counted(client: PlainClient, _number: int) -> None:
    """Add one to a shared counter ROUNDS times, as controllers do: read, write, try again on a conflict."""
    done = 0
    while done < ROUNDS:
        found = client.ask("GET", f"{CONFIG_MAPS}/counter").json
        found["data"]["n"] = str(int(found["data"]["n"]) + 1)
        done += client.ask("PUT", f"{CONFIG_MAPS}/counter", found).code == 200


def test_no_update_is_lost_and_every_watch_sees_all(served: ServedCluster, cluster: Cluster) -> None:
    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "counter"}, "data": {"n": "0"}})
    seen: list[list[int]] = []

    def look() -> None:
        numbers: list[int] = []
        with PlainClient(served.kubeconfig) as client:
            for event in client.watch(f"{CONFIG_MAPS}?watch=true&fieldSelector=metadata.name%3Dcounter"):
                numbers.append(int(event["object"]["data"]["n"]))
                if numbers[-1] == CLIENTS * ROUNDS:
                    break
        seen.append(numbers)

    watchers = [threading.Thread(target=look) for _ in range(5)]
    for watcher in watchers:
        watcher.start()
    while len(served.requests) < len(watchers):
        time.sleep(0.01)
    together(served, counted)
    for watcher in watchers:
        watcher.join(20)
    assert cluster.get("configmap", "counter")["data"]["n"] == str(CLIENTS * ROUNDS)
    assert seen == [list(range(CLIENTS * ROUNDS + 1))] * len(watchers)


def test_a_notebook_and_clients_work_at_the_same_time(served: ServedCluster, cluster: Cluster) -> None:
    def create(client: PlainClient, number: int) -> None:
        for turn in range(ROUNDS):
            body = {
                "metadata": {"name": f"c-{number}-{turn}"},
                "spec": {"containers": [{"name": "c", "image": "nginx"}]},
            }
            assert client.ask("POST", PODS, body).code == 201

    clients = threading.Thread(target=together, args=(served, create))
    clients.start()
    for number in range(ROUNDS):
        assert cluster.kubectl(f"run n-{number} --image=nginx").exit_code == 0
        cluster.run("1s")
        cluster.fork()
    clients.join(60)
    pods = cluster.list("pods")
    assert len(pods) == (CLIENTS + 1) * ROUNDS
    assert {pod["status"]["phase"] for pod in pods} == {"Running"}


def test_a_notebook_that_lets_long_time_pass_lets_clients_in(client: PlainClient, cluster: Cluster) -> None:
    cluster.kubectl("create cronjob tick --image=busybox --schedule='* * * * *' -- true")
    longest, running = 0.0, threading.Thread(target=cluster.run, args=("2h",))
    running.start()
    answers = 0
    while running.is_alive():
        start = time.monotonic()
        assert client.ask("GET", CONFIG_MAPS).code == 200
        longest, answers = max(longest, time.monotonic() - start), answers + 1
    assert answers > 5
    assert longest < 1


def test_a_slow_client_does_not_block_others(served: ServedCluster, cluster: Cluster) -> None:
    with PlainClient(served.kubeconfig) as sleeper, PlainClient(served.kubeconfig) as awake:
        sleeper.send("GET", f"{CONFIG_MAPS}?watch=true")
        for number in range(200):
            body = {"metadata": {"name": f"c{number}"}, "data": {"k": "x" * 50_000}}
            assert awake.ask("POST", CONFIG_MAPS, body).code == 201
        assert len(cluster.list("configmaps")) == 201
