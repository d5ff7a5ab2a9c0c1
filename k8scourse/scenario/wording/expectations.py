"""Describes expected and actual results in English, so that learners need not know the scenario notation."""

import re
from collections.abc import Mapping
from http import HTTPStatus

from k8scourse.kube.machinery.fieldpath import MISSING, all_fields
from k8scourse.scenario.backend import ConnectionResult
from k8scourse.scenario.comparisons import COMPARISONS
from k8scourse.scenario.failure_reasons import FailureReason
from k8scourse.scenario.findings import (
    AccessReviewResult,
    CommandOutput,
    ContainerStatus,
    FailedAction,
    FailedExpectation,
    FieldValue,
    ObjectCount,
    ObjectMissing,
    ObjectPresent,
    Observed,
    PodBound,
    PodUnbound,
    RaftCommits,
)
from k8scourse.scenario.keywords import keyword
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.wording import etcd, images, network, objects, permissions, responses
from k8scourse.scenario.wording.fields import Argument, field_name, listed, plain

_MAX_LENGTH = 300
"""A longer sentence explains less than the goal does."""


def describe_expected(expected: object, command: str = "") -> str:
    """Describe an expectation such as `scheduled: {pod: web, node: n2}`, or return "" if there are no plain words.

    *command* is the kubectl command whose output the expectation is about, if it is known.
    """
    if isinstance(expected, FailedAction):
        sentence = _describe_action(expected) if expected.answered else ""
    elif not isinstance(expected, FailedExpectation):
        sentence = str(expected or "")
    elif expected.word == "output":
        sentence = responses.output(expected.argument, command)
    else:
        sentence = keyword(expected.word).words(expected.argument)
    return sentence if sentence and len(sentence) <= _MAX_LENGTH else ""


def gives_away(expected: object, known: str) -> bool:
    """Return whether describing *expected* would show a setting that the text *known* leaves to the learner."""
    if not isinstance(expected, FailedExpectation) or expected.word != "field":
        return False
    argument = expected.argument
    wanted = [argument[key] for key in COMPARISONS if key in argument and key != "absent"]
    scalars = [value for _, value in all_fields(wanted) if isinstance(value, str | int | float)]
    words = [str(value).lower() if isinstance(value, bool) else str(value) for value in scalars]
    return not argument["path"].startswith("status.") and any(word not in known for word in words)


def _describe_action(action: FailedAction) -> str:
    argument = action.argument
    if action.word == "kubectl":
        return f"`kubectl {argument['command'] if isinstance(argument, dict) else argument}` succeeds"
    if action.word in ("create", "apply", "replace") and isinstance(argument, dict):
        obj = argument.get("object", argument)
        return f"the API server accepts the {objects.title({**obj.get('metadata', {}), 'kind': obj.get('kind')})}"
    return ""


def describe_actual(found: object, expected: object = "", *, is_alone: bool = False) -> str:
    """Describe what was observed instead of *expected*. *is_alone* means that the reader does not see *expected*."""
    word = expected.word if isinstance(expected, FailedExpectation) else ""
    argument = expected.argument if isinstance(expected, FailedExpectation) else {}
    match found:
        case PodUnbound():
            # The part about preemption is the same for nearly every unschedulable Pod.
            report = found.message.partition(". ")[0]
            return "it is not scheduled" + (f"; the scheduler reports: {report}" if report else "")
        case PodBound():
            return f"it is on the node `{found.node}`"
        case ObjectCount():
            return objects.describe_count(found, argument, is_alone=is_alone)
        case FieldValue():
            owner = f" of the {objects.title(argument)}" if is_alone and "name" in argument else ""
            return f"the {field_name(found.path)}{owner} is {plain(found.value)}"
        case ContainerStatus():
            return images.describe_container(found.status)
        case AccessReviewResult() if argument:
            return permissions.describe_review(argument, found)
        case ConnectionResult():
            return network.describe_result(found)
        case ActionResponse():
            return responses.describe_response(found)
        case CommandOutput():
            return responses.describe_output(found)
        case RaftCommits():
            return etcd.describe_commits(found)
        case Observed():
            return _describe_observed(found, word)
    return str(found)


