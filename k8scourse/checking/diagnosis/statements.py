"""What could be said about a failed test. Each statement can be evaluated again in a trial, and none is chosen here."""

import re
from collections.abc import Callable, Container, Hashable, Iterator, Mapping
from functools import cache, partial
from itertools import islice
from typing import NamedTuple

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.explain.health import brief
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.links import Finding, follow, roots
from k8scourse.analysis.reasons.words import Severity, has_flag, table, with_causes, word
from k8scourse.analysis.system_objects import is_system
from k8scourse.api import Cluster
from k8scourse.checking.diagnosis.changes import field_names, scalars
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.trials import Fix
from k8scourse.checking.diagnosis.wording import code, sentence, shorten, title
from k8scourse.checking.effects.facts import OUTCOMES
from k8scourse.checking.keywords.access_bounds import Counterexample
from k8scourse.checking.keywords.effect_steps import differing_effect
from k8scourse.checking.keywords.outcome_steps import logs_of
from k8scourse.checking.objects import RBAC_KINDS, WORKLOADS, object_id, pod_spec, stored_objects
from k8scourse.checking.starting_state import run_steps
from k8scourse.kube.apiserver.authorization.rbac import find_grant
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.well_known import REVISION_ANNOTATION
from k8scourse.scenario.findings import CommandOutput, FieldValue, ObjectMissing
from k8scourse.scenario.keywords import keyword
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.wording.permissions import describe_request
from k8scourse.simulation.journal import Occasion, Reason
from k8scourse.tasks.model import Cause

_MAX_OBJECTS = 10
_GENERATED = re.compile(r"(-[bcdfghjklmnpqrstvwxz2456789]{5,10})+\b|\b\d+(\.\d+){3}\b(?!/)")
"""The end of a generated name, or an address. These differ between two runs that have the same problem."""


class Statement(NamedTuple):
    """Something that is true of the learner's run of a goal's test.

    Attributes:
        share_in: Returns how much of it is also true of another run, from 0 to 1. An edit can change a detail of an
            error message, such as a path, and leave the error.
        text: Its words, if it has no finding, or if all of that would give the answer away.
        finding: The recorded reasons, from the symptom onward.
        root: The one of these reasons that it gives as the cause.
        obj: The object that has the finding.
    """

    share_in: Callable[[Case], float]
    text: str = ""
    finding: Finding | None = None
    root: Reason | None = None
    obj: Object | None = None


def observed(case: Case) -> Statement:
    """Return the statement that the test fails at this step, and in this way."""
    kind, details = _way_of_failing(case)

    def share_in(run: Case) -> float:
        other_kind, other_details = _way_of_failing(run)
        return _share(details, other_details) if other_kind == kind else 0

    return Statement(share_in)


def _way_of_failing(run: Case) -> tuple[Hashable, frozenset[str]]:
    """Return the step and the kind of a failure, and the words of its details."""
    if run.failure is None:
        return run.result.verdict, frozenset()
    found = run.failure.found
    place = run.failure.place
    if isinstance(found, Counterexample):
        return (place, found.path[:3]), _words(found.expected)
    if isinstance(found, CommandOutput | ActionResponse):
        last_line = (found.stderr or found.stdout or "").rstrip().rpartition("\n")[2]
        return (place, found.exit_code), _words(last_line)
    return (place, found.code if isinstance(found, Reason) else type(found)), frozenset()


def explains_itself(case: Case) -> bool:
    """Return whether the observation already says what is wrong, and is not merely a symptom."""
    found = case.failure.found if case.failure else None
    if effect := differing_effect(found):
        return effect.fact.aspect not in OUTCOMES
    is_setting = isinstance(found, FieldValue) and found.path.startswith("spec.template.")
    return is_setting or isinstance(found, Counterexample | ObjectMissing)


