"""What the subcommands share to declare their arguments."""

import argparse
from typing import TypeAlias

# Quoted because the class is generic only for type checkers.
SubParsers: TypeAlias = "argparse._SubParsersAction[argparse.ArgumentParser]"


def add_verb(verbs: SubParsers, name: str, summary: str) -> argparse.ArgumentParser:
    """Add a verb whose summary appears both in the list of verbs and in its own help."""
    return verbs.add_parser(name, help=summary, description=f"{summary[0].upper()}{summary[1:]}.")
