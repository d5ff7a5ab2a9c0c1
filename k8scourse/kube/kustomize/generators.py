"""configMapGenerator and secretGenerator, and the hashes in the names of their objects.

Source: kubernetes-sigs/kustomize, api/internal/generators, api/kv, api/hasher and api/resmap/reswrangler.go.
"""

import posixpath
from base64 import b64encode
from collections.abc import Iterator
from typing import Any

from k8scourse.kube.kustomize.kustomization import Kustomization, KustomizeError, wrapped
from k8scourse.kube.kustomize.resources import Resource, append
from k8scourse.kube.machinery import unstructured
from k8scourse.kube.machinery.content_hash import content_hash

_GENERATORS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}
_BASE64_WIDTH = 70


def generate(kustomization: Kustomization, resources: list[Resource]) -> None:
    """Add the generated objects to *resources*, or merge them into those of a base. Raises KustomizeError."""
    for field, kind in _GENERATORS.items():
        for index, entry in enumerate(kustomization.fields.get(field, [])):
            with kustomization.at(field, index):
                resource = _build(kustomization, kind, entry)
                kustomization.budget.spend(1 + len(resources) / 100)
                with wrapped("merging from generator"):
                    _absorb(resources, resource, entry.get("behavior", ""))


def add_hash(resource: Resource) -> None:
    """Append a hash of the content to the name. Unlike with `kubectl create --append-hash`, the name is not hashed."""
    obj = resource.obj
    content = {"kind": obj["kind"], "name": "", "data": obj.get("data", "")}
    if obj["kind"] == "Secret":
        content["type"] = obj.get("type", "")
    if (extra := "stringData" if obj["kind"] == "Secret" else "binaryData") in obj:
        content[extra] = obj[extra]
    resource.remember_id()
    resource.set_metadata(name=f"{resource.id.name}-{content_hash(content)}")


def _build(kustomization: Kustomization, kind: str, entry: dict[str, Any]) -> Resource:
    if not entry.get("name"):
        raise KustomizeError("a configmap must have a name")
    shared, own = kustomization.fields.get("generatorOptions", {}), entry.get("options", {})
    metadata = {key: entry[key] for key in ("name", "namespace") if entry.get(key)}
    for key in ("labels", "annotations"):
        if pairs := {**shared.get(key, {}), **own.get(key, {})}:
            metadata[key] = pairs
    obj: dict[str, Any] = {"apiVersion": "v1", "kind": kind, "metadata": metadata}
    if kind == "Secret":
        obj.update(type=entry.get("type") or "Opaque", data={})
    if shared.get("immutable") or own.get("immutable"):
        obj["immutable"] = True
    with wrapped("loading KV pairs"):
        pairs = list(_pairs(kustomization, entry))
    for key, content in pairs:
        if key in obj.get("data", {}) or key in obj.get("binaryData", {}):
            raise KustomizeError(f"configmap {entry['name']} illegally repeats the key `{key}`")
        if kind == "Secret":
            obj["data"][key] = _base64(content)
            continue
        try:
            text = content.decode()
            obj.setdefault("data", {})[key] = text
        except UnicodeDecodeError:
            obj.setdefault("binaryData", {})[key] = _base64(content)
    return Resource(obj, needs_hash=not (shared.get("disableNameSuffixHash") or own.get("disableNameSuffixHash")))


def _pairs(kustomization: Kustomization, entry: dict[str, Any]) -> Iterator[tuple[str, bytes]]:
    env_files = [*entry.get("envs", []), *filter(None, [entry.get("env")])]
    for path in env_files:
        with wrapped(f"env source files: [{' '.join(env_files)}]"):
            lines = kustomization.read(path).decode("utf-8-sig", errors="replace").split("\n")
        for line in lines:
            key, _, value = line.removesuffix("\r").lstrip().partition("=")
            if key and not key.startswith("#"):
                yield key, value.encode()
    for literal in entry.get("literals", []):
        key, equals, value = literal.partition("=")
        if not (key and equals):
            sources = " ".join(entry["literals"])
            raise KustomizeError(f"literal sources [{sources}]: invalid literal source {literal}, expected key=value")
        is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
        yield key, (value[1:-1] if is_quoted else value).encode()
    for source in entry.get("files", []):
        key, _, path = source.rpartition("=")
        with wrapped(f"file sources: [{' '.join(entry['files'])}]"):
            content = kustomization.read(path)
        yield key or posixpath.basename(path), content


def _base64(content: bytes) -> str:
    """Encode as Kustomize does. Its line breaks are part of the hash."""
    text = b64encode(content).decode()
    if len(text) < _BASE64_WIDTH:
        return text
    return "".join(text[start : start + _BASE64_WIDTH] + "\n" for start in range(0, len(text), _BASE64_WIDTH))


def _absorb(resources: list[Resource], new: Resource, behavior: str) -> None:
    matches = [resource for resource in resources if any(map(new.id.equals, resource.ids))]
    if not matches and behavior not in ("merge", "replace"):
        append(resources, [new])
        return
    if not matches:
        raise KustomizeError(f"id {new.id} does not exist; cannot merge or replace")
    if len(matches) > 1:
        raise KustomizeError(f"found multiple objects that could accept merge of {new.id}")
    if behavior not in ("merge", "replace"):
        raise KustomizeError(
            f"id {new.id} exists; can not use behavior: '{behavior or 'unspecified'}', "
            "behavior must be merge or replace"
        )
    [old] = matches
    metadata = {key: value for key, value in old.obj["metadata"].items() if key in ("name", "namespace")}
    for key in ("labels", "annotations"):
        if pairs := {**unstructured.string_map(old.obj, key), **unstructured.string_map(new.obj, key)}:
            metadata[key] = pairs
    for key in ("data", "binaryData"):
        if behavior == "merge" and isinstance(old.obj.get(key), dict) and old.obj[key]:
            new.obj[key] = {**old.obj[key], **new.obj.get(key, {})}
    old.obj = {**new.obj, "metadata": metadata}
    old.needs_hash = old.needs_hash and new.needs_hash
