"""Parses the Impersonate-User, Impersonate-Uid, Impersonate-Group and Impersonate-Extra-KEY headers.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/constrained_impersonation.go
processImpersonationHeaders
"""

import re
from collections.abc import Mapping
from urllib.parse import unquote

from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.go_format import go_quote

# Header names are already lowercase, so only lowercase hex digits occur.
_BROKEN_ESCAPE = re.compile("%(?![0-9a-f]{2})")
"""As in Go, a key with an invalid percent escape is used without decoding."""
USER, UID, GROUP, EXTRA = "impersonate-user", "impersonate-uid", "impersonate-group", "impersonate-extra-"


def requested_user(headers: Mapping[str, str]) -> UserInfo | None:
    """Return the user that the headers request, or None if there is none.

    Raises ApiError 400 if groups, a UID or extra fields are given without a user.
    """
    extra: dict[str, tuple[str, ...]] = {}
    asks = False
    for header, value in headers.items():
        if not header.startswith("impersonate-"):
            continue
        asks = True
        if header.startswith(EXTRA):
            key = header.removeprefix(EXTRA)
            key = key if _BROKEN_ESCAPE.search(key) else unquote(key)
            # Repeated headers are joined with newlines, which cannot occur in a value.
            extra[key] = (*extra.get(key, ()), *value.split("\n"))
    if not asks:
        return None
    groups = tuple(headers[GROUP].split("\n")) if GROUP in headers else ()
    # If the header is repeated, the first value wins (http.Header.Get).
    first = headers.get(USER, "").partition("\n")[0]
    user = UserInfo(first, groups, headers.get(UID, "").partition("\n")[0], tuple(sorted(extra.items())))
    if user.name:
        return user
    if user.uid or groups or extra:
        # Upstream formats the user with %#v.
        raise status.bad_request(f"requested {_go_syntax(user)} without impersonating a user name")
    return None


def _go_syntax(user: UserInfo) -> str:
    """Format the user like Go's %#v."""
    extra = ", ".join(f"{go_quote(key)}:{_go_string_slice(values)}" for key, values in user.extra)
    shown = f"map[string][]string{{{extra}}}" if extra else "map[string][]string(nil)"
    return (
        f"&user.DefaultInfo{{Name:{go_quote(user.name)}, UID:{go_quote(user.uid)}, "
        f"Groups:{_go_string_slice(user.groups)}, Extra:{shown}}}"
    )


def _go_string_slice(values: tuple[str, ...]) -> str:
    # Go distinguishes a nil slice from an empty one.
    return f"[]string{{{', '.join(map(go_quote, values))}}}" if values else "[]string(nil)"
