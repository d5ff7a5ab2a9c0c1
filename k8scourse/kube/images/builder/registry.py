"""Resolution of base images from earlier builds, the cluster configuration and the catalog."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.images.behavior import image_of, is_in_registry
from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.config import Config
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.known_images import is_missing, known_image
from k8scourse.kube.images.reference import parse_image
from k8scourse.kube.shell.paths import DEFAULT_PATH
from k8scourse.kube.shell.tree import EMPTY, Directory, parts_of, put, tree_of


class ConfiguredRegistry:
    """A registry of the *built* images, the configured *images* (see docs/tasks.md) and the catalog, in that
    order.
    """

    def __init__(self, images: Mapping[str, Mapping[str, Any]], built: Mapping[str, BaseImage] | None = None) -> None:
        self.images = images
        self.built = built or {}

    def find(self, reference: str) -> BaseImage:
        """Return the image for a normalized reference. Raises BuildError if it cannot be pulled."""
        if reference in self.built:
            return self.built[reference]
        declared = self._find_declaration(reference)
        known = known_image(reference)
        if declared is not None and not (known and declared is self.images.get("*") and "pull" not in declared):
            if declared.get("pull") == "fails":
                raise _not_found(reference)
            return _declared_base(reference, declared)
        parsed = parse_image(reference)
        image = image_of(reference, {})
        is_own = any(parse_image(built).repository == parsed.repository for built in self.built)
        if is_missing(reference) or not (image.pulls or is_in_registry(reference)) or (is_own and image.is_unknown):
            raise _not_found(reference)
        return known or _unlisted_base(reference)

    def _find_declaration(self, reference: str) -> Mapping[str, Any] | None:
        """Return the configuration entry that matches *reference* by tag, repository or wildcard."""
        for name in self.images:
            if name != "*" and (":" in name.rpartition("/")[2] or "@" in name) and str(parse_image(name)) == reference:
                return self.images[name]
        for name in self.images:
            if name != "*" and parse_image(name).repository == parse_image(reference).repository and ":" not in name:
                return self.images[name]
        return self.images.get("*")


def _unlisted_base(reference: str) -> BaseImage:
    """Return a base image whose files are unknown. The catalog may still know its user, command and web root."""
    image = image_of(reference, {})
    entrypoint, cmd = (image.server.entrypoint or None, image.server.command) if image.server else (None, None)
    config = Config(env={"PATH": DEFAULT_PATH}, entrypoint=entrypoint, cmd=cmd, user=image.user)
    # COPY puts a file inside its destination only if that directory exists.
    root = put(EMPTY, parts_of(image.root), Directory()) if image.root else EMPTY
    size = image.size if image.is_described else 0
    return BaseImage(reference, config, root, has_unknown_files=True, size=size, is_assumed=not image.is_described)


def _not_found(reference: str) -> BuildError:
    return BuildError(f"failed to resolve source metadata for {reference}: {reference}: not found")


def _declared_base(reference: str, declared: Mapping[str, Any]) -> BaseImage:
    def argv(key: str) -> tuple[str, ...] | None:
        return tuple(declared[key]) if declared.get(key) else None

    return BaseImage(
        reference,
        Config(
            env={"PATH": DEFAULT_PATH, **{name: str(value) for name, value in (declared.get("env") or {}).items()}},
            entrypoint=argv("entrypoint"),
            cmd=argv("cmd"),
            user=str(declared.get("user") or ""),
            workdir=declared.get("workdir") or "",
            shell=argv("shell") or (),
            onbuild=tuple(declared.get("onbuild") or ()),
        ),
        tree_of(declared["files"]) if "files" in declared else EMPTY,
        has_unknown_files="files" not in declared,
    )
