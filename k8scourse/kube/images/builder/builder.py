"""Builds an image by running each step or reusing its cached layer."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from hashlib import sha256
from posixpath import basename, dirname
from typing import NamedTuple

from k8scourse.kube.images.builder.bases import SCRATCH_IMAGE, BaseImage
from k8scourse.kube.images.builder.config import SCRATCH, Config
from k8scourse.kube.images.builder.copying import copy_path, missing_source_error
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.frontend import BuildPlan, BuildRequest, plan
from k8scourse.kube.images.builder.layers import Cache, Layer, key_of
from k8scourse.kube.images.builder.matching import has_wildcards
from k8scourse.kube.images.builder.mounting import ActiveMount, mount, unmount
from k8scourse.kube.images.builder.report import report, size_text
from k8scourse.kube.images.builder.rules import LintFinding
from k8scourse.kube.images.builder.run_step import OPAQUE, SIMULATED, Effects, RunOutcome, run
from k8scourse.kube.images.builder.snapshot import Snapshot, apply_layer
from k8scourse.kube.images.builder.stages import BuildStage
from k8scourse.kube.images.builder.steps import BuildStep, CopyFiles, MakeDirectory, RunCommand
from k8scourse.kube.shell.owners import is_name, owner_of
from k8scourse.kube.shell.paths import absolute, is_within
from k8scourse.kube.shell.tree import EMPTY, ROOT, Directory, File, Node, Owner, find


class CompletedStep(NamedTuple):
    """A completed build step."""

    layer: Layer
    cached: bool
    """Whether the layer came from the cache."""


@dataclass(slots=True, repr=False)
class Build:
    """The result of a build."""

    request: BuildRequest
    plan: BuildPlan
    findings: tuple[LintFinding, ...] = ()
    steps: list[CompletedStep] = field(default_factory=list)
    """All executed or cached steps, in stage order."""
    layers: tuple[Layer, ...] = ()
    """The image's layers, excluding those of its base."""
    config: Config = SCRATCH
    base: BaseImage = SCRATCH_IMAGE
    root: Directory = EMPTY
    error: BuildError | None = None

    tag: str = ""
    """The name by which pods can use the image."""

    def __str__(self) -> str:
        return report(self)

    def __repr__(self) -> str:
        if self.error is not None:
            place = f" line {self.error.line}:" if self.error.line else ""
            return f"<Build failed:{place} {self.error}>"
        return f"<Build {self.tag or 'without a name'}: {size_text(self.size)} on {self.base.reference}>"

    @property
    def image_id(self) -> str:
        """The hash of the image's configuration and content, in hexadecimal digits."""
        # The cache keys stand for the files of those steps whose effect is not simulated.
        layers = [*(layer.name for layer in self.base.layers), *(step.layer.key.hex() for step in self.steps)]
        parts = (self.config.serialize(), self.base.reference, self.root.digest.hex(), *layers)
        return sha256("\n".join(parts).encode()).hexdigest()

    @property
    def digest(self) -> str:
        """The digest by which a registry knows the image. It is that of a manifest, which names the image's ID."""
        return f"sha256:{sha256(self.image_id.encode()).hexdigest()}"

    @property
    def has_unknown_files(self) -> bool:
        """Whether the image may contain files that the simulator does not know about."""
        return self.base.has_unknown_files or any(layer.outcome.kind == OPAQUE for layer in self.layers)

    @property
    def unknown_paths(self) -> tuple[str, ...]:
        """The paths to which unlisted files may have been copied."""
        inherited = self.base.unknown_paths if self.base.origin else ()
        return (*inherited, *(path for layer in self.layers for path in layer.outcome.unknown_paths))

    @property
    def size(self) -> int:
        """The bytes of the files that the Dockerfile adds to its base."""
        return sum(layer.size for layer in self.layers)


def _unknown_paths(base: BaseImage, layers: Iterable[Layer]) -> tuple[str, ...]:
    return (*base.unknown_paths, *(path for layer in layers for path in layer.outcome.unknown_paths))


class Builder:
    """Builds images and caches their layers."""

    def __init__(self, cache: Cache | None = None, effects: Effects | None = None) -> None:
        self.cache: Cache = {} if cache is None else cache
        self.effects = effects
        """The configured effects of unsimulated commands. Unlisted commands have no effect. If None, effects are
        unknown.
        """

    def build(self, request: BuildRequest) -> Build:
        """Run a build. A failure is stored in the result's `error` instead of being raised."""
        found = plan(request)
        build = Build(request, found, _findings(request, found), error=found.error)
        if found.error is not None or found.target is None:
            return build
        work = _BuildExecutor(self, request, build)
        try:
            for stage in found.needed:
                work.run_stage(stage)
        except BuildError as error:
            build.error = error
            return build
        target = found.target
        build.config, build.base, build.root = target.config, target.base, work.roots[id(target)]
        build.layers = tuple(work.layers[id(target)])
        return build


