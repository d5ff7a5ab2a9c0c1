"""Request authentication that admits the local user's programs and rejects web pages.

A web page can reach a loopback port, but it cannot know the token or forge the Host and Origin headers. All other
access decisions are left to the API server.
"""

import secrets
from collections.abc import Mapping
from typing import NamedTuple

from k8scourse.kube.apiserver.request import SUPERUSER, SUPERUSER_GROUPS
from k8scourse.kube.apiserver.users import ANONYMOUS, UNAUTHENTICATED_GROUP
from k8scourse.kube.http_server.certificates import NAMES
from k8scourse.kube.machinery.status import forbidden


class Identity(NamedTuple):
    """The identity with which a request is passed to the API server."""

    user: str
    groups: tuple[str, ...]
    headers: dict[str, str]
    """The headers forwarded to the API server: other tokens, impersonation and the user agent."""


# Tokens other than the owner's are forwarded, because the API server validates ServiceAccount tokens.
_FORWARDED_HEADERS = ("authorization", "user-agent")
_IMPERSONATION = "impersonate-"


def new_secret() -> str:
    """Return a cryptographically secure random token."""
    # The cluster's seeded generator would be predictable.
    return secrets.token_urlsafe(32)


class RequestAuthenticator:
    """Checks a request's Host and Origin headers and recognizes the owner's token."""

    def __init__(self, port: int) -> None:
        """Generate a token for the server on *port*."""
        self.token = new_secret()
        self._admin = f"Bearer {self.token}".encode()
        # A DNS rebinding attack sends the attacker's domain as Host, so this check blocks it.
        self._hosts = frozenset(f"{name}:{port}" for name in NAMES)
        self._origins = frozenset(f"https://{host}" for host in self._hosts)

    def identify(self, headers: Mapping[str, str]) -> Identity:
        """Return the identity for a request's *headers*, whose names are lowercase.

        Raises ApiError 403 for an unexpected Host or Origin. Requests without the owner's token are passed on as
        system:anonymous, and the API server validates any other token.
        """
        if headers.get("host", "") not in self._hosts:
            raise forbidden("", "", f"the Host header {headers.get('host', '')!r} is not allowed")
        # Non-browser clients send no Origin. Sandboxed pages and local files send "null".
        if headers.get("origin", "null") not in self._origins and "origin" in headers:
            raise forbidden("", "", f"requests from origin {headers['origin']!r} are not allowed")
        passed = {
            name: text
            for name, text in headers.items()
            if name in _FORWARDED_HEADERS or name.startswith(_IMPERSONATION)
        }
        # Compare in constant time to prevent timing attacks.
        if secrets.compare_digest(passed.get("authorization", "").encode(), self._admin):
            # The API server would reject the owner's token as unknown.
            del passed["authorization"]
            return Identity(SUPERUSER, SUPERUSER_GROUPS, passed)
        return Identity(ANONYMOUS, (UNAUTHENTICATED_GROUP,), passed)
