"""A probe that reads a stand-in cannot tell, but what is certain still decides the result."""

import pytest

from k8scourse import Cluster
from tests.support.exports import exported, guide_kinds, load, original

LOCK = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "lock", "namespace": "shop"},
    "spec": {
        "podSelector": {"matchLabels": {"app": "db"}},
        "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "agent"}}}]}],
    },
}


def test_the_reclaim_policy_of_a_stand_in_is_no_fact():
    change = "kubectl delete pvc data-db-0 -n shop --wait=false"
    impact = load(exported(kinds=guide_kinds())).what_if(change)
    assert impact.lost_state
    assert ([gap.cause for gap in impact.gaps], impact.harms) == (["storage driver"], ())
    assert load(exported(kinds="nodes,all")).what_if(change).unknown.cause == "stand-ins"


@pytest.mark.parametrize(
    ("kind", "kinds", "is_known"),
    [
        ("configmap", guide_kinds(), True),
        ("configmap", guide_kinds().replace(",configmaps", ""), False),
        ("secret", guide_kinds(), False),
    ],
)
def test_an_address_may_be_in_an_object_that_was_not_exported(kind, kinds, is_known):
    real = original()
    real.shell(
        f"""kubectl config set-context --current --namespace=shop; kubectl create service clusterip db --tcp=5432
        kubectl set env daemonset/agent DB_HOST=db
        kubectl create {kind.replace("secret", "secret generic")} address --from-literal=DB=postgres://db:5432/shop
        kubectl set env deployment/web --from={kind}/address; sleep 120""",
        check=True,
    )
    impact = load(exported(real, kinds)).what_if(LOCK)
    assert [change.client[2] for change in impact.cut_off] == ["web"] * is_known
    assert (impact.unknown is None) == is_known


def test_a_certain_outage_comes_first_and_is_definite():
    impact = load(exported(kinds="all")).what_if("kubectl rollout restart statefulset db -n shop")
    assert not impact.stays_up
    assert str(impact).startswith("1 workload would go down for a while. The simulator cannot tell what else would")
    assert "which nodes exist" in str(impact)


def test_a_copy_cannot_tell_whether_a_new_claim_gets_a_volume():
    impact = load(exported(kinds=guide_kinds())).what_if("kubectl scale statefulset db --replicas=2 -n shop")
    assert impact.unknown.cause == "storage driver"
    assert "Workloads that may be affected:\n  shop/db  unknown\n" in str(impact)


@pytest.mark.parametrize("change", ["kubectl delete service db", "kubectl scale deployment db --replicas=0"])
def test_a_client_whose_secret_was_not_exported_is_named_as_a_gap(change):
    real = Cluster()
    script = """kubectl create deployment db --image=nginx; kubectl expose deployment db --port=80
    kubectl create secret generic settings --from-literal=DB_URL=http://db
    kubectl create deployment web --image=nginx; kubectl set env deployment web --from=secret/settings; sleep 60"""
    real.shell(script, check=True)
    impact = load(exported(real, guide_kinds())).what_if(change)
    assert not impact.stays_up
    assert [(gap.cause, gap.name) for gap in impact.gaps] == [("hidden address", "web")]
    assert "web may need a connection that closes, because it reads Secrets" in str(impact)
