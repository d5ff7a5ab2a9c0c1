"""The allowed values of API enum fields (`+enum` types)."""

import json
from collections.abc import Mapping, Sequence
from functools import lru_cache
from importlib import resources

from k8scourse.kube.kinds.schemas import FieldSchema


def enum_values(field: FieldSchema) -> list[str]:
    """Return a field's allowed values in alphabetical order, as in OpenAPI, or [] if it is not an enum."""
    # Lists and maps are not enums, although their elements may be.
    name = "" if field.go.elem is not None else field.go.text.rpartition(".")[2]
    package = field.owner.rpartition(".")[0]
    return sorted(_enums().get(f"{package}.{name}") or _enums().get(f"core/v1.{name}") or ())


@lru_cache(maxsize=1)
def _enums() -> Mapping[str, Sequence[str]]:
    path = resources.files("k8scourse.kube.kinds").joinpath("data/enums.json")
    return json.loads(path.read_text(encoding="utf-8"))
