"""Expectations about the response to the last write, command, or request (see docs/keywords.md)."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.scenario import values
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.findings import CommandOutput, Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    INTEGER,
    LABELS,
    TEXT_OR_TEXTS,
    TRUE,
    choice,
    each,
    fields,
    list_of,
)
from k8scourse.scenario.wording import etcd, responses

Argument = Mapping[str, Any]
_WATCH_EVENT = fields(
    "type",
    "name reason resource_version resource_version_greater_than",
    type=choice("ADDED", "MODIFIED", "DELETED", "BOOKMARK", "ERROR"),
    code=INTEGER,
    message_contains=TEXT_OR_TEXTS,
    annotations=LABELS,
)


@expectation(
    "accepted", "true", TRUE, checks_response=True, words=responses.accepted, is_symptom=True, is_about_settings=True
)
def accepted(context: ScenarioContext, _: Any) -> UnmetExpectation | None:
    """The last action succeeded."""
    answer = context.response({})
    return None if answer.ok else UnmetExpectation(answer)


@expectation(
    "rejected",
    "{code: 422, message_contains: Duplicate value}",
    fields("", "reason field message", code=INTEGER, message_contains=TEXT_OR_TEXTS),
    checks_response=True,
    words=responses.rejected,
    is_symptom=True,
    is_about_settings=True,
)
def rejected(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The last action failed with this error."""
    answer = context.response({})
    if answer.ok:
        return UnmetExpectation(failure_reason("request_succeeded"))
    status = answer.status or {}
    fits = (
        ("code" not in argument or status.get("code") == argument["code"])
        and ("reason" not in argument or status.get("reason") == argument["reason"])
        and ("field" not in argument or argument["field"] in answer.fields)
        and ("message" not in argument or answer.message == argument["message"])
        and ("message_contains" not in argument or _message_contains(answer, argument["message_contains"]))
    )
    return None if fits else UnmetExpectation(answer)


def _message_contains(answer: ActionResponse, expected: str | list[str]) -> bool:
    return values.contains_all(answer.message, expected) or values.contains_all(answer.combined_output, expected)


@expectation(
    "warning",
    "{message_contains: deprecated}",
    fields("message_contains", message_contains=TEXT_OR_TEXTS),
    checks_response=True,
    words=responses.warning,
    is_symptom=True,
    is_about_settings=True,
)
def warning(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The API server sent this warning in response to the last action."""
    warnings = context.response({}).warnings
    if any(values.contains_all(text, argument["message_contains"]) for text in warnings):
        return None
    return UnmetExpectation(_found_warnings(warnings))


@expectation(
    "no_warning",
    "true",
    TRUE,
    checks_response=True,
    words=responses.no_warning,
    is_symptom=True,
    is_about_settings=True,
)
def no_warning(context: ScenarioContext, _: Any) -> UnmetExpectation | None:
    """The API server sent no warning in response to the last action."""
    warnings = context.response({}).warnings
    return UnmetExpectation(_found_warnings(warnings)) if warnings else None


def _found_warnings(warnings: Sequence[str]) -> FailureReason:
    return failure_reason("warnings_sent", warnings=tuple(warnings)) if warnings else failure_reason("no_warning_sent")


@expectation(
    "output",
    "{exit: 0, stdout_contains: web}",
    fields(
        "",
        "stdout matches",
        exit=INTEGER,
        **each("stdout_contains stderr_contains contains not_contains", TEXT_OR_TEXTS),
    ),
    checks_response=True,
    is_symptom=True,
)
def output(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The last command had this result. `contains`, `not_contains` and the regular expression `matches` look at both
    output streams, and `stdout` is the whole standard output.
    """
    answer = context.response({})
    if answer.exit_code is None:
        raise UndefinedNameError("the last response is not from a kubectl command")
    if _output_matches(answer, argument):
        return None
    return UnmetExpectation(_output_of(answer), reason=answer.reason, command=answer.command, behind=answer.behind)


def _output_matches(answer: ActionResponse, argument: Argument) -> bool:
    stdout, stderr = (answer.stdout or "").strip(), (answer.stderr or "").strip()
    both = "\n".join(filter(None, (stdout, stderr)))
    try:
        return (
            ("exit" not in argument or answer.exit_code == argument["exit"])
            and ("stdout" not in argument or stdout == argument["stdout"].strip())
            and ("stdout_contains" not in argument or values.contains_all(stdout, argument["stdout_contains"]))
            and ("stderr_contains" not in argument or values.contains_all(stderr, argument["stderr_contains"]))
            and ("contains" not in argument or values.contains_all(both, argument["contains"]))
            and ("not_contains" not in argument or not values.contains_any(both, argument["not_contains"]))
            and ("matches" not in argument or values.matches_whole(both, argument["matches"]))
        )
    except re.error as error:
        raise UndefinedNameError(f"{argument['matches']!r} is not a valid regular expression: {error}") from error


def _output_of(answer: ActionResponse) -> CommandOutput:
    return CommandOutput(answer.exit_code, (answer.stdout or "").strip("\n"), (answer.stderr or "").strip("\n"))


@expectation(
    "response",
    "{of: r, code: 403}",
    fields("of", "reason message", code=INTEGER, message_contains=TEXT_OR_TEXTS),
    checks_response=True,
    words=responses.response,
    is_symptom=True,
)
def response(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """An earlier request got this response."""
    answer = context.response(argument)
    status = answer.status or {}
    fits = (
        ("code" not in argument or answer.code == argument["code"])
        and ("reason" not in argument or status.get("reason") == argument["reason"])
        and ("message" not in argument or answer.message == argument["message"])
        and ("message_contains" not in argument or values.contains_all(answer.message, argument["message_contains"]))
    )
    return None if fits else UnmetExpectation(answer)


@expectation(
    "watched",
    "{of: w, equals: [{type: ADDED, name: a}]}",
    fields("of equals", equals=list_of(_WATCH_EVENT)),
    words=etcd.watched,
    is_symptom=True,
)
def watched(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """A `watch` received exactly these events."""
    events = context.response(argument).events
    expected = argument["equals"]
    if len(events) == len(expected) and all(map(_event_matches, events, expected, strict=False)):
        return None
    return UnmetExpectation(Observed([_summarize_event(event) for event in events]))


def _event_matches(event: Mapping[str, Any], expected: Argument) -> bool:
    found = event.get("object", {})
    metadata = found.get("metadata", {})
    version = metadata.get("resourceVersion", "")
    minimum = expected.get("resource_version_greater_than")
    return (
        event.get("type") == expected["type"]
        and ("name" not in expected or metadata.get("name") == expected["name"])
        and ("code" not in expected or found.get("code") == expected["code"])
        and ("reason" not in expected or found.get("reason") == expected["reason"])
        and (
            "message_contains" not in expected
            or values.contains_all(found.get("message", ""), expected["message_contains"])
        )
        and ("resource_version" not in expected or version == expected["resource_version"])
        and (minimum is None or (values.as_integer(version) or 0) > (values.as_integer(minimum) or 0))
        and (
            "annotations" not in expected
            or values.matches_subset(metadata.get("annotations") or {}, expected["annotations"])
        )
    )


def _summarize_event(event: Mapping[str, Any]) -> dict[str, Any]:
    found = event.get("object", {})
    metadata = found.get("metadata", {})
    shown = {
        "type": event.get("type"),
        "name": metadata.get("name"),
        "code": found.get("code"),
        "reason": found.get("reason") if event.get("type") == "ERROR" else None,
        "resource_version": metadata.get("resourceVersion"),
    }
    return {key: value for key, value in shown.items() if value is not None}
