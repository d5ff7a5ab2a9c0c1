"""The caption that says what Apply would do."""

import pytest

from k8scourse.views.live.preview import preview_caption, preview_of
from k8scourse.widgets.drafts import Draft, Previewer
from tests.support.views.building import (
    cluster_after,
    container,
    unmarked,
)
from tests.support.views.clusters import apply

UNREADY = {"containers": [container(readinessProbe={"tcpSocket": {"port": 1}})]}
HOMELESS = {"containers": [container()], "nodeSelector": {"disk": "ssd"}}
WITH_CLAIM = {"containers": [container()], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "a"}}]}


def caption_for(script: str, earlier: str = "") -> str:
    cluster = cluster_after(f"kubectl create deployment web --image=nginx; sleep 10\n{earlier}", start_delays=True)
    fork = cluster.fork()
    fork.shell(script)
    return unmarked(preview_caption(cluster, preview_of(cluster, fork, "", [])))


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
    assert caption_for(script) == f"Apply would {effect}"


CRASHING = "kubectl run old --image=busybox -- false; sleep 5"
NEW_POD = "create the Pod work. After 60 seconds, 1 Pod would not be ready."


@pytest.mark.parametrize(
    ("earlier", "script", "effect"),
    [
        (CRASHING, apply("v1", "Pod", UNREADY), NEW_POD),
        ("kubectl set image deployment/web nginx=nginx:1.27", apply("v1", "Pod", UNREADY), NEW_POD),
        (
            "kubectl run old --image=nginx:typo; sleep 5",
            "kubectl set image pod/old old=nginx; sleep 30",
            "change the Pod old. Then, 1 Pod would be ready on n1.",
        ),
    ],
    ids=["crash", "rollout", "repair"],
)
def test_a_preview_does_not_count_what_would_happen_without_the_change(earlier, script, effect):
    assert caption_for(script, earlier) == f"Apply would {effect}"


POLICY = """apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {run: db}}
  ingress: [{from: [{podSelector: {matchLabels: {run: CLIENT}}}]}]
"""


def caption_of_draft(cluster, text, *, hides_causes=False):
    previewer = Previewer(hides_causes=hides_causes)
    previewer.update(cluster, Draft("draft.yaml", text))
    return unmarked(preview_caption(cluster, previewer.preview))


def test_a_needed_connection_comes_first_unless_the_learner_is_to_find_a_fault():
    clients = "for name in a b c; do kubectl run $name --image=nginx --env=DB_HOST=$(echo $name | sed s/a/db/); done"
    cluster = cluster_after(f"kubectl run db --image=nginx --port=80 --expose; {clients}; sleep 10")
    cluster.apply(POLICY.replace("CLIENT", "a"))
    assert caption_of_draft(cluster, POLICY.replace("CLIENT", "b")) == (
        "Apply would change the NetworkPolicy db. a would not reach db:80, whose address it has in DB_HOST. "
        "That would block a → db. That would allow b → db."
    )
    hidden = caption_of_draft(cluster, POLICY.replace("CLIENT", "b"), hides_causes=True)
    assert hidden == "Apply would change the NetworkPolicy db."


def test_an_edit_that_stops_every_pod_says_so():
    cluster = cluster_after("kubectl create deployment web --image=nginx; sleep 10", start_delays=True)
    text = cluster.kubectl("create deployment web --image=nginx:1.27 --dry-run=client -o yaml").stdout
    assert "go down" not in caption_of_draft(cluster, text)
    recreate = text.replace("strategy: {}", "strategy: {type: Recreate, rollingUpdate: null}")
    assert "web would go down for a while." in caption_of_draft(cluster, recreate)
