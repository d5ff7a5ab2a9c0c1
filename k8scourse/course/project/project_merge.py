"""Adds what skipped milestones change to the learner's own files, by a three-way merge.

The three sides are `own`, and the reference `before` and `after` those milestones. The merge compares objects and not
lines, because the learner may use other file names, another order and other container names. Where both sides have set
a value, the reference wins, because later goals depend on it.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from typing import Any

from k8scourse.analysis.manifests.yaml_text import edited
from k8scourse.kube.machinery.fieldpath import MISSING, all_fields, get_path
from k8scourse.kube.machinery.yaml import ManifestError, dump_yaml, read_documents

MARK = "# from the course"
"""The comment on each new or changed field."""
_SEPARATOR = "---\n"

_Key = tuple[str, str]
"""The kind and name of an object."""


@dataclass
class Merged:
    """The result of a merge."""

    files: dict[str, str]
    replaced: list[str] = field(default_factory=list)
    """What could not stay as the learner wrote it, such as "image in the Deployment web"."""


def merge_files(own: Mapping[str, str], before: Mapping[str, str], after: Mapping[str, str]) -> Merged:
    """Return the files *own* with the changes from *before* to *after*. An empty text stands for no file."""
    merged = Merged(dict(own))
    objects = _ObjectMerge(_objects(own), _objects(before), _objects(after), merged.replaced)
    for path, text in own.items():
        documents = _documents(path, text)
        values = [objects.merge(document) for document in documents]
        if values == documents:
            continue
        values = [value for value in values if value is not None]
        new_text = None if path.endswith(".json") else edited(text.replace("\r\n", "\n"), values, MARK)
        if new_text is None:
            new_text = _SEPARATOR.join(dump_yaml(value) for value in values)
            merged.replaced.append(f"the layout and comments of {path}")
        merged.files[path] = new_text

    for path, reference in after.items():
        if reference == before.get(path):
            continue
        text = merged.files.get(path, "")
        if _is_manifest(path):
            text = _with_missing_objects(path, text, reference, objects.is_missing)
            if own.get(path) == before.get(path) and _documents(path, text) == _documents(path, reference):
                text = reference  # The learner has written nothing here, so the changes need no marks.
        else:
            text = _merge_lines(text, before.get(path, ""), reference)
            if text is None:
                text = reference
                merged.replaced.append(path)
        merged.files[path] = text
    return merged


class _ObjectMerge:
    """Merges the objects of the three sides, and notes in *replaced* which of the learner's choices it overrides."""

    def __init__(
        self, own: Mapping[_Key, Any], before: Mapping[_Key, Any], after: Mapping[_Key, Any], replaced: list[str]
    ) -> None:
        self._before = before
        self._after = after
        self._replaced = replaced
        self._reference_keys = {key: key for key in own}
        # If each side has exactly one object of a kind that the other lacks, the learner has chosen another name.
        for kind in {kind for kind, _ in before}:
            absent = [key for key in before if key[0] == kind and key not in own]
            extra = [key for key in own if key[0] == kind and key not in before and key not in after]
            if len(absent) == len(extra) == 1:
                self._reference_keys[extra[0]] = absent[0]

    def is_missing(self, key: _Key) -> bool:
        """Return whether the milestones add or change an object that the learner does not have."""
        return key not in self._reference_keys.values() and self._before.get(key) != self._after[key]

    def merge(self, document: Any) -> Any:
        """Return the new value of one of the learner's documents, or None if the milestones remove it."""
        if _is_list(document):
            items = [self._merge_object(item) for item in document["items"]]
            return {**document, "items": [item for item in items if item is not None]}
        return self._merge_object(document)

    def _merge_object(self, own: Any) -> Any:
        kind, name = _key(own)
        key = self._reference_keys[kind, name]
        conflicts: list[str] = []
        value = _merge_value(own, self._before.get(key, MISSING), self._after.get(key, MISSING), "", conflicts)
        for conflict in conflicts:
            self._replaced.append(f"{conflict} in the {kind} {name}" if conflict else f"the {kind} {name}")
        return None if value is MISSING else value


