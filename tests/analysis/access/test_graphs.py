"""RBAC graphs contain each edge exactly once."""

from k8scourse import Cluster
from k8scourse.views import access
from k8scourse.views.access.graphs import escalations_graph, who_can_graph
from tests.support.analysis.policies import binding, role


def test_the_graph_of_holders_leads_from_people_to_the_line_of_the_rule(cluster: Cluster) -> None:
    dot = who_can_graph(access.who_can(cluster, "delete", "pods", namespace="prod").to_dict()).to_dot()
    assert dot.count("->") == 4  # two subjects, one binding, one role, one rule
    assert ">ann<" in dot
    assert "policy.yaml:11" in dot
    assert "system:" not in dot


def test_the_graph_of_escalations_ends_in_cluster_admin(cluster: Cluster) -> None:
    rule = "{apiGroups: [''], resources: [serviceaccounts/token], verbs: [create]}"
    cluster.apply(role("r", rule) + binding("Role/r", "User/ann"))
    cluster.apply(binding("ClusterRole/cluster-admin", "ServiceAccount/prod/bot", ""))
    dot = escalations_graph(access.who_could_become_admin(cluster).to_dict()).to_dot()
    assert dot.count("->") == 3
    assert "request a token" in dot
    assert ">cluster-admin<" in dot
