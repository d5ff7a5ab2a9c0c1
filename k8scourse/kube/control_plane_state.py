"""Which parts of the control plane run. No object can record that, because nothing is stored while they are down."""

from typing import Literal, NamedTuple

MemberRole = Literal["leader", "follower", "learner", "running", "cut off", "down"]
"""A member is only `running` if there is no leader to follow."""


class NodeInventory(NamedTuple):
    """What the first control plane node runs and stores.

    Attributes:
        programs: The static Pods that can run.
        directory: The data directory of the running etcd, or "".
        directories: The data directories on its disk.
        snapshots: The revision of each snapshot file, by its path.
    """

    programs: frozenset[str]
    directory: str
    directories: frozenset[str]
    snapshots: dict[str, int]


class MemberState(NamedTuple):
    """A member of etcd, under the number that `etcd stop` takes."""

    number: int
    role: MemberRole
    is_voter: bool


class ControlPlaneState(NamedTuple):
    """The control plane at one moment.

    Attributes:
        api_problem: Why no API server is running, or "".
        has_quorum: Whether etcd has a leader that reaches a quorum.
        members: Those of etcd, if it has several.
        inventory: That of the first node, if an addon simulates the machines.
    """

    api_problem: str = ""
    has_quorum: bool = True
    members: tuple[MemberState, ...] = ()
    inventory: NodeInventory | None = None
