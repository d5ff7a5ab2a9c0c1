"""Commands in pods, `Cluster.request` and the policy check agree for every kind of destination."""

from functools import cache
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from k8scourse import Cluster
from k8scourse.kube.networking.connectivity import check_connectivity

PEERS = [[], [{"podSelector": {}}], [{"namespaceSelector": {}}], [{"ipBlock": {"cidr": "0.0.0.0/0"}}]]
PORTS = [[], [{"port": 80}], [{"port": 6443}], [{"port": 53, "protocol": "UDP"}]]
RULES = st.lists(st.fixed_dictionaries({"to": st.sampled_from(PEERS), "ports": st.sampled_from(PORTS)}), max_size=3)


@cache
def base() -> Cluster:
    cluster = Cluster(nodes=2)
    cluster.kubectl("run client --image=example.com/tools")
    cluster.kubectl("run web --image=nginx --port=80 --expose")
    cluster.kubectl("create service externalname alias --external-name=example.org")
    return cluster


@pytest.mark.slow
@settings(max_examples=20, deadline=None)
@example([])
@example([{}])
@given(RULES)
def test_all_clients_get_the_same_result(rules: list[Any]) -> None:
    cluster = base().fork()
    cluster.create(
        {
            "apiVersion": "networking.k8s.io/v1",
            "kind": "NetworkPolicy",
            "metadata": {"name": "egress"},
            "spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": rules},
        }
    )
    address = cluster.get("pod", "web")["status"]["podIP"]
    resolves = cluster.kubectl("exec client -- nslookup example.org").exit_code == 0
    for host, port, target, needs_dns in (
        ("web", 80, "svc/default/web", True),
        ("kubernetes", 443, "svc/default/kubernetes", True),
        ("example.org", 80, "example.org", True),
        ("alias", 80, "example.org", True),
        (address, 80, "web", False),
        ("192.0.2.1", 80, "192.0.2.1", False),
        ("localhost", 80, "localhost", False),
    ):
        check = check_connectivity(cluster.internals.informers, cluster.internals.network, "client", target, port)
        expected = check.is_allowed and (resolves or not needs_dns)
        assert (cluster.kubectl(f"exec client -- nc -z -w 1 {host} {port}").exit_code == 0) == expected
        assert (
            cluster.request("client", f"tcp://{host}:{port}").outcome in ("reached", "left the cluster")
        ) == expected
        if rules in ([], [{}]):
            assert expected == (bool(rules) or host == "localhost")
    if rules in ([], [{}]):
        assert (cluster.kubectl(f"exec client -- ping -c 1 {address}").exit_code == 0) == bool(rules)


def test_probes_requests_and_commands_see_the_same_mounted_page() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create configmap site --from-literal=health=ok")
    container = {
        "name": "main",
        "image": "nginx",
        "readinessProbe": {"httpGet": {"path": "/health", "port": 80}},
        "volumeMounts": [{"name": "site", "mountPath": "/usr/share/nginx/html"}],
    }
    spec = {"containers": [container], "volumes": [{"name": "site", "configMap": {"name": "site"}}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec})
    cluster.run("20s")
    assert cluster.get("pod", "web")["status"]["containerStatuses"][0]["ready"]
    assert cluster.kubectl("exec web -- curl -s localhost/health").stdout == "ok"
    assert [cluster.request("web", f"localhost/{path}").code for path in ("health", "other")] == [200, 404]
