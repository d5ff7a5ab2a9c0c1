"""Heredocs: the text between ``<<EOF`` and ``EOF``.

Source: moby/buildkit frontend/dockerfile/parser/parser.go ParseHeredoc, heredocsFromLine
"""

import re
from typing import NamedTuple

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.variables import Lexer

_WORD = re.compile(r"(\d*)<<(-?)\s*([^<]*)")
_PLAIN = Lexer(keep_unset=True)
_RAW = Lexer(raw_quotes=True, keep_unset=True)
_LINE = Lexer(raw_quotes=True, raw_escapes=True, keep_unset=True)


class Heredoc(NamedTuple):
    """A heredoc of an instruction."""

    name: str
    expand: bool
    """Whether COPY and ADD expand variables in it. False if the delimiter is quoted."""
    chomp: bool
    """Whether leading tabs are stripped (<<-)."""
    content: str = ""

    @property
    def text(self) -> str:
        """The content, with leading tabs stripped if requested."""
        return re.sub(r"(?m)^\t+", "", self.content) if self.chomp else self.content


def heredoc_of(word: str) -> Heredoc | None:
    """Parse *word* as a heredoc marker, or return None."""
    match = _WORD.fullmatch(word)
    if match is None or not match[3]:
        return None
    names = _PLAIN.expand(match[3], {}).words
    if len(names) != 1:
        return None
    written = _RAW.expand(match[3], {}).words[0]
    return Heredoc(names[0], _quotes(names[0]) == _quotes(written), match[2] == "-")


def heredocs_of(line: str) -> list[Heredoc]:
    """Return the heredocs that an instruction declares, in order."""
    try:
        words = _LINE.expand(line, {}).words
    except BuildError:  # an unbalanced quote in a shell script is not a Dockerfile error
        return []
    return [found for word in words if (found := heredoc_of(word)) is not None]


def _quotes(text: str) -> int:
    return text.count("'") + text.count('"')
