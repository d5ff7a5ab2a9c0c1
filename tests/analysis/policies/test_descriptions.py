"""The sentences about a policy say what it allows."""

import pytest

from k8scourse.analysis.policies.descriptions import describe_policy, peer_text, port_text, subject_text
from k8scourse.api import Cluster
from k8scourse.kube.networking.policies.rules import INGRESS, Policy
from tests.support.analysis.shops import policy

NAME = "kubernetes.io/metadata.name"


def parsed(fields: str) -> Policy:
    cluster = Cluster()
    cluster.kubectl("create namespace shop")
    cluster.apply(policy("p", f"{{podSelector: {{}}, {fields}}}"))
    return cluster.view.network.book.policies[0]


def namespace_names(operator: str, values: str) -> str:
    return f"namespaceSelector: {{matchExpressions: [{{key: {NAME}, operator: {operator}, values: [{values}]}}]}}"


@pytest.mark.parametrize(
    ("peer", "text"),
    [
        ("podSelector: {}", "all pods in the same namespace"),
        ("podSelector: {matchLabels: {a: b, c: d}}, namespaceSelector: {}", "pods with a=b and c=d in every namespace"),
        (
            f"namespaceSelector: {{matchLabels: {{{NAME}: test, team: qa}}}}",
            f"all pods in namespaces with {NAME}=test and team=qa",
        ),
        ("namespaceSelector: {matchLabels: {name: test}}", "all pods in namespaces with name=test"),
        (namespace_names("In", "test"), "all pods in namespace test"),
        (namespace_names("In", "a, b"), f"all pods in namespaces with {NAME} in (a,b)"),
        (namespace_names("NotIn", "test"), f"all pods in namespaces with {NAME} notin (test)"),
        ("ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}", "addresses in 10.0.0.0/8 except 10.1.0.0/16"),
    ],
)
def test_a_peer_is_described_with_all_its_conditions(peer: str, text: str) -> None:
    [rule] = parsed(f"ingress: [{{from: [{{{peer}}}]}}]").rules[INGRESS]
    assert peer_text(rule.peers[0]) == text


def test_a_port_entry_is_a_number_a_range_a_name_or_a_whole_protocol() -> None:
    [rule] = parsed("ingress: [{ports: [{port: 80}, {port: 1, endPort: 9}, {port: web}, {protocol: UDP}]}]").rules[
        INGRESS
    ]
    assert list(map(port_text, rule.ports)) == ["TCP 80", "TCP 1 to 9", 'the TCP port named "web"', "every UDP port"]


@pytest.mark.parametrize(
    ("rules", "allowed"),
    [
        ("", "nothing; reply"),
        ("{ports: [{port: 80}]}, {}", "everything, regardless"),
        (
            "{ports: [{port: 80}]}, {to: [{podSelector: {}}]}",
            "anywhere on TCP 80; or all pods in the same namespace on every port. Nothing else",
        ),
    ],
)
def test_no_rule_allows_nothing_and_one_empty_rule_allows_everything(rules: str, allowed: str) -> None:
    ingress, egress = describe_policy(parsed(f"policyTypes: [Egress], egress: [{rules}]"))
    assert ingress == "Ingress is not restricted by this policy."
    assert egress.startswith(f"All pods in namespace shop may connect to {allowed}")


def test_a_cluster_policy_selects_namespaces_instead_of_having_one() -> None:
    cluster = Cluster(nodes=1, addons=["cluster-network-policy"])
    cluster.apply(
        "{apiVersion: policy.networking.k8s.io/v1alpha2, kind: ClusterNetworkPolicy, metadata: {name: c},"
        " spec: {tier: Admin, priority: 1, subject: {namespaces: {matchLabels: {team: QA}}}}}"
    )
    assert subject_text(cluster.view.network.book.policies[0]) == "All pods in namespaces with team=QA"
