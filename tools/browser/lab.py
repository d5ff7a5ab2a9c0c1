"""A real JupyterLab in a real Chromium, for browser tests and benchmarks."""

import json
import os
import socket
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psutil
from playwright.sync_api import BrowserContext, Locator, Page, sync_playwright

from k8scourse.course.launcher.lab import lab_environment, lab_options, sync_work_folder
from tools import ROOT
from tools.browser.chromium import find_browser
from tools.build.bundle import install_packages, jupyter_data_dir

AXE = ROOT / "js" / "node_modules" / "axe-core" / "axe.min.js"
TOKEN = "course"
FLAGS = (
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
)
TIMEOUT_MS = 180_000
"""How long to wait for any condition. On a busy machine, JupyterLab alone can need over a minute to start."""
BINDER_VARIABLES = {
    "BINDER_REPO_URL": "https://example.com/course",
    "BINDER_LAUNCH_HOST": "https://binder.example.com/",
    "BINDER_REQUEST": "v2/git/course/HEAD",
}
"""What BinderHub adds to the environment of a server."""


@dataclass(frozen=True)
class Lab:
    """A running JupyterLab; *work* is its folder, and *pid* its process."""

    url: str
    work: Path
    pid: int

    def write_notebook(self, name: str, cells: Sequence[str]) -> None:
        """Store a notebook of code cells under *name*."""
        (self.work / name).write_text(json.dumps(notebook_of(cells)), encoding="utf-8")

    def open(self, page: Page, name: str) -> None:
        """Open a notebook of the folder in *page*, with its kernel running."""
        workspace = name.removesuffix(".ipynb")
        page.goto(f"{self.url}/lab/workspaces/{workspace}/tree/{name}?token={TOKEN}&reset")
        page.wait_for_selector(".jp-Notebook .jp-Cell:visible")  # A lesson hides its first cell.
        page.wait_for_function(_KERNEL_IS_IDLE)

    def replace(self, page: Page, notebook: Mapping[str, Any]) -> None:
        """Replace the open notebook, and clear the kernel's variables and widgets, and the editors' unsaved text.

        This is ten times faster than starting a new page and kernel.
        """
        page.bring_to_front()  # Background tabs are throttled.
        page.evaluate(_REPLACE, notebook)

    def run_all(self, page: Page) -> None:
        """Run every cell of the open notebook and wait until the kernel is idle."""
        page.evaluate("() => window.jupyterapp.commands.execute('notebook:run-all-cells')")
        page.wait_for_function(_KERNEL_IS_IDLE)


NO_NEWS = {"@jupyterlab/apputils-extension:notification": {"fetchNews": "false", "checkForUpdates": False}}
_METADATA = {"kernelspec": {"name": "python3", "display_name": "Python 3", "language": "python"}}
RESET_KERNEL = "import ipywidgets; ipywidgets.Widget.close_all(); get_ipython().reset()"
_REPLACE = f"""(notebook) => {{
    const open = window.jupyterapp.shell.currentWidget;
    open.sessionContext.session.kernel.requestExecute({{code: {RESET_KERNEL!r}, store_history: false}});
    open.content.model.sharedModel.fromJSON(notebook);
    for (const edit of window.k8scourseEdits?.pending ?? []) window.k8scourseEdits.settle(edit, "");
}}"""
_KERNEL_IS_IDLE = "() => window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel?.status === 'idle'"


def notebook_of(cells: Sequence[str]) -> dict[str, Any]:
    """Build a notebook from code cells."""
    return {"nbformat": 4, "nbformat_minor": 5, "metadata": _METADATA, "cells": [
        {"cell_type": "code", "id": f"cell-{number}", "metadata": {}, "execution_count": None, "outputs": [],
         "source": source}
        for number, source in enumerate(cells)
    ]}  # fmt: skip


@contextmanager
def running_lab(folder: Path) -> Iterator[Lab]:
    """Start JupyterLab in an empty subdirectory of *folder*, ignoring the user's settings."""
    (folder / "work").mkdir()
    command = [sys.executable, "-m", "jupyterlab"]
    if hasattr(os, "geteuid") and os.geteuid() == 0:
        command.append("--allow-root")
    with serving(folder, command, _environment(folder)) as lab:
        yield lab


