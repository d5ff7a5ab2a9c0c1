"""The operator keeps an EtcdCluster at its desired size without losing quorum."""

from typing import Any

import pytest

from k8scourse import ApiError, Cluster

MANIFEST = {
    "apiVersion": "operator.etcd.io/v1alpha1",
    "kind": "EtcdCluster",
    "metadata": {"name": "orders"},
    "spec": {"size": 3, "version": "v3.6.8"},
}


def members(cluster: Cluster) -> list[tuple[str, bool, bool]]:
    """Name, whether it is well, whether it only learns."""
    status: dict[str, Any] = cluster.get("etcdcluster", "orders")["status"]
    return [(one.get("name", ""), one["isHealthy"], one.get("isLearner", False)) for one in status["members"]]


@pytest.fixture(scope="module")
def three() -> Cluster:
    cluster = Cluster(nodes=3, addons=["etcd-operator"])
    cluster.create(MANIFEST)
    cluster.run("2m")
    return cluster


def test_it_grows_member_by_member(three: Cluster) -> None:
    assert members(three) == [(f"orders-{number}", True, False) for number in range(3)]
    status = three.get("etcdcluster", "orders")["status"]
    assert {one["type"]: one["status"] for one in status["conditions"]} == {
        "Available": "True",
        "Progressing": "False",
        "Degraded": "False",
    }


def test_a_lost_member_goes_before_its_successor_comes(three: Cluster) -> None:
    cluster = three.fork()
    cluster.delete("pod", "orders-1")
    seen = [members(cluster)]
    for _ in range(8):
        cluster.run("10s")
        if members(cluster) != seen[-1]:
            seen.append(members(cluster))
    counts = [len(one) for one in seen]
    assert counts[0] == 2
    assert max(counts) == 3
    assert [learns for _, _, learns in seen[-2]] == [False, False, True]
    assert sorted(seen[-1]) == [(f"orders-{number}", True, False) for number in range(3)]


def test_it_shrinks_from_the_end(three: Cluster) -> None:
    cluster = three.fork()
    cluster.kubectl("""patch etcdcluster orders --type=merge -p '{"spec":{"size":1}}'""")
    cluster.run("2m")
    assert members(cluster) == [("orders-0", True, False)]
    assert [pod["metadata"]["name"] for pod in cluster.list("pods")] == ["orders-0"]
    assert len(members(three)) == 3


def test_without_a_majority_there_is_nothing_to_repair(three: Cluster) -> None:
    cluster = three.fork()
    for name in ("orders-0", "orders-2"):
        cluster.delete("pod", name)
    cluster.run("5m")
    conditions = {one["type"]: one for one in cluster.get("etcdcluster", "orders")["status"]["conditions"]}
    assert conditions["Available"]["message"] == "Etcd cluster has 0/2 healthy members, quorum requires 2"


def test_the_size_is_at_least_one(three: Cluster) -> None:
    with pytest.raises(ApiError, match="should be greater than or equal to 1"):
        three.fork().create({**MANIFEST, "metadata": {"name": "none"}, "spec": {"size": 0, "version": "v3.6.8"}})
