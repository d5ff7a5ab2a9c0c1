"""The format strings of printf and awk."""

import re
import shlex
from collections import deque

from k8scourse.kube.shell.limits import join
from k8scourse.kube.shell.words import UnsupportedScriptError, unescape

_DIRECTIVE = re.compile(r"(%[-+ #0]{0,5}[0-9]{0,4}(?:\.[0-9]{0,4})?.?)", re.DOTALL)
_DECIMAL = re.compile(r"\s*+[-+]?(?:0*+[0-7]|[1-9][0-9]*+|0++)")
NUMBER = re.compile(r"\s*+[-+]?(?:[0-9]++\.?[0-9]*+|\.[0-9]++)(?:[eE][-+]?[0-9]++)?\s*+")


def leading_number(text: str) -> float:
    """Return the number at the start of *text*, or 0."""
    match = NUMBER.match(text)
    return float(match[0]) if match else 0.0


def format_values(form: str, values: deque[str], *, converts_text: bool = True) -> str:
    """Apply a format once, removing the values that it uses. Raises UnsupportedScriptError.

    With *converts_text*, any text counts as the number at its start, as in awk.
    """
    parts = enumerate(_DIRECTIVE.split(form))
    return join(_convert(part, values, converts_text) if index % 2 else part for index, part in parts)


def _convert(directive: str, values: deque[str], converts_text: bool) -> str:
    if directive == "%%":
        return "%"
    value, kind = values.popleft() if values else "", directive[-1]
    if kind in "sbcq":
        text = {"s": value, "b": unescape(value), "c": value[:1], "q": shlex.quote(value)}[kind]
        return f"{directive[:-1]}s" % text
    is_plain = _DECIMAL.fullmatch(value) if kind in "diuxXo" else NUMBER.fullmatch(value)
    if value and not (is_plain or converts_text):
        raise UnsupportedScriptError(f"printf {directive} with the value {value}")
    if kind in "diuxXo":
        return directive % int(value if value.isdecimal() else leading_number(value))
    if kind in "feEgG":
        return directive % leading_number(value)
    raise UnsupportedScriptError(f"printf {directive}")


def human_size(size: int) -> str:
    """Format a number of bytes as BusyBox does for the option -h."""
    power = min(max(size.bit_length() - 1, 0) // 10, 4)
    return f"{size / 1024**power:.1f}{' KMGT'[power]}" if power else str(size)
