"""Expectations about objects and their fields, conditions and events (see docs/keywords.md)."""

from collections.abc import Mapping
from itertools import pairwise
from typing import Any

from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.fieldpath import FieldPathError, get_path
from k8scourse.scenario import values
from k8scourse.scenario.comparisons import effective_value, satisfies
from k8scourse.scenario.context import ScenarioContext, subject_of
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import FieldValue, ObjectMissing, ObjectPresent, Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.schemas import (
    ANYTHING,
    CONDITION_STATUS,
    COUNT,
    DURATION,
    TEXT,
    TEXT_OR_TEXTS,
    TRUE,
    choice,
    each,
    either,
    fields,
    list_of,
)
from k8scourse.scenario.wording import objects as wording
from k8scourse.scenario.wording.commands import field_command, get_command

Argument = Mapping[str, Any]
_TARGET = fields("kind name", "apiVersion namespace")
_COMPARISONS = {
    **each("equals not_equals", ANYTHING),
    **each("contains matches", TEXT),
    "one_of": {"type": "array"},
    **each("includes excludes greater_than", ANYTHING),
    "absent": TRUE,
}
_FIELD = either(fields("kind name path", "apiVersion namespace", **_COMPARISONS), fields("of path", **_COMPARISONS))
_GAP = fields(at_least=DURATION, at_most=DURATION)
_REPLICAS = fields("kind name", "apiVersion namespace", equals=COUNT, steps=list_of(COUNT), gap=_GAP)


def _not_found(argument: Argument) -> UnmetExpectation:
    kind, _, name = subject_of(argument)
    return UnmetExpectation(ObjectMissing(kind, name), subject_of(argument))


def read_field(source: Any, path: str) -> Any:
    """Return the value at a field path, or MISSING. Raises UndefinedNameError if *path* is invalid."""
    try:
        return get_path(source, path)
    except FieldPathError as error:
        raise UndefinedNameError(str(error)) from error


