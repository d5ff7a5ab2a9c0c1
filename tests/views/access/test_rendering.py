"""The HTML and the graphs of an RBAC query have the same verdicts as its data."""

import pytest

from k8scourse import Cluster
from k8scourse.views import access
from k8scourse.views.access import matrix_table
from k8scourse.views.access.graphs import escalations_graph, who_can_graph
from k8scourse.views.access.rendering import escalation_html, render_html
from tests.support.views.building import (
    cluster_after,
)
from tests.support.views.reading import table_rows, texts, values


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return cluster_after("""kubectl create role reader --verb=get --resource=pods
        kubectl create rolebinding readers --role=reader --user=ann
        kubectl create role issuer --verb=create --resource=serviceaccounts/token
        kubectl create rolebinding issuers --role=issuer --user=ann
        kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default""")


def signs(html: str) -> list[bool]:
    return [name.endswith("good") for name in values(html, "class", "svg")]


@pytest.mark.parametrize(("verb", "is_allowed"), [("get", True), ("delete", False)])
def test_a_permission_and_each_binding_have_their_own_signs(cluster, verb, is_allowed):
    permission = access.why(cluster, verb, "pods", user="ann")
    html = render_html(permission)
    assert signs(html) == [is_allowed, *(trial.allows for trial in permission.trials)]
    assert texts(html, "li") == list(map(str, permission.trials))


def test_a_path_to_cluster_admin_is_bad_and_leads_from_the_subject_to_the_role(cluster):
    escalations = access.who_could_become_admin(cluster, "ann", "bob")
    assert [signs(escalation_html(path)) for path in escalations] == [[False]]
    assert texts(render_html(escalations), "ol/li/strong") == ["user ann"]
    (subject, action, _), (start, goal, _) = escalations_graph(escalations.to_dict()).edges
    assert (subject, start, goal) == ("user/ann", action, "ClusterRole/cluster-admin")


def test_who_can_leads_from_the_subject_through_the_binding_to_the_role(cluster):
    holders = access.who_can(cluster, "get", "pods")
    assert table_rows(render_html(holders))[1:] == [list(row) for row in holders.to_table()[1:]]
    following = {start: end for start, end, _ in who_can_graph(holders.to_dict()).edges}
    assert following["user/ann"] == "RoleBinding/default/readers"
    assert following["RoleBinding/default/readers"] == "Role/default/reader"


def test_a_filter_takes_any_of_its_words_and_an_empty_subject_says_so(cluster):
    matrix, baseline = (
        access.matrix(cluster, who, resources=["pods", "secrets", "services"])
        for who in ("ann", "group system:authenticated")
    )
    [ann] = matrix_table.select_rows(matrix, baseline, resources="pod secret")
    html = matrix_table.to_html(matrix, [matrix_table.SubjectRows("user bob", []), ann])
    assert table_rows(html)[1:] == [["user bob: no permissions"], ["user ann"], *ann.rows]
    assert values(html, "data-row") == ["user ann pods", "user ann secrets"]
    assert texts(html, "td[@class='k8s-yes']") == ["yes"]
    assert ann.rows[0] in table_rows(render_html(matrix))
    assert matrix_table.summary([ann._replace(rows=ann.rows * 75)]) == "1 subject, 150 rows."
