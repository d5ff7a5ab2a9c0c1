"""`kubectl kustomize` and `-k`, compared with what real kubectl prints."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.kube.kustomize import build

FILES = yaml.safe_load((Path(__file__).parent / "files.yaml").read_text())
PRODUCTION = (Path(__file__).parent / "production.yaml").read_text()
KUBECTL = shutil.which("kubectl")
DEPLOYMENT_PATCH = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: api}}"
ERRORS = {
    "nameprefixes: a": 'invalid Kustomization: json: unknown field "nameprefixes"',
    "images: [{newTag: 1.28}]": "cannot unmarshal number into Go struct field Image.images.newTag of type string",
    "kind: Overlay": "kind should be Kustomization or Component",
    "components: [../base]": "expected kind 'Component' for path",
    "bases: [missing.yaml]": "missing.yaml: no such file or directory': must build at directory: not a valid",
    "bases: [../base/web.yaml]": "/base/web.yaml' is not in or below",
    "bases: [.]": "cycle detected: candidate root",
    "bases: [../base]": "may not add resource with an already registered id: Deployment.v1.apps/web.[noNs]",
    "replicas: [{name: api, count: 1}]": "resource with name api does not match a config with the following GVK [Dep",
    "configMapGenerator: [{name: settings}]": "behavior must be merge or replace",
    "configMapGenerator: [{name: a, literals: [b]}]": "literal sources [b]: invalid literal source b, expected key=",
    f"patches: [{{patch: '{DEPLOYMENT_PATCH}'}}]": "no matches for Id Deployment.v1.apps/api.[noNs]; failed to find",
    "patches: [{patch: '- {op: remove, path: /a}'}]": "must specify a target for JSON patch [patch: ",
    "patches: [{patch: '- {op: add, path: /a/b, value: 1}', target: {kind: Pod}}]": 'doc is missing path: "/a/b"',
}


def overlay(field: str) -> dict[str, str]:
    return {**FILES, "overlay/kustomization.yaml": f"resources: [../base]\n{field}\n"}


def cluster_with(files: dict[str, str]) -> Cluster:
    return Cluster(nodes=1, workspace=MemoryWorkspace(files))


def real_kustomize(folder: Path, files: dict[str, str], directory: str) -> subprocess.CompletedProcess[str]:
    for name, text in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
    command = [str(KUBECTL), "kustomize", directory]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


def test_an_overlay_builds_to_the_recorded_output() -> None:
    assert str(cluster_with(FILES).kubectl("kustomize production")) == PRODUCTION


@pytest.mark.parametrize("field", ERRORS)
def test_an_invalid_field_is_reported_with_its_line(field: str) -> None:
    output = cluster_with(overlay(field)).kubectl("kustomize overlay")
    assert (output.exit_code, output.stdout) == (1, "")
    assert ERRORS[field] in output.stderr
    assert "  at overlay/kustomization.yaml:2:" in output.stderr


@pytest.mark.slow
@pytest.mark.skipif(KUBECTL is None, reason="kubectl is not on the PATH")
def test_real_kubectl_agrees_with_the_expected_results(tmp_path: Path) -> None:
    assert real_kustomize(tmp_path, FILES, "production").stdout == PRODUCTION
    for field, message in ERRORS.items():
        # Some versions of kubectl quote the message.
        assert message in real_kustomize(tmp_path, overlay(field), "overlay").stderr.replace('\\"', '"')


@pytest.mark.parametrize("field", ["replacements: [{path: a.yaml}]", "bases: [https://example.com/app]"])
def test_features_outside_the_subset_are_reported(field: str) -> None:
    assert cluster_with(overlay(field)).kubectl("apply -k overlay").unsupported


def test_changing_a_generated_config_map_rolls_the_deployment() -> None:
    web = Cluster().kubectl("create deployment web --image=nginx --dry-run=client -o yaml").stdout
    kustomization = """
        resources: [web.yaml]
        configMapGenerator: [{name: settings, literals: [COLOR=blue]}]
        patches:
          - target: {name: web}
            patch: |
              - {op: add, path: /spec/template/spec/containers/0/envFrom, value: [configMapRef: {name: settings}]}
    """
    cluster = cluster_with({"app/web.yaml": web, "app/kustomization.yaml": kustomization})
    assert cluster.shell("kubectl create -k app --save-config && kubectl diff -k app").ok
    assert cluster.shell("sed -i s/blue/red/ app/kustomization.yaml; kubectl diff -k app").exit_code == 1
    assert cluster.shell("cd app && kubectl apply -k . && kubectl rollout status deploy/web").ok
    assert cluster.shell("kubectl exec deploy/web -- printenv COLOR").stdout == "red\n"
    assert len(cluster.kubectl("get -k app -o name").stdout.split()) == 2
    assert "only one of -f or -k" in cluster.kubectl("delete -k app -f app/web.yaml").stderr
    assert cluster.kubectl("delete -k app").ok
    assert cluster.list("deployments") == []


def test_exponential_kustomizations_are_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(build, "MAX_STEPS", 500)
    bases = {f"{n}/kustomization.yaml": f"resources: [../{n + 1}, ../{n + 1}]" for n in range(15)}
    bases["15/kustomization.yaml"] = "namePrefix: a"
    assert "of this size" in cluster_with(bases).kubectl("kustomize 0").stderr
    copies = json.dumps([{"op": "copy", "from": "/spec", "path": f"/spec/a{n}"} for n in range(60)])
    files = overlay(f"patches: [{{target: {{kind: Service}}, patch: '{copies}'}}]")
    assert "of this size" in cluster_with(files).kubectl("kustomize overlay").stderr
