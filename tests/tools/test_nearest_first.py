"""The nearest tests run first, and those for which no time is left are reported."""

import json
import re
import sys
from pathlib import Path

import pytest

from tools import ROOT
from tools.checks.run import Check, run_batches

TESTS = """
import pytest
def test_unrelated(): pass
def test_far(): pass
@pytest.mark.slow
def test_slow(): pass
def test_near(): pass
@pytest.mark.long
@pytest.mark.parametrize("task", ["rbac/same", "rbac/changed"])
def test_task(task): pass
"""
SCORES = {"test_far": 0.1, "test_slow": 1, "test_near": 1, "test_task": 1}
ORDER = ["test_task[rbac/changed]", "test_near", "test_slow", "test_far"]


def run_selection(folder: Path, monkeypatch: pytest.MonkeyPatch, seconds: float) -> list[str]:
    """Return the tests that have passed, in order."""
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.delenv("PYTEST_ADDOPTS", raising=False)
    (folder / "pytest.ini").touch()
    (folder / "test_example.py").write_text(TESTS, encoding="utf-8")
    scores = {f"test_example.py::{name}": score for name, score in SCORES.items()}
    file = folder / "tests.json"
    file.write_text(json.dumps({"scores": scores, "tasks": ["rbac/changed"], "seconds": seconds}), encoding="utf-8")
    command = (
        sys.executable,
        "-m",
        "pytest",
        "-v",
        "-p",
        "tools.checks.nearest_first",
        f"--selection={file}",
        str(folder),
    )
    assert run_batches([[Check("tests", command)]], folder) == 0
    return re.findall(r"::(\S+) PASSED", (folder / "tests.log").read_text("utf-8"))


def test_a_changed_task_comes_first_and_then_the_near_and_fast(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert run_selection(tmp_path, monkeypatch, seconds=3600) == ORDER


def test_what_got_no_time_is_listed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert run_selection(tmp_path, monkeypatch, seconds=0) == []
    assert (tmp_path / "tests.left-out").read_text("utf-8").split() == [f"test_example.py::{name}" for name in ORDER]
