"""Writes docs/commands.md, the reference of every command and option, from the command line's own parsers."""

import argparse
from collections.abc import Iterator
from importlib import import_module

from k8scourse.cli.main import COMMANDS
from k8scourse.publishing.pages import markdown_table
from tools import ROOT

PAGE = ROOT / "docs" / "commands.md"
_OPENING = """\
<!-- Written by `python -m tools.generate.command_reference`. Edit the help texts in k8scourse/cli. -->
# Commands

This page lists every `k8scourse` command with its options. Add `--help` to a command to see the same in your terminal.
In a clone, run `. .venv/bin/activate` first. The commands that you type inside a task, such as `course hint`, are in
[Taking the course](for-learners.md#a-task)."""


def page() -> str:
    """Return the text of the page."""
    subparsers = argparse.ArgumentParser(prog="k8scourse").add_subparsers()
    rows = []
    sections: list[str] = []
    for name, command in COMMANDS.items():
        parser = import_module(command.module).add_parser(subparsers)
        rows.append((_link(f"k8scourse {name}"), _sentence(command.help)))
        sections += _sections(f"k8scourse {name}", parser, command.help, level=2)
    return "\n\n".join([_OPENING, markdown_table(("Command", "Purpose"), rows), *sections]) + "\n"


def _sections(name: str, parser: argparse.ArgumentParser, summary: str, level: int) -> Iterator[str]:
    """Yield the paragraphs about a command, and then those about each of its verbs."""
    yield f"{'#' * level} {name}"
    verbs = next((action for action in parser._actions if isinstance(action, argparse._SubParsersAction)), None)
    if verbs is None:
        yield from _description(name, parser, summary)
        return
    summaries = {action.dest: action.help or "" for action in verbs._choices_actions}
    yield _sentence(summary)
    for verb, verb_parser in verbs.choices.items():
        yield from _sections(f"{name} {verb}", verb_parser, summaries[verb], level + 1)


def _description(name: str, parser: argparse.ArgumentParser, summary: str) -> Iterator[str]:
    actions = [action for action in parser._actions if action.dest != "help" and action.help != argparse.SUPPRESS]
    actions.sort(key=lambda action: bool(action.option_strings))
    usage = [name]
    if any(not action.required for action in actions if action.option_strings):
        usage.append("[options]")
    usage += [_spelling(action) for action in actions if action.required or not action.option_strings]
    yield _sentence(parser.description or summary)
    yield f"```text\n{' '.join(usage)}\n```"
    if actions:
        rows = [(f"`{_spelling(action)}`", _meaning(action)) for action in actions]
        yield markdown_table(("Argument", "Meaning"), rows)
    if parser.epilog:
        yield _sentence(parser.epilog)


def _spelling(action: argparse.Action) -> str:
    """Return an argument as it is typed, such as `-C, --course DIR`. Argparse's own form differs between Pythons."""
    names = action.metavar or action.dest.upper()
    value = names if isinstance(names, str) else " ".join(names)
    forms: dict[object, str] = {0: "", "?": f"[{value}]", "*": f"[{value} ...]", "+": f"{value} ..."}
    return f"{', '.join(action.option_strings)} {forms.get(action.nargs, value)}".strip()


def _meaning(action: argparse.Action) -> str:
    choices = ", ".join(f"`{choice}`" for choice in action.choices or ())
    meaning = _sentence((action.help or "") % {**vars(action), "choices": choices})
    if choices not in meaning:
        meaning += f" The choices are {choices}."
    return meaning


def _sentence(text: str) -> str:
    """Return a help text on one line, with a capital letter and a period."""
    text = " ".join(text.split())
    return f"{text[0].upper()}{text[1:].removesuffix('.')}." if text else ""


def _link(name: str) -> str:
    return f"[`{name}`](#{name.replace(' ', '-')})"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
