"""The places inside a Pod that can hold data: its containers and its emptyDirs."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from k8scourse.kube.kubelet.written_files import pod_disk_prefix
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.disks import Disks, disk_of
from k8scourse.shop.holdings import holdings_of, pictures_in
from k8scourse.views.live.deletions import uid_of
from k8scourse.views.live.diagram import Box, Contents, Rect, Row
from k8scourse.views.live.object_keys import key_beside
from k8scourse.views.live.placed import LINE
from k8scourse.views.live.scene import Note

_MAX_PLACES = 3
_MAX_WIDTH = 200
_MARGIN = 8
_GAP = 4
_HEADER = 2 * LINE + 6
_CONTAINER = Note("Container", ["Its own files last only until it is replaced, as after a crash."], "")
_EMPTY_DIR = Note("emptyDir", ["This folder outlasts the containers, and is deleted with the Pod."], "")


def places_in(pod: Object, disks: Disks, earlier: Sequence[Box]) -> Sequence[Box]:
    """Return a box for each place, after that of a container that has been replaced since the *earlier* boxes."""
    if earlier and "deletionTimestamp" in pod["metadata"]:
        return earlier
    name = pod["metadata"]["name"]
    prefix = pod_disk_prefix(uid_of(pod))
    boxes = []
    for status in get_path(pod, "status.containerStatuses") or ():
        if "running" in status["state"]:
            disk = prefix + status["containerID"]
            title = "New container" if status["restartCount"] else "Container"
            key = key_beside(pod, "Container", name)
            boxes.append(Box(key, title, rows=_contents(disks.read(disk)), shape="inner", note=_CONTAINER, uid=disk))
    for volume in pod["spec"].get("volumes") or ():
        if "emptyDir" in volume and pod["spec"].get("nodeName"):
            disk = prefix + volume["name"]
            key = key_beside(pod, "EmptyDir", name)
            rows = _contents(disks.read(disk)) or [Row("empty")]
            boxes.append(
                Box(key, "emptyDir", kind="Folder", rows=rows, shape="inner folder", note=_EMPTY_DIR, uid=disk)
            )
    current = {box.uid for box in boxes}
    replaced = [as_deleted(replace(box, name="Old container")) for box in earlier if box.uid not in current]
    boxes = [*sorted(replaced, key=has_contents)[-1:], *boxes]
    while len(boxes) > _MAX_PLACES:
        boxes.remove(min(reversed(boxes), key=has_contents))
    return boxes


def host_folder(pods: Iterable[Object], disks: Disks) -> Box | None:
    """Return a box for the first `hostPath` of the Pods that holds data of the shop."""
    for pod in pods:
        node = pod["spec"].get("nodeName", "")
        for volume in pod["spec"].get("volumes") or ():
            disk = disk_of(volume, node) if "hostPath" in volume else None
            if disk and (contents := _contents(disks.read(disk))):
                rows = [*contents, Row(volume["hostPath"]["path"]), Row(f"a folder of the node {node}")]
                return Box(f"//{disk}", "hostPath", rows=rows, shape="disk")
    return None


def as_deleted(place: Box) -> Box:
    """Return what is drawn of a place that no longer exists."""
    contents = [row for row in place.rows if isinstance(row, Contents)]
    rows = [*contents, Row("deleted with its data", style="loss")] if contents else []
    return replace(place, key=f"//{place.uid}", state="terminating", rows=rows, note=None)


def has_contents(box: Box) -> bool:
    """Return whether a box, or one inside it, shows data of the shop."""
    inner = any(has_contents(member) for member in _places(box))
    return inner or any(isinstance(row, Contents) for row in box.rows)


def frame_height(pod: Box) -> int:
    """Return the height of a Pod whose places stand above each other."""
    return _HEADER + sum(_height(place) + _GAP for place in _places(pod)) + _GAP


def framed(pod: Box, at: Rect) -> Iterator[Box]:
    """Yield a Pod and the places in it. They stand side by side if it is wide enough."""
    yield replace(pod, at=at, members=None)
    places = _places(pod)
    room = Rect(at.x + _MARGIN, at.y + _HEADER, at.width - 2 * _MARGIN, at.height - _HEADER - _MARGIN)
    if places and room.width > _MAX_WIDTH:
        step = min(_MAX_WIDTH, (room.width + _MARGIN) / len(places))
        left = at.x + (at.width - step * len(places) + _MARGIN) / 2
        for index, place in enumerate(places):
            yield replace(place, at=room._replace(x=left + index * step, width=step - _MARGIN))
        return
    for place in places:
        yield replace(place, at=room._replace(height=_height(place)))
        room = room._replace(y=room.y + _height(place) + _GAP)


def _places(pod: Box) -> list[Box]:
    return [member for member in pod.members or () if isinstance(member, Box)]


def _height(place: Box) -> int:
    return max(40, 24 + 19 * len(place.rows))


def _contents(files: Mapping[str, str]) -> list[Contents]:
    holdings = holdings_of(files)
    return [Contents(str(holdings), pictures_in(files), holdings.waiting, holdings.printed)] if holdings else []
