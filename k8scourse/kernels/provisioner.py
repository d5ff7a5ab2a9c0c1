"""The Jupyter kernel provisioner that asks the warm process for a fork, and otherwise starts a kernel as usual."""

import asyncio
import json
import os
import socket
import subprocess
import sys
import threading
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from importlib.metadata import EntryPoint
from pathlib import Path
from typing import Any

import psutil
from jupyter_client.connect import KernelConnectionInfo
from jupyter_client.provisioning.factory import KernelProvisionerFactory
from jupyter_client.provisioning.local_provisioner import LocalProvisioner

_NAME = "k8scourse-warm"
_MAX_FORK_SECONDS = 45
"""This includes the start of the warm process. Jupyter gives a kernel 60 seconds."""
_START = """
import sys
sys.path[:] = filter(None, sys.path)
from k8scourse.kernels.warm_process import main
main(*map(int, sys.argv[1:]))
"""
"""Keeps the server's folder from replacing a module. So would -P, but every kernel would inherit that flag."""
_START_UP_VARIABLES = ("PYTHON", "LANG", "LC_", "TZ")
"""The prefixes of the variables that an interpreter reads only when it starts."""


def use_warm_kernels(owner: Any = None) -> None:
    """Start the warm process, and make Jupyter use it, unless the configuration names another provisioner.

    *owner* is the Jupyter object that has the configuration.
    """
    factory = KernelProvisionerFactory.instance(parent=owner)
    if factory.default_provisioner_name not in ("local-provisioner", _NAME):
        return
    factory.provisioners[_NAME] = EntryPoint(_NAME, f"{__name__}:{WarmProvisioner.__name__}", factory.GROUP_NAME)
    factory.default_provisioner_name = _NAME
    _warm_process()


class WarmProcess:
    """The server's end of `warm_process`."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        # Nothing is written to this pipe. Kernels end when the system closes it, with this process.
        self._lifeline, _ = os.pipe()
        self._start()

    def _start(self) -> None:
        self._environment = dict(os.environ)
        self._channel, other_end = socket.socketpair()
        self._channel.settimeout(_MAX_FORK_SECONDS)
        with other_end:
            descriptors = other_end.fileno(), self._lifeline
            command = [sys.executable, "-c", _START, *map(str, descriptors)]
            self._process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, pass_fds=descriptors, start_new_session=True
            )

    def fork(self, arguments: Sequence[str], cwd: str, env: Mapping[str, str]) -> psutil.Process | None:
        """Return a new kernel, or None if a fork would differ from an ordinary one.

        If the warm process has ended or hangs, also return None, and replace it for the next kernel.
        """
        if _start_up_variables(env) != _start_up_variables(self._environment):
            return None
        unset = [name for name in self._environment if name not in env]
        request = json.dumps({"arguments": list(arguments), "cwd": cwd, "env": dict(env), "unset": unset})
        with self._lock:
            with suppress(OSError, ValueError, psutil.NoSuchProcess), self._channel.makefile("rb") as responses:
                self._channel.sendall(f"{request}\n".encode())
                return psutil.Process(int(responses.readline()))
            self._channel.close()
            self._process.kill()
            self._process.wait()
            self._start()
            return None


def _start_up_variables(env: Mapping[str, str]) -> dict[str, str]:
    return {name: value for name, value in env.items() if name.startswith(_START_UP_VARIABLES)}


@cache
def _warm_process() -> WarmProcess:
    return WarmProcess()


class ForkedKernel:
    """The part of `subprocess.Popen` that Jupyter uses, for a process that is not our child."""

    stdin = stdout = stderr = None

    def __init__(self, process: psutil.Process) -> None:
        self._process = process

    def poll(self) -> int | None:
        """Return None while it runs. Only a parent can learn the exit code, so that is always 0."""
        with suppress(psutil.NoSuchProcess):
            if self._process.is_running() and self._process.status() != psutil.STATUS_ZOMBIE:
                return None
        return 0

    def wait(self) -> int:
        """Jupyter calls this only after `poll` has said that the process has ended."""
        return 0

    def send_signal(self, number: int) -> None:
        with suppress(psutil.NoSuchProcess):
            self._process.send_signal(number)


class WarmProvisioner(LocalProvisioner):
    """Forks the kernels that would run this Python. A kernelspec's own variables could change its imports."""

    async def launch_kernel(self, cmd: list[str], **kwargs: Any) -> KernelConnectionInfo:
        process = None
        cwd = str(Path(kwargs.get("cwd") or ".").absolute())
        # Some installers add this option, which only silences a warning of the debugger.
        python, *words = (word for word in cmd if word != "-Xfrozen_modules=off")
        if _is_this_python(python) and words[:2] == ["-m", "ipykernel_launcher"] and not self.kernel_spec.env:
            process = await asyncio.to_thread(_warm_process().fork, words[2:], cwd, kwargs["env"])
        if process is None:
            return await super().launch_kernel(cmd, **kwargs)
        self.process = ForkedKernel(process)  # pyright: ignore[reportAttributeAccessIssue]
        self.pid = process.pid
        self.pgid = process.pid
        self.cwd = cwd
        return self.connection_info


def _is_this_python(path: str) -> bool:
    """The folder matters too, because the interpreters of all virtual environments are links to one file."""
    ours = Path(sys.executable)
    return Path(path).parent == ours.parent and Path(path).resolve() == ours.resolve()
