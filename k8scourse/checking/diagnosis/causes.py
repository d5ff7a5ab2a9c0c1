"""Words the cause of a failed goal, which is the first statement that the mistake's edit removes, and its rule."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain

from k8scourse.analysis.reasons.links import Finding, roots
from k8scourse.analysis.reasons.words import has_flag, plain, table, word
from k8scourse.checking.diagnosis.changes import Change, field_names, scalars
from k8scourse.checking.diagnosis.mistakes import LocatedMistake, as_a_whole
from k8scourse.checking.diagnosis.object_differences import NAME
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.statements import (
    Statement,
    explains_itself,
    recorded_causes,
    stated_causes,
    without_generated_name,
)
from k8scourse.checking.diagnosis.trials import Fix
from k8scourse.checking.diagnosis.wording import inspect_command, sentence, shorten, title
from k8scourse.checking.objects import object_id
from k8scourse.checking.result import Diagnosis
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.journal import Reason

_MAX_LENGTH = 600


def why(case: Case, mistake: LocatedMistake | None) -> Diagnosis:
    """Return the reason behind a failed goal, its rule, and the command that shows it. The cause may be ""."""
    if mistake and mistake.edit and (left_out := _left_out(case, mistake.edit.changes[0])):
        return Diagnosis(left_out)
    for statement in _causes(case, mistake):
        finding = statement.finding
        if finding is None:
            return Diagnosis(statement.text)
        obj = statement.obj
        if case.hides_faults and not _is_own(case, finding, obj, mistake):
            continue
        # A test with steps of its own, or a milestone's files, are not what the learner's cluster shows.
        is_visible = obj and object_id(obj) in case.stored and not (case.goal.do or case.answer.task.project)
        command = inspect_command(obj, [link.subject[0] for link in finding.chain]) if obj and is_visible else ""
        is_secret = _gives_away(case, finding, statement.root)
        cause = _in_brief(case, finding, statement.root, shows_causes=not is_secret) or statement.text
        evidence = _evidence(case, finding, cause, statement.root if mistake and mistake.edit else None)
        # Without its secret, a reason is only a symptom.
        general = _feedback(case, mistake) if is_secret else _lesson(case, statement.root, mistake)
        return replace(general, cause=shorten(cause, _MAX_LENGTH), evidence=evidence, command=command)
    return _feedback(case, mistake)


def _evidence(case: Case, finding: Finding, cause: str, root: Reason | None) -> tuple[str, ...]:
    """Return the whole chain of reasons if it adds to the *cause*. Other roots than *root* are other mistakes."""
    if root:
        others = [other for other in roots([finding]) if other is not root]
        links = finding.chain[: finding.chain.index(root) + 1]
        finding = finding._replace(chain=tuple(link for link in links if link is root or link not in others))
    names = " ".join(link.subject[2] for link in finding.chain)
    is_all_said = case.hides_faults or cause == finding.text or case.shows_test(names)
    return () if is_all_said else (shorten(finding.text, _MAX_LENGTH),)


def _left_out(case: Case, change: Change) -> str:
    """Say that the test ran without an object because of its name. Its reasons would all follow from that."""
    for obj in case.runner.ignored:
        if change.path == NAME and object_id(obj) == change.target.key and not case.answer.task.project:
            return f"Check leaves out your {title(obj)}, because the task asks for another name."
    return ""


def _causes(case: Case, mistake: LocatedMistake | None) -> Iterator[Statement]:
    """Yield what a mistake's edit removes. Without a mistake there is no line, so any true statement may be made."""
    fix = mistake and mistake.fix
    statements = stated_causes(case, fix)
    # Only the trial of a single edit can show that a reason belongs to an observation that needs none.
    if (mistake and mistake.edit) or not explains_itself(case):
        statements = chain(statements, recorded_causes(case, fix))
    return filter(mistake.removes, statements) if mistake else statements


def _lesson(case: Case, root: Reason | None, mistake: LocatedMistake | None) -> Diagnosis:
    """Return the rule of a reason, or else the goal's feedback if the tested edit is in a field that it is about."""
    own_rule = _rule_of_reason(root, mistake) if root else ""
    if own_rule or (root and has_flag(root, "prevents_start") and mistake and mistake.is_own):
        return Diagnosis(rule=own_rule)
    is_relevant = not _edited_fields(mistake).isdisjoint(case.goal.feedback_fields or ())
    return Diagnosis(background=case.goal.feedback if is_relevant else "")


