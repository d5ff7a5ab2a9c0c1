"""The labels and annotations of the learner's objects."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from math import ceil

from k8scourse.kube.machinery.objects import Object
from k8scourse.views.live.events import entry_text
from k8scourse.views.live.relations import OwnerStage
from k8scourse.views.live.scene import OWNERS, Card, Objects, Scene, card_of

_MAX_ENTRIES = 7
_PER_COLUMN = 2
_MAX_COLUMNS = 3


class MetadataStage(OwnerStage):
    """Lists each object's metadata, to the right of the owner from whose template it comes."""

    def needs(self, kind: str) -> bool:
        return kind in ("Pod", "Service", "Ingress", "ConfigMap", *OWNERS)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        levels = super().scene(objects, queues).levels
        if len(levels) == 1:
            rows = max(_PER_COLUMN, ceil(len(levels[0]) / _MAX_COLUMNS))
            levels = [levels[0][start : start + rows] for start in range(0, len(levels[0]), rows)]
        legend = {"label": "label", "annotation": "annotation"} if levels else {}
        hint = "Objects appear here with their labels and annotations."
        return Scene(levels=levels, hint=hint, legend=legend, style="metadata")

    def _object(self, obj: Object) -> Card:
        card = card_of(obj, "plain", "")
        if self.hides_causes:
            return card
        return replace(card, tags=_entries(obj, "labels"), notes=_entries(obj, "annotations"))


def _entries(obj: Object, field: str) -> list[str]:
    texts = [entry_text(key, value) for key, value in sorted((obj["metadata"].get(field) or {}).items())]
    if len(texts) > _MAX_ENTRIES:
        return [*texts[: _MAX_ENTRIES - 1], f"and {len(texts) - _MAX_ENTRIES + 1} more"]
    return texts
