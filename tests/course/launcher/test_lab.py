import asyncio
import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urljoin, urlsplit
from urllib.request import urlopen

import pytest
from jupyter_server.services.config import ConfigManager
from tornado.websocket import websocket_connect

from k8scourse.content.folders import content_dir
from k8scourse.course.launcher.lab import lab_environment, lab_options, sync_work_folder
from k8scourse.course.launcher.real_clusters import TERMINAL_HINT


def test_the_lab_opens_on_the_first_chapter(tmp_path: Path) -> None:
    (tmp_path / "notebooks").mkdir()
    for name in ("00-start-Copy1.ipynb", "00-start.ipynb"):
        (tmp_path / "notebooks" / name).touch()
    assert "--LabApp.default_url=/lab/tree/notebooks/00-start.ipynb" in lab_options(tmp_path)


def test_jupyterlab_does_not_ask_about_its_news(monkeypatch: pytest.MonkeyPatch) -> None:
    """The question would cover the first page."""
    for name, value in lab_environment().items():
        monkeypatch.setenv(name, value)
    defaults = ConfigManager(config_dir_name="labconfig").get("default_setting_overrides")
    assert defaults["@jupyterlab/apputils-extension:notification"] == {"checkForUpdates": False, "fetchNews": "false"}


@contextmanager
def started_lab(home: Path, **variables: str) -> Iterator[tuple[str, str]]:
    """Run the command for a user with this *home*. Yield the printed address, and the one that the browser gets."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("JUPYTER", "XDG"))}
    environment = {**inherited, "HOME": str(home), "BROWSER": "echo %s", **variables}
    command = [sys.executable, "-m", "k8scourse", "lab", "--ip", "127.0.0.1"]
    with subprocess.Popen(command, cwd=home, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            printed = next(word for word in process.stdout.readline().split() if word.startswith("http"))
            yield printed, process.stdout.readline().strip()
        finally:
            process.terminate()


def read_api(printed: str, path: str) -> dict:
    with urlopen(urlsplit(printed)._replace(path=f"/api/{path}").geturl()) as response:
        return json.load(response)


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="it writes settings where Linux has them")
@pytest.mark.parametrize("obstacle", ["jupyter/kernels/python3/kernel.json", "jupyter"])
def test_personal_settings_do_not_reach_the_course(tmp_path: Path, obstacle: str) -> None:
    personal = {
        ".jupyter/jupyter_lab_config.py": f"c.ServerApp.root_dir = {str(tmp_path)!r}; c.IdentityProvider.token = ''",
        ".jupyter/jupyter_server_config.json": "{",
        "other/jupyter_server_config.py": "c.ServerApp.contents_manager_class = 'not_installed.Manager'",
        f".local/share/{obstacle}": json.dumps({"argv": ["/removed/python"], "display_name": "Old"}),
    }
    for name, text in personal.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    with started_lab(tmp_path, JUPYTER_CONFIG_PATH=str(tmp_path / "other"), JUPYTER_PREFER_ENV_PATH="0") as (url, _):
        assert "token=" in url
        assert read_api(url, "contents/notebooks/00-start.ipynb")["type"] == "notebook"
        assert "ipykernel_launcher" in read_api(url, "kernelspecs/python3")["spec"]["argv"]
    assert len(list((tmp_path / ".jupyter").iterdir())) == 2


@pytest.mark.slow
def test_a_proxy_address_that_jupyterlab_rejects_does_not_stop_it(tmp_path: Path) -> None:
    with started_lab(tmp_path, http_proxy="127.0.0.1:9", HTTPS_PROXY="socks://127.0.0.1:9") as (url, _):
        assert read_api(url, "contents/notebooks/00-start.ipynb")["type"] == "notebook"


def output_of_terminal(printed: str, command: str) -> str:
    """Type *command* in a new terminal of the server, and return everything that the terminal shows."""
    address = urlsplit(printed)
    with urlopen(address._replace(path="/api/terminals").geturl(), b"{}") as response:
        name = json.load(response)["name"]

    async def converse() -> str:
        terminal = await websocket_connect(address._replace(scheme="ws", path=f"/terminals/websocket/{name}").geturl())
        await terminal.write_message(json.dumps(["stdin", f"{command}; echo $((6 * 7))-done\r"]))
        shown = ""
        while "42-done" not in shown:
            kind, text = json.loads(await terminal.read_message())
            shown += text if kind == "stdout" else ""
        terminal.close()
        while await terminal.read_message() is not None:
            pass  # The socket is closed only after the server has answered.
        return shown

    return asyncio.run(converse())


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="it writes the startup files of bash")
def test_the_servers_terminal_and_kernels_inherit_no_access_to_a_cluster(tmp_path: Path) -> None:
    for name in (".bashrc", ".bash_profile", ".profile"):
        (tmp_path / name).write_text("export KUBECONFIG=employer\n")
    access = dict.fromkeys(("KUBECONFIG", "KUBERNETES_SERVICE_HOST", "HELM_KUBETOKEN"), "employer")
    with started_lab(tmp_path, SHELL="/bin/bash", **access) as (url, _):
        shown = output_of_terminal(url, 'env | grep KUBE; test -d "$KUBECONFIG" && echo unusable-$?')
    assert TERMINAL_HINT in shown
    assert "unusable-0" in shown
    assert "employer" not in shown


def redirection(url: str, user: int | None = None) -> str:
    """Return where *url* leads for a connection that belongs to *user*."""
    address = urlsplit(url)
    with closing(HTTPConnection(address.netloc)) as connection:
        os.seteuid(user or os.getuid())
        try:
            connection.sock = socket.socket()
        finally:
            os.seteuid(os.getuid())
        connection.sock.connect((address.hostname, address.port))
        connection.request("GET", address.path)
        return urljoin(url, connection.getresponse().headers["Location"])


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux shows the browser's address to other users")
def test_the_browser_gets_an_address_that_signs_in_once_and_only_this_user(tmp_path: Path) -> None:
    with started_lab(tmp_path, JUPYTER_TOKEN="secret") as (printed, opened):
        assert "secret" not in opened
        if os.getuid() == 0:  # Only root can connect as someone else.
            assert "secret" not in redirection(opened, user=4321)
        assert redirection(opened) == printed
        assert printed.endswith("/lab/tree/notebooks/00-start.ipynb?token=secret")
        assert "secret" not in redirection(opened)


@pytest.mark.skipif(not hasattr(os, "geteuid"), reason="there are user ids on Unix only")
@pytest.mark.parametrize(("uid", "allowed"), [(0, True), (1000, False)])
def test_root_is_allowed_only_for_root(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, uid: int, allowed: bool
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: uid)
    assert ("--allow-root" in lab_options(tmp_path)) is allowed


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="it sends POSIX signals")
@pytest.mark.parametrize("name", ["SIGTERM", "SIGKILL"])
def test_ending_the_command_ends_its_server(tmp_path: Path, name: str) -> None:
    command = [sys.executable, "-m", "k8scourse", "lab", str(tmp_path / "work"), "--no-browser"]
    environment = {**os.environ, "JUPYTER_DATA_DIR": str(tmp_path / "jupyter")}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            url = urlsplit(next(word for word in process.stdout.readline().split() if word.startswith("http")))
            socket.create_connection((url.hostname, url.port)).close()
        finally:
            process.send_signal(signal.Signals[name])
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((url.hostname, url.port))


def test_the_checkout_has_its_chapters() -> None:
    assert content_dir("notebooks").is_dir()


@pytest.fixture
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A course of one chapter and one exercise."""
    folder = tmp_path / "course"
    for name in ("notebooks/00-start.ipynb", "exercises/taints/gpu/gpu.ipynb"):
        (folder / name).parent.mkdir(parents=True)
        (folder / name).write_text("{}", encoding="utf-8")
    (folder / "exercises" / "taints" / "gpu" / "exercise.yaml").write_text("secret", encoding="utf-8")
    monkeypatch.setattr("k8scourse.content.folders.PACKAGE", folder / "k8scourse")
    return folder


