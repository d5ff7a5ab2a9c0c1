"""Which violations block a solution in a task that is not strict, whose text does not state the general rules.

Lost data, weaker security and a limit that the task states do. Anything else gets a remark.
"""

from __future__ import annotations

import re

from k8scourse.analysis.access.bounds import excess_permission
from k8scourse.analysis.access.special_verbs import all_rows
from k8scourse.analysis.policies.bounds import TooComplexError, excess_connection
from k8scourse.checking.objects import RBAC_KINDS, object_id
from k8scourse.checking.rules.diff import overlaps
from k8scourse.checking.rules.evidence import Evidence, Harm, Violation
from k8scourse.kube.machinery.fieldpath import MISSING, format_path, get_path, parse_path
from k8scourse.tasks.restrictions import ETCD_KEY, Allowance, Restrictions

_KINDS_WITH_DATA = ("PersistentVolumeClaim", "PersistentVolume", "ConfigMap", "Secret", "Namespace")
_ADMISSION_KINDS = re.compile(r"\w+(WebhookConfiguration|AdmissionPolicy|PolicyBinding)")
_PROTECTIONS = re.compile(
    r"pod-security\.kubernetes\.io/enforce|ingress\.kubernetes\.io/(auth-|\w+-source-range)"
    r"|securityContext|automountServiceAccountToken|^spec\.tls"
)
"""The fields whose purpose is to keep somebody out."""


def weighed(violation: Violation, evidence: Evidence, rules: Restrictions) -> Violation:
    """Return the violation with the reason for which it blocks, or as a remark. A strict task keeps it as it is."""
    if rules.strict or violation.is_harmless:
        return violation
    for limit in rules.limits:
        if _is_about(limit.subject, violation):
            return violation._replace(ground=f'The task says "{limit.says}", but')
    harm = _harm_of_write(violation, evidence) if violation.rule == "scope" else violation.harm
    if harm is None:
        return violation._replace(is_harmless=True)
    return violation._replace(ground=harm.value)


def _is_about(subject: Allowance, violation: Violation) -> bool:
    if subject.rule:
        return subject.rule == violation.rule
    if violation.rule != "scope" or not violation.objects or not subject.matches(violation.objects[0]):
        return False
    if not subject.fields or violation.verb == "deleted":
        return True
    # A change to a field also changes those around it and those inside it.
    return any(overlaps(parse_path(field), violation.path) for field in subject.fields)


def _harm_of_write(violation: Violation, evidence: Evidence) -> Harm | None:
    """Return the harm that the learner has done by creating, changing or deleting an object."""
    if not violation.objects:
        return None
    obj = violation.objects[0]
    kind = obj["kind"]
    if kind == ETCD_KEY or (kind in _KINDS_WITH_DATA and violation.verb == "deleted"):
        return Harm.DATA
    if kind in RBAC_KINDS:
        return Harm.SECURITY if _has_new_permissions(evidence) else None
    if kind == "NetworkPolicy":
        return Harm.SECURITY if _has_new_connections(evidence) else None
    if _ADMISSION_KINDS.fullmatch(kind):
        return None if violation.verb == "created" else Harm.SECURITY
    if violation.verb != "changed" or get_path(evidence.old.get(object_id(obj)), violation.path) is MISSING:
        return None
    if kind in _KINDS_WITH_DATA and violation.path[0] == "data":
        return Harm.DATA
    return Harm.SECURITY if _PROTECTIONS.search(format_path(violation.path)) else None


def _has_new_permissions(evidence: Evidence) -> bool:
    after = evidence.after.view
    return excess_permission(after.policy, evidence.before.view.policy, (), all_rows(after.registry)) is not None


def _has_new_connections(evidence: Evidence) -> bool:
    try:
        return excess_connection(evidence.after.view.network, evidence.before.view.network.book) is not None
    except TooComplexError:
        return True
