"""Who reads an annotation, and what `explain` says about it."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.annotations.readers import NO_READERS, UNKNOWN_READERS, readers_of

COST = "controller.kubernetes.io/pod-deletion-cost"


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=1)
    made.kubectl("create deployment web --image=nginx:1.27")
    return made


def test_the_same_key_is_read_in_a_template_and_dead_on_the_workload(cluster: Cluster) -> None:
    web, key = cluster.get("deployment", "web"), "kubectl.kubernetes.io/restartedAt"
    assert readers_of(cluster, web, key, in_template=True).consumers
    outside = readers_of(cluster, web, key)
    assert outside.description == NO_READERS
    assert "pod template" in outside.effect
    assert "kubectl rollout history" in readers_of(cluster, web, "kubernetes.io/change-cause").description


@pytest.mark.parametrize(
    ("key", "why"),
    [
        ("scheduler.alpha.kubernetes.io/critical-pod", "priorityClassName"),
        ("app.kubernetes.io/component", "label"),
        ("prometheus.io/scrape", "not installed"),
    ],
)
def test_a_known_key_without_a_reader_says_why(cluster: Cluster, key: str, why: str) -> None:
    readers = readers_of(cluster, cluster.list("pods")[0], key)
    assert readers.description == NO_READERS
    assert why in readers.effect


def test_the_explanation_knows_who_has_read_a_key_and_when(cluster: Cluster) -> None:
    cluster.kubectl("scale deployment web --replicas=3")
    name = cluster.list("pods")[0]["metadata"]["name"]
    cluster.kubectl(f"annotate pod {name} {COST}=9 example.com/x=1")
    assert "read the annotation" not in cluster.explain(f"pod/{name}").details()
    cluster.run("90s")
    cluster.kubectl("scale deployment web --replicas=1")
    story = cluster.explain(f"pod/{name}").details()
    assert f'00:01:30  replicaset-controller: read the annotation {COST}: "9"' in story
    assert f"Note: example.com/x: {UNKNOWN_READERS}" in story


def test_a_function_of_the_learner_is_a_reader(cluster: Cluster) -> None:
    def sleep(_change: str, deployment: dict[str, dict[str, dict[str, str]]]) -> None:
        (deployment["metadata"].get("annotations") or {}).get("example.com/sleep")

    watch = cluster.watch("deployments", sleep)
    web = cluster.get("deployment", "web")
    assert readers_of(cluster, web, "example.com/sleep").description == "your function sleep reads it"
    watch.stop()
    assert readers_of(cluster, web, "example.com/sleep").description == UNKNOWN_READERS


def test_an_ingress_is_read_by_the_controller_of_its_class_alone(cluster: Cluster) -> None:
    for name, controller in (("nginx", "k8s.io/ingress-nginx"), ("other", "example.com/other")):
        spec = {"controller": controller}
        cluster.create(
            {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": name}, "spec": spec}
        )
        cluster.kubectl(f"create ingress {name} --class={name} --rule=shop.example/*=web:80")
    key = "nginx.ingress.kubernetes.io/auth-url"
    assert readers_of(cluster, cluster.get("ingress", "nginx"), key).description == "ingress-nginx reads it"
    ignored = readers_of(cluster, cluster.get("ingress", "other"), key)
    assert ignored.description == NO_READERS
    assert "class other" in ignored.effect


def test_a_container_that_gets_the_annotation_as_a_variable_is_a_reader(cluster: Cluster) -> None:
    source = {"fieldRef": {"fieldPath": "metadata.annotations['example.com/team']"}}
    container = {"name": "main", "image": "nginx", "env": [{"name": "TEAM", "valueFrom": source}]}
    readers = readers_of(cluster, {"kind": "Pod", "spec": {"containers": [container]}}, "example.com/team")
    assert readers.description == "container main reads it"
    assert "TEAM" in readers.effect


@pytest.mark.parametrize(("value", "has_note"), [("True", True), ("true", False)])
def test_explain_notes_a_value_that_the_reader_does_not_accept(cluster: Cluster, value: str, has_note: bool) -> None:
    key = "storageclass.kubernetes.io/is-default-class"
    metadata = {"name": "fast", "annotations": {key: value}}
    cluster.create(
        {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": metadata, "provisioner": "a"}
    )
    assert any(key in note for note in cluster.explain("storageclass/fast").notes) == has_note
