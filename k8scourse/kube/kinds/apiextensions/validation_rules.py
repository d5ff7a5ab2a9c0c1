"""The validation rules of a CustomResourceDefinition (x-kubernetes-validations).

CEL is not simulated. The few expressions that the addons use have a Python equivalent here. Any other rule is stored
without effect, and writing its definition returns a warning.

Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go
"""

import ipaddress
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from k8scourse.kube.kinds.apiextensions import gateway_rules
from k8scourse.kube.kinds.apiextensions.structural_schema import RULES
from k8scourse.kube.machinery import field
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.fieldpath import Path, format_path
from k8scourse.kube.machinery.objects import Object

Schema = Mapping[str, Any]

NOT_SIMULATED_WARNING = f"CEL is not simulated: the rules in {RULES} are stored, but neither checked nor enforced"


def _is_cidr(text: str) -> bool:
    try:
        interface = ipaddress.ip_interface(text)
    except ValueError:
        return False
    is_ipv4_mapped = getattr(interface.ip, "ipv4_mapped", None) is not None
    return text.endswith(f"/{interface.network.prefixlen}") and "%" not in text and not is_ipv4_mapped


def _has_ordered_replica_counts(spec: Object) -> bool:
    return "minReplicaCount" not in spec or spec["minReplicaCount"] <= spec.get("maxReplicaCount", 100)


_PREDICATES: Mapping[str, Callable[[Any], bool]] = {
    "!has(self.minReplicaCount) || self.minReplicaCount <= (has(self.maxReplicaCount) ? self.maxReplicaCount : 100)": (
        _has_ordered_replica_counts
    ),
    "isCIDR(self)": lambda value: isinstance(value, str) and _is_cidr(value),
    "self.start < self.end": lambda ports: ports["start"] < ports["end"],
    **gateway_rules.PREDICATES,
}


def rule_warnings(definition: Object) -> list[str]:
    """Return a warning if a CustomResourceDefinition has rules that are not enforced."""
    versions = definition["spec"].get("versions") or ()
    schemas = [(version.get("schema") or {}).get("openAPIV3Schema") or {} for version in versions]
    expressions = {rule.get("rule") for schema in schemas for rule in _rules_below(schema)}
    return [] if expressions <= _PREDICATES.keys() else [NOT_SIMULATED_WARNING]


def has_enforced_rules(schema: Schema) -> bool:
    """Return whether *schema* contains a rule that the simulator can evaluate."""
    return any(rule.get("rule") in _PREDICATES for rule in _rules_below(schema))


def _rules_below(schema: Any) -> Iterator[Object]:
    if not isinstance(schema, Mapping):
        return
    yield from (rule for rule in schema.get(RULES) or () if rule)
    children = [schema.get("items"), schema.get("additionalProperties"), *(schema.get("allOf") or ())]
    for child in (*children, *(schema.get("properties") or {}).values()):
        yield from _rules_below(child)


def rule_errors(value: Any, schema: Any, path: Path = ()) -> Iterator[FieldError]:
    """Yield an error for each enforced rule that *value* or one of its parts violates."""
    if value is None or not isinstance(schema, Mapping):
        return
    for rule in schema.get(RULES) or ():
        if rule and not _holds(rule.get("rule"), value):
            # Upstream omits objects and lists, which would make the message too long.
            shown = field.OMITTED if isinstance(value, dict | list) else value
            message = rule.get("message") or f"failed rule: {rule['rule']}"
            yield field.invalid(format_path(path) or "<nil>", shown, message)
    for part in schema.get("allOf") or ():
        yield from rule_errors(value, part, path)
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from rule_errors(item, schema.get("items"), (*path, index))
    elif isinstance(value, Mapping):
        properties = schema.get("properties") or {}
        for name, child in value.items():
            yield from rule_errors(child, properties.get(name, schema.get("additionalProperties")), (*path, name))


def _holds(expression: str, value: Any) -> bool:
    if expression not in _PREDICATES:
        return True
    try:
        return _PREDICATES[expression](value)
    except KeyError, TypeError, AttributeError:
        return False  # As in CEL, a missing field or a value of another type fails the rule.
