"""The fields of a kustomization that change every object: namespace, names, labels, annotations, replicas and images.

Source: kubernetes-sigs/kustomize, api/internal/builtins and api/internal/konfig/builtinpluginconsts.
"""

import re
from collections.abc import Iterator
from typing import Any

from k8scourse.kube.kustomize.kustomization import Kustomization, KustomizeError, wrapped
from k8scourse.kube.kustomize.patches import apply_patches
from k8scourse.kube.kustomize.resources import POD_TEMPLATES, Resource, append, fields_at
from k8scourse.kube.machinery.go_regexp import PatternError, compile_pattern

_SCALABLE = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")
_NEVER_RENAMED = ("APIService", "CustomResourceDefinition", "Namespace")
_SELECTORS = {
    **dict.fromkeys(("Service", "ReplicationController"), "spec/selector"),
    **dict.fromkeys(("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"), "spec/selector/matchLabels"),
}
"""The selectors that are created if they are missing."""
_SCHEDULING_SELECTORS = (
    "spec/template/spec/topologySpreadConstraints/labelSelector",
    *(
        f"spec/template/spec/affinity/{affinity}/{term}/labelSelector"
        for affinity in ("podAffinity", "podAntiAffinity")
        for term in (
            "requiredDuringSchedulingIgnoredDuringExecution",
            "preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm",
        )
    ),
)
_OPTIONAL_SELECTORS = {
    **dict.fromkeys(("Deployment", "StatefulSet"), _SCHEDULING_SELECTORS),
    **dict.fromkeys(("Job", "PodDisruptionBudget"), ("spec/selector",)),
    "CronJob": ("spec/jobTemplate/spec/selector",),
    "NetworkPolicy": ("spec/podSelector", "spec/ingress/from/podSelector", "spec/egress/to/podSelector"),
}
"""The selectors that are extended only if they have matchLabels."""
_TAG_AND_DIGEST = r"(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?"


def transform(kustomization: Kustomization, resources: list[Resource]) -> None:
    """Apply the kustomization to *resources*, in Kustomize's fixed order. Raises KustomizeError."""
    fields = kustomization.fields
    apply_patches(kustomization, "patchesStrategicMerge", resources)
    apply_patches(kustomization, "patches", resources)
    # Each of the following transformers visits every object, and may add to it.
    passes = 1 + sum(len(fields.get(name, ())) for name in ("labels", "replicas", "images", "imageTags"))
    added = [fields.get(name) for name in ("namespace", "namePrefix", "nameSuffix", "labels", "images", "imageTags")]
    for resource in resources:
        kustomization.charge(
            [resource.obj] * passes, added, fields.get("commonLabels"), fields.get("commonAnnotations")
        )
    if fields.get("namespace"):
        for resource in resources:
            _set_namespace(resource, fields["namespace"])
        with kustomization.at("namespace"), wrapped("namespace transformation produces ID conflict"):
            append([], resources)
    for resource in resources:
        _rename(resource, fields.get("namePrefix", ""), fields.get("nameSuffix", ""))
        for entry in (*fields.get("labels", []), {"pairs": fields.get("commonLabels"), "includeSelectors": True}):
            _add_labels(resource, entry)
        for path in ("metadata", *_template_metadata(resource)):
            _add_pairs(resource, f"{path}/annotations", fields.get("commonAnnotations"))
    apply_patches(kustomization, "patchesJson6902", resources)
    for index, entry in enumerate(fields.get("replicas", [])):
        with kustomization.at("replicas", index):
            _set_replicas(resources, entry.get("name", ""), entry.get("count", 0))
    for entry in (*fields.get("images", []), *fields.get("imageTags", [])):
        _set_image(resources, entry)


