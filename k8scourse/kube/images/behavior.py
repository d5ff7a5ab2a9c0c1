"""Determines how long a container runs, how it exits, and whether it becomes ready.

A cluster configuration can define images (see docs/tasks.md), and the catalog covers well-known ones. Another tag
of an image that is built here cannot be pulled, and neither can a misspelling of a known image. Any other image is
assumed to exist: it keeps running, is ready immediately, and stops immediately on SIGTERM.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from posixpath import dirname
from typing import Any

from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.config import Config
from k8scourse.kube.images.builder.known_images import known_image
from k8scourse.kube.images.catalog import CATALOG, WITHOUT_UTILITIES, for_version, missing_programs
from k8scourse.kube.images.image import Image, Ports
from k8scourse.kube.images.published import (
    has_typo_in_tag,
    is_missing_tag,
    is_misspelling,
    is_newer_than_known,
    suggest_image_name,
)
from k8scourse.kube.images.reference import ImageReferenceError, parse_image, short_name
from k8scourse.kube.images.starting import installed_programs
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.commands import ProcessExit, is_bare_shell, predict_exit
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.process import Demand
from k8scourse.kube.shell.tree import tree_of

Container = Mapping[str, Any]
Images = Mapping[str, Mapping[str, Any] | Image]
MutableImages = dict[str, Mapping[str, Any] | Image]
"""The images defined in the cluster configuration or built in the cluster."""

REGISTRY = "registry.internal"
EXAMPLE_REGISTRY = "registry.example/"
"""The beginning of the names that lessons and tasks make up for programs that do not exist."""
_IMAGE_KEYS = (
    "ready",
    "exits",
    "ignores_sigterm",
    "pull",
    "listens",
    "entrypoint",
    "cmd",
    "env",
    "workdir",
    "user",
    "shell",
    "files",
    "onbuild",
)
# Shared by all images without a definition.
_NOT_A_PROGRAM = re.compile(r"^-|://|\.conf$")
_UNKNOWN = Image()
EXPORTED = Image(fixed=True, is_exported=True)
_DOCKER_HUB_IMAGES = tuple(name for name in CATALOG if "/" in name and "." not in name.partition("/")[0])
"""The catalog's images that belong to an account on Docker Hub. `suggest_image_name` covers the official ones."""


@dataclass(frozen=True, slots=True)
class ContainerBehavior:
    """How a container behaves."""

    image: Image
    ending: ProcessExit | None = None
    """How the container exits on its own, or None if it keeps running."""
    demands: tuple[Demand, ...] = ()
    """The resources that it uses."""
    listens_after: int = 0
    """The nanoseconds until its script starts a program that can open a port."""

    @property
    def ready(self) -> bool:
        """Whether it ever becomes ready."""
        return self.image.ready

    @property
    def ignores_sigterm(self) -> bool:
        """Whether the container keeps running until its grace period ends."""
        return self.image.ignores_sigterm

    @property
    def pulls(self) -> bool:
        """Whether the image can be pulled."""
        return self.image.pulls

    @property
    def size(self) -> int:
        """Bytes to pull."""
        return self.image.size


def is_in_registry(name: str) -> bool:
    """Return whether an image name belongs to the cluster's own registry, which has only what was pushed."""
    return name.startswith(f"{REGISTRY}/")


def image_of(name: str, images: Images) -> Image:
    """Resolve an image name. Raises ApiError if its definition uses a feature that is not simulated."""
    declared = declared_image(name, images)
    if isinstance(declared, Image):
        return declared
    if declared is None and is_in_registry(name):
        return Image(pulls=False)
    if declared is not None:
        return read_image(declared)
    image = _from_catalog(name)
    return _unless_misspelled(name, tuple(images)) if image is _UNKNOWN else image


def image_for(container: Container, images: Images) -> Image:
    """Resolve a container's image as `image_of` does, unless an export has that container."""
    name = container["image"]
    if exported_name(container.get("name", ""), name) in images and (exported_tag(name) in images or _pulls(name)):
        return EXPORTED
    return image_of(name, images)


@lru_cache(maxsize=4096)
def _pulls(name: str) -> bool:
    """Return False if a known image has no such tag."""
    image = _from_catalog(name)
    return image.pulls or not image.exists


def exported_tag(image: str) -> str:
    """Return the key with which an export vouches for a tag that looks misspelled."""
    return f"tag of /{image}"


@lru_cache(maxsize=4096)
def exported_name(container: str, image: str) -> str:
    """Return the key of an exported container among a cluster's images.

    It holds for every tag. It includes the container's name, so that a test Pod with the same image runs its command.
    """
    return f"{container} in /{repository(image)}"


def use_latest_build(name: str, images: MutableImages) -> None:
    """Make *name* resolve to its latest build, because a container is about to start from it."""
    for key, image in images.items():
        if isinstance(image, Image) and image.successor is not None and image is declared_image(name, images):
            images[key] = image.successor


