"""The validation rules of Gateway API that the addon enforces, each with a Python equivalent of its expression.

The messages are those of kubernetes-sigs/gateway-api v1.6.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

from k8scourse.kube.machinery.objects import Object


class Rule(NamedTuple):
    """An entry of x-kubernetes-validations."""

    expression: str
    message: str
    holds: Callable[[Any], bool]


def _union(value: str, field: str, missing: str, unexpected: str) -> tuple[Rule, Rule]:
    """Return the rules that *field* is set if, and only if, `type` is *value*."""
    return (
        Rule(f"self.type != '{value}' || has(self.{field})", missing, lambda one: one["type"] != value or field in one),
        Rule(
            f"self.type == '{value}' || !has(self.{field})",
            unexpected,
            lambda one: one["type"] == value or field not in one,
        ),
    )


def _needs_one_prefix(kind: str, field: str) -> Rule:
    def holds(rule: Object) -> bool:
        if not any("replacePrefixMatch" in one.get(field, {}).get("path", ()) for one in rule.get("filters", ())):
            return True
        return [match["path"]["type"] for match in rule["matches"]] == ["PathPrefix"]

    return Rule(
        f"!self.?filters.orValue([]).exists(f, f.?{field}.path.replacePrefixMatch.hasValue())"
        " || self.matches.map(m, m.path.type) == ['PathPrefix']",
        f"When using {kind} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified",
        holds,
    )


def _at_most_once(kind: str) -> Rule:
    return Rule(
        f"size(self.filter(f, f.type == '{kind}')) < 2",
        f"{kind} filter cannot be repeated",
        lambda filters: sum(one["type"] == kind for one in filters) < 2,
    )


def _not_in_path(part: str) -> Rule:
    return Rule(
        f"self.type == 'RegularExpression' || !self.value.contains('{part}')",
        f"must not contain '{part}' when type one of ['Exact', 'PathPrefix']",
        lambda path: path["type"] == "RegularExpression" or part not in path["value"],
    )


def _are_distinct(listeners: list[Object]) -> bool:
    return len({(one["port"], one["protocol"], one.get("hostname")) for one in listeners}) == len(listeners)


FILTER_FIELDS = {
    "RequestHeaderModifier": "requestHeaderModifier",
    "ResponseHeaderModifier": "responseHeaderModifier",
    "RequestMirror": "requestMirror",
    "RequestRedirect": "requestRedirect",
    "URLRewrite": "urlRewrite",
    "ExtensionRef": "extensionRef",
    "CORS": "cors",
}
"""The field that configures each type of filter."""

LISTENERS = (
    Rule(
        "!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])",
        "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']",
        lambda listeners: not any("tls" in one and one["protocol"] in ("HTTP", "TCP", "UDP") for one in listeners),
    ),
    Rule(
        "!self.exists(l, has(l.tls) && l.protocol == 'HTTPS' && l.tls.mode != 'Terminate')",
        "tls mode must be Terminate for protocol HTTPS",
        lambda listeners: all(one["tls"]["mode"] == "Terminate" for one in listeners if _has_https_settings(one)),
    ),
    Rule(
        "self.all(a, self.exists_one(b, [a.port, a.protocol, a.?hostname] == [b.port, b.protocol, b.?hostname]))",
        "Combination of port, protocol and hostname must be unique for each listener",
        _are_distinct,
    ),
)
TLS = (
    Rule(
        "self.mode != 'Terminate' || size(self.?certificateRefs.orValue([])) + size(self.?options.orValue({})) > 0",
        "certificateRefs or options must be specified when mode is Terminate",
        lambda tls: tls["mode"] != "Terminate" or bool(tls.get("certificateRefs") or tls.get("options")),
    ),
)
ROUTE_RULE = (
    Rule(
        "size(self.?backendRefs.orValue([])) == 0 || !self.?filters.orValue([]).exists(f, has(f.requestRedirect))",
        "RequestRedirect filter must not be used together with backendRefs",
        lambda rule: not rule.get("backendRefs") or not any("requestRedirect" in f for f in rule.get("filters", ())),
    ),
    _needs_one_prefix("RequestRedirect", "requestRedirect"),
    _needs_one_prefix("URLRewrite", "urlRewrite"),
)
BACKEND = (
    Rule(
        "has(self.port) || self.group != '' || self.kind != 'Service'",
        "Must have port for Service reference",
        lambda backend: "port" in backend or (backend["group"], backend["kind"]) != ("", "Service"),
    ),
)
FILTERS = (
    Rule(
        "!['RequestRedirect', 'URLRewrite'].all(t, self.exists(f, f.type == t))",
        "May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both",
        lambda filters: not {"RequestRedirect", "URLRewrite"} <= {one["type"] for one in filters},
    ),
    *map(_at_most_once, ("RequestHeaderModifier", "RequestRedirect", "URLRewrite")),
)
FILTER = tuple(
    rule
    for kind, field in FILTER_FIELDS.items()
    for rule in _union(
        kind,
        field,
        f"filter.{field} must be specified for {kind} filter.type",
        f"filter.{field} must be nil if the filter.type is not {kind}",
    )
)
PATH_MODIFIER = tuple(
    rule
    for kind, field in (("ReplaceFullPath", "replaceFullPath"), ("ReplacePrefixMatch", "replacePrefixMatch"))
    for rule in _union(
        kind,
        field,
        f"{field} must be specified when type is set to '{kind}'",
        f"type must be '{kind}' when {field} is set",
    )
)
PATH_MATCH = (
    Rule(
        "self.type == 'RegularExpression' || self.value.startsWith('/')",
        "value must be an absolute path and start with '/' when type one of ['Exact', 'PathPrefix']",
        lambda path: path["type"] == "RegularExpression" or path["value"].startswith("/"),
    ),
    *map(_not_in_path, ("//", "/./", "/../", "#")),
)

PREDICATES = {
    rule.expression: rule.holds
    for rule in (*LISTENERS, *TLS, *ROUTE_RULE, *BACKEND, *FILTERS, *FILTER, *PATH_MODIFIER, *PATH_MATCH)
}
"""The Python equivalent of each expression."""


def _has_https_settings(listener: Object) -> bool:
    return listener["protocol"] == "HTTPS" and "tls" in listener
