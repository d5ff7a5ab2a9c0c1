"""What ingress-nginx does to Ingress objects (kubernetes/ingress-nginx: internal/ingress/status/status.go)."""

import pytest

from k8scourse import Cluster


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=1, addons=["ingress-nginx"])
    made.run("15s")  # its readiness probe waits for 10 s
    return made


def ingress(name: str, **spec: object) -> dict[str, object]:
    backend = {"service": {"name": "web", "port": {"number": 80}}}
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": {"name": name},
        "spec": {"defaultBackend": backend, **spec},
    }


def addresses(cluster: Cluster, name: str) -> list[str]:
    status = cluster.get("ingress", name)["status"]["loadBalancer"]
    return [one["ip"] for one in status.get("ingress", [])]


def test_an_ingress_without_a_class_gets_the_default_one_and_an_address_within_a_minute(cluster: Cluster) -> None:
    assert cluster.create(ingress("main"))["spec"]["ingressClassName"] == "nginx"
    assert [one["message"] for one in cluster.events() if one["reason"] == "Sync"] == ["Scheduled for sync"]
    assert addresses(cluster, "main") == []
    cluster.run("60s")
    assert addresses(cluster, "main") == ["172.18.0.2"]


def test_ingresses_of_other_controllers_are_left_alone(cluster: Cluster) -> None:
    other = {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": "other"}}
    cluster.create({**other, "spec": {"controller": "example.com/other"}})
    cluster.create(ingress("theirs", ingressClassName="other"))
    cluster.run("5m")
    assert addresses(cluster, "theirs") == []
    assert not [one for one in cluster.events() if one["reason"] == "Sync"]


def test_without_its_pod_nothing_happens_and_the_address_goes(cluster: Cluster) -> None:
    cluster.create(ingress("main"))
    cluster.run("1m")
    cluster.kubectl("scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0")
    cluster.run("1m")
    assert addresses(cluster, "main") == []


def test_it_needs_the_permissions_that_its_manifests_give(cluster: Cluster) -> None:
    cluster.kubectl("delete clusterrolebinding ingress-nginx")
    cluster.create(ingress("main"))
    assert not [one for one in cluster.events() if one["reason"] == "Sync"]
