"""Plausible designs that do less than a solution does, and spellings that do the same.

A weaker design must lose points, and an equivalent one must not. Unlike a mutant, each is something that a learner
might really write. They apply to manifests, also those that a script saves, and to commands.
"""

import re
from base64 import b64decode
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any

from k8scourse.authoring.mutants import Mutant, manifest_spans
from k8scourse.authoring.rewrites import manifest_text
from k8scourse.checking.objects import (
    PROBES,
    WORKLOADS,
    is_object,
    manifest_objects,
    object_id,
    pod_spec,
    pod_spec_path,
    stored_objects,
)
from k8scourse.checking.starting_state import starting_state
from k8scourse.kube.images.reference import ImageReferenceError, parse_image
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, format_path, get_path, remove_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.tasks.model import AnswerPart, Task
from k8scourse.tasks.variants import Variant

Edit = tuple[str, Path, Any]
"""The name of a design, the field that it changes, and the new value, which is MISSING for a removal."""

_WEAKER_COMMANDS = {
    "a program that does nothing": (
        r"(?m)^(kubectl create deploy\w* (?!.* -- ).*(nginx|httpd)[^|>\\\n]*)$",
        r"\1 -- sleep infinity",
    ),
    "every verb": (r"--verb=\S+", "--verb='*'"),
    "every name": (r" --resource-name=\S+", ""),
    "the role cluster-admin": (r"--(cluster)?role=(?!cluster-admin)\S+", "--clusterrole=cluster-admin"),
    "on Mondays only": (r"""(--schedule=["'](?:\S+ ){4})\*""", r"\g<1>1"),
}
_LITERAL = re.compile(r"""(--from-literal[= ]["']?[\w.-]+=["']?)([^\s"']*)""")
_IMAGE_FLAG = re.compile(r"(?<=--image=)[\w./:-]+")


def weaker_designs(task: Task, variant: Variant, part: AnswerPart, text: str) -> Iterator[Mutant]:
    """Yield the versions of the solution *text* for *part* that do not do its job."""
    servers = starting_state(task, task.instance(variant)).cluster.view.servers

    def edits(obj: Object) -> Iterator[Edit]:
        for index, container in enumerate(pod_spec(obj).get("containers", ())):
            if obj["kind"] in (*WORKLOADS, "Pod") and "image" in container and servers.ports(container):
                path = (*pod_spec_path(obj), "containers", index, "command")
                yield "a program that does nothing", path, ["sleep", "infinity"]
        for path, value in all_fields(obj):
            yield from _weaker_fields(obj, path, value)

    yield from _edited(task, variant, part, text, edits)
    for name, (pattern, replacement) in _WEAKER_COMMANDS.items() if part.kind == "shell" else ():
        if (changed := re.sub(pattern, replacement, text)) != text:
            yield Mutant(name, changed)


def decoys(task: Task, variant: Variant, part: AnswerPart, text: str) -> Iterator[Mutant]:
    """Yield the versions of the solution *text* for *part* whose containers get other content than it provides.

    Content that the task does not state, such as a password of the learner's choice, may be anything.
    """
    stated = task.instance(variant).text + " ".join(goal.text for goal in task.instance(variant).goals)
    changed = _LITERAL.sub(lambda flag: f"{flag[1]}other{flag[2]}" if is_stated(flag[2], stated) else flag[0], text)
    if part.kind == "shell" and changed != text:
        yield Mutant("other content in each `--from-literal`", changed)
    cluster = starting_state(task, task.instance(variant)).cluster
    for start, end in manifest_spans(part, text):
        objects = list(filter(is_object, manifest_objects(text[start:end])))
        for name, changed_objects in _decoy_objects(objects, list(stored_objects(cluster).values()), stated):
            yield Mutant(name, text[:start] + manifest_text(changed_objects) + text[end:])


def _decoy_objects(objects: list[Object], given: list[Object], stated: str) -> Iterator[tuple[str, list[Object]]]:
    given_ids = set(map(object_id, given)) - set(map(object_id, objects))
    for source in (*objects, *(obj for obj in given if object_id(obj) in given_ids)):
        keys = [*source.get("data", ()), *source.get("stringData", ())]
        if source["kind"] not in ("ConfigMap", "Secret") or not keys:
            continue
        kind, name = source["kind"], source["metadata"]["name"]
        place = {key: value for key, value in source["metadata"].items() if key in ("name", "namespace")}
        content = {"stringData" if kind == "Secret" else "data": dict.fromkeys(keys, "other")}
        other = {"apiVersion": "v1", "kind": kind, "metadata": place, **content}
        if source in objects and any(is_stated(value, stated) for value in _contents(source)):
            yield f"{kind} {name}: other content", [other if obj is source else obj for obj in objects]
        field = ("secret", "secretName") if kind == "Secret" else ("configMap", "name")
        for obj in objects:
            volumes = pod_spec(obj).get("volumes", [])
            for index, volume in enumerate(volumes):
                if get_path(volume, field) == name:
                    # The volume with the right source stays, but nothing mounts it.
                    swapped = [*set_path(volumes, (index, *field), "decoy"), {**volume, "name": "unused"}]
                    edited = set_path(obj, (*pod_spec_path(obj), "volumes"), swapped)
                    rest = [edited if one is obj else one for one in objects]
                    yield f"{kind} {name}: a decoy in its place", [set_path(other, "metadata.name", "decoy"), *rest]


