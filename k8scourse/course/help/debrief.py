"""What a learner is told after an incident: how the fault led to the symptom, and the quickest way to find it."""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from k8scourse.analysis.reasons.links import Finding, follow, open_findings
from k8scourse.analysis.reasons.words import with_causes, word
from k8scourse.api import Cluster
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.phases import PHASES
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort, works_of
from k8scourse.content.current_outline import course_outline
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.simulation.journal import Reason
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.incidents.pool import ShopFault, shared
from k8scourse.tasks.variants import Variant

_WATCHED = ("services", "deployments.apps", "pods", "persistentvolumeclaims", "jobs.batch", "scaledobjects.keda.sh")
_MAX_OWN_COMMANDS = 12


class FaultDebrief(NamedTuple):
    """One fault of an incident. The texts are Markdown.

    Attributes:
        chain: What somebody did, what the components then recorded, and the symptom.
        commands: The quickest commands that reveal it, each with what its output means.
        repair: Commands that remove it.
        lesson: The title of the lesson that explains it.
        path: That lesson's notebook, in the working folder.
    """

    chain: Sequence[str]
    commands: Sequence[tuple[str, str]]
    repair: str
    lesson: str
    path: str


@lru_cache(maxsize=8)
def debriefs_of(incident: Incident, seed: str) -> list[FaultDebrief]:
    """Return the debrief of each fault of a variant."""
    variant = incident.variant(seed)
    pages = {page.name: page for chapter in course_outline().all_chapters for page in chapter.pages}
    debriefs = []
    for fault, reasons in zip(incident.shop_faults(variant), recorded_chains(incident, variant), strict=True):
        page = pages[fault.lesson]
        # The fault's own reason comes with its details, such as why the scheduler has ruled out each node.
        steps = [*map(with_causes, reasons[:1]), *([reason] for reason in reasons[1:] if word(reason).symptom)]
        sentences = map(_in_words, steps)
        recorded = list(dict.fromkeys(filter(None, sentences))) or [f"{fault.place}: {fault.why}"]
        symptom = shared("symptoms")[fault.symptom]
        if reasons and "test" in symptom:  # Its Pods have other names than those in the learner's cluster.
            recorded[0] = f"In the test **{symptom['test']}**: {recorded[0]}"
        chain = [fault.story, *recorded, symptom["effect"]]
        commands = [(step["run"], step["means"]) for step in fault.evidence]
        debriefs.append(FaultDebrief(chain, commands, fault.repair.strip(), page.title, f"notebooks/{page.file}"))
    return debriefs


def _in_words(reasons: Iterable[Reason]) -> str:
    return " ".join(dict.fromkeys(part for reason in reasons for part in word(reason)[:2] if part))


def distraction_note(incident: Incident) -> str:
    """Return what an incident's distraction was, or ""."""
    return shared("distractions")[incident.distraction]["story"] if incident.distraction else ""


def own_commands(session: TaskSession) -> list[str]:
    """Return the first lines of the learner's latest commands."""
    lines = [command.text.partition("\n")[0] for command in session.commands if not command.text.startswith("course ")]
    return list(dict.fromkeys(lines))[-_MAX_OWN_COMMANDS:]


def recorded_chains(incident: Incident, variant: Variant) -> list[Sequence[Reason]]:
    """Return for each fault the reasons from its own to the symptom, or none if no component has noticed it."""
    session = TaskSession(incident, variant, is_watched=False)
    runner = GoalRunner(incident, works_of(session)[-1], Effort(phases=PHASES[:1]), ())
    chains = []
    for fault, goal in zip(incident.shop_faults(variant), session.instance.goals, strict=False):
        runner.check(goal)
        failure = runner.failures.get(goal.id)
        cluster = runner.ends[goal.id]
        symptom = failure.reason if failure else None
        if request := shared("symptoms")[fault.symptom].get("request"):
            symptom = cluster.view.trace(**request).why
        findings = _findings(cluster, symptom, session.cluster.view.journal.end)
        chains.append(next(_chains_to(fault, findings), ()))
    return chains


def _findings(cluster: Cluster, symptom: Reason | None, first_decision: int) -> Iterator[Finding]:
    """Yield why the symptom's request failed, what is wrong with the shop's objects, and what the test was refused."""
    if symptom is not None:
        yield follow(cluster, symptom)
    for resource in _WATCHED:
        for obj in cluster.view.informers.list(resource, "shop"):
            yield from open_findings(cluster, subject_of(obj))
    for decision in cluster.view.journal.since(first_decision):
        if not decision.component:
            yield follow(cluster, decision.reason)


def _chains_to(fault: ShopFault, findings: Iterator[Finding]) -> Iterator[Sequence[Reason]]:
    for finding in findings:
        codes = [reason.code for reason in finding.chain]
        if fault.reason in codes:
            yield finding.chain[codes.index(fault.reason) :: -1]
