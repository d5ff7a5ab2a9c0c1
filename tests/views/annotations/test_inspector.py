from __future__ import annotations

import pytest

from k8scourse import Cluster
from k8scourse.analysis.annotations.readers import UNKNOWN_READERS
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.annotations.inspector import NO_READERS, AnnotationRow, inspect_annotations

COST = "controller.kubernetes.io/pod-deletion-cost"
MANIFEST = """apiVersion: v1
kind: Pod
metadata:
  name: probe
  annotations:
    example.com/flag: yes
    a b: x
    controller.kubernetes.io/pod-deletion-cost: "+10"
    scheduler.alpha.kubernetes.io/critical-pod: ""
    app.kubernetes.io/component: frontend
    prometheus.io/scrape: "true"
spec: {containers: [{name: main, image: "nginx:1.27"}]}
"""


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    made = Cluster(nodes=1)
    made.kubectl("create deployment web --image=nginx:1.27")
    made.kubectl("annotate deployment web kubernetes.io/change-cause=first kubectl.kubernetes.io/restartedAt=now")
    made.kubectl("rollout restart deployment/web")
    return made


def rows(cluster: Cluster, ref: str) -> dict[tuple[str, str], AnnotationRow]:
    return {(row.place, row.key): row for row in inspect_annotations(cluster, ref).rows}


def test_the_same_key_is_read_in_a_template_and_dead_on_the_workload(cluster: Cluster) -> None:
    found = rows(cluster, "deployment/web")
    assert found["spec.template.metadata", "kubectl.kubernetes.io/restartedAt"].reader != NO_READERS
    outside = found["metadata", "kubectl.kubernetes.io/restartedAt"]
    assert outside.reader == NO_READERS
    assert "pod template" in outside.effect
    assert "kubectl rollout history" in found["metadata", "kubernetes.io/change-cause"].reader


def test_a_manifest_is_inspected_without_being_applied(cluster: Cluster) -> None:
    before = cluster.revision
    found = {row.key: row for row in inspect_annotations(cluster, MANIFEST).rows}
    assert cluster.revision == before
    assert "a boolean" in found["example.com/flag"].errors[0]
    assert "name part must consist" in found["a b"].errors[0]
    assert "32-bit" in found[COST].errors[0]
    assert found["scheduler.alpha.kubernetes.io/critical-pod"].reader == NO_READERS
    assert found["app.kubernetes.io/component"].reader == NO_READERS
    assert "label" in found["app.kubernetes.io/component"].effect
    assert found["prometheus.io/scrape"].reader == NO_READERS
    assert (
        "Prometheus would read it but is not installed. Effect when it is read: enables scraping; a convention "
        "of some scrape configurations, which the Prometheus Operator ignores" in found["prometheus.io/scrape"].effect
    )


def test_text_and_html_say_readers_faults_and_budget_and_escape(cluster: Cluster) -> None:
    inspection = inspect_annotations(cluster, MANIFEST.replace("frontend", "<b>"))
    text, html = str(inspection), inspection._repr_html_()
    assert "of 262,144 bytes" in text
    assert "replicaset-controller reads it" in text
    assert "<b>" not in html
    assert "&lt;b&gt;" in html


def test_too_many_bytes_are_said_to_be_rejected(cluster: Cluster) -> None:
    big = {"kind": "ConfigMap", "metadata": {"name": "big", "annotations": {"a": "x" * 262_144}}}
    assert (
        "configmap/big, metadata.annotations: 262,145 of 262,144 bytes - too large, so the API server rejects it"
        in str(inspect_annotations(cluster, big))
    )
    assert (
        "configmap/big, metadata.annotations: 262,145 of 262,144 bytes - too large, so the API server rejects it"
        not in str(inspect_annotations(cluster, MANIFEST))
    )


def test_an_object_without_annotations_says_so(cluster: Cluster) -> None:
    assert str(inspect_annotations(cluster, {"kind": "Pod", "metadata": {"name": "p"}})) == "no annotations"


def test_what_is_not_there_is_an_api_error(cluster: Cluster) -> None:
    with pytest.raises(ApiError):
        inspect_annotations(cluster, "pod/nobody")
    with pytest.raises(ApiError):
        inspect_annotations(cluster, "gadget/nobody")


def test_the_inspector_and_the_explanation_know_who_has_read_a_key_and_when(cluster: Cluster) -> None:
    twin = cluster.fork()
    twin.kubectl("scale deployment web --replicas=3")
    name = twin.list("pods")[0]["metadata"]["name"]
    twin.kubectl(f"annotate pod {name} {COST}=9 example.com/x=1")
    assert rows(twin, f"pod/{name}")["metadata", COST].read == ()
    twin.run("90s")
    twin.kubectl("scale deployment web --replicas=1")
    assert rows(twin, f"pod/{name}")["metadata", COST].read == ("replicaset-controller at 00:01:30",)
    story = str(twin.explain(f"pod/{name}"))
    assert f'00:01:30  replicaset-controller: read the annotation {COST}: "9"' in story
    assert f"Note: example.com/x: {UNKNOWN_READERS}" in story


def test_a_function_of_the_learner_is_a_reader(cluster: Cluster) -> None:
    twin = cluster.fork()

    def sleep(_change: str, deployment: dict[str, dict[str, dict[str, str]]]) -> None:
        (deployment["metadata"].get("annotations") or {}).get("example.com/sleep")

    watch = twin.watch("deployments", sleep)
    manifest = {"kind": "Deployment", "metadata": {"name": "new", "annotations": {"example.com/sleep": "true"}}}
    assert inspect_annotations(twin, manifest).rows[0].reader == "your function sleep reads it"
    watch.stop()
    assert inspect_annotations(twin, manifest).rows[0].reader == UNKNOWN_READERS


def test_an_ingress_is_read_by_the_controller_of_its_class_alone(cluster: Cluster) -> None:
    twin = cluster.fork()
    for name, controller in (("nginx", "k8s.io/ingress-nginx"), ("other", "example.com/other")):
        spec = {"controller": controller}
        twin.create(
            {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": name}, "spec": spec}
        )
    note = "nginx.ingress.kubernetes.io/auth-url=https://login.example"
    for name in ("nginx", "other"):
        twin.kubectl(f"create ingress {name} --class={name} --rule=shop.example/*=web:80 --annotation {note}")
    key = ("metadata", "nginx.ingress.kubernetes.io/auth-url")
    assert rows(twin, "ingress/nginx")[key].reader == "ingress-nginx reads it"
    assert rows(twin, "ingress/other")[key].reader == NO_READERS
    assert (
        "ingress-nginx would read it, but class other uses a different controller, which ignores it. Effect "
        "when it is read: authenticates each request with this service; denied requests receive 401"
        in rows(twin, "ingress/other")[key].effect
    )


def test_a_container_that_gets_the_annotation_as_a_variable_is_a_reader(cluster: Cluster) -> None:
    source = {"fieldRef": {"fieldPath": "metadata.annotations['example.com/team']"}}
    container = {"name": "main", "image": "nginx", "env": [{"name": "TEAM", "valueFrom": source}]}
    metadata = {"name": "p", "annotations": {"example.com/team": "red"}}
    row = inspect_annotations(cluster, {"kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}).rows[
        0
    ]
    assert (row.reader, "TEAM" in row.effect) == ("container main reads it", True)
