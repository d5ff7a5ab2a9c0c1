"""Records the reads of annotations, and looks up their readers in `annotation_consumers`."""

from collections.abc import Callable, Mapping
from difflib import get_close_matches
from typing import Any

from k8scourse.kube.component_helpers.annotation_consumer import ANY, TEMPLATE, Consumer
from k8scourse.kube.component_helpers.annotation_consumers import CONSUMERS, LABELS
from k8scourse.simulation.journal import Subject

# Matches a single typo, but not a different key with the same prefix.
_SIMILARITY_CUTOFF = 0.85
# Stricter, because a tool's prefix also covers valid keys that are not listed here.
_PREFIX_TYPO_CUTOFF = 0.97

ReadListener = Callable[[str, Subject, str], object]
"""A callback that records (reader, object, field path) in the journal."""


def ignore_read(_reader: str, _subject: Subject, _field: str) -> None:
    """Do nothing. A ReadListener for callers without a journal."""


def annotation_path(key: str) -> str:
    """Return the field path of an annotation."""
    return f"metadata.annotations['{key}']"


def read_annotation(obj: Mapping[str, Any], kind: str, key: str, reader: str, on_read: ReadListener) -> str | None:
    """Return an annotation's value, or None, and call *on_read* if the key is present.

    Components should read user-set annotations through this function so that the journal records the read.
    """
    # The callback keeps this module independent of the journal.
    metadata = obj["metadata"]
    value = (metadata.get("annotations") or {}).get(key)
    if value is not None:
        on_read(reader, (kind, metadata.get("namespace") or "", metadata.get("name") or ""), annotation_path(key))
    return value


def find_consumers(key: str) -> tuple[Consumer, ...]:
    """Return the consumers of *key* on any kind, preferring exact matches to prefixes."""
    found = [consumer for consumer in CONSUMERS if consumer.matches_key(key)]
    if exact := tuple(one for one in found if one.key == key):
        return exact
    return () if found and _closest_key(key, _PREFIX_TYPO_CUTOFF) else tuple(found)


def consumers_of(key: str, kind: str) -> tuple[Consumer, ...]:
    """Return the consumers of *key* on *kind*, which may be TEMPLATE for a pod template."""
    # Pods inherit template annotations, so pod consumers apply too.
    kinds = {ANY, kind, "Pod"} if kind == TEMPLATE else {ANY, kind}
    return tuple(consumer for consumer in find_consumers(key) if kinds.intersection(consumer.kinds))


def label_note(key: str) -> str:
    """Return a note if *key* is meaningful only as a label, and otherwise ""."""
    return next((note for start, note in LABELS.items() if key.startswith(start)), "")


def suggest_key(key: str) -> str:
    """Return the known key that *key* probably misspells, or ""."""
    return "" if find_consumers(key) else _closest_key(key, _SIMILARITY_CUTOFF)


def _closest_key(key: str, cutoff: float) -> str:
    # Prefix patterns are not useful suggestions.
    keys = [consumer.key for consumer in CONSUMERS if "*" not in consumer.key]
    return next(iter(get_close_matches(key, keys, n=1, cutoff=cutoff)), "")
