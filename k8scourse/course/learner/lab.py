"""`k8scourse lab`: sets up the working folder and opens the course in JupyterLab."""

from __future__ import annotations

import importlib.util
import json
import os
import runpy
import secrets
import socket
import sys
import threading
import time
from collections.abc import Sequence
from pathlib import Path
from urllib.parse import urlsplit

from k8scourse import __version__
from k8scourse.course.content import content_dir
from k8scourse.course.learner.work_folder import OUTLINE_FILE, copy_course, fingerprint
from k8scourse.course.outline import course_notebooks, outline_data, read_outline
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id
from k8scourse.host.installation import install_hint

FOLDER = "work"
COPY_PATTERNS = {"notebooks": "**/*", "exercises": "**/*.ipynb"}
"""The folders copied for a learner, with a glob pattern for each. Task files, with their solutions, are excluded.

The layout is preserved so that relative links between chapters and exercises still work.
"""

SETTINGS = (
    "--log-level=ERROR",  # verbose logs would bury the URL
    "--LabApp.log_level=ERROR",
)
"""Command-line options for JupyterLab. The learner's settings are not modified."""

CONFIG = Path(__file__).parent / "jupyter"
"""Default JupyterLab settings, which suppress the news prompt and stop a notebook's kernel when it is closed."""

_ENCRYPTION_OPTION = "--KernelManager.transport_encryption=auto"
"""Avoids a warning from each kernel about unencrypted transport. Requires a libzmq with encryption support."""

_TOKEN_ENV_VAR = "JUPYTER_TOKEN"
"""The environment variable for JupyterLab's token. JupyterLab prints the full URL only for tokens it generated."""


def open_lab(folder: Path = Path(FOLDER), options: Sequence[str] = ()) -> int:
    """Copy the course into *folder*, and run JupyterLab there until it is stopped. Return 1 if it is missing.

    *options*, such as --no-browser, are passed to JupyterLab. Raises ContentNotFoundError or OSError, and SystemExit
    if JupyterLab cannot start.
    """
    if importlib.util.find_spec("jupyterlab") is None:
        print(f"k8scourse: JupyterLab is not installed; {install_hint('notebook')}", file=sys.stderr)
        return 1
    for line in sync_work_folder(folder):
        print(line)
    _run(lab_command(folder, options), folder)
    return 0


def open_in_hub(folder: Path = Path(FOLDER)) -> int:
    """Copy the course into *folder*, and replace this process with JupyterHub's single-user server there.

    Returns 1 if that server is not installed. Raises ContentNotFoundError or OSError.
    """
    if importlib.util.find_spec("jupyterhub") is None:
        print("k8scourse: --hub needs the package jupyterhub in the same environment", file=sys.stderr)
        return 1
    for line in sync_work_folder(folder):
        print(line, flush=True)
    defaults = {"JUPYTERHUB_DEFAULT_URL": f"/{_first_page(folder)}"}
    command = [sys.executable, "-m", "jupyterhub.singleuser", f"--ServerApp.root_dir={folder.resolve()}"]
    command += [*_encryption_options(), *_root_options()]
    # The hub watches and signals the process that it started.
    os.execve(sys.executable, command, {**defaults, **os.environ, **lab_environment()})


def sync_work_folder(folder: Path) -> list[str]:
    """Update the course files in *folder* and return a message for each one that was repaired or left as it is."""
    lines: list[str] = []
    for part, pattern in COPY_PATTERNS.items():
        source = content_dir(part)
        result = copy_course(source, folder / part, pattern)
        for name, damaged in result.repaired:
            lines.append(f"{folder / part / name} was damaged and has been restored; the damaged file is now {damaged}")
        for name in result.withdrawn:
            lines.append(f"{folder / part / name} has your changes, so it stays; the course has moved or removed it")
        for name in result.kept:
            lines.append(
                f"{folder / part / name} was not updated because you changed it; the latest version is {source / name}"
            )
    exercises = content_dir("exercises")
    outline = outline_data(read_outline(content_dir("notebooks"), exercises), exercises)
    # A problem report needs these even if no kernel responds.
    outline["version"] = __version__
    outline["build"] = build_id()
    # With these, the extension finds the copies that are out of date: edited ones, and those that a browser keeps.
    outline["versions"] = {name: fingerprint(path.read_bytes()) for name, path in original_notebooks().items()}
    with atomic_write(folder / OUTLINE_FILE, durable=False) as file:
        file.write(json.dumps(outline, indent=1) + "\n")
    return lines


