"""Which volume a claim gets (kubernetes: pkg/controller/volume/persistentvolume/index_test.go)."""

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.matching import (
    BindingRule,
    ClaimRefTarget,
    best_match,
    claim_ref_target,
    claim_requirements,
    first_obstacle,
    match_table,
    volume_properties,
)

MODES = ("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany")


def volume(name: str, size: str = "5Gi", modes: tuple[str, ...] = MODES[:1], **spec: Any) -> Object:
    content = {"capacity": {"storage": size}, "accessModes": list(modes), **spec}
    return {"metadata": {"name": name}, "spec": content, "status": {"phase": "Available"}}


def claim(size: str = "3Gi", modes: tuple[str, ...] = MODES[:1], **spec: Any) -> Object:
    content = {"accessModes": list(modes), "resources": {"requests": {"storage": size}}, **spec}
    return {"metadata": {"name": "c", "namespace": "n", "uid": "1"}, "spec": content}


def rule(one: Object, wanted: Object, **how: Any) -> BindingRule | None:
    return first_obstacle(volume_properties(one), claim_requirements(wanted), claim_ref_target(one, wanted), **how)


def test_each_rule_has_its_turn() -> None:
    assert rule(volume("v"), claim()) is None
    assert rule(volume("v"), claim(modes=MODES[2:])) is BindingRule.ACCESS_MODES
    assert rule(volume("v", claimRef={"namespace": "n", "name": "other"}), claim()) is BindingRule.CLAIMED
    assert rule(volume("v", "2Gi"), claim()) is BindingRule.SIZE
    assert rule(volume("v", volumeMode="Block"), claim()) is BindingRule.VOLUME_MODE
    assert rule(volume("v", volumeAttributesClassName="a"), claim()) is BindingRule.ATTRIBUTES
    assert rule(volume("v", storageClassName="gold"), claim()) is BindingRule.CLASS
    assert rule(volume("v"), claim(selector={"matchLabels": {"a": "b"}})) is BindingRule.SELECTOR
    assert rule({**volume("v"), "status": {"phase": "Released"}}, claim()) is BindingRule.PHASE
    assert rule(volume("v"), claim(), delayed=True) is BindingRule.FIRST_CONSUMER
    assert rule(volume("v"), claim(), delayed=True, reachable=False) is BindingRule.NODE


def test_an_earlier_claim_of_the_same_name_is_another_claim() -> None:
    reference = {"namespace": "n", "name": "c"}
    assert claim_ref_target(volume("v", claimRef=reference), claim()) is ClaimRefTarget.THIS
    assert claim_ref_target(volume("v", claimRef={**reference, "uid": "0"}), claim()) is ClaimRefTarget.ANOTHER


sizes = st.sampled_from(["1Gi", "3Gi", "1024Mi", "8Gi"])
modes = st.sets(st.sampled_from(MODES), min_size=1).map(lambda found: tuple(sorted(found)))
classes = st.sampled_from([{}, {"storageClassName": "gold"}])
volumes = st.lists(st.tuples(sizes, modes, classes), max_size=8).map(
    lambda found: [volume(f"v{number}", size, mode, **more) for number, (size, mode, more) in enumerate(found)]
)


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(volumes, sizes, modes, classes, st.randoms(use_true_random=False))
def test_the_winner_fits_and_no_order_changes_it(
    there: list[Object], size: str, mode: tuple[str, ...], more: Object, random: Any
) -> None:
    wanted = claim(size, mode, **more)
    best = best_match(wanted, there, delayed=False)
    fitting = [one for one in there if rule(one, wanted) is None]
    assert (best is None) == (not fitting)
    if best is not None:
        assert best in fitting
        assert len(best["spec"]["accessModes"]) == min(len(one["spec"]["accessModes"]) for one in fitting)
    shuffled = list(there)
    random.shuffle(shuffled)
    assert best_match(wanted, shuffled, delayed=False) is best


@settings(max_examples=100, deadline=None)
@given(volumes, st.lists(st.tuples(sizes, modes, classes), max_size=6))
def test_the_table_says_what_the_rule_says(there: list[Object], wanted: list[Any]) -> None:
    claims = [claim(size, mode, **more) for size, mode, more in wanted]
    if there:
        there[0]["spec"]["claimRef"] = {"namespace": "n", "name": "c"}
    expected = [[rule(one, asked) for one in there] for asked in claims]
    assert match_table(claims, there, frozenset()) == expected
