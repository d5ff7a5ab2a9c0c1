"""API server features that are not simulated. For admission plugins, see admission.py.

docs/fidelity.md is generated from these tables.
"""

from collections.abc import Mapping

NOT_SIMULATED: Mapping[str, str] = {
    "certificate requests": "their content is not validated: a kubelet can request a certificate for another node",
    "other versions of a kind": (
        "autoscaling/v1 shows only the CPU target, and server-side apply operates on autoscaling/v2 and core Events"
    ),
    "flags": (
        "authorization-mode (Node, RBAC, AlwaysAllow, AlwaysDeny), anonymous-auth, and the admission plugin flags "
        "are supported; others return NotSimulated"
    ),
    "feature gates": (
        "ConstrainedImpersonation and AuthorizePodWebsocketUpgradeCreatePermission can be disabled, and "
        "HPAScaleToZero can be enabled; others return NotSimulated"
    ),
    "webhook configurations": "only the presence of each webhook's name and of its server is validated",
    "custom resources": "conversion webhooks return NotSimulated",
    "CEL": (
        "admission policies, the matchConditions of webhooks, and the x-kubernetes-validations of your own "
        "CustomResourceDefinitions are stored but not evaluated; writing a policy or such a definition prints a warning"
    ),
    "subresources": (
        "proxy and resize return NotSimulated; streams need WebSockets, which kubectl uses for exec and attach since "
        "1.30 and for port-forward since 1.31; forwarded ports carry only plain HTTP"
    ),
}
"""Parts of the API server that have no effect here."""

DIFFERENCES: Mapping[str, str] = {
    "built-in APIServices": "are computed when they are read; they have no priorities and cannot be changed or watched",
    "the audit log": (
        "has no source IPs; a watch is logged as complete immediately, and watches by components are not logged"
    ),
    "service account tokens": (
        "are signed with a secret derived from the seed (HS256, no public keys) and verified on every request (a "
        "real server caches valid tokens for 10 s); they take precedence over certificates"
    ),
    "impersonation": "is checked on every request; a real server caches constrained impersonation for 10 s",
    "names and uids": "are derived from the cluster's seed, so the same calls produce the same names",
    "validating webhooks": "are called only if an addon implements their Service; all others allow every request",
    "settling": "all work that a request triggers immediately finishes before the response, in zero virtual time",
}
"""Intentional differences from the real API server."""
