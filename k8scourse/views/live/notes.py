"""A visitor's way through an Ingress and a Service, with the annotations on both and who reads them."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Self

from k8scourse.analysis.annotations.readers import NO_READERS, UNKNOWN_READERS, readers_of
from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION
from k8scourse.kube.networking.connectivity import OUTSIDE_ADDRESS
from k8scourse.kube.networking.ingress_entry import controller_of
from k8scourse.kube.networking.nginx_settings import CONTROLLER
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.views.live.diagram import Box, Rect, Row
from k8scourse.views.live.object_keys import Objects, key_beside, key_of, label_of
from k8scourse.views.live.placed import FOLD, WIDTH, Part, Wire, folded, placed_scene
from k8scourse.views.live.scene import Note, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.traffic import error_text

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.cluster.visitors import Visit

_WAY = 186
_VISITOR = Rect(0, _WAY - 36, 96, 88)
_GUARD = Rect(100, 119, 48, 58)
_DOOR = Rect(150, 128, 84, 112)
_SERVICE = Rect(340, 0, 88, 0).around(_WAY, 56)
_SHOP = Rect(468, 0, 92, 0).around(_WAY, 84)
_RESULT = Rect(0, 250, WIDTH, FOLD)
_INGRESS_NOTES = Rect(62, 4, 220, 106)
_SERVICE_NOTES = _INGRESS_NOTES._replace(x=298)
_MAX_NOTES = 2


class NoteSceneBuilder(SceneBuilder):
    """Draws annotations as sticky notes. With the field `plain`, the first frame of a test shows no result yet."""

    _is_at_rest = False

    def fork(self) -> Self:
        clone = super().fork()
        clone._is_at_rest = "plain" in self.fields
        return clone

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        is_at_rest = self._is_at_rest
        self._is_at_rest = False
        ingresses = [obj for obj in objects.values() if obj["kind"] == "Ingress" and not is_system(obj)]
        if not ingresses:
            return Scene(hint="There is no Ingress, so visitors find no door.")
        is_unwanted = "strangers" in self.fields
        visit = max(cluster.view.visits(time), key=lambda visit: visit.is_answered == is_unwanted, default=None)
        path = visit.path if visit else ()
        ingress = max(ingresses, key=lambda obj: key_of(obj) in path)
        service = _service_behind(ingress, objects, path)
        name = "Stranger" if is_unwanted else "Colleague" if "colleagues" in self.fields else "Visitor"
        way = [
            _visitor(cluster, name, is_at_rest),
            *_stations(ingress, service),
            *_request(None if is_at_rest else visit, is_unwanted),
        ]
        notes = list(_notes(cluster, ingress, _INGRESS_NOTES, _DOOR, is_at_rest))
        if service:
            notes += _notes(cluster, service, _SERVICE_NOTES, _SERVICE, is_at_rest)
        if controller_of(cluster.view.informers, ingress) == CONTROLLER:
            notes.append(Box("//guard", "nginx", shape="guard robot", at=_GUARD, relation="guards the Ingress"))
        return replace(placed_scene("notes", [*way, *notes]), from_outside=lambda _: placed_scene("notes", way))


def _service_behind(ingress: Object, objects: Objects, path: Sequence[str]) -> Object | None:
    names = [name for field, name in all_fields(ingress["spec"]) if field[-2:] == ("service", "name")]
    keys = [key_beside(ingress, "Service", name) for name in names]
    return objects.get(max(keys, key=lambda key: key in path, default=""))


def _visitor(cluster: BaseCluster, name: str, is_at_rest: bool) -> Box:
    visitors = cluster.view.visitors
    rows = []
    if visitors and not is_at_rest:
        source = visitors.config.source
        rows = [Row(OUTSIDE_ADDRESS if source == OUTSIDE else source.removeprefix(f"{OUTSIDE}/"))]
    note = Note(name, ["nginx tells visitors apart by the address from which they connect."], "")
    return Box("Visitor//visitor", name, rows=rows, shape="person", note=note, at=_VISITOR)


def _stations(ingress: Object, service: Object | None) -> Iterator[Box]:
    yield Box(key_of(ingress), "Ingress", rows=[Row(label_of(ingress))], shape="door", at=_DOOR)
    if service:
        yield Box(key_of(service), "Service", rows=[Row(label_of(service))], at=_SERVICE)
    else:
        yield Box("//service", "No Service", shape="missing", at=_SERVICE)
    yield Box("//shop", "The shop", shape="shop", at=_SHOP)


def _request(visit: Visit | None, is_unwanted: bool) -> Iterator[Part]:
    """Yield the three parts of the way, as far as the request has come, and its result."""
    ends = [(_VISITOR.right[0] - 22, _DOOR.x), (_DOOR.right[0], _SERVICE.x), (_SERVICE.right[0], _SHOP.x)]
    kinds = {key.partition("/")[0] for key in visit.path} if visit else set()
    passed = len(ends) if "Pod" in kinds else 2 if "Service" in kinds else 0
    for index, (start, end) in enumerate(ends):
        points = [(start, _WAY), (end, _WAY)]
        if visit is None or index > passed:
            yield Wire(str(index), points, "faint")
        elif index == passed and not visit.is_answered:
            yield Wire(str(index), [points[0], (end - 10, _WAY)], "repelled" if is_unwanted else "broken", "cross")
        elif error_text(visit):
            yield Wire(str(index), points)
        else:
            yield Wire(str(index), points, "breach" if is_unwanted else "allowed")
    if visit:
        error = error_text(visit)
        state = "ready" if bool(error) == is_unwanted else "failing"
        state = "plain" if error and visit.is_answered else state
        yield Box("//result", error or "Gets the page", state=state, shape="verdict", at=_RESULT)


def _notes(cluster: BaseCluster, obj: Object, at: Rect, holder: Rect, is_at_rest: bool) -> Iterator[Part]:
    """Yield an object's annotations, beginning with those that are read."""
    keys = [key for key in obj["metadata"].get("annotations") or () if key != LAST_APPLIED_ANNOTATION]
    notes = sorted((_note(cluster, obj, key, is_at_rest) for key in keys), key=lambda note: note.shape)
    if not notes:
        return
    if len(notes) > _MAX_NOTES:
        rest = [note.text for note in notes[1:]]
        notes[1:] = [folded(f"{len(rest)} more notes", rest, "", at, obj["kind"])]
    height = at.height / len(notes)
    for index, note in enumerate(notes):
        place = at._replace(y=at.y + index * height, height=height - 2)
        yield replace(note, at=place, kind=note.kind if len(notes) == 1 else "")
    x = holder.x + holder.width / 2
    yield Wire(f"string of {obj['kind']}", [(x, at.y + at.height - 4), (x, holder.y)], end="")


def _note(cluster: BaseCluster, obj: Object, key: str, is_at_rest: bool) -> Box:
    value = obj["metadata"]["annotations"][key]
    readers = readers_of(cluster, obj, key)
    if is_at_rest:
        shape, status = "note", "Does anything read it?"
    elif readers.description in (NO_READERS, UNKNOWN_READERS):
        shape, status = "unread note", "No program here reads it"
    elif any(consumer.accepts and not consumer.accepts(value) for consumer in readers.consumers):
        shape, status = "read note", "It is read, but its value is invalid"
    else:
        shape, status = "read note", readers.description
    prefix, slash, name = key.rpartition("/")
    return Box(
        f"Annotation/{obj['kind']}/{key}",
        name,
        kind=prefix + slash,
        rows=[Row(value), Row(status, style="status")],
        shape=shape,
        note=Note(key, [f"{readers.description}: {readers.effect}"], ""),
        relation=f"on the {obj['kind']}",
    )
