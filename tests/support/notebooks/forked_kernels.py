"""A pytest plugin that forks nbval's kernels from a process that has already imported the course.

    python -m pytest -p tests.support.notebooks.forked_kernels --nbval --nbval-current-env NOTEBOOK...

Each notebook still has its own process. Without the plugin, imports take most of a lesson's time.
"""

from __future__ import annotations

import gc
import multiprocessing
import os
import sys
import time
from collections.abc import Mapping, Sequence
from typing import Any
from uuid import uuid4

import nbval.kernel
from ipykernel.kernelapp import IPKernelApp
from jupyter_client.manager import KernelManager
from jupyter_client.provisioning import local_provisioner

_PRELOADED = [
    __name__,
    "ipykernel.debugger",
    "k8scourse.widgets.magics",
    "k8scourse.widgets.task_workbench",
    "tests.support.notebooks.warm_up",
]


def _run_kernel(arguments: list[str], cwd: str | None, env: Mapping[str, str]) -> None:
    os.setsid()
    gc.freeze()  # A collection would copy every page that is shared with the parent.
    gc.set_threshold(50_000)
    os.chdir(cwd or ".")
    os.environ.update(env)
    IPKernelApp.launch_instance(arguments)


class ForkedKernel:
    """A kernel's process, with the part of the `subprocess.Popen` interface that Jupyter uses."""

    stdin = stdout = stderr = None

    def __init__(self, command: Sequence[str], env: Mapping[str, str], cwd: str | None = None, **_: Any) -> None:
        arguments = list(command[command.index("ipykernel_launcher") + 1 :])
        context = multiprocessing.get_context("forkserver")
        context.set_forkserver_preload(_PRELOADED)
        self._process = context.Process(target=_run_kernel, args=(arguments, cwd, env), daemon=True)
        self._process.start()
        self.pid = self._process.pid or 0
        # Jupyter reads the process group next, and later kills it. It must not be that of pytest.
        while os.getpgid(self.pid) != self.pid:
            time.sleep(0.005)

    def poll(self) -> int | None:
        return self._process.exitcode

    def wait(self) -> int | None:
        self._process.join()
        return self.poll()


def _manager_without_ports(**options: Any) -> KernelManager:
    """Jupyter chooses a kernel's ports before the kernel binds them. So many would take those of other tests."""
    return KernelManager(transport="ipc", ip=f"@k8scourse-{uuid4()}", **options)


def pytest_terminal_summary(terminalreporter: Any) -> None:
    if terminalreporter.stats.get("failed"):
        terminalreporter.write_line("If a lesson's new output is right, run make lessons ALL=1 to store it.")


def pytest_configure() -> None:
    if sys.platform == "linux":  # On macOS, system libraries can crash after a fork.
        vars(local_provisioner)["launch_kernel"] = ForkedKernel
        vars(nbval.kernel)["KernelManager"] = _manager_without_ports
