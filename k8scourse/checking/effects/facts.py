"""The effects of an object as plain data, which a goal can state without a reference design.

Their names are part of the task format (see `effects` in docs/tasks.md). Unlike a comparison of two working designs, a
goal can also ask for what makes no difference in the present cluster, such as a toleration for a future node.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import product
from posixpath import normpath
from typing import Any, NamedTuple

from k8scourse.api import Cluster
from k8scourse.checking.effects.comparison import effects_of
from k8scourse.checking.effects.copies import keys_without_copy
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.jobs import is_completed
from k8scourse.checking.effects.model import CLAIM, LITERAL, Aspect, Source, Subject, field_effects
from k8scourse.checking.effects.mounts import absolute
from k8scourse.checking.effects.notation import constraints, is_same, selector_text
from k8scourse.checking.effects.pods import CONTAINER_LISTS
from k8scourse.checking.objects import PROBES, as_manifest, is_gone, pod_spec, pod_spec_path
from k8scourse.errors import K8sCourseError
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.component_helpers.tolerations import matching_tolerations
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.images.reference import short_name
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, get_path, remove_path, set_path
from k8scourse.kube.machinery.objects import Object, controller_of

OUTCOMES = ("backends", "route", "completed", "drained", "node_count")
"""The aspects that say what has come of an object. Their cause may lie elsewhere, whereas the others are settings."""
_UNSTATED = (Aspect.NODES, Aspect.SCHEDULING, Aspect.PRIORITY, Aspect.PROBE_TIME, Aspect.ANY_HOST)
"""Other facts say the same, and do not depend on the cluster."""
"""A shorter text could occur elsewhere by chance."""
_MAX_REACTION_SECONDS = 3600
_WRITABLE = ": writable"
_POD_WIDE_SPELLINGS = (("securityContext",), ("volumes", "volumeMounts"))
"""A change of these in a container can hide one in its Pod, and the other way around."""
_SPELLINGS = (
    *(("command", "args"), ("env", "envFrom"), ("nodeSelector", "affinity"), ("strategy",), *_POD_WIDE_SPELLINGS),
    *((name,) for name in ("image", "workingDir", "resources", *PROBES)),
    *((name,) for name in ("schedule", "metrics", "hard", "limits", "rules", "hostPath", "nodeAffinity", "data")),
)
"""The fields whose whole meaning is among the facts, each with those that can take its place."""


class Fact(NamedTuple):
    """What a value is about, such as ("variable", "MODE", "web")."""

    aspect: str
    name: str = ""
    container: str = ""


Facts = dict[Fact, Any]


def facts_of(design: Design, obj: Object, taints: Sequence[str] = (), start: Cluster | None = None) -> Facts:
    """Return what a stored object does, as JSON values.

    Args:
        design: The other objects.
        obj: The object.
        taints: Taints to try its tolerations on, besides those of the nodes.
        start: The cluster before the answer, to find what the answer has copied from a Secret.

    Returns:
        The value of each fact that the object has.
    """
    facts = _plain_effects(design, obj) | metadata_facts(obj)
    if spec := pod_spec(obj):
        facts.update(_pod_facts(obj))
        tolerated = [text for text in taints if matching_tolerations([_taint(text)], spec.get("tolerations", ()))]
        facts[Fact("taints")] = sorted({*facts[Fact("taints")], *tolerated})
    facts.update(_facts_of_kind(design, obj))
    facts.update(_storage_facts(design, obj))
    if obj["kind"] == "Secret":
        facts.update((Fact("only_in_secret", key), is_only) for key, is_only in keys_without_copy(design, obj, start))
    facts.update(_enabled_functions(obj))
    return {fact: value for fact, value in facts.items() if value not in (None, [])}


def metadata_facts(obj: Object) -> Facts:
    """Return the facts about an object's own labels and annotations."""
    facts: Facts = {}
    metadata = as_manifest(obj)["metadata"]
    for field, aspect in (("labels", "label" if obj["kind"] == "Pod" else "own_label"), ("annotations", "annotation")):
        facts |= {Fact(aspect, key): value for key, value in (metadata.get(field) or {}).items()}
    return facts


