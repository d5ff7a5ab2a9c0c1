"""Snapshots are only a cache: with them, a session is always in the state that a full replay of its log gives."""

import gc
import random
from functools import cache

import pytest

from k8scourse import Cluster
from k8scourse.checking.task_session import TaskSession
from k8scourse.course import Attempt
from k8scourse.course.sandbox.added_files import Upload
from k8scourse.course.sandbox.saved_sandbox import add_files, open_sandbox, sandbox_session
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.host.workspace.disk import DiskWorkspace
from k8scourse.kube.client.informers import Informers
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import EventSourcedSession, Sandbox
from k8scourse.session.manifest import open_alone
from k8scourse.session.session import Session, Snapshot
from k8scourse.session.snapshots import MAX_SNAPSHOTS
from k8scourse.simulation.engine import Engine, gc_paused

TASK = "taints/drain-while-open"
"""Its goals count the requests that have failed so far."""
SET_UP = "kubectl run box --image=nginx; kubectl wait --for=condition=Ready pod/box"
MOVES = (
    "kubectl create deployment d{n} --image=nginx:1.27 --replicas=2",
    "kubectl rollout restart deployment; kubectl get pods -o wide",
    "kubectl drain n{node} --ignore-daemonsets --force --pod-selector=run!=box --timeout=20s",
    "kubectl uncordon n{node}",
    "kubectl create configmap c{n} --from-literal=a=$RANDOM -o yaml > c{n}.yaml",
    "kubectl get configmaps",
    "kubectl config set-context other{n}",
    "mkdir -p d/{n}; echo {n} >> d/{n}/notes; echo {n} >> notes",
    "rm -r d notes",
    "printf '#!/bin/sh\\necho {n}' > run.sh; ./run.sh",
    "set -o pipefail; set -- {n}; readonly R{n}=1; export E={n}; alias a='echo {n}'",
    "echo 'FROM busybox' > Dockerfile; docker build -q -t app:{n} .",
    "nonsense",
    "(sleep 9; kubectl create configmap late{n}) &",
    "kubectl port-forward box 8080:80 &",
    "curl -sI localhost:8080; kill %%",
    "sleep 10; jobs",
    "kubectl exec -it box -- sh\necho {n} >> /tmp/notes",
    "bash\nINNER={n}",
    "exit",
    "vi notes",
    "cat <<EOF",
    "EOF",
)
LOOK = """
echo $? $! $RANDOM $1 $E $INNER; false | true; echo $?; alias; jobs; history; pwd; date; find . -type f; cat notes
./run.sh; docker images; kubectl config get-contexts; kubectl exec box -- cat /tmp/notes; curl -sI localhost:8080
kubectl create deployment last --image=nginx; sleep 30; kubectl get pods,configmaps,events -o wide
"""


@cache
def small_cluster():
    cluster = Cluster(nodes=3, workspace=MemoryWorkspace())
    cluster.run("5s")
    return cluster


def plain_session(_log):
    return Session(small_cluster().fork())


def on_disk(folder):
    folder.mkdir()
    cluster = Cluster(nodes=0, workspace=DiskWorkspace(folder))
    cluster.restore(small_cluster())
    return Sandbox(cluster)


def in_a_task(folder):
    attempt = Attempt.open(TASK, folder)
    return attempt, lambda: TaskSession(attempt.task, attempt.variant)


MODELS = {
    "task": in_a_task,
    "sandbox": lambda folder: (open_sandbox(folder), lambda: sandbox_session([])),
    "files on disk": lambda folder: (on_disk(folder / "own"), lambda: on_disk(folder / "other").session),
    "manifest": lambda _: (
        open_alone(small_cluster().fork(), None, "").sandbox,
        lambda: open_alone(small_cluster().fork(), None, "").sandbox.session,
    ),
}


def play(model, rng, number):
    terminal = model.session.terminal
    chance = rng.random()
    if chance < 0.2:
        model.undo()
        model.session.print("Undone")
    elif chance < 0.24 and model.session.changes:
        model.remove(rng.choice(model.session.changes))
    elif chance < 0.27:
        model.start_over()
        model.undo()
    elif chance < 0.37:
        model.do(Action("wait", seconds=rng.randint(1, 5)))
    elif terminal.editor:
        model.do(Action("edit", f"edited {number}\n"))
    elif chance < 0.47:
        model.do(Action("write", f"written {number}\n", rng.choice(["notes", "d/more"])))
    elif not terminal.idle and chance < 0.8:
        model.do(Action("eof"))
    else:
        model.run(rng.choice(MOVES).format(n=number, node=rng.randint(1, 3)))


