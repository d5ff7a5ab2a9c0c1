"""Converts a Dockerfile into build steps without executing them.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go toDispatchState
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace

from k8scourse.kube.images.builder import checks
from k8scourse.kube.images.builder.bases import Registry
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.conversion import Converter
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.instruction_parser import read_instruction
from k8scourse.kube.images.builder.instructions import Arg, From, ParsedStage
from k8scourse.kube.images.builder.parser import Dockerfile, directives_of, parse
from k8scourse.kube.images.builder.platforms import platform_error
from k8scourse.kube.images.builder.rules import Linter, LintFinding, read_options
from k8scourse.kube.images.builder.stages import BuildStage, Stages, global_arguments, reachable_stages
from k8scourse.kube.images.builder.suggestions import suggest
from k8scourse.kube.images.builder.variables import Lexer
from k8scourse.kube.images.reference import ImageReferenceError, parse_image
from k8scourse.kube.machinery.go_format import go_quote

_COMMON_IMAGES = ("alpine", "busybox", "centos", "debian", "golang", "ubuntu", "fedora")


@dataclass(slots=True)
class BuildPlan:
    """The build plan for a Dockerfile."""

    target: BuildStage | None = None
    needed: list[BuildStage] = field(default_factory=list)
    """The stages to build, in order."""
    pulled: list[str] = field(default_factory=list)
    """The images that were looked up."""
    findings: list[LintFinding] = field(default_factory=list)
    error: BuildError | None = None
    texts: list[ParsedStage] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class BuildRequest:
    """The inputs of a build."""

    dockerfile: str
    context: BuildContext
    registry: Registry
    target: str = ""
    build_arguments: Mapping[str, str] = field(default_factory=dict)


def plan(request: BuildRequest, *, every_stage: bool = False) -> BuildPlan:
    """Plan a build, storing any failure in the plan's `error`. With *every_stage*, include unreachable stages."""
    found = BuildPlan()
    linter = Linter(read_options(""))
    try:
        if not request.dockerfile:
            raise BuildError("the Dockerfile cannot be empty")
        directive = directives_of(request.dockerfile).get("check", "").split(" ")[0]
        try:
            linter.options = read_options(request.build_arguments.get("BUILDKIT_DOCKERFILE_CHECK", directive))
        except BuildError as error:
            raise BuildError(f"failed to parse check options: {error}") from None
        dockerfile = parse(request.dockerfile)
        if request.context.error is not None:
            raise request.context.error
        _Planner(request, dockerfile, linter, found).run(every_stage)
        linter.raise_on_findings()
    except BuildError as error:
        found.error = error
    found.findings = linter.findings
    return found


