"""Starts and stops the etcd member of each control plane node, according to its manifest and its data directory.

Only one etcd cluster is simulated at a time: the one to which most of the mounted data directories belong. A member
saves its state in its directory when it stops, so an earlier cluster can be started again.

Sources: etcd-io/etcd: server/etcdserver/bootstrap.go; cmd/kubeadm/app/phases/etcd/local.go
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from k8scourse.errors import K8sCourseError
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.kube.addons.kubeadm.node_disk import DataDirs, read_database_key, write_database_key
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.members import CLIENT_PORT, PEER_PORT, MemberInfo, parse_initial_cluster
from k8scourse.kube.etcd.service import DataDir
from k8scourse.kube.etcd_backend import ClusterEtcd
from k8scourse.kube.machinery.objects import Object

_REPLACE = "Remove the member, add it again, and start it with an empty data directory"


class Unsimulated(str):
    """Why a static Pod stops here although it might run on a real node. The grader does not count it as a mistake."""


class StartError(K8sCourseError):
    """A static Pod cannot run."""

    def __init__(self, problem: str) -> None:
        super().__init__(problem)
        self.problem = problem
        """The message, which may be `Unsimulated`."""


@dataclass(frozen=True, slots=True)
class EtcdConfig:
    """A valid etcd manifest, with its flags and the data directory on the node."""

    pod: Object
    flags: dict[str, str]
    directory: str


@dataclass(slots=True)
class ControlPlaneNode:
    """A control plane node and the state of its etcd process."""

    name: str
    address: str
    disk: MemoryWorkspace
    config: EtcdConfig | None = None
    """The configuration with which etcd was started."""
    member: MemberInfo | None = None
    """The member that etcd runs, or None if it is not running."""
    problem: str = ""
    """Why etcd is not running."""

    @property
    def peer_url(self) -> str:
        return f"https://{self.address}:{PEER_PORT}"


class StackedEtcd:
    """The etcd processes on the control plane *nodes*."""

    def __init__(self, backend: ClusterEtcd, nodes: Sequence[ControlPlaneNode] = ()) -> None:
        self._backend, self._etcd, self.nodes = backend, backend.etcd, nodes
        self._keys: dict[int, str] = {}
        """The key in the up-to-date data directory of each member that has started, by member ID."""
        self._first_revision = self._starts = 0
        self.split_brain = ""
        """The description of a second cluster that would also have a quorum."""

    def fork(self, backend: ClusterEtcd) -> StackedEtcd:
        clone = StackedEtcd(backend, [replace(node, disk=node.disk.fork()) for node in self.nodes])
        clone._keys, clone._first_revision, clone._starts = self._keys.copy(), self._first_revision, self._starts
        clone.split_brain = self.split_brain
        return clone

    def adopt(self, node: ControlPlaneNode, config: EtcdConfig, member: MemberInfo) -> None:
        """Record that *node* runs *member*, and mark its data directory as being in use."""
        self._starts += 1
        key = f"simulated etcd database in use {self._starts}"
        write_database_key(node.disk, config.directory, key)
        self._keys[member.id] = key
        member = replace(member, name=config.flags["name"], client_urls=(f"https://{node.address}:{CLIENT_PORT}",))
        node.config, node.problem = config, ""
        node.member = self._etcd.members[member.number] = member

    def sync(self, configs: dict[str, EtcdConfig]) -> None:
        """Run etcd on the nodes that have a configuration in *configs*, and stop it on the others."""
        self._stop([node for node in self.nodes if self._must_stop(node, configs.get(node.name))])
        for node in self.nodes:
            if node.config != configs.get(node.name):
                node.config = None
        other = self._largest_other_cluster(configs)
        if other and len(other) > self._count_current(configs):
            self._stop(self.nodes)
            self._load(max(other, key=lambda data: data.snapshot.revision))
            for node in self.nodes:
                node.config = None
        # A member with an empty directory needs the other members in order to join.
        for node, key in sorted(self._waiting(configs), key=lambda entry: not entry[1]):
            config = configs[node.name]
            try:
                member = self._resume(node, config, key) if key else self._join(node, config)
                self.adopt(node, config, member)
            except StartError as error:
                node.problem = error.problem
            except (EtcdError, OSError) as error:
                node.problem = str(error)
            else:
                self._etcd.start(member.number)
        other = self._largest_other_cluster(configs)
        self.split_brain = (
            Unsimulated(
                "the control plane nodes run separate etcd clusters (split brain), which is not simulated. Restore the "
                "same snapshot on every node, with all members in --initial-cluster"
            )
            if other and 2 * len(other) > len(other[0].members)
            else ""
        )

    # Stopping

    def _must_stop(self, node: ControlPlaneNode, config: EtcdConfig | None) -> bool:
        if node.member is None:
            return False
        if config is None or config != node.config or node.member.number not in self._etcd.members:
            return True
        return read_database_key(node.disk, config.directory) != self._keys[node.member.id]

    def _stop(self, nodes: Sequence[ControlPlaneNode]) -> None:
        etcd, numbers = self._etcd, list[int]()
        for node in nodes:
            member, config, node.member = node.member, node.config, None
            if member is None or config is None:
                continue
            key = read_database_key(node.disk, config.directory)
            if key == self._keys[member.id]:
                data = DataDir(etcd.snapshot_of(member.number), etcd.cluster_id, (*etcd.members.values(),), member.id)
                DataDirs(node.disk, self._backend.data_dirs, str)[config.directory] = data
                self._keys[member.id] = read_database_key(node.disk, config.directory)
            if key in self._backend.data_dirs:
                node.problem = f"{config.directory} was replaced while etcd ran. Restart etcd by moving its manifest"
            else:
                node.config = None
            if member.number in etcd.members:
                numbers.append(member.number)
        if numbers:
            etcd.stop(*numbers)

    # Choosing a cluster

    def _waiting(self, configs: dict[str, EtcdConfig]) -> list[tuple[ControlPlaneNode, str]]:
        """Return the nodes on which etcd is about to start, each with the key in its data directory."""
        nodes = (node for node in self.nodes if node.config is None and node.name in configs)
        return [(node, read_database_key(node.disk, configs[node.name].directory)) for node in nodes]

    def _is_current(self, key: str) -> bool:
        """Return whether a data directory belongs to the simulated cluster and is consistent with its log."""
        data = self._backend.data_dirs.get(key)
        if data is None or data.cluster_id != self._etcd.cluster_id:
            return False
        if data.member_id in self._keys:
            return key == self._keys[data.member_id]
        return data.snapshot.revision <= self._first_revision

    def _count_current(self, configs: dict[str, EtcdConfig]) -> int:
        running = sum(node.member is not None for node in self.nodes)
        return running + sum(self._is_current(key) for _, key in self._waiting(configs))

    def _largest_other_cluster(self, configs: dict[str, EtcdConfig]) -> list[DataDir]:
        """Return one data directory for each member of the largest cluster that is not being simulated."""
        clusters: dict[int, dict[int, DataDir]] = {}
        for _, key in self._waiting(configs):
            if (data := self._backend.data_dirs.get(key)) and not self._is_current(key):
                clusters.setdefault(data.cluster_id, {})[data.member_id] = data
        return max(([*members.values()] for members in clusters.values()), key=len, default=[])

    def _load(self, data: DataDir) -> None:
        """Replace the simulated cluster with the one in *data*, with all members stopped."""
        self._backend.load(data)
        self._etcd.stop(*self._etcd.members)
        self._keys, self._first_revision = {}, data.snapshot.revision

    # Starting

    def _resume(self, node: ControlPlaneNode, config: EtcdConfig, key: str) -> MemberInfo:
        """Return the member that owns a data directory. etcd ignores its --initial-* flags in this case."""
        data, members, directory = self._backend.data_dirs.get(key), self._etcd.members, config.directory
        if data is None:
            raise StartError(
                Unsimulated(f"{directory} is incomplete, or was copied or moved while etcd ran. This is not simulated")
            )
        if data.cluster_id != self._etcd.cluster_id:
            raise StartError(
                f"cluster ID mismatch: {directory} belongs to a different etcd cluster than the other members. "
                "A restore needs the same snapshot and the same --initial-cluster on every node"
            )
        member = next((one for one in members.values() if one.id == data.member_id), None)
        if member is None:
            raise StartError(f"the member has been permanently removed from the cluster. Empty {directory} to rejoin")
        if len(members) > 1 and member.peer_urls != (node.peer_url,):
            raise StartError(f"{directory} belongs to the member at {member.peer_urls[0]}, not at {node.peer_url}")
        if not self._is_current(key):
            raise StartError(f"{directory} does not contain this member's latest log. {_REPLACE}")
        return member

    def _join(self, node: ControlPlaneNode, config: EtcdConfig) -> MemberInfo:
        """Return the member that starts with an empty data directory."""
        flags, members = config.flags, self._etcd.members.values()
        urls = parse_initial_cluster(flags.get("initial-cluster", ""), flags["name"], node.peer_url).values()
        member = next((one for one in members if node.peer_url in one.peer_urls), None)
        if flags.get("initial-cluster-state") != "existing":
            problem = f"{config.directory} contains no etcd data. A real etcd would"
            if len(self.nodes) == 1:
                raise StartError(f"{problem} start with an empty database")
            raise StartError(f"{problem} try to create a new, empty cluster. To join, use the output of `member add`")
        if not any(other.member and other.peer_url in urls for other in self.nodes):
            raise StartError(
                "cannot fetch cluster info from peer urls: no other member in --initial-cluster is running"
            )
        if member is None or sorted(urls) != sorted(url for one in members for url in one.peer_urls):
            cause = "member count is unequal" if len(urls) != len(members) else "no match found for existing member"
            raise StartError(f"error validating peerURLs: {cause}. --initial-cluster must match `member list`")
        if member.client_urls:
            raise StartError(f"Was the raft log corrupted, truncated, or lost? {config.directory} is empty. {_REPLACE}")
        return member
