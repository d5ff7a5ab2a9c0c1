"""Filtering of the access matrix, and the explanation of each cell."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.access.cells import explain_cell
from k8scourse.analysis.access.grid import VERBS
from k8scourse.analysis.access.hints import hints
from k8scourse.analysis.access.who_can import AuthorizedSubjects
from k8scourse.views import access
from k8scourse.views.access import matrix_table
from tests.support.analysis.policies import binding, role


def parts(cluster: Cluster, *who: str, **chosen: str) -> list[matrix_table.SubjectRows]:
    """What the table shows for namespace prod."""
    everybody = access.matrix(cluster, "group system:authenticated", namespace="prod")
    return matrix_table.select_rows(access.matrix(cluster, *who, namespace="prod"), everybody, **chosen)


def test_without_a_filter_permissions_common_to_all_users_are_hidden(cluster: Cluster) -> None:
    assert [row[0] for row in parts(cluster, "ann")[0].rows] == ["pods", "deployments.apps"]
    (everybody,) = parts(cluster, "group system:authenticated")
    assert "selfsubjectreviews.authentication.k8s.io" in [row[0] for row in everybody.rows]


def test_a_named_resource_is_shown_for_those_without_permissions_too(cluster: Cluster) -> None:
    found = parts(cluster, resources="SECRET")
    assert [(part.subject, part.rows[0][:2]) for part in found] == [
        ("user ann", ["secrets", "no"]),
        ("group devs", ["secrets", "no"]),
        ("service account prod/bot", ["secrets", "no"]),
    ]


def test_one_subject_can_be_chosen(cluster: Cluster) -> None:
    found = parts(cluster, who="group devs")
    assert matrix_table.summary(found) == "1 subject, 2 rows."


def test_empty_cells_are_explained_and_long_names_can_be_broken(cluster: Cluster) -> None:
    html = matrix_table.to_html(access.matrix(cluster, namespace="prod"), parts(cluster))
    assert "empty: the resource does not support this verb" in html
    assert "delete<wbr>collection" in html
    assert "deployments.<wbr>apps" in html


def test_a_table_ends_somewhere_and_says_so(cluster: Cluster) -> None:
    cluster.apply(binding("ClusterRole/cluster-admin", "Group/ops", ""))
    who = ("group system:masters", "group ops")
    matrix, found = access.matrix(cluster, *who, namespace="prod"), parts(cluster, *who)
    assert ", of which the first 150 are shown." in matrix_table.summary(found)
    assert matrix_table.to_html(matrix, found).count("data-row") == matrix_table.MAX_ROWS


@pytest.mark.slow
@pytest.mark.parametrize("namespace", ["prod", ""])
def test_the_reason_of_a_cell_agrees_with_the_cell(cluster: Cluster, namespace: str) -> None:
    rules = "{apiGroups: [''], resources: [namespaces, nodes, pods/log], verbs: [get, list, watch, create]}"
    cluster.apply(role("wide", rules, "") + binding("ClusterRole/wide", "User/ann"))
    cluster.apply(binding("ClusterRole/wide", "Group/ops", ""))
    for who in ("ann", "group ops"):
        matrix = access.matrix(cluster, who, namespace=namespace, resources=["ns", "no", "po", "pods/log", "deploy"])
        for resource, *cells in matrix.of(who, whole=True):
            for verb, cell in zip(VERBS, cells, strict=True):
                if cell:
                    found = explain_cell(cluster, access.parse_subject(who), verb, resource, namespace)
                    assert isinstance(found, AuthorizedSubjects) == (cell in ("yes", "some")), (who, verb, resource)


def test_the_reason_leads_from_the_binding_to_the_line(cluster: Cluster) -> None:
    found = explain_cell(cluster, access.parse_subject("ann"), "delete", "pods", "prod")
    assert str(found).split("\n")[1:] == [
        "  user ann",
        "    RoleBinding prod/deployers -> Role prod/deployer -> rule 1: get, delete on pods  [policy.yaml:11:16]",
    ]


def test_a_group_is_reported_what_it_lacks_by_its_name(cluster: Cluster) -> None:
    found = str(explain_cell(cluster, access.parse_subject("group devs"), "list", "pods", "prod"))
    assert found.startswith("No: group devs cannot list pods in namespace prod.")
    assert "but not `list`" in found


@pytest.mark.parametrize(
    ("verb", "resource", "expected"),
    [
        ("exec", "pods", ['"exec" is not a verb: use create on pods/exec']),
        ("get", "podz", ['the resource "podz" does not exist; did you mean pods?']),
        ("watch", "pods/log", ["watch is not supported by pods/log"]),
        ("delete", "deploy", []),
        ("impersonate", "users", []),
        ("get", "/metrics", []),
    ],
)
def test_a_question_that_no_request_asks_gets_a_hint(
    cluster: Cluster, verb: str, resource: str, expected: list[str]
) -> None:
    assert hints(cluster.internals.registry, verb, resource) == expected
