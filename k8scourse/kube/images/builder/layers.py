"""Image layers and their build cache keys.

Source: moby/buildkit solver/llbsolver/ops (file.go and exec.go, CacheMap)
"""

from collections.abc import Sequence
from hashlib import sha256
from typing import NamedTuple

from k8scourse.kube.images.builder.copying import content_digest
from k8scourse.kube.images.builder.mounting import ActiveMount
from k8scourse.kube.images.builder.run_step import RunOutcome
from k8scourse.kube.images.builder.steps import BuildStep, CopyFiles, MakeDirectory, RunCommand
from k8scourse.kube.shell.owners import is_name
from k8scourse.kube.shell.tree import Directory, find


class Layer(NamedTuple):
    """The result of a build step."""

    step: BuildStep
    files: Directory
    """New and changed files, and whiteouts."""
    root: Directory
    """The merged filesystem after this layer."""
    key: bytes
    outcome: RunOutcome

    @property
    def size(self) -> int:
        """The total file size in bytes."""
        return self.files.size

    @property
    def digest(self) -> str:
        """The content digest. Identical layers are stored and pulled only once."""
        return f"sha256:{self.files.digest.hex()}"


Cache = dict[bytes, Layer]
"""Layers by key."""


def key_of(
    step: BuildStep,
    parent: bytes,
    below: Directory,
    origin: Directory,
    *,
    is_open: bool,
    mounts: Sequence[ActiveMount] = (),
) -> bytes:
    """Return the cache key of *step*.

    For RUN, the key covers the command, user, directory, environment (including all ARGs so far), parent layer and
    content of *mounts*. For COPY, it covers the names, content, modes and owners of the source files in *origin*, but
    not their timestamps. *is_open* means that *origin* may contain unknown files.
    """
    what: tuple[object, ...] = ()
    if isinstance(step, RunCommand):
        seen = [(one.path, one.node.digest) for one in mounts]
        what = (step.argv, sorted(step.env.items()), step.user, step.workdir, seen)
    elif isinstance(step, MakeDirectory):
        what = (step.path, step.owner)
    elif isinstance(step, CopyFiles):
        files = [
            source.path
            if is_open and find(origin, source.path) is None
            else content_digest(origin, source.path, source.rule)
            for source in step.sources
        ]
        what = (files, step.texts, step.destination, step.chown, step.rule, step.link)
        if step.chown and is_name(step.chown):
            accounts = [find(below, path) for path in ("/etc/passwd", "/etc/group")]
            what = (*what, [account.digest for account in accounts if account is not None])
    return sha256(parent + repr((step.instruction, what)).encode()).digest()
