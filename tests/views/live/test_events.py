"""Which writes get a caption, and which action it names."""

import re

import pytest

from k8scourse import Cluster
from k8scourse.kube.storage.well_known import SELECTED_NODE
from k8scourse.views.live.events import event_of
from k8scourse.views.live.story import writes_since
from k8scourse.views.live.wording import MAIN_RANK
from tests.support.views.building import (
    DELETED,
    READY,
    by_key,
    container,
    node,
    owned_by,
    pod,
    stored,
    unmarked,
    waiting,
)

TAINT = "kubectl taint node n1 gpu:NoSchedule"
POD = "kubectl run web --image=nginx"
DEPLOYMENT = "kubectl create deployment web --image=nginx"


@pytest.mark.parametrize(
    ("preparation", "command", "facts", "has_remark"),
    [
        ("true", "cordon n1", r"\bcordoned", True),
        ("kubectl cordon n1", "uncordon n1", "uncordoned", False),
        ("true", "taint node n1 gpu:NoSchedule", "added.*gpu", True),
        (TAINT, "taint node n1 spot:NoExecute", "added.*spot", False),
        (TAINT, "taint node n1 gpu-", "removed.*gpu", False),
        (POD, "delete pod web", "deleted", False),
        (f"{POD}; kubectl cordon n1", "drain n1 --force --ignore-daemonsets", "evicted", False),
        (DEPLOYMENT, "scale deployment web --replicas=0", "1.*0", False),
        (DEPLOYMENT, "set image deployment/web nginx=nginx:1.27", "nginx:1.27", False),
        (DEPLOYMENT, "rollout restart deployment/web", "restart", False),
        (DEPLOYMENT, "label deployment web tier=front", "tier=front", True),
        ("true", "create rolebinding team --clusterrole=view --user=ann --user=bob", "view.*ann.*bob", False),
    ],
)
def test_a_command_is_one_event_with_a_remark_if_it_leaves_the_pods_alone(preparation, command, facts, has_remark):
    cluster = Cluster(nodes=1)
    cluster.shell(preparation)
    revision = cluster.revision
    cluster.kubectl(command)
    writes = [write for write in writes_since(cluster, revision) if not write.author]
    [event] = filter(None, (event_of("", write.old, write.new, {}) for write in writes))
    assert re.search(facts, event.sentence)
    assert bool(event.cause) == has_remark


def endpoint_slice(ready: str) -> dict:
    endpoints = [{"targetRef": {"name": name}, "conditions": {"ready": name in ready}} for name in "ab"]
    metadata = {"name": "web-1", "namespace": "shop", "labels": {"kubernetes.io/service-name": "web"}}
    return {"kind": "EndpointSlice", "metadata": metadata, "ports": [{"port": 80}], "endpoints": endpoints}


@pytest.mark.parametrize(
    ("before", "after", "named"),
    [("a", "ab", ["b"]), ("ab", "b", ["a"]), ("a", "b", ["b"]), ("a", "", ["web"]), ("a", "a", []), ("", "", [])],
)
def test_a_service_names_the_pod_that_comes_or_goes_and_always_tells_of_losing_the_last(before, after, named):
    pods = {f"Pod/shop/{name}": {"kind": "Pod", "metadata": {"name": name}} for name in "ab"}
    event = event_of("endpointslice-controller", endpoint_slice(before), endpoint_slice(after), pods)
    assert bool(event) == bool(named)
    if event:
        assert re.findall(r"\*\*(\w+)\*\*", event.subject) == named
        assert (event.key, event.rank == MAIN_RANK) == ("Service/shop/web", not after)


RUNNING = {"phase": "Running"}
SUCCEEDED = {"phase": "Succeeded"}
DISRUPTED = {"conditions": [{"type": "DisruptionTarget", "status": "True"}]}
PROBED = container(name="probed", readinessProbe={}, livenessProbe={})


def action(author: str, old: dict | None, new: dict | None, *objects: dict) -> str:
    """Return the caption of a write after its actor, or ""."""
    event = event_of(author, old, new, by_key(*objects))
    return unmarked(event.sentence.partition("** ")[2].replace("{}", event.subject)) if event else ""


@pytest.mark.parametrize(
    ("before", "after", "containers", "words"),
    [
        ({}, READY, [container()], "started {}."),
        (waiting("ErrImagePull"), RUNNING, [PROBED], "started {}, and waits for readiness."),
        (RUNNING, READY, [PROBED], "marked {} as ready after a successful probe."),
        (RUNNING, READY, [PROBED, container()], "marked {} as ready."),
        (READY, RUNNING, [PROBED], "marked {} as not ready."),
        (READY, READY, [PROBED], ""),
        (READY, SUCCEEDED, [container()], "reports that {} finished successfully."),
        (READY, SUCCEEDED, [PROBED, container()], "reports that {} exited with code 0."),
        (
            READY,
            READY | {"containerStatuses": [container(restartCount=1)]},
            [container()],
            "restarted a container of {}.",
        ),
        (READY, waiting("CrashLoopBackOff"), [container()], "waits before it restarts {} again."),
        (waiting("CrashLoopBackOff"), waiting("CrashLoopBackOff"), [container()], ""),
        ({}, waiting("ErrImagePull"), [container()], ""),
    ],
)
def test_the_kubelet_tells_each_change_of_state(before, after, containers, words):
    old, new = (pod(spec={"containers": containers}, status=status) for status in (before, after))
    assert action("kubelet", old, new) == words.format("the Pod web")


