"""Parsing of Dockerfile syntax nodes into typed instructions.

Source: moby/buildkit frontend/dockerfile/instructions/parse.go
"""

import re
from collections.abc import Callable
from typing import Any

from k8scourse.kube.images.builder import instructions as known
from k8scourse.kube.images.builder.config import HealthConfig
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.flags import BOOL_FLAG, STRING_FLAG, STRINGS_FLAG, Flags
from k8scourse.kube.images.builder.heredocs import Heredoc, heredoc_of
from k8scourse.kube.images.builder.instructions import From, Instruction, Pair
from k8scourse.kube.images.builder.mounts import read_mount
from k8scourse.kube.images.builder.parser import Node
from k8scourse.kube.images.builder.suggestions import suggest
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.go_format import go_quote

_STAGE = re.compile(r"[a-z][a-z0-9-_.]*")
_COPY = {"chown": STRING_FLAG, "chmod": STRING_FLAG, "link": BOOL_FLAG, "exclude": STRINGS_FLAG}
_ADD = _COPY | {"keep-git-dir": BOOL_FLAG, "checksum": STRING_FLAG, "unpack": BOOL_FLAG}
_RUN = {"mount": STRINGS_FLAG, "network": STRING_FLAG, "security": STRING_FLAG, "device": STRINGS_FLAG}
_CHECK_TIMES = ("interval", "timeout", "start-period", "start-interval")
_CHECK: dict[str, str] = dict.fromkeys((*_CHECK_TIMES, "retries"), STRING_FLAG)


def read_instruction(node: Node) -> Instruction:
    """Parse *node* into an instruction. Raises BuildError with the node's line range."""
    reader = _READERS.get(node.name.lower())
    try:
        if reader is None:
            names = [name.upper() for name in _READERS]
            raise BuildError(suggest(f"unknown instruction: {node.name}", node.name, names, case_sensitive=False))
        return reader(node)
    except BuildError as error:
        raise error.at(node.line, node.end) from None


def _common_fields(node: Node) -> dict[str, Any]:
    return {
        "name": node.name,
        "line": node.line,
        "end": node.end,
        "source": node.source,
        "comments": node.comments,
    }


def _require_arguments(node: Node) -> None:
    if not node.arguments:
        raise BuildError(f"{node.name.upper()} requires at least one argument")


def _single_argument(node: Node) -> str:
    if len(node.arguments) != 1:
        raise BuildError(f"{node.name.upper()} requires exactly one argument")
    Flags(node.flags, {})
    return node.arguments[0]


def _pairs(node: Node) -> tuple[Pair, ...]:
    Flags(node.flags, {})
    _require_arguments(node)
    words = node.arguments
    if not all(words[::3]):
        raise BuildError(f"{node.name.upper()} names can not be blank")
    return tuple(Pair(words[i], words[i + 1], not words[i + 2]) for i in range(0, len(words), 3))


def _arg(node: Node) -> Instruction:
    _require_arguments(node)
    pairs: list[tuple[str, str | None]] = []
    for word in node.arguments:
        name, mark, value = word.partition("=")
        if not name:
            raise BuildError("ARG names can not be blank")
        pairs.append((name, value if mark else None))
    return known.Arg(**_common_fields(node), pairs=tuple(pairs))


def _copy(node: Node) -> Instruction:
    name = node.name.upper()
    is_add = name == "ADD"
    if len(node.arguments) < 2:
        raise BuildError(
            f"{name} requires at least two arguments, but only one was provided. Destination could not be determined"
        )
    flags = Flags(node.flags, _ADD if is_add else _COPY | {"from": STRING_FLAG, "parents": BOOL_FLAG})
    *sources, destination = node.arguments
    if heredoc_of(destination):
        raise BuildError(f"{name} cannot accept a heredoc as a destination")
    bodies = {heredoc.name: heredoc for heredoc in node.heredocs}
    contents: list[Heredoc] = []
    paths: list[str] = []
    for source in sources:
        heredoc = heredoc_of(source)
        if heredoc is None:
            paths.append(source)
        else:
            contents.append(bodies.get(heredoc.name, heredoc))
    return known.Copy(
        **_common_fields(node),
        sources=tuple(paths),
        destination=destination,
        contents=tuple(contents),
        is_add=is_add,
        stage="" if is_add else flags.text("from"),
        chown=flags.text("chown"),
        chmod=flags.text("chmod"),
        link=flags.on("link"),
        parents=flags.on("parents"),
        exclude=flags.texts("exclude"),
        checksum=flags.text("checksum"),
        unpack=flags.switch("unpack"),
    )


def _run(node: Node) -> Instruction:
    flags = Flags(node.flags, _RUN)
    network = flags.text("network")
    if network and network not in ("default", "none", "host"):
        raise BuildError(f'invalid network mode "{network}"')
    return known.Run(
        **_common_fields(node),
        argv=tuple(node.arguments),
        shell=not node.json,
        heredocs=tuple(node.heredocs),
        mounts=flags.texts("mount"),
        mounted=tuple(read_mount(mount, None) for mount in flags.texts("mount")),
        network=network,
    )