def observed(session):
    view = session.cluster.view
    state = {
        "objects": [(key, record.value, record.mod_revision) for key, record in view.store.range("/registry/")],
        "clock": (view.now, view.steps, view.revision),
        "journal": [(entry.time, entry.revision, entry.reason.code, entry.reason.subject) for entry in view.journal],
        "screen": session.scrollback,
        "prompt": (session.terminal.prompt, session.terminal.editor is None),
        "files": {path: (text, session.files.original(path)) for path, text in session.files.texts().items()},
        "records": (session.actions, session.changes, session.successful_lines, session.shown),
    }
    if isinstance(session, TaskSession):
        state["task"] = [command.text for command in session.commands], session.violations, session.activity()
    return state


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("kind", MODELS)
def test_any_work_with_undo_gives_the_state_of_a_full_replay(kind, seed, tmp_path):
    rng = random.Random(f"{kind} {seed}")
    model, start = MODELS[kind](tmp_path)
    model.run(SET_UP)
    for number in range(50):
        play(model, rng, number)
    model.run("kubectl create configmap undone")
    model.undo()
    replayed = start()
    for action in model.action_log.actions:
        replayed.apply(action)
    assert observed(model.session) == observed(replayed)

    known = len(model.action_log.actions)
    model.do(Action("cancel"))
    model.run(LOOK)
    for action in model.action_log.actions[known:]:
        replayed.apply(action)
    assert observed(model.session) == observed(replayed)
    if isinstance(model, Attempt):
        assert model.check() == Attempt.open(TASK, tmp_path).check()


@pytest.fixture
def applied(monkeypatch):
    """The actions that any session performs."""
    actions = []
    apply = Session.apply
    monkeypatch.setattr(Session, "apply", lambda session, action: actions.append(action) or apply(session, action))
    return actions


def test_undo_repeats_nothing_however_long_the_log_is(applied):
    model = EventSourcedSession(plain_session, ActionLog())
    for number in range(40):
        model.run(f"echo {number} > notes")
    for _ in range(30):
        model.run("cat notes")
        model.do(Action("wait", seconds=1))
    applied.clear()
    model.undo()
    model.undo()
    model.start_over()
    model.undo()
    assert not applied
    assert model.run("cat notes").stdout == "37\n"


def test_undoing_everything_repeats_each_command_only_a_few_times(applied):
    model = EventSourcedSession(plain_session, ActionLog())
    for number in range(100):
        model.run(f"A={number}")
    applied.clear()
    while model.undo():
        pass
    assert len(applied) < 400


def test_undo_after_reopening_repeats_only_the_last_commands(applied):
    model = EventSourcedSession(plain_session, ActionLog())
    for number in range(100):
        model.run(f"A={number}")
    reopened = EventSourcedSession(plain_session, model.action_log)
    applied.clear()
    reopened.undo()
    assert len(applied) < 3


@pytest.mark.parametrize("ending", ["kill %1", "kubectl delete pod box --now", "curl localhost:8081", "sleep 100"])
@pytest.mark.parametrize("job", ["{} &", "{} > log 2>&1 &", "({}; touch ended) &", "timeout 90 {} &"])
def test_a_port_forward_goes_on_after_undo_as_it_would_in_a_replay(job, ending):
    model = Sandbox(small_cluster().fork())
    model.run("kubectl run box --image=nginx; sleep 20")
    model.run(job.format("kubectl port-forward box 8080:80 8081:81"))
    for command in ("kubectl create configmap a", "kubectl create configmap b"):
        model.run(command)
    model.undo()
    model.run(f"curl -sI localhost:8080\n{ending}\njobs; curl -sI localhost:8080; cat log")
    replayed = Sandbox(small_cluster().fork())
    for action in model.action_log.actions:
        replayed.do(action)
    assert "200 OK" in model.session.scrollback
    assert observed(model.session) == observed(replayed.session)


def test_undo_during_a_port_forward_repeats_nothing(applied):
    model = EventSourcedSession(plain_session, ActionLog())
    model.run("kubectl run box --image=nginx; sleep 20\nkubectl port-forward box 8080:80 &\nA=1\nA=2")
    applied.clear()
    assert model.undo() and model.undo()
    assert not applied


def test_undo_of_added_files_repeats_nothing(applied, tmp_path):
    sandbox = open_sandbox(tmp_path)
    sandbox.run("A=1")
    add_files(sandbox, [Upload(f"app/{number}.txt", 4, b"text") for number in range(30)])
    applied.clear()
    sandbox.undo()
    assert not applied
    assert list(sandbox.session.files.texts()) == ["app.yaml"]


def test_the_number_of_snapshots_is_bounded():
    model = EventSourcedSession(plain_session, ActionLog())
    for number in range(3 * MAX_SNAPSHOTS):
        model.run(f"A={number}")
    kept = [item for value in vars(model._snapshots).values() if isinstance(value, list) for item in value]
    assert sum(isinstance(item, Snapshot) for item in kept) == MAX_SNAPSHOTS


def test_undo_discards_a_change_that_is_not_in_the_log():
    model = EventSourcedSession(plain_session, ActionLog())
    model.run("kubectl create configmap logged")
    model.cluster.kubectl("create configmap direct")
    model.cluster.workspace.write_text("direct.txt", "")
    model.run("kubectl create configmap undone")
    model.undo()
    listed = model.run("kubectl get configmaps -o name; ls").stdout
    assert "logged" in listed
    assert "direct" not in listed


def test_a_discarded_snapshot_is_freed_without_the_garbage_collector():
    model = EventSourcedSession(plain_session, ActionLog())
    model.run(SET_UP)
    gc.collect()
    with gc_paused():
        before = sum(isinstance(item, Informers | Engine) for item in gc.get_objects())
        for number in range(4 * MAX_SNAPSHOTS):
            model.run(f"A={number}")
        after = sum(isinstance(item, Informers | Engine) for item in gc.get_objects())
    assert after - before <= 2 * MAX_SNAPSHOTS
