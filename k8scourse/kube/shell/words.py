"""Shell tokenization: operators, quoting and here-documents."""

import re
from typing import NamedTuple

from k8scourse.errors import K8sCourseError

PLAIN, DOUBLE, SINGLE = "plain", "double", "single"
HERE = "<<"

# Longer operators come first, because the first match wins.
_OPERATOR = re.compile(r"&&|\|\||\|&|;;|&>>?|[0-9]?>&[0-9-]|[0-9]?>>?|<<[-<]?|<(?!\()|[;|&()\n]")
_BLANK = re.compile(r"(?:[ \t\r]|\\\n)*(?:#[^\n]*)?")
_WORD_END = " \t\r\n;|&()<>"
_LITERAL = re.compile(r"""[^ \t\r\n;|&()<>'"\\`$]+|.""", re.DOTALL)
_QUOTED_LITERAL = re.compile(r'[^"\\`$]+|.', re.DOTALL)
_VARIABLE = re.compile(r"\$(?:[A-Za-z_][A-Za-z0-9_]*|[?#@*$!0-9])")
_ANSI_STRING = re.compile(r"\$'((?:[^'\\]|\\.)*)'", re.DOTALL)
_ESCAPE = re.compile(r"\\(?:([abefnrtv\\])|x([0-9a-fA-F]{1,2})|(0?[0-7]{1,3}))")
_ESCAPES = dict(zip("abefnrtv\\", "\a\b\x1b\f\n\r\t\v\\", strict=True))


class UnsupportedScriptError(K8sCourseError, ValueError):
    """Raised for a script that uses unsupported syntax or options."""

    def __init__(self, feature: str, *, advice: str = "") -> None:
        super().__init__(feature)
        self.advice = advice
        """A clause that says what to do instead."""


class EndlessScriptError(UnsupportedScriptError):
    """Raised for a script that is not followed any further because it seems to run forever."""


class ShellSyntaxError(UnsupportedScriptError):
    """Raised for a script that cannot be parsed."""

    def __init__(self, message: str, certain_message: str = "") -> None:
        super().__init__(message)
        self.certain_message = certain_message
        """What sh prints, if the error is certainly the script's and not a limit of this parser."""


class IncompleteScriptError(ShellSyntaxError):
    """Raised for a script that more lines could complete."""

    def __init__(self, expected: str) -> None:
        super().__init__(f"syntax error: unexpected end of file (expecting {expected})")
        if expected in ('"', "'"):
            self.certain_message = "syntax error: unterminated quoted string"
        elif expected in ("do", "done", "then", "fi", "esac", "}"):
            self.certain_message = f'syntax error: unexpected end of file (expecting "{expected}")'


class ShellError(K8sCourseError):
    """An expansion failed, which ends a non-interactive shell."""


class WordPart(NamedTuple):
    """A part of a word and its quoting."""

    text: str
    quoting: str
    expands: bool = False
    """Whether the text is one substitution, such as `$NAME` or `$(date)`."""


Word = tuple[WordPart, ...]


class Token(NamedTuple):
    """A word (including a here-document body) or an operator such as && or a newline."""

    operator: str
    parts: Word = ()
    end: int = 0
    """For a newline, the position of the next command in the script."""

    @property
    def keyword(self) -> str:
        """The word's text if it is entirely unquoted, otherwise ""."""
        return self.parts[0].text if len(self.parts) == 1 and self.parts[0].quoting == PLAIN else ""

    @property
    def text(self) -> str:
        """The operator, or the unexpanded word without its quotes."""
        return self.operator or "".join(part.text for part in self.parts)


def unescape(text: str) -> str:
    """Interpret backslash escapes, as `echo -e` does."""

    def character(match: re.Match[str]) -> str:
        if match[1]:
            return _ESCAPES[match[1]]
        return bytes([int(match[2], 16) if match[2] else int(match[3], 8) & 255]).decode(errors="surrogateescape")

    return _ESCAPE.sub(character, text)


def tokens(text: str) -> list[Token]:
    """Tokenize a script. Raises ShellSyntaxError."""
    found: list[Token] = []
    here_documents: list[int] = []
    position = 0
    while (position := _match_end(_BLANK, text, position)) < len(text):
        if text.startswith("((", position) and text.endswith("))", 0, end := _closing_bracket(text, position)):
            found.append(Token("((", (WordPart(text[position + 2 : end - 2], SINGLE),)))
            position = end
        elif match := _OPERATOR.match(text, position):
            position = match.end()
            if text.startswith(("<>", "<&"), match.start()):
                raise UnsupportedScriptError(f"the redirection {text[match.start() : position + 1]}")
            if match[0] in ("<<", "<<-"):
                here_documents.append(len(found))
            while match[0] == "\n" and here_documents:
                position = _take_here_document(text, position, found, here_documents.pop(0))
            found.append(Token(match[0], end=position))
        else:
            # In a regular expression, parentheses and bars are part of the word.
            ends = " \t\n" if found and found[-1].keyword == "=~" else _WORD_END
            parts, position = _word(text, position, ends)
            found.append(Token("", parts))
    if here_documents:
        raise IncompleteScriptError("a here-document")
    return found


