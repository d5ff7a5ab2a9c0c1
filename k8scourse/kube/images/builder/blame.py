"""Traces a file in an image back to the instruction and source file that produced it."""

from __future__ import annotations

from collections.abc import Sequence
from posixpath import basename
from typing import NamedTuple

from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.copying import expand_source
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.layers import Layer
from k8scourse.kube.images.builder.steps import BuildStep, CopyFiles
from k8scourse.kube.shell.paths import absolute, clean, parts_of
from k8scourse.kube.shell.tree import Directory, Whiteout, find, get, resolve


class FileOrigin(NamedTuple):
    """One step in a file's history."""

    path: str
    """The file's path after the step."""
    step: BuildStep | None
    """The build step, or None if the file comes from the base image."""
    source: str = ""
    """Its path in the build context, if it was there."""


def origins(build: Build, path: str) -> list[FileOrigin]:
    """Return the history of the file at *path*, latest step first. Raises LookupError if it does not exist."""
    if find(build.root, path, follow=False) is None:
        raise LookupError(f"the image has no {path}")
    return list(_trace(build, build.layers, resolve(build.root, path, follow=False)))


def _trace(build: Build, layers: Sequence[Layer], path: str) -> list[FileOrigin]:
    for layer in reversed(layers):
        node = get(layer.files, parts_of(path))
        if node is None or isinstance(node, Whiteout | Directory):
            continue
        step = layer.step
        if not isinstance(step, CopyFiles):
            return [FileOrigin(path, step)]
        if step.origin is None:
            source = _source(step, build.request.context.sent, layer.root, path)
            return [FileOrigin(path, step, source)]
        before = build.stage_layers.get(id(step.origin), [])
        files = before[-1].root if before else step.origin.base.root
        source = _source(step, files, layer.root, path)
        return [FileOrigin(path, step), *(_trace(build, before, source) if source else [])]
    return [FileOrigin(path, None)]


def _source(step: CopyFiles, files: Directory, after: Directory, path: str) -> str:
    """Return the path in *files* that COPY placed at *path*. Later sources override earlier ones."""
    place = resolve(after, step.destination)
    inside = path[len(place) :].lstrip("/") if path.startswith(f"{place.rstrip('/')}/") else ""
    for source in reversed(step.sources):
        try:
            candidates = expand_source(files, source.path)
        except BuildError:
            continue
        for found in reversed(candidates):
            if isinstance(find(files, found), Directory):
                below = absolute(f"{found}/{inside}")
                if inside and find(files, below) is not None:
                    return below
            elif path == place or inside == basename(clean(found)):
                return absolute(found)
    return ""
