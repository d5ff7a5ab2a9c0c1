"""The labels and annotations of the learner's objects."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from math import ceil

from k8scourse.kube.machinery.objects import Object
from k8scourse.views.live.changes import entry_text
from k8scourse.views.live.relations import OwnerStage
from k8scourse.views.live.scene import OWNERS, Card, Objects, Scene, card_of, controller_key

_MAX_ENTRIES = 6
_BOOKKEEPING = ("/last-applied-configuration", "/desired-replicas", "/max-replicas", "/revision-history")
_PER_COLUMN = 2
_MAX_COLUMNS = 3


class MetadataStage(OwnerStage):
    """Lists each object's metadata, to the right of the owner from whose template it comes."""

    def needs(self, kind: str) -> bool:
        return kind in ("Pod", "Service", "Ingress", "ConfigMap", *OWNERS)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        owners = set(map(controller_key, objects.values()))
        shown = {}
        templates = set()
        for key, obj in objects.items():
            metadata = obj["metadata"]
            # One Pod stands for its replicas, and an old ReplicaSet is only a record.
            likeness = (controller_key(obj) or key, str(metadata.get("labels")), str(metadata.get("annotations")))
            is_old = obj["kind"] == "ReplicaSet" and key not in owners
            if likeness not in templates and not is_old:
                shown[key] = obj
            templates.add(likeness)
        levels = super().scene(shown, queues).levels
        if len(levels) == 1:
            rows = max(_PER_COLUMN, ceil(len(levels[0]) / _MAX_COLUMNS))
            levels = [levels[0][start : start + rows] for start in range(0, len(levels[0]), rows)]
        legend = {"none": "Legend:", "label": "a label", "annotation": "an annotation"} if levels else {}
        hint = "Objects appear here with their labels and annotations."
        return Scene(levels=levels, hint=hint, legend=legend, style="metadata")

    def _object(self, obj: Object) -> Card:
        card = card_of(obj, "plain", "and any like it" if obj["kind"] == "Pod" and controller_key(obj) else "")
        if self.hides_causes:
            return card
        return replace(card, tags=_entries(obj, "labels"), notes=_entries(obj, "annotations"))


def _entries(obj: Object, field: str) -> list[str]:
    entries = obj["metadata"].get(field) or {}
    texts = [entry_text(key, entries[key]) for key in sorted(entries) if not key.endswith(_BOOKKEEPING)][:_MAX_ENTRIES]
    if len(entries) > len(texts):
        texts.append(f"{len(entries) - len(texts)} not shown")
    return texts
