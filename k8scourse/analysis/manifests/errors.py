"""Says why the API server has rejected a manifest, and where. The editor, captions and Check use it."""

import re
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.manifests.schema_errors import MAX_LINE_LENGTH, FieldError, field_error, field_names, place_text
from k8scourse.analysis.values import as_code
from k8scourse.kube.machinery import field as field_errors
from k8scourse.kube.machinery.error_locations import invalid_fields
from k8scourse.kube.machinery.fieldpath import Path, get_path

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_CAUSE = re.compile(r"""[^:]*(?:: (?P<value>"(?:[^"\\]|\\.)*"|[\w.]*[{[].*[]}]|[^\s:]+))?(?:: (?P<detail>.*))?""")
"""The message of a cause in a Status: a title, the value, and the rule (apimachinery/pkg/util/validation/field)."""
_CAUSE_WITHOUT_VALUE = re.compile(r"[^:]*(?P<value>)(?:: (?P<detail>.*))?")
_WRONG_TYPE = re.compile(r"cannot unmarshal .* into Go struct field [^.\s]*\.(?P<field>\S+) of type")
_UNKNOWN_FIELD = re.compile(r'strict decoding error: unknown field "(?P<field>[^"]+)"')
_IMMUTABLE = re.compile(
    "immutable|(may |can ?)not (change|be (modified|changed|updated)|add or remove)|updates to .* are forbidden"
)
"""The API server has no status reason for an immutable field, only these wordings."""
_REGEX_HINT = re.compile(r" \((?:e\.g\. .*)?regex used.*")
_SERVER_PREFIX = re.compile(r'(?i)^error(?: from server \(\w+\))?: (?:error when \w+ "[^"]*": )?|\s+at STDIN:.*')


def rejection_errors(cluster: BaseCluster, obj: Any, status: Mapping[str, Any]) -> list[FieldError]:
    """Return why the API server answered a manifest with an error, beginning with the reason that matters.

    Args:
        cluster: Provides the schemas.
        obj: The object as it is written in the manifest.
        status: The response. If kubectl refused to send the object, it has only kubectl's `message`.

    Returns:
        At least one error. A field that does not fit the schema hides all others, which may only follow from it.
    """
    if error := field_error(cluster, obj):
        return [error]
    message = _SERVER_PREFIX.sub("", status.get("message", "").strip()).partition("\n")[0]
    path = next((field.path for field in invalid_fields(obj, message)), ())
    if missing := _missing_namespace(status):
        return [missing]
    return validation_errors(status, obj) or [FieldError(path, rejection_text(message, ())[:MAX_LINE_LENGTH])]


def _missing_namespace(status: Mapping[str, Any]) -> FieldError | None:
    if status.get("reason") != "NotFound" or get_path(status, "details.kind") != "namespaces":
        return None
    return FieldError(("metadata", "namespace"), f"the namespace {as_code(status['details']['name'])} does not exist")


def rejection_text(message: str, causes: Sequence[Mapping[str, str]]) -> str:
    """Return the reason that matters in the message and the causes of a Status, where the manifest is not at hand."""
    if errors := validation_errors({"details": {"causes": causes}}):
        return errors[0].text
    if wrong_type := _WRONG_TYPE.search(message):
        return f"{as_code(wrong_type['field'])} has a value of the wrong type or size"
    if unknown := _UNKNOWN_FIELD.search(message):
        return f"{as_code(unknown['field'])} is an unknown field"
    return message


def validation_errors(status: Mapping[str, Any], obj: Any = None) -> list[FieldError]:
    """Put the causes of a Status into plain words, one for each field. The manifest *obj* makes some more precise."""
    errors: dict[Path, FieldError] = {}
    for cause in get_path(status, "details.causes") or ():
        # A cause without a field only says that further rules were skipped.
        for field in invalid_fields(obj, "", [cause.get("field", "")]):
            errors.setdefault(field.path, _cause_error(cause, field.path, obj))
    return list(errors.values())


def is_about_immutable_field(status: Mapping[str, Any]) -> bool:
    """Return whether a Status rejects an update because it changes an immutable field."""
    return any(_IMMUTABLE.search(cause.get("message", "")) for cause in get_path(status, "details.causes") or ())


