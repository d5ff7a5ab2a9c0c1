"""One question of an experiment: its event, its answer, and the reason for that."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.pod_names import workload_name
from k8scourse.analysis.reasons.links import Finding, follow, open_findings, roots
from k8scourse.analysis.reasons.words import Severity, as_sentence, word
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend, Moment
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.diagnosis.case import expectation_of
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.last_requests import failure_since
from k8scourse.checking.recording import RecordedTest, record_test
from k8scourse.checking.starting_state import BrokenTaskError, run_steps
from k8scourse.checking.undecided import undecided_problem
from k8scourse.course.experiments.measurements import MEASUREMENTS, Measurement
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.policies.endpoints import POD
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.scenario.failure_reasons import FailureReason
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.wording.expectations import describe_observation
from k8scourse.simulation.journal import Reason
from k8scourse.tasks.model import Goal, with_paths

_RESPONSES = (Code.PAGE_ERROR, Code.SERVER_ERROR)
"""Their causes do not say which program has responded, or to what."""
_REJECTIONS = (Code.REJECTED_BY_KUBELET, Code.REJECTION_POSTPONED)


class Outcome(NamedTuple):
    """What came of one event.

    Attributes:
        is_met: Whether the answer is yes, or None if the question was not tested.
        sentence: The reason, in Markdown.
        moments: The states for the picture. The first is the one before the event.
        measurement: The quantity that the question is about, if it has one.
        marked: The keys of the objects that decide the answer, as Kind/namespace/name.
    """

    is_met: bool | None
    sentence: str
    moments: Sequence[Moment]
    measurement: Measurement | None = None
    marked: Sequence[str] = ()


@dataclass(frozen=True)
class ExperimentQuestion:
    """A goal, and its `content` in the file, with the keys that only experiments use (see docs/your-own-course.md)."""

    goal: Goal
    content: Mapping[str, Any]

    @property
    def event(self) -> str:
        """The label of the button."""
        return self.goal.test or "Try it"

    def ask(self, runner: GoalRunner, *, is_edited: bool) -> Outcome:
        """Play the event on a fork of the runner's cluster. Only an edited file can bring in an unknown image."""
        start = runner.final_state
        before = [Moment(f"**{self.event}**", start.cluster)]
        if is_edited and (part := runner.assumption_behind(self.goal, start.cluster, None)):
            problem = undecided_problem(part)
            return Outcome(None, f"{as_sentence(problem.text)} {as_sentence(problem.remedy)}", before)
        if obstacle := self._unmet_need(runner, start, is_after=False, is_edited=is_edited):
            return Outcome(None, obstacle, before)
        test = record_test(runner, self.goal)
        if test is None:
            return Outcome(None, "The simulator cannot play this event with your file.", before)
        if test.failure and test.failed_step and test.failed_step.kind != "missed":
            return Outcome(None, f"The event cannot be played. {as_sentence(test.failure.found)}", before)
        moments = [*before, *test.moments]
        if obstacle := self._unmet_need(runner, test.end, is_after=True, is_edited=is_edited):
            return Outcome(None, obstacle, moments)
        measurement = MEASUREMENTS[self.content["measure"]](test) if "measure" in self.content else None
        if measurement:
            moments += measurement.later
        if is_edited:
            moments += _demonstration(test)
        return Outcome(not test.failure, self._reason(runner, test), moments, measurement, self._marked(moments))

    def _unmet_need(self, runner: GoalRunner, backend: AnswerBackend, *, is_after: bool, is_edited: bool) -> str:
        for need in self.content.get("needs", ()):
            if need.get("after_event", False) == is_after and (failure := _failure(runner, backend, need["that"])):
                cluster = backend.cluster
                cause = (_recorded_cause(runner, cluster, failure) or _failed_request(cluster)) if is_edited else ""
                return f"{cause} {need['otherwise']}".strip()
        return ""

    def _reason(self, runner: GoalRunner, test: RecordedTest) -> str:
        if not (test.failure and test.failed_step):
            for reason in self.content.get("reasons_for_yes", ()):
                if not _failure(runner, test.end, reason["when"]):
                    return reason["text"]
            return self.content.get("explanation", "")
        for stated in self.goal.causes:
            if not run_steps(runner.task, runner.instance, test.end, do=(), expect=stated.when):
                return stated.text
        found = test.failed_step.found
        if isinstance(found, Counterexample):
            return f"{as_sentence(found.observed or found.found)} {found.because}".strip()
        observed = describe_observation(found, expectation_of(test.failed_step))
        cause = _recorded_cause(runner, test.end.cluster, test.failed_step)
        return cause or self.goal.feedback or as_sentence(observed or test.failure.found)

    def _marked(self, moments: Sequence[Moment]) -> list[str]:
        if "marks" not in self.content:
            return []
        selection = dict(self.content["marks"])
        kind = selection.pop("kind")
        try:
            before, after = (moment.cluster.list(kind, **selection) for moment in (moments[0], moments[-1]))
        except K8sCourseError as error:
            raise BrokenTaskError(f'the `marks` of "{self.goal.text}" are invalid: {error}') from error
        # The pictures know a deleted object only by its UID.
        return ["/".join(subject_of(obj)) for obj in after] or [f"//{obj['metadata']['uid']}" for obj in before]


