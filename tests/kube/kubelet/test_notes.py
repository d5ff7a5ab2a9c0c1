"""Every result is simulated, assumed with a note, or reported as not simulated."""

import json
import shlex
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.kube.shell.builtins import COMMAND_RUNNERS
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS
from k8scourse.session.actions import Action
from k8scourse.session.session import Session
from k8scourse.views.live.details import details
from k8scourse.views.live.object_keys import key_of
from k8scourse.views.live.scene import Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.transcript import Transcript

RUN_UNKNOWN = "kubectl create deployment app --image=myuser/myapp:v1 --replicas=2"
TAKE_ANY_ARGUMENT = {"true", ":", "echo", "printf", "test", "[", "[[", "expr"}


@pytest.fixture(scope="module")
def toolbox() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run box --image=example.com/toolbox:1 -- sleep 1d")
    return cluster


@pytest.mark.parametrize("program", sorted({*KNOWN_PROGRAMS, *COMMAND_RUNNERS} - TAKE_ANY_ARGUMENT))
def test_no_program_succeeds_in_silence_with_an_unknown_option(toolbox: Cluster, program: str):
    output = toolbox.fork().shell(f"kubectl exec box -- timeout 5 {program} --no-such-option")
    assert output.exit_code != 0 or output.notes, output


@pytest.mark.parametrize(
    "command",
    [
        "curl -s app",
        "curl -s -o /dev/null -w '%{http_code}' app",
        "wget -qO- http://example.com",
        "sh -c 'echo PING | nc app 80'",
        "psql -h app -p 80 -c 'select 1'",
        "tar czf /tmp/backup.tgz /etc",
        "git status",
        "nginx -t",
        "sysctl net.ipv4.ip_forward",
        "find /etc -name '*.conf'",
    ],
)
def test_a_command_whose_result_is_not_simulated_fails_every_time(toolbox: Cluster, command: str):
    cluster = toolbox.fork()
    cluster.shell("kubectl run app --image=example.com/app:1 --port=80 --expose")
    for output in (cluster.shell(f"kubectl exec box -- {command}"), cluster.kubectl(f"exec box -- {command}")):
        assert (output.exit_code != 0, output.stdout, bool(output.missing)) == (True, "", True)


def test_what_is_not_simulated_is_noted_if_the_error_message_is_discarded(toolbox: Cluster):
    cluster = toolbox.fork()
    for _ in range(2):
        output = cluster.shell("kubectl exec box -- curl http://example.com 2>/dev/null || echo blocked")
        assert any("reached the host" in note for note in output.notes)


def test_an_assumption_is_noted_once_and_outside_the_streams():
    cluster = Cluster(nodes=1)
    output = cluster.shell(RUN_UNKNOWN)
    assert output.terminal == "deployment.apps/app created\n"
    assert len(output.notes) == 1
    assert "myuser/myapp:v1" in output.notes[0]
    assert cluster.shell("kubectl scale deployment app --replicas=3").notes == ()


def test_a_note_appears_below_a_cell_in_the_picture_and_in_a_session():
    cluster = Cluster(nodes=1)
    entries = cluster.terminal().transcript(RUN_UNKNOWN)
    note = entries[0][1].notes[0]
    assert note in Transcript(entries)._repr_html_()
    assert note in details(cluster, key_of(cluster.list("pods")[0]), SceneBuilder(), Scene(), lambda lessons: [])
    assert note in Session(Cluster(nodes=1)).apply(Action("line", RUN_UNKNOWN))


def test_a_program_that_is_assumed_to_complete_is_noted_even_if_its_pod_is_gone():
    output = Cluster(nodes=1).shell("kubectl run app -i --rm --restart=Never --image=node:22 -- node server.js")
    assert any(note.startswith("node ") for note in output.notes)


@pytest.mark.parametrize("image", ["nginx:1.27", "registry.example/shop:1", "declared:1"])
def test_known_and_declared_images_need_no_note(image: str):
    cluster = Cluster(addons=["minikube"], images={"declared": {}})
    assert cluster.shell(f"kubectl run app --image={image}").notes == ()


