"""A cluster as `minikube start` leaves it."""

import pytest

from k8scourse import Cluster

CLAIM = {
    "apiVersion": "v1",
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}


@pytest.fixture(scope="module")
def started() -> Cluster:
    cluster = Cluster(addons=["minikube"])
    cluster.run("1m")
    return cluster


@pytest.fixture
def cluster(started: Cluster) -> Cluster:
    return started.fork()


def test_kube_system_has_its_pods(cluster: Cluster):
    pods = cluster.list("pods", namespace="kube-system")
    assert {pod["status"]["phase"] for pod in pods} == {"Running"}
    names = {pod["metadata"]["name"] for pod in pods}
    control_plane = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
    assert {f"{name}-minikube" for name in control_plane} | {"storage-provisioner"} <= names
    assert cluster.kubectl("get nodes").stdout.splitlines()[1].split()[:3] == ["minikube", "Ready", "control-plane"]


def test_a_static_pod_comes_back(cluster: Cluster):
    cluster.kubectl("delete pod etcd-minikube -n kube-system")
    cluster.run("1m")
    assert "etcd-minikube" in cluster.kubectl("get pods -n kube-system").stdout


def test_claims_get_a_volume_of_the_default_class(cluster: Cluster):
    cluster.create(CLAIM)
    (volume,) = cluster.list("pv")
    assert volume["spec"]["hostPath"]["path"] == "/tmp/hostpath-provisioner/default/data"
    assert cluster.get("pvc", "data")["status"]["phase"] == "Bound"
    cluster.delete("pvc", "data")
    cluster.run("1m")
    assert cluster.list("pv") == []


def test_a_claim_for_a_raw_block_volume_stays_pending(cluster: Cluster):
    cluster.create({**CLAIM, "spec": {**CLAIM["spec"], "volumeMode": "Block"}})
    assert cluster.get("pvc", "data")["status"]["phase"] == "Pending"
    assert "does not support block volume provisioning" in cluster.kubectl("describe pvc data").stdout


def test_the_usage_of_nodes_has_a_note(cluster: Cluster):
    assert "real nodes report more" in cluster.shell("sleep 60; kubectl top node").notes[0]
    assert not cluster.shell("kubectl top pod").notes


def test_top_and_cluster_info_answer(cluster: Cluster):
    assert not cluster.kubectl("top node /minikube").ok
    assert cluster.kubectl("top node").stdout.splitlines()[1].startswith("minikube")
    assert "CoreDNS is running at" in cluster.kubectl("cluster-info").stdout
    assert cluster.kubectl("config current-context").stdout == "minikube\n"


def test_the_number_of_nodes_is_ones_own():
    cluster = Cluster(2, addons=["minikube"])
    assert "kube-apiserver-n1" in cluster.kubectl("get pods -n kube-system").stdout
