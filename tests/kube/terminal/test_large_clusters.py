"""The shell's limits grow with the cluster. The tests shrink the usual limit, so that a small cluster is large."""

from pathlib import Path

import pytest

from k8scourse import Cluster, StepLimitError
from k8scourse.cluster import control_plane
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.kube.kubectl import waiting
from k8scourse.kube.shell import limits
from k8scourse.session.actions import Action
from k8scourse.session.session import Session

pytestmark = pytest.mark.slow

PODS = 20


@pytest.fixture(scope="module")
def export(tmp_path_factory: pytest.TempPathFactory) -> Path:
    cluster = Cluster(workspace=MemoryWorkspace())
    cluster.kubectl(f"create deployment web --image=nginx:1.27 --replicas={PODS}", check=True)
    cluster.run("30s")
    path = tmp_path_factory.mktemp("export") / "cluster.json"
    path.write_text(cluster.kubectl("get namespaces,nodes,all -o json", check=True).stdout, "utf-8")
    return path


@pytest.fixture
def copy(export: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cluster:
    monkeypatch.chdir(tmp_path)  # The shell writes its files into the current folder.
    monkeypatch.setattr(limits, "MAX_TEXT", 10_000)
    monkeypatch.setattr(limits, "_LONG_TEXT", 2_500)
    monkeypatch.setattr(control_plane, "CHARACTERS_PER_POD", 0)
    return Cluster.from_export(export)


@pytest.mark.parametrize(
    "script",
    [
        "kubectl get pods -o json | jq '.items | length'",
        "kubectl get pods -o json | jq . | grep -c nodeName",
        "kubectl get pods -o yaml | sed s/a/a/ | awk '/nodeName/' | wc -l",
        "kubectl get pods -o json > pods.json; cat pods.json > again.json; grep -c nodeName < again.json",
        'pods=$(kubectl get pods -o json); echo "$pods" | grep -c nodeName',
    ],
)
def test_a_listing_of_a_copy_can_be_processed(copy: Cluster, script: str) -> None:
    assert copy.shell(script).stdout == f"{PODS}\n"
    assert copy.terminal().feed(script).splitlines()[-1] == str(PODS)


def test_all_pods_of_a_simulated_export_can_be_deleted(copy: Cluster) -> None:
    before = {pod["metadata"]["uid"] for pod in copy.list("pods")}
    copy.kubectl("delete pods --all", check=True)
    assert before.isdisjoint(pod["metadata"]["uid"] for pod in copy.list("pods"))


def test_a_copy_still_has_a_limit(copy: Cluster) -> None:
    output = copy.shell("text=x; for i in $(seq 40); do text=$text$text; done")
    assert f"size limit of {copy.internals.listing_size():,} characters exceeded" in output.stderr


def test_the_limit_grows_with_the_pods_of_any_cluster(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "MAX_TEXT", 10_000)
    monkeypatch.setattr(limits, "_LONG_TEXT", 2_500)
    cluster = Cluster(workspace=MemoryWorkspace())
    assert "size limit of 10,000 characters" in cluster.shell("seq 5000 | wc -l").stderr
    cluster.kubectl(f"create deployment web --image=nginx:1.27 --replicas={PODS}", check=True)
    assert cluster.shell("kubectl get pods -o json | jq '.items | length'").stdout == f"{PODS}\n"


@pytest.mark.parametrize(("pods_per_factor", "finishes"), [(PODS + 1, False), (1, True)])
def test_a_wait_may_take_more_steps_on_a_large_copy(export: Path, monkeypatch, pods_per_factor, finishes) -> None:
    monkeypatch.setattr(waiting, "_MAX_STEPS", 10)
    monkeypatch.setattr(waiting, "_STEPS_BETWEEN_PAUSES", 1)
    monkeypatch.setattr(control_plane, "PODS_PER_WORK_FACTOR", pods_per_factor)
    cluster = Cluster.from_export(export)
    cluster.kubectl("""patch deployment web -p '{"spec": {"minReadySeconds": 5}}'""", check=True)
    printed = cluster.terminal().feed("kubectl rollout restart deployment web; kubectl rollout status deployment web")
    assert ("successfully rolled out" in printed) == finishes


def test_a_command_may_take_more_steps_on_a_large_copy(export: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def restart() -> str:
        session = Session(Cluster.from_export(export))
        session.max_action_steps = 50
        return session.apply(Action.from_json(["line", "kubectl rollout restart deployment web"]))

    with pytest.raises(StepLimitError):
        restart()
    monkeypatch.setattr(control_plane, "PODS_PER_WORK_FACTOR", 1)
    assert "restarted" in restart()
