"""Parsing and validation of list and watch options.

An invalid query fails with 400 or 422, because a client could mistake an empty result for a complete one.

Sources: staging/src/k8s.io/apimachinery/pkg/apis/meta/internalversion/validation/validation.go,
staging/src/k8s.io/apiserver/pkg/storage/{continue,errors}.go and storage/etcd3/{store,errors}.go
"""

import base64
import binascii
import json
from collections.abc import Mapping
from typing import Any, NamedTuple

from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.field import FieldError

EXACT, NOT_OLDER_THAN = "Exact", "NotOlderThan"
INITIAL_EVENTS_END = "k8s.io/initial-events-end"
NEWEST = -1
"""The revision in a continue token that resumes a list after compaction (handleCompactedErrorForPaging)."""

LIST_TOO_OLD = "The resourceVersion for the provided list is too old."
WATCH_TOO_OLD = "The resourceVersion for the provided watch is too old."
INCONSISTENT_CONTINUE = (
    "The provided continue parameter is too old to display a consistent list result. You can start a new list without "
    "the continue parameter, or use the continue token in this response to retrieve the remainder of the results. "
    "Continuing with the provided token results in an inconsistent list - objects that were created, modified, or "
    "deleted between the time the first chunk was returned and now may show up in the list."
)
_TOKEN_VERSION = "meta.k8s.io/v1"
_SECOND = 1_000_000_000
# As in conversion.Convert_Slice_string_To_bool, any value not listed as false is true.
_BOOLEANS = {"1": True, "true": True, "True": True, "0": False, "false": False, "False": False}


