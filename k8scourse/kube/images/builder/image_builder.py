"""A cluster's image builder, with its build context, layer cache and built images."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from posixpath import normpath

from k8scourse.kube.images.application import Application
from k8scourse.kube.images.behavior import (
    MutableImages,
    from_config,
    image_of,
    is_in_registry,
    repository,
    reserve_repository,
)
from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.builder import Build, Builder, BuildRequest
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.registry import ConfiguredRegistry
from k8scourse.kube.images.builder.run_step import OPAQUE, Effects
from k8scourse.kube.images.builder.steps import RunCommand
from k8scourse.kube.images.image import Image, ImageLayer, file_contents
from k8scourse.kube.images.reference import ImageReferenceError, parse_image, short_name
from k8scourse.kube.shell.paths import is_within, parts_of
from k8scourse.kube.shell.tree import Directory, File, get, put, walk
from k8scourse.simulation.state_log import Moment, StateLog

_CONVERTS_LINE_ENDINGS = r"dos2unix|fromdos|\\(r|015|x0[dD])|\r|\b(sed|perl|tr)\b"
_ARGUMENT = r"^-|\.(m?js|ts|py|rb|php|jar|dll)$"


class ImageBuilder:
    """Builds images for the pods of one cluster."""

    def __init__(
        self,
        images: MutableImages,
        files: Mapping[str, object] | None = None,
        effects: Effects | None = None,
        applications: Sequence[Application] = (),
    ) -> None:
        self._images = images
        """The cluster's images. Tagged builds are added here so that pods can run them."""
        self._applications = applications
        self._given = {name: image for name, image in images.items() if not isinstance(image, Image)}
        self._built: dict[str, BaseImage] = {}
        self._builds: dict[str, Build] = {}
        """The latest build for each image reference."""
        self._published: dict[tuple[str, str], Build] = {}
        """The builds by repository and digest, including those whose tag has moved on."""
        self._builder = Builder(effects=effects)
        self.context = BuildContext(files)
        self._configured_files = self.context.all_files
        self.last: Build | None = None
        """The last build."""
        self.revision = 0
        """Increases with each build, and when the nodes can get another image."""
        self.name_history: StateLog[dict[str, bool]] = StateLog({})
        """The `names` at each moment, and whether each was published."""
        self.clock: Callable[[], Moment] = lambda: Moment(0, 0)
        self.merge_layers: Callable[[Build], Directory] | None = None
        """A user's replacement for the decision which files an image has."""

    def fork(self, images: MutableImages) -> ImageBuilder:
        """Return an independent copy for a forked cluster with *images*."""
        clone = ImageBuilder(images, applications=self._applications)
        clone._given, clone._built, clone._builds = self._given, {**self._built}, {**self._builds}
        clone._published = {**self._published}
        clone._builder = Builder({**self._builder.cache}, self._builder.effects)
        clone.context, clone.last, clone.revision = self.context, self.last, self.revision
        clone._configured_files = self._configured_files
        clone.name_history = self.name_history.fork()
        return clone

    def use_folder(self, folder: Directory) -> None:
        """Make a folder the context. An unchanged copy of a configured file gets back its size and mode."""
        for path, configured in walk(self._configured_files):
            copy = get(folder, parts_of(path))
            if isinstance(configured, File) and isinstance(copy, File) and copy.content == (configured.content or ""):
                folder = put(folder, parts_of(path), configured)
        self.context = BuildContext(folder)

    def build(
        self,
        dockerfile: str | None = None,
        *,
        target: str | None = None,
        arguments: Mapping[str, str] | None = None,
        tag: str = "",
    ) -> Build:
        """Build an image from the current context. Omitted arguments default to those of the last build.

        A *tag* makes the image available to pods. Build failures are reported in the result's `error`. Raises
        ImageReferenceError for an invalid tag.
        """
        before = self.last.request if self.last else BuildRequest("", self.context, ConfiguredRegistry({}))
        request = BuildRequest(
            before.dockerfile if dockerfile is None else dockerfile,
            self.context,
            ConfiguredRegistry(self._given, self._built),
            before.target if target is None else target,
            before.build_arguments if arguments is None else arguments,
        )
        reference = str(parse_image(tag)) if tag else ""
        self.last = build = self._builder.build(request)
        self.revision += 1
        if self.merge_layers is not None and build.error is None:
            build.root = self.merge_layers(build)
        if reference and build.error is None:
            build.tag = tag
            self.tag(build, tag)
        elif reference:
            reserve_repository(tag, self._images)
        return build

    def tag(self, build: Build, name: str) -> None:
        """Give a built image a name. Raises ImageReferenceError.

        The nodes have the image at once, as after `kind load`, unless the name is in `REGISTRY`.
        """
        reference = str(parse_image(name))
        self._built[reference] = as_base(build, reference)
        self._builds[reference] = build if build.tag == name else replace(build, tag=name)
        if not is_in_registry(name):
            self._publish(build, name)
        self._record_name(name)

    def push(self, name: str) -> Build | None:
        """Upload an image to `REGISTRY`, and return its build, or None if no image has that name."""
        build = self.find_build(name)
        if build is not None:
            self._publish(build, name)
            self._record_name(build.tag)
        return build

    def _record_name(self, name: str) -> None:
        self.name_history.record(self.clock(), {**self.name_history.at(None), name: self.is_published(name)})

    def is_published(self, name: str) -> bool:
        """Return whether the nodes can get an image that was built here."""
        return isinstance(self._images.get(_with_tag(name)), Image)

    def _publish(self, build: Build, name: str) -> None:
        image = self._with_application(as_image(build))
        earlier = self._images.get(_with_tag(name))
        # Containers may be running the earlier build, and a build does not change them.
        self._images[_with_tag(name)] = replace(earlier, successor=image) if isinstance(earlier, Image) else image
        self._images[f"{repository(short_name(name))}@{image.digest}"] = image
        self._published[parse_image(name).repository, image.digest] = build
        reserve_repository(_with_tag(name), self._images, is_built=True)
        self.revision += 1

    def _with_application(self, image: Image) -> Image:
        """Mark an image that has or starts a known application. The kubelet checks whether its files are unchanged."""
        for application in self._applications:
            has_files = any(path.endswith(tuple(application.source)) for path in image.files)
            if has_files or any(application.package in word for word in image.command or ()):
                return replace(image, application=application)
        return image

    @property
    def names(self) -> list[str]:
        """The tags of the images built so far."""
        return [build.tag for build in self._builds.values()]

    def find_build(self, image: str) -> Build | None:
        """Return the build that produced *image*, or None."""
        try:
            reference = parse_image(image)
        except ImageReferenceError:
            return None
        return self._builds.get(str(reference)) or self._published.get((reference.repository, reference.digest))


