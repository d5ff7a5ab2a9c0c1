"""Quorum scripts (`committed`, `vote`) and configuration change scripts (`simple`, ...).

etcd-io/raft: quorum/testdata, confchange/testdata.
"""

from k8scourse.kube.etcd.raft import quorum
from k8scourse.kube.etcd.raft.confchange import Changer, ConfChangeError, Config, Membership
from k8scourse.kube.etcd.raft.describe import parse_changes
from k8scourse.kube.etcd.raft.types import NO_LIMIT, ConfChangeSingle
from tools.parity.raft_scripts.describe import describe_progress, describe_quorum
from tools.parity.raft_scripts.script import Command, ScriptError

_VOTES = {"y": 2, "n": 1, "_": 0}


class QuorumPlayer:
    """Runs `committed cfg=(1,2,3) idx=(5,_,7)` and `vote cfg=(1,2) votes=(y,_)`. cfgj is the second half of a joint
    configuration.
    """

    commands = ("committed", "vote")

    def __call__(self, command: Command) -> str:
        votes = command.name == "vote"
        joint = "cfgj" in command.options
        first = [int(word) for word in command.options.get("cfg", ())]
        second = [int(word) for word in command.options.get("cfgj", ()) if word != "zero"]
        given = self._parse_values(command.options.get("votes" if votes else "idx", ()), votes=votes)
        ids = list(dict.fromkeys(first + second))
        if len(ids) != len(given):
            names = " ".join(f"{node}:{{}}" for node in sorted(ids))
            numbers = " ".join(map(str, given))
            return f"error: mismatched input (explicit or _) for voters map[{names}]: [{numbers}]"
        known = {node: value for node, value in zip(ids, given, strict=True) if value}
        if votes:
            return quorum.joint_vote_result(first, second, {node: value == 2 for node, value in known.items()})
        index = quorum.joint_committed_index(set(first), set(second), known)
        picture = describe_quorum(set(ids) if joint else set(first), known)
        return f"{picture}{'∞' if index == quorum.MAX_INDEX else index}"

    @staticmethod
    def _parse_values(words: tuple[str, ...], *, votes: bool) -> list[int]:
        if not votes:
            return [0 if word == "_" else int(word) for word in words]
        unknown = [word for word in words if word not in _VOTES]
        if unknown:
            raise ScriptError(f"unknown vote: {unknown[0]}")
        return [_VOTES[word] for word in words]


class ConfChangePlayer:
    """Runs `simple`, `enter-joint` and `leave-joint` on an initially empty configuration."""

    commands = ("simple", "enter-joint", "leave-joint")

    def __init__(self) -> None:
        self._changer = Changer(Config(), {}, 0, 10, NO_LIMIT)

    def __call__(self, command: Command) -> str:
        try:
            config, progress = self._change(command, parse_changes(command.input))
        except (ConfChangeError, ValueError) as refused:
            text = str(refused)
        else:
            self._changer = self._changer._replace(config=config, progress=progress)
            text = f"{config}\n{describe_progress(progress)}"
        self._changer = self._changer._replace(last_index=self._changer.last_index + 1)
        return text

    def _change(self, command: Command, changes: tuple[ConfChangeSingle, ...]) -> Membership:
        if command.name == "simple":
            return self._changer.simple(changes)
        if command.name == "enter-joint":
            return self._changer.enter_joint(changes, auto_leave=command.option("autoleave") == "true")
        if changes:
            raise ConfChangeError("this command takes no input")
        return self._changer.leave_joint()
