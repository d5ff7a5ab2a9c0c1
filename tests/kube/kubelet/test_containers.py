"""How containers start, fail, restart and stop (kubernetes: pkg/kubelet/kuberuntime)."""

import json
from pathlib import Path
from typing import Any

import pytest

from k8scourse.api import Cluster
from tests.support.kube.nodes import container, make_pod, one_node, restarts, told

IMAGES: dict[str, Any] = {
    "sparse": {"files": {"/app": ""}, "entrypoint": ["/app"]},
    "empty": {"entrypoint": [], "cmd": []},
    "three": {"exits": {"code": 3, "after": "5s"}},
    "done": {"exits": {"code": 0, "after": "5s"}},
    "stubborn": {"ignores_sigterm": True},
    "named": {"user": "app"},
    "root": {},
    "missing": {"pull": "fails"},
}


def states(cluster: Cluster) -> list[str]:
    """The reasons for which the container waited, in order."""
    found: list[str] = []
    for change in cluster.internals.store.changes(0):
        if change.key != "/registry/pods/default/p" or change.record is None:
            continue
        for status in change.record.value.get("status", {}).get("containerStatuses", ()):
            reason = status["state"].get("waiting", {}).get("reason", next(iter(status["state"])))
            if not found or found[-1] != reason:
                found.append(reason)
    return found


def test_an_image_that_cannot_be_pulled_goes_from_error_to_back_off():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="missing")
    assert states(cluster) == ["ContainerCreating", "ErrImagePull", "ImagePullBackOff"]
    waiting = container(cluster)["state"]["waiting"]
    assert waiting["message"].startswith('Back-off pulling image "missing": ErrImagePull: rpc error: code = NotFound')
    assert told(cluster, "BackOff") == ['Back-off pulling image "missing"']
    assert told(cluster, "Failed")[1:] == ["Error: ErrImagePull", "Error: ImagePullBackOff"]


def test_a_program_that_is_missing_is_a_start_error():
    """containerd: a container whose process can't be started ends with code 128 and reason StartError."""
    cluster = one_node(IMAGES)
    make_pod(cluster, image="sparse", command=["sh", "-c", "x"])
    end = container(cluster)["lastState"]["terminated"]
    assert (end["exitCode"], end["reason"], end["startedAt"]) == (128, "StartError", "1970-01-01T00:00:00Z")
    assert end["message"].endswith('exec: "sh": executable file not found in $PATH: unknown')
    assert states(cluster)[1:] == ["RunContainerError", "CrashLoopBackOff"]
    assert "Started" not in [event["reason"] for event in cluster.events()]


def test_a_start_error_that_is_not_tried_again_fails_the_pod():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="sparse", command=["sh"], spec={"restartPolicy": "Never"})
    assert cluster.get("pod", "p")["status"]["phase"] == "Failed"
    assert container(cluster)["state"]["terminated"]["reason"] == "StartError"


def test_an_image_without_any_command_cannot_be_created():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="empty")
    waiting = container(cluster)["state"]["waiting"]
    assert (waiting["reason"], waiting["message"].endswith("no command specified")) == ("CreateContainerError", True)


@pytest.mark.parametrize(
    ("image", "context", "message"),
    [
        ("root", {"runAsNonRoot": True}, "container has runAsNonRoot and image will run as root"),
        ("named", {"runAsNonRoot": True}, "container has runAsNonRoot and image has non-numeric user (app)"),
        ("root", {"runAsNonRoot": True, "runAsUser": 0}, "container's runAsUser breaks non-root policy"),
        ("root", {"runAsNonRoot": True, "runAsUser": 5}, ""),
        ("root", {"runAsUser": 0}, ""),
    ],
)
def test_who_must_not_be_root_is_not(image: str, context: dict[str, Any], message: str):
    cluster = one_node(IMAGES)
    make_pod(cluster, image=image, securityContext=context)
    state = container(cluster)["state"]
    assert ("running" in state) == (not message)
    assert not message or state["waiting"]["message"].startswith(message)


def test_rules_of_a_container_restart_it_for_some_codes():
    cluster = one_node(IMAGES)
    rule = {"action": "Restart", "exitCodes": {"operator": "In", "values": [3]}}
    spec = {"restartPolicy": "Never"}
    make_pod(cluster, image="three", restartPolicy="Never", restartPolicyRules=[rule], spec=spec)
    cluster.run("6s")
    assert (restarts(cluster), cluster.get("pod", "p")["status"]["phase"]) == (1, "Running")


