"""All workspaces behave like a file system, and each stays within its limits."""

import sys
from pathlib import Path

import pytest

from k8scourse.host.workspace import DownloadError, HostWorkspace, MemoryWorkspace, Workspace
from k8scourse.host.workspace.disk import DiskWorkspace


@pytest.fixture(params=["memory", "host", "confined", "memory-fork", "host-fork", "confined-fork"])
def workspace(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Workspace:
    monkeypatch.chdir(tmp_path)
    kind, _, fork = request.param.partition("-")
    workspace = {"memory": MemoryWorkspace(), "host": HostWorkspace(), "confined": HostWorkspace(tmp_path)}[kind]
    workspace.mkdir("app")
    workspace.write_text("app/a.txt", "a")
    return workspace.fork() if fork else workspace


def test_files_and_directories_can_be_created_listed_and_removed(workspace: Workspace):
    workspace.makedirs("app/x/y")
    workspace.write_bytes("app/b.txt", b"\xef\xbb\xbfb\r\n")
    assert workspace.listdir("app") == ["a.txt", "b.txt", "x"]
    assert workspace.read_text("./app/x/../b.txt") == "b\n"
    assert workspace.stat("app/b.txt").size == 6
    for path in ("app/x/y", "app/x", "app/a.txt", "app/b.txt", "app"):
        workspace.remove(path)
    assert workspace.listdir() == []
    workspace.mkdir("app")
    assert workspace.kind("app/a.txt") is None


@pytest.mark.parametrize(
    ("method", "arguments", "error"),
    [
        ("read_bytes", ["missing"], FileNotFoundError),
        ("read_bytes", [""], FileNotFoundError),
        ("read_bytes", ["a\0b"], FileNotFoundError),
        ("read_bytes", ["app"], IsADirectoryError),
        ("write_text", ["app", ""], IsADirectoryError),
        ("write_text", ["missing/file", ""], FileNotFoundError),
        ("write_text", ["app/a.txt/file", ""], NotADirectoryError),
        ("listdir", ["app/a.txt"], NotADirectoryError),
        ("mkdir", ["app"], FileExistsError),
        ("remove", ["app"], OSError),
        ("remove", ["missing"], FileNotFoundError),
    ],
)
def test_errors_match_the_operating_system(workspace: Workspace, method: str, arguments: list[str], error: type):
    with pytest.raises(error):
        getattr(workspace, method)(*arguments)


def test_a_fork_does_not_change_its_parent(workspace: Workspace):
    fork = workspace.fork()
    fork.write_text("app/a.txt", "changed")
    fork.remove("app/a.txt")
    fork.mkdir("app/new")
    assert fork.listdir("app") == ["new"]
    assert workspace.listdir("app") == ["a.txt"]
    assert workspace.read_text("app/a.txt") == "a"


def test_a_confined_workspace_cannot_leave_its_root(tmp_path: Path):
    root, secret = tmp_path / "root", tmp_path / "secret"
    root.mkdir()
    secret.write_text("secret")
    for name, target in {"file": secret, "up": tmp_path, "dangling": tmp_path / "new"}.items():
        (root / name).symlink_to(target)
    workspace = DiskWorkspace(root)
    for path in ("../secret", str(secret)):
        with pytest.raises(FileNotFoundError):
            workspace.read_text(path)
    for path in ("file", "up/secret", "dangling"):
        with pytest.raises(PermissionError):
            workspace.read_text(path)
        with pytest.raises(PermissionError):
            workspace.write_text(path, "changed")
    with pytest.raises(PermissionError):
        workspace.remove("up/secret")
    with pytest.raises(DownloadError):
        workspace.download(secret.as_uri())
    workspace.remove("file")
    assert secret.read_text() == "secret"


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such modes")
def test_modes_do_not_depend_on_the_umask(tmp_path) -> None:
    for mode, reported in ((0o666, 0o644), (0o775, 0o755), (0o600, 0o600)):
        (tmp_path / "file").touch()
        (tmp_path / "file").chmod(mode)
        assert HostWorkspace(tmp_path).stat("file").mode == reported
