"""Collects what the simulator has recorded about the witness of a failed test.

The witness is the request that failed, or the objects that the test looked at. A workload stands for its Pods and its
autoscalers too. Nothing else in the cluster is examined.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import islice
from typing import Protocol

from k8scourse.analysis.explain.containers import pod_warnings
from k8scourse.analysis.manifests.lineage import lineage, owned_pods, pod_templates
from k8scourse.analysis.reasons.links import EVICTIONS, Finding, autoscalers_of, distinct, follow
from k8scourse.analysis.reasons.words import Severity, capitalized, has_flag, with_causes
from k8scourse.api import Cluster
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.well_known import REVISION_ANNOTATION
from k8scourse.scenario.findings import FailedExpectation, FieldValue, ObjectCount, ObjectPresent, PodBound
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.response import ActionResponse
from k8scourse.simulation.journal import Reason, Subject

_MAX_WITNESSES = 10
_MAX_FINDINGS = 3


class FailedTest(Protocol):
    """The part of a `Case` that says where its reasons are."""

    runner: GoalRunner

    @property
    def cluster(self) -> Cluster: ...
    @property
    def end(self) -> Cluster: ...
    @property
    def answer_began(self) -> int: ...
    @cached_property
    def expectation(self) -> FailedExpectation: ...


def findings_behind(case: FailedTest, failure: Failure) -> list[Finding]:
    """Return the reasons for the request that has failed, or else those of the objects that the test looked at."""
    cluster = case.end
    problem = cluster.view.api_problem
    if problem and problem != case.runner.work.checkpoint.footprint.before.view.api_problem:
        return [Finding(Severity.ERROR, lead=f"The API server does not respond: {problem.rstrip('.')}.")]
    if failure.reason:
        return [_of_present_revision(cluster, follow(cluster, failure.reason))]
    witnesses = _witnesses(case, failure)
    return findings_about(case, witnesses) or _refusal(failure) or _warnings(cluster, witnesses)


def _refusal(failure: Failure) -> list[Finding]:
    """Return the error of the test's latest command, if that names the witness and has failed."""
    last = failure.after
    if last and last.exit_code and last.stderr and failure.about and failure.about[2] in last.command.split():
        error = last.stderr.strip().rstrip(".")
        return [Finding(Severity.ERROR, lead=f"The command of the test has failed: {error}.")]
    return []


def _warnings(cluster: Cluster, subjects: Sequence[Subject]) -> list[Finding]:
    """Return what is wrong within the Pods of some objects, although Kubernetes reports no error."""
    objects = filter(None, (_stored(cluster, subject)[1] for subject in subjects[:_MAX_WITNESSES]))
    pods = [pod for obj in objects for pod in ([obj] if obj["kind"] == "Pod" else owned_pods(cluster, obj))]
    return [Finding(Severity.WARNING, lead=capitalized(note)) for note in pod_warnings(cluster, pods)[:_MAX_FINDINGS]]


def findings_about(case: FailedTest, subjects: Iterable[Subject]) -> list[Finding]:
    """Return why some objects are as they are at the end of the test. What only takes time yields to a problem."""
    cluster = case.end
    findings = []
    for subject in islice(dict.fromkeys(subjects), _MAX_WITNESSES):
        findings += (follow(cluster, reason, (reason.subject,)) for reason in _recorded(case, subject))
    problems = [finding for finding in findings if finding.severity >= Severity.WARNING]
    problems.sort(key=lambda finding: -finding.severity)
    telling = distinct(problems or filter(_is_telling, findings))[:_MAX_FINDINGS]
    return [_of_present_revision(cluster, finding) for finding in telling]


