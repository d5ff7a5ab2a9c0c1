"""Shops that learners could have at the end of chapter 10. Each differs from the reference in its own way."""

from collections.abc import Callable
from dataclasses import replace
from functools import cache
from typing import Any

import yaml

from k8scourse.content.loader import reference_shop
from k8scourse.tasks.incidents.shop import Shop

Objects = dict[str, Any]
"""The objects of a shop, by Kind/name."""

_FREE_NAMES = ("Ingress", "NetworkPolicy", "Role", "RoleBinding")
_WORKLOADS = ("web", "albums", "worker", "redis")


def _pod(objects: Objects, name: str) -> dict[str, Any]:
    return objects[f"Deployment/{name}"]["spec"]["template"]["spec"]


def own_names(objects: Objects) -> None:
    for obj in objects.values():
        if obj["kind"] in _FREE_NAMES:
            obj["metadata"]["name"] = f"my-{obj['metadata']['name']}"
    objects["RoleBinding/deployer"]["roleRef"]["name"] = "my-deployer"
    for name in _WORKLOADS:
        _pod(objects, name)["containers"][0]["name"] = "main"


def stateful_redis(objects: Objects) -> None:
    redis = objects["Deployment/redis"]
    redis["kind"] = "StatefulSet"
    redis["spec"]["serviceName"] = "redis"
    del redis["spec"]["strategy"]
    objects["Deployment/web"]["spec"]["replicas"] = 3


def named_ports_and_more_labels(objects: Objects) -> None:
    for name in ("web", "albums"):
        container = _pod(objects, name)["containers"][0]
        container["ports"] = [{"name": "http", "containerPort": 8080}]
        container["readinessProbe"]["httpGet"]["port"] = "http"
        objects[f"Service/{name}"]["spec"]["ports"][0]["targetPort"] = "http"
        objects[f"Deployment/{name}"]["spec"]["template"]["metadata"]["labels"]["team"] = "storefront"
    objects["Deployment/albums"]["spec"] |= {"replicas": 1, "strategy": {"type": "Recreate"}}


def node_affinity_and_faster_scaling(objects: Objects) -> None:
    worker = _pod(objects, "worker")
    del worker["nodeSelector"]
    term = {"matchExpressions": [{"key": "accelerator", "operator": "In", "values": ["gpu"]}]}
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
    worker["affinity"] = {"nodeAffinity": required}
    objects["ScaledObject/worker"]["spec"] |= {"pollingInterval": 10, "maxReplicaCount": 4, "cooldownPeriod": 30}


def spread_replicas(objects: Objects) -> None:
    for name in ("web", "albums"):
        objects[f"Deployment/{name}"]["spec"]["replicas"] = 2
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": name}}}
        anti_affinity = {"requiredDuringSchedulingIgnoredDuringExecution": [term]}
        _pod(objects, name)["affinity"] = {"podAntiAffinity": anti_affinity}
    role = objects["Role/deployer"]
    role["rules"][0]["verbs"].append("update")


def mounted_settings(objects: Objects) -> None:
    """A program that reads its settings from files sees a new password without a restart."""
    web = _pod(objects, "web")
    container = web["containers"][0]
    container["env"] = [entry for entry in container["env"] if entry["name"] != "STAFF_PASSWORD"]
    container["env"].append({"name": "STAFF_PASSWORD_FILE", "value": "/secrets/staff"})
    container["volumeMounts"] = [{"name": "passwords", "mountPath": "/secrets"}]
    web["volumes"] = [{"name": "passwords", "secret": {"secretName": "passwords"}}]


DESIGNS: dict[str, Callable[[Objects], None]] = {
    change.__name__: change
    for change in (
        own_names,
        stateful_redis,
        named_ports_and_more_labels,
        node_affinity_and_faster_scaling,
        spread_replicas,
    )
}


@cache
def design(change: Callable[[Objects], None], chapter: int = 10) -> Shop:
    """Return the reference shop after a change, with all its objects in one file."""
    reference = reference_shop(chapter)
    manifests = [text for path, text in reference.files.items() if path.startswith("shop/")]
    documents = [obj for text in manifests for obj in yaml.safe_load_all(text)]
    objects = {f"{obj['kind']}/{obj['metadata']['name']}": obj for obj in documents}
    change(objects)
    others = {path: text for path, text in reference.files.items() if not path.startswith("shop/")}
    return replace(reference, files={"shop/all.yaml": yaml.safe_dump_all(objects.values()), **others})