@lru_cache(maxsize=1024)
def _unless_misspelled(name: str, cluster_images: tuple[str, ...]) -> Image:
    """Return the unknown image, or a missing one if *name* is a typo for one of the catalog or of the cluster."""
    written = repository(short_name(name))
    # An account on a public registry may have similar images that are neither built here nor in the catalog.
    local = [repository(known) for known in cluster_images if "/" not in known or known.startswith(EXAMPLE_REGISTRY)]
    meant = [known for known in dict.fromkeys((*local, *_DOCKER_HUB_IMAGES)) if is_misspelling(written, known)]
    return Image(pulls=False, exists=False, similar=tuple(meant)) if meant else _UNKNOWN


def reserve_repository(name: str, images: MutableImages, *, is_built: bool = False) -> None:
    """Record that the repository of *name* has only the tags that are built here, unless it is a well-known one.

    Args:
        name: An image name, with or without a tag.
        images: The cluster's images, which are changed.
        is_built: Whether the image now exists under this name, so that a failed pull can point to it.
    """
    own = repository(short_name(name))
    entry = declared_image(own, {key: image for key, image in images.items() if key in (own, "*")})
    if entry is None and _from_catalog(own) is _UNKNOWN:
        entry = Image(pulls=False, exists=is_in_registry(own))
    if isinstance(entry, Image):
        built = (*entry.similar, name) if is_built and name not in entry.similar else entry.similar
        images[own] = replace(entry, similar=built)


def behavior_of(container: Container, images: Images, machine: Machine | None = None) -> ContainerBehavior:
    """Return the behavior of *container*, whose process runs in the environment *machine*.

    The container's command and args override the image, unless the cluster configuration sets the image's exit or
    readiness. Raises ApiError if the image definition uses a feature that is not simulated.
    """
    image = image_for(container, images)
    # The cluster configuration takes precedence over the manifest's command.
    if image.fixed:
        return ContainerBehavior(image, image.ending)
    argv = process_of(container, image)
    # Bare options such as `--port=80` are passed to a known image's own server.
    if not argv or (argv[0].startswith("-") and image.is_described):
        return ContainerBehavior(image, _default_exit(container, image, machine))
    # A shell without an open stdin reads EOF and exits immediately.
    if is_bare_shell(argv):
        return ContainerBehavior(image, None if has_open_input(container) else ProcessExit(0))
    # The manifest repeats the image's default command, whose behavior is known.
    if argv == list(image.command or ()) and image.ending is not None:
        return ContainerBehavior(image, image.ending)
    return ContainerBehavior(image, predict_exit(argv, machine))


def has_open_input(container: Container) -> bool:
    """Return whether reading the container's standard input blocks, instead of returning the end of the file."""
    return bool(container.get("stdin") or container.get("tty"))


def _default_exit(container: Container, image: Image, machine: Machine | None) -> ProcessExit | None:
    """Return how the image's default program exits."""
    if machine is None:
        # Without an environment, use the image's default behavior.
        return image.ending
    if image.ending is None and not image.is_described:
        # Record the assumption so that it can be shown to the learner.
        machine.record(Kind.PROGRAM, container["image"])
        return ProcessExit(0) if machine.ends else None
    return image.ending


def process_of(container: Container, image: Image) -> list[str]:
    """Return the container's command line. Empty if it uses an image default that is not known.

    Source: kubernetes docs (define-command-argument-container); containerd internal/cri/opts WithProcessArgs
    """
    command, args = container.get("command") or (), container.get("args") or ()
    if command:
        # `command` replaces both the image's ENTRYPOINT and its CMD.
        return [*command, *args]
    if args and image.default_program and _NOT_A_PROGRAM.search(args[0]):
        return [image.default_program, *args]
    if args:
        return [*(image.entrypoint or ()), *args]
    return list(image.command or ())


