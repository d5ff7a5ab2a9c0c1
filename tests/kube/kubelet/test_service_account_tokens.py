"""Tokens in pods. Source: kubernetes pkg/kubelet/token/token_manager_test.go, pkg/volume/projected"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.tokens.json_web_token import read

PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
LIST = {"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]}


def pod(name: str, **spec: Any) -> dict[str, Any]:
    spec = {"containers": [{"name": "c", "image": "nginx"}], **spec}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": "team"}, "spec": spec}


@pytest.fixture
def cluster() -> Cluster:
    """A cluster with the pod team/web."""
    made = Cluster(nodes=1)
    made.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}})
    made.create(pod("web"))
    return made


def token_in(cluster: Cluster, path: str = f"{PATH}/token") -> str:
    return cluster.kubectl(f"exec web -n team -- cat {path}").stdout


def test_the_token_in_a_pod_is_one_of_its_account_bound_to_the_pod(cluster: Cluster):
    claims = read(token_in(cluster))
    assert claims["sub"] == "system:serviceaccount:team:default"
    assert claims["kubernetes.io"]["pod"] == {
        "name": "web",
        "uid": cluster.get("pod", "web", namespace="team")["metadata"]["uid"],
    }
    answer = cluster.kubectl(f"get pods -n team --token={token_in(cluster)}")
    assert 'User "system:serviceaccount:team:default" cannot list resource "pods"' in answer.stderr


def test_a_program_in_a_pod_may_do_what_its_account_may_in_its_own_namespace(cluster: Cluster):
    assert cluster.kubectl("get pods -o name", pod="team/web").exit_code == 1
    cluster.kubectl("create role lister -n team --verb=list --resource=pods")
    cluster.kubectl("create rolebinding lister -n team --role=lister --serviceaccount=team:default")
    assert cluster.kubectl("get pods -o name", pod="team/web").stdout == "pod/web\n"


def test_a_pod_without_a_mounted_token_finds_no_cluster(cluster: Cluster):
    cluster.create(pod("quiet", automountServiceAccountToken=False))
    answer = cluster.kubectl("get pods", pod="team/quiet")
    assert (answer.exit_code, answer.stderr) == (
        1,
        "The connection to the server localhost:8080 was refused - did you specify the right host or port?\n",
    )


def test_the_kubelet_replaces_a_token_after_four_fifths_of_its_time(cluster: Cluster):
    first = token_in(cluster)
    cluster.run("48m")
    assert token_in(cluster) == first
    cluster.run("1m")
    assert read(token_in(cluster))["iat"] - read(first)["iat"] == 2886


def test_the_api_server_rejects_a_token_for_another_audience(cluster: Cluster):
    source = {"serviceAccountToken": {"path": "vault", "audience": "vault", "expirationSeconds": 600}}
    mount = {"name": "t", "mountPath": "/tokens"}
    container = {"name": "c", "image": "nginx", "volumeMounts": [mount]}
    cluster.delete("pod", "web", namespace="team", gracePeriodSeconds=0)
    cluster.create(pod("web", containers=[container], volumes=[{"name": "t", "projected": {"sources": [source]}}]))
    token = token_in(cluster, "/tokens/vault")
    assert read(token)["aud"] == ["vault"]
    assert "Unauthorized" in cluster.kubectl(f"get pods --token={token}").stderr


def test_the_token_of_a_running_pod_dies_with_its_account(cluster: Cluster):
    before = token_in(cluster)
    cluster.delete("sa", "default", namespace="team")
    assert token_in(cluster) == before
    assert "Unauthorized" in cluster.kubectl("get pods", pod="team/web").stderr
    cluster.run("1h")
    assert "Forbidden" in cluster.kubectl("get pods", pod="team/web").stderr, "the new account has another token"
