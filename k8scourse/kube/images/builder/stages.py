"""The stages of a Dockerfile and their dependency graph.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go (buildDispatchStates, resolveReachableStages)
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from k8scourse.kube.images.builder.bases import SCRATCH_IMAGE, BaseImage
from k8scourse.kube.images.builder.config import SCRATCH, Config
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.instructions import Copy, From, Instruction, ParsedStage, Run
from k8scourse.kube.images.builder.steps import BuildStep
from k8scourse.kube.images.builder.suggestions import suggest
from k8scourse.kube.images.builder.variables import Lexer
from k8scourse.kube.machinery.go_format import go_quote


@dataclass(eq=False, slots=True)
class BuildStage:
    """A stage, or an image that COPY --from names."""

    text: ParsedStage
    name: str
    reference: str
    """The image or stage named by FROM, with variables expanded."""
    parent: BuildStage | None = None
    """The stage used as the base, if any."""
    sources: dict[tuple[int, str], BuildStage] = field(default_factory=dict)
    """The source stage for each (instruction id, name) used by a copy or mount."""
    instructions: list[Instruction] = field(default_factory=list)
    is_image: bool = False
    """Whether this is an external image instead of a Dockerfile stage."""
    base: BaseImage = SCRATCH_IMAGE
    """The base image at the root of the stage's parent chain."""
    resolved: bool = False
    done: bool = False
    """Whether the stage's instructions have been processed."""
    config: Config = SCRATCH
    variables: dict[str, str] = field(default_factory=dict)
    """Every ENV and ARG."""
    arguments: set[str] = field(default_factory=set)
    """Every ARG, with and without value."""
    has_workdir: bool = False
    steps: list[BuildStep] = field(default_factory=list)
    """The stage's own steps, excluding its parent's."""
    used: dict[str, int] = field(default_factory=dict)
    """The line of this stage's last CMD, ENTRYPOINT and HEALTHCHECK."""

    @property
    def chain(self) -> list[BuildStep]:
        """All steps since the base image."""
        return [*(self.parent.chain if self.parent else ()), *self.steps]

    @property
    def label(self) -> str:
        """The name used in BuildKit's messages."""
        return self.name or self.reference


class Stages:
    """All stages of a Dockerfile by name and number."""

    def __init__(self, texts: Iterable[ParsedStage], references: Iterable[str]) -> None:
        self.all: list[BuildStage] = []
        self._by_name: dict[str, BuildStage] = {}
        for number, (text, reference) in enumerate(zip(texts, references, strict=True)):
            stage = BuildStage(text, text.start.stage or f"stage-{number}", reference)
            stage.instructions = list(text.instructions)
            stage.parent = self._by_name.get(reference)  # case-sensitive: FROM Build does not match `AS Build`
            self.all.append(stage)
            if text.start.stage:
                self._by_name[text.start.stage] = stage
        self._count = len(self.all)
        for stage in list(self.all):
            for instruction in stage.instructions:
                self.connect(stage, instruction)

    def target(self, name: str) -> BuildStage:
        """Return the stage called *name*, or the last stage if *name* is empty."""
        if not name:
            return self.all[self._count - 1]
        found = self._by_name.get(name.lower())
        if found is None:
            names = [stage.name for stage in self.all]
            raise BuildError(suggest(f"target stage {go_quote(name)} could not be found", name, names))
        return found

    def connect(self, stage: BuildStage, instruction: Instruction) -> None:
        """Resolve the stages that *instruction* copies or mounts from. Raises BuildError."""
        names = _source_names(instruction)
        if isinstance(instruction, Copy) and Lexer().expand(instruction.stage, {}).text != instruction.stage:
            raise _without_line(
                "variable expansion is not supported for --from, define a new stage with FROM using ARG from "
                "global scope as a workaround",
                instruction,
            )
        for name in names:
            found = self._find(name, instruction)
            stage.sources[id(instruction), name] = found

    def _find(self, name: str, instruction: Instruction) -> BuildStage:
        digits = name.removeprefix("+").removeprefix("-")
        if isinstance(instruction, Copy) and digits.isdecimal():
            if name.startswith("-") or int(name) >= self._count:
                raise _without_line(f"invalid stage index {int(name)}", instruction)
            return self.all[int(name)]
        found = self._by_name.get(name.lower())
        if found is None:
            start = From("FROM", instruction.line, instruction.end, f"FROM {name}", base=name)
            found = BuildStage(ParsedStage(start), "", name, is_image=True)
            self.all.append(found)
        return found

    def check_cycles(self) -> None:
        """Raise BuildError if the stages have a circular dependency."""
        finished: set[int] = set()
        for stage in self.all:
            _visit(stage, stage, [], finished)


def _visit(
    stage: BuildStage, first: BuildStage, path: list[tuple[BuildStage, Instruction]], finished: set[int]
) -> None:
    if id(stage) in finished:
        return
    finished.add(id(stage))
    # If several instructions depend on the same stage, the last one is reported.
    needs = {
        id(source): (source, instruction)
        for instruction in stage.instructions
        for name in _source_names(instruction)
        if (source := stage.sources[id(instruction), name])
    }
    for source, instruction in needs.values():
        way = [*path, (stage, instruction)]
        if any(source is passed for passed, _ in way):
            start = way[0][1]
            raise BuildError(f"circular dependency detected on stage: {first.label}", start.line, start.end)
        _visit(source, first, way, finished)


def _without_line(message: str, instruction: Instruction) -> BuildError:
    """Return an error that keeps its line, although BuildKit's message omits it."""
    error = BuildError(message, instruction.line, instruction.end)
    error.names_line = False
    return error


def _source_names(instruction: Instruction) -> list[str]:
    if isinstance(instruction, Copy):
        return [instruction.stage] if instruction.stage else []
    return [mount.stage for mount in instruction.mounted if mount.stage] if isinstance(instruction, Run) else []


def reachable_stages(stage: BuildStage) -> list[BuildStage]:
    """Return *stage* and its transitive dependencies. Only these are built."""
    found: list[BuildStage] = []
    todo = [stage]
    while todo:
        current = todo.pop()
        if current in found:
            continue
        found.append(current)
        todo += [*([current.parent] if current.parent else ()), *current.sources.values()]
    return found


def global_arguments(target: str, build_arguments: Mapping[str, str]) -> dict[str, str]:
    """Return the predefined global build arguments, such as TARGETARCH."""
    values = {
        "BUILDPLATFORM": "linux/amd64",
        "BUILDOS": "linux",
        "BUILDOSVERSION": "",
        "BUILDARCH": "amd64",
        "BUILDVARIANT": "",
        "TARGETPLATFORM": "linux/amd64",
        "TARGETOS": "linux",
        "TARGETOSVERSION": "",
        "TARGETARCH": "amd64",
        "TARGETVARIANT": "",
        "TARGETSTAGE": target or "default",
    }
    return {name: build_arguments.get(name, value) for name, value in values.items()}
