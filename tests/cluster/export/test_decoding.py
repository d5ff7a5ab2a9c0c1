"""Older and redacted exports load, and a bad object costs only itself."""

import json
import random
import re
from collections.abc import Iterator
from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.cluster.export.reading import ignore_progress, read_export
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from tests.support.exports import as_file, exported, load, pick, pods_of


def in_shop(version: str, kind: str, **fields: Any) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "extra", "namespace": "shop"}, **fields}


@pytest.mark.parametrize(
    "bad",
    [
        "text",
        {"kind": "Pod"},
        {"apiVersion": "v1", "kind": "Pod", "metadata": {}},
        in_shop("v1", "Pod", spec={}),
        in_shop("v1", "Pod", spec={"containers": [{"name": "a", "image": "a", "resources": {"limits": {"cpu": "x"}}}]}),
        in_shop("v1", "Service", spec={"ports": "80"}),
        in_shop("apps/v1", "Deployment", spec={"replicas": 1}),
        in_shop("networking.k8s.io/v1", "NetworkPolicy", spec={"ingress": [{"from": [{"ipBlock": {"cidr": "x"}}]}]}),
    ],
)
def test_a_bad_object_is_left_out_and_named_with_its_line(bad: Any) -> None:
    items = exported(kinds="nodes,all", scope="-n shop")
    copy = load([*items, bad]).view.config.copy
    assert copy is not None
    (problem,) = copy.invalid
    assert re.match(r"cluster\.json:\d+: ", problem)
    assert problem in copy.summary()
    assert not copy.changes


def test_a_workload_that_is_too_large_is_left_out_without_losing_its_pods() -> None:
    items = exported()
    pick(items, "StatefulSet", "db")["spec"]["replicas"] = 10**9
    cluster = load(items)
    assert not cluster.list("statefulsets", namespace="shop")
    assert len(pods_of(cluster, "db")) == 1


def test_removed_api_versions_are_upgraded() -> None:
    items = exported()
    for item in items:
        if item["kind"] in ("Deployment", "ReplicaSet", "DaemonSet"):
            item["apiVersion"] = "extensions/v1beta1"
        if item["kind"] == "Service":
            item["spec"] = {
                key: value for key, value in item["spec"].items() if not key.startswith(("ipF", "clusterIPs"))
            }
    backend = {"serviceName": "web", "servicePort": 80}
    rules = [{"host": "shop.example", "http": {"paths": [{"path": "/", "backend": backend}]}}]
    items.append(in_shop("extensions/v1beta1", "Ingress", spec={"ingressClassName": "nginx", "rules": rules}))
    items.append(in_shop("policy/v1beta1", "PodDisruptionBudget", spec={"maxUnavailable": 0, "selector": {}}))
    peers = [{"ipBlock": {"cidr": "10.0.0.1/8"}}]
    spec = {"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": peers}]}
    items.append(in_shop("extensions/v1beta1", "NetworkPolicy", spec=spec))
    cluster = load(items)
    copy = cluster.view.config.copy
    assert copy is not None
    assert not (copy.invalid or copy.unserved or copy.changes)
    assert cluster.view.trace("http://shop.example/", "outside").server
    assert cluster.get("pdb", "extra", namespace="shop")["status"]["expectedPods"] == 0


def test_a_custom_resource_is_loaded_only_with_its_definition() -> None:
    cache = in_shop("corp.example/v1", "Cache", spec={"size": 2})
    version = {"name": "v1", "served": True, "storage": True}
    version["schema"] = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    spec = {"group": "corp.example", "scope": "Namespaced", "names": {"kind": "Cache", "plural": "caches"}}
    definition = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    definition |= {"metadata": {"name": "caches.corp.example"}, "spec": {**spec, "versions": [version]}}
    without = load([*exported(kinds="nodes"), cache]).view.config.copy
    assert without is not None
    assert sum(without.unserved.values()) == 1
    assert load([cache, definition]).get("cache", "extra", namespace="shop")["spec"] == {"size": 2}


@pytest.mark.parametrize("pattern", [r"\b\d+\.\d+\.\d+\.\d+\b", r'(?<=")[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b'])
def test_redacted_addresses_and_uids_are_made_up(pattern: str) -> None:
    redacted = re.sub(pattern, "***HIDDEN***", as_file(exported()).decode())
    cluster = load(json.loads(redacted)["items"])
    copy = cluster.view.config.copy
    assert copy is not None
    assert not (copy.invalid or copy.changes)
    cluster.kubectl("rollout restart deployment/web -n shop", check=True)
    cluster.run("1m")
    addresses = [pod["status"]["podIP"] for pod in cluster.list("pods", namespace="shop") if "podIP" in pod["status"]]
    assert len(set(addresses)) == len(addresses) == 8
    assert cluster.view.trace("http://web.shop", "shop/db-0").server


def test_stars_without_quotes_are_a_redacted_value() -> None:
    content = b"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  url: ***HIDDEN***\n"
    cluster = Cluster.from_export(read_export([("a.yaml", content)]), progress=ignore_progress)
    assert cluster.get("configmap", "a")["data"] == {"url": "***HIDDEN***"}


def _places(value: Any) -> Iterator[tuple[Any, Any]]:
    entries = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, entry in entries:
        yield value, key
        yield from _places(entry)


@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=() if seed < 2 else pytest.mark.long) for seed in range(200)]
)
def test_damaged_fields_never_stop_the_copy(seed: int) -> None:
    choices = random.Random(seed)
    items = exported(kinds="nodes,pv,pvc,sc,all,pdb", scope="-n shop")
    for item in choices.sample(items, 15):
        holder, key = choices.choice(list(_places(item)))
        if choices.random() < 0.4:
            del holder[key]
        else:
            holder[key] = choices.choice([None, "***", "", -1, 10**9, {}, [], [{}]])
    terminal = sandbox_terminal(load(items))
    terminal.run("kubectl drain n1 --ignore-daemonsets --force --timeout=20s; course explain service/web -n shop")
    assert terminal.run("kubectl get all -A && course status --verbose").ok
    nodes = terminal.run("kubectl get nodes")
    # If every node was left out as invalid, the copy has only stand-ins.
    assert nodes.ok or nodes.unknown.cause == "stand-ins"
