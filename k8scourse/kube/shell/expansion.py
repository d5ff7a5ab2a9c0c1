"""Word expansion: braces, tildes, parameters, arithmetic, command substitution, field splitting and globs.

Source: POSIX.1-2024, Shell Command Language, 2.6 Word Expansions.
"""

import re
from abc import ABC, abstractmethod
from collections.abc import Iterator
from fnmatch import fnmatchcase

from k8scourse.kube.shell.arithmetic import arithmetic
from k8scourse.kube.shell.limits import check_size, join
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.words import (
    DOUBLE,
    PLAIN,
    ShellError,
    UnsupportedScriptError,
    Word,
    WordPart,
    parse_word,
)

_PARAMETER = re.compile(r"(#?)([A-Za-z_]\w*|[0-9]{1,3}|[?#@*$!])(?:(:?[-=+?]|%%?|##?|//?|:|\^\^|,,)(.*))?", re.DOTALL)
_BRACES = re.compile(r"\{(?:(-?\d{1,9})\.\.(-?\d{1,9})|([a-zA-Z])\.\.([a-zA-Z])|([^{},]*,[^{}]*))\}")
_WILDCARD = re.compile(r"[*?\[]")
_SPECIAL = re.compile(r"[*?\[{~]")
_MAX_PATTERN = 1000


