"""The `k8scourse` entry point, which dispatches to subcommands.

Subcommand modules are imported on demand. Errors are printed as one line on stderr. The exit code is 1 for a failure, 2
for a usage error and 130 for an interrupt.
"""

import argparse
import atexit
import gc
import io
import os
import sys
from collections.abc import Mapping, Sequence
from importlib import import_module
from typing import NamedTuple

from k8scourse import __version__
from k8scourse.cli.subparsers import group_help
from k8scourse.content.folders import ContentNotFoundError
from k8scourse.host.build import build_id
from k8scourse.host.encoding import EncodingError
from k8scourse.host.installation import REINSTALL, install_hint
from k8scourse.kube.machinery.manifest_error import ManifestError
from k8scourse.kube.machinery.status import ApiError

INTERRUPTED = 130
"""The conventional exit code after Ctrl-C: 128 + SIGINT."""


class Subcommand(NamedTuple):
    """A CLI subcommand."""

    module: str
    """The module that defines `add_parser(subparsers)`, which sets `run_command(arguments) -> exit code`."""
    help: str


COMMANDS: Mapping[str, Subcommand] = {
    "lab": Subcommand("k8scourse.cli.lab", "open the course in JupyterLab"),
    "course": Subcommand("k8scourse.cli.course", "create a course, assign and grade"),
    "task": Subcommand("k8scourse.cli.task", "draft, validate, try and list tasks"),
    "gradebook": Subcommand("k8scourse.cli.gradebook", "override, release and audit grades"),
    "work": Subcommand("k8scourse.cli.work", "open, hand in, download, restore or replay work"),
    "progress": Subcommand("k8scourse.cli.progress", "show your progress in the course"),
    "scenario": Subcommand("k8scourse.cli.scenario", "run or check scenarios"),
    "serve": Subcommand("k8scourse.cli.serve", "serve a simulated cluster to kubectl and other clients"),
    "shell": Subcommand("k8scourse.cli.shell", "open a shell on a simulated cluster"),
}

_ROLES = {
    "To learn": "lab work progress shell",
    "To teach": "course task gradebook",
    "To use or maintain the simulator": "",
}

OPTION_EXTRAS: Mapping[str, str] = {"dask": "dask", "distributed": "dask"}
"""The extras that provide modules which only one option of a subcommand needs."""


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the CLI with *arguments* (default: `sys.argv[1:]`) and return the exit code."""
    words = list(sys.argv[1:] if arguments is None else arguments)
    if arguments is None:
        # In a standalone process, most objects (modules, grades) live until exit, so avoid scanning them in frequent
        # garbage collections and at shutdown.
        gc.set_threshold(100_000)
        atexit.register(gc.freeze)
        if os.name == "nt" and isinstance(sys.stdout, io.TextIOWrapper):
            sys.stdout.reconfigure(encoding="utf-8")  # Redirected output defaults to a code page that lacks most names.
        if isinstance(sys.stdout, io.TextIOWrapper):
            sys.stdout.reconfigure(errors="backslashreplace")  # As on stderr, so that no name can end a command.
    try:
        return _run(words)
    except ModuleNotFoundError as error:
        return _fail(_missing_module_message(words[0], error))
    except KeyboardInterrupt:
        print(file=sys.stderr)
        return INTERRUPTED
    except BrokenPipeError:
        # The pipe was closed (`| head`). Discard further output, including the interpreter's final flush.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 1
    except OSError as error:
        place = f"{error.filename}: " if error.filename else ""
        return _fail(f"{place}{error.strerror or error}")
    except (ApiError, ManifestError, ContentNotFoundError, EncodingError) as error:
        return _fail(str(error))


def _fail(text: str) -> int:
    print(f"k8scourse: {text}", file=sys.stderr)
    return 1


def _run(words: list[str]) -> int:
    chosen = words[0] if words else ""
    parser = argparse.ArgumentParser(prog="k8scourse", description="A Kubernetes course and simulator.")
    # Reading the whole source would slow down the start of every subcommand.
    build = "" if chosen in COMMANDS else f" (build {build_id()})"
    parser.add_argument("--version", action="version", version=f"k8scourse {__version__}{build}")
    subparsers = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    for name, command in COMMANDS.items():
        if name != chosen:
            subparsers.add_parser(name, help=command.help)
            continue
        import_module(command.module).add_parser(subparsers)
    if chosen not in COMMANDS:
        group_help(parser, subparsers, _ROLES)
    parsed = _parse(parser, words)
    return parsed.run_command(parsed)


def _parse(parser: argparse.ArgumentParser, words: list[str]) -> argparse.Namespace:
    """Parse *words*. A subcommand that has a default for `passed_on` gets those from the first unknown option on."""
    parsed, unknown = parser.parse_known_args(words)
    if not unknown:
        return parsed
    if "passed_on" not in parsed or not unknown[0].startswith("-"):
        parser.error(f"unrecognized arguments: {' '.join(unknown)}")
    # The value of an unknown option may have been taken for a positional argument.
    first = words.index(unknown[0])
    parsed = parser.parse_args(words[:first])
    parsed.passed_on = words[first:]
    return parsed


def _missing_module_message(name: str, error: ModuleNotFoundError) -> str:
    if (error.name or "").startswith("k8scourse"):
        return f"{name} is not part of this installation ({error.name} is missing)"
    extra = OPTION_EXTRAS.get(error.name or "")
    return f"{name} needs {error.name}; {install_hint(extra) if extra else REINSTALL}"
