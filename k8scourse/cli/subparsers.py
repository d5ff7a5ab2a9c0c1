"""What the subcommands share to declare their arguments."""

import argparse
import textwrap
from collections.abc import Mapping

# Quoted because the class is generic only for type checkers.
type SubParsers = "argparse._SubParsersAction[argparse.ArgumentParser]"
_WIDTH = 100


def add_verb(verbs: SubParsers, name: str, summary: str) -> argparse.ArgumentParser:
    """Add a verb whose summary appears both in the list of verbs and in its own help."""
    return verbs.add_parser(name, help=summary, description=f"{summary[0].upper()}{summary[1:]}.")


def group_help(parser: argparse.ArgumentParser, verbs: SubParsers, groups: Mapping[str, str]) -> None:
    """List the verbs in `--help` under headings. Call this once all are added.

    Args:
        parser: The command.
        verbs: Its verbs.
        groups: The names under each heading, separated by spaces. The heading with "" gets all others.
    """
    summaries = {action.dest: action.help or "" for action in verbs._choices_actions}
    placed = " ".join(groups.values()).split()
    column = max(map(len, summaries)) + 2
    sections = [textwrap.fill(parser.description or "", _WIDTH)]
    for heading, names in groups.items():
        rows = [f"{heading}:"]
        for name in names.split() or [name for name in summaries if name not in placed]:
            start = f"    {name:<{column}}"
            rows.append(
                textwrap.fill(summaries[name], _WIDTH, initial_indent=start, subsequent_indent=" " * len(start))
            )
        sections.append("\n".join(rows))
    parser.usage = f"%(prog)s [options] {verbs.metavar} ..."
    parser.description = "\n\n".join(sections)
    parser.formatter_class = argparse.RawDescriptionHelpFormatter
    verbs.help = argparse.SUPPRESS
