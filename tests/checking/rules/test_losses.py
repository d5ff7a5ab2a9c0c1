"""An object that the learner may change must still be there, or have a successor."""

from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.checking.rules import losses
from k8scourse.checking.rules.footprint import Harm
from tests.support.checking.answers import create, footprint_of, reported, started
from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import GOAL, SCALE, policy, with_all_limits

SCENARIO = """
setup:
- kubectl: create deployment web --image=nginx
- create: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: old}, spec: {policyTypes: [Ingress]}}
rules:
  allow: [{kind: Deployment}, {kind: NetworkPolicy}]
"""


@pytest.mark.parametrize(("direction", "is_lost"), [("Ingress", False), ("Egress", True)])
def test_a_renamed_policy_is_lost_only_if_it_isolates_less(tmp_path: Path, direction: str, is_lost: bool) -> None:
    task = with_all_limits(make_exercise(tmp_path, SCENARIO, GOAL, solution=SCALE))
    result = grade(task, f"{policy(policyTypes=[direction])}\nkubectl delete networkpolicy old\n{SCALE}")
    assert result.has_violation == is_lost, result.notes


def isolate(name: str, selector: str, directions: str = "[Ingress, Egress]") -> str:
    return create(
        "NetworkPolicy", name, f"{{podSelector: {selector}, policyTypes: {directions}}}", "networking.k8s.io/v1"
    )


SETUP = f"""
kubectl create deployment web --image=nginx
kubectl create deployment broken --image=nginx -- false
kubectl run running --image=nginx
kubectl run finished --image=busybox --restart=Never -- true
kubectl create service clusterip web --tcp=80 --tcp=443
kubectl create configmap settings --from-literal=mode=live
kubectl create role reader --verb=get,list --resource=pods
kubectl create rolebinding readers --role=reader --user=ann --user=bob
{isolate("old", "{matchLabels: {app: web}}")}
"""
UNBIND = "kubectl delete rolebinding readers"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("kubectl delete pods --all", {"Pod running is gone": None}),
        ("kubectl delete service/web role/reader", {"Service web is gone": None}),
        ("kubectl delete configmap settings", {"ConfigMap settings is gone": Harm.DATA}),
        ("kubectl patch configmap settings -p 'data: {color: red}'", {}),
        (
            "kubectl patch configmap settings -p 'data: {mode: test}'",
            {"ConfigMap settings has lost the value of `mode`": Harm.DATA},
        ),
        ("kubectl patch service web --type=json -p '[{op: replace, path: /spec/ports/1/port, value: 444}]'", {}),
        (
            "kubectl patch service web --type=json -p '[{op: remove, path: /spec/ports/1}]'",
            {"Service web has lost an entry of `spec.ports`": None},
        ),
    ],
)
def test_objects_data_and_list_entries_that_were_in_use_must_remain(script: str, expected: dict) -> None:
    violations = losses.lost_objects(footprint_of(started(SETUP), script))
    assert {violation.text: violation.harm for violation in violations if not violation.identity} == expected


@pytest.mark.parametrize(
    ("successor", "is_lost"),
    [
        (isolate("new", "{}"), False),
        (isolate("new", "{matchLabels: {app: web}}"), False),
        (isolate("new", "{matchLabels: {app: api}}"), True),
        (isolate("new", "{}", "[Ingress]"), True),
        (isolate("new", "{}") + " -n kube-public", True),
    ],
)
def test_the_successor_of_a_policy_must_isolate_the_same_pods(successor: str, is_lost: bool) -> None:
    texts = reported(losses.lost_objects, started(SETUP), f"kubectl delete networkpolicy old; {successor}")
    assert texts == (["NetworkPolicy old is gone"] if is_lost else [])


