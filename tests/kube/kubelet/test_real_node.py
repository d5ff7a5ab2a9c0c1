"""Compares the simulator with output that was recorded on a real node."""

import json
import re
import shlex
from pathlib import Path
from typing import Any

import pytest
import yaml

from k8scourse import Cluster

RECORDING = yaml.safe_load(Path(__file__).with_name("real_node.yaml").read_text(encoding="utf-8"))


@pytest.mark.slow
@pytest.mark.parametrize("start_delays", [False, True])
@pytest.mark.parametrize("probe", RECORDING["probes"], ids=lambda probe: probe["id"])
def test_a_script_prints_what_it_printed_on_a_real_node(probe: dict[str, Any], start_delays: bool):
    script = "".join(RECORDING["setups"][name] for name in probe.get("setup", ())) + probe["script"]
    simulated = Cluster.from_config({"nodes": 1, "start_delays": start_delays}).shell(script).terminal
    for pattern in probe["expect"]:
        assert re.search(pattern, probe["real"], re.MULTILINE)
        assert re.search(pattern, simulated, re.MULTILINE), simulated


def test_commands_in_a_container_have_their_real_output_and_exit_code():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run b --image=busybox:1.37 -- sleep 1d")
    recorded = yaml.safe_load(Path(__file__).with_name("real_commands.yaml").read_text(encoding="utf-8"))
    for command, code, text in recorded:
        output = cluster.shell(f"kubectl exec b -- sh -c {shlex.quote(command)}")
        printed = output.terminal.removesuffix(f"command terminated with exit code {code}\n")
        assert (output.exit_code, printed.split()) == (code, text.split()), command


def test_a_service_that_is_created_after_a_container_has_started_is_not_in_its_environment():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web")
    output = cluster.shell("kubectl expose pod web --port=80; kubectl exec web -- env")
    assert "KUBERNETES_SERVICE_HOST=" in output.stdout
    assert "WEB_SERVICE_HOST=" not in output.stdout


@pytest.mark.parametrize(
    ("arguments", "log"), [("-- sh -c 'set -x; echo hi'", "+ echo hi\nhi\n"), ("--command -- 'sleep 3600'", "")]
)
def test_a_log_has_the_trace_of_a_shell_but_not_the_runtime_error(arguments: str, log: str):
    cluster = Cluster(nodes=1)
    cluster.shell(f"kubectl run app --image=busybox:1.37 --restart=Never {arguments}")
    assert cluster.shell("kubectl logs app").terminal == log


def test_busybox_nslookup_finds_a_short_name_but_fails_for_the_other_search_domains():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create service clusterip db --tcp=80; kubectl run box --image=busybox:1.37 -- sleep 1d")
    output = cluster.shell("kubectl exec box -- nslookup db")
    assert "Name:\tdb.default.svc.cluster.local" in output.stdout
    assert output.exit_code == 1


def test_a_line_stays_in_the_log_if_the_network_changes_in_the_instant_of_its_request():
    cluster = Cluster(nodes=1)
    script = "until nslookup db.default.svc.cluster.local >/dev/null; do echo waiting; sleep 2; done; echo found"
    cluster.shell(f"kubectl run box --image=busybox:1.37 --restart=Never -- sh -c '{script}'; sleep 2")
    before = cluster.shell("kubectl logs box").stdout
    after = cluster.shell("kubectl create service clusterip db --tcp=80 >/dev/null; sleep 2; kubectl logs box").stdout
    assert (before, after) == ("waiting\nwaiting\n", "waiting\nwaiting\nfound\n")


def test_the_access_log_keeps_the_status_that_each_probe_got():
    cluster = Cluster(nodes=1)
    probe = {"httpGet": {"path": "/up", "port": 80}, "periodSeconds": 10}
    spec = {"containers": [{"name": "web", "image": "nginx:1.27", "readinessProbe": probe}]}
    cluster.shell(f"kubectl run web --image=nginx:1.27 --overrides='{json.dumps({'spec': spec})}'; sleep 15")
    cluster.shell("kubectl exec web -- touch /usr/share/nginx/html/up; sleep 20")
    assert re.findall(r'HTTP/1.1" (\d+)', cluster.shell("kubectl logs web").stdout) == ["404", "404", "200", "200"]


def test_only_the_components_of_kubernetes_run_in_kube_system_without_a_note():
    output = Cluster(nodes=1).shell("kubectl run scaler -n kube-system --image=registry.k8s.io/cpa/autoscaler:1.8.4")
    assert "is not known" in output.notes[0]


