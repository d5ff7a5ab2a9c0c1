"""Finds changes that the task did not ask for.

Only the answer's own writes count. What controllers do in response, such as replacing Pods, is left to the checks.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import lru_cache
from itertools import islice
from typing import Any, NamedTuple

from k8scourse.api import Cluster
from k8scourse.cluster.manifests import items_of
from k8scourse.course.checking.workload_changes import pod_spec_path, privileged_debuggers, workload_changes
from k8scourse.course.tasks.restrictions import ETCD_KEY, AllowedChange, Restrictions
from k8scourse.course.wording.fields import field_name, plain
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.machinery.fieldpath import Path, format_path, parse_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from k8scourse.scenario.comparisons import is_same_value

_IGNORED_FIELDS: tuple[Path, ...] = (
    ("status",),
    ("spec", "ephemeralContainers"),  # added by kubectl debug
    *(("metadata", key) for key in ("resourceVersion", "generation", "managedFields", "uid", "creationTimestamp")),
    ("metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"),
    ("metadata", "annotations", "kubernetes.io/change-cause"),
)
_ACCESS_KINDS = frozenset(
    {
        *("RoleBinding", "ClusterRoleBinding", "NetworkPolicy", "ResourceQuota", "LimitRange"),
        *("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration", "ValidatingAdmissionPolicyBinding"),
    }
)
"""Kinds that change what others can do, so that creating one is a change even though no existing object differs."""

_DEFAULT_RBAC_LABEL = "kubernetes.io/bootstrapping"

_TRIGGER_SOURCE = (
    "queueName",
    "mode",
    "host",
    "topic",
    "bootstrapServers",
    "serverAddress",
    "query",
    "listName",
    "address",
)
"""The metadata of a KEDA trigger that identifies its event source."""


class SideEffect(NamedTuple):
    """A change that the task did not ask for."""

    text: str
    step: int = 0
    """The index of the command that made the change."""
    source: str = ""
    """The object as Kind/namespace/name."""
    field: str = ""
    exemption: str = ""
    """The entry of `allow` that would allow the change, as YAML."""

    @property
    def sentence(self) -> str:
        """The feedback for the learner."""
        return f"The task does not ask for this change: {self.text}."


class WriteTracker:
    """A storage listener that records which keys an answer writes while the tracker is open."""

    def __init__(self, cluster: Cluster) -> None:
        self.step = 0
        """The index of the running command."""
        self._cluster = cluster
        self._before = cluster.view.store.fork()
        self._is_recording = False
        self._objects: dict[str, dict[int, Object | None]] = {}
        """Each object as each command left it, before controllers reacted."""
        self._etcd_keys: dict[str, int] = {}

    def __enter__(self) -> WriteTracker:
        self._cluster.control.add_listener(self)
        return self

    def __exit__(self, *_: object) -> None:
        self._cluster.control.remove_listener(self)

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Record a write unless a component made it."""
        if self._is_recording and not (self._cluster.view.current_component or group_resource.startswith("events")):
            metadata = (new or old or {})["metadata"]
            key = object_key(group_resource, metadata.get("namespace", ""), metadata["name"])
            self._objects.setdefault(key, {})[self.step] = new

    @contextmanager
    def recording(self) -> Iterator[None]:
        """Attribute the writes of the requests in this block to the answer."""
        self._is_recording = True
        try:
            yield
        finally:
            self._is_recording = False

    @property
    def keys(self) -> list[str]:
        """The storage keys of the objects that the answer wrote or deleted."""
        return list(self._objects)

    def created(self, group_resource: str, namespace: str, name: str) -> bool:
        """Return whether the answer itself created an object."""
        key = object_key(group_resource, namespace, name)
        return key in self._objects and self._before.get(key) is None

    def written(self, *, with_collected: bool = False) -> Iterator[tuple[Object, int, bool]]:
        """Yield each existing object as the answer last wrote it, with that step and whether the object is new.

        *with_collected* includes those that a controller has deleted since, such as a Job whose TTL has expired.
        """
        for key, versions in self._objects.items():
            step = max(versions)
            old, current = self._values(key)
            obj = versions[step]
            latest = obj if with_collected else current
            if obj is not None and isinstance(latest, Mapping) and "deletionTimestamp" not in latest["metadata"]:
                yield obj, step, old is None

    def altered_workloads(self, starter: Sequence[Object], restrictions: Restrictions) -> Iterator[SideEffect]:
        """Yield the changes that replace an application or weaken security, compared with *starter* or the past."""
        for key, versions in self._objects.items():
            step = max(versions)
            old, current = self._values(key)
            obj = versions[step]
            if obj is None or current is None or "deletionTimestamp" in current["metadata"]:
                continue
            name = obj["metadata"]["name"]
            reference = obj["kind"], obj["metadata"].get("namespace", ""), name
            if privileged_debuggers(obj) - privileged_debuggers(old) and restrictions.protects("security", name):
                yield SideEffect(f"{object_title(obj)} has a privileged ephemeral container", step, object_id(obj))
            is_limited_to_fields = any(item.fields and item.matches(*reference) for item in restrictions.may_change)
            # A controller's Pod has the settings of its template, whoever labels it.
            if (old is not None and is_limited_to_fields) or _is_controlled_pod(obj):
                continue
            for change in workload_changes(_in_starter(starter, obj) or old, obj):
                if restrictions.protects(change.aspect, name):
                    text = f"{object_title(obj)} {change.text}"
                    exemption = f"allow: [{{rule: {change.aspect}, name: {name}}}]"
                    yield SideEffect(text, step, object_id(obj), format_path(change.path), exemption)

    def record_etcd_write(self, since: int) -> None:
        """Record the keys of the etcd request that followed the revision *since*, which is a single revision."""
        for change in islice(self._cluster.view.store.changes(since), 1):
            for one in (change, *change.others):
                self._etcd_keys.setdefault(one.key, self.step)

    def side_effects(self, allowed: Sequence[AllowedChange], creatable: Sequence[str] = ()) -> Iterator[SideEffect]:
        """Yield the remaining differences that *allowed* does not cover. A change that was undone is not one.

        *creatable* lists kinds that the task asks for.
        """
        for key, step in self._etcd_keys.items():
            old, new = self._values(key)
            if old is not None and old != new and not any(item.matches(ETCD_KEY, "", key) for item in allowed):
                yield SideEffect(f"the etcd key {key} was {'deleted' if new is None else 'changed'}", step)
        for key, versions in self._objects.items():
            old, new = self._values(key)[0], versions[max(versions)]
            is_requested = old is None and new is not None and new["kind"] in creatable
            if key not in self._etcd_keys and not is_requested and (found := _unwanted_change(old, new, allowed)):
                step = next(step for step, one in versions.items() if _unwanted_change(old, one, allowed) == found)
                yield found._replace(step=step, exemption=_may_change_entry(old or new))

    def _values(self, key: str) -> list[Any]:
        records = self._before.get(key), self._cluster.view.store.get(key)
        return [None if record is None else record.value for record in records]


