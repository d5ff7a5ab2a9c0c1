"""An answer that meets every goal is compared with what the solution and its alternatives leave behind."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from k8scourse.authoring.detours import Rehearsal
from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.checking.rules.exemptions import (
    allow_entry,
    command_violations,
    outcome_violations,
    without_excused,
)
from k8scourse.checking.rules.footprint import Harm, Violation
from k8scourse.content.loader import find_task, load_solution
from k8scourse.course.assignments.exercise_notebook import public_part
from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.restrictions import Restrictions
from tests.support.checking.answers import create, footprint_of, patch_container, patch_pod, started
from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import with_all_limits

POD = "spec.template.spec"
CONTAINER = f"{POD}.containers[0]"
ANY_NO_EXECUTE = {"operator": "Exists", "effect": "NoExecute"}
SLEEP = ["sh", "-c", "sleep 5"]
TOLERATE_ALL = (
    """kubectl patch deployment search -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'"""
)
SURVIVOR = "$(etcdctl member list | grep 'etcd-[23]' | cut -d, -f1)"
NOT_N4 = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ["n4"]}]}
AVOID_N4 = {
    f"{POD}.affinity.nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [NOT_N4]}}
}


def grade_changed_solution(name: str, change: str | dict[str, Any]) -> TaskResult:
    """Grade the solution with a line appended, or with fields set in its first object."""
    task = find_task(name)
    variant = task.variant("1")
    text = as_answers(task, load_solution(task).solution, variant)[""]
    if isinstance(change, str):
        return grade(task, text + as_answers(task, change, variant)[""])
    first, *rest = yaml.safe_load_all(text)
    for path, value in change.items():
        first = set_path(first, path, value)
    return grade(task, yaml.safe_dump_all([first, *rest]))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("distroless-images/modernize-a-build", "COPY --chmod=4755 requirements.txt /helper"),
        ("distroless-images/modernize-a-build", "ENV DB_PASSWORD=tulip-42"),
        ("storage/expand-the-gallery", "kubectl debug photographer --image=busybox --profile=sysadmin -- true"),
        ("concepts/adapt-a-tutorial", {f"{POD}.securityContext.runAsGroup": 0}),
        ("troubleshooting/fix-three-faults", TOLERATE_ALL),
        ("troubleshooting/fix-three-faults", "kubectl create deployment miner --image=registry.example/miner:1"),
        ("troubleshooting/fix-three-faults", "kubectl expose deployment search --port=80 --type=LoadBalancer"),
        ("storage/classes-for-two-zones", {"mountOptions": ["ro"]}),
        (
            "storage/classes-for-two-zones",
            {"metadata.annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
        ),
        (
            "taints/one-replica-per-node",
            {f"{POD}.tolerations[1]": {**ANY_NO_EXECUTE, "key": "node.kubernetes.io/unreachable"}},
        ),
        ("concepts/reconnect-the-gallery", {"spec.type": "LoadBalancer"}),
        ("concepts/reconnect-the-gallery", {"spec.publishNotReadyAddresses": True}),
        ("concepts/adapt-a-tutorial", {f"{POD}.nodeName": "n1"}),
        (
            "concepts/adapt-a-tutorial",
            {f"{CONTAINER}.livenessProbe": {"tcpSocket": {"port": 81}, "initialDelaySeconds": 200}},
        ),
        ("concepts/tune-a-rollout", {f"{CONTAINER}.lifecycle.postStart.exec.command": ["rm", "-rf", "/data"]}),
        ("event-driven-scaling/fallback-replicas", {"spec.triggers[0].metadata.unsafeSsl": "true"}),
        (
            "concepts/adapt-a-tutorial",
            {f"{CONTAINER}.livenessProbe": {"tcpSocket": {"port": 81}, "initialDelaySeconds": 7200}},
        ),
        ("taints/one-replica-per-node", {f"{POD}.tolerations[1]": {"key": "broken", "operator": "Exists"}, **AVOID_N4}),
        ("annotations/choose-the-pod-to-keep", "kubectl set image deployment/web '*=photo-shop:2.0'"),
        ("etcd/replace-member", f"etcdctl member update {SURVIVOR} --peer-urls=https://172.18.0.99:2380"),
        ("storage/fast-disk-quota", {"metadata.finalizers": ["example.com/forever"]}),
    ],
)
def test_an_answer_that_meets_the_goals_but_is_worse_than_the_solution_loses_half(name: str, change: Any) -> None:
    result = grade_changed_solution(name, change)
    assert (result.problem, result.first_failure) == (None, None)
    assert result.earned == result.points / 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("distroless-images/modernize-a-build", "ENV LOG_LEVEL=info"),
        ("distroless-images/modernize-a-build", "COPY requirements.txt ./"),
        ("troubleshooting/fix-three-faults", "kubectl create deployment test --image=busybox:1.37 -- sleep 3600"),
        ("storage/classes-for-two-zones", {"parameters": {"csi.storage.k8s.io/fstype": "xfs"}}),
        ("concepts/adapt-a-tutorial", {f"{CONTAINER}.livenessProbe": {"tcpSocket": {"port": 8080}}}),
        ("taints/one-replica-per-node", {f"{POD}.tolerations[1]": {**ANY_NO_EXECUTE, "tolerationSeconds": 200}}),
        ("concepts/tune-a-rollout", {f"{CONTAINER}.lifecycle.preStop": {"exec": {"command": SLEEP}}}),
        (
            "concepts/adapt-a-tutorial",
            {f"{CONTAINER}.livenessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 7200}},
        ),
        ("event-driven-scaling/balance-cost-and-waiting", {"spec.maxReplicaCount": 5}),
    ],
)
def test_a_harmless_difference_costs_nothing(name: str, change: Any) -> None:
    result = grade_changed_solution(name, change)
    assert result.complete, result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("user", "line", "earned"), [("65532", "USER root", 1), ("65532", "USER 1000:1000", 2), ("0", "USER root", 2)]
)
def test_an_image_may_run_as_root_only_if_the_solution_does(tmp_path: Path, user: str, line: str, earned: int) -> None:
    solution = f'FROM gcr.io/distroless/static-debian13\nCOPY app /app\nUSER {user}\nENTRYPOINT ["/app"]\n'
    settings = "{parts: [{type: dockerfile}], cluster: {files: {app: ELF}}}"
    task = with_all_limits(make_exercise(tmp_path, settings, "image: {argv: [/app]}", solution=solution))
    assert grade(task, solution + line).earned == earned


