"""Generate k8scourse/kube/http_server/data/protobuf.json, the protobuf field numbers of the API types.

    python -m tools.generate.protobuf_fields FIELDS

FIELDS is a table made from Kubernetes' generated.proto files: {"messages": {package: {message: [[number, JSON name, Go
type, wire type]]}}}. Only numbers are taken from it; types are those of k8scourse/kube/kinds/data/schemas.json.

Form: {message: "name name ..."}, where the place of a name is its number, "-" stands for a number without a field, and
"+package.Message" for a message whose fields JSON shows as fields of the outer one.
"""

import json
import sys
from pathlib import Path
from typing import Any

from k8scourse.kube.kinds.registry import Registry
from k8scourse.kube.kinds.schemas import Schemas, TypeSchema
from tools import ROOT

TARGET = ROOT / "k8scourse" / "kube" / "http_server" / "data" / "protobuf.json"

Row = tuple[int, str, str, str]


def served_types() -> list[TypeSchema]:
    """Return the schemas of all served kinds and of the types that they reference."""
    schemas = Schemas()
    versions = dict.fromkeys(info.group_version for info in Registry())
    waiting = [schemas.for_kind(version, kind) for version in versions for kind in schemas.kinds(version)]
    waiting += [schemas.for_kind("v1", "DeleteOptions"), schemas.for_kind("autoscaling/v1", "Scale")]
    found: dict[str, TypeSchema] = {}
    while waiting:
        schema = waiting.pop()
        if schema.name not in found:
            found[schema.name] = schema
            waiting += [field.ref for field in schema.fields.values() if field.ref is not None]
    return sorted(found.values(), key=lambda schema: schema.name)


def add_field_numbers(
    message: str, schema: TypeSchema, messages: dict[str, list[Row]], out: dict[str, str]
) -> set[str]:
    """Add the field numbers of *message* to *out* and return the field names found in *schema*."""
    words: list[str] = []
    names: set[str] = set()
    for number, name, go_type, _ in sorted(messages[message]):
        words += ["-"] * (number - 1 - len(words))
        if name in schema.fields:
            names.add(name)
            words.append(name)
        else:
            inner = f"{message.rpartition('.')[0]}.{go_type}"
            names |= add_field_numbers(inner, schema, messages, out)
            words.append(f"+{inner}")
    out[message] = " ".join(words)
    return names


def generate(table: dict[str, dict[str, list[Any]]]) -> dict[str, str]:
    """Return the field names by message. Raises SystemExit if a schema field has no protobuf number."""
    messages = {f"{package}.{name}": rows for package, found in table.items() for name, rows in found.items()}
    out: dict[str, str] = {}
    for schema in served_types():
        if schema.name not in messages:
            print(f"no protobuf message: {schema.name}")
            continue
        names = add_field_numbers(schema.name, schema, messages, out)
        missing = set(schema.fields) - names - {"kind", "apiVersion"}
        if missing:
            raise SystemExit(f"{schema.name}: no number for {sorted(missing)}")
    return dict(sorted(out.items()))


def main() -> None:
    """Generate protobuf.json from the table named on the command line."""
    table = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))["messages"]
    lines = [f"{json.dumps(name)}:{json.dumps(fields)}" for name, fields in generate(table).items()]
    TARGET.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    print(f"{TARGET.name}: {len(lines)} messages, {TARGET.stat().st_size:,} bytes")


if __name__ == "__main__":
    main()
