"""Undo takes back the last command that had an effect, of whatever kind, and nothing before it. Typed text stays."""

import random
from functools import cache
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import EventSourcedSession, Sandbox
from k8scourse.session.session import Session
from tests.support.effort import examples

# Each command changes something different, and `{n}` makes it a change every time.
CHANGES = {
    "object": "kubectl create configmap c{n}",
    "node's file": "echo {n} >> /etc/kubernetes/notes",
    "static Pod": "sed -i '1i # {n}' /etc/kubernetes/manifests/kube-scheduler.yaml",
    "container's file": "kubectl exec box -- sh -c 'echo {n} >> /tmp/notes'",
    "kubeconfig": "kubectl config set-context other{n}",
    "etcd key": "etcdctl $ETCD put key {n}",
    "etcd snapshot": "etcdctl $ETCD snapshot save /opt/{n}.db",
    "own file": "echo {n} >> notes",
    "image": "docker build -q -t app:{n} .",
    "variable": "NOTE={n}",
    "alias": "alias note{n}=true",
    "function": "note() {{ echo {n}; }}",
    "directory": "mkdir -p d{n}; cd d{n}; cp ../Dockerfile .",
    "time": "sleep 7",
}
READS = ("kubectl get pods -A", "cat /etc/kubernetes/notes", "kubectl exec box -- ls /tmp", "echo $NOTE", "nonsense")
LOOK = """
pwd; date; echo $NOTE; alias; note; ls; cat notes /etc/kubernetes/notes; docker images
head -n 1 /etc/kubernetes/manifests/kube-scheduler.yaml; kubectl config get-contexts
kubectl get configmaps -o name; kubectl exec box -- cat /tmp/notes; etcdctl $ETCD get key
ls /opt
"""
SET_UP = """
kubectl run box --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pod/box
echo 'FROM busybox' > Dockerfile
PKI=/etc/kubernetes/pki/etcd
ETCD="--cacert=$PKI/ca.crt --cert=$PKI/server.crt --key=$PKI/server.key"
"""


@cache
def start() -> Cluster:
    cluster = Cluster.from_config({"addons": ["kubeadm"]})
    assert cluster.shell(SET_UP).ok
    return cluster


def observed(sandbox: Sandbox) -> str:
    return sandbox.cluster.fork().shell(LOOK).terminal


def assert_undone_in_reverse(kinds: list[str], read: str) -> None:
    sandbox = Sandbox(start().fork())
    states = []
    for number, kind in enumerate(kinds):
        states.append(observed(sandbox))
        sandbox.run(CHANGES[kind].format(n=number))
        assert observed(sandbox) != states[-1], f"the test cannot see this change: {kind}"
        sandbox.run(read)
    final = observed(sandbox)
    for kind, state in zip(reversed(kinds), reversed(states), strict=True):
        assert sandbox.undo(), kind
        assert observed(sandbox) == state, kind
    assert not sandbox.undo()
    for kind, state in zip(kinds, [*states[1:], final], strict=True):
        sandbox.run(read)
        assert sandbox.redo(), kind
        assert observed(sandbox) == state, kind
    assert not sandbox.redo()


@pytest.mark.parametrize("kind", CHANGES)
def test_undo_takes_back_one_change_and_keeps_the_one_before(kind: str) -> None:
    assert_undone_in_reverse(["object", kind], READS[0])


@pytest.mark.slow
@settings(max_examples=examples(12), deadline=None)
@given(st.lists(st.sampled_from(list(CHANGES)), min_size=2, max_size=5), st.sampled_from(READS))
def test_undo_retraces_any_series_of_changes(kinds: list[str], read: str) -> None:
    assert_undone_in_reverse(kinds, read)


def opened(folder: Path) -> EventSourcedSession:
    return EventSourcedSession(lambda _: Session(Cluster(workspace=MemoryWorkspace())), ActionLog(folder / "log.jsonl"))


def type_text(model: EventSourcedSession, way: str, path: str, text: str) -> None:
    if way == "editor":
        model.write(path, text)
    elif way == "here-document":
        model.run(f"cat > {path} <<EOF\n{text}EOF")
    else:
        model.do(Action("line", f"vi {path}" + (" && kubectl create configmap both" if way == "vi and more" else "")))
        model.do(Action("wait", seconds=5))
        model.do(Action("edit", text))


WAYS = ("editor", "here-document", "vi")


