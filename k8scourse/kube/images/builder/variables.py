"""Variable expansion and quote removal in Dockerfiles: $X, ${X:-default}, ${X#prefix}, ${X/old/new}.

Source: moby/buildkit frontend/dockerfile/shell/lex.go
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.shell_patterns import count_matches, replace_pattern, without_prefix, without_suffix
from k8scourse.kube.machinery.go_format import go_quote

MAX_SUBSTITUTED = 1_000_000
"""The characters that variables may insert in one build. Each `ENV A=$A$A` doubles them."""

_SPECIAL = re.compile(r"""[$'"<\\`]""")
_SPACE = re.compile(r"\s+")
_END = "\ufffd"
"""The character that Go prints for the end of input."""
_PARAMETERS = "@*#?-$!0"


class WordError(BuildError):
    """A word cannot be expanded. *unknown* contains the undefined variables that it references."""

    def __init__(self, message: str, unknown: set[str]) -> None:
        super().__init__(message)
        self.unknown = unknown


@dataclass(slots=True)
class Expansion:
    """The result of expanding a word."""

    text: str = ""
    words: list[str] = field(default_factory=list)
    """The text, split at unquoted whitespace."""
    known: set[str] = field(default_factory=set)
    """The referenced variables that are defined."""
    unknown: set[str] = field(default_factory=set)


@dataclass(slots=True)
class _Substituted:
    """Counts the characters that variables have inserted."""

    characters: int = 0

    def add(self, count: int) -> None:
        self.characters += count
        if self.characters > MAX_SUBSTITUTED:
            raise _TooMuchTextError(
                f"variables insert more than {MAX_SUBSTITUTED:,} characters, which is the simulator's limit for one "
                "build; check for a variable that repeats itself"
            )


class _TooMuchTextError(BuildError):
    """Unlike other errors at the end of an operand, this one is not about a missing brace."""


@dataclass(frozen=True, slots=True)
class Lexer:
    """The options for expanding words."""

    escape: str = "\\"
    raw_quotes: bool = False
    """Whether quotes are preserved."""
    raw_escapes: bool = False
    quotes: bool = True
    """Whether quotes are special. False in a heredoc body."""
    keep_unset: bool = False
    """Whether undefined variables are left unexpanded."""
    substituted: _Substituted = field(default_factory=_Substituted)

    def expand(self, word: str, variables: Mapping[str, str]) -> Expansion:
        """Expand *word* using *variables*. Raises BuildError for invalid syntax."""
        if not _SPECIAL.search(word):
            return Expansion(word, word.split())
        run = _WordScanner(self, word, variables)
        try:
            text, words = run.expand_until("", self.raw_escapes)
        except BuildError as error:
            raise WordError(f"failed to process {go_quote(word)}: {error}", run.unknown) from None
        return Expansion(text, words, run.known, run.unknown)


class _Words:
    def __init__(self) -> None:
        self.done: list[str] = []
        self.open = ""

    def add(self, text: str) -> None:
        first, *others = _SPACE.split(text)
        self.open += first
        for word in others:
            self.end()
            self.open = word

    def end(self) -> list[str]:
        if self.open:
            self.done.append(self.open)
            self.open = ""
        return self.done


class _WordScanner:
    """The scanner state for expanding one word."""

    def __init__(self, lexer: Lexer, text: str, variables: Mapping[str, str]) -> None:
        self.lexer = lexer
        self.text = text
        self.position = 0
        self.variables = variables
        self.raw_escapes = lexer.raw_escapes
        self.known: set[str] = set()
        self.unknown: set[str] = set()

    def peek(self) -> str:
        return self.text[self.position : self.position + 1]

    def next(self) -> str:
        character = self.peek()
        self.position += 1
        return character

    def expand_until(self, stop: str, raw_escapes: bool) -> tuple[str, list[str]]:
        """Expand the input up to *stop*, or to the end if *stop* is empty."""
        before, self.raw_escapes = self.raw_escapes, raw_escapes
        special: dict[str, Callable[[], str]] = {"$": self.dollar, "<": self.heredoc}
        if self.lexer.quotes:
            special |= {"'": self.single_quoted, '"': self.double_quoted}
        result, words = "", _Words()
        while character := self.peek():
            if character == stop:
                self.next()
                self.raw_escapes = before
                return result, words.end()
            if character in special:
                piece = special[character]()
                result += piece
                if character == "$":
                    words.add(piece)
                else:
                    words.open += piece
                continue
            self.next()
            if character == self.lexer.escape:
                if self.raw_escapes:
                    result += character
                    words.open += character
                character = self.next()
                words.open += character
            else:
                words.add(character)
            result += character
        if stop:
            raise BuildError(f"unexpected end of statement while looking for matching {stop}")
        self.raw_escapes = before
        return result, words.end()

    def single_quoted(self) -> str:
        end = self.text.find("'", self.position + 1)
        if end < 0:
            raise BuildError("unexpected end of statement while looking for matching single-quote")
        inside = self.text[self.position + 1 : end]
        self.position = end + 1
        return f"'{inside}'" if self.lexer.raw_quotes else inside

    def double_quoted(self) -> str:
        self.next()
        mark = '"' if self.lexer.raw_quotes else ""
        result = mark
        while character := self.peek():
            if character == '"':
                self.next()
                return result + mark
            if character == "$":
                result += self.dollar()
                continue
            self.next()
            if character == self.lexer.escape:
                if self.raw_escapes:
                    result += character
                if not self.peek():
                    continue
                if self.peek() in ('"', "$", self.lexer.escape):
                    character = self.next()
            result += character
        raise BuildError("unexpected end of statement while looking for matching double-quote")

    def heredoc(self) -> str:
        self.next()
        if self.peek() != "<":
            return "<"
        self.next()
        space = ""
        while self.peek() and self.peek() in "\t\r ":
            space += self.next()
        return "<<" + space

    def name(self) -> str:
        match = re.compile(r"\d+|\w+").match(self.text, self.position)
        if match is None and self.peek() and self.peek() in _PARAMETERS:
            return self.next()
        if match is None:
            return ""
        self.position = match.end()
        return match[0]

    def value(self, name: str) -> str | None:
        found = self.variables.get(name)
        (self.unknown if found is None else self.known).add(name)
        if found:
            self.lexer.substituted.add(len(found))
        return found

    def dollar(self) -> str:
        self.next()
        if self.peek() != "{":
            name = self.name()
            if not name:
                return "$"
            value = self.value(name)
            return f"${name}" if value is None and self.lexer.keep_unset else value or ""
        self.next()
        if not self.peek():
            raise BuildError("syntax error: missing '}'")
        if self.peek() in "{}:":
            raise BuildError("syntax error: bad substitution")
        return self.substitution(self.name())

    def substitution(self, name: str) -> str:
        """Parse and apply the modifier that follows the name in ${...}."""
        mark = self.next()
        if mark == "}":
            value = self.value(name)
            return f"${{{name}}}" if value is None and self.lexer.keep_unset else value or ""
        if mark == "/":
            return self.replacement(name)
        empty_is_unset = mark == ":"
        modifier = self.next() if empty_is_unset else mark
        written = f":{modifier}" if empty_is_unset else modifier
        cuts = modifier in ("#", "%")
        if (empty_is_unset and cuts) or not modifier or modifier not in "+-?#%":
            raise BuildError(f"unsupported modifier ({written or _END}) in substitution")
        word = self.read_operand("}", cuts)
        value = self.value(name)
        if value is None and self.lexer.keep_unset:
            return f"${{{name}{written}{word}}}"
        unset = value is None or (empty_is_unset and not value)
        if modifier == "-":
            return word if unset else value or ""
        if modifier == "+":
            return "" if unset else word
        if modifier == "?":
            if unset:
                state = "unset" if value is None else "empty"
                raise BuildError(f"{name}: {word or f'is not allowed to be {state}'}")
            return value or ""
        greedy = word[:1] == modifier
        cut = without_suffix if modifier == "%" else without_prefix
        return cut(word[greedy:], value or "", greedy=greedy)

    def replacement(self, name: str) -> str:
        every = self.peek() == "/"
        if every:
            self.next()
        pattern = self.read_operand("/", True, "syntax error: missing '/' in ${}")
        text = self.read_operand("}", True)
        value = self.value(name)
        if value is None and self.lexer.keep_unset:
            return f"${{{name}/{pattern}/{text}}}"
        self.lexer.substituted.add(len(text) * count_matches(pattern, value or "") if every else 0)
        return replace_pattern(pattern, text, value or "", every=every)

    def read_operand(self, stop: str, raw_escapes: bool, missing: str = "syntax error: missing '}'") -> str:
        try:
            return self.expand_until(stop, raw_escapes)[0]
        except _TooMuchTextError:
            raise
        except BuildError:
            if not self.peek():
                raise BuildError(missing) from None
            raise


def heredoc_lexer(lexer: Lexer) -> Lexer:
    """Return a lexer for heredoc bodies, which expands variables but ignores quotes."""
    return replace(lexer, escape="\\", quotes=False)
