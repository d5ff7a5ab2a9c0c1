"""Structural validation of a manifest, with one result per field.

The API server reports one message for the whole object, but an editor needs the location of each error. Both use the
same decoder.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from typing import Any, NamedTuple

from k8scourse.analysis.manifests.cursor import ITEM
from k8scourse.analysis.manifests.fields import find_field
from k8scourse.kube.kinds.decoding.unmarshal import unmarshal
from k8scourse.kube.kinds.decoding.unmarshal_errors import DecodeErrorCollector, Mismatch, UnmarshalError
from k8scourse.kube.kinds.registry import Registry, UnknownResourceError
from k8scourse.kube.kinds.schemas import Schemas, TypeSchema
from k8scourse.kube.machinery.error_locations import invalid_fields, type_mismatch_field
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.quantity import parse_quantity

Path = tuple[str | int, ...]


class StructureProblem(NamedTuple):
    """A structural error and its suggested fix. *name* is true if the key is wrong, false if the value is."""

    path: Path
    name: bool
    message: str
    remedy: str = ""


def structure_problems(obj: Any, *, schemas: Schemas, kinds: Registry) -> list[StructureProblem]:
    """Return all structural errors in *obj*, in the order found."""
    if not isinstance(obj, Mapping):
        return [StructureProblem((), False, "invalid object to validate", "write fields as name: value")]
    headers = list(_header_problems(obj, kinds))
    if headers:
        return headers
    root = schemas.find_kind(obj["apiVersion"], obj["kind"])
    return [] if root is None else list(_field_problems(obj, root))


def _header_problems(obj: Mapping[str, Any], kinds: Registry) -> Iterator[StructureProblem]:
    """Run kubectl's checks (kubectl/pkg/validation/validation.go), then check that the kind is served."""
    for name in ("apiVersion", "kind"):
        if obj.get(name) is None:
            yield StructureProblem((name,), False, f"{name} not set")
        elif not isinstance(obj[name], str):
            yield StructureProblem((name,), False, f"{name} isn't string type")
    api_version, kind = obj.get("apiVersion"), obj.get("kind")
    if not isinstance(api_version, str) or not isinstance(kind, str) or kind.endswith("List"):
        return
    try:
        kinds.kind(api_version, kind)
    except UnknownResourceError as error:
        known = kinds.has_group_version(api_version)
        yield StructureProblem(
            ("kind" if known else "apiVersion",), False, str(error), _kind_hint(api_version, kind, kinds)
        )


def _kind_hint(api_version: str, kind: str, kinds: Registry) -> str:
    homes = sorted({info.group_version for info in kinds if info.kind == kind})
    if homes:
        return f"{kind} is in {' and '.join(homes)}"
    names = sorted({info.kind for info in kinds if info.group_version == api_version})
    return _did_you_mean(kind, names or sorted({info.kind for info in kinds}))


def _field_problems(obj: Mapping[str, Any], root: TypeSchema) -> Iterator[StructureProblem]:
    errors = DecodeErrorCollector()
    try:
        unmarshal(obj, root.name, None, errors)
    except UnmarshalError as error:
        path = _invalid_quantity(obj, root, str(error))
        yield StructureProblem(path, False, str(error), "use a suffix such as m, M, Mi or Gi" if path else "")
    if isinstance(errors.first, Mismatch):
        failure = type_mismatch_field(obj, str(errors.first))
        yield StructureProblem(failure.path if failure else (), False, str(errors.first), _type_hint(errors.first))
    elif errors.first is not None:
        yield StructureProblem((), False, errors.first)
    for text in errors.strict:
        path = next((failure.path for failure in invalid_fields(obj, text)), ())
        yield StructureProblem(path, True, text, _field_hint(root, path) if text.startswith("unknown") else "")


def _invalid_quantity(obj: Mapping[str, Any], root: TypeSchema, message: str) -> Path:
    """Return the path of the first quantity that causes the error *message*, which names no field, or ()."""
    for path, value in all_fields(obj):
        names = tuple(ITEM if isinstance(segment, int) else segment for segment in path)
        field, parent = find_field(root, names), find_field(root, names[:-1])
        if (field and field.type == "quantity") or (parent and parent.item_type == "quantity"):
            try:
                parse_quantity(str(value))
            except ValueError as error:
                if message in str(error):
                    return path
    return ()


def _type_hint(error: Mismatch) -> str:
    return "put it in quotation marks" if error.go_type.endswith("string") and error.word in ("number", "bool") else ""


def _field_hint(root: TypeSchema, path: Path) -> str:
    """Suggest the most similar field name in the same struct, or return ""."""
    if not path or not isinstance(path[-1], str):
        return ""
    parents = tuple(ITEM if isinstance(segment, int) else segment for segment in path[:-1])
    field = find_field(root, parents) if parents else None
    struct = root if not parents else field.ref if field is not None else None
    return "" if struct is None else _did_you_mean(path[-1], list(struct.fields))


def _did_you_mean(word: str, words: list[str]) -> str:
    lower = {one.lower(): one for one in words}
    found = get_close_matches(word.lower(), lower, n=1, cutoff=0.6)
    return f"did you mean {lower[found[0]]}?" if found else ""
