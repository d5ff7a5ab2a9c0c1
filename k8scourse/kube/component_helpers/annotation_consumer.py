"""The description of an annotation's consumer, and validators for annotation values."""

import re
from collections.abc import Callable
from ipaddress import ip_network
from typing import Literal, NamedTuple

ANY = "any"
TEMPLATE = "PodTemplate"
"""A pseudo-kind for pod template metadata, which pods inherit."""

Role = Literal["reads", "writes", "ignores"]
""" "reads": the value affects behavior; "writes": the program stores state there; "ignores": the key is obsolete."""


class Consumer(NamedTuple):
    """A program's use of an annotation key, or of a key prefix if *key* ends in ``*``."""

    key: str
    reader: str
    """The program that uses the key, or formerly used it."""
    effect: str
    kinds: tuple[str, ...] = (ANY,)
    values: str = ""
    """A description of the valid values, or "" if any string is valid."""
    accepts: Callable[[str], bool] | None = None
    """A validator for values, or None if any string is valid."""
    simulated: bool = True
    """Whether the annotation's effect is simulated."""
    role: Role = "reads"
    third_party: bool = False
    """Whether the program is installed separately from Kubernetes."""

    def matches_key(self, key: str) -> bool:
        """Return whether *key* matches this consumer's key or prefix."""
        return key.startswith(self.key[:-1]) if self.key.endswith("*") else key == self.key


def is_int32(value: str) -> bool:
    """Return whether *value* is an int32 without a plus sign or leading zeros (pkg/apis/core/helper/helpers.go)."""
    # int() alone would also accept `+5`, `007` and whitespace.
    return bool(re.fullmatch(r"0|-?[1-9][0-9]*", value)) and -(2**31) <= int(value) < 2**31


def is_true(value: str) -> bool:
    """Return whether *value* is exactly "true"."""
    return value == "true"


def is_boolean(value: str) -> bool:
    """Return whether *value* is exactly "true" or "false"."""
    return value in ("true", "false")


def is_go_boolean(value: str) -> bool:
    """Return whether Go's strconv.ParseBool, which most consumers use, accepts *value*."""
    return value in ("1", "t", "T", "TRUE", "true", "True", "0", "f", "F", "FALSE", "false", "False")


def is_path(value: str) -> bool:
    """Return whether *value* is an absolute path."""
    return value.startswith("/")


def is_url(value: str) -> bool:
    """Return whether *value* is an HTTP or HTTPS URL."""
    return value.startswith(("http://", "https://"))


def is_cidr_list(value: str) -> bool:
    """Return whether *value* is a comma-separated list of CIDR ranges."""
    try:
        # Like Go's parser, accept host bits, as in 10.0.0.1/8.
        return all("/" in part and ip_network(part.strip(), strict=False) for part in value.split(","))
    except ValueError:
        return False