class ListOptions(NamedTuple):
    """metav1.ListOptions without the selectors."""

    # 0 means no limit.
    limit: int = 0
    token: str = ""
    resource_version: str = ""
    match: str = ""
    # None differs from False: it selects the legacy watch behavior.
    send_initial_events: bool | None = None
    bookmarks: bool = False
    # A real server closes a watch without a timeout after 30 to 60 minutes; the simulator never does.
    timeout: int = 0
    """In nanoseconds; 0 means unspecified."""

    @classmethod
    def read(cls, query: Mapping[str, str], *, watch: bool) -> ListOptions:
        """Parse *query*. Raises ApiError 400 for malformed values and 422 for invalid combinations."""
        options = cls(
            limit=integer(query, "limit"),
            token=query.get("continue", ""),
            resource_version=query.get("resourceVersion", ""),
            match=query.get("resourceVersionMatch", ""),
            send_initial_events=boolean(query, "sendInitialEvents"),
            bookmarks=bool(boolean(query, "allowWatchBookmarks")),
            timeout=integer(query, "timeoutSeconds") * _SECOND,
        )
        errors = options.validate_watch() if watch else options.validate_list()
        if errors:
            raise status.invalid("ListOptions.meta.k8s.io", "", errors)
        return options

    def validate_list(self) -> list[FieldError]:
        """Return the validation errors for a list request."""
        errors: list[FieldError] = []
        match = "resourceVersionMatch"
        if self.match:
            if not self.resource_version:
                errors.append(field.forbidden(match, f"{match} is forbidden unless resourceVersion is provided"))
            if self.token:
                errors.append(field.forbidden(match, f"{match} is forbidden when continue is provided"))
            if self.match not in (EXACT, NOT_OLDER_THAN):
                errors.append(field.not_supported(match, self.match, [EXACT, NOT_OLDER_THAN, ""]))
            # "0" means any revision, so it cannot be matched exactly.
            if self.match == EXACT and self.resource_version == "0":
                errors.append(field.forbidden(match, f'{match} "exact" is forbidden for resourceVersion "0"'))
        if self.send_initial_events is not None:
            errors.append(field.forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"))
        return errors

    def validate_watch(self) -> list[FieldError]:
        """Return the validation errors for a watch request."""
        errors: list[FieldError] = []
        match = "resourceVersionMatch"
        # The initial events must be at least as recent as the requested revision.
        if self.send_initial_events is not None and self.match != NOT_OLDER_THAN:
            text = f"sendInitialEvents requires setting resourceVersionMatch to {NOT_OLDER_THAN}"
            errors.append(field.forbidden(match, text))
        if self.match:
            if self.send_initial_events is None:
                text = f"{match} is forbidden for watch unless sendInitialEvents is provided"
                errors.append(field.forbidden(match, text))
            if self.match != NOT_OLDER_THAN:
                errors.append(field.not_supported(match, self.match, [NOT_OLDER_THAN]))
            if self.token:
                errors.append(field.forbidden(match, f"{match} is forbidden when continue is provided"))
        return errors

    @property
    def is_exact(self) -> bool:
        """Whether the list must be served at exactly the requested revision."""
        # Legacy rule: a limit with a nonzero resourceVersion implies an exact match.
        return self.match == EXACT or (not self.match and self.limit > 0 and self.revision > 0)

    @property
    def revision(self) -> int:
        """The requested revision, or 0 for any. Raises ApiError 400."""
        text = self.resource_version or "0"
        # Resource versions are opaque to clients, but the server requires an integer.
        if not text.isascii() or not text.isdigit():
            error = f'Invalid value: "{text}": strconv.ParseUint: parsing "{text}": invalid syntax'
            raise status.bad_request(f"invalid resource version: resourceVersion: {error}")
        return int(text)

    def check_not_future(self, newest: int) -> None:
        """Raise ApiError 504 if the requested revision is later than *newest*."""
        # A real server waits three seconds first, but no simulated write can happen during a request.
        if self.revision > newest:
            raise _too_large(self.revision, newest)


def _too_large(requested: int, newest: int) -> status.ApiError:
    text = f"Timeout: Too large resource version: {requested}, current: {newest}"
    cause = {"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}
    return status.failure(504, "Timeout", text, {"causes": [cause], "retryAfterSeconds": 1})


def integer(query: Mapping[str, str], name: str) -> int:
    """Return an integer query parameter, or 0 if it is missing. Raises ApiError 400."""
    text = query.get(name) or "0"
    try:
        return int(text)
    except ValueError:
        raise status.bad_request(f'strconv.ParseInt: parsing "{text}": invalid syntax') from None


def boolean(query: Mapping[str, str], name: str) -> bool | None:
    """Return a boolean query parameter, or None if it is missing. Unrecognized values are true."""
    return _BOOLEANS.get(query[name], True) if name in query else None


def encode_continue(key: str, prefix: str, revision: int) -> str:
    """Encode a continue token that resumes a list after *key* at *revision*."""
    # Appending a zero byte produces the next possible key, so no item is repeated.
    token = {"v": _TOKEN_VERSION, "rv": revision, "start": key.removeprefix(prefix) + "\0"}
    text = json.dumps(token, separators=(",", ":"))
    return base64.urlsafe_b64encode(text.encode()).decode().rstrip("=")


def decode_continue(text: str, prefix: str) -> tuple[str, int]:
    """Decode a continue token into a start key and a revision. Raises ApiError 400."""
    try:
        # Restore the base64 padding that was stripped during encoding.
        data = base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
        token: Any = json.loads(data)
        version, revision, start = token["v"], int(token["rv"]), str(token["start"])
    except ValueError, KeyError, TypeError, binascii.Error:
        raise status.bad_request("continue key is not valid: encoded continue token is malformed") from None
    if version != _TOKEN_VERSION:
        text = f"continue key is not valid: server does not recognize this encoded version {version}"
        raise status.bad_request(text)
    # Revision 0 means any revision, which would make the pages inconsistent.
    if not revision:
        text = "continue key is not valid: incorrect encoded start resourceVersion (version meta.k8s.io/v1)"
        raise status.bad_request(text)
    if not start:
        raise status.bad_request("continue key is not valid: encoded start key empty (version meta.k8s.io/v1)")
    return prefix + start, revision


def inconsistent_continue_error(key: str, prefix: str) -> status.ApiError:
    """Return the 410 error for a compacted paginated list, with a token for continuing anyway."""
    error = status.expired(INCONSISTENT_CONTINUE)
    # By using this token, the client opts in to an inconsistent list.
    token = encode_continue(key.removesuffix("\0"), prefix, NEWEST)
    return status.ApiError({**error.status, "metadata": {"continue": token}})
