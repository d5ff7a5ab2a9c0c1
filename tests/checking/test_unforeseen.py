"""An exercise takes points only for a stated limit or an observed harm, and leaves any other change to a decision."""

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.tasks.answer_cells import as_answers
from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import GOAL, SCALE

SETTINGS = """
task: Scale `web`, and leave the Service alone.
variables: {mode: [live, test]}
setup:
- kubectl: create deployment web --image=nginx
- kubectl: create deployment other --image=nginx
- kubectl: expose deployment web --port=80
- kubectl: create configmap settings --from-literal=mode=old
rules:
  allow: [{kind: Deployment, name: web}]
  limits: [{says: leave the Service alone, kind: Service}]
"""


@pytest.fixture(scope="module")
def task(tmp_path_factory):
    return make_exercise(tmp_path_factory.mktemp("unforeseen"), SETTINGS, GOAL, solution=SCALE)


@pytest.mark.parametrize(
    "change",
    [
        "kubectl create serviceaccount own; kubectl set serviceaccount deployment web own",
        "kubectl set image deployment/web nginx=nginx:1.27-alpine",
        """kubectl patch configmap settings -p '{"data": {"mode": "new"}}'""",
        "kubectl delete configmap settings",
        "kubectl scale deployment other --replicas=2",
        "kubectl cordon n2",
    ],
)
def test_another_way_keeps_its_points_until_somebody_decides(task, change):
    result = grade(task, f"{SCALE}\n{change}")
    assert (result.earned, result.is_unforeseen, result.is_accepted) == (2, True, False)
    assert len({note.case for note in result.notes}) == 1


@pytest.mark.parametrize(
    ("change", "ground"),
    [
        ("kubectl set selector service web app=other", 'The task says "leave the Service alone", but'),
        ("kubectl delete deployment other", "After your changes, Deployment other no longer runs"),
        ("kubectl scale deployment other --replicas=0", "After your changes, Deployment other no longer runs"),
        ("kubectl create clusterrolebinding x --clusterrole=cluster-admin --user=x", "This weakens security:"),
        ("kubectl run spy --image=nginx --privileged", "This weakens security:"),
    ],
)
def test_a_limit_or_a_harm_costs_the_penalty_and_leaves_nothing_to_decide(task, change, ground):
    result = grade(task, f"{SCALE}\nkubectl cordon n2\n{change}")
    assert (result.earned, result.is_unforeseen) == (1, False)
    assert any(note.text.startswith(ground) for note in result.notes), result


def test_a_new_permission_is_no_harm_if_the_task_is_about_permissions(tmp_path):
    settings = "{setup: [kubectl: create role reader --verb=get --resource=pods], rules: {allow: [kind: Role]}}"
    task = make_exercise(
        tmp_path, settings, "can_i: {user: kim, verb: get, resource: pods, namespace: default, allowed: true}"
    )
    result = grade(task, "kubectl create rolebinding kim --role=reader --user=kim")
    assert (result.earned, result.is_unforeseen) == (2, True)


def case_of(task, answer, seed="1"):
    variant = task.variant(seed)
    return check_answer(task, variant, as_answers(task, f"{SCALE}\n{answer}", variant)).notes[0].case


def test_equal_changes_share_a_case_in_any_variant_and_notation(task):
    seeds = {task.variant(seed).values["mode"]: seed for seed in "12345678"}
    patch = """kubectl patch configmap settings -p '{"data": {"mode": "$(mode)"}}'"""
    replace = (
        "kubectl create configmap settings --from-literal=mode=$(mode) --dry-run=client -o yaml | kubectl apply -f -"
    )
    assert case_of(task, patch, seeds["live"]) == case_of(task, replace, seeds["test"]) != ""


def test_changes_that_only_have_the_same_description_are_separate_cases(task):
    first, second = (
        case_of(task, f"kubectl set image deployment/web nginx={image}") for image in ("nginx:1.27", "httpd")
    )
    assert "" != first != second != ""


LAB = """
task: Run `db`.
cluster: {nodes: [{name: n1, labels: {tier: live}}, n2]}
addons: [minikube]
wait: 30s
setup:
- shell: |
    kubectl create namespace k1; kubectl label namespace k1 team=one
    kubectl create configmap old --from-literal=url=Secret123x.example
    kubectl create secret generic login --from-literal=user=postgres --from-literal=password=Secret123x \\
      --from-literal=word=hunter
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    EOF
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: Pod
    metadata: {name: old}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
      - name: old
        image: busybox
        command: [sh, -c, "mkdir -p /data/db; echo 1 > /data/db/rows; sleep infinity"]
        volumeMounts: [{name: data, mountPath: /data}]
    EOF
    kubectl wait pod/old --for=condition=Ready
rules: {allow: [{rule: extras}, {kind: Namespace}]}
"""
LAB_GOALS = """
goals:
- id: node
  goal: It runs on the live nodes.
  expect: [{effects: {kind: Pod, name: db, has: {scheduling: {required node labels: [tier=live]}}}}]
- id: volume
  goal: It has the old data.
  expect: [{effects: {kind: Pod, name: db, has: {volume: {/data: PersistentVolumeClaim/data}}}}]
- id: policy
  goal: Only k1 can connect.
  expect:
  - connections:
      permitted:
      - {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: k1}}}]}]}
- id: secret
  goal: The login has no copy.
  expect: [{effects: {kind: Secret, name: login, has: {only_in_secret: {user: true, password: true, word: true}}}}]
"""
LAB_SOLUTION = """kubectl label namespace k1 access=db
kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  nodeSelector: {tier: live}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers:
  - name: db
    image: nginx
    env: [{name: HOME, value: /var/lib/postgres}]
    volumeMounts: [{name: data, mountPath: /data}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: k1}}}]}]}
EOF"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    return make_exercise(tmp_path_factory.mktemp("lab"), LAB + LAB_GOALS, solution="kubectl get pods")


@pytest.mark.parametrize(
    ("old", "new", "failed"),
    [
        ("", "", {}),
        ("{tier: live}", "{kubernetes.io/hostname: n1}", {"node": True}),
        ("{tier: live}", "{kubernetes.io/hostname: n2}", {"node": False}),
        ("nodeSelector: {tier: live}", "nodeName: n1", {"node": False}),
        ("mountPath: /data", "mountPath: /data, subPath: fresh", {"volume": True}),
        ("mountPath: /data", "mountPath: /data, subPath: db", {}),
        ("{kubernetes.io/metadata.name: k1}", "{team: one}", {"policy": True}),
        ("{kubernetes.io/metadata.name: k1}", "{team: two}", {"policy": False}),
        ("{kubernetes.io/metadata.name: k1}", "{access: db}", {"policy": True}),
        ("{matchLabels: {kubernetes.io/metadata.name: k1}}", "{}", {"policy": False}),
        ("/var/lib/postgres", "'db://me:Secret123x@db'", {"secret": False}),
        ("/var/lib/postgres", "'db://me:hunter@db'", {"secret": False}),
        ("/var/lib/postgres", "'postgres://db/hunter'", {}),
        ("{name: db}\nspec:\n", "{name: db, annotations: {run: app --password=hunter}}\nspec:\n", {"secret": False}),
        ("{name: db}\nspec:\n", "{name: db, annotations: {old: Secret123x}}\nspec:\n", {"secret": False}),
    ],
)
def test_a_goal_waits_for_a_decision_only_if_the_answer_has_the_same_effect_now(lab, old, new, failed):
    result = grade(lab, LAB_SOLUTION.replace(old, new))
    assert {goal.id: bool(goal.case) for goal in result.goals if goal.verdict != "passed"} == failed
