"""The trees of owners and dependents, with what will be deleted next, and why."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.system_objects import is_out_of_view
from k8scourse.kube.controllers.job_conditions import finished_condition
from k8scourse.kube.kubectl.history import revision_of
from k8scourse.kube.machinery.duration import SECOND, human_duration
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import JOB_TRACKING_FINALIZER
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.deletions import DeletionSceneBuilder, uid_of
from k8scourse.views.live.diagram import Box, Line, Meter, Rect, Row
from k8scourse.views.live.object_keys import OWNERS, Objects, key_of, label_of
from k8scourse.views.live.placed import FOLD, HEIGHT, LINE, WIDTH, Label, Part, Wire, folded, placed_scene
from k8scourse.views.live.scene import ASSUMED, Scene, State
from k8scourse.views.live.story import Write

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_BOOKKEEPING = ("Event", "Lease", "Endpoints", "EndpointSlice", "ControllerRevision")
_COLLECTED = (Code.OWNER_GONE, Code.OWNER_WAITS)
_WHY_DELETED: Mapping[str, str] = {
    **dict.fromkeys((Code.HISTORY_LIMIT, Code.JOB_HISTORY_LIMIT), "deleted: over the history limit"),
    **dict.fromkeys(_COLLECTED, "went with its owner"),
    Code.TTL_EXPIRED: "deleted: its TTL expired",
}
_SHAPES = {"Pod": "pod", "ReplicaSet": "copies", "Job": "job"}
_FEATURED = "ConfigMap"
"""The field with this name puts the objects of that kind in the middle."""
_ROOT_COLUMNS = {"ReplicaSet": 1, "Job": 1, "Pod": 2}
"""These kinds keep their usual column without an owner, so that an orphan does not move."""
_COLUMNS = {
    3: (Rect(0, 0, 168, 0), Rect(198, 0, 206, 0), Rect(430, 0, 130, 0)),
    4: (Rect(0, 0, 130, 0), Rect(148, 0, 144, 0), Rect(310, 0, 150, 0), Rect(478, 0, 82, 0)),
}
_FEATURED_COLUMNS = (Rect(0, 0, 152, 0), Rect(188, 0, 196, 0), Rect(410, 0, 150, 0))
_SHEET_HEIGHT = 104
_SHEET_ENTRIES = 2
_TOP = LINE + 2
_ROOM = HEIGHT - _TOP - FOLD - 3
_MAX_ROWS = 6
_MAX_DELETED = 3
_MAX_ROW_HEIGHT = 66
_SMALL_POD = 40
_MAX_SHORT_STATUS = 19


@dataclass(eq=False)
class _Node:
    """An object with its dependents. One with several owners stands behind the first, and has a wire to each."""

    box: Box
    owners: Sequence[str] = ()
    children: list[_Node] = field(default_factory=list)
    is_notable: bool = False
    is_featured: bool = False
    """Whether the picture is about it. It then stands between the trees, whichever of them own it."""

    @property
    def tree(self) -> list[_Node]:
        return [self, *(node for child in self.children for node in child.tree)]

    @property
    def depth(self) -> int:
        return 1 + max((child.depth for child in self.children), default=0)

    @property
    def has_only_pods(self) -> bool:
        return all(child.box.shape == "pod" and not child.children for child in self.children)

    def rows(self, *, names_pods: bool) -> int:
        """Return the number of rows in the tree. Pods share one, unless each is drawn with its name."""
        if self.is_featured and not self.children:
            return 2
        if self.has_only_pods and not names_pods:
            return 1
        return max(1, sum(child.rows(names_pods=names_pods) for child in self.children))


class OwnerSceneBuilder(DeletionSceneBuilder):
    """Draws each dependent to the right of its owner, with an arrow for its owner reference."""

    def needs(self, kind: str) -> bool:
        return kind not in _BOOKKEEPING

    @property
    def _not_exported(self) -> Collection[str]:
        """The UIDs of the owners that exist only in the real cluster of which this is a copy."""
        return self._copy.absent_owners if self._copy else ()

    def caveats(self, cluster: BaseCluster) -> list[str]:
        own = filter(self._is_shown, self.objects_of(cluster).values())
        kinds = {owner["kind"] for obj in own for owner in _references(obj) if owner["uid"] in self._not_exported}
        note = f"Owners of these kinds are not in the export, and do nothing here: {', '.join(sorted(kinds))}."
        return [note] if kinds else []

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        own = sorted(filter(self._is_shown, [*objects.values(), *self._recently_deleted()]), key=_order)
        if not own:
            return Scene(hint="Objects and their owners appear here.")
        nodes = {uid_of(obj): self._node_of(obj) for obj in own}
        for obj in own:
            for reference in _references(obj):
                if (uid := reference["uid"]) not in nodes:
                    nodes[uid] = _Node(self._owner_box(reference))
        subjects = {uid_of(obj) for obj in own if _is_subject(obj)}
        for node in nodes.values():
            if node.is_featured:
                subjects.update([node.box.uid, *node.owners])
        roots = [root for root in _grow_trees(nodes) if root.children or root.box.uid in subjects]
        quotas = [_quota(obj) for obj in own if obj["kind"] == "ResourceQuota" and uid_of(obj) in self._present]
        scene = placed_scene("owners", list(_layout(roots, nodes, quotas[:1])))
        return replace(scene, from_outside=lambda _: Scene(hint="Look up an object's owners with kubectl get -o yaml."))

    def _owner_box(self, reference: Object) -> Box:
        uid = reference["uid"]
        if uid in self._present:
            return self._box(self._present[uid])
        if uid in self._not_exported:
            return replace(_lost_owner(reference), rows=[Row("not in the export")], state="plain", is_assumed=True)
        return _lost_owner(reference)

    def _is_shown(self, obj: Object) -> bool:
        return "namespace" in obj["metadata"] and self.needs(obj["kind"]) and not is_out_of_view(obj, self.namespace)

    def _recently_deleted(self) -> list[Object]:
        """Return the objects of the latest deletion, with all that was collected after them."""
        collected = []
        first = []
        for obj in self._deleted:
            write = self._deletions[uid_of(obj)]
            has_known_owner = any(reference["uid"] in self._deletions for reference in _references(obj))
            if write.reason and write.reason.code in _COLLECTED and has_known_owner:
                collected.append(obj)
            elif obj["kind"] != "Pod":  # Pods come and go all the time.
                first.append((write.time, obj))
        kept = {uid_of(obj): obj for time, obj in first[-_MAX_DELETED:] if time == first[-1][0]}
        if _FEATURED in self.fields:  # Its fate depends on all of its owners, whenever they were deleted.
            kept = {uid_of(obj): obj for _, obj in first}
        for _ in range(max(_COLUMNS)):
            for obj in collected:
                if any(reference["uid"] in kept for reference in _references(obj)):
                    kept[uid_of(obj)] = obj
        return list(kept.values())

    def _node_of(self, obj: Object) -> _Node:
        box = self._box(obj)
        if _revision(obj) and _FEATURED not in self.fields:
            box = _with_revision(box, _revision(obj))
        references = _references(obj)
        if references:
            owners = [f"{reference['kind']} {reference['name']}" for reference in references]
            box = replace(box, relation=f"{box.relation}, owned by {enumeration(owners)}".lstrip(", "))
        is_notable = box.state not in ("plain", "ready") or obj["kind"] in ("CronJob", "Job")
        uids = [reference["uid"] for reference in references]
        if _FEATURED not in self.fields:
            return _Node(box, uids, is_notable=is_notable)
        if obj["kind"] != _FEATURED:
            if "plain" in self.fields and box.shape in ("pod", "copies"):
                box = replace(box, kind="", name=obj["kind"])  # A generated name says nothing.
            return _Node(replace(box, state="plain") if box.state == "ready" else box, uids, is_notable=is_notable)
        rows = [*self._featured_rows(obj, box), *_entries(obj)]
        return _Node(replace(box, shape="featured", rows=rows), uids, is_notable=True, is_featured=True)

    def _featured_rows(self, obj: Object, box: Box) -> Sequence[Line]:
        if box.state == "terminating":
            return box.rows
        if box.state == "unready":
            return [Row("marked for deletion,", style="status"), Row("waits for its finalizer", style="status")]
        owners = [reference["name"] for reference in _references(obj) if reference["uid"] in self._present]
        rows = [Row(f"owned by {enumeration(owners)}")] if owners else self._cleanup(obj, "")
        return [*rows, Row("has a finalizer")] if _finalizers(obj) else rows

    def _box(self, obj: Object) -> Box:
        shape = _SHAPES.get(obj["kind"], "owner" if obj["kind"] in OWNERS else "box")
        name = label_of(obj)
        if shape == "pod" and "generateName" in obj["metadata"]:
            name = f"…{name[-5:]}"
        box = Box(key_of(obj), name, kind=obj["kind"], shape=shape, uid=uid_of(obj))
        if deletion := self._deletions.get(box.uid):
            row = Row(_why_deleted(deletion, is_plain="plain" in self.fields), style="status")
            return replace(box, key=f"//{box.uid}", state="terminating", rows=[row])
        if shape == "pod":
            status = ASSUMED if self._is_assumed(obj) else pod_status_text(obj, is_plain=_FEATURED in self.fields)
            return replace(box, state=pod_state(obj), rows=[Row(status, style="status"), *_finalizers(obj)])
        if "deletionTimestamp" in obj["metadata"]:
            return replace(box, state="unready", rows=[Row("Terminating", style="status"), *_finalizers(obj)])
        state, status = _status(obj)
        if _FEATURED in self.fields and state == "plain" and obj["kind"] in ("Deployment", "ReplicaSet"):
            status = ""  # Its Pods are drawn beside it.
        if any(write.key == box.key for write in self._deletions.values()):
            status = f"created again, {status}".rstrip(", ")
        rows = self._cleanup(obj, status)
        return replace(
            box,
            state=state,
            rows=rows or ([Row(status, style="status")] if status else _finalizers(obj)),
        )

    def _cleanup(self, obj: Object, status: str) -> list[Line]:
        """Say what will delete an object, or what it will delete."""
        spec = obj.get("spec") or {}
        owners = [self._present.get(reference["uid"]) for reference in _references(obj)]
        has_unknown_owner = any(reference["uid"] in self._not_exported for reference in _references(obj))
        if owners and not any(owners) and not has_unknown_owner:
            return [Row("its owner is gone", style="loss")]
        match obj["apiVersion"], obj["kind"]:
            case "apps/v1", "Deployment" if "revisions" in self.fields:
                return [Row(f"keeps {pluralize(spec['revisionHistoryLimit'], 'old revision')}")]
            case "batch/v1", "CronJob" if "revisions" in self.fields:
                return [
                    Row(f"keeps {spec['successfulJobsHistoryLimit']} done, {spec['failedJobsHistoryLimit']} failed")
                ]
            case "apps/v1", "ReplicaSet" if owners and owners[0] and _is_old_revision(obj, owners[0]):
                if self._is_last_in_history(obj, owners[0]):
                    return [Row("next to be deleted", style="status")]
                return [Row("kept for a rollback")]
            case "batch/v1", "Job" if end := finished_condition(obj):
                if (ttl := spec.get("ttlSecondsAfterFinished")) is None:
                    return [] if owners else [Row(f"{status}, no TTL: it stays", style="status")]
                left = max(parse_time(end["lastTransitionTime"]) + ttl * SECOND - self._time, 0)
                return [Meter(f"{status}, TTL: {human_duration(left)} left", left / SECOND / max(ttl, 1))]
        return []

    def _is_last_in_history(self, replica_set: Object, owner: Object) -> bool:
        """Return whether a Deployment's history is full, and this is its oldest revision."""
        siblings = [obj for obj in self._present.values() if _references(obj) == _references(replica_set)]
        revisions = sorted(filter(None, map(_revision, siblings)))
        return _revision(replica_set) == revisions[0] and len(revisions) > owner["spec"]["revisionHistoryLimit"]