def object_id(obj: Mapping[str, Any]) -> str:
    """Return Kind/namespace/name. The default namespace is omitted, as it may be in a manifest."""
    metadata = obj.get("metadata")
    metadata = metadata if isinstance(metadata, Mapping) else {}
    namespace = metadata.get("namespace") or ""
    return f"{obj.get('kind')}/{'' if namespace == 'default' else namespace}/{metadata.get('name')}"


def stored_objects(cluster: Cluster) -> dict[str, Object]:
    """Return all objects except Events by their `object_id`."""
    values = (record.value for _, record in cluster.view.store.range("/registry/"))
    return {object_id(obj): obj for obj in values if isinstance(obj, dict) and obj.get("kind", "Event") != "Event"}


def is_controlled(obj: Object) -> bool:
    """Return whether an object has a controller among its owners."""
    return any(owner.get("controller") for owner in obj["metadata"].get("ownerReferences") or ())


def object_title(obj: Object) -> str:
    """Return the words for a stored object, such as "Pod web in the namespace shop"."""
    namespace = obj["metadata"].get("namespace", "")
    place = f" in the namespace {namespace}" if namespace not in ("", "default") else ""
    return f"{obj['kind']} {obj['metadata']['name']}{place}"


@lru_cache(maxsize=256)
def starter_objects(text: str) -> tuple[Any, ...]:
    """Return the objects of a starter manifest, or none if it is deliberately not valid YAML."""
    try:
        objects = [obj for document in read_documents(text) for obj in items_of(document.value)]
    except ManifestError:
        return ()
    return tuple(
        obj for obj in objects if isinstance(obj, dict) and "kind" in obj and isinstance(obj.get("metadata"), dict)
    )


def editable_objects(starter: Sequence[Object], allowed: Sequence[AllowedChange]) -> list[AllowedChange]:
    """Allow changes to the objects of a starter, which are there to be edited, unless *allowed* is more specific."""
    return [
        AllowedChange(obj["kind"], obj["metadata"]["name"], obj["metadata"].get("namespace") or "")
        for obj in starter
        if obj["metadata"].get("name") and not any(item.kind == obj["kind"] and item.fields for item in allowed)
    ]


