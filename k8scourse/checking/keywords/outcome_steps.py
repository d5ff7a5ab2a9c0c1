"""The expectations with which a draft begins. They test by doing: run the Job, replace the Pod, send the request."""

import re
from collections.abc import Iterator
from contextlib import suppress
from math import lcm

from k8scourse.analysis.pod_names import workload_name
from k8scourse.analysis.reasons.links import open_findings
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend, answer_backend, simulated
from k8scourse.checking.behavior import failing_probes
from k8scourse.checking.effects.jobs import is_completed
from k8scourse.checking.keywords.effect_steps import find_object, missing_object
from k8scourse.checking.objects import POD_OWNERS, as_manifest, is_rolled_out, object_id, pods_of
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.kubelet.environment import variables_at_start
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.pod_network import reply_of
from k8scourse.kube.kubelet.runtime import ContainerRuntime, all_containers
from k8scourse.kube.machinery.duration import MINUTE
from k8scourse.kube.machinery.fieldpath import get_path, remove_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of as object_subject
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.kube.networking.request_trace import REACHED, RequestTrace
from k8scourse.scenario.context import ScenarioContext, subject_of
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import COUNT, FLAG, TEXTS, fields
from k8scourse.scenario.wording.commands import visit_command
from k8scourse.scenario.wording.fields import Argument
from k8scourse.scenario.wording.objects import title

_TEST_NAME = "test-of-the-goal"
_MAX_JOB_MINUTES = 10
_REQUESTS = 4
_WELCOME = re.compile("Welcome to nginx|It works!")
_CANNOT_START = (126, 127, 128)
"""The exit codes for a program that is missing or not executable."""


@expectation(
    "works",
    "{kind: CronJob, name: report, prints: Done}",
    fields("kind name", "namespace prints keeps", exactly=FLAG, completes=FLAG, only_starts=FLAG, restarted=FLAG),
    is_symptom=True,
    reasons={
        "not_ready": ["not all Pods that the {title} needs are ready", "({state})"],
        "not_completed": ["the {title} does not complete", "({state})"],
        "not_started": ["the {title} does not start its program", "({state})"],
        "keeps_restarting": "a container of the {title} keeps restarting",
        "probe_unsuccessful": "the {probe} probe of the {title} fails",
        "variable_stale": "a Pod of the {title} still runs with an earlier value of `{variable}`",
        "text_not_printed": "the {title} does not print what the goal asks for",
        "path_not_writable": "the {title} cannot write to `{path}`",
        "file_not_kept": "a file in `{path}` is gone once the {title} has a new Pod",
    },
)
def works(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """A workload's Pods are ready and stay up, a Job has completed, or a new run of a CronJob completes.

    A Pod may need `completes: true`. `only_starts: true` asks no more than that each program starts. `prints` is a text
    in the logs, or with `exactly: true` a whole log. With `restarted: true`, the Pods have the current variables.
    `keeps` is a folder whose files survive a new Pod.
    """
    if (obj := find_object(context, argument)) is None:
        return missing_object(context, argument)
    backend = answer_backend(context)
    cluster, run = latest_run(backend.cluster, obj)
    found = next(_shortfalls(backend, cluster, run, argument), None)
    if found is None:
        return None
    # The reasons of a CronJob's new run are only on the fork.
    problem = next((one for pod in pods_of(cluster, run) for one in open_findings(cluster, object_subject(pod))), None)
    reason = problem.chain[0] if problem and run is not obj else None
    command = _log_command(argument) if found.code == "text_not_printed" and run is obj else ""
    return UnmetExpectation(found, subject_of(argument), reason, command)


def _log_command(argument: Argument) -> str:
    return f"kubectl logs {argument['kind'].lower()}/{argument['name']} -n {argument.get('namespace', 'default')}"


def _shortfalls(backend: AnswerBackend, cluster: Cluster, obj: Object, argument: Argument) -> Iterator[FailureReason]:
    name = ("Job of the " if argument["kind"] == "CronJob" else "") + title(argument)
    pods = pods_of(cluster, obj)
    yield from _state_shortfalls(cluster, obj, argument, name)
    for variable in _stale_variables(cluster, pods) if argument.get("restarted") else ():
        yield failure_reason("variable_stale", title=name, variable=variable)
    if "prints" in argument and not any(_has_text(log, argument["prints"], argument) for log in logs_of(cluster, obj)):
        yield failure_reason("text_not_printed", title=name)
    if path := argument.get("keeps"):
        yield from _lost_file(backend.fork(), obj, path, name)


def _state_shortfalls(cluster: Cluster, obj: Object, argument: Argument, name: str) -> Iterator[FailureReason]:
    pods = pods_of(cluster, obj)
    statuses = [status for pod in pods for status in _statuses(pod)]
    if argument.get("only_starts"):
        if not statuses or not all(map(_has_started, statuses)):
            yield failure_reason("not_started", title=name, state=_state(pods))
    elif obj["kind"] == "Job" or argument.get("completes"):
        if not is_completed(obj):
            yield failure_reason("not_completed", title=name, state=_state(pods) or _failure(obj))
    elif not pods or not (is_pod_ready(obj) if obj["kind"] == "Pod" else is_rolled_out(obj)):
        yield failure_reason("not_ready", title=name, state=_state(pods))
    elif any(_has_just_ended(status, cluster.now) for status in statuses):
        yield failure_reason("keeps_restarting", title=name)
    else:
        for _, probe in failing_probes(cluster, obj):
            yield failure_reason("probe_unsuccessful", title=name, probe=probe.removesuffix("Probe"))


def latest_run(cluster: Cluster, obj: Object) -> tuple[Cluster, Object]:
    """Return the arguments, or else a fork of the cluster with a new run of a CronJob, or of a Job without Pods."""
    is_cleaned_up = obj["kind"] == "Job" and is_completed(obj) and not pods_of(cluster, obj)
    if obj["kind"] != "CronJob" and not is_cleaned_up:
        return cluster, obj
    namespace = obj["metadata"]["namespace"]
    spec = get_path(obj, "spec.jobTemplate.spec") or remove_path(as_manifest(obj)["spec"], "template.metadata")
    metadata = {"name": _TEST_NAME, "namespace": namespace}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata}
    job["spec"] = remove_path(spec, "ttlSecondsAfterFinished")
    fork = cluster.fork()
    with suppress(ApiError):
        if obj["kind"] == "CronJob":
            fork.patch("cronjobs", obj["metadata"]["name"], {"spec": {"suspend": True}}, namespace=namespace)
        fork.create(job)
        for _ in range(2 * _MAX_JOB_MINUTES):
            fork.run("30s")
            job = fork.get("jobs", _TEST_NAME, namespace=namespace)
            endings = [_ending(status) for pod in pods_of(fork, job) for status in _statuses(pod)]
            if get_path(job, "status.conditions") or any(end.get("exitCode") in _CANNOT_START for end in endings):
                break
    return fork, job


