"""A policy may recognize its clients by any label that no other workload has."""

import pytest

from k8scourse.analysis.policies.bounds import excess_connection
from k8scourse.analysis.policies.references import client_policies, egress_policies, reference_policies
from k8scourse.kube.networking.policies.rules import EGRESS, INGRESS
from tests.support.checking.answers import create, run, started

SETUP = """
kubectl run db --image=nginx -l app=db,role=store
kubectl create deployment api --image=nginx --replicas=0
kubectl patch deployment api -p 'spec: {template: {metadata: {labels: {client: "yes", tier: back, team: shop}}}}'
kubectl create deployment blog --image=nginx
kubectl run stranger --image=nginx -l tier=front,team=shop
kubectl create job visit --image=nginx; kubectl label pods -l job-name=visit client=yes
kubectl create namespace tools; kubectl label namespace tools purpose=tools stage=live
kubectl label namespace kube-public stage=live
"""
DB = "matchLabels: {app: db}"


def is_within(spec: str, references, direction: str = INGRESS) -> bool:
    cluster = started(SETUP).fork()
    run(cluster, create("NetworkPolicy", "new", f"{{{spec}}}", "networking.k8s.io/v1"))
    permitted = reference_policies(references(cluster))
    return excess_connection(cluster.view.network, permitted, [direction]) is None


def only_api_and_tools(cluster):
    return client_policies(cluster, "default", {"app": "db"}, [{"app": "api"}], ["tools"])


@pytest.mark.parametrize(
    ("peer", "is_permitted"),
    [
        ("podSelector: {matchLabels: {app: api}}", True),
        ("podSelector: {matchLabels: {client: any}}", True),
        ("podSelector: {matchLabels: {tier: back}}", True),
        ("podSelector: {matchLabels: {tier: other}}", False),
        ("podSelector: {matchLabels: {team: shop}}", False),
        ("podSelector: {matchLabels: {app: blog}}", False),
        ("namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: tools}}", True),
        ("namespaceSelector: {matchLabels: {purpose: tools}}", True),
        ("namespaceSelector: {matchLabels: {stage: live}}", False),
    ],
)
def test_a_peer_is_permitted_if_its_label_tells_the_clients_from_everyone_else(peer, is_permitted):
    assert is_within(f"podSelector: {{{DB}}}, ingress: [from: [{peer}]]", only_api_and_tools) == is_permitted


@pytest.mark.parametrize(
    ("selector", "is_protected"),
    [
        ("matchLabels: {role: store}", True),
        ("matchExpressions: [{key: public, operator: DoesNotExist}]", True),
        ("matchLabels: {app: api}", False),
    ],
)
def test_the_server_may_be_selected_in_any_way_that_covers_its_present_labels(selector, is_protected):
    assert is_within(f"podSelector: {{{selector}}}", only_api_and_tools) == is_protected


def test_a_pod_with_a_further_label_is_another_workload_which_may_be_open():
    def with_open_twin(cluster):
        spec = "{podSelector: {matchLabels: {public: 'yes'}}, ingress: [{}]}"
        run(cluster, create("NetworkPolicy", "open", spec, "networking.k8s.io/v1"))
        return only_api_and_tools(cluster)

    assert is_within(f"podSelector: {{{DB}}}", with_open_twin)


@pytest.mark.parametrize(("selected", "is_restricted"), [("new", True), ("db", False)])
def test_a_client_that_does_not_exist_yet_must_be_restricted_too(selected, is_restricted):
    spec = f"podSelector: {{matchLabels: {{app: {selected}}}}}, policyTypes: [Egress]"
    assert (
        is_within(spec, lambda cluster: egress_policies(cluster, "default", {"app": "new"}, []), EGRESS)
        == is_restricted
    )


def test_one_of_the_labels_by_which_the_task_knows_a_client_is_enough():
    def only_db(cluster):
        return client_policies(cluster, "default", {"app": "db", "role": "store"})

    assert is_within(
        f"podSelector: {{{DB}}}, ingress: [from: [podSelector: {{matchLabels: {{role: store}}}}]]", only_db
    )


def test_a_reference_says_nothing_about_the_direction_that_it_leaves_out():
    assert is_within(f"podSelector: {{{DB}}}", only_api_and_tools, EGRESS)


def test_a_pod_with_exactly_the_known_labels_is_protected_beside_one_that_has_more():
    cluster = started(f"{SETUP}kubectl run plain --image=nginx -l app=db").fork()
    only_store = "{podSelector: {matchLabels: {role: store}}}"
    run(cluster, create("NetworkPolicy", "new", only_store, "networking.k8s.io/v1"))
    permitted = reference_policies(only_api_and_tools(cluster))
    assert excess_connection(cluster.view.network, permitted, [INGRESS]).destination.name == "plain"
