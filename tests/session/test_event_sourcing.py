"""Undo restores files and cluster, also when notebook cells share the cluster."""

from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.host.workspace.disk import DiskWorkspace
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import Sandbox
from k8scourse.session.session import Session
from tests.support.editing import open_model


def sandbox_in(folder: Path) -> Sandbox:
    return Sandbox(Cluster(nodes=1, workspace=DiskWorkspace(folder)))


def test_undo_restores_deleted_files_and_removes_new_ones(tmp_path: Path) -> None:
    (tmp_path / "base").mkdir()
    (tmp_path / "base" / "pod.yaml").write_text("kind: Pod\n")
    sandbox = sandbox_in(tmp_path)
    sandbox.run("rm -rf *; mkdir new; echo text > new/file")
    sandbox.undo()
    assert sorted(path.name for path in tmp_path.rglob("*")) == ["base", "pod.yaml"]
    assert (tmp_path / "base" / "pod.yaml").read_text() == "kind: Pod\n"


def test_undo_skips_commands_that_only_read(tmp_path: Path) -> None:
    sandbox = sandbox_in(tmp_path)
    for command in ("kubectl run a --image=nginx", "kubectl run b --image=nginx", "kubectl get pods", "nonsense"):
        sandbox.run(command)
    assert sandbox.undo_title == "kubectl run b --image=nginx"
    sandbox.undo()
    assert [pod["metadata"]["name"] for pod in sandbox.cluster.list("pods")] == ["a"]


def test_undo_never_takes_back_what_a_cell_did(tmp_path: Path) -> None:
    sandbox = sandbox_in(tmp_path)
    sandbox.run("kubectl run typed --image=nginx")
    sandbox.cluster.kubectl("run from-cell --image=nginx")
    sandbox.run("kubectl delete pod typed")
    assert sandbox.undo()
    assert not sandbox.undo()
    assert len(sandbox.cluster.list("pods")) == 2


def test_a_note_of_the_simulator_does_not_make_a_write_fail(tmp_path: Path) -> None:
    cluster = Cluster(nodes=1, workspace=DiskWorkspace(tmp_path))
    sandbox = Sandbox(cluster)
    spec = {"containers": [{"name": "main", "image": "hashicorp/http-echo:1.0", "command": ["/unknown", "-x"]}]}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tool"}, "spec": spec})
    cluster.run("1m")
    sandbox.write("notes.txt", "text")
    assert "Simulator note" in sandbox.run("true").stdout


def test_a_command_that_never_ends_is_interrupted(tmp_path: Path) -> None:
    sandbox = sandbox_in(tmp_path)
    assert "Ready" in sandbox.run("kubectl get nodes -w").stdout
    assert sandbox.run("echo next").stdout == "next\n"


@pytest.mark.parametrize(
    ("records", "is_replayed"),
    [
        ([["wait", 3], ["line", "date"]], False),
        ([["line", "date"]], False),
        ([["write", "a", "new"]], True),
        ([["drop", 1, 2]], True),
        ([["drop", 1, 2], ["wait", 1]], True),
        ([["drop", 1, 2], ["poll", 9]], True),
    ],
)
def test_a_window_catches_up_with_another_and_replays_only_if_the_past_has_changed(
    tmp_path: Path, records: list, is_replayed: bool
) -> None:
    model = open_model(tmp_path / "log")
    model.write("a", "old")
    model.do(Action("wait", seconds=2))
    before = model.session
    other = open_model(tmp_path / "log")
    for record in records:
        other.action_log.append(record)
    reopened = open_model(tmp_path / "log")
    assert model.cluster.now == reopened.cluster.now
    assert (model.session.actions, model.session.scrollback) == (reopened.session.actions, reopened.session.scrollback)
    assert (model.session is not before) == is_replayed


def test_an_action_that_crashes_leaves_no_effect_and_saved_work_continues_before_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    open_model(tmp_path / "log").run("touch a\ntouch b\ntouch c")
    apply = Session.apply

    def crash_after_b(session: Session, action: Action) -> str:
        output = apply(session, action)
        if action.text == "touch b":
            raise RuntimeError
        return output

    monkeypatch.setattr(Session, "apply", crash_after_b)
    model = open_model(tmp_path / "log")
    assert (len(model.notices), len(model.action_log.earlier[0])) == (1, 3)
    with pytest.raises(RuntimeError):
        model.run("touch b")
    assert model.run("ls").stdout == "a\n"


def test_an_action_that_would_overfill_the_log_is_not_performed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("k8scourse.session.actions.MAX_ACTIONS", 1)
    sandbox = sandbox_in(tmp_path)
    assert "This attempt is full" in sandbox.run("touch a\ntouch b").stdout
    assert list(sandbox.session.files.texts()) == ["a"]


def test_an_attempt_without_steps_says_that_it_is_full_and_can_be_undone(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("k8scourse.session.session.MAX_SESSION_STEPS", 5)
    sandbox = sandbox_in(tmp_path)
    sandbox.run("kubectl create deployment web --image=nginx --replicas=3")
    full = sandbox.session
    assert "This attempt is full: the actions take more than 5 simulation steps" in sandbox.run("ls").stdout
    assert sandbox.session is full  # The refusal has replayed nothing.
    assert sandbox.undo()
    assert sandbox.run("echo room").stdout == "room\n"


@pytest.mark.parametrize("cell", ["sleep 1", "echo cell > a"])
def test_time_or_a_file_from_a_cell_is_a_new_start_that_keeps_the_files_and_the_screen(
    tmp_path: Path, cell: str
) -> None:
    sandbox = sandbox_in(tmp_path)
    sandbox.run("touch a")
    screen = sandbox.session.scrollback
    sandbox.cluster.shell(cell)
    sandbox.run("touch b")
    assert [sandbox.undo(), sandbox.undo()] == [True, False]
    assert (list(sandbox.session.files.texts()), sandbox.session.scrollback) == (["a"], screen)
