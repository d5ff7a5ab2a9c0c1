"""The mounts of RUN --mount=type=cache,target=/root/.npm.

Source: moby/buildkit frontend/dockerfile/instructions/commands_runmount.go
"""

import csv
import re
from collections.abc import Callable
from typing import NamedTuple

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.suggestions import suggest

_TYPES = ("bind", "cache", "tmpfs", "secret", "ssh")
_SHARING = ("shared", "private", "locked")
_KEY_ALIASES = {"src": "source", "dst": "target", "destination": "target", "ro": "readonly", "rw": "readwrite"}
_KEYS = (
    *("type", "from", "source", "target", "readonly", "id", "sharing", "required", "size", "mode", "uid", "gid"),
    *("src", "dst", "destination", "ro", "rw", "readwrite", "env"),
)
_BOOLEAN_KEYS = ("readonly", "readwrite", "required")
_TRUE = ("1", "t", "T", "true", "TRUE", "True")
_FALSE = ("0", "f", "F", "false", "FALSE", "False")


class Mount(NamedTuple):
    """A parsed --mount option."""

    kind: str = "bind"
    stage: str = ""
    source: str = ""
    target: str = ""
    read_only: bool = True
    name: str = ""
    """The id of a secret."""


def read_mount(text: str, expand: Callable[[str], str] | None) -> Mount:
    """Parse a --mount value. Without *expand*, check only the parts that allow no variables. Raises BuildError."""
    found: dict[str, str] = {}
    for field in next(csv.reader([text]), []):
        key, mark, value = field.partition("=")
        key = key.lower()
        if not mark:
            if expand is None:
                continue
            if _KEY_ALIASES.get(key, key) not in _BOOLEAN_KEYS:
                raise BuildError(f"invalid field '{field}' must be a key=value pair")
            value = "true"
        elif expand is not None:
            value = expand(value)
        elif key == "from" and "$" in value[:-1]:
            raise BuildError("'from' doesn't support variable expansion, define alias stage instead")
        elif key != "from":
            continue
        if key not in _KEYS:
            raise BuildError(suggest(f"unexpected key '{key}' in '{field}'", key, _KEYS))
        _check(key, value, found.get("type", "bind"))
        found[_KEY_ALIASES.get(key, key)] = value.lower() if key in ("type", "sharing") else value
    return _mount(found)


def _check(key: str, value: str, kind: str) -> None:
    if key == "type" and value.lower() not in _TYPES:
        raise BuildError(suggest(f'unsupported mount type "{value}"', value, _TYPES))
    if key == "sharing" and value.lower() not in _SHARING:
        raise BuildError(suggest(f'unsupported sharing value "{value}"', value, _SHARING))
    if key == "required" and kind not in ("secret", "ssh"):
        raise BuildError(f"unexpected key '{key}' for mount type '{kind}'")
    if key == "size" and kind != "tmpfs":
        raise BuildError(f"unexpected key '{key}' for mount type '{kind}'")
    if _KEY_ALIASES.get(key, key) in _BOOLEAN_KEYS and value not in (*_TRUE, *_FALSE):
        raise BuildError(f"invalid value for {key}: {value}")
    if key == "mode" and not re.fullmatch("[0-7]+", value):
        raise BuildError(f"invalid value {value} for mode")
    if key in ("uid", "gid") and not value.isdecimal():
        raise BuildError(f"invalid value {value} for {key}")


def _mount(found: dict[str, str]) -> Mount:
    kind = found.get("type", "bind")
    for key in ("mode", "uid", "gid"):
        if key in found and kind not in ("secret", "ssh", "cache"):
            raise BuildError(f'{key} not allowed for "{kind}" type mounts')
    if kind == "secret" and found.get("from"):
        raise BuildError("secret mount should not have a from")
    if kind == "secret" and len(found) > 1 and not any(found.get(key) for key in ("source", "target", "id")):
        raise BuildError("invalid secret mount. one of source, target required")
    if found.get("sharing") and kind != "cache":
        raise BuildError(f"invalid cache sharing set for {kind} mount")
    read_only = kind not in ("cache", "tmpfs")
    if "readonly" in found:
        read_only = found["readonly"] in _TRUE
    if "readwrite" in found:
        read_only = found["readwrite"] not in _TRUE
    name = found.get("id") or found.get("source", "").rpartition("/")[2]
    return Mount(kind, found.get("from", ""), found.get("source", ""), found.get("target", ""), read_only, name)