@contextmanager
def running_course(folder: Path, prefix: str = "", *, is_temporary: bool = False, port: int = 0) -> Iterator[Lab]:
    """Start JupyterLab in a subdirectory of *folder* as `k8scourse lab` does, under a URL prefix such as /user/ada.

    If K8SCOURSE_BINDER names a folder from tools/checks/replay_binder.sh, start that one's JupyterLab as Binder does.
    Otherwise, only a server that *is_temporary* has BinderHub's variables.
    """
    sync_work_folder(folder / "work")
    options = [f"--ServerApp.base_url={prefix}/"]
    if binder := os.environ.get("K8SCOURSE_BINDER"):
        command = [*_binder_command(binder), *options, f"--ServerApp.root_dir={folder / 'work'}"]
        environment = _binder_environment(binder, folder)
    else:
        command = [sys.executable, "-m", "jupyterlab", *lab_options(folder / "work", options)]
        environment = {**_environment(folder), **lab_environment(), **(BINDER_VARIABLES if is_temporary else {})}
    with serving(folder, command, environment, prefix, port=port) as lab:
        yield lab


@contextmanager
def running_as_installed(folder: Path) -> Iterator[Lab]:
    """Do the same as `running_course`, but on Binder, serve the home and working folders that its build made."""
    prefix = "/user/ada"
    if binder := os.environ.get("K8SCOURSE_BINDER"):
        home = Path(binder, "home")
        command = [*_binder_command(binder), f"--ServerApp.base_url={prefix}/"]
        server = serving(home, command, _binder_environment(binder, home), prefix, cwd=home)
    else:
        server = running_course(folder, prefix)
    with server as lab:
        yield lab


@contextmanager
def running_checkout(folder: Path, python: Path) -> Iterator[Lab]:
    """Do the same as `running_launcher` with the course that is installed for *python*, which may be another one."""
    environment = _environment(folder)
    del environment["PYTHONPATH"], environment["JUPYTER_PATH"]
    with serving(folder, [str(python), "-m", "k8scourse", "lab"], environment, cwd=folder) as lab:
        yield lab


@contextmanager
def running_launcher(folder: Path, port: int = 0) -> Iterator[Lab]:
    """Run `k8scourse lab` itself, with the subdirectory `work` of *folder* as its working folder."""
    command = [sys.executable, "-m", "k8scourse", "lab"]
    with serving(folder, command, _environment(folder), cwd=folder, port=port) as lab:
        yield lab


@contextmanager
def running_preview(course: Path) -> Iterator[Lab]:
    """Run `k8scourse course preview` in a teacher's course folder."""
    command = [sys.executable, "-m", "k8scourse", "course", "preview"]
    with serving(course, command, _environment(course), cwd=course) as lab:
        yield lab


def _binder_command(binder: str) -> list[str]:
    start_page = "--LabApp.default_url=/lab/tree/notebooks/00-start.ipynb"
    return [f"{binder}/environment/bin/jupyter-lab", "--allow-root", start_page]


def _binder_environment(binder: str, home: Path) -> dict[str, str]:
    return {"HOME": str(home), "LANG": "C.UTF-8", "PATH": f"{binder}/environment/bin:/usr/bin:/bin", **BINDER_VARIABLES}


def resident_bytes(server: psutil.Process) -> int:
    """Return the memory of a server and its kernels together. Pages that they share count once (PSS)."""
    total = 0
    for process in [server, *server.children(recursive=True)]:
        with suppress(psutil.NoSuchProcess):
            total += process.memory_full_info().pss if psutil.LINUX else process.memory_info().rss
    return total


@contextmanager
def memory_samples(lab: Lab) -> Iterator[list[int]]:
    """Record the resident bytes of the server and its kernels together, four times a second."""
    server = psutil.Process(lab.pid)
    samples: list[int] = []
    finished = threading.Event()

    def measure() -> None:
        while not finished.wait(0.25):
            samples.append(resident_bytes(server))

    thread = threading.Thread(target=measure)
    thread.start()
    try:
        yield samples
    finally:
        finished.set()
        thread.join()


@contextmanager
def serving(
    folder: Path,
    command: Sequence[str],
    environment: Mapping[str, str],
    prefix: str = "",
    cwd: Path | None = None,
    port: int = 0,
) -> Iterator[Lab]:
    """Run a JupyterLab *command* in the subdirectory `work` of *folder*, on *port* or else on a free one."""
    port = port or free_port()
    work = folder / "work"
    options = ["--no-browser", f"--port={port}", "--ServerApp.port_retries=0", f"--IdentityProvider.token={TOKEN}"]
    options.append("--LabApp.expose_app_in_browser=True")
    with (folder / "server.log").open("wb") as log:
        server = subprocess.Popen([*command, *options], cwd=cwd or work, env=environment, stdout=log, stderr=log)
        lab = Lab(f"http://127.0.0.1:{port}{prefix}", work, server.pid)
        try:
            wait_until_up(server, lab.url, folder / "server.log")
            yield lab
        finally:
            server.terminate()
            try:
                server.wait(timeout=20)
            except subprocess.TimeoutExpired:  # It can hang while a kernel is starting.
                server.kill()
                server.wait()


