"""A suggested edit breaks nothing, and names the problem that it leaves."""

from typing import Any

import pytest
import yaml

from k8scourse import Cluster

Spec = dict[str, Any]
NO_NODE = {"nodeSelector": {"disk": "fast"}}
PASSWORD = [{"name": "POSTGRES_PASSWORD", "value": "secret"}]


def manifest(kind: str, name: str, spec: Spec, api_version: str = "v1") -> Spec:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": {"app": name}}, "spec": spec}


def pod(name: str, container: Spec | None = None, **spec: Any) -> Spec:
    return manifest("Pod", name, {"containers": [{"name": "c", "image": "nginx", **(container or {})}], **spec})


def deployment(template: Spec, replicas: int = 1, selects: str = "web") -> Spec:
    body = {"metadata": {"labels": template["metadata"]["labels"]}, "spec": template["spec"]}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": selects}}, "template": body}
    return manifest("Deployment", "web", spec, "apps/v1")


def service(name: str, **port: int) -> Spec:
    return manifest("Service", name, {"selector": {"app": name}, "ports": [{"port": 80, **port}]})


def cluster_with(*objects: Spec, **allocatable: str) -> Cluster:
    cluster = Cluster(nodes=[{"name": "n1", "allocatable": allocatable}])
    for obj in objects:
        cluster.apply(yaml.safe_dump(obj))
    cluster.run("10s")
    return cluster


def edits(cluster: Cluster, target: str | Spec) -> list[str]:
    search = cluster.explain(target).search
    assert search is not None
    return [f"{one.edit.action} {one.edit.path[-1]}" for one in search.suggestions]


@pytest.mark.parametrize(
    ("container", "problem"),
    [
        ({"image": "nginx:nope"}, "nginx:nope"),
        ({"image": "postgres:17"}, "password"),
        ({"command": ["false"]}, "code 1"),
        ({"readinessProbe": {"httpGet": {"port": 80}, "initialDelaySeconds": 400}}, ""),
        ({}, ""),
    ],
)
def test_an_edit_names_a_second_problem(container: Spec, problem: str) -> None:
    search = cluster_with(pod("web", container, restartPolicy="Never", **NO_NODE)).explain("pod/web").search
    assert search is not None
    (suggestion,) = search.suggestions
    assert problem in suggestion.remaining
    assert bool(problem) == bool(suggestion.remaining)


def test_a_request_must_fit_every_replica() -> None:
    cluster = cluster_with(deployment(pod("web", {"resources": {"requests": {"cpu": "3"}}}), replicas=3), cpu="2")
    assert edits(cluster, f"pod/{cluster.list('pods')[0]['metadata']['name']}") == ["drop cpu"]


def test_hundreds_of_cores_are_taken_for_millicores() -> None:
    cluster = cluster_with(pod("big", {"resources": {"requests": {"cpu": 500}}}))
    search = cluster.explain("pod/big").search
    assert search is not None and search.suggestions[0].edit.new == "500m"


def test_less_memory_than_the_server_needs_is_not_suggested() -> None:
    container = {"image": "mysql:8", "env": [{"name": "MYSQL_ROOT_PASSWORD", "value": "x"}]}
    cluster = cluster_with(pod("db", {**container, "resources": {"limits": {"memory": "1Gi"}}}), memory="120Mi")
    assert edits(cluster, "pod/db") == []


def test_a_field_that_is_needed_is_not_removed() -> None:
    assert edits(cluster_with(pod("web")), service("web", port=8080, targetport=80)) == ["rename targetport"]
    assert edits(cluster_with(), pod("db", {"image": "postgres:17", "envs": PASSWORD})) == ["rename envs"]


def test_a_label_that_a_service_selects_is_kept() -> None:
    search = cluster_with(service("web")).explain(deployment(pod("web"), selects="wbe")).search
    assert search is not None
    assert [one.edit.path[1] for one in search.suggestions] == ["selector"]


def test_a_claim_must_stay_usable_for_its_pod() -> None:
    storage = {"accessModes": ["ReadWriteOnce"], "storageClassName": "local"}
    volume = manifest("PersistentVolume", "v", {**storage, "capacity": {"storage": "1Gi"}, "hostPath": {"path": "/v"}})
    request = {**storage, "volumeMode": "Block", "resources": {"requests": {"storage": "1Gi"}}}
    cluster = cluster_with(volume, manifest("PersistentVolumeClaim", "data", request))
    assert edits(cluster, "pvc/data") == ["drop volumeMode"]
    devices = {"volumeDevices": [{"name": "v", "devicePath": "/dev/data"}]}
    cluster.apply(pod("db", devices, volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]))
    assert edits(cluster, "pvc/data") == []


def test_a_bare_interpreter_does_not_count_as_started() -> None:
    cluster = cluster_with()
    cluster.build("FROM gcr.io/distroless/nodejs24-debian13\nCOPY server.js /", {"server.js": "listen()"})
    cluster.apply(pod("web", {"image": "app:1", "args": ["main.js"]}, restartPolicy="Never"))
    cluster.run("10s")
    assert cluster.explain("pod/web").search is None


def test_too_few_nodes_are_not_blamed_on_a_rollout() -> None:
    cluster = cluster_with(deployment(pod("web", {"ports": [{"containerPort": 80, "hostPort": 80}]}), replicas=2))
    assert "old pods" not in str(cluster.explain("deployment/web"))
