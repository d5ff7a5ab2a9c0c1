"""The delays and signals with which containers start and stop."""

from typing import Any

import pytest

from k8scourse import Cluster


def create(cluster: Cluster, command: list[str], spec: dict[str, Any] | None = None, **container: Any) -> None:
    containers = [{"name": "main", "image": "busybox:1.37", "command": command, **container}]
    metadata = {"name": "app", "finalizers": ["example.com/keep"]}
    cluster.apply(
        {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers, **(spec or {})}}
    )


def state(cluster: Cluster) -> dict[str, Any]:
    return cluster.get("pod", "app")["status"]["containerStatuses"][0]["state"]


def seconds_until(cluster: Cluster, expected: str) -> int:
    seconds = 0
    while expected not in state(cluster) and seconds < 60:
        cluster.run("1s")
        seconds += 1
    return seconds


def test_with_start_delays_only_the_first_pod_on_a_node_waits_for_the_pull():
    cluster = Cluster(nodes=1, start_delays=True).fork()
    cluster.kubectl("run app --image=nginx:1.27")
    assert state(cluster) == {"waiting": {"reason": "ContainerCreating"}}
    assert seconds_until(cluster, "running") == 3
    cluster.shell("kubectl delete pod app; kubectl run app --image=nginx:1.27")
    assert seconds_until(cluster, "running") == 1


def test_with_start_delays_a_backoff_begins_by_showing_the_exit():
    cluster = Cluster(nodes=1, start_delays=True).fork()
    create(cluster, ["sh", "-c", "exit 3"])
    cluster.run("33s")
    assert state(cluster)["terminated"]["exitCode"] == 3
    assert "exited with code 3" in str(cluster.explain("pod/app"))
    assert seconds_until(cluster, "waiting") == 10
    assert state(cluster)["waiting"]["reason"] == "CrashLoopBackOff"


def test_the_addons_of_a_new_cluster_are_running_despite_start_delays():
    pods = Cluster(addons=["minikube"], start_delays=True).list("pods", namespace="kube-system")
    assert {pod["status"]["phase"] for pod in pods} == {"Running"}


def test_an_attached_run_waits_for_its_container():
    output = Cluster(nodes=1, start_delays=True).kubectl("run app -i --rm --restart=Never --image=busybox -- echo hi")
    assert output.stdout.startswith("hi\n")


@pytest.mark.parametrize(
    ("command", "seconds", "code"),
    [
        (["sleep", "3600"], 30, 137),
        (["sleep", "15"], 5, 0),
        (["sh", "-c", "while true; do sleep 1; done"], 30, 137),
        (["sh", "-c", "trap 'exit 3' TERM; sleep infinity & wait"], 0, 3),
        (["sh", "-c", "trap 'sleep 5; exit 0' TERM; while true; do sleep 4; done"], 7, 0),
        (["sh", "-c", "trap 'exit 0' TERM; sleep 3600"], 30, 137),
        (["sh", "-c", "trap 'exit 0' TERM; exec sleep 3600"], 30, 137),
        (["sh", "-c", "trap 'echo ignored' TERM; while true; do sleep 1; done"], 30, 137),
    ],
)
def test_process_1_stops_only_if_it_handles_sigterm(command: list[str], seconds: int, code: int):
    cluster = Cluster(nodes=1)
    create(cluster, command)
    cluster.run("10s")
    cluster.kubectl("delete pod app --wait=false")
    assert seconds_until(cluster, "terminated") == seconds
    assert state(cluster)["terminated"]["exitCode"] == code


@pytest.mark.parametrize(
    ("command", "seconds"),
    [
        (["node", "server.js"], 0),
        (["sh", "-c", "node server.js"], 30),
        (["sh", "-c", "exec node server.js"], 0),
        (["bash", "-c", "node server.js"], 0),
        (["tini", "--", "sleep", "3600"], 0),
    ],
)
def test_debians_sh_does_not_forward_sigterm_to_a_server(command: list[str], seconds: int):
    cluster = Cluster(nodes=1)
    create(cluster, command, image="example.com/app:1")
    cluster.kubectl("delete pod app --wait=false")
    assert seconds_until(cluster, "terminated") == seconds


@pytest.mark.parametrize(("config", "spec"), [({"stop_delays": False}, {}), ({}, {"shareProcessNamespace": True})])
def test_sleep_ends_at_once_unless_it_is_treated_as_process_1(config: dict[str, Any], spec: dict[str, Any]):
    cluster = Cluster(nodes=1, **config)
    create(cluster, ["sleep", "3600"], spec)
    cluster.kubectl("delete pod app --wait=false")
    assert state(cluster)["terminated"]["exitCode"] == 143


def test_the_output_of_a_trap_is_in_the_log():
    cluster = Cluster(nodes=1)
    create(cluster, ["sh", "-c", "trap 'echo bye; exit 0' TERM; echo up; sleep 3600 & wait"])
    cluster.shell("sleep 5; kubectl delete pod app --wait=false")
    assert cluster.kubectl("logs app").stdout == "up\nbye\n"


def test_a_container_is_reported_as_running_only_after_its_post_start_hook():
    cluster = Cluster(nodes=1)
    hook = {"exec": {"command": ["sh", "-c", "sleep 5; echo done > /tmp/hook"]}}
    create(cluster, ["sleep", "3600"], lifecycle={"postStart": hook})
    assert cluster.get("pod", "app")["status"]["phase"] == "Pending"
    assert seconds_until(cluster, "running") == 5
    assert cluster.kubectl("exec app -- cat /tmp/hook").stdout == "done\n"


@pytest.mark.parametrize(("policy", "message"), [("File", None), ("FallbackToLogsOnError", "no database\n")])
def test_the_log_is_the_termination_message_only_on_request(policy: str, message: str | None):
    cluster = Cluster(nodes=1)
    command = ["sh", "-c", "echo no database; exit 1"]
    create(cluster, command, {"restartPolicy": "Never"}, terminationMessagePolicy=policy)
    assert state(cluster)["terminated"].get("message") == message


@pytest.mark.parametrize("image", ["centos:7", "fedora:42", "python:3.13", "node:22"])
def test_an_interpreter_without_a_command_runs_only_while_its_input_is_open(image: str):
    cluster = Cluster(nodes=1)
    create(cluster, [], {"restartPolicy": "Never"}, image=image)
    assert state(cluster)["terminated"]["exitCode"] == 0
    cluster = Cluster(nodes=1)
    create(cluster, [], image=image, stdin=True)
    assert "running" in state(cluster)


def test_a_process_has_two_seconds_after_a_pre_stop_hook_that_outlasts_the_grace_period():
    cluster = Cluster(nodes=1)
    hook = {"exec": {"command": ["sleep", "60"]}}
    create(cluster, ["sleep", "3600"], {"terminationGracePeriodSeconds": 5}, lifecycle={"preStop": hook})
    cluster.kubectl("delete pod app --wait=false")
    assert seconds_until(cluster, "terminated") == 7
