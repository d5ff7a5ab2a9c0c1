"""Describes a learner's net change as a set of facts, which are equal for equal changes in any variant and notation.

A fact is a field with its value, which an object has gained or lost. What the cluster assigns, such as a UID, is left
out, because it depends on the way to the answer. When in doubt, two changes differ: that costs only one more ruling.
"""

import json
import re
from base64 import b64decode
from collections.abc import Iterable, Iterator
from typing import Any

from k8scourse.checking.objects import object_id
from k8scourse.checking.rules.footprint import Footprint
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.checking.work import Work
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.tasks.variants import Variant, with_variable_names, without_variant

_UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|(?<=kube-api-access-)\w{5}")
_ASSIGNED = re.compile(
    r"""status\..* | metadata\.(?!labels|annotations|finalizers|ownerReferences).*
    | .*annotations\.(kubectl\.kubernetes\.io/(last-applied-configuration|restartedAt) | kubernetes\.io/change-cause)
    | .*annotations\.((deployment|pv)\.kubernetes\.io/.* | deprecated\.daemonset\..* | kubernetes\.io/config\..*)
    | spec\.clusterIPs\..* | .*\.timeAdded""",
    re.VERBOSE,
)
_MIRROR = "kubernetes.io/config.mirror"


def lasting_edits(edits: Iterable[ObjectWrites]) -> list[ObjectWrites]:
    """Return the edits without those that only made a controller replace a Pod."""
    lasting = []
    for edit in edits:
        is_restart = edit.remaining is None and edit.original and edit.original["kind"] == "Pod"
        if not (is_restart and controller_of(edit.original or {})):
            lasting.append(edit)
    return lasting


def edit_facts(edits: Iterable[ObjectWrites], variant: Variant) -> set[str]:
    """Return the facts of the learner's writes to some objects."""
    facts: set[str] = set()
    for edit in edits:
        facts |= _changed_fields(edit.original, edit.written, variant)
    return facts


def facts_outside_api(work: Work, variant: Variant) -> set[str]:
    """Return the facts of what a learner has changed without a request: static Pods, etcd keys and the Dockerfile."""
    footprint = work.checkpoint.footprint
    facts: set[str] = set()
    for old, new in _static_pods(footprint):
        facts |= _changed_fields(old, new, variant)
    for key, _, _ in footprint.etcd_keys:
        record = footprint.after.view.store.get(key)
        facts.add(_masked(f"etcd {key} {record and record.value!r}", variant))
    if instructions := [line.strip() for line in work.dockerfile.splitlines() if line.strip()]:
        facts.add(_masked("\n".join(instructions), variant))
    return facts


def _static_pods(footprint: Footprint) -> Iterator[tuple[Object | None, Object | None]]:
    for key, obj in (footprint.old | footprint.new).items():
        if _MIRROR in (obj["metadata"].get("annotations") or ()):
            yield footprint.old.get(key), footprint.new.get(key)


def _changed_fields(old: Object | None, new: Object | None, variant: Variant) -> set[str]:
    obj = new or old
    if obj is None:
        return set()
    is_generated = controller_of(obj) or get_path(obj, "metadata.generateName")
    name = _masked(without_variant(object_id(obj), variant) if is_generated else object_id(obj), variant)
    if new is None:
        return {json.dumps([name, "deleted"])}
    before, after = _fields(old or {}), _fields(new)
    facts = set()
    for path in before.keys() | after.keys():
        if before.get(path) != after.get(path):
            # The old value is the task's, so it says nothing about the answer.
            value = _masked(after[path], variant) if path in after else None
            place = [_masked(step, variant) if isinstance(step, str) else step for step in path]
            facts.add(json.dumps([name, place, value]))
    return facts


def _fields(obj: Object) -> dict[Path, str]:
    """Return the text of each value that somebody has chosen."""
    fields = {}
    for path, value in _leaves(obj, ()):
        is_address = path == ("spec", "clusterIP") and value != "None"
        if not path or is_address or _ASSIGNED.fullmatch(".".join(map(str, path))):
            continue
        is_encoded = obj["kind"] == "Secret" and path[0] == "data" and isinstance(value, str)
        text = b64decode(value).decode(errors="backslashreplace") if is_encoded else str(value)
        fields[path] = _UID.sub("…", text)
    return fields


def _leaves(value: Any, path: Path) -> Iterator[tuple[Path, Any]]:
    """Yield each value that has no parts. An empty one counts too, as in `ingress: [{}]`."""
    if value and isinstance(value, dict | list):
        for step, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _leaves(part, (*path, step))
    elif path[-1:] not in (("status",), ("annotations",), ("labels",)):
        yield path, value


def _masked(text: str, variant: Variant) -> str:
    return with_variable_names(_UID.sub("…", text), variant)
