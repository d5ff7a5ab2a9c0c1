"""The sentence, the rule and the line are about the same mistake."""

from pathlib import Path

import pytest

from k8scourse.checking.diagnosis import search, trials
from k8scourse.checking.diagnosis.strategies import Strategy, objects
from k8scourse.course import Attempt
from tests.support.checking.following import advice_for, follow, with_mistakes

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("error::RuntimeWarning")]


@pytest.mark.parametrize(
    ("name", "mistakes", "words_by_line"),
    [
        (
            "distroless-images/reopen-without-root",
            {"/readyz": "/status", "port: 8080": "port: 3000"},
            {"path: /status": "404", "port: 3000": "refused"},
        ),
        (
            "project/albums",
            {"replicas: 1": "replicas: 2", "//albums\n": "//albums:8080\n"},
            {"replicas: 2": "own files", "value: http://albums:8080": "8080"},
        ),
        (
            "project/settings",
            {"key: title": "key: heading", "key: staff": "key: login"},
            {"key: heading": "heading", "key: login": "login"},
        ),
        (
            "storage/cheap-disks",
            {"ebs.csi.aws.com": "aws-ebs", "st1": "hdd"},
            {"provisioner: aws-ebs": "provisioner `aws-ebs`", "type: hdd": "hdd"},
        ),
    ],
)
def test_each_line_comes_with_its_own_cause(
    tmp_path: Path, name: str, mistakes: dict[str, str], words_by_line: dict[str, str]
) -> None:
    attempt = with_mistakes(name, tmp_path, mistakes)
    for _ in mistakes:
        advice = advice_for(attempt)
        assert words_by_line.pop(advice.quoted) in advice.summary
        follow(attempt, advice)
    assert attempt.check().goals[0].verdict == "passed"


@pytest.mark.parametrize(("mistake", "applies"), [({"Prefix": "Exact"}, True), ({"name: web": "name: albums"}, False)])
def test_the_feedback_of_a_goal_is_background_and_only_for_its_fields(
    tmp_path: Path, mistake: dict[str, str], applies: bool
) -> None:
    attempt = with_mistakes("project/routing", tmp_path, mistake)
    feedback = attempt.instance.goals[0].feedback
    advice = advice_for(attempt)
    assert (advice.background == feedback) == applies
    assert advice.rule != feedback


def test_another_real_field_is_no_misspelling(tmp_path: Path) -> None:
    attempt = with_mistakes("etcd/hourly-backups", tmp_path, {"includedNamespaces": "excludedNamespaces"})
    advice = advice_for(attempt)
    assert "excludedNamespaces" in advice.quoted
    assert "spelling" not in advice.summary


def test_a_key_without_its_prefix_is_no_misspelling(tmp_path: Path) -> None:
    mistakes = {"kubernetes.io/metadata.name": "name"}
    summary = advice_for(with_mistakes("network-policies/admit-the-ingress-controller", tmp_path, mistakes)).summary
    assert "prefix" in summary
    assert "spelling" not in summary


def test_renaming_what_a_warning_is_about_does_not_remove_it(tmp_path: Path) -> None:
    mistakes = {"SHOP_TITLE": "TITLE", r"\['shop.example/build'\]": "['build']"}
    advice = advice_for(with_mistakes("annotations/build-in-the-heading", tmp_path, mistakes))
    assert "no annotation `build`" in advice.summary
    assert advice.quoted.startswith("fieldPath")


def test_half_of_the_remaining_work_is_not_offered_as_a_fix(tmp_path: Path) -> None:
    attempt = with_mistakes("taints/node-for-redis", tmp_path, {r" +nodeSelector:\n.*\n": "", "kubectl label .*": ""})
    advice = advice_for(attempt)
    follow(attempt, advice)
    assert not advice.remedy or attempt.check().goals[0].verdict == "passed"


def test_a_fix_replaces_a_subject_of_the_wrong_kind(tmp_path: Path) -> None:
    attempt = Attempt.open("rbac/edit-one-configmap", tmp_path)
    attempt.run("kubectl create role banner --verb=get,patch --resource=configmaps")
    attempt.run("kubectl create rolebinding banner --role=banner --serviceaccount=default:mia")
    advice = advice_for(attempt)
    assert "comes from the User" in advice.summary
    follow(attempt, advice)
    assert [subject["kind"] for subject in attempt.cluster.get("rolebinding", "banner")["subjects"]] == ["User"]


def test_a_fix_keeps_a_correct_block_that_the_solution_lacks(tmp_path: Path) -> None:
    mistakes = {"startupProbe": "readinessProbe", "failureThreshold: 12": "initialDelaySeconds: 30"}
    attempt = with_mistakes("concepts/restarted-too-soon", tmp_path, mistakes)
    follow(attempt, advice_for(attempt))
    assert "readinessProbe" in attempt.session.files.texts()["web.yaml"]
    assert attempt.check().goals[0].verdict == "passed"


