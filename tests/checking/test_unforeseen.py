"""An exercise takes points only for a stated limit or an observed harm, and leaves any other change to a decision."""

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.checking.rulings import Ruling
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


PRIORITY = """kubectl patch deployment web -p 'spec: {template: {spec: {priorityClassName: sale}}}'"""
LOW = f"kubectl create priorityclass sale --value=-45678\n{PRIORITY}"


@pytest.mark.parametrize(
    ("other", "is_equal"),
    [
        (f"kubectl create priorityclass sale --value=7; kubectl delete priorityclass sale\n{LOW}", True),
        (f"{LOW}\nkubectl delete pods --all; kubectl rollout restart deployment web; sleep 90", True),
        (f"{LOW}\nkubectl run client --image=busybox -- sleep 60", True),
        (f"kubectl label deployment other a=b; kubectl label deployment other a-\n{LOW}", True),
        (LOW.replace("-45678", "-99999"), False),
        (LOW.replace("-45678", "-45678 --preemption-policy=Never"), False),
        (f"{LOW}\nkubectl create configmap more", False),
    ],
)
def test_a_case_is_the_whole_net_change_and_nothing_else(task, other, is_equal):
    cases = [grade(task, f"{SCALE}\n{answer}\nkubectl cordon n2").notes[-1].case for answer in (LOW, other)]
    assert all(cases)
    assert (cases[0] == cases[1]) == is_equal


def test_a_claim_that_is_created_again_has_one_case_however_many_tries_it_takes(tmp_path):
    spec = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}"
    claim = f"{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: data}}, spec: {spec}}}"
    settings = f"{{addons: [minikube], given: [{claim % '1Gi'}], rules: {{allow: [kind: PersistentVolumeClaim]}}}}"
    goal = "field: {kind: PersistentVolumeClaim, name: data, path: spec.resources.requests.storage, equals: 2Gi}"
    task = make_exercise(tmp_path, settings, goal, solution="kubectl get pvc")
    again = f"kubectl delete pvc data; echo '{claim % '2Gi'}' | kubectl apply -f -\n"
    once, twice = (grade(task, again * tries).notes for tries in (1, 2))
    assert len({note.case for note in (*once, *twice)}) == 1
    assert not any("hostPath" in note.text for note in once)


def test_a_ruling_and_its_commands_are_in_the_result(task):
    answers = {"": f"{SCALE}\nkubectl cordon n1\nkubectl uncordon n1\nkubectl get nodes\nkubectl cordon n2"}
    [note] = check_answer(task, task.variant("1"), answers).notes
    refused = check_answer(task, task.variant("1"), answers, rulings={note.case: Ruling(False, "We need n2.")})
    [data] = refused.to_dict()["notes"]
    assert (refused.earned, data["is_accepted"], data["reason"]) == (1, False, "We need n2.")
    assert data["commands"] == [SCALE, "kubectl cordon n2"]


LOGIN = """
task: Scale `web`, and weaken nothing.
setup:
- kubectl: create deployment web --image=nginx
- kubectl: create secret generic db --from-literal=user=backend --from-literal=password=hunter2!xyz
rules:
  allow: [{kind: Deployment, name: web}]
  limits: [{says: weaken nothing, rule: security}]
"""


@pytest.mark.parametrize(
    ("change", "is_unforeseen"),
    [
        ("kubectl patch deployment web -p 'spec: {template: {metadata: {labels: {tier: backend}}}}'", False),
        ("kubectl set env deployment/web TIER=backend", True),
        ("kubectl set env deployment/web 'URL=db://me:hunter2!xyz@db'", True),
    ],
)
def test_a_word_that_is_also_in_a_secret_costs_nothing_without_a_ruling(tmp_path, change, is_unforeseen):
    result = grade(make_exercise(tmp_path, LOGIN, GOAL, solution=SCALE), f"{SCALE}\n{change}")
    assert (result.earned, result.is_unforeseen) == (2, is_unforeseen)


PROBED = """
task: Scale `web`. You can test it from a Pod such as `client`, with `nginx` or `busybox`.
setup: [{kubectl: create deployment web --image=nginx}, {kubectl: expose deployment web --port=80}]
rules: {allow: [{kind: Deployment, name: web}]}
goals:
- goal: Two Pods of `web` serve.
  do: [{kubectl: run probe --image=nginx}]
  expect: [{field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 2}}]
"""


@pytest.mark.parametrize("name", ["client", "probe", "web", "nginx"])
@pytest.mark.parametrize("pod", ["nginx -- sleep 3600", "busybox", "acme/tools", "nginx --labels=app=web"])
def test_a_test_pod_costs_nothing_and_needs_no_ruling(tmp_path, name, pod):
    task = make_exercise(tmp_path, PROBED, solution=SCALE)
    result = grade(task, f"{SCALE}\nkubectl run {name} --image={pod}")
    assert result.is_accepted, result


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
        ("{kubernetes.io/metadata.name: k1}}}", "{team: one}}}, {ipBlock: {cidr: 8.8.8.0/24}}", {"policy": False}),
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
