"""Applies the mounts of a RUN instruction. Their content is not included in the layer.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert_runmount.go; executor/stubs.go
"""

from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.kube.images.builder.snapshot import Snapshot
from k8scourse.kube.shell.tree import Directory, Node, get, parts_of, put, resolve


class ActiveMount(NamedTuple):
    """A file or directory mounted at a path while a command runs."""

    path: str
    node: Node


def mount(target: Snapshot, mounts: Sequence[ActiveMount]) -> list[ActiveMount]:
    """Apply *mounts* to *target* and return them with resolved paths."""
    found: list[ActiveMount] = []
    for one in mounts:
        path = resolve(target.root, one.path)
        target.root = put(target.root, parts_of(path), one.node)
        found.append(ActiveMount(path, one.node))
    return found


def unmount(target: Snapshot, mounts: Sequence[ActiveMount], before: Directory) -> None:
    """Remove *mounts*, anything written to them, and the empty directories created as mount points."""
    for one in reversed(mounts):
        parts = parts_of(one.path)
        target.root = put(target.root, parts, get(before, parts))
        target.layer = put(target.layer, parts, None)
        for end in range(len(parts) - 1, 0, -1):
            folder = get(target.root, parts[:end])
            if get(before, parts[:end]) is not None or not isinstance(folder, Directory) or folder.entries:
                break
            target.root = put(target.root, parts[:end], None)
            target.layer = put(target.layer, parts[:end], None)
