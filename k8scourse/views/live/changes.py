"""Words the difference between two versions of an object."""

import json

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
    values = {}
    for path, value in all_fields(new):
        if not isinstance(value, dict | list) and get_path(old, path) != value:
            values[path] = entry_text(_field_name(path), value if isinstance(value, str) else json.dumps(value))
    changes = {"set": list(values.values()), "added": [], "removed": _fields_missing_in(new, old)}
    if len(values) > 2 or changes["removed"]:
        changes["set"] = [text for path, text in values.items() if get_path(old, path) is not MISSING]
        changes["added"] = _fields_missing_in(old, new)
    # Removing an item of a list shifts the later ones, which nobody has set.
    is_shifted = changes["set"] and any(name.endswith("]") for name in changes["removed"])
    if is_shifted or not 0 < sum(map(len, changes.values())) <= 3:
        return ""
    clauses = [f"{verb} {enumeration([f'`{text}`' for text in texts])}" for verb, texts in changes.items() if texts]
    preposition = "from" if changes["removed"] else "to" if changes["added"] else "in"
    return f"{enumeration(clauses)} {preposition} ".replace("{}", "{ }")


def _fields_missing_in(one: object, other: object) -> list[str]:
    """Return the names of the topmost fields that only *other* has."""
    paths = [path for path, _ in all_fields(other) if get_path(one, path) is MISSING]
    return [_field_name(path) for path in paths if get_path(one, path[:-1]) is not MISSING]


def _field_name(path: Path) -> str:
    """Return the end of a path, from the name before the last, such as `ports[0].port`."""
    names = [index for index, segment in enumerate(path) if isinstance(segment, str)]
    return format_path(path[names[-2] :] if len(names) > 1 else path)
