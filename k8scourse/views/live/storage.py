"""Pods come and go, claims ask, and volumes hold the data. Each row is one such chain."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.system_objects import is_out_of_view
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.kinds.cells import access_modes
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.written_files import pod_disk_prefix
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import ZONE_LABEL
from k8scourse.kube.storage.disks import Disks, disk_of
from k8scourse.kube.storage.well_known import CLAIMS, VOLUMES
from k8scourse.shop.holdings import Holdings, holdings_of, pictures_in
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.deletions import DeletionSceneBuilder, uid_of
from k8scourse.views.live.diagram import Box, Contents, Line, Rect, Row
from k8scourse.views.live.object_keys import Objects, key_beside, key_of, label_of
from k8scourse.views.live.placed import FOLD, HEIGHT, LINE, WIDTH, Label, Part, Wire, folded, placed_scene, stacked
from k8scourse.views.live.pod_storage import as_deleted, frame_height, framed, has_contents, host_folder, places_in
from k8scourse.views.live.scene import ASSUMED, Caption, Knows, Scene, State

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_CLAIM = "PersistentVolumeClaim"
_VOLUME = "PersistentVolume"
_STATES: dict[str, State] = {"Bound": "plain", "Available": "plain", "Pending": "pending", "Released": "unready"}
_DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"
_STORING_APPS = ("albums", "redis")
"""The parts of the shop that have data, whether or not they have a volume for it."""

_PODS = Rect(0, 0, 172, LINE)
_CLAIMS = Rect(196, 0, 122, LINE)
_VOLUMES = Rect(384, 0, 176, LINE)
_HOST_FOLDER = _VOLUMES.around(HEIGHT / 2, 180)
_TOP = LINE + 4
_BOTTOM = HEIGHT - FOLD - 5
_ROOM = _BOTTOM - _TOP
_GAP = 3
_POD_HEIGHT = 38
_LID = 26
"""What a disk needs besides its rows: its top with the name, and its curved bottom."""
_DISK_HEIGHTS = (170, *range(100, 0, -1))
"""A single disk has room for large pictures."""
_CONTENTS_HEIGHT = 22
_MAX_PODS_OF_CLAIM = 3
_MAX_CLASSES = 3
_MAX_LARGE_PODS = 2
_PLAIN_PHASES = {"Bound": "", "Pending": "no disk", "Released": "kept", "Available": "free"}
_PLAIN_POLICIES = {"Delete": "ends with its claim", "Retain": "outlasts its claim"}


class Store(NamedTuple):
    """A Pod or a PersistentVolume, and the shop's data in it. A Pod has what its containers and its emptyDirs have."""

    owner: Object
    holdings: Holdings
    pictures: Sequence[str]