def _with_tag(name: str) -> str:
    return f"{name}:latest" if name == repository(name) else name


def as_image(build: Build) -> Image:
    """Convert a build to an image that kubelets can run."""
    config, inherited = build.config, image_of(build.base.origin or build.base.reference, {})
    server = inherited.server
    if server is not None and config.entrypoint == server.entrypoint:
        # The script only runs its arguments.
        config = replace(config, entrypoint=None)
    is_base_unknown = build.base.has_unknown_files and not build.base.is_cataloged and not inherited.is_described
    steps = (done.layer.step for done in build.steps if done.layer.outcome.kind == OPAQUE)
    unknown_commands = [step.command for step in steps if isinstance(step, RunCommand)]
    image = from_config(
        config,
        _customize_server(inherited, build) if server and server.is_started_by(config.argv) else Image(),
        unknown_paths=build.unknown_paths,
        knows_libraries=_knows_libraries(build),
        platform=_platform(build),
        listed=True,
        exposed=frozenset(int(port.removesuffix("/tcp")) for port in config.exposed if port.endswith("/tcp")),
        volumes=tuple(sorted({*inherited.volumes, *(normpath(f"/{path.lstrip('/')}") for path in config.volumes)})),
        unknown_base=short_name(build.base.origin or build.base.reference) if build.base.is_assumed else "",
        inherits_user=is_base_unknown and not config.user,
        converts_scripts=any(re.search(_CONVERTS_LINE_ENDINGS, command) for command in unknown_commands),
        tree=build.root,
        is_built=True,
        digest=build.digest,
        is_open=build.has_unknown_files or not build.base.knows_programs,
        knows_files=not build.has_unknown_files,
        knows_users=not build.has_unknown_files and not _copies_unknown(build, "/etc/passwd"),
        lacks=frozenset() if build.has_unknown_files else build.base.lacks,
        size=build.size + build.base.size,
        layers=_layers(build),
    )
    # An unknown base image is assumed to have a command, or an ENTRYPOINT if CMD begins with an argument.
    needs_entrypoint = config.cmd is None or (is_base_unknown and re.search(_ARGUMENT, "".join(config.cmd[:1])))
    if build.base.has_unknown_files and config.entrypoint is None and needs_entrypoint:
        return replace(image, entrypoint=None, cmd=None, listed=False)
    return image


