"""Reading a Dockerfile: lines, continuations, comments, directives and heredocs.

Source: moby/buildkit frontend/dockerfile/parser (parser.go, directives.go, line_parsers.go)
"""

import json
import re
from contextlib import suppress
from dataclasses import dataclass, field

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.heredocs import Heredoc, heredocs_of
from k8scourse.kube.images.builder.words import BLANKS, split_command, split_words
from k8scourse.kube.machinery.go_format import go_quote

MAX_LINE_BYTES = 65_535
_DIRECTIVE = re.compile(r"([a-zA-Z][a-zA-Z0-9]*)\s*=\s*(.+?)\s*")
_DIRECTIVES = ("syntax", "escape", "check")
_WITH_HEREDOCS = ("add", "copy", "run")
_PAIRS = ("env", "label")
_SHELL_OR_LIST = ("cmd", "entrypoint", "run", "shell")
_LISTS = ("add", "copy", "volume")
_SINGLE_ARGUMENT = ("maintainer", "stopsignal", "user", "workdir")


@dataclass(slots=True)
class Node:
    """An instruction that has been tokenized but not validated."""

    name: str
    """The keyword in its original case."""
    arguments: list[str]
    flags: tuple[str, ...] = ()
    json: bool = False
    """Whether the arguments are a JSON array."""
    heredocs: list[Heredoc] = field(default_factory=list)
    source: str = ""
    """The whole instruction, its lines joined."""
    line: int = 0
    end: int = 0
    comments: tuple[str, ...] = ()
    """The comments right above it."""


@dataclass(frozen=True, slots=True)
class Dockerfile:
    """A parsed Dockerfile."""

    nodes: tuple[Node, ...]
    escape: str
    directives: dict[str, str]
    empty_continuations: tuple[int, ...]
    """The last lines of instructions that contain an empty continuation line."""


def parse(text: str) -> Dockerfile:
    """Parse a Dockerfile. Raises BuildError with the line number."""
    return _Reader(text).read()


def directives_of(text: str) -> dict[str, str]:
    """Return the parser directives at the start of *text*, up to the first invalid one."""
    reader = _Reader(text)
    with suppress(BuildError):
        while reader.number < len(reader.lines) and reader.directive(reader.next().lstrip()):
            pass
    return reader.directives


class _Reader:
    def __init__(self, text: str) -> None:
        self.lines = text.removeprefix("\ufeff").split("\n")
        if self.lines[-1] == "":
            self.lines.pop()
        self.number = 0
        self.directives: dict[str, str] = {}
        self.in_directives = True
        self.continuation = _continuation("\\")
        self.escape = "\\"
        self.empty: list[int] = []

    def read(self) -> Dockerfile:
        nodes: list[Node] = []
        comments: list[str] = []
        while self.number < len(self.lines):
            written = self.next()
            line = written.lstrip()
            directive = self.directive(line)
            if line.startswith("#"):
                comment = written[1:].strip()  # an indented comment keeps its #, so it is never a description
                comments = [] if not comment else comments if directive else [*comments, comment]
                continue
            start = self.number
            line, continues = self.strip_continuation(line)
            if not line and not continues:
                continue
            node = self.instruction(line, continues, start)
            node.comments = tuple(comments)
            comments = []
            nodes.append(node)
        if not nodes:
            raise BuildError("file with no instructions", max(self.number, 1))
        return Dockerfile(tuple(nodes), self.escape, self.directives, tuple(self.empty))

    def next(self) -> str:
        line = self.lines[self.number]
        self.number += 1
        if len(line) > MAX_LINE_BYTES // 4 and len(line.encode()) > MAX_LINE_BYTES:
            raise BuildError(f"dockerfile line greater than max allowed size of {MAX_LINE_BYTES}", self.number)
        return line.rstrip("\r")

    def directive(self, line: str) -> bool:
        """Consume *line* if it is a parser directive and return whether it was. Any other line ends the directives."""
        match = _DIRECTIVE.fullmatch(line[1:].lstrip()) if line.startswith("#") else None
        name = match[1].lower() if match else ""
        if not self.in_directives or match is None or name not in _DIRECTIVES:
            self.in_directives = False
            return False
        if name in self.directives:
            raise BuildError(f"only one {name} parser directive can be used", self.number)
        self.directives[name] = match[2]
        if name == "escape":
            if match[2] not in ("\\", "`"):
                raise BuildError(f"invalid escape token '{match[2]}' does not match ` or \\", self.number)
            self.escape, self.continuation = match[2], _continuation(match[2])
        return True

    def strip_continuation(self, line: str) -> tuple[str, bool]:
        """Return *line* without a trailing continuation character, and whether it had one."""
        match = self.continuation.search(line)
        return (line[: match.start()] + (match[1] or ""), True) if match else (line, False)

    def instruction(self, line: str, continues: bool, start: int) -> Node:
        has_empty_line = False
        while continues and self.number < len(self.lines):
            more = self.next()
            if more.lstrip().startswith("#"):
                continue
            if not more.strip():
                has_empty_line = True
                continue
            more, continues = self.strip_continuation(more)
            line += more
        if has_empty_line:
            self.empty.append(self.number)
        try:
            node = split(line, self.escape)
            inner = split(node.arguments[0], self.escape) if node.name.lower() == "onbuild" and node.arguments else node
            if "<<" in line and inner.name.lower() in _WITH_HEREDOCS and not inner.json:
                node.heredocs = [self.body(heredoc) for heredoc in heredocs_of(line)]
        except BuildError as error:
            raise error.at(start, self.number) from None
        node.line, node.end = start, self.number
        return node

    def body(self, heredoc: Heredoc) -> Heredoc:
        content = ""
        while self.number < len(self.lines):
            line = self.lines[self.number]
            self.number += 1
            end = line.rstrip("\r")
            if (end.lstrip("\t") if heredoc.chomp else end) == heredoc.name:
                return heredoc._replace(content=content)
            content += line + "\n"
        raise BuildError("unterminated heredoc")