def _entries(config_map: Object) -> list[Row]:
    rows = [Row(key, value.partition("\n")[0], "code") for key, value in (config_map.get("data") or {}).items()]
    if len(rows) > _SHEET_ENTRIES:
        rows[_SHEET_ENTRIES - 1 :] = [Row(f"and {len(rows) - _SHEET_ENTRIES + 1} more", style="code")]
    return rows


def _with_revision(box: Box, revision: int) -> Box:
    """Put a ReplicaSet's revision before its status, if there is room for both."""
    first, *rest = box.rows
    if isinstance(first, Row) and len(first.text) <= _MAX_SHORT_STATUS:
        return replace(box, rows=[first._replace(text=f"revision {revision}: {first.text}"), *rest])
    return replace(box, relation=f"revision {revision}")


def _is_old_revision(replica_set: Object, owner: Object) -> bool:
    is_from_deployment = (owner["apiVersion"], owner["kind"]) == ("apps/v1", "Deployment")
    return (
        is_from_deployment and not replica_set["spec"]["replicas"] and 0 < _revision(replica_set) < revision_of(owner)
    )


def _why_deleted(write: Write, *, is_plain: bool) -> str:
    if write.reason and write.reason.code in _WHY_DELETED:
        return _WHY_DELETED[write.reason.code]
    if "orphan" in (get_path(write.new, "metadata.finalizers") or ()):
        return "deleted, cascade=orphan"
    if write.author or "deletionTimestamp" in (write.old or {})["metadata"]:
        return "deleted"
    return "deleted by you" if is_plain else "deleted by a command"


