"""The escalation graph widget."""

from __future__ import annotations

from typing import TYPE_CHECKING, Unpack

from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import UNKNOWN
from k8scourse.views.access import who_could_become_admin
from k8scourse.views.access.graphs import escalations_graph
from k8scourse.views.drawing.markup import Html, view
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.base import Synced, ViewWidget

if TYPE_CHECKING:
    from k8scourse.api import Cluster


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
        super().__init__(cluster, **options)

    def __repr__(self) -> str:
        return f"<EscalationGraph {UNKNOWN if self._result.unknown else pluralize(len(self._result), 'path')}>"

    def refresh(self) -> None:
        self._result = who_could_become_admin(self.cluster, *self._subjects)
        graph = escalations_graph(self._result.to_dict())
        self.html = view("rbac", "Escalation paths", graph.figure(Html(self._result._repr_html_())))

    def describe(self) -> str:
        """Return the content as plain text."""
        return str(self._result)
