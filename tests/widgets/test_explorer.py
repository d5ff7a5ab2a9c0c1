"""The forms above the tables and estimates."""

import pytest

from k8scourse import Cluster
from k8scourse.views.consensus.speed import speed
from k8scourse.widgets.access_matrix import AccessMatrix
from k8scourse.widgets.etcd_performance import EtcdPerformance
from k8scourse.widgets.explorer import field, suggestions
from k8scourse.widgets.match_table import MatchTable
from tests.support.widgets.manifests import MANIFEST


def form_of(widget):
    return {entry["name"]: entry["value"] for entry in widget.fields}


@pytest.mark.parametrize(
    ("kind", "value", "options"), [("select", "b", "ab"), ("select", "c", "abc"), ("text", "c", "ab")]
)
def test_only_a_selection_gets_its_missing_value_as_an_option(kind, value, options):
    assert field("name", "Name", kind, value, suggestions("ab"))["options"] == [[name, name] for name in options]


def test_a_change_of_the_form_keeps_the_other_fields():
    widget = EtcdPerformance(Cluster(nodes=1))
    widget.message_handlers()["ask"]({"disk": " 12 ", "members": "5"})
    widget.message_handlers()["ask"]({"distance": "70", "clients": "100"})
    assert form_of(widget) == {"disk": "12", "distance": "70", "members": "5", "clients": "100"}
    assert widget.describe() == str(speed(12.0, 70.0, 5, 100))


def test_the_matrix_forgets_a_subject_that_is_no_longer_bound():
    widget = AccessMatrix(Cluster(nodes=1), resources="pods")
    widget.message_handlers()["ask"]({"who": "user ann"})
    assert form_of(widget) == {"namespace": "default", "who": "", "resources": "pods"}


def test_the_match_table_can_leave_out_bound_claims():
    cluster = Cluster(nodes=1)
    cluster.apply(MANIFEST)
    cluster.apply(MANIFEST.replace("album", "bound").replace("gold", '""'))
    table = MatchTable(cluster, waiting=True)
    assert table.summary.startswith("1 claim, 1 volume.")
    table.message_handlers()["ask"]({"shown": ""})
    assert table.summary.startswith("2 claims, 1 volume.")
