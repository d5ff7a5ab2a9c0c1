"""The stages and layers of the latest image build, one instruction after the other."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from textwrap import shorten
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.words import enumeration, statement
from k8scourse.kube.images.builder.builder import Build, CompletedStep
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.report import size_text
from k8scourse.kube.images.builder.run_step import OPAQUE
from k8scourse.kube.images.builder.stages import BuildStage
from k8scourse.kube.shell.tree import File, walk
from k8scourse.views.images.layers import hidden_bytes, hidden_paths
from k8scourse.views.images.surface import attack_tools
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.scene import Caption, Card, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import MAX_STEPS

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_FILES = 5
_PRIVATE = ("/.env", "/.netrc", "/id_rsa", "/id_ed25519")
"""The usual names of files with passwords or private keys."""


class LayerSceneBuilder(SceneBuilder):
    """Shows each stage of a build as a column, in the order of the Dockerfile, with a bar for each layer's size.

    With the field `plain`, it is not compared with the previous build, which an experiment's reader has not seen.
    """

    kinds = ()
    has_preview = False
    _build: Build | None = None
    _previous: Build | None = None
    _steps_done = 0

    def tells_about(self, kind: str, author: str) -> bool:
        return False

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        before = self._build
        self._build = build = cluster.control.image_builder.last if cluster.view.images_revision else None
        if build is None or build is before:
            return
        self._previous = before if before and before.error is None else self._previous
        self._steps_done = 0
        stages = _stages(build)
        start = f" from the base image **{stages[0].reference}**" if stages else ""
        yield Caption(f"**You** started a build{start}.", is_command=True)
        follows_cached = False
        for done in build.steps[:MAX_STEPS]:
            self._steps_done += 1
            text = shorten(done.layer.step.text, 60, placeholder=" …")
            cause = ""
            if done.cached:
                caption = f"The **builder** took `{text}` from the cache."
                cause = "" if follows_cached else statement("layer_cached")
            elif done.layer.outcome.kind == OPAQUE:
                caption = f"`{text}` is not simulated, so the size of its layer is unknown."
            else:
                caption = f"The **builder** ran `{text}`, which added a layer of {size_text(done.layer.size)}."
            if text.startswith("COPY") and not done.cached:
                paths = [f"`{path}`" for path, node in walk(done.layer.files) if isinstance(node, File)]
                if 0 < len(paths) <= _MAX_FILES:
                    cause = f"It holds {', '.join(sorted(paths))}."
            if follows_cached and not done.cached:
                cause = " ".join([cause, statement("cache_missed")]).lstrip()
            follows_cached = done.cached
            yield Caption(caption, [_key(done.layer.step.line)], cause=cause)
        self._steps_done = len(build.steps) + 1
        yield self._outcome(build)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        build = self._build
        if build is None:
            return Scene(hint="Build an image, and its layers appear here.", style="layers")
        stages = _stages(build)
        largest = max([1, *(done.layer.size for done in build.steps), *(stage.base.size for stage in stages)])
        columns = [[self._build_stage(build, stage, largest)] for stage in stages]
        legend = {"size": "size of the layer"} if columns else {}
        is_built = build.error is None and self._steps_done > len(build.steps)
        if self._previous and is_built and "plain" not in self.fields:
            old, new = map(_total_size, (self._previous, build))
            legend["total"] = f"whole image: {old} before, {new} now"
        return Scene(levels=columns, legend=legend, hint="The build failed before its first step.", style="layers")

    def _outcome(self, build: Build) -> Caption:
        if build.error is not None:
            place = f" at line {build.error.line}" if build.error.line else ""
            return Caption(f"The **builder** failed{place}, so there is no new image: `{_cause_of(build.error)}`.")
        sentence = f"The image **{build.tag or 'without a name'}** adds {size_text(build.size)} to its base."
        if wasted := hidden_bytes(build):
            paths = enumeration([f"`{path}`" for path in hidden_paths(build)])
            return Caption(
                sentence, cause=f"It still holds {paths} ({size_text(wasted)}), which later layers only hide."
            )
        if any(done.layer not in build.layers for done in build.steps):
            return Caption(f"{sentence} Of the other stages, it has only what was copied.")
        return Caption(sentence)

    def _build_stage(self, build: Build, stage: BuildStage, largest: int) -> Card:
        name = _name(build, stage)
        rows = [self._base_row(build, stage, largest), *self._step_rows(build, stage, largest)]
        if stage is not build.plan.target:
            return Card(f"//{name}", name, "Build stage", name, members=rows)
        is_finished = self._steps_done > len(build.steps)
        if is_finished and build.error is not None:
            return Card(f"//{name}", name, "", "No image", "failing", "the build failed", members=rows)
        total = size_text(stage.base.size + build.size) if is_finished and stage.base.size else ""
        return Card(f"//{name}", name, "Image", build.tag or "without a name", status=total, members=rows)

    def _shows_risks(self, build: Build, stage: BuildStage) -> bool:
        # What only a build stage has never reaches a container.
        return stage is build.plan.target

    def _base_row(self, build: Build, stage: BuildStage, largest: int) -> Card:
        name = _name(build, stage)
        size = stage.base.size
        base = _name(build, stage.parent) if stage.parent else stage.reference
        tools = attack_tools(stage.base) if self._shows_risks(build, stage) else []
        return Card(
            f"Layer//base of {name}",
            f"base of {name}",
            "Base",
            f"FROM {base}",
            status=size_text(size) if size else "",
            notes=[f"Shells and package managers: {', '.join(tools)}"] if tools else (),
            meter=size / largest,
            details=["The stage starts with these files. The size of a base image is that of its download."],
            command=_history_command(build),
        )

    def _step_rows(self, build: Build, stage: BuildStage, largest: int) -> Iterator[Card]:
        """Yield a row for each line of the stage, as far as the story has got."""
        command = _history_command(build)
        completed = {done.layer.step.line: done for done in build.steps[: self._steps_done]}
        lines = {id(instruction): instruction.line for instruction in stage.instructions}
        is_finished = self._steps_done > len(build.steps)
        for line, step in {step.line: step for step in stage.steps}.items():
            row = Card(_key(line), _key(line), f"Line {line}:", " ".join(step.text.split()), "pending", command=command)
            if line in completed:
                row = self._completed(row, completed[line], largest)
                if self._shows_risks(build, stage) and (private := _private_files(completed[line])):
                    row = replace(row, finding="unready", notes=[f"Anyone with the image can read {private[0]}"])
            elif is_finished and build.error is not None and build.error.line == line:
                row = replace(row, state="failing", status="failed", details=[str(build.error)])
                row = replace(row, notes=[_cause_of(build.error)])
            elif is_finished and build.error is not None:
                row = replace(row, status="not run")
            sources = [source for (key, _), source in stage.sources.items() if lines.get(key) == line and source.steps]
            yield replace(row, links=[(_key(source.steps[-1].line), "refers") for source in sources])

    def _completed(self, row: Card, done: CompletedStep, largest: int) -> Card:
        layer = done.layer
        files = sorted((-node.size, path) for path, node in walk(layer.files) if isinstance(node, File))
        details = [f"`{path}`: {size_text(-size)}" for size, path in files[:_MAX_FILES]]
        if len(files) > _MAX_FILES:
            details.append(f"{len(files) - _MAX_FILES} smaller files are not listed.")
        size = "not simulated" if layer.outcome.kind == OPAQUE else size_text(layer.size)
        return replace(
            row,
            state="done" if done.cached else "plain",
            status=f"cached, {size}" if done.cached else size,
            meter=layer.size / largest,
            details=details,
        )


def _cause_of(error: BuildError) -> str:
    last_line = (error.log.strip() or error.message).splitlines()[-1]
    # Each layer of the builder puts its own words in front, so the cause is at the end.
    return shorten(": ".join(last_line.split(": ")[-2:]), 100, placeholder=" …").replace("`", "'")


def _history_command(build: Build) -> str:
    return f"docker history {build.tag}" if build.tag else "docker images"


def _private_files(done: CompletedStep) -> list[str]:
    return [path for path, node in walk(done.layer.files) if isinstance(node, File) and path.endswith(_PRIVATE)]


def _total_size(build: Build) -> str:
    """Return the size of a finished build's image, with the download of its base."""
    stage = build.plan.target
    while stage and stage.parent:
        stage = stage.parent
    if stage and not stage.base.size and stage.reference != "scratch":
        return f"its base and {size_text(build.size)}"
    return size_text(build.size + (stage.base.size if stage else 0))


def _stages(build: Build) -> list[BuildStage]:
    return [stage for stage in build.plan.needed if not stage.is_image]


def _name(build: Build, stage: BuildStage) -> str:
    return stage.name or f"stage-{[id(other) for other in build.plan.needed].index(id(stage))}"


def _key(line: int) -> str:
    return f"Layer//{line}"
