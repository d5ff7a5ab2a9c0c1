"""Chooses the recorded reason that explains why a goal's test failed.

Possible causes come from the cluster in which the test failed, and are about objects on which the goal depends. If a
correction is known, a reason that was also recorded in the corrected test is not the cause.
"""

from __future__ import annotations

import re
from collections.abc import Container, Hashable, Iterator, Mapping
from dataclasses import replace
from itertools import islice

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.links import Finding, follow, roots
from k8scourse.analysis.reasons.words import Severity, has_flag, plain, table, with_causes, word
from k8scourse.analysis.system_objects import is_system
from k8scourse.api import Cluster
from k8scourse.course.checking.diagnosis.changes import field_names, scalars
from k8scourse.course.checking.diagnosis.snapshot import Case
from k8scourse.course.checking.diagnosis.trials import Correction
from k8scourse.course.checking.diagnosis.wording import code, inspect_command, sentence, shorten
from k8scourse.course.checking.object_health import brief
from k8scourse.course.checking.objects import RBAC_KINDS, WORKLOADS, object_id, pod_spec, stored_objects
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.starting_state import stated_cause
from k8scourse.course.wording.permissions import describe_request
from k8scourse.kube.apiserver.authorization.rbac import find_grant
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import REVISION_ANNOTATION
from k8scourse.simulation.journal import Occasion, Reason

_MAX_OBJECTS = 10
_MAX_LENGTH = 600
SHOP_EXPECTATIONS = ("gallery", "page", "printed", "failed_requests")
"""These depend on all workloads and Services of the shop."""
_MOMENTARY_EXPECTATIONS = ("field", "replicas", "condition", "count", "names")
"""These look only at the end of a test, so a wait that is over by then does not explain them."""
_DECIDING_KINDS = {
    "can_i can_request permissions": RBAC_KINDS,
    "connect connections": ("NetworkPolicy",),
    "traffic route dns": ("Service", "Ingress", "HTTPRoute", "Gateway"),
    "replicas load_report": ("HorizontalPodAutoscaler", "ScaledObject"),
}
"""The kinds on which an expectation depends without naming an object."""


def why(case: Case, correction: Correction | None) -> Diagnosis:
    """Return the reason behind a failed goal, its rule, and the command that shows it. The cause may be ""."""
    runner = case.runner
    if stated := stated_cause(runner.task, runner.instance, case.goal, runner.final_state):
        return Diagnosis(stated)
    api_problem = case.end.view.api_problem
    if api_problem and api_problem != runner.work.checkpoint.evidence.before.view.api_problem:
        return Diagnosis(sentence(f"The API server does not respond: {api_problem}"))
    # A saved file is wrong because of the command that wrote it, whatever the state of the cluster.
    for finding, obj in () if case.output_files else _current_findings(case, correction):
        if case.hides_faults and not _is_own(case, finding, obj, correction):
            continue
        # A test with steps of its own, or a milestone's files, are not what the learner's cluster shows.
        is_visible = obj and object_id(obj) in case.stored and not (case.goal.do or case.answer.task.project)
        command = inspect_command(obj, [link.subject[0] for link in finding.chain]) if obj and is_visible else ""
        root = _root(finding, correction)
        is_secret = _gives_away(case, finding)
        cause = _in_brief(case, finding, root, shows_causes=not is_secret)
        names = " ".join(link.subject[2] for link in finding.chain)
        is_all_said = case.hides_faults or cause == finding.text or case.shows_test(names)
        evidence = () if is_all_said else (shorten(finding.text, _MAX_LENGTH),)
        rule = case.goal.feedback if is_secret else _rule(case, root, correction)
        return Diagnosis(shorten(cause, _MAX_LENGTH), rule=rule, evidence=evidence, command=command)
    return Diagnosis("", rule=case.goal.feedback)


def _rule(case: Case, root: Reason | None, correction: Correction | None) -> str:
    """Return the goal's rule for what the task is about, and the reason's own for a problem that the learner added."""
    is_added = correction.is_own if correction else bool(case.objects)
    if case.goal.feedback and (not is_added or (root and has_flag(root, "inconclusive"))):
        return case.goal.feedback
    return table()[root.code].rule if root else ""


