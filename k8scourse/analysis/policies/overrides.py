"""Names the other policies that allow more than a policy does, or that are evaluated before it."""

from collections.abc import Iterator, Sequence
from itertools import chain

from k8scourse.analysis.policies.descriptions import rule_text
from k8scourse.analysis.policies.linter import covers
from k8scourse.kube.machinery.text import join_shortened
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.rules import (
    ADMIN,
    BASELINE,
    DIRECTIONS,
    EGRESS,
    INGRESS,
    NAMESPACED,
    Policy,
    Rule,
)

_TIERS = (ADMIN, NAMESPACED, BASELINE)
_VERBS = {INGRESS: "accept", EGRESS: "connect to"}
_MAX_SHOWN = 3


def describe_overrides(policy: Policy, selected: Sequence[Endpoint], book: PolicyIndex) -> list[str]:
    """Return a sentence for each other policy that overrides *policy* for some of the Pods that it has *selected*."""
    overrides = []
    related = set(chain(*book.tiers.values(), *(book.policies_for(pod, way) for pod in selected for way in DIRECTIONS)))
    for other in filter(related.__contains__, book.policies):
        pods = [str(pod) for pod in selected if other.subject.match(pod)]
        if pods and other is not policy:
            overrides += [
                (other, *override) for override in _overrides(policy, other, join_shortened(pods, _MAX_SHOWN))
            ]
    overrides.sort(key=lambda override: not override[2])
    sentences = [sentence for _, sentence, _ in overrides[:_MAX_SHOWN]]
    if further := dict.fromkeys(other.name for other, _, _ in overrides[_MAX_SHOWN:]):
        sentences.append(f"Further rules for these pods are in {join_shortened(list(further), _MAX_SHOWN)}.")
    return sentences


def _overrides(policy: Policy, other: Policy, pods: str) -> Iterator[tuple[str, bool]]:
    """Yield a sentence for each direction in which *other* overrides *policy*, and whether it does for all traffic."""
    for direction, verb in _VERBS.items():
        own_rules = policy.rules[direction]
        rules = other.rules[direction]
        if own_rules is None or rules is None:
            continue
        if policy.tier == other.tier == NAMESPACED:
            wider = [rule for rule in rules if not any(covers(own, rule) for own in own_rules)]
            is_open = any(map(_matches_all, wider))
            allowed = "everything" if is_open else "; or ".join(rule_text(rule, direction) for rule in wider)
            if allowed:
                yield f"{other} allows more: it lets {pods} {verb} {allowed}.", is_open
        elif _rank(other) < _rank(policy) and other.tier == NAMESPACED:
            yield f"{other} decides the {direction} of {pods} instead.", True
        elif _rank(other) < _rank(policy) and rules:
            actions = "; ".join(f"{rule.action} {rule_text(rule, direction)}" for rule in rules)
            yield f"{other} is evaluated first for the {direction} of {pods}: {actions}.", True


def _matches_all(rule: Rule) -> bool:
    return not (rule.peers or rule.ports)


def _rank(policy: Policy) -> tuple[int, int]:
    return _TIERS.index(policy.tier), policy.priority
