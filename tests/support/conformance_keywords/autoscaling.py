"""Keywords for white-box autoscaling tests (see tests/conformance/README.md)."""

from collections.abc import Iterator, Mapping
from typing import Any, cast

from k8scourse.api import Cluster
from k8scourse.kube.addons.keda.scaled_jobs import ScaledJobController
from k8scourse.kube.autoscaling.horizontal_controller import AUTOSCALERS, HorizontalController
from k8scourse.kube.autoscaling.metrics_apis import MetricsAPIs
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.objects import read_field
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    ANYTHING,
    COUNT,
    DURATION,
    FLAG,
    QUANTITY,
    choice,
    each,
    fields,
    list_of,
)
from k8scourse.scenario.values import json_equal, nanoseconds

Argument = Mapping[str, Any]
FINALIZER = "k8scourse.example/held"
"""Keeps a pod in the Terminating state."""
SCALED_JOB = "scaledjob.keda.sh/name"
WINDOW = "60s"
_CREATED = "autoscaling.jobs"
_STATE = fields(
    "count age",
    count=COUNT,
    phase=choice("Pending", "Running", "Succeeded", "Failed"),
    **each("ready terminating", FLAG),
    **each("age ready_age", DURATION),
    **each("cpu value", QUANTITY),
)


@action("autoscaling.pods", "", fields("kind name states", "namespace", states=list_of(_STATE)))
def pods(context: ScenarioContext, argument: Argument) -> None:
    """Set a workload's pods to exactly these states. No controller replaces or runs them in such a scenario."""
    workload = context.find(argument)
    if workload is None:
        raise UndefinedNameError(f"there is no {argument['kind']} {argument['name']}")
    metadata, template = workload["metadata"], workload["spec"]["template"]
    where = {"kind": "Pod", "apiVersion": "v1", "namespace": metadata["namespace"]}
    for pod in context.items(where):
        if pod["metadata"]["name"].startswith(f"{metadata['name']}-held-"):
            _remove(context, pod)
    existing = 0
    for number, state in enumerate(_expand_states(argument["states"])):
        name = f"{metadata['name']}-held-{number}"
        counts = state.get("phase") != "Failed" and not state.get("terminating")
        existing += counts
        pod = {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": name, "namespace": metadata["namespace"], "labels": template["metadata"]["labels"]},
            "spec": template["spec"],
            "status": _status(state, context.backend.now),
        }
        if state.get("terminating"):
            pod["metadata"]["finalizers"] = [FINALIZER]
        _require_success(context.backend.load_fixture(pod), f"pod {name}")
        if state.get("terminating"):
            _require_success(
                context.backend.request("DELETE", _url(context, "Pod", metadata["namespace"], name)), f"pod {name}"
            )
        about = {"kind": "Pod", "name": name, "namespace": metadata["namespace"], "window": WINDOW}
        usage = {"value": state["cpu"]} if "cpu" in state else {"fails": True}
        context.backend.measure({**about, "resource": "cpu", **usage})
        if "value" in state:
            context.backend.measure({**about, "metric": "*", "value": state["value"]})
    url = _url(context, argument["kind"], metadata["namespace"], metadata["name"], "status")
    change = {"status": {"replicas": existing}}
    answer = context.backend.request("PATCH", url, body=change, content_type="application/merge-patch+json")
    _require_success(answer, f"the status of {metadata['name']}")


