"""What `explain` knows about the learner's objects, and what the goal observed."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress

from k8scourse.analysis.reasons.links import Finding
from k8scourse.api import Cluster
from k8scourse.course.checking.diagnosis.changes import scalars
from k8scourse.course.checking.diagnosis.snapshot import Case, inspect_command, shorten
from k8scourse.course.checking.diagnosis.wording import sentence
from k8scourse.course.checking.object_health import object_problems
from k8scourse.course.checking.objects import RBAC_KINDS, WORKLOADS, pod_spec
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.starting_state import first_answer_index, run_steps
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.findings import FailedAction
from k8scourse.simulation.engine import StepLimitError

_DENIAL = re.compile(r'User "\S+" cannot \w+ resource "\S+"')
_STAGED_NOTE = "Check tried the situation of this goal on a copy of your cluster."
_SELF_EXPLANATORY = ("connect", "connections", "permissions", "failed_requests")
"""The expectations whose result can be understood without the steps that led to it."""
_MAX_OBJECTS = 8
_MAX_LENGTH = 330
_KINDS_FOR_EXPECTATION = {
    "can_i can_request permissions": "Role ClusterRole RoleBinding ClusterRoleBinding",
    "connect connections": "NetworkPolicy Service",
    "traffic route dns": "Service Ingress HTTPRoute Gateway Deployment",
    "replicas load_report": "HorizontalPodAutoscaler ScaledObject",
}


def explanation(case: Case, corrected: Cluster | None, suspect: str = "") -> Diagnosis | None:
    """Return a problem of an object on which the goal depends.

    Args:
        case: The failed goal.
        corrected: A cluster that meets the goal. A problem that it shares is not the reason for the failure.
        suspect: The ID of the object to begin with.
    """
    api_problem = case.cluster.view.api_problem
    if api_problem and api_problem != case.runner.work.checkpoint.evidence.before.view.api_problem:
        return Diagnosis(sentence(f"The API server does not respond: {api_problem}"))
    has_waited = any("run" in step.value for step in case.runner.instance.do[-1:])
    for obj in list(_relevant_objects(case, suspect, has_correction=corrected is not None))[:_MAX_OBJECTS]:
        # Without a correction, nothing tells which goal a mere warning about a workload belongs to.
        has_warnings = corrected is not None or not pod_spec(obj)
        problems = object_problems(case.cluster, obj, has_warnings=has_warnings)
        if problems and not has_waited:
            problems = object_problems(_after_start(case.cluster, obj), obj, has_warnings=has_warnings)
        for problem in problems:
            if case.expectation.word == "ready_pods":
                continue  # A rollout is in progress.
            if case.hides_faults and not _is_added(case, obj, problem):
                continue
            if corrected is None or not _persists(corrected, obj, problem):
                verb = "get" if pod_spec(obj) and not _is_about_pod(problem) else "describe"
                # Of two objects of one kind, such as the policies at both ends, show the one with the mistake.
                mistaken = case.stored.get(suspect, obj)
                shown = mistaken if mistaken["kind"] == obj["kind"] else obj
                return Diagnosis(sentence(shorten(problem.text, _MAX_LENGTH)), command=inspect_command(shown, verb))
    return None


def _persists(corrected: Cluster, obj: Object, problem: Finding) -> bool:
    return _has_problem(corrected, obj, problem) and _has_problem(_after_start(corrected, obj), obj, problem)


def _has_problem(cluster: Cluster, obj: Object, problem: Finding) -> bool:
    return any(other.identity == problem.identity for other in object_problems(cluster, obj))


def _is_about_pod(problem: Finding) -> bool:
    return any(reason.subject[0] == "Pod" for reason in problem.chain)


def _after_start(cluster: Cluster, obj: Object) -> Cluster:
    """Return a cluster in which the Pods have had time to start, if that matters for an object."""
    if obj["kind"] in (*RBAC_KINDS, "NetworkPolicy"):
        return cluster
    later = cluster.fork()
    with suppress(StepLimitError):
        later.run("30s")
    return later


def _relevant_objects(case: Case, suspect: str, *, has_correction: bool) -> Iterator[Object]:
    kinds: list[str] = []
    for words, names in _KINDS_FOR_EXPECTATION.items():
        if case.expectation.word in words.split():
            kinds = names.split()
    named = set(re.findall(r"[\w-]+", " ".join(case.goal_words)))
    is_only_object = len(case.objects) == 1 and not case.answer.task.has_independent_goals
    keys = [suspect, case.result.source]
    for key, written in case.objects.items():
        obj = written.latest
        is_about_pods = case.expectation.argument.get("kind") == "Pod" and pod_spec(obj)
        is_related = obj["kind"] in kinds or obj["metadata"]["name"] in named or is_about_pods
        if obj not in case.runner.ignored and (has_correction or is_related or is_only_object):
            keys.append(key)
    for key, obj in case.stored.items():
        if obj["metadata"]["name"] in named and (obj["kind"] == "Service" or pod_spec(obj)) and not kinds:
            keys.append(key)
    for key in dict.fromkeys(keys):
        if key in case.stored:
            yield case.stored[key]


def _is_added(case: Case, obj: Object, problem: Finding) -> bool:
    """Return whether the learner caused a problem, and did not merely uncover the next planted fault."""
    for written in case.objects.values():
        if written.given is None and written.latest["metadata"].get("uid") == obj["metadata"]["uid"]:
            return True
    if _has_problem(case.runner.work.checkpoint.evidence.before, obj, problem):
        return False
    words = problem.values
    for key, written in case.objects.items():
        solved = case.reference.objects.get(key) if case.reference else None
        known = [value for _, value in scalars([written.given, solved and solved.obj])]
        for change in written.reversal:
            if any(
                value not in known and len(str(value)) > 1 and str(value) in words for _, value in scalars(change.old)
            ):
                return True
    return False


def authors_cause(case: Case) -> Diagnosis | None:
    """Return the first of the goal's `causes` whose condition holds."""
    runner = case.runner
    for cause in case.goal.causes:
        if not run_steps(runner.task, runner.instance, runner.final_state, do=(), expect=cause.when):
            return Diagnosis(cause.text)
    return None