def _command(kind: type[known.CommandLine]) -> Callable[[Node], Instruction]:
    def read(node: Node) -> Instruction:
        Flags(node.flags, {})
        return kind(**_common_fields(node), argv=tuple(node.arguments), shell=not node.json)

    return read


def _single_argument_reader(
    kind: type[known.SingleArgumentInstruction | known.Maintainer],
) -> Callable[[Node], Instruction]:
    return lambda node: kind(**_common_fields(node), text=_single_argument(node))


def _from(node: Node) -> Instruction:
    words = node.arguments
    stage = ""
    if len(words) == 3 and words[1].lower() == "as":
        stage = words[2].lower()
        if not _STAGE.fullmatch(stage):
            raise BuildError(
                f"invalid name for build stage: {go_quote(words[2])}, name can't start with a number or contain symbols"
            )
    elif len(words) != 1:
        raise BuildError("FROM requires either one or three arguments")
    flags = Flags(node.flags, {"platform": STRING_FLAG})
    return From(**_common_fields(node), base=words[0], stage=stage, platform=flags.text("platform"))


def _onbuild(node: Node) -> Instruction:
    _require_arguments(node)
    Flags(node.flags, {})
    trigger = node.arguments[0].split()[0].upper()
    if trigger == "ONBUILD":
        raise BuildError("Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed")
    if trigger in ("MAINTAINER", "FROM"):
        raise BuildError(f"{trigger} isn't allowed as an ONBUILD trigger")
    text = re.sub(r"(?i)^\s*ONBUILD\s*", "", node.source)
    text += "".join(f"\n{heredoc.content}{heredoc.name}" for heredoc in node.heredocs)
    return known.Onbuild(**_common_fields(node), text=text)


def _expose(node: Node) -> Instruction:
    _require_arguments(node)
    Flags(node.flags, {})
    return known.Expose(**_common_fields(node), ports=tuple(sorted(node.arguments)))


def _volume(node: Node) -> Instruction:
    _require_arguments(node)
    Flags(node.flags, {})
    paths = tuple(path.strip() for path in node.arguments)
    if not all(paths):
        raise BuildError("VOLUME specified can not be an empty string")
    return known.Volume(**_common_fields(node), paths=paths)


def _stop_signal(node: Node) -> Instruction:
    if len(node.arguments) != 1:
        raise BuildError("STOPSIGNAL requires exactly one argument")
    return known.StopSignal(**_common_fields(node), text=node.arguments[0])


def _shell(node: Node) -> Instruction:
    Flags(node.flags, {})
    _require_arguments(node)
    if not node.json:
        raise BuildError("SHELL requires the arguments to be in JSON form")
    return known.Shell(**_common_fields(node), argv=tuple(node.arguments))


def _healthcheck(node: Node) -> Instruction:
    _require_arguments(node)
    kind, *command = node.arguments
    if kind.upper() == "NONE":
        if command:
            raise BuildError("HEALTHCHECK NONE takes no arguments")
        return known.Healthcheck(**_common_fields(node), config=HealthConfig(test=("NONE",)))
    flags = Flags(node.flags, _CHECK)
    if kind.upper() != "CMD":
        raise BuildError(f"Unknown type {go_quote(kind.upper())} in HEALTHCHECK (try CMD)")
    if not command:
        raise BuildError("Missing command after HEALTHCHECK CMD")
    interval, timeout, start_period, start_interval = (_time(flags.text(name), name) for name in _CHECK_TIMES)
    config = HealthConfig(
        test=("CMD" if node.json else "CMD-SHELL", *command),
        interval=interval,
        timeout=timeout,
        start_period=start_period,
        start_interval=start_interval,
        retries=_retries(flags.text("retries")),
    )
    return known.Healthcheck(**_common_fields(node), config=config)


def _time(text: str, name: str) -> int:
    if not text:
        return 0
    try:
        time = parse_duration(text)
    except ValueError as error:
        raise BuildError(str(error)) from None
    if 0 != time < 1_000_000:
        raise BuildError(f'Interval "{name}" cannot be less than 1ms')
    return time


def _retries(text: str) -> int:
    if not text:
        return 0
    if not re.fullmatch(r"[+-]?\d+", text):
        raise BuildError(f"strconv.ParseInt: parsing {go_quote(text)}: invalid syntax")
    if int(text) < 0:
        raise BuildError(f"--retries cannot be negative ({int(text)})")
    return int(text)


_READERS: dict[str, Callable[[Node], Instruction]] = {
    "add": _copy,
    "arg": _arg,
    "cmd": _command(known.Cmd),
    "copy": _copy,
    "entrypoint": _command(known.Entrypoint),
    "env": lambda node: known.Env(**_common_fields(node), pairs=_pairs(node)),
    "expose": _expose,
    "from": _from,
    "healthcheck": _healthcheck,
    "label": lambda node: known.Label(**_common_fields(node), pairs=_pairs(node)),
    "maintainer": _single_argument_reader(known.Maintainer),
    "onbuild": _onbuild,
    "run": _run,
    "shell": _shell,
    "stopsignal": _stop_signal,
    "user": _single_argument_reader(known.User),
    "volume": _volume,
    "workdir": _single_argument_reader(known.Workdir),
}