def _rule_of_reason(root: Reason, mistake: LocatedMistake | None) -> str:
    """Return the rule for the setting behind a reason, or else for the reason, if it is known to apply."""
    settings = [name for name, _ in root.facts.get("hints") or ()]
    # A word in a script may only happen to be the name of a field.
    changes = [change for change in _changes_of(mistake) if change.target.kind != "lines"]
    edited = {name for change in changes for name in _edited_names(change)}
    for name in (*settings, root.code):
        words = table()[name]
        if words.rule and (words.rule_fields is None or not edited.isdisjoint(words.rule_fields)):
            return words.rule
    return ""


def _feedback(case: Case, mistake: LocatedMistake | None) -> Diagnosis:
    """Return the goal's `feedback` as background, unless the tested edit is outside its `feedback_fields`.

    It is never the rule, because one field can be wrong in several ways, and its author had only one of them in mind.
    """
    fields = case.goal.feedback_fields
    edited = _edited_fields(mistake)
    if fields is not None and edited:
        return Diagnosis(background="" if edited.isdisjoint(fields) else case.goal.feedback)
    if fields is not None and mistake is None and case.objects:
        return Diagnosis()  # The learner has written something, and no trial has shown which part of it is wrong.
    return Diagnosis(background=case.goal.feedback)


def _edited_fields(mistake: LocatedMistake | None) -> set[str]:
    return {name for change in _changes_of(mistake) for name in _edited_names(change)}


def _changes_of(mistake: LocatedMistake | None) -> list[Change]:
    if mistake is None:
        return []
    edits = [mistake.edit] if mistake.edit else mistake.after.edits
    return [change for edit in edits for change in edit.changes]


def _edited_names(change: Change) -> Iterator[str]:
    """Yield the fields around and within a change, or its words in a command or a line. A whole object has none."""
    if not change.path:
        return
    for path, value in scalars([change.old, change.new], change.path):
        is_yaml = change.target.kind in ("object", "documents")
        yield from field_names(path) if is_yaml else re.findall(r"\w[\w-]*", str(value))


def _in_brief(case: Case, finding: Finding, root: Reason | None, *, shows_causes: bool) -> str:
    """Word one root of a finding, with the symptom that it has."""
    links = finding.chain
    lead = finding.lead if shows_causes and not case.reveals(finding.lead) else ""
    if root is None:
        return lead
    end = links.index(root)
    start = next((index for index in range(end, -1, -1) if word(links[index]).symptom), None)
    parts = [lead] if start is None else []
    for link in links[: end + 1] if start is None else (links[start], root):
        subject = without_generated_name(case, link)
        for text in word(link, subject=subject, shows_causes=shows_causes)[:2]:
            parts.append(sentence(text) if subject and text.startswith(subject) else text)
    return plain(" ".join(dict.fromkeys(filter(None, parts))))


def blamed_values(case: Case, fix: Fix) -> frozenset[str]:
    """Return the names and values in the reason that a fix removes."""
    statement = next(filter(as_a_whole(fix).removes, recorded_causes(case, fix)), None)
    return statement.finding.values if statement and statement.finding and statement.root else frozenset()


def _is_own(case: Case, finding: Finding, obj: Object | None, mistake: LocatedMistake | None) -> bool:
    """Return whether the learner caused a problem, and did not merely uncover the next planted fault."""
    if mistake and mistake.fix.is_all_own:
        return True
    if obj and object_id(obj) in case.objects and case.objects[object_id(obj)].given is None:
        return True
    named = finding.values | {value.removesuffix("/TCP").removesuffix("/UDP") for value in finding.values}
    for key, written in case.objects.items():
        solved = case.reference.objects.get(key) if case.reference else None
        known = [_meaning(path, value) for path, value in scalars([written.given, solved and solved.obj])]
        for change in written.reversal:
            for path, value in scalars(change.old, change.path):
                if _meaning(path, value) not in known and len(str(value)) > 1 and str(value) in named:
                    return True
    return False


def _meaning(path: Path, value: object) -> object:
    """Return a number with its field, because the right `targetPort` is a wrong `port`. A name stands for itself."""
    return (field_names(path)[-1:], value) if isinstance(value, int) else value


def _gives_away(case: Case, finding: Finding, root: Reason | None) -> bool:
    """Return whether a finding names a value that the learner has yet to find."""
    if not finding.chain:
        return case.hides_faults  # A check of the settings says what they should be.
    facts = repr([list(link.facts.values()) for link in finding.chain])
    return case.reveals(facts) and case.reveals(_in_brief(case, finding, root, shows_causes=True))
