"""What a Service or an Ingress refers to is looked up in its own namespace."""

import json

import pytest

from k8scourse.analysis.explain import network_checks
from k8scourse.api import Cluster

SETUP = """
kubectl run web --image=nginx --labels=app=web,tier=front --port=80 --expose
kubectl run partial --image=nginx --labels=app=web
kubectl run ended --image=busybox --labels=app=web,tier=front --restart=Never -- true
kubectl run elsewhere --image=nginx --labels=app=web,tier=front --port=80 --expose -n kube-public
kubectl create secret generic cert
kubectl create ingress first --class=nginx --rule=shop.test/=web:80
sleep 10
"""


@pytest.fixture(scope="module")
def started() -> Cluster:
    cluster = Cluster(nodes=1, addons=["ingress-nginx"])
    cluster.run("1m")
    assert not cluster.shell(SETUP).stderr
    return cluster


def ingress(cluster: Cluster, options: str, namespace: str = "default") -> dict:
    """Return an Ingress without storing it, so that no admission webhook can reject it."""
    obj = json.loads(cluster.kubectl(f"create ingress second {options} --dry-run=client -o json").stdout)
    obj["metadata"] |= {"namespace": namespace, "uid": "second"}
    return obj


def test_an_ingress_leads_to_the_running_pods_with_all_labels_of_its_service(started: Cluster) -> None:
    pods = network_checks.pods_behind(started, started.get("ingress", "first"))
    assert [pod["metadata"]["name"] for pod in pods] == ["web"]
    assert network_checks.pods_behind(started, started.get("service", "kubernetes")) == []


def test_the_ingress_controller_is_a_client_only_of_its_backends(started: Cluster) -> None:
    service = started.get("service", "web")
    assert network_checks.proxy_namespaces(started, service) == {"ingress-nginx"}
    service["metadata"]["namespace"] = "kube-public"
    assert network_checks.proxy_namespaces(started, service) == set()


@pytest.mark.parametrize(
    ("namespace", "options", "codes"),
    [
        ("default", "--class=nginx", []),
        ("default", "", ["ingress_has_no_class"]),
        ("default", "--class=traefik", ["ingress_class_missing"]),
        ("default", "--annotation=kubernetes.io/ingress.class=traefik", []),
        ("default", "--class=nginx --default-backend=elsewhere:80", ["backend_missing"]),
        ("kube-public", "--class=nginx", ["backend_missing", "certificate_missing"]),
        ("kube-public", "--class=nginx --annotation=cert-manager.io/issuer=a", ["backend_missing"]),
    ],
)
def test_an_ingress_needs_its_class_services_and_certificate(started, namespace, options, codes) -> None:
    obj = ingress(started, f"--rule=a.test/=web:80,tls=cert {options}", namespace)
    assert [reason.code for reason in network_checks.check_ingress(started, obj)] == codes


@pytest.mark.parametrize(
    ("options", "count"),
    [
        ("--class=nginx --rule=shop.test/=web:80", 1),
        ("--class=nginx --rule=shop.test/api=web:80 --rule=other.test/=web:80", 0),
        ("--class=traefik --rule=shop.test/=web:80", 0),
        ("--class=nginx --rule=shop.test/=web:80 --annotation=nginx.ingress.kubernetes.io/canary=true", 0),
    ],
)
def test_two_ingresses_conflict_if_they_share_class_host_and_path(started: Cluster, options: str, count: int) -> None:
    assert len(list(network_checks.network_warnings(started, ingress(started, options)))) == count


@pytest.mark.parametrize(
    ("ready", "codes"), [([], ["slice_is_empty"]), ([False], ["slice_not_ready"]), ([False, True], [])]
)
def test_an_endpoint_slice_needs_one_ready_endpoint(started: Cluster, ready: list[bool], codes: list[str]) -> None:
    endpoints = [{"conditions": {"ready": value}} for value in ready]
    obj = {"kind": "EndpointSlice", "metadata": {"name": "a"}, "endpoints": endpoints}
    assert [reason.code for reason in network_checks.check_endpoint_slice(started, obj)] == codes
