"""Helpers that give objects to a scene builder and read its scene, without a widget."""

from typing import Any

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.views.live.diagram import Arrow, Box
from k8scourse.views.live.drawing import to_text
from k8scourse.views.live.object_keys import key_of
from k8scourse.views.live.placed import Label, Wire
from k8scourse.views.live.scene import Scene
from k8scourse.views.live.scene_builder import SceneBuilder

START = "2025-01-01T00:00:00Z"
READY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
DELETED = {"deletionTimestamp": START}


def stored(kind: str, name: str, spec: dict | None = None, status: dict | None = None, **metadata: Any) -> dict:
    """Return an object with the metadata that the API server would add."""
    defaults = {"name": name, "uid": f"{kind} {name}", "creationTimestamp": START, "resourceVersion": "1"}
    if kind not in ("Node", "Namespace", "PersistentVolume", "StorageClass"):
        defaults["namespace"] = "default"
    versions = {"Deployment": "apps/v1", "ReplicaSet": "apps/v1", "Job": "batch/v1", "CronJob": "batch/v1"}
    return {
        "apiVersion": versions.get(kind, "v1"),
        "kind": kind,
        "metadata": defaults | metadata,
        "spec": spec or {},
        "status": status or {},
    }


def container(**fields: Any) -> dict:
    return {"name": "app", "image": "nginx", **fields}


def busy_container(**resources: str) -> dict:
    """Return a container that uses a whole core if it may, given its `requests` and `limits` for CPU."""
    amounts = {field: {"cpu": amount} for field, amount in resources.items()}
    return container(image="polinux/stress", command=["stress", "--cpu", "1"], resources=amounts)


def pod(name: str = "web", spec: dict | None = None, status: dict = READY, **metadata: Any) -> dict:
    """Return a Pod that is ready on n1, unless the arguments say otherwise."""
    return stored("Pod", name, {"nodeName": "n1", "containers": [container()], **(spec or {})}, status, **metadata)


def waiting(reason: str, **fields: Any) -> dict:
    """Return the status of a Pod whose container waits."""
    return {"phase": "Pending", "containerStatuses": [container(state={"waiting": {"reason": reason, **fields}})]}


def node(name: str = "n1", spec: dict | None = None, ready: str = "True", **metadata: Any) -> dict:
    status = {"conditions": [{"type": "Ready", "status": ready}], "allocatable": {"cpu": "4", "memory": "8Gi"}}
    return stored("Node", name, spec, status, **metadata)


def owned_by(kind: str, name: str) -> dict:
    return {"ownerReferences": [{"kind": kind, "name": name, "uid": f"{kind} {name}", "controller": True}]}


def by_key(*objects: dict) -> dict[str, dict]:
    return {key_of(obj): obj for obj in objects}


def cluster_after(script: str, **config: Any) -> Cluster:
    cluster = Cluster(nodes=1, workspace=MemoryWorkspace(), **config)
    cluster.shell(script)
    return cluster


def scene_of(builder: SceneBuilder, cluster: Cluster) -> Scene:
    return builder.scene_at(cluster, builder.objects_of(cluster), cluster.now)


def scene_with(builder: SceneBuilder, *objects: dict) -> Scene:
    """Return the scene for objects that no cluster has, so that no controller changes them."""
    cluster = Cluster(nodes=1)
    return builder.scene_at(cluster, by_key(*objects), cluster.now)


def observed(builder: SceneBuilder, cluster: Cluster, script: str = "") -> list[str]:
    """Run a script, and return the builder's new captions without their markup."""
    cluster.shell(script)
    return [unmarked(caption.text) for caption in builder.observe(cluster)]


def unmarked(caption: str) -> str:
    return caption.replace("**", "").replace("`", "")


def lines_of(scene: Scene) -> list[str]:
    return to_text(scene).splitlines()


def parts_of(scene: Scene, kind: type) -> list:
    parts = list(scene.figure.parts)
    for part in parts:
        parts += getattr(part, "members", None) or ()
    return [part for part in parts if isinstance(part, kind)]


def box_named(scene: Scene, name: str) -> Box:
    [box] = [box for box in parts_of(scene, Box) if box.name == name]
    return box


def arrow_styles(scene: Scene) -> dict[str, str]:
    return {arrow.area: arrow.style for arrow in parts_of(scene, Arrow)}


def wire_styles(scene: Scene) -> list[str]:
    return [wire.style for wire in parts_of(scene, Wire)]


def labels_of(scene: Scene) -> list[str]:
    return [label.text for label in parts_of(scene, Label)]
