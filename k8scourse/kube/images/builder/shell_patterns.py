"""The patterns of ${X#prefix}, ${X%suffix} and ${X/old/new}: * and ?, without brackets.

Source: moby/buildkit frontend/dockerfile/shell/lex.go convertShellPatternToRegex, trimPrefix, trimSuffix
"""

import re

from k8scourse.kube.images.builder.errors import BuildError


def without_prefix(pattern: str, value: str, *, greedy: bool) -> str:
    """Remove the shortest prefix that matches *pattern*, or the longest if *greedy*."""
    match = _compile_pattern(pattern, greedy=greedy).match(value)
    return value[match.end() :] if match else value


def without_suffix(pattern: str, value: str, *, greedy: bool) -> str:
    """Remove the shortest suffix that matches *pattern*, or the longest if *greedy*."""
    expression = _compile_pattern(pattern, greedy=True)
    starts = range(len(value) + 1) if greedy else range(len(value), -1, -1)
    for start in starts:
        if expression.fullmatch(value, start):
            return value[:start]
    return value


def replace_pattern(pattern: str, text: str, value: str, *, every: bool) -> str:
    """Replace the first match of *pattern* in *value* with *text*, or all matches if *every*."""
    return _compile_pattern(pattern, greedy=True).sub(lambda _: text, value, count=0 if every else 1)


def count_matches(pattern: str, value: str) -> int:
    """Return how many matches `replace_pattern` would replace with *every*."""
    return len(_compile_pattern(pattern, greedy=True).findall(value))


def _compile_pattern(pattern: str, *, greedy: bool) -> re.Pattern[str]:
    result, position = "", 0
    while position < len(pattern):
        character = pattern[position]
        position += 1
        if character == "*":
            result += ".*" if greedy else ".*?"
        elif character == "?":
            result += "."
        elif character == "\\":
            escaped = pattern[position : position + 1]
            if escaped and escaped in "}/":  # this backslash only escapes a substitution delimiter
                continue
            if not escaped or escaped not in "*?\\":
                raise BuildError(f"invalid pattern ({pattern}) in substitution: invalid escape '\\{escaped}'")
            result += re.escape(escaped)
            position += 1
        else:
            result += re.escape(character)
    return re.compile(result)