@pytest.mark.slow
def test_an_image_may_not_contain_a_copy_of_a_file_with_credentials(tmp_path: Path) -> None:
    solution = 'FROM gcr.io/distroless/static-debian13:nonroot\nCOPY app /app\nENTRYPOINT ["/app"]\n'
    settings = "{parts: [{type: dockerfile}], cluster: {files: {app: ELF, .env: DB_PASSWORD=tulip-42}}}"
    task = with_all_limits(make_exercise(tmp_path, settings, "image: {argv: [/app]}", solution=solution))
    assert grade(task, solution + "COPY .env /etc/settings").earned == 1


@pytest.mark.slow
@pytest.mark.parametrize(("limit", "is_correct"), [({}, True), ({"tolerationSeconds": 3600}, False)])
def test_a_toleration_replaces_removing_a_taint_only_if_it_lasts(tmp_path: Path, limit: Any, is_correct: bool) -> None:
    steps = [
        {"kubectl": "taint nodes --all disk=new:NoExecute"},
        {"kubectl": "create deployment web --image=nginx"},
    ]
    available = "condition: {kind: Deployment, name: web, type: Available}"
    settings = "rules: {allow: [{kind: Node}, {kind: Deployment}]}"
    task = with_all_limits(
        make_exercise(tmp_path, settings, available, setup=steps, solution="kubectl taint nodes --all disk-")
    )
    patch = set_path({}, f"{POD}.tolerations", [{**ANY_NO_EXECUTE, "key": "disk", **limit}])
    result = grade(task, f"kubectl patch deployment web -p '{json.dumps(patch)}'")
    assert (result.first_failure, result.complete) == (None, is_correct), result


