"""Builds for the tests, in one line."""

from collections.abc import Mapping
from textwrap import dedent
from typing import Any

from k8scourse.kube.images.builder.builder import Build, Builder, BuildRequest
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.registry import ConfiguredRegistry
from k8scourse.kube.shell.tree import Directory, File, Link, find

TOOLBOX = {"toolbox:1": {"cmd": ["sh"], "files": {"/bin/sh": "sh", "/etc/passwd": "ann:x:7:8::/:/bin/sh\n"}}}


def build(
    dockerfile: str,
    files: Mapping[str, object] | BuildContext | None = None,
    *,
    builder: Builder | None = None,
    images: Mapping[str, Mapping[str, Any]] | None = None,
    target: str = "",
    arguments: Mapping[str, str] | None = None,
) -> Build:
    """What comes of *dockerfile*, whose indentation does not count."""
    context = files if isinstance(files, BuildContext) else BuildContext(files)
    registry = ConfiguredRegistry(TOOLBOX if images is None else images)
    text = dedent(dockerfile).lstrip("\n")
    return (builder or Builder(effects=())).build(BuildRequest(text, context, registry, target, arguments or {}))


def contents(found: Build, path: str = "/") -> dict[str, str | None]:
    """The files below *path* of the image with what is in them; links as -> target."""
    assert found.error is None, found.error
    node = find(found.root, path)
    assert isinstance(node, Directory), path
    return _contents(node, "")


def _contents(directory: Directory, path: str) -> dict[str, str | None]:
    result: dict[str, str | None] = {}
    for name, node in sorted(directory.entries.items()):
        if isinstance(node, Directory):
            result |= _contents(node, f"{path}{name}/")
        elif isinstance(node, File):
            result[path + name] = node.content
        elif isinstance(node, Link):
            result[path + name] = f"-> {node.target}"
    return result


def rights(found: Build, path: str) -> str:
    """Mode and owner of *path* as 0644 0:0."""
    assert found.error is None, found.error
    node = find(found.root, path, follow=False)
    assert node is not None, path
    return f"{node.mode:04o} {node.owner}"


def failure(found: Build) -> tuple[int | None, str]:
    """Line and text of what has stopped the build."""
    assert found.error is not None
    return found.error.line, str(found.error)


def rules(found: Build) -> list[tuple[int, str]]:
    """The checks that the Dockerfile does not pass."""
    return [(finding.line, finding.rule) for finding in found.findings]


def rebuilt(found: Build) -> list[int]:
    """The lines of the steps that the cache did not know."""
    return [done.layer.step.line for done in found.steps if not done.cached]