def parse_word(text: str) -> Word:
    """Parse all of *text* as one word."""
    return _word(text, 0, "")[0]


def _match_end(pattern: re.Pattern[str], text: str, position: int) -> int:
    match = pattern.match(text, position)
    return match.end() if match else position


def _word(text: str, position: int, ends: str) -> tuple[Word, int]:
    parts: list[WordPart] = []
    if ends and text.startswith("<(", position):
        end = _closing_bracket(text, position + 1)
        return (WordPart(text[position:end], DOUBLE, expands=True),), end
    while position < len(text) and (character := text[position]) not in ends:
        if character == "'":
            end = _find(text, "'", position + 1) + 1
            parts.append(WordPart(text[position + 1 : end - 1], SINGLE))
        elif character == '"':
            quoted, end = _double_quoted(text, position + 1, '"')
            parts += quoted
        elif character == "\\":
            end = position + 2
            if end > len(text):
                raise IncompleteScriptError("a line after the backslash")
            if text[position + 1] != "\n":
                parts.append(WordPart(text[position + 1], SINGLE))
        elif character == "$" and (match := _ANSI_STRING.match(text, position)):
            end = match.end()
            parts.append(WordPart(unescape(match[1].replace("\\'", "'")), SINGLE))
        else:
            part, end = _substitution_or_literal(text, position, PLAIN)
            parts.append(part)
        position = end
    return tuple(parts), position


def _substitution_or_literal(text: str, position: int, quoting: str) -> tuple[WordPart, int]:
    if text[position] == "`":
        end = _find(text, "`", position + 1)
        return WordPart(f"$({text[position + 1 : end]} )", quoting, expands=True), end + 1
    if text.startswith(("$(", "${"), position):
        end = _closing_bracket(text, position + 1)
    elif (end := _match_end(_VARIABLE, text, position)) == position:
        end = _match_end(_LITERAL if quoting == PLAIN else _QUOTED_LITERAL, text, position)
        return WordPart(text[position:end], quoting), end
    return WordPart(text[position:end], quoting, expands=True), end


def _double_quoted(text: str, position: int, quote: str) -> tuple[Word, int]:
    """Parse up to the closing *quote*, or to the end of a here-document if *quote* is empty."""
    parts: list[WordPart] = []
    while (character := text[position : position + 1]) != quote:
        if not character:
            raise IncompleteScriptError(quote)
        if character == "\\" and (escaped := text[position + 1 : position + 2]) and escaped in f"\\`$\n{quote}":
            part, position = WordPart(escaped.strip("\n"), DOUBLE), position + 2
        else:
            part, position = _substitution_or_literal(text, position, DOUBLE)
        parts.append(part)
    return tuple(parts) or (WordPart("", DOUBLE),), position + 1


def _take_here_document(text: str, position: int, found: list[Token], index: int) -> int:
    """Read the here-document body at *position* for the << token at *index*, and return the position after it."""
    if index + 1 >= len(found) or found[index + 1].operator:
        raise ShellSyntaxError("syntax error: << needs a delimiter")
    delimiter = found[index + 1].text
    lines: list[str] = []
    while position < len(text):
        end = text.find("\n", position) + 1 or len(text)
        line, position = text[position:end], end
        line = line.lstrip("\t") if found[index].operator == "<<-" else line
        if line.strip() == delimiter:
            body = "".join(lines)
            # A quoted delimiter (<<'EOF') disables expansion.
            parts = _double_quoted(body, 0, "")[0] if found[index + 1].keyword else (WordPart(body, SINGLE),)
            found[index : index + 2] = Token(HERE), Token("", parts)
            return position
        lines.append(line)
    raise IncompleteScriptError(delimiter)


def _find(text: str, mark: str, position: int) -> int:
    end = text.find(mark, position)
    if end < 0:
        raise IncompleteScriptError(mark)
    return end


def _closing_bracket(text: str, position: int) -> int:
    """Return the position after the bracket that closes the one at *position*."""
    opening = text[position]
    closing = ")" if opening == "(" else "}"
    position += 1
    while position < len(text):
        character = text[position]
        if character == closing:
            return position + 1
        if character == opening:
            position = _closing_bracket(text, position)
        elif character == '"':
            position = _double_quoted(text, position + 1, '"')[1]
        elif character == "'" and opening == "(":
            position = _find(text, "'", position + 1) + 1
        else:
            position += 2 if character == "\\" else 1
    raise IncompleteScriptError(closing)