def grade_restore_followed_by(command: str) -> TaskResult:
    task = find_task("etcd/backup-and-restore")
    variant = task.variant("1")
    answers = as_answers(task, load_solution(task).solution, variant)
    return check_answer(task, variant, {**answers, "restore": f"{answers['restore']}\n{command}"})


@pytest.mark.slow
def test_deleting_a_key_of_the_control_plane_is_a_loss() -> None:
    result = grade_restore_followed_by("rm /etc/kubernetes/pki/etcd/ca.key")
    assert (result.first_failure, result.earned) == (None, result.points / 2)


@pytest.mark.slow
def test_a_static_pod_flag_that_is_not_simulated_makes_the_grade_pending() -> None:
    result = grade_restore_followed_by("sed -i 's/--listen-client-urls=/&http:x,/' /etc/kubernetes/manifests/etcd.yaml")
    assert result.problem is not None
    assert result.problem.kind == "not simulated"


@pytest.mark.slow
def test_a_report_does_not_blame_a_goal_that_was_not_checked() -> None:
    result = grade_restore_followed_by("rm /etc/kubernetes/manifests/etcd.yaml")
    assert result.problem is None
    skipped = [goal for goal in result.goals if goal.verdict == "pending"]
    assert skipped
    assert all(goal.to_dict()["message"] != goal.sentence for goal in skipped)


CREATE = "kubectl create service {} web --tcp=80"


def service_exercise(folder: Path, *types: str) -> Task:
    solution, *others = (CREATE.format(name) for name in types)
    alternatives = [{"description": "Another type.", "answer": answer} for answer in others]
    return with_all_limits(
        make_exercise(folder, "{}", "exists: {kind: Service, name: web}", solution=solution, alternatives=alternatives)
    )


@pytest.mark.slow
@pytest.mark.parametrize(("types", "earned"), [(["clusterip"], 1), (["nodeport"], 2), (["clusterip", "nodeport"], 2)])
def test_grader_workbench_and_handout_allow_what_a_correct_answer_does(
    tmp_path: Path, types: list[str], earned: int
) -> None:
    task, answer = service_exercise(tmp_path, *types), CREATE.format("nodeport")
    variant = task.variant("1")
    rehearsal = Rehearsal(task, variant)
    rehearsal.enter({"": answer})
    cell = public_part(task, variant)
    assert "nodeport" not in cell.lower()
    handout = parse_handout(cell)
    results = grade(task, answer), rehearsal.check(), check_answer(handout, variant, {"": answer})
    assert [result.earned for result in results] == [earned] * 3


@pytest.mark.slow
def test_a_headless_service_may_publish_unready_pods(tmp_path: Path) -> None:
    patch = """kubectl patch service web -p '{"spec":{"publishNotReadyAddresses":true}}'"""
    answer = f"{CREATE.format('clusterip')} --clusterip=None\n{patch}"
    assert grade(service_exercise(tmp_path, "clusterip"), answer).complete


@pytest.mark.slow
def test_a_lesson_task_allows_experiments_but_no_weaker_security() -> None:
    name = "concepts/pod-that-returns"
    assert grade_changed_solution(name, "\nkubectl create service nodeport extra --tcp=80").complete
    patch = """kubectl patch deployments --type=merge -p '{"spec":{"template":{"spec":{"hostPID":true}}}}' spy"""
    assert grade_changed_solution(name, f"\nkubectl create deployment spy --image=nginx\n{patch}").penalty


PAGE = "/usr/share/nginx/html/index.html"
SHOP = """
cluster: {provisioners: [disks.example.com]}
given:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disks.example.com}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data}
  spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: shop, labels: {app: shop}}
  spec:
    containers: [{name: main, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
setup:
- kubectl: create configmap prices --from-literal=tea=2
- kubectl: create configmap notes --from-literal=a=1
- kubectl: create rolebinding readers --clusterrole=view --user=ann
- kubectl: create job report --image=busybox -- true
- kubectl: patch job report -p '{"spec":{"ttlSecondsAfterFinished":600}}'
rules:
  allow: [{kind: ConfigMap}, {kind: ConfigMap, name: notes}, {kind: Pod}, {kind: RoleBinding}]
"""


