"""Garbage collection: whether an object has lost all its owners."""

from functools import cache
from itertools import product

from k8scourse.cluster.base import BaseCluster
from k8scourse.decisions.decision import Decision, Function, Plain, is_system_namespace
from k8scourse.kube.machinery.objects import Object
from k8scourse.views.drawing.figures import Graph

_COLLECTED = ("Deployment", "ReplicaSet", "Pod", "Job", "ConfigMap", "Service")
_WEB = {"kind": "Deployment", "name": "web", "uid": "u1"}
_SALE = {"kind": "Deployment", "name": "sale", "uid": "u2"}


def _surroundings() -> list[list[Plain]]:
    """Return the lists of objects in which each Deployment exists, was deleted, or was deleted and created again."""
    fates = product([_WEB, None, _WEB | {"uid": "u3"}], [_SALE, None, _SALE | {"uid": "u4"}])
    return [[obj | {"owners": []} for obj in objects if obj] for objects in fates]


def _garbage_cases() -> list[Plain]:
    cases = []
    for owners, others in product([[], [_WEB], [_WEB, _SALE]], _surroundings()):
        obj = {"kind": "ConfigMap", "name": "prices", "uid": "u9", "owners": owners}
        cases.append({"obj": obj, "objects": [obj, *others]})
    return cases


@cache
def _cluster() -> BaseCluster:
    return BaseCluster.from_config({"nodes": 1})


def _is_garbage(obj: Plain, objects: list[Plain]) -> bool:
    """Create the case in a cluster, and see what its collector does. Cheap ConfigMaps stand for all kinds."""
    cluster = _cluster().fork()
    config_map = {"apiVersion": "v1", "kind": "ConfigMap"}
    uids = {}
    for other in objects:
        if other is not obj:
            uids[other["uid"]] = cluster.create(config_map | {"metadata": {"name": other["name"]}})["metadata"]["uid"]
    owners = [config_map | {"name": one["name"], "uid": uids.get(one["uid"], one["uid"])} for one in obj["owners"]]
    cluster.create(config_map | {"metadata": {"name": obj["name"], "ownerReferences": owners}})
    return all(left["metadata"]["name"] != obj["name"] for left in cluster.list("configmaps"))


def _graph(obj: Plain, objects: list[Plain]) -> Graph:
    graph = Graph("The objects that exist, and the owners that they name")
    for one in objects:
        graph.node(one["kind"], one["name"], f"uid {one['uid']}", key=one["uid"])
    for owner in obj["owners"]:
        box = graph.node(owner["kind"], owner["name"], f"uid {owner['uid']}, deleted", tone="bad", key=owner["uid"])
        graph.edge(obj["uid"], box, "owned by")
    return graph


def _plain(obj: Object) -> Plain:
    metadata = obj["metadata"]
    owners = [{key: owner[key] for key in ("kind", "name", "uid")} for owner in metadata.get("ownerReferences") or ()]
    return {"kind": obj["kind"], "name": metadata["name"], "uid": metadata["uid"], "owners": owners}


def _install(cluster: BaseCluster, function: Function) -> None:
    def decide(obj: Object, objects: list[Object]) -> bool | None:
        metadata = obj["metadata"]
        # The control plane would create these two again at once.
        is_builtin = metadata["name"] in ("kube-root-ca.crt", "kubernetes")
        if obj["kind"] not in _COLLECTED or is_builtin or is_system_namespace(metadata["namespace"]):
            return None
        return function(_plain(obj), list(map(_plain, objects)))

    cluster.control.replace_decision("is_garbage", decide)


DECISIONS = (
    Decision(
        "exists",
        bool,
        lambda: [{"owner": owner, "objects": objects} for owner, objects in product([_WEB, _SALE], _surroundings())],
        lambda owner, objects: not _is_garbage({"name": "prices", "owners": [owner]}, objects),
    ),
    Decision("is_garbage", bool, _garbage_cases, _is_garbage, graph=_graph, install=_install),
)
