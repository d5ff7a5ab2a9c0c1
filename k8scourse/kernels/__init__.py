"""Starts Jupyter kernels by forking a warm process, which has already imported IPython and the course.

Those imports are most of the wait for a lesson. `provisioner` runs in the Jupyter server, and `warm_process` is the
program that it starts. Each kernel is still a process of its own, with its own folder and environment.

    Jupyter server --{arguments, cwd, env}--> warm process --fork--> kernel --its process ID--> Jupyter server

This package is also the server extension that turns this on. Only the course's own configuration names it, so another
JupyterLab in the same environment is not affected.
"""

import sys
from typing import Any

CAN_FORK = sys.platform == "linux"
"""On macOS, system libraries can crash after a fork."""


def _load_jupyter_server_extension(server: Any) -> None:
    if not CAN_FORK:
        return
    from k8scourse.kernels.provisioner import use_warm_kernels

    use_warm_kernels(server.kernel_manager)


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": __name__}]
