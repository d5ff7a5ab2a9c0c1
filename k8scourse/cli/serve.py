"""`k8scourse serve [MANIFEST ...]`: serve a simulated cluster to kubectl and other clients."""

import argparse
import os
import shlex
import signal
import sys
from pathlib import Path
from threading import Event

from k8scourse.api import Cluster
from k8scourse.cli.cluster_options import add_cluster_options, make_cluster
from k8scourse.cli.subparsers import SubParsers
from k8scourse.kube.apiserver.discovery import VERSION
from k8scourse.kube.http_server import ServedCluster

READY = """\
A simulated Kubernetes {version} with {nodes} is at {address}. In another terminal:

    {set_kubeconfig}
    kubectl get nodes

{clock} Press Ctrl-C to stop.
"""


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``serve`` subcommand."""
    parser = subparsers.add_parser(
        "serve",
        help="serve a simulated cluster to kubectl and other clients",
        description="Serve a simulated cluster through the Kubernetes API for local, single-user access.",
    )
    add = parser.add_argument
    add("manifests", nargs="*", type=Path, metavar="MANIFEST", help="files to apply at the start")
    add("--port", type=int, default=0, metavar="N", help="the port to listen on (default: a free one)")
    add("--kubeconfig", type=Path, metavar="FILE", help="where to write the kubeconfig (default: a new folder)")
    help_ = "clock speed relative to real time; 0 pauses the clock unless a client is waiting (default: 1)"
    add("--speed", type=float, default=1.0, metavar="X", help=help_)
    add_cluster_options(parser)
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace) -> int:
    """Serve until SIGINT or SIGTERM and return the exit code."""
    try:
        cluster = make_cluster(args)
    except ValueError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 2
    for manifest in args.manifests:
        cluster.apply(manifest)
    end = Event()
    # Handle SIGINT explicitly, because shells start background processes with it ignored.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: end.set())
    with cluster.serve(port=args.port, speed=args.speed, kubeconfig=args.kubeconfig) as served:
        print(ready_text(cluster, served, args.speed), flush=True)
        while not end.wait(0.5):  # On Windows, Ctrl-C does not interrupt a wait.
            pass
    return 0


def ready_text(cluster: Cluster, served: ServedCluster, speed: float) -> str:
    """Return the startup message with connection instructions."""
    count, path = len(cluster.list("nodes", allow_unknown=True)), str(served.kubeconfig)
    clocks: dict[float, str] = {0: "The clock is paused unless a client is waiting.", 1: "The clock runs in real time."}
    return READY.format(
        version=VERSION["gitVersion"],
        nodes=f"{count} node{'' if count == 1 else 's'}",
        address=served.address,
        set_kubeconfig=f"$env:KUBECONFIG = '{path}'" if os.name == "nt" else f"export KUBECONFIG={shlex.quote(path)}",
        clock=clocks.get(speed, f"The clock runs at {speed:g} times real time."),
    )
