"""The service controller of a cloud (kubernetes: staging/src/k8s.io/cloud-provider/controllers/service)."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.controllers.load_balancer import FINALIZER

RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges"
CLOUD = {"nodes": 1, "flags": {"cloud-controller-manager": {"cloud-provider": "simulated"}}}


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster.from_config(CLOUD)
    made.kubectl("create deployment web --image=nginx:1.27")
    made.kubectl("expose deployment web --type=LoadBalancer --port=80")
    return made


def address(cluster: Cluster, name: str = "web") -> str:
    ingress = cluster.get("service", name)["status"]["loadBalancer"].get("ingress") or [{}]
    return ingress[0].get("ip", "")


def reasons(cluster: Cluster) -> list[str]:
    return [event["reason"] for event in cluster.events() if event["involvedObject"]["kind"] == "Service"]


def test_a_cluster_without_a_cloud_leaves_the_service_pending() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create service loadbalancer web --tcp=80")
    cluster.run("1h")
    assert address(cluster) == ""


def test_a_cloud_returns_an_address_at_which_the_service_answers(cluster: Cluster) -> None:
    assert address(cluster) == "203.0.113.1"
    assert reasons(cluster) == ["EnsuringLoadBalancer", "EnsuredLoadBalancer"]
    assert cluster.request("outside", "http://203.0.113.1/").code == 200


def test_the_annotation_keeps_out_everybody_else_and_the_field_goes_before_it(cluster: Cluster) -> None:
    cluster.kubectl(f"annotate service web {RANGES}=10.0.0.0/8")
    assert not cluster.request("outside", "http://203.0.113.1/").reached
    assert [one.reader for one in cluster.internals.journal.field_reads(("Service", "default", "web"))] == [
        "service-lb-controller"
    ]
    cluster.patch("service", "web", {"spec": {"loadBalancerSourceRanges": ["198.51.100.0/24"]}})
    assert cluster.request("outside", "http://203.0.113.1/").reached


def test_a_class_selects_another_controller(cluster: Cluster) -> None:
    spec = {"type": "LoadBalancer", "loadBalancerClass": "example.com/mine", "ports": [{"port": 80}]}
    cluster.create({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "mine"}, "spec": spec})
    assert address(cluster, "mine") == ""


def test_the_service_stays_until_its_load_balancer_is_gone_and_the_address_is_free_again(cluster: Cluster) -> None:
    assert cluster.get("service", "web")["metadata"]["finalizers"] == [FINALIZER]
    cluster.kubectl("delete service web")
    assert reasons(cluster)[-2:] == ["DeletingLoadBalancer", "DeletedLoadBalancer"]
    cluster.kubectl("create service loadbalancer next --tcp=80")
    assert address(cluster, "next") == "203.0.113.1"


def test_changing_the_service_type_releases_the_load_balancer(cluster: Cluster) -> None:
    cluster.patch("service", "web", {"spec": {"type": "ClusterIP"}})
    assert address(cluster) == ""
    assert "finalizers" not in cluster.get("service", "web")["metadata"]


def test_a_fork_has_load_balancers_of_its_own(cluster: Cluster) -> None:
    twin = cluster.fork()
    twin.kubectl("create service loadbalancer next --tcp=80")
    cluster.kubectl("create service loadbalancer other --tcp=80")
    assert address(twin, "next") == address(cluster, "other") == "203.0.113.2"
