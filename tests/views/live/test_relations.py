"""The scenes of owners and of roles."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.views.live.drawing import to_text
from k8scourse.views.live.relations import OwnerStage
from k8scourse.views.live.story import steps_since
from k8scourse.widgets import ObjectGraph, RoleGraph


def owner_scenes(command):
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=2")
    revision = cluster.revision
    assert cluster.kubectl(command).ok
    return [OwnerStage().scene(step.objects, {}) for step in steps_since(cluster, revision, OwnerStage())]


def test_objects_are_to_the_right_of_their_owners():
    levels = owner_scenes("expose deployment web --port=80")[-1].levels
    kinds = [[card.kind for card in level] for level in levels]
    assert kinds == [["Service", "Deployment"], ["ReplicaSet"], ["Pod", "Pod"]]
    assert [key for key, _ in levels[1][0].links] == [pod.key for pod in levels[2]]


@pytest.mark.parametrize(
    ("policy", "at_first", "roots_at_last"),
    [
        ("background", "No longer exists", []),
        ("foreground", "Terminating, finalizer foregroundDeletion", []),
        ("orphan", "Terminating, finalizer orphan", ["ReplicaSet"]),
    ],
)
def test_each_deletion_policy_looks_different(policy, at_first, roots_at_last):
    first, *_, last = owner_scenes(f"delete deployment web --cascade={policy}")
    assert at_first in to_text(first).splitlines()[0]
    assert [card.kind for level in last.levels[:1] for card in level if card.state == "plain"] == roots_at_last


def test_objects_that_own_each_other_are_drawn_once():
    cluster = Cluster(nodes=0)
    cluster.shell("kubectl create configmap a; kubectl create configmap b")
    for name, owner in ("ab", "ba"):
        uid = cluster.kubectl(f"get configmap {owner} -o jsonpath={{.metadata.uid}}").stdout
        reference = {"apiVersion": "v1", "kind": "ConfigMap", "name": owner, "uid": uid}
        cluster.kubectl(["patch", "configmap", name, "-p", json.dumps({"metadata": {"ownerReferences": [reference]}})])
    assert ObjectGraph(cluster).describe() == "ConfigMap a: owns ConfigMap b\nConfigMap b: owns ConfigMap a"


def test_a_binding_to_a_role_in_another_namespace_leads_nowhere():
    cluster = Cluster(nodes=1)
    graph = RoleGraph(cluster)
    assert graph.describe() == ""
    cluster.shell("""
        kubectl create namespace shop
        kubectl run web --image=nginx
        kubectl create role reader --verb=get --resource=deployments
        kubectl create rolebinding readers -n shop --role=reader --user=ann
    """)
    graph.refresh()
    assert graph.describe().splitlines() == [
        "User ann: is a subject of RoleBinding readers",
        "RoleBinding shop/readers: Applies in shop only, grants Role reader",
        "Role shop/reader: Does not exist",
        "Role reader: No binding refers to it, get: deployments.apps",
    ]
    assert not any("scheduler" in step["caption"] for step in graph.story)
    details = graph.message_handlers()["details"]
    assert "can-i --list --as=ann" in details({"key": "User//ann"})["html"]
    assert "kubectl describe rolebinding readers -n shop" in details({"key": "RoleBinding/shop/readers"})["html"]


def test_a_pod_leads_to_the_service_account_that_it_runs_as():
    cluster = Cluster(nodes=1)
    cluster.shell("""
        kubectl create serviceaccount installer
        kubectl run plain --image=nginx
        kubectl run borrow --image=nginx --overrides='{"spec": {"serviceAccountName": "installer"}}'
    """)
    [pod] = [line for line in RoleGraph(cluster).describe().splitlines() if line.startswith("Pod")]
    assert "borrow" in pod
    assert "ServiceAccount installer" in pod
