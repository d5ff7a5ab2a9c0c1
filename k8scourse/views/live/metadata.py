"""The labels and annotations of the learner's objects, and the revisions that a Deployment's annotations describe."""

from collections.abc import Iterator, Mapping
from textwrap import shorten

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.kubectl import change_cause
from k8scourse.kube.kubectl.history import revision_of
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.well_known import REVISION_ANNOTATION
from k8scourse.views.live import settings
from k8scourse.views.live.cards import pod_state
from k8scourse.views.live.diagram import Box, Entry, Row, Tags, diagram_scene
from k8scourse.views.live.object_keys import OWNERS, Objects, controller_key, key_of, label_of
from k8scourse.views.live.scene import Scene
from k8scourse.views.live.scene_builder import SceneBuilder

_KINDS = ("Ingress", "Service", "ConfigMap", *OWNERS, "Pod")
_BOOKKEEPING = ("/last-applied-configuration", REVISION_ANNOTATION)
_MAX_ANNOTATIONS = 6
_MAX_REVISIONS = 4
_MAX_VALUE_LENGTH = 80


class MetadataSceneBuilder(SceneBuilder):
    """Lists each object's labels and annotations, and marks the annotations that the last command has changed.

    With the field `revisions`, it also lists what `kubectl rollout history` would.
    """

    kinds = _KINDS
    has_preview = False
    invitation = "Select an object to learn more about it."
    legend = "Labels are blue, and annotations yellow."
    _latest: Objects | None = None
    _before: Objects | None = None
    """The objects before the last command."""

    def begin_story(self) -> None:
        self._before = self._latest

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        self._latest = objects
        own = [obj for obj in objects.values() if obj["kind"] in _KINDS and not is_system(obj)]
        boxes = []
        for obj in sorted(own, key=lambda obj: (_KINDS.index(obj["kind"]), key_of(obj))):
            if obj["kind"] != "Pod" and not controller_key(obj):
                boxes.append(self._box(obj))
            if obj["kind"] == "Deployment" and "revisions" in self.fields:
                boxes.append(_revisions(obj, own))
        boxes += self._pod_boxes([obj for obj in own if obj["kind"] == "Pod"])
        if not boxes:
            return Scene(hint="Objects appear here with their labels and annotations.")
        return diagram_scene("metadata", [Box("//objects", "", "objects", shape="stack", members=boxes)])

    def _pod_boxes(self, pods: list[Object]) -> Iterator[Box]:
        """Yield one box for the replicas that have the same metadata."""
        groups: dict[tuple[str, str, str], list[Object]] = {}
        for pod in sorted(pods, key=lambda pod: (pod["metadata"]["creationTimestamp"], key_of(pod))):
            metadata = pod["metadata"]
            likeness = controller_key(pod) or key_of(pod), str(metadata.get("labels")), str(metadata.get("annotations"))
            groups.setdefault(likeness, []).append(pod)
        for first, *others in groups.values():
            facts = [f"and {len(others)} like it"] if others else []
            facts.append(first["spec"]["containers"][0]["image"].rpartition("/")[2])
            yield self._box(first, " · ".join(facts))

    def _box(self, obj: Object, aside: str = "") -> Box:
        rows: list[Row | Tags | Entry] = []
        if labels := settings.labels(obj):
            rows.append(Tags("labels", labels))
        if obj["kind"] == "Service" and (selector := settings.labels(obj, "spec.selector")):
            rows.append(Tags("selects", selector))
        rows += self._annotation_rows(obj)
        state = pod_state(obj) if obj["kind"] == "Pod" else "plain"
        return Box(key_of(obj), label_of(obj), kind=obj["kind"], aside=aside, rows=rows, state=state, shape="object")

    def _annotation_rows(self, obj: Object) -> list[Row | Entry]:
        present = _annotations(obj)
        earlier = present if self._before is None else _annotations(self._before.get(key_of(obj)))
        rows: list[Row | Entry] = []
        for key, value in sorted({**earlier, **present}.items()):
            change = "gone" if key not in present else "new" if earlier.get(key) != value else ""
            rows.append(Entry(key, _shortened(value), change))
        if len(rows) > _MAX_ANNOTATIONS:
            rows[_MAX_ANNOTATIONS - 1 :] = [Row(f"{len(rows) - _MAX_ANNOTATIONS + 1} more annotations")]
        return rows


def _shortened(value: str) -> str:
    """Cut a long value between words, or inside the first if that alone is too long, as a URL can be."""
    text = shorten(value, _MAX_VALUE_LENGTH, placeholder=" …")
    return f"{value[: _MAX_VALUE_LENGTH - 2]} …" if text == "…" else text


def _annotations(obj: Object | None) -> dict[str, str]:
    entries = get_path(obj, "metadata.annotations") or {}
    return {key: value for key, value in entries.items() if not key.endswith(_BOOKKEEPING)}


def _revisions(deployment: Object, objects: list[Object]) -> Box:
    """Return the latest revisions of a Deployment, each with its change cause."""
    replica_sets = [obj for obj in objects if obj["kind"] == "ReplicaSet" and controller_key(obj) == key_of(deployment)]
    rows = []
    for replica_set in sorted(replica_sets, key=revision_of)[-_MAX_REVISIONS:]:
        cause = _annotations(replica_set).get(change_cause.ANNOTATION, "<none>")
        replicas = replica_set["spec"]["replicas"]
        pods = pluralize(replicas, "Pod") if replicas else ""
        rows.append(Row(f"{revision_of(replica_set)}  {cause}", pods, "new" if replicas else "code"))
    return Box(f"//revisions of {key_of(deployment)}", "Revisions and their change causes", rows=rows, shape="list")