def _references(obj: Object) -> Sequence[Object]:
    return obj["metadata"].get("ownerReferences") or ()


def _is_subject(obj: Object) -> bool:
    """Return whether an object is drawn even without an owner or a dependent."""
    group = obj["apiVersion"].rpartition("/")[0]
    is_custom = "." in group and not group.endswith("k8s.io")
    is_orphaned_pod = obj["kind"] == "Pod" and "generateName" in obj["metadata"]
    return obj["kind"] in OWNERS or is_custom or is_orphaned_pod or "deletionTimestamp" in obj["metadata"]


def _revision(obj: Object) -> int:
    """Return the revision of a Deployment's ReplicaSet, or 0."""
    return max(0, revision_of(obj)) if obj["kind"] == "ReplicaSet" else 0


def _order(obj: Object) -> tuple[str, int, str, str]:
    return obj["kind"], _revision(obj), obj["metadata"]["creationTimestamp"], key_of(obj)


def _finalizers(obj: Object) -> list[Line]:
    # The Job controller protects each of its Pods for a moment, which has nothing to do with deleting owners.
    names = [name for name in obj["metadata"].get("finalizers") or () if name != JOB_TRACKING_FINALIZER]
    return [Row(name.rpartition("/")[2], style="finalizer") for name in names]


