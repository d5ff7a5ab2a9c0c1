"""File-level Dockerfile checks: stage names, casing, and FROM.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/validations.go; instructions/parse.go
"""

from collections.abc import Mapping, Sequence

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.instructions import Arg, From, Instruction, ParsedStage
from k8scourse.kube.images.builder.parser import Node
from k8scourse.kube.images.builder.rules import Linter
from k8scourse.kube.images.builder.suggestions import nearest
from k8scourse.kube.images.builder.variables import Expansion, Lexer
from k8scourse.kube.images.reference import ImageReferenceError, parse_image

_RESERVED = ("context", "scratch")


def check_node(node: Node, linter: Linter) -> None:
    """Run the checks that precede instruction parsing, so that they also cover invalid instructions."""
    kind = node.name.lower()
    if kind == "maintainer":
        linter.report("MaintainerDeprecated", node.line, comments=node.comments)
    if kind != "from" or len(node.arguments) < 3:
        return
    _, word, stage, *more = node.arguments
    if stage != stage.lower() and not more:
        linter.report("StageNameCasing", node.line, stage, comments=node.comments)
    cased = str.lower if node.name == kind else str.upper if node.name == kind.upper() else None
    if cased and word != cased(word):
        linter.report("FromAsCasing", node.line, node.name, word, comments=node.comments)


def check_description(instruction: Instruction, linter: Linter) -> None:
    """A comment right above FROM ... AS x or ARG x should begin with x."""
    names: list[str] = []
    if isinstance(instruction, From) and instruction.stage:
        names = [instruction.stage]
    elif isinstance(instruction, Arg):
        names = [name for name, _ in instruction.pairs]
    if names and instruction.comments and instruction.comments[-1].split(" ")[0] not in names:
        key = names[0] if len(names) == 1 else "<arg_key>"
        linter.report("InvalidDefinitionDescription", instruction.line, instruction.name.upper(), key)


def check_file(stages: Sequence[ParsedStage], linter: Linter) -> None:
    """Check stage names and instruction casing."""
    names: set[str] = set()
    for stage in stages:
        name = stage.start.stage
        if name in _RESERVED:
            linter.report("ReservedStageName", stage.start.line, name)
        if name and name in names:
            linter.report("DuplicateStageName", stage.start.line, name)
        names.add(name)
    _check_casing([instruction for stage in stages for instruction in (stage.start, *stage.instructions)], linter)


def _check_casing(instructions: Sequence[Instruction], linter: Linter) -> None:
    lower = sum(instruction.name == instruction.name.lower() for instruction in instructions)
    upper = sum(instruction.name == instruction.name.upper() for instruction in instructions)
    casing, cased = ("lowercase", str.lower) if lower > upper else ("uppercase", str.upper)
    for instruction in instructions:
        if instruction.name != cased(instruction.name):
            linter.report("ConsistentInstructionCasing", instruction.line, instruction.name, casing)


def check_default_arguments(
    stages: Sequence[ParsedStage], lexer: Lexer, defaults: Mapping[str, str], linter: Linter
) -> None:
    """Without --build-arg each FROM should still name an image."""
    for stage in stages:
        try:
            name = lexer.expand(stage.start.base, defaults).text
        except BuildError:
            return
        if not _is_reference(name):
            linter.report("InvalidDefaultArgInFrom", stage.start.line, stage.start.base)


def _is_reference(text: str) -> bool:
    try:
        parse_image(text)
    except ImageReferenceError:
        return False
    return True


def check_from(start: From, base: Expansion, declared: set[str], linter: Linter) -> None:
    """FROM should use arguments that are declared before the first stage."""
    for name in sorted(base.unknown - declared):
        near = nearest(name, sorted(declared))
        linter.report("UndefinedArgInFrom", start.line, name, near, comments=start.comments)


def check_platform(start: From, platform: Expansion, target: str, linter: Linter) -> None:
    """--platform should neither repeat the default nor be a constant."""
    if platform.known == {"TARGETPLATFORM"} and not platform.unknown and platform.text == target:
        linter.report("RedundantTargetPlatform", start.line, start.platform, comments=start.comments)
    if platform.known or platform.unknown:
        return
    system, _, architecture = platform.text.partition("/")
    if not any(part and part in start.stage for part in (system, architecture.partition("/")[0])):
        linter.report("FromPlatformFlagConstDisallowed", start.line, platform.text, comments=start.comments)
