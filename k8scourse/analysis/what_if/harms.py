"""Decides which workloads a change has harmed and why, and which it has repaired."""

from collections.abc import Callable, Iterable, Sequence
from itertools import accumulate

from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, enumeration, in_full, plain, word
from k8scourse.analysis.what_if.impact import Harm, Recovery, Risk
from k8scourse.analysis.what_if.refusals import deciding_first, finding_text
from k8scourse.analysis.what_if.roles import quorum_evidence
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.what_if.timeline import Span, Timeline
from k8scourse.analysis.workloads import (
    RESOURCES,
    STATIC_POD,
    Workload,
    is_in_service,
    lost_nodes,
    object_of,
    problems_of,
    template_of,
    workload,
)
from k8scourse.kube.component_helpers.pod_status import is_terminating, pod_condition
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason, Subject

_FINE = ("up", "idle")
_WARNINGS = (Code.EVICTION_SCHEDULED, Code.REQUEST_FAILS)
_ROLLOUT = (Code.TOO_MANY_PODS, Code.ORDINAL_OUTDATED, Code.DAEMON_OUTDATED)
_NO_METRIC = "Its autoscaler has no metric in the simulation, so a real one may scale it up again."
_ON_EACH_NODE = ("DaemonSet", STATIC_POD)


