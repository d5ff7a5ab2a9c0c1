"""Someone who types a guide's commands, and has an empty home and none of our environment."""

import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from uv import find_uv_bin

_OURS = ("VIRTUAL_ENV", "PYTHON", "PYTEST_", "K8SCOURSE_", "JUPYTER", "IPYTHON", "XDG_", "MAKE", "MFLAGS", "VENV")
"""The prefixes of variables that the reader lacks. Those that lead to a package index stay."""
_ADDRESS = re.compile(r"http://(?:localhost|127\.0\.0\.1):\d+\S*")


class Reader:
    """A terminal in *folder*, which keeps its variables and its working folder from one command to the next."""

    def __init__(self, folder: Path, home: Path) -> None:
        programs = home / "programs"
        programs.mkdir(parents=True)
        (programs / "python3").symlink_to(Path(sys.executable).resolve())
        self._saved = home / "variables"
        self.variables = {name: value for name, value in os.environ.items() if not name.startswith(_OURS)}
        self.variables |= {
            "HOME": str(home),
            "PATH": f"{programs}:/usr/bin:/bin",
            "PWD": str(folder),
            "BROWSER": "true",
        }
        self.variables["UV_CACHE_DIR"] = subprocess.check_output([find_uv_bin(), "cache", "dir"], text=True).strip()

    @property
    def folder(self) -> Path:
        return Path(self.variables["PWD"])

    def run(self, commands: str, text: str = "") -> str:
        """Run *commands* with *text* as their input, require that each succeeds, and return all that they print."""
        # `set -e` alone overlooks the failure of `! a`, and of the first command in `a && b`.
        script = f"set -e\n{commands}\n(exit $?)\nenv -0 > '{self._saved}'"
        with self._start(script) as process:
            output, _ = process.communicate(text)
        assert process.returncode == 0, f"$ {commands}\n{output[-3000:]}"
        self.variables = dict(entry.split("=", 1) for entry in self._saved.read_text().split("\0") if entry)
        return output

    @contextmanager
    def serving(self, command: str) -> Iterator[str]:
        """Start a server, give the address that it prints, and stop it afterward."""
        with self._start(command) as process:
            try:
                yield _first_address(process)
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGTERM)
                process.communicate()

    def _start(self, script: str) -> subprocess.Popen[str]:
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        command = ["bash", "-c", script]
        return subprocess.Popen(command, cwd=self.folder, env=self.variables, text=True, process_group=0, **pipes)


def _first_address(process: subprocess.Popen[str]) -> str:
    output = ""
    for line in process.stdout:
        output += line
        if address := _ADDRESS.search(line):
            return address[0]
    raise AssertionError(f"The server printed no address:\n{output[-3000:]}")