def _status(obj: Object) -> tuple[State, str]:
    if (obj["apiVersion"], obj["kind"]) == ("batch/v1", "Job"):
        if (end := finished_condition(obj)) is None:
            return "plain", "Running" if get_path(obj, "status.active") else "Not finished"
        return "failing" if end["type"] == "Failed" else "done", end["type"]
    replicas = get_path(obj, "spec.replicas")
    if obj["kind"] == "ReplicaSet":
        if any(condition["type"] == "ReplicaFailure" for condition in get_path(obj, "status.conditions") or ()):
            return "failing", "Pod refused; will retry"
        if not replicas:
            return "done", "0 replicas"
    return "plain", pluralize(replicas, "replica") if isinstance(replicas, int) else ""


def _quota(quota: Object) -> Box:
    """Return the box of a ResourceQuota, with the limit of which most is used."""
    used = get_path(quota, "status.used") or {}
    uses = []
    for name, limit in (get_path(quota, "status.hard") or {}).items():
        amount, most = (parse_quantity(text).as_float() for text in (used.get(name, "0"), limit))
        uses.append((amount / most if most else 1, f"{used.get(name, 0)} of {limit} {name.removeprefix('count/')}"))
    share, text = max(uses, default=(0, ""))
    box = Box(key_of(quota), "Quota", aside=text, uid=uid_of(quota))
    return replace(box, state="failing", aside=f"full: {text}") if share >= 1 else box


