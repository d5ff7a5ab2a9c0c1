"""Another way to write the same application is not a violation."""

import pytest

from k8scourse.course.checking.rules import application
from k8scourse.course.checking.rules.application import changed_command, changed_image, changed_settings, weakened_pod
from k8scourse.course.checking.rules.evidence import Comparison
from tests.support.course.answers import patch_container, patch_pod, reported, started
from tests.support.course.rules import MAIN, POD, with_field


@pytest.mark.parametrize(
    ("rule", "path", "given", "same", "different"),
    [
        (changed_command, MAIN, "command: [a, b]", "{command: [a, b], tty: true}", "args: [a, b]"),
        (changed_image, f"{MAIN}.image", "nginx:1.27", "docker.io/library/nginx:1.27", "nginx:1.28"),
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
        ("api --image=redis -- sleep 3600", []),
        ("test --image=nginx:1.27 -- sleep 3600", []),
    ],
)
def test_a_server_must_run_if_the_task_names_its_workload_and_image(arguments: str, expected: list[str]) -> None:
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
