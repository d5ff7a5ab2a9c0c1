"""The set comparison agrees with the evaluation of single connections."""

from ipaddress import IPv4Address, ip_network
from itertools import combinations_with_replacement, permutations, product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.analysis.policies import bounds
from k8scourse.analysis.policies.bounds import (
    MAX_PORT_RANGES,
    NAME_LABEL,
    OTHER_VALUE,
    PolicyComparison,
    TooComplexError,
    is_public,
    outside_connections,
)
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint, external_endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.policy_index import PolicyIndex, index_policies
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection

SELECTORS = st.sampled_from(
    [
        {},
        {"matchLabels": {"a": "1"}},
        {"matchLabels": {"a": "1", "b": "1"}},
        {"matchExpressions": [{"key": "a", "operator": "Exists"}]},
        {"matchExpressions": [{"key": "b", "operator": "NotIn", "values": ["1"]}]},
    ]
)
PEERS = st.one_of(
    st.fixed_dictionaries({"podSelector": SELECTORS}, optional={"namespaceSelector": SELECTORS}),
    st.sampled_from([{"ipBlock": {"cidr": "8.0.0.0/8"}}, {"ipBlock": {"cidr": "0.0.0.0/0", "except": ["8.8.0.0/16"]}}]),
)
PORTS = st.sampled_from(
    [
        [],
        [{"port": 80}],
        [{"port": 81}],
        [{"port": 80, "endPort": 81}],
        [{"port": 80, "endPort": 82}],
        [{"protocol": "UDP"}],
    ]
)
NETWORK = ClusterNetwork([], [{"metadata": {"name": "default", "labels": {NAME_LABEL: "default"}}}])
LABELS = [{}, {"a": "1"}, {"a": "2"}, {"b": "1"}, {"a": "1", "b": "1"}]
ENDPOINTS = [
    *map(external_endpoint, ("8.8.8.8", "8.1.1.1", "1.1.1.1")),
    *(Endpoint(POD, f"p{n}", "default", ("10.244.0.9",), labels) for n, labels in enumerate(LABELS)),
    *(Endpoint(POD, f"q{n}", f"other{n}", ("10.244.0.9",), labels, labels) for n, labels in enumerate(LABELS)),
]


@st.composite
def policies(draw: st.DrawFn) -> dict[str, Any]:
    direction, side = draw(st.sampled_from([("ingress", "from"), ("egress", "to")]))
    rules = draw(st.lists(st.fixed_dictionaries({side: st.lists(PEERS, max_size=2), "ports": PORTS}), max_size=2))
    spec = {"podSelector": draw(SELECTORS), "policyTypes": [direction], direction: rules}
    return {"kind": "NetworkPolicy", "metadata": {"name": "p"}, "spec": spec}


@settings(max_examples=60, deadline=None)
@given(st.lists(policies(), max_size=2), st.lists(policies(), max_size=1), st.lists(policies(), max_size=1))
def test_a_difference_is_found_exactly_if_there_is_one(shared: list[Any], first: list[Any], second: list[Any]) -> None:
    book, bound = index_policies([*shared, *first]), index_policies([*shared, *second])

    def allows(index: PolicyIndex, connection: Connection) -> bool:
        return evaluate_connection(connection, index, NETWORK.behaviour).allowed

    found = PolicyComparison(NETWORK, [book, bound]).first_extra(book, bound)
    if found is not None:
        assert allows(book, found) and not allows(bound, found)
        return
    for source, target, (port, protocol) in product(
        ENDPOINTS, ENDPOINTS, [(80, "TCP"), (81, "TCP"), (82, "TCP"), (1, "UDP")]
    ):
        connection = Connection(source, target, port, protocol)
        assert allows(bound, connection) or not allows(book, connection)


def allowing(direction: str, *rules: dict[str, Any]) -> dict[str, Any]:
    spec = {"podSelector": {}, "policyTypes": [direction], direction: list(rules)}
    return {"kind": "NetworkPolicy", "metadata": {"name": "p"}, "spec": spec}


