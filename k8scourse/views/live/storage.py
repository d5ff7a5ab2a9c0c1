"""The chain from a Pod through its claim to a volume and its StorageClass."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.kinds.cells import access_modes
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.written_files import pod_disk_prefix
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import ZONE_LABEL
from k8scourse.kube.storage.disks import disk_of
from k8scourse.kube.storage.well_known import VOLUMES
from k8scourse.shop.holdings import Holdings, holdings_of
from k8scourse.views.live.relations import named, pointing
from k8scourse.views.live.scene import (
    Card,
    News,
    Objects,
    Scene,
    Stage,
    State,
    card_of,
    key_beside,
    key_of,
    label_of,
    pod_state,
)

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_CLAIM = "PersistentVolumeClaim"
_VOLUME = "PersistentVolume"
_STATES: dict[str, State] = {"Bound": "ready", "Available": "plain", "Pending": "pending", "Released": "unready"}
_DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"
_STORING_APPS = ("albums", "redis")
"""The parts of the shop that have data, whether or not they have a volume for it."""


class Store(NamedTuple):
    """A Pod or a PersistentVolume, and the shop's data in it. A Pod has what its containers and its emptyDirs have."""

    owner: Object
    holdings: Holdings


def stores_of(cluster: BaseCluster) -> dict[str, Store]:
    """Return the Pods and volumes that hold data of the shop, by UID."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return {}
    disks = kubelet.tools.processes.disks
    stores = []
    for volume in cluster.view.informers.list(VOLUMES):
        stores.append(Store(volume, holdings_of(disks.read(disk_of(volume["spec"], "") or ""))))
    contents = disks.contents()
    for pod in cluster.view.informers.list("pods"):
        files: dict[str, str] = {}
        for name in contents:
            if name.startswith(pod_disk_prefix(pod["metadata"]["uid"])):
                files |= contents[name]
        stores.append(Store(pod, holdings_of(files)))
    return {store.owner["metadata"]["uid"]: store for store in stores if store.holdings}


class StorageStage(Stage):
    """Shows the Pods on their nodes, to their right what holds their data, and where the shop's data is."""

    kinds = ("Node", "Pod", _CLAIM, _VOLUME, "StorageClass")
    _stores: Mapping[str, Store] = {}
    _has_visitors = False
    _has_had_claims = False

    def observe(self, cluster: BaseCluster) -> Iterator[News]:
        self._has_visitors = cluster.view.visitors is not None
        before = self._stores
        self._stores = {} if self.hides_causes else stores_of(cluster)
        for uid, (owner, holdings) in before.items():
            if uid not in self._stores and not _exists(cluster, owner):
                yield News(f"The {_title(owner)} is gone, and with it **{holdings}**.")
        for uid, (owner, holdings) in self._stores.items():
            if uid not in before:
                yield News(f"The {_title(owner)} now holds **{holdings}**.", [key_of(owner)])

    def tells_about(self, kind: str, author: str) -> bool:
        return kind != "EndpointSlice"

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        def of_kind(kind: str) -> list[Object]:
            return sorted((obj for obj in objects.values() if obj["kind"] == kind and not is_system(obj)), key=key_of)

        volumes = {key_of(obj): self._volume(obj) for obj in of_kind(_VOLUME)}
        claims = {key_of(obj): self._claim(obj, volumes, of_kind("Pod")) for obj in of_kind(_CLAIM)}
        pods_by_node: dict[str, list[Card]] = {}
        for pod in of_kind("Pod"):
            has_data = claim_names(pod) or get_path(pod, "metadata.labels.app") in _STORING_APPS
            # Beside the visitors' frame, the other Pods would make the picture too small to read.
            if self._has_visitors and not has_data:
                continue
            keys = _claim_keys(pod)
            used = [
                claims.setdefault(key, named(key, objects)) for key in keys if key in claims or not self.hides_causes
            ]
            card = pointing(replace(self._pod(pod), links=(), tags=self._tags(pod)), "mounts", used)
            pods_by_node.setdefault(pod["spec"].get("nodeName", ""), []).append(card)
        places = [self._place(name, pods, objects) for name, pods in sorted(pods_by_node.items())]
        columns = [places, _in_order_of([pod for place in places for pod in place.members or () if pod], claims)]
        self._has_had_claims |= bool(claims or volumes)
        # Until the first claim, the cluster's own default class would only be an unexplained box.
        classes = [obj for obj in of_kind("StorageClass") if self._has_had_claims or not _is_default(obj)]
        columns.append(self._in_classes(_in_order_of(columns[-1], volumes), classes, objects))
        hint = "Pods appear here with their claims and volumes."
        return Scene(levels=columns, titles=("Pods", "Claims", "Volumes"), hint=hint, style="storage")

    def _tags(self, obj: Object) -> list[str]:
        store = self._stores.get(obj["metadata"]["uid"])
        return store.holdings.phrases if store else []

    def _in_classes(self, volumes: list[Card], classes: list[Object], objects: Objects) -> list[Card]:
        """Put each volume into the card of its class, if that exists. The order of the volumes decides theirs."""
        by_name = {storage_class["metadata"]["name"]: storage_class for storage_class in classes}
        members: dict[str, list[Card]] = {}
        for volume in volumes:
            members.setdefault(objects[volume.key]["spec"].get("storageClassName", ""), []).append(volume)
        cards = []
        for name in dict.fromkeys([*members, *by_name]):
            own = members.get(name, [])
            cards += [replace(self._class(by_name[name]), members=own)] if name in by_name else own
        return cards

    def _place(self, name: str, pods: list[Card], objects: Objects) -> Card:
        node = objects.get(f"Node//{name}")
        if node is None:
            return Card(f"//{name}", f"waiting {name}", "", "Not scheduled yet", members=pods)
        zone = get_path(node, ("metadata", "labels", ZONE_LABEL)) or ""
        return replace(card_of(node, "plain", "" if self.hides_causes else zone), members=pods)

    def _with_phase(self, obj: Object, size: str, notes: list[str]) -> Card:
        phase = get_path(obj, "status.phase") or "Pending"
        card = card_of(obj, _STATES.get(phase, "failing"), phase)
        if self.hides_causes:
            return card
        return replace(
            card, status=f"{card.status}, {size} {access_modes(obj['spec'].get('accessModes'))}", notes=notes
        )

    def _claim(self, claim: Object, volumes: Mapping[str, Card], pods: list[Object]) -> Card:
        spec = claim["spec"]
        volume = volumes.get(f"{_VOLUME}//{spec.get('volumeName')}")
        notes = [f"class {spec['storageClassName']}"] if volume is None and spec.get("storageClassName") else []
        card = self._with_phase(claim, get_path(spec, "resources.requests.storage"), notes)
        # ReadWriteOnce limits a volume to one node, and not to one Pod.
        users = sum(key_of(claim) in _claim_keys(pod) for pod in pods if pod_state(pod) == "ready")
        if users > 1 and spec.get("accessModes") == ["ReadWriteOnce"] and not self.hides_causes:
            card = replace(card, state="unready", notes=[f"{users} Pods on one disk"])
        return pointing(card, "refers to", [volume] if volume else [])

    def _volume(self, volume: Object) -> Card:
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
        return replace(self._with_phase(volume, spec["capacity"]["storage"], notes), tags=self._tags(volume))

    def _class(self, storage_class: Object) -> Card:
        notes = ["default"] if _is_default(storage_class) else []
        if disk_type := get_path(storage_class, "parameters.type"):
            notes.append(disk_type)
        notes.append(f"reclaim: {storage_class['reclaimPolicy']}")
        if storage_class["volumeBindingMode"] == "Immediate":
            notes.append("binding: Immediate")
        return replace(card_of(storage_class, "plain", ""), notes=() if self.hides_causes else notes)


def _claim_keys(pod: Object) -> list[str]:
    return [key_beside(pod, _CLAIM, name) for name in claim_names(pod)]


def _is_default(storage_class: Object) -> bool:
    return get_path(storage_class, ("metadata", "annotations", _DEFAULT_CLASS)) == "true"


def _title(obj: Object) -> str:
    return f"{'Pod' if obj['kind'] == 'Pod' else 'volume'} **{label_of(obj)}**"


def _exists(cluster: BaseCluster, obj: Object) -> bool:
    metadata = obj["metadata"]
    resource = "pods" if obj["kind"] == "Pod" else VOLUMES
    present = cluster.view.informers.get(resource, metadata["name"], metadata.get("namespace", ""))
    return present is not None and present["metadata"]["uid"] == metadata["uid"]


def _in_order_of(sources: list[Card], targets: Mapping[str, Card]) -> list[Card]:
    """Order the targets like the cards that point to them, so that few lines cross."""
    linked = [key for source in sources for key, _ in source.links]
    return [targets[key] for key in dict.fromkeys([*linked, *targets])]
