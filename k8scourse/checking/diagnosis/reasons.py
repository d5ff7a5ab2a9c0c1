"""Puts the simulator's reasons for a failed test into words.

No reason is preferred to another, so a Pod that fits no node gets a line for each group of nodes.
"""

from collections.abc import Iterable, Sequence

from k8scourse.analysis.explain.health import brief
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.links import Finding, roots
from k8scourse.analysis.reasons.words import capitalized, plain, table, word
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import scalars
from k8scourse.checking.objects import object_id
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason

_MAX_LINE_LENGTH = 600


def reason_lines(case: Case, findings: Iterable[Finding] | None = None, *, is_own_mistake: bool) -> tuple[str, ...]:
    """Return a paragraph for each finding, and a line for each group of nodes, without what the learner is to find."""
    found = case.failure and case.failure.found
    lines = [found.because] if isinstance(found, Counterexample) and findings is None and not case.findings else []
    if case.hides_faults and not (is_own_mistake or case.written(case.result.source).is_new):
        lines = []
    said: set[str] = set()
    for finding in case.findings if findings is None else findings:
        if not case.hides_faults or is_own_mistake or _is_own(case, finding):
            lines += _lines(case, finding, said)
    return tuple(line[:_MAX_LINE_LENGTH] for line in dict.fromkeys(lines) if line and not case.gives_away(line))


def _lines(case: Case, finding: Finding, said: set[str]) -> list[str]:
    """Word a finding without the sentences that an earlier one has *said*, and add its own to those."""
    sentences = [finding.lead]
    lines = []
    node_groups: Sequence[Reason] = ()
    for reason in brief(finding).chain:
        subject = _in_general(case, reason)
        symptom, cause, _ = word(reason, subject=subject)
        if case.gives_away(f"{symptom} {cause}"):
            symptom, cause, _ = word(reason, subject=subject, shows_causes=False)
        if reason in node_groups:
            lines.append(f"• {plain(cause)}" if cause else "")
        elif cause and not symptom and reason is finding.chain[0] and reason.subject[0] == "Pod":
            sentences.append(_capitalized(f"{subject or f'the Pod {reason.subject[2]}'}: {cause}"))
        else:
            sentences += map(_capitalized, (symptom, cause))
        if reason.code == Code.UNSCHEDULABLE and len(reason.causes) > 1:
            node_groups = reason.causes
    new = [sentence for sentence in dict.fromkeys(sentences) if sentence and sentence not in said]
    said.update(new)
    return [plain(" ".join(new)), *lines]


def _capitalized(text: str) -> str:
    return f"A {text[2:]}" if text.startswith("a ") else capitalized(text)


def _in_general(case: Case, reason: Reason) -> str:
    """Return how to speak of a Pod whose name is generated, or "" for any other subject."""
    kind, namespace, name = reason.subject
    for cluster in (case.end, case.cluster) if kind == "Pod" else ():
        if pod := cluster.view.informers.get("pods", name, namespace):
            owner = lineage(cluster, pod)[-1]
            return "" if owner is pod or owner["kind"] == "StatefulSet" else f"a Pod of `{owner['metadata']['name']}`"
    return ""


def _is_own(case: Case, finding: Finding) -> bool:
    """Return whether a finding is about an object that the learner has created, or names a value of theirs."""
    created = {object_id(written.latest) for written in case.objects.values() if written.given is None}
    if any("/".join(reason.subject) in created for reason in finding.chain):
        return True
    named = finding.values | {value.removesuffix("/TCP").removesuffix("/UDP") for value in finding.values}
    for key, written in case.objects.items():
        solved = case.reference.objects.get(key) if case.reference else None
        given = {(path[-1:], value) for path, value in scalars([written.given, solved and solved.obj]) if value}
        for path, value in scalars([change.old for change in written.reversal]):
            if len(str(value)) > 1 and str(value) in named and (path[-1:], value) not in given:
                return True
    return False


def rule_of(case: Case) -> str:
    """Return the general statement behind the findings, if all their roots have the same one."""
    rules = set()
    for root in roots(case.findings):
        settings = [name for name, _ in root.facts.get("hints") or ()]
        rules.add(next(filter(None, (table()[name].rule for name in (*settings, root.code))), ""))
    return rules.pop() if len(rules) == 1 else ""
