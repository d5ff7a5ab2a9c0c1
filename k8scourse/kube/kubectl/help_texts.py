"""The `--help` output, built from the command table and the descriptions in help.yaml."""

from collections.abc import Iterable, Mapping
from functools import cache
from importlib.resources import files
from typing import Any

from k8scourse.kube.kubectl import command_table
from k8scourse.kube.kubectl.command_line import Flag

_GLOBAL_FLAGS = 'Use "kubectl options" for the global flags.\n'


@cache
def descriptions() -> Mapping[str, Any]:
    """Return the descriptions of the `commands`, of their `groups` and of the shared `flags`."""
    import yaml  # Importing PyYAML is slow, and most commands need neither help nor a manifest.

    return yaml.safe_load(files("k8scourse.kube.kubectl").joinpath("help.yaml").read_text(encoding="utf-8"))


def overview() -> str:
    """Return the command overview, with simulated commands first."""
    # The first word of a command is enough: its subcommands are part of it.
    known = {command.partition(" ")[0] for command in command_table.COMMANDS}
    simulated = [name for name in command_table.REAL_COMMANDS if name in known]
    others = [name for name in command_table.REAL_COMMANDS if name not in known and name != "options"]
    return (
        "kubectl reads and changes objects through the Kubernetes API.\n\n"
        f"Available Commands:\n{_summaries('', simulated)}\n"
        f"Not simulated:\n  {', '.join(others)}\n\n"
        "Usage:\n  kubectl [flags] [options]\n\n"
        f'Use "kubectl <command> --help" for the examples and flags of a command.\n{_GLOBAL_FLAGS}'
    )


def subcommands(command: str) -> str:
    """Return the help of a command that only groups other commands."""
    return (
        f"{_summary(command)}\n\n"
        f"Available Commands:\n{_summaries(command, command_table.SUBCOMMANDS[command])}\n"
        f"Usage:\n  kubectl {command} SUBCOMMAND\n\n"
        f'Use "kubectl {command} <command> --help" for the examples and flags of a command.\n{_GLOBAL_FLAGS}'
    )


def usage(command: str, flags: Mapping[str, Flag]) -> str:
    """Return the description, examples and flags of *command*, without the global flags."""
    entry = descriptions()["commands"][command]
    own_texts = entry.get("flags", {})
    own = {name: flag for name, flag in flags.items() if name in own_texts or name not in command_table.flags_of("")}
    examples = "".join(f"  # {comment}\n  {line}\n\n" for comment, line in entry["examples"].items())
    children = {"create": command_table.CREATE_KINDS, "apply": command_table.APPLY_COMMANDS}.get(command)
    available = f"Available Commands:\n{_summaries(command, children)}\n" if children else ""
    synopsis = " ".join(filter(None, ("kubectl", command, entry.get("usage"), "[options]")))
    return (
        f"{entry['summary']}\n\nExamples:\n{examples}{available}{_options(own, own_texts)}"
        f"Usage:\n  {synopsis}\n\n{_GLOBAL_FLAGS}"
    )


def flags(command: str, known: Mapping[str, Flag]) -> str:
    """Return the help for the global flags."""
    return f"Global flags of {command}:\n\n{_options(known, {})}"


def _summary(command: str) -> str:
    texts = descriptions()
    return texts["groups"].get(command) or texts["commands"].get(command, {}).get("summary", "Not simulated.")


def _summaries(parent: str, names: Iterable[str]) -> str:
    rows = {name: _summary(f"{parent} {name}".strip()) for name in names}
    width = max(map(len, rows))
    return "".join(f"  {name:{width}}  {summary}\n" for name, summary in rows.items())


def _options(known: Mapping[str, Flag], own_texts: Mapping[str, str]) -> str:
    texts = {**descriptions()["flags"], **own_texts}
    entries: list[str] = []
    for name, flag in sorted(known.items()):
        short = f"-{flag.short}, " if flag.short else ""
        remark = " Not simulated." if name in command_table.UNSUPPORTED_FLAGS else ""
        entries.append(f"    {short}--{name}={_default(flag)}:\n\t{texts[name]}{remark}\n\n")
    return "Options:\n" + "".join(entries) if entries else ""


def _default(flag: Flag) -> str:
    match flag.kind:
        case "bool":
            return "true" if flag.default else "false"
        case "string":
            return f"'{flag.default}'"
        case "slice" | "array":
            return "[]"
        case "duration":
            # Printed by Go as hours, minutes and seconds; seconds are enough here.
            return f"{flag.default // 1_000_000_000}s"
        case _:
            return str(flag.default)
