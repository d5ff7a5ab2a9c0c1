"""Parsed Dockerfile instructions, before variable expansion."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from k8scourse.kube.images.builder.config import HealthConfig
from k8scourse.kube.images.builder.heredocs import Heredoc
from k8scourse.kube.images.builder.mounts import Mount

Expander = Callable[[str], str]


class Pair(NamedTuple):
    """A name with its value."""

    name: str
    value: str
    old_form: bool = False
    """`ENV name value`, without an equals sign."""


@dataclass(frozen=True, slots=True)
class Instruction:
    """The base class of all instructions."""

    name: str
    """The keyword in its original case."""
    line: int
    end: int
    source: str
    comments: tuple[str, ...] = ()

    def expanded(self, expand: Expander) -> Instruction:
        """Return the instruction with variables expanded in the fields that support it."""
        return self


@dataclass(frozen=True, slots=True)
class Env(Instruction):
    """ENV and LABEL."""

    pairs: tuple[Pair, ...] = ()

    def expanded(self, expand: Expander) -> Instruction:
        pairs = tuple(Pair(expand(pair.name), expand(pair.value), pair.old_form) for pair in self.pairs)
        return replace(self, pairs=pairs)


@dataclass(frozen=True, slots=True)
class Label(Env):
    """LABEL."""


@dataclass(frozen=True, slots=True)
class Arg(Instruction):
    """ARG. A value of None means no default. Values are expanded one at a time during execution."""

    pairs: tuple[tuple[str, str | None], ...] = ()


@dataclass(frozen=True, slots=True)
class Copy(Instruction):
    """COPY and ADD."""

    sources: tuple[str, ...] = ()
    destination: str = ""
    contents: tuple[Heredoc, ...] = ()
    """Inline files given as heredocs."""
    is_add: bool = False
    stage: str = ""
    """--from."""
    chown: str = ""
    chmod: str = ""
    link: bool = False
    parents: bool = False
    exclude: tuple[str, ...] = ()
    checksum: str = ""
    unpack: bool | None = None

    def expanded(self, expand: Expander) -> Instruction:
        return replace(
            self,
            chown=expand(self.chown),
            chmod=expand(self.chmod),
            checksum=expand(self.checksum),
            sources=tuple(expand(source) for source in self.sources),
            destination=expand(self.destination),
        )


@dataclass(frozen=True, slots=True)
class CommandLine(Instruction):
    """RUN, CMD and ENTRYPOINT."""

    argv: tuple[str, ...] = ()
    shell: bool = False
    """True for shell form, False for exec (JSON) form."""


@dataclass(frozen=True, slots=True)
class Run(CommandLine):
    """RUN."""

    heredocs: tuple[Heredoc, ...] = ()
    mounts: tuple[str, ...] = ()
    """The unparsed --mount values."""
    mounted: tuple[Mount, ...] = ()
    network: str = ""


@dataclass(frozen=True, slots=True)
class Cmd(CommandLine):
    """CMD."""


@dataclass(frozen=True, slots=True)
class Entrypoint(CommandLine):
    """ENTRYPOINT."""


@dataclass(frozen=True, slots=True)
class SingleArgumentInstruction(Instruction):
    """An instruction with one argument."""

    text: str = ""

    def expanded(self, expand: Expander) -> Instruction:
        return replace(self, text=expand(self.text))


@dataclass(frozen=True, slots=True)
class Workdir(SingleArgumentInstruction):
    """WORKDIR."""


@dataclass(frozen=True, slots=True)
class User(SingleArgumentInstruction):
    """USER."""


@dataclass(frozen=True, slots=True)
class StopSignal(SingleArgumentInstruction):
    """STOPSIGNAL."""


@dataclass(frozen=True, slots=True)
class Maintainer(Instruction):
    """MAINTAINER."""

    text: str = ""


@dataclass(frozen=True, slots=True)
class Onbuild(Instruction):
    """ONBUILD. *text* is the trigger instruction."""

    text: str = ""


@dataclass(frozen=True, slots=True)
class Volume(Instruction):
    """VOLUME."""

    paths: tuple[str, ...] = ()

    def expanded(self, expand: Expander) -> Instruction:
        return replace(self, paths=tuple(expand(path) for path in self.paths))


@dataclass(frozen=True, slots=True)
class Expose(Instruction):
    """EXPOSE. Variables are expanded during execution, because one can hold several ports."""

    ports: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Shell(Instruction):
    """SHELL."""

    argv: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Healthcheck(Instruction):
    """HEALTHCHECK."""

    config: HealthConfig = field(kw_only=True)


@dataclass(frozen=True, slots=True)
class From(Instruction):
    """FROM."""

    base: str = ""
    stage: str = ""
    """The lowercase stage name, or ""."""
    platform: str = ""


@dataclass(slots=True)
class ParsedStage:
    """A parsed stage: a FROM and the instructions that follow it."""

    start: From
    instructions: list[Instruction] = field(default_factory=list)