def _continuation(escape: str) -> re.Pattern[str]:
    token = re.escape(escape)
    return re.compile(rf"([^{token}]){token}[ \t]*\Z|^{token}[ \t]*\Z")


def split(line: str, escape: str) -> Node:
    """Tokenize an instruction whose lines have been joined. Raises BuildError."""
    name, flags, rest = split_command(line, escape)
    kind = name.lower()
    node = Node(name, [], flags, source=line.strip())
    if kind in _PAIRS:
        node.arguments = _pairs(rest, kind.upper(), escape)
    elif kind == "arg":
        node.arguments = split_words(rest, escape)
    elif kind in _SINGLE_ARGUMENT or kind == "onbuild":
        node.arguments = [rest] if rest else []
    elif kind in _SHELL_OR_LIST or kind in _LISTS:
        _shell_or_list(node, rest, words=kind in _LISTS)
    elif kind == "healthcheck" and rest:
        kind_of_check, *command = BLANKS.split(rest, maxsplit=1)
        _shell_or_list(node, "".join(command), words=False)
        node.arguments = [kind_of_check, *node.arguments]
    elif rest:
        node.arguments = BLANKS.split(rest)
    return node


def _shell_or_list(node: Node, rest: str, *, words: bool) -> None:
    found = _json_list(rest)
    if found is not None:
        node.arguments, node.json = found, True
    elif rest:
        node.arguments = BLANKS.split(rest) if words else [rest]


def _json_list(text: str) -> list[str] | None:
    """Parse a JSON array of strings, or return None if *text* is in shell form."""
    if not text.startswith("["):
        return None
    try:
        found: list[object] = json.loads(text, parse_constant=_reject_constant)
    except ValueError:
        return None
    texts = [item for item in found if isinstance(item, str)]
    if len(texts) != len(found):
        raise BuildError("when using JSON array syntax, arrays must be comprised of strings only")
    return texts


def _reject_constant(constant: str) -> None:
    raise ValueError(constant)  # Python accepts NaN and Infinity, but JSON does not


def _pairs(rest: str, instruction: str, escape: str) -> list[str]:
    """Parse ENV or LABEL into a flat list of name, value and separator. The separator is "" for legacy `ENV name
    value`.
    """
    words = split_words(rest, escape)
    if not words:
        return []
    if "=" not in words[0]:
        parts = BLANKS.split(rest, maxsplit=1)
        if len(parts) < 2:
            raise BuildError(f"{instruction} must have two arguments")
        return [*parts, ""]
    found: list[str] = []
    for word in words:
        name, mark, value = word.partition("=")
        if not mark:
            raise BuildError(f"Syntax error - can't find = in {go_quote(word)}. Must be of the form: name=value")
        found += [name, value, "="]
    return found