def stores_of(cluster: BaseCluster) -> dict[str, Store]:
    """Return the Pods and volumes that hold data of the shop, by UID."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return {}
    informers = cluster.view.informers
    return _stores_on(kubelet.tools.processes.disks, [*informers.list(VOLUMES), *informers.list("pods")])


def _stores_on(disks: Disks, objects: Iterable[Object]) -> dict[str, Store]:
    owners = []
    for obj in objects:
        if obj["kind"] == _VOLUME:
            owners.append((obj, disks.read(disk_of(obj["spec"], "") or "")))
        elif obj["kind"] == "Pod":
            files: dict[str, str] = {}
            # The files of a container that has been replaced are out of the program's reach.
            names = [status.get("containerID") for status in get_path(obj, "status.containerStatuses") or ()]
            names += [volume["name"] for volume in obj["spec"].get("volumes") or ()]
            for name in names:
                files |= disks.read(f"{pod_disk_prefix(uid_of(obj))}{name}")
            owners.append((obj, files))
    stores = [Store(owner, holdings_of(files), pictures_in(files)) for owner, files in owners]
    return {uid_of(store.owner): store for store in stores if store.holdings}


@dataclass
class _Chain:
    """One row. A Pod with several claims stands in the row of the first, and is among the `users` of each."""

    claim: Box | None = None
    volume: Box | None = None
    phase: str = ""
    class_name: str = ""
    pods: list[Box] = field(default_factory=list)
    users: list[Box] = field(default_factory=list)

    @property
    def boxes(self) -> list[Box]:
        return list(filter(None, (*self.pods, self.claim, self.volume)))

    def height(self, disk_height: int) -> int:
        """Return the height of the row. That of a claim is the same before it gets its volume."""
        pods = sum(_pod_height(pod) + _GAP for pod in self.pods) - _GAP
        return max(pods, disk_height if self.claim or self.volume else 0)


class StorageSceneBuilder(DeletionSceneBuilder):
    """Shows which Pod uses which claim and volume, and where the shop's data is."""

    kinds = ("Node", "Pod", _CLAIM, _VOLUME, "StorageClass")
    _stores: Mapping[str, Store] = {}
    _told: Mapping[str, Store] = {}
    """The stores that have had their captions."""
    _lost: Mapping[str, Store] = {}
    _once_claimed: frozenset[str] = frozenset()
    _once_filled: frozenset[str] = frozenset()
    _inner: Mapping[str, Sequence[Box]] = {}
    """With the field `containers`, the places in each Pod as they were last seen, by its UID."""
    _host_folder: Box | None = None

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        if kubelet := cluster.view.find_component(Kubelet):
            kubelet.tools.processes.disks.keep_history(lambda: kubelet.engine.moment)
        before = self._stores
        self._once_filled |= frozenset(before)
        self._stores = stores_of(cluster)
        lost = {uid: store for uid, store in before.items() if not _exists(cluster, store.owner)}
        self._lost = {**self._lost, **lost}
        for store in lost.values():
            yield Caption(f"The {_title(store.owner)} is gone, and with it **{store.holdings}**.", is_finding=True)
        for uid, store in self._stores.items():
            if uid not in self._told:
                yield Caption(
                    f"The {_title(store.owner)} now holds **{store.holdings}**.", [key_of(store.owner)], is_finding=True
                )
        self._told = self._stores

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        if self.moment and (kubelet := cluster.view.find_component(Kubelet)):
            # What is being deleted keeps its data, so that the picture can show what is lost with it.
            doomed = {uid: store for uid, store in self._stores.items() if not _exists(cluster, store.owner)}
            self._stores = doomed | _stores_on(kubelet.tools.processes.disks.at(self.moment), objects.values())
        if "containers" in self.fields:
            disks = cluster.view.component(Kubelet).tools.processes.disks
            disks = disks.at(self.moment) if self.moment else disks
            pods = {uid_of(obj): obj for obj in objects.values() if obj["kind"] == "Pod"}
            inner = {uid: places_in(pod, disks, self._inner.get(uid, ())) for uid, pod in pods.items()}
            self._inner = {**self._inner, **inner}
            self._host_folder = host_folder([*pods.values(), *self._of_kind("Pod")], disks)
        return super().scene_at(cluster, objects, time)

    def tells_about(self, kind: str, author: str) -> bool:
        return kind != "EndpointSlice"

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        self._once_claimed |= {uid_of(volume) for volume in self._of_kind(_VOLUME) if _phase_of(volume) == "Bound"}
        return replace(self._scene_of(self._chains()), without_unseen=self._without_unseen)

    def _without_unseen(self, knows: Knows) -> Scene:
        """Leave out the volumes that no claim has led to, until a command has listed them."""

        def is_seen(volume: Box) -> bool:
            return volume.uid in self._once_claimed or knows(volume.key, "metadata.name")

        return self._scene_of(
            [chain for chain in self._chains() if chain.users or not chain.volume or is_seen(chain.volume)]
        )

    def _scene_of(self, chains: list[_Chain]) -> Scene:
        # Until the first claim, the cluster's own default class would only be an unexplained box.
        has_claims = any(chain.claim or chain.volume for chain in chains)
        classes = [obj for obj in self._of_kind("StorageClass") if has_claims or not _is_default(obj)]
        classes.sort(key=lambda obj: -int(obj["metadata"]["resourceVersion"]))
        if not (chains or classes):
            return Scene(hint="Pods appear here with their claims and volumes.")
        boxes = [*map(_absent_class, self._missing_classes()), *map(self._class_box, classes)]
        pods = [pod for chain in chains for pod in chain.pods]
        if "containers" in self.fields and (self._host_folder or not has_claims) and 0 < len(pods) <= _MAX_LARGE_PODS:
            return placed_scene("storage", list(_large_pods(pods, self._host_folder)))
        return placed_scene("storage", list(_layout(chains, boxes, is_plain=self._is_plain)))

    @property
    def _is_plain(self) -> bool:
        return "plain" in self.fields

    def _missing_classes(self) -> list[str]:
        """Return the classes for which claims wait in vain. A volume that was made by hand needs only the name."""
        known = {"", *map(label_of, self._of_kind("StorageClass")), *map(_class_of, self._of_kind(_VOLUME))}
        claims = [claim for claim in self._of_kind(_CLAIM) if uid_of(claim) in self._present]
        return sorted({_class_of(claim) for claim in claims if _phase_of(claim) == "Pending"} - known)

    def _of_kind(self, kind: str) -> list[Object]:
        """Return the learner's objects. A deleted one comes before its successor of the same name."""
        known = [*self._deleted, *self._present.values()]
        return sorted((obj for obj in known if obj["kind"] == kind and self._is_shown(obj)), key=key_of)

    def _is_shown(self, obj: Object) -> bool:
        if self.namespace and obj["kind"] == _VOLUME and (claim := obj["spec"].get("claimRef")):
            return claim.get("namespace") == self.namespace
        return not is_out_of_view(obj, self.namespace)

    def caveats(self, cluster: BaseCluster) -> list[str]:
        copy = cluster.view.config.copy
        if copy and not (copy.coverage.covers(CLAIMS, self.namespace) and copy.coverage.covers(VOLUMES)):
            return ["The export lacks claims or volumes. The size and the place of a stand-in are unknown."]
        return ["No storage driver runs in the copy, so a claim gets no new volume here."]

    def _chains(self) -> list[_Chain]:
        zones = {label_of(node): _zone_of(node) for node in self._of_kind("Node")}
        claims = self._of_kind(_CLAIM)
        chains = {
            uid_of(claim): _Chain(self._claim_box(claim), phase=_phase_of(claim), class_name=_class_of(claim))
            for claim in claims
        }
        by_key = {key_of(claim): chains[uid_of(claim)] for claim in claims}
        for volume in self._of_kind(_VOLUME):
            reference = volume["spec"].get("claimRef") or {}
            chain = chains.setdefault(reference.get("uid") or uid_of(volume), _Chain())
            if chain.volume is not None:  # Two volumes can name one claim, which is bound to only one of them.
                chain = chains.setdefault(uid_of(volume), _Chain())
            elif chain.claim is None and "uid" in reference:
                chain.claim = _absent_claim(reference.get("name", ""), reference["uid"], "claim deleted", "terminating")
            chain.volume = self._volume_box(volume, set(zones.values()))
            chain.phase = "" if uid_of(volume) in self._deletions else _phase_of(volume)
        for pod in self._shown_pods():
            used = []
            for name in claim_names(pod):
                key = key_beside(pod, _CLAIM, name)
                if key not in by_key:
                    absent = _absent_claim(name, key, "does not exist", "failing")
                    by_key[key] = chains[key] = _Chain(replace(absent, is_finding=True))
                used.append(by_key[key])
            box = self._pod_box(pod, zones, used)
            (used[0] if used else chains.setdefault(uid_of(pod), _Chain())).pods.append(box)
            for chain in used:
                chain.users.append(box)
        return sorted(chains.values(), key=lambda chain: (not chain.claim, (chain.claim or chain.boxes[0]).name))

    def _shown_pods(self) -> list[Object]:
        """Return the Pods that store something. Of those that were deleted, only the last with the same claims."""
        pods = {}
        stored = [store.holdings for store in self._stores.values() if store.owner["kind"] == _VOLUME]
        reused = {key_of(obj) for obj in self._deleted} & {key_of(obj) for obj in self._present.values()}
        for pod in sorted(self._of_kind("Pod"), key=lambda pod: pod["metadata"]["creationTimestamp"]):
            uid = uid_of(pod)
            if uid not in self._deletions:
                if claim_names(pod) or get_path(pod, "metadata.labels.app") in _STORING_APPS:
                    pods[uid] = pod
            elif store := self._stores.get(uid) or self._lost.get(uid):
                if store.holdings not in stored:  # Data that has moved to a volume is not lost.
                    pods[uid] = pod
            # A wire to a new claim of the same name would be false.
            elif claim_names(pod) and reused.isdisjoint(key_beside(pod, _CLAIM, name) for name in claim_names(pod)):
                pods[tuple(claim_names(pod))] = pod
        return list(pods.values())

    def _contents(self, obj: Object) -> list[Contents]:
        store = self._stores.get(uid_of(obj)) or self._lost.get(uid_of(obj))
        if store is None:
            return []
        return [Contents(str(store.holdings), store.pictures, store.holdings.waiting, store.holdings.printed)]

    def _box(self, obj: Object, shape: str, state: State, rows: Sequence[Line]) -> Box:
        """Return an object's box, with its *rows* in the order of their importance."""
        box = Box(key_of(obj), label_of(obj), kind=obj["kind"], rows=rows, state=state, shape=shape, uid=uid_of(obj))
        if uid_of(obj) in self._deletions:
            contents = self._contents(obj)
            status = (
                Row("deleted with its data", style="loss")
                if contents
                else Row("claim deleted" if shape == "claim" else "deleted")
            )
            return replace(box, key=f"//{box.uid}", state="terminating", rows=[status, *contents])
        if "deletionTimestamp" in obj["metadata"] and obj["kind"] != "Pod":
            return replace(box, state="unready", rows=[Row("Terminating", style="status"), *rows])
        return box

    def _pod_box(self, pod: Object, zones: Mapping[str, str], used: Sequence[_Chain]) -> Box:
        node = pod["spec"].get("nodeName", "")
        status = ASSUMED if self._is_assumed(pod) else pod_status_text(pod, is_plain=self._is_plain)
        rows: list[Line] = [Row(f"{status} · {node or 'no node'}", style="status"), *self._contents(pod)]
        if uid_of(pod) in self._once_filled and not self._contents(pod):
            rows.append(Row("its data is gone", style="loss"))
        if len(set(zones.values()) - {""}) > 1:
            rows += _rows(zones.get(node, ""))
        claims = ", ".join(chain.claim.name for chain in used if chain.claim and not chain.claim.is_finding)
        box = replace(self._box(pod, "pod", pod_state(pod), rows), relation=claims and f"mounts {claims}")
        if (places := self._inner.get(box.uid)) is None:
            return box
        if box.uid in self._deletions:
            return replace(box, shape="frame", rows=[Row("deleted")], members=list(map(as_deleted, places)))
        # A Pod that is ready may still have lost everything, so it is not green.
        state = "plain" if box.state == "ready" else box.state
        return replace(box, shape="frame", state=state, rows=[Row(status, style="status")], members=places)

    def _claim_box(self, claim: Object) -> Box:
        spec = claim["spec"]
        request = f"{get_path(spec, 'resources.requests.storage')}, {access_modes(spec.get('accessModes'))}"
        rows = _rows("asks for a disk") if self._is_plain else _rows(request, _class_of(claim))
        box = self._box(claim, "claim", _STATES.get(_phase_of(claim), "failing"), rows)
        return replace(box, relation="" if box.state == "terminating" else _phase_of(claim))

    def _volume_box(self, volume: Object, zones: set[str]) -> Box:
        spec = volume["spec"]
        places = []
        for _, requirement in all_fields(spec.get("nodeAffinity")):
            if isinstance(requirement, dict) and requirement.get("operator") == "In":
                places += requirement["values"]
        is_confined = places and set(places) != zones - {""}
        reclaim = spec["persistentVolumeReclaimPolicy"]
        policy = _rows(_PLAIN_POLICIES.get(reclaim, "") if self._is_plain else f"reclaim policy: {reclaim}")
        if _phase_of(volume) == "Released" or uid_of(volume) in self._deletions:
            policy = [row._replace(style="cause") for row in policy]
        offer = _rows(f"{spec.get('storageClassName') or 'no class'}, {access_modes(spec['accessModes'])}")
        rows = _rows(f"only in {', '.join(places)}" if is_confined else "")
        # The claim of a bound volume already names its class.
        rows += [*offer, *policy] if _phase_of(volume) == "Available" and not self._is_plain else policy
        box = self._box(volume, "disk", _STATES.get(_phase_of(volume), "failing"), [*self._contents(volume), *rows])
        if self._is_plain and box.name != volume["metadata"]["name"]:
            box = replace(box, name="Disk")  # A generated name says nothing.
        if box.state == "terminating":
            return replace(box, rows=[*box.rows, *policy])
        return replace(box, aside="" if self._is_plain else spec["capacity"]["storage"], relation=_phase_of(volume))

    def _class_box(self, storage_class: Object) -> Box:
        facts = "default" if _is_default(storage_class) else get_path(storage_class, "parameters.type") or ""
        box = self._box(storage_class, "class", "plain", ())
        return replace(box, aside=facts, rows=())