@lru_cache(maxsize=4096)
def _from_catalog(name: str) -> Image:
    try:
        reference = parse_image(name)
    except ImageReferenceError:
        return _UNKNOWN
    # The catalog uses short names: nginx, not docker.io/library/nginx.
    short = reference.repository.removeprefix("docker.io/").removeprefix("library/")
    found = CATALOG.get(short, _UNKNOWN)
    if found.server is not None:
        found = replace(found, server=for_version(short, reference.tag, found.server))
    if found.server is not None and found.server.old_mount is not None:
        # The VOLUME has moved up with the data directory, to the parent of the path that is now refused.
        found = replace(found, volumes=(dirname(found.server.old_mount[1]),))
    if short == "rabbitmq" and "management" in reference.tag:
        found = replace(found, listens=frozenset({*(found.listens or ()), 15672}), http=True)
    if short == "gcr.io/google-samples/hello-app" and reference.tag == "2.0":
        found = replace(found, page=found.page.replace("1.0.0", "2.0.0"))
    if lacks := missing_programs(short, reference.tag):
        found = replace(found, lacks=lacks)
    # The variants for debugging have BusyBox.
    is_distroless = "distroless" in f"{short}:{reference.tag}" and "debug" not in reference.tag
    if short in WITHOUT_UTILITIES or (is_distroless and known_image(str(reference)) is None):
        found = replace(found, lacks=installed_programs("busybox") | {"bash", "curl"})
    # Registries return different errors for a missing repository and a missing tag.
    if suggest_image_name(reference):
        return replace(found, pulls=False, exists=False)
    is_known = short in CATALOG or known_image(reference.repository) is not None
    if is_missing_tag(reference) or (is_known and has_typo_in_tag(reference)):
        return replace(found, pulls=False)
    if is_newer_than_known(reference):
        found = replace(found, has_unknown_tag=True)
    base = known_image(str(reference))
    if base is not None:
        found = with_base(found, base)
    found = replace(found, programs=installed_programs(short))
    return _UNKNOWN if found == _UNKNOWN else found


def repository(image: str) -> str:
    """Return *image* without its tag and digest, and without normalizing it."""
    name, _, _ = image.partition("@")
    # A colon before the last slash belongs to a port of the registry.
    head, slash, tail = name.rpartition("/")
    return f"{head}{slash}{tail.partition(':')[0]}"


def with_base(image: Image, base: BaseImage) -> Image:
    """Combine a base image from the catalog with the runtime behavior of *image*.

    All programs in a distroless image are known. For other images, only commonly used programs are.
    """
    size = base.size if base.size and image is _UNKNOWN else image.size
    if not base.knows_programs:
        return replace(image, lacks=base.lacks, size=size)
    return from_config(
        base.config, image, tree=base.root, knows_files=True, knows_users=True, size=size, layers=base.layers
    )


def from_config(config: Config, image: Image = _UNKNOWN, **more: Any) -> Image:
    """Return a copy of *image* with the settings from *config*."""
    return replace(
        image,
        entrypoint=config.entrypoint or (),
        cmd=config.cmd or (),
        env=tuple(config.env.items()),
        user=config.user,
        workdir=config.workdir or "/",
        **more,
    )


def declared_image(image: str, images: Images) -> Mapping[str, Any] | Image | None:
    """Look up an image definition by full name, then by repository, then under `*`."""
    if not images:
        return None
    for name in _lookup_names(image):
        if name in images:
            return images[name]
    return None


@lru_cache(maxsize=1024)
def _lookup_names(image: str) -> tuple[str, ...]:
    short = short_name(image)
    # A digest overrules a tag.
    pinned = f"{repository(short)}@{image.partition('@')[2]}"
    return f"{image}:latest", f"{short}:latest", image, short, pinned, repository(image), repository(short), "*"


def read_image(declared: Mapping[str, Any]) -> Image:
    """Parse an entry of `cluster.images`. Raises ValueError for an unknown key, or ApiError if not simulated."""
    for key in declared:
        if key not in _IMAGE_KEYS:
            raise ValueError(f"unknown key {key!r} in an image definition; valid keys: {', '.join(_IMAGE_KEYS)}")
    if declared.get("pull") not in (None, "fails", "private"):
        raise ValueError(f"pull in an image definition must be fails or private, got {declared['pull']!r}")
    ports: Ports | None = frozenset(declared["listens"]) if "listens" in declared else None
    return replace(
        _UNKNOWN,
        listed=True,
        # A declared exit or readiness applies regardless of the command.
        fixed="exits" in declared or "ready" in declared,
        ending=_read_ending(declared["exits"]) if "exits" in declared else None,
        ready=declared.get("ready", True),
        ignores_sigterm=declared.get("ignores_sigterm", False),
        pulls=declared.get("pull") != "fails",
        is_private=declared.get("pull") == "private",
        listens=ports,
        entrypoint=_argv(declared, "entrypoint"),
        cmd=_argv(declared, "cmd"),
        env=tuple((name, str(value)) for name, value in (declared.get("env") or {}).items()),
        user=str(declared.get("user") or ""),
        workdir=declared.get("workdir") or "/",
        tree=tree_of(declared["files"]) if "files" in declared else None,
        knows_files="files" in declared,
    )


def _argv(declared: Mapping[str, Any], key: str) -> tuple[str, ...] | None:
    return tuple(declared[key]) if declared.get(key) is not None else None


def _read_ending(exits: int | Mapping[str, Any]) -> ProcessExit:
    if isinstance(exits, int):
        return ProcessExit(exits)
    after = parse_duration(exits["after"]) if "after" in exits else 0
    return ProcessExit(exits.get("code", 0), after)
