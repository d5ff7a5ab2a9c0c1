"""The members of an EtcdCluster, with their pods and disks."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import NamedTuple

from k8scourse.kube.etcd.members import MemberInfo, id_of
from k8scourse.kube.etcd.service import Etcd
from k8scourse.kube.etcd.store import Store
from k8scourse.simulation.engine import Engine


class RunningPod(NamedTuple):
    """A pod that runs etcd. The *disk* identifier changes when its data is lost."""

    name: str
    disk: str
    peer_url: str

    @property
    def client_url(self) -> str:
        return self.peer_url.replace(":2380", ":2379")


class MemberGroup:
    """An etcd cluster, bootstrapped with a single member in the *first* pod."""

    def __init__(self, engine: Engine, name: str, first: RunningPod) -> None:
        self.etcd = Etcd(engine, Store())
        self.etcd.cluster_id = id_of("etcd-operator", name)
        self.cooldown_until = 0
        """The earliest virtual time for the next membership change."""
        self._disks = {1: first.disk}
        self.etcd.members[1] = MemberInfo(
            1, id_of(self.etcd.cluster_id, first.peer_url), (first.peer_url,), first.name, (first.client_url,)
        )

    def fork(self, engine: Engine) -> MemberGroup:
        """Return an independent copy that runs on *engine*."""
        clone = MemberGroup.__new__(MemberGroup)
        clone.etcd = self.etcd.fork(engine, self.etcd.store.fork())
        clone.cooldown_until = self.cooldown_until
        clone._disks = self._disks.copy()
        return clone

    def sync_with_pods(self, pods: Mapping[str, RunningPod]) -> None:
        """Start and stop members to match the running *pods*, which are keyed by peer URL."""
        etcd = self.etcd
        up = {number for number in etcd.members if etcd.status(number) is not None}
        alive = {number: self._pod_of(number, pods) for number in etcd.members}
        gone = [number for number in up if alive[number] is None or self.has_lost_disk(number, pods)]
        if gone:
            etcd.stop(*gone)
        for number, pod in alive.items():
            if pod is None or number in up or self.has_lost_disk(number, pods):
                continue
            self._disks[number] = pod.disk
            etcd.start(number)
            etcd.members[number] = replace(etcd.members[number], name=pod.name, client_urls=(pod.client_url,))

    def _pod_of(self, number: int, pods: Mapping[str, RunningPod]) -> RunningPod | None:
        return pods.get(self.etcd.members[number].peer_urls[0])

    def has_lost_disk(self, number: int, pods: Mapping[str, RunningPod]) -> bool:
        """Return whether a member's pod has restarted without its data."""
        pod = self._pod_of(number, pods)
        return pod is not None and self._disks.get(number, pod.disk) != pod.disk

    def lost_members(self, pods: Mapping[str, RunningPod]) -> Iterator[MemberInfo]:
        """Iterate over the members that have lost their data."""
        return (member for member in self.etcd.members.values() if self.has_lost_disk(member.number, pods))

    @property
    def learners(self) -> Iterator[MemberInfo]:
        return (member for member in self.etcd.members.values() if member.is_learner)

    def remove(self, member: MemberInfo) -> None:
        """Permanently remove a member. Raises EtcdError."""
        self.etcd.remove_member(member.number)
        self._disks.pop(member.number, None)
