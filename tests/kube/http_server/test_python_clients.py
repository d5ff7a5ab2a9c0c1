"""The Python clients that people use, unchanged: the official one and kr8s."""

import gc
from collections.abc import Iterator
from typing import Any

import kr8s
import kubernetes
import pytest
from kr8s.objects import ConfigMap, Deployment, Pod
from kubernetes.client import ApiClient, ApiException, AppsV1Api, CoreV1Api
from kubernetes.dynamic import DynamicClient
from kubernetes.stream import stream
from kubernetes.watch import Watch

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster

TEMPLATE = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "c", "image": "nginx:1.27"}]}}
pytestmark = [
    pytest.mark.slow,
    pytest.mark.filterwarnings("ignore:Kubernetes version"),  # kr8s has not heard of 1.36 yet
    pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning"),  # they leave sockets open
]

WEB: dict[str, Any] = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "web", "namespace": "default"},
    "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}}, "template": TEMPLATE},
}


@pytest.fixture(autouse=True)
def tidy() -> Iterator[None]:
    """Have forgotten sockets complained about here, where it is ignored, and not in somebody else's test."""
    yield
    gc.collect()


@pytest.fixture
def api(served: ServedCluster) -> Iterator[ApiClient]:
    """The official client, as its documentation begins."""
    with kubernetes.config.new_client_from_config(str(served.kubeconfig)) as api:
        yield api


def test_the_official_client_reads_and_writes_typed_objects(api: ApiClient) -> None:
    apps, core = AppsV1Api(api), CoreV1Api(api)
    assert apps.create_namespaced_deployment("default", WEB).status.replicas is None
    assert [pod.status.phase for pod in core.list_namespaced_pod("default").items] == ["Running", "Running"]
    patched = apps.patch_namespaced_deployment("web", "default", {"spec": {"replicas": 3}})
    assert patched.spec.replicas == 3
    found = apps.read_namespaced_deployment("web", "default")
    found.spec.replicas = 1
    assert apps.replace_namespaced_deployment("web", "default", found).spec.replicas == 1
    apps.delete_namespaced_deployment("web", "default")
    with pytest.raises(ApiException, match="not found") as refused:
        apps.read_namespaced_deployment("web", "default")
    assert refused.value.status == 404


def test_the_official_client_patches_in_json_patch(api: ApiClient, cluster: Cluster) -> None:
    cluster.create(WEB)
    change = [{"op": "replace", "path": "/spec/replicas", "value": 4}]
    assert AppsV1Api(api).patch_namespaced_deployment("web", "default", change).spec.replicas == 4


def test_a_watch_of_the_official_client_goes_on_where_it_stopped(api: ApiClient, cluster: Cluster) -> None:
    core, watch = CoreV1Api(api), Watch()
    cluster.kubectl("create configmap one")
    names: list[str] = []
    for event in watch.stream(core.list_namespaced_config_map, "default"):
        names.append(event["object"].metadata.name)
        if names[-1] == "one":
            watch.stop()
    seen = watch.resource_version
    cluster.kubectl("create configmap two")
    for event in watch.stream(core.list_namespaced_config_map, "default", resource_version=seen):
        names.append(event["object"].metadata.name)
        watch.stop()
    assert names[-2:] == ["one", "two"]


def test_the_official_client_runs_commands(api: ApiClient, cluster: Cluster) -> None:
    cluster.kubectl("run web --image=nginx")
    connect = CoreV1Api(api).connect_get_namespaced_pod_exec
    assert stream(connect, "web", "default", command=["hostname"], stdout=True, stderr=True) == "web\n"
    socket = stream(connect, "web", "default", command=["cat", "/no"], stdout=True, stderr=True, _preload_content=False)
    socket.run_forever(timeout=10)
    assert (socket.returncode, socket.read_stderr()) == (1, "cat: /no: No such file or directory\n")


def test_the_official_client_finds_kinds_by_discovery(api: ApiClient, cluster: Cluster) -> None:
    deployments = DynamicClient(api).resources.get(api_version="apps/v1", kind="Deployment")
    deployments.create(body=WEB, namespace="default")
    assert [each.metadata.name for each in deployments.get(namespace="default").items] == ["web"]
    deployments.server_side_apply(
        body={**WEB, "spec": {**WEB["spec"], "replicas": 5}},
        namespace="default",
        field_manager="tests",
        force_conflicts=True,
    )
    assert cluster.get("deployment", "web")["spec"]["replicas"] == 5


def test_kr8s_works_as_its_documentation_says(served: ServedCluster, cluster: Cluster) -> None:
    api = kr8s.api(kubeconfig=str(served.kubeconfig))
    web = Deployment(WEB, api=api)
    web.create()
    web.wait("condition=Available", timeout=20)
    web.scale(3)
    web.patch({"metadata": {"labels": {"team": "blue"}}})
    assert cluster.get("deployment", "web")["metadata"]["labels"] == {"team": "blue"}
    pods = list(api.get("pods", namespace="default", label_selector="app=web"))
    assert [pod.status.phase for pod in pods] == ["Running"] * 3
    assert "ready for start up" in "\n".join(Pod.get(pods[0].name, namespace="default", api=api).logs())
    web.delete()
    assert not list(api.get("deployments", namespace="default"))


def test_kr8s_says_what_the_server_says(served: ServedCluster) -> None:
    api = kr8s.api(kubeconfig=str(served.kubeconfig))
    with pytest.raises(kr8s.ServerError, match="already exists"):
        for _ in range(2):
            ConfigMap({"metadata": {"name": "a", "namespace": "default"}}, api=api).create()
