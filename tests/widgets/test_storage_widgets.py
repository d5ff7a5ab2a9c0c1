"""The widgets about storage: what they show, and what a chosen cell answers."""

from k8scourse.api import Cluster
from k8scourse.widgets import MatchTable
from tests.support.widgets.manifests import MANIFEST


def test_a_chosen_cell_returns_the_reason_and_its_line() -> None:
    cluster = Cluster(nodes=1)
    cluster.apply(MANIFEST, source="claims.yaml")
    table = MatchTable(cluster)
    assert repr(table) == "<MatchTable 1 claim, 1 volume>"
    table.message_handlers()["choose"]({"row": "album", "column": "plain"})
    assert "has no class, but the claim requests class &quot;gold&quot;" in table.answer
    assert "claims.yaml:4" in table.answer
    cluster.kubectl("delete pv plain")
    table.refresh()
    assert table.answer == ""
