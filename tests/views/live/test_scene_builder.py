"""A scene shows each object's state, and objects keep their places."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL
from k8scourse.views.live.cards import pod_state
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.drawing import still_html, to_text
from k8scourse.views.live.scene import Badge, Card
from k8scourse.views.live.scene_builder import MAX_PODS, SceneBuilder
from tests.support.views.building import (
    DELETED,
    READY,
    busy_container,
    by_key,
    cluster_after,
    container,
    lines_of,
    node,
    observed,
    owned_by,
    pod,
    scene_of,
    stored,
)
from tests.support.views.clusters import TRIGGER, apply


@pytest.mark.parametrize(
    ("script", "state"),
    [
        ("kubectl cordon n1; kubectl run p --image=nginx", "pending"),
        ("kubectl run p --image=nginx", "starting"),
        ("kubectl run p --image=nginx; sleep 5", "ready"),
        ("kubectl run p --image=busybox -- false; sleep 60", "failing"),
        ("kubectl run p --image=busybox --restart=Never -- true; sleep 5", "done"),
        ("kubectl run p --image=busybox -- sleep 99; sleep 5; kubectl delete pod p --wait=false", "terminating"),
    ],
)
def test_a_pod_is_drawn_in_its_state(script, state):
    cluster = Cluster(nodes=1, start_delays=True)
    cluster.shell(script)
    assert pod_state(cluster.get("pod", "p")) == state


def test_a_new_pod_takes_a_free_place_and_the_others_stay():
    cluster = Cluster(nodes=1)
    builder = SceneBuilder()

    def places_after(script):
        cluster.shell(script)
        return [pod and pod.label for pod in builder.scene(SceneBuilder().objects_of(cluster), {}).nodes[0].members]

    assert places_after("kubectl run a --image=nginx; kubectl run b --image=nginx") == ["a", "b"]
    assert places_after("kubectl delete pod a") == [None, "b"]
    assert places_after("kubectl run c --image=nginx") == ["c", "b"]


def test_system_pods_are_folded_and_many_replicas_are_grouped():
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.kubectl("create deployment web --image=nginx --replicas=40")
    assert [pod.label for pod in SceneBuilder().scene(SceneBuilder().objects_of(cluster), {}).nodes[0].members] == [
        "40 × web"
    ]


@pytest.mark.parametrize("cause", ["secret=yes", "app=wbe", "1.99"])
def test_a_diagnosis_shows_symptoms_only(cause):
    cluster = Cluster(nodes=[{"name": "n1", "taints": ["secret=yes:NoSchedule"]}])
    cluster.shell("kubectl run web --image=nginx:1.99; kubectl expose pod web --port=80 --selector=app=wbe")
    hidden = SymptomsOnly().scene(SceneBuilder().scene(SceneBuilder().objects_of(cluster), {}))
    assert cause in still_html(SceneBuilder().scene(SceneBuilder().objects_of(cluster), {}))
    assert cause not in still_html(hidden)
    assert "Pending" in to_text(hidden)


def card_after(script: str, key: str) -> Card:
    cluster = Cluster(nodes=1)
    cluster.shell(script)
    builder = SceneBuilder()
    [card] = [card for card in builder.scene(builder.objects_of(cluster), {}).cards if card.key == key]
    return card


WEB = "kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80"
BUDGET = "kubectl create pdb web --selector=app=web --min-available"
NAMESAKE = "kubectl create namespace test; kubectl create service clusterip web --tcp=80 -n test"


@pytest.mark.parametrize(
    ("script", "key", "state", "numbers"),
    [
        ("true", "Deployment/default/web", "plain", [2, 2]),
        ("kubectl cordon n1; kubectl scale deployment web --replicas=3", "Deployment/default/web", "unready", [2, 3]),
        ("kubectl scale deployment web --replicas=0", "Deployment/default/web", "plain", [0, 0]),
        ("kubectl run sick --image=busybox -l app=web -- false", "Service/default/web", "plain", [2]),
        (NAMESAKE, "Service/test/web", "failing", []),
        ("kubectl create service externalname db --external-name=db.example", "Service/default/db", "plain", []),
        (f"{BUDGET}=1", "PodDisruptionBudget/default/web", "plain", [1]),
        (f"{BUDGET}=2", "PodDisruptionBudget/default/web", "unready", [0]),
        ("kubectl autoscale deployment web --min=2 --max=7", "HorizontalPodAutoscaler/default/web", "plain", [2, 7]),
        ("kubectl create job once --image=busybox -- true", "Job/default/once", "plain", [1, 1]),
        ("kubectl create job once --image=busybox -- sleep 99", "Job/default/once", "plain", [0, 1]),
        ("kubectl cordon n1", "Node//n1", "plain", []),
    ],
)
def test_a_card_has_the_state_and_the_counts_of_its_object(script, key, state, numbers):
    card = card_after(f"{WEB}; {script}; sleep 5", key)
    assert card.state == state
    assert [int(word) for word in card.status.split() if word.isdigit()] == numbers


def test_a_terminating_pod_is_no_replica():
    script = "kubectl create deployment web --image=busybox --replicas=2 -- sleep 99"
    card = card_after(f"{script}; kubectl scale deployment web --replicas=1", "Deployment/default/web")
    assert (len(card.links), len(card.badges)) == (2, 1)


def test_a_failed_request_is_told_once_and_a_successful_one_never():
    cluster = Cluster(nodes=1)
    builder = SceneBuilder()
    cluster.shell(f"{WEB}; kubectl exec deploy/web -- curl http://web")
    assert not list(builder.observe(cluster))
    cluster.shell("kubectl exec deploy/web -- curl http://wbe")
    [caption] = builder.observe(cluster)
    assert "wbe" in caption.text
    assert not list(builder.observe(cluster))


def drawn(*objects: dict, fields: str = ""):
    return SceneBuilder(fields.split()).scene(by_key(*objects), {})


def requesting(cpu: str) -> dict:
    return {"containers": [container(resources={"requests": {"cpu": cpu, "memory": "1Gi"}})]}


@pytest.mark.parametrize(
    ("obj", "state", "status"),
    [
        (stored("CronJob", "a", {"schedule": "@daily"}), "plain", "@daily"),
        (stored("CronJob", "a", {"schedule": "@daily", "suspend": True}), "plain", "Suspended"),
        (
            stored(
                "Job",
                "a",
                {},
                {"conditions": [{"type": kind, "status": "True"} for kind in ("FailureTarget", "Failed")]},
            ),
            "failing",
            "Failed",
        ),
        (
            stored(
                "Job", "a", {"completions": 3}, {"succeeded": 2, "conditions": [{"type": "Failed", "status": "False"}]}
            ),
            "plain",
            "2 of 3 completed",
        ),
        (stored("DaemonSet", "a", {}, {"desiredNumberScheduled": 2}), "unready", "0 ready, 2 desired"),
        (stored("PersistentVolumeClaim", "a"), "pending", "Pending"),
        (stored("PersistentVolumeClaim", "a", {}, {"phase": "Lost"}), "failing", "Lost"),
        (
            stored("PersistentVolumeClaim", "a", {}, {"phase": "Bound", "capacity": {"storage": "5Gi"}}),
            "plain",
            "Bound, 5Gi",
        ),
        (stored("Secret", "a", **DELETED), "terminating", "Terminating"),
        (stored("ScaledJob", "a"), "plain", "0 to 100 Jobs"),
        (stored("ScaledObject", "a", {"minReplicaCount": 1, "maxReplicaCount": 5}), "plain", "1 to 5 Pods"),
        (node(spec={"unschedulable": True}), "plain", "SchedulingDisabled"),
        (node(ready="Unknown"), "failing", "NotReady"),
        (pod(spec={"nodeName": "removed"}, status={"phase": "Running"}), "unready", "Not ready"),
    ],
)
def test_each_kind_has_its_own_status(obj, state, status):
    assert [(card.state, card.status) for card in drawn(obj).cards] == [(state, status)]


def test_free_capacity_counts_system_pods_but_not_finished_ones_and_is_shown_when_it_matters():
    control_plane = node(spec={"taints": [{"key": CONTROL_PLANE_LABEL, "effect": "NoSchedule"}]})
    objects = [
        control_plane,
        node("n2"),
        pod("large", requesting("500m")),
        pod("small", requesting("490m")),
        pod("done", requesting("1"), {"phase": "Succeeded"}),
        pod("agent", requesting("1"), namespace="kube-system"),
    ]
    first, _ = drawn(*objects).nodes
    assert (first.aside, list(first.notes)) == ("", [])
    assert [card.notes for card in first.members] == [["requests 0.5 CPU"], [], []]
    first, second = drawn(*objects, fields="capacity system taints").nodes
    assert (first.aside, second.aside, len(first.notes)) == ("2.01 CPU, 5 Gi free · 1 system Pod", "", 1)
    first, second = drawn(*objects, pod("late", {**requesting("9"), "nodeName": ""}, {})).nodes
    assert (first.notes, second.aside) == ([f"{CONTROL_PLANE_LABEL}:NoSchedule"], "4 CPU, 8 Gi free")


def test_a_pod_has_a_badge_for_each_lasting_container_and_a_line_to_its_data():
    spec = {
        "containers": [container(image="host:5000/nginx:1.27-alpine", envFrom=[{"secretRef": {"name": "login"}}])],
        "initContainers": [
            container(name="once"),
            container(name="proxy", image="envoy:1.2.3", restartPolicy="Always"),
        ],
        "volumes": [{"configMap": {"name": "kube-root-ca.crt"}}, {"persistentVolumeClaim": {"claimName": "data"}}],
    }
    status = {
        "containerStatuses": [container(ready=True, restartCount=1)],
        "initContainerStatuses": [container(name="proxy", restartCount=2)],
    }
    [card] = drawn(pod(spec=spec, status=status, namespace="shop")).cards
    assert card.badges == [Badge("1.27", 0, True), Badge("", 0, False)]
    assert card.readings == ["3 restarts"]
    assert card.links == [("Secret/shop/login", "uses"), ("PersistentVolumeClaim/shop/data", "uses")]


def test_an_owner_has_a_color_for_each_template_and_an_empty_badge_for_a_missing_replica():
    objects = [
        stored("Deployment", "web", {"replicas": 4}),
        stored("ReplicaSet", "web", **owned_by("Deployment", "web")),
    ]
    for name, template, status in [
        ("a", "old", READY),
        ("b", "new", {}),
        ("c", "old", READY),
        ("d", "old", {"phase": "Failed"}),
    ]:
        objects.append(
            pod(name, status=status, labels={"pod-template-hash": template}, **owned_by("ReplicaSet", "web"))
        )
    [owner] = drawn(*objects, pod(namespace="shop", **owned_by("ReplicaSet", "web"))).owners
    assert [(badge.color, badge.is_ready) for badge in owner.badges] == [(0, True), (0, True), (1, False), (-1, False)]


def test_replicas_are_grouped_by_state_only_above_the_limit():
    replica = owned_by("StatefulSet", "db")
    pods = [pod(f"db-{number}", **replica) for number in range(MAX_PODS)]
    assert len(drawn(*pods).cards) == MAX_PODS
    assert [card.label for card in drawn(*pods, pod("new", status={}, **replica)).cards] == [f"{MAX_PODS} × db", "new"]


def test_a_service_joins_its_slices_and_stops_routing_to_a_deleted_pod_at_once():
    objects = [
        stored("Service", "web", {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 8080}]}),
        pod("a"),
        pod("b", **DELETED),
    ]
    for name in "abc":
        endpoint_slice = stored("EndpointSlice", name, labels={"kubernetes.io/service-name": "web"})
        objects.append(endpoint_slice | {"ports": [{"port": 8080}], "endpoints": [{"targetRef": {"name": name}}]})
    assert [style for _, style in drawn(*objects).services[0].links] == ["route", "idle", "idle"]
    assert lines_of(drawn(*objects))[0] == "Service web: 1 endpoint"
    assert lines_of(drawn(*objects, fields="labels ports"))[0] == "Service web: 1 endpoint, app=web, 80 → 8080"
    assert lines_of(drawn(stored("Service", "web"), *objects[3:])) == ["Service web: 3 endpoints"]


@pytest.mark.parametrize(
    ("verdicts", "status", "style"),
    [([], "a.example", "route"), (["False"], "Not accepted", "idle"), (["False", "True"], "a.example", "route")],
)
def test_a_route_works_if_any_gateway_accepts_it(verdicts, status, style):
    spec = {
        "hostnames": ["a.example", "b.example"],
        "parentRefs": [{"name": "public", "namespace": "edge"}],
        "rules": [{"backendRefs": [{"name": "web"}]}],
    }
    parents = [
        {"conditions": [{"type": "ResolvedRefs", "status": "True"}, {"type": "Accepted", "status": verdict}]}
        for verdict in verdicts
    ]
    [card] = drawn(stored("HTTPRoute", "web", spec, {"parents": parents}, namespace="shop")).cards
    assert (card.status, card.links) == (status, [("Gateway/edge/public", style), ("Service/shop/web", style)])


def test_namespaces_can_take_the_place_of_nodes():
    namespaces = [stored("Namespace", name) for name in ("default", "kube-system", "shop")]
    scene = drawn(
        *namespaces,
        node(),
        pod("a"),
        pod("b", {"nodeName": ""}, namespace="shop"),
        stored("Service", "c"),
        fields="namespaces",
    )
    assert {group.label: [card.label for card in group.members] for group in scene.cards} == {
        "default": ["c", "a"],
        "shop": ["b"],
    }


def test_a_node_keeps_its_size_until_the_next_command_and_a_preview_does_not_enlarge_it():
    builder = SceneBuilder()
    builder.scene(by_key(node(), *map(pod, "ab")), {})
    builder.fork().scene(by_key(node(), *map(pod, "abc")), {})
    empty = builder.scene(by_key(node()), {})
    assert builder.with_room(empty).nodes[0].members == [None, None]
    builder.begin_story()
    assert builder.with_room(empty).nodes[0].members == []


@pytest.mark.parametrize(
    ("resources", "notes", "captions"),
    [
        ({"limits": "49m"}, [], []),
        ({"limits": "50m"}, ["uses 50m CPU"], ["The node slows work down."]),
        ({"requests": "1"}, ["uses 1000m CPU"], []),
        ({"requests": "999m", "limits": "2"}, ["uses 1000m CPU"], ["work uses more CPU than is reserved for it."]),
        ({}, ["uses 1000m CPU"], ["work uses more CPU than is reserved for it."]),
    ],
)
def test_a_busy_pod_is_told_once_if_it_is_above_its_request_or_at_its_limit(resources, notes, captions):
    cluster = cluster_after(apply("v1", "Pod", {"containers": [busy_container(**resources)]}))
    builder = SceneBuilder()
    assert observed(builder, cluster) == captions
    assert observed(builder, cluster) == []
    [card] = scene_of(builder, cluster).nodes[0].members
    assert (card.notes, card.is_strained) == (notes, bool(captions))
    builder.begin_story()
    assert "uses" not in to_text(scene_of(builder, cluster))


def test_one_unknown_container_makes_a_pod_assumed():
    spec = {"containers": [container(), container(name="other", image="example.com/unknown:1")]}
    cluster = cluster_after(f"kubectl run shop --image=photo-shop:1.0; {apply('v1', 'Pod', spec)}; sleep 5")
    scene = scene_of(SceneBuilder(["ports"]), cluster)
    assert lines_of(scene)[1:] == ["  Pod shop: Ready, listens on 8080", "  Pod work: Ready, assumed"]
    assert list(scene.legend) == ["assumed"]


def test_a_queue_has_the_length_of_the_last_poll_before_the_frame():
    cluster = cluster_after("kubectl create deployment web --image=nginx", addons=["keda"])
    cluster.set_metric(kind="ScaledObject", name="work", value=0)
    spec = {"scaleTargetRef": {"name": "web"}, "maxReplicaCount": 1, "triggers": [TRIGGER]}
    cluster.shell(apply("keda.sh/v1alpha1", "ScaledObject", spec))
    cluster.set_metric(kind="ScaledObject", name="work", value=3)
    cluster.run("30s")
    builder = SceneBuilder()
    [queue] = scene_of(builder, cluster).routes
    assert (queue.label, queue.state, queue.status) == ("q", "unready", "3 waiting")
    assert sum(badge.is_ready for badge in queue.badges) == 3
    assert [style for _, style in queue.links] == ["route"]
    assert builder.scene_at(cluster, builder.objects_of(cluster), cluster.now - 1).routes[0].status == "Empty"
