"""Build steps: the instructions that create layers, with variables expanded."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.images.builder.copying import CopyRule

if TYPE_CHECKING:
    from k8scourse.kube.images.builder.stages import BuildStage


@dataclass(frozen=True, slots=True)
class BuildStep:
    """A build step. Each adds one layer, which may be empty."""

    instruction: str
    """COPY, ADD, RUN or WORKDIR."""
    line: int
    end: int
    text: str
    """The source text of the instruction."""
    stage: str
    """The name of its stage, or its number."""


@dataclass(frozen=True, slots=True)
class MakeDirectory(BuildStep):
    """A WORKDIR step, which creates the directory as the current user."""

    path: str = "/"
    owner: str = ""


@dataclass(frozen=True, slots=True)
class CopySource:
    """A source path in the build context, a stage or an image."""

    path: str
    rule: CopyRule
    required: str = ""
    """A path that must exist, although *rule* only uses it as a filter (--parents)."""
    download: str | None = None
    """If *path* is a URL, the name of the downloaded file, or "" for a directory."""


@dataclass(frozen=True, slots=True)
class CopyFiles(BuildStep):
    """A COPY or ADD step."""

    origin: BuildStage | None = None
    """The source stage, or None for the build context."""
    sources: tuple[CopySource, ...] = ()
    texts: tuple[tuple[str, str], ...] = ()
    """The (name, content) of each heredoc file."""
    destination: str = "/"
    chown: str = ""
    rule: CopyRule = field(default_factory=CopyRule)
    """The copy options for `texts`."""
    link: bool = False
    """Whether the layer is independent of the layers below it (--link)."""


class StepMount(NamedTuple):
    """A RUN --mount option."""

    kind: str
    """bind, cache, tmpfs, secret or ssh."""
    origin: BuildStage | None
    """The source stage, or None for the build context."""
    source: str
    target: str


@dataclass(frozen=True, slots=True)
class RunCommand(BuildStep):
    """A RUN step."""

    argv: tuple[str, ...] = ()
    env: Mapping[str, str] = field(default_factory=dict)
    """The image's environment plus all ARGs declared so far."""
    user: str = ""
    workdir: str = "/"
    mounts: tuple[StepMount, ...] = ()

    @property
    def command(self) -> str:
        """The command line as shown in error messages."""
        return " ".join(self.argv)
