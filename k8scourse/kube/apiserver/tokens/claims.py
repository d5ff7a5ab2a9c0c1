"""The claims of ServiceAccount tokens.

Bound tokens come from the TokenRequest API; they expire and are invalidated when their bound object is deleted. Legacy
tokens are stored in Secrets and never expire.

Sources: pkg/serviceaccount/{claims,legacy}.go, pkg/kubeapiserver/options/authentication.go
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.users import SERVICE_ACCOUNT_USER
from k8scourse.kube.machinery.objects import Object

ISSUER = "https://kubernetes.default.svc.cluster.local"
"""The issuer and default audience of bound tokens (kubeadm's --service-account-issuer)."""
LEGACY_ISSUER = "kubernetes/serviceaccount"
AUDIENCES = (ISSUER,)
"""The audiences that the API server accepts (--api-audiences)."""

PRIVATE = "kubernetes.io"
LEGACY_PREFIX = "kubernetes.io/serviceaccount/"
POD_TOKEN_SECONDS = 3607
"""The lifetime that identifies a pod's default token, which then becomes stale but stays valid for a year."""
EXTENDED_SECONDS = 365 * 24 * 3600


class Validity(NamedTuple):
    """A token's validity period, in seconds since the Unix epoch."""

    not_before: int
    expires_at: int
    warn_after: int = 0
    """When the token becomes stale, or 0 if its lifetime was not extended."""


def validity(begins: int, seconds: int, audiences: Sequence[str], *, is_for_pod: bool) -> Validity:
    """Return a token's validity period, extending a pod's default API token to one year."""
    # Admission uses this exact lifetime as a marker for the default token.
    if is_for_pod and seconds == POD_TOKEN_SECONDS and all(audience in AUDIENCES for audience in audiences):
        return Validity(begins, begins + EXTENDED_SECONDS, begins + seconds)
    return Validity(begins, begins + seconds)


def username(namespace: str, name: str) -> str:
    """Return the username of a ServiceAccount."""
    return f"{SERVICE_ACCOUNT_USER}{namespace}:{name}"


def bound_claims(
    account: Object, bound: Mapping[str, Object], period: Validity, audiences: Sequence[str], identifier: str
) -> dict[str, Any]:
    """Return the claims of a bound token.

    *bound* maps "pod", "node" or "secret" to the referenced object. *identifier* is the unique token ID.
    """
    metadata = account["metadata"]
    private: dict[str, Any] = {"namespace": metadata["namespace"], "serviceaccount": _reference(account)}
    # Include the UID so that the token is bound to this instance of the object.
    private.update({kind: _reference(obj) for kind, obj in bound.items()})
    if period.warn_after:
        private["warnafter"] = period.warn_after
    return {
        "aud": list(audiences),
        "exp": period.expires_at,
        "iat": period.not_before,
        "iss": ISSUER,
        "jti": identifier,
        PRIVATE: private,
        "nbf": period.not_before,
        "sub": username(metadata["namespace"], metadata["name"]),
    }


def legacy_claims(account: Object, secret: Object) -> dict[str, Any]:
    """Return the claims of the legacy token stored in *secret*."""
    metadata = account["metadata"]
    return {
        "iss": LEGACY_ISSUER,
        f"{LEGACY_PREFIX}namespace": metadata["namespace"],
        f"{LEGACY_PREFIX}secret.name": secret["metadata"]["name"],
        f"{LEGACY_PREFIX}service-account.name": metadata["name"],
        f"{LEGACY_PREFIX}service-account.uid": metadata["uid"],
        "sub": username(metadata["namespace"], metadata["name"]),
    }


def _reference(obj: Object) -> dict[str, str]:
    # A deleted node may have no UID.
    metadata = obj["metadata"]
    return {key: metadata[key] for key in ("name", "uid") if metadata.get(key)}