def immutable_error(path: Path, obj: Any) -> FieldError:
    """Return the error for a change to the immutable field at *path* of the manifest *obj*, which may be None."""
    kind = get_path(obj, "kind") or "object"
    names = list(field_names(path))
    # An inner `spec` or `metadata` at the start would look like that of the object.
    shown = names if names[-2:-1] in (["spec"], ["metadata"]) else names[-2:]
    name = "a field under `spec`" if path == ("spec",) else as_code(".".join(shown))
    text = f"{name} is immutable: it cannot change unless the {kind} is deleted and created again"
    if kind == "PersistentVolumeClaim":
        text += ", which can delete its data"
    return FieldError(path, text, bare=f"{name} is immutable")


def _cause_error(cause: Mapping[str, str], path: Path, obj: Any) -> FieldError:
    if _IMMUTABLE.search(cause["message"]):
        return immutable_error(path, obj)
    reason = cause.get("reason")
    value, detail = _value_and_detail(cause)
    path = _path_with_value(obj, path, value)
    name = as_code(field_names(path)[-1] if field_names(path) else "")
    written = get_path(obj, path)
    if "resources" in path and (limit := re.search(r"memory limit of (\d+m)\b", detail)):
        text = f"the memory limit `{limit[1]}` is below the request, because `m` means thousandths of a byte"
        return FieldError((*path[: path.index("resources") + 1], "limits", "memory"), text)
    if "must be of type string" in detail:
        return FieldError(path, f"{name} must be a string: put its value in quotation marks")
    if isinstance(written, str) and written.strip("<>").lower() in ("none", "unset") and written == value:
        bare = f"{as_code(written)} is read as a name here"
        return FieldError(path, f"{bare}. It does not mean that there is none", bare=bare)
    if reason == field_errors.NOT_SUPPORTED and (choices := re.findall(r'"([^"]+)"', detail)):
        detail = f"use {' or '.join(map(as_code, choices))}"
    text = f"{name} {_predicate(reason, path, value, written)}"
    if not detail:
        return FieldError(path, text)
    return FieldError(path, f"{text}: {detail}", bare=f"{text}: {first_sentence(detail)}")


def first_sentence(message: str) -> str:
    """Return what a server or a program reports in a message, without the sentences of advice that may follow."""
    return re.split(r"(?<=\.) (?=[A-Z])", message)[0]


def _value_and_detail(cause: Mapping[str, str]) -> tuple[str, str]:
    """Return the value that the API server quotes in a cause, if any, and what it says about it."""
    has_value = cause.get("reason") not in (field_errors.REQUIRED, field_errors.FORBIDDEN, field_errors.TOO_LONG)
    parts = (_CAUSE if has_value else _CAUSE_WITHOUT_VALUE).fullmatch(cause["message"].partition("\n")[0])
    value = ((parts and parts["value"]) or "").strip('"')
    detail = _REGEX_HINT.sub("", (parts["detail"] or "") if parts else cause["message"])[:MAX_LINE_LENGTH]
    return value, detail


def _path_with_value(obj: Any, path: Path, value: str) -> Path:
    """Return the field that has a reported value. Some rules report it under the path of its neighbor."""
    if value and isinstance(own := get_path(obj, path), str) and value not in own and isinstance(path[-1], str):
        neighbors = get_path(obj, path[:-1]).items()
        return next(((*path[:-1], key) for key, other in neighbors if other == value), path)
    return path


def _predicate(reason: str | None, path: Path, value: str, written: Any) -> str:
    """Return what follows the name of a field, for the type of its error and the reported *value*."""
    if reason == field_errors.REQUIRED and not isinstance(written, dict | list):
        return f"is missing {place_text(field_names(path)[:-1])}"
    if reason == field_errors.DUPLICATE:
        return f"repeats {as_code(value)}" if _is_scalar(value) else "has this entry twice"
    if reason == field_errors.NOT_FOUND:
        return f"refers to {as_code(value)}, which is not defined"
    if _is_scalar(value) and (not isinstance(written, str) or value in written or written in value):
        return f"cannot be {as_code(value)}"
    return "is not accepted"


def _is_scalar(printed: str) -> bool:
    """Return whether a value that the API server printed is worth repeating, unlike a dump of a whole section."""
    return printed not in ("", "null") and not printed.endswith(("}", "]"))
