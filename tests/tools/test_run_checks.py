"""The summary counts every test, and no failure is lost."""

import sys
from pathlib import Path

import pytest

from tools.checks.run import Check, run_batches

PASSING = Check("passing", (sys.executable, "-c", "pass"))
TESTS = """
import os, pytest
def test_good(): pass
def test_bad(): assert "left" == "right"
def test_broken(missing_fixture): pass
def test_skipped(): pytest.skip()
def test_crash(): os._exit(3)
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("selection", "exit_code", "summary"),
    [
        ("test_good or test_skipped", 0, "2 passed, 0 failed"),
        ("not test_crash", 1, "2 passed, 2 failed"),
        ("test_crash", 1, "1 passed, 1 failed"),
        ("matches_nothing", 1, "1 passed, 1 failed"),
    ],
)
def test_the_last_line_adds_up_all_batches(
    selection: str,
    exit_code: int,
    summary: str,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.delenv("PYTEST_ADDOPTS", raising=False)
    (tmp_path / "test_example.py").write_text(TESTS, encoding="utf-8")
    tests = Check("tests", (sys.executable, "-m", "pytest", str(tmp_path), "-k", selection))
    assert run_batches([[tests], [PASSING]], tmp_path) == exit_code
    assert capsys.readouterr().out.splitlines()[-1] == summary


def test_the_output_of_a_failed_command_is_shown(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    failing = Check("failing", (sys.executable, "-c", "raise SystemExit('unused import')"))
    assert run_batches([[failing, PASSING]], tmp_path) == 1
    assert "unused import" in capsys.readouterr().out


def test_a_waiting_check_takes_the_first_free_place(tmp_path: Path) -> None:
    """The first check ends only after the last has run, and the last passes only after the second has ended."""
    second, last = tmp_path / "second", tmp_path / "last"
    scripts = {
        "first": f"while not os.path.exists({str(last)!r}): time.sleep(0.01)",
        "second": f"time.sleep(0.3); os.mkdir({str(second)!r})",
        "last": f"is_early = not os.path.exists({str(second)!r}); os.mkdir({str(last)!r}); assert not is_early",
    }
    checks = [Check(name, (sys.executable, "-c", f"import os, time\n{script}")) for name, script in scripts.items()]
    assert run_batches([checks], tmp_path, at_once=2) == 0


@pytest.mark.parametrize(("exit_code", "summary"), [(0, "2 passed, 0 failed"), (1, "0 passed, 1 failed")])
def test_a_failure_can_cancel_the_later_batches(
    exit_code: int, summary: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    first = Check("first", (sys.executable, "-c", f"raise SystemExit({exit_code})"))
    assert run_batches([[first], [PASSING]], tmp_path, fail_fast=True) == exit_code
    assert capsys.readouterr().out.splitlines()[-1] == summary
