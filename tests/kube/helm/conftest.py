"""A cluster with the bundled repository, and the real Helm if it is installed."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from k8scourse import Cluster
from tests.support.kube.helm import RealHelm


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1})
    assert cluster.shell("helm repo add course https://charts.k8scourse.example").ok
    return cluster


@pytest.fixture
def real_helm(tmp_path: Path) -> RealHelm:
    """Runs Helm in the temporary directory."""
    if (program := shutil.which("helm")) is None:
        pytest.skip("helm is not on the PATH")

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        environment = {"HOME": str(tmp_path), "PATH": os.defpath}
        command = [program, *arguments]
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)

    if not run("version", "--short").stdout.startswith("v4."):
        pytest.skip("the simulator imitates Helm 4")
    return run
