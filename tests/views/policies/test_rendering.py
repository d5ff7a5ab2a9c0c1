"""The HTML of a policy analysis has the same verdicts as its data."""

import pytest

from k8scourse.analysis.policies.connections import ConnectionCheck
from k8scourse.analysis.policies.evidence import DirectionEvidence, EvidenceLine
from k8scourse.analysis.policies.matrices import PLUGIN_LEGEND, ReachMatrix
from k8scourse.views import policies
from k8scourse.views.policies import rendering
from tests.support.views.building import cluster_after
from tests.support.views.clusters import pods, policy
from tests.support.views.reading import find, table_rows, texts, values

EGRESS = DirectionEvidence("egress", "web", True, "open", ())
INGRESS = DirectionEvidence("ingress", "db", False, "isolated", (EvidenceLine("policy"), EvidenceLine("rule", 1)))


def test_rows_are_sources_and_an_uncertain_cell_keeps_the_color_of_its_verdict():
    matrix = ReachMatrix(80, "TCP", ("web", "db"), (("web", "db"),), frozenset({("web", "db")}))
    html = rendering.render_html(matrix)
    assert table_rows(html) == [["from \\ to", "web", "db"], ["web", "-", "no?"], ["db", "yes", "-"]]
    assert values(html, "class", "td") == ["k8s-no", "k8s-yes"]
    assert values(html, "data-row") == ["web", "db"]
    assert texts(html, "p") == [PLUGIN_LEGEND]


@pytest.mark.parametrize(("names", "notes"), [("ab", []), ("abc", ["Showing the first 2 of 3 endpoints"])])
def test_a_large_matrix_is_cut_in_both_directions_and_says_so(monkeypatch, names, notes):
    monkeypatch.setattr(rendering, "MAX_ENDPOINTS", 2)
    html = rendering.render_html(ReachMatrix(80, "TCP", tuple(names), (("a", "b"),)))
    assert table_rows(html) == [["from \\ to", "a", "b"], ["a", "-", "no"], ["b", "yes", "-"]]
    assert texts(html, "p") == notes


def test_each_side_of_a_denied_connection_has_its_own_sign_and_evidence():
    html = rendering.render_html(ConnectionCheck("web", "db", 80, "TCP", False, "Denied", (("db", (EGRESS, INGRESS)),)))
    assert texts(html, "p") == ["Denied"]
    assert values(html, "class", "svg") == ["k8s-glyph k8s-bad", "k8s-glyph k8s-good", "k8s-glyph k8s-bad"]
    assert texts(html, "strong") == ["egress", "ingress"]
    assert texts(html, "li/ul/li") == ["policy", "rule"]
    assert values(html, "style", "li") == ["margin-left:1.2em", "margin-left:2.4em"]


def test_several_endpoints_are_named_above_the_advice_and_the_notes():
    evidence = (("db-0", (EGRESS,)), ("db-1", (EGRESS,)))
    check = ConnectionCheck("web", "db", 80, "TCP", True, "Allowed", evidence, ("isolate db",), ("it varies",))
    html = rendering.render_html(check)
    assert texts(html, "p") == [
        "Allowed",
        "endpoint db-0:",
        "endpoint db-1:",
        "To block it: isolate db",
        "Note: it varies",
    ]
    assert texts(html, "li") == ["egress: open"] * 2
    assert set(values(html, "class", "svg")) == {"k8s-glyph k8s-good"}


def test_each_warning_is_an_item_and_no_warning_is_a_sentence():
    cluster = cluster_after("kubectl run db --image=nginx")
    assert texts(rendering.render_html(policies.lint(cluster)), "p") == [str(policies.lint(cluster))]
    cluster.shell(policy("db", ingress=[{"from": [pods("typo")]}], egress=[]))
    warnings = policies.lint(cluster)
    items = find(rendering.render_html(warnings), "li")
    assert len(items) > 1
    assert ["\n".join(item.itertext()) for item in items] == list(map(str, warnings))
