"""Help output for etcdctl (pkg/cobrautl/help.go) and etcdutl (cobra's default format)."""

import json
from collections.abc import Iterable, Mapping, Sequence

from k8scourse.kube.etcdctl.command_line import CommandSpec, Flag, Program
from k8scourse.kube.kubectl.command_line import suggestions

API_VERSION = "3.6"
_ROOTS = {
    "etcdctl": "Read, write and administer a running etcd cluster",
    "etcdutl": "Work with etcd's data files offline",
}


def unknown_command(program: Program, typed: str) -> str:
    """Return the error message for an unknown command, with suggestions."""
    near = suggestions(typed, [name[0] for name in program.commands if len(name) == 1])
    hint = "\nDid you mean this?\n" + "".join(f"\t{name}\n" for name in near) + "\n" if near else ""
    return f'unknown command "{typed}" for "{program.name}"\n{hint}Run \'{program.name} --help\' for usage.'


def help_text(program: Program, name: tuple[str, ...], version: str) -> str:
    """Return the help for a command, or for the program if *name* is empty."""
    command = program.commands.get(name) or CommandSpec("", _ROOTS[program.name])
    below = _subcommands(program, name)
    return (_etcdctl_help if program.name == "etcdctl" else _etcdutl_help)(program, name, command, below, version)


def _subcommands(program: Program, name: tuple[str, ...]) -> dict[str, CommandSpec]:
    """Return the leaf subcommands of *name*, in lexical order."""
    groups = {one[:-1] for one in program.commands}
    return {
        " ".join(one[len(name) :]): program.commands[one]
        for one in sorted(program.commands)
        if len(one) > len(name) and one[: len(name)] == name and one not in groups
    }


# etcdctl


def _etcdctl_help(
    program: Program, name: tuple[str, ...], command: CommandSpec, below: Mapping[str, CommandSpec], version: str
) -> str:
    shown = " ".join(name) or program.name
    parts = [("NAME", [f"{shown} - {command.short}"])]
    parts.append(("USAGE", [" ".join(filter(None, [program.name, command.use, "[flags]"]))]))
    if not name:
        parts.append(("VERSION", [version]))
        below = dict(sorted({**below, "help": CommandSpec("help", "Show how to use a command")}.items()))
    if below:
        parts.append(("API VERSION", [API_VERSION]))
    if command.examples:
        parts.append(("Examples", list(command.examples)))
    if below:
        parts.append(("COMMANDS", _align_columns((one, found.short) for one, found in below.items())))
    if command.description:
        parts.append(("DESCRIPTION", list(command.description)))
    own = command.flags if name else program.flags
    help_flag = {"help": Flag(False, f"help for {name[-1] if name else program.name}", "h")}
    parts.append(("OPTIONS", _align_columns(_flag_lines({**own, **help_flag}))))
    if name:
        parts.append(("GLOBAL OPTIONS", _align_columns(_flag_lines(program.flags))))
    return "\n".join(f"{title}:\n" + "".join(f"  {line}\n" for line in lines) for title, lines in parts) + "\n"


def _flag_lines(flags: Mapping[str, Flag]) -> Iterable[tuple[str, str]]:
    for name, flag in sorted(flags.items()):
        yield f"{f'-{flag.short}, ' if flag.short else '    '}--{name}{_default(flag)}", flag.usage


def _default(flag: Flag) -> str:
    default = flag.default
    if isinstance(default, bool):
        return f"[={str(default).lower()}]"
    if isinstance(default, str):
        return f"={json.dumps(default)}"
    if isinstance(default, Mapping):
        return f"={default['duration']}"
    return f"=[{','.join(default)}]" if isinstance(default, list) else f"={default}"


def _align_columns(rows: Iterable[tuple[str, str]]) -> list[str]:
    """Align two columns with tabs as Go's tabwriter does, allowing for a two-space indent."""
    rows = list(rows)
    width = -(-(max(len(left) for left, _ in rows) + 3) // 8) * 8
    return [f"{left}{chr(9) * -(-(width - len(left) - 2) // 8)}{right}" for left, right in rows]


# etcdutl


def _etcdutl_help(
    program: Program, name: tuple[str, ...], command: CommandSpec, below: Mapping[str, CommandSpec], _: str
) -> str:
    line = " ".join([program.name, *name])
    direct = {one: program.commands[(*name, one)].short for one in sorted({part.split()[0] for part in below})}
    if not name:
        direct = dict(sorted({**direct, "help": "Show how to use a command"}.items()))
    usage = f"{line} [command]" if direct else f"{program.name} {command.use} [flags]"
    parts = [f"Usage:\n  {usage}\n"]
    if direct:
        width = max(11, *map(len, direct))
        parts.append("Available Commands:\n" + "".join(f"  {one:<{width}} {short}\n" for one, short in direct.items()))
    help_flag = {"help": Flag(False, f"help for {name[-1] if name else program.name}", "h")}
    own = {**(command.flags if name else program.flags), **help_flag}
    parts.append("Flags:\n" + "".join(f"{found}\n" for found in _plain_flags(own)))
    if name:
        parts.append("Global Flags:\n" + "".join(f"{found}\n" for found in _plain_flags(program.flags)))
    if direct:
        parts.append(f'Use "{line} [command] --help" for the flags of a command.\n')
    return "\n".join(parts)


def _plain_flags(flags: Mapping[str, Flag]) -> Sequence[str]:
    rows: list[tuple[str, str]] = []
    for name, flag in sorted(flags.items()):
        default = flag.default
        takes = flag.type or ("string" if isinstance(default, str) else "int")
        kind = "" if isinstance(default, bool) else f" {takes}"
        shown = json.dumps(default) if isinstance(default, str) else default
        note = f" (default {shown})" if default else ""
        rows.append((f"  {f'-{flag.short}, ' if flag.short else '    '}--{name}{kind}", flag.usage + note))
    width = max(len(left) for left, _ in rows) + 3
    return [f"{left:<{width}}{right}" for left, right in rows]
