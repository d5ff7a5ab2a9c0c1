"""A headline considers more than an object's present status."""

from typing import Any

import pytest

from k8scourse import Cluster

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: app}\nspec: {containers: [{name: web, %s}]}\n"


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1, "start_delays": True})
    cluster.shell("kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80; sleep 5")
    return cluster


def owned_by(owner: dict[str, Any], **changes: object) -> dict[str, Any]:
    reference = {field: owner[field] for field in ("apiVersion", "kind")}
    reference |= {field: owner["metadata"][field] for field in ("name", "uid")}
    return {"ownerReferences": [reference | changes]}


@pytest.mark.parametrize(
    ("container", "tone", "cause"),
    [
        ("image: nginx", "good", "n1"),
        ("image: nginx, readinessProbe: {initialDelaySeconds: 60, tcpSocket: {port: 80}}", "good", "n1"),
        ("image: nginx, readinessProbe: {tcpSocket: {port: 81}}", "bad", "refused"),
        ("image: 'nginx:latst'", "bad", "latst"),
        ("image: postgres", "bad", "password"),
    ],
)
def test_a_manifest_has_time_to_start(cluster: Cluster, container: str, tone: str, cause: str):
    explanation = cluster.explain(POD % container)
    assert explanation.tone == tone and cause in explanation.headline


def test_a_healthy_object_does_not_hide_a_later_one_that_fails(cluster: Cluster):
    manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}\n---\n" + POD % "image: postgres"
    assert cluster.explain(manifest).subject == "pod default/app"


def test_a_deployment_in_an_eviction_loop_is_not_healthy(cluster: Cluster):
    toleration = {"key": "repair", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}
    cluster.patch("deployment", "web", {"spec": {"template": {"spec": {"tolerations": [toleration]}}}})
    cluster.shell("kubectl taint node n1 repair:NoExecute; sleep 210")
    assert "repair:NoExecute" in cluster.explain("deployment/web").headline
    cluster.shell("kubectl taint node n1 repair-; sleep 300")
    assert cluster.explain("deployment/web").tone == "good"


def test_repeated_evictions_count_until_they_are_old(cluster: Cluster):
    cluster.shell("for i in 1 2; do kubectl taint node n1 a:NoExecute; kubectl taint node n1 a-; sleep 30; done")
    assert "evicted" in cluster.explain("deployment/web").headline
    cluster.run("10m")
    assert cluster.explain("deployment/web").tone == "good"


def test_the_headline_of_a_client_names_its_failing_request(cluster: Cluster):
    cluster.shell("kubectl run app --image=busybox -- sh -c 'while true; do wget orders; sleep 5; done'; sleep 60")
    explanation = cluster.explain("pod/app")
    assert explanation.tone != "good" and "orders" in explanation.headline


def test_a_service_that_no_pod_may_reach_is_not_healthy(cluster: Cluster):
    cluster.apply("""
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-friends}
spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {role: friend}}}]}]}
""")
    cluster.shell("kubectl run client --image=nginx; sleep 5")
    assert "only-friends" in cluster.explain("service/web").headline
    cluster.kubectl("label pod client role=friend")
    assert cluster.explain("service/web").tone == "good"


@pytest.mark.parametrize(
    ("namespace", "changes", "cause"),
    [
        ("kube-public", {}, "namespace"),
        ("default", {"apiVersion": "v1"}, "apiVersion"),
        ("default", {"name": "x"}, "UID"),
    ],
)
def test_an_invalid_owner_reference_is_named(cluster: Cluster, namespace: str, changes: dict[str, str], cause: str):
    metadata = {"name": "child", "namespace": namespace, **owned_by(cluster.get("deployment", "web"), **changes)}
    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})
    assert cause in cluster.explain("configmap/child", namespace=namespace).headline


def test_a_dependent_that_awaits_garbage_collection_is_not_healthy(cluster: Cluster):
    name = cluster.list("replicasets")[0]["metadata"]["name"]
    with cluster.paused():
        cluster.delete("deployment", "web")
        assert "garbage" in cluster.explain(f"replicaset/{name}").headline


def test_an_ownership_cycle_is_reported(cluster: Cluster):
    cluster.shell("kubectl run app --image=nginx; sleep 5")
    cluster.patch("pod", "app", {"metadata": owned_by(cluster.get("pod", "app"), controller=True)})
    assert "cycle" in cluster.explain("pod/app").headline


def test_the_annotations_of_a_helm_release_have_a_reader(cluster: Cluster):
    cluster.shell("helm create app; helm install app ./app; sleep 30")
    assert "meta.helm.sh" not in str(cluster.explain("deployment/app"))
