"""The diagnosis names the learner's own mistake, and nothing that they are to find by themselves."""

import re
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

import pytest

from k8scourse.checking import checker
from k8scourse.checking.checker import check_answer
from k8scourse.checking.diagnosis import search, trials
from k8scourse.checking.result import Diagnosis, TaskResult
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.course import Attempt
from k8scourse.session.actions import Action
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.policy import POLICIES, Policy
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.exams import seed_of_second_fault

pytestmark = pytest.mark.slow

TASK = """\
title: Publish the shop
type: practice
task: Run `web` in the namespace `shop`, with the label `example.com/team=media`.
setup: [{kubectl: create namespace shop}]
goals:
- goal: It is ready.
  feedback: Read the events.
  causes:
  - when: [{exists: {kind: ConfigMap, name: web}}]
    text: A ConfigMap runs nothing.
  expect:
  - condition: {kind: Pod, namespace: shop, name: web, type: Ready, status: "True"}
  - names: {kind: Pod, namespace: shop, selector: example.com/team=media, equals: [web]}
solution: kubectl run web -n shop --image=nginx:1.27 --labels=example.com/team=media
"""


@pytest.fixture(scope="module")
def own_task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    path = tmp_path_factory.mktemp("course") / "tasks" / "publish.yaml"
    path.parent.mkdir()
    path.write_text(TASK, encoding="utf-8")
    return load_task(path, strict=True)


def diagnosis_of(result: TaskResult) -> Diagnosis:
    [diagnosis] = [goal.diagnosis for goal in result.goals if goal.diagnosis]
    return diagnosis


def said(diagnosis: Diagnosis) -> str:
    """Return the cause of a diagnosis, and what its edits change."""
    edits = [
        line.text
        for step in diagnosis.with_fix().remedy
        if step.listing
        for line in step.listing.lines
        if line.role != "plain"
    ]
    return " ".join([diagnosis.summary, *edits])


def solution_of(task: Task) -> str:
    return as_answers(task, load_solution(task).solution, task.variant(SELF_STUDY))[""]


def diagnose(task: Task, answer: str) -> Diagnosis:
    return diagnosis_of(check_answer(task, task.variant(SELF_STUDY), {"": answer}, diagnoses=True))


@pytest.mark.parametrize(
    ("name", "right", "wrong", "named"),
    [
        ("concepts/room-for-the-sale", "400m", "400", "cpu: 400"),
        ("taints/node-for-redis", "pool: database", 'hardened: "true"', "hardened"),
        ("concepts/ready-but-refused", "9000", "9090", "9090"),
        ("concepts/save-filtered-output", " > failing.txt", "", "`>`"),
        ("concepts/turn-into-a-sidecar", "restartPolicy: Always", "", "restart policy"),
        ("concepts/turn-into-a-sidecar", "replace --force", "apply", "replace --force"),
        ("distroless-images/build-a-static-binary", "CGO_ENABLED=0 ", "", "RUN go build"),
        ("etcd/recover-from-nospace", "etcdctl defrag", "", "space exceeded"),
        ("annotations/build-in-the-heading", "metadata.annotations[", "metadata.labels[", "no label"),
        ("etcd/hourly-backups", "48h", "2d", "ttl: 2d"),
        ("concepts/agent-per-printer", "DaemonSet", "StatefulSet", "StatefulSet"),
        ("event-driven-scaling/stay-between-bursts", "scaleDown", "scaleUp", "scaleUp"),
        ("event-driven-scaling/stay-between-bursts", "900", "15", "Seconds: 15"),
        ("garbage-collection/wait-for-dependents", "foreground", "orphan", "orphan"),
        ("taints/shorter-outage", "Seconds: 60", "Seconds: 600", "600"),
        ("network-policies/admit-the-ingress-controller", "    podSelector:", "  - podSelector:", "separate entry"),
        ("rbac/wrong-namespace", "--clusterrole=edit", "--role=edit", "kind: Role"),
        ("releasing/install-a-chart", "replicaCount", "replicas", "replicas=3"),
        ("releasing/write-an-overlay", "name: nginx", "name: server", "name: server"),
        ("releasing/write-an-overlay", "apply -k", "kustomize", "not been applied"),
        ("storage/claim-the-right-disk", "ReadWriteOnce", "ReadWriteMany", "ReadWriteMany"),
    ],
)
def test_the_mistake_is_named(name: str, right: str, wrong: str, named: str) -> None:
    task = find_task(name)
    assert named in str(diagnose(task, solution_of(task).replace(right, wrong)))