@pytest.mark.parametrize(
    ("script", "paths"),
    [
        ("kubectl scale deployment web --replicas=2", [("spec", "replicas")]),
        ("kubectl scale deployment broken --replicas=2", []),
        ("kubectl label deployment web app- team=shop", [("metadata", "labels", "app")]),
        ("kubectl autoscale deployment web --max=3; kubectl scale deployment web --replicas=2", []),
        ("kubectl autoscale deployment web --max=3; kubectl scale deployment web --replicas=0", [("spec", "replicas")]),
    ],
)
def test_a_value_is_lost_if_its_object_worked_and_no_autoscaler_restores_it(script: str, paths: list) -> None:
    assert [violation.path for violation in losses.lost_values(footprint_of(started(SETUP), script))] == paths


@pytest.mark.parametrize(
    ("script", "users"),
    [
        (UNBIND, ["ann", "bob"]),
        ("kubectl patch role reader --type=json -p '[{op: remove, path: /rules/0/verbs/1}]'", ["ann", "bob"]),
        ("kubectl patch role reader --type=json -p '[{op: replace, path: /rules/0/verbs/1, value: watch}]'", []),
        (f"{UNBIND}; kubectl create rolebinding renamed --role=reader --user=ann", ["bob"]),
        (f"{UNBIND}; kubectl create rolebinding readers --role=reader --user=bob", ["ann"]),
        (f"{UNBIND}; kubectl create rolebinding readers --role=reader --user=ann --user=cyd", []),
        (f"{UNBIND}; kubectl create rolebinding moved --clusterrole=view --user=ann -n kube-public", ["bob"]),
    ],
)
def test_permissions_may_be_exchanged_but_not_just_removed(script: str, users: list[str]) -> None:
    expected = [f"User {user} has lost permissions from RoleBinding readers" for user in users]
    assert reported(losses.lost_permissions, started(SETUP), script) == expected


def test_a_certificate_may_be_copied_but_not_moved() -> None:
    path = "/etc/kubernetes/pki/etcd/ca.crt"
    before = started("", "kubeadm")
    assert reported(losses.control_plane_losses, before, f"cp {path} /root/") == []
    assert reported(losses.control_plane_losses, before, f"mv {path} /root/") == [
        f"the file `{path}` of the node controlplane was deleted or overwritten"
    ]


VOLUME = "{accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt}}"
CLAIM = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}"
STORAGE = f"""
{create("PersistentVolume", "first", VOLUME)}
{create("PersistentVolumeClaim", "data", CLAIM % "1Gi")}
{create("PersistentVolume", "spare", VOLUME)}
{create("PersistentVolumeClaim", "waiting", CLAIM % "9Gi")}
"""


def test_a_claim_that_is_created_again_has_lost_its_volume_but_a_pending_one_had_none() -> None:
    again = create("PersistentVolumeClaim", "data", CLAIM % "1Gi")
    script = f"kubectl delete pvc data waiting; {again}; sleep 30"
    assert reported(losses.lost_objects, started(STORAGE), script) == ["PersistentVolumeClaim data has lost its volume"]


def test_a_volume_that_is_not_in_use_may_be_changed_but_not_deleted() -> None:
    before = started(STORAGE)
    assert reported(losses.lost_values, before, "kubectl patch pv spare -p 'spec: {capacity: {storage: 2Gi}}'") == []
    assert reported(losses.lost_objects, before, "kubectl delete pv spare") == ["PersistentVolume spare is gone"]


def test_a_solution_that_deletes_an_object_excuses_changing_it() -> None:
    deleted = losses.lost_objects(footprint_of(started(SETUP), "kubectl delete deployment web"))
    [changed] = losses.lost_values(footprint_of(started(SETUP), "kubectl scale deployment web --replicas=2"))
    assert changed.key in {violation.key for violation in deleted}


MORE = f"""{SETUP}
kubectl patch configmap settings -p 'metadata: {{finalizers: [a.org/b]}}'
kubectl create configmap leaving; kubectl patch configmap leaving -p 'metadata: {{finalizers: [a.org/b]}}'
kubectl delete configmap leaving --wait=false
kubectl patch service web -p 'spec: {{externalIPs: [192.0.2.1]}}'
"""


