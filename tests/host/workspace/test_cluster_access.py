"""Users' own clusters reach their files. Answers, the sandbox and scenarios do not."""

import json
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.checker import check_answer
from k8scourse.cli.main import main
from k8scourse.content.loader import find_task
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.scenario.cluster_backend import ClusterBackend

SECRET = "class-secret"
MANIFEST = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {SECRET}}}\n"
OVERWRITE = ["run p --image=nginx", "exec p -- sh -c 'echo changed > /tmp/x'", "cp p:/tmp/x canary.yaml"]


@pytest.fixture(autouse=True)
def canary(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    path = tmp_path / "canary.yaml"
    path.write_text(MANIFEST)
    return path


def test_an_answer_cannot_leak_a_host_file_into_its_result():
    answer = "kubectl kubectl create cm x --from-file=k=canary.yaml\nkubectl get cm x -o jsonpath={.data.k[3]}"
    exercise = find_task("annotations/restart-with-a-change-cause")
    result = check_answer(exercise, exercise.variant("seed"), {"": answer})
    assert SECRET not in f"{result} {result!r}"


def test_the_kubectl_prefix_grants_neither_files_nor_permissions():
    world = AnswerBackend.with_max_steps({"nodes": 0}, 10_000)
    assert "does not exist" in world.kubectl("kubectl apply -f canary.yaml").stderr
    assert "Forbidden" in world.kubectl("kubectl get secrets", user="ann").stderr


def test_the_sandbox_writes_to_memory(canary: Path, tmp_path: Path):
    sandbox = open_sandbox(tmp_path)
    for line in (f"kubectl {OVERWRITE[0]}", "sleep 10", *(f"kubectl {line}" for line in OVERWRITE[1:])):
        sandbox.run(line)
    assert canary.read_text() == MANIFEST
    assert sandbox.cluster.workspace.read_text("canary.yaml") == "changed\n"


def test_the_sandbox_cannot_apply_a_host_file(tmp_path: Path):
    assert "does not exist" in open_sandbox(tmp_path).run("kubectl apply -f canary.yaml").stdout


def test_a_scenario_writes_to_memory(canary: Path):
    scenario = {
        "id": "copy",
        "area": "concepts",
        "source": "a bug report",
        "do": [{"kubectl": line} for line in [*OVERWRITE, "create configmap x --from-file=k=canary.yaml"]],
        "expect": [{"field": {"kind": "ConfigMap", "name": "x", "path": "data.k", "equals": "changed\n"}}],
    }
    Path("scenario.yaml").write_text(json.dumps([scenario]))
    assert main(["scenario", "run", "scenario.yaml"]) == 0
    assert canary.read_text() == MANIFEST


def test_the_cluster_that_tests_a_scenarios_image_has_no_host_access():
    assert not ClusterBackend.from_config({"nodes": 0}).trial({}).kubectl("apply -f canary.yaml").ok


@pytest.mark.parametrize("method", ["apply", "create", "replace", "explain", "audit", "encrypt_at_rest", "build"])
def test_methods_resolve_paths_in_the_workspace(method: str, canary: Path):
    with pytest.raises(FileNotFoundError):
        getattr(Cluster.from_config({"nodes": 0}), method)(canary)


def test_the_kubeconfig_flag_does_not_reveal_that_a_host_file_exists():
    assert "no such file" in Cluster.from_config({"nodes": 0}).kubectl("get pods --kubeconfig=canary.yaml").stderr


def test_a_fork_reads_host_files_but_only_the_original_writes_them(canary: Path):
    cluster = Cluster(nodes=1)
    fork = cluster.fork()
    assert fork.apply(canary)["metadata"]["name"] == SECRET
    assert all(fork.kubectl(line).ok for line in OVERWRITE)
    assert canary.read_text() == MANIFEST
    cluster.restore(fork)
    cluster.kubectl(OVERWRITE[-1])
    assert canary.read_text() == "changed\n"


def test_a_build_context_is_read_from_the_users_directory():
    Path("Dockerfile").write_text("FROM scratch\nCOPY canary.yaml /\n")
    assert [layer.size for layer in Cluster(nodes=0).build(Path("Dockerfile")).layers] == [len(MANIFEST)]


def test_etcd_snapshots_stay_on_the_simulated_node(canary: Path):
    cluster = Cluster(nodes=0)
    assert cluster.etcdctl("snapshot save canary.yaml").ok
    assert cluster.etcdutl("snapshot restore canary.yaml --data-dir=restored").ok
    assert {path: path.read_text() for path in canary.parent.iterdir()} == {canary: MANIFEST}
