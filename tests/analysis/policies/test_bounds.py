"""The set comparison agrees with the evaluation of single connections."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.analysis.policies.bounds import NAME_LABEL, PolicyComparison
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
PORTS = st.sampled_from([[], [{"port": 80}], [{"port": 80, "endPort": 90}], [{"protocol": "UDP"}]])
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


@pytest.mark.slow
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
    for source, target, (port, protocol) in product(ENDPOINTS, ENDPOINTS, [(80, "TCP"), (85, "TCP"), (1, "UDP")]):
        connection = Connection(source, target, port, protocol)
        assert allows(bound, connection) or not allows(book, connection)