def _findings(request: BuildRequest, found: BuildPlan) -> tuple[LintFinding, ...]:
    """Return the findings of `docker build --check`, which checks every stage if there is no target."""
    complete = found.error is None and len(found.needed) == len(found.texts)
    more = [] if complete or request.target else plan(request, every_stage=True).findings
    return tuple(sorted({*found.findings, *more}, key=lambda finding: (finding.line, finding.rule, finding.message)))


class _BuildExecutor:
    """The state of a build in progress."""

    def __init__(self, builder: Builder, request: BuildRequest, build: Build) -> None:
        self.builder = builder
        self.context = request.context
        self.build = build
        self.roots: dict[int, Directory] = {}
        self.layers: dict[int, list[Layer]] = {}

    def run_stage(self, stage: BuildStage) -> None:
        """Run the steps of *stage* on top of its base."""
        parent = stage.parent
        root = self.roots[id(parent)] if parent else stage.base.root
        layers = [*self.layers[id(parent)]] if parent else []
        start = sha256(stage.base.reference.encode() + stage.base.root.digest).digest()
        self.layers[id(stage)] = layers
        for step in stage.steps:
            below = replace(
                stage.base,
                has_unknown_files=self.has_unknown_files(stage),
                unknown_paths=_unknown_paths(stage.base, layers),
            )
            is_bare = stage.base is SCRATCH_IMAGE and not layers
            try:
                done = self.run_step(step, root, layers[-1].key if layers else start, below, is_bare)
            except BuildError as error:
                raise error.at(step.line, step.end) from None
            self.build.steps.append(done)
            layers.append(done.layer)
            root = done.layer.root
        self.roots[id(stage)] = root

    def run_step(
        self, step: BuildStep, root: Directory, parent: bytes, base: BaseImage, is_bare: bool
    ) -> CompletedStep:
        """Run *step* or reuse its cached layer. *is_bare* means that there are no lower layers."""
        origin = step.origin if isinstance(step, CopyFiles) else None
        files = self.files_of(origin)
        mounts = self.mounts(step) if isinstance(step, RunCommand) else []
        unknown = tuple(self.unknown_destinations(step, files)) if isinstance(step, CopyFiles) else ()
        key = key_of(step, parent + "".join(unknown).encode(), root, files, is_open=bool(unknown), mounts=mounts)
        known = self.builder.cache.get(key)
        if known is not None:
            return CompletedStep(known._replace(step=step), cached=True)
        target, outcome = Snapshot(root), RunOutcome(SIMULATED, unknown_paths=unknown)
        if isinstance(step, CopyFiles) and (urls := [one.path for one in step.sources if one.download is not None]):
            outcome = RunOutcome(OPAQUE, tuple(f"the content of {url}" for url in urls), unknown)
        if isinstance(step, RunCommand):
            mounts = mount(target, mounts)
            outcome = run(step, target, base, self.builder.effects or ())
            unmount(target, mounts, root)
        elif isinstance(step, MakeDirectory):
            owner = _resolve_owner(step.owner, None if is_bare else root) if step.owner else ROOT
            try:
                target.make_directories(step.path, 0o755, owner)
            except NotADirectoryError as error:
                raise BuildError(str(error)) from None
        elif isinstance(step, CopyFiles) and step.link:
            # With --link, the layer is independent of the lower layers.
            own = Snapshot(EMPTY)
            self.copy(step, own, files, None)
            target.layer, target.root = own.layer, apply_layer(root, own.layer)
        elif isinstance(step, CopyFiles):
            self.copy(step, target, files, None if is_bare else root)
        layer = Layer(step, target.layer, target.root, key, outcome)
        self.builder.cache[key] = layer
        return CompletedStep(layer, cached=False)

    def files_of(self, origin: BuildStage | None) -> Directory:
        """Return the source tree for a COPY: the build context, a stage, or an image."""
        return self.context.sent if origin is None else self.roots.get(id(origin), origin.base.root)

    def mounts(self, step: RunCommand) -> list[ActiveMount]:
        """Resolve the mounts of *step*. Raises BuildError if a source does not exist."""
        found: list[ActiveMount] = []
        for one in step.mounts:
            node: Node | None = EMPTY
            if one.kind == "bind":
                files = self.files_of(one.origin)
                node = find(files, one.source)
                if node is None and not self.has_unknown_files(one.origin):
                    raise missing_source_error(files, one.source)
            elif one.kind == "secret":
                node = File(None, 0, 0o400)
            if node is not None and one.kind != "ssh":
                found.append(ActiveMount(one.target, node))
        return found

    def has_unknown_files(self, origin: BuildStage | None) -> bool:
        """Return whether *origin* may contain unknown files."""
        if origin is None:
            return False
        opaque = any(layer.outcome.kind == OPAQUE for layer in self.layers.get(id(origin), ()))
        return origin.base.has_unknown_files or (opaque and self.builder.effects is None)

    def may_have_more(self, origin: BuildStage | None, path: str) -> bool:
        """Return whether *origin* may have unlisted files at or below *path*."""
        unknown = _unknown_paths(origin.base, self.layers.get(id(origin), ())) if origin else ()
        path = absolute(path)
        if origin is not None and _is_for_another_python(path, origin.config.env.get("PYTHON_VERSION", "")):
            return False
        return self.has_unknown_files(origin) or any(is_within(path, one) or is_within(one, path) for one in unknown)

    def unknown_destinations(self, step: CopyFiles, files: Directory) -> Iterator[str]:
        """Yield the paths to which a COPY may bring unlisted files."""
        for source in step.sources:
            if source.download is not None:
                yield absolute(source.download if step.destination.endswith("/") else "", step.destination)
            elif isinstance(node := find(files, source.path), File):
                # The loader and libraries of a program from another image are not known.
                if step.origin is not None and node.content is None and node.binary is None and node.mode & 0o111:
                    yield absolute(basename(source.path) if step.destination.endswith("/") else ".", step.destination)
            elif self.may_have_more(step.origin, source.path):
                name = (
                    basename(source.path) if _looks_like_file(source.path) and step.destination.endswith("/") else "."
                )
                yield absolute(name, step.destination)

    def copy(self, step: CopyFiles, target: Snapshot, files: Directory, accounts: Directory | None) -> None:
        """Run a COPY or ADD. *accounts* is the file system used to resolve --chown names."""
        owner = _resolve_owner(step.chown, accounts) if step.chown else None
        for source in step.sources:
            rule = replace(source.rule, owner=owner)
            if source.download is not None:
                # BuildKit gives a downloaded file the mode 0600.
                received = Directory({source.download: File(None, 0, 0o600)} if source.download else {})
                copy_path(target, received, f"/{source.download}", step.destination, replace(rule, unpack=False))
                continue
            if source.required and find(files, source.required) is None:
                raise missing_source_error(files, source.required)
            listed = dirname(source.path) if has_wildcards(source.path) else source.path
            if find(files, listed) is not None or not self.may_have_more(step.origin, source.path):
                copy_path(target, files, source.path, step.destination, rule)
            # Anything else may be a directory, so it is only recorded as an unknown destination.
            elif _looks_like_file(source.path):
                name = basename(source.path)
                copy_path(target, Directory({name: File(None, 0)}), f"/{name}", step.destination, rule)
        for name, text in step.texts:
            written = Directory({name: File(text)})
            copy_path(target, written, f"/{name}", step.destination, replace(step.rule, owner=owner))


def _is_for_another_python(path: str, version: str) -> bool:
    """Return whether *path* is in the site-packages of a Python other than *version*, which the image has."""
    match = re.match(r"/usr/local/lib/python(3\.\d+)/site-packages", path)
    return match is not None and "." in version and not f"{version}.".startswith(f"{match[1]}.")


def _looks_like_file(path: str) -> bool:
    """Guess from its extension or its bin directory that an unlisted *path* is a single file."""
    stem, _, extension = basename(path).rpartition(".")
    has_extension = bool(stem) and extension.isalpha() and extension != "d"
    return not has_wildcards(path) and (has_extension or (basename(dirname(path)) == "bin" and bool(extension)))


def _resolve_owner(text: str, accounts: Directory | None) -> Owner:
    """Resolve user[:group] in *accounts*, which is None for scratch, where looking up a name raises BuildError."""
    if accounts is None and is_name(text):
        raise BuildError("invalid user index: -1")
    return owner_of(text, accounts or EMPTY)
