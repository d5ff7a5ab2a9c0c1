"""Health checks for workloads: missing replicas, stalled rollouts and failed Jobs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.explain.containers import first_container_problem, is_backing_off, newest_warning, restart_loop
from k8scourse.analysis.explain.problem import ObjectProblem, format_count
from k8scourse.analysis.manifests.lineage import TEMPLATES, lineage, pod_templates, reference, title
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal, is_terminating
from k8scourse.kube.controllers.statefulset_rules import storage_matches
from k8scourse.kube.machinery.labels import SelectorError, selector_from
from k8scourse.kube.machinery.objects import Object, controller_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_REVISION_LABEL = "controller-revision-hash"
_HPA_RESOURCE = "horizontalpodautoscalers.autoscaling"


def owned_pods(cluster: BaseCluster, owner: Object) -> list[Object]:
    """Return the pods that a workload owns, directly or indirectly."""
    if owner["kind"] not in TEMPLATES or "namespace" not in owner["metadata"]:
        return []
    uid, namespace = owner["metadata"]["uid"], owner["metadata"]["namespace"]
    pods = cluster.list("pods", namespace=namespace)
    return [pod for pod in pods if any(one["metadata"].get("uid") == uid for one in lineage(cluster, pod)[1:])]


def describe_unready_pod(cluster: BaseCluster, pod: Object) -> str:
    """Return a clause that names the pod and explains why it is not ready."""
    name = f"pod {pod['metadata']['name']}"
    if is_terminating(pod):
        return f"{name} is terminating"
    if not pod["spec"].get("nodeName"):
        found = next((one for one in _conditions(pod) if one["type"] == "PodScheduled"), {})
        return f"{name} is not scheduled: {str(found.get('message') or 'no scheduling attempt yet').rstrip('.')}"
    status = pod.get("status") or {}
    words = (
        status.get("message")
        or first_container_problem(cluster, pod)
        or status.get("reason")
        or "its containers are being created"
    )
    return f"{name}: {str(words).rstrip('.')}"


def _conditions(obj: Object) -> list[dict[str, Any]]:
    return (obj.get("status") or {}).get("conditions") or []


def _condition(obj: Object, kind: str) -> Mapping[str, Any]:
    return next((one for one in _conditions(obj) if one["type"] == kind), {})


def _first_unready_reason(cluster: BaseCluster, owner: Object) -> Iterator[str]:
    """Yield the reason for the workload's first unready pod, if any."""
    pods = [pod for pod in owned_pods(cluster, owner) if not is_pod_ready(pod)]
    pods.sort(key=lambda pod: (is_terminating(pod), is_terminal(pod), pod["metadata"]["name"]))
    if pods:
        yield describe_unready_pod(cluster, pods[0])


