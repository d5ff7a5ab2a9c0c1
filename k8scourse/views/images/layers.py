"""The layers of an image, drawn to scale."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.report import size_text
from k8scourse.kube.images.builder.run_step import OPAQUE
from k8scourse.kube.shell.tree import File, find, walk
from k8scourse.views.images.image_table import ImageTable, relative_sizes


def layers(build: Build) -> ImageTable:
    """List the layers of an image, starting with the base.

    Args:
        build: The result of `Cluster.build`.

    Returns:
        A table of instructions and sizes, with the total size of files that later layers delete or replace.
    """
    base = build.base.installed or build.base.size
    rows = [("", f"`FROM {build.base.reference}`", build.base.note, size_text(base) if base else "unknown")]
    sizes = [base]
    cached = {done.layer.key for done in build.steps if done.cached}
    for layer in build.layers:
        notes = ["not simulated"] if layer.outcome.kind == OPAQUE else []
        notes += ["from the cache"] if layer.key in cached else []
        text = " ".join(layer.step.text.split())
        rows.append((str(layer.step.line), f"`{text}`", ", ".join(notes), size_text(layer.size)))
        sizes.append(layer.size)
    wasted = hidden_bytes(build)
    sentence = f"{size_text(wasted)} is used by files that later layers delete or replace." if wasted else ""
    return ImageTable(
        "Layers of the image", ("line", "instruction", "note", "size"), tuple(rows), sentence, relative_sizes(sizes)
    )


def hidden_bytes(build: Build) -> int:
    """Return the size in bytes of the files that later layers delete or replace."""
    return sum(one.size for one in _layer_files(build) if one.is_hidden)


def hidden_paths(build: Build) -> list[str]:
    """Return the paths of the files that later layers delete or replace, largest first."""
    return [one.path for one in sorted(_layer_files(build), key=lambda one: -one.size) if one.is_hidden]


class _LayerFile(NamedTuple):
    line: int
    path: str
    size: int
    is_hidden: bool


def _layer_files(build: Build) -> Iterator[_LayerFile]:
    for layer in build.layers:
        for path, node in walk(layer.files):
            if isinstance(node, File):
                is_hidden = find(build.root, path, follow=False) is not node
                yield _LayerFile(layer.step.line, path, node.size, is_hidden)
