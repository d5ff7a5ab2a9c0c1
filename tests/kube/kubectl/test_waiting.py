"""A blocked command gives control back wherever it was entered, and keeps what it has done."""

import signal
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.cli.shell import interact
from k8scourse.course import Attempt
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import EventSourcedSession, Sandbox

SETUP = """kubectl create deployment till --image=nginx
kubectl create pdb till --selector=app=till --min-available=1
kubectl create deployment paused --image=nginx
kubectl rollout pause deployment paused
kubectl set image deployment/paused nginx=nginx:1.28
kubectl run held --image=nginx
kubectl patch pod held -p '{"metadata": {"finalizers": ["example.com/keep"]}}'
kubectl get pod held -o yaml > held.yaml
sleep 20"""
DRAIN = "drain -l kubernetes.io/os=linux --ignore-daemonsets --pod-selector="
BLOCKED = {
    f"{DRAIN}app=till": "permission to evict pod default/till-",
    f"{DRAIN}run=held --force": "pod default/held, which is being deleted",
    f"{DRAIN}run=held --force --disable-eviction": "pod default/held, which is being deleted",
    "delete pod held": "pods/held, which is being deleted",
    "replace --force -f held.yaml": "pods/held, which is being deleted",
    "rollout status deployment/paused": "the rollout of deployments/paused",
    "wait --for=delete pod/held --timeout=-1s": "the deletion of pods/held",
    "debug held -it --image=busybox -- no-such-program": "pods/held to start the container",
}
BUSY = "kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true"
Place = tuple[Callable[[], Cluster], Callable[[str], object]]


def in_python(_: Path) -> Place:
    cluster = Cluster.from_config({})
    return lambda: cluster, cluster.shell


def in_a_cell(_: Path) -> Place:
    cluster = Cluster.from_config({})
    return lambda: cluster, cluster.terminal().run


def in_a_session(open_session: Callable[[Path], EventSourcedSession]) -> Callable[[Path], Place]:
    def enter(folder: Path) -> Place:
        session = open_session(folder)
        return lambda: session.cluster, session.run

    return enter


SESSIONS: dict[str, Callable[[Path], EventSourcedSession]] = {
    "a lesson's terminal": lambda _: Sandbox(Cluster.from_config({})),
    "the Sandbox": open_sandbox,
    "a task": lambda folder: Attempt.open("concepts/ready-but-refused", folder),
}
PLACES = {"Python": in_python, "a cell": in_a_cell, **{name: in_a_session(start) for name, start in SESSIONS.items()}}


@pytest.mark.parametrize(
    "place", [pytest.param(name, marks=() if name == "Python" else pytest.mark.slow) for name in PLACES]
)
@pytest.mark.parametrize("command", BLOCKED)
def test_a_blocked_command_stops_after_ten_minutes_and_says_what_for(place: str, command: str, tmp_path: Path) -> None:
    cluster, run = PLACES[place](tmp_path)
    run(SETUP)
    start = cluster().time
    printed = str(run(f"kubectl {command}; echo status $?"))
    assert f"A real kubectl would still be waiting for {BLOCKED[command]}" in printed
    assert "status 1" in printed
    assert cluster().time - start == timedelta(minutes=10)
    assert ("deletionTimestamp" in cluster().get("pod", "held")["metadata"]) == ("being deleted" in BLOCKED[command])


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1})
    cluster.shell(SETUP, check=True)
    return cluster


@pytest.mark.parametrize("command", ["delete pod held", f"{DRAIN}app=till"])
@pytest.mark.parametrize("seconds", [30, 7 * 86_400])
def test_the_users_own_timeout_counts(cluster: Cluster, command: str, seconds: int) -> None:
    start = cluster.time
    output = cluster.kubectl(f"{command} --timeout={seconds}s")
    assert cluster.time - start == timedelta(seconds=seconds)
    assert not output.ok and "simulator" not in output.stderr


@pytest.mark.parametrize(
    "loop",
    [
        "until COMMAND; do echo again; done",
        "while true; do COMMAND 2>/dev/null; echo again; sleep 5; done",
        "for attempt in 1 2 3; do COMMAND | cat; echo again; done",
        "for ((i = 0; i < 3; i++)); do result=$(COMMAND); echo again; done",
        "retry() { (COMMAND) || echo again; }; while :; do for i in 1 2; do retry; done; done",
        "until bash -c 'COMMAND'; do echo again; done",
        "timeout 1h watch -t 'COMMAND; echo again'",
        "seq 3 | xargs -n1 sh -c 'COMMAND; echo again'",
        "seq 3 | xargs -I{} COMMAND",
    ],
)
def test_a_blocked_command_ends_its_loop_and_the_rest_of_the_line(cluster: Cluster, loop: str) -> None:
    start = cluster.time
    output = cluster.shell(loop.replace("COMMAND", f"kubectl {DRAIN}app=till >/dev/null") + "; echo went on")
    assert cluster.time - start == timedelta(minutes=10)
    assert (output.stdout, output.exit_code) == ("", 1)
    assert output.stderr.splitlines()[-1].startswith("bash: ")
    assert cluster.shell("kubectl delete pod held >/dev/null; echo went on").stdout == "went on\n"