def test_a_rule_may_restart_all_containers():
    cluster = one_node(IMAGES)
    rule = {"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [3]}}
    three = {"name": "t", "image": "three", "restartPolicy": "Never", "restartPolicyRules": [rule]}
    spec = {"restartPolicy": "Never", "containers": [{"name": "c", "image": "app"}, three]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec})
    cluster.run("5s")
    both = cluster.get("pod", "p")["status"]["containerStatuses"]
    assert [(item["restartCount"], "running" in item["state"]) for item in both] == [(1, True), (1, True)]
    assert both[0]["lastState"]["terminated"]["reason"] == "RestartingAllContainers"


def test_an_image_that_changes_restarts_its_container():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="nginx:1.26")
    cluster.kubectl("set image pod/p c=nginx:1.27")
    assert (restarts(cluster), container(cluster)["image"]) == (1, "docker.io/library/nginx:1.27")
    assert told(cluster, "Killing") == ["Container c definition changed, will be restarted"]


@pytest.mark.parametrize(("image", "phase"), [("nginx:1.27", "Succeeded"), ("app", "Failed")])
def test_the_code_after_sigterm_depends_on_the_image(image: str, phase: str):
    cluster = one_node(IMAGES)
    body = {"name": "p", "finalizers": ["example.com/wait"]}
    spec = {"containers": [{"name": "c", "image": image}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": body, "spec": spec})
    cluster.delete("pod", "p")
    assert cluster.get("pod", "p")["status"]["phase"] == phase


def test_sidecars_stop_after_the_others_in_reverse_order():
    cluster = one_node(IMAGES)
    inits = [{"name": name, "image": "app", "restartPolicy": "Always"} for name in ("one", "two")]
    hook = {"preStop": {"sleep": {"seconds": 5}}}
    make_pod(cluster, lifecycle=hook, spec={"initContainers": inits})
    cluster.delete("pod", "p")
    assert told(cluster, "Killing") == ["Stopping container c"]
    cluster.run("5s")
    assert told(cluster, "Killing") == [f"Stopping container {name}" for name in ("c", "two", "one")]
    assert cluster.list("pods") == []


@pytest.mark.parametrize(
    ("hook", "seconds", "fails"),
    [
        ({"exec": {"command": ["sleep", "3"]}}, 3, False),
        ({"exec": {"command": ["false"]}}, 0, True),
        ({"httpGet": {"port": 80, "host": "10.99.0.1"}}, 0, True),
        ({"exec": {"command": ["nginx", "-s", "quit"]}}, 0, False),
        ({"sleep": {"seconds": 6}}, 6, False),
        ({"exec": {"command": ["sleep", "20"]}}, 7, False),
    ],
)
def test_a_pre_stop_hook_takes_its_time_within_the_grace_period(hook: dict[str, Any], seconds: int, fails: bool):
    cluster = one_node(IMAGES)
    ports = [{"containerPort": 1}]
    make_pod(cluster, lifecycle={"preStop": hook}, ports=ports, spec={"terminationGracePeriodSeconds": 7})
    cluster.delete("pod", "p")
    assert told(cluster, "FailedPreStopHook") == (["PreStopHook failed"] if fails else [])
    cluster.run(f"{seconds}s")
    assert cluster.list("pods") == []


def test_a_post_start_hook_that_fails_stops_the_container():
    cluster = one_node(IMAGES)
    make_pod(cluster, lifecycle={"postStart": {"exec": {"command": ["false"]}}})
    assert told(cluster, "FailedPostStartHook") == ["PostStartHook failed"]
    assert restarts(cluster) > 0


def test_a_pod_that_was_active_for_too_long_fails():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="stubborn", spec={"activeDeadlineSeconds": 20, "terminationGracePeriodSeconds": 5})
    cluster.run("20s")
    status = cluster.get("pod", "p")["status"]
    text = "Pod was active on the node longer than the specified deadline"
    assert (status["phase"], status["reason"], status["message"]) == ("Failed", "DeadlineExceeded", text)
    assert "running" in container(cluster)["state"]
    cluster.run("5s")
    assert container(cluster)["state"]["terminated"]["exitCode"] == 137
    assert told(cluster, "DeadlineExceeded") == [text]


def test_an_init_container_is_not_run_again_while_the_others_run():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="three", spec={"initContainers": [{"name": "i", "image": "busybox:1.36"}]})
    cluster.run("10m")
    assert container(cluster, field="initContainerStatuses")["restartCount"] == 0
    assert container(cluster, field="initContainerStatuses")["ready"]


