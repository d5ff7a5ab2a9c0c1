"""Cluster-wide and pairwise reachability both agree with the reference implementation."""

from __future__ import annotations

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as some

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.endpoints import external_endpoint, node_endpoint
from k8scourse.kube.networking.policies.policy_index import index_policies
from k8scourse.kube.networking.policies.reach import reach
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection
from tests.effort import examples
from tests.kube.networking.policies.clusters import (
    PORTS,
    PROTOCOLS,
    endpoints_of,
    many_pods,
    namespaces,
    pods,
    policy_sets,
)
from tests.kube.networking.policies.reference import Truth

pytestmark = pytest.mark.slow

PATIENT = settings(max_examples=examples(40), deadline=None, suppress_health_check=list(HealthCheck))

asked = some.tuples(some.sampled_from(PORTS), some.sampled_from(PROTOCOLS))


@PATIENT
@given(many_pods(), namespaces(), policy_sets, asked)
def test_single_verdicts_are_what_the_plain_rules_say(
    pods: list[Object], spaces: list[Object], policies: list[Object], asked: tuple[int, str]
) -> None:
    truth, book, ends = Truth(spaces, policies), index_policies(policies), endpoints_of(pods, spaces)
    for source, speaking in zip(pods, ends, strict=True):
        for target, listening in zip(pods, ends, strict=True):
            found = evaluate_connection(Connection(speaking, listening, *asked), book, PluginBehavior())
            assert found.allowed == truth.passes(source, target, *asked), found


@PATIENT
@given(many_pods(), namespaces(), policy_sets, asked, some.sampled_from(["node", "pods"]), some.booleans())
def test_the_matrix_is_made_of_the_single_verdicts(
    pods: list[Object],
    spaces: list[Object],
    policies: list[Object],
    asked: tuple[int, str],
    host: str,
    blocks_match: bool,
) -> None:
    behaviour = PluginBehavior(host_network_pods=host, ip_blocks_match_pods=blocks_match)
    book, ends = index_policies(policies), endpoints_of(pods, spaces)
    found = reach(ends, book, *asked, behaviour)
    single = {
        (a, b): evaluate_connection(Connection(a, b, *asked), book, behaviour).allowed for a in ends for b in ends
    }
    assert {(a, b): found.allows(a, b) for a in ends for b in ends} == single
    assert found.count() == sum(allowed for (a, b), allowed in single.items() if a is not b)


NODES = [
    {"metadata": {"name": name}, "status": {"addresses": [{"type": "InternalIP", "address": f"10.0.0.{number}"}]}}
    for number, name in enumerate(("n1", "n2"), 30)
]


@PATIENT
@given(many_pods(), namespaces(), policy_sets, asked)
def test_nodes_and_addresses_outside_are_ends_like_pods(
    pods: list[Object], spaces: list[Object], policies: list[Object], asked: tuple[int, str]
) -> None:
    book, behaviour = index_policies(policies), PluginBehavior()
    beyond = [external_endpoint("10.0.0.6"), external_endpoint("203.0.113.9"), *map(node_endpoint, NODES)]
    ends = [*endpoints_of(pods, spaces), *beyond]
    found = reach(ends, book, *asked)
    for source in ends:
        for target in ends:
            assert (
                found.allows(source, target)
                == evaluate_connection(Connection(source, target, *asked), book, behaviour).allowed
            )


@PATIENT
@given(many_pods(), namespaces(), policy_sets, policy_sets, asked, pods(9), some.data())
def test_an_answer_that_follows_changes_is_the_one_made_again(
    pods: list[Object],
    spaces: list[Object],
    policies: list[Object],
    more: list[Object],
    asked: tuple[int, str],
    newcomer: Object,
    data: some.DataObject,
) -> None:
    ends, book = endpoints_of(pods, spaces), index_policies(policies)
    found = reach(ends, book, *asked)
    kept = data.draw(some.lists(some.sampled_from(ends), unique=True))
    chosen = data.draw(some.lists(some.integers(0, 9), unique=True))
    renewed = [policy for number, policy in enumerate([*policies, *more]) if number in chosen]
    changes = (
        ([*kept, *endpoints_of([newcomer], spaces)], book),
        (ends, index_policies(renewed, book)),
        (endpoints_of(pods, data.draw(namespaces())), book),
    )
    for present, rules in changes:
        found = reach(present, rules, *asked, before=found)
        anew = reach(present, rules, *asked)
        for source in present:
            for target in present:
                assert found.allows(source, target) == anew.allows(source, target)
