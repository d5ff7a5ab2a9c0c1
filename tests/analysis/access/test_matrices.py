"""The access matrix agrees with the authorizer."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.access.grid import VERBS
from k8scourse.analysis.access.request_attributes import build_request_info
from k8scourse.views import access
from tests.support.analysis.policies import binding, role

ROLES = (
    role("a", "{apiGroups: ['', apps], resources: [pods, deployments], verbs: [get, list]}")
    + role("b", "{apiGroups: ['*'], resources: ['*/status'], verbs: ['*']}, {apiGroups: [''], resources: [nodes, "
    "namespaces], verbs: [get, list, patch]}", "")
    + binding("Role/a", "User/ann")
    + binding("ClusterRole/b", "User/ann")
    + binding("ClusterRole/b", "Group/ops", "")
)  # fmt: skip


@pytest.mark.parametrize("who", ["ann", "group ops", "service account prod/bot", "group system:masters"])
@pytest.mark.parametrize("namespace", ["prod", None])
def test_each_cell_is_what_the_authorizer_says(cluster: Cluster, who: str, namespace: str | None) -> None:
    cluster.apply(ROLES)
    user = access.parse_subject(who).user
    matrix = access.matrix(cluster, who, namespace=namespace)
    for resource, *cells in matrix.of(who, whole=True):
        for verb, cell in zip(VERBS, cells, strict=True):
            if cell in ("yes", "no"):
                name = "prod" if resource.startswith("namespaces") and verb not in ("list", "watch", "create") else ""
                name = name if namespace else ""
                asked = build_request_info(cluster.internals.registry, verb, resource, namespace, name)
                assert cluster.internals.authorizer.authorize(user, asked).allowed == (cell == "yes"), asked


def test_a_right_for_some_objects_is_neither_yes_nor_no(cluster: Cluster) -> None:
    matrix = access.matrix(cluster, "ann", namespace="prod")
    assert matrix.cell("ann", "deployments.apps", "get") == "some"
    assert matrix.cell("ann", "pods", "get") == "yes"
    assert matrix.cell("ann", "pods/exec", "list") == ""


def test_the_empty_name_stands_for_requests_without_one(cluster: Cluster) -> None:
    cluster.apply(role("r", "{apiGroups: [''], resources: [configmaps], resourceNames: [''], verbs: [get, list]}"))
    cluster.apply(binding("Role/r", "User/joe"))
    matrix = access.matrix(cluster, "joe", namespace="prod")
    assert [matrix.cell("joe", "configmaps", verb) for verb in ("get", "list")] == ["some", "yes"]


def test_with_one_resource_the_rows_are_people(cluster: Cluster) -> None:
    text = str(access.matrix(cluster, resources=["po"], namespace="prod"))
    assert text.split("\n")[3].split() == ["user", "ann", "yes", "no", "no", "no", "no", "no", "yes", "no"]


def test_rows_that_were_asked_for_are_shown_without_permissions_too(cluster: Cluster) -> None:
    matrix = access.matrix(cluster, "ann", "joe", namespace="prod", resources=["secrets", "pods"])
    lines = [line.split()[:2] for line in str(matrix).split("\n")]
    assert lines.count(["secrets", "no"]) == 2
    assert lines.count(["pods", "no"]) == 1
    assert matrix._repr_html_().count('<th scope="row">secrets</th>') == 2
    assert [len(one["rows"]) for one in matrix.to_dict()["subjects"]] == [2, 2]
