"""Shows what a learner has changed as a diff, without their detours."""

import difflib
from collections.abc import Iterable

from k8scourse.checking.objects import is_gone, object_title
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml_writer import dump_yaml

MAX_DIFF_LENGTH = 6000

_SHOWN_METADATA = ("name", "namespace", "labels", "annotations", "finalizers", "ownerReferences", "deletionTimestamp")
_HISTORY = ("kubectl.kubernetes.io/last-applied-configuration", "deployment.kubernetes.io/revision")


def net_change(edits: Iterable[ObjectWrites]) -> str:
    """Return a heading and a diff for each object that is no longer as it was at the start."""
    sections = []
    for edit in edits:
        current = None if is_gone(edit.current) else edit.current
        if diff := object_diff(edit.original, current):
            sections.append(f"{object_title(current or edit.original or {})}\n{diff}")
    text = "\n\n".join(sections)
    return text if len(text) <= MAX_DIFF_LENGTH else f"{text[:MAX_DIFF_LENGTH]}\n[shortened]"


def object_diff(old: Object | None, new: Object | None) -> str:
    """Return the changed lines of an object's YAML with their context, each after `+`, `-` or a space."""
    lines = list(difflib.unified_diff(yaml_lines(old), yaml_lines(new), lineterm=""))[3:]
    return "\n".join(" …" if line.startswith("@@") else line for line in lines)


def yaml_lines(obj: Object | None) -> list[str]:
    """Return an object as YAML, without the fields that the cluster maintains."""
    if obj is None:
        return []
    metadata = {key: obj["metadata"][key] for key in _SHOWN_METADATA if key in obj["metadata"]}
    annotations = {key: text for key, text in metadata.pop("annotations", {}).items() if key not in _HISTORY}
    shown = {**obj, "metadata": {**metadata, **({"annotations": annotations} if annotations else {})}}
    return dump_yaml({key: value for key, value in shown.items() if key != "status"}).splitlines()