class Expander(ABC):
    """The part of a shell that turns words into arguments."""

    machine: Machine
    parameters: list[str]
    options: set[str]

    @abstractmethod
    def lookup(self, name: str) -> str | None:
        """Return a variable or special parameter, or None if it is unset."""

    @abstractmethod
    def assign(self, name: str, value: str) -> None:
        """Set a variable."""

    @abstractmethod
    def output_of(self, script: str) -> str:
        """Run a command substitution."""

    @property
    def is_dash(self) -> bool:
        """Whether this shell is known to be dash, the sh of Debian and Ubuntu."""
        return "posix" in self.options and self.machine.has_dash

    def reject_in_dash(self, syntax: str) -> None:
        """Raise UnsupportedScriptError if this shell is dash, which does not understand *syntax* as Bash does."""
        if self.is_dash:
            raise UnsupportedScriptError(f"the Bash syntax `{syntax}` in dash")

    def expand(self, word: Word) -> list[str]:
        """Expand a word into any number of arguments."""
        if len(word) == 1 and not word[0].expands and not (word[0].quoting == PLAIN and _SPECIAL.search(word[0].text)):
            return [word[0].text]
        return [path for each in self._braces(word) for field in self._fields(each) for path in self._glob(field)]

    def expand_text(self, word: Word) -> str:
        """Expand a word without field splitting or globbing."""
        return join(map(self._value, self._tilde(word)), budget=self.machine.budget)

    def expand_pattern(self, word: Word) -> str:
        """Expand a word into a pattern in which quoted wildcards are literal."""
        return _pattern([WordPart(self._value(part), part.quoting) for part in word])

    def calculate(self, expression: str) -> int:
        """Evaluate an arithmetic expression."""
        text = self.expand_text(parse_word(expression))
        self.machine.budget.spend_on_data(len(text) / 50)
        if operator := re.search(r"\*\*|\w(\+\+|--)(?!\w)", text):
            self.reject_in_dash(operator[0][-2:])
        return arithmetic(text, self.lookup, self.assign)

    def _braces(self, word: Word) -> Iterator[Word]:
        for index, part in enumerate(() if "posix" in self.options else word):
            if part.quoting != PLAIN or part.expands or not (match := _BRACES.search(part.text)):
                continue
            for choice in _choices(match):
                self.machine.budget.spend_on_data(0.2 + len(part.text) / 1000 + len(word) / 50)
                text = part.text[: match.start()] + choice + part.text[match.end() :]
                yield from self._braces((*word[:index], WordPart(text, PLAIN), *word[index + 1 :]))
            return
        yield word

    def _tilde(self, word: Word) -> Word:
        if not word or word[0].quoting != PLAIN or word[0].text.partition("/")[0] != "~":
            return word
        home, rest = self.lookup("HOME") or "/", word[0].text[1:]
        return (WordPart(home.rstrip("/") if rest else home, DOUBLE), WordPart(rest, PLAIN), *word[1:])

    def _fields(self, word: Word) -> list[list[WordPart]]:
        fields: list[list[WordPart]] = [[]]
        for part in self._tilde(word):
            if part.expands and part.quoting == DOUBLE and part.text in ("$@", "${@}"):
                pieces = self.parameters[1:]
                self.machine.budget.allocate(sum(map(len, pieces)))
            elif part.expands and part.quoting == PLAIN and (separators := self.separators):
                pieces = re.split(f"[{re.escape(separators)}]", self._value(part))
            else:
                pieces = [self._value(part)]
            self.machine.budget.spend_on_data(len(pieces) / 10)
            for index, piece in enumerate(pieces):
                if index:
                    fields.append([])
                # An empty unquoted expansion produces no argument, whereas "" produces an empty one.
                if piece or part.quoting != PLAIN:
                    fields[-1].append(WordPart(piece, part.quoting))
        return [field for field in fields if field]

    @property
    def separators(self) -> str:
        """The characters at which fields are split."""
        return self.machine.variables.get("IFS", " \t\n")[:_MAX_PATTERN]

    def _glob(self, field: list[WordPart]) -> list[str]:
        text = join((part.text for part in field), budget=self.machine.budget)
        has_wildcard = any(part.quoting == PLAIN and _WILDCARD.search(part.text) for part in field)
        if not has_wildcard or "f" in self.options or len(text) > _MAX_PATTERN or text in ("[", "[["):
            return [text]
        machine, found = self.machine, [""]
        for pattern in _pattern(field).split("/"):
            found = [f"{parent}{name}/" for parent in found for name in self._matches(parent, pattern)]
        exists = machine.files.is_directory if text.endswith("/") else machine.files.find
        return [path[:-1] for path in found if exists(machine.path(path))] or [text]

    def _matches(self, parent: str, pattern: str) -> list[str]:
        if not _WILDCARD.search(pattern):
            return [pattern]
        if self.machine.files.is_directory(self.machine.path(parent or ".")):
            self.machine.require_listing(parent or ".")
        names = self.machine.listdir(parent or ".")
        return [name for name in names if fnmatchcase(name, pattern) and (name[0] != "." or pattern[0] == ".")]

    def _value(self, part: WordPart) -> str:
        text = part.text
        if not part.expands:
            value = text
        elif text.startswith("$((") and text.endswith("))"):
            value = str(self.calculate(text[3:-2]))
        elif text.startswith("$("):
            value = self.output_of(text[2:-1]).rstrip("\n")
        elif text.startswith("<("):
            self.reject_in_dash("<(")
            content = self.output_of(text[2:-1])
            value = f"/dev/fd/{63 + len(self.machine.pipes)}"
            self.machine.pipes = {**self.machine.pipes, value: content}
        else:
            value = self._parameter(text[2:-1] if text.startswith("${") else text[1:])
        self.machine.budget.allocate(len(value))
        return value

    def _parameter(self, text: str) -> str:
        if text.startswith("BASH_SOURCE[0]") and "posix" not in self.options:
            text = text.replace("[0]", "", 1)  # An array's name alone stands for its first element.
        match = _PARAMETER.fullmatch(text)
        if match is None:
            raise UnsupportedScriptError(f"${{{text}}}")
        length, name, operator, operand = match.groups("")
        value = self.lookup(name)
        if operator and operator[-1] in "-=+?":
            return self._default(name, value, operator, parse_word(operand))
        if value is None and "u" in self.options:
            raise ShellError(f"{name}: {'parameter not set' if 'posix' in self.options else 'unbound variable'}")
        value = value or ""
        if not operator:
            return str(len(value)) if length else value
        if self.is_dash and operator[0] not in "#%":
            raise ShellError("Bad substitution")
        if operator in ("^^", ",,") and "posix" in self.options:
            raise ShellError("syntax error: bad substitution")
        if operator in ("^^", ",,"):
            return value.upper() if operator == "^^" else value.lower()
        if operator == ":":
            start, colon, count = operand.partition(":")
            return value[self.calculate(start) :][: self.calculate(count) if colon else None]
        return self._replace(value, operator, operand) if operator[0] == "/" else self._trim(value, operator, operand)

    def _default(self, name: str, value: str | None, operator: str, operand: Word) -> str:
        # With a colon, an empty value is treated as unset.
        missing = not value if operator[0] == ":" else value is None
        if operator[-1] == "+":
            return "" if missing else self.expand_text(operand)
        if not missing:
            return value or ""
        other = self.expand_text(operand)
        if operator[-1] == "?":
            raise ShellError(f"{name}: {other or 'parameter null or not set'}")
        if operator[-1] == "=":
            self.assign(name, other)
        return other

    def _replace(self, value: str, operator: str, operand: str) -> str:
        old, new = [*re.split(r"(?<!\\)/", operand, maxsplit=1), ""][:2]
        if _WILDCARD.search(old) or old.startswith(("#", "%")):
            raise UnsupportedScriptError(f"a pattern in ${{NAME{operator}{operand}}}")
        old, new = self.expand_text(parse_word(old)), self.expand_text(parse_word(new))
        check_size(value.count(old) * len(new))
        return value.replace(old, new, -1 if operator == "//" else 1) if old else value

    def _trim(self, value: str, operator: str, operand: str) -> str:
        pattern, sizes = self.expand_pattern(parse_word(operand)), range(len(value) + 1)
        # A doubled operator removes the longest match.
        for size in reversed(sizes) if len(operator) == 2 else sizes:
            self.machine.budget.spend_on_data(0.02 + size / 10_000)
            cut = size if operator[0] == "#" else len(value) - size
            removed, kept = (value[:cut], value[cut:]) if operator[0] == "#" else (value[cut:], value[:cut])
            if fnmatchcase(removed, pattern):
                return kept
        return value


def _pattern(parts: list[WordPart]) -> str:
    if sum(len(part.text) for part in parts) > _MAX_PATTERN:
        raise UnsupportedScriptError(f"a pattern of more than {_MAX_PATTERN} characters")
    return "".join(part.text if part.quoting == PLAIN else _WILDCARD.sub(r"[\g<0>]", part.text) for part in parts)


def _choices(match: re.Match[str]) -> Iterator[str]:
    if match[5]:
        return iter(match[5].split(","))
    first, last = (int(match[1]), int(match[2])) if match[1] else (ord(match[3]), ord(match[4]))
    numbers = range(first, last + 1) if first <= last else range(first, last - 1, -1)
    width = len(match[1]) if match[1] and match[1].startswith("0") else 0
    return (str(number).zfill(width) if match[1] else chr(number) for number in numbers)
