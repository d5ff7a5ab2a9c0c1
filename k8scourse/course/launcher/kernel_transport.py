"""Chooses how a Jupyter server talks to its kernels.

With TCP, the server picks free ports, which the kernel binds seconds later. On a shared computer, another server can
pick the same port in the meantime, and one of the kernels never answers. Unix sockets (IPC) have names of their own.
"""

import os
import socket
import uuid
from pathlib import Path

IPC_OPTION = "--KernelManager.transport=ipc"


def transport_options() -> list[str]:
    """Return the option for IPC if it works in the runtime folder that this process's environment selects."""
    import zmq
    from jupyter_core.paths import jupyter_runtime_dir

    is_supported = os.name == "posix" and zmq.has("ipc")
    return [IPC_OPTION] if is_supported and _can_hold_sockets(Path(jupyter_runtime_dir())) else []


def _can_hold_sockets(folder: Path) -> bool:
    """Try a socket with a name like a kernel's. Its path is limited to about 100 bytes, and some drives allow none."""
    if not folder.is_absolute():  # The server and a kernel have different working directories.
        return False
    path = folder / f"kernel-{uuid.uuid4()}-ipc-1"
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with socket.socket(socket.AF_UNIX) as trial:
            trial.bind(str(path))
        path.unlink()
    except OSError:
        return False
    return True
