"""The smallest change that lets a connection pass, and what else it opens."""

from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings

from k8scourse.analysis.policies.suggested_edits import ConnectionFix, FieldEdit, suggest_fixes
from k8scourse.kube.machinery.fieldpath import format_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.differences import difference
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import Connection
from tests.kube.networking.policies.clusters import many_pods, namespaces, policy_sets
from tests.kube.networking.policies.small_network import asked, incoming, network, policy


def told(change: FieldEdit) -> tuple[str, str, Any]:
    """A change in short: whose field, which, its new value."""
    return change.obj["metadata"]["name"], format_path(change.path), change.new


def found_for(given: ClusterNetwork, source: str, target: str, port: int = 80) -> list[ConnectionFix]:
    """What would let a connection pass."""
    return suggest_fixes(given, asked(given, source, target, port))


def test_a_label_that_is_all_that_is_missing_comes_first() -> None:
    rule = incoming("db", "[{from: [{podSelector: {matchLabels: {role: client}}}]}]")
    first, *_ = found_for(network(rule), "shop/web", "shop/db")
    assert [told(change) for change in first.changes] == [("web", "metadata.labels.role", "client")]
    assert not first.effects


def test_the_port_of_a_service_is_corrected_to_that_of_the_pod() -> None:
    rule = incoming("web", "[{ports: [{protocol: TCP, port: 80}]}]")
    first, *_ = found_for(network(rule), "shop/api", "shop/web", 8080)
    assert [told(change) for change in first.changes] == [("p", "spec.ingress[0].ports[0].port", 8080)]
    assert {source for source, _ in first.effects.opened} == {"shop/db", "test/web"}


def test_a_direction_without_a_rule_is_taken_out() -> None:
    rule = "{podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress, Egress], egress: [{}]}"
    first, *_ = found_for(network(policy(rule)), "shop/api", "shop/web")
    assert [told(change) for change in first.changes] == [("p", "spec.policyTypes", ["Egress"])]


def test_two_sides_that_refuse_need_a_change_each() -> None:
    closed = policy("{podSelector: {}, policyTypes: [Ingress, Egress]}")
    first, *_ = found_for(network(closed), "shop/api", "shop/db")
    assert {path.split("[")[0] for _, path, _ in map(told, first.changes)} == {"spec.egress", "spec.ingress"}
    assert not first.effects.closed


def test_a_pass_instead_of_a_deny_of_the_cluster() -> None:
    spec = {
        "tier": "Admin",
        "priority": 1,
        "subject": {"namespaces": {}},
        "ingress": [{"action": "Deny", "from": [{"namespaces": {}}]}],
    }
    given = network({"kind": "ClusterNetworkPolicy", "metadata": {"name": "c"}, "spec": spec})
    (only,) = found_for(given, "shop/api", "shop/db")
    assert [told(change) for change in only.changes] == [("c", "spec.ingress[0].action", "Pass")]


@pytest.mark.slow
@settings(max_examples=60, deadline=None, suppress_health_check=list(HealthCheck))
@given(many_pods(), namespaces(), policy_sets)
def test_remedies_do_what_they_say(pods: list[Object], spaces: list[Object], policies: list[Object]) -> None:
    given = ClusterNetwork(pods, spaces, (), policies)
    source, target = given.endpoints[0], given.endpoints[-1]
    for remedy in suggest_fixes(given, given.evaluate(Connection(source, target, 80))):
        edited: dict[int, tuple[Any, Any]] = {}
        for change in remedy.changes:
            old, now = edited.get(id(change.obj), (change.obj, change.obj))
            edited[id(change.obj)] = old, set_path(now, change.path, change.new)
        parts = [[edited.get(id(item), (item, item))[1] for item in items] for items in (pods, spaces, policies)]
        after = ClusterNetwork(parts[0], parts[1], (), parts[2])
        was, now = given.reach(80), after.reach(80)
        pairs = [(a, b) for a in range(len(pods)) for b in range(len(pods))]
        opened = [
            (str(given.endpoints[a]), str(given.endpoints[b]))
            for a, b in pairs
            if now.allows(after.endpoints[a], after.endpoints[b])
            and not was.allows(given.endpoints[a], given.endpoints[b])
        ]
        assert sorted([*remedy.effects.opened, (str(source), str(target))]) == sorted(opened)


def test_a_difference_names_the_pairs() -> None:
    before = network()
    after = before.with_policies([policy("{podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]}")])
    first = before.reach(80, interest=after.reach(80).classes.interest)
    found = difference(first, after.reach(80, before=first))
    assert found.closed == (("shop/api", "shop/db"), ("shop/web", "shop/db"), ("test/web", "shop/db"))
    assert not found.opened