def test_the_empty_log_of_a_program_that_is_not_simulated_has_a_note():
    cluster = Cluster(nodes=1)
    cluster.shell(
        "kubectl create job pi --image=perl:5.34.0 -- perl -e 'print 3'; kubectl run box --image=busybox -- sleep 9"
    )
    assert "lacks the output" in cluster.shell("kubectl logs job/pi").notes[0]
    assert not cluster.shell("kubectl logs box").notes


def test_the_log_of_tail_has_a_note_once_its_file_has_been_rotated():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run box --image=busybox:1.37 -- sh -c 'echo old > /tmp/log; tail -F /tmp/log'")
    assert not cluster.shell("kubectl exec box -- sh -c 'echo more >> /tmp/log'; kubectl logs box").notes
    output = cluster.shell("kubectl exec box -- sh -c 'mv /tmp/log /tmp/1; echo newer > /tmp/log'; kubectl logs box")
    assert output.stdout.endswith("newer\n")
    assert "/tmp/log was renamed" in output.notes[0]


@pytest.mark.parametrize(
    ("context", "expected"),
    [
        ({}, "-rw-r--r-- 0 0"),
        ({"runAsUser": 1000}, "-rw------- 1000 0"),
        ({"fsGroup": 2000}, "-rw-r----- 0 2000"),
    ],
)
def test_a_token_is_private_if_the_pod_names_its_reader(context: dict[str, int], expected: str):
    cluster = Cluster(nodes=1)
    overrides = json.dumps({"spec": {"securityContext": context}})
    cluster.shell(f"kubectl run box --image=busybox:1.37 --overrides='{overrides}' -- sleep 1d")
    token = "/var/run/secrets/kubernetes.io/serviceaccount/token"
    mode, _, user, group, *_ = cluster.shell(f"kubectl exec box -- ls -lnL {token}").stdout.split()
    assert f"{mode} {user} {group}" == expected
    assert cluster.shell(f"kubectl exec box -- cat {token}").exit_code == 0


@pytest.mark.parametrize(
    ("directory", "program", "starts"),
    [
        ("/", "bin/sh", True),
        ("/bin", "./sh", True),
        ("/tmp", "../bin/sh", True),
        ("/tmp", "bin/sh", False),
        ("/", "bin/absent", False),
    ],
)
def test_the_path_of_a_program_starts_at_the_working_directory(directory: str, program: str, starts: bool):
    cluster = Cluster(nodes=1)
    create_busybox(cluster, {"workingDir": directory, "command": [program, "-c", "echo hello"]})
    ending = cluster.get("pod", "p")["status"]["containerStatuses"][0]["state"]["terminated"]
    assert ending["reason"] == ("Completed" if starts else "StartError")
    assert cluster.kubectl("logs p").stdout == ("hello\n" if starts else "")
    assert starts or f"stat {program}: no such file or directory" in ending["message"]


def test_a_shell_finds_a_program_by_its_relative_path():
    cluster = Cluster(nodes=1)
    create_busybox(cluster, {})
    script = "bin/echo hi; bin/absent; echo $?; cd /tmp; bin/echo hi; echo $?; ../bin/echo hi"
    assert cluster.kubectl(["exec", "p", "--", "bin/sh", "-c", script]).stdout.split() == ["hi", "127", "127", "hi"]


@pytest.mark.parametrize(("path", "sub_path"), [("/srv/album", ""), ("/data/x.txt", ""), ("/srv", "a/b")])
def test_a_missing_host_path_without_a_type_becomes_a_directory_of_root(path: str, sub_path: str):
    cluster = Cluster(nodes=1)
    mount = {"name": "host", "mountPath": "/album", "subPath": sub_path}
    create_busybox(cluster, {"volumeMounts": [mount]}, volumes=[{"name": "host", "hostPath": {"path": path}}])
    assert cluster.kubectl("exec p -- ls /album", check=True).stdout == ""
    mode, _, owner, *_ = cluster.kubectl("exec p -- ls -ld /album").stdout.split()
    assert (mode, owner) == ("drwxr-xr-x", "root")


def test_a_sub_path_needs_its_host_path_to_exist():
    cluster = Cluster(nodes=1)
    mount = {"name": "host", "mountPath": "/album", "subPath": "a"}
    create_busybox(cluster, {"volumeMounts": [mount]}, volumes=[{"name": "host", "hostPath": {"path": "/srv/missing"}}])
    assert cluster.get("pod", "p")["status"]["containerStatuses"][0]["state"]["waiting"] == {
        "reason": "CreateContainerConfigError",
        "message": "stat /srv/missing: no such file or directory",
    }


def create_busybox(cluster: Cluster, container: dict[str, Any], **spec: Any) -> None:
    container = {"name": "main", "image": "busybox", "command": ["sleep", "3600"], **container}
    spec = {"restartPolicy": "Never", "containers": [container], **spec}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec})
    cluster.run("30s")
