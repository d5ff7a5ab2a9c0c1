"""Expectations that judge a setting by what it does, and a result by how it came about."""

from k8scourse.checking.answer_cluster import answer_backend
from k8scourse.checking.behavior import blind_probes, pauses
from k8scourse.checking.objects import WORKLOADS, is_gone, is_rolled_out, pod_spec, pods_of
from k8scourse.kube.machinery.cron import CronError, parse_schedule
from k8scourse.kube.machinery.duration import format_duration, parse_duration
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.context import ScenarioContext, subject_of
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import ObjectMissing
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import COUNT, FLAG, choice, fields, matching
from k8scourse.scenario.wording.commands import get_command
from k8scourse.scenario.wording.fields import Argument
from k8scourse.scenario.wording.objects import title

_PROBE = choice("readiness", "liveness", "startup")
_PAUSE = matching("^([0-9]+[hms])+$")


@expectation(
    "probe",
    "{kind: Deployment, name: web, type: liveness}",
    fields("kind name type", "namespace", type=_PROBE, succeeds=FLAG, no_slower=FLAG, begins_within=COUNT),
    needs_start=lambda argument: bool(argument.get("no_slower")),
    reasons={
        "probe_missing": "the {title} has no {probe} probe",
        "probe_blind": "the {probe} probe of the {title} succeeds even if its program is stuck",
        "probe_fails": "the {probe} probe of the {title} succeeds in none of its Pods",
        "probe_late": "the {probe} probe begins only {seconds} seconds after its container has started",
        "probe_slower": "the {probe} probe needs {seconds} seconds to give up, and it needed {before} before",
    },
)
def probe(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The first container has this probe, and it fails when the program is stuck.

    With `succeeds: true`, it also succeeds in a running Pod. With `no_slower: true`, it gives up as quickly as in the
    starting state. `begins_within` limits its initial delay, in seconds.
    """
    workload = context.find(argument)
    if workload is None:
        return UnmetExpectation(ObjectMissing(argument["kind"], argument["name"]), subject_of(argument))
    name = f"{argument['type']}Probe"
    container = pod_spec(workload)["containers"][0]
    if name not in container:
        return UnmetExpectation(failure_reason("probe_missing", title=title(argument), probe=argument["type"]))
    cluster = answer_backend(context).cluster
    if (container, name) in blind_probes(cluster, workload):
        return UnmetExpectation(failure_reason("probe_blind", title=title(argument), probe=argument["type"]))
    if argument.get("succeeds") and not any(_passes(pod, container, name) for pod in pods_of(cluster, workload)):
        return UnmetExpectation(
            failure_reason("probe_fails", title=title(argument), probe=argument["type"]), subject_of(argument)
        )
    delay = container[name].get("initialDelaySeconds", 0)
    if delay > argument.get("begins_within", delay):
        return UnmetExpectation(failure_reason("probe_late", probe=argument["type"], seconds=delay))
    if argument.get("no_slower"):
        start = answer_backend(context).start.fork()
        original = start.get(argument["kind"], argument["name"], namespace=argument.get("namespace", "default"))
        before = _seconds_to_fail(pod_spec(original)["containers"][0][name])
        if (seconds := _seconds_to_fail(container[name])) > before:
            return UnmetExpectation(
                failure_reason("probe_slower", probe=argument["type"], seconds=seconds, before=before)
            )
    return None


def _passes(pod: Object, container: Object, probe_name: str) -> bool:
    """Return whether a Pod has a probe as the template's *container* has it now, and passes it."""
    if pod["spec"]["containers"][0].get(probe_name) != container[probe_name]:
        return False
    for status in get_path(pod, "status.containerStatuses") or ():
        if status["name"] == container["name"] and status.get("started"):
            results = {
                "startupProbe": True,
                "readinessProbe": status["ready"],
                "livenessProbe": not status["restartCount"],
            }
            return results[probe_name]
    return False


def _seconds_to_fail(settings: Object) -> int:
    """Return how long a stored probe needs to give up on a program that hangs."""
    return max(settings["periodSeconds"], settings["timeoutSeconds"]) * settings["failureThreshold"]


@expectation(
    "all_ready",
    "{kind: Deployment, name: web}",
    fields("kind name", "namespace", kind=choice(*WORKLOADS)),
    is_symptom=True,
    reasons={"pods_not_ready": "not all Pods that the {title} needs are ready"},
)
def all_ready(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The workload has Pods, and all are ready, whatever its `replicas`."""
    workload = context.find(argument)
    if workload is None:
        return UnmetExpectation(ObjectMissing(argument["kind"], argument["name"]), subject_of(argument))
    if pods_of(answer_backend(context).cluster, workload) and is_rolled_out(workload):
        return None
    return UnmetExpectation(failure_reason("pods_not_ready", title=title(argument)), subject_of(argument))


@expectation(
    "schedule",
    "{kind: CronJob, name: sync, at_least_every: 1h}",
    fields("kind name at_least_every", "namespace", at_least_every=_PAUSE, at_most_every=_PAUSE),
    is_about_settings=True,
    reasons={
        "schedule_invalid": "the schedule is invalid: {error}",
        "schedule_inactive": "the {title} does not run",
        "schedule_too_rare": "with the schedule `{schedule}`, up to {pause} pass between two runs",
        "schedule_too_frequent": "with the schedule `{schedule}`, only {pause} pass between two runs",
    },
)
def schedule(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """No pause between two runs in a whole year is longer. `at_most_every` limits the shortest."""
    obj = context.find(argument)
    if obj is None:
        return UnmetExpectation(ObjectMissing(argument["kind"], argument["name"]), subject_of(argument))
    text = obj["spec"].get("schedule", "")
    try:
        times = pauses(parse_schedule(text), context.backend.now, obj["spec"].get("timeZone"))
    except CronError as error:
        return UnmetExpectation(failure_reason("schedule_invalid", error=str(error)))
    if times is None or obj["spec"].get("suspend") or obj["spec"].get("paused"):
        return UnmetExpectation(failure_reason("schedule_inactive", title=title(argument)))
    shortest, longest = times
    if longest > parse_duration(argument["at_least_every"]):
        return UnmetExpectation(
            failure_reason("schedule_too_rare", schedule=text, pause=format_duration(longest)), subject_of(argument)
        )
    if shortest < parse_duration(argument.get("at_most_every", "0s")):
        return UnmetExpectation(
            failure_reason("schedule_too_frequent", schedule=text, pause=format_duration(shortest)),
            subject_of(argument),
        )
    return None


@expectation(
    "kept",
    "{kind: Pod, selector: app=web}",
    fields("kind selector", "namespace"),
    needs_start=True,
    is_symptom=True,
    reasons={"original_gone": "the original {title} is gone"},
)
def kept(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """These objects of the starting state still exist, and are not copies."""
    present = {obj["metadata"]["uid"] for obj in context.items(argument) if not is_gone(obj)}
    start = answer_backend(context).start.fork()
    for obj in start.list(
        argument["kind"], namespace=argument.get("namespace", "default"), selector=argument["selector"]
    ):
        if obj["metadata"]["uid"] not in present:
            original = {**argument, "name": obj["metadata"]["name"]}
            gone = failure_reason("original_gone", title=title(original))
            return UnmetExpectation(gone, subject_of(original), command=get_command(argument))
    return None


@expectation(
    "was_cut_off", "1", COUNT, is_symptom=True, reasons={"never_cut_off": "node {node} could always reach a majority"}
)
def was_cut_off(context: ScenarioContext, node: int) -> UnmetExpectation | None:
    """This Raft node has been separated from the majority at some time."""
    group = context.backend.raft
    return (
        None if group and node in group.ever_cut_off else UnmetExpectation(failure_reason("never_cut_off", node=node))
    )


@expectation(
    "commits_despite",
    "{failures: 2, value: x}",
    fields("failures value", failures=COUNT),
    is_symptom=True,
    reasons={
        "quorum_lost": "only voting members count, and {left} of {voters} would be left, while the quorum is {quorum}",
        "write_uncommitted": "no leader reaches {quorum} of the {voters} voting members, so the write is not committed",
    },
)
def commits_despite(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The Raft group has committed this value, and has a quorum without any two of its voters."""
    members = list(context.backend.raft.members.values()) if context.backend.raft else []
    having = [member for member in members if argument["value"] in member.values]
    voters = max((len(member.conf_state.voters) for member in having or members), default=0)
    quorum = voters // 2 + 1
    left = max(voters - argument["failures"], 0)
    if left < quorum:
        return UnmetExpectation(failure_reason("quorum_lost", left=left, voters=voters, quorum=quorum))
    return None if having else UnmetExpectation(failure_reason("write_uncommitted", voters=voters, quorum=quorum))
