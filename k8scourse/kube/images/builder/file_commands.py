"""The interface of the tools that only image builds simulate, such as package managers and useradd."""

from collections.abc import Callable
from dataclasses import dataclass, field
from posixpath import dirname

from k8scourse.errors import K8sCourseError
from k8scourse.kube.images.builder.snapshot import Snapshot
from k8scourse.kube.shell.owners import owner_of
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.tree import ROOT, Directory, Node, Owner, resolve


class CommandFailedError(K8sCourseError):
    """Raised when a command exits with an error. ``str()`` returns its output."""

    def __init__(self, message: str, code: int = 1) -> None:
        super().__init__(message)
        self.code = code


@dataclass(slots=True)
class CommandInvocation:
    """A command and its execution environment."""

    argv: list[str]
    target: Snapshot
    directory: str
    variables: dict[str, str]
    user: str = ""
    is_certain: bool = False
    """Whether the image's content is known well enough to report failures."""
    knows_changes: bool = False
    """Whether all earlier commands were simulated."""
    write_error: Callable[[str], str] = lambda _: ""
    """Returns why the user cannot write an absolute path, or ""."""
    notes: list[str] = field(default_factory=list)

    @property
    def options(self) -> str:
        """The letters of its short options."""
        return "".join(word[1:] for word in self.argv[1:] if word.startswith("-") and not word.startswith("--"))

    @property
    def operands(self) -> list[str]:
        """Its arguments without options."""
        return [word for word in self.argv[1:] if not word.startswith("-") or word == "-"]

    @property
    def owner(self) -> Owner:
        """The user and group that run the command."""
        return owner_of(self.user, self.target.root) if self.user else ROOT

    def absolute_path(self, path: str) -> str:
        """Resolve *path* against the working directory."""
        return absolute(path, self.directory)

    def write(self, path: str, node: Node) -> None:
        """Write *node* to *path*, whose parent directory must exist."""
        place = resolve(self.target.root, path)
        if not isinstance(self.target.find(dirname(place)), Directory):
            raise CommandFailedError(f"{self.argv[0]}: cannot create {path}: No such file or directory")
        self.target.write(place, node)


Command = Callable[[CommandInvocation], bool]
"""Runs a command and returns False if its effect is not fully simulated."""
