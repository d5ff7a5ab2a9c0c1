"""`k8scourse shell`: a simulated cluster's shell in an ordinary terminal."""

import argparse
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path

from prompt_toolkit import PromptSession
from prompt_toolkit.completion import CompleteEvent, Completer, Completion
from prompt_toolkit.document import Document

from k8scourse.cli.cluster_options import add_cluster_options, make_cluster
from k8scourse.cli.subparsers import SubParsers
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from k8scourse.host.encoding import decode_text, read_text
from k8scourse.kube.kubectl.output import format_note
from k8scourse.kube.shell.events import EditRequest
from k8scourse.kube.terminal.session import TerminalSession

_POLL_SECONDS = 0.25
_BANNER = (
    "The cluster is simulated. Type help, course or exit.\n"
    "/work is your current directory. All other directories, such as ~ and /tmp, last only until you exit.\n"
    "Time passes only while a command waits, so give new Pods a moment with `sleep 10`."
)


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``shell`` subcommand."""
    parser = subparsers.add_parser("shell", help="open a shell on a simulated cluster", description=_BANNER)
    parser.add_argument("-c", dest="script", metavar="SCRIPT", help="run this script and exit")
    add_cluster_options(parser)
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace) -> int:
    """Run a script or an interactive session, and return its exit code."""
    try:
        cluster = make_cluster(args)
    except ValueError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 2
    terminal = sandbox_terminal(cluster)
    if args.script is not None or not sys.stdin.isatty():
        output = terminal.run(_read_script() if args.script is None else args.script)
        sys.stdout.write(output.stdout)
        sys.stderr.write(output.stderr)
        _print_notes(output.notes)
        return output.exit_code
    print(_BANNER)
    return interact(terminal, PromptSession[str](completer=_Completer(terminal), complete_while_typing=False).prompt)


def interact(terminal: TerminalSession, read_line: Callable[[str], str]) -> int:
    """Drive a session until it exits, and return its exit code."""
    while not terminal.closed:
        try:
            if terminal.editor is not None:
                text = terminal.save(_edit(terminal.editor))
            elif terminal.running:
                time.sleep(_POLL_SECONDS)
                text = _run_to_next_pause(terminal, terminal.poll)
            else:
                text = _run_to_next_pause(terminal, partial(terminal.feed, read_line(terminal.prompt)))
        except KeyboardInterrupt:
            text = terminal.interrupt()
        except EOFError:
            text = terminal.eof()
        # The next prompt would overwrite an unfinished line.
        print(text, end="" if terminal.running or text[-1:] in "\n" else "\n", flush=True)
        _print_notes(terminal.take_notes())
    return terminal.exit_code


def _run_to_next_pause(terminal: TerminalSession, run: Callable[[], str]) -> str:
    """Call *run*, and pass Ctrl-C on afterward, so that no controller is stopped halfway. A second one acts at once."""
    is_interrupted = False

    def remember(*_: object) -> None:
        nonlocal is_interrupted
        is_interrupted = True
        signal.signal(signal.SIGINT, signal.default_int_handler)

    previous = signal.signal(signal.SIGINT, remember)
    try:
        text = run()
    finally:
        signal.signal(signal.SIGINT, previous)
    return text + terminal.interrupt() if is_interrupted and terminal.running else text


def _read_script() -> str:
    """Read standard input like a file. On Windows, Python would decode it with a code page."""
    return decode_text(sys.stdin.buffer.read(), errors="replace").replace("\r\n", "\n")


def _print_notes(notes: Iterable[str]) -> None:
    for note in notes:
        print(format_note(note), file=sys.stderr)


def _edit(request: EditRequest) -> str | None:
    """Open the user's editor. It comes from the host's environment, which a simulated script cannot change."""
    default = "notepad" if os.name == "nt" else "vi"
    editor = next(filter(None, map(os.environ.get, ("KUBE_EDITOR", "VISUAL", "EDITOR"))), default)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "edit.yaml" if request.name.endswith((".yaml", ".yml")) else "edit.txt")
        path.write_text(request.text, encoding="utf-8")
        try:
            # The Windows shell keeps backslashes in paths, and finds editors that are batch files, such as `code`.
            windows = os.name == "nt"
            subprocess.run(f'{editor} "{path}"' if windows else [*shlex.split(editor), path], shell=windows, check=True)
            return read_text(path)
        except (OSError, ValueError, subprocess.CalledProcessError) as error:
            print(f"k8scourse: the editor failed: {error}; set EDITOR to another program", file=sys.stderr)
            return None


class _Completer(Completer):
    def __init__(self, terminal: TerminalSession) -> None:
        self._terminal = terminal

    def get_completions(self, document: Document, complete_event: CompleteEvent) -> Iterator[Completion]:
        start, candidates = self._terminal.complete(document.text_before_cursor)
        return (Completion(candidate, start - document.cursor_position) for candidate in candidates)