def _copies_unknown(build: Build, *paths: str) -> bool:
    """Return whether a COPY may have put unlisted files at, above or below one of *paths*."""
    copied = (one for layer in build.layers for one in layer.outcome.unknown_paths)
    return any(is_within(path, one) or is_within(one, path) for one in copied for path in paths)


def _knows_libraries(build: Build) -> bool:
    """Return whether the image is known to have no other C library than the one in its tree."""
    commands = " ".join(layer.step.command for layer in build.layers if isinstance(layer.step, RunCommand))
    installs = re.search(r"compat|libc|musl|ld-linux|\.sh\b", commands)
    return not (build.base.has_unknown_files or installs or _copies_unknown(build, "/lib", "/lib64", "/usr/lib"))


def _platform(build: Build) -> str:
    """Return the platform of the base image's programs. Platform variables all refer to the builder's."""
    stage = build.plan.target
    while stage is not None and stage.parent is not None:
        stage = stage.parent
    match = re.match(r"\w+/\w+", stage.text.start.platform or "") if stage else None
    return match[0].replace("x86_64", "amd64") if match else "linux/amd64"


def _customize_server(image: Image, build: Build) -> Image:
    """Return the behavior of a catalog server, keeping only what the build cannot have changed."""
    files = file_contents(build.root)
    has_run = any(isinstance(layer.step, RunCommand) for layer in build.layers)
    settings = [path for path in files if re.search("/etc/|conf", path) and not _is_document(image, path)]
    if settings or _copies_unknown(build, "/etc"):
        return replace(image, server=None, listens=None, pages=None, root="", page="")
    if has_run:
        return replace(image, server=None, listens=None, pages=None, page="")
    if image.pages is None or _copies_unknown(build, image.root):
        return replace(image, pages=None, page="")
    added = {path.removeprefix(image.root) for path in files if is_within(path, image.root)}
    return replace(image, pages=image.pages | added | {path.removesuffix("index.html") for path in added})


def _is_document(image: Image, path: str) -> bool:
    return bool(image.root) and is_within(path, image.root)


def _layers(build: Build) -> tuple[ImageLayer, ...]:
    """Return the base image's layers followed by the build's, which are identified by their cache keys."""
    base = build.base.layers or (ImageLayer(build.base.reference, build.base.size),)
    return (*base, *(ImageLayer(layer.key.hex(), layer.size) for layer in build.layers))


def as_base(build: Build, reference: str) -> BaseImage:
    """Convert a build to a base image for other builds."""
    return BaseImage(
        reference,
        build.config,
        build.root,
        has_unknown_files=build.has_unknown_files,
        is_cataloged=build.base.is_cataloged,
        knows_programs=build.base.knows_programs,
        lacks=build.base.lacks,
        size=build.size + build.base.size,
        layers=_layers(build),
        installed=build.size + build.base.installed,
        packages=build.base.packages,
        unknown_paths=build.unknown_paths,
        origin=build.base.origin or build.base.reference,
        is_assumed=build.base.is_assumed,
    )