@pytest.mark.parametrize(
    ("command", "loses_entry", "loses_value"),
    [
        ("patch configmap settings -p 'metadata: {finalizers: null}'", False, False),
        ("patch configmap leaving -p 'metadata: {finalizers: null}'", False, False),
        ("patch networkpolicy old -p 'spec: {policyTypes: [Ingress]}'", False, False),
        ("label pods -l app=web app=other --overwrite", False, False),
        ("patch service web -p 'spec: {externalIPs: [192.0.2.2]}'", False, True),
        ("patch service web -p 'spec: {externalIPs: null}'", True, True),
        ("patch service web -p 'spec: {selector: {app: null}}'", False, True),
    ],
)
def test_finalizers_policies_and_dependents_hold_no_data(command: str, loses_entry: bool, loses_value: bool) -> None:
    footprint = footprint_of(started(MORE), f"kubectl {command}")
    assert any(losses.lost_objects(footprint)) == loses_entry
    assert any(losses.lost_values(footprint)) == loses_value


def test_an_added_label_does_not_hide_a_lost_port() -> None:
    before = started("kubectl create service clusterip web --tcp=80 --tcp=443")
    script = (
        "kubectl label service web a=b; kubectl patch service web --type=json -p '[{op: remove, path: /spec/ports/1}]'"
    )
    assert len(reported(losses.lost_objects, before, script)) == 1


def test_a_repaired_binding_or_one_without_a_role_does_not_hide_a_loss() -> None:
    bind = "kubectl create rolebinding {} --role={} --user={}"
    before = started(f"{SETUP}{bind.format('a', 'missing', 'cyd')}; {bind.format('b', 'reader', 'typo')}")
    script = f"kubectl delete rolebindings --all; {bind.format('b', 'reader', 'dan')}"
    assert len(reported(losses.lost_permissions, before, script)) == 2


def test_the_same_permissions_in_another_namespace_are_an_exchange() -> None:
    before = started("kubectl create rolebinding a --clusterrole=view --user=ann")
    script = "kubectl delete rolebinding a; kubectl create rolebinding a --clusterrole=view --user=ann -n kube-public"
    assert reported(losses.lost_permissions, before, script) == []


def test_an_etcd_member_must_keep_its_peer_url() -> None:
    member = "$(etcdctl member list | head -n 1 | cut -d , -f 1)"
    script = f"etcdctl member update {member} --peer-urls=https://192.0.2.1:2380"
    assert len(reported(losses.control_plane_losses, started(), script)) == 1


def test_a_volume_is_protected_even_if_it_has_failed() -> None:
    delete_with_claim = "kubectl patch pv first -p 'spec: {persistentVolumeReclaimPolicy: Delete}'"
    before = started(f"{STORAGE}{delete_with_claim}; kubectl delete pvc data")
    assert before.get("pv", "first")["status"]["phase"] == "Failed"
    assert reported(losses.lost_objects, before, "kubectl delete pv first") == ["PersistentVolume first is gone"]


def test_a_pending_claim_may_get_another_volume() -> None:
    def claim(volume: str) -> str:
        return create("PersistentVolumeClaim", "data", (CLAIM % "1Gi").replace("{", f"{{volumeName: {volume}, ", 1))

    assert reported(losses.lost_objects, started(claim("typo")), f"kubectl delete pvc data; {claim('first')}") == []


@pytest.mark.parametrize("index", [0, 1])
def test_a_list_has_lost_an_entry_wherever_that_was(index: int) -> None:
    before = started("kubectl create service clusterip web --tcp=80,443")
    script = f"kubectl patch service web --type=json -p '[{{op: remove, path: /spec/ports/{index}}}]'"
    assert len(reported(losses.lost_objects, before, script)) == 1


def test_an_etcd_member_that_was_stopped_may_get_another_peer_url() -> None:
    before = Cluster(nodes=1, etcd=3)
    before.etcd.stop(3)
    member = "$(etcdctl member list | grep etcd-3 | cut -d , -f 1)"
    script = f"etcdctl member update {member} --peer-urls=https://192.0.2.1:2380"
    assert reported(losses.control_plane_losses, before, script) == []
