"""Splitting of an instruction into its name, flags and words.

Source: moby/buildkit frontend/dockerfile/parser/split_command.go and line_parsers.go
"""

import re
from typing import NamedTuple

BLANKS = re.compile(r"[\t\v\f\r ]+")


class Command(NamedTuple):
    """An instruction's name, flags and remaining text."""

    name: str
    flags: tuple[str, ...]
    rest: str


def split_command(line: str, escape: str) -> Command:
    """Split *line* into the instruction name, the leading flags and the rest."""
    parts = BLANKS.split(line.strip(), maxsplit=1)
    flags, rest = _flags(parts[1], escape) if len(parts) == 2 else ([], "")
    return Command(parts[0], tuple(flags), rest.strip())


def _flags(line: str, escape: str) -> tuple[list[str], str]:
    """Return the unquoted leading --flags and the rest of the line. A bare -- ends the flags."""
    flags: list[str] = []
    position = 0
    while True:
        while position < len(line) and line[position].isspace():
            position += 1
        if not line.startswith("--", position):
            return flags, line[position:]
        word, quoted, position = _flag(line, position, escape)
        if word == "--":
            return flags, line[position:]
        if word or quoted:
            flags.append(word)


def _flag(line: str, position: int, escape: str) -> tuple[str, bool, int]:
    word, quote, quoted = "", "", False
    while position < len(line):
        character = line[position]
        if not quote and character.isspace():
            break
        position += 1
        if quote and character == quote:
            quote = ""
        elif not quote and character in "'\"":
            quote, quoted = character, True
        elif character == escape:
            word += line[position : position + 1]
            position += 1
        else:
            word += character
    return word, quoted, position


def split_words(text: str, escape: str) -> list[str]:
    """Split *text* into words, keeping quotes and escapes for later expansion."""
    words: list[str] = []
    word, quote, position = "", "", 0
    while position < len(text):
        character = text[position]
        position += 1
        if not quote and character.isspace():
            if word:
                words.append(word)
            word = ""
            continue
        if character == escape and quote != "'":
            if position == len(text):
                break
            character += text[position]
            position += 1
        elif quote:
            quote = "" if character == quote else quote
        elif character in "'\"":
            quote = character
        word += character
    return [*words, word] if word else words
