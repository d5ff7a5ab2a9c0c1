"""Compares what each subject may do before and after a change."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product
from typing import NamedTuple

from k8scourse.analysis.access.subjects import SERVICE_ACCOUNT, Subject
from k8scourse.analysis.what_if.impact import PermissionChange
from k8scourse.analysis.workloads import Side, template_of
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.simulation.journal import Subject as WorkloadKey

_ANY = "*"


class _Permission(NamedTuple):
    """One verb on one resource. Each field may be `*`."""

    namespace: str
    group: str
    resource: str
    name: str
    verb: str

    def is_among(self, others: set[_Permission]) -> bool:
        return any(wider in others for wider in product(*((value, _ANY) for value in self)))


def permission_changes(before: Side, after: Side, *, has_new_rules: bool) -> Iterator[PermissionChange]:
    """Yield what the subjects of changed bindings and roles lose and gain, and the workloads with another account."""
    users: dict[Subject, list[WorkloadKey]] = {}
    for workload in after.pods:
        earlier, account = account_of(before, workload), account_of(after, workload)
        if earlier and account and earlier != account:
            old, new = (
                _permissions(before.cluster.view.policy, earlier),
                _permissions(after.cluster.view.policy, account),
            )
            who = f"{account} in place of {earlier.name}"
            yield from _differences(who, old, new, (workload,))
        elif account:
            users.setdefault(account, []).append(workload)
    if has_new_rules:
        first, last = before.cluster.view.policy, after.cluster.view.policy
        for subject in sorted({*_subjects_with_changes(first, last), *_subjects_with_changes(last, first)}):
            workloads = tuple(users.get(subject, ()))
            yield from _differences(str(subject), _permissions(first, subject), _permissions(last, subject), workloads)


def account_of(side: Side, workload: WorkloadKey) -> Subject | None:
    """Return the service account of a workload's next Pod, or None if the workload does not exist."""
    pod = template_of(side.cluster, workload) or next(iter(side.pods.get(workload, ())), None)
    return Subject(SERVICE_ACCOUNT, pod["spec"].get("serviceAccountName") or "default", workload[1]) if pod else None


def _differences(
    who: str, old: set[_Permission], new: set[_Permission], workloads: tuple[WorkloadKey, ...]
) -> Iterator[PermissionChange]:
    for is_granted, these, others in ((False, old, new), (True, new, old)):
        verbs: dict[tuple[str, str], list[str]] = {}
        for one in sorted(these - others):
            if not one.is_among(others):
                resource = ".".join(filter(None, (one.resource, one.group))) + f"/{one.name}".removesuffix("/*")
                verbs.setdefault((one.namespace.removeprefix(_ANY), resource), []).append(one.verb)
        for (namespace, resource), names in verbs.items():
            yield PermissionChange(who, tuple(names), resource, namespace, is_granted, workloads)


def _subjects_with_changes(policy: Policy, other: Policy) -> Iterator[Subject]:
    # Stored objects are never modified, so an unchanged one is the same object in both forks.
    unchanged = {(id(binding), id(other.role_of(binding))) for binding in other.bindings}
    for binding in policy.bindings:
        if (id(binding), id(policy.role_of(binding))) not in unchanged:
            for subject in binding.get("subjects") or ():
                home = subject.get("namespace") or binding["metadata"].get("namespace", "")
                yield Subject(subject["kind"], subject["name"], home if subject["kind"] == SERVICE_ACCOUNT else "")


def _permissions(policy: Policy, subject: Subject) -> set[_Permission]:
    permissions = set()
    for grant in policy.grants(subject.user):
        for rule in grant.rules:
            paths = () if grant.namespace else rule.get("nonResourceURLs") or ()
            targets = [*product(rule.get("apiGroups") or (), rule.get("resources") or ()), *product([""], paths)]
            for (group, resource), name, verb in product(targets, rule.get("resourceNames") or [_ANY], rule["verbs"]):
                permissions.add(_Permission(grant.namespace or _ANY, group, resource, name, verb))
    return permissions
