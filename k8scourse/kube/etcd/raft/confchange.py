"""Raft membership changes for voters and learners (etcd-io/raft: confchange).

Adding or removing one voter is safe because the old and new quorums always overlap. Larger changes go through a joint
configuration, in which both quorums must agree.
"""

from typing import NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft import quorum
from k8scourse.kube.etcd.raft.progress import Inflights, Progress
from k8scourse.kube.etcd.raft.types import ADD_LEARNER, ADD_VOTER, REMOVE, ConfChangeSingle, ConfState


class ConfChangeError(K8sCourseError, ValueError):
    """Raised, with etcd's message, for an unsafe configuration change."""


class Config(NamedTuple):
    """The active membership. *outgoing* holds the old voters in a joint configuration and is otherwise empty.

    *learners_next* holds outgoing voters that become learners on leaving the joint configuration, because a node cannot
    be both at once.
    """

    voters: frozenset[int] = frozenset()
    outgoing: frozenset[int] = frozenset()
    learners: frozenset[int] = frozenset()
    learners_next: frozenset[int] = frozenset()
    auto_leave: bool = False

    def __str__(self) -> str:
        words = [f"voters={quorum.id_list(self.voters)}"]
        if self.outgoing:
            words[0] += f"&&{quorum.id_list(self.outgoing)}"
        if self.learners:
            words.append(f"learners={quorum.id_list(self.learners)}")
        if self.learners_next:
            words.append(f"learners_next={quorum.id_list(self.learners_next)}")
        if self.auto_leave:
            words.append("autoleave")
        return " ".join(words)

    @property
    def conf_state(self) -> ConfState:
        """The configuration in the form stored in snapshots."""
        return ConfState(
            tuple(sorted(self.voters)),
            tuple(sorted(self.learners)),
            tuple(sorted(self.outgoing)),
            tuple(sorted(self.learners_next)),
            self.auto_leave,
        )


Membership = tuple[Config, dict[int, Progress]]
"""A configuration and the progress of each of its nodes."""


class Changer(NamedTuple):
    """Applies changes to a copy of *config* and *progress*. *last_index* is where new nodes are probed."""

    config: Config
    progress: dict[int, Progress]
    last_index: int
    max_inflight: int
    max_inflight_bytes: int

    def simple(self, changes: tuple[ConfChangeSingle, ...]) -> Membership:
        """Change the membership by at most one voter. Raises ConfChangeError."""
        if self.config.outgoing:
            raise ConfChangeError("can't apply simple config change in joint config")
        config, progress = self._apply(self.config, changes)
        if len(self.config.voters ^ config.voters) > 1:
            raise ConfChangeError("more than one voter changed without entering joint config")
        return config, progress

    def enter_joint(self, changes: tuple[ConfChangeSingle, ...], *, auto_leave: bool) -> Membership:
        """Enter a joint configuration, with the current voters as the outgoing set. Raises ConfChangeError."""
        if self.config.outgoing:
            raise ConfChangeError("config is already joint")
        if not self.config.voters:
            raise ConfChangeError("can't make a zero-voter config joint")
        config, progress = self._apply(self.config._replace(outgoing=self.config.voters), changes)
        return config._replace(auto_leave=auto_leave), progress

    def leave_joint(self) -> Membership:
        """Leave the joint configuration, keeping only the incoming voters. Raises ConfChangeError."""
        config = self.config
        if not config.outgoing:
            raise ConfChangeError("can't leave a non-joint config")
        progress = dict(self.progress)
        for node in config.learners_next:
            progress[node] = progress[node].fork()
            progress[node].is_learner = True
        learners = config.learners | config.learners_next
        for node in config.outgoing - config.voters - learners:
            del progress[node]
        return Config(config.voters, learners=learners), progress

    def restore(self, state: ConfState) -> Membership:
        """Build the membership from *state*, with every node in the probe state."""
        config = Config(
            frozenset(state.voters),
            frozenset(state.voters_outgoing),
            frozenset(state.learners),
            frozenset(state.learners_next),
            state.auto_leave,
        )
        members = sorted(config.voters | config.outgoing | config.learners)
        return config, {node: self._new_progress(is_learner=node in config.learners) for node in members}

    def _new_progress(self, *, is_learner: bool) -> Progress:
        # Treat a new node as active so that the leader does not step down before it can respond.
        inflights = Inflights(self.max_inflight, self.max_inflight_bytes)
        return Progress(max(self.last_index, 1), inflights, is_learner=is_learner, active=True)

    def _apply(self, config: Config, changes: tuple[ConfChangeSingle, ...]) -> Membership:
        progress = dict(self.progress)
        for change in changes:
            if change.node == 0:
                continue  # applications zero the node ID to cancel a change that is already in the log
            if change.kind == ADD_VOTER:
                config = self._make_voter(config, progress, change.node)
            elif change.kind == ADD_LEARNER:
                config = self._make_learner(config, progress, change.node)
            elif change.kind == REMOVE:
                config = _remove(config, progress, change.node)
        if not config.voters:
            raise ConfChangeError("removed all voters")
        return config, progress

    def _make_voter(self, config: Config, progress: dict[int, Progress], node: int) -> Config:
        known = progress.get(node)
        if known is None:
            progress[node] = self._new_progress(is_learner=False)
        elif known.is_learner:
            progress[node] = known.fork()
            progress[node].is_learner = False
        return config._replace(
            voters=config.voters | {node},
            learners=config.learners - {node},
            learners_next=config.learners_next - {node},
        )

    def _make_learner(self, config: Config, progress: dict[int, Progress], node: int) -> Config:
        known = progress.get(node)
        if known is None:
            progress[node] = self._new_progress(is_learner=True)
            return config._replace(learners=config.learners | {node})
        if known.is_learner:
            return config
        config = _remove(config, progress, node)
        progress[node] = known.fork()
        if node in config.outgoing:
            return config._replace(learners_next=config.learners_next | {node})
        progress[node].is_learner = True
        return config._replace(learners=config.learners | {node})


def _remove(config: Config, progress: dict[int, Progress], node: int) -> Config:
    if node not in progress:
        return config
    if node not in config.outgoing:
        del progress[node]
    return config._replace(
        voters=config.voters - {node},
        learners=config.learners - {node},
        learners_next=config.learners_next - {node},
    )
