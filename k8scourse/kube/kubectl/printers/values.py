"""Helpers that the object printers and the template printers share."""

import json
from typing import Any

from k8scourse.kube.machinery.go_format import in_go_order
from k8scourse.kube.machinery.objects import Object


def items_of(obj: Object) -> list[Any] | None:
    """The items of a List, None for any other object.

    A kind that merely ends in List has no items.
    """
    return obj.get("items") if obj.get("kind", "").endswith("List") and isinstance(obj.get("items"), list) else None


def indented_json(value: Any, indent: int = 4) -> str:
    """*value* as json.MarshalIndent writes it: the keys of maps sorted, those of a Struct as given."""
    # Go escapes these for the sake of HTML and JavaScript, Python doesn't.
    text = json.dumps(in_go_order(value), indent=indent, ensure_ascii=False)
    for character in "<>&\u2028\u2029":
        text = text.replace(character, f"\\u{ord(character):04x}")
    return text