def meets_fact(fact: Fact, found: Any, stated: Any) -> bool:
    """Return whether a value is what a goal states. An image without a tag, a claim and some lists leave a choice."""
    if found is None or stated is None:
        return found == stated
    if fact.aspect == "image":
        return repository(found) == short_name(str(stated)) or is_same_fact(fact, found, stated)
    if fact.aspect == "earlier_images":
        return all(any(meets_fact(Fact("image"), image, wanted) for image in found) for wanted in stated)
    if fact.aspect == "container_ports":
        return set(stated) <= set(found)
    if fact.aspect == "volume" and str(stated).startswith((CLAIM, "volumeClaimTemplates")):
        return f"{found}/".startswith(f"{stated}/")  # A folder in a claim is part of it.
    return is_same_fact(fact, found, stated)


def is_same_fact(fact: Fact, found: Any, expected: Any) -> bool:
    """Return whether two values of a fact are the same effect. One that no comparison has is a plain value."""
    return is_same(Subject(Aspect.__members__.get(fact.aspect.upper(), Aspect.OBJECT), fact.name), found, expected)


def is_respelled(design: Design, old: Object, new: Object, path: Path) -> bool:
    """Return whether a field of the stored object *new* is only another way to write what the manifest *old* has.

    It is if putting the old text back changes no fact. That includes the fields that can take its place.
    """
    if old["kind"] != new["kind"] or not (fields := _related_fields(new, path)):
        return False
    with suppress(K8sCourseError, ValueError, LookupError, TypeError, AttributeError):  # A starter may be invalid.
        original = _in_container_order(design.completed(old), new)
        reverted = new
        for field in fields:
            value = get_path(original, field)
            reverted = remove_path(reverted, field) if value is MISSING else set_path(reverted, field, value)
        if reverted != new and _propagations(reverted) == _propagations(new):
            before, after = facts_of(design, reverted), facts_of(design, new)
            return all(is_same_fact(fact, before.get(fact), after.get(fact)) for fact in before | after)
    return False


def _propagations(obj: Object) -> list[Any]:
    """Return the propagation modes of an object's mounts, which are not simulated and so are no fact."""
    return [value for path, value in all_fields(obj) if path[-1] == "mountPropagation" and value != "None"]


def _related_fields(obj: Object, path: Path) -> list[Path]:
    """Return the field of `_SPELLINGS` that contains *path*, with those that can take its place or hide it."""
    pod_parts: list[Path] = []
    if spec := pod_spec_path(obj):
        pod_parts.append(spec)
        for place in CONTAINER_LISTS:
            pod_parts += [(*spec, place, index) for index in range(len(pod_spec(obj).get(place, ())))]
    for owner, names in product([*pod_parts, ("spec",), ()], _SPELLINGS):
        if path[: len(owner) + 1] in [(*owner, name) for name in names]:
            owners = pod_parts if names in _POD_WIDE_SPELLINGS else [owner]
            return [(*part, name) for part, name in product(owners, names)]
    return []


def _in_container_order(old: Object, new: Object) -> Object:
    """Return *old* with each container at the index that it has in *new*. Renamed ones are paired in order."""
    for place in CONTAINER_LISTS:
        given = {container["name"]: container for container in pod_spec(old).get(place, ())}
        names = [container["name"] for container in pod_spec(new).get(place, ())]
        renamed = (container for name, container in given.items() if name not in names)
        if names:
            containers = [given.get(name) or next(renamed, {}) for name in names]
            old = set_path(old, (*pod_spec_path(new), place), containers)
    return old


def _plain_effects(design: Design, obj: Object) -> Facts:
    facts: Facts = {}
    for (aspect, name, container), value in effects_of(design, obj).items():
        if isinstance(value, Source):
            value = "Pod" if value == LITERAL else "/".join(filter(None, value))
        elif isinstance(value, frozenset | tuple):
            value = sorted(value, key=str)
        if aspect is Aspect.SETTING and name.endswith(_WRITABLE):
            facts[Fact("writable", name.removesuffix(_WRITABLE), container)] = value
        elif aspect not in _UNSTATED or name == "nodes":
            facts[Fact("setting" if aspect is Aspect.DETAIL else aspect.name.lower(), name, container)] = value
    return facts