def _contents(source: Object) -> Iterator[str]:
    """Yield the values of a ConfigMap or a Secret. A task may quote only a line or a part of a file."""
    for field in ("data", "stringData"):
        for value in map(str, source.get(field, {}).values()):
            is_encoded = (source["kind"], field) == ("Secret", "data")
            text = b64decode(value).decode(errors="replace") if is_encoded else value
            yield from (text, *re.split(r"\n|<[^>]*>", text))


def is_stated(value: str, text: str) -> bool:
    """Return whether the text of a task has a value, so that the learner is not free to choose another."""
    return bool(value.strip() and re.search(rf"(?<!\w){re.escape(value.strip())}(?!\w)", text))


def equivalent_designs(task: Task, variant: Variant, part: AnswerPart, text: str) -> Iterator[Mutant]:
    """Yield the versions of the solution *text* for *part* that result in the same Pods."""

    def edits(obj: Object) -> Iterator[Edit]:
        for path, value in all_fields(obj) if pod_spec(obj) else ():
            if path[-1] == "image" and _full_name(value) != value:
                yield "the full name of the image", path, _full_name(value)
            if path[-2:-1] == ("requests",) and value == get_path(obj, (*path[:-2], "limits", path[-1])):
                yield "a request that defaults to its limit", path, MISSING

    yield from _edited(task, variant, part, text, edits)
    if part.kind == "shell" and (changed := _IMAGE_FLAG.sub(lambda image: _full_name(image[0]), text)) != text:
        yield Mutant("the full name of the image", changed)


def _full_name(image: str) -> str:
    with suppress(ImageReferenceError):
        return str(parse_image(image)) if ":" in image else image
    return image


def _weaker_fields(obj: Object, path: Path, value: Any) -> Iterator[Edit]:
    """Yield the edits that weaken one field."""
    for weaken in (_narrower_routes, _wider_access, _weaker_workloads):
        yield from weaken(obj, path, value)


def _narrower_routes(obj: Object, path: Path, value: Any) -> Iterator[Edit]:
    is_route_rule = obj["kind"] == "HTTPRoute" and path[:-1] == ("spec", "rules")
    if path[-1] in ("pathType", "type") and value in ("Prefix", "PathPrefix"):
        yield "one path only", path, "Exact"
    elif is_route_rule and "matches" not in value and "backendRefs" in value:
        yield "one path only", (*path, "matches"), [{"path": {"type": "Exact", "value": "/"}}]


def _wider_access(obj: Object, path: Path, value: Any) -> Iterator[Edit]:
    kind = obj["kind"]
    key = path[-1]
    if kind.endswith("Role") and key in ("verbs", "resources") and value != ["*"]:
        # A subresource, such as a log, supports hardly any other verb.
        if key == "resources" or not all("/" in name for name in get_path(obj, (*path[:-1], "resources")) or ()):
            yield f"all {key}", path, ["*"]
    elif key == "resourceNames" or (kind == "NetworkPolicy" and key in ("ports", "from", "to")):
        yield f"no limit on `{key}`", path, MISSING


def _weaker_workloads(obj: Object, path: Path, value: Any) -> Iterator[Edit]:
    kind = obj["kind"]
    key = path[-1]
    if key in PROBES and isinstance(value, Mapping):
        timing = {name: setting for name, setting in value.items() if not isinstance(setting, Mapping)}
        yield f"a `{key}` that is always true", path, {**timing, "exec": {"command": ["true"]}}
    elif path == ("spec", "schedule") and len(fields := value.split()) == 5 and fields[2] == "*":
        yield "on the first day of a month only", path, " ".join([*fields[:2], "1", *fields[3:]])
    elif key == "persistentVolumeClaim":
        yield "a directory of the node in place of a claim", path[:-1], _host_volume(obj, path[:-1])
    elif path == ("kind",) and kind == "Deployment" and "strategy" not in obj["spec"]:
        yield "a ReplicaSet in place of a Deployment", path, "ReplicaSet"
    elif path == ("spec", "maxReplicas") or (path == ("spec", "maxReplicaCount") and kind == "ScaledObject"):
        yield "always the most replicas", ("spec", str(key).replace("max", "min")), value


def _host_volume(obj: Object, path: Path) -> Object:
    return {"name": get_path(obj, (*path, "name")), "hostPath": {"path": "/mnt/data", "type": "DirectoryOrCreate"}}


def _edited(
    task: Task, variant: Variant, part: AnswerPart, text: str, edits: Callable[[Object], Iterator[Edit]]
) -> Iterator[Mutant]:
    """Yield a mutant for each edit of an object that the solution writes."""
    instance = task.instance(variant)
    given = [obj for file in (*instance.files.values(), *instance.starter.values()) for obj in manifest_objects(file)]
    for start, end in manifest_spans(part, text):
        objects = list(filter(is_object, manifest_objects(text[start:end])))
        for index, obj in enumerate(objects):
            original = next((other for other in given if object_id(other) == object_id(obj)), None)
            for name, path, value in edits(obj):
                # What the task provides is not the learner's design. Harmful mutants test that it is kept.
                if original and get_path(original, path) == get_path(obj, path):
                    continue
                changed = remove_path(obj, path) if value is MISSING else set_path(obj, path, value)
                manifest = manifest_text([*objects[:index], changed, *objects[index + 1 :]])
                change = f"{obj['kind']} {obj['metadata']['name']}, {format_path(path)}: {name}"
                yield Mutant(change, text[:start] + manifest + text[end:])
