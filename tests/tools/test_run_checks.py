"""The summary counts every test, no failure is lost, and a run continues only with the same files."""

import subprocess
import sys
from pathlib import Path

import pytest

from tools.checks.passed import PassedChecks
from tools.checks.run import outlook, run_batches
from tools.checks.tiers import Check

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


def test_two_browsers_never_share_two_places(tmp_path):
    lock = str(tmp_path / "lock")
    script = f"import os, time; os.mkdir({lock!r}); time.sleep(0.2); os.rmdir({lock!r})"
    checks = [Check(name, (sys.executable, "-c", script), has_browser=True) for name in ("one", "other")]
    assert run_batches([checks], tmp_path, at_once=2) == 0


class Project:
    """A repository whose checks note each of their runs."""

    def __init__(self, folder):
        self.root = folder / "clone"
        self.logs = folder / "logs"
        self.runs = folder / "runs"
        self.logs.mkdir()
        subprocess.run(["git", "init", "-q", self.root], check=True)
        (self.root / ".gitignore").write_text("output\n")
        (self.root / "code.py").write_text("one")
        subprocess.run(["git", "add", "."], cwd=self.root, check=True)

    def check(self, name, script="true"):
        return Check(name, ("sh", "-c", f"echo {name} >> {self.runs}; cd {self.root}; {script}"))

    def run(self, *checks):
        """Return the names of the checks that have really run."""
        self.runs.write_text("")
        run_batches([checks], self.logs, 1, PassedChecks(self.logs, self.root))
        return self.runs.read_text().split()


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


def test_a_second_run_repeats_only_what_has_not_passed(project, capsys):
    checks = [project.check("good", "touch output"), project.check("killed", "kill -9 $$"), project.check("new")]
    assert project.run(*checks[:2]) == ["good", "killed"]
    assert outlook(checks, PassedChecks(project.logs, project.root), 1) == "2 of 3 checks to run."
    assert project.run(*checks) == ["killed", "new"]
    assert capsys.readouterr().out.splitlines()[-1] == "2 passed, 1 failed"


@pytest.mark.parametrize(
    "change", ["echo two > code.py", "touch new.py", "rm code.py", "mv code.py other.py", "chmod +x code.py"]
)
def test_a_changed_tree_reuses_no_result_but_knows_the_time(project, change):
    check = project.check("good")
    project.run(check)
    subprocess.run(change, shell=True, cwd=project.root, check=True)
    assert outlook([check], PassedChecks(project.logs, project.root), 1).startswith("1 of 1 check to run, in about")
    assert project.run(check) == ["good"]


def test_another_command_or_selection_reuses_no_result(project, monkeypatch):
    project.run(project.check("good"))
    other = project.check("good", "exit 0")
    assert project.run(other) == ["good"]
    monkeypatch.setenv("K8SCOURSE_CHAPTERS", "some")
    assert project.run(other) == ["good"]


def test_a_pass_is_not_recorded_if_a_file_changed_meanwhile(project):
    check = project.check("good", "printf two > code.py")
    project.run(check)
    (project.root / "code.py").write_text("one")
    assert project.run(check) == ["good"]


def test_outside_a_clone_every_check_runs(project):
    (project.root / ".git").rename(project.root / "git")
    assert project.run(project.check("good")) == project.run(project.check("good")) == ["good"]
