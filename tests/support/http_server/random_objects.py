"""Random objects of any kind, valid for decoding (not necessarily for validation)."""

from random import Random
from typing import Any

from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.schemas import Schemas, type_schema

WORDS = ("", "a", "web", "ä", "kubernetes.io/x", "x" * 200)
NUMBERS = (0, 1, -1, 80, 2**31 - 1, -(2**31))


def random_object(api_version: str, kind: str, seed: int) -> dict[str, Any]:
    """An object in which each field is there by chance; the same *seed* gives the same object."""
    schema = Schemas().for_kind(api_version, kind)
    found = struct(schema.name, Random(seed), 0)
    return {**found, "apiVersion": api_version, "kind": kind}


def struct(type_name: str, chance: Random, depth: int) -> dict[str, Any]:
    """A struct, poorer with every level. Objects within objects have no apiVersion and kind: protobuf drops them."""
    likely = 0.7 / (1 + depth / 2)
    fields = type_schema(type_name).fields
    dropped = ("apiVersion", "kind") if "metadata" in fields else ()
    names = [name for name in fields if name not in dropped and chance.random() < likely]
    return {name: value(fields[name].go, chance, depth) for name in names}


def value(go: GoType, chance: Random, depth: int) -> Any:
    """A value of a Go type."""
    match go.kind:
        case "struct":
            return struct(go.struct or "", chance, depth + 1)
        case "slice":
            assert go.elem is not None
            return [value(go.elem, chance, depth + 1) for _ in range(chance.randint(0, 2))]
        case "map":
            assert go.elem is not None
            return {word: value(go.elem, chance, depth + 1) for word in chance.sample(WORDS, chance.randint(0, 2))}
        case "bool":
            return chance.random() < 0.5
        case "int32":
            return chance.choice(NUMBERS)
        case "int64":
            return chance.choice((*NUMBERS, 2**63 - 1, -(2**63)))
        case "bytes":
            return chance.choice(("", "aGk=", "/w=="))
        case "quantity":
            return chance.choice(("0", "100m", "1Gi", "1.5"))
        case "int-or-string":
            return chance.choice((0, 80, "http", "25%", ""))
        case "time":
            return chance.choice(("2026-01-01T00:00:00Z", "1969-12-31T23:59:59Z"))
        case "micro-time":
            return chance.choice(("2026-01-01T00:00:00.123456Z", "1969-12-31T23:59:59.000001Z"))
        case "raw":
            return chance.choice(({"a": [1, "b"]}, {}))
    return chance.choice(WORDS)
