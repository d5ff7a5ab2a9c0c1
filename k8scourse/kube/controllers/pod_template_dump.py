"""The Go struct dump from which Kubernetes computes a pod template's hash, including types and unset fields.

Source: pkg/util/hash/hash.go (DeepHashObject), which prints with the spew library and ``%#v``. The structures come from
data (tools/generate/pod_template_types.py). What the API server sends to controllers has no empty lists and maps, hence
they count as absent here.
"""

import json
import re
from collections.abc import Mapping
from functools import cache, lru_cache
from importlib import resources
from typing import Any

from k8scourse.kube.machinery.objects import Object

_ROOT = "core/v1.PodTemplateSpec"
_NIL = "<nil>"
_ZEROS: Mapping[str, Any] = {"string": "", "bool": False, "int32": 0, "int64": 0}
_NO_TIME = "{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}"
_QUANTITY = re.compile(r"([+-]?)(\d+)(?:([eE]-?\d+)|(\w*))")
_DECIMAL = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
_BINARY = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}
_WORD = 1 << 64
_NANO = 9
"""The decimal scale of quantities that are too large for the int64 representation."""


@cache
def _types() -> Mapping[str, Any]:
    """Map each type name to its fields, as (Go name, type, JSON name), or to its underlying type."""
    text = resources.files("k8scourse.kube.controllers").joinpath("pod_template_types.json").read_text(encoding="utf-8")
    return json.loads(text)


def dump_pod_template(template: Object) -> str:
    """Format a stored *template* like ``fmt.Sprintf("%v", dump.ForHash(template))``."""
    return _format_typed(template, _ROOT)


def _format_typed(value: Any, go_type: str) -> str:
    """Format a value prefixed with its Go type. None represents an unset field."""
    if go_type.startswith("*"):
        return f"({_type_name(go_type)}){_NIL if value is None else _format_value(value, go_type[1:])}"
    return f"({_type_name(go_type)}){_format_value(value, go_type)}"


@lru_cache(maxsize=512)  # the types of a template's fields
def _type_name(go_type: str) -> str:
    """Format a type name as reflect does, with only the last element of its package path."""
    return re.sub(r"\w+/", "", go_type)


def _format_value(value: Any, go_type: str) -> str:
    special = _SPECIAL.get(go_type)
    if special is not None:
        return special(value)
    known = _types().get(go_type, go_type)
    if isinstance(known, list):
        return _struct(value or {}, known)
    if known.startswith("map["):
        _, _, item = known.partition("]")
        pairs = sorted((value or {}).items())
        return f"map[{' '.join(f'{key}:{_format_value(one, item)}' for key, one in pairs)}]" if pairs else _NIL
    if known.startswith("[]"):
        return f"[{' '.join(_format_value(one, known[2:]) for one in value)}]" if value else _NIL
    found = _ZEROS[known] if value is None else value
    return str(found).lower() if known == "bool" else str(found)


def _struct(value: Object, fields: list[tuple[str, str, str]]) -> str:
    # A field without a JSON name is an embedded struct, whose fields are inlined in JSON.
    shown = (f"{name}:{_format_typed(value.get(key) if key else value, go_type)}" for name, go_type, key in fields)
    return f"{{{' '.join(shown)}}}"


def _int_or_string(value: int | str | None) -> str:
    is_text = isinstance(value, str)
    number, text = (0, value) if is_text else (value or 0, "")
    return f"{{Type:(intstr.Type){int(is_text)} IntVal:(int32){number} StrVal:(string){text}}}"


def _quantity(value: str | int | None) -> str:
    """Format the resource.Quantity that ParseQuantity produces for a canonical string."""
    text = "" if value is None else str(value)
    match = _QUANTITY.fullmatch(text)
    if match is None or text == "0":
        return _quantity_fields(0, 0, "0" if text else "", "DecimalSI" if text else "")
    sign, digits, exponent, suffix = match.groups()
    number = int(sign + digits)
    if suffix in _BINARY:
        power = _BINARY[suffix]
        # Go uses arbitrary precision if the value may not fit in an int64.
        if 15 - len(digits) - power * 3 // 10 - 1 < 0:
            return _quantity_fields(0, 0, "", "BinarySI", number << power)
        # Go caches the string only if it is known to be canonical.
        return _quantity_fields(number << power, 0, text if power % 10 == 0 and number & 7 else "", "BinarySI")
    scale = int(exponent[1:]) if exponent else _DECIMAL[suffix or ""]
    kept = text if scale % 3 == 0 and not digits.endswith("000") and digits[0] != "0" else ""
    return _quantity_fields(number, scale, kept, "DecimalExponent" if exponent else "DecimalSI")


def _quantity_fields(number: int, scale: int, text: str, form: str, large: int | None = None) -> str:
    amount = f"{{value:(int64){number} scale:(resource.Scale){scale}}}"
    decimal = "(*inf.Dec)<nil>"
    if large is not None:
        words, rest = [], abs(large) * 10**_NANO
        while rest:
            words.append(str(rest % _WORD))
            rest //= _WORD
        unscaled = f"{{neg:(bool){str(large < 0).lower()} abs:(big.nat)[{' '.join(words)}]}}"
        decimal = f"(*inf.Dec){{unscaled:(big.Int){unscaled} scale:(inf.Scale){_NANO}}}"
    return (
        f"{{i:(resource.int64Amount){amount} d:(resource.infDecAmount){{Dec:{decimal}}} "
        f"s:(string){text} Format:(resource.Format){form}}}"
    )


_SPECIAL = {
    "intstr.IntOrString": _int_or_string,
    "resource.Quantity": _quantity,
    "meta/v1.Time": lambda _: _NO_TIME,  # the API server drops timestamps from templates
}
