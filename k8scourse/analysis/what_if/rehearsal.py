"""Tries what a change leaves for later: the next Pod of a workload, the next run of a CronJob, the next eviction."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property, partial

from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, as_sentence
from k8scourse.analysis.what_if.assumptions import record_assumptions
from k8scourse.analysis.what_if.dependencies import Dependencies
from k8scourse.analysis.what_if.impact import ConnectionChange, Risk
from k8scourse.analysis.what_if.refusals import finding_text
from k8scourse.analysis.what_if.settings import budgets_of
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.what_if.timeline import is_edit
from k8scourse.analysis.workloads import (
    is_in_service,
    object_of,
    pods_by_workload,
    problems_of,
    template_of,
)
from k8scourse.kube.apiserver.refusals import error_text
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.kubelet.assumption_log import Assumption
from k8scourse.kube.machinery.duration import MINUTE
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.storage.well_known import CLAIMS
from k8scourse.simulation.journal import Subject

_START_STEP = 3 * MINUTE
_MAX_START_STEPS = 20
"""A Pod gets an hour to start, like the change itself."""
_NAME = "next-run"
_RUN = "-next"
_IDLE_IMAGE = "registry.k8s.io/pause:3.10"


def later_effects(
    before: Side, after: Side, edited: Mapping[str, set[str]]
) -> tuple[list[Risk], Iterable[ConnectionChange], list[Assumption]]:
    """Return what would fail or is assumed only with the change. *edited* has the changed namespaces by resource."""
    plan = _plan(before, after, edited)
    usual, changed = _Rehearsal(before, before), _Rehearsal(after, before)
    for rehearsal in (changed, usual):
        for action, subject in plan:
            if subject in rehearsal.side.pods:
                action(rehearsal, subject)
        if not (changed.failures or changed.clients.pods):
            return [], [], changed.assumed
    failures = [(key[0], failure) for key, failure in changed.failures.items() if key not in usual.failures]
    after.gaps += [failure for _, failure in failures if isinstance(failure, Unknown)]
    risks = [Risk(subject, "later", failure) for subject, failure in failures if isinstance(failure, str)]
    runs = {one for one in usual.assumed if ("CronJob", one.namespace, one.workload) in before.pods}
    assumed = [one for one in changed.assumed if one not in runs and one.name != _IDLE_IMAGE]
    return risks, Dependencies(usual.clients, changed.clients).broken({}), assumed


def _plan(
    before: Side, after: Side, edited: Mapping[str, set[str]]
) -> list[tuple[Callable[[_Rehearsal, Subject], None], Subject]]:
    """Return the attempts. Starting a Pod is slow, so that is tried only in the namespaces and on the nodes edited."""
    namespaces = {namespace for resource in edited.keys() - {"nodes"} for namespace in edited[resource]}
    old_nodes = before.objects("nodes") if "nodes" in edited else ()
    nodes = {key_of(node)[1] for node in old_nodes if is_edit(node, after.get("nodes", key_of(node)[1]))}
    plan = []
    for subject, pods in after.pods.items():
        if subject[0] == "Job" or template_of(after.cluster, subject) is None:
            continue
        plan.append((_Rehearsal.admit, subject))
        if subject[0] == "CronJob":
            plan.append((_Rehearsal.run_job, subject))
        # A workload that has just recovered has nothing to compare with.
        elif (serving := list(filter(is_in_service, pods))) and any(map(is_in_service, before.pods.get(subject, pods))):
            if budgets_of(after, pods[-1]):
                plan.append((_Rehearsal.evict, subject))
            if namespaces & {"", subject[1]} or any(pod["spec"]["nodeName"] in nodes for pod in serving):
                plan.append((partial(_Rehearsal.replace, nodes=nodes), subject))
    # The dry runs come first, because they must see the cluster as it is.
    plan.sort(key=lambda step: step[0] not in (_Rehearsal.admit, _Rehearsal.evict))
    return plan


class _Rehearsal:
    """A fork of one side, on which the methods start Pods. Reading a result lets the time pass that they need."""

    def __init__(self, side: Side, before: Side) -> None:
        self.side = side
        self._fork = side.cluster.fork()
        self._fork.control.set_visitors(None)
        self._assumed = record_assumptions(self._fork, before.cluster)
        self._refusals: dict[tuple[Subject, str], str] = {}
        self._started: dict[Subject, Subject] = {}
        self._clients: dict[Subject, Object] = {}

    @property
    def assumed(self) -> list[Assumption]:
        """What has been assumed so far, except of unchanged init containers. A run has the name of its CronJob."""
        return [one._replace(workload=one.workload.removesuffix(_RUN)) for one in self._assumed if one.kind != "init"]

    def admit(self, subject: Subject) -> None:
        """Create one more Pod in a dry run."""
        pod = self._pod(subject, _NAME)
        claims = (object_of(self._fork, subject) or {})["spec"].get("volumeClaimTemplates") or ()
        volumes = [{"name": claim["metadata"]["name"], "emptyDir": {}} for claim in claims]
        pod["spec"] = {**pod["spec"], "volumes": [*volumes, *(pod["spec"].get("volumes") or ())]}
        if error := self._send("POST", subject, "", pod, dryRun="All"):
            self._refusals[subject, "admission"] = f"The API server would refuse the next Pod. {error}"

    def evict(self, subject: Subject) -> None:
        """Evict a Pod in a dry run."""
        for pod in self.side.pods[subject][-1:]:
            name = pod["metadata"]["name"]
            body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
            if error := self._send("POST", subject, f"/{name}/eviction", body, dryRun="All"):
                self._refusals[subject, "eviction"] = f"The next drain of a node would be blocked. {error}"

    def replace(self, subject: Subject, nodes: set[str]) -> None:
        """Delete a Pod, if possible on one of the edited *nodes*, so that its controller replaces it."""
        serving = filter(is_in_service, self.side.pods[subject])
        for pod in sorted(serving, key=lambda pod: pod["spec"]["nodeName"] in nodes)[-1:]:
            self._send("DELETE", subject, f"/{pod['metadata']['name']}", None, gracePeriodSeconds="0")
            self._started[subject] = subject

    def run_job(self, subject: Subject) -> None:
        """Run a CronJob now. Its Pod may end at once, so another one with its labels stands in for it as a client."""
        _, namespace, cron_job = subject
        name = cron_job + _RUN
        self._fork.kubectl(f"create job {name} --from=cronjob/{cron_job} -n {namespace}")
        self._started[subject] = "Job", namespace, name
        client = self._pod(subject, name)
        self._clients[subject] = client
        first = client["spec"]["containers"][0]
        idle = {**first, "image": _IDLE_IMAGE, "command": None, "args": None}
        spec = {**client["spec"], "containers": [idle], "initContainers": None}
        self._send("POST", subject, "", {**client, "spec": spec})

    @cached_property
    def _pods(self) -> dict[Subject, list[Object]]:
        """The Pods at the time when each replacement is ready or has a problem."""
        pods = {}
        for _ in range(_MAX_START_STEPS):
            self._fork.control.run(_START_STEP)
            pods = pods_by_workload(self._fork)
            replaced = [subject for subject, owner in self._started.items() if subject == owner]
            if not any(self._is_starting(subject, pods.get(subject, ())) for subject in replaced):
                break
        return pods

    def _is_starting(self, subject: Subject, pods: Sequence[Object]) -> bool:
        if all(map(is_in_service, pods)):
            return False
        return all(finding.severity <= Severity.WAITING for finding in problems_of(self._fork, subject, pods))

    @cached_property
    def failures(self) -> dict[tuple[Subject, str], str | Unknown]:
        """Why each attempt has failed, by its workload and its kind."""
        failures = {}
        for subject, owner in self._started.items():
            pods = self._pods.get(owner, ())
            findings = problems_of(self._fork, owner, pods)
            for pod in pods if subject[0] == "CronJob" else ():
                findings += problems_of(self._fork, subject_of(pod), [pod])
            errors = [finding for finding in findings if finding.severity is Severity.ERROR]
            if subject == owner and not all(map(is_in_service, pods)):
                errors += findings
            if errors and (caveats := self._fork.view.caveats) and (unknown := caveats.unknown_start(errors[0].chain)):
                failures[subject, "start"] = unknown
            elif errors:
                attempt = "run" if subject[0] == "CronJob" else "Pod"
                failures[subject, "start"] = f"Its next {attempt} would not work. {self._cause(errors[0])}"
        return {**self._refusals, **failures}

    def _cause(self, finding: Finding) -> str:
        for reason in finding.chain:
            name = reason.facts["claim"] if reason.code == Code.CLAIM_MISSING else ""
            # Only the end of the replaced Pod has removed a claim that the change leaves in place.
            if name and self.side.cluster.view.informers.get(CLAIMS, name, reason.subject[1]):
                return f"The PersistentVolumeClaim {name} is `Terminating`, and is removed as soon as no Pod uses it."
        return finding_text(cause_of(finding))

    @cached_property
    def clients(self) -> Side:
        """A running Pod for each CronJob, with the settings of its template."""
        clients = {}
        for subject, client in self._clients.items():
            for pod in self._pods.get(("Pod", subject[1], client["metadata"]["name"]), ()):
                clients[subject] = [{**pod, "spec": client["spec"]}]
        return Side(self._fork, clients, self.side.gaps)

    def _pod(self, subject: Subject, name: str) -> Object:
        template = template_of(self._fork, subject) or {}
        metadata = {**template.get("metadata", {}), "name": name, "namespace": subject[1]}
        return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template["spec"]}

    def _send(self, method: str, subject: Subject, path: str, body: Object | None, **query: str) -> str:
        """Send a request about the Pods in the namespace of *subject*, and return its error or ""."""
        response = self._fork.control.handle(
            Request(method, f"/api/v1/namespaces/{subject[1]}/pods{path}", query, body)
        )
        return as_sentence(error_text(response.body)) if response.code >= 400 else ""
