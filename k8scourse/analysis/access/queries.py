"""Authorization queries against the current state of a cluster."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.access.effective_permissions import attack_surface
from k8scourse.analysis.access.escalation_search import Escalations, escalations
from k8scourse.analysis.access.forbidden_messages import parse_forbidden_message
from k8scourse.analysis.access.grid import Axes, rows_of
from k8scourse.analysis.access.hints import hints
from k8scourse.analysis.access.matrices import Matrix, access_matrix
from k8scourse.analysis.access.permissions import Permission, check_bindings
from k8scourse.analysis.access.request_attributes import build_request_info, describe_request
from k8scourse.analysis.access.subjects import Subject, parse_subject, subjects_of, user_info
from k8scourse.analysis.access.who_can import AuthorizedSubjects, find_authorized_subjects
from k8scourse.kube.apiserver.request import SUPERUSER, SUPERUSER_GROUPS, RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.unknown import Unknown

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def can_i(
    cluster: BaseCluster,
    verb: str,
    resource: str,
    *,
    user: str = SUPERUSER,
    groups: tuple[str, ...] | None = None,
    namespace: str | None = "default",
    name: str = "",
) -> Permission:
    """Check whether a user may perform an action.

    Args:
        cluster: The cluster to query.
        verb: A verb such as "get".
        resource: A resource ("deploy"), subresource ("pods/log"), or URL path ("/metrics").
        user: The user name.
        groups: The user's groups, or None for the default groups.
        namespace: The namespace, or None for all namespaces.
        name: The name of the object, if any.

    Returns:
        The decision, with each binding and the first check that it fails.
    """
    info, unknown = _question(cluster, verb, resource, namespace, name)
    return _check_permission(cluster, _user(user, groups), info, unknown, explains=False)


def why(
    cluster: BaseCluster,
    verb: str,
    resource: str,
    *,
    user: str | Subject = SUPERUSER,
    groups: tuple[str, ...] | None = None,
    namespace: str | None = "default",
    name: str = "",
) -> Permission:
    """Explain an authorization decision.

    Args:
        cluster: The cluster to query.
        verb: A verb such as "get".
        resource: A resource, subresource, or URL path, as in `can_i`.
        user: A user name or Subject. A group represents a member with no individual permissions.
        groups: The user's groups, or None for the default groups.
        namespace: The namespace, or None for all namespaces.
        name: The name of the object, if any.

    Returns:
        The decision, with the `cause` of a denial. If no request can match the query (for example, a misspelled
        resource), it contains a correction instead of a cause.
    """
    corrections = tuple(hints(cluster.view.registry, verb, resource))
    info, unknown = _question(cluster, verb, resource, namespace, name)
    found = _check_permission(cluster, _user(user, groups), info, unknown, explains=not corrections)
    return replace(found, hints=corrections)


def why_denied(
    cluster: BaseCluster, refusal: str | Output | ApiError, groups: tuple[str, ...] | None = None
) -> Permission:
    """Explain which permission a Forbidden request was missing.

    Args:
        cluster: The cluster that denied the request.
        refusal: The kubectl output, the API error, or the error message.
        groups: The user's groups, which the message does not include.

    Returns:
        The decision, with the `cause` of the denial.

    Raises:
        ValueError: If the message is not an authorization error.
    """
    user, info = parse_forbidden_message(refusal.message if isinstance(refusal, ApiError) else str(refusal))
    return _check_permission(
        cluster, _user(user, groups), info, _unknown_access(cluster, info.namespace), explains=True
    )


def _question(
    cluster: BaseCluster, verb: str, resource: str, namespace: str | None, name: str
) -> tuple[RequestInfo, Unknown | None]:
    """Return the request about which a query asks, and why the copy of a real cluster cannot rule it out."""
    view, undefined = cluster.view, None
    if view.coverage is not None and not resource.startswith("/"):
        from k8scourse.cluster.export.decisions import lacks_definition, qualified_resource

        word, slash, subresource = resource.partition("/")
        if lacks_definition(word, view.coverage, view.registry):
            word, undefined = qualified_resource(word, view.policy)
            resource = f"{word}{slash}{subresource}"
    info = build_request_info(view.registry, verb, resource, namespace, name)
    return info, _unknown_access(cluster, info.namespace) or undefined


def _unknown_access(cluster: BaseCluster, namespace: str) -> Unknown | None:
    coverage = cluster.view.coverage
    return None if coverage is None else coverage.unknown_access(namespace)


def _user(name: str | Subject, groups: tuple[str, ...] | None) -> UserInfo:
    if isinstance(name, Subject):
        return name.user
    if groups is None:
        groups = SUPERUSER_GROUPS if name == SUPERUSER else ()
    return user_info(name, groups)


def _check_permission(
    cluster: BaseCluster, user: UserInfo, info: RequestInfo, unknown: Unknown | None, *, explains: bool
) -> Permission:
    verdict = cluster.view.authorizer.authorize(user, info)
    found = check_bindings(cluster.view.policy, user, info, cluster.view.origins)
    who = user.name or f"group {user.groups[0]}"
    # RBAC only adds permissions, so what the copy allows is certain.
    if unknown is not None and not verdict.allowed:
        return Permission(who, describe_request(info), None, "", found, unknown=unknown)
    cause = denial_reason(cluster.view.policy, user, info) if explains and not verdict.allowed else None
    return Permission(who, describe_request(info), verdict.allowed, verdict.reason, found, cause)


def who_can(
    cluster: BaseCluster, verb: str, resource: str, *, namespace: str | None = "default", name: str = ""
) -> AuthorizedSubjects:
    """Find all subjects that may perform an action.

    Args:
        cluster: The cluster to query.
        verb: A verb such as "get".
        resource: A resource, subresource, or URL path, as in `can_i`.
        namespace: The namespace, or None for all namespaces.
        name: The name of the object. If empty, access to any object counts.

    Returns:
        The subjects, each with the binding, role, rule, and manifest line that grant access.
    """
    info, unknown = _question(cluster, verb, resource, namespace, name)
    return replace(find_authorized_subjects(cluster.view.policy, info, cluster.view.origins), unknown=unknown)


def matrix(
    cluster: BaseCluster,
    *who: str | Subject,
    namespace: str | None = "default",
    resources: Sequence[str] = (),
) -> Matrix:
    """Build an access matrix of subjects, resources, and verbs.

    Args:
        cluster: The cluster to query.
        *who: Subjects such as "ann", "group devs", or "service account prod/ci". Defaults to the subjects of all
            non-default bindings.
        namespace: The namespace, or None for cluster-wide permissions.
        resources: The rows to show even if no subject has access, such as "pods/log" or "deploy".

    Returns:
        The verbs that each subject may use on each resource.

    Raises:
        KeyError: If a resource is not served.
    """
    rows = rows_of(cluster.view.registry)
    if resources:
        known = {row.text: row for row in rows}
        rows = tuple(known[_row_name(cluster, word)] for word in resources)
    subjects = [parse_subject(one) for one in who] or subjects_of(cluster.view.policy)
    found = access_matrix(cluster.view.policy, subjects, Axes(rows), namespace or "", are_rows_chosen=bool(resources))
    return replace(found, unknown=_unknown_access(cluster, namespace or ""))


def _row_name(cluster: BaseCluster, word: str) -> str:
    name, slash, subresource = word.partition("/")
    return f"{cluster.view.registry.lookup(name).group_resource}{slash}{subresource}"


def who_could_become_admin(cluster: BaseCluster, *who: str | Subject) -> Escalations:
    """Find each subject's shortest privilege escalation path to cluster-admin.

    The search covers bindings, roles, pods, tokens, Secrets, impersonation, and certificates. It does not cover attacks
    by a pod on its node, which Pod Security addresses.

    Args:
        cluster: The cluster to query.
        *who: The subjects to check, as in `matrix`.

    Returns:
        The paths, with the grant that allows each step.
    """
    surface = attack_surface(cluster)
    found = escalations(surface, [parse_subject(one) for one in who] or surface.subjects)
    coverage = cluster.view.coverage
    unknown = None if coverage is None else coverage.unknown_escalation()
    if unknown is None or (who and len(found) == len(found.all)):
        return found
    return Escalations(tuple(one if one.has_path else replace(one, unknown=unknown) for one in found.all), unknown)
