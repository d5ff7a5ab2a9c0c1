"""POSIX regular expressions on RE2, whose matching time is linear even for hostile patterns."""

import re
from collections.abc import Callable, Iterator
from typing import cast

from k8scourse.kube.machinery.go_regexp import PatternError, compile_pattern
from k8scourse.kube.shell.limits import Budget, join
from k8scourse.kube.shell.words import UnsupportedScriptError

_ELEMENT = re.compile(r"\[\^?\]?(?:\[:\w+:\]|[^\]])*+\]|\\.|.", re.DOTALL)
_MAX_LENGTH = 2000
_OPERATORS = "+?|(){}"
"""The characters that are operators in an extended expression, and in a basic one only after a backslash."""
_ESCAPES = {"<": r"\b", ">": r"\b", "n": r"\n", "t": r"\t", **{letter: f"\\{letter}" for letter in "wWsSbB"}}
_BRACE = re.compile(r"\{(\d+,?\d*|,\d+)\}")


def translate(text: str, *, extended: bool, has_escapes: bool = True) -> str:
    r"""Convert a basic or extended regular expression to RE2 syntax. Raises UnsupportedScriptError.

    With *has_escapes*, `\n` and `\t` are control characters, as in sed and awk but not in grep.
    """
    if len(text) > _MAX_LENGTH:
        raise UnsupportedScriptError(f"a regular expression of more than {_MAX_LENGTH} characters")
    elements: list[str] = _ELEMENT.findall(text)
    if not extended:
        elements = [one[1:] or f"\\{one}" if one[-1] in _OPERATORS else one for one in elements]
    parts: list[str] = []
    for index, element in enumerate(elements):
        is_start = not parts or parts[-1] in ("(", "|")
        is_end = elements[index + 1 : index + 2] in ([], [")"], ["|"])
        is_repetition = element in ("*", "+", "?", "{")
        lacks_operand = is_start or parts[-1] in ("^", "$", r"\b", r"\B")
        # In a basic expression, these are ordinary characters where they would make no sense as operators.
        is_literal = {"^": not is_start, "$": not is_end, "*": is_start or parts[-1:] == ["^"]}
        if not extended and is_literal.get(element):
            parts.append(f"\\{element}")
            continue
        # RE2 reads a second repetition operator as a request for the shortest match.
        if is_repetition and (lacks_operand or parts[-1] in ("*", "+", "?", "}")):
            raise UnsupportedScriptError(f"the regular expression {text}")
        if element == "{" and not _BRACE.match("".join(elements[index : index + 12])):
            raise UnsupportedScriptError(f"the regular expression {text}")
        if element == "," and parts[-1:] == ["{"]:
            parts.append("0")
        parts.append(_convert(element, has_escapes=has_escapes))
    return "".join(parts)


def _convert(element: str, *, has_escapes: bool) -> str:
    """Convert a bracket expression, an escape sequence or a character."""
    if len(element) > 1 and element[0] == "[":
        # A backslash is an ordinary character in a bracket expression.
        return re.sub(r"\\[nt]?", lambda match: match[0] if match[0][1:] and has_escapes else f"\\{match[0]}", element)
    if len(element) == 1 or not (element[1].isalnum() or element[1] in "<>`'"):
        return element
    if element[1] not in _ESCAPES or (element[1] in "nt" and not has_escapes):
        raise UnsupportedScriptError(f"{element} in a regular expression")
    return _ESCAPES[element[1]]


def pattern(text: str, *, extended: bool = False, ignores_case: bool = False) -> re.Pattern[str]:
    """Compile a POSIX expression. Raises UnsupportedScriptError, also for backreferences."""
    return compile_re2(translate(text, extended=extended), ignores_case=ignores_case, longest=True)


def compile_re2(text: str, *, ignores_case: bool = False, longest: bool = False) -> re.Pattern[str]:
    """Compile an expression in RE2's syntax, which is a subset of Perl's. Raises UnsupportedScriptError."""
    try:
        if len(text) > 2 * _MAX_LENGTH:
            raise UnsupportedScriptError(f"a regular expression of more than {_MAX_LENGTH} characters")
        return cast("re.Pattern[str]", compile_pattern("(?i)" * ignores_case + text, longest=longest))
    except PatternError as error:
        raise UnsupportedScriptError(f"the regular expression {text}") from error


def matches(regex: re.Pattern[str], text: str, budget: Budget) -> Iterator[re.Match[str]]:
    """Yield all matches, except empty ones that touch the previous match."""
    end = -1
    for match in regex.finditer(text):
        budget.spend_on_data(0.2)
        if match.end() > end:
            yield match
        end = match.end()


def substitute(
    regex: re.Pattern[str], template: str, text: str, selects: Callable[[int], bool], budget: Budget
) -> tuple[str, int]:
    """Replace the matches whose number *selects* accepts, as sed does. Return the text and their count."""
    pieces, parts, end = re.split(r"(\\.|&)", template, flags=re.DOTALL), list[str](), 0
    for number, match in enumerate(matches(regex, text, budget), start=1):
        if selects(number):
            new = join(_reference(piece, match) if index % 2 else piece for index, piece in enumerate(pieces))
            budget.allocate(len(new) + 10 * len(pieces))
            parts.append(text[end : match.start()] + new)
            end = match.end()
    return join([*parts, text[end:]]), len(parts)


def _reference(piece: str, match: re.Match[str]) -> str:
    name = piece[1:] or "0"
    if name in "ULulEcdox" or (name.isdecimal() and int(name) > match.re.groups):
        raise UnsupportedScriptError(f"{piece} in this replacement")
    return match.group(int(name)) or "" if name.isdecimal() else {"n": "\n", "t": "\t", "r": "\r"}.get(name, name)