def first_extra(wider: dict[str, Any], bound: dict[str, Any], network: ClusterNetwork = NETWORK, **options: bool):
    books = [index_policies([wider]), index_policies([bound])]
    return PolicyComparison(network, books, **options).first_extra(*books)


@pytest.mark.parametrize(("first", "last"), list(combinations_with_replacement(range(78, 83), 2)))
def test_a_range_of_ports_is_too_wide_as_soon_as_it_has_one_neighboring_port(first: int, last: int) -> None:
    bound = allowing("ingress", {"ports": [{"port": 79, "endPort": 81}]})
    found = first_extra(allowing("ingress", {"ports": [{"port": first, "endPort": last}]}), bound)
    assert (found and found.port) == (78 if first == 78 else 82 if last == 82 else None)


@pytest.mark.parametrize(
    "block", ["203.0.113.6/31", "203.0.113.8/31", "10.244.1.2/31", "2001:db8::2/127", "fd00:10:244::2/127"]
)
def test_one_address_beside_the_permitted_ones_is_found(block: str) -> None:
    def to(cidr: object) -> dict[str, Any]:
        return allowing("egress", {"to": [{"ipBlock": {"cidr": str(cidr)}}]})

    for permitted, extra in permutations(ip_network(block)):
        found = first_extra(to(block), to(ip_network(permitted)), with_ipv6=True)
        assert found.destination.address == str(extra)
        assert (found.destination.kind == POD) == block.startswith(("10.", "fd00"))
        assert first_extra(to(ip_network(permitted)), to(block), with_ipv6=True) is None


def test_ipv6_counts_only_on_request_and_only_if_a_policy_mentions_it() -> None:
    every_ipv4 = allowing("egress", {"to": [{"ipBlock": {"cidr": "0.0.0.0/0"}}, {"namespaceSelector": {}}]})
    assert first_extra(allowing("egress", {}), every_ipv4, with_ipv6=True) is None
    assert first_extra(allowing("egress", {"to": [{"ipBlock": {"cidr": "::/0"}}]}), every_ipv4) is None


def test_the_example_is_port_80_between_two_existing_pods_that_have_their_own_address() -> None:
    def pod(name: str, address: str | None, **spec: bool) -> dict[str, Any]:
        return {"metadata": {"name": name, "namespace": "default"}, "spec": spec, "status": {"podIP": address}}

    pods = [
        pod("waiting", None),
        pod("agent", "192.168.0.1", hostNetwork=True),
        pod("a", "10.244.0.1"),
        pod("b", "10.244.0.2"),
    ]
    policies = allowing("ingress", {"from": [{"podSelector": {}}]}), allowing("ingress")
    found = first_extra(*policies, ClusterNetwork(pods, NETWORK.namespaces))
    assert ({found.source.name, found.destination.name}, found.port) == ({"a", "b"}, 80)
    alone = first_extra(*policies, ClusterNetwork(pods[:3], NETWORK.namespaces))
    assert not alone.source.is_same(alone.destination)


def test_the_limit_on_port_ranges_is_inclusive() -> None:
    def with_ranges(count: int) -> dict[str, Any]:
        return allowing("ingress", {"ports": [{"port": port} for port in range(1, count)]})

    assert first_extra(with_ranges(MAX_PORT_RANGES), allowing("ingress", {})) is None
    with pytest.raises(TooComplexError):
        first_extra(with_ranges(MAX_PORT_RANGES + 1), allowing("ingress", {}))


def test_the_limit_on_endpoints_is_inclusive(monkeypatch: pytest.MonkeyPatch) -> None:
    # The Pod network divides the addresses into three ranges, and a new Pod can be in `default` or in a new namespace.
    monkeypatch.setattr(bounds, "MAX_ENDPOINTS", 5)
    assert first_extra(allowing("ingress"), allowing("ingress")) is None
    monkeypatch.setattr(bounds, "MAX_ENDPOINTS", 4)
    with pytest.raises(TooComplexError):
        first_extra(allowing("ingress"), allowing("ingress"))


