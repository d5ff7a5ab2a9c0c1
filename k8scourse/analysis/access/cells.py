"""Explanation of a single cell of the access matrix."""

from typing import TYPE_CHECKING

from k8scourse.analysis.access.grid import targets_own_namespace
from k8scourse.analysis.access.matches import RuleFinder
from k8scourse.analysis.access.permissions import Permission
from k8scourse.analysis.access.queries import why
from k8scourse.analysis.access.request_attributes import build_request_info, describe_request
from k8scourse.analysis.access.subjects import Subject
from k8scourse.analysis.access.who_can import AuthorizedSubject, AuthorizedSubjects
from k8scourse.kube.apiserver.authorization.authorizer import MASTERS

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def explain_cell(
    cluster: BaseCluster, who: Subject, verb: str, resource: str, namespace: str = ""
) -> AuthorizedSubjects | Permission:
    """Explain one cell of the access matrix for *namespace* (empty for cluster-wide access).

    For "yes" and "some", return every binding, role and rule that allows the request. For "no", return what is missing.
    """
    plain, _, subresource = resource.partition("/")
    name = namespace if targets_own_namespace(plain, subresource, verb) else ""
    info = build_request_info(cluster.view.registry, verb, resource, namespace, name)
    finder = RuleFinder(cluster.view.policy, info, cluster.view.origins, any_name=True)
    matches = tuple(filter(None, map(finder.find, cluster.view.policy.grants(who.user, info.namespace))))
    if matches or MASTERS in who.user.groups:
        return AuthorizedSubjects(describe_request(info), (AuthorizedSubject(who, matches, who.description),))
    return why(cluster, verb, resource, user=who, namespace=namespace, name=name)