class WorkloadComparison:
    """Compares every workload before and after a change.

    Args:
        before: The cluster before the change.
        after: The fork after it.
        timeline: What has happened in between.
        without_change: Returns the same for a fork on which nothing is done. It is called only if something is amiss.
    """

    def __init__(
        self, before: Side, after: Side, timeline: Timeline, without_change: Callable[[], tuple[Side, Timeline]]
    ) -> None:
        self._before = before
        self._after = after
        self._timeline = timeline
        self._without_change = without_change
        self._lost_before = lost_nodes(before.cluster)

    def sort(self, risks: Iterable[Risk]) -> tuple[list[Harm], list[Workload], list[Workload]]:
        """Return the harms with the worst first, the workloads that had a problem before, and the others."""
        before, after = self._before, self._after
        lost = lost_nodes(after.cluster)
        troubled_namespaces = {reason.subject[1] for reason in after.cluster.view.journal.all_open(after.cluster.now)}
        harms, broken, unharmed = [], [], []
        worst_risks: dict[Subject, Risk] = {}
        for risk in risks:
            worst_risks.setdefault(risk.subject, risk)
        for subject in {**before.pods, **after.pods}:
            first = workload(before.cluster, subject, before.pods.get(subject, ()), self._lost_before)
            is_same = before.pods is after.pods and lost == self._lost_before
            last = first if is_same else workload(after.cluster, subject, after.pods.get(subject, ()), lost)
            problems = _harmful(after, last) if subject[1] in troubled_namespaces else []
            last = self._without_false_recovery(first, last)
            # A CronJob removes its old Jobs.
            is_removed = subject not in after.pods and (subject[0] != "Job" or first.state == "up")
            is_amiss = problems or is_removed or subject in self._timeline.losses or last.state not in _FINE
            harm = self._harm(first, last, problems, is_removed=is_removed) if is_amiss else None
            if (risk := worst_risks.get(subject)) and subject in after.pods:
                harm = _with_risk(harm, last, risk)
            if harm:
                harms.append(self._with_quorum(first, harm))
            elif problems or first.state not in _FINE or last.state not in _FINE:
                broken.append(last)
            elif subject in after.pods:
                unharmed.append(last)
        harms.sort(key=lambda harm: (not harm.goes_down, not harm.is_lasting, -harm.downtime, harm.workload.subject))
        return harms, broken, unharmed

    def recoveries(
        self, harms: Sequence[Harm], broken: Sequence[Workload], unharmed: Sequence[Workload]
    ) -> list[Recovery]:
        """Return the workloads in the results of `sort` that the change has repaired, and then those that improve."""
        before = self._before
        candidates = [*broken, *(harm.workload for harm in harms if not harm.is_lasting)]
        # A rollout that is stuck has all the Pods that it needs, and one more that does not start.
        candidates += [last for last in unharmed if 0 < last.desired < len(before.pods.get(last.subject, ()))]
        recoveries = []
        for last in candidates:
            if last.subject in before.pods and last.subject in self._after.pods:
                first = workload(before.cluster, last.subject, before.pods[last.subject], self._lost_before)
                if recovery := self._recovery(first, last):
                    recoveries.append(recovery)
        return sorted(recoveries, key=lambda recovery: (not recovery.is_complete, recovery.workload.subject))

    def _recovery(self, first: Workload, last: Workload) -> Recovery | None:
        subject = last.subject
        starts = [second for second, difference in self._timeline.steps.get(subject, ()) if difference > 0]
        seconds = max(starts, default=0)
        is_task = last.kind in ("Job", "Pod")
        if last.state == "unknown" or (seconds > self._timeline.quiet_since and last.kind != "Job"):
            return None  # In a crash loop, a Pod is ready again and again.
        has_completed = is_task and last.state == "idle" and bool(starts)
        is_complete = (last.state == "up" or has_completed) and not _harmful(self._after, last)

        def is_better_than(side: Side, other: Workload) -> bool:
            if other.state in _FINE:
                return is_complete and bool(_harmful(side, other))
            return last.serving > other.serving or has_completed

        if not is_better_than(self._before, first):
            return None
        side, _ = self._without_change()
        if not is_better_than(side, workload(side.cluster, subject, side.pods.get(subject, ()), self._lost_before)):
            return None
        return Recovery(last, first.serving, seconds, is_complete)

    def _without_false_recovery(self, first: Workload, last: Workload) -> Workload:
        """Leave out the Pods that have started although the control plane had stopped."""
        if self._timeline.control_plane_stop is not None:
            steps = self._timeline.steps.get(last.subject, ())
            serving = min(last.serving, first.serving + sum(difference for _, difference in steps))
            if serving < last.serving:
                last = last._replace(serving=serving, state="reduced" if serving else "down")
        return last

    def _harm(self, first: Workload, last: Workload, problems: list[Finding], *, is_removed: bool) -> Harm | None:
        subject = last.subject
        side, timeline = self._without_change()
        usual = workload(side.cluster, subject, side.pods.get(subject, ()), self._lost_before)
        old_codes = set(map(_cause_code, _harmful(side, usual)))
        is_removed &= subject in side.pods
        if old_codes and not (first.serving or usual.serving or is_removed):
            return None
        needed = max(first.desired, usual.desired)
        spans = self._timeline.shortages(subject, timeline, first.serving, needed)
        is_lasting = last.serving < min(usual.serving, needed)
        if subject in timeline.scalings and not is_lasting:
            # Its autoscaler shrinks it without the change too, so it is no harm if that comes a little earlier.
            spans = _below_usual_minimum(spans, timeline, subject, first.serving)
        if last.desired - last.serving > max(usual.desired - usual.serving, 0) and not is_lasting:
            # It does not get the Pods that the change has added.
            needed = max(needed, last.desired)
            is_lasting = True
            spans.append(Span(spans[-1].end if spans else 0, self._timeline.seconds, last.serving))
        new_problems = [problem for problem in problems if _cause_code(problem) not in old_codes]
        if not (spans or new_problems or is_removed):
            return None
        last, cause = self._explain(last, problems, new_problems, is_lasting=is_lasting)
        is_new = not (first.desired or is_removed)
        is_lasting = is_lasting or bool(new_problems) or is_removed
        risk = "requests" if _serves_with_errors(last, new_problems) and not is_new else ""
        return Harm(last, needed, tuple(spans), is_lasting, cause, is_new, risk, first.serving)

    def _explain(
        self, last: Workload, problems: list[Finding], new_problems: list[Finding], *, is_lasting: bool
    ) -> tuple[Workload, str]:
        """Return the workload, whose state is unknown if only the real cluster can tell, and the cause of its harm."""
        cause = self._cause(last, problems if is_lasting else new_problems, is_lasting=is_lasting)
        coverage = self._after.cluster.view.coverage
        if unknown := coverage and coverage.unknown_object(RESOURCES.get(last.kind, ""), last.namespace, last.name):
            self._after.depends_on(unknown)
            last = last._replace(state="unknown")
            cause = f"The copy has left out its {last.kind}, which would replace its Pods."
        elif self._after.cluster.view.config.copy and any(one.has(Code.AWAITS_PROVISIONER) for one in new_problems):
            last = last._replace(state="unknown")
            cause = "Its new Pod needs a new volume, which only the storage driver of the real cluster can create."
        elif new_problems and self._keeps_old_version(last.subject):
            cause = f"Its rollout is stuck. {cause}"
        if len(nodes := self._timeline.dead_nodes.get(last.subject, ())) > 1:
            cause += f" In all, it loses Pods with the nodes {enumeration(sorted(nodes))}."
        return last, cause

    def _keeps_old_version(self, subject: Subject) -> bool:
        """Return whether the change has started a rollout, and a Pod from before it still serves."""
        before, after = self._before, self._after
        if template_of(before.cluster, subject) == template_of(after.cluster, subject):
            return False
        old = {pod["metadata"]["uid"] for pod in before.pods.get(subject, ())}
        return any(pod["metadata"]["uid"] in old and is_in_service(pod) for pod in after.pods.get(subject, ()))

    def _with_quorum(self, first: Workload, harm: Harm) -> Harm:
        majority = first.desired // 2 + 1
        is_minority = first.serving >= majority and any(0 < span.serving < majority for span in harm.spans)
        if is_minority and not harm.goes_down and (evidence := quorum_evidence(self._before, first.subject, majority)):
            cause = f"{harm.cause} {evidence} suggests that it works only with {majority} of its {first.desired} Pods."
            return harm._replace(cause=cause, risk="quorum")
        return harm

    def _cause(self, last: Workload, problems: Sequence[Finding], *, is_lasting: bool) -> str:
        pod, reason = self._timeline.losses.get(last.subject, (None, None))
        stop = (reason and in_full(reason)) or ""
        scaled_by = self._timeline.scalings.get(last.subject)
        scaling = in_full(scaled_by) if scaled_by else ""
        if last.subject not in self._after.pods and last.kind != STATIC_POD:
            return _removal(last, pod, stop)
        if is_lasting and last.serving >= last.desired and last.kind not in _ON_EACH_NODE:
            remark = _NO_METRIC if _lacks_metric(self._after, last) else scaling
            return f"Its desired number of Pods falls to {last.desired}. {remark}".strip()
        if problems:
            return _problem_text(last, problems[0], reason, stop)
        if pod is None:
            return "Its new Pods are not ready."
        if scaling and reason and reason.code == Code.TOO_MANY_PODS:
            return f"It is scaled down, and then its autoscaler scales it up again. {scaling}"
        if reason and reason.code in _ROLLOUT:
            return "Its old Pods stop before the new ones are ready."
        return stop or f"The change stops a Pod on {pod['spec']['nodeName']}."