def test_a_deletion_that_waits_names_what_it_waits_for(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/empty-gallery", tmp_path)
    attempt.run("kubectl delete pvc pictures")
    assert "albums-" in advice_for(attempt).summary


def test_a_rejected_file_gets_no_line_of_another_file(tmp_path: Path) -> None:
    mistakes = {"claimName: orders": "claimName: data", "  accessModes": "  storageClassName: default\n  accessModes"}
    attempt = with_mistakes("storage/keep-the-orders", tmp_path, mistakes)
    attempt.write("orders.yaml", attempt.session.files.texts()["orders.yaml"].replace("default", "standard"))
    attempt.run("kubectl apply -f .")
    advice = advice_for(attempt)
    assert "immutable" in advice.summary
    assert (advice.file, advice.quoted) == ("orders.yaml", "storageClassName: standard")


def test_a_cause_has_no_remedy_that_the_task_rules_out(tmp_path: Path) -> None:
    attempt = with_mistakes("storage/mount-a-configmap", tmp_path, {"nginx/html": "nginx/html/index.html"})
    advice = advice_for(attempt)
    assert "onto a file" in advice.summary
    assert "subPath" not in " ".join([str(advice), *advice.steps])


def test_unfinished_work_in_other_words_needs_no_undo(tmp_path: Path) -> None:
    attempt = Attempt.open("etcd/bring-the-shop-back", tmp_path)
    attempt.run("mkdir -p /root/parked; mv /etc/kubernetes/manifests/*.yaml /root/parked/; sleep 30")
    assert not advice_for(attempt).remedy


def test_undo_names_the_command_that_it_takes_back(tmp_path: Path) -> None:
    attempt = Attempt.open("taints/drain-while-open", tmp_path)
    attempt.run("find . -type f")
    attempt.run("kubectl delete deployment web")
    undo = advice_for(attempt).remedy[0]
    assert (undo.kind, undo.text, undo.count) == ("undo", attempt.undo_title, 1)


def test_an_entry_is_blamed_on_the_command_that_wrote_it(tmp_path: Path) -> None:
    attempt = Attempt.open("taints/last-resort-node", tmp_path)
    attempt.run("kubectl taint node rented cost=high:NoSchedule")
    attempt.run("kubectl taint node rented cost=high:PreferNoSchedule --overwrite")
    advice = advice_for(attempt)
    assert advice.quoted == "kubectl taint node rented cost=high:NoSchedule"
    assert "spec.taints" in advice.summary


def test_a_hyphen_is_named_although_the_value_behind_it_is_wrong_too(tmp_path: Path) -> None:
    mistakes = {"          podSelector": "        - podSelector", "kubernetes.io/metadata.name": "team"}
    attempt = with_mistakes("network-policies/admit-the-ingress-controller", tmp_path, mistakes)
    advice = advice_for(attempt)
    assert "each hyphen starts a separate entry" in advice.summary
    follow(attempt, advice)
    assert attempt.check().complete


def test_the_rule_of_a_reason_is_shown_only_for_its_fields(tmp_path: Path) -> None:
    attempt = with_mistakes("event-driven-scaling/scale-before-lunch", tmp_path, {"55 11": "11 55"})
    assert attempt.instance.goals[0].feedback in advice_for(attempt).lesson


def test_a_container_that_never_starts_gets_its_own_reason(tmp_path: Path) -> None:
    advice = advice_for(with_mistakes("project/cleanup", tmp_path, {r"\[curl,": "[bash,"}))
    assert '"bash": executable file not found' in advice.reasons[0]
    assert not advice.rule


def test_replacing_is_offered_although_a_second_mistake_remains(tmp_path: Path) -> None:
    mistakes = {r" +restartPolicy: Always\n": "", "replace --force": "apply"}
    attempt = with_mistakes("concepts/turn-into-a-sidecar", tmp_path, mistakes)
    assert [step.text for step in advice_for(attempt).remedy] == ["kubectl replace --force -f export.yaml"]


@pytest.mark.parametrize(
    ("patch", "adds"),
    [
        ("service web -p 'spec: {ports: [{port: 9000}]}'", True),
        ("service web -p 'spec: {ports: [{port: 80, targetPort: 90000}]}'", False),
        ("deployment web -p 'spec: {template: {spec: {containers: [{name: other}]}}}'", True),
    ],
)
def test_a_rejected_patch_is_told_that_it_adds_an_entry(tmp_path: Path, patch: str, adds: bool) -> None:
    attempt = Attempt.open("concepts/ready-but-refused", tmp_path)
    attempt.run(f"kubectl patch {patch}")
    assert ("entry" in advice_for(attempt).summary) is adds


def test_the_rule_for_a_field_is_not_shown_if_no_edit_has_been_found(tmp_path: Path) -> None:
    attempt = with_mistakes("rbac/wrong-namespace", tmp_path, {})
    attempt.run("kubectl delete clusterrole view")  # The role `edit` gets its rules for reading from this one.
    assert attempt.instance.goals[0].feedback not in advice_for(attempt).lesson


def with_misplaced_field_and_wrong_order(folder: Path) -> Attempt:
    attempt = Attempt.open("annotations/restart-with-a-change-cause", folder)
    values = attempt.variant.values
    attempt.run(f"kubectl annotate deployment web kubernetes.io/change-cause={values['ticket']}")
    attempt.run(f"kubectl annotate deployment web shop.example/owner={values['owner']}")
    attempt.run("kubectl rollout restart deployment web")
    return attempt


def test_a_misplaced_field_is_not_blamed_for_the_order_of_commands(tmp_path: Path) -> None:
    advice = advice_for(with_misplaced_field_and_wrong_order(tmp_path))
    assert "owner" not in advice.summary + advice.quoted
    assert "rollout restart" in advice.quoted
    assert [(step.kind, step.count) for step in advice.remedy] == [("undo", 3)]


@pytest.mark.parametrize("limit", [1, trials.MAX_TRIALS])
def test_an_edit_gets_no_credit_for_its_replay(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, limit: int) -> None:
    monkeypatch.setattr(search, "STRATEGIES", [Strategy(objects, undoes=True)])
    monkeypatch.setattr(trials, "MAX_TRIALS", limit)
    attempt = with_misplaced_field_and_wrong_order(tmp_path)
    assert "kubectl annotate" not in attempt.run("course check").stdout


def test_a_fix_changes_the_kind_and_the_name_of_a_reference_together(tmp_path: Path) -> None:
    attempt = Attempt.open("rbac/wrong-namespace", tmp_path)
    group, copy = (attempt.variant.values[name] for name in ("group", "copy"))
    attempt.run(f"kubectl delete clusterrolebinding {group}")
    attempt.run(f"kubectl create rolebinding edit -n {copy} --clusterrole=edit --group={group}")
    attempt.run("kubectl create clusterrole nodes --verb=list --resource=nodes")
    attempt.run(f"kubectl create clusterrolebinding nodes --clusterrole=nodes --group={group}")
    attempt.run("kubectl create role lister --verb=list --resource=pods")
    attempt.run(f"kubectl create rolebinding view --role=lister --group={group}")
    follow(attempt, advice_for(attempt))
    assert attempt.check().complete


def test_a_harmless_field_is_not_blamed_if_two_requests_had_to_be_one(tmp_path: Path) -> None:
    attempt = Attempt.open("annotations/restart-with-a-change-cause", tmp_path)
    attempt.run("kubectl annotate deployment web shop.example/owner=nobody")
    attempt.run("kubectl rollout restart deployment web")
    attempt.run("""kubectl patch deployment web -p '{"spec": {"template": {"metadata": {"labels": {"a": "b"}}}}}'""")
    advice = advice_for(attempt)
    assert "nobody" not in advice.summary + advice.quoted


@pytest.mark.parametrize("command", ['["curl -fsS -m 3 http://web"]', "[curl, -fsS, http://shop]"])
def test_an_object_that_only_a_later_step_of_the_test_touches_is_not_blamed(tmp_path: Path, command: str) -> None:
    mistakes = {r"\[curl, .*": command, "Finished: 300": "Finished: 5"}
    advice = advice_for(with_mistakes("project/cleanup", tmp_path, mistakes))
    assert advice.quoted == f"command: {command}"
    assert "albums" not in " ".join([advice.summary, *advice.steps])


def test_a_value_that_solves_the_task_is_not_blamed_for_another_change(tmp_path: Path) -> None:
    attempt = Attempt.open("garbage-collection/blocked-by-reports", tmp_path)
    text = attempt.session.files.texts()["cronjob.yaml"]
    attempt.write("cronjob.yaml", text.replace("Limit: 50", "Limit: 2").replace("*/20", "0"))
    attempt.run("kubectl apply -f cronjob.yaml")
    advice = advice_for(attempt)
    assert advice.field == "spec.schedule"
    follow(attempt, advice)
    assert attempt.check().complete
    assert "Limit: 2" in attempt.session.files.texts()["cronjob.yaml"]


@pytest.mark.parametrize(
    ("name", "command", "kept", "left_out"),
    [
        ("taints/last-resort-node", "kubectl label node rented 'cost=very high'", ["alphanumeric"], "regex"),
        ("taints/drain-while-open", "kubectl drain n1", ["--ignore-daemonsets", "--delete-emptydir-data"], "default/"),
    ],
)
def test_only_the_clause_that_matters_is_repeated_from_a_long_error(
    tmp_path: Path, name: str, command: str, kept: list[str], left_out: str
) -> None:
    attempt = Attempt.open(name, tmp_path)
    assert left_out in attempt.run(command).stdout
    cause = advice_for(attempt).summary
    assert all(words in cause for words in kept)
    assert left_out not in cause
