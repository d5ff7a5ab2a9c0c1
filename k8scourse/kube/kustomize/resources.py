"""The objects of a kustomization, with the names that they had before each transformation.

Source: kubernetes-sigs/kustomize, api/resource, api/filters/fieldspec and kyaml/resid.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from k8scourse.kube.kustomize.kustomization import KustomizeError, not_simulated, syntax_error
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.copying import copy_json, json_size
from k8scourse.kube.machinery.go_format import go_value
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import ManifestError, read_documents
from k8scourse.kube.shell.limits import MAX_TEXT

MAX_RESOURCES = 500

POD_TEMPLATES = {
    **dict.fromkeys(
        ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet", "Job", "ReplicationController"), "spec/template"
    ),
    "CronJob": "spec/jobTemplate/spec/template",
}
_CLUSTER_SCOPED = frozenset(
    {"APIService", "CSIDriver", "CSINode", "CertificateSigningRequest", "ClusterRole", "ClusterRoleBinding"}
    | {"ComponentStatus", "CustomResourceDefinition", "IngressClass", "MutatingWebhookConfiguration", "Namespace"}
    | {"Node", "PersistentVolume", "PodSecurityPolicy", "PriorityClass", "RuntimeClass", "StorageClass"}
    | {"ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration"}
    | {"VolumeAttachment"}
)
"""Kustomize does not ask the cluster, so it takes every other kind to be namespaced, even a GatewayClass."""
_BUILT_IN_GROUP = re.compile(r"|policy|\w+(\.authorization)?\.k8s\.io")
_OLD_BOOLEAN = re.compile(r"\b(y|n|yes|no|on|off)\b", re.IGNORECASE)


class Id(NamedTuple):
    """What identifies an object."""

    group: str
    version: str
    kind: str
    name: str
    namespace: str

    def __str__(self) -> str:
        kind = f"{self.kind or '[noKind]'}.{self.version or '[noVer]'}.{self.group or '[noGrp]'}"
        return f"{kind}/{self.name or '[noName]'}.{self.namespace or '[noNs]'}"

    @property
    def is_cluster_scoped(self) -> bool:
        return self.kind in _CLUSTER_SCOPED and bool(_BUILT_IN_GROUP.fullmatch(self.group))

    @property
    def effective_namespace(self) -> str:
        return "_non_namespaceable_" if self.is_cluster_scoped else self.namespace or "default"

    def equals(self, other: Id) -> bool:
        """Return whether both name the same object. A missing namespace equals `default`."""
        return self[:4] == other[:4] and self.effective_namespace == other.effective_namespace


@dataclass(slots=True, eq=False)
class Resource:
    """An object that transformers modify in place."""

    obj: Object
    previous: list[Id] = field(default_factory=list)
    prefixes: list[str] = field(default_factory=list)
    suffixes: list[str] = field(default_factory=list)
    needs_hash: bool = False

    @property
    def id(self) -> Id:
        group, _, version = str(self.obj.get("apiVersion") or "").rpartition("/")
        name, namespace = (unstructured.string_field(self.obj, key) for key in ("name", "namespace"))
        return Id(group, version, str(self.obj.get("kind") or ""), name, namespace)

    @property
    def ids(self) -> list[Id]:
        """The original identity first, and the current one last."""
        return [*self.previous, self.id]

    def remember_id(self) -> None:
        """Keep the current identity, so that patches and references can still use it after a change."""
        self.previous.append(self.id)

    def set_metadata(self, **fields: Any) -> None:
        self.obj = unstructured.with_metadata(self.obj, **fields)


def append(resources: list[Resource], added: list[Resource]) -> None:
    """Add objects to *resources*. Raises KustomizeError for a duplicate."""
    if len(resources) + len(added) > MAX_RESOURCES:
        raise not_simulated(f"a kustomization with more than {MAX_RESOURCES} objects")
    ids = [resource.id for resource in resources]
    for resource in added:
        if any(map(resource.id.equals, ids)):
            raise KustomizeError(f"may not add resource with an already registered id: {resource.id}")
        ids.append(resource.id)
        resources.append(resource)


def read_values(text: str, source: str) -> list[Any]:
    """Parse YAML as Kustomize does: unlike in `kubectl apply -f`, `yes` and `on` are strings."""
    try:
        values = [document.value for document in read_documents(text, source)]
        if _OLD_BOOLEAN.search(text) and not text.lstrip().startswith("{"):
            written = [document.value for document in read_documents(text, source, as_written=True)]
            values = _restore_words(values, [value for value in written if not isinstance(value, str)])
    except ManifestError as error:
        malformed = syntax_error("MalformedYAMLError: ", error)
        raise KustomizeError(f"{malformed.message} in File: {source}", place=malformed.place) from error
    if json_size(values, MAX_TEXT) > MAX_TEXT:
        raise not_simulated(f"a file as large as {source} in a kustomization")
    # Anchors share their values, which must change independently.
    return copy_json(values)


def _restore_words(value: Any, written: Any) -> Any:
    if isinstance(value, dict) and isinstance(written, dict) and len(value) == len(written):
        return {
            word if _OLD_BOOLEAN.fullmatch(word) else key: _restore_words(item, written[word])
            for (key, item), word in zip(value.items(), written, strict=True)
        }
    if isinstance(value, list) and isinstance(written, list) and len(value) == len(written):
        return list(map(_restore_words, value, written, strict=False))
    return written if isinstance(value, bool) and _OLD_BOOLEAN.fullmatch(str(written)) else value


def to_resources(values: list[Any]) -> list[Resource]:
    """Return the objects in parsed documents, flattening lists. Raises KustomizeError."""
    resources: list[Resource] = []
    for value in values:
        if not isinstance(value, dict):
            raise KustomizeError("missing Resource metadata")
        resource = Resource(value)
        if resource.id.kind.endswith("List") and isinstance(value.get("items", 0), list | None):
            resources += to_resources(value["items"] or [])
        elif value and not resource.id.kind:
            raise KustomizeError(f"missing kind in object {go_value(value)}")
        elif value and not resource.id.name:
            raise KustomizeError(f"missing metadata.name in object {go_value(value)}")
        elif value:
            resources.append(resource)
    return resources


def fields_at(value: Any, path: str, *, create: bool = False) -> Iterator[tuple[dict[str, Any], str]]:
    """Yield the mapping and key of each field at a path such as `spec/containers/image`, descending into lists.

    With *create*, missing mappings on the way are added, and the field itself need not exist.
    """
    key, _, rest = path.partition("/")
    key = key.replace("~1", "/")
    if isinstance(value, list):
        for item in value:
            yield from fields_at(item, path, create=create)
    elif isinstance(value, dict) and (create or value.get(key) is not None):
        if not rest:
            yield value, key
            return
        if value.get(key) is None:
            value[key] = {}
        yield from fields_at(value[key], rest, create=create)