@expectation(
    "exists",
    "{kind: Pod, name: web-0}",
    _TARGET,
    words=lambda target: f"the {wording.title(target)} exists",
    is_symptom=True,
    is_about_settings=True,
)
def exists(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The object exists."""
    return _not_found(argument) if context.find(argument) is None else None


@expectation(
    "absent",
    "{kind: Pod, name: web-0}",
    _TARGET,
    words=lambda target: f"there is no {wording.title(target)}",
    is_symptom=True,
)
def absent(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The object does not exist."""
    found = context.find(argument)
    if found is None:
        return None
    deleted = found["metadata"].get("deletionTimestamp")
    return UnmetExpectation(ObjectPresent(deleted), subject_of(argument))


@expectation("terminating", "{kind: Pod, name: web-0}", _TARGET, is_symptom=True)
def terminating(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The object has been deleted, but still exists."""
    found = context.find(argument)
    if found is None:
        return _not_found(argument)
    return (
        None
        if found["metadata"].get("deletionTimestamp")
        else UnmetExpectation(ObjectPresent(None), subject_of(argument))
    )


@expectation(
    "field",
    "{kind: Pod, name: web, path: spec.nodeName, equals: n1}",
    {"allOf": [_FIELD, either(*({"required": [name]} for name in _COMPARISONS))]},
    words=wording.field,
    is_about_settings=lambda argument: not str(argument.get("path", "")).startswith("status"),
)
def field(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The field has this value.

    In place of `equals`, use `not_equals`, `one_of`, `greater_than` or `absent: true`. For a string, there are also
    `contains` and the regular expression `matches`. For a list, there are `includes` and `excludes`.
    """
    if "of" in argument:
        source, subject = context.response(argument).body, None
    else:
        source, subject = context.find(argument), subject_of(argument)
        if source is None:
            return _not_found(argument)
    found = read_field(source, argument["path"])
    if context.compares_by_value and "absent" not in argument:
        found = effective_value(source, argument["path"], found)
    accepted = [argument["equals"]] if "equals" in argument else argument.get("one_of", ())
    try:
        if any(context.is_equal(argument["path"], found, value) for value in accepted) or satisfies(argument, found):
            return None
    except ValueError as error:
        raise UndefinedNameError(str(error)) from error
    command = field_command(argument, argument["path"]) if subject else ""
    return UnmetExpectation(FieldValue(argument["path"], found), subject, command=command)


def condition_of(obj: Mapping[str, Any], kind: str) -> dict[str, Any] | None:
    """Return the status condition of the given type, or None."""
    conditions = get_path(obj, "status.conditions") or []
    return next((item for item in conditions if item.get("type") == kind), None)


def reason_and_message_match(found: Mapping[str, Any], argument: Argument) -> bool:
    """Return whether *found* matches the reason, message and message_contains that *argument* specifies."""
    return (
        ("reason" not in argument or values.is_one_of(found.get("reason", ""), argument["reason"]))
        and ("message" not in argument or values.is_one_of(found.get("message", ""), argument["message"]))
        and (
            "message_contains" not in argument
            or values.contains_all(found.get("message", ""), argument["message_contains"])
        )
    )


@expectation(
    "condition",
    '{kind: Pod, name: web, type: Ready, status: "True"}',
    fields(
        "kind name type",
        "apiVersion namespace",
        status=CONDITION_STATUS,
        **each("reason message message_contains", TEXT_OR_TEXTS),
    ),
    words=wording.condition,
    is_symptom=True,
)
def condition(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The object has this condition."""
    obj = context.find(argument)
    if obj is None:
        return _not_found(argument)
    found = condition_of(obj, argument["type"])
    if found is None:
        types = [item.get("type") for item in get_path(obj, "status.conditions") or []]
        return UnmetExpectation(Observed(types, f"no condition {argument['type']}; there are "), subject_of(argument))
    if found.get("status") == argument.get("status", "True") and reason_and_message_match(found, argument):
        return None
    shown = {key: found[key] for key in ("type", "status", "reason", "message") if key in found}
    command = get_command(argument, f'jsonpath={{.status.conditions[?(@.type=="{argument["type"]}")].reason}}')
    return UnmetExpectation(Observed(shown), subject_of(argument), command=command if "reason" in shown else "")


@expectation(
    "event",
    "{kind: Pod, name: web, reason: BackOff, message_contains: pulling}",
    fields(
        "reason",
        "kind apiVersion name namespace",
        type=choice("Normal", "Warning"),
        **each("message message_contains", TEXT_OR_TEXTS),
    ),
    words=wording.event,
    is_symptom=True,
)
def event(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """There is such an Event."""
    events = context.items({"kind": "Event", "apiVersion": "v1", "namespace": argument.get("namespace", "default")})
    about_it = [item for item in events if _is_about(item.get("involvedObject", {}), argument)]
    if any(_event_matches(item, argument) for item in about_it):
        return None
    listed = tuple((item.get("type"), item.get("reason"), item.get("message")) for item in about_it)
    subject = subject_of(argument) if "kind" in argument and "name" in argument else None
    return UnmetExpectation(
        failure_reason("other_events", events=listed) if listed else failure_reason("no_event"), subject
    )


def _is_about(involved: Mapping[str, Any], argument: Argument) -> bool:
    return all(involved.get(key) == argument[key] for key in ("kind", "apiVersion", "name") if key in argument)


def _event_matches(item: Mapping[str, Any], argument: Argument) -> bool:
    return ("type" not in argument or item.get("type") == argument["type"]) and reason_and_message_match(item, argument)


@expectation(
    "replicas",
    "{kind: Deployment, name: web, equals: 3}",
    {"allOf": [_REPLICAS, {"anyOf": [{"required": ["equals"]}, {"required": ["steps"]}]}]},
    words=wording.replicas,
    is_symptom=True,
)
def replicas(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The workload is scaled to this number, whether or not its Pods are ready."""
    obj = context.find(argument)
    if "equals" in argument:
        if obj is None:
            return _not_found(argument)
        found = get_path(obj, "spec.replicas")
        if not values.json_equal(found, argument["equals"]):
            return UnmetExpectation(FieldValue("spec.replicas", found), subject_of(argument))
    return _check_replica_history(context, argument) if "steps" in argument or "gap" in argument else None


def _check_replica_history(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    kind, namespace, name = subject_of(argument)
    history = context.backend.replicas(kind, namespace, name, argument.get("apiVersion"))
    changes = [change for i, change in enumerate(history) if i == 0 or change[1] != history[i - 1][1]]
    steps = [value for _, value in changes]
    if "steps" in argument and steps != argument["steps"]:
        return UnmetExpectation(Observed(steps, "spec.replicas was "), subject_of(argument))
    gap = argument.get("gap", {})
    times = [time for time, _ in changes[1:]]
    for earlier, later in pairwise(times):
        minimum, maximum = gap.get("at_least"), gap.get("at_most")
        if (minimum and later - earlier < values.nanoseconds(minimum)) or (
            maximum and later - earlier > values.nanoseconds(maximum)
        ):
            found = failure_reason("scaling_gap", gap=format_duration(later - earlier))
            return UnmetExpectation(found, subject_of(argument))
    return None
