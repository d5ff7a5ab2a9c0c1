"""Undo restores files and cluster, also when notebook cells share the cluster."""

from __future__ import annotations

from pathlib import Path

from k8scourse import Cluster, HostWorkspace
from k8scourse.session.event_sourcing import Sandbox


def sandbox_in(folder: Path) -> Sandbox:
    return Sandbox(Cluster(nodes=1, workspace=HostWorkspace(folder)))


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
    cluster = Cluster(nodes=1, workspace=HostWorkspace(tmp_path))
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
