"""Parsing and validation of DeleteOptions.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/delete.go;
staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go ValidateDeleteOptions
"""

from typing import Any

from k8scourse.kube.apiserver.list_options import boolean, integer
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.machinery import field, status

_POLICIES = ("Foreground", "Background", "Orphan")


def read_delete_options(request: Request) -> dict[str, Any]:
    """Read the options from the body, or from the query if there is no body. Raises ApiError 400 or 422."""
    body, query = request.body, request.query
    options: dict[str, Any] = dict(body) if isinstance(body, dict) else {}
    # If there is a body, the query is ignored entirely.
    if not options:
        if "gracePeriodSeconds" in query:
            options["gracePeriodSeconds"] = integer(query, "gracePeriodSeconds")
        if "orphanDependents" in query:
            options["orphanDependents"] = boolean(query, "orphanDependents")
        if "propagationPolicy" in query:
            options["propagationPolicy"] = query["propagationPolicy"]
    errors = []
    policy, path = options.get("propagationPolicy"), "propagationPolicy"
    # orphanDependents is the deprecated form of propagationPolicy.
    if policy is not None and options.get("orphanDependents") is not None:
        text = "orphanDependents and deletionPropagation cannot be both set"
        errors.append(field.invalid(path, policy, text))
    if policy is not None and policy not in _POLICIES:
        # Upstream lists "nil", the unset value, as supported.
        errors.append(field.not_supported(path, policy, [*_POLICIES, "nil"]))
    if errors:
        raise status.invalid("DeleteOptions.meta.k8s.io", "", errors)
    # A negative grace period is treated as one second (rest/delete.go BeforeDelete).
    if isinstance(options.get("gracePeriodSeconds"), int) and options["gracePeriodSeconds"] < 0:
        options["gracePeriodSeconds"] = 1
    return options
