"""A scene shows each object's state, and objects keep their places."""

import pytest

from k8scourse import Cluster
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.drawing import still_html, to_text
from k8scourse.views.live.scene import Card, SceneBuilder, endpoints_of, pod_state, tolerated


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


@pytest.mark.parametrize(
    ("ports", "labels", "conditions", "gets_requests"),
    [
        ([{"port": 80}], {}, {"ready": True}, True),
        ([{"port": 80}], {}, {"ready": False}, False),
        ([{"port": 80}], {}, {}, True),
        ([], {}, {"ready": True}, False),
        ([], {"service.kubernetes.io/headless": ""}, {"ready": True}, True),
    ],
)
def test_an_endpoint_gets_requests_unless_it_is_unready_or_lacks_a_port(ports, labels, conditions, gets_requests):
    endpoint = {"targetRef": {"name": "web"}, "conditions": conditions}
    endpoint_slice = {"metadata": {"namespace": "shop", "labels": labels}, "ports": ports, "endpoints": [endpoint]}
    assert endpoints_of(endpoint_slice) == {"Pod/shop/web": gets_requests}


@pytest.mark.parametrize(
    ("toleration", "fact"),
    [({"key": "gpu"}, "gpu"), ({"key": "spot", "tolerationSeconds": 0}, "spot 0s"), ({}, "2")],
)
def test_a_pod_names_the_taint_that_it_tolerates_or_counts_several(toleration, fact):
    taints = [{"key": key, "effect": "NoExecute"} for key in ("gpu", "spot")]
    [note] = tolerated({"spec": {"tolerations": [{"operator": "Exists", **toleration}]}}, taints)
    assert fact in note


def test_a_failed_request_is_told_once_and_a_successful_one_never():
    cluster = Cluster(nodes=1)
    builder = SceneBuilder()
    cluster.shell(f"{WEB}; kubectl exec deploy/web -- curl http://web")
    assert not list(builder.observe(cluster))
    cluster.shell("kubectl exec deploy/web -- curl http://wbe")
    [caption] = builder.observe(cluster)
    assert "wbe" in caption.text
    assert not list(builder.observe(cluster))
