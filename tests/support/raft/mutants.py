"""Raft variants that each disable one rule, to show why the rule is needed."""

from collections.abc import Mapping

from k8scourse.kube.etcd.raft import quorum
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.log import Logger
from k8scourse.kube.etcd.raft.storage import Storage
from k8scourse.kube.etcd.raft.types import NO_NODE, Entry, Message


class ForgetsVotes(Raft):
    """Does not persist its vote, so it can vote twice in one term after a crash."""

    __slots__ = ()

    def __init__(self, options: Options, storage: Storage, logger: Logger | None = None) -> None:
        super().__init__(options, storage, logger)
        self.vote = NO_NODE


class VotesForEveryCandidate(Raft):
    """Does not limit itself to one vote per term."""

    __slots__ = ()

    def can_vote(self, message: Message) -> bool:
        return True


class TrustsAnyLog(Raft):
    """Votes for candidates that lack entries."""

    __slots__ = ()

    def is_candidate_up_to_date(self, message: Message) -> bool:
        return True


class CommitsOldTerms(Raft):
    """Commits entries from older terms by counting replicas (figure 8 of the Raft paper)."""

    __slots__ = ()

    def maybe_commit(self) -> bool:
        matches = {node: progress.match for node, progress in self.progress.items()}
        index = quorum.joint_committed_index(self.config.voters, self.config.outgoing, matches)
        if index <= self.log.committed:
            return False
        self.log.commit_to(index)
        return True


class BeginsWithoutEntry(Raft):
    """Appends no empty entry on becoming leader, so older entries are not committed until the next proposal."""

    __slots__ = ()

    def append_entries(self, entries: list[Entry]) -> bool:
        return not entries or entries == [Entry()] or super().append_entries(entries)


MUTANTS: Mapping[str, type[Raft]] = {
    "forgets votes": ForgetsVotes,
    "votes for every candidate": VotesForEveryCandidate,
    "trusts any log": TrustsAnyLog,
    "commits old terms": CommitsOldTerms,
    "begins without an entry": BeginsWithoutEntry,
}
