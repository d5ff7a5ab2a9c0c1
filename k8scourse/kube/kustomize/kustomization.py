"""Reads a kustomization file and the files that it names.

Source: kubernetes-sigs/kustomize, api/types/kustomization.go and api/internal/loader/fileloader.go.
"""

import posixpath
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.host.workspace import Workspace
from k8scourse.kube.machinery.copying import json_size
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.kube.shell.limits import MAX_TEXT, Budget

FILE_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_API_VERSIONS = {"Kustomization": "kustomize.config.k8s.io/v1beta1", "Component": "kustomize.config.k8s.io/v1alpha1"}
_DEPRECATED = {
    "bases": "resources",
    "commonLabels": "labels",
    "imageTags": "images",
    "patchesJson6902": "patches",
    "patchesStrategicMerge": "patches",
}
_STRINGS = "[]string"
_MAP = "map[string]string"
_NOT_SIMULATED = "not simulated"
_GENERATOR = {
    **dict.fromkeys(("name", "namespace", "behavior", "env"), "string"),
    **dict.fromkeys(("literals", "files", "envs"), _STRINGS),
    "options": "GeneratorOptions",
}
_TYPES: dict[str, dict[str, str]] = {
    "Kustomization": {
        **dict.fromkeys(("apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"), "string"),
        **dict.fromkeys(("resources", "bases", "components", "patchesStrategicMerge"), _STRINGS),
        **dict.fromkeys(("commonLabels", "commonAnnotations"), _MAP),
        **dict.fromkeys(("patches", "patchesJson6902"), "[]Patch"),
        **dict.fromkeys(("images", "imageTags"), "[]Image"),
        "metadata": "ObjectMeta",
        "labels": "[]Label",
        "replicas": "[]Replica",
        "configMapGenerator": "[]ConfigMapArgs",
        "secretGenerator": "[]SecretArgs",
        "generatorOptions": "GeneratorOptions",
        **dict.fromkeys(("replacements", "vars", "sortOptions", "buildMetadata", "openapi", "crds"), _NOT_SIMULATED),
        **dict.fromkeys(("configurations", "generators", "transformers", "validators"), _NOT_SIMULATED),
        **dict.fromkeys(("helmCharts", "helmGlobals", "helmChartInflationGenerator"), _NOT_SIMULATED),
    },
    "ObjectMeta": {"name": "string", "namespace": "string", "labels": _MAP, "annotations": _MAP},
    "Label": {"pairs": _MAP, "includeSelectors": "bool", "includeTemplates": "bool", "fields": _NOT_SIMULATED},
    "Image": {**dict.fromkeys(("name", "newName", "newTag", "digest"), "string"), "tagSuffix": _NOT_SIMULATED},
    "Replica": {"name": "string", "count": "int64"},
    "Patch": {"path": "string", "patch": "string", "target": "Selector", "options": "PatchArgs"},
    "PatchArgs": {"allowNameChange": "bool", "allowKindChange": "bool"},
    "Selector": dict.fromkeys(
        ("group", "version", "kind", "name", "namespace", "labelSelector", "annotationSelector"), "string"
    ),
    "ConfigMapArgs": _GENERATOR,
    "SecretArgs": {**_GENERATOR, "type": "string"},
    "GeneratorOptions": {"labels": _MAP, "annotations": _MAP, "disableNameSuffixHash": "bool", "immutable": "bool"},
}
"""The fields of each Go struct, with their types."""
_JSON_TYPES = {str: "string", bool: "bool", int: "number", float: "number", list: "array", dict: "object"}
_REMOTE = re.compile(r"[a-z]+://|git@|git::|github\.com[/:]")


