"""Scripts and interactive sessions on a cluster."""

import json
from collections.abc import Callable

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.request import Request, Response
from k8scourse.kube.kubectl import Output
from k8scourse.kube.machinery.status import forbidden
from k8scourse.kube.shell.machine import ProgramResult
from k8scourse.kube.terminal.guard import EtcdCommand

SECOND = 10**9


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1})
    assert cluster.shell("k run web --image=nginx:1.27 --port=80 --expose").ok
    return cluster


def test_an_alias_is_expanded_again_in_a_substitution_among_its_own_arguments(cluster):
    assert cluster.shell("k get $(k get ns default -o name) -o name").stdout == "namespace/default\n"


def test_state_persists_forks_and_is_restored(cluster):
    cluster.shell("mkdir d; cd d; X=1; alias show='echo $X $PWD'")
    fork, terminal = cluster.fork(), cluster.terminal()
    assert terminal.feed("X=2; show") == "2 /d\n"
    assert fork.shell("show; touch f; k create ns forked -o name").stdout == "1 /d\nnamespace/forked\n"
    assert cluster.shell("ls; k get ns forked").stdout == ""
    cluster.restore(fork)
    assert terminal.feed("show") == "1 /d\n"


def test_transcript_has_one_entry_per_command_line(cluster):
    entries = cluster.terminal().transcript("cat <<E\na\nE\n\nset -e; false\necho never")
    assert [(source, out.stdout, out.exit_code) for source, out in entries] == [
        ("cat <<E\na\nE", "a\n", 0),
        ("set -e; false", "", 1),
    ]
    assert cluster.shell("false; echo next").stdout == "next\n"


@pytest.mark.parametrize(
    ("script", "stdout", "seconds"),
    [
        ("mkdir d; cd d; k create cm a --dry-run=client -o yaml > a; k apply -f a", "configmap/a created\n", 0),
        (
            "k expose pod web --name=n --port=80 --type=NodePort >&2\n"
            "ip=$(k get nodes -o jsonpath={.items[0].status.addresses[0].address})\n"
            "curl -s $ip:$(k get svc n -o jsonpath={..nodePort}) | grep -c '<title'; curl -s $ip:81; echo $?",
            "1\n7\n",
            0,
        ),
        ("k run a -qi --restart=Never --image=busybox -- grep -c ^nobody: /etc/passwd", "1\n", 0),
        (
            "k run v --image=nginx:1.27.3-alpine >&2; k port-forward v 82:80 >&2 & curl -sI localhost:82 | grep Server",
            "Server: nginx/1.27.3\r\n",
            0,
        ),
        ("echo hostname | k exec -i web -- sh", "web\n", 0),
        ("F=/usr/share/nginx/html/index.html; k exec web -- rm $F; k exec web -- test -e $F; echo $?", "1\n", 0),
        ("timeout 5 k version; timeout 5 kubectl wait --for=delete pod/web; echo $?", "124\n", 5),
        (
            "k create deploy d --image=nginx:99 >&2; timeout 6 kubectl rollout status deploy/d | cut -c-7",
            "Waiting\n",
            6,
        ),
        ("k run r --image=redis:8-alpine >&2; k exec r -- ps | awk '$1 == 1 {print $2}'", "redis\n", 0),
        (
            """k patch pod web -p '{"metadata":{"finalizers":["a/b"]}}' >&2
            k delete pod web >&2 & sleep 5; jobs | wc -l
            k patch pod web -p '{"metadata":{"finalizers":null}}' >&2; wait $!; echo $?""",
            "1\n0\n",
            5,
        ),
        ("timeout 7 kubectl get pods -w -o name", "pod/web\n", 7),
        ("(sleep 3; k create cm a) >/dev/null & k wait --for=create cm/a >/dev/null", "", 3),
        ("k run a -qi --restart=Never --image=busybox:1.37 -- sh -c 'sleep 2; echo x'", "x\n", 2),
        ("k run a --restart=Never --image=busybox -- sh -c 'echo 1; sleep 4; echo 2' >&2; k logs -f a", "1\n2\n", 4),
        (
            "k port-forward svc/web 81:80 >&2 & curl -s localhost:81 | grep -c '<title'; kill %1; curl localhost:81",
            "1\n",
            0,
        ),
        (
            "printf 'FROM alpine:3.24\\nRUN seq 3 | tac > f' > Dockerfile; docker build -t a:1 .\n"
            "k run a -qi --restart=Never --image=a:1 -- cat f",
            "3\n2\n1\n",
            0,
        ),
    ],
)
def test_script_output_and_duration(cluster, script, stdout, seconds):
    start, output = cluster.now, cluster.shell(script)
    assert (output.stdout, cluster.now - start) == (stdout, seconds * SECOND), output


