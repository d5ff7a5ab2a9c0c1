"""API errors: `metav1.Status` as an exception, and kubectl's formatting of it.

kubernetes: staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go (the builders),
staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go (checkErr, StandardErrorMessage, MultilineError)
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.field import FieldError, aggregate
from k8scourse.kube.machinery.go_format import go_quote

Status = dict[str, Any]
"""A Status as the API's JSON: ``{"kind": "Status", "apiVersion": "v1", "status": "Failure", ...}``."""

_NOT_SIMULATED = "NotSimulated"
# This suffix is parsed below to recover the name of the unsimulated feature.
_NOT_SIMULATED_SUFFIX = " is not simulated"


class ApiError(K8sCourseError):
    """Raised when the API server rejects a request.

    Notebooks display it as kubectl's error message, without a traceback.

    Args:
        status: The Status object from the response. It is available as the `status` attribute.

    Example:
        >>> try:
        ...     Cluster().get("pod", "web")
        ... except ApiError as error:
        ...     print(error.code, error.reason)
        404 NotFound
    """

    def __init__(self, status: Status) -> None:
        super().__init__(status)
        self.status = status

    def __str__(self) -> str:
        return self.message

    def __repr__(self) -> str:
        return f"ApiError({self.code} {self.reason}: {self.message})"

    @property
    def code(self) -> int:
        """The HTTP status code."""
        return self.status.get("code", 0)

    @property
    def reason(self) -> str:
        """The machine-readable reason, such as ``NotFound``; empty when the server gave none."""
        return self.status.get("reason", "")

    @property
    def message(self) -> str:
        """The human-readable error message."""
        return self.status.get("message", "")

    @property
    def causes(self) -> list[dict[str, Any]]:
        """The individual errors, each a dict with reason, message and field."""
        return (self.status.get("details") or {}).get("causes") or []

    def _render_traceback_(self) -> list[str]:
        """Return the lines that IPython shows instead of a traceback."""
        return kubectl_message(self.status).split("\n")


def failure(code: int, reason: str, message: str, details: Mapping[str, Any] | None = None) -> ApiError:
    """Return an ApiError with the fields of a Status; empty entries of *details* are left out, as in the API's JSON."""
    status: Status = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "message": message}
    if reason:
        status["reason"] = reason
    if details is not None:
        status["details"] = {name: value for name, value in details.items() if value}
    status["code"] = code
    return ApiError(status)


def _status_details(resource: str, name: str = "", **more: Any) -> dict[str, Any]:
    # For most errors, details.kind holds the resource name. Only Invalid uses the actual kind.
    plain, _, group = resource.partition(".")
    return {"name": name, "group": group, "kind": plain, **more}


def not_found(resource: str, name: str) -> ApiError:
    """404: *resource* is 'pods' or 'deployments.apps'."""
    return failure(404, "NotFound", f"{resource} {go_quote(name)} not found", _status_details(resource, name))


def already_exists(resource: str, name: str) -> ApiError:
    """409: an object of this name exists."""
    return failure(409, "AlreadyExists", f"{resource} {go_quote(name)} already exists", _status_details(resource, name))


def generate_name_conflict(resource: str, name: str, retry_after: int = 1) -> ApiError:
    """409: generateName did not produce a unique name."""
    text = (
        f"{resource} {go_quote(name)} already exists, the server was not able to generate a unique name for the object"
    )
    return failure(409, "AlreadyExists", text, _status_details(resource, name, retryAfterSeconds=retry_after))


def conflict(resource: str, name: str, reason_text: str) -> ApiError:
    """409: a resourceVersion or UID precondition failed."""
    text = f"Operation cannot be fulfilled on {resource} {go_quote(name)}: {reason_text}"
    return failure(409, "Conflict", text, _status_details(resource, name))


def apply_conflict(causes: Sequence[Mapping[str, Any]], text: str) -> ApiError:
    """409: server-side apply conflicts with other field managers, with one cause per field."""
    return failure(409, "Conflict", text, {"causes": list(causes)})


def invalid(group_kind: str, name: str, errors: Iterable[FieldError]) -> ApiError:
    """422: *group_kind* is 'Pod' or 'Deployment.apps'; the causes keep the order of *errors*."""
    # An iterator would be empty the second time.
    listed = list(errors)
    problems = aggregate(listed)
    text = f"{group_kind} {go_quote(name)} is invalid"
    details = _status_details(group_kind, name, causes=[error.cause() for error in listed])
    return failure(422, "Invalid", f"{text}: {problems}" if problems else text, details)


def bad_request(text: str) -> ApiError:
    """400: the request is malformed."""
    return failure(400, "BadRequest", text)


def unauthorized(text: str = "Unauthorized") -> ApiError:
    """401: the request is not authenticated."""
    return failure(401, "Unauthorized", text or "not authorized")


def forbidden(resource: str, name: str, text: str) -> ApiError:
    """403: *text* is the reason. *resource* is empty for a non-resource URL, and *name* for a collection."""
    if not resource:
        message = f"forbidden: {text}"
    elif not name:
        message = f"{resource} is forbidden: {text}"
    else:
        message = f"{resource} {go_quote(name)} is forbidden: {text}"
    return failure(403, "Forbidden", message, _status_details(resource, name))


