"""What kubelets may write. Source: kubernetes plugin/pkg/admission/noderestriction/admission_test.go"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import JSON_PATCH, STRATEGIC_MERGE_PATCH, Request

NODES, PODS = "/api/v1/nodes", "/api/v1/namespaces/default/pods"
KUBELET = "system:node:n1"


@pytest.fixture(scope="module")
def base() -> Cluster:
    """The pods own on n1 and other on n2."""
    cluster = Cluster(nodes=2)
    for name, node in (("own", "n1"), ("other", "n2")):
        spec = {"nodeName": node, "containers": [{"name": "c", "image": "nginx"}]}
        cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})
    return cluster


@pytest.fixture
def cluster(base: Cluster) -> Cluster:
    return base.fork()


def send(cluster: Cluster, method: str, path: str, body: Any = None) -> str:
    """Ask as the kubelet of n1; what it is told when it is refused, else the empty text."""
    content_type = {"PATCH": JSON_PATCH if isinstance(body, list) else STRATEGIC_MERGE_PATCH}.get(method)
    request = Request(method, path, body=body, user=KUBELET)
    if content_type:
        request.content_type = content_type
    answer = cluster.internals.handle(request)
    return "" if answer.ok else answer.body["message"]


def mirror(cluster: Cluster, **changes: Any) -> dict[str, Any]:
    uid = cluster.get("node", "n1")["metadata"]["uid"]
    owner = {
        "apiVersion": "v1",
        "kind": "Node",
        "name": "n1",
        "uid": uid,
        "controller": True,
        **changes.pop("owner", {}),
    }
    spec = {"nodeName": "n1", "containers": [{"name": "c", "image": "nginx"}], **changes.pop("spec", {})}
    metadata = {"name": "static-n1", "annotations": {"kubernetes.io/config.mirror": "x"}, "ownerReferences": [owner]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {**metadata, **changes}, "spec": spec}


def test_a_kubelet_reports_on_its_own_pods_only(cluster: Cluster):
    change = {"status": {"message": "fine"}}
    assert send(cluster, "PATCH", f"{PODS}/own/status", change) == ""
    assert send(cluster, "PATCH", f"{PODS}/other/status", change) == (
        'pods "other" is forbidden: node "n1" can only update pod status for pods with spec.nodeName set to itself'
    )
    assert send(cluster, "PATCH", f"{PODS}/own/status", {"metadata": {"labels": {"a": "b"}}}) == (
        'pods "own" is forbidden: node "n1" cannot update labels through pod status'
    )


def test_a_kubelet_deletes_and_evicts_its_own_pods_only(cluster: Cluster):
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "other"}}
    assert send(cluster, "DELETE", f"{PODS}/other") == (
        'pods "other" is forbidden: node "n1" can only delete pods with spec.nodeName set to itself'
    )
    assert send(cluster, "POST", f"{PODS}/other/eviction", eviction) == (
        'pods "other" is forbidden: node n1 can only evict pods with spec.nodeName set to itself'
    )
    assert send(cluster, "DELETE", f"{PODS}/own") == ""


def test_a_kubelet_makes_mirror_pods_that_need_nothing_of_the_api(cluster: Cluster):
    assert send(cluster, "POST", PODS, mirror(cluster)) == ""


@pytest.mark.parametrize(
    ("changes", "text"),
    [
        (
            {"annotations": {}},
            'pod does not have "kubernetes.io/config.mirror" annotation, node "n1" can only create mirror pods',
        ),
        ({"spec": {"nodeName": "n2"}}, 'node "n1" can only create pods with spec.nodeName set to itself'),
        ({"ownerReferences": []}, 'node "n1" can only create pods with an owner reference set to itself'),
        (
            {"owner": {"controller": False}},
            'node "n1" can only create pods with a controller owner reference set to itself',
        ),
        (
            {"spec": {"volumes": [{"name": "v", "configMap": {"name": "m"}}]}},
            'node "n1" can not create pods that reference configmaps',
        ),
    ],
)
def test_other_pods_are_not_for_kubelets_to_make(cluster: Cluster, changes: dict[str, Any], text: str):
    assert send(cluster, "POST", PODS, mirror(cluster, **changes)) == f'pods "static-n1" is forbidden: {text}'


@pytest.mark.parametrize(
    ("path", "change", "text"),
    [
        ("n1", {"metadata": {"labels": {"team": "blue"}}}, ""),
        ("n1", {"metadata": {"labels": {"topology.kubernetes.io/zone": "a"}}}, ""),
        ("n1", {"metadata": {"labels": {"kubelet.kubernetes.io/x": "a"}}}, ""),
        (
            "n1",
            {"metadata": {"labels": {"node-role.kubernetes.io/x": "", "a.node-restriction.kubernetes.io/b": ""}}},
            "is not allowed to modify labels: a.node-restriction.kubernetes.io/b, node-role.kubernetes.io/x",
        ),
        (
            "n1",
            {"spec": {"taints": [{"key": "a", "effect": "NoSchedule"}]}},
            'node "n1" is not allowed to modify taints',
        ),
        ("n2", {"metadata": {"labels": {"team": "blue"}}}, 'node "n1" is not allowed to modify node "n2"'),
        ("n2/status", {"status": {"phase": "x"}}, 'node "n1" is not allowed to modify node "n2"'),
    ],
)
def test_of_its_node_a_kubelet_changes_what_steers_no_workloads(
    cluster: Cluster, path: str, change: dict[str, Any], text: str
):
    name = path.partition("/")[0]
    wanted = f'nodes "{name}" is forbidden: {text}' if text else ""
    assert send(cluster, "PATCH", f"{NODES}/{path}", change) == wanted


def test_a_kubelet_registers_with_labels_of_its_own_only(cluster: Cluster):
    cluster.delete("node", "n1")
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"node-role.kubernetes.io/x": ""}}}
    assert send(cluster, "POST", NODES, node) == (
        'nodes "n1" is forbidden: node "n1" is not allowed to set the following labels: node-role.kubernetes.io/x'
    )


def test_configured_nodes_may_have_labels_that_kubelets_must_not_set():
    cluster = Cluster([{"name": "n1", "labels": {"node-role.kubernetes.io/worker": "", "team": "blue"}}])
    labels = cluster.get("node", "n1")["metadata"]["labels"]
    assert {"node-role.kubernetes.io/worker": "", "team": "blue"}.items() <= labels.items()


def test_a_kubelet_gets_tokens_for_its_pods_and_for_whom_they_want_them(cluster: Cluster):
    def ask(pod: str, **spec: Any) -> str:
        reference = {"apiVersion": "v1", "kind": "Pod", "name": pod, "uid": cluster.get("pod", pod)["metadata"]["uid"]}
        body = {"spec": {"boundObjectRef": reference, **spec}}
        return send(cluster, "POST", "/api/v1/namespaces/default/serviceaccounts/default/token", body)

    refused = 'serviceaccounts "default" is forbidden: '
    assert ask("own") == ""
    assert ask("other") == f"{refused}node requested token bound to a pod scheduled on a different node"
    assert ask("own", boundObjectRef=None) == f"{refused}node requested token not bound to a pod"
    assert ask("own", audiences=["vault"]) == (
        f'{refused}audience "vault" not found in pod spec volume, system:node:n1 is not authorized to request tokens '
        "for this audience"
    )
    cluster.kubectl("create clusterrole vault --verb=request-serviceaccounts-token-audience --resource=pods")
    rule = [{"apiGroups": [""], "resources": ["vault"], "verbs": ["request-serviceaccounts-token-audience"]}]
    cluster.patch("clusterrole", "vault", {"rules": rule}, type="merge")
    cluster.kubectl("create clusterrolebinding vault --clusterrole=vault --group=system:nodes")
    assert ask("own", audiences=["vault"]) == ""


def test_a_volumes_driver_may_want_tokens_too(cluster: Cluster):
    volume = {"name": "v", "csi": {"driver": "vault.example.com"}}
    spec = {"nodeName": "n1", "containers": [{"name": "c", "image": "nginx"}], "volumes": [volume]}
    pod = cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec})
    reference = {"apiVersion": "v1", "kind": "Pod", "name": "p", "uid": pod["metadata"]["uid"]}
    body = {"spec": {"boundObjectRef": reference, "audiences": ["vault"]}}
    path = "/api/v1/namespaces/default/serviceaccounts/default/token"
    assert send(cluster, "POST", path, body) == (
        'serviceaccounts "default" is forbidden: error validating audience "vault": '
        'csidriver.storage.k8s.io "vault.example.com" not found'
    )
    driver = {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "metadata": {"name": "vault.example.com"}}
    cluster.create({**driver, "spec": {"tokenRequests": [{"audience": "vault"}]}})
    assert send(cluster, "POST", path, body) == ""


def test_others_are_not_restricted(cluster: Cluster):
    cluster.patch("node", "n1", {"metadata": {"labels": {"node-role.kubernetes.io/x": ""}}})
    assert "node-role.kubernetes.io/x" in cluster.get("node", "n1")["metadata"]["labels"]


def test_the_kubelets_of_the_simulator_keep_to_it():
    cluster = Cluster(nodes=2)
    cluster.audit()
    cluster.kubectl("create deployment web --image=nginx --replicas=3")
    cluster.kubectl("create job once --image=done")
    cluster.kubectl("drain n1 --force")
    cluster.kubectl("delete deployment web")
    cluster.run("10m")
    cluster.stop_kubelet("n2")
    cluster.run("10m")
    cluster.start_kubelet("n2")
    by_kubelets = [event for event in cluster.audit_log if event["user"]["username"].startswith("system:node:")]
    assert len(by_kubelets) > 20
    assert [event["responseStatus"] for event in by_kubelets if event["responseStatus"]["code"] == 403] == []
