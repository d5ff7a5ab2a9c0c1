"""What a deletion would do, tried on a fork.

kubernetes: pkg/controller/garbagecollector
"""

from typing import Any

import pytest

from k8scourse.analysis.deletion.steps import (
    ADOPTED,
    CREATED,
    DELETED,
    ORPHANED,
    POLICIES,
    DeletionStep,
    PendingDeletion,
)
from k8scourse.api import Cluster
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.deletion.consequences import MAX_STEPS_SHOWN, DeletionPreview, what_would_be_deleted
from tests.support.views.reading import table_rows, texts

SECOND = 1_000_000_000
CONTROL_PLANE = {"nodes": [], "components": ["etcd", "kube-apiserver", "kube-controller-manager"]}


def reference(owner: Object, *, block: bool = False, **changes: Any) -> Object:
    metadata = owner["metadata"]
    found = {"apiVersion": "v1", "kind": "ConfigMap", "name": metadata["name"], "uid": metadata["uid"]}
    return {**found, **({"blockOwnerDeletion": True} if block else {}), **changes}


def make(cluster: Cluster, name: str, *references: Object, finalizers: list[str] | None = None) -> Object:
    metadata: Object = {"name": name, "namespace": "default", "ownerReferences": list(references)}
    if finalizers:
        metadata["finalizers"] = finalizers
    return cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})


@pytest.fixture
def cluster() -> Cluster:
    return Cluster.from_config(CONTROL_PLANE)


@pytest.fixture
def web() -> Cluster:
    cluster = Cluster(nodes=2)
    cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=2")
    return cluster


def kinds(deletion: DeletionPreview) -> list[tuple[str, str]]:
    return [(step.what, step.object[0]) for step in deletion.steps]


def test_background_takes_the_owner_first(web: Cluster):
    deletion = what_would_be_deleted(web, "deployment/web", "Background")
    assert kinds(deletion)[:2] == [("gone", "Deployment"), ("gone", "ReplicaSet")]
    assert kinds(deletion)[-2:] == [("gone", "Pod"), ("gone", "Pod")]
    assert {step.by for step in deletion.steps} == {"you", "garbage-collector-controller", "kubelet"}


def test_foreground_takes_the_owner_last(web: Cluster):
    deletion = what_would_be_deleted(web, "deployment/web", "Foreground")
    assert [kind for kind, *_ in deletion.gone] == ["Pod", "Pod", "ReplicaSet", "Deployment"]
    assert deletion.steps[-1].reason == "No dependent blocks the deletion any more"


def test_orphan_takes_the_owner_alone(web: Cluster):
    deletion = what_would_be_deleted(web, "deployment/web", "Orphan")
    assert kinds(deletion) == [("terminating", "Deployment"), ("orphaned", "ReplicaSet"), ("gone", "Deployment")]
    assert "1 object would be orphaned" in deletion.headline


def test_nothing_happens_to_the_cluster(web: Cluster):
    before = (web.revision, web.now)
    for policy in POLICIES:
        what_would_be_deleted(web, "deployment/web", policy)
    assert (web.revision, web.now) == before


def test_successors_are_reported(web: Cluster):
    name = web.list("rs")[0]["metadata"]["name"]
    deletion = what_would_be_deleted(web, f"rs/{name}")
    made = [(step.object[0], step.by) for step in deletion.steps if step.what == "created"]
    assert made == [("ReplicaSet", "deployment-controller"), *[("Pod", "replicaset-controller")] * 2]
    assert all(step.reason for step in deletion.steps)


def test_unrelated_changes_are_not_reported_as_consequences():
    cluster = Cluster.from_config({"images": {"done": {"exits": 0}}})
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "j"}}
    template = {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "done"}]}}
    cluster.create({**job, "spec": {"ttlSecondsAfterFinished": 60, "template": template}})
    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}})
    assert what_would_be_deleted(cluster, "cm/c").gone == [("ConfigMap", "default", "c")]


def test_pods_of_a_node_go_when_the_pod_garbage_collector_finds_them(web: Cluster):
    deletion = what_would_be_deleted(web, "node/n1")
    found = [step for step in deletion.steps if step.by == "pod-garbage-collector-controller"]
    assert [(step.time, step.what, step.reason) for step in found] == [
        (60 * SECOND, "gone", "Its node n1 does not exist")
    ]


def test_a_namespace_takes_its_content_along(cluster: Cluster):
    cluster.kubectl("create namespace team")
    deletion = what_would_be_deleted(cluster, "ns/team")
    assert deletion.steps[0].what == "terminating"
    assert deletion.gone[-1] == ("Namespace", "", "team")
    assert ("ServiceAccount", "team", "default") in deletion.gone


