"""Install the course into a virtual environment and open it in JupyterLab: python start.py

Needs only Python 3.11 or later. Unrecognized options, such as --no-browser, are passed to `k8scourse lab`.
"""

from __future__ import annotations

import argparse
import hashlib
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent
MIN_PYTHON = (3, 11)
UV = "uv==0.13.15"
LOCK = "constraints.txt"
MARKER = ".k8scourse-venv"
"""Marks an environment as ours, and records what is installed in it."""

VENV_ENTRIES = ("bin", "etc", "include", "lib", "lib64", "share", "Scripts", "pyvenv.cfg", ".gitignore", ".lock")


class SetupError(Exception):
    """The environment cannot be set up. The message includes the remedy."""


def scripts(venv: Path) -> Path:
    """Return the folder that contains the environment's programs."""
    return venv / ("Scripts" if os.name == "nt" else "bin")


def check_ownership(venv: Path) -> None:
    """Raise SetupError unless *venv* is missing, empty or created by this script."""
    if venv.exists() and not (venv / MARKER).is_file() and (not venv.is_dir() or any(venv.iterdir())):
        raise SetupError(f"{venv} was not created by start.py; move it, or choose another folder with --venv")


def remove(venv: Path) -> None:
    """Remove the environment, except for files that the user added at its top level."""
    check_ownership(venv)
    for path in (venv / name for name in VENV_ENTRIES):
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)
    if list(venv.glob("*")) == [venv / MARKER]:
        shutil.rmtree(venv)


def create(venv: Path) -> None:
    """Create the environment, unless a complete one exists."""
    check_ownership(venv)
    if all(shutil.which(name, path=str(scripts(venv))) for name in ("python", "pip")):
        return
    if sys.version_info < MIN_PYTHON:
        raise SetupError("Python 3.11 or later is required; run start.py with a newer Python (make: set PYTHON)")
    remove(venv)
    venv.mkdir(parents=True, exist_ok=True)
    (venv / MARKER).write_text("", encoding="ascii")
    print(f"Creating {venv}", flush=True)
    run([sys.executable, "-m", "venv", venv], "cannot create a virtual environment; on Debian, install python3-venv")


def find_uv(venv: Path) -> str:
    """Return the path of uv, installing it into the environment if there is none."""
    found = shutil.which("uv", path=str(scripts(venv))) or shutil.which("uv")
    if found is None:
        command = [scripts(venv) / "python", "-m", "pip", "install", "--quiet", "--disable-pip-version-check", UV]
        run(command, "cannot download uv; check your network connection")
    return found or str(scripts(venv) / "uv")


def install(venv: Path, extras: str) -> None:
    """Install the project in editable mode with locked dependencies, unless the installation is current."""
    from tools.build import bundle

    create(venv)
    inputs = b"".join((ROOT / name).read_bytes() for name in ("pyproject.toml", "hatch_build.py", LOCK))
    stamp = f"{extras} {hashlib.sha256(inputs + os.fsencode(ROOT)).hexdigest()}"
    if stamp == (venv / MARKER).read_text(encoding="ascii") and (bundle.is_up_to_date() or not bundle.is_enabled()):
        return
    print(f"Installing the course into {venv}", flush=True)
    locked = ["--constraints", LOCK, "--build-constraints", LOCK]
    project = ["--reinstall-package", "k8scourse", "--editable", f".[{extras}]"]
    command = [find_uv(venv), "pip", "install", "--python", venv, *locked, *project]
    run(command if sys.stderr.isatty() else [*command, "--quiet"], "the installation failed; see the error above")
    (venv / MARKER).write_text(stamp, encoding="ascii")


def run(command: list[str | Path], error: str) -> None:
    """Run a command in the project folder, and raise SetupError with *error* if it fails."""
    if subprocess.call(command, cwd=ROOT):
        raise SetupError(error)


def main(arguments: list[str] | None = None) -> int:
    """Run the command line and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--venv", type=Path, default=ROOT / ".venv", help="the environment (default: .venv)")
    parser.add_argument("--install", metavar="EXTRAS", help="only install, with these extras from pyproject.toml")
    parser.add_argument("--remove", action="store_true", help="remove the environment")
    options, lab_options = parser.parse_known_args(arguments)
    venv = options.venv.absolute()
    try:
        if options.remove:
            remove(venv)
            return 0
        install(venv, options.install or "notebook,grading")
    except (SetupError, OSError) as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    if options.install:
        return 0
    command = [scripts(venv) / "python", "-m", "k8scourse", "lab", *lab_options]
    if os.name == "posix":  # Replacing this process means that ending it also ends the server.
        sys.stdout.flush()
        os.chdir(ROOT)
        os.execv(command[0], command)
    lab = subprocess.Popen(command, cwd=ROOT)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # JupyterLab handles Ctrl-C and asks for confirmation.
    return lab.wait()


if __name__ == "__main__":
    sys.exit(main())
