"""Sanitization of untrusted strings for display, storage and file names."""

import hashlib
import json
import re
import unicodedata
from typing import Any

from k8scourse.host.characters import UNSAFE_CHARACTER
from k8scourse.host.filenames import is_portable

_SAFE_NAME = re.compile(r"[a-z0-9][a-z0-9._-]{0,79}")
_HASH_SUFFIX = re.compile(r"-[0-9a-f]{12}$")
_UNSAFE_CHARACTERS = re.compile(r"[^A-Za-z0-9._-]+")
_WHITESPACE = {"\t": " ", "\n": "\n", "\u2028": "\n", "\u2029": "\n"}
_FORMULA_PREFIXES = ("=", "+", "-", "@")
_CANONICAL = json.JSONEncoder(sort_keys=True, separators=(",", ":"), allow_nan=False)


def label(name: str) -> str:
    """Normalize *name* to NFC and escape unsafe characters, keeping distinct names distinct.

    File names can contain invalid UTF-8 or terminal control codes, and macOS decomposes accented characters.
    """
    text = unicodedata.normalize("NFC", name).replace("\\", "\\\\")
    return UNSAFE_CHARACTER.sub(lambda found: f"\\u{{{ord(found[0]):x}}}", text)


def printable(text: str) -> str:
    """Replace unsafe characters with U+FFFD and tabs with spaces. Line ends become newlines."""
    if text.replace("\n", "").isprintable():
        return text  # Fast path for the common case.
    return UNSAFE_CHARACTER.sub(lambda found: _WHITESPACE.get(found[0], "\ufffd"), text.replace("\r\n", "\n"))


def file_name(name: str) -> str:
    """Return a portable file name for *name* that is unique even on case-insensitive file systems.

    Unsafe names get a hash suffix. So do names that already look hashed, to prevent collisions.
    """
    if _SAFE_NAME.fullmatch(name) and ".." not in name and is_portable(name) and not _HASH_SUFFIX.search(name):
        return name
    digest = hashlib.sha256(name.encode("utf-8", "surrogatepass")).hexdigest()[:12]
    unaccented = "".join(sign for sign in unicodedata.normalize("NFD", name) if not unicodedata.combining(sign))
    hashed = f"{_UNSAFE_CHARACTERS.sub('_', unaccented).strip('._-')[:40].lower() or 'learner'}-{digest}"
    return hashed if is_portable(hashed) else f"learner-{hashed}"


def escape_formula(text: str) -> str:
    """Prefix *text* with an apostrophe if a spreadsheet could interpret it as a formula."""
    risky = text.lstrip().startswith(_FORMULA_PREFIXES) or text.startswith(("\t", "\r"))
    return f"'{text}" if risky else text


def canonical_json(value: Any) -> str:
    """Serialize *value* as deterministic ASCII JSON with sorted keys and no spaces."""
    return _CANONICAL.encode(value)


def digest(value: Any) -> str:
    """Return the hexadecimal SHA-256 digest of the canonical JSON of *value*."""
    return hashlib.sha256(canonical_json(value).encode()).hexdigest()
