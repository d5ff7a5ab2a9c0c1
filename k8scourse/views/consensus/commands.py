"""The programs `raft` and `etcd`, which stand for what no real client can do, such as switching a machine off."""

from typing import TYPE_CHECKING

from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.raft.steps import StepError, run_step
from k8scourse.kube.shell.machine import ProgramResult
from k8scourse.views.consensus.raft_lab import RaftLab

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def run_program(cluster: BaseCluster, name: str, words: list[str]) -> ProgramResult:
    """Run `raft` or `etcd` with the arguments *words*. A mistake gives the exit code 1 and a message."""
    try:
        return ProgramResult(0, _raft(cluster, words) if name == "raft" else _etcd(cluster, words))
    except (EtcdError, ValueError) as error:
        return ProgramResult(1, errors=f"error: {error}\n")


def _raft(cluster: BaseCluster, words: list[str]) -> str:
    group = cluster.view.raft
    if group is None:
        raise StepError("there is no Raft group here")
    if words in ([], ["help"], ["--help"]):
        return f"Usage: raft status, or raft STEP\n{RaftLab.help()}\n"
    before = repr(RaftLab(group=group)).splitlines()
    if words != ["status"]:
        run_step(group, " ".join(words))
    lines = repr(RaftLab(group=group)).splitlines()
    # These steps only prepare the next one, whose result is what the learner should read.
    if words[0] in ("campaign", "propose", "partition", "cut", "heal"):
        lines = [line for line in lines if line not in before]
    return "".join(f"{line}\n" for line in lines)


def _etcd(cluster: BaseCluster, words: list[str]) -> str:
    etcd = cluster.etcd
    verb, *rest = " ".join(words).replace("--data-dir=", "--data-dir ").split() or [""]
    numbers = [int(word) for word in rest if word.isdecimal()]
    names_members = bool(numbers) and all(number in etcd.members for number in numbers)
    if verb == "start" and len(rest) == 2 and rest[0] == "--data-dir":
        cluster.start_etcd_from(rest[1])
    elif verb in ("start", "stop") and names_members:
        (etcd.start if verb == "start" else etcd.stop)(*numbers)
    elif verb == "cut" and names_members and len(set(numbers)) == len(numbers) == 2:
        etcd.cut(*numbers)
    elif words == ["heal"]:
        etcd.heal()
    else:
        usage = "`etcd stop N`, `etcd start N`, `etcd start --data-dir=DIR`, `etcd cut N M` or `etcd heal`"
        raise StepError(f"write {usage}; the members are {', '.join(map(str, etcd.members))}")
    cluster.control.settle()
    return ""
