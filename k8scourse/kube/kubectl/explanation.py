"""The text of `kubectl explain`: a type or field, its description and its fields, from a server's OpenAPI document.

Kubernetes: staging/src/k8s.io/kubectl/pkg/explain/v2 (the template plaintext) and pkg/util/term (word wrap).
"""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.machinery.go_format import go_quote

Schema = Mapping[str, Any]

_GVK = "x-kubernetes-group-version-kind"
_ENUM_LIMIT = 4
"""Longer enums are truncated, except on the field's own page."""
_WIDTH = 78
"""Columns for descriptions, before indentation (the template's wrap)."""


class Explainer:
    """Renders `kubectl explain` output from an OpenAPI v3 document."""

    def __init__(self, document: Schema, *, recursive: bool = False) -> None:
        """*recursive*: show all fields below as a tree without descriptions."""
        self._document = document
        self._recursive = recursive

    def kind_at(self, path: str) -> Schema | None:
        """Return the group, version and kind served at a path such as /api/v1/nodes, or None."""
        # Some resources have no collection path.
        for address in (path, f"{path}/{{name}}"):
            for operation in self._document["paths"].get(address, {}).values():
                # All operations on a path have the same kind.
                if _GVK in operation:
                    return operation[_GVK]
        return None

    def page(self, kind: Schema, path: Sequence[str]) -> str:
        """The page of *kind*, or of its field at *path*. Raises KubectlError when there is no such field."""
        # The name of a schema doesn't tell its kind; the extension does.
        for schema in self._document["components"]["schemas"].values():
            if kind in schema.get(_GVK, ()):
                text = self._output(schema, path, frozenset())
                # As upstream does, report only the last path element.
                if not text:
                    raise KubectlError(f"error: field {go_quote(path[-1])} does not exist")
                return text + "\n"
        raise KubectlError(f"error: GVK {kind} not found in OpenAPI schema")

    def _resolve(self, schema: Schema) -> Schema:
        """Return the target of a schema's reference, or the schema itself."""
        name = schema.get("$ref", "").rpartition("/")[2]
        return self._document["components"]["schemas"].get(name) or schema

    def _output(self, schema: Schema, path: Sequence[str], seen: frozenset[str]) -> str:
        """The text about the field at *path* below *schema*; empty when there is none."""
        reference, resolved = schema.get("$ref", ""), self._resolve(schema)
        if not path:
            fields = self._fields(resolved, 1, frozenset())
            description = wrap(self._description(resolved) or "<empty>", 76)
            return f"DESCRIPTION:\n{_indent(description, 4)}\n" + (f"FIELDS:\n{fields}" if fields else "")
        # Some types contain themselves, JSONSchemaProps for one.
        if reference in seen:
            return ""
        known = seen | {reference} if reference else seen
        field = resolved.get("properties", {}).get(path[0])
        if field is not None:
            head = f"FIELD: {path[0]} <{self._type(field)}>\n{_long_enum(field)}\n\n" if len(path) == 1 else ""
            below = self._output(field, path[1:], frozenset())
            return head + below if below else ""
        # A list or map is passed through: `containers.name` means the name in each of them.
        if resolved.get("items"):
            return self._output(resolved["items"], path, known)
        if isinstance(resolved.get("additionalProperties"), Mapping):
            return self._output(resolved["additionalProperties"], path, known)
        texts = (self._output(part, path, known) for part in resolved.get("allOf", ()))
        # Use the first subschema that has the field.
        return next(filter(None, texts), "")

    def _fields(self, schema: Schema, level: int, seen: frozenset[str]) -> str:
        """The fields of a type in alphabetical order, those of parts and items included."""
        reference = schema.get("$ref", "")
        if reference in seen:
            return ""
        known = seen | {reference} if reference else seen
        resolved = self._resolve(schema)
        parts: list[str] = []
        for name, field in sorted(resolved.get("properties", {}).items()):
            parts.append(self._field(name, field, level, name in resolved.get("required", ())))
            # Recursion stops at recursive types.
            if self._recursive:
                parts.append(self._fields(field, level + 1, known))
        inner = [*resolved.get("allOf", ()), resolved.get("items"), resolved.get("additionalProperties")]
        parts += [self._fields(part, level, known) for part in inner if part and isinstance(part, Mapping)]
        return "".join(parts)

    def _field(self, name: str, field: Schema, level: int, required: bool) -> str:
        indent = "  " * level
        text = f"{indent}{name}\t<{self._type(field)}>{' -required-' if required else ''}"
        words = _enum(field)
        if words:
            more = ", ...." if len(words) > _ENUM_LIMIT else ""
            text += f"\n{indent}enum: {', '.join(words[:_ENUM_LIMIT])}{more}"
        if self._recursive:
            return text + "\n"
        description = wrap(field.get("description") or "<no description>", _WIDTH - len(indent))
        return f"{text}\n{_indent(description, len(indent) + 2)}\n\n"

    def _description(self, schema: Schema) -> str:
        """Return the descriptions of a schema and its element schemas, one per line."""
        resolved = self._resolve(schema)
        own = resolved.get("description")
        inner = [*resolved.get("allOf", ()), resolved.get("items"), resolved.get("additionalProperties")]
        below = [self._description(part) for part in inner if part and isinstance(part, Mapping)]
        return (f"{own}\n" if own else "") + "".join(below)

    def _type(self, schema: Schema) -> str:
        """Return a type name such as string, Object, []Container or map[string]Quantity."""
        if schema.get("items"):
            return "[]" + self._type(schema["items"])
        if schema.get("additionalProperties") and isinstance(schema["additionalProperties"], Mapping):
            return "map[string]" + self._type(schema["additionalProperties"])
        # A reference with its own description is wrapped in a single-item allOf.
        if len(schema.get("allOf", ())) == 1 and not schema.get("properties"):
            return self._type(schema["allOf"][0])
        kind = schema.get("type")
        if "$ref" in schema:
            kind = self._resolve(schema).get("type")
            if kind in (None, "object"):
                # `io.k8s.api.core.v1.Container` is shown as Container.
                return schema["$ref"].rpartition("/")[2].rpartition(".")[2]
        return "Object" if kind in (None, "object") else kind


def _enum(field: Schema) -> list[str]:
    # Quote the empty string to make it visible.
    return [word or '""' for word in field.get("enum", ())]


def _long_enum(field: Schema) -> str:
    words = _enum(field)
    return "ENUM:" + "".join(f"\n    {word}" for word in words) if words else ""


def _indent(text: str, amount: int) -> str:
    pad = " " * amount
    return pad + text.replace("\n", "\n" + pad)


def wrap(text: str, limit: int) -> str:
    """*text* with line breaks at spaces so that lines have at most *limit* characters (mitchellh/go-wordwrap)."""
    out: list[str] = []
    space, word, current = "", "", 0
    for character in text:
        if character == "\n":
            # A blank at the end of a line is dropped if it doesn't fit.
            if word or current + len(space) <= limit:
                out.append(space + word)
            out.append("\n")
            space, word, current = "", "", 0
        # A non-breaking space is part of a word.
        elif character.isspace() and character != "\u00a0":
            if not space or word:
                current += len(space) + len(word)
                out.append(space + word)
                space, word = "", ""
            space += character
        else:
            word += character
            # A word longer than a line stays whole.
            if current + len(word) + len(space) > limit and len(word) < limit:
                out.append("\n")
                current, space = 0, ""
    if word or current + len(space) <= limit:
        out.append(space + word)
    return "".join(out)
