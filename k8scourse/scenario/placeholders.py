"""Expands the placeholders ``${Kind/name:path}``, ``${response:path}`` and ``${repeat:TEXT:N}``.

Shell and Dockerfile variables such as ``${VAR}`` and ``${VAR:-default}`` are left unchanged.
"""

import json
import re
from collections.abc import Callable
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.scenario.values import show

ReferenceResolver = Callable[[str, str], Any]
"""Resolves a target (``Kind/name``, ``Kind/namespace/name`` or a response name) and a field path to a value."""

_PATH = r"""[A-Za-z\[](?:[^${}:'"]|'[^']*'|"[^"]*")*"""
_PLACEHOLDER = re.compile(
    r"\$\{repeat:(?P<text>(?:(?!\$\{).)+?):(?P<times>[0-9]+)\}"
    rf"|\$\{{(?P<target>[A-Za-z][A-Za-z0-9._-]*(?:/[^/{{}}\s]+){{0,2}}):(?P<path>{_PATH})\}}",
    re.DOTALL,
)
_MAX_LENGTH = 16 * 1024 * 1024


class PlaceholderError(K8sCourseError, ValueError):
    """Raised if a placeholder refers to an unknown object, response or field."""


def fill(value: Any, resolve: ReferenceResolver) -> Any:
    """Return a copy of *value* with the placeholders in its strings and keys expanded.

    A string that consists of a single reference becomes the field's value, keeping its type. In longer strings and in
    keys, the value is converted to a string.

    Raises:
        PlaceholderError: If a reference cannot be resolved or a repetition exceeds 16 MiB.
    """
    if isinstance(value, str):
        return _fill_text(value, resolve) if "${" in value else value
    if isinstance(value, dict):
        return {_as_text(fill(key, resolve)): fill(item, resolve) for key, item in value.items()}
    if isinstance(value, list):
        return [fill(item, resolve) for item in value]
    return value


def _fill_text(text: str, resolve: ReferenceResolver) -> Any:
    whole = _PLACEHOLDER.fullmatch(text)
    if whole is not None:
        return _replacement(whole, resolve)
    return _PLACEHOLDER.sub(lambda match: _as_text(_replacement(match, resolve)), text)


def _replacement(match: re.Match[str], resolve: ReferenceResolver) -> Any:
    if match["times"] is None:
        return resolve(match["target"], match["path"])
    times = int(match["times"])
    if len(match["text"]) * times > _MAX_LENGTH:
        raise PlaceholderError(f"{show(match[0], 80)} is longer than {_MAX_LENGTH} characters")
    return match["text"] * times


def _as_text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