def _taint(text: str) -> Object:
    pair, _, effect = text.rpartition(":")
    key, _, value = pair.partition("=")
    return {"key": key, "value": value, "effect": effect}


def _pod_facts(workload: Object) -> Iterator[tuple[Fact, Any]]:
    spec = pod_spec(workload)
    for name, terms in constraints(spec):
        yield Fact("scheduling", name), terms
    for toleration in spec.get("tolerations", ()):
        yield Fact("setting", f"{toleration.get('key', '')}: tolerationSeconds"), toleration.get("tolerationSeconds")
    for field in ("nodeName", "priorityClassName"):
        yield Fact("setting", field), spec.get(field)
    yield Fact("setting", "imagePullSecrets"), sorted(one.get("name", "") for one in spec.get("imagePullSecrets", ()))
    yield Fact("containers"), len(list(all_containers({"spec": spec})))
    if len(spec.get("initContainers", ())) > 1:
        for number, container in enumerate(spec["initContainers"], start=1):
            yield Fact("init_order", container=container["name"]), number
    for place in CONTAINER_LISTS:
        for container in spec.get(place, ()):
            name = container["name"]
            yield Fact("listed_in", container=name), place
            yield Fact("image", container=name), short_name(container["image"])
            ports = {f"{port['containerPort']}/{port.get('protocol', 'TCP')}" for port in container.get("ports", ())}
            yield Fact("container_ports", container=name), sorted(ports)
            yield Fact("enabled", "restarts", name), _is_restarted_by_probe(spec, container)
            host_ports = [port["hostPort"] for port in container.get("ports", ()) if "hostPort" in port]
            yield Fact("setting", "hostPort", name), sorted(host_ports)
            yield from _mount_facts(workload, container)
            for entry in container.get("env", ()):
                source = entry.get("valueFrom")
                if field := get_path(source, "fieldRef.fieldPath") or get_path(source, "resourceFieldRef.resource"):
                    yield Fact("variable_source", entry["name"], name), f"Pod/{field}"
                    yield Fact("variable", entry["name"], name), None  # Each Pod has its own.


def _is_restarted_by_probe(spec: Object, container: Object) -> bool:
    probe = container.get("livenessProbe") or container.get("startupProbe")
    if not probe or container.get("restartPolicy", spec.get("restartPolicy")) == "Never":
        return False
    seconds = probe.get("initialDelaySeconds", 0) + probe["periodSeconds"] * probe["failureThreshold"]
    return seconds < _MAX_REACTION_SECONDS


def _enabled_functions(obj: Object) -> Iterator[tuple[Fact, Any]]:
    """Yield what an object does by default, and what an additional field can turn off."""
    spec = obj.get("spec") or {}
    if obj["kind"] == "CronJob":
        job = spec["jobTemplate"]["spec"]
        amounts = spec.get("startingDeadlineSeconds"), job.get("parallelism"), job.get("completions")
        yield Fact("enabled", "schedule"), not (spec.get("suspend") or job.get("suspend") or 0 in amounts)
    elif obj["kind"] == "HorizontalPodAutoscaler":
        yield Fact("enabled", "scale_up"), get_path(spec, "behavior.scaleUp.selectPolicy") != "Disabled"
    elif obj["kind"] == "Service" and spec["type"] != "ExternalName":
        yield Fact("enabled", "cluster_ip"), spec.get("clusterIP") != HEADLESS


