"""Queries that explain a cluster's RBAC permissions.

>>> from k8scourse.views import access
>>> cluster = Cluster()
>>> _ = cluster.kubectl("create rolebinding ann --clusterrole=edit --user=ann")
>>> list(access.who_can(cluster, "delete", "pods", namespace="default").non_default_subjects)
['user ann']

Results support `to_dict()` and `print()`, and notebooks display them as tables. Queries never modify the cluster.
"""

from k8scourse.analysis.access.queries import (
    can_i,
    matrix,
    who_can,
    who_could_become_admin,
    why,
    why_denied,
)
from k8scourse.analysis.access.subjects import Subject, parse_subject
from k8scourse.views.access import rendering as rendering  # registers the HTML renderers

__all__ = [
    "Subject",
    "can_i",
    "matrix",
    "parse_subject",
    "who_can",
    "who_could_become_admin",
    "why",
    "why_denied",
]
