"""Partitions the port range at rule boundaries so that one query covers each interval."""

from collections.abc import Iterable
from itertools import pairwise

from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.rules import LAST_PORT

Span = tuple[int, int]
"""An inclusive port range."""


def partition_ports(book: PolicyIndex, endpoints: Iterable[Endpoint], protocol: str) -> list[Span]:
    """Return the port ranges within which all policies behave the same."""
    cuts = {1, LAST_PORT + 1}
    names: set[str] = set()
    for policy in book.policies:
        for rules in policy.rules.values():
            for entry in (entry for rule in rules or () for entry in rule.ports):
                if entry.name:
                    names.add(entry.name)
                elif entry.protocol == protocol:
                    cuts.update((entry.first, entry.last + 1))
    for end in endpoints if names else ():
        for name, port_protocol, number in end.ports:
            if name in names and port_protocol == protocol:
                cuts.update((number, number + 1))
    starts = sorted(cuts)
    return [(first, after - 1) for first, after in pairwise(starts)]
