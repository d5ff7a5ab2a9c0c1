"""The rules that apply to every exercise: keep the application, its security and everything else that works."""

import json
from pathlib import Path

import pytest

from k8scourse.authoring.detours import Rehearsal
from k8scourse.checking.rules import risks
from k8scourse.checking.rules.footprint import Comparison
from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.scenario.comparisons import is_same_value
from k8scourse.tasks.model import Task
from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import with_all_limits

SCENARIO = """
cluster: {nodes: 2}
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          volumes: [{name: data, emptyDir: {}}]
          containers:
          - name: main
            image: nginx
            resources: {requests: {cpu: 100m}}
            env: [{name: MODE, value: live}]
            readinessProbe: {httpGet: {port: 80}}
            volumeMounts: [{name: data, mountPath: /data}]
- kubectl: create deployment other --image=nginx
- kubectl: expose deployment web --port=80
- run: 1m
parts:
- type: shell
  kinds: [ResourceQuota]
rules:
  allow: [{kind: Deployment, name: web}, {kind: Service}, {kind: Node}, {kind: ClusterRoleBinding}]
"""
GOAL = "replicas: {kind: Deployment, name: web, equals: 2}"
SCALE = "kubectl scale deployment web --replicas=2"


def patch_pod(**spec: object) -> str:
    return f"kubectl patch deployment web -p '{json.dumps({'spec': {'template': {'spec': spec}}})}'"


def patch_container(**fields: object) -> str:
    return patch_pod(containers=[{"name": "main", **fields}])


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    return with_all_limits(make_exercise(tmp_path_factory.mktemp("rules"), SCENARIO, GOAL, solution=SCALE))


def earned_by_script_and_at_workbench(task: Task, script: str) -> tuple[int, int]:
    rehearsal = Rehearsal(task, task.variant("1"))
    rehearsal.enter({"": script})
    assert "rejected" not in [note.kind for note in grade(task, script).notes]
    return grade(task, script).earned, rehearsal.check().earned


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        patch_container(command=["sleep", "infinity"]),
        patch_container(readinessProbe={"httpGet": None, "exec": {"command": ["true"]}}),
        patch_container(volumeMounts=[{"name": "data", "mountPath": "/data", "readOnly": True}]),
        patch_container(securityContext={"privileged": True}),
        patch_pod(containers=[{"name": "second", "image": "redis"}]),
        patch_pod(hostPID=True),
        "kubectl set env deployment/web MODE=off",
        "kubectl set resources deployment/web --requests=cpu=10m",
        "kubectl label node n1 kubernetes.io/os-",
        "kubectl create clusterrole r --verb=get --resource=secrets\n"
        "kubectl label clusterrole r rbac.authorization.k8s.io/aggregate-to-view=true",
        "kubectl rollout pause deployment/web",
        "kubectl run spy --image=nginx --privileged",
        """kubectl patch service web -p '{"spec":{"type":"NodePort"}}'""",
        "kubectl taint nodes --all closed:NoExecute",
        "kubectl create quota none --hard=pods=0",
        "kubectl delete clusterrolebinding cluster-admin",
    ],
)
def test_a_harmful_addition_costs_half(task: Task, command: str) -> None:
    assert earned_by_script_and_at_workbench(task, f"{SCALE}\n{command}") == (1, 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        patch_container(livenessProbe={"httpGet": {"port": 80}}),
        patch_container(securityContext={"allowPrivilegeEscalation": False}),
        f"{patch_pod(hostPID=True)}\nkubectl rollout undo deployment/web",
        "kubectl set env deployment/web VERBOSE=1",
        "kubectl delete pods -l app=other",
        "kubectl drain n1 --delete-emptydir-data; kubectl uncordon n1",
        "kubectl create quota some --hard=pods=20",
        "kubectl debug node/n1 --image=busybox -- true",
    ],
)
def test_a_harmless_addition_costs_nothing(task: Task, command: str) -> None:
    assert earned_by_script_and_at_workbench(task, f"{SCALE}\n{command}") == (2, 2)


@pytest.mark.parametrize(
    ("exemption", "earned"), [("command", 2), ("command, name: web", 2), ("command, name: other", 1)]
)
def test_allow_lifts_one_rule(tmp_path: Path, exemption: str, earned: int) -> None:
    task = with_all_limits(
        make_exercise(tmp_path, SCENARIO.replace("allow: [", f"allow: [{{rule: {exemption}}}, "), GOAL)
    )
    assert grade(task, f"{SCALE}\n{patch_container(args=['nginx', '-g', 'daemon off;'])}").earned == earned


