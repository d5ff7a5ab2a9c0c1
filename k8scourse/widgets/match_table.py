"""A widget that matches claims against volumes and explains the selected cell."""

from typing import Unpack

from k8scourse.analysis.manifests.lineage import location_in, reference
from k8scourse.api import Cluster
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import element
from k8scourse.views.storage.match_table import match_table, name_of
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.explorer import CellExplorer, field

_FILTER_OPTIONS = [["", "all claims"], ["waiting", "pending claims"]]


class MatchTable(CellExplorer):
    """Shows why each claim can or cannot bind to each volume, refreshed after each cell.

    The trait `value` is the form, as a dictionary with `shown`, which is "" or "waiting".

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.apply('''
        ... apiVersion: v1
        ... kind: PersistentVolume
        ... metadata: {name: disk}
        ... spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
        ...        hostPath: {path: /d}}
        ... ---
        ... apiVersion: v1
        ... kind: PersistentVolumeClaim
        ... metadata: {name: data}
        ... spec: {storageClassName: manual, resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}
        ... ''')
        >>> MatchTable(cluster)
        <MatchTable 1 claim, 1 volume>
    """

    @checked
    def __init__(
        self,
        cluster: Cluster,
        *,
        cell: tuple[str, str] | None = None,
        waiting: bool = False,
        **options: Unpack[WidgetOptions],
    ) -> None:
        """Create the table.

        Args:
            cluster: The cluster to show.
            cell: The initially selected (claim, volume) pair.
            waiting: Whether to show only pending claims.
            **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.
        """
        super().__init__(cluster, {"shown": "waiting" if waiting else ""}, chosen=list(cell or ()), **options)

    def __repr__(self) -> str:
        return (
            f"<MatchTable {pluralize(len(self._table.claims), 'claim')}, "
            f"{pluralize(len(self._table.volumes), 'volume')}>"
        )

    def refresh(self) -> None:
        self._table = match_table(self.cluster, waiting=self._form_values["shown"] == "waiting")
        with self.hold_sync():
            self.title = "Match table"
            self.fields = [field("shown", "Show", "select", self._form_values["shown"], _FILTER_OPTIONS)]
            sizes = f"{pluralize(len(self._table.claims), 'claim')}, {pluralize(len(self._table.volumes), 'volume')}"
            self.summary = f"{sizes}. Select a cell to see the reason."
            self.html = self._table._repr_html_()
            self.answer = self._reason()

    def _reason(self) -> str:
        """Explain the selected cell, citing the relevant line of the claim's manifest."""
        if not self.chosen:
            return ""
        name, volume = self.chosen
        try:
            text, path = self._table.sentence(name, volume), self._table.field(name, volume)
        except ValueError:  # The claim or volume was deleted.
            return ""
        claim = next(one for one in self._table.claims if name_of(one) == name)
        document = self.cluster.view.origins.document(reference(claim))
        place = str(location_in(document, tuple(path.split(".")))) if document and path else None
        return element("p", text, place and [" ", element("code", place)])

    def describe(self) -> str:
        """Return the table as plain text."""
        return str(self._table)