def _expand_states(states: list[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    for state in states:
        for _ in range(state.get("count", 1)):
            yield state


def _status(state: Argument, now: int) -> dict[str, Any]:
    started = now - nanoseconds(state.get("age", "0s"))
    changed = now - nanoseconds(state["ready_age"]) if "ready_age" in state else started
    ready = "True" if state.get("ready", True) else "False"
    condition = {"type": "Ready", "status": ready, "lastTransitionTime": format_time(changed)}
    return {"phase": state.get("phase", "Running"), "startTime": format_time(started), "conditions": [condition]}


def _url(context: ScenarioContext, kind: str, namespace: str, name: str, subresource: str | None = None) -> str:
    return context.backend.url(kind, namespace=namespace, name=name, subresource=subresource)


def _require_success(answer: ActionResponse, what: str) -> None:
    if not answer.ok:
        raise UndefinedNameError(f"could not write {what}: {answer}")


def _remove(context: ScenarioContext, obj: Argument) -> None:
    """Delete an object immediately, removing any finalizers."""
    metadata = obj["metadata"]
    url = _url(context, obj.get("kind", "Pod"), metadata["namespace"], metadata["name"])
    if metadata.get("finalizers"):
        change = {"metadata": {"finalizers": None}}
        context.backend.request("PATCH", url, body=change, content_type="application/merge-patch+json")
    context.backend.request("DELETE", url, body={"gracePeriodSeconds": 0, "propagationPolicy": "Background"})


def _jobs(context: ScenarioContext, argument: Argument) -> list[dict[str, Any]]:
    where = {"kind": "Job", "apiVersion": "batch/v1", "selector": f"{SCALED_JOB}={argument['name']}"}
    return context.items({**where, "namespace": argument.get("namespace", "default")})


@action("autoscaling.jobs", "", fields("name running pending", "namespace", running=COUNT, pending=COUNT))
def jobs(context: ScenarioContext, argument: Argument) -> None:
    """Replace a ScaledJob's Jobs with the given numbers of running and pending Jobs."""
    for job in _jobs(context, argument):
        _remove(context, {**job, "kind": "Job"})
    owner, namespace = argument["name"], argument.get("namespace", "default")
    running, pending = argument.get("running", 0), argument.get("pending", 0)
    spec = {"containers": [{"name": "app", "image": "busybox:1.36"}], "restartPolicy": "Never"}
    for number in range(running + pending):
        metadata = {"name": f"{owner}-held-{number}", "namespace": namespace, "labels": {SCALED_JOB: owner}}
        job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": {"spec": spec}}}
        _require_success(context.backend.load_fixture(job), f"job {metadata['name']}")
        labels = {"batch.kubernetes.io/job-name": metadata["name"], "job-name": metadata["name"]}
        runs = number < running
        status = _status({"phase": "Running" if runs else "Pending", "ready": runs}, context.backend.now)
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {**metadata, "labels": labels}, "spec": spec}
        _require_success(context.backend.load_fixture({**pod, "status": status}), f"pod {metadata['name']}")


def _disable_controllers(config: dict[str, Any]) -> dict[str, Any]:
    """Return a configuration without the workload and HPA controllers, so that only `autoscaling.sync` reconciles.

    Controllers deployed as workloads do not run either, because their pods are never created.
    """
    program = "kube-controller-manager"
    named = ("deployment", "replicaset", "replicationcontroller", "statefulset", "job", "horizontal-pod-autoscaler")
    switched_off = ",".join(f"-{name}-controller" for name in named)
    flags = config.get("flags") or {}
    return {**config, "flags": {**flags, program: {**flags.get(program, {}), "controllers": f"*,{switched_off}"}}}


def _reconcile(cluster: Cluster, kind: str, namespace: str, name: str) -> None:
    if kind == "ScaledJob":
        cluster.view.component(ScaledJobController).poll((namespace, name))
    else:
        controller = HorizontalController(cluster.view.component(MetricsAPIs).context)
        autoscaler = cluster.view.informers.get(AUTOSCALERS, name, namespace)
        if autoscaler is None:
            raise UndefinedNameError(f"there is no {kind} {name}")
        controller.load_selectors(namespace)
        controller.reconcile(autoscaler)
    cluster.control.settle()


@action(
    "autoscaling.sync",
    "",
    fields("kind name", "namespace", kind=choice("HorizontalPodAutoscaler", "ScaledJob")),
    configure=_disable_controllers,
)
def sync(context: ScenarioContext, argument: Argument) -> None:
    """Reconcile an autoscaler once with no prior history, or poll a ScaledJob once."""
    namespace = argument.get("namespace", "default")
    before = {job["metadata"]["uid"] for job in _jobs(context, argument)}
    _reconcile(cast("ClusterBackend", context.backend).cluster, argument["kind"], namespace, argument["name"])
    context.found[_CREATED] = [job for job in _jobs(context, argument) if job["metadata"]["uid"] not in before]


def _created_jobs(context: ScenarioContext) -> list[dict[str, Any]]:
    if _CREATED not in context.found:
        raise UndefinedNameError("this expectation requires a preceding autoscaling.sync action")
    return context.found[_CREATED]


@expectation("autoscaling.jobs_created", "", fields("name equals", "namespace", equals=COUNT))
def jobs_created(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check how many Jobs the last sync created."""
    found = len(_created_jobs(context))
    return (
        None
        if found == argument["equals"]
        else UnmetExpectation(Observed(found), ("ScaledJob", "default", argument["name"]))
    )


@expectation(
    "autoscaling.each_job",
    "",
    fields("name path equals", "namespace", equals=ANYTHING),
    reasons={"no_job_created": "no Job was created"},
)
def each_job(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check a field of every Job that the last sync created."""
    created = _created_jobs(context)
    if not created:
        return UnmetExpectation(failure_reason("no_job_created"))
    for job in created:
        found = read_field({"kind": "Job", **job}, argument["path"])
        if not json_equal(found, argument["equals"]):
            return UnmetExpectation(Observed({job["metadata"]["name"]: {argument["path"]: found}}))
    return None
