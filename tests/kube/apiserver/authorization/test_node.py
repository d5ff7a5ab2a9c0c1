"""What kubelets may do. Source: kubernetes plugin/pkg/auth/authorizer/node/node_authorizer_test.go"""

from typing import Any

import pytest

from k8scourse.kube.apiserver.authorization.node import NodeAuthorizer
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.etcd.store import Store

SCOPED = "can only list/watch pods with spec.nodeName field selector"
UNRELATED = "no relationship found between node 'n1' and this object"


def write(storage: Storage, resource: str, name: str, namespace: str = "", **fields: Any) -> None:
    metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
    storage.write(resource, {"metadata": metadata, **fields})


def pod(name: str, node: str, mark: str) -> dict[str, Any]:
    """A pod that refers to one object of each kind, called KIND-MARK."""
    variable = {"name": "V", "valueFrom": {"configMapKeyRef": {"name": f"env-{mark}", "key": "k"}}}
    return {
        "name": name,
        "namespace": "team",
        "spec": {
            "nodeName": node,
            "serviceAccountName": f"account-{mark}",
            "imagePullSecrets": [{"name": f"pull-{mark}"}],
            "containers": [{"name": "c", "env": [variable], "envFrom": [{"secretRef": {"name": f"env-{mark}"}}]}],
            "volumes": [
                {"name": "a", "projected": {"sources": [{"configMap": {"name": f"files-{mark}"}}]}},
                {"name": "b", "persistentVolumeClaim": {"claimName": f"claim-{mark}"}},
                {"name": "tmp", "ephemeral": {"volumeClaimTemplate": {}}},
            ],
        },
    }


@pytest.fixture(scope="module")
def authorizer() -> NodeAuthorizer:
    """The pods own on n1 and other on n2, each with claim, volume and the volume's secret; a mirror pod on n1."""
    storage = Storage(Store())
    for name, node in (("own", "n1"), ("other", "n2")):
        write(storage, "pods", **pod(name, node, name))
        claim = {"namespace": "team", "name": f"claim-{name}"}
        source = {"nodeStageSecretRef": {"namespace": "vault", "name": f"disk-{name}"}}
        source["controllerExpandSecretRef"] = {"namespace": "vault", "name": f"driver-{name}"}
        write(storage, "persistentvolumes", f"volume-{name}", spec={"claimRef": claim, "csi": source})
        write(storage, "volumeattachments.storage.k8s.io", f"attached-{name}", spec={"nodeName": node})
    mirror = pod("mirror", "n1", "mirror")
    write(storage, "pods", **mirror)
    stored = storage.get("pods", "team", "mirror")
    assert stored is not None
    metadata = {**stored["metadata"], "annotations": {"kubernetes.io/config.mirror": "x"}}
    storage.write("pods", {**stored, "metadata": metadata})
    return NodeAuthorizer(storage)


CORE, TEAM = "/api/v1", "/api/v1/namespaces/team"
LEASES = "/apis/coordination.k8s.io/v1/namespaces"
STORAGE = "/apis/storage.k8s.io/v1"


def ask(authorizer: NodeAuthorizer, question: str, user: str = "system:node:n1") -> tuple[bool, str]:
    """The answer to a request written as METHOD URL."""
    method, _, url = question.partition(" ")
    path, _, query = url.partition("?")
    parameters = dict(part.split("=", 1) for part in query.split("&")) if query else {}
    verdict = authorizer.authorize(UserInfo(user, ("system:nodes",)), Request(method, path, parameters).info)
    return verdict.allowed, verdict.reason


@pytest.mark.parametrize(
    "question",
    [
        f"GET {TEAM}/secrets/pull-MARK",
        f"GET {TEAM}/secrets/env-MARK",
        f"GET {TEAM}/secrets?fieldSelector=metadata.name=env-MARK",
        f"GET {TEAM}/secrets?watch=1&fieldSelector=metadata.name=env-MARK",
        f"GET {TEAM}/configmaps/env-MARK",
        f"GET {TEAM}/configmaps/files-MARK",
        f"GET {TEAM}/persistentvolumeclaims/claim-MARK",
        f"GET {TEAM}/persistentvolumeclaims/MARK-tmp",
        f"PATCH {TEAM}/persistentvolumeclaims/claim-MARK/status",
        f"GET {CORE}/persistentvolumes/volume-MARK",
        f"GET {CORE}/namespaces/vault/secrets/disk-MARK",
        f"GET {TEAM}/serviceaccounts/account-MARK",
        f"POST {TEAM}/serviceaccounts/account-MARK/token",
        f"GET {TEAM}/pods/MARK",
        f"GET {STORAGE}/volumeattachments/attached-MARK",
    ],
)
def test_a_kubelet_reaches_what_its_pods_use_and_nothing_of_others(authorizer: NodeAuthorizer, question: str):
    assert ask(authorizer, question.replace("MARK", "own")) == (True, "")
    assert ask(authorizer, question.replace("MARK", "other")) == (False, UNRELATED)


