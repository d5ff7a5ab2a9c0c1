"""Identities that constrained impersonation never allows, regardless of grants.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/mode.go authorizeGroups, validateExtra
"""

from collections.abc import Iterable

from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.kinds.validation.support import Errors, check_domain_prefixed_path
from k8scourse.kube.machinery.field import aggregate
from k8scourse.kube.machinery.go_format import go_quote

_NOT_ALLOWED = "is not allowed"


def forbidden_group(groups: tuple[str, ...]) -> tuple[str, str]:
    """Return a forbidden group and the reason, or two empty strings if all groups are allowed.

    The legacy verb has no such restriction and allows impersonating system:masters.
    """
    if "" in groups:
        return "", f"impersonating the empty string group {_NOT_ALLOWED}"
    if MASTERS in groups:
        return MASTERS, f"impersonating the {MASTERS} group {_NOT_ALLOWED}"
    return "", ""


def extra_error(extra: Iterable[tuple[str, tuple[str, ...]]]) -> str:
    """Return the error for the first invalid extra key or value, or "" if all are valid."""
    for key, values in extra:
        # Keys must be domain-prefixed paths, as elsewhere in the API.
        errors: Errors = []
        check_domain_prefixed_path(errors, "extra.key", key)
        if not key:
            return f"impersonating the empty string key in extra {_NOT_ALLOWED}"
        if errors:
            return f"impersonating an invalid key in extra {_NOT_ALLOWED}: {aggregate(errors)}"
        if key != key.lower():
            return f"impersonating a non-lowercase key in extra {_NOT_ALLOWED}: {go_quote(key)}"
        if not values:
            return f"impersonating empty values in extra {_NOT_ALLOWED}"
        if "" in values:
            return f"impersonating the empty string value in extra {_NOT_ALLOWED}"
    return ""
