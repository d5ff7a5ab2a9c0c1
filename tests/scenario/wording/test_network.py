"""A described connection has its direction, its port and its verdict."""

import pytest

from k8scourse.scenario.wording.network import connect, connect_matrix


@pytest.mark.parametrize(
    ("argument", "text"),
    [
        ({"to": "b", "allowed": True, "port": 80}, "a can connect to b on port 80"),
        ({"to": "b", "allowed": False, "port": 53, "protocol": "UDP"}, "a cannot connect to b on port 53/UDP"),
        ({"to": "svc/b", "allowed": True}, "a can connect to the Service b"),
        ({"to": "b"}, None),
    ],
)
def test_a_connection_is_described_from_its_source(argument, text):
    assert connect({"from": "a", **argument}) == text


def test_a_matrix_lists_the_pairs_with_the_stated_verdict():
    assert connect_matrix({"pods": ["a", "b"], "denied": [["b", "a"]]}).endswith("are denied: b to a")
    assert connect_matrix({"pods": ["a", "b"], "allowed": []}).endswith("are allowed: none")