def stated_causes(case: Case, fix: Fix | None) -> Iterator[Statement]:
    """Yield the `causes` of the goal whose conditions hold, and why the API server does not respond."""

    def holds(cause: Cause, run: Case) -> bool:
        # A condition may describe a harmless attempt, which is still there once the missing work is done.
        if run.result.verdict == "passed" and not (fix and fix.is_own):
            return False
        return not run_steps(run.runner.task, run.runner.instance, run.runner.final_state, do=(), expect=cause.when)

    for cause in case.goal.causes:
        if holds(cause, case):
            yield Statement(partial(holds, cause), cause.text)
    problem = case.end.view.api_problem
    if problem and problem != case.runner.work.checkpoint.footprint.before.view.api_problem:
        text = sentence(f"The API server does not respond: {problem}")
        yield Statement(lambda run: run.end.view.api_problem == problem, text)


def recorded_causes(case: Case, fix: Fix | None) -> Iterator[Statement]:
    """Yield the reason of a failed request, then what is wrong with an object, and then what was decided about one."""
    if case.output_files:
        return  # A saved file is wrong because of the command that wrote it, whatever the state of the cluster.
    for user, info in _denied_requests(case, fix):
        lead = f"The API server does not allow {code(user.name)} to {describe_request(info)}."
        yield from _denials(case, fix, user, info, lead)
    if request := _reviewed_request(case):
        yield from _denials(case, fix, *request, "")
    yield from _statements(case, fix, _traced)
    stored = {**case.stored, **stored_objects(case.end)}
    keys = _dependencies(case, fix, stored)
    later = []
    for obj in islice((stored[key] for key in keys if key in stored), _MAX_OBJECTS):
        for statement in _statements(case, fix, partial(_problems if fix else _own_problems, obj), obj):
            if statement.root or case.expectation.word != "output":
                yield statement
            else:
                later.append(statement)  # A traced request says more than a look at the settings.
    yield from later
    if fix:
        yield from _decisions(case, fix, keys)
        yield from _logged_errors(case, fix)


def _statements(
    case: Case, fix: Fix | None, look: Callable[[Case], list[Finding]], obj: Object | None = None
) -> Iterator[Statement]:
    """Yield a statement for each root of what *look* finds. It holds in any run in which *look* finds it again."""
    edits_template = _edits_template(fix)

    def share_in(finding: Finding, root: Reason | None, run: Case) -> float:
        if root is None:
            # Renaming what a finding is about changes one of its words, and leaves the problem.
            return max((_share(_words(finding.lead), _words(other.lead)) for other in look(run)), default=0)
        links = [link for other in look(run) for link in other.chain]
        if edits_template and run.failure:
            # While a rollout is stuck, the earlier Pods keep their problem, and may hide that of the new ones.
            for reason in run.end.view.journal.all_open(run.end.now):
                links += with_causes(reason)
            links = [link for link in links if link.code == root.code and not _is_about_old_revision(run, link)]
        return max((_likeness(root, link) for link in links), default=0)

    for finding in look(case):
        chain = tuple(link for link in finding.chain if not (edits_template and _is_about_old_revision(case, link)))
        current = finding._replace(chain=chain)
        for root in _conclusive_roots(current, fix) if finding.chain else [None]:
            yield Statement(partial(share_in, current, root), finding=current, root=root, obj=obj)


def _edits_template(fix: Fix | None) -> bool:
    return fix is not None and any("template" in change.path for change in fix.changes)


def _conclusive_roots(finding: Finding, fix: Fix | None) -> list[Reason]:
    """Return the roots of a finding. One edit can end several, so those with its nodes and values come first."""
    edited = set()
    for change in fix.changes if fix else ():
        values = [value for _, value in scalars([change.old or change.new])]
        edited |= _words(" ".join(map(str, [*field_names(change.path)[-1:], *values])))
    conclusive = [root for root in reversed(roots([finding])) if not has_flag(root, "inconclusive")]

    def distance(root: Reason) -> tuple[bool, bool, int]:
        listed = _words(" ".join(str(value) for _, value in scalars(dict(root.facts)) if isinstance(value, str)))
        is_elsewhere = fix is not None and _is_about_other_nodes(root, fix)
        return is_elsewhere, has_flag(root, "fallback"), -len(edited & (_named_in(root) | listed))

    return sorted(conclusive, key=distance)