def _merge_value(own: Any, before: Any, after: Any, name: str, conflicts: list[str]) -> Any:
    """Return the value of the field *name*, or MISSING. Adds the names of overridden fields to *conflicts*."""
    if after in (before, own):
        return own
    if isinstance(own, dict) and isinstance(after, dict):
        earlier = before if isinstance(before, dict) else {}
        fields = {}
        for key in own | after:
            value = _merge_value(
                own.get(key, MISSING), earlier.get(key, MISSING), after.get(key, MISSING), key, conflicts
            )
            if value is not MISSING:
                fields[key] = value
        return fields
    if isinstance(own, list) and isinstance(after, list):
        return _merge_list(own, before if isinstance(before, list) else [], after, name, conflicts)
    if own not in (before, MISSING, None):
        conflicts.append(name)
    return after


def _merge_list(own: list[Any], before: list[Any], after: list[Any], name: str, conflicts: list[str]) -> list[Any]:
    items = list(own)
    own_indexes = _pair_items(before, own)
    after_indexes = _pair_items(before, after)
    additions = [item for index, item in enumerate(after) if index not in after_indexes.values()]
    for index, old in enumerate(before):
        new = after[after_indexes[index]] if index in after_indexes else MISSING
        if index in own_indexes:
            place = own_indexes[index]
            items[place] = _merge_value(own[place], old, new, name, conflicts)
        elif new not in (old, MISSING):
            additions.append(new)

    for new in additions:
        if new in items:
            continue
        identities = [_identity(item) for item in items]
        if _identity(new) in identities:
            # Mixing the two could be invalid, like a variable with both `value` and `valueFrom`.
            items[identities.index(_identity(new))] = new
            conflicts.append(str(_identity(new)))
        else:
            items.append(new)
    return [item for item in items if item is not MISSING]


def _pair_items(items: Sequence[Any], others: Sequence[Any]) -> dict[int, int]:
    """Map the indexes of *items* to those of their counterparts: first by identity, then by the most equal values."""
    candidates = []
    for index, item in enumerate(items):
        for other_index, other in enumerate(others):
            is_same = _identity(item) == _identity(other)
            equal_values = sum(get_path(other, path) == value for path, value in all_fields(item))
            if is_same or equal_values or len(items) == len(others) == 1:
                candidates.append((not is_same, -equal_values, index, other_index))
    pairs: dict[int, int] = {}
    for _, _, index, other_index in sorted(candidates):
        if index not in pairs and other_index not in pairs.values():
            pairs[index] = other_index
    return pairs


def _identity(item: Any) -> Any:
    """Return what must be unique among the items of a list."""
    if isinstance(item, dict):
        return item.get("mountPath") or item.get("name") or item
    return item


def _merge_lines(own: str, before: str, after: str) -> str | None:
    """Merge a file such as a Dockerfile. Returns None unless *own* has each changed passage exactly once."""
    if own in ("", before, after):
        return after
    old_lines = before.splitlines(keepends=True)
    new_lines = after.splitlines(keepends=True)
    for action, old_start, old_end, new_start, new_end in SequenceMatcher(None, old_lines, new_lines).get_opcodes():
        if action == "equal":
            continue
        passage = "".join(old_lines[old_start:old_end])
        if own.count(passage) != 1:
            return None
        own = own.replace(passage, "".join(new_lines[new_start:new_end]))
    return own


def _with_missing_objects(path: str, text: str, reference: str, is_missing: Callable[[_Key], bool]) -> str:
    for part in reference.split(_SEPARATOR):
        if any(is_missing(key) for key in _objects({path: part})):
            text = text.removesuffix("\n") + f"\n{_SEPARATOR}{part}" if text.strip() else part
    return text


def _is_manifest(path: str) -> bool:
    """Return whether `kubectl apply -f FOLDER` reads the file."""
    return path.count("/") == 1 and path.endswith((".yaml", ".yml", ".json"))


def _documents(path: str, text: str) -> list[Any]:
    if not _is_manifest(path):
        return []
    try:
        return [document.value for document in read_documents(text)]
    except ManifestError:
        return []  # The goals report the error with its line.


def _objects(files: Mapping[str, str]) -> dict[_Key, Any]:
    objects = {}
    for path, text in files.items():
        for document in _documents(path, text):
            items = document["items"] if _is_list(document) else [document]
            objects |= {_key(item): item for item in items}
    return objects


def _is_list(document: Any) -> bool:
    return isinstance(get_path(document, "items"), list)


def _key(obj: Any) -> _Key:
    return str(get_path(obj, "kind")), str(get_path(obj, "metadata.name"))
