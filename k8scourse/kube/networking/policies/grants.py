"""Compiles the NetworkPolicy rules for one port to pairs of class sets."""

from collections.abc import Iterator
from typing import NamedTuple

from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.classes import FAMILIES, EquivalenceClasses, SelectorResolver
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.rules import EGRESS, INGRESS, NAMESPACED, Block, Policy, Rule

Policies = tuple[Policy, ...]
Pair = tuple[int, int]
"""(source classes, destination classes). Each source may connect to each destination."""


class Grant(NamedTuple):
    """The combined effect of one namespace's policies in one direction."""

    isolated: int
    """The classes that some policy selects."""
    pairs: tuple[Pair, ...]


class RuleCompiler:
    """Compiles rules to pairs of class sets for one port."""

    def __init__(self, classes: EquivalenceClasses, port: int, protocol: str, behaviour: PluginBehavior) -> None:
        self._classes = classes
        self._selection = SelectorResolver(classes)
        self._port, self._protocol = port, protocol
        self._behaviour = behaviour

    def grants(self, book: PolicyIndex, direction: str) -> list[Grant]:
        """Return each namespace's grant in *direction*."""
        return [self._grant(policies, direction) for policies in book.by_namespace.values()]

    def _grant(self, policies: Policies, direction: str) -> Grant:
        isolated, pairs = 0, dict[int, int]()
        for policy in policies:
            rules = policy.rules[direction]
            if rules is None:
                continue
            subjects = self._selection.of(policy.subject)
            isolated |= subjects
            for rule in rules:
                for sources, targets in self.pairs(policy, rule, subjects, direction):
                    # Merge rules that have the same peers by combining their subjects.
                    key, value = (sources, targets) if direction == INGRESS else (targets, sources)
                    pairs[key] = pairs.get(key, 0) | value
        found = pairs.items() if direction == INGRESS else ((value, key) for key, value in pairs.items())
        return Grant(isolated, tuple((sources, targets) for sources, targets in found if sources and targets))

    def pairs(self, policy: Policy, rule: Rule, subjects: int, direction: str) -> Iterator[Pair]:
        """Yield the (sources, destinations) pairs that *rule* matches."""
        listening = self._classes.listening(rule.ports, self._port, self._protocol)
        if not listening:
            return
        for chosen, peers in self._peers(policy, rule, subjects, direction):
            yield (chosen, peers & listening) if direction == EGRESS else (peers, chosen & listening)

    def _peers(self, policy: Policy, rule: Rule, subjects: int, direction: str) -> Iterator[Pair]:
        """Yield (subjects, peers) pairs for a rule."""
        if not rule.peers:
            yield subjects, self._classes.all
            return
        found, blocks = 0, list[Block]()
        for peer in rule.peers:
            if isinstance(peer, Block):
                blocks.append(peer)
            else:
                found |= self._selection.of(peer)
        if direction == EGRESS:
            for block in blocks:
                found |= self._in_block(policy, block, "destination")
        yield subjects, found
        if direction == INGRESS and blocks:
            yield from self._from_blocks(policy, blocks, subjects)

    def _from_blocks(self, policy: Policy, blocks: list[Block], subjects: int) -> Iterator[Pair]:
        """Yield the ipBlock sources for each IP family, paired with the subjects in that family."""
        for family in FAMILIES:
            sources = 0
            for block in blocks:
                if (":" in block.cidr) == (family == 6):
                    sources |= self._in_block(policy, block, "source")
            if sources:
                yield subjects & self._classes.listening_in(family), sources

    def _in_block(self, policy: Policy, block: Block, role: str) -> int:
        found = self._classes.in_block(block, role)
        if policy.tier == NAMESPACED and not self._behaviour.ip_blocks_match_pods:
            return found & ~self._classes.pods
        return found