def _current_findings(case: Case, correction: Correction | None) -> Iterator[tuple[Finding, Object | None]]:
    """Yield the findings, without what is wrong with the Pods of earlier revisions if the Pod template is at fault."""
    candidates = correction.candidates if correction else ()
    edits_template = any("template" in change.path for candidate in candidates for change in candidate.changes)
    for finding, obj in _findings(case, correction):
        chain = tuple(link for link in finding.chain if not (edits_template and _is_about_old_pod(case, link)))
        if chain or not finding.chain:
            yield finding._replace(chain=chain), obj


def _is_about_old_pod(case: Case, reason: Reason) -> bool:
    """Return whether a reason is about a Pod from a template that the learner's Deployment no longer has."""
    kind, namespace, name = reason.subject
    cluster = case.end if case.end.view.informers.get("pods", name, namespace) else case.cluster
    pod = cluster.view.informers.get("pods", name, namespace)
    if kind != "Pod" or pod is None:
        return False
    owners = lineage(case.cluster, pod)[1:]
    return len({owner["metadata"].get("annotations", {}).get(REVISION_ANNOTATION) for owner in owners} - {None}) > 1


def _root(finding: Finding, correction: Correction | None) -> Reason | None:
    """Return one root of a finding: that about the edit, if there is one."""
    edited = _edited_words(correction) if correction else set()
    latest_first = reversed(roots([finding]))
    return max(latest_first, key=lambda root: len(edited & Finding(Severity.NORMAL, (root,)).values), default=None)


def _in_brief(case: Case, finding: Finding, root: Reason | None, *, shows_causes: bool) -> str:
    """Word one root of a finding, with the symptom that it has."""
    chain = finding.chain
    lead = finding.lead if shows_causes and not case.reveals(finding.lead) else ""
    if root is None:
        return lead
    end = chain.index(root)
    start = next((index for index in range(end, -1, -1) if word(chain[index]).symptom), None)
    parts = [lead] if start is None else []
    for link in chain[: end + 1] if start is None else (chain[start], root):
        subject = _without_generated_name(case, link)
        for text in word(link, subject=subject, shows_causes=shows_causes)[:2]:
            parts.append(sentence(text) if subject and text.startswith(subject) else text)
    return plain(" ".join(dict.fromkeys(filter(None, parts))))


def _edited_words(correction: Correction) -> set[str]:
    """Return the names of the fields that a correction changes, and the values that it replaces."""
    words = set()
    for change in (change for candidate in correction.candidates for change in candidate.changes):
        words |= {*field_names(change.path)[-1:], *(str(value) for _, value in scalars(change.old))}
    return words


def _without_generated_name(case: Case, reason: Reason) -> str:
    """Return how to speak of a Pod that a workload or the test has created, or "" for any other subject."""
    kind, namespace, name = reason.subject
    cluster = case.end if case.end.view.informers.get("pods", name, namespace) else case.cluster
    pod = cluster.view.informers.get("pods", name, namespace) if kind == "Pod" else None
    owner = lineage(cluster, pod)[-1] if pod else None
    if (owner["metadata"]["name"] if owner else name) in case.test_names:
        return f"the test's {kind}"
    is_generated = owner is not None and owner is not pod and owner["kind"] != "StatefulSet"
    return f"a Pod of `{owner['metadata']['name']}`" if owner and is_generated else ""


def blamed_values(case: Case, correction: Correction) -> frozenset[str]:
    """Return the names and values in the reason that a correction removes."""
    finding, _ = next(_findings(case, correction), (None, None))
    return finding.values if finding and finding.chain else frozenset()


def has_helped(case: Case, part: Correction, whole: Correction) -> bool:
    """Return whether a part of a correction lets the goal's test get further, or removes the reason for its failure."""
    failure = part.runner.failures.get(case.goal.id)
    if failure is None or case.failure is None:
        return part.result.verdict == "passed"
    before, after = ([step.zfill(9) for step in re.findall(r"\w+", one.place)] for one in (case.failure, failure))
    if before != after:
        return after > before
    problem = next(_problems(case, whole), None)
    edited = replace(case, runner=part.runner, result=part.result)
    return problem is not None and problem not in _problems(edited, whole)


def _problems(case: Case, correction: Correction) -> Iterator[Hashable]:
    """Yield the kind of each serious finding. The same kind with other values is no progress."""
    for finding, _ in _findings(case, correction):
        if finding.severity >= Severity.WARNING:
            yield finding.chain[-1].code if finding.chain else finding.lead


