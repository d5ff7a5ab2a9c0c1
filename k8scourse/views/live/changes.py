"""Words the difference between two versions of an object."""

import json
from collections.abc import Iterable

from k8scourse.analysis.differences import Comparison, Difference, Pair, by_position
from k8scourse.analysis.reasons.words import enumeration
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, format_path, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import (
    LAST_APPLIED_ANNOTATION,
    RESTARTED_AT_ANNOTATION,
)
from k8scourse.views.live.wording import listing

_NAMED_VALUES = {
    "spec.template.spec.containers[0].image": "the image",
    "spec.resources.requests.storage": "the requested size",
    "spec.persistentVolumeReclaimPolicy": "the reclaim policy",
}
_RESTARTED_AT = ("spec", "template", "metadata", "annotations", RESTARTED_AT_ANNOTATION)
_MAX_VALUE_LENGTH = 26


def entry_text(key: str, value: str) -> str:
    """Return a label or an annotation as key=value, with only the start of a long value."""
    value = " ".join(value.split())
    return f"{key}={value if len(value) <= _MAX_VALUE_LENGTH else value[:_MAX_VALUE_LENGTH].rstrip() + '…'}"


def change_text(old: Object, new: Object) -> str:
    """Return the words between the actor and the object, with the new value where it is short, or ""."""
    for path, name in _NAMED_VALUES.items():
        if (value := get_path(new, path)) and value != get_path(old, path):
            return f"set {name} `{value}` in "
    if get_path(new, _RESTARTED_AT) not in (MISSING, get_path(old, _RESTARTED_AT)):
        return "requested a restart of "
    # A Secret's values do not belong on the screen, and the Roles picture shows the rules.
    if new["kind"] != "Secret" and "rules" not in new and (fields := _changed_fields(_settings(old), _settings(new))):
        return fields
    parts = {
        "spec.template": "the Pod template of ",
        "spec.selector": "the selector of ",
        "spec": "",
        "rules": "the rules of ",
        "subjects": "the subjects of ",
        "data": "the data of ",
        "metadata.finalizers": "the finalizers of ",
        "metadata.ownerReferences": "the owner references of ",
    }
    for path, words in parts.items():
        if get_path(old, path) != get_path(new, path):
            return f"changed {words}"
    for noun in ("label", "annotation"):
        before, after = (obj["metadata"].get(f"{noun}s") or {} for obj in (old, new))
        keys = [
            key for key in sorted({*before, *after} - {LAST_APPLIED_ANNOTATION}) if before.get(key) != after.get(key)
        ]
        if entries := [entry_text(key, after[key]) for key in keys if key in after]:
            return f"set {listing(noun, entries)} on "
        if keys:
            return f"removed {listing(noun, keys)} from "
    return ""


def _settings(obj: Object) -> object:
    return obj.get("spec") or {name: value for name, value in obj.items() if name not in ("metadata", "status")}


def _changed_fields(old: object, new: object) -> str:
    """Return the words for a change to a few fields, or ""."""
    values = []
    new_values = []
    added = []
    removed = []
    for path, _, before, after in Comparison(_changed_entries).differences(old, new):
        if after is MISSING:
            removed.append(_field_name(path))
            continue
        new_values += _values_in(after, path)
        if before is MISSING:
            added.append(_field_name(path))
        else:
            values += _values_in(after, path)
    changes = {"set": values, "added": added, "removed": removed}
    if len(new_values) <= 2 and not removed:
        changes = {"set": new_values, "added": [], "removed": []}
    if not 0 < sum(map(len, changes.values())) <= 3:
        return ""
    clauses = [f"{verb} {enumeration([f'`{text}`' for text in texts])}" for verb, texts in changes.items() if texts]
    preposition = "from" if changes["removed"] else "to" if changes["added"] else "in"
    return f"{enumeration(clauses)} {preposition} ".replace("{}", "{ }")


def _changed_entries(lists: Difference) -> Iterable[Pair]:
    """Pair entries by position, unless some were added or removed: that shifts the later ones, which nobody has set."""
    removed = [Pair(index, entry, MISSING) for index, entry in enumerate(lists.before) if entry not in lists.after]
    added = [Pair(index, MISSING, entry) for index, entry in enumerate(lists.after) if entry not in lists.before]
    return by_position(lists) or removed + added


def _values_in(value: object, path: Path) -> list[str]:
    """Return each scalar in a value as name=value."""
    texts = []
    for inner_path, inner in ((path, value), *all_fields(value, path)):
        if not isinstance(inner, dict | list):
            texts.append(entry_text(_field_name(inner_path), inner if isinstance(inner, str) else json.dumps(inner)))
    return texts


def _field_name(path: Path) -> str:
    """Return the end of a path, from the name before the last, such as `ports[0].port`."""
    names = [index for index, segment in enumerate(path) if isinstance(segment, str)]
    return format_path(path[names[-2] :] if len(names) > 1 else path)