def method_not_supported(resource: str, verb: str) -> ApiError:
    """405: the resource has no such verb."""
    text = f"{verb} is not supported on resources of kind {go_quote(resource)}"
    return failure(405, "MethodNotAllowed", text, _status_details(resource))


def method_not_allowed() -> ApiError:
    """405: the path does not support the HTTP method."""
    text = "the server does not allow this method on the requested resource"
    return failure(405, "MethodNotAllowed", text, {})


def not_acceptable(accepted: Iterable[str]) -> ApiError:
    """406: none of the media types the client accepts can be produced."""
    return failure(406, "NotAcceptable", f"only the following media types are accepted: {', '.join(accepted)}")


def expired(text: str) -> ApiError:
    """410: the resourceVersion is too old."""
    return failure(410, "Expired", text)


def request_entity_too_large(text: str) -> ApiError:
    """413: the request body exceeds the size limit."""
    return failure(413, "RequestEntityTooLarge", f"Request entity too large: {text}")


def unsupported_media_type(accepted: Iterable[str]) -> ApiError:
    """415: the body's media type is unknown; *accepted* lists the known ones."""
    text = f"the body of the request was in an unknown format - accepted media types include: {', '.join(accepted)}"
    return failure(415, "UnsupportedMediaType", text)


def too_many_requests(text: str, retry_after: int = 0, causes: Sequence[Mapping[str, Any]] = ()) -> ApiError:
    """429: retry after *retry_after* seconds. A rejected eviction lists its PodDisruptionBudget as the cause.

    client-go retries automatically if a delay is given.
    """
    return failure(429, "TooManyRequests", text, {"causes": list(causes), "retryAfterSeconds": retry_after})


def internal_error(text: str) -> ApiError:
    """500: something failed inside the server."""
    return failure(500, "InternalError", f"Internal error occurred: {text}", {"causes": [{"message": text}]})


def not_simulated(what: str) -> ApiError:
    """501: Kubernetes can do this, the simulator does not; *what* completes the sentence "... is not simulated"."""
    return failure(501, _NOT_SIMULATED, f"{what}{_NOT_SIMULATED_SUFFIX}")


def unsimulated_feature(body: Any) -> str:
    """Return the feature named in a `not_simulated` Status, or "" for any other response."""
    if not isinstance(body, dict) or body.get("reason") != _NOT_SIMULATED:
        return ""
    return str(body.get("message", "")).removesuffix(_NOT_SIMULATED_SUFFIX)


def service_unavailable(text: str) -> ApiError:
    """503: the backing service is unavailable."""
    return failure(503, "ServiceUnavailable", text)


def unknown_path(verb: str, resource: str = "", name: str = "") -> ApiError:
    """404: the server does not serve this path. client-go builds this Status from a plain-text response.

    *verb* is the HTTP method; with a resource the message ends in ``(get pods web)``.
    kubernetes: api/errors NewGenericServerResponse
    """
    target = f" ({verb.lower()} {resource}{' ' + name if name else ''})" if resource else ""
    # The type of a cause is called `reason` in JSON.
    cause = {"reason": "UnexpectedServerResponse", "message": "404 page not found"}
    text = f"the server could not find the requested resource{target}"
    return failure(404, "NotFound", text, _status_details(resource, name, causes=[cause]))


def standard_error_message(status: Mapping[str, Any], prefix: str = "") -> str:
    """Format a Status as ``Error from server (NotFound): ...``, as kubectl does when listing several errors.

    *prefix*, such as ``error when creating "web.yaml": ``, is prepended to the server's message.
    """
    message, reason = prefix + status.get("message", ""), status.get("reason", "")
    if reason == "Unauthorized":
        return f"error: You must be logged in to the server ({message})"
    return f"Error from server ({reason}): {message}" if reason else f"Error from server: {message}"


def kubectl_message(status: Mapping[str, Any], prefix: str = "") -> str:
    """Return kubectl's output for a Status, without the final newline.

    This is one line, or ``The Pod "web" is invalid: `` followed by a ``* `` line per cause. *prefix* is prepended to
    the server's message, which the format for invalid objects does not include.
    """
    if status.get("reason") != "Invalid":
        return standard_error_message(status, prefix)
    message, details = prefix + status.get("message", ""), status.get("details")
    # Details, if present, are more informative than the message.
    if details is None:
        return f"The request is invalid: {message}" if message else "The request is invalid"
    kind, name, causes = details.get("kind", ""), details.get("name", ""), details.get("causes") or []
    title = "The request is invalid"
    if kind or name:
        title = f"The {kind} {go_quote(name)} is invalid"
    # Without causes, fall back to the message.
    elif message and not causes:
        title = f"{title}: {message}"
    return multiline_error(f"{title}: ", _cause_texts(causes)) if causes else title


def multiline_error(prefix: str, texts: Sequence[str]) -> str:
    """Join *prefix* with a single message, or with one ``* `` line per message, without a final newline."""
    if len(texts) == 1:
        return prefix + texts[0]
    return "\n".join([prefix, *(f"* {text}" for text in texts)])


def _cause_texts(causes: Iterable[Mapping[str, Any]]) -> list[str]:
    # kubectl deduplicates identical causes.
    return list(dict.fromkeys(f"{cause.get('field', '')}: {cause.get('message', '')}" for cause in causes))