def _rows(*texts: str) -> list[Row]:
    return [Row(text) for text in texts if text]


# Layout


def _large_pods(pods: Sequence[Box], folder: Box | None) -> Iterator[Part]:
    """Give the whole picture to Pods that have no claims, with the one that is leaving on top."""
    heights = [min(210, HEIGHT / len(pods) - 6)] * len(pods)
    width = max(240, 186 * max(len(pod.members or ()) for pod in pods))
    ordered = sorted(pods, key=lambda pod: pod.state != "terminating")
    for pod, top in zip(ordered, stacked(heights, 0, HEIGHT, 10), strict=True):
        place = Rect(0, top, 300, heights[0]) if folder else Rect((WIDTH - width) / 2, top, width, heights[0])
        yield from framed(pod, place)
        if folder:
            yield Wire(pod.uid, [place.right, _HOST_FOLDER.left], "faint" if pod.state == "terminating" else "plain")
    if folder:
        yield replace(folder, at=_HOST_FOLDER)


def _layout(chains: list[_Chain], classes: list[Box], *, is_plain: bool) -> Iterator[Part]:
    yield Label("Pods come and go", _PODS)
    yield Label("Claims ask", _CLAIMS)
    yield Label("Volumes keep the data", _VOLUMES)
    omitted = _fold(chains)
    disk_height = next(height for height in _DISK_HEIGHTS if _fits(chains, height))
    heights = [chain.height(disk_height) for chain in chains]
    pods: dict[str, Rect] = {}
    middles = []
    for chain, top, height in zip(chains, stacked(heights, _TOP, _BOTTOM, 14), heights, strict=True):
        middles.append(top + height / 2)
        pod_tops = stacked(list(map(_pod_height, chain.pods)), top, top + height, 6)
        for pod, pod_top in zip(chain.pods, pod_tops, strict=True):
            pods[pod.uid] = _PODS._replace(y=pod_top, height=_pod_height(pod))
            yield from framed(pod, pods[pod.uid])
        yield from _claim_and_volume(chain, middles[-1], disk_height, _PLAIN_PHASES if is_plain else {})
    for chain, middle in zip(chains, middles, strict=True):
        for pod in chain.users:
            if pod.uid in pods and chain.claim:
                style = "faint" if pod.state in ("pending", "starting", "terminating") else "plain"
                yield Wire(f"{pod.uid} {chain.claim.uid}", [pods[pod.uid].right, (_CLAIMS.x, middle)], style)
    # A wire from any other claim would pass behind the lowest one. Those have the name of their class on them.
    claims = [(chain, middle) for chain, middle in zip(chains, middles, strict=True) if chain.claim]
    linked = claims[-1][0].class_name if claims else ""
    for part in _footer(classes, omitted, linked):
        yield part
        if isinstance(part, Box) and part.at and part.name == linked:
            claim = _claim_place(claims[-1][1], disk_height)
            x = claim.x + claim.width / 2
            yield Wire("class", [(x, claim.y + claim.height), (x, part.at.y)], "setting", "")


