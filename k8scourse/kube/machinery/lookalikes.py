"""Finds the characters that word processors and web pages put in place of spaces, quotation marks and hyphens."""

import re

_SPACES = "\u00a0\u2002\u2003\u2007\u2009\u200b\u202f\ufeff"
_QUOTES = "\u2018\u2019\u201c\u201d\u201e"
_DASHES = "\u2011\u2013\u2014\u2212"

# Inside a value or a comment, these characters are ordinary text.
_IN_YAML = re.compile(
    rf"(?: |- )*(?:(?P<start>[{_SPACES}{_QUOTES}{_DASHES}])|-(?P<after_hyphen>[{_SPACES}])"
    rf"|[\w./-]+:(?:(?P<after_colon>[{_SPACES}])| +\[?(?P<value>[{_SPACES}{_QUOTES}])))"
)
_BLOCK_SCALAR = re.compile(r"[:-] +[|>][+\d-]* *(#.*)?$")
_QUOTED_OR_COMMENT = re.compile(r"""'[^']*'|"(?:[^"\\]|\\.)*"|(?<!\S)#.*""")
_IN_COMMAND = re.compile(rf"[{_SPACES}]|(?<![^\s=])[{_QUOTES}]|(?<!\S)[{_DASHES}](?=\S)")


def lookalike_in_yaml(text: str) -> tuple[int, str] | None:
    """Return the 1-based line of the first such character that stands where YAML expects syntax, and a clause."""
    block_indent = None
    for number, line in enumerate(text.removeprefix("\ufeff").split("\n"), 1):
        indent = len(line) - len(line.lstrip(" "))
        if block_indent is not None and (indent > block_indent or not line.strip(" ")):
            continue
        block_indent = indent if _BLOCK_SCALAR.search(line) else None
        if match := _IN_YAML.match(line):
            return number, _describe(match[match.lastgroup or 0])
    return None


def lookalike_in_command(line: str) -> str:
    """Return a clause about the first such character outside quotation marks, or ""."""
    match = _IN_COMMAND.search(_QUOTED_OR_COMMENT.sub("x", line))
    return _describe(match[0]) if match else ""


def _describe(character: str) -> str:
    if character in _QUOTES:
        straight = "'" if character in "\u2018\u2019" else '"'
        return f"there is a curly quotation mark, `{character}`: type `{straight}` in its place"
    if character in _DASHES:
        return f"there is a long dash, `{character}`: type one or two hyphens, `-`, in its place"
    name = "a no-break space" if character in "\u00a0\u2007\u202f" else "an unusual or invisible space"
    return f"there is {name} (U+{ord(character):04X}): type ordinary spaces in place of all of them"
