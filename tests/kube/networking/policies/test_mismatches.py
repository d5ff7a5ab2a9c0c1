"""Reasons why a rule does not match a connection."""

from k8scourse.kube.machinery.fieldpath import format_path
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.mismatches import mismatches
from tests.support.networking.small_network import Object, asked, network, policy


def reasons(given: Object, source: str, target: str, port: int = 80, protocol: str = "TCP") -> list[tuple[str, ...]]:
    """Cause, place, what was wanted and what was found, for the only rule of a policy about incoming traffic."""
    side = asked(network(given), source, target, port, protocol)
    (finding,) = side.ingress.findings
    found = mismatches(finding, side.connection, "ingress", PluginBehavior())
    return [(one.cause, format_path(one.path).removeprefix("spec.ingress[0]."), one.wanted, one.found) for one in found]


def test_labels_that_fail_are_named_with_their_place() -> None:
    given = policy(
        "{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{podSelector: "
        "{matchLabels: {app: api, tier: back}, matchExpressions: [{key: app, operator: In, values: [api]}]}}]}]}"
    )
    assert reasons(given, "shop/web", "shop/db") == [
        ("pod label", "from[0].podSelector.matchLabels.app", "app=api", "web"),
        ("pod label", "from[0].podSelector.matchExpressions[0]", "app in (api)", "web"),
        ("pod label", "from[0].podSelector.matchLabels.tier", "tier=back", ""),
    ]


def test_a_pod_selector_alone_stays_in_its_namespace() -> None:
    given = policy("{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}]}]}")
    assert reasons(given, "test/web", "shop/db") == [("namespace", "from[0]", "shop", "test")]


def test_selectors_never_mean_what_is_outside() -> None:
    given = policy("{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{namespaceSelector: {}}]}]}")
    assert reasons(given, "203.0.113.1", "shop/db") == [("not a pod", "from[0]", "pods", "203.0.113.1")]


def test_ports_fail_by_protocol_number_or_name() -> None:
    given = policy(
        "{podSelector: {}, policyTypes: [Ingress], ingress: [{ports: "
        "[{protocol: UDP, port: 80}, {protocol: TCP, port: 8000, endPort: 8100}, {protocol: TCP, port: http}]}]}"
    )
    assert reasons(given, "shop/api", "shop/web") == [
        ("protocol", "ports[0].protocol", "UDP", "TCP"),
        ("port", "ports[1].port", "8000-8100", "80/TCP"),
        ("port name", "ports[2].port", "http", "8080/TCP"),
    ]


def test_addresses_fail_by_range_or_by_exception() -> None:
    given = policy(
        "{podSelector: {}, policyTypes: [Ingress], ingress: [{from: "
        "[{ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/24]}}, {ipBlock: {cidr: 192.168.0.0/16}}]}]}"
    )
    assert reasons(given, "shop/api", "shop/web") == [
        ("excluded", "from[0].ipBlock.except[0]", "10.0.0.0/24", "10.0.0.2"),
        ("range", "from[1].ipBlock.cidr", "192.168.0.0/16", "10.0.0.2"),
    ]
