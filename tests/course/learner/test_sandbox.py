"""The sandbox keeps the learner's work."""

from __future__ import annotations

from pathlib import Path

from k8scourse.course.learner.archive import pack_work, restore_work
from k8scourse.course.learner.sandbox import open_sandbox


def test_the_starting_manifest_runs(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.run("kubectl apply -f app.yaml")
    assert sandbox.run("kubectl rollout status deployment web").ok


def test_objects_and_files_move_to_another_computer_with_the_download(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path / "laptop")
    sandbox.run("kubectl create configmap mine")
    sandbox.write("notes.txt", "my text")
    archive, _ = pack_work(tmp_path / "laptop")
    restore_work(archive, tmp_path / "binder")
    restored = open_sandbox(tmp_path / "binder")
    assert restored.cluster.get("configmap", "mine")
    assert restored.session.files.texts()["notes.txt"] == "my text"


def test_other_work_is_announced_when_a_restore_replaces_it_and_undo_returns_to_it(tmp_path: Path) -> None:
    for place in ("laptop", "binder"):
        open_sandbox(tmp_path / place).run(f"kubectl create configmap {place}")
    archive, _ = pack_work(tmp_path / "laptop")
    assert len(restore_work(archive, tmp_path / "empty").notes) == 1
    assert "sandbox" in restore_work(archive, tmp_path / "binder").notes[1]
    sandbox = open_sandbox(tmp_path / "binder")
    sandbox.undo()
    sandbox.undo()
    assert sandbox.cluster.get("configmap", "binder")


def test_starting_over_can_be_undone_on_another_day(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.run("kubectl create configmap mine")
    sandbox.start_over()
    later = open_sandbox(tmp_path)
    assert not later.run("kubectl get configmap mine").ok
    later.undo()
    assert later.run("kubectl get configmap mine").ok