@pytest.mark.parametrize(("key_count", "namespace_count"), [(12, 1), (6, 64)])
def test_too_many_kinds_of_pods_are_refused_in_one_namespace_or_in_all_together(key_count, namespace_count) -> None:
    peers = [{"podSelector": {"matchLabels": {f"k{n}": "v"}}, "namespaceSelector": {}} for n in range(key_count)]
    network = ClusterNetwork([], [{"metadata": {"name": f"n{n}"}} for n in range(namespace_count)])
    with pytest.raises(TooComplexError):
        first_extra(allowing("ingress", {"from": peers}), allowing("ingress"), network)


def test_the_labels_that_policies_use_in_different_namespaces_do_not_multiply() -> None:
    own = [{"podSelector": {"matchLabels": {f"k{n}": "v"}}} for n in range(6)]
    team = {"matchLabels": {"team": "a"}}
    foreign = [{"podSelector": {"matchLabels": {f"j{n}": "v"}}, "namespaceSelector": team} for n in range(6)]
    assert first_extra(allowing("ingress", {"from": own + foreign}), allowing("ingress", {})) is None


def test_the_connections_to_the_internet_cover_each_public_range_of_a_policy() -> None:
    policy = allowing("egress", {"to": [{"ipBlock": {"cidr": cidr}} for cidr in ("10.1.0.0/16", "240.0.0.0/8")]})
    network = ClusterNetwork([], NETWORK.namespaces, policies=[policy])
    addresses = {one.destination.address for one in outside_connections(network, ENDPOINTS[-1])}
    assert "240.0.0.1" in addresses
    assert not any(address.startswith("10.") for address in addresses)
    assert [is_public(IPv4Address(address)) for address in ("172.31.255.255", "172.32.0.0")] == [False, True]


def test_a_policy_cannot_hide_behind_the_value_that_stands_for_all_others() -> None:
    def from_pods(selector: dict[str, Any]) -> dict[str, Any]:
        return allowing("ingress", {"from": [{"podSelector": selector}]})

    any_value = {"matchExpressions": [{"key": "a", "operator": "Exists"}]}
    assert first_extra(from_pods(any_value), from_pods({"matchLabels": {"a": OTHER_VALUE}})) is not None


@pytest.mark.parametrize("existing", ["default", OTHER_VALUE])
@pytest.mark.parametrize(
    ("selector", "is_possible"),
    [
        ({"matchLabels": {NAME_LABEL: "shop"}}, True),
        ({"matchLabels": {NAME_LABEL: "shop", "team": "a"}}, True),
        ({"matchLabels": {NAME_LABEL: "shop", "team": "b"}}, False),
        ({"matchLabels": {NAME_LABEL: "later", "team": "b"}}, True),
        ({"matchLabels": {"team": "b"}}, True),
        ({"matchExpressions": [{"key": NAME_LABEL, "operator": "DoesNotExist"}]}, False),
    ],
)
def test_a_namespace_keeps_its_labels_and_a_new_one_needs_a_new_name(existing, selector, is_possible) -> None:
    names = dict.fromkeys(("default", "shop", existing))
    namespaces = [{"metadata": {"name": name, "labels": {NAME_LABEL: name, "team": "a"}}} for name in names]
    wider = allowing("ingress", {"from": [{"namespaceSelector": selector}]})
    assert (first_extra(wider, allowing("ingress"), ClusterNetwork([], namespaces)) is not None) == is_possible


def test_a_named_port_that_no_pod_declares_yet_is_an_opening() -> None:
    assert first_extra(allowing("ingress", {"ports": [{"port": "admin"}]}), allowing("ingress")) is not None