def _set_namespace(resource: Resource, namespace: str) -> None:
    obj, kind = resource.obj, resource.id.kind
    resource.remember_id()
    if kind in ("RoleBinding", "ClusterRoleBinding"):
        # Other subjects move only if their ServiceAccount is in the kustomization.
        for subject, key in fields_at(obj, "subjects/name"):
            if subject[key] == "default":
                subject["namespace"] = namespace
    elif kind in ("APIService", "CustomResourceDefinition"):
        service = "spec/service" if kind == "APIService" else "spec/conversion/webhook/clientConfig/service"
        for parent, key in fields_at(obj, f"{service}/namespace", create=kind == "APIService"):
            parent[key] = namespace
    if not resource.id.is_cluster_scoped:
        resource.set_metadata(namespace=namespace)
    elif kind == "Namespace":
        resource.set_metadata(name=namespace)


def _rename(resource: Resource, prefix: str, suffix: str) -> None:
    if (prefix or suffix) and resource.id.kind not in _NEVER_RENAMED:
        resource.remember_id()
        resource.prefixes += filter(None, [prefix])
        resource.suffixes += filter(None, [suffix])
        resource.set_metadata(name=prefix + resource.id.name + suffix)


def _template_metadata(resource: Resource) -> list[str]:
    kind = resource.id.kind
    if kind not in POD_TEMPLATES or (kind in ("Job", "CronJob") and resource.id.group != "batch"):
        return []
    return [f"{POD_TEMPLATES[kind]}/metadata", *(["spec/jobTemplate/metadata"] if kind == "CronJob" else [])]


def _add_labels(resource: Resource, entry: dict[str, Any]) -> None:
    pairs, kind = entry.get("pairs"), resource.id.kind
    _add_pairs(resource, "metadata/labels", pairs)
    if entry.get("includeSelectors") or entry.get("includeTemplates"):
        for path in _template_metadata(resource):
            _add_pairs(resource, f"{path}/labels", pairs)
        if kind == "StatefulSet" and any(fields_at(resource.obj, "spec/volumeClaimTemplates")):
            _add_pairs(resource, "spec/volumeClaimTemplates/metadata/labels", pairs)
    if entry.get("includeSelectors"):
        if kind in _SELECTORS:
            _add_pairs(resource, _SELECTORS[kind], pairs)
        for path in _OPTIONAL_SELECTORS.get(kind, ()):
            _add_pairs(resource, f"{path}/matchLabels", pairs, create=False)


def _add_pairs(resource: Resource, path: str, pairs: dict[str, str] | None, *, create: bool = True) -> None:
    if not pairs:
        return
    for parent, key in fields_at(resource.obj, path, create=create):
        if not isinstance(parent.get(key), dict | None):
            raise KustomizeError(f"considering field '{path}' of object {resource.id}: expected a mapping node")
        parent[key] = {**(parent.get(key) or {}), **pairs}


def _set_replicas(resources: list[Resource], name: str, count: int) -> None:
    matches = [each for each in resources if any(old.name == name and old.kind in _SCALABLE for old in each.ids)]
    if not matches:
        kinds = " ".join(f"{kind}.[noVer].[noGrp]" for kind in _SCALABLE)
        raise KustomizeError(f"resource with name {name} does not match a config with the following GVK [{kinds}]")
    for resource in matches:
        for parent, key in fields_at(resource.obj, "spec/replicas", create=True):
            parent[key] = count


def _set_image(resources: list[Resource], entry: dict[str, str]) -> None:
    try:
        pattern = compile_pattern(f"^{entry.get('name', '')}{_TAG_AND_DIGEST}$")
    except PatternError:
        return
    objects = [resource.obj for resource in resources if resource.id.kind != "CustomResourceDefinition"]
    for container, key in _images(objects):
        if not (isinstance(image := container[key], str) and pattern.search(image)):
            continue
        name = re.sub(r":[^/]*$", "", image.partition("@")[0])
        version = "".join(mark + entry[part] for mark, part in ((":", "newTag"), ("@", "digest")) if entry.get(part))
        container[key] = (entry.get("newName") or name) + (version or image[len(name) :])


def _images(value: Any) -> Iterator[tuple[dict[str, Any], str]]:
    """Yield the image fields of all lists of containers, in any kind of object."""
    if isinstance(value, dict):
        for path in ("containers/image", "initContainers/image", "volumes/image/reference"):
            yield from fields_at(value, path)
    if isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _images(item)
