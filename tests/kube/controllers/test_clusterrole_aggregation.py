"""Source: kubernetes pkg/controller/clusterroleaggregation/clusterroleaggregation_controller_test.go"""

from typing import Any

import pytest

from k8scourse.api import Cluster

API = "rbac.authorization.k8s.io/v1"


@pytest.fixture
def cluster() -> Cluster:
    return Cluster(nodes=0)


def rule(verb: str, resource: str) -> dict[str, Any]:
    return {"apiGroups": [""], "resources": [resource], "verbs": [verb]}


HAMMER = [rule("hammer", "nails"), rule("hammer", "wedges")]
CHISEL, SAW = [rule("chisel", "mortises")], [rule("saw", "boards")]


def add(cluster: Cluster, name: str, label: str, rules: list[dict[str, Any]]) -> None:
    metadata = {"name": name, "labels": {"foo": label}}
    cluster.apply({"apiVersion": API, "kind": "ClusterRole", "metadata": metadata, "rules": rules})


def combine(cluster: Cluster, *labels: str, rules: list[dict[str, Any]] | None = None) -> None:
    selectors = [{"matchLabels": {"foo": label}} for label in labels]
    role = {"apiVersion": API, "kind": "ClusterRole", "metadata": {"name": "combined"}, "rules": rules or []}
    cluster.apply({**role, "aggregationRule": {"clusterRoleSelectors": selectors}})


def combined(cluster: Cluster) -> Any:
    return cluster.get("ClusterRole", "combined").get("rules") or []


def test_rules_come_selector_by_selector_and_by_name(cluster: Cluster):
    add(cluster, "saw", "other", SAW)
    add(cluster, "hammer", "bar", HAMMER)
    add(cluster, "chisel", "bar", CHISEL)
    combine(cluster, "bar", "other")
    assert combined(cluster) == [*CHISEL, *HAMMER, *SAW]


def test_a_rule_that_two_roles_have_comes_once(cluster: Cluster):
    add(cluster, "saw", "bar", SAW)
    add(cluster, "other-saw", "other", SAW)
    combine(cluster, "bar", "other")
    assert combined(cluster) == SAW


def test_rules_of_its_own_are_overwritten(cluster: Cluster):
    add(cluster, "hammer", "bar", HAMMER)
    combine(cluster, "bar", rules=SAW)
    assert combined(cluster) == HAMMER


def test_rules_go_with_the_role_that_gave_them(cluster: Cluster):
    add(cluster, "hammer", "bar", HAMMER)
    combine(cluster, "bar")
    cluster.delete("ClusterRole", "hammer")
    assert combined(cluster) == []


def test_a_new_cluster_has_nothing_to_gather(cluster: Cluster):
    view = cluster.get("ClusterRole", "view")
    assert view["metadata"]["creationTimestamp"] and view["rules"]
    assert cluster.internals.store.get("/registry/clusterroles/view").version == 1


def test_what_is_added_to_view_reaches_edit_and_admin(cluster: Cluster):
    metadata = {"name": "crontabs", "labels": {"rbac.authorization.k8s.io/aggregate-to-view": "true"}}
    cluster.apply({"apiVersion": API, "kind": "ClusterRole", "metadata": metadata, "rules": CHISEL})
    assert all(CHISEL[0] in cluster.get("ClusterRole", name)["rules"] for name in ("view", "edit", "admin"))
