"""Requests that reach the ingress-nginx pod follow the Ingress rules, however they get there."""

import pytest

from k8scourse import Cluster

SERVICE = "ingress-nginx-controller.ingress-nginx"


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1, addons=["ingress-nginx"])
    cluster.shell("""
kubectl run shop --image=nginx --port=80 --expose
kubectl run client --image=curlimages/curl -- sleep 1d
kubectl create ingress shop --rule='shop.example/*=shop:80'
sleep 30
""")
    return cluster


def status(cluster: Cluster, arguments: str) -> str:
    return cluster.shell(f"kubectl exec client -- curl -s -m 1 -o /dev/null -w '%{{http_code}}' {arguments}").terminal


def test_host_header_selects_the_rule(cluster: Cluster) -> None:
    service = cluster.get("service", "ingress-nginx-controller", namespace="ingress-nginx")["spec"]
    node = cluster.list("nodes")[0]["status"]["addresses"][0]["address"]
    for address in (SERVICE, f"{node}:{service['ports'][0]['nodePort']}", node):
        assert status(cluster, f"-H 'Host: shop.example' -H 'Accept: */*' {address}") == "200"
        assert status(cluster, f"-H 'Host: shop.example' {address}/missing") == "404"
        assert status(cluster, address) == "404"
    assert status(cluster, f"--resolve shop.example:80:{service['clusterIP']} shop.example") == "200"


def test_the_terminal_has_a_public_address_that_is_not_a_strangers(cluster: Cluster) -> None:
    allow = "annotate ingress shop --overwrite nginx.ingress.kubernetes.io/allowlist-source-range"
    cluster.kubectl(f"{allow}=192.0.2.0/24")
    assert "Welcome to nginx" in cluster.shell("curl -s shop.example").stdout
    assert cluster.request("outside", "http://shop.example").code == 403
    cluster.kubectl(f"{allow}=10.0.0.0/8")
    assert "403 Forbidden" in cluster.shell("curl -s shop.example").stdout


def test_port_forward(cluster: Cluster) -> None:
    cluster.shell("kubectl port-forward -n ingress-nginx svc/ingress-nginx-controller 8080:80 &\nsleep 1")
    assert "Welcome to nginx" in cluster.shell("curl -s -H 'Host: shop.example' localhost:8080").stdout


def test_backend_policy_sees_the_controller(cluster: Cluster) -> None:
    policy = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shop}
spec: {podSelector: {matchLabels: {run: shop}}, ingress: [{from: [%s]}]}
"""
    controller = "{namespaceSelector: {}, podSelector: {matchLabels: {app.kubernetes.io/instance: ingress-nginx}}}"
    for peer, code in (("{podSelector: {}}", "504"), (controller, "200")):
        cluster.apply(policy % peer)
        assert status(cluster, f"-H 'Host: shop.example' {SERVICE}") == status(cluster, "shop.example") == code
        assert ("NetworkPolicy" in cluster.explain("ingress/shop").headline) == (code == "504")


def test_udp_port_is_not_a_backend(cluster: Cluster) -> None:
    cluster.patch("service", "shop", {"spec": {"ports": [{"port": 80, "protocol": "UDP"}]}})
    assert status(cluster, "shop.example") == "503"


def test_annotation_that_is_not_simulated_is_reported(cluster: Cluster) -> None:
    assert cluster.explain("ingress/shop").result == "passed"
    cluster.kubectl("annotate ingress shop nginx.ingress.kubernetes.io/backend-protocol=HTTPS")
    assert cluster.explain("ingress/shop").result == "not checked"


def test_credentials_and_unknown_options_are_reported_as_not_simulated(cluster: Cluster) -> None:
    cluster.shell("""
kubectl create secret generic users --from-literal=auth=x
kubectl annotate ingress shop nginx.ingress.kubernetes.io/auth-type=basic nginx.ingress.kubernetes.io/auth-secret=users
""")
    assert status(cluster, "shop.example") == "401"
    for arguments in ("-u a:b shop.example", "a:b@shop.example", "--proxy p:3128 shop"):
        assert "not supported by the simulator" in status(cluster, arguments)
