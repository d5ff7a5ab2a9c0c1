"""A widget that shows the access matrix and explains the selected cell."""

from typing import Unpack

from k8scourse.analysis.access.cells import explain_cell
from k8scourse.analysis.access.grid import rows_of
from k8scourse.analysis.access.hints import hints
from k8scourse.analysis.access.request_attributes import build_request_info, format_resource
from k8scourse.api import Cluster
from k8scourse.kube.apiserver.users import AUTHENTICATED_GROUP
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views import access
from k8scourse.views.access import matrix_table
from k8scourse.views.drawing.markup import paragraphs
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.explorer import CellExplorer, field, suggestions


class AccessMatrix(CellExplorer):
    """RBAC permissions by subject and resource, refreshed after each notebook cell runs.

    The trait `value` is the form, as a dictionary with `namespace`, `who` and `resources`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create rolebinding ann --clusterrole=view --user=ann")
        >>> AccessMatrix(cluster, "ann", namespace="default")
        <AccessMatrix namespace default, 1 subject>
    """

    @checked
    def __init__(
        self,
        cluster: Cluster,
        *who: str | access.Subject,
        namespace: str | None = "default",
        resources: str = "",
        cell: tuple[str, str, str] | None = None,
        **options: Unpack[WidgetOptions],
    ) -> None:
        """Create the widget.

        Args:
            cluster: The cluster to inspect.
            *who: Subjects such as "ann", "group devs" or "service account prod/ci". Defaults to all bound subjects.
            namespace: The namespace, or None for cluster-wide access.
            resources: The initial filter, as space-separated parts of resource names ("secret deploy").
            cell: The (subject, verb, resource) to explain initially.
            **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.
        """
        self._who = who
        self._drawn: object = None
        chosen: list[str] = []
        if cell is not None:
            subject, verb, resource = cell
            form = format_resource(build_request_info(cluster.view.registry, verb, resource))
            chosen = [f"{access.parse_subject(subject)} {form}", verb]
        fields = {"namespace": namespace or "", "who": "", "resources": resources}
        super().__init__(cluster, fields, chosen=chosen, **options)

    def __repr__(self) -> str:
        where = f"namespace {self._matrix.namespace}" if self._matrix.namespace else "whole cluster"
        return f"<AccessMatrix {where}, {pluralize(len(self._matrix.subjects), 'subject')}>"

    @property
    def has_subjects(self) -> bool:
        """Whether there is anyone to show, or may be on the real cluster."""
        return bool(self._matrix.subjects or self._matrix.unknown)

    def refresh(self) -> None:
        with self.hold_sync():
            if self._table_inputs() != self._drawn:
                self._draw_table()
                self._drawn = self._table_inputs()
            self.answer = self._reason()

    def _table_inputs(self) -> object:
        view = self.cluster.view
        namespaces = view.informers.list("namespaces")
        return view.policy, rows_of(view.registry), view.coverage, namespaces, dict(self._form_values)

    def _draw_table(self) -> None:
        form = self._form_values
        self._matrix = access.matrix(self.cluster, *self._who, namespace=form["namespace"])
        names = [str(one) for one in self._matrix.subjects]
        if form["who"] not in names:
            form["who"] = ""
        baseline = access.matrix(self.cluster, f"group {AUTHENTICATED_GROUP}", namespace=form["namespace"])
        found = matrix_table.select_rows(self._matrix, baseline, who=form["who"], resources=form["resources"])
        self.title = "Access matrix"
        self.fields = [
            field("namespace", "Namespace", "select", form["namespace"], self._namespaces()),
            field("who", "Who", "select", form["who"], [["", "All subjects"], *suggestions(names)]),
            field("resources", "Resources", "search", form["resources"]),
        ]
        self.summary = f"{matrix_table.summary(found)} Select a cell to see the reason."
        self.html = matrix_table.to_html(self._matrix, found)

    def _reason(self) -> str:
        if not self.chosen:
            return ""
        row, verb = self.chosen
        who, _, resource = row.rpartition(" ")
        notes = hints(self.cluster.view.registry, verb, resource)
        if notes:
            return paragraphs(notes)
        return explain_cell(
            self.cluster, access.parse_subject(who), verb, resource, self._matrix.namespace
        )._repr_html_()

    def describe(self) -> str:
        """Return the matrix as plain text."""
        return str(self._matrix)
