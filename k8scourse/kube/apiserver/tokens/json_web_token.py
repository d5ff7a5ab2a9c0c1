"""Signing and parsing of JSON Web Tokens in the format that Kubernetes uses.

Any JWT decoder can read these tokens, but the signature differs. A real API server uses RS256 or ES256 and publishes
its public keys at /openid/v1/jwks. The simulator uses HS256 with the cluster's secret, so only the cluster can verify
tokens. The secret is derived from the seed to keep notebook output reproducible. Serving the cluster replaces it with a
random one and invalidates earlier tokens.

Sources: pkg/serviceaccount/jwt.go, RFC 7515
"""

import hmac
import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping
from functools import lru_cache
from hashlib import sha256
from typing import Any

from k8scourse.errors import K8sCourseError

Claims = Mapping[str, Any]


class TokenError(K8sCourseError, ValueError):
    """A token is invalid. The message matches the API server's."""


class ForeignTokenError(TokenError):
    """The string is not a ServiceAccount token, but another authenticator may accept it."""


def sign(claims: Claims, secret: str) -> str:
    """Return a token with *claims*, signed with *secret*."""
    key, header = _key(secret)
    content = f"{header}.{_encode(claims)}"
    return f"{content}.{_signature(content, key)}"


def read(token: str) -> dict[str, Any]:
    """Return the claims of *token* without verifying them. Raises ForeignTokenError if it is not a JWT."""
    parts = token.split(".")
    # Header, claims and signature.
    if len(parts) != 3:
        raise ForeignTokenError("invalid bearer token")
    try:
        # Restore the base64 padding that RFC 7515 omits.
        claims = json.loads(urlsafe_b64decode(parts[1] + "=" * (-len(parts[1]) % 4)))
    except ValueError:
        claims = None
    if not isinstance(claims, dict):
        raise ForeignTokenError("invalid bearer token")
    return claims


def verify(token: str, secret: str) -> None:
    """Verify that *token* was signed with *secret*. Raises TokenError."""
    key, header = _key(secret)
    content, _, signature = token.rpartition(".")
    # A different key ID in the header means that another cluster signed the token.
    if content.partition(".")[0] != header:
        raise TokenError("invalid signature, no keys found")
    # Compare in constant time to prevent timing attacks.
    if not hmac.compare_digest(signature.encode(), _signature(content, key).encode()):
        raise TokenError("go-jose/go-jose: error in cryptographic primitive")


# Derive the key once instead of on every request.
@lru_cache(maxsize=64)
def _key(secret: str) -> tuple[bytes, str]:
    """Return the signing key and the encoded JWT header, whose key ID is a hash of the key."""
    key = sha256(f"{secret}\0service account signing key".encode()).digest()
    return key, _encode({"alg": "HS256", "kid": _base64(sha256(key).digest())})


def _encode(value: Claims) -> str:
    return _base64(json.dumps(value, separators=(",", ":"), sort_keys=True).encode())


def _signature(content: str, key: bytes) -> str:
    return _base64(hmac.digest(key, content.encode(), "sha256"))


def _base64(data: bytes) -> str:
    return urlsafe_b64encode(data).decode().rstrip("=")