def test_a_container_reports_what_it_was_given():
    """kubelet_pods.go convertToAPIContainerStatuses of 1.36: resources, mounts and user are part of the status."""
    cluster = one_node(IMAGES)
    resources = {"requests": {"cpu": "100m"}, "limits": {"memory": "1Gi"}}
    make_pod(cluster, resources=resources, securityContext={"runAsUser": 7})
    found = container(cluster)
    assert found["resources"] == {"requests": {"cpu": "100m", "memory": "1Gi"}, "limits": {"memory": "1Gi"}}
    assert found["allocatedResources"] == {"cpu": "100m", "memory": "1Gi"}
    assert found["user"] == {"linux": {"uid": 7, "gid": 0, "supplementalGroups": [0]}}
    assert found["volumeMounts"][0]["recursiveReadOnly"] == "Disabled"
    assert found["imageID"].startswith("docker.io/library/app@sha256:")


def test_processes_end_on_a_node_that_is_cut_off_and_are_reported_later():
    cluster = one_node(IMAGES)
    make_pod(cluster, image="done", spec={"restartPolicy": "Never"})
    cluster.stop_kubelet("n1")
    cluster.run("10s")
    assert cluster.get("pod", "p")["status"]["phase"] == "Running"
    cluster.start_kubelet("n1")
    assert cluster.get("pod", "p")["status"]["phase"] == "Succeeded"
    assert container(cluster)["state"]["terminated"]["finishedAt"] == "2026-01-01T00:00:05Z"


def test_a_deadline_that_passed_while_the_node_was_cut_off_counts_afterwards():
    cluster = one_node(IMAGES)
    make_pod(cluster, spec={"activeDeadlineSeconds": 20})
    cluster.stop_kubelet("n1")
    cluster.run("30s")
    assert cluster.get("pod", "p")["status"]["phase"] == "Running"
    cluster.start_kubelet("n1")
    assert cluster.get("pod", "p")["status"]["reason"] == "DeadlineExceeded"


def test_a_readiness_gate_of_others_is_heeded_when_it_opens():
    cluster = one_node(IMAGES)
    make_pod(cluster, spec={"readinessGates": [{"conditionType": "example.com/lb"}]})

    def is_ready() -> str:
        conditions = cluster.get("pod", "p")["status"]["conditions"]
        return next(item["status"] for item in conditions if item["type"] == "Ready")

    assert is_ready() == "False"
    patch = {"status": {"conditions": [{"type": "example.com/lb", "status": "True"}]}}
    cluster.patch("pod", "p", patch, subresource="status")
    assert is_ready() == "True"


def test_an_ephemeral_container_is_started_once_in_a_running_pod():
    cluster = one_node(IMAGES)
    make_pod(cluster)
    pod = cluster.get("pod", "p")
    spec = {**pod["spec"], "ephemeralContainers": [{"name": "debug", "image": "done"}]}
    cluster.internals.server.storage.write("pods", {**pod, "spec": spec})
    cluster.internals.settle()
    found = container(cluster, field="ephemeralContainerStatuses")
    assert ("running" in found["state"], found["restartCount"]) == (True, 0)
    cluster.run("10m")
    found = container(cluster, field="ephemeralContainerStatuses")
    assert (found["state"]["terminated"]["exitCode"], found["restartCount"]) == (0, 0)
    assert cluster.get("pod", "p")["status"]["phase"] == "Running"


def test_a_phase_that_others_wrote_ends_the_pod():
    """kubelet_pods.go generateAPIPodStatus: nothing leaves a terminal phase."""
    cluster = one_node(IMAGES)
    make_pod(cluster)
    cluster.patch("pod", "p", {"status": {"phase": "Failed", "reason": "Evicted"}}, subresource="status")
    cluster.run("5m")
    status = cluster.get("pod", "p")["status"]
    assert (status["phase"], status["reason"]) == ("Failed", "Evicted")
    assert "terminated" in container(cluster)["state"]


@pytest.mark.parametrize("command", ["cd /tmp", "export MODE=test", "jq .", "sudo id", "less /etc/hostname"])
def test_nginx_has_neither_shell_builtins_nor_other_tools_as_programs(command: str):
    output = Cluster(nodes=1).shell(f"kubectl run web --image=nginx:1.27; kubectl exec web -- {command}")
    assert "executable file not found" in output.stderr


def test_exec_and_logs_choose_a_ready_pod_of_a_deployment():
    for name in ("web", "shop", "api"):
        cluster = Cluster(nodes=1)
        cluster.shell(f"kubectl create deployment {name} --image=nginx:1.27")
        cluster.shell(f"kubectl set image deployment/{name} nginx=nginx:1.277; sleep 5")
        assert cluster.shell(f"kubectl exec deployment/{name} -- true && kubectl logs deployment/{name}").ok