def _findings(case: Case, correction: Correction | None) -> Iterator[tuple[Finding, Object | None]]:
    """Yield the reason of a failed request, then what is wrong with an object, and then what was decided about one."""
    if denial := _new_denial(case, correction):
        yield denial, None
    if case.failure and case.failure.reason:
        yield brief(follow(case.end, case.failure.reason)), None
    stored = {**case.stored, **stored_objects(case.end)}
    keys = _dependencies(case, correction, stored)
    remarks = []
    for obj in islice((stored[key] for key in keys if key in stored), _MAX_OBJECTS):
        for finding in _relevant_problems(case, correction, obj):
            if finding.chain or case.expectation.word != "output":
                yield finding, obj
            else:
                remarks.append((finding, obj))  # A traced request says more than a look at the settings.
    yield from remarks
    if denial := _denial(case):
        yield Finding(Severity.ERROR, (denial,)), None
    for reason in _decisions(case, correction, keys) if correction else ():
        yield follow(case.end, reason)._replace(lead=_lead_of(case, reason)), None


def _relevant_problems(case: Case, correction: Correction | None, obj: Object) -> Iterator[Finding]:
    """Yield an object's problems that the correction removes, or without one, those that the test has not caused."""
    if correction:
        for finding in case.problems(case.end, obj):
            if not _has_finding(case, correction.end, obj, finding):
                yield finding
        return
    is_made_by_test = case.goal.do and object_id(obj) in case.stored
    # Nothing tells which goal a mere warning about a workload belongs to.
    for finding in case.problems(case.end, obj, Severity.ERROR if pod_spec(obj) else Severity.WARNING):
        if not is_made_by_test or _has_finding(case, case.cluster, obj, finding):
            yield finding


def _lead_of(case: Case, reason: Reason) -> str:
    """Return the words that name the subject of a reason, if it has no symptom that does."""
    if word(reason).symptom:
        return ""
    kind, _, name = reason.subject
    subject = _without_generated_name(case, reason) or f"{kind} {code(name)}"
    return f"{subject[0].upper()}{subject[1:]}:"


def _new_denial(case: Case, correction: Correction | None) -> Finding | None:
    """Return why RBAC denied a request during the test, if it allowed that request after the correction."""
    if correction is None or case.expectation.word == "can_i":
        return None
    known = case.cluster.view.access_checks
    for check in case.end.view.access_checks:
        is_new = not known or check.number > known[-1].number
        if is_new and not check.allowed and find_grant(correction.end.view.policy, check.user, check.info):
            lead = f"The API server does not allow {code(check.user.name)} to {describe_request(check.info)}."
            return Finding(Severity.ERROR, (denial_reason(check.policy, check.user, check.info),), lead)
    return None


def _denial(case: Case) -> Reason | None:
    """Return why RBAC denies a request that the goal expects it to allow."""
    argument = case.expectation.argument
    if case.expectation.word != "can_i" or not argument["allowed"] or "resource" not in argument:
        return None
    attributes = {name: argument.get(name, "") for name in ("namespace", "resource", "subresource", "name")}
    info = RequestInfo(
        argument["verb"], "", is_resource_request=True, group=argument.get("api_group", ""), **attributes
    )
    return denial_reason(case.end.view.policy, UserInfo(argument["user"], tuple(argument.get("groups", ()))), info)


def _has_finding(case: Case, cluster: Cluster, obj: Object, finding: Finding) -> bool:
    return any(_gist(other) == _gist(finding) for other in case.problems(cluster, obj))


def _gist(finding: Finding) -> Hashable:
    """Return what the same problem has in common before and after an edit, which may change its details."""
    if finding.severity is Severity.NORMAL:
        return finding.chain[-1].code, repr(next(iter(finding.chain[-1].facts.values()), ""))
    return finding.identity


def _dependencies(case: Case, correction: Correction | None, stored: Mapping[str, Object]) -> list[str]:
    """Return the IDs of the objects that the correction changes, that the test names, and that decide its result."""
    named = set(re.findall(r"[\w-]+", " ".join(case.goal_words)))
    kinds = next((kinds for words, kinds in _DECIDING_KINDS.items() if case.expectation.word in words.split()), ())
    keys = [*(_corrected_objects(correction) if correction else ()), case.result.source]
    for key, written in case.objects.items():
        obj = written.latest
        is_counted = case.expectation.argument.get("kind") == "Pod" and pod_spec(obj)
        if obj not in case.runner.ignored and (obj["kind"] in kinds or obj["metadata"]["name"] in named or is_counted):
            keys.append(key)
    is_about_access = not {"NetworkPolicy", *RBAC_KINDS}.isdisjoint(kinds)
    if not is_about_access:
        keys += [key for key, obj in stored.items() if _serves_the_test(case, obj, named)]
    return list(dict.fromkeys(filter(None, keys)))