def read_placements(before: Side, after: Side, timeline: Timeline) -> None:
    """Read what has decided whether each new Pod is admitted, gets a node and starts, so that gaps are noticed."""
    after.objects("pods")
    if "nodes" in timeline.written:
        # A node may also run Pods of the namespaces that an export lacks.
        after.all_pods()
        after.objects("nodes")
    for subject, pods in after.pods.items() if after.pods is not before.pods else ():
        old = {pod["metadata"]["uid"] for pod in before.pods.get(subject, ())}
        new = [pod for pod in pods if pod["metadata"]["uid"] not in old]
        # The runs of a CronJob would come without the change too.
        if not new or (subject[0] == "Job" and controller_of(object_of(after.cluster, subject) or new[0])):
            continue
        if caveats := after.cluster.view.caveats:
            for finding in problems_of(after.cluster, subject, new):
                after.depends_on(caveats.unknown_start(finding.chain))
        after.objects("nodes")
        # The export shows that as many Pods of the same template are admitted.
        has_grown = max(accumulate(step for _, step in timeline.steps.get(subject, ())), default=0) > 0
        if has_grown or template_of(before.cluster, subject) != template_of(after.cluster, subject):
            after.objects("resourcequotas", subject[1])
            after.objects("limitranges", subject[1])


