"""A model of the API's Go types, for decoding and error messages.

A type expression from schemas.json, such as '*int64', '[]core/v1.Container' or
'map[core/v1.ResourceName]resource.Quantity', is parsed into a GoType, which determines the accepted JSON values and the
type's name in messages.
"""

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

BASIC = frozenset({"string", "bool", "int32", "int64", "float64", "interface"})

# Types with a custom UnmarshalJSON, mapped to their GoType kind.
SPECIAL: Mapping[str, str] = {
    "meta/v1.Time": "time",
    "meta/v1.MicroTime": "micro-time",
    "meta/v1.FieldsV1": "raw",
    "resource.Quantity": "quantity",
    "intstr.IntOrString": "int-or-string",
    "runtime.RawExtension": "raw",
    "apiextensions/v1.JSON": "raw",
    "apiextensions/v1.JSONSchemaPropsOrBool": "schema-or-bool",
    "apiextensions/v1.JSONSchemaPropsOrArray": "schema-or-array",
    "apiextensions/v1.JSONSchemaPropsOrStringArray": "schema-or-strings",
}

_PACKAGE = re.compile(r"\w+/(\w+\.)")


class GoType(NamedTuple):
    """A Go type.

    Attributes:
        kind: One of BASIC, 'bytes', 'slice', 'map', 'struct', or a value of SPECIAL.
        text: The name as reflect prints it ('v1.TaintEffect'), without any pointer.
        pointer: Whether the type is a pointer. Decoding dereferences it before reporting errors.
        struct: The schema name of a struct type.
        elem: The element type of a slice or map.
    """

    kind: str
    text: str
    pointer: bool = False
    struct: str | None = None
    elem: GoType | None = None

    @property
    def leaf(self) -> GoType:
        """The innermost element type of nested slices and maps."""
        return self if self.elem is None else self.elem.leaf


class GoTypes:
    """Parses type expressions. *named* maps named non-struct types to their underlying types."""

    def __init__(self, named: Mapping[str, str]) -> None:
        self._named = named
        # Cache per instance, because the result depends on the named types.
        self.parse = lru_cache(maxsize=None)(self._parse)

    def _parse(self, expression: str) -> GoType:
        if expression.startswith("*"):
            # A pointer decodes like the type that it points to.
            inner = self.parse(expression[1:])
            return GoType(inner.kind, inner.text, True, inner.struct, inner.elem)
        text = _PACKAGE.sub(r"\1", expression)
        if expression in SPECIAL:
            return GoType(SPECIAL[expression], text)
        if expression in self._named:
            basic = self.parse(self._named[expression])
            return GoType(basic.kind, text, False, basic.struct, basic.elem)
        if expression in BASIC:
            return GoType(expression, text)
        if expression == "interface{}":
            return GoType("interface", "interface {}")
        # Check before other slices, because bytes are encoded as a JSON string.
        if expression == "[]byte":
            return GoType("bytes", "[]uint8")
        if expression.startswith("[]"):
            return GoType("slice", text, elem=self.parse(expression[2:]))
        if expression.startswith("map["):
            _, _, value = expression.partition("]")
            # Go prints the key's type as well.
            return GoType("map", text.replace("[]byte", "[]uint8"), elem=self.parse(value))
        return GoType("struct", text, struct=expression)
