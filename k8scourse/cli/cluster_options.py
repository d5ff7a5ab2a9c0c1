"""Command-line options that configure a cluster."""

import argparse
import sys
import time
from contextlib import redirect_stdout
from pathlib import Path
from typing import Any

import yaml

from k8scourse.api import Cluster
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER
from k8scourse.host.encoding import read_text
from k8scourse.host.workspace import HostWorkspace
from k8scourse.kube.machinery.timestamps import format_time


def add_cluster_options(parser: argparse.ArgumentParser) -> None:
    """Add --nodes, --cluster-config, --clock and --export to a parser."""
    add = parser.add_argument
    add("--nodes", type=int, metavar="N", help="create N bare nodes instead of the Sandbox's cluster")
    add(
        "--cluster-config",
        type=Path,
        metavar="FILE",
        help="a YAML file with the cluster configuration: nodes, images, flags",
    )
    add("--clock", metavar="TIME", help="the start time, such as 2026-01-01T00:00:00Z (default: now)")
    add(
        "--export",
        nargs="+",
        action="extend",
        metavar="PATH",
        help="start with a copy of a real cluster: the output of kubectl get -o yaml, a dump's folder or ZIP file, "
        "or our sample print-lab",
    )


def make_cluster(args: argparse.Namespace) -> Cluster:
    """Create a cluster from the parsed arguments. Raises ValueError if the configuration is invalid."""
    if args.export:
        if args.nodes is not None or args.cluster_config or args.clock:
            raise ValueError("--export cannot be combined with --nodes, --cluster-config or --clock")
        with redirect_stdout(sys.stderr):  # The summary must not mix with the output of a script.
            return Cluster.from_export(list(map(_export_path, args.export)), workspace=HostWorkspace())
    usual = SANDBOX_CLUSTER if args.nodes is None else {"nodes": args.nodes}
    config: Any = yaml.safe_load(read_text(args.cluster_config)) if args.cluster_config else usual
    if not isinstance(config, dict):
        raise ValueError(f"{args.cluster_config} must contain a mapping with keys such as nodes and images")
    clock = args.clock or config.get("clock") or format_time(time.time_ns())
    return Cluster.from_config({**config, "clock": clock}, workspace=HostWorkspace())


def _export_path(name: str) -> str:
    """Return the path of the sample with this name, unless the user has such a file."""
    from k8scourse.cluster.export.loading import samples  # Imported on first use, to keep startup fast.

    return name if Path(name).exists() else str(samples().get(name, name))
