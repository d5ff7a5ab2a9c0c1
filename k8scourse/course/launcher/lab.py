"""`k8scourse lab`: sets up the working folder and opens the course in JupyterLab."""

import argparse
import importlib.util
import json
import os
import secrets
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote

from k8scourse import __version__
from k8scourse.content.folders import content_dir, content_file, own_course, own_dir, using_course
from k8scourse.content.menu_data import outline_data
from k8scourse.content.notebook_files import notebook_files
from k8scourse.content.outline import START_PAGE
from k8scourse.content.outline_reader import read_outline
from k8scourse.content.questions import questions_data
from k8scourse.content.search_index import search_index
from k8scourse.content.syllabus import course_syllabus
from k8scourse.course.launcher.jupyter_profile import separate_profile
from k8scourse.course.launcher.kernel_transport import transport_options
from k8scourse.course.launcher.real_clusters import remove_cluster_access, terminal_option
from k8scourse.course.working_folder.course_files import OUTLINE_FILE, SEARCH_FILE, copy_course, fingerprint
from k8scourse.course.working_folder.course_source import course_of
from k8scourse.course.working_folder.location import WORK_FOLDER
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id
from k8scourse.host.installation import REINSTALL
from k8scourse.upgrades.work import upgrade_working_folder

FIRST_PAGE = f"notebooks/{START_PAGE}"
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
"""Default settings, which suppress JupyterLab's news prompt, start kernels warm, and stop them with their notebook."""

_ENCRYPTION_OPTION = "--KernelManager.transport_encryption=auto"
"""Avoids a warning from each kernel about unencrypted transport. Requires a libzmq with encryption support."""

_TOKEN_ENV_VAR = "JUPYTER_TOKEN"
"""The environment variable for JupyterLab's token. For a token of its own, JupyterLab would print more addresses."""


def open_lab(
    folder: Path = Path(WORK_FOLDER), options: Sequence[str] = (), extend: Callable[[Any], None] | None = None
) -> int:
    """Copy the course into *folder*, and run JupyterLab there until it is stopped. Return 1 if it is missing.

    *options*, such as --no-browser, are passed to JupyterLab. Raises ContentNotFoundError or OSError, and SystemExit
    if JupyterLab cannot start.
    """
    if importlib.util.find_spec("jupyterlab") is None:
        print(f"k8scourse: JupyterLab is not installed; {REINSTALL}", file=sys.stderr)
        return 1
    for line in sync_work_folder(folder):
        print(line)
    options = lab_options(folder, options)
    with separate_profile() as environment:
        os.environ.clear()
        os.environ.update(environment)
        os.environ.update(lab_environment())
        remove_cluster_access(os.environ)
        os.environ[_TOKEN_ENV_VAR] = environment.get(_TOKEN_ENV_VAR) or secrets.token_hex(24)
        # JupyterLab reads the environment while it is imported, and rejects proxy addresses that pip and curl accept.
        proxies = {name: os.environ.pop(name) for name in environment if name.lower().endswith("_proxy")}
        from k8scourse.course.launcher.local_server import serve

        os.environ.update(proxies)
        serve(_with_defaults(options, transport_options()), extend)
    return 0


def open_in_hub(folder: Path = Path(WORK_FOLDER), options: Sequence[str] = ()) -> int:
    """Copy the course into *folder*, and replace this process with JupyterHub's single-user server there.

    *options* are passed to that server. Returns 1 if it is not installed, or would not show *folder*. Raises
    ContentNotFoundError or OSError.
    """
    if importlib.util.find_spec("jupyterhub") is None:
        print("k8scourse: --hub needs the package jupyterhub in the same environment", file=sys.stderr)
        return 1
    folder = folder.expanduser().resolve()
    root = Path(_hub_root(options) or folder).expanduser().resolve()
    if not folder.is_relative_to(root):
        remedy = f"name a working folder in there, as in: k8scourse lab --hub {root / WORK_FOLDER}"
        print(f"k8scourse: the hub shows only {root}, and not {folder}; {remedy}", file=sys.stderr)
        return 1
    for line in sync_work_folder(folder):
        print(line, flush=True)
    first_page = quote((folder / FIRST_PAGE).relative_to(root).as_posix())
    environment = {**os.environ, **lab_environment(), "JUPYTERHUB_ROOT_DIR": str(root)}
    remove_cluster_access(environment)
    environment.setdefault("JUPYTERHUB_DEFAULT_URL", f"/lab/tree/{first_page}")
    options = _with_defaults(options, [*transport_options(), *_server_options()])
    # The hub watches and signals the process that it started.
    os.execve(sys.executable, [sys.executable, "-m", "jupyterhub.singleuser", *options], environment)


