"""Takes the start of an exercise from the export of a real cluster: one namespace, and what its Pods need."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from k8scourse.authoring.free_values import FreeValues
from k8scourse.checking.objects import manifest_objects
from k8scourse.cluster.credentials.private_files import is_env_file, is_password_file, why_private
from k8scourse.cluster.credentials.screening import screen
from k8scourse.cluster.export.reading import read_unmasked
from k8scourse.cluster.export.stand_ins import pod_spec_of
from k8scourse.host.export_files import ExportError, files_at
from k8scourse.kube.kinds.registry import Registry
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import get_path, remove_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.yaml_writer import dump_yaml

MANIFEST_SUFFIXES = (".yaml", ".yml", ".json")

_OLD_GROUPS = ("apps", "autoscaling", "batch", "extensions", "networking.k8s.io", "policy", "rbac.authorization.k8s.io")
"""A copy converts the removed versions of these API groups."""
_SHARED_KINDS = ("IngressClass", "Node", "PriorityClass", "StorageClass")
_RECORDS = ("Endpoints", "EndpointSlice", "Event", "Lease")
"""The cluster makes these again."""
_NOISE = ("metadata.resourceVersion", "status.images")
_MAX_NAMES = 8


class ExportedStart(NamedTuple):
    """What a class may see of an export, and the solution's files with the same placeholders."""

    objects: list[Object]
    files: dict[str, str]


def exported_start(path: Path, namespace: str, files: Mapping[str, str]) -> ExportedStart | None:
    """Return the part of an export with which an exercise starts, or None if *path* is a manifest.

    Credentials are masked, and every other free-form value is replaced unless the solution changes or names it.

    Args:
        path: A manifest, or anything that `Cluster.from_export` accepts.
        namespace: The namespace to take. It may be "" if the export has only one.
        files: The texts of the solution and of the files that it reads, by path. They can repeat real values.

    Raises:
        ExportError: If an export cannot be read, or does not have the namespace, or if one of *files* is private.
    """
    # Only an API server gives an object a UID. A manifest gets the errors of its own reader.
    if path.is_file() and not any(b"uid" in content.replace(b"\0", b"") for _, content in files_at([path])):
        return None
    objects = [item.value for item in read_unmasked(files_at([path])).items if item.value]
    if not any("uid" in obj["metadata"] for obj in objects):
        return None
    namespace = _chosen_namespace(path, objects, namespace)
    own = [obj for obj in objects if obj["metadata"].get("namespace") == namespace and obj["kind"] not in _RECORDS]
    shared = [obj for obj in objects if _is_needed(obj, namespace, own)]
    return _screened_start([*shared, *own], objects, files)


def _screened_start(start: Sequence[Object], objects: Sequence[Object], files: Mapping[str, str]) -> ExportedStart:
    for name, text in files.items():
        if reason := why_private(name, text):
            raise ExportError(f"{name} is {reason.value}, which a goal could reveal. Write the solution without it.")
        if is_password_file(name, text) and not is_env_file(name):
            raise ExportError(f"{name} is a password, which a goal could reveal. Write the solution without it.")
    # All objects are screened, because the start may repeat a password of another namespace.
    screened = screen(objects, files)
    taken = {id(obj) for obj in start}
    masked = [new for old, new in zip(objects, screened.objects, strict=True) if new and id(old) in taken]
    registry = Registry()
    # Anything can be in an operator's objects, and the exercise has no definitions for them.
    built_in = [_without_noise(obj) for obj in masked if _is_built_in(obj, registry)]
    return _without_free_values(built_in, screened.texts)


def _chosen_namespace(path: Path, objects: Sequence[Object], namespace: str) -> str:
    namespaces = sorted({str(obj["metadata"]["namespace"]) for obj in objects if obj["metadata"].get("namespace")})
    if namespace not in namespaces and (namespace or len(namespaces) != 1):
        raise ExportError(
            f"{path}: An exercise takes one namespace. Add --namespace with one of: {', '.join(namespaces)}."
        )
    return namespace or namespaces[0]


def _is_built_in(obj: Object, registry: Registry) -> bool:
    version = str(obj.get("apiVersion"))
    return bool(registry.find_kind(version, obj["kind"])) or version.partition("/")[0] in _OLD_GROUPS


def _without_free_values(start: list[Object], files: Mapping[str, str]) -> ExportedStart:
    manifests = {name: manifest_objects(text) for name, text in files.items() if name.endswith(MANIFEST_SUFFIXES)}
    script = "\n".join(text for name, text in files.items() if not manifests.get(name))
    values = FreeValues(start, script, [obj for objects in manifests.values() for obj in objects])
    start = values.replace(start)
    replaced = dict(files)
    for name, objects in manifests.items():
        if (changed := values.replace(list(objects))) != list(objects):
            replaced[name] = "---\n".join(map(dump_yaml, changed))
    return ExportedStart(start, replaced)


def _is_needed(obj: Object, namespace: str, own: Sequence[Object]) -> bool:
    """Return whether the objects of a namespace depend on a cluster-scoped object."""
    kind, name = obj["kind"], obj["metadata"].get("name")
    if kind == "ClusterRole":
        is_built_in = "kubernetes.io/bootstrapping" in (obj["metadata"].get("labels") or ())
        return not is_built_in and any(get_path(binding, "roleRef.name") == name for binding in own)
    if kind == "PersistentVolume":
        return get_path(obj, "spec.claimRef.namespace") == namespace
    return kind in _SHARED_KINDS or (kind, name) == ("Namespace", namespace)


def _without_noise(obj: Object) -> Object:
    for path in _NOISE:
        obj = remove_path(obj, path)
    return obj


def disclosures(objects: Sequence[Object]) -> Iterator[str]:
    """Yield a line for each kind of object, and one for the images."""
    names: dict[str, list[str]] = {}
    for obj in objects:
        names.setdefault(obj["kind"], []).append(str(obj["metadata"].get("name")))
    for kind, of_kind in names.items():
        yield f"{kind}: {_listed(of_kind)}"
    specs = filter(None, map(pod_spec_of, objects))
    if images := [container["image"] for spec in specs for container in all_containers({"spec": spec})]:
        yield f"The images: {', '.join(dict.fromkeys(images))}"


def _listed(names: list[str]) -> str:
    more = len(names) - _MAX_NAMES
    return ", ".join(names[:_MAX_NAMES]) + (f" and {pluralize(more, 'other')}" if more > 0 else "")