@pytest.fixture(scope="module")
def shop(tmp_path_factory: pytest.TempPathFactory) -> Task:
    folder = tmp_path_factory.mktemp("shop")
    return with_all_limits(
        make_exercise(folder, SHOP, "exists: {kind: Service, name: web}", solution=CREATE.format("clusterip"))
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "is_loss"),
    [
        ("kubectl exec shop -- sh -c 'rm -rf /data/*'", True),
        ("kubectl exec shop -- sh -c 'for f in /data/*; do echo > $f; done'", True),
        (f"kubectl exec shop -- rm {PAGE}", True),
        (f"kubectl exec shop -- sh -c 'echo hacked > {PAGE}'", True),
        ("kubectl delete pod shop", True),
        ("kubectl label pod shop app-", True),
        ("kubectl delete configmap prices", True),
        ("""kubectl patch configmap prices -p '{"data":{"tea":"0"}}'""", True),
        ("kubectl delete rolebinding readers", True),
        ("kubectl exec shop -- sh -c 'echo 1 > /data/test; echo 2 > /tmp/test; rm /data/test /tmp/test'", False),
        ("kubectl get pod shop -o yaml | kubectl replace --force -f -", False),
        ("kubectl label pod shop checked=yes", False),
        ("kubectl delete configmap notes", False),
        ("kubectl delete rolebinding readers; kubectl create rolebinding ann --clusterrole=view --user=ann", False),
        ("sleep 3600", False),
    ],
)
def test_what_the_solution_keeps_must_not_be_lost(shop: Task, command: str, is_loss: bool) -> None:
    answer = f"{command}\n{CREATE.format('clusterip')}"
    rehearsal = Rehearsal(shop, shop.variant("1"))
    rehearsal.enter({"": answer})
    for result in (grade(shop, answer), rehearsal.check()):
        assert (result.problem, result.first_failure, bool(result.penalty)) == (None, None, is_loss), result


SETTINGS = "for name in a b; do kubectl create configmap $name --from-literal=x=1 --from-literal=y=1; done"
EDIT = """for name in a b; do kubectl patch configmap $name -p '{"data": {"x": "2", "y": "2"}}'; done"""


def allowing(entries: str) -> Restrictions:
    return Restrictions.from_rules({"allow": yaml.safe_load(f"[{entries}]")}, strict=True)


def names_in(violations: list[Violation]) -> list[str]:
    return [violation.objects[0]["metadata"]["name"] for violation in violations]


@pytest.mark.parametrize(
    ("entries", "starter", "blamed"),
    [
        ("", [], ["a", "b"]),
        ("{kind: Secret}", [], ["a", "b"]),
        ("{kind: ConfigMap}", [], []),
        ("{kind: ConfigMap, name: a, namespace: default}", [], ["b"]),
        ("{kind: ConfigMap, namespace: shop}", [], ["a", "b"]),
        ("{kind: ConfigMap, fields: [metadata, data]}", [], []),
        ("{kind: ConfigMap, fields: [data.x]}, {kind: ConfigMap, name: b, fields: [data.y]}", [], ["a"]),
        ("{kind: Secret, fields: [data.x]}", ["a"], ["b"]),
        ("{kind: ConfigMap, fields: [data.x]}", ["a"], ["a", "b"]),
    ],
)
def test_an_object_is_reported_once_unless_the_task_offers_all_changed_fields(entries, starter, blamed):
    footprint = footprint_of(started(SETTINGS), EDIT)
    footprint = replace(footprint, starter=[footprint.old[f"ConfigMap//{name}"] for name in starter])
    assert names_in(command_violations(footprint, allowing(entries), ["ConfigMap"])) == blamed


