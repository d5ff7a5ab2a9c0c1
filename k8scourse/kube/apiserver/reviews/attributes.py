"""Conversion of an access review's spec to request attributes.

Source: pkg/registry/authorization/util/helpers.go
"""

from contextlib import suppress
from typing import NamedTuple

from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.field_selectors import FieldRequirement
from k8scourse.kube.machinery.labels import (
    FieldSelector,
    Requirement,
    Selector,
    SelectorError,
    parse_field_selector,
    parse_selector,
    selector_from,
)
from k8scourse.kube.machinery.objects import Object

_FIELD_OPERATORS = {"In": "=", "NotIn": "!="}
"""Field selectors support only equality and inequality."""


class ReviewAttributes(NamedTuple):
    """The attributes of the hypothetical request under review."""

    info: RequestInfo
    errors: str = ""
    """Selector parse errors, for status.evaluationError. Invalid requirements are ignored."""


def attributes_from_spec(spec: Object) -> ReviewAttributes:
    """Return the request described by resourceAttributes or nonResourceAttributes."""
    attributes = spec.get("resourceAttributes")
    if attributes is None:
        other = spec["nonResourceAttributes"]
        # A non-resource request has only a verb and a path.
        return ReviewAttributes(RequestInfo(other.get("verb") or "", other.get("path") or ""))
    fields, all_fields = _field_selector(attributes.get("fieldSelector") or {})
    labels, all_labels = _label_selector(attributes.get("labelSelector") or {})
    errors = [] if all_fields else [_parse_error_message("fieldSelector", fields)]
    errors += [] if all_labels else [_parse_error_message("labelSelector", labels)]
    info = RequestInfo(
        attributes.get("verb") or "",
        "",
        is_resource_request=True,
        # RBAC rules ignore the version.
        version=attributes.get("version") or "*",
        **{name: attributes.get(name) or "" for name in ("group", "namespace", "resource", "subresource", "name")},
        field_selector=fields,
        label_selector=labels,
    )
    return ReviewAttributes(info, "; ".join(errors))


def subject_of(spec: Object) -> UserInfo:
    """Return the user under review, with exactly the groups that the spec lists."""
    extra = sorted((key, tuple(values or ())) for key, values in (spec.get("extra") or {}).items())
    return UserInfo(spec.get("user") or "", tuple(spec.get("groups") or ()), spec.get("uid") or "", tuple(extra))


def _parse_error_message(name: str, read: FieldSelector | Selector) -> str:
    # Ignoring an invalid requirement makes the reviewed request broader, never narrower.
    part = "partially " if read.requirements else ""
    return f"spec.resourceAttributes.{name} {part}ignored due to parse error"


def _field_selector(attributes: Object) -> tuple[FieldSelector, bool]:
    """Return the valid part of a field selector and whether all of it was valid."""
    found: list[FieldRequirement] = []
    requirements = attributes.get("requirements") or ()
    for item in requirements:
        operator, values = _FIELD_OPERATORS.get(item.get("operator") or ""), item.get("values") or ()
        if operator and len(values) == 1:
            found.append(FieldRequirement(item["key"], operator, values[0]))
    if requirements:
        return FieldSelector(found), len(found) == len(requirements)
    try:
        return parse_field_selector(attributes.get("rawSelector") or ""), True
    except SelectorError:
        return FieldSelector(), False


def _label_selector(attributes: Object) -> tuple[Selector, bool]:
    """Return the valid part of a label selector and whether all of it was valid."""
    found: list[Requirement] = []
    requirements = attributes.get("requirements") or ()
    for item in requirements:
        with suppress(SelectorError):
            found += selector_from({"matchExpressions": [item]}).requirements
    if requirements:
        return Selector(found), len(found) == len(requirements)
    try:
        return parse_selector(attributes.get("rawSelector") or ""), True
    except SelectorError:
        return Selector(), False
