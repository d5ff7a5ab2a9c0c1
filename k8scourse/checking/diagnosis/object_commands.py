"""The kubectl commands with which a learner changes an object that is in none of their files."""

import json
import shlex
from collections.abc import Sequence
from typing import Any

from k8scourse.analysis.manifests.yaml_text import as_block
from k8scourse.checking.diagnosis.changes import Change, Target, compare, in_safe_order
from k8scourse.checking.objects import as_manifest, object_id
from k8scourse.kube.machinery.fieldpath import MISSING, Path, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import RESTARTED_AT_ANNOTATION

_METADATA_VERBS: dict[Path, str] = {("metadata", "labels"): "label", ("metadata", "annotations"): "annotate"}


def is_restart(change: Change) -> bool:
    """Return whether a change is the annotation by which `kubectl rollout restart` replaces the Pods."""
    return change.path[-1:] == (RESTARTED_AT_ANNOTATION,) and change.new is not MISSING


def restart_command(obj: Object) -> str:
    """Return the command that replaces the Pods of a workload."""
    return f"kubectl rollout restart {_reference(obj)}"


def delete_command(obj: Object) -> str:
    """Return the command that deletes an object."""
    return f"kubectl delete {_reference(obj)}"


def create_command(obj: Object) -> str:
    """Return the command that creates an object, with its manifest in a here-document."""
    return f"kubectl create -f - <<'END'\n{as_block(as_manifest(obj))}\nEND"


def update_command(current: Object, wanted: Object) -> str:
    """Return the simplest command that turns one version of an object into another, or "" if they are alike."""
    changes = list(compare(Target("object", object_id(current)), current, wanted))
    if not changes:
        return ""
    if all(map(is_restart, changes)):
        return restart_command(current)
    if [change.path for change in changes] == [("spec", "replicas")] and changes[0].new is not MISSING:
        return f"kubectl scale {_reference(current)} --replicas={changes[0].new}"
    parent = changes[0].path[:-1]
    if len(changes) == 1 and changes[0].path[-1] == "image" and "containers" in parent:
        assignment = shlex.quote(f"{get_path(current, parent)['name']}={changes[0].new}")
        return f"kubectl set image {_reference(current)} {assignment}"
    if parent in _METADATA_VERBS and all(change.path[:-1] == parent for change in changes):
        return _metadata_command(current, _METADATA_VERBS[parent], changes)
    # A merge patch would have to repeat the whole list.
    is_in_list = any(isinstance(segment, int) for change in changes for segment in change.path)
    patch = _json_patch(current, changes) if is_in_list else _merge_patch(changes)
    text = shlex.quote(json.dumps(patch, separators=(",", ":"), ensure_ascii=False))
    return f"kubectl patch {_reference(current)} --type={'json' if is_in_list else 'merge'} -p {text}"


def _reference(obj: Object) -> str:
    namespace = obj["metadata"].get("namespace")
    option = "" if namespace in (None, "default") else f" -n {namespace}"
    return f"{obj['kind'].lower()} {shlex.quote(obj['metadata']['name'])}{option}"


def _metadata_command(obj: Object, verb: str, changes: Sequence[Change]) -> str:
    words = []
    for change in changes:
        key = change.path[-1]
        words.append(shlex.quote(f"{key}-" if change.new is MISSING else f"{key}={change.new}"))
    if any(MISSING not in (change.old, change.new) for change in changes):
        words.append("--overwrite")
    return f"kubectl {verb} {_reference(obj)} {' '.join(words)}"


def _merge_patch(changes: Sequence[Change]) -> Any:
    patch: Any = {}
    for change in changes:
        patch = set_path(patch, change.path, None if change.new is MISSING else change.new)
    return patch


def _json_patch(obj: Object, changes: Sequence[Change]) -> list[dict[str, Any]]:
    operations = []
    for change in in_safe_order(changes):
        if change.new is MISSING:
            operations.append({"op": "remove", "path": _pointer(change.path)})
            continue
        if get_path(obj, change.path[:-1]) is MISSING:
            obj = set_path(obj, change.path[:-1], {})
            operations.append({"op": "add", "path": _pointer(change.path[:-1]), "value": {}})
        operation = "add" if change.old is MISSING else "replace"
        operations.append({"op": operation, "path": _pointer(change.path), "value": change.new})
    return operations


def _pointer(path: Path) -> str:
    """Return a path as a JSON pointer (RFC 6901)."""
    return "".join("/" + str(segment).replace("~", "~0").replace("/", "~1") for segment in path)
