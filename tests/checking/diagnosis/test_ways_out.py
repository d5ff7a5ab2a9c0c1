"""After a mistake has reached the cluster, following the advice leads to a solution."""

import re
from pathlib import Path

import pytest

from k8scourse.checking.result import Diagnosis
from k8scourse.content.loader import load_solution, load_task
from k8scourse.course import Attempt
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.following import advice_for, follow
from tests.support.exams import seed_of_second_fault

pytestmark = pytest.mark.slow

CLAIM_TASK = """\
title: A cheap disk
type: practice
task: The Pod `archive` waits for the claim `photos`, which belongs in `claim.yaml`.
addons: [aws-ebs-csi-driver]
given:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: ebs.csi.aws.com}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: cheap}, provisioner: ebs.csi.aws.com}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: orders-data}
  spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: archive}
  spec:
    containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: photos}}]
files: {claim.yaml: ""}
goals:
- goal: The Pod runs on a cheap disk.
  expect:
  - condition: {kind: Pod, name: archive, type: Ready}
  - field: {kind: PersistentVolumeClaim, name: photos, path: spec.storageClassName, equals: cheap}
solution:
  files:
    claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: photos
      spec:
        storageClassName: cheap
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
  run: kubectl apply -f claim.yaml
"""


@pytest.fixture
def claim_attempt(tmp_path: Path) -> Attempt:
    path = tmp_path / "storage" / "tasks" / "claim.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(CLAIM_TASK, encoding="utf-8")
    task = load_task(path, strict=True)
    return Attempt(task, task.variant(SELF_STUDY), tmp_path)


def needs_undo(diagnosis: Diagnosis) -> bool:
    return any(step.kind == "undo" for step in diagnosis.remedy)


def apply_solution(attempt: Attempt, right: str = "", wrong: str = "") -> None:
    """Apply the solution's file, with a passage of its template replaced."""
    [(path, text)] = load_solution(attempt.task).as_written["files"].items()
    assert right in text

    def fill(template: str) -> str:
        return re.sub(r"\$\((.+?)\)", lambda name: str(get_path(attempt.variant.values, name[1])), template)

    attempt.write(fill(path), fill(text.replace(right, wrong)))
    attempt.run(f"kubectl apply -f {fill(path)}")
    attempt.run("sleep 180")


def test_the_advice_for_a_bound_claim_leads_to_a_solution(claim_attempt: Attempt) -> None:
    attempt = claim_attempt
    apply_solution(attempt, "cheap", "fast")
    apply_solution(attempt)
    report = attempt.run("course check").stdout
    assert "Undo" in report
    assert "replace" not in report
    assert "still be waiting" in attempt.run("kubectl replace --force -f claim.yaml").stdout
    assert "Undo" in attempt.run("course check").stdout
    while len(attempt.cluster.list("persistentvolumeclaims")) > 1:
        attempt.undo()
    apply_solution(attempt)
    assert attempt.check().complete