def test_the_previous_log_of_nginx_has_the_probes_that_failed():
    probe = '{"name": "web", "image": "nginx:1.27", "livenessProbe": {"httpGet": {"path": "/healthz", "port": 80}}}'
    cluster = Cluster(nodes=1)
    cluster.shell(f"""kubectl run web --image=nginx:1.27 --overrides='{{"spec": {{"containers": [{probe}]}}}}'""")
    assert cluster.shell("sleep 25; kubectl logs web --previous").stdout.count('"GET /healthz HTTP/1.1" 404') == 3


def test_a_disk_that_dd_has_filled_has_no_room_for_other_files():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run box --image=busybox:1.37 -- sleep 1d")
    output = cluster.shell("kubectl exec box -- sh -c 'fallocate -l 64M /dev/shm/big; echo a > /dev/shm/small'")
    assert "No space left on device" in output.stderr


def test_the_name_of_a_pod_from_run_with_rm_is_free_after_exit():
    command = "echo exit | kubectl run box --rm -i --image=busybox:1.37 -- sh"
    assert Cluster.from_config({"nodes": 1, "start_delays": True}).shell(f"{command}; sleep 1; {command}").ok


def test_a_script_from_kubectl_cp_can_be_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.chdir(tmp_path)
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run box --image=busybox:1.37 -- sleep 1d; printf '#!/bin/sh\\necho hi\\n' > run.sh")
    assert cluster.shell("kubectl cp run.sh box:/tmp; kubectl exec box -- /tmp/run.sh").stdout == "hi\n"


def test_a_file_without_read_permission_is_not_readable_for_test():
    cluster = Cluster(nodes=1)
    overrides = '{"spec": {"securityContext": {"runAsUser": 1001}}}'
    cluster.shell(f"kubectl run box --image=busybox:1.37 --overrides='{overrides}' -- sleep 1d")
    script = "cd /tmp; touch a; test -r a; echo $?; chmod 200 a; test -r a; echo $?"
    assert cluster.shell(f"kubectl exec box -- sh -c '{script}'").stdout == "0\n1\n"


@pytest.mark.parametrize(("policy", "groups"), [("Merge", "3000 500"), ("Strict", "3000")])
def test_a_user_has_the_groups_that_the_image_assigns_unless_the_policy_is_strict(
    policy: str, groups: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    context = {"runAsUser": 1000, "runAsGroup": 3000, "supplementalGroupsPolicy": policy}
    accounts = "addgroup -g 500 art && adduser -D -u 1000 ann && addgroup ann art"
    cluster = Cluster(nodes=1)
    (tmp_path / "Dockerfile").write_text(f"FROM alpine:3.22\nRUN {accounts}\n")
    monkeypatch.chdir(tmp_path)
    assert cluster.shell("docker build -t own:1 .").ok
    for name, image in (("own", "own:1"), ("other", "example.com/other:1")):
        overrides = json.dumps({"spec": {"securityContext": context}})
        cluster.kubectl(f"run {name} --image={image} --overrides='{overrides}' -- sleep 1000")
    assert cluster.shell("kubectl exec own -- id -G").stdout == f"{groups}\n"
    assert any("/etc/group" in note for note in cluster.shell("kubectl exec other -- id -G").notes)


def test_a_built_image_counts_as_loaded_and_is_assumed_to_be_pushed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    (tmp_path / "Dockerfile").write_text('FROM alpine:3.22\nCMD ["sleep", "1000"]\n')
    monkeypatch.chdir(tmp_path)
    cluster = Cluster(nodes=1)
    loaded = cluster.shell("docker build -t own .; kubectl run a --image=own --image-pull-policy=Never; kubectl get po")
    assert ("Running" in loaded.stdout, loaded.notes) == (True, ())
    assert "assumed to have been pushed" in cluster.shell("kubectl run b --image=own").notes[0]


def test_a_kubelet_reports_its_conditions_every_five_minutes():
    cluster = Cluster(nodes=1)
    cluster.run("12m")
    (node,) = cluster.list("nodes")
    assert {one["lastHeartbeatTime"] for one in node["status"]["conditions"]} == {"2026-01-01T00:10:00Z"}


def test_a_host_name_is_overridden_completely_and_has_at_most_64_characters():
    cluster = Cluster(nodes=1)
    for name, spec in (
        ("a", {"hostnameOverride": "x.example"}),
        ("b", {"hostname": "b" * 50, "setHostnameAsFQDN": True}),
    ):
        overrides = json.dumps({"spec": {"subdomain": "web", **spec}})
        cluster.kubectl(f"run {name} --image=busybox --overrides='{overrides}' -- sleep 1000")
    assert cluster.kubectl("exec a -- hostname -f").stdout == "x.example\n"
    assert "ContainerCreating" in cluster.kubectl("get pod b").stdout
    assert "80 characters requested" in cluster.kubectl("describe pod b").stdout