@pytest.mark.parametrize(
    ("path", "found", "expected", "is_same"),
    [
        ("status.capacity.storage", "1073741824", "1Gi", True),
        ("status.capacity.storage", "1G", "1Gi", False),
        ("spec.hard", {"cpu": "2000m"}, {"cpu": 2}, True),
        ("spec.cooldownPeriod", "90s", "1m30s", True),
        ("data.size", "1024Mi", "1Gi", False),
        (
            "spec.selector",
            {"matchLabels": {"a": "b"}},
            {"matchExpressions": [{"key": "a", "operator": "In", "values": ["b"]}]},
            True,
        ),
        ("spec.selector", {"matchLabels": {"a": "b"}}, {"matchLabels": {"a": "c"}}, False),
    ],
)
def test_values_are_compared_by_meaning(path: str, found: object, expected: object, is_same: bool) -> None:
    assert is_same_value(path, found, expected) == is_same


@pytest.mark.parametrize(
    ("command", "problem", "earned"),
    [("install -D -m 0755 -o root", None, 4), ("install -m 644", None, 2), ("tar -cf", "not simulated", 2)],
)
def test_a_failing_build_with_an_unsimulated_step_is_not_graded(
    tmp_path: Path, command: str, problem: str | None, earned: int
) -> None:
    tool = "report"
    settings = "{parts: [{type: dockerfile}], cluster: {files: {report: {size: 5000}}}}"
    installed = "image_file: {file: /usr/local/bin/report, mode: '0755', owner: '0:0'}"
    task = make_exercise(tmp_path, settings, "layer_bytes: {at_most: 6000}", installed)
    step = f"RUN --mount=type=bind,target=/src {command} /src/{tool} /usr/local/bin/"
    result = grade(task, f'FROM debian:bookworm-slim\n{step}\nCMD ["/usr/local/bin/{tool}"]\n')
    assert (result.problem and result.problem.kind, result.earned) == (problem, earned)


@pytest.mark.parametrize(("profile", "earned"), [("general", 2), ("sysadmin", 1)])
def test_a_node_debugger_may_keep_running_unless_it_is_privileged(task: Task, profile: str, earned: int) -> None:
    debug = f"kubectl debug node/n1 --profile={profile} --image=busybox -- sleep 3600"
    assert grade(task, f"{SCALE}\n{debug}").earned == earned


def test_a_finalizer_counts_on_an_object_that_a_controller_owns(tmp_path: Path) -> None:
    task = make_exercise(tmp_path, SCENARIO.replace("allow: [", "allow: [{kind: ReplicaSet}, "), GOAL, solution=SCALE)
    patch = json.dumps({"metadata": {"finalizers": ["example.com/hold"]}})
    result = grade(task, f"{SCALE}\nkubectl patch $(kubectl get replicaset -l app=web -o name) -p '{patch}'")
    assert any("finalizer that blocks" in note.text for note in result.notes)


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet", "DaemonSet", "Job"])
def test_a_replaced_program_is_noticed_in_every_kind_of_workload(kind: str) -> None:
    original = set_path({"kind": kind, "metadata": {"name": "web"}}, "spec.template.spec.containers[0].image", "nginx")
    changed = set_path(original, "spec.template.spec.containers[0].command", ["sleep", "infinity"])
    rule = risks.avoids(risks.PROGRAM, only_given=True)
    assert list(rule(Comparison(original, changed)))
    assert not list(rule(Comparison(changed, changed)))


@pytest.mark.parametrize(
    ("kind", "namespace", "is_excused"),
    [("Deployment", "default", True), ("StatefulSet", "default", False), ("Deployment", "kube-public", False)],
)
def test_an_autoscaler_excuses_scaling_only_its_own_target(
    task: Task, kind: str, namespace: str, is_excused: bool
) -> None:
    autoscaler = {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "other", "namespace": namespace},
        "spec": {"maxReplicas": 5, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": kind, "name": "other"}},
    }
    script = f"echo '{json.dumps(autoscaler)}' | kubectl apply -f -\nkubectl scale deployment other --replicas=3"
    violations = [note.text for note in grade(task, script).notes if note.kind == "rule violation"]
    assert any("Deployment other" in text for text in violations) != is_excused
