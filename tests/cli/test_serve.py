"""`k8scourse serve` in a process of its own."""

import signal
import subprocess
import sys
from argparse import Namespace
from pathlib import Path

import pytest

from k8scourse.cli.cluster_options import make_cluster
from tests.support.http_server.plain_client import PlainClient

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: c, image: nginx}]}\n"


@pytest.mark.parametrize("end", [signal.SIGINT, pytest.param(signal.SIGTERM, marks=pytest.mark.slow)])
def test_a_served_cluster_says_what_to_type_and_ends_cleanly(tmp_path: Path, end: signal.Signals) -> None:
    (tmp_path / "pod.yaml").write_text(POD)
    (tmp_path / "cluster.yaml").write_text("nodes: [only]")
    command = [
        sys.executable,
        "-m",
        "k8scourse",
        "serve",
        "pod.yaml",
        "--cluster-config=cluster.yaml",
        "--kubeconfig=config",
    ]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        assert "with 1 node is at https://127.0.0.1:" in process.stdout.readline()
        said = "".join(process.stdout.readline() for _ in range(5))
        assert f"export KUBECONFIG={tmp_path / 'config'}" in said
        with PlainClient(tmp_path / "config") as client:
            assert client.ask("GET", "/api/v1/namespaces/default/pods/web").json["spec"]["nodeName"] == "only"
        process.send_signal(end)
        _, errors = process.communicate(timeout=20)
    assert (process.returncode, errors) == (0, "")
    assert not (tmp_path / "config").exists()


@pytest.mark.slow
def test_an_invalid_cluster_configuration_is_reported_in_one_line(tmp_path: Path) -> None:
    (tmp_path / "cluster.yaml").write_text("planets: 3")
    command = [sys.executable, "-m", "k8scourse", "serve", "--cluster-config=cluster.yaml"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, timeout=30)
    assert done.returncode == 2
    assert "unknown key 'planets'" in done.stderr


def test_a_job_with_an_unknown_program_completes_as_in_the_python_api() -> None:
    cluster = make_cluster(Namespace(nodes=1, cluster_config=None, export=None, clock="2026-01-01T00:00:00Z"))
    cluster.kubectl("create job migrate --image=registry.example.com/migrate:1")
    cluster.run("10s")
    assert cluster.get("job", "migrate")["status"]["succeeded"] == 1
