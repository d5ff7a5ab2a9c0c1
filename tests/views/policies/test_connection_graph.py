"""Which peers the graph of connections has, and which of its arrows are allowed."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.views import policies
from k8scourse.views.policies.connection_graph import MAX_WORKLOADS, ConnectionGraph, connection_graph

INTO_DB = {("web", "db"), ("Internet", "db")}
OUT_OF_DB = {("db", "web"), ("db", "DNS"), ("db", "Internet")}


def graph_with_policy(direction: str, rules: list[dict]) -> ConnectionGraph:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=nginx; kubectl run db --image=redis")
    spec = {"podSelector": {"matchLabels": {"run": "db"}}, "policyTypes": [direction], direction.lower(): rules}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db"}, "spec": spec}
    cluster.kubectl("apply -f -", json.dumps(policy))
    assert cluster.list("networkpolicies")
    return connection_graph(cluster)


@pytest.mark.parametrize(
    ("direction", "rules", "blocked"),
    [
        ("Ingress", [], INTO_DB),
        ("Ingress", [{"from": [{"podSelector": {}}]}], {("Internet", "db")}),
        ("Ingress", [{"ports": [{"port": 6379}]}], set()),
        ("Egress", [{"ports": [{"port": 53}]}], {("db", "web"), ("db", "DNS")}),
        ("Egress", [], OUT_OF_DB),
        ("Egress", [{"ports": [{"port": 53, "protocol": "UDP"}, {"port": 443}]}], {("db", "web")}),
    ],
)
def test_a_policy_restricts_one_direction_and_blocks_what_no_rule_allows(direction, rules, blocked):
    arrows = {(arrow.client.name, arrow.server.name): arrow for arrow in graph_with_policy(direction, rules).arrows}
    assert set(arrows) == INTO_DB | OUT_OF_DB | {("web", "DNS"), ("web", "Internet"), ("Internet", "web")}
    assert {pair for pair, arrow in arrows.items() if not arrow.allowed} == blocked
    restricted = {pair for pair, arrow in arrows.items() if not arrow.is_unrestricted}
    assert restricted == (INTO_DB if direction == "Ingress" else OUT_OF_DB)


@pytest.mark.parametrize(
    ("block", "ports", "tested"),
    [
        ({"cidr": "192.0.2.0/24"}, [], [(443, "TCP")]),
        ({"cidr": "192.0.2.0/24"}, [{"port": 123, "protocol": "UDP"}], [(123, "UDP")]),
        ({"cidr": "192.0.2.0/24"}, [{"port": "https"}], [(443, "TCP")]),
        ({"cidr": "192.0.2.0/24", "except": ["192.0.2.0/28"]}, [], []),
        ({"cidr": "0.0.0.0/0"}, [], []),
        ({"cidr": "2001:db8::/32"}, [], []),
    ],
)
def test_a_range_is_a_peer_if_one_address_can_stand_for_it(block, ports, tested):
    graph = graph_with_policy("Egress", [{"to": [{"ipBlock": block}], "ports": ports}])
    assert [(peer.port, peer.protocol) for peer in graph.servers if peer.is_named_range] == tested


def test_replicas_share_a_peer_on_their_declared_port_unless_their_labels_differ():
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx --replicas=3 --port=8080")
    cluster.kubectl(f"label pod {cluster.list('pods')[0]['metadata']['name']} trusted=yes")
    peers = {peer.id: peer for peer in connection_graph(cluster).servers if peer.group == "default"}
    assert sorted((peer.replicas, peer.port) for peer in peers.values()) == [(1, 8080), (2, 8080)]


def test_workloads_that_do_not_fit_are_counted():
    cluster = Cluster(nodes=1)
    for number in range(MAX_WORKLOADS + 1):
        cluster.kubectl(f"run web-{number} --image=nginx")
    graph = connection_graph(cluster)
    assert (sum(peer.replicas for peer in graph.clients), graph.omitted) == (MAX_WORKLOADS, 1)


def test_an_addon_is_a_peer_only_once_an_object_makes_it_connect():
    cluster = Cluster(nodes=1, addons=["ingress-nginx"])
    assert [peer.name for peer in connection_graph(cluster).clients] == ["Internet"]
    cluster.kubectl("create ingress web --rule=/=web:80")
    assert [peer.group for peer in connection_graph(cluster).clients] == ["ingress-nginx", "outside"]


def test_a_workload_without_a_known_port_is_tested_on_the_ports_that_the_policies_allow():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=nginx; kubectl run db --image=corp.example/db:1; sleep 10")
    rule = {"from": [{"podSelector": {"matchLabels": {"run": "web"}}}], "ports": [{"port": 5432}]}
    spec = {"podSelector": {"matchLabels": {"run": "db"}}, "ingress": [rule]}
    cluster.apply(
        {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "a"}, "spec": spec}
    )
    arrows = {arrow.client.name: arrow for arrow in connection_graph(cluster).arrows if arrow.server.name == "db"}
    assert (arrows["web"].allowed, arrows["web"].port) == (True, 5432)
    assert not arrows["Internet"].allowed
    matrix = policies.matrix(cluster, "web", "db", "outside")
    assert (matrix.ports["web"], matrix.ports["db"]) == (80, None)
    assert [matrix.cell(source, "db") for source in ("web", "outside")] == ["yes", "no"]
