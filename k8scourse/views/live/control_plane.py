"""The control plane: who talks to the API server, what etcd has just stored, and the files of a restore."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.control_plane_state import ControlPlaneState, NodeInventory
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.live.cards import pod_state
from k8scourse.views.live.diagram import Arrow, Box, Line, Members, Row, diagram_scene
from k8scourse.views.live.object_keys import Objects, actor_key, key_of, label_of, short_name
from k8scourse.views.live.scene import Caption, Note, Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_PREFIX = "/registry/"
_LISTED_KINDS = ("Namespace", "Deployment", "ReplicaSet", "Pod", "Service", "ConfigMap", "Secret")
_MAX_KEYS = 6
_MAX_KEYS_BELOW_MEMBERS = 2
_ROW_LENGTH = 37
_MAX_PODS_ON_NODE = 3
_MAX_NODES = 3
_MAX_FILES = 3
_SYSTEM_PODS = "kubectl get pods -n kube-system"
_NOTES = {
    "kubectl": Note("kubectl", ["It turns each command into requests to the API server."], "kubectl get pods -v=6"),
    "kube-apiserver": Note("API server", ["It checks each request, and is the only client of etcd."], _SYSTEM_PODS),
    "kube-scheduler": Note("Scheduler", ["It writes the name of a node into each new Pod."], _SYSTEM_PODS),
    "kube-controller-manager": Note("Controllers", ["They create what the stored objects ask for."], _SYSTEM_PODS),
    "kubelet": Note("kubelet", ["It runs the Pods that name its node."], "kubectl get pods -o wide"),
    "etcd": Note("etcd", ["It stores each object under a key. These keys were written last."], _SYSTEM_PODS),
}


class _Key(NamedTuple):
    """A key of etcd, whether its object has been deleted, and how far a Pod has come."""

    text: str
    is_deleted: bool
    progress: str = ""


class ControlPlaneSceneBuilder(SceneBuilder):
    """Follows each write from its author through the API server into etcd."""

    has_preview = False
    invitation = "Every change passes through the API server into etcd. Select a box to learn more about it."
    _listed: Objects | None = None
    _keys: tuple[_Key, ...] = ()
    _changed = 0
    _revision = 0
    _state = ControlPlaneState()

    def needs(self, kind: str) -> bool:
        return kind in ("Node", *_LISTED_KINDS)

    def control_plane_captions(self, before: ControlPlaneState, after: ControlPlaneState) -> Iterator[Caption]:
        if after.members and before.members != after.members:
            yield Caption(_member_changes(before, after), [actor_key("etcd")])
        if before.inventory and after.inventory:
            yield from self._captions_from_node(before.inventory, after.inventory)
        yield from super().control_plane_captions(before, after)

    def _captions_from_node(self, before: NodeInventory, after: NodeInventory) -> Iterator[Caption]:
        for path in sorted(after.snapshots.keys() - before.snapshots.keys()):
            yield Caption(
                f"The **snapshot** `{path}` holds everything up to revision {after.snapshots[path]}.", [f"File//{path}"]
            )
        for path in sorted(after.directories - before.directories):
            yield Caption(f"`{path}` is a new **data directory**.", [f"File//{path}"])
        if after.directory and after.directory != before.directory:
            yield Caption(
                f"**etcd** has started with the data in `{after.directory}`.",
                [f"File//{after.directory}"],
                is_finding=True,
            )

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        view = cluster.view
        state = view.control_plane_states.at(self.moment) if self.moment else view.control_plane_state
        if state != self._state:
            self._changed = 0
        self._state = state
        self._note_keys(cluster, objects)
        self._revision = self.moment.revision if self.moment else cluster.revision
        link = "broken" if state.api_problem else "plain"
        plane = [
            self._program(cluster, "kube-apiserver", "API server", "api"),
            Arrow("store", "right", style=link if state.has_quorum else "broken"),
            self._etcd(cluster),
            Arrow("watch", "up", style=link),
            self._program(cluster, "kube-scheduler", "Scheduler", "scheduler"),
            self._program(cluster, "kube-controller-manager", "Controllers", "controllers"),
        ]
        parts: list[Box | Arrow] = [
            Box(actor_key(""), "kubectl", "client", note=_NOTES["kubectl"]),
            Arrow("request", "right", style=link),
            Box("//control plane", "Control plane", "plane", shape="plane", members=plane),
        ]
        # During a restore, the files matter more than where the Pods run.
        if files := list(self._files()):
            parts.append(Box("//files", "", "below", shape="row", members=files))
        else:
            parts.append(Arrow("kubelets", "up", "watch", link))
            parts.append(Box("//nodes", "", "below", shape="row", members=list(_nodes(objects))))
        return diagram_scene("control-plane", parts)

    def _is_stopped(self, cluster: BaseCluster, program: str) -> bool:
        if program == "kube-apiserver":
            return bool(self._state.api_problem)
        if self._state.inventory is not None:
            return program not in self._state.inventory.programs
        if program == "etcd":
            return not self._state.has_quorum
        return program not in cluster.view.config.components

    def _program(self, cluster: BaseCluster, program: str, name: str, area: str) -> Box:
        is_stopped = self._is_stopped(cluster, program)
        state = "failing" if is_stopped else "plain"
        return Box(
            actor_key(program), name, area, aside="down" if is_stopped else "", state=state, note=_NOTES[program]
        )

    def _etcd(self, cluster: BaseCluster) -> Box:
        rows: list[Line] = []
        for position, key in enumerate(self._keys):
            is_new = position >= len(self._keys) - self._changed
            progress = key.progress if len(key.text + key.progress) <= _ROW_LENGTH else ""
            rows.append(Row(key.text, progress, "gone" if key.is_deleted else "new" if is_new else "code"))
        aside = f"revision {self._revision}"
        if self._state.members:
            is_stopped = not self._state.has_quorum
            verdict = f"{'No quorum' if is_stopped else 'Quorum'}: {_count(self._state)}"
            rows = [Members(self._state.members, not is_stopped, verdict), *rows[-_MAX_KEYS_BELOW_MEMBERS:]]
        elif is_stopped := self._is_stopped(cluster, "etcd"):
            aside = "down"
        state = "failing" if is_stopped else "plain"
        return Box(actor_key("etcd"), "etcd", "etcd", "", aside, rows, state, "keys", note=_NOTES["etcd"])

    def _note_keys(self, cluster: BaseCluster, objects: Objects) -> None:
        """Add the keys that differ from those of the previous scene."""
        listed = {key: obj for key, obj in objects.items() if obj["kind"] in _LISTED_KINDS and not is_system(obj)}
        known = self._listed or {}
        written = [obj for key, obj in listed.items() if _version(obj) != _version(known.get(key))]
        changes = [_Key(_key_text(cluster, obj), False, _progress(obj)) for obj in sorted(written, key=_version)]
        changes += [_Key(_key_text(cluster, obj), True) for key, obj in known.items() if key not in listed]
        if changes:
            texts = {key.text for key in changes}
            self._keys = (*(key for key in self._keys if key.text not in texts), *changes)[-_MAX_KEYS:]
            self._changed = 0 if self._listed is None else len(changes)
        self._listed = listed

    def _files(self) -> Iterator[Box]:
        inventory = self._state.inventory
        if inventory is None or (not inventory.snapshots and len(inventory.directories) < 2):
            return
        boxes = []
        for path, revision in inventory.snapshots.items():
            note = Note(path, ["A copy of all keys."], f"etcdutl snapshot status {path} -w table")
            rows = [Row(f"snapshot of {revision}")]
            boxes.append(Box(f"File//{path}", path.rpartition("/")[2], rows=rows, shape="file", note=note))
        for path in sorted(inventory.directories):
            is_used = path == inventory.directory
            note = Note(
                path, ["etcd keeps its database in such a directory."], "grep path: /etc/kubernetes/manifests/etcd.yaml"
            )
            rows = [Row("in use" if is_used else "not in use", style="status"), Row("data directory")]
            boxes.append(
                Box(f"File//{path}", path, rows=rows, state="ready" if is_used else "plain", shape="file", note=note)
            )
        yield from boxes[-_MAX_FILES:]


def _count(state: ControlPlaneState) -> str:
    """Compare the voters that can take part with the quorum."""
    roles = [member.role for member in state.members if member.is_voter]
    running = len(roles) - roles.count("down")
    quorum = len(roles) // 2 + 1
    if running >= quorum and not state.has_quorum:
        return f"fewer than {quorum} connected"
    if "cut off" in roles:
        return f"{running - roles.count('cut off')} of {len(roles)} connected, {quorum} needed"
    if running < quorum:  # How many more must run is what the learner is asked to work out.
        return f"{running} of {len(roles)} run, which is no majority"
    return f"{running} of {len(roles)} run, {quorum} needed"


def _member_changes(before: ControlPlaneState, after: ControlPlaneState) -> str:
    """Say which members have stopped or started, and what that means for the quorum."""
    was_down = {member.number: member.role == "down" for member in before.members}
    sentences = []
    for verb, is_down in (("stopped", True), ("started", False)):
        alike = [member.number for member in after.members if (member.role == "down") == is_down]
        if changed := [f"**{number}**" for number in alike if was_down.get(number) == (not is_down)]:
            sentences.append(f"Member{'s' * (len(changed) > 1)} {enumeration(changed)} {verb}.")
    if not after.has_quorum:
        result = "has no quorum"
    else:
        result = "still has a quorum" if before.has_quorum else "has a quorum again"
    return " ".join([*sentences, f"**etcd** {result}: {_count(after)}."])


def _version(obj: Object | None) -> int:
    return int(obj["metadata"]["resourceVersion"]) if obj else 0


def _progress(obj: Object) -> str:
    if obj["kind"] != "Pod":
        return ""
    return f"on {node}" if (node := obj["spec"].get("nodeName")) else "no node"


def _key_text(cluster: BaseCluster, obj: Object) -> str:
    """Return an object's key without the prefix that all keys have, and with a Pod's name shortened."""
    resource = cluster.view.registry.kind(obj["apiVersion"], obj["kind"]).group_resource
    return object_key(resource, obj["metadata"].get("namespace", ""), label_of(obj)).removeprefix(_PREFIX)


def _nodes(objects: Objects) -> Iterator[Box]:
    pods = [obj for obj in objects.values() if obj["kind"] == "Pod" and not is_system(obj)]
    nodes = [obj for obj in objects.values() if obj["kind"] == "Node"]
    on_node = {key_of(node): [pod for pod in pods if pod["spec"].get("nodeName") == label_of(node)] for node in nodes}
    busiest = sorted(nodes, key=lambda node: not on_node[key_of(node)])[:_MAX_NODES]
    for node in (node for node in nodes if node in busiest):
        own = on_node[key_of(node)]
        members = [Box(actor_key("kubelet", label_of(node)), "kubelet", shape="agent", note=_NOTES["kubelet"])]
        for pod in own[:_MAX_PODS_ON_NODE]:
            members.append(Box(key_of(pod), short_name(pod), state=pod_state(pod), shape="pod"))
        aside = pluralize(len(own), "Pod") if len(own) > _MAX_PODS_ON_NODE else ""
        yield Box(key_of(node), label_of(node), kind="Node", aside=aside, shape="node", members=members)
