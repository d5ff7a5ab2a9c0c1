"""A cluster that runs on one of our solutions does what it does with the built-in decision."""

import json
import random

import pytest

from k8scourse import Cluster, MemoryWorkspace
from tests.support.effort import seeds
from tests.support.notebooks.build_it_yourself import PAGES

pytestmark = pytest.mark.slow

MOVES = 12


def applying(kind, name, api_version="v1", **fields):
    manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}
    return f"echo '{json.dumps(manifest)}' | kubectl apply -f -"


def replica_moves(pick, number):
    return (
        f"kubectl scale deployment web --replicas={pick(range(5))}",
        f"kubectl set image deployment web nginx=nginx:{pick(['1.27', '1.28', '9.9'])}",
        "kubectl delete pods -l app=web",
        f"kubectl run other{number} --image=nginx --labels=app=web",
    )


def taint_moves(pick, number):
    key, effect = pick(["gpu", "db"]), pick(["NoSchedule", "PreferNoSchedule", "NoExecute"])
    toleration = pick(
        [{"operator": "Exists"}, {"key": key, "value": "a"}, {"key": key, "operator": "Exists", "effect": effect}]
    )
    spec = {"containers": [{"name": "a", "image": "nginx"}], "tolerations": [toleration]}
    return (
        f"kubectl taint node n1 {key}={pick('ab')}:{effect} --overwrite",
        f"kubectl taint node n1 {key}-",
        *2 * [applying("Pod", f"pod{number}", spec=spec)],
    )


def volume_moves(pick, number):
    common = {"storageClassName": "ssd", "accessModes": ["ReadWriteOnce"]}
    volume = common | {"capacity": {"storage": f"{number + 2}Gi"}, "hostPath": {"path": "/disk"}}
    claim = common | {"resources": {"requests": {"storage": f"{pick([1, 1, 6])}Gi"}}}
    namespace = pick(["default", "kube-public"])
    return (
        applying("PersistentVolume", f"disk{number}", spec=volume),
        *2 * [f"{applying('PersistentVolumeClaim', 'data', spec=claim)} -n {namespace}"],
        f"kubectl delete pvc data -n {namespace}",
    )


def policy_moves(pick, _number):
    def selector():
        return pick([{}, {"matchLabels": {"run": "db"}}, {"matchLabels": {"run": "api"}}])

    rule = pick([{}, {"from": [{"podSelector": selector()}]}, {"ports": [{"port": pick([80, 81])}]}])
    spec = {"podSelector": selector(), "ingress": pick([[], [rule], [rule]])}
    name = pick(["one", "other"])
    return *2 * [applying("NetworkPolicy", name, "networking.k8s.io/v1", spec=spec)], f"kubectl delete netpol {name}"


def access_moves(pick, number):
    kind = pick(["rolebinding", "clusterrolebinding"])
    rule = f"--verb={pick(['get', 'list'])} --resource={pick(['pods', 'secrets'])} {pick(['', '--resource-name=a'])}"
    subject = pick(["--user=ann", "--user=ops", "--group=ops"])
    role = f"kubectl create clusterrole r{number} {rule}"
    binding = f"kubectl create {kind} b{number} --clusterrole=r{number} {subject}"
    return *3 * [f"{role}; {binding}"], f"kubectl delete {kind} b{pick(range(number + 1))}"


def garbage_moves(pick, _number):
    name = pick(["web", "sale"])
    return (
        *2 * [f"kubectl create deployment {name} --image=nginx"],
        f"kubectl delete deployment {name} --cascade={pick(['background', 'foreground', 'orphan'])}",
        f"kubectl delete replicasets -l app={name}",
    )


PODS = "kubectl get pods -o 'jsonpath={range .items[*]}{.metadata.labels}{.status.phase}{\"\\n\"}{end}' | sort"
GAMES = {
    "pods_to_add": ("kubectl create deployment web --image=nginx", replica_moves, PODS),
    "may_run": ("true", taint_moves, "kubectl get pods -o custom-columns=:metadata.name,:spec.nodeName"),
    "choose_volume": (
        "true",
        volume_moves,
        "kubectl get pvc -A -o custom-columns=:metadata.namespace,:spec.volumeName",
    ),
    "accepts": (
        "for name in db api; do kubectl run $name --image=nginx:alpine --port=80 --expose; done",
        policy_moves,
        "kubectl exec api -- wget -qO- -T 1 http://db | wc -l; kubectl exec db -- wget -qO- -T 1 http://api | wc -l",
    ),
    "is_allowed": (
        "true",
        access_moves,
        'for what in "get pods/a" "get pods/b" "list pods" "list secrets -A" "get secrets/a -n kube-public"; do'
        " kubectl auth can-i $what --as=ann --as-group=ops; done",
    ),
    "is_garbage": ("true", garbage_moves, "kubectl get deployments,replicasets,pods -o name | cut -d- -f1 | sort"),
}
"""For each decision: the commands that prepare the cluster, those from which a move is drawn, and those that look."""


def solution(name):
    [page] = [page for page in PAGES if name in page.solutions]
    names = {}
    for source in page.solutions.values():
        exec(source, names)
    return names[name]


@pytest.mark.parametrize("seed", seeds(2))
@pytest.mark.parametrize("name", GAMES)
def test_seeded_operations_end_alike(name, seed):
    preparation, moves, look = GAMES[name]
    built_in = Cluster(nodes=1, workspace=MemoryWorkspace())
    built_in.shell(f"{preparation}; sleep 10", check=True)
    replaced = built_in.fork()
    replaced.replace_decision(name, solution(name))
    pick = random.Random(seed).choice
    seen = set()
    for number in range(MOVES):
        move = pick(moves(pick, number))
        wanted, found = (
            cluster.shell(f"({move}) >/dev/null; sleep 40; {look}").stdout for cluster in (built_in, replaced)
        )
        assert found == wanted, move
        seen.add(wanted)
    assert len(seen) > 1
