"""kubectl errors and their terminal output.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go checkErr, StandardErrorMessage, AddSourceToErr.
"""

import re
from collections.abc import Iterable, Sequence

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.status import ApiError, kubectl_message, standard_error_message, unsimulated_feature
from k8scourse.kube.machinery.unknown import UNKNOWN_EXIT_CODE, Unknown

_UNSIMULATED_KINDS = {
    "Gateway API": "(?:GRPC|TLS|TCP|UDP)Route|ListenerSet|BackendTLSPolic(?:y|ie)",
    "the CSI snapshot API": "VolumeSnapshot(?:Content|Class|Classe)?",
}
"""A pattern for the kinds of each API, which an `s` turns into the plurals."""


class KubectlError(K8sCourseError):
    """A command failure with a message, printed after `error: `, and an exit code.

    An optional source location such as `  at pod.yaml:7:5` is printed below the message. *missing* names the
    unsimulated feature that caused the error, if any.
    """

    def __init__(
        self, message: str, *, exit_code: int = 1, place: str = "", bare: bool = False, missing: str = ""
    ) -> None:
        """*bare* leaves out `error: ` in front of the message."""
        super().__init__(message)
        self.message = message
        self.bare = bare
        self.exit_code = exit_code
        self.place = place
        self.missing = missing


class UsageError(KubectlError):
    """Invalid command usage. *command* is the command path, such as `kubectl get`."""

    def __init__(self, command: str, message: str) -> None:
        super().__init__(f"{message}\nSee '{command} -h' for help and examples")


class FlagError(KubectlError):
    """A flag cannot be parsed."""

    def __init__(self, command: str, message: str) -> None:
        super().__init__(f"{message}\nSee '{command} --help' for usage.")


class NotSimulatedError(KubectlError):
    """A kubectl feature is not simulated."""

    def __init__(self, what: str) -> None:
        super().__init__(f"{what} is not simulated yet", missing=what)


class UnknownOutcomeError(KubectlError):
    """The copy of a real cluster cannot know the result. The exit code differs from that of a denial."""

    def __init__(self, unknown: Unknown) -> None:
        super().__init__(f"the result is unknown. {unknown}", exit_code=UNKNOWN_EXIT_CODE)
        self.unknown = unknown


class StillWaitingError(KubectlError):
    """The simulator ends a command that a real kubectl would continue to wait in."""


class UnknownResourceTypeError(KubectlError):
    """No served resource has this name."""

    def __init__(self, resource: str, group: str = "", version: str = "") -> None:
        text = f"the server doesn't have a resource type {go_quote(resource)}"
        if group:
            text += f" in group {go_quote(group)}"
        if version:
            text += f" and version {go_quote(version)}" if group else f" in version {go_quote(version)}"
        super().__init__(text)
        self.wanted = resource, group


class NoMatchError(UnknownResourceTypeError):
    """An unknown resource type, printed without the `error: ` prefix (meta.NoResourceMatchError)."""


class SilentExitError(K8sCourseError):
    """Exit without printing an error (cmdutil.ErrExit)."""

    def __init__(self, exit_code: int = 1) -> None:
        super().__init__()
        self.exit_code = exit_code


class AggregateError(K8sCourseError):
    """More than one object failed; each error is printed on lines of its own."""

    def __init__(self, errors: Sequence[Exception]) -> None:
        super().__init__(list(errors))
        self.errors = tuple(errors)


class SourcedApiError(ApiError):
    """An API error caused by a manifest, with the source locations of the offending fields."""

    def __init__(self, cause: ApiError, message: str, place: str = "") -> None:
        super().__init__({**cause.status, "message": message})
        self.place = place


class PreformattedError(K8sCourseError):
    """Preformatted error lines, printed without the `error: ` prefix."""

    def __init__(self, lines: Iterable[str]) -> None:
        self.lines = tuple(lines)
        super().__init__(self.lines)


def raise_all(errors: Sequence[Exception]) -> None:
    """Raise a single error as is, or multiple errors as an aggregate. Do nothing if there are none."""
    if len(errors) == 1:
        raise errors[0]
    if errors:
        raise AggregateError(errors)


def with_source(verb: str, source: str, error: Exception, place: str = "") -> Exception:
    """*error* with `error when VERB "SOURCE": ` in front (cmdutil.AddSourceToErr); unchanged without a source."""
    # Command-line arguments have no source file.
    if not source:
        return error
    prefix = f"error when {verb} {go_quote(source)}: "
    if isinstance(error, ApiError):
        # Fall back to the error's own source location.
        return SourcedApiError(error, prefix + error.message, place or getattr(error, "place", ""))
    if isinstance(error, KubectlError):
        place = place or error.place
        return KubectlError(prefix + error.message, exit_code=error.exit_code, place=place, missing=error.missing)
    return error


def terminal_text(error: Exception) -> str:
    """What kubectl prints on standard error when a command ends with *error*, with its final newline."""
    if isinstance(error, PreformattedError):
        return "".join(f"{line}\n" for line in error.lines)
    errors = flatten(error)
    if len(errors) == 1:
        lines = [_format_single_error(errors[0]), source_location(errors[0])]
    else:
        lines = [line for each in errors for line in (message_of(each), source_location(each))]
    text = "\n".join(line for line in lines if line)
    # Validation errors always get an extra newline (MultilineError).
    has_end = text.endswith("\n") and not (isinstance(errors[-1], ApiError) and errors[-1].causes)
    return text if has_end or not text else text + "\n"


def exit_code(error: Exception) -> int:
    """The exit code of a command that ends with *error*."""
    return error.exit_code if isinstance(error, KubectlError | SilentExitError) else 1


def missing_feature(error: Exception) -> str:
    """Return the unsimulated feature that caused *error*, or ""."""
    found = (unsimulated_feature(one.status) if isinstance(one, ApiError) else _missing(one) for one in flatten(error))
    return next(filter(None, found), "")


def unsimulated_kind_notes(error: Exception) -> list[str]:
    """Return a note for each unknown kind in *error* that many real clusters provide."""
    notes = []
    for api, kinds in _UNSIMULATED_KINDS.items():
        pattern = f'(?:no matches for kind|resource type) "((?:{kinds})s?)"'
        for name in dict.fromkeys(re.findall(pattern, terminal_text(error), re.IGNORECASE)):
            notes.append(f"{name} is part of {api}, but it is not simulated.")
    return notes


def _missing(error: Exception) -> str:
    return error.missing if isinstance(error, KubectlError) else ""


def flatten(error: Exception) -> list[Exception]:
    """Return the individual errors in an aggregate."""
    if isinstance(error, AggregateError):
        return [inner for each in error.errors for inner in flatten(each)]
    return [error]


def message_of(error: Exception) -> str:
    """Return the message for *error* as part of an aggregate (messageForError)."""
    if isinstance(error, ApiError):
        return standard_error_message(error.status)
    return error.message if isinstance(error, KubectlError) else ""


def _format_single_error(error: Exception) -> str:
    if isinstance(error, ApiError):
        return kubectl_message(error.status)
    if isinstance(error, NoMatchError):
        return error.message
    if isinstance(error, KubectlError):
        # Some kubectl messages already include the prefix.
        return error.message if error.bare or error.message.startswith("error: ") else f"error: {error.message}"
    return ""


def source_location(error: Exception) -> str:
    """Return the lines that locate *error* in a manifest, or ""."""
    return getattr(error, "place", "")
