"""Together, the shards run every selected test once."""

import re
import subprocess
import sys

import pytest

from tools import ROOT


@pytest.mark.slow
@pytest.mark.parametrize("files", [1, 3])
def test_every_selected_test_is_in_one_shard(files, tmp_path, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    (tmp_path / "test_unselected.py").write_text("def test_other(): pass")
    for number in range(files):
        (tmp_path / f"test_{number}.py").write_text("".join(f"def test_case_{number}{end}(): pass\n" for end in "abc"))
    command = [sys.executable, "-m", "pytest", "-p", "tools.checks.shards", "--collect-only", "-qk", "case", tmp_path]
    outputs = [subprocess.check_output([*command, f"--shard={number}/2"], cwd=ROOT, text=True) for number in (1, 2)]
    first, second = (re.findall(r"::test_case_(\w+)", output) for output in outputs)
    assert sorted(first + second) == [f"{number}{end}" for number in range(files) for end in "abc"]
    assert len(second) == files
