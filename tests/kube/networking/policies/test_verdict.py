"""Single connections: who is exempt, what a rule means, and what plugins may do differently."""

import pytest

from k8scourse.kube.networking.policies import verdict as reasons
from k8scourse.kube.networking.policies.behavior import PluginBehavior, alternatives, parse_behavior
from k8scourse.kube.networking.policies.verdict import Connection
from tests.support.networking.small_network import NODES, asked, incoming, network, objects, policy

CLOSED = policy("{podSelector: {}, policyTypes: [Ingress, Egress]}")
FROM_API = incoming("db", "[{from: [{podSelector: {matchLabels: {app: api}}}]}]")
FREE_TO_SPEAK = policy("{podSelector: {}, policyTypes: [Egress], egress: [{}]}", "out")


def test_both_sides_must_allow() -> None:
    found = asked(network(CLOSED), "shop/web", "shop/api")
    assert [side.reason for side in found.denying_sides] == [reasons.NO_RULE, reasons.NO_RULE]


def test_policies_add_up_and_the_grounds_name_the_rules() -> None:
    found = asked(network(CLOSED, FROM_API, FREE_TO_SPEAK), "shop/api", "shop/db")
    assert found.allowed
    assert [str(one.policy) for one in found.ingress.matching_rules] == ["NetworkPolicy shop/p"]
    assert [one.policy.name for one in found.egress.matching_rules] == ["out"]


@pytest.mark.parametrize(
    ("source", "target", "reason"),
    [
        ("shop/db", "shop/db", reasons.ITSELF),
        ("node/n1", "shop/db", reasons.OWN_NODE),
        ("172.18.0.2", "shop/db", reasons.OWN_NODE),
    ],
)
def test_a_pod_hears_itself_and_its_node_whatever_policies_say(source: str, target: str, reason: str) -> None:
    found = asked(network(CLOSED), source, target)
    assert found.allowed
    assert found.ingress.reason == reason


def test_another_node_needs_a_rule() -> None:
    assert not asked(network(CLOSED), "node/n2", "shop/db").allowed


def test_a_finished_pod_has_given_its_address_back() -> None:
    home = "namespace: shop, labels: {app: api}"
    (ended,) = objects(f"{{metadata: {{name: old, {home}}}, status: {{phase: Succeeded, podIP: 10.0.0.9}}}}")
    (fresh,) = objects("{metadata: {name: new, namespace: shop}, status: {phase: Running, podIP: 10.0.0.9}}")
    found = network(FROM_API)
    found = type(found)([*found.pods, ended, fresh], found.namespaces, NODES, found.policies)
    assert str(found.find("shop/old")) == "shop/new"
    assert not asked(found, "shop/old", "shop/db").allowed


def test_ip_blocks_and_pods_are_up_to_the_plugin() -> None:
    block = policy("{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/24}}]}]}")
    assert asked(network(block), "shop/api", "shop/db").allowed
    assert not asked(
        network(block, behaviour=PluginBehavior(ip_blocks_match_pods=False)), "shop/api", "shop/db"
    ).allowed


def test_an_ip_block_with_the_cluster_ip_is_up_to_the_plugin() -> None:
    block = policy("{podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.96.0.1/32}}]}]}")
    for behaviour, allowed in ((PluginBehavior(), False), (PluginBehavior(ip_blocks_of_services="before"), True)):
        found = network(block, behaviour=behaviour)
        ends = found.find("shop/web"), found.find("shop/api")
        assert ends[0] and ends[1]
        assert found.evaluate(Connection(ends[0], ends[1], 80, service_address="10.96.0.1")).allowed is allowed


def test_a_pod_behind_its_own_service_is_up_to_the_plugin() -> None:
    for behaviour, allowed in ((PluginBehavior(), True), (PluginBehavior(pod_to_itself_through_service=False), False)):
        found = network(CLOSED, behaviour=behaviour)
        web = found.find("shop/web")
        assert web
        assert found.evaluate(Connection(web, web, 80, service_address="10.96.0.1")).allowed is allowed


def test_without_a_plugin_that_enforces_policies_do_nothing() -> None:
    found = asked(network(CLOSED, behaviour=parse_behavior(False)), "shop/web", "shop/api")
    assert found.allowed
    assert found.ingress.reason == reasons.NOT_ENFORCED


def test_unknown_network_plugin_options_are_rejected() -> None:
    with pytest.raises(ValueError, match="has no key 'hairpin'"):
        parse_behavior({"hairpin": True})
    with pytest.raises(ValueError, match="host_network_pods is 'both'"):
        parse_behavior({"host_network_pods": "both"})


def test_there_are_five_open_questions_with_two_answers_each() -> None:
    found = alternatives(PluginBehavior())
    assert len(found) == 5
    assert all(behaviour != PluginBehavior() for _, behaviour in found)