def _lost_owner(reference: Object) -> Box:
    # A new object can have the same name, but it does not inherit the dependents.
    uid = reference["uid"]
    rows = [Row("no longer exists")]
    return Box(f"//{uid}", reference["name"], kind=reference["kind"], rows=rows, state="terminating", uid=uid)


def _grow_trees(nodes: Mapping[str, _Node]) -> list[_Node]:
    """Give each node its children, and return the roots. A chain that is too deep continues as another tree."""
    dependents: dict[str, list[_Node]] = {}
    for node in nodes.values():
        if node.is_featured:
            continue
        for owner in node.owners:
            dependents.setdefault(owner, []).append(node)
    placed: set[_Node] = set()

    def grow(node: _Node, depth: int) -> _Node:
        placed.add(node)
        if depth < max(_COLUMNS):
            node.children = [grow(one, depth + 1) for one in dependents.get(node.box.uid, ()) if one not in placed]
        return node

    # Objects that own each other have no root, and so start from any of them.
    return [grow(node, 1) for node in sorted(nodes.values(), key=lambda node: bool(node.owners)) if node not in placed]


# Layout


def _layout(roots: list[_Node], nodes: Mapping[str, _Node], quotas: Sequence[Box]) -> Iterator[Part]:
    members = {root: root.tree for root in roots}
    _fold(roots)
    featured = any(root.is_featured for root in roots)
    roots = _featured_second(roots)
    room = HEIGHT - _TOP if featured and len(roots) == len(members) else _ROOM
    names_pods = sum(root.rows(names_pods=True) for root in roots) < _MAX_ROWS + featured
    rows = sum(root.rows(names_pods=names_pods) for root in roots)
    columns = _columns(roots)
    grid = _Grid(columns, min(_MAX_ROW_HEIGHT, room / max(rows, 1)), names_pods)
    grid.overhang = _overhang(roots) if names_pods else 0
    top = _TOP + (room - rows * grid.row_height) / 2
    yield Label("Each arrow leads from an object to its owner", Rect(0, 0, WIDTH, LINE))
    for root in roots:
        column = min(1 if root.is_featured else _ROOT_COLUMNS.get(root.box.kind, 0), len(columns) - root.depth)
        yield from grid.place(root, column, top)
        if column and not root.owners and root.box.state != "terminating":
            yield Label("no owner", grid.places[root]._replace(x=columns[column].x - 70, width=66))
        top += root.rows(names_pods=names_pods) * grid.row_height
    yield from _references_between(grid.places, nodes)
    if room == _ROOM:
        drawn = {node.box.uid for root in roots for node in members[root]} | {quota.uid for quota in quotas}
        yield from _footer([node for uid, node in nodes.items() if uid not in drawn], quotas)


def _columns(roots: Sequence[_Node]) -> Sequence[Rect]:
    depth = max([3, *(root.depth for root in roots)])
    return _FEATURED_COLUMNS if depth == 3 and any(root.is_featured for root in roots) else _COLUMNS[depth]


def _overhang(roots: Sequence[_Node]) -> int:
    """Return by how much a sheet may exceed its rows. An owner of several Pods leaves room above and below itself."""
    tight = [root for root in roots if not any(node.has_only_pods and node.children[1:] for node in root.tree)]
    return 26 if len(tight) == 1 else 0


def _featured_second(roots: Sequence[_Node]) -> list[_Node]:
    others = [root for root in roots if not root.is_featured]
    return [*others[:1], *(root for root in roots if root.is_featured), *others[1:]]


def _references_between(places: Mapping[_Node, Rect], nodes: Mapping[str, _Node]) -> Iterator[Wire]:
    for node, place in places.items():
        for owner in (nodes[uid] for uid in node.owners):
            if owner not in places:
                continue
            x, y = places[owner].right
            style = "plain"
            if node.is_featured:
                style = "strong"
                y += 14 if place.y > y else -14
            if "terminating" in (node.box.state, owner.box.state):
                style = "faint"
            yield Wire(f"{node.box.uid} {owner.box.uid}", [place.left, (x, y)], style)


