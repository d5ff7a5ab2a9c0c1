"""Imports what every lesson needs, and then forks a kernel for each line of JSON that the provisioner sends."""

import gc
import json
import os
import signal
import site
import socket
import sys
import threading
from importlib import import_module, invalidate_caches
from pathlib import Path
from typing import Any

import ipykernel_launcher
import ipywidgets
from ipykernel.kernelapp import IPKernelApp

from k8scourse.api import Cluster
from k8scourse.tasks.shop_stage import FIRST_VISITS, visitors_of
from k8scourse.widgets.warm_up import warm_up

_MODULES = (
    *("ipykernel.debugger", "IPython.core.debugger", "pdb", "sqlite3", "webencodings"),
    *(f"k8scourse.widgets.{name}" for name in ("magics", "mechanisms", "policy_graph", "storage_map")),
    *(f"k8scourse.kube.addons.{name}" for name in ("aws_ebs_csi_driver", "keda", "minikube")),
)
"""Imported on first use by IPython, by the pictures and by the lessons' clusters."""
_COMMANDS = """
kubectl create deployment web --image=photo-shop:1.0 --dry-run=client -o yaml | kubectl apply -f -
kubectl expose deployment web --port=80 --target-port=8080
kubectl run client --image=busybox -- sleep infinity
kubectl label pod client app=client
kubectl wait --for=condition=Ready pods --all
kubectl rollout status deployment/web
kubectl exec client -- wget -qO- http://web
kubectl describe pods
kubectl get all
"""
"""What they load would otherwise be loaded by each kernel, in its own memory."""


def main(connection: int, lifeline: int) -> None:
    """Serve requests until the server ends, or an update has made the imported code stale.

    The arguments are file descriptors: the socket for the requests, and a pipe that is closed when the server ends.
    """
    channel = socket.socket(fileno=connection)
    gc.disable()
    _load()
    gc.collect()
    gc.freeze()  # A collection in a kernel would copy every page that it shares with this process.
    gc.enable()
    sources = [vars(module).get("__file__") for module in list(sys.modules.values())]
    # Installing any package changes one of these folders.
    paths = [Path(path) for path in (*sources, *site.getsitepackages(), site.getusersitepackages()) if path]
    versions = list(map(_version, paths))
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # The system then removes the kernels that have ended.
    request = None
    with channel, channel.makefile("rb") as requests:
        for line in requests:
            if list(map(_version, paths)) != versions:
                break
            if os.fork() == 0:
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                os.setsid()  # Jupyter signals the kernel's process group as soon as it has the ID.
                channel.sendall(b"%d\n" % os.getpid())
                request = json.loads(line)
                break
    if request is not None:
        _run_kernel(request, lifeline)


def _load() -> None:
    """Do once what the opening of every lesson does. It reads no course, because each kernel may have another one."""
    for module in _MODULES:
        import_module(module)
    warm_up()
    cluster = Cluster.from_config({"nodes": 1, "start_delays": True})
    cluster.terminal().transcript(_COMMANDS)
    cluster.control.set_visitors(visitors_of("http://web"))
    cluster.run(FIRST_VISITS)


def _version(path: Path) -> int | None:
    try:
        return path.stat().st_mtime_ns
    except OSError:
        return None


def _run_kernel(request: dict[str, Any], lifeline: int) -> None:
    os.set_inheritable(lifeline, False)
    threading.Thread(target=_end_with_server, args=(lifeline,), daemon=True).start()
    os.chdir(request["cwd"])
    for name in request["unset"]:  # The variables that imports have set must stay.
        os.environ.pop(name, None)
    os.environ.update(request["env"])
    sys.argv[:] = [ipykernel_launcher.__file__, *request["arguments"]]
    invalidate_caches()
    # With process 1 as its parent, a kernel watches none, and so outlives the warm process.
    app = IPKernelApp.instance(parent_handle=1)
    app.initialize()
    ipywidgets.register_comm_target()  # Its import does this only in a kernel.
    app.start()


def _end_with_server(lifeline: int) -> None:
    os.read(lifeline, 1)
    os._exit(1)