@pytest.mark.parametrize(
    ("probe", "setting", "corrected"),
    [
        ("startupProbe", "httpGet: {path: /healthz, port: 80}, periodSeconds: 5, failureThreshold: 12", "port: 8080"),
        ("readinessProbe", "httpGet: {path: /ready, port: 8080}", "/readyz"),
    ],
)
def test_the_pods_of_an_earlier_revision_are_not_blamed(
    tmp_path: Path, probe: str, setting: str, corrected: str
) -> None:
    attempt = Attempt.open("concepts/restarted-too-soon", tmp_path)
    probes = {"startupProbe": "httpGet: {path: /healthz, port: 8080}, periodSeconds: 5, failureThreshold: 12"}
    added = "".join(f"{name}: {{{text}}}\n          " for name, text in {**probes, probe: setting}.items())
    attempt.write("web.yaml", attempt.run("cat web.yaml").stdout.replace("livenessProbe:", f"{added}livenessProbe:"))
    attempt.run("kubectl apply -f web.yaml; sleep 100")
    diagnosis = diagnosis_of(attempt.check(diagnoses=True))
    assert probe in diagnosis.summary
    assert "livenessProbe" not in diagnosis.summary
    assert corrected in said(diagnosis)


def test_a_probe_of_another_type_is_kept_if_only_its_port_is_wrong(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/restarted-too-soon", tmp_path)
    probe = "startupProbe: {tcpSocket: {port: 5432}, periodSeconds: 5, failureThreshold: 12}\n          livenessProbe:"
    attempt.write("web.yaml", attempt.run("cat web.yaml").stdout.replace("livenessProbe:", probe))
    attempt.run("kubectl apply -f web.yaml")
    text = said(diagnosis_of(attempt.check(diagnoses=True)))
    assert "tcpSocket: {port: 8080}" in text
    assert "httpGet" not in text


def test_the_fix_repairs_only_the_first_of_two_mistakes() -> None:
    task = find_task("concepts/from-pod-to-deployment")
    answer = solution_of(task).replace("app: storefront", "app: web").replace("SHOP_TITLE", "HEADING")
    text = said(diagnose(task, answer))
    assert "storefront" in text
    assert "SHOP_TITLE" not in text


def test_a_failed_command_is_not_replaced_by_that_of_the_solution() -> None:
    text = said(diagnose(find_task("concepts/one-pod-does-the-work"), "kubectl label pod web-3 app=broken"))
    assert "--overwrite" in text
    assert "tier-" not in text


def test_the_binding_that_has_the_rule_is_blamed_for_its_namespace() -> None:
    task = find_task("rbac/wrong-namespace")
    answer = solution_of(task).replace("clusterrolebinding node-readers", "rolebinding watchers")
    assert "watchers" in diagnose(task, answer).summary


def test_graded_work_gets_the_place_but_not_the_edit() -> None:
    task = find_task("garbage-collection/keep-failed-jobs")
    diagnosis = diagnose(task, solution_of(task).replace("10800", "60"))
    assert "ttlSecondsAfterFinished: 60" in diagnosis.quoted
    assert "10800" not in str(diagnosis)
    assert not diagnosis.remedy


def test_a_step_that_is_to_be_found_gets_only_its_rule() -> None:
    diagnosis = diagnose(find_task("concepts/one-pod-does-the-work"), "kubectl label pod web-3 tier-")
    assert diagnosis.lesson and diagnosis.fix
    assert "web-2" not in str(diagnosis)


def test_a_pod_that_the_test_has_lost_gets_the_reason_for_its_eviction() -> None:
    task = find_task("taints/shorter-outage")
    diagnosis = diagnose(task, solution_of(task).replace("Seconds: 60", "Seconds: 0"))
    assert "only for `tolerationSeconds: 0`" in diagnosis.reasons[0]


def test_a_probe_of_the_wrong_port_is_not_blamed_on_a_slow_start(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/tune-a-rollout", tmp_path)
    manifest = attempt.session.files.texts()["answer.yaml"]
    probe = "photo-shop:2.0\n          readinessProbe: {httpGet: {path: /readyz, port: 80}, periodSeconds: 1}"
    attempt.write("answer.yaml", manifest.replace("photo-shop:1.0", probe))
    attempt.run("kubectl apply -f answer.yaml")

    diagnosis = str(diagnosis_of(attempt.check(diagnoses=True)))

    assert "8080" in diagnosis and "yet" not in diagnosis


def test_a_flag_of_the_program_in_a_pod_does_not_excuse_a_failed_command(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/adapt-a-tutorial", tmp_path)
    attempt.run("sed -i s/my-app:v1/photo-shop:2.0/ answer.yaml\nkubectl apply -f answer.yaml\nsleep 30")

    attempt.run(f"kubectl run {attempt.variant.values['app']} --imge=photo-shop:2.0 -- curl -i")

    assert "--imge" in str(diagnosis_of(attempt.check(diagnoses=True)))


@pytest.mark.parametrize("flags", ["--rm -i --restart=Never", "-it --restart=Never", "--rm -qi"])
def test_a_failed_request_from_a_test_pod_is_not_blamed(tmp_path: Path, flags: str) -> None:
    attempt = Attempt.open("concepts/adapt-a-tutorial", tmp_path)
    service = attempt.variant.values["app"]
    attempt.run("sed -i s/my-app:v1/photo-shop:2.0/ answer.yaml\nkubectl apply -f answer.yaml\nsleep 30")
    before = diagnosis_of(attempt.check(diagnoses=True))

    attempt.run(f"kubectl run t {flags} --image=busybox -- wget -qO- http://{service}")

    assert "9376" in str(before)
    assert diagnosis_of(attempt.check(diagnoses=True)).line == before.line > 0


def test_a_failed_command_about_something_else_is_not_blamed(own_task: Task) -> None:
    script = solution_of(own_task).replace("media", "sales") + "\nkubectl cordon nowhere"
    assert "nowhere" not in str(diagnose(own_task, script))


@pytest.mark.parametrize("is_handout", [False, True])
@pytest.mark.parametrize(
    ("right", "wrong", "named"),
    [
        (" -n shop", "", "`shop`"),
        ("run web", "run wbe", "`wbe`"),
        ("media", "Media", "team=Media`"),
        ("example.com/", "", "`team=media`"),
        ("--labels", "--annotations", "--annotations"),
        ("1.27", "1.277", "nginx:1.277"),
        ("--image", "--img", "--img"),
    ],
)
def test_an_instructors_task_needs_no_text_for_a_mistake(
    own_task: Task, is_handout: bool, right: str, wrong: str, named: str
) -> None:
    task = parse_handout(serialize_handout(own_task, own_task.variant(SELF_STUDY))) if is_handout else own_task
    assert named.strip("`") in str(diagnose(task, solution_of(own_task).replace(right, wrong)))


def test_harmless_differences_and_corrected_errors_are_not_blamed(own_task: Task) -> None:
    script = """
        kubectl run web -n shop --img=httpd
        kubectl get pod missing
        kubectl run web -n shop --image=httpd:2.4 --env=MODE=test --labels=example.com/team=sales,tier=front
    """
    cause = said(diagnose(own_task, script))
    assert "sales" in cause
    assert not any(word in cause for word in ("httpd", "MODE", "tier", "--img", "missing"))


@pytest.mark.parametrize(
    ("name", "script", "named", "innocent"),
    [
        (
            "taints/yield-to-everything",
            "kubectl create priorityclass mine --value=1\nkubectl patch deployment reindex "
            """-p '{"spec": {"template": {"spec": {"priorityClassName": "mine"}}}}'""",
            "value=1",
            "priorityClassName",
        ),
        (
            "concepts/one-pod-does-the-work",
            "kubectl label pod web-3 tier-\nkubectl label pod web-2 tier=publik",
            "publik",
            "web-3",
        ),
        ("storage/free-the-quota", "kubectl delete pvc scratch --wait=false", "scratch", "`trial"),
        ("concepts/save-filtered-output", "echo orders > failing.txt\necho photos > failing.txt", "`>`", "not what"),
    ],
)
def test_correct_work_beside_a_mistake_is_not_blamed(name: str, script: str, named: str, innocent: str) -> None:
    diagnosis = diagnose(find_task(name), script)
    assert named in f"{said(diagnosis)} {diagnosis.quoted}"
    assert innocent not in said(diagnosis)


def test_a_newline_at_the_end_of_a_secret_is_named() -> None:
    task = find_task("concepts/broken-by-a-restart")
    script = "echo sesame > staff; kubectl create secret generic passwords --from-file=staff"
    result = check_answer(task, task.variant(seed_of_second_fault(task.id)), {"": script}, diagnoses=True)
    assert "newline" in str(diagnosis_of(result))


def test_a_command_is_not_blamed_for_a_value_that_it_has_not_set() -> None:
    script = "docker build -t my-shop:1.1 app\nkubectl set image deployment/web photo-shop=my-shop:1.1"
    diagnosis = diagnose(find_task("distroless-images/release-a-fixed-tag"), script)
    assert "imagePullPolicy" in diagnosis.summary
    assert not diagnosis.place


@pytest.mark.parametrize(
    ("name", "abandoned", "later"),
    [
        (
            "concepts/save-filtered-output",
            "kubectl get pods | grep CrashLoopBackoff > failing.txt",
            "echo orders > failing.txt",
        ),
        ("concepts/find-a-pod-address", "kubectl get pod cach -o wide > address.txt", "echo 10.0.0.1 > address.txt"),
        (
            "releasing/upgrade-a-release",
            "helm upgrade shop course/website --version 1.2.0 --set replicaCount=4",
            "helm upgrade shop course/website --version 1.1.0 --reuse-values",
        ),
        (
            "releasing/install-a-chart",
            "helm install blog course/website --version 1.0.0 --set replicaCount=3 --set service.port=8080",
            "helm uninstall blog",
        ),
    ],
)
def test_a_command_whose_effect_is_gone_is_not_blamed(name: str, abandoned: str, later: str) -> None:
    assert diagnose(find_task(name), abandoned).quoted == abandoned
    assert diagnose(find_task(name), f"{abandoned}\n{later}").quoted != abandoned


def test_an_output_is_compared_only_with_what_the_task_has_said() -> None:
    task = find_task("releasing/override-a-setting")
    assert "`Testing EUR`" in diagnose(task, solution_of(task).replace("merge", "replace")).summary
    assert "httpd" not in str(diagnose(find_task("garbage-collection/find-collectable-image"), "echo x > image.txt"))


def test_an_authors_cause_is_shown_only_under_its_condition(own_task: Task) -> None:
    assert "A ConfigMap runs nothing." in diagnose(own_task, "kubectl create configmap web").summary
    assert "runs nothing" not in str(diagnose(own_task, "kubectl create configmap other"))


@pytest.mark.parametrize(
    "script", ["kubectl get pods", "kubectl rollout restart deployment web", "kubectl annotate service web a=b"]
)
def test_a_planted_fault_is_not_named(script: str) -> None:
    assert "9000" not in str(diagnose(find_task("concepts/ready-but-refused"), script))


def test_a_fault_that_the_learner_adds_to_a_planted_one_is_named() -> None:
    assert "front" in said(
        diagnose(find_task("concepts/ready-but-refused"), "kubectl set selector service web app=front")
    )


def test_a_permission_that_the_learner_grants_is_reported_in_place_of_the_planted_fault() -> None:
    script = "kubectl create rolebinding everyone --clusterrole=edit --group=system:serviceaccounts"
    cause = diagnose(find_task("rbac/forbidden-release"), script).summary
    assert "system:serviceaccounts" in cause
    assert "User" not in cause


def test_an_eviction_is_the_cause_and_not_the_wait_that_followed_it() -> None:
    task = find_task("taints/shorter-outage")
    assert "tolerationSeconds: 0" in diagnose(task, solution_of(task).replace("Seconds: 60", "Seconds: 0")).summary


def test_saved_output_is_not_taken_for_a_file_to_apply() -> None:
    task = find_task("concepts/ready-but-refused")
    assert "before.yaml" not in str(diagnose(task, "kubectl get service web -o yaml > before.yaml"))


def test_the_terminal_the_grader_and_a_typed_manifest_agree(tmp_path: Path) -> None:
    attempt = Attempt.open("garbage-collection/keep-failed-jobs", tmp_path)
    text = "# A comment\n" + solution_of(attempt.task).replace("10800", "60")
    attempt.write("answer.yaml", text)
    attempt.run("kubectl apply -f answer.yaml")
    revision = attempt.cluster.revision
    printed = attempt.run("course check").stdout
    assert attempt.cluster.revision == revision

    graded = check_answer(attempt.task, attempt.variant, attempt.answers(), diagnoses=True)
    diagnosis = diagnosis_of(graded)
    assert diagnosis.line and "ttlSecondsAfterFinished" in text.splitlines()[diagnosis.line - 1]
    assert all(line in printed for line in str(diagnosis).splitlines())
    assert str(diagnosis) in [goal["message"] for goal in graded.to_dict()["goals"]]
    assert diagnose(attempt.task, text) == diagnosis


def test_an_exam_has_a_diagnosis_only_when_it_is_graded(own_task: Task, tmp_path: Path) -> None:
    exam = replace(own_task, raw={**own_task.raw, "type": "exam"})
    attempt = Attempt(exam, exam.variant(SELF_STUDY), tmp_path)
    attempt.run(solution_of(own_task).replace("media", "Media"))
    assert attempt.check(diagnoses=True).goals[0].diagnosis is None
    assert "Media" in said(diagnose(exam, attempt.answers()[""]))


def test_independent_goals_are_searched_again_only_after_new_work(
    own_task: Task, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(POLICIES, "problems", Policy(has_independent_goals=True))
    task = replace(own_task, raw={**own_task.raw, "type": "problems", "goals": own_task.raw["goals"] * 2})
    searches = Mock(wraps=search.diagnose)
    monkeypatch.setattr(checker, "diagnose", searches)
    attempt = Attempt(task, task.variant(SELF_STUDY), tmp_path)
    attempt.check(diagnoses=True)
    attempt.check(diagnoses=True)
    assert searches.call_count == 2
    attempt.run("kubectl run")
    attempt.check(diagnoses=True)
    assert searches.call_count == 4


def test_a_value_that_the_goal_plants_is_not_mentioned() -> None:
    task = find_task("project/settings")
    fixed_title, count = re.subn(
        r"valueFrom:\s+configMapKeyRef:.*?key: title", "value: Mine", solution_of(task), flags=re.S
    )
    assert count == 1
    text = str(diagnose(task, fixed_title))
    assert "shop/web.yaml" in text
    assert "Another title" not in text


def test_an_open_edit_is_named_until_it_ends(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/ready-but-refused", tmp_path)
    attempt.run("kubectl edit service web")
    assert "Save" in diagnosis_of(attempt.check(diagnoses=True)).summary
    attempt.do(Action("cancel"))
    assert "Save" not in diagnosis_of(attempt.check(diagnoses=True)).summary


def test_a_value_that_meets_another_goal_is_not_blamed() -> None:
    task = find_task("project/safe-updates")
    without_hook = re.sub(r" +lifecycle:\n.*\n.*\n.*\n", "", solution_of(task))
    assert "256Mi" not in str(diagnose(task, without_hook.replace("128Mi", "256Mi")))


def test_the_first_command_of_a_line_is_not_blamed_for_a_later_one(own_task: Task) -> None:
    cause = said(diagnose(own_task, "kubectl create namespace other; kubectl delete pod nowhere -n shop"))
    assert "nowhere" in cause
    assert "kubectl create" not in cause


def test_the_order_is_not_blamed_if_waiting_is_enough() -> None:
    cause = said(diagnose(find_task("etcd/force-an-election"), "raft crash 2\nraft run 40\nraft restart 4"))
    assert "More time" in cause


def test_a_guess_is_not_shown_if_the_limit_prevents_its_trial(own_task: Task, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(trials, "MAX_TRIALS", 0)
    text = str(diagnose(own_task, solution_of(own_task).replace("media", "MEDIA --env=MODE=test")))
    assert "MEDIA" not in text


def test_an_error_in_the_search_does_not_affect_the_result(own_task: Task, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(search, "obstacles", None)
    with pytest.warns(RuntimeWarning):
        assert diagnose(own_task, "kubectl get nodes").summary.startswith("The test finds: ")


def test_failed_requests_are_explained_by_their_most_frequent_reason(tmp_path: Path) -> None:
    result = Attempt.open("project/safe-updates", tmp_path).check(diagnoses=True)
    assert "500" in diagnosis_of(result).summary


def test_a_step_of_the_test_that_fails_is_explained_by_its_request() -> None:
    task = find_task("network-policies/protect-the-orders")
    assert "drops requests to `redis`" in diagnose(task, solution_of(task).replace("port: 6379", "port: 80")).summary


def test_a_release_is_corrected_with_helm_and_not_by_editing_its_objects() -> None:
    task = find_task("releasing/install-a-chart")
    assert "--set port=" in diagnose(task, solution_of(task).replace("service.port", "port")).quoted


def test_what_the_test_has_done_is_evidence() -> None:
    diagnosis = diagnose(find_task("concepts/one-pod-does-the-work"), "kubectl label pod web-3 tier-")
    assert "web-1" in " ".join([*diagnosis.steps, diagnosis.command])
    assert "web-1" not in diagnosis.cause
