"""Analysis of a cluster's network policies: which connections are allowed, and why.

Every result supports `to_dict()` and `print()`, and is rendered as HTML in a notebook. The cluster is not modified.

>>> from k8scourse.views import policies
>>> cluster = Cluster()
>>> for app in ("web", "api", "db"):
...     _ = cluster.kubectl(f"run {app} --image=nginx --labels=app={app}")
>>> policies.connect(cluster, "web", "db", 5432).allowed
True
"""

from k8scourse.analysis.policies.connections import connect
from k8scourse.analysis.policies.queries import lint, matrix
from k8scourse.views.policies import rendering as rendering  # registers the HTML renderers

__all__ = ["connect", "lint", "matrix"]