def _is_about_other_nodes(root: Reason, fix: Fix) -> bool:
    """Return whether a reason rules out only nodes that its Pod does not use after the fix either."""
    kind, namespace, name = root.subject
    if kind != "Pod" or "nodes" not in root.facts:
        return False
    pods = fix.run.end.view.informers.list("pods", namespace)
    used = {pod["spec"].get("nodeName") for pod in pods if _words(pod["metadata"]["name"]) == _words(name)}
    return bool(used) and None not in used and used.isdisjoint(root.facts["nodes"])


def _likeness(reason: Reason, other: Reason) -> float:
    """Return how much of a reason one of another run repeats. Its counts may differ, and it may name more nodes."""
    if reason.code != other.code or _words(reason.subject[2]) != _words(other.subject[2]):
        return 0
    return _share(_named_in(reason), _named_in(other))


def _share(words: frozenset[str], others: frozenset[str]) -> float:
    return len(words & others) / len(words) if words else 1


def _named_in(reason: Reason) -> frozenset[str]:
    facts = {name: fact for name, fact in reason.facts.items() if not isinstance(fact, int)}
    return _words(" ".join(Finding(Severity.NORMAL, (reason._replace(facts=facts),)).values))


def _words(text: str) -> frozenset[str]:
    return frozenset(re.findall(r"[\w./-]+", _GENERATED.sub("", text)))


def _is_about_old_revision(case: Case, reason: Reason) -> bool:
    """Return whether a reason is about a Pod or a ReplicaSet whose template the learner's Deployment no longer has."""
    kind, namespace, name = reason.subject
    resource = {"Pod": "pods", "ReplicaSet": "replicasets.apps"}.get(kind)
    if resource is None:
        return False
    obj = case.cluster.view.informers.get(resource, name, namespace)
    obj = obj or case.end.view.informers.get(resource, name, namespace)
    owners = lineage(case.cluster, obj) if obj else []
    return len({owner["metadata"].get("annotations", {}).get(REVISION_ANNOTATION) for owner in owners} - {None}) > 1


# Where reasons are found


def _traced(run: Case) -> list[Finding]:
    return [brief(follow(run.end, run.failure.reason))] if run.failure and run.failure.reason else []


def _problems(obj: Object, run: Case) -> list[Finding]:
    return run.problems(run.end, obj)


def _own_problems(obj: Object, run: Case) -> list[Finding]:
    """Return an object's serious problems that the test has not caused, for when no trial can tell which matter."""
    # Nothing tells which goal a mere warning about a workload belongs to.
    findings = run.problems(run.end, obj, Severity.ERROR if pod_spec(obj) else Severity.WARNING)
    if not (findings and run.goal.do and object_id(obj) in run.stored):
        return findings
    before_test = {finding.identity for finding in run.problems(run.cluster, obj)}
    return [finding for finding in findings if finding.identity in before_test]


def _denials(case: Case, fix: Fix | None, user: UserInfo, info: RequestInfo, lead: str) -> Iterator[Statement]:
    """Yield why a request is denied, unless that blames one binding, and the fix repairs another."""
    match = find_grant(fix.run.end.view.policy, user, info) if fix else None
    # A binding with two mistakes grants nothing yet after the first is corrected.
    keys = [object_id(match.grant.binding)] if match else _corrected_objects(fix) if fix else []
    repaired = [subject_of(case.stored[key]) for key in keys if key in case.stored]
    bindings = [subject for subject in repaired if subject[0].endswith("RoleBinding")]
    for statement in _statements(case, fix, partial(_denial, user, info, lead)):
        blamed = statement.root.subject if statement.root else None
        if not (bindings and blamed and blamed[0] in RBAC_KINDS and blamed not in bindings):
            yield statement._replace(text=lead and f"The API server denies a request of {code(user.name)}.")
        elif lead and not case.hides_faults:
            yield Statement(statement.share_in, lead)


