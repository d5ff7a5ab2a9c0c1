"""The caption that says what Apply would do."""

import pytest

from k8scourse.views.live.preview import preview_caption, preview_of
from k8scourse.views.live.scene import Scene
from tests.support.views.building import (
    cluster_after,
    container,
    unmarked,
)
from tests.support.views.clusters import apply

UNREADY = {"containers": [container(readinessProbe={"tcpSocket": {"port": 1}})]}
HOMELESS = {"containers": [container()], "nodeSelector": {"disk": "ssd"}}
WITH_CLAIM = {"containers": [container()], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "a"}}]}


def caption_for(script: str, present: Scene, later: Scene) -> str:
    cluster = cluster_after("kubectl create deployment web --image=nginx; sleep 10", start_delays=True)
    fork = cluster.fork()
    fork.shell(script)
    return unmarked(preview_caption(cluster, preview_of(cluster, fork, "", []), present, later))


@pytest.mark.parametrize(
    ("script", "effect"),
    [
        (
            "kubectl scale deploy web --replicas=3",
            "change the Deployment web. After 10 seconds, 2 Pods would be ready on n1.",
        ),
        (apply("v1", "Pod", HOMELESS), "create the Pod work. Then, 1 Pod would wait for a node."),
        (apply("v1", "Pod", WITH_CLAIM), "create the Pod work. After 60 seconds, 1 Pod would wait for a node."),
        (apply("v1", "Pod", UNREADY), "create the Pod work. After 60 seconds, 1 Pod would not be ready."),
        ("kubectl create job once --image=busybox -- true", "create the Job once."),
        ("kubectl run agent --image=nginx -n kube-system", "create the Pod agent."),
    ],
)
def test_a_preview_waits_up_to_a_minute_and_counts_only_the_pods_that_change(script, effect):
    assert caption_for(script, Scene(), Scene()) == f"Apply would {effect}"


def test_only_connections_with_another_result_are_named_and_a_new_one_counts_as_open():
    present = Scene(connections={("a", "db"): True, ("b", "db"): False, ("c", "db"): False})
    later = Scene(connections={(name, "db"): name in "be" for name in "abcde"})
    assert (
        caption_for("kubectl create configmap x", present, later)
        == "Apply would create the ConfigMap x. That would block a → db and d → db. That would allow b → db."
    )