def _fold(chains: list[_Chain]) -> list[Box]:
    """Remove what does not fit, beginning with what says least, and return it."""
    omitted = []
    is_crowded = not _fits(chains, _LID + _CONTENTS_HEIGHT + LINE)
    for chain in chains:
        if is_crowded and chain.claim:
            chain.pods = [pod for pod in chain.pods if not pod.key.startswith("/")]
        omitted += chain.pods[:-_MAX_PODS_OF_CLAIM]
        del chain.pods[:-_MAX_PODS_OF_CLAIM]
        while len(chain.pods) > 1 and chain.height(0) > _ROOM:
            omitted.append(chain.pods.pop(0))
    while not _fits(chains, _LID + LINE + 1):
        least = min(reversed(chains), key=lambda chain: (_has_data(chain), bool(chain.claim), bool(chain.pods)))
        chains.remove(least)
        omitted += least.boxes
    return omitted


def _fits(chains: Sequence[_Chain], disk_height: int) -> bool:
    return sum(chain.height(disk_height) + _GAP for chain in chains) <= _ROOM + _GAP


def _has_data(chain: _Chain) -> bool:
    return any(map(has_contents, chain.boxes))


def _rows_height(rows: Sequence[Line]) -> int:
    return sum(_CONTENTS_HEIGHT if isinstance(row, Contents) else LINE for row in rows)


