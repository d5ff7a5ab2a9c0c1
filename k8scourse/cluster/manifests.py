"""Reads manifests in the forms that `Cluster` methods accept."""

import json
from collections.abc import Iterable, Mapping
from pathlib import PurePath
from typing import Any

from k8scourse.host.workspace import Workspace
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import Document, read_documents

Manifest = str | PurePath | Mapping[str, Any] | list[Any]
"""A Path, a string, an object or a list of objects. A single line that ends in .yaml, .yml or .json is a path."""


class ManifestRejectedError(ApiError):
    """A manifest was rejected. The message is kubectl's output, with the source location."""

    def __init__(self, status: Mapping[str, Any], shown: str) -> None:
        super().__init__(dict(status))
        self.shown = shown
        """The lines that kubectl prints."""

    def __str__(self) -> str:
        return self.shown

    def _render_traceback_(self) -> list[str]:
        return self.shown.split("\n")


MANIFEST_SUFFIXES = (".yaml", ".yml", ".json")


def read_manifest(manifest: Manifest, workspace: Workspace, source: str = "") -> list[tuple[Any, Document | None]]:
    """Return each value in *manifest* with its source document, or with None if it was a Python object.

    Paths are read from *workspace*, and *source* names a text in errors. Raises ManifestError or OSError.
    """
    manifest = as_path(manifest)
    if isinstance(manifest, PurePath):
        documents = read_documents(workspace.read_text(manifest.as_posix()), str(manifest))
    elif isinstance(manifest, str):
        documents = read_documents(manifest, source or "<text>")
    else:
        return [(value, None) for value in (manifest if isinstance(manifest, list) else [manifest])]
    return [(document.value, document) for document in documents]


def as_path(manifest: Manifest) -> Manifest:
    """Convert a file name to a path; return any other manifest unchanged."""
    if isinstance(manifest, str) and "\n" not in manifest and manifest.endswith(MANIFEST_SUFFIXES):
        return PurePath(manifest)
    return manifest


def as_text(manifest: Manifest, workspace: Workspace) -> str:
    """The manifest as YAML or JSON text; raises OSError for a file that can't be read."""
    if isinstance(manifest, PurePath):
        return workspace.read_text(manifest.as_posix())
    if isinstance(manifest, str):
        return manifest
    values = manifest if isinstance(manifest, list) else [manifest]
    return "---\n".join(json.dumps(value) + "\n" for value in values)


def objects_in(documents: Iterable[Document]) -> list[Document]:
    """Return one document for each object, expanding Lists and preserving source locations."""
    return [
        document if obj is document.value else document.part(("items", index))
        for document in documents
        for index, obj in enumerate(items_of(document.value))
    ]


def items_of(value: Any) -> list[Any]:
    """The objects of a document: the items of a List, else the value itself; nothing for an empty document."""
    if value is None:
        return []
    if isinstance(value, Mapping) and value.get("kind") == "List" and "items" in value:
        return list(value["items"] or ())
    return [value]