def describe_observation(found: object, expected: FailedExpectation) -> str:
    """Describe what was found in a clause that stands alone, or return "" if it has no plain words.

    Args:
        found: What was found, other than the result of a command.
        expected: The expectation that has failed. Its argument is a mapping.
    """
    argument = expected.argument
    match found:
        case FailureReason() | RaftCommits():
            return describe_actual(found)
        case ObjectMissing():
            return f"there is no {objects.title(argument)}"
        case ObjectPresent():
            return f"the {objects.title(argument)} still exists"
        case PodUnbound():
            return f"the {objects.title(argument)} is not scheduled"
        case PodBound():
            return f"the {objects.title(argument)} is on the node `{found.node}`"
        case ContainerStatus():
            return f"the {objects.title(argument)} is not as expected: {images.describe_container(found.status)}"
        case FieldValue():
            is_zero = found.value is MISSING and found.path.startswith("status.") and found.path.endswith("Replicas")
            return describe_actual(FieldValue(found.path, 0) if is_zero else found, expected, is_alone=True)
        case ObjectCount():
            return _observed_count(found, argument)
        case ConnectionResult():
            return network.describe_attempt(argument, found)
        case AccessReviewResult():
            return permissions.can_i({**argument, "allowed": found.allowed}, is_fact=True) or str(found)
    return _observed_state(found, expected)


def describe_wanted(found: object, expected: FailedExpectation, known: str | None) -> str:
    """Return a clause with the wanted number or value, if the text *known* has it or is None."""
    argument = expected.argument
    if "equals" not in argument or not isinstance(found, ObjectCount | FieldValue):
        return ""
    wanted = argument["equals"]
    is_known = known is None or re.search(rf"(?i)(?<![\w-]){re.escape(str(wanted))}(?![\w-])", known)
    if isinstance(found, FieldValue):
        return f", but the goal needs {plain(wanted)}" if is_known and isinstance(wanted, str | int) else ""
    if argument["kind"] == "EndpointSlice":
        return ""
    if is_known or not wanted:
        return f", but the goal needs {wanted or 'none'}"
    if not found.matching:
        return ""
    return f", but the goal needs {'more' if len(found.matching) < wanted else 'fewer'}"


def _observed_count(found: ObjectCount, argument: Argument) -> str:
    if argument["kind"] == "EndpointSlice" or objects.count(argument):
        return objects.describe_count(found, argument, is_alone=True)
    names = listed([plain(name) for name in found.names])
    return f"the goal finds {'the' if names else 'no such'} {argument['kind']} {names}".strip()


def _observed_state(found: object, expected: FailedExpectation) -> str:
    """Describe a bare value, whose meaning only its expectation gives."""
    argument = expected.argument
    match expected.word, found:
        case "condition", Observed(value=Mapping() as condition):
            return f"the {objects.title(argument)} has {objects.describe_condition(condition)}"
        case "condition", _:
            return f"the {objects.title(argument)} is not `{argument['type']}`"
        case "watched", Observed(value=[]):
            return "a client's watch stays open, and receives nothing"
        case "can_request", ActionResponse(code=int(code)) if argument["allowed"] or code < HTTPStatus.BAD_REQUEST:
            return permissions.can_request({**argument, "allowed": not argument["allowed"]}, is_fact=True) or ""
        case "replicas", Observed(value=list() as steps):
            return f"the {objects.title(argument)} was scaled in these steps: {', '.join(map(str, steps))}"
        case "names", Observed(value=list()) as observed if "field_selector" in argument:
            selected = f"{objects.plural_kind(argument['kind'])} with `{argument['field_selector']}`"
            return f"the {selected} are: {_describe_observed(observed, expected.word)}"
        case "raft.same_log", Observed() as observed:
            return _describe_observed(observed, expected.word)
        case word, Observed() as observed if description := describe_expected(expected):
            return f"the goal expects that {description}, but finds: {_describe_observed(observed, word)}"
    return ""


def _describe_observed(found: Observed, word: str) -> str:
    value = found.value
    if word == "condition" and isinstance(value, Mapping):
        return f"it has {objects.describe_condition(value)}"
    if word == "container" and isinstance(value, list):
        return found.prefix + plain(" ".join(value))
    if word == "raft.same_log":
        return "the logs differ"
    if word == "build_cache":
        reused, rebuilt = (", ".join(map(str, value[key])) or "none" for key in ("reused", "rebuilt"))
        return f"lines from the cache: {reused}; lines that ran again: {rebuilt}"
    return found.prefix + ("none" if value == [] else plain(value))
