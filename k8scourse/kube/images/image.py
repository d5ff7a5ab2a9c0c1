"""The runtime behavior of a container image."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from k8scourse.kube.images.application import Application
from k8scourse.kube.images.server import Server
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.tree import Directory, File, walk

DEFAULT_SIZE = 50_000_000
# 128 plus the signal number, by shell convention.
SIGTERM_EXIT_CODE = 143
"""The exit code of a process killed by SIGTERM."""

Ports = frozenset[int]


class ImageLayer(NamedTuple):
    """A layer that images can share. A node pulls and stores it once."""

    name: str
    size: int
    """Bytes to pull."""


@dataclass(frozen=True, slots=True)
class Image:
    """The behavior of an image's containers. The defaults describe an unknown image."""

    ending: ProcessExit | None = None
    """How containers exit, or None if they keep running."""
    reads_commands: bool = False
    """Whether the default command is an interpreter, which keeps running only while its standard input is open."""
    ready: bool = True
    """Whether containers become ready."""
    ignores_sigterm: bool = False
    """Whether containers keep running until their grace period ends."""
    sigterm_code: int = SIGTERM_EXIT_CODE
    """The exit code after SIGTERM."""
    pulls: bool = True
    """Whether the image can be pulled."""
    is_private: bool = False
    """Whether its registry requires credentials."""
    exists: bool = True
    """Whether the registry has an image with this name."""
    similar: tuple[str, ...] = ()
    """For an image that does not exist, the names that were probably meant."""
    has_unknown_tag: bool = False
    """Whether the tag is only assumed to exist, because its version is above all known ones."""
    size: int = DEFAULT_SIZE
    """Bytes to pull."""
    layers: tuple[ImageLayer, ...] = ()
    """The image's layers. If empty, the image has a single unshared layer."""
    listed: bool = False
    """Whether the cluster configuration describes the image."""
    fixed: bool = False
    """Whether the configured exit or readiness behavior applies regardless of the container's command."""
    listens: Ports | None = None
    """The listening ports, or None if unknown."""
    exposed: Ports = frozenset()
    """The TCP ports in the EXPOSE instructions of a built image. They do not open anything."""
    port_variable: str = ""
    """The environment variable that changes the port."""
    http: bool = True
    """Whether the ports serve HTTP."""
    pages: frozenset[str] | None = None
    """The paths that return 200 instead of 404, or None for all paths."""
    entrypoint: tuple[str, ...] | None = None
    cmd: tuple[str, ...] | None = None
    """If both `entrypoint` and `cmd` are None, the image runs an unspecified default command."""
    default_program: str = ""
    """The program that the image's entrypoint script runs if the first argument is an option, URL or .conf file."""
    env: tuple[tuple[str, str], ...] = ()
    user: str = ""
    """The user and optional group, as in a Dockerfile's USER. Empty means root."""
    workdir: str = "/"
    volumes: tuple[str, ...] = ()
    """The paths in its VOLUME instructions."""
    tree: Directory | None = None
    """The file system, or None if it is unknown and any command is assumed to exist."""
    is_built: bool = False
    """Whether it was built here. It then counts as loaded into every node, and as pushed."""
    digest: str = ""
    """The digest of a built image, beginning with `sha256:`."""
    successor: Image | None = None
    """A later build with the same name. It takes this image's place when a container of that name is next started."""
    is_open: bool = False
    """Whether the image may contain programs that are not in `tree`."""
    knows_files: bool = False
    """Whether `tree` lists all files."""
    knows_users: bool = False
    """Whether /etc/passwd in `tree` lists all users."""
    passwd: str = ""
    """The content of /etc/passwd, for an image without a `tree`."""
    lacks: frozenset[str] = frozenset()
    """Well-known programs that are known to be absent."""
    programs: frozenset[str] = frozenset()
    """All installed programs of an image without a `tree`. Empty if they are not known."""
    log: str = ""
    """The output printed at startup."""
    has_access_log: bool = False
    """Whether the server logs requests as nginx does."""
    root: str = ""
    """The document root for HTTP requests."""
    lists_directories: bool = False
    """Whether a directory without index.html gets a listing instead of status 403."""
    page: str = ""
    """The HTTP response body. `{host}` is replaced by the hostname."""
    server: Server | None = None
    """The image's default program, if the catalog describes it."""
    application: Application | None = None
    """The program in the image whose code the simulator can call."""
    request_cpu: int = 100_000
    """The CPU time for one request, in nanoseconds."""
    unknown_paths: tuple[str, ...] = ()
    """The exceptions to `knows_files`: paths at or below which there may be unlisted files."""
    knows_libraries: bool = False
    """Whether a dynamic loader that is not in `tree` is known to be missing."""
    platform: str = "linux/amd64"
    unknown_base: str = ""
    """The base of a built image, if nothing is known about it."""
    inherits_user: bool = False
    """Whether the image has the USER of a base image that is not known."""
    converts_scripts: bool = False
    """Whether a build step that is not simulated may have changed the line endings of scripts."""
    is_exported: bool = False
    """Whether it runs in the real cluster of which this is a copy. Its command and its probes are then not run."""

    def may_hide(self, path: str) -> bool:
        """Return whether *path* may exist although `tree` does not list it."""
        return not self.knows_files or any(is_within(path, unknown) for unknown in self.unknown_paths)

    @property
    def files(self) -> Mapping[str, str]:
        """The file contents, keyed by path."""
        return file_contents(self.tree) if self.tree is not None else {}

    @property
    def is_described(self) -> bool:
        """Whether the cluster configuration or the catalog describes the image."""
        return self.listed or self.listens is not None

    @property
    def is_unknown(self) -> bool:
        """Whether nothing is known about the image, so that it is only assumed to exist and to run."""
        return self.pulls and not (self.is_described or self.tree is not None or self.lacks or self.reads_commands)

    @property
    def is_declared(self) -> bool:
        """Whether the cluster configuration says what the image does."""
        return self.listed and not self.is_built

    @property
    def command(self) -> tuple[str, ...] | None:
        """The image's command line: None if it is unknown, and empty if there is none."""
        if self.entrypoint is None and self.cmd is None:
            return None
        return (*(self.entrypoint or ()), *(self.cmd or ()))


@lru_cache(maxsize=64)
def file_contents(tree: Directory) -> Mapping[str, str]:
    """Return the contents of all files in *tree* by path, with "" if only the size is known."""
    return {path: node.content or "" for path, node in walk(tree) if isinstance(node, File)}
