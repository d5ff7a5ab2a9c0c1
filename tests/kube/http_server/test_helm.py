"""A real Helm client installs, tests, upgrades and removes the chart in data/chart."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from k8scourse import Cluster

HELM = shutil.which("helm")
CHART = str(Path(__file__).parent / "data" / "chart")


@pytest.mark.slow
@pytest.mark.skipif(HELM is None, reason="helm is not on the PATH")
def test_release_lifecycle(tmp_path: Path) -> None:
    cluster = Cluster(nodes=1)
    served = cluster.serve()

    def helm(*arguments: str) -> subprocess.CompletedProcess[str]:
        environment = {"KUBECONFIG": str(served.kubeconfig), "HOME": str(tmp_path), "PATH": os.defpath}
        command = [str(HELM), *arguments, "--timeout=60s"]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    try:
        assert helm("install", "shop", CHART, "--wait").returncode == 0
        tested = helm("test", "shop")
        assert tested.returncode == 0, tested.stderr
        assert helm("upgrade", "shop", CHART, "--wait", "--set=targetPort=8080").returncode == 0
        assert "shop-connection failed" in helm("test", "shop").stderr
        assert helm("uninstall", "shop", "--wait").returncode == 0
        assert cluster.list("deployments") == []
    finally:
        served.stop()
