"""Compares what each subject may do before and after a change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import NamedTuple

from k8scourse.analysis.access.subjects import SERVICE_ACCOUNT, Subject
from k8scourse.analysis.what_if.impact import PermissionChange
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.machinery.objects import Object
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


def permission_changes(
    before: Policy, after: Policy, pods: Mapping[WorkloadKey, Sequence[Object]]
) -> Iterator[PermissionChange]:
    """Yield what the subjects of the changed bindings and roles lose and gain. *pods* are those of each workload."""
    users: dict[Subject, list[WorkloadKey]] = {}
    for workload, replicas in pods.items():
        for pod in replicas[-1:]:
            account = Subject(SERVICE_ACCOUNT, pod["spec"].get("serviceAccountName", "default"), workload[1])
            users.setdefault(account, []).append(workload)
    for subject in sorted({*_subjects_with_changes(before, after), *_subjects_with_changes(after, before)}):
        old, new = _permissions(before, subject), _permissions(after, subject)
        for is_granted, these, others in ((False, old, new), (True, new, old)):
            verbs: dict[tuple[str, str], list[str]] = {}
            for one in sorted(these - others):
                if not one.is_among(others):
                    resource = ".".join(filter(None, (one.resource, one.group))) + f"/{one.name}".removesuffix("/*")
                    verbs.setdefault((one.namespace.removeprefix(_ANY), resource), []).append(one.verb)
            workloads = tuple(users.get(subject, ()))
            for (namespace, resource), names in verbs.items():
                yield PermissionChange(str(subject), tuple(names), resource, namespace, is_granted, workloads)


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
