"""The command line dispatches subcommands and reports each error in one line."""

import re
import subprocess
import sys
from argparse import Namespace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

import k8scourse
from k8scourse.cli import main as cli
from k8scourse.host.build import build_id
from k8scourse.kube.machinery.status import not_found


def command_module(run: Any) -> SimpleNamespace:
    """Return a module whose command calls *run*."""

    def add_parser(subparsers: Any) -> None:
        parser = subparsers.add_parser("course")
        parser.add_argument("--jobs", type=int)
        parser.set_defaults(run_command=run)

    return SimpleNamespace(add_parser=add_parser)


@pytest.fixture
def stub_course(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Replace the `course` command with a function."""

    def put(run: Any) -> None:
        monkeypatch.setattr(cli, "import_module", lambda name: command_module(run))

    return put


def test_the_version_is_reported(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as end:
        cli.main(["--version"])
    assert end.value.code == 0
    assert capsys.readouterr().out == f"k8scourse {k8scourse.__version__} (build {build_id()})\n"


def test_help_lists_every_command_without_importing_it(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        cli.main(["--help"])
    said = capsys.readouterr().out
    assert all(re.search(rf"^\s+{name}\s", said, re.MULTILINE) for name in cli.COMMANDS)
    assert said.index(" lab ") < said.index("To teach") < said.index(" gradebook ") < said.index(" scenario ")


def test_no_command_and_an_unknown_one_are_exit_code_2() -> None:
    for words in ([], ["deploy"]):
        with pytest.raises(SystemExit) as end:
            cli.main(words)
        assert end.value.code == 2


def test_a_subcommand_gets_its_arguments_and_returns_the_exit_code(stub_course: Any) -> None:
    seen: list[Namespace] = []

    def run(args: Namespace) -> int:
        seen.append(args)
        return 7

    stub_course(run)
    assert cli.main(["course", "--jobs", "2"]) == 7
    assert seen[0].jobs == 2


@pytest.mark.parametrize(
    ("error", "line"),
    [
        (FileNotFoundError(2, "No such file or directory", "class"), "class: No such file or directory"),
        (OSError("the disk is full"), "the disk is full"),
        (k8scourse.ManifestError("a.yaml", 3, 5, "did not find expected key"), "a.yaml:3:5: did not find expected key"),
        (not_found("pods", "web"), 'pods "web" not found'),
        (
            ModuleNotFoundError("", name="sqlalchemy"),
            "course needs sqlalchemy; this installation is incomplete, so install k8scourse again",
        ),
        (
            ModuleNotFoundError("", name="distributed"),
            'course needs distributed; run: pip install "distributed>=2025.1" '
            '(with uvx, add --with "distributed>=2025.1")',
        ),
        (
            ModuleNotFoundError("", name="k8scourse.grading"),
            "course is not part of this installation (k8scourse.grading is missing)",
        ),
    ],
)
def test_what_goes_wrong_is_one_line(
    stub_course: Any, capsys: pytest.CaptureFixture[str], error: Exception, line: str
) -> None:
    def run(args: Namespace) -> int:
        raise error

    stub_course(run)
    assert cli.main(["course"]) == 1
    said = capsys.readouterr().err
    assert said.startswith(f"k8scourse: {line}")
    assert said.count("\n") == 1


def test_a_mistake_of_ours_is_not_hidden(stub_course: Any) -> None:
    def run(args: Namespace) -> int:
        raise KeyError("spec")

    stub_course(run)
    with pytest.raises(KeyError):
        cli.main(["course"])


def test_ctrl_c_ends_quietly(stub_course: Any, capsys: pytest.CaptureFixture[str]) -> None:
    def run(args: Namespace) -> int:
        raise KeyboardInterrupt

    stub_course(run)
    assert cli.main(["course"]) == cli.INTERRUPTED
    assert capsys.readouterr().err == "\n"


def test_the_lab_takes_its_options(monkeypatch: pytest.MonkeyPatch) -> None:
    from k8scourse.cli import lab as lab_command

    asked: list[Any] = []
    monkeypatch.setattr(lab_command, "open_lab", lambda *words: asked.append(words) or 0)
    assert cli.main(["lab", "here", "--no-browser", "--port", "9000"]) == 0
    assert cli.main(["lab"]) == 0
    assert asked == [(Path("here"), ["--no-browser", "--port=9000"]), (Path("work"), [])]


def test_only_the_lab_passes_unknown_options_on_with_their_values(monkeypatch: pytest.MonkeyPatch) -> None:
    from k8scourse.cli import lab as lab_command

    asked: list[Any] = []
    monkeypatch.setattr(lab_command, "open_in_hub", lambda *words: asked.append(words) or 0)
    assert cli.main(["lab", "--hub", "--port=9000", "--ip", "0.0.0.0", "--debug"]) == 0
    assert asked == [(Path("work"), ["--port=9000", "--ip", "0.0.0.0", "--debug"])]
    for words in (["progress", "--debug"], ["lab", "--hub", "one", "two"]):
        with pytest.raises(SystemExit):
            cli.main(words)


@pytest.mark.slow
def test_a_broken_pipe_prints_no_traceback() -> None:
    script = f"{sys.executable} -m k8scourse scenario check /dev/null | true"
    done = subprocess.run(["sh", "-c", script], capture_output=True, text=True, check=False)
    assert "Traceback" not in done.stderr
