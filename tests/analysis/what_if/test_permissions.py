"""`what_if` names the permissions that close or open, and first those of workloads."""

from k8scourse import Cluster

SETUP = """kubectl create serviceaccount api; kubectl create deployment api --image=nginx
kubectl set serviceaccount deployment api api
kubectl create role reader --verb=get,list --resource=secrets
kubectl create rolebinding readers --role=reader --user=ann --serviceaccount=default:api --user=root
kubectl create clusterrolebinding root --clusterrole=cluster-admin --user=root; sleep 30"""


def test_only_what_no_other_binding_grants_is_lost():
    cluster = Cluster()
    cluster.shell(SETUP, check=True)
    impact = cluster.what_if("kubectl delete role reader")
    assert [change[:5] for change in impact.permissions] == [
        ("service account default/api", ("get", "list"), "secrets", "default", False),
        ("user ann", ("get", "list"), "secrets", "default", False),
    ]
    assert "(used by api) would lose `get, list` in the namespace default on `secrets`" in str(impact)
    assert not impact


def test_a_new_binding_opens_permissions():
    impact = Cluster().what_if("kubectl create clusterrolebinding all --clusterrole=cluster-admin --group=interns")
    assert {(change.subject, change.is_granted) for change in impact.permissions} == {("group interns", True)}
    assert not impact