def test_the_working_folder_holds_chapters_and_exercises_but_no_solution(course: Path, tmp_path: Path) -> None:
    work = tmp_path / "work"
    assert sync_work_folder(work) == []
    found = {path.relative_to(work).as_posix() for path in work.rglob("*.*") if path.is_file()}
    assert found - {"notebooks/.k8scourse.json", "exercises/.k8scourse.json"} == {
        "course.json",
        "course-search.json",
        "notebooks/00-start.ipynb",
        "exercises/taints/gpu/gpu.ipynb",
    }


def test_the_lab_says_which_files_keep_the_learners_changes(course: Path, tmp_path: Path) -> None:
    work = tmp_path / "work"
    sync_work_folder(work)
    for folder in (work, course):
        (folder / "notebooks" / "00-start.ipynb").write_text(
            json.dumps({"cells": [{"cell_type": "markdown", "source": str(folder)}]}), encoding="utf-8"
        )
    assert sync_work_folder(work) == [
        f"{work}/notebooks/00-start.ipynb was not updated because you changed it; "
        f"the latest version is {course}/notebooks/00-start.ipynb"
    ]


@pytest.mark.parametrize("is_edited", [False, True])
def test_a_removed_exercise_stays_only_if_it_was_edited_and_is_named_once(
    course: Path, tmp_path: Path, is_edited: bool
) -> None:
    work = tmp_path / "work"
    name = "exercises/taints/gpu/gpu.ipynb"
    sync_work_folder(work)
    if is_edited:
        (work / name).write_text('{"metadata": {"mine": true}}', encoding="utf-8")
    (course / name).unlink()
    assert (str(work / name) in "".join(sync_work_folder(work))) is is_edited
    assert (work / name).parent.exists() is is_edited
    assert sync_work_folder(work) == []
