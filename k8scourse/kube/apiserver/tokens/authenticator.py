"""Authentication of ServiceAccount bearer tokens.

Every request verifies the token's signature, audience and validity period, and that its ServiceAccount and bound object
still exist.

Sources: pkg/serviceaccount/{jwt,claims}.go, staging/src/k8s.io/apiserver/pkg/authentication/serviceaccount/util.go and
request/bearertoken/bearertoken.go
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.request_metadata import RequestMetadata
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.tokens.claims import AUDIENCES, ISSUER, LEGACY_ISSUER, PRIVATE, username
from k8scourse.kube.apiserver.tokens.json_web_token import ForeignTokenError, TokenError, read, verify
from k8scourse.kube.apiserver.tokens.legacy import check_legacy
from k8scourse.kube.apiserver.users import AUTHENTICATED_GROUP, UserInfo, service_account_groups
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.simulation.engine import Engine

Claims = Mapping[str, Any]

SECOND = 1_000_000_000
LEEWAY = 60
"""The allowed clock skew in seconds, for token expiry and object deletion."""
INVALIDATED = "service account token has been invalidated"
_EXTRA_SPACE = "the provided Authorization header contains extra space before the bearer token, and is ignored"
_EXTRA_KEY_PREFIX = "authentication.kubernetes.io/"


class Bearer(NamedTuple):
    """The authenticated user and the requested audiences for which the token is valid."""

    user: UserInfo
    audiences: tuple[str, ...]


def account_user(namespace: str, name: str, uid: str, extra: Mapping[str, str] | None = None) -> UserInfo:
    """Return the UserInfo of a ServiceAccount, including its groups."""
    groups = (*service_account_groups(namespace), AUTHENTICATED_GROUP)
    # Token details go in `extra`, for auditing and constrained impersonation.
    facts = tuple((f"{_EXTRA_KEY_PREFIX}{key}", (value,)) for key, value in sorted((extra or {}).items()) if value)
    return UserInfo(username(namespace, name), groups, uid, facts)


class TokenAuthenticator:
    """An authenticator for the tokens that this cluster signed."""

    def __init__(self, storage: Storage, engine: Engine) -> None:
        self._storage = storage
        self._engine = engine

    def identify(self, authorization: str, request_metadata: RequestMetadata) -> UserInfo | None:
        """Authenticate an Authorization header, or return None if it has no bearer token. Raises ApiError 401."""
        scheme, _, token = authorization.strip().partition(" ")
        # Other schemes are not handled here.
        if scheme.lower() != "bearer" or not token:
            return None
        # An extra space is a common scripting mistake. Warn, because the request continues as anonymous.
        if token.startswith(" "):
            request_metadata.warnings.append(_EXTRA_SPACE)
            return None
        try:
            return self.authenticate(token.partition(" ")[0], request_metadata=request_metadata).user
        except TokenError:
            # Do not reveal the reason to an unauthenticated client.
            raise status.unauthorized() from None

    def authenticate(
        self, token: str, target_audiences: Sequence[str] = AUDIENCES, request_metadata: RequestMetadata | None = None
    ) -> Bearer:
        """Authenticate *token* for at least one of the target audiences. Raises TokenError."""
        request_metadata = request_metadata or RequestMetadata()
        claims = read(token)
        # Another authenticator may handle this issuer.
        if claims.get("iss") not in (ISSUER, LEGACY_ISSUER):
            raise ForeignTokenError("invalid bearer token")
        # The claims are untrusted until the signature is verified.
        verify(token, self._engine.secret)
        # Legacy tokens have no audience and default to the API server's.
        if not claims.get("aud"):
            request_metadata.annotations["authentication.k8s.io/legacy-token"] = claims.get("sub", "")
        own = claims.get("aud") or AUDIENCES
        audiences = tuple(audience for audience in own if audience in target_audiences)
        if not audiences:
            text = (
                f"token audiences {_quote_list(own)} is invalid for the target audiences "
                f"{_quote_list(target_audiences)}"
            )
            raise TokenError(text)
        if claims["iss"] == LEGACY_ISSUER:
            namespace, name, uid = check_legacy(token, claims, self._storage, self._engine.now, request_metadata)
            return Bearer(account_user(namespace, name, uid), audiences)
        return Bearer(self._validate_bound_token(claims, request_metadata), audiences)

    def _validate_bound_token(self, claims: Claims, request_metadata: RequestMetadata) -> UserInfo:
        now = self._engine.now // SECOND
        # The leeway is that of go-jose (jwt.DefaultLeeway).
        if now - LEEWAY > claims["exp"]:
            raise TokenError("service account token has expired")
        if now + LEEWAY < claims["nbf"]:
            raise TokenError("service account token is not valid yet")
        private = claims[PRIVATE]
        namespace, account = private["namespace"], private["serviceaccount"]
        self._check_account(namespace, account)
        pod, node, secret = (private.get(kind) for kind in ("pod", "node", "secret"))
        # Check each bound object. The node in a pod-bound token is informational only.
        if secret is not None:
            self._check_bound("secrets", "secret", namespace, secret)
        if pod is not None:
            self._check_bound("pods", "pod", namespace, pod)
        elif node is not None:
            self._check_bound("nodes", "node", "", node)
        # A stale token is accepted but flagged in the audit log.
        late = private.get("warnafter")
        if late and now > late:
            text = f"subject: {claims['sub']}, seconds after warning threshold: {now - late}"
            request_metadata.annotations["authentication.k8s.io/stale-token"] = text
        extra = {"credential-id": f"JTI={claims['jti']}"}
        for kind, reference in (("pod", pod), ("node", node)):
            if reference is not None:
                extra |= {f"{kind}-name": reference["name"], f"{kind}-uid": reference.get("uid", "")}
        return account_user(namespace, account["name"], account["uid"], extra)

    def _check_account(self, namespace: str, reference: Mapping[str, str]) -> None:
        name = reference["name"]
        account = self._storage.get("serviceaccounts", namespace, name)
        if account is None:
            raise TokenError(f"serviceaccounts {go_quote(name)} not found")
        uid = account["metadata"]["uid"]
        # A recreated ServiceAccount has a new UID, which invalidates old tokens.
        if uid != reference["uid"]:
            raise TokenError(f"service account UID ({uid}) does not match claim ({reference['uid']})")
        if self._is_past_deletion(account):
            raise TokenError(f"service account {namespace}/{name} has been deleted")

    def _check_bound(self, resource: str, word: str, namespace: str, reference: Mapping[str, str]) -> None:
        """Check that the token's bound object still exists with the same UID."""
        obj = self._storage.get(resource, namespace, reference["name"])
        if obj is None:
            raise TokenError(INVALIDATED)
        uid = obj["metadata"]["uid"]
        if uid != reference.get("uid"):
            claim = f"service account {word} ref claim ({reference.get('uid', '')})"
            raise TokenError(f"{word} UID ({uid}) does not match {claim}")
        if self._is_past_deletion(obj):
            raise TokenError(INVALIDATED)

    def _is_past_deletion(self, obj: Mapping[str, Any]) -> bool:
        """Return whether the object's deletionTimestamp is more than LEEWAY seconds in the past."""
        deleted = obj["metadata"].get("deletionTimestamp")
        # A pod that is being deleted may still need its token while it shuts down.
        return deleted is not None and parse_time(deleted) < self._engine.now - LEEWAY * SECOND


def _quote_list(texts: Sequence[str]) -> str:
    return f"[{' '.join(go_quote(text) for text in texts)}]"