def test_a_job_deleted_without_a_policy_leaves_its_pods():
    cluster = Cluster(nodes=1)
    cluster.kubectl("create job j --image=nginx:1.27")
    assert what_would_be_deleted(cluster, "job/j").policy == "Orphan"
    assert [kind for kind, *_ in what_would_be_deleted(cluster, "job/j", "Background").gone] == ["Job", "Pod"]


def test_a_finalizer_keeps_what_it_is_on(cluster: Cluster):
    root = make(cluster, "root")
    make(cluster, "held", reference(root), finalizers=["example.com/hold"])
    deletion = what_would_be_deleted(cluster, "cm/root")
    assert deletion.gone == [("ConfigMap", "default", "root")]
    assert [(one.object[2], one.reason) for one in deletion.left] == [
        ("held", "waits for its finalizers: example.com/hold")
    ]


def test_without_a_controller_manager_only_the_object_itself_goes():
    cluster = Cluster.from_config({**CONTROL_PLANE, "components": ["etcd", "kube-apiserver"]})
    root = make(cluster, "root")
    make(cluster, "child", reference(root))
    assert what_would_be_deleted(cluster, "cm/root").gone == [("ConfigMap", "default", "root")]


@pytest.mark.parametrize(("target", "code"), [("cm/none", 404), ("nonsense/x", 400)])
def test_what_is_not_there_is_an_error(cluster: Cluster, target: str, code: int):
    with pytest.raises(ApiError) as caught:
        what_would_be_deleted(cluster, target)
    assert caught.value.code == code


def test_there_are_three_policies(cluster: Cluster):
    with pytest.raises(ValueError, match="choose from Background, Foreground, Orphan"):
        what_would_be_deleted(cluster, "cm/x", "Cascade")


def test_a_deletion_has_a_text_a_page_and_data(web: Cluster):
    deletion = what_would_be_deleted(web, "deployment/web", "Orphan")
    assert str(deletion).splitlines()[1].startswith("00:00:00  terminating  Deployment default/web")
    assert "<script" not in deletion._repr_html_()
    assert deletion.to_dict()["steps"][0] == {
        "time": 0,
        "what": "terminating",
        "object": "Deployment default/web",
        "by": "you",
        "reason": "you requested its deletion",
        "owner": "",
    }


def test_pods_of_a_silent_node_are_left_waiting(web: Cluster):
    web.stop_kubelet("n1")
    web.run("1m")
    (left,) = what_would_be_deleted(web, "deployment/web").left
    assert left.reason == "waits for its kubelet"


def test_the_headline_counts_each_object_by_its_final_fate():
    steps = []
    for what, names in {ORPHANED: "abcd", ADOPTED: "ab", DELETED: "ac", CREATED: "xyz"}.items():
        steps += [DeletionStep(0, what, ("Pod", "shop", name), "you", "") for name in names]
    stuck = PendingDeletion(("Pod", "shop", "e"), "waits")
    preview = DeletionPreview(("Job", "shop", "j"), "Orphan", tuple(steps), (stuck,))
    assert preview.headline.partition(": ")[2].split(", ") == [
        "2 objects would be deleted",
        "1 object would be orphaned",
        "1 object would be adopted",
        "3 would be created",
        "1 would be stuck terminating.",
    ]
    assert str(preview).endswith("Still terminating: pod shop/e waits")
    assert texts(preview._repr_html_(), "li") == ["pod shop/e waits"]


@pytest.mark.parametrize(("extra", "rest"), [(0, []), (2, ["... and 2 steps more: 2 x gone Pod"])])
def test_steps_beyond_the_limit_are_counted(extra, rest):
    step = DeletionStep(SECOND, DELETED, ("Pod", "shop", "a"), "kubelet", "stopped")
    preview = DeletionPreview(step.object, "Background", (step,) * (MAX_STEPS_SHOWN + extra), ())
    assert str(preview).splitlines()[1:] == ["00:00:01  gone  pod shop/a  kubelet: stopped"] * MAX_STEPS_SHOWN + rest
    assert (
        table_rows(preview._repr_html_())[1:]
        == [["00:00:01", "gone", "pod shop/a", "kubelet", "stopped"]] * MAX_STEPS_SHOWN
    )


def test_a_preview_looks_in_the_given_namespace_for_the_given_time():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create namespace shop; kubectl run slow -n shop --image=busybox -- sleep 999")
    gone = [what_would_be_deleted(cluster, "pod/slow", namespace="shop", within=time).gone for time in ("5s", "40s")]
    assert gone == [[], [("Pod", "shop", "slow")]]
