"""Base images that a build can start from or copy from."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Protocol

from k8scourse.kube.images.builder.config import SCRATCH, Config
from k8scourse.kube.images.image import ImageLayer
from k8scourse.kube.shell.tree import EMPTY, Directory


@dataclass(frozen=True, slots=True)
class BaseImage:
    """An image from a registry."""

    reference: str
    """The normalized reference, including the tag."""
    config: Config
    root: Directory
    has_unknown_files: bool = False
    """Whether the contents are only partly known, in which case every command is assumed to exist."""
    is_cataloged: bool = False
    """Whether it is a well-known image from the catalog rather than one from the cluster configuration."""
    knows_programs: bool = False
    """Whether the list of programs is complete, so that any other program is known to be missing."""
    lacks: frozenset[str] = frozenset()
    """Well-known programs that are certainly not in it."""
    size: int = 0
    """Bytes to pull."""
    layers: tuple[ImageLayer, ...] = ()
    """The image's layers. If empty, the image has one unshared layer."""
    installed: int = 0
    """The size on disk in bytes, or 0 if unknown."""
    packages: Mapping[str, str] = field(default_factory=dict)
    """The package names and versions that a scanner would report."""
    note: str = ""
    """A note for the user, such as a deprecation notice."""
    unknown_paths: tuple[str, ...] = ()
    """Paths at or below which there may be files that `root` does not list."""
    origin: str = ""
    """For a built image, the reference of the registry image that it is based on."""
    is_assumed: bool = False
    """Whether nothing is known about the image, not even that it exists."""


SCRATCH_IMAGE = BaseImage("scratch", SCRATCH, EMPTY, knows_programs=True)


class Registry(Protocol):
    """A source of base images."""

    def find(self, reference: str) -> BaseImage:
        """Return the image for a normalized reference. Raises BuildError if it cannot be pulled."""
        ...