def _failure(runner: GoalRunner, backend: AnswerBackend, expectations: Sequence[Any]) -> Failure | None:
    failures = run_steps(runner.task, runner.instance, backend, do=(), expect=with_paths(expectations, ()))
    return failures[0] if failures else None


def _demonstration(test: RecordedTest) -> list[Moment]:
    """Return the moment in which the test's counterexample is tried. The event is only one example, and may pass."""
    found = test.failed_step and test.failed_step.found
    visitors = test.end.cluster.view.visitors
    if isinstance(found, Counterexample) and test.failed_step and test.failed_step.shows:
        backend = test.end.fork()
        backend.shell(test.failed_step.command)
    elif isinstance(found, FailureReason) and "address" in found.facts and visitors:
        backend = test.end.fork()
        backend.cluster.control.set_visitors(replace(visitors.config, source=f"{OUTSIDE}/{found.facts['address']}"))
        backend.cluster.run("1s")
    else:
        return []
    return [Moment("The test goes through **all other requests** too, and finds this one.", backend.cluster)]


def _recorded_cause(runner: GoalRunner, cluster: Cluster, failure: Failure) -> str:
    """Word the root of what the simulator has recorded about a failed request, or about an object of the file."""
    findings = [follow(cluster, failure.reason)] if failure.reason else []
    for check in cluster.view.access_checks[-1:]:
        if not check.allowed:
            findings.append(Finding(Severity.ERROR, (denial_reason(check.policy, check.user, check.info),)))
    for edit in runner.work.checkpoint.footprint.edits:
        if edit.written:
            problems = open_findings(cluster, subject_of(edit.written))
            findings += [finding for finding in problems if finding.severity >= Severity.WARNING]
    return next(filter(None, (_root_cause(cluster, finding) for finding in findings)), "")


def _failed_request(cluster: Cluster) -> str:
    """Say why the last request of a Pod's command has failed, such as the one that was to store the data."""
    why = failure_since(cluster)
    return _root_cause(cluster, follow(cluster, why)) if why else ""


def _plain_words(cluster: Cluster, reason: Reason) -> str:
    """Word a reason in the names that the picture has."""
    kind, namespace, name = reason.subject
    pod = cluster.view.informers.get("pods", name, namespace) if kind == "Pod" else None
    subject = f"the Pod of `{workload}`" if pod and (workload := workload_name(pod)) else ""
    is_visitors = any(visit.why == reason for visit in cluster.view.visits(cluster.now))
    if is_visitors and reason.code == Code.POLICY_DROPS and reason.facts["peer"][0] != POD:
        reason = reason._replace(facts={**reason.facts, "peer": ("visitors", "", "")})
    symptom, cause, remedy = word(reason, subject=subject, is_plain=True)
    if reason.code in _REJECTIONS:
        return f"{symptom} {remedy}"  # The cause is the kubelet's own message, which does not name the field.
    return f"{symptom} {cause}" if reason.code in _RESPONSES else cause or symptom


def _root_cause(cluster: Cluster, finding: Finding) -> str:
    causes = dict.fromkeys(_plain_words(cluster, root) for root in roots([finding]))
    first, *others = re.split(r"(?<=\.) (?=[A-Z])", " ".join(filter(None, causes)))
    return " ".join([as_sentence(first), *others[:2]]) if first else ""
