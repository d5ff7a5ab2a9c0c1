"""Verdicts agree with the reference implementation, and compiled rules agree with the verdicts."""

from itertools import permutations

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as some

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.classes import EquivalenceClasses
from k8scourse.kube.networking.policies.endpoints import external_endpoint, node_endpoint
from k8scourse.kube.networking.policies.grants import RuleCompiler
from k8scourse.kube.networking.policies.policy_index import index_policies
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS, merge_matched_attributes
from k8scourse.kube.networking.policies.verdict import Connection, evaluate_connection
from tests.support.effort import examples
from tests.support.networking.clusters import (
    PORTS,
    PROTOCOLS,
    endpoints_of,
    many_pods,
    namespaces,
    policy_sets,
)
from tests.support.networking.reference import Truth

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


NODES = [
    {"metadata": {"name": name}, "status": {"addresses": [{"type": "InternalIP", "address": f"10.0.0.{number}"}]}}
    for number, name in enumerate(("n1", "n2"), 30)
]


@PATIENT
@given(many_pods(), namespaces(), policy_sets, asked, some.sampled_from(["node", "pods"]), some.booleans())
def test_compiled_rules_allow_what_the_single_verdicts_allow(
    pods: list[Object],
    spaces: list[Object],
    policies: list[Object],
    asked: tuple[int, str],
    host: str,
    blocks_match: bool,
) -> None:
    behavior = PluginBehavior(host_network_pods=host, ip_blocks_match_pods=blocks_match)
    book = index_policies(policy for policy in policies if policy["kind"] == "NetworkPolicy")
    beyond = [external_endpoint("10.0.0.6"), external_endpoint("203.0.113.9"), *map(node_endpoint, NODES)]
    ends = [*endpoints_of(pods, spaces), *beyond]
    classes = EquivalenceClasses(ends, merge_matched_attributes(one.interest for one in book.policies), behavior)
    compiler = RuleCompiler(classes, *asked, behavior)

    def allows(direction: str, source: int, target: int) -> bool:
        grants = compiler.grants(book, direction)
        subject = source if direction == EGRESS else target
        pairs = [pair for grant in grants for pair in grant.pairs]
        is_granted = any(sources & source and targets & target for sources, targets in pairs)
        return is_granted or not any(grant.isolated & subject for grant in grants)

    for source, target in permutations(ends, 2):
        # Classes do not tell that a node can always reach its own Pods.
        if source.node == target.node and source.is_selectable(behavior) != target.is_selectable(behavior):
            continue
        masks = 1 << classes.number_of[source], 1 << classes.number_of[target]
        verdict = evaluate_connection(Connection(source, target, *asked), book, behavior)
        assert all(allows(direction, *masks) for direction in DIRECTIONS) == verdict.allowed
