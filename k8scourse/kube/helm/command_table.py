"""Reads Helm's commands and flags from commands.yaml, and formats their help."""

from functools import cache
from importlib.resources import files
from typing import Any

import yaml

from k8scourse.kube.kubectl.command_line import Flag, find_command, flag_table

VERSION = "v4.2.0"


@cache
def table() -> dict[str, Any]:
    """Return the content of commands.yaml."""
    return yaml.safe_load(files("k8scourse.kube.helm").joinpath("commands.yaml").read_text(encoding="utf-8"))


def find(words: list[str]) -> tuple[str, list[str]]:
    """Return the command, such as `get values`, and the other words. The command may be a group, or unknown."""
    command = ""
    while command in table()["groups"]:
        word, rest = find_command(words, flags_of(""))
        if not word:
            break
        name = f"{command} {word}".lstrip()
        command, words = table()["aliases"].get(name, name), rest
    return command, words


def children(group: str) -> list[str]:
    """Return the simulated commands directly below a group. "" is Helm itself."""
    prefix = f"{group} ".lstrip()
    return sorted({name.removeprefix(prefix).split()[0] for name in table()["commands"] if name.startswith(prefix)})


def usage(command: str) -> str:
    """Return the synopsis of a command."""
    arguments = table()["commands"].get(command, {}).get("usage")
    return " ".join(filter(None, ("helm", command, arguments, "[flags]")))


def flags_of(command: str) -> dict[str, Flag]:
    """Return the simulated flags of a command, including the global ones."""
    names = f"{table()['commands'].get(command, {}).get('flags', '')} {table()['global']}".split()
    return flag_table(" ".join(table()["flags"][name][0] for name in names))


def other_flags_of(command: str) -> dict[str, str]:
    """Return the flags of a real command that are not simulated, each with its shorthand or ""."""
    others = table()["other flags"]
    entries = (word.partition("/") for word in f"{others.get(command, '')} {others['']}".split())
    return {name: short for name, _, short in entries}


def help_text(command: str) -> str:
    """Return the output of --help."""
    flags = {
        f"{f'-{flag.short},' if flag.short else '':3} --{name}": table()["flags"][name][1]
        for name, flag in flags_of(command).items()
    }
    if entry := table()["commands"].get(command):
        example = f"Example:\n  {entry['example']}"
        return f"{entry['summary']}\n\nUsage:\n  {usage(command)}\n\n{example}\n\n{_list('Flags', flags)}"
    prefix = f"{command} ".lstrip()
    summaries = table()["groups"] | {name: entry["summary"] for name, entry in table()["commands"].items()}
    commands = _list("Available Commands", {name: summaries[prefix + name] for name in children(command)})
    others = ", ".join(name for name in table()["other commands"] if name.startswith(prefix))
    return (
        f"{summaries[command]}\n\nUsage:\n  helm {prefix}[command]\n\n{commands}\nNot simulated:\n  {others}\n\n"
        f'{_list("Flags", flags)}\nUse "helm {prefix}[command] --help" for the flags of a command.\n'
    )


def _list(title: str, rows: dict[str, str]) -> str:
    width = max(map(len, rows))
    return f"{title}:\n" + "".join(f"  {name:{width}}  {text}\n" for name, text in rows.items())
