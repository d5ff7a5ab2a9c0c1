"""`kubectl exec ... wget`: what a program in a pod sees of names, Services and policies."""

import pytest

from k8scourse import Cluster
from tests.support.analysis.shops import shop

DENY = "deny: {podSelector: {matchLabels: {app: api}}, ingress: []}"
NO_WAY_OUT = "out: {podSelector: {}, policyTypes: [Egress]}"


@pytest.mark.parametrize(
    ("rules", "command", "said"),
    [
        ([], "wget -qO- http://api", "is not simulated"),
        ([DENY], "wget -qO- -T 2 http://api", "wget: download timed out"),
        ([DENY], "wget -q http://api", "wget: can't connect to remote host (10.96."),
        ([NO_WAY_OUT], "wget -qO- http://api", "wget: bad address 'api'"),
        ([], "wget -qO- http://apo", "wget: bad address 'apo'"),
        ([], "wget --spider localhost:80", "is not simulated"),
        ([], "sh -c 'nc -z api 80 && echo there'", "there"),
        ([DENY], "sh -c 'wget -q --spider -T 1 http://api || echo gone'", "gone"),
    ],
)
def test_a_program_sees_what_the_network_does(rules: list[str], command: str, said: str) -> None:
    assert said in str(shop(*rules).kubectl(f"exec web -n shop -- {command}"))


def test_connections_are_reported_unless_wget_is_quiet() -> None:
    cluster = shop()
    cluster.kubectl("run site -n shop --image=caddy --port=80 --expose")
    address = cluster.get("service", "site", namespace="shop")["spec"]["clusterIP"]
    said = str(cluster.kubectl("exec web -n shop -- wget -O /dev/null http://site"))
    assert said.startswith(f"Connecting to site ({address}:80)\n")
    assert "saved" in str(cluster.kubectl("exec web -n shop -- wget -O /dev/null --post-data=x http://site"))


def test_pods_run_on_a_node_that_was_made_by_hand_and_has_no_address():
    cluster = Cluster(nodes=0)
    cluster.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "bare"}})
    room = {"cpu": "4", "memory": "8Gi", "pods": "10"}
    ready = {"type": "Ready", "status": "True", "reason": "KubeletReady"}
    status = {"status": {"allocatable": room, "capacity": room, "conditions": [ready]}}
    cluster.patch("node", "bare", status, subresource="status")
    cluster.kubectl("run web --image=nginx")
    cluster.run("1m")
    pod = cluster.get("pod", "web")
    assert pod["spec"]["nodeName"] == "bare"
    assert "hostIPs" not in pod["status"]
