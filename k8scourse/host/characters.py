"""Decides which characters of other people's text are unsafe in a terminal, a table or a page.

`str.isprintable` is too strict for that. It rejects the spaces, joiners and direction marks that ordinary French,
Japanese, Persian and Hebrew text has.
"""

import re

UNSAFE_CHARACTER = re.compile(
    "[\x00-\x1f\x7f-\x9f]"  # Control characters, which include the tab and the newline.
    "|[\ud800-\udfff\ufffe\uffff]"  # These are not characters, and UTF-8 or XML cannot hold them.
    "|[\u2028\u2029]"  # Line and paragraph separators.
    "|[\u202d\u202e]"  # Direction overrides, which reverse the letters that follow.
    # An embedding or an isolate that is not closed would reorder the text after this one.
    "|[\u202a\u202b](?![^\u202a\u202b\n]*\u202c)"
    "|[\u2066-\u2068](?![^\u2066-\u2068\n]*\u2069)"
)

_CONTROL_CODE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]|\r(?!\n)")


def escape_controls(text: str) -> str:
    """Return lines of text in which each control code is visible, and does nothing. kubectl also writes ESC as `^[`."""
    return _CONTROL_CODE.sub(lambda code: "^[" if code[0] == "\x1b" else ascii(code[0])[1:-1], text)


def is_safe_line(text: str) -> bool:
    """Return whether *text* is a single line that can be shown as it is."""
    return not UNSAFE_CHARACTER.search(text)
