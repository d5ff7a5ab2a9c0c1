"""Scripts for two clusters at once: lines for kubectl, with their input indented below.

apply -f -
  apiVersion: v1
  ...
edit cm one       (the text below is what the editor makes of it)
~ create secret   (a text of our own: only the exit codes must agree)
@file NAME        (a file with the indented text)
@run 30s          (virtual time passes)
# a comment
"""

from collections.abc import Iterator
from textwrap import dedent
from typing import NamedTuple


class Step(NamedTuple):
    """One line of a script and the text below it."""

    line: str
    text: str | None


def read_script(text: str) -> Iterator[Step]:
    """The steps of a script, in order."""
    line, below = "", list[str]()
    for current in [*text.splitlines(), "#"]:
        if current.startswith("  ") or (not current and below):
            below.append(current)
            continue
        if line:
            yield Step(line, dedent("\n".join(below)).rstrip("\n") + "\n" if below else None)
        line, below = ("" if current.startswith("#") else current.strip()), []
