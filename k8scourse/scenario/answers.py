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

Argument = Mapping[str, Any]


@expectation("accepted", checks_response=True)
def accepted(context: ScenarioContext, _: Any) -> UnmetExpectation | None:
    answer = context.response({})
    return None if answer.ok else UnmetExpectation(answer)


@expectation("rejected", checks_response=True)
def rejected(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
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


@expectation("warning", checks_response=True)
def warning(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    warnings = context.response({}).warnings
    if any(values.contains_all(text, argument["message_contains"]) for text in warnings):
        return None
    return UnmetExpectation(_found_warnings(warnings))


@expectation("no_warning", checks_response=True)
def no_warning(context: ScenarioContext, _: Any) -> UnmetExpectation | None:
    warnings = context.response({}).warnings
    return UnmetExpectation(_found_warnings(warnings)) if warnings else None


def _found_warnings(warnings: Sequence[str]) -> FailureReason:
    return failure_reason("warnings_sent", warnings=tuple(warnings)) if warnings else failure_reason("no_warning_sent")


@expectation("output", checks_response=True)
def output(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = context.response({})
    if answer.exit_code is None:
        raise UndefinedNameError("the last response is not from a kubectl command")
    return None if _output_matches(answer, argument) else UnmetExpectation(_output_of(answer))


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


@expectation("response", checks_response=True)
def response(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = context.response(argument)
    status = answer.status or {}
    fits = (
        ("code" not in argument or answer.code == argument["code"])
        and ("reason" not in argument or status.get("reason") == argument["reason"])
        and ("message" not in argument or answer.message == argument["message"])
        and ("message_contains" not in argument or values.contains_all(answer.message, argument["message_contains"]))
    )
    return None if fits else UnmetExpectation(answer)


@expectation("watched")
def watched(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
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