def logs_of(cluster: Cluster, obj: Object) -> Iterator[str]:
    """Yield the log of each container of a workload's Pods."""
    queries = cluster.view.component(Kubelet).queries
    for pod in pods_of(cluster, obj):
        for container in all_containers(pod):
            with suppress(ApiError):
                yield queries.log(pod, container["name"], {})


def _has_text(found: str, text: str, argument: Argument) -> bool:
    return found.strip() == str(text) if argument.get("exactly") else str(text) in found


def _statuses(pod: Object) -> list[Object]:
    return [*pod["status"].get("initContainerStatuses", ()), *pod["status"].get("containerStatuses", ())]


def _ending(status: Object) -> Object:
    return get_path(status, "state.terminated") or get_path(status, "lastState.terminated") or {}


def _has_started(status: Object) -> bool:
    return (
        bool(_ending(status) or "running" in status["state"]) and _ending(status).get("exitCode") not in _CANNOT_START
    )


def _has_just_ended(status: Object, now: int) -> bool:
    time = get_path(status, "lastState.terminated.finishedAt")
    return "running" in status["state"] and bool(time) and now - parse_time(time) < MINUTE


def _state(pods: list[Object]) -> str:
    """Return the word for the first problem that `kubectl get pods` or `describe` would show, or ""."""
    for pod in pods:
        for status in _statuses(pod):
            reason = _ending(status).get("reason") or get_path(status, "state.waiting.reason")
            if reason and reason not in ("Completed", "PodInitializing"):
                return reason
    return "Pending" if any(pod["status"].get("phase") == "Pending" for pod in pods) else ""


def _failure(job: Object) -> str:
    return get_path(job, "status.conditions[0].reason") or ""


def _stale_variables(cluster: Cluster, pods: list[Object]) -> Iterator[str]:
    processes = cluster.view.component(Kubelet).tools.processes
    for pod in pods:
        # The addresses of newer Services are no reason for a restart.
        unlinked = {**pod, "spec": {**pod["spec"], "enableServiceLinks": False}}
        for target in filter(None, (processes.running(pod, container) for container in pod["spec"]["containers"])):
            actual = processes.variables(*target)
            current = variables_at_start(unlinked, *target[1:3], ContainerRuntime(), cluster.view.informers)
            yield from (name for name, value in current.items() if actual.get(name) != value)