def _cause_code(finding: Finding) -> str:
    return cause_of(finding).chain[0].code


def _below_usual_minimum(spans: Iterable[Span], usual: Timeline, subject: Subject, serving: int) -> list[Span]:
    """Return the spans in which fewer Pods serve than at any time without the change, starting from *serving*."""
    fewest = min(accumulate((step for _, step in usual.steps.get(subject, ())), initial=serving))
    return [span for span in spans if span.serving < fewest]


def _serves_with_errors(last: Workload, problems: Iterable[Finding]) -> bool:
    return last.serving > 0 and any(problem.has(Code.REQUEST_FAILS) for problem in problems)


def _problem_text(last: Workload, problem: Finding, reason: Reason | None, stop: str) -> str:
    """Explain a problem of a workload. *reason* is why it lost a Pod, and *stop* says so in words."""
    if problem.chain[0].code == Code.EVICTION_SCHEDULED:
        if reason and reason.code == Code.TOLERATION_EXPIRED:
            return f"{stop} Its replacement gets a node with that taint too, so the evictions repeat."
        return plain(word(problem.chain[0]).cause)
    # A StatefulSet does not replace a Pod until that has stopped, which is the reason why it does not recover.
    is_held_up = last.kind == "StatefulSet" and problem.has(Code.DELETION_UNCONFIRMED)
    return finding_text(problem if is_held_up else deciding_first(cause_of(problem)))


def _lacks_metric(side: Side, workload: Workload) -> bool:
    reasons = side.cluster.view.journal.all_open(side.cluster.now)
    unsimulated = [reason for reason in reasons if reason.facts.get("is_unsimulated")]
    return (workload.namespace, workload.name) in [(one.subject[1], one.facts.get("target")) for one in unsimulated]


def _removal(last: Workload, pod: Object | None, stop: str) -> str:
    if last.kind == "Pod":
        is_evicted = pod_condition(pod or {}, "DisruptionTarget") is not None
        stop = stop or ("The Pod is evicted." if is_evicted else "The Pod is deleted.")
        return f"{stop} It has no controller that would replace it."
    return f"The {last.kind} is deleted, and its Pods with it."


def _with_risk(harm: Harm | None, last: Workload, risk: Risk) -> Harm:
    if harm is None:
        return Harm(last, last.desired, (), is_lasting=True, cause=risk.cause, is_new=False, risk=risk.kind)
    if harm.is_lasting and (risk.kind in ("later", "room") or not last.serving):
        return harm
    return harm._replace(cause=f"{harm.cause} {risk.cause}", risk=risk.kind)


def _harmful(side: Side, workload: Workload) -> list[Finding]:
    """Return the errors of a workload, the evictions that are yet to come, and its own requests that fail."""
    pods = side.pods.get(workload.subject, ())
    if workload.state == "up" and len(pods) > workload.serving:
        # A Pod on a dead node stays Terminating, which does no harm once it has been replaced.
        pods = [pod for pod in pods if not is_terminating(pod)]
    findings = problems_of(side.cluster, workload.subject, pods)
    return [one for one in findings if one.severity is Severity.ERROR or one.has(*_WARNINGS)]
