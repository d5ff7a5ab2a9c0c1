"""The escalation graph widget."""

from typing import Unpack

from k8scourse.analysis.access.effective_permissions import attack_surface
from k8scourse.analysis.manifests.lineage import reference
from k8scourse.api import Cluster
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import UNKNOWN
from k8scourse.views.access import who_could_become_admin
from k8scourse.views.access.graphs import escalations_graph
from k8scourse.views.drawing.markup import Html, view
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.base import Synced, ViewWidget


class EscalationGraph(ViewWidget):
    """Shows the shortest privilege escalation path from each subject to cluster-admin.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create rolebinding developers --clusterrole=edit --user=bob")
        >>> _ = cluster.kubectl("create serviceaccount installer")
        >>> _ = cluster.kubectl("create clusterrolebinding installer --clusterrole=cluster-admin "
        ...                     "--serviceaccount=default:installer")
        >>> EscalationGraph(cluster, "bob")
        <EscalationGraph 1 path>
    """

    title = Synced("Escalation graph")

    @checked
    def __init__(self, cluster: Cluster, *subjects: str, **options: Unpack[WidgetOptions]) -> None:
        """Create the widget.

        Args:
            cluster: The cluster to show.
            *subjects: Subjects such as "bob" or "group devs". Defaults to all subjects.
            **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.
        """
        self._subjects = subjects
        self._searched: object = None
        super().__init__(cluster, **options)

    def __repr__(self) -> str:
        return f"<EscalationGraph {UNKNOWN if self._result.unknown else pluralize(len(self._result), 'path')}>"

    def refresh(self) -> None:
        # Most changes to a cluster, and the passing of time, give nobody a new way to escalate.
        inputs = self._search_inputs()
        if inputs == self._searched:
            return
        self._result = who_could_become_admin(self.cluster, *self._subjects)
        graph = escalations_graph(self._result.to_dict())
        self.html = view("rbac", "Escalation paths", graph.figure(Html(self._result._repr_html_())))
        self._searched = inputs

    def _search_inputs(self) -> object:
        policy = self.cluster.view.policy
        roles = (*policy.roles.values(), *policy.cluster_roles.values())
        # Each step names the line of its rule, which can move without a change to the role.
        sources = [self.cluster.view.origins.document(reference(role)) for role in roles]
        return attack_surface(self.cluster), self.cluster.view.coverage, sources

    def describe(self) -> str:
        """Return the content as plain text."""
        return str(self._result)
