"""A real JupyterHub on loopback, for browser tests and benchmarks. To install one: python -m tools.browser.hub VENV"""

import json
import os
import secrets
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote

import psutil
from playwright.sync_api import Page

from tools.browser.lab import NO_NEWS, ROOT, free_port, wait_until_up
from tools.build.bundle import find_node

SHARED = ("jupyterhub-singleuser", "--allow-root")
DEDICATED = ("k8scourse", "lab", "--hub")
_BASE_URL = "/jupyter"


@dataclass(frozen=True)
class Hub:
    """A running hub. Every name can sign in with *password*, and gets a folder in *homes*."""

    url: str
    homes: Path
    password: str
    pid: int

    def sign_in(self, page: Page, user: str, link: str = "") -> None:
        """Follow a link to a path on the user's server, as one from an LMS would be followed."""
        target = quote(f"{_BASE_URL}/hub/user-redirect/{link}", safe="")
        page.goto(f"{self.url}/hub/login?next={target}")
        page.get_by_label("Username").fill(user)
        page.get_by_label("Password").fill(self.password)
        page.keyboard.press("Enter")

    def server_of(self, user: str) -> psutil.Process:
        children = psutil.Process(self.pid).children()
        return next(child for child in children if child.environ().get("JUPYTERHUB_USER") == user)


def install_hub(venv: Path, checkout: Path = ROOT) -> None:
    """Create an environment with a hub, its proxy, nbgitpuller and the course in *checkout*."""
    uv = [sys.executable, "-m", "uv", "--quiet"]
    subprocess.run([*uv, "venv", "--clear", "--python", sys.executable, venv], check=True)
    packages = [str(checkout), "jupyterhub", "nbgitpuller", "--reinstall-package=k8scourse"]
    subprocess.run([*uv, "pip", "install", "--python", venv, *packages], check=True)
    _, npm = find_node()
    subprocess.run([*npm, "install", "--ignore-scripts", "--prefix", venv, "configurable-http-proxy@5"], check=True)


@contextmanager
def running_hub(folder: Path, venv: Path, command: Sequence[str], options: Sequence[str] = ()) -> Iterator[Hub]:
    """Start the hub that `install_hub` has put in *venv*. It starts each user's server with *command* and *options*."""
    url = f"http://127.0.0.1:{free_port()}{_BASE_URL}"
    password = secrets.token_hex(16)
    proxy = [find_node()[0], str(venv / "node_modules/.bin/configurable-http-proxy")]
    settings = {
        "JupyterHub": {
            "bind_url": f"{url}/",
            "hub_port": free_port(),
            "authenticator_class": "dummy",
            "spawner_class": "simple",
        },
        "DummyAuthenticator": {"password": password},
        "ConfigurableHTTPProxy": {"command": proxy, "api_url": f"http://127.0.0.1:{free_port()}"},
        "SimpleLocalProcessSpawner": {"home_dir_template": f"{folder}/homes/{{username}}"},
        "Spawner": {"cmd": list(command), "args": list(options), "http_timeout": 300},
    }
    (folder / "hub.json").write_text(json.dumps(settings), encoding="utf-8")
    (venv / "etc/jupyter/labconfig").mkdir(exist_ok=True)
    (venv / "etc/jupyter/labconfig/default_setting_overrides.json").write_text(json.dumps(NO_NEWS), encoding="utf-8")
    environment = {"PATH": f"{venv}/bin{os.pathsep}{os.environ['PATH']}", "HOME": str(folder), "LANG": "C.UTF-8"}
    start = [venv / "bin/jupyterhub", "--config=hub.json"]
    with (
        (folder / "hub.log").open("wb") as log,
        subprocess.Popen(start, cwd=folder, env=environment, stdout=log, stderr=log) as process,
    ):
        try:
            wait_until_up(process, f"{url}/hub", folder / "hub.log")
            yield Hub(url, folder / "homes", password, process.pid)
        finally:
            # With jupyter-collaboration, an orderly stop waits a minute for each server.
            with suppress(psutil.NoSuchProcess):
                for child in psutil.Process(process.pid).children(recursive=True):
                    with suppress(psutil.NoSuchProcess):
                        child.kill()
            process.kill()


if __name__ == "__main__":
    install_hub(Path(sys.argv[1]).absolute())