def _in_starter(starter: Sequence[Object], obj: Object) -> Object | None:
    """Return an object's original in a starter. A workload may take the place of one of another kind."""
    named = [item for item in starter if item["metadata"].get("name") == obj["metadata"]["name"]]
    same_kind = [item for item in named if item["kind"] == obj["kind"]]
    return next(iter(same_kind or [item for item in named if pod_spec_path(item)]), None)


def _is_controlled_pod(obj: Object) -> bool:
    return obj["kind"] == "Pod" and is_controlled(obj)


def _unwanted_change(old: Object | None, new: Object | None, allowed: Sequence[AllowedChange]) -> SideEffect | None:
    obj = old or new
    if obj is None:
        return None
    kind, namespace, name = obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"]
    entries = [item for item in allowed if item.matches(kind, namespace, name)]
    if old is not None and _DEFAULT_RBAC_LABEL in (old["metadata"].get("labels") or {}):
        entries = [item for item in entries if item.name]  # The control plane depends on these.
    if any(not item.fields for item in entries):
        return None
    title = object_title(obj)
    if old is None:
        return SideEffect(f"{title} was created", source=object_id(obj)) if kind in _ACCESS_KINDS else None
    was_deleted = "deletionTimestamp" in old["metadata"]
    if new is None or "deletionTimestamp" in new["metadata"]:
        if _is_controlled_pod(old) and not was_deleted:
            return None  # This is a usual way to restart it. `forbid` can rule it out.
        if not was_deleted:
            return SideEffect(f"{title} was deleted")
        if new is None:
            return None if entries else SideEffect(f"the finalizers of {title} were removed")
    ignored = {*_IGNORED_FIELDS, *(tuple(parse_path(field)) for item in entries for field in item.fields)}
    for path, before, after in _differences(old, new, (), ignored):
        text = f"the {field_name(path)} of {title} {_describe_change(before, after)}"
        return SideEffect(text, source=object_id(obj), field=format_path(path))
    return None


def _describe_change(before: Any, after: Any) -> str:
    if after is None:
        return "was removed"
    return f"was set to {plain(after)}" if before is None else f"was changed from {plain(before)} to {plain(after)}"


def _differences(old: Any, new: Any, path: Path, ignored: set[Path]) -> Iterator[tuple[Path, Any, Any]]:
    if old == new or path in ignored:
        return
    if isinstance(old or {}, Mapping) and isinstance(new or {}, Mapping) and (old or new):
        old, new = old or {}, new or {}
        for key in {**old, **new}:
            yield from _differences(old.get(key), new.get(key), (*path, key), ignored)
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, (before, after) in enumerate(zip(old, new, strict=True)):
            yield from _differences(before, after, (*path, index), ignored)
    elif not is_same_value(format_path(path), old, new):
        yield path, old, new


def replaced_references(
    starter: Sequence[Object], answer: Sequence[Object], allowed: Sequence[AllowedChange]
) -> Iterator[SideEffect]:
    """Yield the images, scale targets and event sources of a starter manifest that the answer no longer uses.

    The simulator runs any image and reads any queue, so the checks would not notice these changes.
    """
    for original in starter:
        kind = original.get("kind")
        objects = [obj for obj in answer if obj.get("kind") == kind]
        if not objects or any(item.kind == kind for item in allowed):
            continue
        kept = {(what, value) for obj in objects for what, value, _ in references(obj)}
        for what, value, path in references(original):
            if (what, value) not in kept:
                text = f"the {kind} no longer uses the {what} {value}"
                yield SideEffect(
                    text, source=object_id(original), field=format_path(path), exemption=_may_change_entry(original)
                )


def _may_change_entry(obj: Any) -> str:
    names = "".join(f", {key}: {obj['metadata'][key]}" for key in ("name", "namespace") if obj["metadata"].get(key))
    return f"allow: [{{kind: {obj['kind']}{names}}}]"


def references(value: Any, path: Path = ()) -> Iterator[tuple[str, str, Path]]:
    """Yield (description, value, path) for the fields that say which image, workload or event source is used."""
    items = value.items() if isinstance(value, Mapping) else enumerate(value) if isinstance(value, list) else ()
    for key, item in items:
        own = (*path, key)
        if not isinstance(item, str):
            yield from references(item, own)
        elif not item:
            continue
        elif key == "image" and path[-2:-1] in (("containers",), ("initContainers",)):
            yield "image", item, own
        elif own[-2:] == ("scaleTargetRef", "name"):
            yield "scale target", item, own
        elif path[:2] == ("spec", "triggers") and (own[3:] == ("type",) or key in _TRIGGER_SOURCE):
            yield f"trigger {key}", item, own