def _check_restarts(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Report the first pod that is ready only between restarts."""
    for pod in owned_pods(cluster, owner):
        if loop := restart_loop(cluster, pod):
            yield ObjectProblem(f"pod {pod['metadata']['name']} is ready at the moment, but {loop}")
            return


def _check_ready_count(
    cluster: BaseCluster, owner: Object, ready: int, expected: int, word: str = "replica"
) -> Iterator[ObjectProblem]:
    """Report that fewer pods are ready than desired, with the reason, or that a ready pod keeps restarting."""
    if ready >= expected:
        yield from _check_restarts(cluster, owner)
        return
    why = next(_first_unready_reason(cluster, owner), "") or newest_warning(cluster, owner)
    yield ObjectProblem(
        f"{ready} of {format_count(expected, word)} {'is' if expected == 1 else 'are'} ready{f'; {why}' if why else ''}"
    )


def check_deployment(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Check a Deployment's pod creation, readiness and rollout progress."""
    spec, status = owner["spec"], owner.get("status") or {}
    failure = _condition(owner, "ReplicaFailure")
    if failure.get("status") == "True":
        yield ObjectProblem(f"its pods cannot be created: {str(failure.get('message', '')).rstrip('.')}")
    expected = spec.get("replicas", 1)
    if not expected:
        yield ObjectProblem("it is scaled to 0 replicas", _scaling_hint(cluster, owner), pending=True)
    updated, ready = status.get("updatedReplicas", 0), status.get("readyReplicas", 0)
    if spec.get("paused") and updated < expected:
        yield ObjectProblem("its rollout is paused", "continue it with `kubectl rollout resume`")
    elif failure.get("status") != "True":
        unready = [
            pod
            for pod in owned_pods(cluster, owner)
            if not (is_pod_ready(pod) or is_terminating(pod) or is_terminal(pod))
        ]
        is_overdue = _condition(owner, "Progressing").get("reason") == "ProgressDeadlineExceeded"
        if ready < expected:
            yield from _check_ready_count(cluster, owner, ready, expected)
        elif stalled := [pod for pod in unready if is_overdue or cannot_start(pod)]:
            why = describe_unready_pod(cluster, stalled[0])
            yield ObjectProblem(f"its rollout is stalled at {updated} of {format_count(expected, 'new pod')}; {why}")
        elif updated < expected or unready:
            yield ObjectProblem(
                f"its rollout is in progress: {updated} of {format_count(expected, 'pod')} updated", pending=True
            )
        else:
            yield from _check_restarts(cluster, owner)
    yield from check_rollout_deadlock(cluster, owner)


def replaced_pod_warnings(cluster: BaseCluster, owner: Object) -> Iterator[str]:
    """Report the failed pods of a Deployment, which remain after they have been replaced."""
    pods = owned_pods(cluster, owner) if owner["kind"] == "Deployment" else ()
    if failed := [pod for pod in pods if pod["status"].get("phase") == "Failed"]:
        yield f"{format_count(len(failed), 'pod')} failed; {describe_unready_pod(cluster, failed[-1])}"


def cannot_start(pod: Object) -> bool:
    """Return whether a container of *pod* is waiting because of an error."""
    status = pod.get("status") or {}
    containers = (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ()))
    reasons = (((one.get("state") or {}).get("waiting") or {}).get("reason", "") for one in containers)
    has_error = any("Err" in reason or reason.endswith("BackOff") for reason in reasons)
    return has_error or any(is_backing_off(pod, one) for one in containers)


