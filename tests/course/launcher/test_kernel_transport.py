"""Kernels use Unix sockets wherever they can, and TCP elsewhere."""

import os
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
import zmq
from jupyter_client.manager import KernelManager

from k8scourse.course.launcher.kernel_transport import IPC_OPTION, transport_options

pytestmark = pytest.mark.skipif(os.name != "posix", reason="Windows always uses TCP")


@pytest.fixture
def short_path() -> Iterator[Path]:
    with TemporaryDirectory(dir="/tmp") as folder:
        yield Path(folder)


def can_bind_like_a_kernel(folder: Path) -> bool:
    connection_file = folder / "kernel-00000000-0000-0000-0000-000000000000.json"
    address = f"ipc://{KernelManager(transport='ipc', connection_file=str(connection_file)).ip}-5"
    with zmq.Context() as context, context.socket(zmq.PUB) as socket:
        try:
            socket.bind(address)
        except zmq.ZMQError:
            return False
    return True


@pytest.mark.parametrize("letter", ["a", "ü"])
def test_ipc_is_chosen_exactly_where_a_kernel_can_bind_its_socket(
    short_path: Path, monkeypatch: pytest.MonkeyPatch, letter: str
) -> None:
    choices = set()
    for length in range(1, 60):
        runtime = short_path / (letter * length)
        monkeypatch.setenv("JUPYTER_RUNTIME_DIR", str(runtime))
        uses_ipc = transport_options() == [IPC_OPTION]
        assert list(runtime.iterdir()) == []
        assert uses_ipc == can_bind_like_a_kernel(runtime), runtime
        choices.add(uses_ipc)
    assert choices == {True, False}


@pytest.mark.parametrize("runtime", ["relative", "{folder}/file/runtime"])
def test_an_unsuitable_folder_gets_tcp(short_path: Path, monkeypatch: pytest.MonkeyPatch, runtime: str) -> None:
    (short_path / "file").touch()
    monkeypatch.chdir(short_path)
    monkeypatch.setenv("JUPYTER_RUNTIME_DIR", runtime.format(folder=short_path))
    assert transport_options() == []


def test_a_system_without_ipc_gets_tcp(short_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("JUPYTER_RUNTIME_DIR", str(short_path))
    monkeypatch.setattr(zmq, "has", lambda _feature: False)
    assert transport_options() == []
