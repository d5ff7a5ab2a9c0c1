"""Parses file modes for --chmod and chmod, such as 755, u=rwx,go=rx and +x.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert_copy.go; tonistiigi/dchapes-mode
"""

import re

from k8scourse.errors import K8sCourseError

_CLAUSE = re.compile(r"([ugoa]*)((?:[-+=][rwxXstugo]*)+)")
_ACTION = re.compile(r"([-+=])([rwxXstugo]*)")
_BITS = {"r": 0o444, "w": 0o222, "x": 0o111}
_WHO = {"u": 0o4700, "g": 0o2070, "o": 0o1007}


class InvalidModeError(K8sCourseError):
    """Raised for a mode that is neither octal nor symbolic. ``str()`` returns BuildKit's message."""


def read_mode(text: str) -> int | None:
    """Return the value of an octal mode, or None for a valid symbolic mode. Raises InvalidModeError."""
    if re.fullmatch("[0-7]+", text) and int(text, 8) <= 0o7777:
        return int(text, 8)
    if re.match(r"[-+]?\d", text):
        raise InvalidModeError(f"invalid chmod parameter: '{text}'. it should be octal string and between 0 and 07777")
    if not all(_CLAUSE.fullmatch(clause) for clause in text.split(",")):
        raise InvalidModeError(f"invalid mode: {text}")
    return None


def apply_chmod(text: str, mode: int, *, directory: bool = False) -> int:
    """Return *mode* after applying `chmod text`, ignoring the umask."""
    stated = read_mode(text)
    if stated is not None:
        return stated
    for clause in text.split(","):
        match = _CLAUSE.fullmatch(clause)
        who, actions = (match[1], match[2]) if match else ("", "")
        mask = sum(_WHO[letter] for letter in set("ugo" if not who or "a" in who else who))
        for sign, letters in _ACTION.findall(actions):
            bits = _bits(letters, mode, directory) & mask
            if sign == "+":
                mode |= bits
            elif sign == "-":
                mode &= ~bits
            else:
                mode = (mode & ~mask) | bits
    return mode


def _bits(letters: str, mode: int, directory: bool) -> int:
    bits = 0
    for letter in letters:
        if letter in _BITS:
            bits |= _BITS[letter]
        elif letter == "X":
            bits |= 0o111 if directory or mode & 0o111 else 0
        elif letter == "s":
            bits |= 0o6000
        elif letter == "t":
            bits |= 0o1000
        else:
            shift = {"u": 6, "g": 3, "o": 0}[letter]
            bits |= (mode >> shift & 7) * 0o111
    return bits
