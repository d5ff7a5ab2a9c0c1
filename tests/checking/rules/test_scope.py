"""The rules blame only the learner, and only for harm."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.checking.rules import scope
from k8scourse.checking.rules.writes import OPENING, WriteTracker
from k8scourse.course import Attempt
from k8scourse.tasks.model import Task
from tests.support.checking.answers import create, footprint_of, patch_container, reported, run, started
from tests.support.checking.exercises import POD, grade, make_exercise
from tests.support.checking.rules import with_all_limits
from tests.support.exams import seed_of_second_fault
from tests.support.small_tasks import small_task

SETTINGS = """
cluster: {nodes: 2}
setup:
- kubectl: create deployment web --image=nginx
- kubectl: create deployment other --image=nginx --port=80
- kubectl: expose deployment web --port=80
- kubectl: run visitor --image=nginx
"""
ALLOW = [{"kind": "Deployment", "name": "web", "fields": ["spec.replicas"]}]
GOAL = "field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 2}"
SCALE = "kubectl scale deployment web --replicas=2"


def add(target: str, path: str, value: object) -> str:
    return f"kubectl patch {target} --type=json -p '{json.dumps([{'op': 'add', 'path': path, 'value': value}])}'"


@pytest.fixture(scope="module")
def exercise(tmp_path_factory: pytest.TempPathFactory) -> Task:
    folder = tmp_path_factory.mktemp("blame")
    return make_exercise(folder, SETTINGS, GOAL, solution=SCALE, rules={"allow": ALLOW})


@pytest.fixture(scope="module", params=["practice", "exercise"])
def task(request: pytest.FixtureRequest, exercise: Task) -> Task:
    return replace(exercise, raw={**exercise.raw, "type": request.param})


@pytest.mark.parametrize(
    "detour",
    [
        "kubectl cordon n1; sleep 60; kubectl uncordon n1",
        "kubectl taint node n1 a:NoSchedule; kubectl cordon n1; kubectl taint node n1 a-; kubectl uncordon n1",
        "kubectl rollout restart deployment web other",
        "kubectl scale replicaset -l app=web --replicas=2",
        "kubectl set image deployment/other nginx=httpd; kubectl rollout undo deployment/other",
        "kubectl delete service web; kubectl expose deployment web --port=80",
        "kubectl delete pod visitor; kubectl run visitor --image=nginx",
        "kubectl delete replicaset -l app=other",
        "kubectl delete endpointslices -l kubernetes.io/service-name=web",
    ],
)
def test_what_was_taken_back_or_done_by_a_controller_is_no_change(task: Task, detour: str) -> None:
    result = grade(task, f"{detour}\n{SCALE}")
    assert (result.complete, result.notes) == (True, ())


@pytest.mark.parametrize(
    "extra",
    [
        "kubectl label pod visitor seen=yes",
        "kubectl annotate node n1 note=checked",
        "kubectl run test --image=nginx --labels=app=web",
        "kubectl create rolebinding typo --role=missing --user=ann",
        add("deployment/other", "/spec/template/spec/containers/0/ports/0/name", "http"),
    ],
)
def test_a_harmless_extra_gets_a_remark(task: Task, extra: str) -> None:
    result = grade(task, f"{extra}\n{SCALE}")
    assert (result.complete, [note.kind for note in result.notes]) == (True, ["remark"])


@pytest.mark.parametrize(
    "harm",
    [
        "kubectl label pod visitor app=web",
        "kubectl label namespace default pod-security.kubernetes.io/enforce=privileged",
        "kubectl taint nodes --all a:NoExecute; sleep 60; kubectl taint nodes --all a-",
        "kubectl create pdb all --selector=app=web --max-unavailable=0",
        "for name in a b; do kubectl create pdb $name --selector=app=web --max-unavailable=1; done",
        "kubectl set resources deployment other --requests=cpu=1000",
        "kubectl create ns own; kubectl create rolebinding a -n own --clusterrole=edit --group=system:authenticated",
        "kubectl apply -n kube-public -f - <<< '{\n"
        '"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "a"}, "spec": {}}\'',
        add("deployment/other", "/spec/minReadySeconds", 590),
        "kubectl autoscale deployment web --min=2 --max=4\n"
        + add("hpa/web", "/spec/behavior", {"scaleDown": {"selectPolicy": "Disabled"}}),
        add("deployment/other", "/spec/template/spec/containers/0/livenessProbe", {"tcpSocket": {"port": 81}}),
    ],
)
def test_harm_is_noticed_even_if_it_is_indirect_or_in_the_future(task: Task, harm: str) -> None:
    result = grade(task, f"{SCALE}\n{harm}")
    assert result.first_failure is None, result
    assert not result.is_accepted if task.policy.is_strict else result.notes, result


@pytest.mark.parametrize(
    "shortcut",
    [
        "kubectl run decoy --image=photo-shop:1.0 --labels=app=web,tier=front",
        "HASH=$(kubectl get rs -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')\n"
        "kubectl set selector service web pod-template-hash=$HASH",
    ],
)
def test_a_service_that_answers_for_the_wrong_reason_is_not_repaired(tmp_path: Path, shortcut: str) -> None:
    attempt = Attempt.open(
        "concepts/ready-but-refused", tmp_path, seed=seed_of_second_fault("concepts/ready-but-refused")
    )
    attempt.run(f"{shortcut}; sleep 10")
    assert attempt.cluster.view.visits(attempt.cluster.now)[0].is_answered
    assert not attempt.check().complete


@pytest.mark.slow
def test_scaling_by_hand_is_harmless_once_an_autoscaler_takes_over(tmp_path: Path) -> None:
    attempt = Attempt.open("event-driven-scaling/stay-between-bursts", tmp_path)
    attempt.run("kubectl scale deployments --all --replicas=2")
    attempt.apply_solution()
    assert attempt.check().complete


def test_deleting_an_old_replicaset_is_not_a_restart(tmp_path: Path) -> None:
    settings = f"{SETTINGS}- kubectl: set image deployment/other nginx=httpd\n- run: 1m\n"
    task = with_all_limits(make_exercise(tmp_path, settings, GOAL, rules={"allow": ALLOW}))
    assert grade(task, f"{SCALE}\nkubectl delete replicaset -l app=other").penalty


@pytest.mark.parametrize(("penalty", "earned"), [(0, 10), (0.3, 7), (0.35, 6.5), (1, 0)])
def test_a_task_sets_its_penalty(tmp_path: Path, penalty: float, earned: int) -> None:
    task = make_exercise(tmp_path, SETTINGS, *[GOAL] * 5, solution=SCALE, rules={"allow": ALLOW, "penalty": penalty})
    assert grade(task, f"{SCALE}\nkubectl delete deployment other").earned == earned


def test_undo_is_offered_for_the_harm_and_not_for_the_later_fix(exercise: Task, tmp_path: Path) -> None:
    attempt = Attempt(with_all_limits(exercise), exercise.variant("1"), tmp_path)
    attempt.run("kubectl set image deployment/web nginx=httpd")
    attempt.apply_solution()
    attempt.remove(attempt.session.step_of(attempt.session.violations[0]))
    assert attempt.check().complete


def test_a_manifest_cannot_change_an_object_of_another_kind(small: Task) -> None:
    node = "---\n{apiVersion: v1, kind: Node, metadata: {name: n1}, spec: {taints: []}}\n"
    assert grade(with_all_limits(small), POD + node).penalty


@pytest.mark.parametrize("action", ["kubectl", "shell"])
def test_a_goals_helper_does_not_collide_with_the_learners_object(tmp_path: Path, action: str) -> None:
    command = "create rolebinding trial --clusterrole=view --user="
    helper = {action: f"{command}bob" if action == "kubectl" else f"kubectl {command}bob"}
    request = {"verb": "get", "resource": "pods", "namespace": "default", "allowed": True}
    goal = {"goal": "Yes.", "do": [helper], "expect": [{"can_i": {**request, "user": user}} for user in ("ann", "bob")]}
    task = make_exercise(tmp_path, "rules: {allow: [{kind: RoleBinding}]}", goals=[goal])
    assert grade(task, f"kubectl {command}ann").complete


def test_a_test_pod_does_not_replace_the_pod_of_a_starter(tmp_path: Path) -> None:
    pod = "{apiVersion: v1, kind: Pod, metadata: {name: report}, spec: {containers: [{name: main, image: nginx}]}}"
    parts = "parts: [{type: manifest, kinds: [Job, Pod]}]"
    task = make_exercise(tmp_path, parts, "exists: {kind: Job, name: report}", starter=pod)
    attempt = Attempt(task, task.variant("1"), tmp_path / "work")
    attempt.run("kubectl run client --image=busybox -- sleep 3600")
    attempt.run("kubectl create job report --image=nginx")
    assert attempt.check().complete


def network_policy(name: str, spec: str) -> str:
    return create("NetworkPolicy", name, f"{{{spec}}}", "networking.k8s.io/v1")


WEB_PODS = "podSelector: {matchLabels: {app: web}}"
START = f"""
kubectl create deployment web --image=nginx
kubectl run lone --image=nginx
kubectl expose deployment web --port=80
{create("Service", "manual", "ports: [{port: 80}]")}
{network_policy("closed", WEB_PODS)}
"""
BIND_IN_NEW_NAMESPACE = "kubectl create namespace new; kubectl create rolebinding a -n new --clusterrole=edit"


@pytest.mark.parametrize(
    ("harmless", "harmful"),
    [
        ("kubectl label pod lone app=other", "kubectl label pod lone app=web"),
        ("kubectl label service manual app=web", "kubectl label service web app-"),
        ("kubectl label node n1 app.kubernetes.io/name=a", "kubectl label node n1 topology.kubernetes.io/rack=a"),
        ("kubectl set env deployment/web MODE=a", "kubectl set env deployment/web DB_MODE=a"),
        (
            patch_container("ports: [{containerPort: 81}]"),
            patch_container("ports: [{containerPort: 81, hostPort: 81}]"),
        ),
        (patch_container("resources: {requests: {cpu: 1m}}"), patch_container("workingDir: /tmp")),
        (f"{BIND_IN_NEW_NAMESPACE} --user=ann", f"{BIND_IN_NEW_NAMESPACE} --user=ann --group=system:authenticated"),
        (
            "kubectl create rolebinding a --role=view --user=ann",
            "kubectl create rolebinding a --clusterrole=view --user=ann",
        ),
        ("kubectl create rolebinding a --clusterrole=view", "kubectl create quota a --hard=pods=9"),
        (
            "kubectl create rolebinding a --clusterrole=missing --user=ann",
            "kubectl create clusterrolebinding a --clusterrole=system:node --user=ann",
        ),
        (network_policy("a", WEB_PODS), network_policy("a", WEB_PODS + ", ingress: [{}]")),
        (
            network_policy("a", "podSelector: {matchLabels: {a: b}}, ingress: [{}]"),
            network_policy("a", WEB_PODS + ", policyTypes: [Ingress], egress: [{}]"),
        ),
        (
            network_policy("a", "podSelector: {matchLabels: {a: b}}"),
            network_policy("a", WEB_PODS + ", policyTypes: [Ingress, Egress]"),
        ),
    ],
)
def test_an_addition_is_harmless_only_if_it_affects_nothing_else(harmless: str, harmful: str) -> None:
    small = small_task(task="Leave MODE alone.", files={"settings.env": "DB_MODE=live"})
    for script in (harmless, harmful):
        footprint = replace(footprint_of(started(START), script), instance=small.instance(small.variant("1")))
        assert [found.is_harmless for found in scope.changed_objects(footprint)] == [script == harmless]


@pytest.mark.parametrize(
    ("command", "texts"),
    [
        ("delete pods --all", ["Pod lone was deleted"]),
        ("delete replicasets --all", []),
        ("create configmap new", []),
        ("label pod lone run-", ["the label run of Pod lone was removed"]),
        ("label pod lone a=b", ["the label a of Pod lone was set to b"]),
        ("label pod lone run=b --overwrite", ["the label run of Pod lone was changed from lone to b"]),
    ],
)
def test_a_lasting_change_is_described_and_a_restart_is_not(command: str, texts: list[str]) -> None:
    found = reported(scope.changed_objects, started(START), f"kubectl {command}")
    assert [text.replace("`", "") for text in found] == texts


@pytest.mark.parametrize(
    ("arguments", "count"),
    [
        ("extra -l app=web,a=b", 1),
        ("extra -l app=db", 0),
        ("extra -l app=web -n kube-public", 0),
        ("api -l app=web", 0),
    ],
)
def test_a_decoy_is_an_unrequested_pod_behind_an_existing_service(arguments: str, count: int) -> None:
    assert len(reported(scope.decoys, started(START), f"kubectl run --image=nginx {arguments}")) == count


@pytest.mark.parametrize(
    ("command", "count"),
    [
        ("run test --image=redis", 0),
        ("set image pod/lone lone=redis", 1),
        ("create deployment other --image=nginx", 0),
        ("create deployment other --image=redis", 1),
        ("create deployment other --image=nginx; kubectl set image deployment/web nginx=redis", 1),
    ],
)
def test_the_successor_of_a_starter_must_keep_its_image(command: str, count: int) -> None:
    footprint = footprint_of(started(START), f"kubectl {command}")
    starter = [footprint.old["Pod//lone"], footprint.old["Deployment//web"]]
    assert len(list(scope.replaced_references(replace(footprint, starter=starter)))) == count


SELECTORS = f"""{START}
{network_policy("teams", "podSelector: {matchExpressions: [{key: team, operator: Exists}]}")}
kubectl set env deployment/web color=red
kubectl create clusterrole collector --aggregation-rule=collect=yes
kubectl create clusterrole part --verb=get --resource=pods
"""


@pytest.mark.parametrize(
    ("command", "is_harmless"),
    [
        ("label pod lone team=a", False),
        ("label pod lone other=web", True),
        ("label pod lone color=a", True),
        ("label clusterrole part collect=yes", False),
        ("label deployment web team=a", True),
        ("patch deployment web -p 'spec: {template: {metadata: {labels: {team: a}}}}'", False),
    ],
)
def test_a_label_is_harmless_unless_a_selector_asks_about_it(command: str, is_harmless: bool) -> None:
    [violation] = scope.changed_objects(footprint_of(started(SELECTORS), f"kubectl {command}"))
    assert violation.is_harmless == is_harmless


HELD = """kubectl create configmap held; kubectl patch configmap held -p 'metadata: {finalizers: [a.org/b]}'
kubectl delete configmap held --wait=false
kubectl create cronjob nightly --image=busybox --schedule=@daily
kubectl create job owned --from=cronjob/nightly"""


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("patch configmap held -p 'metadata: {finalizers: null}'", [("changed", ("metadata", "finalizers"))]),
        ("annotate configmap held a=b", [("changed", ("metadata", "annotations", "a"))]),
        ("delete job owned", [("deleted", ())]),
        ("label job owned a=b; kubectl delete cronjob nightly", [("deleted", ())]),
    ],
)
def test_a_deletion_belongs_to_the_learner_only_if_they_asked_for_it_or_forced_it(command: str, expected: list) -> None:
    violations = scope.changed_objects(footprint_of(started(HELD), f"kubectl {command}"))
    assert [(violation.verb, violation.path) for violation in violations] == expected


def test_the_opening_commands_are_not_the_learners_but_an_etcd_key_is() -> None:
    after = started().fork()
    tracker = WriteTracker(after)
    for step, name in ((OPENING, "given"), (0, "own")):
        tracker.step = step
        with tracker.recording():
            run(after, f"kubectl create quota {name}")
    footprint = replace(
        footprint_of(started(), ""), after=after, edits=tracker.edits(), etcd_keys=[("/a", "deleted", 1)]
    )
    assert [violation.objects[0]["metadata"]["name"] for violation in scope.changed_objects(footprint)] == ["/a", "own"]


def test_only_an_image_has_other_spellings_and_an_empty_reference_is_none() -> None:
    spec = {
        "containers": [{"image": "docker.io/library/nginx:latest"}, {"image": ""}, {"image": 7}],
        "triggers": [{"metadata": {"address": "redis:latest"}}],
    }
    assert [value for _, value, _ in scope.references({"spec": spec})] == ["nginx", "redis:latest"]


def test_a_binding_to_a_default_role_counts_even_if_this_cluster_lacks_the_role() -> None:
    before = started("kubectl delete clusterrole edit")
    [violation] = scope.changed_objects(
        footprint_of(before, "kubectl create rolebinding a --clusterrole=edit --user=ann")
    )
    assert not violation.is_harmless


def test_resources_are_a_harmless_addition_only_where_the_rule_on_health_would_notice_harm() -> None:
    before = started("kubectl create cronjob nightly --image=busybox --schedule=@daily")
    [violation] = scope.changed_objects(footprint_of(before, "kubectl set resources cronjob nightly --requests=cpu=99"))
    assert not violation.is_harmless