def test_a_mirror_pod_opens_no_doors(authorizer: NodeAuthorizer):
    assert ask(authorizer, f"GET {TEAM}/pods/mirror") == (True, "")
    assert ask(authorizer, f"GET {TEAM}/secrets/env-mirror") == (False, UNRELATED)


def test_a_secret_that_only_the_drivers_controller_needs_is_not_for_kubelets(authorizer: NodeAuthorizer):
    assert ask(authorizer, f"GET {CORE}/namespaces/vault/secrets/driver-own") == (False, UNRELATED)


@pytest.mark.parametrize(
    "question",
    [
        f"GET {CORE}/services",
        f"GET {CORE}/nodes/n1",
        f"GET {CORE}/nodes?fieldSelector=metadata.name=n1",
        f"POST {CORE}/nodes",
        f"PATCH {CORE}/nodes/n2/status",
        f"GET {CORE}/pods?fieldSelector=spec.nodeName=n1",
        f"GET {CORE}/pods?watch=true&fieldSelector=status.phase!=Failed,spec.nodeName=n1",
        f"PATCH {TEAM}/pods/other/status",
        f"DELETE {TEAM}/pods/other",
        f"POST {TEAM}/pods/other/eviction",
        f"POST {TEAM}/events",
        f"POST {LEASES}/kube-node-lease/leases",
        f"PUT {LEASES}/kube-node-lease/leases/n1",
        f"GET {STORAGE}/csinodes/n1",
        "GET /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.nodeName=n1",
    ],
)
def test_what_every_kubelet_may(authorizer: NodeAuthorizer, question: str):
    assert ask(authorizer, question) == (True, "")


@pytest.mark.parametrize(
    ("question", "reason"),
    [
        (f"GET {TEAM}/secrets", "No Object name found"),
        (f"GET {CORE}/secrets?fieldSelector=metadata.name=x", "can only read namespaced object of this type"),
        (f"DELETE {TEAM}/secrets/env-own", "can only read resources of this type"),
        (f"GET {CORE}/persistentvolumes", "can only get individual resources of this type"),
        (f"GET {TEAM}/persistentvolumeclaims/claim-own/status", "can only get/update/patch this type"),
        (f"POST {TEAM}/serviceaccounts", "can only create tokens for individual service accounts"),
        (f"GET {CORE}/nodes", "node 'n1' cannot read all nodes, only its own Node object"),
        (f"GET {CORE}/nodes/n2", "node 'n1' cannot read 'n2', only its own Node object"),
        (f"DELETE {CORE}/nodes/n1", ""),
        (f"GET {CORE}/pods", SCOPED),
        (
            f"GET {CORE}/pods?fieldSelector=spec.nodeName=n2",
            "can only list/watch pods with spec.nodeName field selector",
        ),
        (f"PUT {TEAM}/pods/own", ""),
        (f"POST {TEAM}/pods/own/exec", ""),
        (f"GET {LEASES}/team/leases/n1", 'can only access leases in the "kube-node-lease" system namespace'),
        (
            f"PUT {LEASES}/kube-node-lease/leases/n2",
            "can only access node lease with the same name as the requesting node",
        ),
        (f"GET {STORAGE}/csinodes", "can only get, create, update, patch, or delete a CSINode"),
        (f"GET {STORAGE}/csinodes/n2", "can only access CSINode with the same name as the requesting node"),
        ("GET /apis/apps/v1/deployments", ""),
    ],
)
def test_what_no_kubelet_may(authorizer: NodeAuthorizer, question: str, reason: str):
    assert ask(authorizer, question) == (False, reason)


def test_only_users_of_the_form_of_kubelets_in_their_group_are_kubelets(authorizer: NodeAuthorizer):
    question = f"GET {CORE}/services"
    assert ask(authorizer, question, "ann") == (False, "")
    assert ask(authorizer, question, "system:node:") == (False, 'unknown node for user "system:node:"')
    info = Request("GET", f"{CORE}/services").info
    assert not authorizer.authorize(UserInfo("system:node:n1"), info).allowed