def original_notebooks() -> dict[str, Path]:
    """Return the course's lessons and exercise notebooks, by their paths in a working folder."""
    originals = {
        "notebooks": course_notebooks(content_dir("notebooks")),
        "exercises": sorted(content_dir("exercises").glob("*/*/*.ipynb")),
    }
    return {
        f"{part}/{path.relative_to(content_dir(part)).as_posix()}": path
        for part, paths in originals.items()
        for path in paths
    }


def lab_command(folder: Path, options: Sequence[str] = ()) -> list[str]:
    """Return the command that starts JupyterLab on the first chapter in *folder*."""
    command = [sys.executable, "-m", "jupyterlab", *SETTINGS, *options, *_encryption_options()]
    command.append(f"--LabApp.default_url=/{_first_page(folder)}")
    return [*command, *_root_options()]


def _root_options() -> list[str]:
    """Return the option without which Jupyter refuses to start as root, which is the usual user in a container."""
    return ["--allow-root"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []


def _encryption_options() -> list[str]:
    import zmq

    return [_ENCRYPTION_OPTION] if zmq.has("curve") else []


def _first_page(folder: Path) -> str:
    """Return the URL path that opens the first notebook."""
    first = min((path.name for path in (folder / "notebooks").glob("*.ipynb")), default="")
    return f"lab/tree/notebooks/{first}" if first else "lab"


def lab_environment() -> dict[str, str]:
    """Return the environment variables that add the course's defaults to JupyterLab's configuration path."""
    paths = [os.environ.get("JUPYTER_CONFIG_PATH", ""), str(CONFIG)]
    return {"JUPYTER_CONFIG_PATH": os.pathsep.join(filter(None, paths))}


def _run(command: list[str], folder: Path) -> None:
    """Run JupyterLab in this process, so that whatever ends the process also ends the server."""
    token = os.environ.get(_TOKEN_ENV_VAR) or secrets.token_hex(24)
    os.environ.update({**lab_environment(), _TOKEN_ENV_VAR: token})
    threading.Thread(target=_print_address, args=(_first_page(folder), token), daemon=True).start()
    os.chdir(folder)
    sys.argv = command[command.index("-m") + 1 :]
    runpy.run_module(sys.argv[0], run_name="__main__")


def _print_address(page: str, token: str) -> None:
    """Wait until the server with *token* is listening, and print the URL of *page*."""
    from jupyter_core.paths import jupyter_runtime_dir

    while not (address := find_server_url(Path(jupyter_runtime_dir()), token)):
        time.sleep(0.2)
    print(f"The course is open at {address}{page}?token={token} (press Ctrl-C to stop)", flush=True)


def find_server_url(folder: Path, token: str) -> str:
    """Return the URL of the listening server that uses *token* according to the runtime files in *folder*, or ""."""
    for path in folder.glob("jpserver-*.json"):
        try:
            server = json.loads(path.read_text("utf-8"))
        except (OSError, ValueError):  # it is being written or removed
            continue
        # Jupyter writes the file before it opens the port.
        if server.get("token") == token and _is_listening(server["url"]):
            return server["url"]
    return ""


def _is_listening(url: str) -> bool:
    address = urlsplit(url)
    try:
        socket.create_connection((address.hostname, address.port or 0), timeout=1).close()
    except OSError:
        return False
    return True
