"""Undo takes back the last action that had an effect, of whatever kind, and nothing before it."""

from __future__ import annotations

from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse import Cluster
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import Sandbox
from tests.support.effort import examples

# Each command changes something different, and `{n}` makes it a change every time.
CHANGES = {
    "object": "kubectl create configmap c{n}",
    "node's file": "echo {n} >> /etc/kubernetes/notes",
    "static Pod": "sed -i '1i # {n}' /etc/kubernetes/manifests/kube-scheduler.yaml",
    "container's file": "kubectl exec box -- sh -c 'echo {n} >> /tmp/notes'",
    "kubeconfig": "kubectl config set-context other{n}",
    "etcd key": "etcdctl $ETCD put key {n}",
    "etcd snapshot": "etcdctl $ETCD snapshot save /opt/{n}.db",
    "own file": "echo {n} >> notes",
    "image": "docker build -q -t app:{n} .",
    "variable": "NOTE={n}",
    "alias": "alias note{n}=true",
    "function": "note() {{ echo {n}; }}",
    "directory": "mkdir -p d{n}; cd d{n}; cp ../Dockerfile .",
    "time": "sleep 7",
}
READS = ("kubectl get pods -A", "cat /etc/kubernetes/notes", "kubectl exec box -- ls /tmp", "echo $NOTE", "nonsense")
LOOK = """
pwd; date; echo $NOTE; alias; note; ls; cat notes /etc/kubernetes/notes; docker images
head -n 1 /etc/kubernetes/manifests/kube-scheduler.yaml; kubectl config get-contexts
kubectl get configmaps -o name; kubectl exec box -- cat /tmp/notes; etcdctl $ETCD get key
ls /opt
"""
SET_UP = """
kubectl run box --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pod/box
echo 'FROM busybox' > Dockerfile
PKI=/etc/kubernetes/pki/etcd
ETCD="--cacert=$PKI/ca.crt --cert=$PKI/server.crt --key=$PKI/server.key"
"""


@cache
def start() -> Cluster:
    cluster = Cluster.from_config({"addons": ["kubeadm"]})
    assert cluster.shell(SET_UP).ok
    return cluster


def observed(sandbox: Sandbox) -> str:
    return sandbox.cluster.fork().shell(LOOK).terminal


def assert_undone_in_reverse(kinds: list[str], read: str) -> None:
    sandbox = Sandbox(start().fork())
    states = []
    for number, kind in enumerate(kinds):
        states.append(observed(sandbox))
        if kind == "editor":
            sandbox.do(Action("write", str(number), f"{sandbox.session.terminal.directory}/notes".lstrip("/")))
        else:
            sandbox.run(CHANGES[kind].format(n=number))
        assert observed(sandbox) != states[-1], f"the test cannot see this change: {kind}"
        sandbox.run(read)
    for kind, state in zip(reversed(kinds), reversed(states), strict=True):
        assert sandbox.undo(), kind
        assert observed(sandbox) == state, kind
    assert not sandbox.undo()


@pytest.mark.parametrize("kind", [*CHANGES, "editor"])
def test_undo_takes_back_one_change_and_keeps_the_one_before(kind: str) -> None:
    assert_undone_in_reverse(["object", kind], READS[0])


@pytest.mark.slow
@settings(max_examples=examples(12), deadline=None)
@given(st.lists(st.sampled_from([*CHANGES, "editor"]), min_size=2, max_size=5), st.sampled_from(READS))
def test_undo_retraces_any_series_of_changes(kinds: list[str], read: str) -> None:
    assert_undone_in_reverse(kinds, read)
