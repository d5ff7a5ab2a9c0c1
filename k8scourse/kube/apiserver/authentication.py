"""Request authentication.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/filters/authentication.go
"""

from functools import lru_cache
from typing import Protocol

from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.apiserver.request_metadata import RequestMetadata
from k8scourse.kube.apiserver.users import (
    ANONYMOUS,
    AUTHENTICATED_GROUP,
    UNAUTHENTICATED_GROUP,
    UserInfo,
    default_groups,
)


class TokenAuthenticator(Protocol):
    """Authenticates bearer tokens."""

    def identify(self, authorization: str, request_metadata: RequestMetadata) -> UserInfo | None:
        """Return the user for an Authorization header, or None if it has no token. Raises ApiError 401 if invalid."""
        ...


def authenticate(request: Request, tokens: TokenAuthenticator, request_metadata: RequestMetadata) -> UserInfo:
    """Return the identity of the requester.

    A bearer token takes precedence over the request's user. The anonymous user is added to system:unauthenticated and
    all others to system:authenticated. Raises ApiError 401 for an invalid token.
    """
    authorization = request.headers.get("authorization")
    bearer = tokens.identify(authorization, request_metadata) if authorization else None
    if bearer is not None:
        return bearer
    return _user(request.user, None if request.groups is None else tuple(request.groups))


@lru_cache(maxsize=4096)  # the same components and nodes send nearly all requests
def _user(name: str, groups: tuple[str, ...] | None) -> UserInfo:
    groups = default_groups(name) if groups is None else groups
    # Default roles bound to these groups allow access to the version and health endpoints.
    general = UNAUTHENTICATED_GROUP if name == ANONYMOUS else AUTHENTICATED_GROUP
    if general not in groups:
        groups = (*groups, general)
    return UserInfo(name, groups)
