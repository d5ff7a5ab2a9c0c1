"""The estimate of etcd's performance."""

import pytest

from k8scourse.views.consensus.speed import speed


@pytest.mark.parametrize(("clients", "limit"), [(1, "disk and network latency"), (10_000, "the leader's CPU")])
def test_the_headline_rounds_the_estimate_and_names_the_bottleneck(clients, limit):
    conditions = {"fsync": 2, "round_trip": 1, "members": 5, "clients": clients}
    picture = speed(**conditions)
    headline = picture.text.splitlines()[0]
    numbers = [float(word.replace(",", "")) for word in headline.split() if word[0].isdigit()]
    assert picture.data.items() >= conditions.items()
    assert numbers == pytest.approx([picture.data["writes"], picture.data["latency"]], rel=0.05)
    assert headline.endswith(limit)
    assert picture.text.splitlines()[-1] == speed().text.splitlines()[-1]  # The benchmarks have their own conditions.