@pytest.mark.parametrize(
    ("author", "old", "new", "words"),
    [
        ("replicaset-controller", None, pod(), "counted too few Pods, and created {}."),
        ("job-controller", None, pod(), "created {}."),
        ("job-controller", None, pod(namespace="keda"), ""),
        ("replicaset-controller", pod(), pod(**DELETED), "counted too many Pods, and deleted {}."),
        ("kube-scheduler", pod(), pod(status=DISRUPTED, **DELETED), "preempted {}."),
        ("pod-garbage-collector-controller", pod(status=DISRUPTED), None, "deleted {}."),
        ("pod-garbage-collector-controller", pod(**DELETED), None, "removed {}."),
        ("kubelet", pod(**DELETED), None, "stopped {}."),
        ("kube-scheduler", pod(spec={"nodeName": ""}), pod(), "chose n1 for web."),
        ("job-controller", pod(), pod(**owned_by("Job", "a")), "adopted web."),
        ("job-controller", pod(**owned_by("Job", "a")), pod(), "removed the owner reference from {}."),
        ("", pod(), pod(spec={"ephemeralContainers": [container()]}), "added an ephemeral container to {}."),
    ],
)
def test_the_verb_for_a_pod_depends_on_who_acted(author, old, new, words):
    assert action(author, old, new) == words.format("the Pod web")


def replica_set(template: str, replicas: int, owner: str = "web") -> dict:
    spec = {"replicas": replicas, "template": {"metadata": {"labels": {"version": template}}}}
    return stored("ReplicaSet", f"{owner}-{template}", spec, **owned_by("Deployment", owner))


@pytest.mark.parametrize(
    ("template", "before", "after", "others", "words"),
    [
        ("new", None, 2, [replica_set("old", 1, "blog")], "created a ReplicaSet of 2 Pods for web."),
        ("new", None, 0, [], ""),
        ("new", None, 1, [replica_set("old", 2)], "created a new ReplicaSet of 1 Pod for web."),
        ("new", 1, 1, [], ""),
        ("new", 1, 2, [replica_set("new", 1)], "scaled the ReplicaSet of web to 2 Pods."),
        ("new", 1, 2, [replica_set("old", 0)], "scaled the current ReplicaSet of web to 2 Pods."),
        (
            "new",
            1,
            2,
            [replica_set("older", 0), replica_set("old", 1)],
            "scaled the new ReplicaSet of web up to 2 Pods.",
        ),
        ("old", 2, 0, [replica_set("new", 0)], "scaled an old ReplicaSet of web down to 0 Pods."),
    ],
)
def test_a_replica_set_is_called_old_or_new_only_during_a_rollout(template, before, after, others, words):
    deployment = stored("Deployment", "web", replica_set("new", 2)["spec"])
    old = None if before is None else replica_set(template, before)
    assert action("deployment-controller", old, replica_set(template, after), deployment, *others) == words


@pytest.mark.parametrize(
    ("kind", "before", "after", "words"),
    [
        ("PersistentVolumeClaim", {}, {"status": {"phase": "Bound"}}, "bound {} to a volume."),
        (
            "PersistentVolumeClaim",
            {},
            {"annotations": {SELECTED_NODE: "n2"}},
            "picked n2 for the Pod that uses {}, and waits for a volume there.",
        ),
        ("PersistentVolume", {}, {"status": {"phase": "Bound"}}, ""),
        ("PersistentVolume", {}, {"status": {"phase": "Released"}}, "released {}."),
        ("PersistentVolume", {}, {"spec": {"capacity": {"storage": "2Gi"}}}, "resized {} to 2Gi."),
        ("Secret", {}, DELETED, "deleted {}."),
        ("ControllerRevision", {}, DELETED, ""),
        ("Secret", owned_by("Job", "a"), {}, "removed the owner reference from {}."),
        ("Node", {"status": READY}, {"status": node(ready="Unknown")["status"]}, "marked a as NotReady."),
        ("Node", {}, {"status": READY}, "reports that a is ready."),
        ("Node", {}, {"spec": {"taints": [{"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}]}}, ""),
    ],
)
def test_a_controller_tells_of_progress_once_and_of_bookkeeping_never(kind, before, after, words):
    new = stored(kind, "a", **after)
    assert action("controller", stored(kind, "a", **before), new) == words.format(f"the {kind} a")
    assert action("controller", new, new) == ""


@pytest.mark.parametrize(("before", "after", "verb"), [("a", "ab", "now sends"), ("ab", "a", "no longer sends")])
def test_a_service_begins_or_stops_sending_requests(before, after, verb):
    words = action("controller", endpoint_slice(before), endpoint_slice(after), pod("b", namespace="shop"))
    assert words == f"{verb} requests to b."


def test_a_change_of_both_the_image_and_the_replicas_names_both():
    old = stored("Deployment", "web", {"replicas": 1, "template": pod()})
    new = stored("Deployment", "web", {"replicas": 3, "template": pod(spec={"containers": [container(image="httpd")]})})
    assert action("", old, new) == "set the image httpd in the Deployment web, and scaled it from 1 to 3."


def test_the_start_of_an_init_container_is_told_once():
    spec = {"initContainers": [container(name="init")]}
    running = container(name="init", state={"running": {"startedAt": "2025-01-01T00:00:00Z"}})
    started = pod(spec=spec, status={"initContainerStatuses": [running]})
    assert action("kubelet", pod(spec=spec, status={}), started) == "started an init container of the Pod web."
    assert action("kubelet", started, started) == ""


@pytest.mark.parametrize(("selected", "verb"), [("n1", "placed"), ("n2", "chose")])
def test_the_scheduler_makes_no_new_choice_if_one_claim_already_has_that_node(selected, verb):
    spec = {"volumes": [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in "ab"]}
    claim = stored("PersistentVolumeClaim", "b", annotations={SELECTED_NODE: selected})
    assert action("kube-scheduler", pod(spec={**spec, "nodeName": ""}), pod(spec=spec), claim).startswith(verb)
