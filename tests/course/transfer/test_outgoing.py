"""A download keeps coursework, and leaves out what may be a real key or come from a real cluster."""

import io
import zipfile
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.outgoing import is_confidential
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from tests.support.valuables import PROJECT

KEY = "-----BEGIN {0}-----\n{1}\n-----END {0}-----\n"


@pytest.mark.parametrize(
    ("command", "is_kept"),
    [
        ("kubectl get all -o yaml", True),
        ("kubectl get all -o json", True),
        ("kubectl get all -o yaml | sed s/2026-01-01T00/2026-01-01T14/", False),
        ("kubectl get all,nodes -o yaml", False),
        ("kubectl create secret generic a >/dev/null; kubectl get all,secrets -o yaml", False),
        ("kubectl set env deploy/web DB_PASSWORD=madeup >/dev/null; kubectl get all -o yaml", False),
    ],
)
def test_a_list_from_the_simulator_is_kept_unless_it_could_be_confidential(command: str, is_kept: bool) -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment web --image=nginx; sleep 20")
    assert is_confidential("mine.yaml", cluster.shell(command).stdout.encode()) != is_kept


def test_a_key_that_was_copied_into_a_lesson_is_left_out(tmp_path: Path) -> None:
    root = tmp_path / "notebooks/files/secrets"
    root.mkdir(parents=True)
    key = KEY.format("PRIVATE KEY", "bWFkZXVw" * 8)
    lesson = LessonFolder(root)
    with lesson.running_cell():
        lesson.write_text("lesson.key", key)
    kept = {".env": "PASSWORD=a\n", "password.txt": "a", "practice.key": KEY.format("PRIVATE KEY", "practice")}
    kept["config"] = Cluster(nodes=0).shell("kubectl config view").stdout
    for name, text in {**kept, "real.key": key, "admin.conf": PROJECT["shop/admin.conf"]}.items():
        (root / name).write_text(text)
    with zipfile.ZipFile(io.BytesIO(pack_work(tmp_path)[0])) as archive:
        names = {name.removeprefix("notebooks/files/secrets/") for name in archive.namelist() if "secrets/" in name}
    assert names == {*kept, "lesson.key"}