class KustomizeError(K8sCourseError):
    """A kustomization cannot be built. `place` locates the cause, and `missing` names an unsimulated feature."""

    def __init__(self, message: str, *, place: str = "", missing: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.place = place
        self.missing = missing


def not_simulated(what: str) -> KustomizeError:
    """Return the error for a feature of Kustomize that the simulator lacks."""
    return KustomizeError(f"{what} is not simulated yet", missing=what)


def syntax_error(prefix: str, error: ManifestError) -> KustomizeError:
    """Convert a YAML error, keeping its location and remedy."""
    place = f"  at {error.source}:{error.line}:{error.column}" + (f": {error.remedy}" if error.remedy else "")
    return KustomizeError(prefix + error.kubectl_text.removeprefix("error converting YAML to JSON: "), place=place)


@contextmanager
def wrapped(prefix: str) -> Iterator[None]:
    """Put *prefix* before the message of an error, as Go programs do on the way up."""
    try:
        yield
    except KustomizeError as error:
        if not error.missing:
            error.message = f"{prefix}: {error.message}"
        raise


def no_such_file(path: str) -> str:
    """Return the message for an absolute *path* that does not exist."""
    return f"evalsymlink failure on '{path}' : lstat {path}: no such file or directory"


def reject_remote(path: str) -> None:
    """Raise KustomizeError if *path* is a URL or a Git repository."""
    if _REMOTE.match(path):
        raise not_simulated(f"loading {path} from the network in a kustomization")


@dataclass(slots=True)
class Kustomization:
    """A directory and the validated fields of its kustomization file."""

    workspace: Workspace
    directory: str
    """The path as the user would write it."""
    document: Document
    fields: dict[str, Any]
    budget: Budget
    """Limits the work for this kustomization and all others of the same build."""

    @property
    def root(self) -> str:
        """The absolute path of the directory."""
        return self.workspace.absolute(self.directory)

    @property
    def warnings(self) -> list[str]:
        """The warnings about deprecated fields."""
        return [
            f"# Warning: '{old}' is deprecated. Please use '{new}' instead. "
            "Run 'kustomize edit fix' to update your Kustomization automatically."
            for old, new in _DEPRECATED.items()
            if old in self.fields
        ]

    def path(self, name: str) -> str:
        """Return the path of an entry that is relative to the directory."""
        reject_remote(name)
        return posixpath.normpath(posixpath.join(self.directory, name))

    def read(self, name: str) -> bytes:
        """Return the content of a file in or below the directory. Raises KustomizeError."""
        path = self.workspace.absolute(self.path(name))
        if (kind := self.workspace.kind(path)) != "file":
            raise KustomizeError(f"'{path}' must resolve to a file" if kind else no_such_file(path))
        if not path.startswith(self.root.rstrip("/") + "/"):
            raise KustomizeError(f"security; file '{path}' is not in or below '{self.root}'")
        self.budget.allocate(self.workspace.stat(path).size)
        return self.workspace.read_bytes(path)

    def charge(self, *values: object) -> None:
        """Charge the budget for work on JSON data. Raises ScriptLimitError."""
        self.budget.allocate(json_size(values, MAX_TEXT))

    @contextmanager
    def at(self, *path: str | int) -> Iterator[None]:
        """Locate errors at a field of the kustomization file, unless they already have a location."""
        try:
            yield
        except KustomizeError as error:
            line, column = self.document.positions.nearest(path)
            error.place = error.place or f"  at {self.document.source}:{line}:{column}"
            raise


def load(workspace: Workspace, directory: str, budget: Budget) -> Kustomization:
    """Read the kustomization file in *directory*. Raises KustomizeError."""
    root = workspace.absolute(directory)
    candidates = (posixpath.normpath(posixpath.join(directory, name)) for name in FILE_NAMES)
    paths = [path for path in candidates if workspace.kind(path) == "file"]
    if not paths:
        names = "'{}', '{}' or '{}'".format(*FILE_NAMES)
        raise KustomizeError(f"unable to find one of {names} in directory '{root}'")
    if len(paths) > 1:
        raise KustomizeError(f"Found multiple kustomization files under: {root}")
    try:
        documents = read_documents(workspace.read_bytes(paths[0]).decode(errors="replace"), paths[0])
    except ManifestError as error:
        raise syntax_error("invalid Kustomization: ", error) from error
    if not documents:
        raise KustomizeError("kustomization.yaml is empty")
    kustomization = Kustomization(workspace, directory, documents[0], {}, budget)
    kustomization.charge(documents[0].value)
    fields = kustomization.fields = _decode(kustomization, documents[0].value, "Kustomization", (), "")
    if not fields.keys() - {"apiVersion", "kind"}:
        raise KustomizeError("kustomization.yaml is empty")
    kind = fields["kind"] = fields.get("kind") or "Kustomization"
    with kustomization.at("kind"):
        if kind not in _API_VERSIONS:
            raise KustomizeError(
                f"Failed to read kustomization file under {root}:\nkind should be Kustomization or Component"
            )
    with kustomization.at("apiVersion"):
        if fields.get("apiVersion") not in (None, "", version := _API_VERSIONS[kind]):
            raise KustomizeError(
                f"Failed to read kustomization file under {root}:\napiVersion for {kind} should be {version}"
            )
    return kustomization


def _decode(kustomization: Kustomization, value: Any, go_type: str, path: Path, struct: str) -> Any:
    """Check a value as Go's JSON decoder does, which ignores nulls and the case of field names."""
    expected = list if go_type.startswith("[]") else {"string": str, "bool": bool, "int64": int}.get(go_type, dict)
    if value is None:
        return expected()
    with kustomization.at(*path):
        if type(value) is not expected:
            names = [name for name in path if isinstance(name, str)]
            where = f"struct field {struct}.{'.'.join(names)}" if path else "value"
            shown = re.sub("(?=[A-Z])", "types.", go_type, count=1)
            raise KustomizeError(
                f"invalid Kustomization: json: cannot unmarshal {_JSON_TYPES[type(value)]} "
                f"into Go {where} of type {shown}"
            )
        if isinstance(value, list):
            return [_decode(kustomization, item, go_type[2:], (*path, i), struct) for i, item in enumerate(value)]
        if go_type == _MAP:
            return {key: _decode(kustomization, item, "string", path, struct) for key, item in value.items()}
    return _decode_struct(kustomization, value, go_type, path) if isinstance(value, dict) else value


def _decode_struct(kustomization: Kustomization, value: dict[str, Any], struct: str, path: Path) -> dict[str, Any]:
    types = _TYPES[struct]
    names = {name.lower(): name for name in types}
    fields: dict[str, Any] = {}
    for key, item in value.items():
        with kustomization.at(*path, key):
            if (name := names.get(key.lower())) is None:
                raise KustomizeError(f'invalid Kustomization: json: unknown field "{key}"')
            if types[name] == _NOT_SIMULATED and item:
                raise not_simulated(f"the field `{name}` of a kustomization")
        if item is not None:
            is_empty = types[name] == _NOT_SIMULATED
            fields[name] = item if is_empty else _decode(kustomization, item, types[name], (*path, key), struct)
    return fields