@pytest.mark.parametrize("way", WAYS)
def test_a_refused_apply_leaves_nothing_to_undo(tmp_path: Path, way: str) -> None:
    model = opened(tmp_path)
    type_text(model, way, "pod.yaml", "kind: Pod\n")
    assert not model.run("kubectl apply -f pod.yaml").ok
    assert not model.undo()
    assert model.session.files.texts() == {"pod.yaml": "kind: Pod\n"}


@pytest.mark.parametrize("way", [*WAYS, "vi and more"])
def test_text_outlasts_the_command_that_made_its_folder(tmp_path: Path, way: str) -> None:
    model = opened(tmp_path)
    model.run("mkdir app")
    type_text(model, way, "app/notes", "mine\n")
    while model.undo():
        assert model.session.files.texts() == {"app/notes": "mine\n"}


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("command", ["kubectl get pod none -o yaml > a.yaml", "rm a.yaml", "sed -i s/m/x/ a.yaml"])
def test_typing_after_an_overwriting_command_does_not_lose_the_earlier_text(tmp_path, way, command):
    model = opened(tmp_path)
    type_text(model, way, "a.yaml", "mine\n")
    model.run(command)
    assert model.undo() and model.session.files.texts() == {"a.yaml": "mine\n"} and not model.notices
    assert model.redo()
    type_text(model, way, "a.yaml", "later\n")
    model = opened(tmp_path)
    assert model.undo()
    assert model.notices == ["a.yaml keeps what you have typed since. Its earlier text is in a.yaml.bak."]
    assert opened(tmp_path).session.files.texts() == {"a.yaml": "later\n", "a.yaml.bak": "mine\n"}


@pytest.mark.parametrize("content", [r"mine\r\n", r"\xef\xbb\xbfmine\n", r"\xff\xfem\0i\0n\0e\0\n\0"])
def test_a_file_from_windows_comes_back_without_a_backup(tmp_path: Path, content: str) -> None:
    model = opened(tmp_path)
    model.run(f"printf '{content}' > a.yaml")
    model.run("echo other > a.yaml")
    assert model.undo() and model.session.files.texts() == {"a.yaml": "mine\n"} and not model.notices


def test_a_backup_does_not_take_the_name_of_a_folder(tmp_path: Path) -> None:
    model = opened(tmp_path)
    model.run("echo mine > app; mkdir app.bak")
    model.run("echo other > app")
    model.write("app", "later\n")
    assert model.undo() and model.session.files.texts() == {"app": "later\n", "app.bak1": "mine\n"}


def test_a_command_that_changes_something_ends_redo(tmp_path: Path) -> None:
    model = opened(tmp_path)
    model.run("kubectl create configmap a")
    model.undo()
    model.run("kubectl get configmaps")
    assert model.redo_title == "kubectl create configmap a"
    model.run("kubectl create configmap b")
    assert not model.redo()


def test_undoing_start_over_keeps_both_versions_of_a_file(tmp_path: Path) -> None:
    model = opened(tmp_path)
    model.write("a", "first")
    model.start_over()
    model.write("a", "second")
    model.write("b", "new")
    model.run("kubectl create configmap later")
    assert model.undo() and model.undo()
    assert model.session.files.texts() == {"a": "first", "a.bak": "second", "b": "new"}
    assert model.redo() and model.redo()
    assert model.session.files.texts()["a"] == "second"
    assert model.run("kubectl get configmap later").ok


@pytest.mark.parametrize("seed", range(4))
def test_no_series_of_moves_loses_text_or_confuses_the_commands(tmp_path: Path, seed: int) -> None:
    chance = random.Random(seed)
    model = opened(tmp_path)
    texts: dict[str, str] = {}
    done: list[str] = []
    undone: list[str] = []
    for number in range(60):
        move = chance.choice(["type", "type", "create", "create", "refused", "wait", "undo", "undo", "redo", "reopen"])
        if move == "type":
            path = chance.choice(["a.yaml", "b.yaml"])
            texts[path] = f"text: {number}\n"
            type_text(model, chance.choice(WAYS), path, texts[path])
        elif move == "create":
            model.run(f"kubectl create configmap c{number} -n kube-public")
            done.append(f"c{number}")
            undone.clear()
        elif move == "refused":
            assert not model.run("kubectl apply -f a.yaml").ok
        elif move == "wait":
            model.do(Action("wait", seconds=2))
        elif move == "reopen":
            model = opened(tmp_path)
        else:
            source, target = (done, undone) if move == "undo" else (undone, done)
            assert getattr(model, move)() == bool(source)
            if source:
                target.append(source.pop())
        assert model.session.files.texts() == texts
        names = {obj["metadata"]["name"] for obj in model.cluster.view.informers.list("configmaps")}
        assert {name for name in names if name[1:].isdigit()} == set(done)