def test_the_program_of_a_built_image_is_noted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    (tmp_path / "Dockerfile").write_text('FROM node:24\nCOPY Dockerfile /app.js\nCMD ["node", "/app.js"]\n')
    monkeypatch.chdir(tmp_path)
    notes = Cluster(nodes=1).shell("docker build -t own:1 .; kubectl run own --image=own:1").notes
    assert any(note.startswith("node /app.js") for note in notes)


@pytest.mark.parametrize(("image", "command"), [("busybox", "env"), ("busybox", "ls /"), ("nginx", "printenv HOME")])
def test_complete_output_needs_no_note(image: str, command: str):
    output = Cluster(nodes=1).shell(f"kubectl run p --image={image} -- sleep 99; kubectl exec p -- {command}")
    assert (output.ok, output.notes) == (True, ())


def test_an_image_is_not_assumed_to_have_its_own_entrypoint():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run p --image=bitnami/kubectl:1.33 --command -- sleep 99")
    assert cluster.shell("kubectl exec p -- kubectl get pods").notes == ()
    assert cluster.shell("kubectl exec p -- sh -c true").notes


def test_installing_packages_is_noted_and_makes_unknown_programs_available():
    cluster = Cluster(nodes=1)
    cluster.shell(
        "kubectl run box --image=alpine:3.22 -- sleep 1d; kubectl run web --image=nginx:1.27 --port=80 --expose"
    )
    assert "executable file not found" in cluster.shell("kubectl exec box -- curl -s web").stderr
    assert cluster.shell("kubectl exec box -- apk add curl").notes
    assert "Welcome to nginx" in cluster.shell("kubectl exec box -- curl -s web").stdout


@pytest.mark.parametrize("command", ["nginx -v", "ls /usr/bin", "ls /etc"])
def test_what_a_real_container_would_print_is_reported_as_not_simulated(command: str):
    output = Cluster(nodes=1).shell(f"kubectl run web --image=nginx:1.27; kubectl exec web -- {command}")
    assert output.unsupported
    assert not output.ok


def test_the_kubeconfig_file_is_not_reported_as_missing():
    assert Cluster(nodes=0).shell("cat ~/.kube/config").unsupported


@pytest.mark.parametrize(("image", "is_noted"), [("redis:7.4", True), ("busybox:1.37 -- sleep 1d", False)])
def test_an_empty_log_is_noted_unless_it_is_really_empty(image: str, is_noted: bool):
    output = Cluster(nodes=1).shell(f"kubectl run app --image={image}; kubectl logs app")
    assert any("the log of" in note for note in output.notes) == is_noted


def test_an_init_container_with_unsupported_syntax_completes_as_its_note_says():
    script = "items=(a b); echo ${items[0]}"
    overrides = json.dumps(
        {"spec": {"initContainers": [{"name": "i", "image": "bash:5", "args": ["bash", "-c", script]}]}}
    )
    cluster = Cluster(nodes=1)
    output = cluster.shell(f"kubectl run app --image=nginx:1.27 --overrides='{overrides}'")
    assert any("assumed to exit successfully" in note for note in output.notes)
    assert cluster.get("pod", "app")["status"]["phase"] == "Running"


def run_script(script: str, image: str = "busybox:1.37") -> str:
    """Return the command that starts a Pod named app with this script."""
    return f"kubectl run app --image={image} --command -- sh -c {shlex.quote(script)}"


@pytest.mark.parametrize(
    "script",
    [
        "while true; do httpd -f; sleep 1; done",
        "sleep 1h; while true; do sleep 5; httpd -f; done",
        "httpd -f & wait",
        "timeout 5 httpd -f; sleep 1d",
    ],
)
def test_an_unknown_program_is_noted_wherever_a_script_runs_it(script: str):
    assert any(note.startswith("httpd ") for note in Cluster(nodes=1).shell(run_script(script)).notes)


def test_a_simulated_loop_needs_no_note():
    assert Cluster(nodes=1).shell(run_script("while true; do date >> /tmp/log; sleep 5; done")).notes == ()