@pytest.mark.parametrize("script", ["helm test web", "ls --bogus", "docker run x", "a=(1)", "k exec web -- frobnicate"])
def test_unsupported_commands_fail(cluster, script):
    output = cluster.shell(script)
    assert output.exit_code and output.missing


def test_kubectl_method_rejects_shell_operators(cluster):
    assert "cluster.shell" in cluster.kubectl("run a --image=nginx > a.yaml").stderr
    assert cluster.kubectl("annotate pod web 'a=b | c'").ok
    assert len(cluster.list("pods")) == 1


def test_continuation_and_interrupt(cluster):
    terminal = cluster.terminal()
    assert (terminal.feed("while true; do"), terminal.prompt) == ("", "> ")
    assert terminal.feed("echo x; sleep 1; done") == terminal.poll() == "x\n"
    assert terminal.running
    terminal.interrupt()
    assert (terminal.running, terminal.exit_code, terminal.prompt) == (False, 130, "$ ")


@pytest.mark.parametrize(
    "command", ["exec -it web -- sh", "run -it --rm a --image=busybox --restart=Never", "debug -it web --image=busybox"]
)
def test_shell_in_a_container(cluster, command):
    terminal = cluster.terminal()
    terminal.feed(f"kubectl {command}\ncd /tmp; echo a > file\nsleep infinity")
    terminal.interrupt()
    assert (terminal.prompt, terminal.feed("cat file")) == ("/tmp # ", "a\n")
    assert terminal.complete("cat f").candidates == ["file"]
    terminal.feed("exit")
    assert (terminal.prompt, terminal.exit_code, len(cluster.list("pods"))) == ("$ ", 0, 1)


def test_editor_reopens_after_an_invalid_edit(cluster):
    terminal = cluster.terminal()
    terminal.feed("k edit svc web && vi note")
    text = terminal.editor.text
    terminal.save("a: [")
    terminal.save(text.replace("port: 80", "port: 99999"))
    assert terminal.save(terminal.editor.text.replace("port: 99999", "port: 81")) == "service/web edited\n"
    terminal.save("done")
    assert cluster.workspace.read_text("note") == "done"


@pytest.mark.parametrize(
    ("line", "rest"),
    [
        ("kubec", "tl"),
        ("k rollout un", "do"),
        ("k get deplo", "yments"),
        ("k get svc/w", "eb"),
        ("ls; k logs ", "web"),
        ("k get po --show-l", "abels"),
        ("k -n kube-s", "ystem"),
        ("etcdctl member l", "ist"),
    ],
)
def test_completion(cluster, line, rest):
    start, [candidate] = cluster.terminal().complete(line)
    assert line[:start] + candidate == line + rest


class ReadOnlyGuard:
    def request(self, request: Request, send: Callable[[Request], Response]) -> Response:
        if request.method == "GET":
            return send(request)
        return Response(403, forbidden("", "", "read only").status)

    def etcdctl(self, command: EtcdCommand, run: Callable[[], Output]) -> Output:
        return Output(stderr="read only\n", exit_code=1) if command.is_write else run()


@pytest.mark.parametrize(
    "command",
    [
        "kubectl create namespace shop",
        "etcdctl put a b",
        "kubectl exec -n kube-system etcd-controlplane -- etcdctl put a b",
    ],
)
def test_a_guard_refuses_writes_in_lines_and_scripts_of_its_own_session_only(command: str):
    cluster = Cluster.from_config({"addons": ["kubeadm"]})
    pki = "/etc/kubernetes/pki/etcd"
    command = command.replace("put", f"--cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key put")
    terminal = cluster.terminal(guard=ReadOnlyGuard())
    assert "read only" in terminal.feed(command)
    [(_, output)] = terminal.transcript(command)
    assert "read only" in output.stderr
    assert cluster.shell(command).ok


def test_a_separate_terminal_keeps_its_variables_and_programs_to_itself():
    cluster = Cluster.from_config({})
    terminal = cluster.terminal(programs={"greet": lambda words: ProgramResult(0, words[0])}, separate=True)
    assert terminal.feed("name=ann; greet $name") == "ann"
    assert cluster.shell("echo $name").stdout == "\n"
    assert cluster.shell("greet bob").is_unknown_command


def test_an_unknown_command_is_not_unsupported_even_if_its_message_is_discarded():
    cluster = Cluster.from_config({})
    assert not cluster.shell("kubctl get pods 2>/dev/null").unsupported
    assert cluster.shell("vi notes.txt 2>/dev/null").unsupported