def _lost_file(backend: AnswerBackend, obj: Object, path: str, name: str) -> Iterator[FailureReason]:
    """Write a file in a Pod, replace all Pods on their nodes, and look for it. This changes the cluster."""
    cluster = backend.cluster
    pods = pods_of(cluster, obj)

    def succeeds(program: str, pod: Object) -> bool:
        """Run a program on the file in each container of a Pod, and return whether one has succeeded."""
        exit_codes = []
        for container in pod["spec"]["containers"]:
            place = f"-n {pod['metadata']['namespace']} {pod['metadata']['name']} -c {container['name']}"
            exit_codes.append(cluster.kubectl(f"exec {place} -- {program} '{path}/{_TEST_NAME}'").exit_code)
        return 0 in exit_codes

    if not all(succeeds("touch", pod) for pod in pods):
        yield failure_reason("path_not_writable", title=name, path=path)
    used_nodes = {pod["spec"].get("nodeName") for pod in pods}
    for node in cluster.list("nodes"):
        if node["metadata"]["name"] not in used_nodes:
            cluster.kubectl(f"cordon {node['metadata']['name']}")
    for pod in pods:
        if obj["kind"] == "Pod":
            backend.recreate_pod(pod, pod)
        else:
            backend.delete_now(pod)
    cluster.run("2m")
    if not any(succeeds("ls", pod) for pod in pods_of(cluster, obj)):
        yield failure_reason("file_not_kept", title=name, path=path)


@expectation(
    "responds",
    '{url: "http://web:8080", workloads: [Deployment/web], status: 200, page: Open}',
    fields(
        "url workloads", "namespace page", workloads=TEXTS, status=COUNT, exactly=FLAG, own_page=FLAG, external=FLAG
    ),
    is_symptom=True,
    reasons={
        "request_unanswered": "a request for {target} reaches no Pod ({outcome})",
        "request_misrouted": "a request for {target} reaches a Pod of `{pod}` instead",
        "request_status": "a request for {target} gets the status {status}",
        "request_other_page": "a request for {target} gets another page",
    },
)
def responds(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Requests from inside the cluster, or `external` ones, reach a Pod of these workloads in the `namespace`.

    The host `POD` stands for each such Pod itself. `status` is optional. So is `page`, which is a text in the response,
    or with `exactly: true` all of it. `own_page: true` refuses the welcome page of nginx or httpd.
    """
    cluster = answer_backend(context).cluster
    own_port = re.fullmatch(r"\w+://POD:(\d+)", argument["url"])
    target = f"port {own_port[1]} of the Pod" if own_port else f"`{argument['url']}`"
    pods = _pods_behind(cluster, argument)
    namespace = argument.get("namespace", "default")
    workloads = [(kind, namespace, name) for kind, _, name in (one.partition("/") for one in argument["workloads"])]
    traces = requests_for(cluster, argument)
    if not traces:
        found = failure_reason("request_unanswered", target=target, outcome="none is running")
        return UnmetExpectation(found, behind=workloads)
    for trace in simulated(traces) if "status" in argument else traces:
        if trace.server is None or trace.outcome != REACHED:
            outcome = f"status {trace.code}" if trace.code else trace.outcome
            found = failure_reason("request_unanswered", target=target, outcome=outcome)
        elif object_id(trace.server[0]) not in map(object_id, pods):
            found = failure_reason("request_misrouted", target=target, pod=workload_name(trace.server[0]))
        elif trace.code != argument.get("status", trace.code):
            found = failure_reason("request_status", target=target, status=trace.code)
        elif not _is_right_page(reply_of(trace, cluster.view.servers).page, argument):
            found = failure_reason("request_other_page", target=target)
        else:
            continue
        command, shows = visit_command(trace.url, trace.code, is_external=bool(argument.get("external")))
        return UnmetExpectation(found, reason=trace.why, command=command, shows=shows, behind=workloads)
    return None


def _is_right_page(page: str, argument: Argument) -> bool:
    is_refused = argument.get("own_page") and _WELCOME.search(page)
    return not is_refused and ("page" not in argument or _has_text(page, argument["page"], argument))


def requests_for(cluster: Cluster, argument: Argument) -> list[RequestTrace]:
    """Trace the requests of a `responds` expectation."""
    url = argument["url"]
    addresses = [pod["status"].get("podIP") for pod in _pods_behind(cluster, argument)]
    urls = [url.replace("POD", address, 1) for address in addresses if address] if "//POD" in url else [url]
    source = OUTSIDE if argument.get("external") else ""
    return [trace for one in urls for trace in _distinct_requests(cluster, one, source)]


def _distinct_requests(cluster: Cluster, url: str, source: str) -> Iterator[RequestTrace]:
    """Trace successive requests until they would only repeat the earlier choices of a backend."""
    period = 1
    for number in range(_REQUESTS):
        turn = Turn(number)
        yield cluster.view.trace(url, source, turn)
        period = lcm(period, turn.period)
        if period == number + 1:
            return


def _pods_behind(cluster: Cluster, argument: Argument) -> list[Object]:
    pods = []
    for kind, _, name in (workload.partition("/") for workload in argument["workloads"]):
        obj = cluster.view.informers.get(POD_OWNERS.get(kind, ""), name, argument.get("namespace", "default"))
        pods += pods_of(cluster, obj) if obj else []
    return pods