def _pod_height(pod: Box) -> int:
    if pod.members is not None:
        return frame_height(pod)
    return max(_POD_HEIGHT, _rows_height(pod.rows) + (LINE + 14 if len(pod.rows) > 1 else 0))


def _within(box: Box, at: Rect, margin: int) -> Box:
    """Place a box. The rows for which it has no room remain in its text form."""
    count = len(box.rows)
    while count > 1 and _rows_height(box.rows[:count]) + margin > at.height:
        count -= 1
    rest = [row.text for row in box.rows[count:] if isinstance(row, Row | Contents)]
    return replace(box, at=at, rows=box.rows[:count], relation=", ".join([*rest, box.relation]).strip(", "))


def _claim_place(middle: float, disk_height: int) -> Rect:
    return _CLAIMS.around(middle, min(disk_height, max(56, disk_height * 0.45)))


def _claim_and_volume(chain: _Chain, middle: float, disk_height: int, words: Mapping[str, str]) -> Iterator[Part]:
    phase = words.get(chain.phase, chain.phase)
    claim = _claim_place(middle, disk_height)
    disk = _VOLUMES.around(middle, disk_height)
    between = Rect(claim.right[0], middle - LINE - 3, disk.x - claim.right[0], LINE)
    if chain.claim:
        yield _within(chain.claim, claim, LINE + 6)
    if chain.volume:
        yield _within(chain.volume, disk, _LID)
    if chain.claim and chain.volume and chain.phase == "Bound" and chain.claim.state != "terminating":
        yield Wire(chain.volume.uid, [claim.right, disk.left])
        yield Label(phase, between)
    elif chain.volume or (chain.claim and chain.claim.state != "terminating"):
        yield Label(phase, between.around(middle, LINE), "plain" if chain.phase in ("Available", "Bound") else "warn")
    elif not chain.claim and chain.pods[0].key.startswith("/") and _has_data(chain):
        yield Label("The data was only in the Pod", claim._replace(width=200), "warn")


