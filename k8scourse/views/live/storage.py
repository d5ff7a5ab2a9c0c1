"""The chain from a Pod through its claim to a volume and its StorageClass."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.kinds.cells import access_modes
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import ZONE_LABEL
from k8scourse.views.live.relations import named, pointing
from k8scourse.views.live.scene import Card, Objects, Scene, Stage, State, card_of, is_system, key_beside, key_of

_CLAIM = "PersistentVolumeClaim"
_VOLUME = "PersistentVolume"
_STATES: dict[str, State] = {"Bound": "ready", "Available": "plain", "Pending": "pending", "Released": "unready"}


class StorageStage(Stage):
    """Shows the Pods on their nodes, and to their right what holds their data."""

    def needs(self, kind: str) -> bool:
        return kind in ("Node", "Pod", _CLAIM, _VOLUME, "StorageClass")

    def tells_about(self, kind: str, author: str) -> bool:
        return kind != "EndpointSlice"

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        def of_kind(kind: str) -> list[Object]:
            return sorted((obj for obj in objects.values() if obj["kind"] == kind and not is_system(obj)), key=key_of)

        classes = {key_of(obj): self._class(obj) for obj in of_kind("StorageClass")}
        volumes = {key_of(obj): self._volume(obj, classes) for obj in of_kind(_VOLUME)}
        claims = {key_of(obj): self._claim(obj, volumes) for obj in of_kind(_CLAIM)}
        pods_by_node: dict[str, list[Card]] = {}
        for pod in of_kind("Pod"):
            keys = [key_beside(pod, _CLAIM, name) for name in claim_names(pod)]
            used = [
                claims.setdefault(key, named(key, objects)) for key in keys if key in claims or not self.hides_causes
            ]
            card = pointing(replace(self._pod(pod), links=()), "mounts", used)
            pods_by_node.setdefault(pod["spec"].get("nodeName", ""), []).append(card)
        places = [self._place(name, pods, objects) for name, pods in sorted(pods_by_node.items())]
        columns = [places, _in_order_of([pod for place in places for pod in place.members or () if pod], claims)]
        columns.append(_in_order_of(columns[-1], volumes))
        columns.append(list(classes.values()))
        return Scene(levels=columns, hint="Pods appear here with their claims and volumes.", style="storage")

    def _place(self, name: str, pods: list[Card], objects: Objects) -> Card:
        node = objects.get(f"Node//{name}")
        if node is None:
            return Card(f"//{name}", f"waiting {name}", "", "Not scheduled yet", members=pods)
        zone = get_path(node, ("metadata", "labels", ZONE_LABEL)) or ""
        return replace(card_of(node, "plain", "" if self.hides_causes else zone), members=pods)

    def _with_phase(self, obj: Object, size: str, notes: list[str]) -> Card:
        phase = get_path(obj, "status.phase") or "Pending"
        notes = [f"{size}, {access_modes(obj['spec'].get('accessModes'))}", *notes]
        return replace(card_of(obj, _STATES.get(phase, "failing"), phase), notes=() if self.hides_causes else notes)

    def _claim(self, claim: Object, volumes: Mapping[str, Card]) -> Card:
        spec = claim["spec"]
        volume = volumes.get(f"{_VOLUME}//{spec.get('volumeName')}")
        notes = [f"class {spec['storageClassName']}"] if volume is None and spec.get("storageClassName") else []
        card = self._with_phase(claim, f"requests {get_path(spec, 'resources.requests.storage')}", notes)
        return pointing(card, "refers to", [volume] if volume else [])

    def _volume(self, volume: Object, classes: Mapping[str, Card]) -> Card:
        spec = volume["spec"]
        notes = []
        places = []
        for _, requirement in all_fields(spec.get("nodeAffinity")):
            if isinstance(requirement, dict) and requirement.get("operator") == "In":
                places += requirement["values"]
        if places:
            notes.append(f"only in {', '.join(places)}")
        if spec.get("persistentVolumeReclaimPolicy") == "Retain":
            notes.append("reclaim: Retain")
        card = self._with_phase(volume, spec["capacity"]["storage"], notes)
        storage_class = classes.get(f"StorageClass//{spec.get('storageClassName')}")
        return pointing(card, "belongs to", [storage_class] if storage_class else [])

    def _class(self, storage_class: Object) -> Card:
        notes = [storage_class["volumeBindingMode"], f"reclaim: {storage_class['reclaimPolicy']}"]
        return replace(card_of(storage_class, "plain", ""), notes=() if self.hides_causes else notes)


def _in_order_of(sources: list[Card], targets: Mapping[str, Card]) -> list[Card]:
    """Order the targets like the cards that point to them, so that few lines cross."""
    linked = [key for source in sources for key, _ in source.links]
    return [targets[key] for key in dict.fromkeys([*linked, *targets])]
