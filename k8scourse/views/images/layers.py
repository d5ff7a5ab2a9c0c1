"""The files of an image that later layers delete or replace."""

from collections.abc import Iterator
from typing import NamedTuple

from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.shell.tree import File, find, walk


def hidden_bytes(build: Build) -> int:
    """Return the size in bytes of the files that later layers delete or replace."""
    return sum(one.size for one in _layer_files(build) if one.is_hidden)


def hidden_paths(build: Build) -> list[str]:
    """Return the paths of the files that later layers delete or replace, largest first."""
    return [one.path for one in sorted(_layer_files(build), key=lambda one: -one.size) if one.is_hidden]


class _LayerFile(NamedTuple):
    path: str
    size: int
    is_hidden: bool


def _layer_files(build: Build) -> Iterator[_LayerFile]:
    for layer in build.layers:
        for path, node in walk(layer.files):
            if isinstance(node, File):
                is_hidden = find(build.root, path, follow=False) is not node
                yield _LayerFile(path, node.size, is_hidden)