def _corrected_objects(correction: Correction) -> list[str]:
    # Beside a mistake of the learner, the remaining steps may be needed only to keep another goal.
    candidates = [candidate for candidate in correction.candidates if candidate.is_own] or correction.candidates
    targets = [change.target for candidate in candidates for change in candidate.changes]
    return [target.key for target in targets if target.kind == "object"]


def _serves_the_test(case: Case, obj: Object, named: Container[str]) -> bool:
    """Return whether an object is a workload or a Service that the test names, or a part of the shop that it visits."""
    name = obj["metadata"]["name"]
    if name in named and (obj["kind"] == "Service" or pod_spec(obj)):
        return True
    return case.expectation.word in SHOP_EXPECTATIONS and obj["kind"] in (*WORKLOADS, "Service") and not is_system(obj)


def _decisions(case: Case, correction: Correction, keys: list[str]) -> list[Reason]:
    """Return what components decided about the named objects only in the failed test.

    A deletion comes first, because even a severe problem may only follow from it.
    """
    before = case.runner.work.checkpoint.evidence.before
    is_new = case.answer.task.project or case.answer.task.is_checked_on_new_cluster
    start = (before if is_new or correction.trial.undone else case.answer.cluster).view.journal.end
    shared = {_identity(reason) for reason in _reasons(correction.end, start)}
    names = {key.rpartition("/")[2] for key in keys}
    edited = _edited_words(correction)
    waits_from = 0 if is_new else case.answer.cluster.now
    if case.expectation.word in _MOMENTARY_EXPECTATIONS:
        waits_from = case.end.now
    reasons = []
    for reason in _reasons(case.end, start, waits_from):
        mentioned = Finding(Severity.NORMAL, (reason,)).values | {reason.subject[2]}
        is_related = any(f"-{name}-" in f"-{text}-" for text in mentioned for name in names)
        symptom, cause, _ = word(reason)
        is_telling = (cause or (symptom and reason.causes)) and not has_flag(reason, "routine")
        # The steps of a rollout differ between any two runs.
        is_step = reason.subject[0] in (*WORKLOADS, "ReplicaSet") and not symptom
        is_telling = is_telling and not (is_step and edited.isdisjoint([*reason.facts, *mentioned]))
        if is_related and is_telling and _identity(reason) not in shared:
            reasons.append(reason)
    return sorted(reasons, key=lambda reason: (not has_flag(reason, "deletes"), -table()[reason.code].severity))


def _reasons(cluster: Cluster, start: int, waits_from: int = 0) -> Iterator[Reason]:
    """Yield the reasons that are open, and then those that were recorded from an entry of the journal onward.

    A wait is worded as if it still lasted, so those that began before the time *waits_from* count only if they do.
    """
    journal = cluster.view.journal
    yield from journal.all_open(cluster.now)
    for decision in journal.since(start):
        is_earlier_wait = decision.occasion in (Occasion.OPENED, Occasion.CHANGED) and decision.time < waits_from
        if decision.occasion is not Occasion.CLOSED and decision.component and not is_earlier_wait:
            yield decision.reason


def _identity(reason: Reason) -> Hashable:
    """Return what the same decision has in common in two clusters, whose Pods have other names."""
    name = "" if reason.subject[0] in ("Pod", "ReplicaSet", "Job") else reason.subject[2]
    return name, *((link.code, *(key for key, fact in link.facts.items() if fact)) for link in with_causes(reason))


def _is_own(case: Case, finding: Finding, obj: Object | None, correction: Correction | None) -> bool:
    """Return whether the learner caused a problem, and did not merely uncover the next planted fault."""
    if correction and correction.is_all_own:
        return True
    if obj and object_id(obj) in case.objects and case.objects[object_id(obj)].given is None:
        return True
    for key, written in case.objects.items():
        solved = case.reference.objects.get(key) if case.reference else None
        known = [value for _, value in scalars([written.given, solved and solved.obj])]
        for _, value in scalars([change.old for change in written.reversal]):
            if value not in known and len(str(value)) > 1 and str(value) in finding.values:
                return True
    return False


def _gives_away(case: Case, finding: Finding) -> bool:
    """Return whether a finding names a value that the learner has yet to find."""
    if not finding.chain:
        return case.hides_faults  # A check of the settings says what they should be.
    return case.reveals(repr([list(link.facts.values()) for link in finding.chain]))
