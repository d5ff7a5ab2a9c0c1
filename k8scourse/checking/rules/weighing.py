"""Decides what a violation costs. A rule only notices a change, and many changes are another way to the goals.

| The violation | In an exercise or an exam | In any other task |
|---|---|---|
| Breaks a limit that the task states | The penalty | The penalty |
| Does a harm that the simulator shows | The penalty | The penalty if it loses data or weakens security |
| Anything else | Unforeseen: the instructor decides | A remark |

Suppose that the solution of an exercise removes a Pod's API token in its template, and a learner gives the Pod a new
ServiceAccount without a token instead. The rules `scope` and `security` both notice that. The task has no limit on it,
and nobody has gained a permission, so the answer keeps its points unless the instructor refuses it.

Nobody can be asked about a lesson's task, and its learner sees each result at once and can undo it. So there, deleting
or overwriting stored values, or removing a protection, counts as harm too.
"""

import re
from collections.abc import Sequence, Set

from k8scourse.analysis.access.bounds import excess_permission
from k8scourse.analysis.access.special_verbs import all_rows
from k8scourse.analysis.policies.bounds import TooComplexError, excess_connection
from k8scourse.checking.objects import RBAC_KINDS, object_id
from k8scourse.checking.result import UNFORESEEN_GROUND
from k8scourse.checking.rules.diff import overlaps
from k8scourse.checking.rules.footprint import Footprint, Harm, Violation
from k8scourse.kube.machinery.fieldpath import MISSING, format_path, get_path, parse_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.tasks.restrictions import ETCD_KEY, Allowance, Restrictions

_KINDS_WITH_DATA = ("PersistentVolumeClaim", "PersistentVolume", "ConfigMap", "Secret", "Namespace")
_ADMISSION_KINDS = re.compile(r"\w+(WebhookConfiguration|AdmissionPolicy|PolicyBinding)")
_PROTECTIONS = re.compile(
    r"pod-security\.kubernetes\.io/enforce|ingress\.kubernetes\.io/(auth-|\w+-source-range)"
    r"|securityContext|automountServiceAccountToken|^spec\.tls"
)
"""The fields whose purpose is to keep somebody out."""


def weighed(violation: Violation, footprint: Footprint, rules: Restrictions, kinds: Sequence[str] = ()) -> Violation:
    """Return the violation with the ground on which it costs points, or else as unforeseen or as a remark.

    *kinds* are the kinds of objects that the task asks for.
    """
    # The guard denies only what the text of the task forbids.
    if violation.is_harmless or (rules.strict and violation.rule == "requests"):
        return violation
    for limit in () if violation.is_guess else rules.limits:
        if any(_is_about(subject, violation) for subject in limit.subjects):
            return violation._replace(ground=f'The task says "{limit.says}", but')
    if not rules.strict:
        harm = _harm_of_write(violation, footprint) if violation.rule == "scope" else violation.harm
        return violation._replace(ground=harm.value) if harm else violation._replace(is_harmless=True)
    if violation.is_observed:
        return violation._replace(ground=violation.harm.value if violation.harm else "After your changes,")
    offered = {*kinds, *(entry.kind for entry in rules.allow), *(obj["kind"] for obj in footprint.starter)}
    if violation.rule == "scope" and violation.objects:
        written = violation.objects[0]
        if written["kind"] == ETCD_KEY:
            return violation._replace(ground=Harm.DATA.value)
        if _opens_access(written, footprint, offered):
            return violation._replace(ground=Harm.SECURITY.value)
    return violation._replace(is_unforeseen=True, ground=UNFORESEEN_GROUND)


def _is_about(subject: Allowance, violation: Violation) -> bool:
    if subject.rule == "scope":  # It stands for the objects that the task does not hand to the learner.
        return violation.rule == "scope" and violation.verb in ("changed", "deleted")
    if subject.rule:
        return subject.rule == violation.rule
    if violation.rule != "scope" or not violation.objects or not subject.matches(violation.objects[0]):
        return False
    if not subject.fields or violation.verb == "deleted":
        return True
    # A change to a field also changes those around it and those inside it.
    return any(overlaps(parse_path(field), violation.path) for field in subject.fields)


def _harm_of_write(violation: Violation, footprint: Footprint) -> Harm | None:
    """Return the harm that the learner has done by creating, changing or deleting an object."""
    if not violation.objects:
        return None
    obj = violation.objects[0]
    kind = obj["kind"]
    if kind == ETCD_KEY or (kind in _KINDS_WITH_DATA and violation.verb == "deleted"):
        return Harm.DATA
    if kind in (*RBAC_KINDS, "NetworkPolicy"):
        return Harm.SECURITY if _opens_access(obj, footprint) else None
    if _ADMISSION_KINDS.fullmatch(kind):
        return None if violation.verb == "created" else Harm.SECURITY
    if violation.verb != "changed" or get_path(footprint.old.get(object_id(obj)), violation.path) is MISSING:
        return None
    if kind in _KINDS_WITH_DATA and violation.path[0] == "data":
        return Harm.DATA
    return Harm.SECURITY if _PROTECTIONS.search(format_path(violation.path)) else None


def _opens_access(written: Object, footprint: Footprint, offered: Set[str] = frozenset()) -> bool:
    """Return whether a role, binding or policy was written, and a request that was denied at the start now succeeds.

    If the task has *offered* objects of such a kind to the learner, more access may be just what it asks for.
    """
    before = footprint.before.view
    after = footprint.after.view
    if written["kind"] in RBAC_KINDS and offered.isdisjoint(RBAC_KINDS):
        return excess_permission(after.policy, before.policy, (), all_rows(after.registry)) is not None
    if written["kind"] != "NetworkPolicy" or "NetworkPolicy" in offered:
        return False
    try:
        return excess_connection(after.network, before.network.book) is not None
    except TooComplexError:
        return True
