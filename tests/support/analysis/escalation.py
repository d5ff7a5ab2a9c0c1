"""Searches for a way in which a subject can gain permissions."""

from k8scourse import Cluster
from k8scourse.analysis.access.escalation_search import Escalation
from k8scourse.views import access
from tests.support.analysis.policies import binding

ADMIN = binding("ClusterRole/cluster-admin", "ServiceAccount/prod/operator", "")
OPERATOR = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: operator, namespace: prod}\n---\n"


def way_of(cluster: Cluster, manifest: str, who: str = "ann") -> Escalation:
    """How *who* could become cluster-admin after *manifest*."""
    cluster.apply(OPERATOR + ADMIN + manifest)
    return access.who_could_become_admin(cluster, who).all[0]
