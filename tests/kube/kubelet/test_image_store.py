"""Image garbage collection by kubelets, and the images in the node status."""

import time

import pytest

from k8scourse import Cluster


def cluster_with_disk(size: str, **flags: int | str) -> Cluster:
    world = {"nodes": [{"name": "n1", "allocatable": {"ephemeral-storage": size}}], "flags": {"kubelet": flags}}
    return Cluster.from_config(world)


def images(cluster: Cluster) -> list[str]:
    """What the node reports, largest first, by repository."""
    listed = cluster.get("node", "n1")["status"].get("images") or []
    return [image["names"][-1].rpartition("/")[2].partition(":")[0] for image in listed]


def run(cluster: Cluster, name: str) -> None:
    cluster.kubectl(f"run {name} --image={name}:1")


def test_a_node_reports_its_images_the_largest_first_and_no_write_is_needed_for_it() -> None:
    cluster = Cluster(nodes=1)
    assert images(cluster) == []
    for name in ("nginx", "mongo", "redis"):
        run(cluster, name)
    assert images(cluster) == ["mongo", "nginx", "redis"]
    names = cluster.get("node", "n1")["status"]["images"][0]["names"]
    assert names[1] == "docker.io/library/mongo:1" and names[0].startswith("docker.io/library/mongo@sha256:")
    assert "images" not in cluster.internals.informers.list("nodes")[0]["status"]


def test_no_more_than_fifty_images_are_reported() -> None:
    cluster = Cluster(nodes=1)
    for number in range(51):
        cluster.kubectl(f"run p{number} --image=example.com/app{number}:1")
    assert len(images(cluster)) == 50


def test_a_full_disk_loses_the_image_that_no_container_has() -> None:
    cluster = cluster_with_disk("590M")  # mongo 280, mysql 230: 86 %
    run(cluster, "mongo")
    cluster.run("10m")
    cluster.kubectl("delete pod mongo")
    run(cluster, "mysql")
    assert images(cluster) == ["mongo", "mysql"]
    cluster.run("5m")
    assert images(cluster) == ["mysql"]
    assert cluster.internals.journal.about(("Node", "", "n1"))[-1].reason.code == "image_removed"


@pytest.mark.slow
def test_below_85_percent_every_image_stays() -> None:
    cluster = cluster_with_disk("610M")
    run(cluster, "mongo")
    cluster.kubectl("delete pod mongo")
    run(cluster, "mysql")
    cluster.run("1d")
    assert images(cluster) == ["mongo", "mysql"]


def test_a_stopped_container_keeps_its_image_and_the_node_says_that_it_is_full() -> None:
    cluster = cluster_with_disk("2500k")  # busybox: 89 %
    cluster.kubectl("run done --image=busybox:1.37 --restart=Never -- echo done")
    cluster.run("30m")
    assert images(cluster) == ["busybox"]
    assert [event["reason"] for event in cluster.events()].count("FreeDiskSpaceFailed") == 1


def test_an_image_that_went_is_pulled_again() -> None:
    cluster = cluster_with_disk("590M")
    run(cluster, "mongo")
    cluster.kubectl("delete pod mongo")
    run(cluster, "mysql")
    cluster.run("15m")
    cluster.kubectl("delete pod mysql")
    run(cluster, "mongo")
    pulls = [event for event in cluster.events() if event["reason"] == "Pulling" and "mongo" in event["message"]]
    assert len(pulls) == 2


def test_thresholds_are_flags_of_the_kubelet() -> None:
    cluster = cluster_with_disk("1000M", **{"image-gc-high-threshold": 50, "image-gc-low-threshold": 30})
    run(cluster, "mongo")
    cluster.kubectl("delete pod mongo")
    run(cluster, "mysql")
    cluster.run("15m")
    assert images(cluster) == ["mysql"]


def test_a_fork_has_disks_of_its_own_and_a_full_one_costs_no_idle_time() -> None:
    cluster = cluster_with_disk("290M")
    run(cluster, "mongo")
    twin = cluster.fork()
    run(twin, "redis")
    assert (images(cluster), images(twin)) == (["mongo"], ["mongo", "redis"])
    cluster.run("1h")
    steps = cluster.internals.engine.steps
    start = time.process_time()
    cluster.run("7d")
    assert time.process_time() - start < 1
    assert cluster.internals.engine.steps - steps < 50


def test_a_layer_is_pulled_and_stored_once() -> None:
    cluster = Cluster(nodes=1, bandwidth="10M")
    cluster.build("FROM scratch\nCOPY big /", {"big": {"size": 20_000_000}}, tag="base:1")
    cluster.build('FROM base:1\nCOPY small /\nCMD ["/small"]', {"small": {"size": 1_000_000}}, tag="a:1")
    cluster.build('FROM base:1\nCOPY small /other\nCMD ["/other"]', {"small": {"size": 2_000_000}}, tag="b:1")
    run(cluster, "a")
    run(cluster, "b")
    cluster.run("1m")
    took = [event["message"].partition(" in ")[2] for event in cluster.events() if event["reason"] == "Pulled"]
    # 21 MB at 10 MB/s and their unpacking, then the 2 MB that are new
    assert took == [
        "2.31s (2.31s including waiting). Image size: 21000000 bytes.",
        "220ms (2.53s including waiting). Image size: 22000000 bytes.",
    ]


def test_a_fork_goes_on_with_a_pull() -> None:
    cluster = Cluster(nodes=1, bandwidth="10M")
    run(cluster, "nginx")
    cluster.run("3s")
    fork = cluster.fork()
    for one in (cluster, fork):
        assert one.get("pod", "nginx")["status"]["phase"] == "Pending"
        one.run("4s")
    assert fork.get("pod", "nginx") == cluster.get("pod", "nginx")
    assert fork.get("pod", "nginx")["status"]["phase"] == "Running"
