"""Untrusted input cannot forge results, affect other learners or be interpreted as a template."""

import os
import sqlite3
import struct
import zipfile
from contextlib import closing
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.grading.gradebook.database import GradebookError, open_database
from k8scourse.grading.sanitize import file_name
from k8scourse.grading.submissions import archives
from k8scourse.grading.submissions.collection import collect
from k8scourse.host.workspace.host import HostWorkspace
from k8scourse.kube.controllers.job_policies import match_failure_policy
from tests.support.grading.classes import archive, notebook, write

TEMPLATE = "{0.__class__}"


@pytest.mark.parametrize("victim", ["Ada", "ada@example.com", "con.x", "李"])
def test_a_learner_id_cannot_claim_another_report_name(victim: str) -> None:
    assert file_name(file_name(victim)) != file_name(victim)


@pytest.mark.parametrize(
    "script",
    [
        "CREATE TABLE notes (x)",
        "CREATE TABLE grades (x)",
        "CREATE TABLE grades (x); CREATE TABLE learners (x); CREATE TABLE exercises (x); CREATE TABLE checks (x)",
        "CREATE TABLE alembic_version AS SELECT '0001' AS version_num",
        "CREATE TABLE alembic_version AS SELECT '0002' AS version_num",
        "CREATE VIEW notes AS SELECT 1",
    ],
)
def test_an_unrelated_database_is_rejected_unchanged(script: str, tmp_path: Path) -> None:
    path = tmp_path / "other.db"
    with closing(sqlite3.connect(path)) as database:
        database.executescript(script)
    before = path.read_bytes()
    with pytest.raises(GradebookError, match=r"other\.db"):
        open_database(f"sqlite:///{path}")
    assert path.read_bytes() == before


def test_a_negative_zip_offset_affects_only_its_learner(tmp_path: Path) -> None:
    write(tmp_path / "class/ada.ipynb", notebook())
    path = archive(tmp_path / "class/mallory.zip", {"x.ipynb": notebook()})
    path.write_bytes(path.read_bytes()[:-6] + struct.pack("<LH", 10**6, 0))
    ada, mallory = collect(tmp_path / "class", tmp_path / "scratch")
    assert (len(ada.notebooks), len(mallory.notebooks), len(mallory.rejected_files)) == (1, 0, 1)


def test_damaged_zip_members_count_toward_the_size_limit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(archives, "MAX_UNPACKED", 150)
    with zipfile.ZipFile(tmp_path / "x.zip", "w") as file:
        file.writestr("a.ipynb", "a" * 100)
        file.writestr("b.ipynb", "b" * 100)
        file.getinfo("a.ipynb").CRC = 0
    archives.unpack_submission(tmp_path / "x.zip", tmp_path / "out", archives.ExtractionResult())
    assert (tmp_path / "out/b.ipynb").read_bytes() == b""


def test_a_subfolder_cannot_backdate_a_submission(tmp_path: Path) -> None:
    folder = tmp_path / "submitted/mallory/ps1"
    write(folder / "timestamp.txt", b"2026-11-02 09:30:00 UTC")
    write(folder / "forged/timestamp.txt", b"2020-01-01 00:00:00 UTC")
    write(folder / "forged/x.ipynb", notebook())
    write(folder / "undated/x.ipynb", notebook())
    (submission,) = collect(tmp_path / "submitted", tmp_path / "scratch")
    assert [arrival.at for arrival in submission.arrivals.values()] == ["2026-11-02T09:30:00Z"] * 2


def test_links_that_resolve_beyond_the_path_limit_cannot_leave_the_root(tmp_path: Path) -> None:
    canary = write(tmp_path / "canary", b"secret")
    folder = root = tmp_path / "root"
    root.mkdir()
    name = "d" * 250
    depth = os.pathconf(root, "PC_PATH_MAX") // len(name) + 1
    for _ in range(depth):
        (folder / name).mkdir()
        (folder / "s").symlink_to(name)
        folder /= "s"
    (folder / "out").symlink_to(canary)
    with pytest.raises(OSError, match="too long"):
        HostWorkspace(root).read_bytes("s/" * depth + "out")


def test_an_etcdctl_comparison_is_not_a_format_string() -> None:
    assert TEMPLATE in Cluster(nodes=1).etcdctl("txn", stdin=f'mod("a") = "{TEMPLATE}"\n\n\n\n').stderr


def test_a_container_status_is_not_a_format_string() -> None:
    policy = {"rules": [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [1]}}]}
    status = {"containerStatuses": [{"name": TEMPLATE, "state": {"terminated": {"exitCode": 1}}}]}
    failure = match_failure_policy(policy, {"metadata": {"namespace": "default", "name": "x"}, "status": status})
    assert TEMPLATE in str(failure)