def observation(case: Case, *, is_own_mistake: bool = False) -> str:
    """Return what the goal expected and found, unless that would reveal a fault or mean nothing to the learner."""
    result = case.result
    word = case.expectation.word
    # The value of a field or the name of a policy may be the fault itself. A response is only a symptom.
    is_denied = word == "can_i" and case.expectation.argument.get("allowed")
    path = str(case.expectation.argument.get("path"))
    is_count = path.endswith(("replicas", "Replicas")) and case.has_met_goal
    is_symptom = is_denied or is_count or word in ("traffic", "replicas", "ready_pods")
    if case.hides_faults and not is_symptom and not (is_own_mistake and word in ("connections", "permissions")):
        return ""
    failure = case.runner.failures.get(case.goal.id)
    if denial := _DENIAL.search(result.found):
        return f"The API server says: {denial[0]}."
    if (word == "output" and not result.expected) or (failure and isinstance(failure.expected, FailedAction)):
        return ""  # It comes from a step that the learner cannot see.
    # A number means little to a learner who has not seen the load or the outage that led to it.
    is_staged = _is_staged(case)
    if is_staged and word not in _SELF_EXPLANATORY and (is_own_mistake or case.goal.feedback):
        return ""
    kind = case.expectation.argument.get("kind")
    if kind in WORKLOADS and kind not in case.visible_text and result.source not in case.stored:
        return ""  # Choosing the kind may be the task.
    if not result.found or _is_about_helper(case):
        return ""
    if word == "layer_bytes":
        return ""  # The limit is the author's measure for the goal, and no requirement of its own.
    found = sentence(f"Found: {shorten(result.found, _MAX_LENGTH)}")
    waits = [step.value["run"] for step in case.goal.do if "run" in step.value]
    when = (
        f" after {waits[0]}" if len(waits) == 1 and not is_staged and failure and "check" not in failure.place else ""
    )
    text = f"Expected{when}: {result.expected}. {found}" if result.expected else found
    return f"{_STAGED_NOTE} {text}" if is_staged else text


def _is_staged(case: Case) -> bool:
    """Return whether the goal changed its fork before it looked, so that the learner's cluster shows something else."""
    # The expectation of an output quotes the last command.
    steps = case.goal.do[:-1] if case.expectation.word == "output" else case.goal.do
    return any("run" not in step.value for step in steps)


def _is_about_helper(case: Case) -> bool:
    """Return whether the result names an object that exists only while the goal is checked."""
    existing = {obj["metadata"]["name"] for obj in case.stored.values()}
    words = re.findall(r"[\w-]+", f"{case.result.expected} {case.result.found}")
    instance = case.runner.instance
    steps = *instance.do[first_answer_index(instance) :], *case.goal.do
    for path, value in scalars([step.value for step in steps]):
        names = re.findall(r"\b(?:run|create \w+) ([\w-]+)", str(value))
        if path[-2:] == ("metadata", "name"):
            names.append(value)
        if any(name in words and name not in existing and name not in case.stated_words for name in names):
            return True
    return False


def revealing_command(case: Case) -> str:
    """Return the command with which the learner can repeat a check of permissions, or ""."""
    argument = case.expectation.argument
    if case.expectation.word != "can_i" or "resource" not in argument:
        return ""
    resource = argument["resource"] + (f"/{argument['name']}" if "name" in argument else "")
    words = ["kubectl auth can-i", argument["verb"], resource, f"--as={argument['user']}"]
    words += [f"--as-group={group}" for group in argument.get("groups", ()) if not group.startswith("system:")]
    words += [f"--{key}={argument[key]}" for key in ("subresource", "namespace") if argument.get(key)]
    return " ".join(words)
