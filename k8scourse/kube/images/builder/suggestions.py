"""Spelling suggestions for unknown names.

Source: moby/buildkit util/suggest/error.go
"""

from collections.abc import Iterable

from k8scourse.kube.machinery.text import edit_distance

_DISTANCE_LIMIT = 3
"""A suggestion must have a smaller edit distance than this."""


def nearest(word: str, options: Iterable[str], *, case_sensitive: bool = True) -> str:
    """Return the first option closest to *word*, or "" if none is close or one matches exactly."""
    target = word if case_sensitive else word.lower()
    found, distance = "", _DISTANCE_LIMIT
    for option in options:
        candidate = option if case_sensitive else option.lower()
        if candidate == target:
            return ""
        if abs(len(target) - len(candidate)) >= _DISTANCE_LIMIT:
            continue
        away = edit_distance(target, candidate)
        if away < distance:
            found, distance = candidate if case_sensitive else _match_case(candidate, word), away
    return found


def suggest(message: str, word: str, options: Iterable[str], *, case_sensitive: bool = True) -> str:
    """Append a "did you mean" suggestion to *message*, if there is one."""
    found = nearest(word, options, case_sensitive=case_sensitive)
    return f"{message} (did you mean {found}?)" if found else message


def _match_case(option: str, like: str) -> str:
    if like == like.lower():
        return option.lower()
    return option.upper() if like == like.upper() else option