def test_xargs_is_no_loop_if_it_runs_one_command(cluster: Cluster) -> None:
    assert cluster.shell("echo held | xargs kubectl delete pod >/dev/null; echo went on").stdout == "went on\n"


def test_a_blocked_command_ends_only_the_loops_of_its_own_job(cluster: Cluster) -> None:
    blocked = "kubectl delete pod held >/dev/null"
    output = cluster.shell(f"until {blocked}; do :; done &\nfor i in 1 2; do ({blocked}; echo $i) & wait; done; jobs")
    assert output.stdout.split()[:2] == ["1", "2"]
    assert output.ok and "Running" not in output.stdout


@pytest.mark.parametrize("command", ["wait --for=delete pod/held", f"{DRAIN}app=till"])
def test_a_loop_that_retries_after_each_timeout_ends_after_an_hour(cluster: Cluster, command: str) -> None:
    start = cluster.time
    assert not cluster.shell(f"until kubectl {command} --timeout=5m; do :; done; true").ok
    assert cluster.time - start == timedelta(hours=1)


def test_a_loop_around_the_timeout_program_ends_after_an_hour(cluster: Cluster) -> None:
    start = cluster.time
    assert not cluster.shell("until timeout 5m kubectl delete pod held; do :; done; true").ok
    assert cluster.time - start == timedelta(hours=1)


def test_a_loop_goes_on_after_a_timeout_that_the_user_has_chosen(cluster: Cluster) -> None:
    cluster.shell("(sleep 1500; kubectl delete pdb till) &")
    cluster.shell(f"until kubectl {DRAIN}app=till --timeout=10m; do sleep 5; done", check=True)


@pytest.mark.slow
def test_a_saved_loop_of_an_earlier_release_is_replayed_with_a_notice(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.run(SETUP)
    start = sandbox.cluster.time
    sandbox.do(Action("line", "until kubectl delete pod held; do sleep 5; done"))
    # Earlier releases were still in the loop at this point.
    for action in (Action("poll", seconds=4), Action("interrupt"), Action("line", "kubectl create configmap later")):
        sandbox.do(action)
    sandbox.remember("opened version", "0.6.0")
    reopened = open_sandbox(tmp_path)
    assert len(reopened.notices) == 1
    assert reopened.cluster.time - start < timedelta(minutes=11)
    assert reopened.cluster.get("configmap", "later")


def test_a_drain_ends_at_its_first_attempt_after_the_budget_is_gone(cluster: Cluster) -> None:
    start = cluster.time
    cluster.shell(f"(sleep 202; kubectl delete pdb till) &\nkubectl {DRAIN}app=till", check=True)
    assert cluster.time - start == timedelta(seconds=205)


def test_a_stalled_rollout_reports_its_own_deadline_and_a_slow_one_finishes(cluster: Cluster) -> None:
    def roll_out(spec: str) -> str:
        cluster.kubectl(["patch", "deployment/till", "-p", f"spec: {spec}"], check=True)
        return str(cluster.kubectl("rollout status deployment/till"))

    assert "successfully rolled out" in roll_out("{replicas: 3}")
    assert "successfully rolled out" in roll_out("{minReadySeconds: 400, template: {metadata: {labels: {a: b}}}}")
    assert "exceeded its progress deadline" in roll_out("{template: {spec: {nodeSelector: {a: b}}}}")


@pytest.mark.slow
@pytest.mark.parametrize("place", SESSIONS)
def test_ctrl_c_ends_a_long_wait_and_is_replayed(place: str, tmp_path: Path) -> None:
    session = SESSIONS[place](tmp_path)
    session.run(f"{SETUP}\n{BUSY}")
    start = session.cluster.time
    assert "deleted" in session.do(Action("line", "kubectl delete pod held --timeout=100h; echo went on"))
    assert session.session.terminal.running
    assert "went on" not in session.do(Action("poll", seconds=1)) + session.do(Action("interrupt"))
    assert session.session.terminal.exit_code == 130
    end = session.cluster.time
    assert end - start < timedelta(hours=2)
    session.run("kubectl create configmap later")
    session.undo()
    assert session.cluster.time == end
    assert "deletionTimestamp" in session.cluster.get("pod", "held")["metadata"]


@pytest.mark.slow
def test_ctrl_c_in_the_shell_waits_until_the_controllers_have_finished(cluster: Cluster) -> None:
    cluster.shell(BUSY)
    lines = iter(["kubectl delete pod held --timeout=100h", "exit $?"])
    signals = iter([signal.SIGINT])
    cluster.watch("jobs", lambda *_: [signal.raise_signal(number) for number in signals])
    assert interact(sandbox_terminal(cluster), lambda _: next(lines)) == 130
    assert cluster.list("jobs")[-1]["status"]["startTime"]


@pytest.mark.parametrize(
    "command",
    [
        "scale deployment till --replicas=1000000",
        "create deployment many --image=nginx --replicas=1000000",
        "autoscale deployment till --min=1000000 --max=1000000",
    ],
)
def test_too_many_pods_are_declined_as_the_simulators_limit(cluster: Cluster, command: str) -> None:
    revision = cluster.revision
    assert "the simulator runs at most 5000 Pods" in cluster.kubectl(command).stderr
    assert cluster.revision == revision
