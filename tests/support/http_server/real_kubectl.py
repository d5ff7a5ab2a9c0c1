"""A real kubectl on this machine: which one it is, and how to run it on a served cluster."""

import json
import os
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from pathlib import Path

NONE = "no kubectl: put one on the PATH, or name it in KUBECTL"
EDITING = ("edit ", "apply edit-last-applied ")
PATIENCE = 60
"""Seconds for one command."""


@dataclass(frozen=True, slots=True)
class Result:
    """What a command left on the terminal."""

    stdout: str
    stderr: str
    exit_code: int


@cache
def find_kubectl() -> tuple[str, str]:
    """The kubectl that KUBECTL names, or the one on the PATH, and its version such as 1.36; empty without one."""
    program = shutil.which(os.environ.get("KUBECTL") or "kubectl")
    if program is None:
        return "", ""
    said = subprocess.run([program, "version", "--client", "-o", "json"], capture_output=True, text=True, check=True)
    found = json.loads(said.stdout)["clientVersion"]
    return program, f"{found['major']}.{found['minor'].rstrip('+')}"


class RealKubectl:
    """Runs command lines as a user with a home folder of their own would."""

    def __init__(self, kubeconfig: Path, home: Path) -> None:
        self._program, _ = find_kubectl()
        self._home = home
        self._environment = {
            "KUBECONFIG": str(kubeconfig),
            "HOME": str(home),
            "PATH": os.defpath,
            "KUBE_EDITOR": "true",
        }

    def run(self, line: str, text: str | None = None) -> Result:
        """Run *line*, which does not begin with the word kubectl; *text* is its input, or what the editor makes."""
        environment = {**self._environment, "KUBE_EDITOR": "true"}
        if line.startswith(EDITING) and text is not None:
            (self._home / "edited").write_text(text, encoding="utf-8")
            environment, text = {**environment, "KUBE_EDITOR": f"cp {self._home}/edited"}, None
        done = subprocess.run(
            [self._program, *shlex.split(line)],
            input=text or "",
            capture_output=True,
            text=True,
            cwd=self._home,
            env=environment,
            timeout=PATIENCE,
            check=False,
        )
        return Result(done.stdout, done.stderr, done.returncode)

    @contextmanager
    def start(self, line: str) -> Iterator[subprocess.Popen[str]]:
        """Run *line* in the background until the block ends."""
        command, pipe = [self._program, *shlex.split(line)], subprocess.PIPE
        with subprocess.Popen(command, stdout=pipe, stderr=pipe, text=True, env=self._environment) as process:
            try:
                yield process
            finally:
                process.kill()
