"""Describes expectations about objects, their number and their fields, and what was found instead."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from k8scourse.kube.machinery.fieldpath import MISSING, get_path
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.diagnostics import one_of
from k8scourse.scenario.findings import ObjectCount
from k8scourse.scenario.wording.fields import Argument, field_name, listed, plain

_COMPARISONS: dict[str, Callable[[Any], str]] = {
    "equals": lambda wanted: f"is {plain(wanted)}",
    "not_equals": lambda wanted: "is set" if wanted is None else f"is not {plain(wanted)}",
    "one_of": lambda wanted: f"is {one_of([plain(item) for item in wanted])}",
    "contains": lambda wanted: f"contains {plain(wanted)}",
    "includes": lambda wanted: f"includes {plain(wanted)}",
    "excludes": lambda wanted: f"does not include {plain(wanted)}",
    "greater_than": lambda wanted: f"is greater than {wanted}",
    "absent": lambda _: "is not set",
}
"""A regular expression has no entry, because only the goal can say what it means."""

_JOB_STATES = {"status.active": "active", "status.failed": "failed", "status.succeeded": "successful"}
"""These fields count Pods, and a goal uses them to select the Jobs whose one Pod is in that state."""

BOUNDS = {"at_least": "at least", "at_most": "at most"}


def title(argument: Argument) -> str:
    """Return the words for the object that an expectation names, without an article."""
    return f"{argument.get('kind', 'Pod')} `{argument.get('name', argument.get('pod', ''))}`{_in_namespace(argument)}"


def _in_namespace(argument: Argument) -> str:
    return f" in the namespace `{argument['namespace']}`" if "namespace" in argument else ""


def _scope(argument: Argument) -> str:
    labels = f" labeled `{argument['selector']}`" if "selector" in argument else ""
    return f"{labels}{_in_namespace(argument)}"


def plural_kind(kind: str) -> str:
    """Return the plural of a kind, such as NetworkPolicies."""
    return f"{kind}es" if kind.endswith("s") else f"{kind[:-1]}ies" if kind.endswith("cy") else f"{kind}s"


def scheduled(argument: Argument) -> str:
    """Describe the node on which a Pod should be."""
    if "node" not in argument:
        return f"the {title(argument)} is scheduled"
    nodes = argument["node"] if isinstance(argument["node"], list) else [argument["node"]]
    return f"the {title(argument)} is on the node {one_of([plain(node) for node in nodes])}"


def unschedulable(argument: Argument) -> str | None:
    """Describe the expectation that no node accepts a Pod."""
    return f"the {title(argument)} is unschedulable" if argument.keys() <= {"pod", "namespace"} else None


def count(argument: Argument) -> str | None:
    """Describe the expected number of objects. EndpointSlices are left out, because learners think of Services."""
    if not argument.keys() <= {"kind", "apiVersion", "namespace", "selector", "where", "equals"}:
        return None
    kind, number = argument["kind"], argument["equals"]
    if kind == "EndpointSlice":
        return None
    rules = []
    noun = kind
    for path, wanted in argument.get("where", {}).items():
        if kind == "Job" and wanted == 1 and path in _JOB_STATES:
            noun = f"{_JOB_STATES[path]} {noun}"
        else:
            rules.append(f"{field_name(path)} is {plain(wanted)}")
    objects = f"is 1 {noun}" if number == 1 else f"are {number or 'no'} {plural_kind(noun)}"
    return f"there {objects}{_scope(argument)}{' whose ' if rules else ''}{' and whose '.join(rules)}"


def describe_count(found: ObjectCount, argument: Argument, *, is_alone: bool) -> str:
    """Describe the counted objects, and why another one was not counted. *is_alone* also says what was counted."""
    if argument.get("kind") == "EndpointSlice":
        return _describe_endpoints([*found.matching, *found.others])
    number = len(found.names)
    kind = argument.get("kind", "object")
    noun = f"matching {kind}" if found.others or "selector" in argument else kind
    short = f"there is 1 {noun}" if number == 1 else f"there are {number or 'no'} {plural_kind(noun)}"
    sentence = (count({**argument, "equals": number}) if is_alone else "") or short
    is_provisioned = kind == "PersistentVolume" and all(name.startswith("pvc-") for name in found.names)
    are_generated = is_alone and (is_provisioned or all("generateName" in obj["metadata"] for obj in found.matching))
    sentence += f": {listed([plain(name) for name in found.names])}" if number and not are_generated else ""
    if number >= argument.get("equals", 0) or not found.others or is_alone:
        return sentence
    other = min(found.others, key=lambda obj: len(_mismatches(obj, argument)))
    reasons = (f"the {field_name(path)} is {plain(value)}" for path, value in _mismatches(other, argument)[:2])
    return f"{sentence}; for `{other['metadata']['name']}`, {' and '.join(reasons) or 'the name differs'}"


def _mismatches(obj: Mapping[str, Any], argument: Argument) -> list[tuple[str, Any]]:
    values = ((path, get_path(obj, path), wanted) for path, wanted in argument.get("where", {}).items())
    return [(path, value) for path, value, wanted in values if (None if value is MISSING else value) != wanted]


def _describe_endpoints(slices: Sequence[Mapping[str, Any]]) -> str:
    ready = [end for obj in slices for end in obj.get("endpoints") or () if end["conditions"].get("ready")]
    if not ready:
        return "the Service has no ready endpoints"
    ports = sorted({str(port.get("port")) for obj in slices for port in obj.get("ports") or ()})
    return f"the Service has {pluralize(len(ready), 'ready endpoint')}" + (f" on port {listed(ports)}" if ports else "")


def names(argument: Argument) -> str | None:
    """Describe the exact objects that a list should contain."""
    if not argument.keys() <= {"kind", "namespace", "selector", "equals"}:
        return None
    wanted = ", ".join(map(plain, argument["equals"])) or "none"
    return f"the {plural_kind(argument['kind'])}{_scope(argument)} are: {wanted}"


def ready_pods(argument: Argument) -> str:
    """Describe the bounds on the number of ready Pods."""
    bounds = [f"{words} {argument[key]}" for key, words in BOUNDS.items() if key in argument]
    return f"{' and '.join(bounds)} Pods{_scope(argument)} are ready at all times"


def field(argument: Argument) -> str | None:
    """Describe the expected value of a field."""
    comparison = next((name for name in _COMPARISONS if name in argument), None)
    if comparison is None or "name" not in argument:
        return None
    return (
        f"the {field_name(argument['path'])} of the {title(argument)} {_COMPARISONS[comparison](argument[comparison])}"
    )


def condition(argument: Argument) -> str | None:
    """Describe an expected status condition."""
    if not argument.keys() <= {"kind", "apiVersion", "name", "namespace", "type", "status", "reason"}:
        return None
    return f"the {title(argument)} has {describe_condition({'status': 'True', **argument})}"


def describe_condition(status: Argument) -> str:
    """Describe a status condition, such as "the condition Ready=False with the reason ContainersNotReady"."""
    reason = f" with the reason {plain(status['reason'])}" if "reason" in status else ""
    return f"the condition `{status.get('type')}={status.get('status')}`{reason}"


def event(argument: Argument) -> str | None:
    """Describe an expected event."""
    if argument.keys() - {"namespace"} != {"kind", "name", "reason"}:
        return None
    return f"the {title(argument)} has the event {plain(argument['reason'])}"


def replicas(argument: Argument) -> str | None:
    """Describe the desired number of replicas."""
    if argument.keys() - {"kind", "name", "namespace", "apiVersion"} != {"equals"}:
        return None
    return f"the {title(argument)} is scaled to {pluralize(argument['equals'], 'replica')}"


def load_report(argument: Argument) -> str | None:
    """Describe the limits on the cost and the latency of a load."""
    bounds = {
        "pod_minutes_at_most": "costs at most {} pod-minutes",
        "mean_wait_at_most": "has a mean request wait time of at most {} seconds",
        "queue_at_most": "never has more than {} requests queued",
        "interrupted_at_most": "interrupts at most {} requests",
    }
    clauses = [text.format(argument[name]) for name, text in bounds.items() if name in argument]
    return f"{argument['target']} {' and '.join(clauses)}" if clauses else None
