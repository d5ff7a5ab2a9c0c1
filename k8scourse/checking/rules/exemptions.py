"""Every reason for which a violation does not count.

1. The task allows it: in `rules.allow`, by putting the object in its starter, or by asking for objects of that kind.
2. A reference solution does the same.
3. It would also have happened if the learner had only waited.
"""

from collections.abc import Iterable, Sequence, Set

from k8scourse.analysis.access.subjects import is_default
from k8scourse.checking.objects import object_id
from k8scourse.checking.rules.footprint import Footprint, Violation
from k8scourse.checking.rules.table import When, find_violations
from k8scourse.checking.rules.weighing import weighed
from k8scourse.kube.machinery.fieldpath import parse_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.restrictions import EXTRAS, Allowance, Restrictions


def command_violations(footprint: Footprint, rules: Restrictions, asked_kinds: Sequence[str]) -> list[Violation]:
    """Return what the learner has written against the rules. The terminal warns of these at once."""
    violations = {}
    for found in find_violations(footprint, When.COMMAND, strict=rules.strict):
        if _is_rule_lifted(found, rules) or _is_write_allowed(found, footprint, rules, asked_kinds):
            continue
        violation = weighed(found, footprint, rules, asked_kinds)
        # One command often changes many fields of an object, and the first is enough to recognize it.
        subject = violation.subject or violation.text
        key = subject, violation.rule, violation.step, violation.is_harmless
        if key not in violations or violation.costs_points > violations[key].costs_points:
            violations[key] = violation
    return list(violations.values())


def outcome_violations(footprint: Footprint, rules: Restrictions, *, is_solved: bool) -> list[Violation]:
    """Return what the task does not allow in finished work. Pass these to `without_excused`, and then weigh them."""
    moments = (When.POINTS, When.SOLVED) if is_solved else (When.POINTS,)
    violations = []
    for violation in find_violations(footprint, *moments, strict=rules.strict):
        is_offered = violation.verb and any(_is_offered(obj, footprint, rules) for obj in violation.objects)
        if not is_offered and not _is_rule_lifted(violation, rules):
            violations.append(violation)
    return violations


def without_excused(
    violations: list[Violation], footprint: Footprint, references: Iterable[Set[str]]
) -> list[Violation]:
    """Drop the violations that a reference solution has too, and those that time alone causes.

    *references* has the violation keys of each solution. It is read only as far as needed, because each one runs.
    """
    if not violations:
        return []
    has_reference = False
    for keys in references:
        has_reference = True
        violations = [violation for violation in violations if violation.key not in keys]
        if not violations:
            break
    if not has_reference:
        return []  # Any of them may be what the task asks for.
    if all(violation.is_harmless for violation in violations):
        return violations
    idle = footprint.before.fork()
    try:
        idle.control.run(max(0, footprint.after.now - idle.now))
    except StepLimitError:
        return violations
    waiting = Footprint(footprint.instance, (), footprint.before, idle)
    inevitable = {violation.key for violation in find_violations(waiting, When.POINTS, When.SOLVED, strict=True)}
    return [violation for violation in violations if violation.key not in inevitable]


def allow_entry(violation: Violation) -> str:
    """Return the entry of `rules.allow` that would exempt a violation, as YAML, or "" if there is none."""
    if not violation.objects:
        return ""
    obj = violation.objects[0]
    name = obj["metadata"]["name"]
    if violation.rule != "scope":
        return f"{{rule: {violation.rule}, name: {name}}}"
    if namespace := obj["metadata"].get("namespace"):
        return f"{{kind: {obj['kind']}, name: {name}, namespace: {namespace}}}"
    return f"{{kind: {obj['kind']}, name: {name}}}"


def _is_rule_lifted(violation: Violation, rules: Restrictions) -> bool:
    name = violation.objects[0]["metadata"]["name"] if violation.objects else ""
    return rules.lifts(violation.rule, name) or (violation.is_extra and rules.lifts(EXTRAS, name))


def _is_write_allowed(violation: Violation, footprint: Footprint, rules: Restrictions, kinds: Sequence[str]) -> bool:
    if not violation.objects:
        return False
    obj = violation.objects[0]
    entries = [entry for entry in rules.allow if entry.matches(obj)]
    if violation.rule != "scope":
        # Where the task lists the fields that may change, `scope` already protects all others.
        is_listed = any(entry.fields for entry in entries) and object_id(obj) in footprint.old
        return is_listed and bool(violation.path)
    entries_for_kind = [entry for entry in rules.allow if entry.kind == obj["kind"]]
    if violation.verb == "replaced":
        return bool(entries)
    if violation.verb == "created" and obj["kind"] in kinds:
        return True
    if _is_in_starter(obj, footprint) and not any(entry.fields for entry in entries_for_kind):
        return True
    if is_default(obj):
        # The control plane depends on the default roles and bindings, so an entry for their whole kind is not enough.
        entries = [entry for entry in entries if entry.name]
    return any(_covers(entry, violation) for entry in entries)


def _covers(entry: Allowance, violation: Violation) -> bool:
    paths = map(parse_path, entry.fields)
    return not entry.fields or any(violation.path[: len(path)] == path for path in paths)


def _is_offered(obj: Object, footprint: Footprint, rules: Restrictions) -> bool:
    """Return whether the task hands an object to the learner, to rewrite or to delete."""
    # An entry for a whole kind only hides which object has the fault. It does not offer all of them.
    return _is_in_starter(obj, footprint) or any(entry.name and entry.matches(obj) for entry in rules.allow)


def _is_in_starter(obj: Object, footprint: Footprint) -> bool:
    return object_id(obj) in map(object_id, footprint.starter)