@pytest.mark.parametrize(
    ("request_line", "body", "remaining"),
    [
        (
            "-X DELETE $API/apis/apps/v1/namespaces/default/deployments/app",
            {"propagationPolicy": "Orphan"},
            {"web", "app"},
        ),
        (
            "$API/api/v1/namespaces/default/pods/web/eviction",
            {"kind": "Eviction", "metadata": {"name": "web"}},
            {"app"},
        ),
    ],
)
def test_curl_sends_a_json_body_through_the_proxy(cluster, request_line, body, remaining):
    cluster.shell("kubectl create deployment app --image=nginx; kubectl proxy &\nAPI=localhost:8001")
    cluster.shell(f"curl {request_line} -H 'Content-Type: application/json' -d '{json.dumps(body)}'; sleep 60")
    assert {pod["metadata"]["name"][:3] for pod in cluster.list("pods")} == remaining


def test_a_background_command_that_waits_in_the_foreground_says_so(cluster):
    (note,) = cluster.shell("kubectl wait --for=delete pod/web --timeout=5s &").notes
    assert "cannot wait in the background" in note


@pytest.mark.slow
@pytest.mark.parametrize(
    "loop", ["while true", "while sleep 0.01", "while [ 1 ]", "while i=$((i+1))", "for i in $(seq 9000)"]
)
def test_a_typed_load_loop_is_declined_with_a_command_that_works(cluster, loop):
    terminal = cluster.terminal()
    terminal.feed("kubectl run crowd -it --image=busybox:1.36 -- sh")
    output = terminal.feed(f"{loop}; do wget -qO /dev/null web; done") + terminal.poll()
    assert not terminal.running
    assert terminal.feed("hostname; exit").startswith("crowd")
    assert cluster.shell(output.splitlines()[-1].replace("SERVICE", "web")).ok
    assert cluster.get("pod", "load")["status"]["phase"] == "Running"


@pytest.mark.slow
@pytest.mark.parametrize("login", ["", "kubectl exec -it web -- bash"])
def test_a_long_computation_can_be_interrupted_or_awaited(cluster, login):
    terminal = cluster.terminal()
    terminal.feed(login)
    count = "i=0; while [ $i -lt 3000 ]; do i=$((i+1)); done"
    terminal.feed(count)
    terminal.interrupt()
    assert 0 < int(terminal.feed("echo $i")) < 3000
    terminal.feed(count)
    assert terminal.feed("echo $i") == "3000\n"


@pytest.mark.slow
@pytest.mark.parametrize("body", ["i=$((i+1))", "sleep 1"])
def test_polling_does_not_lift_the_step_limit(cluster, body):
    terminal = cluster.terminal()
    terminal.feed(f"until [ -f never ]; do {body}; done")
    for _ in range(200):
        terminal.poll()
    assert not terminal.running


@pytest.mark.parametrize("start", ["bash", "source"])
@pytest.mark.parametrize(
    ("line", "folder"),
    [
        ('cd "$(dirname "${BASH_SOURCE[0]}")"', "/app/bin"),
        ('cd "${BASH_SOURCE%/*}/.."', "/app"),
        ('cd "$(cd -- "$(dirname -- "${BASH_SOURCE[0]:-$0}")" &>/dev/null && pwd -P)"', "/app/bin"),
        ('cd "$(git rev-parse --show-toplevel || echo app)"', "/app"),
        ('cd "$(dirname "$(git rev-parse --git-dir)")"', ""),
        ('cd "$(dirname "${BASH_SOURCE[1]}")"', ""),
        ("pushd app", ""),
    ],
)
def test_a_script_finds_its_folder_or_stops(cluster, start, line, folder):
    cluster.shell("mkdir -p app/bin")
    cluster.workspace.write_text("app/bin/up.sh", f"{line}\npwd\n")
    result = cluster.shell(f"{start} app/bin/up.sh")
    assert (result.stdout.strip(), result.ok) == (folder, bool(folder))


def test_help_lists_the_extra_programs(cluster):
    assert "course" in cluster.terminal(programs={"course": lambda words: ProgramResult()}).feed("help").split()


def test_a_series_of_requests_that_fits_the_step_limit_is_completed(cluster):
    assert cluster.shell("for i in $(seq 250); do curl -s web; done; echo $i").stdout == "250\n"


@pytest.mark.parametrize(
    "image", ["nicolaka/netshoot", "example.org/tools", "python:3.13 -- python", "ubuntu -- bash -l"]
)
def test_a_prompt_that_is_not_simulated_is_refused_and_saved_work_goes_on_outside(cluster, image):
    terminal = cluster.terminal()
    assert "not supported by the simulator" in terminal.feed(f"kubectl debug web -it --image={image}")
    assert terminal.idle and terminal.feed("echo $?") == "2\n"
    terminal.interrupt()  # Earlier releases waited here, so their logs have a Ctrl-C.
    assert terminal.feed("kubectl create namespace after -o name") == "namespace/after\n"