def _denial(user: UserInfo, info: RequestInfo, lead: str, run: Case) -> list[Finding]:
    policy = run.end.view.policy
    if find_grant(policy, user, info):
        return []
    return [Finding(Severity.ERROR, (denial_reason(policy, user, info),), lead)]


def _denied_requests(case: Case, fix: Fix | None) -> Iterator[tuple[UserInfo, RequestInfo]]:
    """Yield the requests that RBAC denied during the test, unless a test that passes has them denied too."""
    if fix is None or case.expectation.word == "can_i":
        return
    known = case.cluster.view.access_checks
    for check in case.end.view.access_checks:
        is_new = not known or check.number > known[-1].number
        if check.allowed or not is_new:
            continue
        if fix.run.failure or find_grant(fix.run.end.view.policy, check.user, check.info):
            yield check.user, check.info


def _reviewed_request(case: Case) -> tuple[UserInfo, RequestInfo] | None:
    """Return the request that the goal expects RBAC to allow."""
    argument = case.expectation.argument
    if case.expectation.word != "can_i" or not argument["allowed"] or "resource" not in argument:
        return None
    attributes = {name: argument.get(name, "") for name in ("namespace", "resource", "subresource", "name")}
    info = RequestInfo(
        argument["verb"], "", is_resource_request=True, group=argument.get("api_group", ""), **attributes
    )
    return UserInfo(argument["user"], tuple(argument.get("groups", ()))), info


def _dependencies(case: Case, fix: Fix | None, stored: Mapping[str, Object]) -> list[str]:
    """Return the IDs of the objects that the fix changes, that the test reached, and that decide its result."""
    # Only a corrected run gets to the later steps. What they do to an object would seem to be the fix's effect.
    values = scalars([step.value for step in case.reached_steps])
    named = {name for _, value in values for name in re.findall(r"[\w-]+", str(value))}
    kinds = keyword(case.expectation.word).depends_on
    keys = [*(_corrected_objects(fix) if fix else ()), case.result.source]
    for key, written in case.objects.items():
        obj = written.latest
        is_counted = case.expectation.argument.get("kind") == "Pod" and pod_spec(obj)
        if obj not in case.runner.ignored and (obj["kind"] in kinds or obj["metadata"]["name"] in named or is_counted):
            keys.append(key)
    is_about_access = not {"NetworkPolicy", *RBAC_KINDS}.isdisjoint(kinds)
    if not is_about_access:
        keys += [key for key, obj in stored.items() if _serves_the_test(case, obj, named)]
    return list(dict.fromkeys(filter(None, keys)))


def _corrected_objects(fix: Fix) -> list[str]:
    # Beside a mistake of the learner, the remaining steps may be needed only to keep another goal.
    candidates = [candidate for candidate in fix.candidates if candidate.is_own] or fix.candidates
    targets = [change.target for candidate in candidates for change in candidate.changes]
    return [target.key for target in targets if target.kind == "object"]


def _serves_the_test(case: Case, obj: Object, named: Container[str]) -> bool:
    """Return whether an object is a workload or a Service that the test names, or a part of the shop that it visits."""
    name = obj["metadata"]["name"]
    if name in named and (obj["kind"] == "Service" or pod_spec(obj)):
        return True
    return keyword(case.expectation.word).visits_shop and obj["kind"] in (*WORKLOADS, "Service") and not is_system(obj)