def check_rollout_deadlock(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Report a rollout blocked because old pods occupy the nodes and new pods cannot share a node with them."""
    pods = owned_pods(cluster, owner)
    waiting = [pod for pod in pods if not pod["spec"].get("nodeName")]
    old = [pod for pod in pods if waiting and controller_of(pod) != controller_of(waiting[0])]
    if not any(is_pod_ready(pod) for pod in old) or not _requires_separate_nodes(owner):
        return
    message = str(_condition(waiting[0], "PodScheduled").get("message", ""))
    if "anti-affinity" not in message and "free ports" not in message:
        return
    yield ObjectProblem(
        "its old pods occupy the nodes that the new pods need, and no two of its pods can share a node",
        "remove an old pod first (spec.strategy.rollingUpdate: {maxSurge: 0, maxUnavailable: 1}), use fewer "
        "replicas than nodes, or make the rule preferred instead of required",
    )


def _requires_separate_nodes(owner: Object) -> bool:
    """Return whether required anti-affinity or a host port prevents a Deployment's pods from sharing a node."""
    template = owner["spec"]["template"]
    spec, labels = template["spec"], (template.get("metadata") or {}).get("labels") or {}
    rules = ((spec.get("affinity") or {}).get("podAntiAffinity") or {}).get(
        "requiredDuringSchedulingIgnoredDuringExecution"
    )
    for rule in rules or ():
        try:
            if selector_from(rule.get("labelSelector")).matches(labels):
                return True
        except SelectorError:
            continue
    return any(port.get("hostPort") for one in spec["containers"] for port in one.get("ports") or ())


def _scaling_hint(cluster: BaseCluster, owner: Object) -> str:
    """Return a hint that names the workload's HPA, or suggests `kubectl scale` if it has none."""
    metadata = owner["metadata"]
    for scaler in cluster.list(_HPA_RESOURCE, namespace=metadata["namespace"]):
        target = scaler["spec"]["scaleTargetRef"]
        if (target["kind"], target["name"]) == (owner["kind"], metadata["name"]):
            return f"HorizontalPodAutoscaler {scaler['metadata']['name']} sets spec.replicas"
    return "use `kubectl scale` to scale it up"


def check_replica_set(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Check a ReplicaSet or ReplicationController."""
    failure = _condition(owner, "ReplicaFailure")
    if failure.get("status") == "True":
        yield ObjectProblem(f"its pods cannot be created: {str(failure.get('message', '')).rstrip('.')}")
        return
    yield from _check_ready_count(
        cluster, owner, (owner.get("status") or {}).get("readyReplicas", 0), owner["spec"]["replicas"]
    )


def check_stateful_set(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Check a StatefulSet. Its pods start in order, so one unready pod blocks all later pods and updates."""
    spec, status = owner["spec"], owner.get("status") or {}
    expected, ready = spec.get("replicas", 1), status.get("readyReplicas", 0)
    if not expected:
        yield ObjectProblem("it is scaled to 0 replicas", _scaling_hint(cluster, owner), pending=True)
    for pod in owned_pods(cluster, owner):
        revision = (pod["metadata"].get("labels") or {}).get(_REVISION_LABEL)
        behind = revision != status.get("updateRevision") and spec.get("podManagementPolicy") != "Parallel"
        if not is_pod_ready(pod) and not is_terminating(pod) and behind:
            name = pod["metadata"]["name"]
            yield ObjectProblem(
                f"{describe_unready_pod(cluster, pod)}; it uses an old revision, and the controller waits until it is "
                "ready before replacing it",
                f'delete it manually: `kubectl delete pod {name}` (a "forced rollback")',
            )
            return
        if is_pod_ready(pod) and not storage_matches(owner, pod):
            name = pod["metadata"]["name"]
            yield ObjectProblem(
                f"pod {name} lacks a volume from volumeClaimTemplates, which cannot be added to it (FailedUpdate)",
                f"delete it manually: `kubectl delete pod {name}`",
            )
            return
    yield from _check_ready_count(cluster, owner, ready, expected)
    name = spec.get("serviceName")
    if name and cluster.view.informers.get("services", name, owner["metadata"]["namespace"]) is None:
        text = f"its Service {name} does not exist, so its pods have no DNS names"
        yield ObjectProblem(text, f"create a headless Service named {name}", pending=ready >= expected)


def check_daemon_set(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Check that a DaemonSet has eligible nodes and that its pods are ready."""
    status = owner.get("status") or {}
    expected = status.get("desiredNumberScheduled", 0)
    if not expected:
        selector = (owner["spec"]["template"]["spec"]).get("nodeSelector")
        why = (
            f": none has the labels {', '.join(f'{key}={value}' for key, value in selector.items())}"
            if selector
            else ""
        )
        yield ObjectProblem(f"no node is eligible for its pods{why}")
    yield from _check_ready_count(cluster, owner, status.get("numberReady", 0), expected, "pod")


def check_job(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Report a Job that is failed, suspended or still running, including why its pods failed."""
    status, spec = owner.get("status") or {}, owner["spec"]
    failed = _condition(owner, "Failed")
    pods = owned_pods(cluster, owner)
    broken = [pod for pod in pods if (pod.get("status") or {}).get("phase") == "Failed" or not is_pod_ready(pod)]
    broken = [pod for pod in broken if (pod.get("status") or {}).get("phase") != "Succeeded"]
    why = f"; {describe_unready_pod(cluster, broken[-1])}" if broken else ""
    if failed.get("status") == "True":
        message = str(failed.get("message") or failed.get("reason") or "").rstrip(".")
        why = why or _describe_deleted_pod(cluster, owner)
        yield ObjectProblem(f"it has failed ({message}){why}", "a failed Job is not retried: delete and recreate it")
        return
    if _condition(owner, "Complete").get("status") == "True":
        return
    if spec.get("suspend"):
        yield ObjectProblem("it is suspended", "set spec.suspend to false to let it run", pending=True)
        return
    done, expected = status.get("succeeded", 0), spec.get("completions") or 1
    refused = newest_warning(cluster, owner, "FailedCreate")
    if refused and not pods:
        yield ObjectProblem(f"its pods cannot be created: {refused}")
    elif status.get("failed") or broken:
        yield ObjectProblem(
            f"{done} of {format_count(expected, 'completion')} so far, {status.get('failed', 0)} failed{why}"
        )
    else:
        yield ObjectProblem(f"it is running: {done} of {format_count(expected, 'completion')} so far", pending=True)


def _describe_deleted_pod(cluster: BaseCluster, job: Object) -> str:
    """Return a clause about the state of a pod that was deleted when its Job failed, or ""."""
    details = [one.detail for one in cluster.view.journal.about(reference(job)) if one.verdict == "DeletePods"]
    pod = details[-1].get("pod") if details else None
    if pod is None or not any(one["uid"] == job["metadata"]["uid"] for one in pod["metadata"]["ownerReferences"]):
        return ""
    name, status = f"pod {pod['metadata']['name']}", pod["status"]
    state = f"{name} was still running" if is_pod_ready(pod) else describe_unready_pod(cluster, pod)
    for one in (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ())):
        if ended := (one.get("lastState") or {}).get("terminated"):
            cause = ended.get("message") or ended.get("reason")
            state = f"{name}: container {one['name']} exited with code {ended['exitCode']} ({cause})"
    return f"; {state}; the Job has deleted that pod and its logs"


def check_cron_job(cluster: BaseCluster, owner: Object) -> Iterator[ObjectProblem]:
    """Report a CronJob that is suspended, is blocked by a running Job, or creates Jobs that fail."""
    spec, status = owner["spec"], owner.get("status") or {}
    if spec.get("suspend"):
        yield ObjectProblem("it is suspended", "set spec.suspend to false")
    jobs = cluster.view.informers.controlled_by("jobs.batch", owner["metadata"]["uid"])
    jobs.sort(key=lambda one: one["metadata"]["creationTimestamp"], reverse=True)
    ended = [one for one in jobs if any(_condition(one, kind) for kind in ("Complete", "Failed"))]
    newest = next(iter([*ended, *jobs]), None)
    active = status.get("active") or ()
    if active and spec.get("concurrencyPolicy") == "Forbid":
        yield ObjectProblem(
            f"it starts no new Job while Job {active[0]['name']} is running (concurrencyPolicy Forbid)", pending=True
        )
    if newest is not None:
        for error in check_job(cluster, newest):
            if not error.pending:
                yield ObjectProblem(f"its last Job {newest['metadata']['name']}: {error.text}", error.suggestion)
    elif not spec.get("suspend"):
        yield ObjectProblem(
            f"its first run is not due yet ({spec['schedule']}, {spec.get('timeZone') or 'UTC'})", pending=True
        )


def workload_errors(cluster: BaseCluster, workload: Object) -> Iterator[str]:
    """Yield the errors of a workload that another object refers to."""
    checks = {"Deployment": check_deployment, "StatefulSet": check_stateful_set, "Job": check_job}
    # A custom resource can have the same kind as a built-in one.
    if workload["apiVersion"] in ("apps/v1", "batch/v1") and (check := checks.get(workload["kind"])):
        yield from (one.text for one in check(cluster, workload) if not one.pending)


def workload_without_pods(cluster: BaseCluster, obj: Object, selector: Object | None) -> ObjectProblem | None:
    """Return why the workload that the label *selector* of *obj* matches has no pods, or None if there is none."""
    namespace = obj["metadata"]["namespace"]
    for workload, labels in pod_templates(cluster):
        if workload["metadata"]["namespace"] == namespace and selector_from(selector).matches(labels):
            text = f"it selects the pods of {workload['kind']} {workload['metadata']['name']}, which has none"
            error = next(workload_errors(cluster, workload), "")
            idle = " (it is scaled to 0 replicas)" if workload["spec"].get("replicas") == 0 else " at the moment"
            return ObjectProblem(f"{text}: {error}" if error else f"{text}{idle}", pending=not error)
    return None


def similar_targets(cluster: BaseCluster, name: str) -> str:
    """Return a clause that lists the workloads called *name*, of any kind and in any namespace, or ""."""
    found = [title(reference(one)) for one, _ in pod_templates(cluster) if one["metadata"]["name"] == name]
    return f"scaleTargetRef does not match the kind or namespace of {', '.join(found)}" if found else ""


def check_autoscaler(cluster: BaseCluster, scaler: Object) -> Iterator[ObjectProblem]:
    """Check that a HorizontalPodAutoscaler's target exists and has the resource requests that its metrics need."""
    target, namespace = scaler["spec"]["scaleTargetRef"], scaler["metadata"]["namespace"]
    name = f"{target['kind']} {target['name']}"
    try:
        resource = cluster.view.registry.kind(target.get("apiVersion") or "apps/v1", target["kind"])
    except LookupError:
        for one in cluster.view.registry:
            if one.kind.lower() == target["kind"].lower():
                text = f"there is no kind {target['kind']} in {target.get('apiVersion')}"
                yield ObjectProblem(text, f"use apiVersion {one.group_version} and kind {one.kind} in scaleTargetRef")
        return
    found = cluster.view.informers.get(resource.group_resource, target["name"], namespace)
    if found is None:
        yield ObjectProblem(
            f"there is no {name} to scale", similar_targets(cluster, target["name"]) or "check spec.scaleTargetRef"
        )
        return
    # A LimitRange adds default requests to the pods, but not to the template.
    has_defaults = bool(cluster.view.informers.list("limitranges", namespace))
    pods = owned_pods(cluster, found) if has_defaults else [found["spec"].get("template") or {}]
    containers = [one for pod in pods for one in (pod.get("spec") or {}).get("containers") or ()]
    for metric in scaler["spec"].get("metrics") or ():
        expected = metric.get("resource") or {}
        if (expected.get("target") or {}).get("type") != "Utilization":
            continue
        without = [one["name"] for one in containers if expected["name"] not in _requests(one)]
        if without:
            yield ObjectProblem(
                f"it cannot compute utilization: container {without[0]} of {name} requests no {expected['name']}, "
                "and utilization is a percentage of the request",
                f"set resources.requests.{expected['name']}",
            )
    for error in workload_errors(cluster, found):
        yield ObjectProblem(f"its target {name} has a problem: {error}")


def _requests(container: Object) -> dict[str, Any]:
    resources = container.get("resources") or {}
    return {**(resources.get("limits") or {}), **(resources.get("requests") or {})}


def check_disruption_budget(cluster: BaseCluster, budget: Object) -> Iterator[ObjectProblem]:
    """Report a PodDisruptionBudget that selects no pods or allows no disruptions."""
    status = budget.get("status") or {}
    if not status.get("expectedPods"):
        yield workload_without_pods(cluster, budget, budget["spec"].get("selector")) or ObjectProblem(
            "it covers no pod", "compare spec.selector with the labels of the pods"
        )
    elif not status.get("disruptionsAllowed"):
        healthy, needed = status.get("currentHealthy", 0), status.get("desiredHealthy", 0)
        yield ObjectProblem(
            f"no pod can be evicted now: {healthy} healthy, {format_count(needed, 'pod')} required",
            "`kubectl drain` waits until there are more replicas or the budget requires fewer",
        )
