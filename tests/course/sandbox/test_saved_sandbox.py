"""The sandbox keeps the learner's work."""

from pathlib import Path

import pytest

from k8scourse.analysis.status.result import Assessment
from k8scourse.course.sandbox.added_files import AddFilesError, Upload
from k8scourse.course.sandbox.saved_sandbox import add_files, open_sandbox
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from k8scourse.session.actions import Action
from tests.support.analysis.status import entries

PROJECT = {
    "notes/Dockerfile": 'FROM eclipse-temurin:21\nCOPY target/*.jar /app.jar\nCOPY go /\nCMD ["/go"]\n',
    "notes/go": "#!/bin/sh\nexec java -jar /app.jar\n",
    "notes/target/notes.jar": "\0",
    "notes/k8s/data.yaml": """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: redis}
spec:
  containers: [{name: redis, image: "redis:8.0", volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
""",
}


def uploads(texts: dict[str, str]) -> list[Upload]:
    return [Upload(path, len(text), text.encode()) for path, text in texts.items()]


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


@pytest.mark.slow
def test_an_added_project_is_sorted_into_what_works_is_assumed_and_is_broken(tmp_path: Path) -> None:
    add_files(open_sandbox(tmp_path), uploads(PROJECT))
    sandbox = open_sandbox(tmp_path)
    assert sandbox.run("cd notes && docker build -t notes:1 . && kubectl apply -f k8s").ok
    sandbox.run("kubectl run app --image=notes:1; kubectl run next --image=notes:2; sleep 60")
    assert {entry.target: entry.assessment for entry in entries(sandbox.cluster)} == {
        "persistentvolumeclaim/data": Assessment.UNTESTED,
        "pod/redis": Assessment.RUNS,
        "pod/app": Assessment.ASSUMED,
        "pod/next": Assessment.BROKEN,
    }
    for command in ("course status", "course explain pod/next"):
        assert "notes:1" in sandbox.run(command).stdout
    assert sandbox.run("kubectl top pod redis").ok

    redis = "kubectl exec redis -- redis-cli"
    sandbox.run(f"{redis} rpush mail b c d; {redis} LPUSH mail a; {redis} rpop mail")
    sandbox.run("kubectl delete pod redis; kubectl apply -f k8s; sleep 10")
    assert sandbox.run(f"{redis} lrange mail 0 -1").stdout.split() == ["a", "b", "c"]


def test_one_undo_takes_back_added_files_and_restores_those_that_they_replaced(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.write("notes/Dockerfile", "mine")
    before = sandbox.session.files.texts()
    add_files(sandbox, uploads(PROJECT))
    later = open_sandbox(tmp_path)
    assert later.session.files.texts().keys() >= PROJECT.keys()
    later.undo()
    assert later.session.files.texts() == before


def test_files_that_do_not_fit_into_the_log_are_not_added_in_part(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    add_files(sandbox, uploads({f"first/{number}": "x" * 95_000 for number in range(3)}))
    before = list(sandbox.action_log.actions)
    with pytest.raises(AddFilesError):
        add_files(sandbox, uploads({f"second/{number}": "x" * 95_000 for number in range(3)}))
    assert sandbox.action_log.actions == before


@pytest.mark.slow
def test_a_long_wait_in_a_busy_cluster_is_interrupted_at_the_same_time_in_a_replay(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.run("kubectl create cronjob report --image=busybox --schedule='* * * * *' -- date")
    for action in (Action("line", "sleep 86400"), Action("poll", seconds=1), Action("interrupt")):
        sandbox.do(action)
    assert sandbox.session.terminal.exit_code == 130
    assert sandbox.session.started_at < open_sandbox(tmp_path).cluster.now == sandbox.cluster.now


@pytest.mark.slow
def test_an_attached_load_generator_runs_until_it_is_interrupted(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.run("kubectl create deployment app --image=registry.k8s.io/hpa-example --port=80")
    sandbox.run("kubectl expose deployment app; kubectl set resources deployment app --requests=cpu=100m")
    sandbox.run("kubectl autoscale deployment app --cpu=50% --max=3; sleep 40")
    sandbox.run("kubectl run -it load --rm --image=busybox -- sh -c 'while sleep 0.01; do wget -qO- app; done'")
    assert sandbox.cluster.get("deployment", "app")["spec"]["replicas"] == 3