def test_replacing_an_object_is_not_advised_if_that_leaves_its_effect(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/cheap-disks", tmp_path)
    apply_solution(attempt, "$(plan.cheap)", "gp3")
    apply_solution(attempt)
    diagnosis = advice_for(attempt)
    assert needs_undo(diagnosis)
    assert "replace" not in str(diagnosis)
    assert str(diagnosis).count("$ kubectl apply") == 1


def test_a_copied_claim_needs_a_new_name_and_must_not_replace_the_original(claim_attempt: Attempt) -> None:
    attempt = claim_attempt
    apply_solution(attempt, "photos", "orders-data")
    report = attempt.run("course check").stdout
    assert "claim.yaml, line 4" in report
    assert "replace" not in report


def test_a_corrected_secret_needs_the_suggested_restart(tmp_path: Path) -> None:
    attempt = Attempt.open(
        "concepts/broken-by-a-restart", tmp_path, seed=seed_of_second_fault("concepts/broken-by-a-restart")
    )
    create = "kubectl create secret generic passwords --from-literal=staff="
    attempt.run(f"{create}hunter2; sleep 60")
    attempt.run(f"kubectl delete secret passwords; {create}sesame")
    [restart] = re.findall("kubectl rollout restart .*", str(advice_for(attempt)))
    attempt.run(restart)
    assert attempt.check().complete


def test_a_rejection_is_not_repeated_once_its_reason_is_gone(tmp_path: Path) -> None:
    attempt = Attempt.open("event-driven-scaling/express-prints", tmp_path)
    start = "name: {}\nspec:\n  scaleTargetRef:\n    name: worker\n  minReplicaCount: {}"
    apply_solution(attempt, start.format("worker", 1), start.format("thumbs", 0))
    apply_solution(attempt)
    assert "kubectl delete scaledobject thumbs" in attempt.run("course check").stdout
    attempt.run("kubectl delete scaledobject thumbs")
    assert "kubectl apply" in attempt.run("course check").stdout
    apply_solution(attempt)
    assert attempt.check().complete


def test_a_file_in_another_directory_is_moved_to_the_named_one(tmp_path: Path) -> None:
    attempt = Attempt.open("etcd/read-the-password", tmp_path)
    attempt.run("cd /etc/kubernetes/pki/etcd")
    attempt.run(f"echo {attempt.variant.values['password']} > password.txt")
    [folder] = re.findall("must be in `(.*?)`", attempt.run("course check").stdout)
    attempt.run(f"mv password.txt {folder}")
    assert attempt.check().complete


@pytest.mark.parametrize("members", ["1 2", "4 5"])
def test_any_surplus_members_may_be_stopped(tmp_path: Path, members: str) -> None:
    attempt = Attempt.open("etcd/repair-without-quorum", tmp_path)
    attempt.run("etcd start 3 4 5; sleep 10; kubectl rollout undo deployment/web")
    assert not attempt.check().complete
    attempt.run(f"etcd stop {members}")
    assert attempt.check().complete


def test_the_trials_of_a_diagnosis_do_not_repair_the_learners_image(tmp_path: Path) -> None:
    attempt = Attempt.open("distroless-images/repair-the-image", tmp_path)
    release = "kubectl set image deployment/web photo-shop=my-shop:1.1"
    for command in ("docker build -t my-shop:1.1 app", "course check", release):
        attempt.run(command)
    assert not attempt.check().complete


def test_a_wrong_setting_is_corrected_in_place_and_an_overcome_failure_is_forgotten(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/broken-by-a-restart", tmp_path)
    create = "kubectl create configmap settings --from-literal=title="
    for command in (f"{create}x", "kubectl delete configmap settings", f"{create}A B", f"{create}Harbor", "sleep 30"):
        attempt.run(command)
    diagnosis = advice_for(attempt)
    assert not needs_undo(diagnosis)
    assert "failed" not in diagnosis.summary
    follow(attempt, diagnosis)
    assert attempt.check().complete


@pytest.mark.parametrize(
    ("name", "command"),
    [
        ("network-policies/defaced-gallery", "kubectl delete networkpolicy public"),
        ("concepts/one-pod-does-the-work", "kubectl delete pod web-3"),
    ],
)
def test_an_object_without_a_manifest_is_restored_with_undo(tmp_path: Path, name: str, command: str) -> None:
    attempt = Attempt.open(name, tmp_path)
    attempt.run(command)
    diagnosis = advice_for(attempt)
    assert diagnosis.quoted == command
    assert needs_undo(diagnosis)


def test_undo_is_offered_for_a_pod_that_was_deleted_before_it_was_examined(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/from-pod-to-deployment", tmp_path)
    assert "Undo" not in str(advice_for(attempt))
    attempt.run("kubectl delete pod shop")
    assert "Undo" in str(advice_for(attempt))


def test_undo_is_advised_for_an_object_that_a_patch_has_let_go(tmp_path: Path) -> None:
    attempt = Attempt.open("garbage-collection/remove-one-finalizer", tmp_path)
    attempt.run("""kubectl patch secret preview-tls --type=merge -p '{"metadata": {"finalizers": null}}'""")
    diagnosis = advice_for(attempt)
    assert needs_undo(diagnosis)
    follow(attempt, diagnosis)
    assert attempt.check().complete


def test_the_first_of_two_mistakes_is_advised_if_the_test_then_gets_further(tmp_path: Path) -> None:
    attempt = Attempt.open("network-policies/narrow-an-ip-range", tmp_path)
    apply_solution(attempt, "cidr: 0.0.0.0/0\n            except:\n              - 192.168.0.0/16", "cidr: 10.0.0.0/8")
    assert "10.0.0.0/8" in str(advice_for(attempt))


def test_the_learners_own_keys_are_not_blamed_for_a_missing_step(tmp_path: Path) -> None:
    attempt = Attempt.open("taints/node-for-redis", tmp_path)
    attempt.run("kubectl label node db-1 for=redis; kubectl taint node db-1 for=redis:NoSchedule")
    placement = "    spec:\n      nodeSelector: {for: redis}\n      tolerations: [{key: for, value: redis}]\n"
    attempt.write("redis.yaml", attempt.session.files.texts()["redis.yaml"].replace("    spec:\n", placement))
    attempt.run("kubectl apply -f redis.yaml")
    assert not advice_for(attempt).place
    attempt.run("kubectl rollout restart deployment web worker")
    assert attempt.check().complete


def test_a_harmless_line_is_not_blamed_for_an_earlier_version_of_its_file(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/no-room-to-release", tmp_path)
    text = attempt.session.files.texts()["web.yaml"].replace("maxSurge: 1", "maxSurge: 2")
    for unavailable in (2, 1):
        attempt.write("web.yaml", text.replace("maxUnavailable: 0", f"maxUnavailable: {unavailable}"))
        attempt.run("kubectl apply -f web.yaml")
    diagnosis = advice_for(attempt)
    assert needs_undo(diagnosis)
    assert "maxSurge" not in str(diagnosis)
    assert diagnosis.remedy[0].count == 2
    follow(attempt, diagnosis)
    assert attempt.check().complete


def test_a_word_that_is_wrong_only_together_with_a_missing_step_is_not_blamed(tmp_path: Path) -> None:
    attempt = Attempt.open("etcd/force-an-election", tmp_path)
    attempt.run("raft crash 2")
    attempt.run("raft run 40")
    diagnosis = advice_for(attempt)
    assert "40" not in str(diagnosis)


def test_a_wait_that_ended_before_the_check_is_not_its_reason(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/empty-gallery", tmp_path)
    attempt.run("""kubectl patch $(kubectl get pv -o name) -p '{"spec": {"claimRef": {"uid": null}}}'""")
    for verb in ("delete", "apply"):
        attempt.run(f"kubectl {verb} -f albums.yaml -f pictures.yaml; sleep 30")
    assert attempt.cluster.get("pvc", "pictures")["status"]["phase"] == "Bound"
    assert "found no volume" not in advice_for(attempt).summary


OWN_DOCKERFILE = """\
FROM python:3.13-slim
WORKDIR /app
COPY . .
RUN pip install -r requirements.txt
CMD ["python", "-m", "photo_shop", "albums"]
"""


def test_a_correct_design_that_differs_from_the_solution_is_not_blamed_for_another_file(tmp_path: Path) -> None:
    attempt = Attempt.open("distroless-images/build-albums", tmp_path)
    attempt.write("app/Dockerfile", OWN_DOCKERFILE)
    attempt.write("app/.dockerignore", ".env\n")
    attempt.run("docker build -t my-albums:1.0 app; kubectl delete pods -l app=albums")
    [diagnosis] = [goal.diagnosis for goal in attempt.check(diagnoses=True).goals if goal.diagnosis]
    assert diagnosis.file == "app/.dockerignore"


def test_a_command_that_only_came_too_early_is_repeated_and_not_corrected(tmp_path: Path) -> None:
    attempt = Attempt.open("distroless-images/build-albums", tmp_path)
    attempt.apply_solution()
    dockerfile = attempt.session.files.texts()["app/Dockerfile"]
    attempt.start_over()
    build = f"docker build -t my-albums:{attempt.variant.values['tag']} app"
    attempt.write("app/Dockerfile", dockerfile.replace('"albums"', '"web"'))
    for line in (build, "kubectl delete pod -l app=albums", "sleep 10"):
        attempt.run(line)
    attempt.write("app/Dockerfile", dockerfile)
    attempt.run(build)
    assert [step.text for step in advice_for(attempt).remedy] == ["kubectl delete pod -l app=albums"]
    attempt.run("kubectl delete pod -l app=albums")
    assert "ReplicaSet" not in str(advice_for(attempt))


def test_a_copied_object_that_kept_its_name_is_found_in_the_file(tmp_path: Path) -> None:
    attempt = Attempt.open("project/staff-page", tmp_path)
    attempt.apply_solution()
    routes = attempt.session.files.texts()["shop/routes.yaml"]
    attempt.write("shop/routes.yaml", routes.replace("name: staff", "name: shop"))
    assert "the Ingress `shop` twice" in str(advice_for(attempt))


def test_a_command_is_reversed_by_its_opposite_and_not_by_undo(tmp_path: Path) -> None:
    attempt = Attempt.open("etcd/repair-without-quorum", tmp_path)
    for line in ("etcd start 3", "etcd start 4", "sleep 30", "kubectl rollout undo deployment/web"):
        attempt.run(line)
    assert [step.text for step in advice_for(attempt).remedy] == ["etcd stop 4"]


def test_a_selector_for_a_label_that_no_node_has_is_kept(tmp_path: Path) -> None:
    attempt = Attempt.open("taints/node-for-redis", tmp_path)
    attempt.run("kubectl taint node db-1 dedicated=db:NoSchedule")
    placement = "    spec:\n      nodeSelector: {dedicated: db}\n      tolerations: [{key: dedicated, value: db}]\n"
    attempt.write("redis.yaml", attempt.session.files.texts()["redis.yaml"].replace("    spec:\n", placement))
    attempt.run("kubectl apply -f redis.yaml")
    diagnosis = advice_for(attempt)
    assert [step.text for step in diagnosis.remedy] == ["kubectl label node db-1 dedicated=db"]


def test_trying_the_work_as_the_task_says_does_not_hide_the_mistake(tmp_path: Path) -> None:
    attempt = Attempt.open("rbac/on-call-role", tmp_path)
    apply_solution(attempt, "[deployments]", "[deployment]")
    untried = advice_for(attempt)
    attempt.run("kubectl rollout undo deployment/web --as=ben")
    assert advice_for(attempt).remedy == untried.remedy != ()
    apply_solution(attempt, "verbs: [list]", "verbs: [list, patch]")
    assert "patch replicasets" in advice_for(attempt).summary


def test_an_apply_that_does_not_help_is_not_advised_for_a_refused_file(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/shop-in-the-wrong-place", tmp_path)
    attempt.run("kubectl delete deployment web -n testing; kubectl apply -n default -f web.yaml")
    diagnosis = advice_for(attempt)
    assert "namespace: testing" in diagnosis.quoted
    assert diagnosis.remedy[0].kind == "edit"


def test_a_correct_command_is_not_undone_to_make_room_for_the_solution(tmp_path: Path) -> None:
    attempt = Attempt.open("etcd/bring-the-shop-back", tmp_path)
    attempt.run("etcdutl snapshot restore /var/backups/monday.db --data-dir=/var/lib/etcd-monday")
    attempt.run("sed -i 's|dir=/var/lib/etcd|dir=/var/lib/etcd-monday|' /etc/kubernetes/manifests/etcd.yaml; sleep 90")
    diagnosis = advice_for(attempt)
    assert "Which directory of the node" in diagnosis.lesson
    assert not diagnosis.quoted
    assert not needs_undo(diagnosis)