def _environment(folder: Path) -> dict[str, str]:
    configuration = folder / ".jupyter"  # The same as on Binder, where *folder* is the home.
    settings = configuration / "labconfig" / "default_setting_overrides.json"
    settings.parent.mkdir(parents=True, exist_ok=True)
    settings.write_text(json.dumps(NO_NEWS), encoding="utf-8")
    home = {name: str(folder / name.lower()) for name in ("JUPYTER_DATA_DIR", "IPYTHONDIR")}
    path = os.pathsep.join(filter(None, [str(ROOT), os.environ.get("PYTHONPATH", "")]))
    return {
        **os.environ,
        **home,
        "JUPYTER_CONFIG_DIR": str(configuration),
        "PYTHONPATH": path,
        "JUPYTER_PATH": str(jupyter_data_dir()),
        "JUPYTER_PREFER_ENV_PATH": "1",
    }


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def wait_until_up(server: subprocess.Popen[bytes], url: str, log: Path) -> None:
    give_up = time.monotonic() + TIMEOUT_MS / 1000
    while time.monotonic() < give_up and server.poll() is None:
        try:
            with urllib.request.urlopen(f"{url}/api?token={TOKEN}", timeout=2):
                return
        except OSError as error:
            if isinstance(error, urllib.error.HTTPError):
                error.close()  # It holds the response. A hub's proxy answers 404 until it has its routes.
            time.sleep(0.1)
    raise RuntimeError(f"JupyterLab did not start:\n{log.read_text(encoding='utf-8', errors='replace')[-2000:]}")


@contextmanager
def running_browser(folder: Path, scale: int = 1, options: Sequence[str] = ()) -> Iterator[BrowserContext]:
    """Start Chromium with an empty profile in *folder*. Raises BrowserNotFound when there is none."""
    program = find_browser()
    flags = [*FLAGS, "--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else list(FLAGS)
    with sync_playwright() as playwright:
        context = playwright.chromium.launch_persistent_context(
            str(folder / "profile"),
            executable_path=program,
            headless=True,
            args=[*flags, *options],
            chromium_sandbox=None,
            device_scale_factor=scale,
            viewport={"width": 1280, "height": 1000},
        )
        context.set_default_timeout(TIMEOUT_MS)
        try:
            yield context
        finally:
            context.close()


def set_theme(page: Page, theme: str) -> None:
    """Switch JupyterLab to the "Light" or "Dark" theme. This can take away the keyboard focus."""
    if page.evaluate("jupyterapp.commands.isToggled('apputils:adaptive-theme')"):
        page.emulate_media(color_scheme="dark" if theme == "Dark" else "light")
    else:
        page.evaluate(f"jupyterapp.commands.execute('apputils:change-theme', {{theme: 'JupyterLab {theme}'}})")
    page.wait_for_selector(
        f"body[data-jp-theme-name='JupyterLab {theme}']:not(:has(#jupyterlab-splash))", state="attached"
    )


def axe_findings_in_both_themes(page: Page, root: Locator) -> list[dict[str, Any]]:
    """Return the `axe_findings` of the dark and the light theme, and leave the light one selected."""
    findings = []
    for theme in ("Dark", "Light"):
        set_theme(page, theme)
        findings += [{"theme": theme, **finding} for finding in axe_findings(page, root)]
    return findings


def axe_findings(
    page: Page, root: Locator, *, only: Sequence[str] = (), without: Sequence[str] = ()
) -> list[dict[str, Any]]:
    """Return the axe-core violations inside the elements that *root* matches.

    *only* names the rules to check, *without* those to leave out.
    """
    if not AXE.is_file():
        install_packages(ROOT / "js")  # A learner's installation from this clone has removed them.
    if not page.evaluate("() => 'axe' in window"):
        page.evaluate(AXE.read_text(encoding="utf-8"))
    # This limits the details collected for passing rules. All rules still run.
    options: dict[str, Any] = {"resultTypes": ["violations"], "rules": {rule: {"enabled": False} for rule in without}}
    if only:
        options["runOnly"] = {"type": "rule", "values": list(only)}
    root.first.wait_for(state="attached")
    found = root.evaluate_all("async (include, options) => (await axe.run({include}, options)).violations", options)
    return [{"rule": one["id"], "impact": one["impact"], "nodes": [n["html"] for n in one["nodes"]]} for one in found]
