"""What the cells of an exercise's notebook do to its cluster is either in the log, or refused."""

from pathlib import Path
from typing import Any, cast

import pytest

from k8scourse import ApiError, Cluster, CommandError
from k8scourse.authoring.notebook_runner import temporary_shell
from k8scourse.checking.checker import check_answer
from k8scourse.course import Attempt
from k8scourse.course.attempts.recorded_cluster import NotRecordedError, RecordedCluster
from k8scourse.session.actions import Action
from k8scourse.tasks.answer_cells import as_answers

TASK = "taints/drain-while-open"
SETTINGS = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"price": "'$5'\n`date`"}}


@pytest.fixture
def cluster(tmp_path: Path) -> RecordedCluster:
    attempt = Attempt.open(TASK, tmp_path)
    return RecordedCluster(lambda: attempt)


def test_every_change_is_there_after_a_replay(cluster: RecordedCluster, tmp_path: Path) -> None:
    assert cluster.apply(SETTINGS)["data"] == SETTINGS["data"]
    cluster.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}\n")
    cluster.replace({**SETTINGS, "metadata": {"name": "b"}})
    cluster.patch("configmap", "b", {"data": {"new": "it's"}})
    cluster.kubectl("create configmap c --from-literal=home=$HOME")
    cluster.shell("xargs kubectl create configmap", stdin="d", check=True)
    cluster.delete("configmap", "a")
    cluster.run("90s")
    replayed = Attempt.open(TASK, tmp_path).cluster
    data = {one["metadata"]["name"]: one.get("data") for one in replayed.list("configmaps")}
    assert "a" not in data and "d" in data
    assert (data["b"], data["c"]) == ({**SETTINGS["data"], "new": "it's"}, {"home": "$HOME"})
    assert (replayed.now, replayed.revision) == (cluster.now, cluster.revision)


def test_results_and_errors_are_those_of_an_ordinary_cluster(cluster: RecordedCluster) -> None:
    for command in ("get nodes -o json", "get pod nothing"):
        expected, output = cluster.fork().kubectl(command), cluster.kubectl(command)
        assert (output.stdout, output.stderr, output.ok) == (expected.stdout, expected.stderr, expected.ok)
    with pytest.raises(ApiError):
        cluster.delete("pod", "nothing")
    with pytest.raises(CommandError):
        cluster.shell("false; true", check=True)


def test_what_cannot_be_recorded_is_refused(cluster: RecordedCluster) -> None:
    for name in ("stop_kubelet", "set_metric", "restore", "control", "terminal", "install"):
        assert hasattr(Cluster, name)
        with pytest.raises(NotRecordedError, match="cannot be saved as a part of your answer"):
            getattr(cluster, name)
    with pytest.raises(NotRecordedError, match="`user`"):
        cluster.kubectl("cordon n1", user="ann", groups=("system:masters",))
    with pytest.raises(NotRecordedError, match=r"`cluster\.workspace\.remove`"):
        cluster.workspace.remove("a.yaml")


def test_reading_is_allowed_where_nothing_can_be_recorded(tmp_path: Path) -> None:
    attempt = Attempt.open(TASK, tmp_path)
    cluster = RecordedCluster(lambda: attempt)
    cluster.workspace.write_text("notes.txt", "mine")
    attempt.do(Action("line", "kubectl get pods --watch"))
    log = list(attempt.action_log.actions)
    assert "n1" in cluster.kubectl("get nodes").stdout
    assert "Forbidden" in cluster.kubectl("get nodes", user="ann").stderr
    assert cluster.shell("cat notes.txt").stdout == cluster.workspace.read_text("notes.txt") == "mine"
    assert [output.stdout for _, output in cluster.transcript("echo a\necho b")] == ["a\n", "b\n"]
    assert "/registry/minions/n1" in cluster.etcdctl("get /registry --prefix --keys-only").stdout
    for script in ("echo other > notes.txt", "echo new > new.txt", "kubectl cordon n1"):
        with pytest.raises(NotRecordedError, match="still running"):
            cluster.shell(script)
    assert (attempt.action_log.actions, cluster.workspace.read_text("notes.txt")) == (log, "mine")


def test_a_name_that_means_two_files_is_refused(
    cluster: RecordedCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "notebooks").mkdir()
    monkeypatch.chdir(tmp_path / "notebooks")
    mine = "{apiVersion: v1, kind: ConfigMap, metadata: {name: mine}}\n"
    cluster.write("a.yaml", mine.replace("mine", "given"))
    for name in ("a.yaml", "b.yaml"):
        Path(name).write_text(mine)
    for call in (
        lambda: cluster.apply("a.yaml"),
        lambda: cluster.create(Path("b.yaml")),
        lambda: cluster.what_if("a.yaml"),
        lambda: cluster.kubectl("apply -f ."),
        lambda: cluster.shell("cat a.yaml"),
        lambda: list(cluster.transcript("kubectl apply -f a.yaml")),
    ):
        with pytest.raises(NotRecordedError, match=r"%%manifest [ab]\.yaml"):
            call()
    assert "given" not in cluster.kubectl("get configmaps", check=True).stdout
    cluster.write("a.yaml", mine)
    cluster.shell("mkdir other; echo wrong > other/a.yaml; cd other")
    assert cluster.apply("a.yaml")["metadata"]["name"] == "mine"


def test_a_cell_neither_types_into_a_running_command_nor_leaves_one(tmp_path: Path) -> None:
    attempt = Attempt.open(TASK, tmp_path)
    cluster = RecordedCluster(lambda: attempt)
    for script in ("echo 'open", "kubectl edit node n1", "cat <<EOF\ntext"):
        assert len(list(cluster.transcript(script))) == 1
        assert attempt.session.terminal.idle
    attempt.do(Action("line", "kubectl get pods --watch"))
    with pytest.raises(NotRecordedError, match="still running"):
        cluster.kubectl("cordon n1")


@pytest.mark.parametrize("has_extension", [False, True])
def test_the_cells_of_an_exercise_are_graded(has_extension: bool) -> None:
    with temporary_shell() as shell:
        shell.run_cell("%load_ext k8scourse")
        magics = cast("Any", shell.magics_manager).registry
        if has_extension:
            magics["WorkbenchMagics"].service.perform("open", {"client": "a", "notebook": "a.ipynb", "exercise": TASK})
        else:
            shell.run_cell(f"%exercise {TASK}").raise_error()
        attempt = magics["CourseMagics"].attempt(TASK)
        script = as_answers(attempt.task, attempt.task.correct_answers(attempt.variant)[0], attempt.variant)[""]
        for cell in (f"%%manifest fix.sh\n{script}", "%%shell\nbash fix.sh", "assert cluster.list('pods')"):
            shell.run_cell(cell).raise_error()
        assert check_answer(attempt.task, attempt.variant, attempt.answers()).complete
