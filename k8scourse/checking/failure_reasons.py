"""Puts a failed expectation into words: what was expected, and what was found."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.objects import object_id
from k8scourse.checking.result import GoalResult
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.fieldpath import format_path
from k8scourse.scenario.backend import ConnectionResult
from k8scourse.scenario.diagnostics import suggest
from k8scourse.scenario.findings import AccessReviewResult, FailedExpectation
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.wording.expectations import describe_actual, describe_expected, gives_away
from k8scourse.tasks.model import Goal, Task, TaskInstance


def failed_goal(instance: TaskInstance, goal: Goal, failure: Failure, backend: AnswerBackend) -> GoalResult:
    """Return the result of a goal, given its first failure and the fork on which it ran."""
    result = GoalResult(goal.id, "failed", goal.points, goal.feedback)
    if isinstance(example := failure.found, Counterexample):
        result = replace(result, expected=example.expected, found=example.found, field=format_path(example.path))
        return replace(result, source=object_id(example.source) if example.source else "")
    expected = _describe_expected(instance, goal, failure.expected)
    found = describe_actual(failure.found, failure.expected, is_alone=not expected)
    return replace(
        result, expected=expected, found=found, why=failure.why, cause=_cause(backend, failure), source=_source(failure)
    )


def wrong_choice(task: Task, goal: Goal, chosen: str, failures: Sequence[Failure]) -> GoalResult:
    """Return the result of a question whose *chosen* option does not exist, or has *failures*."""
    options = {option.name: option for option in goal.options}
    if chosen not in options:
        sentence = f'"{chosen}" is not one of the options.'
        hint = suggest(chosen, list(options))
        return GoalResult(goal.id, "failed", goal.points, sentence, chosen, hint, labels=("you wrote", "hint"))
    return GoalResult(
        goal.id,
        "failed",
        goal.points,
        goal.feedback,
        expected=options[chosen].text,
        found=describe_actual(failures[0].found, failures[0].expected, is_alone=True),
        why=failures[0].why,
        misconception=options[chosen].misconception,
        labels=("you chose", "found") if task.has_terminal else ("you predicted", "actual"),
        is_choice=True,
        chosen=chosen,
    )


def _describe_expected(instance: TaskInstance, goal: Goal, expected: object) -> str:
    """Describe what a goal expected, unless that is a value which the learner is meant to find."""
    if gives_away(expected, " ".join([instance.text, *(other.text for other in instance.goals)])):
        return ""
    step = {expected.word: expected.argument} if isinstance(expected, FailedExpectation) else None
    follows_last_action = goal.do and any(item.value == step for item in goal.expect)
    command = goal.do[-1].value.get("kubectl", "") if follows_last_action else ""
    return describe_expected(expected, command["command"] if isinstance(command, Mapping) else command)


def _source(failure: Failure) -> str:
    """Return the object that a failed expectation is about, or the policy that decides its connection."""
    if not isinstance(failure.expected, FailedExpectation) or not isinstance(failure.expected.argument, Mapping):
        return ""
    argument = failure.expected.argument
    if isinstance(failure.found, ConnectionResult) and failure.found.policy:
        return object_id(failure.found.policy)
    metadata = {"name": argument.get("name", argument.get("pod")), "namespace": argument.get("namespace")}
    return object_id({"kind": argument.get("kind", "Pod"), "metadata": metadata}) if metadata["name"] else ""


def _cause(backend: AnswerBackend, failure: Failure) -> str:
    """Describe, without naming it, the binding that grants a forbidden permission. Return "" for other failures."""
    found = failure.found
    expected = failure.expected
    if not isinstance(found, AccessReviewResult) or not isinstance(expected, FailedExpectation):
        return ""
    user = UserInfo(expected.argument["user"], tuple(expected.argument.get("groups", ())))
    grants = backend.cluster.view.policy.grants(user)
    return next((grant.nameless_source for grant in grants if grant.reason == found.reason), "")