def _mount_facts(workload: Object, container: Object) -> Iterator[tuple[Fact, Any]]:
    spec = pod_spec(workload)
    templates = [template["metadata"]["name"] for template in workload["spec"].get("volumeClaimTemplates", ())]
    name = container["name"]
    volumes = {volume["name"]: volume for volume in spec.get("volumes", ())}
    others = [other for other in all_containers({"spec": spec}) if other is not container]
    other_mounts = [mount for other in others for mount in other.get("volumeMounts", ())]
    for mount in container.get("volumeMounts", ()):
        path = absolute(mount["mountPath"])
        volume = volumes.get(mount["name"], {})
        folder = mount.get("subPath", "")
        if "emptyDir" in volume:
            shared = {normpath(other["mountPath"]) for other in other_mounts if other["name"] == mount["name"]}
            yield Fact("shared_with", path, name), sorted(shared)
            yield Fact("writable", path, name), not mount.get("readOnly") or None
        elif claim := get_path(volume, "persistentVolumeClaim.claimName"):
            yield Fact("volume", path, name), normpath(f"{CLAIM}/{claim}/{folder}")
        elif directory := get_path(volume, "hostPath.path"):
            yield Fact("volume", path, name), normpath(f"hostPath/{directory}/{folder}")
        if mount["name"] in templates:  # Each Pod has a claim of its own.
            yield Fact("volume", path, name), normpath(f"volumeClaimTemplates/{mount['name']}/{folder}")
        for source in volume.values():
            mode = get_path(source, "items[0].mode") or get_path(source, "defaultMode")
            if isinstance(mode, int):
                yield Fact("setting", f"{path}: mode", name), f"{mode:04o}"


def _facts_of_kind(design: Design, obj: Object) -> Iterator[tuple[Fact, Any]]:
    if obj["kind"] == "Service":
        yield Fact("selector"), selector_text({"matchLabels": obj["spec"].get("selector")}) or None
        for port in obj["spec"].get("ports", ()):
            name = f"{port['port']}/{port['protocol']}"
            yield Fact("target_port", name), port.get("targetPort")
            yield Fact("setting", f"{name}: nodePort"), port.get("nodePort")
    if obj["kind"] == "Job":
        yield Fact("completed"), is_completed(obj)
    if obj["kind"] == "DaemonSet":
        yield Fact("node_count"), get_path(obj, "status.desiredNumberScheduled") or 0
    if obj["kind"] == "Node":
        yield Fact("drained"), bool(obj["spec"].get("unschedulable")) and _is_drained(design, obj)
    if obj["kind"] == "Deployment":
        yield Fact("earlier_images"), _earlier_images(design, obj)


def _storage_facts(design: Design, obj: Object) -> Iterator[tuple[Fact, Any]]:
    if obj["kind"] == CLAIM:
        yield Fact("setting", "volumeName"), obj["spec"].get("volumeName")
    if obj["kind"] == "PersistentVolume":  # Earlier drafts state these fields, and not the nodes.
        fields = field_effects(Aspect.SETTING, {"spec": {"nodeAffinity": obj["spec"].get("nodeAffinity")}})
        for subject, value in fields.items():
            yield Fact("setting", subject.name), list(value) if isinstance(value, tuple) else value
    if obj["kind"] in ("ConfigMap", "Secret"):
        for field in ("type", "immutable"):
            yield Fact("setting", field), obj.get(field) or None


def _is_drained(design: Design, node: Object) -> bool:
    pods = [pod for pod in design.informers.list("pods") if pod["spec"].get("nodeName") == node["metadata"]["name"]]
    owners = {get_path(controller_of(pod), "kind") for pod in pods if not is_gone(pod)}
    return owners <= {"DaemonSet", "Node"}


def _earlier_images(design: Design, deployment: Object) -> list[str]:
    """Return the images that only a Deployment's history has. Nothing else remains of an update that was undone."""
    images: set[str] = set()
    for replica_set in design.informers.list("replicasets.apps", deployment["metadata"]["namespace"]):
        if get_path(controller_of(replica_set), "uid") == deployment["metadata"]["uid"]:
            images |= _images(replica_set)
    return sorted(images - _images(deployment))


def _images(workload: Object) -> set[str]:
    return {short_name(container["image"]) for container in pod_spec(workload)["containers"]}