def _hub_root(options: Sequence[str]) -> str | None:
    """Return the folder that the hub's administrator has chosen in `Spawner.notebook_dir` or `Spawner.args`."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--notebook-dir", "--ServerApp.root_dir", "--NotebookApp.notebook_dir")
    return os.environ.get("JUPYTERHUB_ROOT_DIR") or parser.parse_known_args(options)[0].notebook_dir


def sync_work_folder(folder: Path) -> list[str]:
    """Update the course files in *folder* and return a message for each one that was repaired or left as it is."""
    upgrade_working_folder(folder)
    with using_course(course_of(folder)):
        return [*_sync(folder), *open_working_folder(folder)]


def _sync(folder: Path) -> list[str]:
    exercises = content_dir("exercises")
    # This comes first, because the lessons of a course that cannot be read must not be removed.
    pages = read_outline(content_dir("notebooks"), exercises, course_syllabus())
    outline = outline_data(pages, None if own_course() else exercises)
    lines: list[str] = []
    for part, pattern in COPY_PATTERNS.items():
        result = copy_course(content_dir(part), folder / part, pattern, own_dir(part))
        for name, damaged in result.repaired:
            lines.append(f"{folder / part / name} was damaged and has been restored; the damaged file is now {damaged}")
        for name in result.withdrawn:
            lines.append(f"{folder / part / name} has your changes, so it stays; the course has moved or removed it")
        for name in result.kept:
            latest = content_file(part, name)
            lines.append(
                f"{folder / part / name} was not updated because you changed it; the latest version is {latest}"
            )
    notebooks = notebook_files(content_dir("notebooks"), course_syllabus())
    with atomic_write(folder / SEARCH_FILE, durable=False) as file:
        file.write(json.dumps(search_index(pages, notebooks)))
    outline["questions"] = questions_data(pages, notebooks)
    # A problem report needs these even if no kernel responds.
    outline["version"] = __version__
    outline["build"] = build_id()
    # With these, the extension finds the outdated lessons: edited ones, and those that a browser keeps.
    outline["versions"] = {name: fingerprint(path.read_bytes()) for name, path in original_notebooks().items()}
    with atomic_write(folder / OUTLINE_FILE, durable=False) as file:
        file.write(json.dumps(outline, indent=1) + "\n")
    return lines


def original_notebooks() -> dict[str, Path]:
    """Return the course's lessons and exercise notebooks, by their paths in a working folder."""
    lessons = notebook_files(content_dir("notebooks"), course_syllabus())
    originals = {f"notebooks/{file}": path for file, path in lessons.items()}
    for path in sorted(content_dir("exercises").glob("*/*/*.ipynb")):
        originals["/".join(["exercises", *path.parts[-3:]])] = path
    return originals


def lab_options(folder: Path, options: Sequence[str] = ()) -> list[str]:
    """Return *options*, and those with which JupyterLab opens on the start page in *folder*."""
    place = [f"--ServerApp.root_dir={folder.resolve()}", f"--LabApp.default_url=/lab/tree/{FIRST_PAGE}"]
    return _with_defaults(options, [*SETTINGS, *place, *_server_options()])


def _with_defaults(options: Sequence[str], defaults: Sequence[str]) -> list[str]:
    """Return *options* and those *defaults* that they do not set. Jupyter rejects an option that is given twice."""
    given = {option.partition("=")[0] for option in options}
    return [*(default for default in defaults if default.partition("=")[0] not in given), *options]


def _server_options() -> list[str]:
    """Return the options that JupyterLab gets both on a computer and on a hub."""
    return [terminal_option(), *_encryption_options(), *_root_options()]


def _root_options() -> list[str]:
    """Return the option without which Jupyter refuses to start as root, which is the usual user in a container."""
    return ["--allow-root"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []


def _encryption_options() -> list[str]:
    import zmq

    return [_ENCRYPTION_OPTION] if zmq.has("curve") else []


def lab_environment() -> dict[str, str]:
    """Return the environment variables that add the course's defaults to JupyterLab's configuration path."""
    paths = [os.environ.get("JUPYTER_CONFIG_PATH", ""), str(CONFIG)]
    return {"JUPYTER_CONFIG_PATH": os.pathsep.join(filter(None, paths))}
