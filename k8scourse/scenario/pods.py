"""Expectations about pod placement and container status (see docs/keywords.md)."""

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.scenario import values
from k8scourse.scenario.context import ScenarioContext, pod_subject_of
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import ContainerStatus, ObjectMissing, Observed, PodBound, PodUnbound
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.objects import condition_of, reason_and_message_match
from k8scourse.scenario.schemas import (
    COUNT,
    INTEGER,
    TEXT_LIST,
    TEXT_OR_TEXTS,
    choice,
    each,
    fields,
)
from k8scourse.scenario.wording import images, objects
from k8scourse.scenario.wording.commands import get_command

Argument = Mapping[str, Any]
State = tuple[str, Mapping[str, Any]]


def find_pod(context: ScenarioContext, argument: Argument) -> dict[str, Any] | None:
    """Return the pod identified by an expectation's ``pod`` and ``namespace``, or None."""
    namespace = {"namespace": argument["namespace"]} if "namespace" in argument else {}
    return context.find({"kind": "Pod", "apiVersion": "v1", "name": argument["pod"], **namespace})


def _pod_not_found(argument: Argument) -> UnmetExpectation:
    return UnmetExpectation(ObjectMissing("Pod", argument["pod"]), pod_subject_of(argument))


@expectation(
    "scheduled",
    "{pod: p, node: [n1, n2]}",
    fields("pod", "namespace", node=TEXT_OR_TEXTS),
    words=objects.scheduled,
    is_symptom=True,
    is_about_settings=True,
)
def scheduled(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The Pod is on one of these nodes."""
    pod = find_pod(context, argument)
    if pod is None:
        return _pod_not_found(argument)
    node = pod["spec"].get("nodeName", "")
    if not node:
        return UnmetExpectation(PodUnbound(condition_of(pod, "PodScheduled")), pod_subject_of(argument))
    if "node" not in argument or values.is_one_of(node, argument["node"]):
        return None
    return UnmetExpectation(PodBound(node), pod_subject_of(argument), command=get_command(argument, "wide"))


@expectation(
    "unschedulable",
    "{pod: p, message_contains: untolerated taint}",
    fields("pod", "namespace", **each("reason message message_contains message_not_contains", TEXT_OR_TEXTS)),
    words=objects.unschedulable,
    is_symptom=True,
    is_about_settings=True,
)
def unschedulable(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The scheduler finds no node for the Pod."""
    pod = find_pod(context, argument)
    if pod is None:
        return _pod_not_found(argument)
    if pod["spec"].get("nodeName"):
        command = get_command(argument, "wide")
        return UnmetExpectation(PodBound(pod["spec"]["nodeName"]), pod_subject_of(argument), command=command)
    found = condition_of(pod, "PodScheduled") or {}
    fits = (
        found.get("status") == "False"
        and reason_and_message_match(found, argument)
        and (
            "message_not_contains" not in argument
            or not values.contains_any(found.get("message", ""), argument["message_not_contains"])
        )
    )
    return None if fits else UnmetExpectation(PodUnbound(condition_of(pod, "PodScheduled")), pod_subject_of(argument))


@expectation(
    "container",
    "{pod: p, container: app, state: waiting, reason: ImagePullBackOff}",
    fields(
        "pod container",
        "namespace",
        state=choice("waiting", "running", "terminated"),
        **each("reason message_contains", TEXT_OR_TEXTS),
        exit_code=INTEGER,
        restarts=COUNT,
        argv=TEXT_LIST,
    ),
    words=images.container,
    is_symptom=True,
)
def container(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The container is in this state, or its last run ended in it."""
    pod = find_pod(context, argument)
    if pod is None:
        return _pod_not_found(argument)
    name = argument["container"]
    # `kubectl run` names the container after the Pod, so a learner cannot always choose the name.
    containers = [*pod["spec"].get("containers", ()), *pod["spec"].get("initContainers", ())]
    if context.compares_by_value and len(containers) == 1 and _status_of(pod, name) is None:
        name = containers[0]["name"]
    found = _status_of(pod, name)
    if found is None:
        phase = get_path(pod, "status.phase")
        return UnmetExpectation(
            failure_reason("no_container_status", container=name, phase=phase), pod_subject_of(argument)
        )
    if "argv" in argument:
        argv = context.backend.argv(pod, name)
        if argv != argument["argv"]:
            return UnmetExpectation(Observed(argv, "its process is "), pod_subject_of(argument))
    if _container_matches(found, argument):
        return None
    shown = {key: found[key] for key in ("state", "lastState", "restartCount") if found.get(key) not in (None, {})}
    return UnmetExpectation(ContainerStatus(shown), pod_subject_of(argument))


def _status_of(pod: Mapping[str, Any], name: str) -> Mapping[str, Any] | None:
    status = pod.get("status", {})
    for key in ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"):
        for item in status.get(key) or ():
            if item.get("name") == name:
                return item
    return None


def _states(found: Mapping[str, Any]) -> Iterator[State]:
    """Yield a container's current state and its last termination, since it may already be waiting to restart."""
    yield from (found.get("state") or {}).items()
    last = (found.get("lastState") or {}).get("terminated")
    if last is not None:
        yield "terminated", last


def _container_matches(found: Mapping[str, Any], argument: Argument) -> bool:
    if "restarts" in argument and found.get("restartCount", 0) != argument["restarts"]:
        return False
    if not argument.keys() & {"state", "reason", "exit_code", "message_contains"}:
        return True
    return any(_state_matches(state, argument) for state in _states(found))


def _state_matches(state: State, argument: Argument) -> bool:
    name, body = state
    return (
        ("state" not in argument or name == argument["state"])
        and ("exit_code" not in argument or body.get("exitCode") == argument["exit_code"])
        and reason_and_message_match(body, argument)
    )