def test_pods_with_the_same_container_get_the_notes_about_their_own_volumes():
    cluster = Cluster(nodes=1)
    notes = []
    for name, source in (("first", {"emptyDir": {}}), ("second", {"nfs": {"server": "nas", "path": "/"}})):
        container = {"name": "app", "image": "nginx:1.27", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
        overrides = json.dumps({"spec": {"containers": [container], "volumes": [{"name": "data", **source}]}})
        notes.append(cluster.shell(f"kubectl run {name} --image=nginx:1.27 --overrides='{overrides}'").notes)
    assert notes[0] == ()
    assert any("nfs" in note for note in notes[1])


@pytest.mark.parametrize("command", ["ps", "cp -v /etc/hosts /tmp", "wget -qS -O /dev/null localhost", "env", "ls /"])
def test_incomplete_output_is_noted_and_the_command_succeeds(command: str):
    output = Cluster(nodes=1).shell(f"kubectl run web --image=nginx:1.27-alpine; kubectl exec web -- {command}")
    assert output.ok
    assert any("omits" in note for note in output.notes)


def test_ps_needs_no_note_for_an_application_that_the_simulator_runs():
    output = Cluster(nodes=1).shell(
        "kubectl run web --image=photo-shop:1.0\n"
        "kubectl debug web -it -q --image=busybox:1.37 --profile=general --target=web -- ps"
    )
    assert "photo_shop" in output.stdout
    assert output.notes == ()


@pytest.mark.parametrize(
    "script",
    [
        "nginx",
        "echo $PPID",
        "echo a &> /tmp/log",
        "echo a > /dev/full",
        "printf %d abc",
        "sleep 5 & kill -STOP $!",
        "http_proxy=http://proxy curl localhost",
        "curl --retry 5 --retry-connrefused localhost:81",
        "echo '127.0.0.1 shop' >> /etc/hosts; curl shop",
    ],
)
def test_a_command_that_would_get_a_wrong_result_fails_as_not_simulated(script: str):
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run web --image=nginx:1.27")
    output = cluster.shell(f"kubectl exec web -- sh -c {shlex.quote(script)}")
    assert (output.ok, bool(output.missing)) == (False, True)


def test_the_pause_image_has_no_shell():
    output = Cluster(nodes=1).shell("kubectl run app --image=registry.k8s.io/pause:3.10; kubectl exec app -- sh")
    assert "executable file not found" in output.stderr


def test_the_empty_log_of_a_system_component_is_noted():
    output = Cluster(addons=["minikube"]).shell("kubectl logs -n kube-system -l k8s-app=kube-dns")
    assert any("the log of" in note for note in output.notes)


def test_a_file_that_a_server_may_have_written_to_its_volume_is_noted():
    container = {"name": "web", "image": "nginx:1.27", "volumeMounts": [{"name": "run", "mountPath": "/var/run"}]}
    overrides = json.dumps({"spec": {"containers": [container], "volumes": [{"name": "run", "emptyDir": {}}]}})
    cluster = Cluster(nodes=1)
    assert cluster.shell(f"kubectl run web --image=nginx:1.27 --overrides='{overrides}'").notes == ()
    assert cluster.shell("kubectl exec web -- cat /var/run/nginx.pid").notes


MISCONFIGURED_SERVER = """
{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {default.conf: "%s"}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {volumes: [{name: conf, configMap: {name: conf}}], containers:
  [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}},
    volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]}}
"""


@pytest.mark.parametrize("run", [Cluster.kubectl, lambda cluster, line, stdin: cluster.shell(f"kubectl {line}", stdin)])
def test_a_container_with_several_assumptions_gets_one_note(run) -> None:
    cluster = Cluster(nodes=1)
    (note,) = run(cluster, "apply -f -", MISCONFIGURED_SERVER % "nonsense").notes
    assumptions = cluster.explain("pod/web").unchecked
    assert len(assumptions) > 1
    assert all(assumption in note for assumption in assumptions)
    assert not run(cluster, "get pods", None).notes


@pytest.mark.parametrize("configuration", ["nonsense", "server { listen 80; nonsense }"])
def test_a_log_has_no_probes_whose_success_is_assumed(configuration: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(MISCONFIGURED_SERVER % configuration)
    cluster.run("30s")
    log = cluster.kubectl("logs web")
    assert log.ok
    assert "kube-probe" not in log.stdout
    assert len(log.notes) == 1
