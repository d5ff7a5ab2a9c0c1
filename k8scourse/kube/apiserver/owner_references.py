"""Deduplicates the owner references in a request.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go dedupOwnerReferencesAndAddWarning
"""

from typing import Any

from k8scourse.kube.apiserver.request_context import RequestContext

_REPEATED = (
    ".metadata.ownerReferences contains duplicate entries{when}; API server dedups owner references in 1.20+, and may "
    "reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: {uids}"
)


def drop_repeated_owners(call: RequestContext, obj: dict[str, Any], *, patched: bool = False) -> None:
    """Remove duplicate owner references in place and add a warning."""
    # For patches, this runs after admission, which the warning mentions.
    metadata = obj.get("metadata") or {}
    references = metadata.get("ownerReferences") or ()
    kept: list[Any] = []
    repeated: list[str] = []
    for reference in references:
        # Only identical references are duplicates. A matching uid is not enough.
        if reference in kept:
            repeated.append(reference.get("uid", ""))
        else:
            kept.append(reference)
    if repeated:
        when = " after mutating admission happens" if patched else ""
        call.warnings.append(_REPEATED.format(when=when, uids=", ".join(repeated)))
        metadata["ownerReferences"] = kept
