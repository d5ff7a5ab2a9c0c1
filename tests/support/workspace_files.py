"""Saves files for widgets that open them by name."""

from k8scourse import Cluster
from k8scourse.host.workspace import MemoryWorkspace


def with_files(cluster: Cluster, files: dict[str, str]) -> Cluster:
    """Give *cluster* an in-memory workspace that contains *files*."""
    cluster.internals.workspace = MemoryWorkspace()
    for name, text in files.items():
        cluster.workspace.write_text(name, text)
    return cluster
