"""The exported repository. The workflow shop.yml runs it on kind."""

import os
import shutil
import subprocess

import pytest
import yaml

from k8scourse.course.checking.finale.report import reference_files
from k8scourse.course.learner.project_files import export
from k8scourse.course.loader import find_task


def exported(milestone, parent):
    task = find_task(f"project/{milestone}")
    return export(task, reference_files(task), parent)


@pytest.mark.skipif(not shutil.which("kubectl"), reason="needs the real kubectl")
@pytest.mark.parametrize("milestone", ["front-page", "finale"])
def test_the_overlay_leaves_nothing_that_only_the_simulator_has(tmp_path, milestone):
    text = subprocess.check_output(["kubectl", "kustomize", exported(milestone, tmp_path)], text=True)
    for word in ("ebs.csi", "accelerator", "gatewayClassName: example", "velero"):
        assert word not in text
    deployments = [obj["metadata"] for obj in yaml.safe_load_all(text) if obj["kind"] == "Deployment"]
    assert {metadata["namespace"] for metadata in deployments} == {"shop"}


@pytest.mark.skipif(os.name != "posix", reason="needs Bash")
def test_the_scripts_use_only_their_own_cluster_and_build_the_image_that_the_manifests_name(tmp_path):
    folder = exported("finale", tmp_path)
    log = tmp_path / "calls"
    for name in ("docker", "kind", "kubectl", "curl", "openssl"):
        program = tmp_path / name
        program.write_text(f'#!/bin/sh\necho "$KUBECONFIG {name} $*" >> "{log}"\n')
        program.chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}", "KUBECONFIG": "production"}
    for script in ("setup.sh", "teardown.sh"):
        subprocess.run(["bash", folder / script], env=environment, check=True, capture_output=True)
    calls = log.read_text().splitlines()
    assert all(call.startswith(f"{folder}/.kubeconfig ") for call in calls)
    assert all("--context kind-photo-shop " in call for call in calls if " kubectl " in call)
    assert all("--name photo-shop " in call for call in calls if " kind " in call)
    web = yaml.safe_load((folder / "shop/web.yaml").read_text())
    image = web["spec"]["template"]["spec"]["containers"][0]["image"]
    assert any(" kind load " in call and call.endswith(image) for call in calls)
