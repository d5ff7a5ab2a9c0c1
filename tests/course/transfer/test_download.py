"""Download my work."""

import io
import json
import zipfile
from pathlib import Path

import pytest

from k8scourse.course import Attempt
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from k8scourse.upgrades.work import PROGRESS_PATH
from tests.support.course.transfer import NOTEBOOK, TASK, run_manifest_cell


@pytest.mark.slow
def test_untouched_notebooks_are_left_out_even_after_they_were_saved(home: Path) -> None:
    (home / NOTEBOOK).write_text(json.dumps(json.loads((home / NOTEBOOK).read_text("utf-8"))), "utf-8")
    assert zipfile.ZipFile(io.BytesIO(pack_work(home)[0])).namelist() == [PROGRESS_PATH]


def test_a_download_names_the_work_that_it_leaves_out(tmp_path: Path) -> None:
    for name in (
        "a.md",
        "b.ipynb",
        ".env",
        ".venv/d.md",
        ".ipynb_checkpoints/a.md",
        "__pycache__/c.pyc",
        "old/my-work/e.jsonl",
    ):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_bytes(b"text")
    archive, notes = pack_work(tmp_path)
    assert zipfile.ZipFile(io.BytesIO(archive)).namelist() == ["a.md", PROGRESS_PATH]
    assert notes == [
        "Left out: b.ipynb is damaged.",
        "Left out: old/my-work/e.jsonl is from another working folder. To include it, move it to my-work/e.jsonl.",
        "Left out: .env, .venv. Hidden files and folders can contain passwords. Copy them yourself.",
    ]


def test_a_manifest_beside_a_notebook_comes_back_and_nothing_is_left_out(home: Path, binder: Path) -> None:
    Attempt.open(TASK, binder).check()
    run_manifest_cell(binder)
    (binder / "notebooks/manifest.yaml").write_text("mine")
    archive, notes = pack_work(binder)
    assert notes == []
    restore_work(archive, home)
    assert (home / "notebooks/manifest.yaml").read_text() == "mine"
    assert not (home / "notebooks/files/own-files").exists()
