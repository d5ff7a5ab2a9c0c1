"""Names and simple properties of objects."""

import pytest

from k8scourse import Cluster
from k8scourse.checking.objects import (
    as_manifest,
    containers_of,
    is_ready,
    manifest_objects,
    object_id,
    object_title,
    selects,
)


@pytest.mark.parametrize(
    ("namespace", "key", "title"),
    [("", "Pod//a", "Pod a"), ("default", "Pod//a", "Pod a"), ("shop", "Pod/shop/a", "Pod a in the namespace shop")],
)
def test_only_a_namespace_other_than_the_default_is_named(namespace, key, title):
    pod = {"kind": "Pod", "metadata": {"name": "a", "namespace": namespace}}
    assert (object_id(pod), object_title(pod)) == (key, title)


@pytest.mark.parametrize(
    ("kind", "spec", "status", "expected"),
    [
        ("Deployment", {}, {}, False),
        ("Deployment", {"replicas": 0}, {}, True),
        ("StatefulSet", {"replicas": 2}, {"replicas": 2, "readyReplicas": 1}, False),
        ("StatefulSet", {"replicas": 2}, {"readyReplicas": 2}, True),
        ("Deployment", {"replicas": 2}, {"readyReplicas": 3}, True),
        ("DaemonSet", {}, {"desiredNumberScheduled": 2, "numberReady": 1}, False),
        ("DaemonSet", {}, {"desiredNumberScheduled": 2, "numberReady": 2}, True),
    ],
)
def test_a_workload_is_ready_with_at_least_its_desired_pods(kind, spec, status, expected):
    assert is_ready({"kind": kind, "spec": spec, "status": status}) == expected


@pytest.mark.parametrize(
    ("namespace", "spec", "expected"),
    [
        ("shop", {"selector": {}}, True),
        ("other", {"selector": {}}, False),
        ("shop", {}, False),
        ("shop", {"selector": {"matchLabels": {"app": "web"}}}, True),
        ("shop", {"selector": {"matchLabels": {"app": "db"}}}, False),
    ],
)
def test_a_selector_matches_only_in_its_namespace(namespace, spec, expected):
    pod = {"metadata": {"namespace": "shop", "labels": {"app": "web"}}}
    assert selects({"metadata": {"namespace": namespace}, "spec": spec}, "spec.selector", pod) == expected


def test_a_manifest_has_the_objects_of_all_its_documents_and_lists():
    documents = ["kind: A\nmetadata: {}", "kind: B", "metadata: {}", "kind: List\nitems: [{kind: C, metadata: {}}]"]
    assert [obj["kind"] for obj in manifest_objects("\n---\n".join(documents))] == ["A", "C"]
    assert manifest_objects("kind: [") == ()


@pytest.mark.parametrize(
    ("kind", "command"), [("pod", "run"), ("job", "create job"), ("cronjob", "create cronjob --schedule=@daily")]
)
def test_a_stored_workload_can_be_created_again(kind, command):
    cluster = Cluster(nodes=1)
    cluster.kubectl(f"{command} a --image=nginx")
    stored = cluster.get(kind, "a")
    written = as_manifest(stored)
    assert not {"status", "resourceVersion", "nodeName"} & {*written, *written["metadata"], *written["spec"]}
    cluster.kubectl(f"delete {kind} a")
    cluster.apply(written)
    assert [container["image"] for container in containers_of(cluster.get(kind, "a"))] == ["nginx"]
