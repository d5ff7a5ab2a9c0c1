"""Defaults and validation for the rules that select the requests to which a webhook applies.

Sources: kubernetes pkg/apis/admissionregistration/v1/defaults.go (SetDefaults_Rule) and
validation/validation.go (validateRule, validateResources).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.kube.kinds.validation.support import Errors
from k8scourse.kube.machinery.field import invalid, not_supported, required

_OPERATIONS = ("*", "CONNECT", "CREATE", "DELETE", "UPDATE")
_SCOPES = ("*", "Cluster", "Namespaced")


def default_scopes(rules: Sequence[dict[str, Any]]) -> None:
    """Default the scope of each rule to "*"."""
    for rule in rules:
        if rule.get("scope") is None:
            rule["scope"] = "*"


def check_rule(errors: Errors, rule: Mapping[str, Any], path: str) -> None:
    """Validate a RuleWithOperations: operations, groups, versions, resources and scope."""
    operations = rule.get("operations") or ()
    _check_wildcard(errors, operations, f"{path}.operations", "other operations")
    for index, operation in enumerate(operations):
        if operation not in _OPERATIONS:
            errors.append(not_supported(f"{path}.operations[{index}]", operation, _OPERATIONS))
    _check_wildcard(errors, rule.get("apiGroups") or (), f"{path}.apiGroups", "other API groups")
    versions = rule.get("apiVersions") or ()
    _check_wildcard(errors, versions, f"{path}.apiVersions", "other API versions")
    errors.extend(required(f"{path}.apiVersions[{index}]") for index, version in enumerate(versions) if not version)
    _check_resources(errors, rule.get("resources") or (), f"{path}.resources")
    if rule.get("scope") is not None and rule["scope"] not in _SCOPES:
        errors.append(not_supported(f"{path}.scope", rule["scope"], _SCOPES))


def _check_wildcard(errors: Errors, values: Sequence[str], path: str, others: str) -> None:
    """Require at least one value, and no other values alongside ``*``."""
    if not values:
        errors.append(required(path))
    if len(values) > 1 and "*" in values:
        errors.append(invalid(path, list(values), f"if '*' is present, must not specify {others}"))


def _check_resources(errors: Errors, resources: Sequence[str], path: str) -> None:
    """Reject entries that are already covered by a wildcard such as ``pods/*``, ``*/scale``, ``*`` or ``*/*``.

    As upstream, entries are checked in order, so a wildcard conflicts only with later entries.
    """
    if not resources:
        errors.append(required(path))
    all_of: set[str] = set()
    everywhere: set[str] = set()
    has_plain = False
    for index, text in enumerate(resources):
        place = f"{path}[{index}]"
        if not text:
            errors.append(required(place))
            continue
        resource, slash, subresource = text.partition("/")
        if not slash:
            # As upstream, only the last plain name counts: `*, pods` is rejected, but `pods, *` is not.
            has_plain = text != "*"
            continue
        if resource in all_of:
            errors.append(invalid(place, text, f"if '{resource}/*' is present, must not specify {text}"))
        if subresource in everywhere:
            errors.append(invalid(place, text, f"if '*/{subresource}' is present, must not specify {text}"))
        if subresource == "*":
            all_of.add(resource)
        if resource == "*":
            everywhere.add(subresource)
    # `*/*` matches all resources and subresources.
    if len(resources) > 1 and "*/*" in resources:
        errors.append(invalid(path, list(resources), "if '*/*' is present, must not specify other resources"))
    if "*" in resources and has_plain:
        text = "if '*' is present, must not specify other resources without subresources"
        errors.append(invalid(path, list(resources), text))
