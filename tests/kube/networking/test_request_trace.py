"""A trace is true only if its request has succeeded."""

import pytest

from k8scourse import Cluster


@pytest.mark.parametrize(
    ("url", "succeeds"),
    [
        ("http://web", True),
        ("tcp://web:80", True),
        ("https://example.com", True),
        ("http://web/no-such-page", False),
        ("http://web:81", False),
        ("http://no-such-service", False),
    ],
)
def test_a_failed_request_is_false(url: str, succeeds: bool) -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("run web --image=nginx --port=80 --expose", check=True)
    assert bool(cluster.request("web", url)) is succeeds
