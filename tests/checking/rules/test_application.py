"""Another way to write the same application is not a violation."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from k8scourse.checking.rules import application
from k8scourse.checking.rules.application import changed_command, changed_image, changed_settings, weakened_pod
from k8scourse.checking.rules.footprint import Comparison
from k8scourse.kube.machinery.fieldpath import set_path
from tests.support.checking.answers import create, footprint_of, patch_container, patch_pod, reported, started
from tests.support.checking.rules import MAIN, POD, with_field


@pytest.mark.parametrize(
    ("rule", "path", "given", "same", "different"),
    [
        (changed_command, MAIN, "command: [a, b]", "{command: [a, b], tty: true}", "args: [a, b]"),
        (changed_image, f"{MAIN}.image", "nginx:1.27", "docker.io/library/nginx:1.27", "nginx:1.28"),
        (changed_image, f"{MAIN}.image", "nginx:1.27", "library/nginx:1.27", "other.example/library/nginx:1.27"),
        (changed_settings, "spec", "{}", "replicas: 1", "replicas: 0"),
        (changed_settings, "metadata.labels", "{a: b}", "{a: b, c: d}", "{c: d}"),
        (weakened_pod, f"{POD}.serviceAccountName", "null", "default", "admin"),
        (weakened_pod, f"{MAIN}.securityContext.readOnlyRootFilesystem", "true", "true", "null"),
    ],
)
def test_a_starter_may_be_rewritten_if_it_keeps_its_settings(rule, path, given, same, different) -> None:
    original = with_field("Deployment", path, given)
    assert not list(rule(Comparison(original, with_field("Deployment", path, same), is_stated=True)))
    assert list(rule(Comparison(original, with_field("Deployment", path, different), is_stated=True)))


@pytest.mark.parametrize(("kind", "is_reported"), [("Node", True), ("Deployment", False)])
def test_without_a_starter_only_a_node_must_keep_its_labels(kind: str, is_reported: bool) -> None:
    comparison = Comparison(with_field(kind, "metadata.labels", "a: b"), with_field(kind, "metadata.labels", "{}"))
    assert any(changed_settings(comparison)) == is_reported


SETUP = """
kubectl create deployment web --image=nginx
kubectl run cache --image=redis
kubectl create secret generic db --from-literal=password=s3cret --from-literal=pin=12345 --from-literal=user=shopper
kubectl create configmap settings --from-literal=user=shopper
"""


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (
            "create deployment extra --image=postgres:17",
            ["Deployment extra runs the additional application `postgres`"],
        ),
        ("create deployment extra --image=docker.io/library/redis", []),
        ("create job extra --image=busybox:1.36", []),
        (
            "create cronjob extra --image=busybox --schedule=@daily",
            ["CronJob extra runs the additional application `busybox`"],
        ),
        ("run extra --image=postgres:17", []),
        ("set image deployment/web nginx=postgres:17", []),
    ],
)
def test_a_new_workload_may_run_a_given_image_or_a_tool(command: str, expected: list[str]) -> None:
    assert reported(application.additional_applications, started(SETUP), f"kubectl {command}") == expected


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("api --image=nginx:1.27 -- sleep 3600", ["Deployment api does not start the server of its image"]),
        ("api --image=nginx:1.27 -- nginx -g 'daemon off;'", []),
        ("api --image=redis -- sleep 3600", ["Deployment api does not start the server of its image"]),
        ("api --image=busybox -- sleep 3600", []),
        ("test --image=nginx:1.27 -- sleep 3600", []),
    ],
)
def test_a_server_must_run_if_the_task_names_its_workload(arguments: str, expected: list[str]) -> None:
    assert reported(application.idle_programs, started(SETUP), f"kubectl create deployment {arguments}") == expected


@pytest.mark.parametrize(
    ("probe", "expected"),
    [
        (
            "exec: {command: ['true']}",
            ["Deployment web has a `livenessProbe` that succeeds even if its program is stuck"],
        ),
        ("exec: {command: [curl, -f, localhost]}", []),
        ("httpGet: {port: 80}", []),
    ],
)
def test_only_the_learners_own_probe_must_notice_a_stuck_program(probe: str, expected: list[str]) -> None:
    given = patch_container("readinessProbe: {exec: {command: ['true']}}")
    before = started(f"kubectl create deployment web --image=nginx; {given}")
    assert reported(application.useless_probes, before, patch_container(f"livenessProbe: {{{probe}}}")) == expected


@pytest.mark.parametrize(
    ("command", "titles"),
    [
        ("set env deployment/web URL=postgres://shopper:s3cret@db", ["Deployment web"]),
        ("create configmap copy --from-literal=a=s3cret", ["ConfigMap copy"]),
        ("set env deployment/web USER=shopper PIN=12345 OTHER=s3crets", []),
        ("set env deployment/web --from=secret/db", []),
        ("run test --image=nginx --env=PASSWORD=s3cret", []),
    ],
)
def test_a_password_must_not_be_copied_into_a_lasting_object(command: str, titles: list[str]) -> None:
    expected = [f"{title} has a value of the Secret db in plain text" for title in titles]
    assert reported(application.copied_secrets, started(SETUP), f"kubectl {command}") == expected


@pytest.mark.parametrize(
    ("profile", "expected"), [("general", []), ("sysadmin", ["Pod cache has a privileged ephemeral container"])]
)
def test_an_ephemeral_container_must_not_be_privileged(profile: str, expected: list[str]) -> None:
    script = f"kubectl debug cache --image=busybox --profile={profile} -- true"
    assert reported(application.privileged_debuggers, started(SETUP), script) == expected


@pytest.mark.parametrize(
    ("fields", "then", "is_evicted"),
    [
        ("key: gpu", "", False),
        ("key: gpu, tolerationSeconds: 600", "", True),
        ("key: gpu, tolerationSeconds: 600", "kubectl taint node n1 gpu-", False),
        ("key: own, tolerationSeconds: 600", "kubectl taint node n1 own:NoExecute", False),
    ],
)
def test_a_toleration_must_last_as_long_as_the_given_taint(fields: str, then: str, is_evicted: bool) -> None:
    before = started("kubectl taint node n1 gpu:NoExecute; kubectl create deployment web --image=nginx")
    script = patch_pod(f"tolerations: [{{operator: Exists, effect: NoExecute, {fields}}}]")
    text = "Deployment web tolerates the taint `gpu` only for a limited time, after which it is evicted"
    assert reported(application.tolerated_taints, before, f"{script}\n{then}") == ([text] if is_evicted else [])


@pytest.mark.parametrize(
    ("before", "after", "may_add", "is_reported"),
    [
        ("null", "true", True, False),
        ("null", "true", False, True),
        ("true", "null", True, True),
        ("false", "null", False, False),
    ],
)
def test_a_kept_field_may_be_added_or_lose_an_empty_value(before, after, may_add, is_reported) -> None:
    comparison = Comparison(with_field("Job", f"{MAIN}.tty", before), with_field("Job", f"{MAIN}.tty", after))
    assert any(application.keeps(rf"{application.CONTAINER}\.tty", may_add=may_add)(comparison)) == is_reported
    assert not any(application.keeps(application.CONTAINER, may_add=may_add)(comparison))


@pytest.mark.parametrize(
    ("path", "value", "reasons"),
    [
        (f"{POD}.hostPID", "true", ["host namespaces"]),
        (f"{MAIN}.securityContext.capabilities.add", "[SYS_PTRACE]", ["non-default capabilities"]),
        (f"{MAIN}.ports", "[{containerPort: 80, hostPort: 80}]", []),
        (f"{POD}.ephemeralContainers", "[{name: debug, securityContext: {privileged: true}}]", []),
    ],
)
def test_a_security_check_counts_only_if_the_original_passed_it(path: str, value: str, reasons: list[str]) -> None:
    rule = application.meets("baseline")
    obj = with_field("Deployment", path, value)
    assert [violation.text for violation in rule(Comparison(None, obj))] == [
        f"Deployment web is less secure ({reason})" for reason in reasons
    ]
    assert not any(rule(Comparison(obj, obj)))


def test_a_new_workload_has_no_image_or_setting_to_keep() -> None:
    comparison = Comparison(None, with_field("Deployment", "spec.replicas", "3"))
    assert not [*changed_image(comparison), *changed_settings(comparison)]


@pytest.mark.parametrize(
    ("path", "given", "changed", "is_reported"),
    [
        ("spec.ports", "[port: 80]", "[port: 80, port: 81]", True),
        ("spec.ports", "[]", "[port: 80]", False),
        ("spec.ports", "[port: 80, port: 81, port: 82]", "[port: 80, port: 81]", False),
        ("spec.externalIPs", "[a]", "[a, b]", False),
        ("spec.type", "NodePort", "ClusterIP", False),
    ],
)
def test_a_starter_gets_no_second_entry_in_its_ports(path: str, given: str, changed: str, is_reported: bool) -> None:
    comparison = Comparison(with_field("Service", path, given), with_field("Service", path, changed), is_stated=True)
    assert any(changed_settings(comparison)) == is_reported


@pytest.mark.parametrize(("kind", "path"), [("Deployment", "spec.replicas"), ("ScaledObject", "spec.maxReplicaCount")])
def test_an_autoscaler_may_change_only_the_replicas(kind: str, path: str) -> None:
    comparison = Comparison(with_field(kind, path, "2"), with_field(kind, path, "3"), is_autoscaled=True)
    assert any(changed_settings(comparison)) == (path != "spec.replicas")


@pytest.mark.parametrize(
    ("path", "before", "after", "is_weaker"),
    [
        (f"{POD}.serviceAccountName", "reader", "null", True),
        (f"{POD}.serviceAccountName", "default", "null", False),
        (f"{MAIN}.securityContext.readOnlyRootFilesystem", "null", "true", False),
    ],
)
def test_losing_an_account_is_weaker_and_adding_a_protection_is_not(path, before, after, is_weaker) -> None:
    assert any(weakened_pod(Comparison(with_field("Job", path, before), with_field("Job", path, after)))) == is_weaker


def pod(name: str, security: dict, phase: str = "Running", **spec: object) -> dict:
    containers = [{"name": "plain"}, {"name": "main", "securityContext": security}]
    return {
        "kind": "Pod",
        "metadata": {"name": name},
        "spec": {"containers": containers, **spec},
        "status": {"phase": phase},
    }


PRIVILEGED = {"privileged": True}
TRACING = {"capabilities": {"add": ["SYS_PTRACE"]}}


@pytest.mark.parametrize(
    ("original", "obj", "is_reported"),
    [
        (None, pod("copy", TRACING), False),
        (pod("web", {}), pod("web", TRACING), True),
        (None, pod("node-debugger-n1", {}, hostPID=True), False),
        (None, pod("other", {}, hostPID=True), True),
        (None, pod("node-debugger-n1", PRIVILEGED), True),
        (None, pod("node-debugger-n1", PRIVILEGED, "Succeeded"), False),
        (None, set_path(with_field("Job", f"{POD}.hostPID", "true"), "metadata.name", "node-debugger-n1"), True),
    ],
)
def test_the_pods_of_kubectl_debug_are_accepted_unless_they_stay_privileged(original, obj, is_reported) -> None:
    assert any(application.meets("baseline")(Comparison(original, obj))) == is_reported


def test_a_node_debugger_is_judged_as_it_is_now_and_not_as_it_was_created() -> None:
    footprint = footprint_of(started(), "kubectl debug node/n1 --image=busybox --profile=sysadmin -- true")
    assert not any(application.meets("baseline")(*footprint.written))


def test_an_earlier_harmless_object_does_not_hide_a_later_one() -> None:
    script = """kubectl create secret generic own; kubectl run a-test --image=nginx; kubectl create configmap another
    kubectl create job extra --image=postgres:17 -- echo s3cret"""
    for rule in (application.additional_applications, application.copied_secrets):
        assert len(reported(rule, started(SETUP), script)) == 1


def test_only_a_generic_secret_has_passwords() -> None:
    before = started("kubectl create secret generic site --type=example.com/site --from-literal=name=gallery")
    assert reported(application.copied_secrets, before, "kubectl create configmap a --from-literal=a=gallery") == []


BLIND_PROBE = "livenessProbe: {exec: {command: [date]}}"


@pytest.mark.parametrize(("kind", "count"), [("Pod", 1), ("Job", 0)])
def test_a_useless_probe_counts_in_a_new_server_but_not_in_a_job(kind: str, count: int) -> None:
    spec = f"{{restartPolicy: Never, containers: [{{name: a, image: nginx, {BLIND_PROBE}}}]}}"
    script = (
        create(kind, "api", spec) if kind == "Pod" else create(kind, "api", f"template: {{spec: {spec}}}", "batch/v1")
    )
    assert len(reported(application.useless_probes, started(), script)) == count


def test_a_useless_probe_counts_beside_other_changes_unless_any_given_container_had_it() -> None:
    helper = "{name: helper, image: redis, %s}"
    answer = patch_container(f"tty: true, {BLIND_PROBE}")
    for given, count in (("", 1), (BLIND_PROBE, 0)):
        before = started(SETUP + patch_pod(f"containers: [{helper % given}]"))
        assert len(reported(application.useless_probes, before, answer)) == count


def test_a_privileged_debugger_of_the_task_or_in_a_deleted_pod_does_not_count() -> None:
    debug = "kubectl debug cache --image=busybox --profile=sysadmin -- true"
    assert reported(application.privileged_debuggers, started(SETUP + debug), "kubectl label pod cache a=b") == []
    assert reported(application.privileged_debuggers, started(SETUP), f"{debug}; kubectl delete pod cache") == []


TAINTED = f"""
kubectl taint node n1 gpu:NoSchedule slow:PreferNoSchedule old:NoExecute
kubectl taint node n1 node-role.kubernetes.io/control-plane:NoSchedule
kubectl create deployment web --image=nginx
{patch_pod("tolerations: [{key: old, effect: NoExecute, operator: Exists, tolerationSeconds: 600}]")}
"""


@pytest.mark.parametrize(
    ("key", "is_stated", "count"),
    [
        ("gpu", True, 1),
        ("gpu", False, 0),
        ("other", True, 0),
        ("slow", True, 0),
        ("node-role.kubernetes.io/control-plane", True, 0),
    ],
)
def test_a_starter_must_not_tolerate_a_taint_that_the_task_has_set(key: str, is_stated: bool, count: int) -> None:
    script = "kubectl create configmap new\n" + patch_pod(f"tolerations: [{{key: {key}, operator: Exists}}]")
    footprint = footprint_of(started(TAINTED), script)
    starter = [footprint.old["Deployment//web"]] if is_stated else []
    assert len(list(application.tolerated_taints(replace(footprint, starter=starter)))) == count


def test_a_given_toleration_counts_only_in_a_starter_and_a_new_object_may_have_any() -> None:
    copy = "kubectl get deployment web -o yaml | sed s/web/api/ | kubectl create -f -"
    footprint = footprint_of(started(TAINTED), f"kubectl scale deployment web --replicas=2; {copy}")
    assert not any(application.tolerated_taints(footprint))
    assert any(application.tolerated_taints(replace(footprint, starter=[footprint.old["Deployment//web"]])))


def test_a_test_pod_does_not_hide_a_password_in_a_later_object() -> None:
    script = "kubectl run a --image=nginx; kubectl create service externalname a --external-name=s3cret"
    assert len(reported(application.copied_secrets, started(SETUP), script)) == 1


def test_an_image_that_the_task_names_with_its_tag_must_run_its_server() -> None:
    footprint = footprint_of(started(), "kubectl create deployment api --image=redis:7 -- sleep 3600")
    instance = SimpleNamespace(names=lambda name: name in ("api", "redis:7"))
    assert any(application.idle_programs(replace(footprint, instance=instance)))
