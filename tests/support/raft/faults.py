"""Seeded fault injection for a Raft group with concurrent client reads and writes.

Faults include crashes, partitions, lost and reordered messages, early elections, stalled disks, and torn writes. A
schedule is plain data, so it can be replayed, minimized, and displayed.
"""

import random
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from k8scourse.kube.etcd.raft.group import Group
from tests.support.raft.histories import Clients


class FaultStep(NamedTuple):
    """One step of a fault schedule. *node* is the affected node, and *message_index* selects an in-flight message."""

    kind: str
    node: int = 0
    message_index: int = 0
    groups: tuple[tuple[int, ...], ...] = ()


WEIGHTS = {
    "deliver": 60,
    "drop": 6,
    "tick": 8,
    "propose": 8,
    "read": 6,
    "campaign": 4,
    "crash": 3,
    "restart": 6,
    "partition": 2,
    "heal": 3,
    "stall": 2,
    "resume": 4,
    "tear": 1,
}
"""The relative frequency of each step type."""


def schedule(seed: int, nodes: Iterable[int], length: int) -> Iterator[FaultStep]:
    """Yield *length* steps generated deterministically from *seed*."""
    rng = random.Random(seed)
    members = tuple(nodes)
    for _ in range(length):
        what = rng.choices(list(WEIGHTS), list(WEIGHTS.values()))[0]
        node = rng.choice(members)
        if what == "partition":
            side = tuple(member for member in members if rng.random() < 0.5)
            yield FaultStep(what, groups=(side, tuple(member for member in members if member not in side)))
        else:
            yield FaultStep(what, node, rng.randrange(1 << 30))


def run_step(group: Group, step: FaultStep, value: str, clients: Clients) -> None:
    """Run *step*, using *value* if it is a write. A step that does not apply in the current state is ignored."""
    waiting = len(group.in_flight)
    if step.kind == "deliver" and waiting:
        group.deliver_one(step.message_index % waiting)
    elif step.kind == "drop" and waiting:
        group.drop_one(step.message_index % waiting)
    elif step.kind == "tick":
        group.tick(step.node)
    elif step.kind == "propose":
        clients.write(step.node, value)
    elif step.kind == "read":
        clients.read(step.node)
    elif step.kind == "stall":
        group.stall(step.node)
    elif step.kind == "resume":
        group.resume(step.node)
    elif step.kind == "tear":
        group.tear(step.node)
    elif step.kind == "campaign":
        group.campaign(step.node)
    elif step.kind == "crash":
        group.crash(step.node)
    elif step.kind == "restart":
        group.restart(step.node)
    elif step.kind == "partition":
        group.partition(step.groups)
    elif step.kind == "heal":
        group.heal()


def run_schedule(group: Group, steps: Iterable[FaultStep]) -> None:
    """Run all *steps*, then heal the network, restart all nodes, and let the group recover.

    Raises InvariantViolationError if the client history is not linearizable.
    """
    clients = Clients(group)
    for number, step in enumerate(steps):
        run_step(group, step, f"v{number}", clients)
        clients.collect_responses()
    group.heal()
    for node in group.members:
        group.resume(node)
        group.restart(node)
    group.run_ticks(8 * int(group.options.get("election_tick", 10)))
    clients.check()


def minimize_schedule(group: Group, steps: list[FaultStep], fails: type[Exception]) -> list[FaultStep]:
    """Remove the steps that are not needed to raise *fails*, starting from the state in *group*."""
    size = len(steps)
    while size:
        place = 0
        while place < len(steps):
            tried = steps[:place] + steps[place + size :]
            try:
                run_schedule(group.fork(), tried)
            except fails:
                steps = tried
            else:
                place += size
        size //= 2
    return steps