def _footer(classes: Sequence[Box], omitted: list[Box], linked: str) -> Iterator[Part]:
    """Yield the classes, beginning with the *linked* one, which stands below the claims."""
    has_fold = bool(omitted) or len(classes) > _MAX_CLASSES
    shown = sorted(classes[: _MAX_CLASSES - has_fold], key=lambda box: (box.name != linked, box.name))
    start, step = (124, 146) if len(shown) + has_fold == _MAX_CLASSES else (167, 184)
    place = Rect(0, HEIGHT - FOLD, step - 4, FOLD)
    if shown:
        yield Label("StorageClasses" if classes[1:] else "StorageClass", place._replace(x=start - 102, width=100))
    for index, box in enumerate(shown):
        yield replace(box, at=place._replace(x=start + step * index))
    if has_fold:
        rest = [box.text for box in (*omitted, *classes[len(shown) :])]
        yield folded(f"{len(rest)} more", rest, "kubectl get pods,pvc,pv,sc -A", place._replace(x=WIDTH - place.width))


def _absent_class(name: str) -> Box:
    return Box(
        f"//class {name}", name, kind="StorageClass", aside="missing", state="failing", shape="class", is_finding=True
    )


def _class_of(obj: Object) -> str:
    return obj["spec"].get("storageClassName") or ""


def _absent_claim(name: str, uid: str, status: str, state: State) -> Box:
    return Box(f"//{uid}", name, kind=_CLAIM, rows=[Row(status, style="status")], state=state, shape="claim", uid=uid)


def _phase_of(obj: Object) -> str:
    return get_path(obj, "status.phase") or "Pending"


def _zone_of(node: Object) -> str:
    return get_path(node, ("metadata", "labels", ZONE_LABEL)) or ""


def _is_default(storage_class: Object) -> bool:
    return get_path(storage_class, ("metadata", "annotations", _DEFAULT_CLASS)) == "true"


def _title(obj: Object) -> str:
    return f"{'Pod' if obj['kind'] == 'Pod' else 'volume'} **{label_of(obj)}**"


def _exists(cluster: BaseCluster, obj: Object) -> bool:
    metadata = obj["metadata"]
    resource = "pods" if obj["kind"] == "Pod" else VOLUMES
    present = cluster.view.informers.get(resource, metadata["name"], metadata.get("namespace", ""))
    return present is not None and uid_of(present) == metadata["uid"]