class _Planner:
    def __init__(self, request: BuildRequest, dockerfile: Dockerfile, linter: Linter, found: BuildPlan) -> None:
        self.request = request
        self.dockerfile = dockerfile
        self.linter = linter
        self.found = found
        self.lexer = Lexer(dockerfile.escape)
        self.global_args: list[Arg] = []
        """ARG before the first FROM."""

    def run(self, every_stage: bool) -> None:
        for line in self.dockerfile.empty_continuations:
            self.linter.report("NoEmptyContinuation", line)
        texts = self.found.texts = self.stage_texts()
        if not texts:
            raise BuildError("dockerfile contains no stages to build")
        checks.check_file(texts, self.linter)
        automatic = global_arguments(self.request.target or texts[-1].start.stage, self.request.build_arguments)
        with suppress(BuildError):  # the next statement raises the same error
            checks.check_default_arguments(texts, self.lexer, self.arguments(automatic, {}), self.linter)
        arguments = self.arguments(automatic, self.request.build_arguments)
        stages = Stages(texts, [self.reference(text.start, arguments) for text in texts])
        target = self.found.target = stages.target(self.request.target)
        stages.check_cycles()
        self.resolve(stages, target, every_stage)
        converter = Converter(self.lexer, self.linter, self.request.context, self.request.build_arguments, arguments)
        needed = stages.all if every_stage else reachable_stages(target)
        for stage in stages.all:
            if stage in needed and not stage.is_image:
                _inherit(stage)
                converter.convert(stage)
                self.found.needed.append(stage)

    def stage_texts(self) -> list[ParsedStage]:
        texts: list[ParsedStage] = []
        for node in self.dockerfile.nodes:
            checks.check_node(node, self.linter)
            try:
                instruction = read_instruction(node)
            except BuildError as error:
                message = f"dockerfile parse error on line {node.line}: {error}"
                raise BuildError(message, node.line, node.end) from None
            checks.check_description(instruction, self.linter)
            if isinstance(instruction, From):
                texts.append(ParsedStage(instruction))
            elif texts:
                texts[-1].instructions.append(instruction)
            elif isinstance(instruction, Arg):
                self.global_args.append(instruction)
            else:
                raise BuildError("no build stage in current context", node.line, node.end)
        return texts

    def arguments(self, automatic: Mapping[str, str], given: Mapping[str, str]) -> dict[str, str]:
        """Return the values of the global ARGs, which are declared before the first FROM."""
        values = {**automatic}
        for instruction in self.global_args:
            for name, value in instruction.pairs:
                if name in given:
                    values[name] = given[name]
                elif value is not None:
                    try:
                        values[name] = self.lexer.expand(value, values).text
                    except BuildError as error:
                        raise error.at(instruction.line, instruction.end) from None
        return values

    def reference(self, start: From, arguments: Mapping[str, str]) -> str:
        declared = {*arguments, *(name for instruction in self.global_args for name, _ in instruction.pairs)}
        try:
            base = self.lexer.expand(start.base, arguments)
            checks.check_from(start, base, declared, self.linter)
            if not base.text:
                raise BuildError(f"base name ({start.base}) should not be blank")
            if start.platform:
                self.check_platform(start, arguments, declared)
        except BuildError as error:
            raise error.at(start.line, start.end) from None
        return base.text

    def check_platform(self, start: From, arguments: Mapping[str, str], declared: set[str]) -> None:
        platform = self.lexer.expand(start.platform, arguments)
        checks.check_from(start, platform, declared, self.linter)
        checks.check_platform(start, platform, arguments["TARGETPLATFORM"], self.linter)
        if not platform.text:
            message = f"empty platform value from expression {start.platform}"
            for name in sorted(platform.unknown):
                message = suggest(message, name, arguments)
            raise BuildError(message)
        error = platform_error(platform.text)
        if error:
            message = f"failed to parse platform {start.platform}: {error}: invalid argument"
            for name in sorted(platform.unknown):
                message = suggest(message, name, arguments)
            raise BuildError(message)

    def resolve(self, stages: Stages, target: BuildStage, every_stage: bool) -> None:
        """Resolve the required base images, repeating because ONBUILD triggers can add dependencies."""
        while True:
            needed = list(stages.all) if every_stage else reachable_stages(target)
            for stage in stages.all:  # image names must be valid even in unreachable stages
                if stage not in needed and stage.parent is None and stage.reference != "scratch":
                    _normalized_reference(stage)
            waiting = [stage for stage in stages.all if stage in needed and not stage.resolved]
            if not waiting:
                return
            for stage in waiting:
                stage.resolved = True
                if stage.parent is None:
                    self.pull(stage, stages)
                self.trigger(stage, stages)

    def pull(self, stage: BuildStage, stages: Stages) -> None:
        start = stage.text.start
        if stage.reference != "scratch":
            reference = _normalized_reference(stage)
            self.found.pulled.append(reference)
            try:
                stage.base = self.request.registry.find(reference)
            except BuildError as error:
                names = [*(other.name for other in stages.all if other.name), *_COMMON_IMAGES]
                message = suggest(f"{stage.reference}: {error}", stage.reference, names)
                raise BuildError(message, start.line, start.end) from None
            _reject_unknown_stage(stage)
        stage.config = stage.base.config
        stage.done = stage.is_image

    def trigger(self, stage: BuildStage, stages: Stages) -> None:
        """Prepend the base image's ONBUILD instructions to a stage. They are not inherited further."""
        texts = stage.config.onbuild
        if stage.parent is not None:
            own = [step for step in stage.parent.text.instructions if step.name.upper() == "ONBUILD"]
            texts = tuple(getattr(instruction, "text", "") for instruction in own)
        if stage.is_image or not texts:
            return
        start = stage.text.start
        stage.config = replace(stage.config, onbuild=())
        new = []
        for text in texts:
            try:
                node = parse(text).nodes[0]
                node.line, node.end = start.line, start.end
                new.append(read_instruction(node))
            except BuildError as error:
                raise BuildError(str(error), start.line, start.end) from None
        stage.instructions = [*new, *stage.instructions]
        for instruction in new:
            stages.connect(stage, instruction)


def _reject_unknown_stage(stage: BuildStage) -> None:
    """Raise BuildError if --from has a plain name that is neither a stage nor a known image."""
    # Assuming that such an image exists would let a wrong stage name build, which fails with a real registry.
    is_plain_name = ":" not in stage.reference and "/" not in stage.reference
    if stage.is_image and is_plain_name and stage.base.is_assumed:
        message = (
            f"{stage.reference}: failed to resolve source metadata for {stage.base.reference}: pull access denied, "
            "repository does not exist or may require authorization "
            f"(no stage is named {stage.reference}; if you mean an image, add its tag)"
        )
        raise BuildError(message, stage.text.start.line, stage.text.start.end)


def _normalized_reference(stage: BuildStage) -> str:
    """Return the fully qualified name of a stage's base image. Raises BuildError if it is invalid."""
    try:
        return str(parse_image(stage.reference))
    except ImageReferenceError as error:
        start = stage.text.start
        message = f"failed to parse stage name {go_quote(stage.reference)}: {error}"
        raise BuildError(message, start.line, start.end) from None


def _inherit(stage: BuildStage) -> None:
    """Initialize a stage from the final state of its parent stage."""
    parent = stage.parent
    if parent is None:
        return
    stage.base = parent.base
    stage.config = replace(parent.config, onbuild=())
    stage.variables = {**parent.variables}
    stage.arguments = {*parent.arguments}
    stage.has_workdir = parent.has_workdir
