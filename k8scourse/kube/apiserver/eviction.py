"""The eviction API: delete a pod unless a disruption budget forbids it.

Source: pkg/registry/core/pod/storage/eviction.go
"""

from typing import Any

from k8scourse.kube.apiserver import writing
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, updated_condition, with_condition
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time

MAX_DISRUPTED_PODS = 2000
"""The limit on evicted pods that the disruption controller has not yet confirmed (MaxDisruptedPodSize)."""
VIOLATION = "Cannot evict pod as it would violate the pod's disruption budget."
MULTIPLE_BUDGETS_MESSAGE = (
    "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
)
_PDB_RESOURCE_NAME = "poddisruptionbudget.policy"
"""In the singular, as upstream writes it in these two messages."""
# Pods in these phases do not count against a budget (canIgnorePDB).
_IGNORED_PHASES = ("Succeeded", "Failed", "Pending")


def evict(call: RequestContext) -> tuple[int, Any]:
    """POST pods/eviction; raises ApiError 429 when a budget forbids it, 500 when several budgets match."""
    if call.info.verb != "create":
        raise status.method_not_supported("pods/eviction", call.info.verb)
    # Admission sees an eviction as the creation of an Eviction object.
    eviction = writing.parse_body(call.request.body or {})
    attributes = call.admission_attributes("CREATE", eviction, None)
    writing.mutating_admission(attributes)
    writing.validating_admission(attributes)
    pod = call.server.read(call.resource, call.namespace, call.info.name)
    options = dict(eviction.get("deleteOptions") or {})
    budgets = _budgets_of(call, pod) if counts_for_budgets(pod) else []
    # Kubernetes does not support evicting a pod that matches several budgets.
    if len(budgets) > 1:
        raise status.internal_error(MULTIPLE_BUDGETS_MESSAGE)
    if budgets and not _can_ignore_budget(budgets[0], pod):
        _check_and_decrement(call, budgets[0], pod)
    # Check the budget first so that a dry run reports whether the eviction would succeed.
    if call.dry_run:
        return 201, _success()
    # Set the condition first so that it is visible while the pod terminates.
    pod = _mark_disrupted(call, pod)
    writing.delete_object(call, pod, options)
    return 201, _success()


def counts_for_budgets(pod: Object) -> bool:
    """Return whether a budget can refuse to evict *pod*. A terminating pod has already been counted."""
    return pod.get("status", {}).get("phase") not in _IGNORED_PHASES and "deletionTimestamp" not in pod["metadata"]


def _success() -> Object:
    return {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201}


def _budgets_of(call: RequestContext, pod: Object) -> list[Object]:
    labels = pod["metadata"].get("labels")
    return [
        budget
        for budget in call.server.storage.list("poddisruptionbudgets.policy", call.namespace)
        if selector_from(budget["spec"].get("selector")).matches(labels)
    ]


def _can_ignore_budget(budget: Object, pod: Object) -> bool:
    """Return whether an unhealthy pod can be evicted without using the budget (spec.unhealthyPodEvictionPolicy)."""
    # A ready pod always counts against the budget.
    if is_pod_ready(pod):
        return False
    if budget["spec"].get("unhealthyPodEvictionPolicy") == "AlwaysAllow":
        return True
    # IfHealthyBudget (the default): evict an unhealthy pod only while enough pods are healthy.
    found = budget.get("status") or {}
    return found.get("currentHealthy", 0) >= found.get("desiredHealthy", 0) > 0


def _check_and_decrement(call: RequestContext, budget: Object, pod: Object) -> None:
    """Count one disruption against *budget*, or raise ApiError 429."""
    metadata, found = budget["metadata"], budget.get("status") or {}
    # The budget's status is stale, so the client must retry.
    if found.get("observedGeneration", 0) < metadata.get("generation", 0):
        text = f"The disruption budget {metadata['name']} is still being processed by the server."
        raise _violation(text, retry_after=10)
    # disruptedPods lists evicted pods that still exist. The controller treats them as deleted.
    allowed, disrupted = found.get("disruptionsAllowed", 0), found.get("disruptedPods") or {}
    if allowed < 0:
        raise status.forbidden(_PDB_RESOURCE_NAME, metadata["name"], "pdb disruptions allowed is negative")
    if len(disrupted) > MAX_DISRUPTED_PODS:
        text = "DisruptedPods map too big - too many evictions not confirmed by PDB controller"
        raise status.forbidden(_PDB_RESOURCE_NAME, metadata["name"], text)
    # 429 tells the client to retry; kubectl drain does so every five seconds.
    if allowed == 0:
        raise _violation(_denial_reason(metadata["name"], found))
    if call.dry_run:
        return
    now = format_time(call.server.engine.now)
    # Decrement without waiting for the controller, so that concurrent evictions cannot exceed the budget.
    counted = {**found, "disruptionsAllowed": allowed - 1, "disruptedPods": {**disrupted, pod["metadata"]["name"]: now}}
    call.server.storage.write("poddisruptionbudgets.policy", {**budget, "metadata": dict(metadata), "status": counted})


def _denial_reason(name: str, found: Object) -> str:
    """Explain why a budget with the status *found* allows no disruptions."""
    condition = next((one for one in found.get("conditions") or () if one["type"] == "DisruptionAllowed"), {})
    message = condition.get("message") if condition.get("status") == "False" else ""
    # Checked first, because the counts are unreliable after a failed sync.
    if message and condition.get("reason") == "SyncFailed":
        return f"The disruption budget {name} does not allow evicting pods currently because it failed sync: {message}"
    desired, healthy = found.get("desiredHealthy", 0), found.get("currentHealthy", 0)
    if healthy <= desired:
        return f"The disruption budget {name} needs {desired} healthy pods and has {healthy} currently"
    reason = f" ({condition.get('reason', '')}): {message}" if message else ""
    return f"The disruption budget {name} does not allow evicting pods currently{reason}"


def _violation(text: str, retry_after: int = 0) -> status.ApiError:
    return status.too_many_requests(VIOLATION, retry_after, [{"reason": "DisruptionBudget", "message": text}])


def _mark_disrupted(call: RequestContext, pod: Object) -> Object:
    """Add the DisruptionTarget condition to the pod and return the stored pod."""
    # A Job's podFailurePolicy can use this condition to ignore evictions.
    condition: Object = {
        "type": "DisruptionTarget",
        "status": "True",
        "reason": "EvictionByEvictionAPI",
        "message": "Eviction API: evicting",
    }
    changed = updated_condition(pod, condition, format_time(call.server.engine.now))
    if changed is None:
        return pod
    found = {**(pod.get("status") or {}), "conditions": with_condition(pod, changed)}
    return call.server.storage.write("pods", {**pod, "metadata": dict(pod["metadata"]), "status": found})