def _footer(omitted: Sequence[_Node], quotas: Sequence[Box]) -> Iterator[Part]:
    line = Rect(0, HEIGHT - FOLD, WIDTH, FOLD)
    for quota in quotas:
        yield replace(quota, at=line._replace(x=WIDTH - 240, width=240))
        line = line._replace(width=WIDTH - 248)
    if others := [node.box for node in omitted if not node.box.key.startswith("/")]:
        details = [box.text for box in others]
        yield folded(pluralize(len(others), "other object"), details, "kubectl get all,configmaps,secrets,pvc -A", line)


def _fold(roots: list[_Node]) -> None:
    """Make the trees fit. Quiet ones go first, and then the middle of the longest list of dependents."""
    while sum(root.rows(names_pods=False) for root in roots) > _MAX_ROWS:
        quiet = [root for root in roots if not any(node.is_notable for node in root.tree)]
        lists = [node for root in roots for node in root.tree if not node.has_only_pods and len(node.children) > 2]
        if lists and (not quiet or len(roots) == 1):
            parent = max(lists, key=lambda node: len(node.children))
            middle = slice(1, 3) if len(parent.children) > 3 else slice(2)  # The newest always stays.
            parent.children[middle] = [_folded_siblings(parent, parent.children[middle])]
        else:
            roots.remove(min(reversed(quiet or roots), key=lambda root: len(root.tree)))


def _folded_siblings(parent: _Node, siblings: Sequence[_Node]) -> _Node:
    details = []
    for sibling in siblings:
        details += sibling.box.note.details if sibling.box.note else [sibling.box.text]
    command = f"kubectl get {max(sibling.box.kind for sibling in siblings).lower()} -A"
    box = folded(f"{len(details)} more", details, command, Rect(0, 0, 0, 0), parent.box.uid)
    return _Node(replace(box, uid=box.key), [parent.box.uid], is_notable=True)


@dataclass
class _Grid:
    """Puts each owner beside the middle of its dependents, so that no wires cross."""

    columns: Sequence[Rect]
    row_height: float
    names_pods: bool
    overhang: int = 0
    places: dict[_Node, Rect] = field(default_factory=dict)

    def place(self, node: _Node, column: int, top: float) -> Iterator[Box]:
        room = node.rows(names_pods=self.names_pods) * self.row_height
        rows = node.box.rows[: int(room - 6) // LINE - 1]
        height = min(
            max(room - 8, 2 * LINE + 3), LINE * (len(rows) + 1) + (8 if node.box.shape in ("pod", "folded") else 16)
        )
        if node.is_featured:
            height = min(room - 8 + self.overhang, _SHEET_HEIGHT)
            rows = node.box.rows[: int(height - 14) // LINE - 1]
        self.places[node] = self.columns[column].around(top + room / 2, height)
        yield replace(node.box, at=self.places[node], rows=rows)
        if node.children and node.has_only_pods and not self.names_pods:
            yield from self._small_pods(node, self.columns[column + 1].around(top + room / 2, FOLD + 2))
            return
        for child in node.children:
            yield from self.place(child, column + 1, top)
            top += child.rows(names_pods=self.names_pods) * self.row_height

    def _small_pods(self, owner: _Node, row: Rect) -> Iterator[Box]:
        """Yield the Pods of an owner side by side. They share the wire of the first."""
        self.places[owner.children[0]] = row
        step = _SMALL_POD + 2
        count = int(row.width + 2) // step
        boxes = [replace(pod.box, shape="small pod") for pod in owner.children]
        if len(boxes) > count:
            rest = _folded_siblings(owner, owner.children[count - 1 :]).box
            boxes[count - 1 :] = [replace(rest, name=f"+{len(boxes) - count + 1}", shape="pod")]
        for index, box in enumerate(boxes):
            yield replace(box, at=row._replace(x=row.x + index * step, width=_SMALL_POD))
