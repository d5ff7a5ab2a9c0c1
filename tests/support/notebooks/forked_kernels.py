"""A pytest plugin that starts nbval's kernels as `k8scourse lab` does, from a warm process.

    python -m pytest -p tests.support.notebooks.forked_kernels --nbval --nbval-current-env NOTEBOOK...

Each notebook still has its own process. Without the plugin, imports take most of a lesson's time.
"""

from typing import Any
from uuid import uuid4

import nbval.kernel
from jupyter_client.manager import KernelManager

from k8scourse.kernels import CAN_FORK
from k8scourse.kernels.provisioner import use_warm_kernels


def _manager_without_ports(**options: Any) -> KernelManager:
    """Jupyter chooses a kernel's ports before the kernel binds them. So many would take those of other tests."""
    return KernelManager(transport="ipc", ip=f"@k8scourse-{uuid4()}", **options)


def pytest_terminal_summary(terminalreporter: Any) -> None:
    if terminalreporter.stats.get("failed"):
        terminalreporter.write_line("If a lesson's new output is right, run make lessons ALL=1 to store it.")


def pytest_configure() -> None:
    if CAN_FORK:
        use_warm_kernels()
        vars(nbval.kernel)["KernelManager"] = _manager_without_ports
