"""`power-off` makes a node fail."""

from pathlib import Path

from k8scourse import Cluster
from k8scourse.course import Attempt


def unreachable_nodes(cluster: Cluster) -> list[str]:
    cluster.run("1m")
    return [node["metadata"]["name"] for node in cluster.list("nodes") if node["spec"].get("taints")]


def test_only_the_named_node_of_the_cluster_that_ran_it_fails() -> None:
    cluster = Cluster(nodes=2)
    assert not cluster.shell("power-off n7").ok
    fork = cluster.fork()
    assert fork.shell("power-off n2").ok
    assert (unreachable_nodes(cluster), unreachable_nodes(fork)) == ([], ["n2"])


def test_a_task_refuses_it(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/first-pod", tmp_path)
    assert not attempt.run("power-off n1").ok
    assert unreachable_nodes(attempt.cluster) == []


def test_a_control_plane_node_is_refused_because_its_etcd_member_would_keep_running() -> None:
    cluster = Cluster(addons="kubeadm")
    result = cluster.shell("power-off controlplane")
    assert not result.ok and "not simulated" in result.stderr
    assert cluster.shell("power-off node01").ok


def test_several_nodes_fail_together_or_not_at_all() -> None:
    cluster = Cluster()
    assert not cluster.shell("power-off n3 n7").ok
    assert cluster.shell("power-off n1 node/n2").ok
    assert unreachable_nodes(cluster) == ["n1", "n2"]
