"""Evaluate a Job's pod failure policy and success policy.

Source: pkg/controller/job/{pod_failure_policy,success_policy}.go
"""

from typing import NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.job_indexes import Indexes

EXIT_CODE_MATCHED = (
    "Container {container} for pod {namespace}/{pod} failed with exit code {code} "
    "matching {action} rule at index {index}"
)
CONDITION_MATCHED = "Pod {namespace}/{pod} has condition {condition} matching {action} rule at index {index}"
SUCCESS_MATCHED = "Matched rules at index {index}"


class FailurePolicyResult(NamedTuple):
    """The result of applying a pod failure policy."""

    message: str | None
    """Why the whole Job fails, if it does."""
    counts: bool
    """Whether the failure counts towards the backoff limits."""
    action: str | None
    """The action of the rule that matched."""


def match_failure_policy(policy: Object | None, pod: Object) -> FailurePolicyResult:
    """Apply the first rule of *policy* that matches the failed *pod*. By default, the failure is counted."""
    for index, rule in enumerate((policy or {}).get("rules") or ()):
        text = _match(rule, index, pod)
        if text is None:
            continue
        action = rule["action"]
        # Ignored failures are replaced without being counted.
        if action == "Ignore":
            return FailurePolicyResult(None, False, action)
        message = text if action == "FailJob" else None
        return FailurePolicyResult(message, True, action)
    return FailurePolicyResult(None, True, None)


def _match(rule: Object, index: int, pod: Object) -> str | None:
    """Return the message for a Pod that matches the rule, or None."""
    metadata = pod["metadata"]
    names = {"namespace": metadata["namespace"], "pod": metadata["name"], "action": rule["action"], "index": index}
    if rule.get("onExitCodes") is not None:
        found = _matching_container(rule["onExitCodes"], pod.get("status") or {})
        if found is None:
            return None
        return EXIT_CODE_MATCHED.format(container=found["name"], code=found["state"]["terminated"]["exitCode"], **names)
    for condition in (pod.get("status") or {}).get("conditions") or ():
        for pattern in rule.get("onPodConditions") or ():
            if condition["type"] == pattern["type"] and condition["status"] == pattern.get("status", "True"):
                return CONDITION_MATCHED.format(condition=condition["type"], **names)
    return None


def _matching_container(requirement: Object, status: Object) -> Object | None:
    """Return the first container whose nonzero exit code matches the requirement."""
    for field in ("containerStatuses", "initContainerStatuses"):
        for container in status.get(field) or ():
            terminated = (container.get("state") or {}).get("terminated")
            if terminated is None or requirement.get("containerName") not in (None, container["name"]):
                continue
            code = terminated.get("exitCode", 0)
            # Exit code 0 never matches, even with NotIn.
            if code != 0 and (code in requirement["values"]) == (requirement["operator"] == "In"):
                return container
    return None


def match_success_policy(policy: Object | None, completions: int, succeeded: Indexes) -> str | None:
    """Return a message for the first rule that the *succeeded* indexes satisfy, or None."""
    # Every rule requires at least one success.
    if policy is None or not len(succeeded):
        return None
    for index, rule in enumerate(policy.get("rules") or ()):
        count = rule.get("succeededCount")
        if rule.get("succeededIndexes") is not None:
            desired = Indexes.parse(rule["succeededIndexes"], completions)
            if not len(desired):
                continue
            overlap = desired.overlap(succeeded)
            # succeededCount alone counts any index; with succeededIndexes, only those.
            met = overlap == len(desired) or (count is not None and overlap >= count)
        else:
            met = count is not None and len(succeeded) >= count
        if met:
            return SUCCESS_MATCHED.format(index=index)
    return None
