"""Sentences about a field. They quote the learner's value, and the right one only if the task states it."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any

from k8scourse.course.checking.diagnosis.changes import field_names, is_misspelling
from k8scourse.course.checking.diagnosis.snapshot import Case, code
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity

NOT_NEEDED = ", which is not what this goal needs."
_METADATA_NOUNS = {"labels": "label", "annotations": "annotation"}
_IDENTIFIER = re.compile(r"(?i).*(port|number|code|user|group|mode|tag|version|build)")
"""The names of numbers that are not amounts."""
_QUANTITY = re.compile(r"(-?[\d.]{1,20})([mkKMGT]i?)?")
_CRON_FIELDS = ("minute", "hour", "day of the month", "month", "day of the week")


def title(obj: Object) -> str:
    """Return the kind and name of an object, such as "Deployment `web`"."""
    return f"{obj['kind']} {code(obj['metadata'].get('name', ''))}"


def section(path: Path) -> str:
    """Return the end of a path as code, which is enough to find the place in a manifest."""
    if metadata_noun(path):
        path = path[:-1]
    dotted = ".".join(field_names(path))
    dotted = re.sub(r"^.*spec\.(?=(initC|c)ontainers)", "", dotted)
    names = dotted.split(".")
    # An inner `spec` at the start would look like that of the object.
    return code(".".join(names if names[-4:-3] == ["spec"] else names[-4:]))


def metadata_noun(path: Path) -> str:
    """Return "label" or "annotation" for the path of one, and otherwise ""."""
    return _METADATA_NOUNS.get(str(path[-2]), "") if path[-3:-2] == ("metadata",) else ""


def place(path: Path) -> str:
    """Return where a field is, such as "under `spec.strategy`"."""
    if metadata_noun(path):
        return "in its Pod template" if "template" in path else "in its own metadata"
    if not field_names(path[:-1]):
        return "at the top level"
    return f"{'in' if isinstance(path[-1], int) else 'under'} {section(path[:-1])}"


def setting(path: Path, value: Any) -> str:
    """Return a field with its value and place, such as "`port: 53` under `spec.egress.ports`"."""
    if noun := metadata_noun(path):
        return f"the {noun} {code(f'{path[-1]}={value}')}" + (f" {place(path)}" if "template" in path else "")
    if isinstance(path[-1], int):
        return f"the entry {code(value)} {place(path)}"
    return f"{code({path[-1]: value})} {place(path)}"


def judgment(case: Case, path: Path, written: Any, wanted: Any) -> str:
    """Return the end of a sentence that has quoted a wrong value."""
    is_stated = wanted in case.stated_words
    if isinstance(written, str) and isinstance(wanted, str):
        if written == f"{wanted}\n":
            return ", which ends with a newline. `echo` adds one, unless it has `-n`."
        if written.lower() == wanted.lower():
            return f". Upper and lower case matter: {code(written)} is not {code(wanted)}."
        if is_stated:
            return f", but the task says {code(wanted)}."
        if is_misspelling(written, wanted) and not _QUANTITY.fullmatch(written):
            return f". Did you mean {code(wanted)}?"
        if all(re.fullmatch(r"([\d*/,-]+ ){4}\S+", schedule) for schedule in (written, wanted)):
            for name, own, other in zip(_CRON_FIELDS, written.split(), wanted.split(), strict=True):
                if own != other:
                    return f", which has {code(own)} as the {name}. The order is {', '.join(_CRON_FIELDS)}."
    if field_names(path)[-2:] == ("ports", "port") and isinstance(written, int) and isinstance(wanted, str):
        return ", but a fixed number does not fit every Pod that this goal is about."
    return _amount(path, written, wanted) or _missing_object(case, path, written, wanted) or NOT_NEEDED


def _missing_object(case: Case, path: Path, written: Any, wanted: Any) -> str:
    """Return the end of a sentence about a name or a selector that refers to nothing, or ""."""
    dotted = ".".join(field_names(path))
    if "selector" in dotted.lower():
        return missing_label(case, (path[-1], written), (path[-1], wanted))
    kinds = {obj["kind"] for obj in case.stored.values() if obj["metadata"]["name"] == wanted}
    exists = any(obj["metadata"]["name"] == written for obj in case.stored.values())
    kinds -= {"RoleBinding", "ClusterRoleBinding", "Lease", "CSINode", "Endpoints"}  # Named after another object.
    if len(kinds) == 1 and not exists and re.search(r"(Name|(Refs?|configMap|service|Secrets)\.name)$", dotted):
        return f", but no {kinds.pop()} has that name."
    return ""


def missing_label(case: Case, written: tuple[Any, Any], wanted: tuple[Any, Any]) -> str:
    """Return the end of a sentence about a label that, unlike the *wanted* one, no object has, or ""."""
    for kind in ("Node", "Namespace", "Pod", "PersistentVolume"):
        labels: list[tuple[str, str]] = []
        for obj in case.stored.values():
            if obj["kind"] == kind:
                labels += (obj["metadata"].get("labels") or {}).items()
        if wanted in labels and written not in labels:
            return f", but no {kind} has that label."
    return ""


def _amount(path: Path, written: Any, wanted: Any) -> str:
    name = "".join(field_names(path)[-1:])
    own = _QUANTITY.fullmatch(str(written))
    other = _QUANTITY.fullmatch(str(wanted))
    if not name or not own or not other or _IDENTIFIER.fullmatch(name) or metadata_noun(path):
        return ""
    with suppress(ValueError):
        direction = "low" if parse_quantity(own[0]) < parse_quantity(other[0]) else "high"
        if own[1] == other[1]:
            return f", which is too {direction} because " + (
                f"its unit is `{own[2]}`." if own[2] else "it has no unit."
            )
        if name.endswith(("Seconds", "AfterFinished", "Period", "Interval")):
            return (
                f". That is {written} seconds, which is too {'short' if direction == 'low' else 'long'} for this goal."
            )
        return f", which is too {direction} for this goal."
    return ""


def sentence(text: str) -> str:
    """Return a text with a capital letter and a final period."""
    return text[:1].upper() + text[1:] + ("" if text.endswith((".", "?", "…")) else ".")