def _decisions(case: Case, fix: Fix, keys: list[str]) -> Iterator[Statement]:
    """Yield what components decided about the named objects during the test.

    A deletion comes first, because even a severe problem may only follow from it.
    """
    before = case.runner.work.checkpoint.footprint.before
    is_new = case.answer.task.project or case.answer.task.is_checked_on_new_cluster
    start = (before if is_new or fix.trial.undone else case.answer.cluster).view.journal.end

    @cache
    def decided_in(cluster: Cluster) -> set[Hashable]:
        return set(map(_identity, _reasons(cluster, start)))

    def holds(reason: Reason, run: Case) -> bool:
        return _identity(reason) in decided_in(run.end)

    names = {key.rpartition("/")[2] for key in keys}
    edited = _edited_words(fix)
    waits_from = 0 if is_new else case.answer.cluster.now
    if case.answer.task.project:
        waits_from = case.cluster.now  # While the files are being deployed, everything waits for something.
    if keyword(case.expectation.word).is_momentary:
        waits_from = case.end.now
    reasons = []
    for reason in _reasons(case.end, start, waits_from):
        if holds(reason, fix.run) or (_edits_template(fix) and _is_about_old_revision(case, reason)):
            continue
        mentioned = Finding(Severity.NORMAL, (reason,)).values | {reason.subject[2]}
        is_related = any(f"-{name}-" in f"-{text}-" for text in mentioned for name in names)
        if is_related and _is_telling(reason, is_edited=not edited.isdisjoint([*reason.facts, *mentioned])):
            reasons.append(reason)
    reasons.sort(key=lambda reason: (not has_flag(reason, "deletes"), -table()[reason.code].severity))
    for reason in reasons:
        finding = follow(case.end, reason)._replace(lead=_lead_of(case, reason))
        for root in _conclusive_roots(finding, fix)[:1]:
            yield Statement(partial(holds, reason), finding=finding, root=root)


def _logged_errors(case: Case, fix: Fix) -> Iterator[Statement]:
    """Yield the latest error in the log of each workload that a fix changes. A failed step may leave no other trace."""

    def holds(key: str, error: str, run: Case) -> bool:
        return any(_words(line) == _words(error) for line in _errors_of(run, key))

    for key in dict.fromkeys(_corrected_objects(fix)) if fix.is_all_own or not case.hides_faults else ():
        for error in _errors_of(case, key)[-1:]:
            text = f'The {title(stored_objects(case.end)[key])} logged "{shorten(error)}".'
            yield Statement(partial(holds, key, error), text)


def _errors_of(run: Case, key: str) -> list[str]:
    workload = stored_objects(run.end).get(key)
    if workload is None or workload["kind"] not in (*WORKLOADS, "Pod"):
        return []
    return re.findall(r"\bERROR\b.*", "\n".join(islice(logs_of(run.end, workload), _MAX_OBJECTS)))


def _is_telling(reason: Reason, *, is_edited: bool) -> bool:
    """Return whether a decision explains something. It *is_edited* if it has a field or a value of the fix."""
    symptom, cause, _ = word(reason)
    if has_flag(reason, "routine") or not (cause or (symptom and reason.causes)):
        return False
    # The steps of a rollout differ between any two runs.
    is_step = reason.subject[0] in (*WORKLOADS, "ReplicaSet") and not symptom
    return is_edited or not is_step


def _lead_of(case: Case, reason: Reason) -> str:
    """Return the words that name the subject of a reason, if it has no symptom that does."""
    if word(reason).symptom:
        return ""
    kind, _, name = reason.subject
    subject = without_generated_name(case, reason) or f"{kind} {code(name)}"
    return f"{subject[0].upper()}{subject[1:]}:"


def without_generated_name(case: Case, reason: Reason) -> str:
    """Return how to speak of a Pod that a workload or the test has created, or "" for any other subject."""
    kind, namespace, name = reason.subject
    cluster = case.end if case.end.view.informers.get("pods", name, namespace) else case.cluster
    pod = cluster.view.informers.get("pods", name, namespace) if kind == "Pod" else None
    owner = lineage(cluster, pod)[-1] if pod else None
    if (owner["metadata"]["name"] if owner else name) in case.test_names:
        return f"the test's {kind}"
    is_generated = owner is not None and owner is not pod and owner["kind"] != "StatefulSet"
    return f"a Pod of `{owner['metadata']['name']}`" if owner and is_generated else ""


def _edited_words(fix: Fix) -> set[str]:
    """Return the names of the fields that a fix changes, and the values that it replaces."""
    words = set()
    for change in fix.changes:
        words |= {*field_names(change.path)[-1:], *(str(value) for _, value in scalars(change.old))}
    return words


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