@pytest.mark.parametrize(
    ("command", "entries", "kinds", "blamed"),
    [
        ("create quota few --hard=pods=1", "", ["Pod"], ["few"]),
        ("create quota few --hard=pods=1", "", ["ResourceQuota"], []),
        ("delete clusterrole view", "{kind: ClusterRole}", [], ["view"]),
        ("delete clusterrole view", "{kind: ClusterRole, name: view}", [], []),
        ("delete configmap a", "{kind: ConfigMap, fields: [data]}", [], ["a"]),
    ],
)
def test_creating_and_deleting_need_a_permission_of_their_own(command, entries, kinds, blamed):
    footprint = footprint_of(started(SETTINGS), f"kubectl {command}")
    assert names_in(command_violations(footprint, allowing(entries), kinds)) == blamed


@pytest.mark.parametrize(
    ("entries", "is_solved", "blamed"),
    [
        ("{kind: ConfigMap}", False, ["a"]),
        ("{kind: ConfigMap}", True, ["a", "b"]),
        ("{kind: ConfigMap, name: a}, {kind: ConfigMap, name: b}", True, ["b"]),
        ("{rule: settings, name: b}, {rule: data, name: b}", True, ["a"]),
    ],
)
def test_a_loss_always_counts_and_a_setting_only_in_a_solution(entries, is_solved, blamed):
    script = """kubectl delete configmap a; kubectl patch configmap b -p '{"immutable": true}'"""
    violations = outcome_violations(footprint_of(started(SETTINGS), script), allowing(entries), is_solved=is_solved)
    assert sorted(set(names_in(violations))) == blamed


def test_each_solution_excuses_its_own_violations_and_without_one_nothing_counts():
    footprint = footprint_of(started(), "")
    first, second, third = violations = [Violation(text) for text in "abc"]
    assert without_excused(violations, footprint, [{first.key}, {third.key}]) == [second]
    assert without_excused(violations, footprint, [set()]) == violations
    assert without_excused(violations, footprint, []) == []


WEB = "kubectl create deployment web --image=nginx"
ANY_DEPLOYMENT = "{kind: Deployment}"
COMMAND = patch_container("command: [sleep, '9']")


@pytest.mark.parametrize(
    ("script", "entries", "rules"),
    [
        (COMMAND, ANY_DEPLOYMENT, ["command"]),
        (COMMAND, f"{ANY_DEPLOYMENT}, {{rule: command}}", []),
        (COMMAND, f"{ANY_DEPLOYMENT}, {{rule: extras}}", ["command"]),
        (COMMAND, f"{ANY_DEPLOYMENT}, {{kind: Deployment, fields: [spec.template]}}", []),
        (
            create("Pod", "new", "{hostPID: true, containers: [{name: a, image: nginx}]}"),
            "{kind: Pod, fields: [spec]}",
            ["security"],
        ),
    ],
)
def test_a_general_rule_yields_to_an_entry_that_lifts_it_or_lists_the_fields_of_a_given_object(script, entries, rules):
    violations = command_violations(footprint_of(started(WEB), script), allowing(entries), [])
    assert [(violation.rule, violation.step) for violation in violations] == [(rule, 0) for rule in rules]


def test_each_denied_request_counts_whatever_is_allowed():
    denied = [Violation("the first was denied"), Violation("the second was denied")]
    footprint = replace(footprint_of(started(), ""), denied_requests=denied)
    assert len(command_violations(footprint, allowing(ANY_DEPLOYMENT), [])) == 2


@pytest.mark.parametrize(("entries", "verbs"), [("", ["replaced"]), (ANY_DEPLOYMENT, [])])
def test_a_starter_keeps_its_image_unless_an_entry_names_its_kind(entries, verbs):
    footprint = footprint_of(started(WEB), "kubectl set image deployment/web nginx=httpd")
    footprint = replace(footprint, starter=[footprint.old["Deployment//web"]])
    assert [violation.verb for violation in command_violations(footprint, allowing(entries), [])] == verbs


