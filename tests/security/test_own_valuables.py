"""A learner and a teacher work as usual beside their real files and passwords. Nothing is lost, and nothing leaks.

tests/browser/test_cluster_copy.py does the same in a browser, and searches its storage.
"""

import gzip
import json
import re
import zipfile
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.cli.main import main
from k8scourse.course import Attempt
from k8scourse.course.problem_report.collect import task_report
from k8scourse.course.problem_report.file_format import Report, format_report
from k8scourse.course.sandbox.added_files import Upload
from k8scourse.course.sandbox.sandbox_copy import SavedCopy
from k8scourse.course.sandbox.saved_sandbox import add_files, open_sandbox
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.session.actions import Action
from tests.support.grading.classes import PLACE_ID
from tests.support.grading.downloads import Course, open_attempt, opened
from tests.support.valuables import PROJECT, export, planted_in

pytestmark = pytest.mark.slow
LOOK = "kubectl get all,secrets,configmaps,events -A -o yaml; kubectl describe pods -n printing; course status"
EXPORTED_NAME = b"worker-3"
"""Shows a part of the export that has no password."""


@pytest.fixture(scope="module")
def export_text() -> str:
    return yaml.safe_dump(export())


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, export_text: str) -> Path:
    for name, text in {**PROJECT, ".kube/config": PROJECT["shop/admin.conf"], "cluster.yaml": export_text}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("USERPROFILE", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    return tmp_path


def content_of(archive: bytes) -> bytes:
    Path("archive.zip").write_bytes(archive)
    with zipfile.ZipFile("archive.zip") as packed:
        return b"\n".join(name.encode() + packed.read(name).replace(b"\0", b"") for name in packed.namelist())


@pytest.mark.fast
def test_an_added_project_runs_unchanged_and_its_credentials_stay_on_the_computer() -> None:
    sandbox = open_sandbox(Path("work"))
    add_files(sandbox, [Upload(path, len(text), text.encode()) for path, text in PROJECT.items()])
    skipped = "".join(line for line in sandbox.session.scrollback.split("\n") if "Skipped" in line)
    assert all(name in skipped for name in ("deploy.pem", "admin.conf", "terraform.tfstate"))
    assert not re.search("planted-(kubeconfig|state)|PRIVATE KEY", Path("work/my-work/sandbox.jsonl").read_text())
    shown = sandbox.run("kubectl apply -f shop/k8s; sleep 30; kubectl exec deploy/site -- env").stdout
    assert "PIN=planted-pin" in shown
    sandbox.run("kubectl create secret generic mine --from-literal=password=coursework")
    report = format_report(Report({"Sandbox": "open"}, sandbox.action_log.actions))
    assert (planted_in(report), planted_in(pack_work(Path("work"))[0])) == (set(), set())
    assert "password=coursework" in report


def test_a_copy_shows_and_saves_no_credential(export_text: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert len(planted_in(export_text)) == 7
    assert main(["shell", "--export", "cluster.yaml", "-c", LOOK]) in (0, 1)
    in_shell = "".join(capsys.readouterr())
    in_notebook = str(Cluster.from_export("cluster.yaml").shell(LOOK)) + capsys.readouterr().out
    copy = SavedCopy(Path("work")).load("cluster.yaml", [("cluster.yaml", export_text.encode())])
    for output in (in_shell, in_notebook, copy.session.scrollback + copy.run(LOOK).stdout):
        assert planted_in(output) == set()
        assert "@db.corp.example/orders" in output
        assert "Masked: 7 values" in output
    assert planted_in(Path("work")) == set()


def test_no_export_and_no_key_enters_a_download_a_hand_in_or_a_report(export_text: str) -> None:
    Course().hand_out()
    work = Path("work")
    assignment = opened("ada", work)
    as_json = json.dumps(export(), default=str)
    cell = {"cell_type": "code", "metadata": {}, "source": f"%%writefile cluster.yaml\n{export_text}"}
    secret = export()["items"][-3]
    secret["metadata"]["resourceVersion"] = "812"
    spellings = {
        "cluster.yaml": export_text.encode(),
        "windows.txt": export_text.encode("utf-16"),
        "dump/printing/all.json": as_json.encode(),
        "documents.yml": yaml.safe_dump_all(export()["items"]).encode(),
        "cluster.yaml.gz": gzip.compress(export_text.encode()),
        "outage.md": f"```yaml\n{export_text}```".encode(),
    }
    for folder in (work, work / "notebooks/files/services", work / "my-work", assignment):
        for name, content in {**spellings, "notes.txt": b"my notes"}.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)
    (work / "mine.ipynb").write_text(json.dumps({"cells": [cell]}))
    (work / "notebooks/files/services/db.yaml").write_text(yaml.safe_dump(secret))
    for name in ("deploy.pem", "admin.conf", "terraform.tfstate", ".env"):
        (work / name).write_text(PROJECT[f"shop/{name}"])
    sandbox = open_sandbox(work)
    attempt: Attempt = open_attempt(work, PLACE_ID)
    for model in (sandbox, attempt):
        model.write("pasted.yaml", export_text)
        model.run("cat > typed.yaml <<'EOF'\n" + yaml.safe_dump({"items": export()["items"][-3:]}) + "EOF")

    download, notes = pack_work(work)
    outputs = [
        download,
        hand_in(work, "homework").archive,
        format_report(Report({"Sandbox": "open"}, sandbox.action_log.actions)),
        format_report(task_report(attempt.task, attempt.variant, attempt.action_log)),
    ]
    assert [planted_in(output) for output in outputs] == [set()] * 4
    assert EXPORTED_NAME not in content_of(download)
    assert b"services/db.yaml" in content_of(download)
    assert b".gz" not in content_of(download)
    assert content_of(download).count(b"my notes") == 3, "only my-work/ has no files of the learner's own"
    assert all(name in " ".join(notes) for name in spellings)


def test_what_an_earlier_release_added_opens_whole_and_stays_on_the_computer(export_text: str) -> None:
    log = open_sandbox(Path("work")).action_log
    writes = [Action("write", text, path) for path, text in {**PROJECT, "cluster.yaml": export_text}.items()]
    edit = Action("write", "MAILER=planted-later\n", "shop/.env")
    for action in (Action("note", "Adding 9 files."), *writes, Action("note", "Done."), Action("line", "ls"), edit):
        log.append(action.to_json())
    sandbox = open_sandbox(Path("work"))
    assert sandbox.session.files.texts()["shop/.env"] == edit.text
    report = format_report(Report({"Sandbox": "open"}, sandbox.action_log.actions))
    assert (planted_in(report), planted_in(pack_work(Path("work"))[0])) == (set(), set())
    assert "$ ls" in report


def test_a_class_gets_no_credential_of_an_outage(capsys: pytest.CaptureFixture[str]) -> None:
    Path("fix.sh").write_text("kubectl set env -n printing deployment/orders OLD=planted-export-variable MODE=safe\n")
    assert main(["course", "init", "course"]) == 0
    folder = Path("course/exercises/apps/outage")
    assert (
        main(["task", "draft", str(folder), "--start=cluster.yaml", "--namespace=printing", "--solution=fix.sh"]) == 0
    )
    exercise = folder / "exercise.yaml"
    exercise.write_text(re.sub(r"(?m)^task: .*TODO.*", "task: Fix it.", exercise.read_text("utf-8")), "utf-8")
    Path("course/course.yaml").write_text("title: A class\nassignments:\n  outage:\n    exercises: [apps/outage]\n")
    assert main(["course", "assign", "outage", "-C", "course"]) == 0
    assert list(Path("course/handouts/outage").glob("*.assignment"))
    assert (planted_in(Path("course")), planted_in("".join(capsys.readouterr()))) == (set(), set())


def test_the_practice_shell_loses_no_file_in_a_home_folder(home: Path) -> None:
    def contents() -> set[bytes]:
        return {path.read_bytes() for path in home.rglob("*") if path.is_file()}

    before = contents()
    for command in (
        "kubectl config view --raw > ~/.kube/config",
        "echo PASSWORD=practice > shop/.env",
        "kubectl get pods -o yaml > cluster.yaml",
        "rm -rf shop ~/.kube /*",
    ):
        main(["shell", "-c", command])
    assert contents() >= before
    assert Path(".kube/config").read_text() == PROJECT["shop/admin.conf"]
