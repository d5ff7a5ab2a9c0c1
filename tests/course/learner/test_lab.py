import json
import os
import signal
import socket
import subprocess
import sys
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from jupyter_server.services.config import ConfigManager

from k8scourse.course.content import content_dir
from k8scourse.course.learner import lab
from k8scourse.course.learner.lab import find_server_url, lab_command, lab_environment, sync_work_folder


def test_the_lab_opens_on_the_first_chapter(tmp_path: Path) -> None:
    (tmp_path / "notebooks").mkdir()
    for name in ("03-taints-and-tolerations.ipynb", "00-start.ipynb"):
        (tmp_path / "notebooks" / name).touch()
    assert "--LabApp.default_url=/lab/tree/notebooks/00-start.ipynb" in lab_command(tmp_path)


def test_jupyterlab_does_not_ask_about_its_news(monkeypatch: pytest.MonkeyPatch) -> None:
    """The question would cover the first page."""
    for name, value in lab_environment().items():
        monkeypatch.setenv(name, value)
    defaults = ConfigManager(config_dir_name="labconfig").get("default_setting_overrides")
    assert defaults["@jupyterlab/apputils-extension:notification"] == {"checkForUpdates": False, "fetchNews": "false"}


def test_the_address_is_that_of_the_server_with_the_token_once_it_listens(tmp_path: Path) -> None:
    (tmp_path / "jpserver-1.json").write_text('{"url": "http://localhost:8888/", "token": "other"}', encoding="utf-8")
    (tmp_path / "jpserver-2.json").write_text('{"url": "http://loc', encoding="utf-8")
    assert find_server_url(tmp_path, "mine") == ""
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{server.getsockname()[1]}/"
        (tmp_path / "jpserver-2.json").write_text(f'{{"url": "{url}", "token": "mine"}}', encoding="utf-8")
        assert find_server_url(tmp_path, "mine") == ""
        server.listen()
        assert find_server_url(tmp_path, "mine") == url


@pytest.mark.skipif(not hasattr(os, "geteuid"), reason="there are user ids on Unix only")
@pytest.mark.parametrize(("uid", "allowed"), [(0, True), (1000, False)])
def test_root_is_allowed_only_for_root(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, uid: int, allowed: bool
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: uid)
    assert ("--allow-root" in lab_command(tmp_path)) is allowed


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="it sends POSIX signals")
@pytest.mark.parametrize("name", ["SIGTERM", "SIGKILL"])
def test_ending_the_command_ends_its_server(tmp_path: Path, name: str) -> None:
    command = [sys.executable, "-m", "k8scourse", "lab", str(tmp_path / "work"), "--no-browser"]
    environment = {**os.environ, "JUPYTER_RUNTIME_DIR": str(tmp_path / "runtime")}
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
    monkeypatch.setattr(lab, "content_dir", lambda name: folder / name)
    return folder


def test_the_working_folder_holds_chapters_and_exercises_but_no_solution(course: Path, tmp_path: Path) -> None:
    work = tmp_path / "work"
    assert sync_work_folder(work) == []
    found = {path.relative_to(work).as_posix() for path in work.rglob("*.*") if path.is_file()}
    assert found - {"notebooks/.k8scourse.json", "exercises/.k8scourse.json"} == {
        "course.json",
        "notebooks/00-start.ipynb",
        "exercises/taints/gpu/gpu.ipynb",
    }


def test_the_lab_says_which_files_keep_the_learners_changes(course: Path, tmp_path: Path) -> None:
    work = tmp_path / "work"
    sync_work_folder(work)
    for folder in (work, course):
        (folder / "notebooks" / "00-start.ipynb").write_text(
            json.dumps({"metadata": {"changed": str(folder)}}), encoding="utf-8"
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