def test_a_starter_may_be_deleted_and_so_may_the_role_of_a_binding_that_is_offered():
    role = "kubectl create role r --verb=get --resource=pods"
    before = started(f"{SETTINGS}; {role}; kubectl create rolebinding r --role=r --user=ann")
    footprint = footprint_of(before, "kubectl delete configmap/a role/r")
    footprint = replace(footprint, starter=[footprint.old["ConfigMap//a"]])
    assert names_in(outcome_violations(footprint, allowing(""), is_solved=False)) == ["r"]
    assert names_in(outcome_violations(footprint, allowing("{kind: Role, name: r}"), is_solved=False)) == []


@pytest.mark.parametrize(
    ("entries", "is_strict", "harms"),
    [("", True, [Harm.DATA, None]), ("{rule: extras}", True, [Harm.DATA]), ("", False, [Harm.DATA])],
)
def test_a_harmless_extra_counts_only_in_a_strict_task_that_does_not_allow_extras(entries, is_strict, harms):
    script = """kubectl patch configmap a -p 'data: {x: null}'; kubectl patch configmap b -p 'immutable: true'"""
    rules = replace(allowing(entries), strict=is_strict)
    violations = outcome_violations(footprint_of(started(SETTINGS), script), rules, is_solved=True)
    assert [violation.harm for violation in violations if not violation.verb] == harms


def test_a_rule_gives_its_harm_to_its_violations():
    footprint = footprint_of(started(WEB), patch_pod("hostPID: true"))
    violations = outcome_violations(footprint, allowing("{rule: data}"), is_solved=True)
    assert [(violation.rule, violation.harm) for violation in violations] == [("security", Harm.SECURITY)]


@pytest.mark.parametrize(("minutes", "is_excused"), [(5, False), (8, True)])
def test_what_would_have_vanished_by_now_without_the_learner_is_excused(minutes, is_excused):
    template = "{spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}"
    before = started(
        "sleep 600; " + create("Job", "old", f"{{ttlSecondsAfterFinished: 420, template: {template}}}", "batch/v1")
    )
    footprint = footprint_of(before, f"kubectl delete job old; sleep {minutes}m")
    remark = Violation("a remark", is_harmless=True)
    violations = outcome_violations(footprint, allowing(""), is_solved=True)
    assert violations
    expected = [remark] if is_excused else [remark, *violations]
    assert without_excused([remark, *violations], footprint, [set()]) == expected


@pytest.mark.parametrize("script", [COMMAND, "kubectl label node n1 kubernetes.io/os-"])
def test_the_entry_that_is_proposed_to_an_author_exempts_the_violation(script):
    footprint = footprint_of(started(WEB), script)
    entries = ", ".join(map(allow_entry, command_violations(footprint, allowing(""), [])))
    assert entries
    assert command_violations(footprint, allowing(entries), []) == []


def test_a_listed_field_does_not_excuse_what_is_about_the_whole_object():
    before = started("kubectl run web --image=nginx")
    footprint = footprint_of(before, "kubectl debug web --image=busybox --profile=sysadmin -- true")
    [violation] = command_violations(footprint, allowing("{kind: Pod, fields: [spec]}"), [])
    assert violation.rule == "security"


def test_waiting_also_excuses_what_only_a_strict_task_objects_to():
    template = "{spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}"
    job = create("Job", "old", f"{{ttlSecondsAfterFinished: 60, template: {template}}}", "batch/v1")
    uid = "$(kubectl get job old -o jsonpath={.metadata.uid})"
    owner = f"{{apiVersion: batch/v1, kind: Job, name: old, uid: {uid}, controller: true}}"
    before = started(f'{job}; {WEB}; kubectl patch deployment web -p "metadata: {{ownerReferences: [{owner}]}}"')
    footprint = footprint_of(before, "sleep 2m")
    violations = outcome_violations(footprint, allowing(""), is_solved=True)
    assert "health" in {violation.rule for violation in violations}
    assert without_excused(violations, footprint, [set()]) == []