def _of_present_revision(cluster: Cluster, finding: Finding) -> Finding:
    """Leave out what is wrong with the Pods of an earlier template, unless the present ones have no problem."""
    informers = cluster.view.informers
    earlier: list[Reason] = []
    for reason in finding.chain:
        kind, namespace, name = reason.subject
        pod = informers.get("pods", name, namespace) if kind == "Pod" else None
        owners = lineage(cluster, pod) if pod else ()
        if len({get_path(owner, ("metadata", "annotations", REVISION_ANNOTATION)) for owner in owners[1:]}) > 1:
            earlier += with_causes(reason)
    present = tuple(reason for reason in finding.chain if reason not in earlier)
    return finding._replace(chain=present) if any(reason.subject[0] == "Pod" for reason in present) else finding


def _is_telling(finding: Finding) -> bool:
    """Return whether a finding that is no problem says more than what correct work passes through too."""
    root = finding.chain[-1]
    return bool(finding.text) and not (has_flag(root, "inconclusive") or has_flag(root, "quiet"))


def _witnesses(case: FailedTest, failure: Failure) -> Sequence[Subject]:
    match failure.found:
        case FieldValue(path) if not path.startswith(("status.", "spec.replicas", "spec.nodeName")):
            return ()  # A setting is as somebody has written it.
        case ObjectPresent(deleted=None) | PodBound():
            return ()
        case ObjectCount() as count:
            return list(map(subject_of, _miscounted(case, count)))
        case ActionResponse() as response:
            return response.behind
    return [*filter(None, [failure.about]), *failure.behind]


def _miscounted(case: FailedTest, count: ObjectCount) -> Iterable[Object]:
    """Return the objects that should be gone and are being deleted, or those that should count and do not."""
    argument = case.expectation.argument
    if len(count.matching) > argument["equals"]:
        return [{"kind": argument["kind"], **obj} for obj in count.matching if "deletionTimestamp" in obj["metadata"]]
    if argument["kind"] != "Pod" or "selector" not in argument:
        return [{"kind": argument["kind"], **obj} for obj in count.others]
    return workloads_for(case.end, argument["selector"], argument.get("namespace", "default"))


def workloads_for(cluster: Cluster, selector: str, namespace: str) -> list[Object]:
    """Return the workloads whose Pods have some labels, and the Pods with them that belong to no workload."""
    labels = parse_selector(selector)
    workloads = [obj for obj, own in pod_templates(cluster) if labels.matches(own)]
    pods = [pod for pod in cluster.view.informers.list("pods") if labels.matches(pod["metadata"].get("labels"))]
    bare = [pod for pod in pods if not pod["metadata"].get("ownerReferences")]
    return [obj for obj in (*workloads, *bare) if obj["metadata"]["namespace"] == namespace]


def _stored(cluster: Cluster, subject: Subject) -> tuple[Subject, Object | None]:
    """Return a subject as the journal names it, and its object if that exists."""
    kind, namespace, name = subject
    try:
        resource = cluster.view.registry.lookup(kind)
    except UnknownResourceError:
        return subject, None
    namespace = namespace if resource.namespaced else ""
    return (kind, namespace, name), cluster.view.informers.get(resource.group_resource, name, namespace)


def _recorded(case: FailedTest, subject: Subject) -> Iterator[Reason]:
    """Yield the open reasons of an object and of its Pods and autoscalers, and what its earlier Pods have lost."""
    cluster = case.end
    journal = cluster.view.journal
    _, namespace, name = subject
    subject, obj = _stored(cluster, subject)
    if obj is None:
        yield from [one.reason for one in journal.about(subject) if has_flag(one.reason, "deletes")][-1:]
        return
    for related in (obj, *owned_pods(cluster, obj), *autoscalers_of(cluster, subject)):
        yield from journal.open_reasons(subject_of(related), cluster.now)
    # A Pod that is gone has left only its name, which its controller has derived from the workload's.
    own_pod = re.compile(rf"{re.escape(name)}(-\w+){{1,2}}")
    test_began = case.cluster.now
    for decision in journal.since(case.answer_began):
        reason = decision.reason
        is_loss = reason.code == Code.POD_STOPPED or (reason.code in EVICTIONS and decision.time > test_began)
        if is_loss and reason.subject[:2] == ("Pod", namespace) and own_pod.fullmatch(reason.subject[2]):
            yield reason
