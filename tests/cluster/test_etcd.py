"""Cluster behavior when etcd fails, is modified directly, or is restored."""

import pytest

from k8scourse import ApiError, Cluster


def test_a_cluster_on_three_members_reports_the_same_story() -> None:
    def story(members: int) -> str:
        cluster = Cluster(nodes=2, etcd=members)
        cluster.kubectl("create deployment web --image=nginx --replicas=3")
        cluster.run("1m")
        return str(cluster.kubectl("get pods -o wide")) + str(cluster.revision)

    assert story(3) == story(1)


def test_without_a_majority_writes_stop_and_pods_run_on() -> None:
    cluster = Cluster(nodes=1, etcd=3)
    cluster.kubectl("create deployment web --image=nginx")
    cluster.etcd.stop(2, 3)
    with pytest.raises(ApiError, match="etcdserver: request timed out"):
        cluster.delete("deployment", "web")
    cluster.run("1h")
    cluster.etcd.start(2)
    cluster.run("5s")
    (pod,) = cluster.list("pods")
    assert pod["status"]["phase"] == "Running"
    assert not pod["metadata"].get("deletionTimestamp")
    assert str(cluster.kubectl("get nodes")).split().count("Ready") == 1


def test_a_fork_of_a_failed_cluster_can_be_repaired_alone() -> None:
    cluster = Cluster(nodes=1, etcd=3)
    cluster.etcd.stop(1, 2)
    twin = cluster.fork()
    twin.etcd.start(1)
    assert twin.kubectl("create configmap a").ok
    assert not cluster.kubectl("create configmap a").ok


def test_what_etcdctl_deletes_is_gone_for_controllers_too() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx")
    (before,) = cluster.list("pods")
    cluster.etcdctl(f"del /registry/pods/default/{before['metadata']['name']}")
    (after,) = cluster.list("pods")
    assert after["metadata"]["uid"] != before["metadata"]["uid"]


def test_a_restored_cluster_goes_back_and_works_on() -> None:
    cluster = Cluster(nodes=2)
    cluster.kubectl("create deployment old --image=nginx")
    cluster.etcdctl("snapshot save a.db")
    cluster.kubectl("delete deployment old")
    cluster.kubectl("create deployment new --image=nginx")
    cluster.etcdutl("snapshot restore a.db --data-dir=/restored --bump-revision=1000000 --mark-compacted")
    cluster.start_etcd_from("/restored")
    cluster.run("1m")
    assert [item["metadata"]["name"] for item in cluster.list("deployments")] == ["old"]
    assert [pod["status"]["phase"] for pod in cluster.list("pods")] == ["Running"]
    assert cluster.kubectl("scale deployment old --replicas=2").ok
    assert len(cluster.list("pods")) == 2
    with pytest.raises(ValueError, match="restored directories: /restored"):
        cluster.start_etcd_from("/other")


def test_a_member_that_replaces_another_has_a_number_of_its_own() -> None:
    cluster = Cluster(nodes=0, etcd=3)
    cluster.etcd.stop(3)
    member = next(one.id for number, one in cluster.etcd.members.items() if number == 3)
    assert cluster.etcdctl(f"member remove {member:x}").ok
    assert cluster.etcdctl("member add etcd-3 --peer-urls=https://172.18.0.13:2380").ok
    with pytest.raises(LookupError, match="etcd has no member 3; valid members: 1, 2, 4"):
        cluster.etcd.start(3)
    cluster.etcd.start(4)
    cluster.etcd.stop(1)
    assert cluster.kubectl("create namespace shop").ok


@pytest.mark.parametrize(
    ("directory", "code"),
    [("/var/lib//etcd", 1), ("/var/lib/etcd/member", 1), ("/var/lib", 1), ("/restored", 1), ("/var/lib/etcd/new", 0)],
)
def test_a_restore_needs_an_empty_directory(directory: str, code: int) -> None:
    cluster = Cluster(nodes=1, etcd=3)
    cluster.etcdctl("snapshot save one.db")
    cluster.etcdutl("snapshot restore one.db --data-dir /restored/first")
    assert cluster.etcdutl(f"snapshot restore one.db --data-dir {directory}").exit_code == code


def test_one_restored_directory_cannot_start_several_members() -> None:
    cluster = Cluster(nodes=1, etcd=3)
    cluster.etcdctl("snapshot save one.db")
    cluster.etcdutl("snapshot restore one.db --initial-cluster=default=http://localhost:2380,b=http://b:2380")
    with pytest.raises(ValueError, match="no quorum"):
        cluster.start_etcd_from("default.etcd")


def test_members_reject_plain_http() -> None:
    cluster = Cluster(nodes=1, etcd=3)
    assert cluster.etcdctl("--endpoints=http://127.0.0.1:2379 snapshot save one.db").exit_code == 5
    assert not cluster.etcd.files


def test_minikube_has_its_own_data_directory_and_no_simulated_certificates() -> None:
    cluster = Cluster(addons=["minikube"])
    cluster.run("10s")
    cluster.etcdctl("snapshot save one.db")
    assert cluster.etcdutl("snapshot restore one.db --data-dir /var/lib/minikube/etcd").exit_code == 1
    command = "etcdctl --cacert=/var/lib/minikube/certs/etcd/ca.crt snapshot save /tmp/two.db"
    assert "not simulated" in cluster.kubectl(f"exec -n kube-system etcd-minikube -- {command}").stderr
