"""The patches of a kustomization: strategic merge patches and JSON patches, with their targets.

Source: kubernetes-sigs/kustomize, api/internal/builtins/PatchTransformer.go and kyaml/yaml/merge2.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kustomize.kustomization import Kustomization, KustomizeError, not_simulated, wrapped
from k8scourse.kube.kustomize.resources import Resource, read_values, to_resources
from k8scourse.kube.machinery import labels, unstructured
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.go_regexp import PatternError, compile_pattern
from k8scourse.kube.machinery.json_patch import apply_json_patch
from k8scourse.kube.machinery.patch_schema import DIRECTIVE, PatchSchema, position
from k8scourse.kube.machinery.strategic import PatchError, strategic_merge_patch


class _Lenient(NamedTuple):
    """The patch rules of a value. Unlike the API server, Kustomize also merges fields that it does not know."""

    known: PatchSchema | None
    merge_key: str | None = None
    strategies: Sequence[str] = ()

    @property
    def schema(self) -> _Lenient:
        return self

    def field(self, name: str, /) -> _Lenient:
        meta = self.known.field(name) if self.known else None
        if meta is None:
            return _Lenient(None)
        return _Lenient(meta.schema, meta.merge_key, ("merge",) if "merge" in meta.strategies else ())


def apply_patches(kustomization: Kustomization, field: str, resources: list[Resource]) -> None:
    """Apply the entries of `patches`, `patchesStrategicMerge` or `patchesJson6902`. Raises KustomizeError."""
    for index, entry in enumerate(kustomization.fields.get(field, [])):
        if isinstance(entry, str):
            entry = {"patch" if "\n" in entry or entry.startswith("{") else "path": entry}
        with kustomization.at(field, index):
            try:
                _apply(kustomization, entry, resources)
            except (PatchError, PatternError, labels.SelectorError) as error:
                raise KustomizeError(str(error)) from error


def _apply(kustomization: Kustomization, entry: dict[str, Any], resources: list[Resource]) -> None:
    text, path, target = entry.get("patch", "").strip(), entry.get("path"), entry.get("target")
    source = f"[path: {go_quote(path)}]" if path else f"[patch: {go_quote(text)}]"
    with wrapped("trouble configuring builtin PatchTransformer"):
        if bool(text) == bool(path):
            raise KustomizeError(
                "patch and path can't be set at the same time" if path else "must specify one of patch and path"
            )
        if path:
            with wrapped(f"failed to get the patch file from path({path})"):
                text = kustomization.read(path).decode(errors="replace")
        try:
            values = read_values(text, kustomization.path(path) if path else "patch")
            is_json_patch = bool(values) and isinstance(values[0], list)
            patches = [] if is_json_patch else to_resources(values)
        except KustomizeError as error:
            message = f"unable to parse SM or JSON patch from {source}"
            raise KustomizeError(message, place=error.place if path else "") from error
    kustomization.budget.spend(len(values) * len(resources) / 100)
    if is_json_patch:
        if target is None:
            raise KustomizeError(f"must specify a target for JSON patch {source}")
        for resource in _select(resources, target):
            _apply_json_patch(kustomization, resource, values[0])
    if target is not None and len(patches) > 1:
        raise KustomizeError(
            "Multiple Strategic-Merge Patches in one `patches` entry is not allowed "
            f"to set `patches.target` field: {source}"
        )
    for patch in patches:
        for resource in [_named_by(patch, resources)] if target is None else _select(resources, target):
            if patch.obj.get(DIRECTIVE) == "delete":
                resources.remove(resource)
            else:
                kustomization.charge(resource.obj, patch.obj)
                _merge(resource, patch, entry.get("options", {}))


def _apply_json_patch(kustomization: Kustomization, resource: Resource, operations: list[Any]) -> None:
    resource.remember_id()
    patched = apply_json_patch(resource.obj, operations)
    # Each copy operation can double the size.
    kustomization.charge(patched, operations)
    resource.obj = copy_json(patched) if isinstance(patched, dict) else {}
    if not (resource.id.kind and resource.id.name):
        raise KustomizeError(f"missing kind or metadata.name in the patched {resource.previous[-1]}")


def _named_by(patch: Resource, resources: list[Resource]) -> Resource:
    matches = [resource for resource in resources if any(map(patch.id.equals, resource.ids))]
    if len(matches) != 1:
        raise KustomizeError(
            f'no resource matches strategic merge patch "{patch.id}": {"multiple" if matches else "no"} matches for '
            f"Id {patch.id}; failed to find unique target for patch {patch.id}"
        )
    return matches[0]


def _select(resources: list[Resource], target: dict[str, str]) -> list[Resource]:
    """Return the objects that match a target, whose names are regular expressions."""

    def matches(key: str, *values: str) -> bool:
        return not target.get(key) or any(map(compile_pattern(f"^(?:{target[key]})$").search, values))

    by_label = labels.parse_selector(target.get("labelSelector", ""))
    by_annotation = labels.parse_selector(target.get("annotationSelector", ""))
    return [
        resource
        for resource in resources
        if all(matches(key, getattr(resource.id, key)) for key in ("kind", "group", "version"))
        and matches("name", resource.ids[0].name, resource.id.name)
        and matches("namespace", resource.ids[0].effective_namespace, resource.id.effective_namespace)
        and by_label.matches(unstructured.string_map(resource.obj, "labels"))
        and by_annotation.matches(unstructured.string_map(resource.obj, "annotations"))
    ]


def _merge(resource: Resource, patch: Resource, options: dict[str, bool]) -> None:
    before = resource.id
    if any(options.values()):
        resource.remember_id()
    api_version = resource.obj.get("apiVersion")
    changes = {**copy_json(patch.obj), "apiVersion": api_version}
    changes["kind"] = patch.id.kind if options.get("allowKindChange") else before.kind
    changes["metadata"]["name"] = patch.id.name if options.get("allowNameChange") else before.name
    changes["metadata"]["namespace"] = before.namespace or None
    schema = _Lenient(Schemas().find_kind(str(api_version), before.kind))
    merged = copy_json(strategic_merge_patch(resource.obj, changes, schema))
    _adjust(merged, changes, schema)
    resource.obj = merged
    # `$patch: delete` in the metadata must not remove the name.
    resource.set_metadata(name=changes["metadata"]["name"])


def _adjust(merged: Any, patch: Any, schema: _Lenient) -> None:
    """Change the API server's result into Kustomize's: patched list items come first, and deleted mappings are gone."""
    if not (isinstance(merged, dict) and isinstance(patch, dict)):
        return
    for name, change in patch.items():
        rules, items = schema.field(name), merged.get(name)
        if change is None or (isinstance(change, dict) and change.get(DIRECTIVE) == "delete"):
            merged.pop(name, None)
        elif isinstance(change, list) and isinstance(items, list) and rules.strategies:
            key = rules.merge_key
            if key in ("port", "containerPort") and any(position(items, x, key) != i for i, x in enumerate(items)):
                raise not_simulated("a strategic merge patch for a port number that is used with two protocols")
            items.sort(key=lambda item: position(change, item, key) % (len(change) + 1))
            for item in items:
                if (index := position(change, item, key)) >= 0:
                    _adjust(item, change[index], rules)
        else:
            _adjust(items, change, rules)
