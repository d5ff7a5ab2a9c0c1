"""Finds the readers of an annotation: cluster components, addons, watch handlers, and the pod's containers."""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.explanation import ExplanationStep
from k8scourse.analysis.manifests.lineage import reference
from k8scourse.kube.component_helpers.annotation_consumer import TEMPLATE, Consumer
from k8scourse.kube.component_helpers.annotations import (
    annotation_path,
    consumers_of,
    find_consumers,
    label_note,
    suggest_key,
)
from k8scourse.kube.component_helpers.third_party_annotations import NGINX
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION
from k8scourse.kube.networking.ingress_entry import controller_of
from k8scourse.kube.networking.ingress_routing import class_of
from k8scourse.kube.networking.nginx_settings import CONTROLLER

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


NO_READERS = "nothing reads this key"
UNKNOWN_READERS = "no known reader"
_API_GROUPS = {"KEDA": "keda.sh", "Velero": "velero.io"}
"""The addons that are installed if the cluster serves their API group."""


class Readers(NamedTuple):
    """The readers of an annotation key and its effect."""

    description: str
    """A description of the readers, NO_READERS or UNKNOWN_READERS."""
    effect: str
    consumers: tuple[Consumer, ...] = ()
    """All programs that recognize the key, installed or not. Used to validate values."""


def readers_of(cluster: BaseCluster, obj: Object, key: str, *, in_template: bool = False) -> Readers:
    """Return the readers of *key* on *obj* or its pod template."""
    kind = TEMPLATE if in_template else str(obj.get("kind") or "")
    consumers = [one for one in consumers_of(key, kind) if one.role != "ignores"]
    there = tuple(one for one in consumers if not one.third_party or _is_installed(cluster, obj, one.reader))
    who = [_describe_consumer(one) for one in there]
    effects = [one.effect for one in there]
    for name, effect in (*_handler_readers(cluster, kind, key), *_container_readers(obj, key, in_template)):
        who.append(f"{name} reads it")
        effects.append(effect)
    if who:
        return Readers("; ".join(who), "; ".join(effects), tuple(consumers))
    if consumers:
        absent = _explain_missing_consumer(cluster, obj, consumers[0])
        return Readers(NO_READERS, f"{absent}. Effect when it is read: {consumers[0].effect}", tuple(consumers))
    if reason := _explain_unread_key(key, kind):
        return Readers(NO_READERS, reason)
    if similar := suggest_key(key):
        return Readers(UNKNOWN_READERS, f"did you mean {similar}?")
    return Readers(UNKNOWN_READERS, "people, or a tool that the simulator does not know, may read it")


def has_unsimulated_reader(cluster: BaseCluster, obj: Object, key: str) -> bool:
    """Return whether a program that this cluster has would act on an annotation, and the simulator does not."""
    for consumer in consumers_of(key, obj["kind"]):
        is_there = not consumer.third_party or _is_installed(cluster, obj, consumer.reader)
        if is_there and consumer.key == key and consumer.role == "reads" and not consumer.simulated:
            return True
    return False


def annotation_read_steps(cluster: BaseCluster, obj: Object) -> list[ExplanationStep]:
    """Return an explanation step for each annotation read, except last-applied-configuration."""
    annotations, start = obj["metadata"].get("annotations") or {}, cluster.view.config.clock
    keys = {annotation_path(key): key for key in annotations if key != LAST_APPLIED_ANNOTATION}
    return [
        ExplanationStep(
            one.time - start, one.reader, f'read the annotation {keys[one.field]}: "{annotations[keys[one.field]]}"'
        )
        for one in cluster.view.journal.field_reads(reference(obj))
        if one.field in keys
    ]


def annotation_notes(cluster: BaseCluster, obj: Object) -> Iterator[str]:
    """Yield a note for each annotation of *obj* that has no known reader, or a value that its reader rejects."""
    for key, value in sorted((obj["metadata"].get("annotations") or {}).items()):
        readers = readers_of(cluster, obj, key)
        # A copy does not know which programs the real cluster runs.
        if readers.description in (NO_READERS, UNKNOWN_READERS) and not cluster.view.config.copy:
            yield f"{key}: {readers.description} ({readers.effect})"
        for consumer in readers.consumers:
            if consumer.accepts is not None and not consumer.accepts(value):
                yield f"{key}: {consumer.reader} expects {consumer.values}"


def _describe_consumer(consumer: Consumer) -> str:
    verb = "writes" if consumer.role == "writes" else "reads"
    return f"{consumer.reader} {verb} it{'' if consumer.simulated else ' (not simulated)'}"


def _is_installed(cluster: BaseCluster, obj: Object, reader: str) -> bool:
    """Return whether a third-party reader is installed and responsible for *obj*."""
    if reader == NGINX and class_of(_with_spec(obj)):
        return controller_of(cluster.view.informers, _with_spec(obj)) == CONTROLLER
    return reader in _API_GROUPS and any(one.group == _API_GROUPS[reader] for one in cluster.view.registry)


def _with_spec(ingress: Object) -> Object:
    return {"metadata": ingress.get("metadata") or {}, "spec": ingress.get("spec") or {}}


def _explain_missing_consumer(cluster: BaseCluster, obj: Object, consumer: Consumer) -> str:
    name = class_of(_with_spec(obj)) if consumer.reader == NGINX else ""
    if name:
        return f"{consumer.reader} would read it, but class {name} uses a different controller, which ignores it"
    return f"{consumer.reader} would read it but is not installed"


def _handler_readers(cluster: BaseCluster, kind: str, key: str) -> Iterator[tuple[str, str]]:
    """Yield the learner's watch handlers that have looked up the key."""
    for watch in cluster.view.watches:
        if watch.resource.kind == kind and key in watch.keys:
            yield f"your function {watch.name}", "the effect depends on your code"


def _container_readers(obj: Object, key: str, in_template: bool) -> Iterator[tuple[str, str]]:
    """Yield the containers that receive the annotation as an environment variable (downward API)."""
    spec: Any = obj.get("spec") or {}
    if in_template:
        spec = (spec.get("template") or {}).get("spec") or {}
    elif obj.get("kind") != "Pod":
        return
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        for variable in container.get("env") or ():
            source = (variable.get("valueFrom") or {}).get("fieldRef") or {}
            if source.get("fieldPath") == annotation_path(key):
                yield f"container {container['name']}", f"receives it as {variable['name']} when the container starts"


def _explain_unread_key(key: str, kind: str) -> str:
    once: Sequence[Consumer] = [one for one in consumers_of(key, kind) if one.role == "ignores"]
    if once:
        return once[0].effect
    elsewhere = find_consumers(key)
    if elsewhere:
        places = " or ".join("pod template" if one == TEMPLATE else one for one in elsewhere[0].kinds)
        return f"wrong location: {elsewhere[0].reader} reads it on a {places}"
    return label_note(key)
