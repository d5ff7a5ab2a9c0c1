"""A Forbidden message leads back to the request that caused it."""

import pytest

from k8scourse.analysis.access.forbidden_messages import parse_forbidden_message
from k8scourse.analysis.access.request_attributes import build_request_info
from k8scourse.api import Cluster


@pytest.mark.parametrize(
    ("command", "action"),
    [
        ("get pods -A", ("list", "pods")),
        ("get node n1", ("get", "nodes", "ignored", "n1")),
        ("get namespace shop", ("get", "ns", None, "shop")),
        ("get deployment web -n shop --subresource=scale", ("get", "deploy/scale", "shop", "web")),
        ("get --raw /metrics", ("get", "/metrics")),
    ],
)
def test_every_attribute_of_the_request_is_recovered(command: str, action: tuple) -> None:
    cluster = Cluster()
    message = cluster.kubectl(command, user="ann").stderr
    assert parse_forbidden_message(message) == ("ann", build_request_info(cluster.view.registry, *action))
