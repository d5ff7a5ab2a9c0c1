"""Drafting an exercise that starts from one namespace of an export."""

import json
from pathlib import Path

import pytest
import yaml

from k8scourse.authoring.export_start import disclosures, exported_start
from k8scourse.checking.objects import as_manifest
from k8scourse.cli.main import main
from k8scourse.content.loader import load_task
from k8scourse.host.export_files import ExportError
from tests.support.checking.exercises import grade
from tests.support.exports import KINDS, Object, as_file, exported, pick

EXPORT = Path("cluster.json")
FOLDER = Path("exercises/outages/trainer")
SCRIPT = """kubectl -n shop patch deployment trainer -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'\n"""
VARIABLES = {"CUSTOMER": "acme-corp", "MODE": "prodution", "DB_PASSWORD": "madeup-41", "API": "http://web/acme-corp"}
MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: trainer, namespace: shop}
spec:
  selector: {matchLabels: {app: trainer}}
  template:
    metadata: {labels: {app: trainer}}
    spec: {containers: [{name: trainer, image: "corp.example/trainer:1"}]}
"""


@pytest.fixture(autouse=True)
def export(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    items = exported(kinds=f"{KINDS},secrets,configmaps")
    other = {"name": "payroll", "namespace": "finance", "uid": "1"}
    items.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": other, "data": {"salary": "12"}})
    container = pick(items, "Deployment", "mailer")["spec"]["template"]["spec"]["containers"][0]
    container["env"] = [{"name": "SMTP_TOKEN", "value": "${literal}"}]
    container["env"] += [{"name": name, "value": value} for name, value in VARIABLES.items()]
    container["args"] = ["--tenant=acme-corp", "--port", "8080", "import from acme-corp"]
    pick(items, "Deployment", "mailer")["metadata"]["annotations"]["owner.example/team"] = "acme-corp"
    pick(items, "ConfigMap", "settings")["data"]["nginx.conf"] = "# acme-corp\nproxy_pass http://web:80/acme-corp;"
    metadata = {"name": "a", "namespace": "shop", "uid": "2"}
    items.append({"apiVersion": "a.example/v1", "kind": "Tenant", "metadata": metadata, "spec": "acme-corp"})
    EXPORT.write_bytes(as_file(items))


def start_for(script: str) -> list[Object]:
    start = exported_start(EXPORT, "shop", {"solution.sh": script})
    assert start is not None
    return start.objects


def mailer_in(objects: list[Object]) -> Object:
    return pick(objects, "Deployment", "mailer")["spec"]["template"]["spec"]["containers"][0]


@pytest.mark.parametrize("namespace", ["", "absent"])
def test_one_of_several_namespaces_must_be_named(namespace: str) -> None:
    with pytest.raises(ExportError, match=r"--namespace.*finance.*shop"):
        exported_start(EXPORT, namespace, {})


def test_a_manifest_is_not_taken_for_an_export() -> None:
    Path("start.yaml").write_text(MANIFEST + "# The word uid does not make it one.\n")
    assert exported_start(Path("start.yaml"), "", {}) is None


def test_the_start_has_one_namespace_and_what_its_pods_need() -> None:
    start = start_for("")
    assert {obj["metadata"].get("namespace") for obj in start} == {"shop", None}
    shared = {obj["kind"] for obj in start if "namespace" not in obj["metadata"]}
    assert shared == {"Namespace", "Node", "PersistentVolume", "PriorityClass", "StorageClass"}


def test_the_teacher_is_told_of_every_kind_and_image() -> None:
    start = start_for("")
    listed = "\n".join(disclosures(start))
    for word in (*(obj["kind"] for obj in start), "corp.example/web:2"):
        assert word in listed


def test_only_what_the_solution_touches_and_the_addresses_of_services_keep_their_values() -> None:
    start = start_for("kubectl set env -n shop deployment/mailer MODE=production DB_PASSWORD=other-42")
    assert "acme-corp" not in repr(start)
    variables = {entry["name"]: entry["value"] for entry in mailer_in(start)["env"]}
    assert (variables["MODE"], variables["API"]) == ("prodution", "http://web")
    assert variables["DB_PASSWORD"].startswith("masked-")
    assert mailer_in(start)["args"][:3] == [f"--tenant={variables['CUSTOMER']}", "--port", "8080"]
    assert pick(start, "ConfigMap", "settings")["data"]["nginx.conf"].endswith(" http://web:80")


def test_a_field_that_is_not_listed_loses_its_text() -> None:
    items = json.loads(EXPORT.read_text())["items"]
    mailer_in(items)["readinessProbe"] = {"httpGet": {"path": "/check/acme-corp", "port": 80}}
    mailer_in(items)["workingDir"] = "/srv/acme-corp"
    storage_class = next(item for item in items if item["kind"] == "StorageClass")
    storage_class.update(parameters={"restuserkey": "acme-corp", "type": "gp3"}, mountOptions=["user=acme-corp"])
    subjects = [{"kind": "User", "name": "ann@acme-corp.example"}, {"kind": "Group", "name": "system:authenticated"}]
    binding = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "subjects": subjects}
    items.append({**binding, "metadata": {"name": "a", "namespace": "shop", "uid": "3"}, "newField": "acme-corp"})
    EXPORT.write_bytes(as_file(items))
    start = repr(start_for("kubectl patch deployment web --type=json -p '[{op: remove, path: /spec/paused}]'"))
    assert "acme-corp" not in start
    assert "'gp3'" in start
    assert "system:authenticated" in start


def test_a_solution_that_repeats_the_real_values_gets_the_same_placeholders() -> None:
    deployment = as_manifest(pick(json.loads(EXPORT.read_text())["items"], "Deployment", "mailer"))
    solution = yaml.safe_dump(deployment).replace("prodution", "production")
    result = exported_start(EXPORT, "shop", {"solution.yaml": solution})
    assert result is not None
    text = result.files["solution.yaml"]
    assert "acme-corp" not in text
    assert "madeup" not in text
    assert mailer_in([yaml.safe_load(text.replace("production", "prodution"))]) == mailer_in(result.objects)


@pytest.mark.parametrize(
    ("name", "solution"), [("solution.sh", SCRIPT), ("solution.yaml", MANIFEST)], ids=["sh", "yaml"]
)
def test_an_outage_becomes_an_exercise(name: str, solution: str, capsys: pytest.CaptureFixture[str]) -> None:
    Path(name).write_text(solution)
    assert main(["task", "draft", str(FOLDER), f"--start={EXPORT}", "--namespace=shop", f"--solution={name}"]) == 0
    assert "corp.example/mailer:1" in capsys.readouterr().out
    text = (FOLDER / "exercise.yaml").read_text()
    for confidential in ("hunter2", "aHVudGVyMg", "payroll", "acme-corp", "madeup"):
        assert confidential not in text + (FOLDER / "checks.py").read_text()
    assert list(yaml.safe_load(text))[-1] == "cluster"

    EXPORT.unlink()
    task = load_task(FOLDER)
    assert grade(task, solution).complete
    untouched = "kubectl get pods -n shop" if name.endswith(".sh") else yaml.safe_load(text)["starter"]
    assert {goal.verdict for goal in grade(task, untouched).goals} == {"failed"}
