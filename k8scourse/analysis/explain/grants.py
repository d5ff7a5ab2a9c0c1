"""Says what a role, a binding or a ServiceAccount allows, and why its latest request was refused."""

from itertools import product
from typing import TYPE_CHECKING

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.access.matches import rule_text
from k8scourse.analysis.access.request_attributes import describe_request
from k8scourse.analysis.access.subjects import SERVICE_ACCOUNT, Subject, is_default, parse_subject, subject_of
from k8scourse.analysis.manifests.lineage import reference, title
from k8scourse.analysis.reasons.links import Finding, follow
from k8scourse.analysis.reasons.words import enumeration, statement
from k8scourse.kube.apiserver.authorization.policy import Grant
from k8scourse.kube.apiserver.authorization.rules import Rule
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

ACCESS_KINDS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", SERVICE_ACCOUNT)
_MAX_SHOWN = 3
_AUTHORIZED_IN_A_NAMESPACE = ("namespaces", "clusterroles")
"""A RoleBinding can allow requests for its own Namespace, and the verb `bind` for a ClusterRole."""


def latest_refusal(cluster: BaseCluster, obj: Object) -> Finding | None:
    """Return the latest request of the subjects of *obj* that was refused and still would be, with the cause."""
    policy = cluster.view.policy
    for check in reversed(cluster.view.access_checks):
        if check.allowed or cluster.view.authorizer.authorize(check.user, check.info).allowed:
            continue
        subject = parse_subject(check.user.name)
        reason = denial_reason(policy, check.user, check.info)
        is_named = reference(obj) in (reason.subject, (subject.kind, subject.namespace, subject.name))
        if is_named or any(_is_part_of(grant, obj) for grant in policy.grants(check.user)):
            lead = f"The {subject} was refused permission to {describe_request(check.info)}."
            return follow(cluster, reason)._replace(lead=lead)
    return None


def describe_grants(cluster: BaseCluster, obj: Object) -> str:
    """Return who may do what through *obj*, or "" for a role or a binding that gives nobody anything."""
    policy = cluster.view.policy
    if obj["kind"] == SERVICE_ACCOUNT:
        account = Subject(SERVICE_ACCOUNT, obj["metadata"]["name"], obj["metadata"]["namespace"])
        grants = [grant for grant in policy.grants(account.user) if not is_default(grant.binding)]
        coverage = cluster.view.coverage
        if not grants and coverage is not None and coverage.unknown_access(account.namespace):
            return f"The permissions of {title(reference(obj))} are unknown."
        if not grants:
            return f"No binding gives {title(reference(obj))} more permissions than every ServiceAccount has."
    else:
        grants = []
        for binding in policy.bindings:
            for subject in _subjects(binding)[:1]:
                grants += [grant for grant in policy.grants(subject.user) if _is_part_of(grant, obj)]
    sentences = list(dict.fromkeys(map(_sentence, grants)))
    if len(sentences) > _MAX_SHOWN:
        sentences[_MAX_SHOWN:] = ["Further bindings allow more."]
    if resources := _out_of_reach(cluster, grants):
        sentences.append(statement("binding_misses_cluster_scope", resources=enumeration(resources)))
    return " ".join(sentences)


def _out_of_reach(cluster: BaseCluster, grants: list[Grant]) -> list[str]:
    """Return the cluster-scoped resources that are listed as granted by a RoleBinding, to no effect."""
    cluster_scoped = {
        (resource.group, resource.plural) for resource in cluster.view.registry if not resource.namespaced
    }
    names = []
    for grant in grants:
        if grant.namespace and len(grant.rules) <= _MAX_SHOWN:
            for rule in grant.rules:
                named = product(rule.get("apiGroups") or (), rule.get("resources") or ())
                names += [name for group, name in named if (group, name) in cluster_scoped]
    return [name for name in dict.fromkeys(names) if name not in _AUTHORIZED_IN_A_NAMESPACE]


def _is_part_of(grant: Grant, obj: Object) -> bool:
    return any(part["metadata"]["uid"] == obj["metadata"]["uid"] for part in (grant.binding, grant.role) if part)


def _subjects(binding: Object) -> list[Subject]:
    return [subject_of(entry, binding["metadata"].get("namespace", "")) for entry in binding.get("subjects") or ()]


def _sentence(grant: Grant) -> str:
    role = grant.binding["roleRef"]
    subjects = enumeration([str(subject) for subject in _subjects(grant.binding)])
    scope = f"In namespace {grant.namespace}" if grant.namespace else "In the whole cluster"
    if len(grant.rules) > _MAX_SHOWN:
        permissions = f"the permissions of its {len(grant.rules)} rules"
    elif not grant.rules:
        permissions = "no permissions"
    else:
        permissions = "these permissions: " + "; ".join(map(_rule_with_names, grant.rules))
    return f"{scope}, the {role['kind']} {role['name']} gives {subjects} {permissions}."


def _rule_with_names(rule: Rule) -> str:
    names = rule.get("resourceNames")
    return f"{rule_text(rule)} (only {enumeration(list(names))})" if names else rule_text(rule)
