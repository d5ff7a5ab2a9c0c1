"""The indexes and groups behind the questions about a whole cluster give the answers of an exhaustive search."""

import random
from dataclasses import replace
from functools import cache
from itertools import permutations

import pytest

from k8scourse import Cluster
from k8scourse.analysis.access import escalation_search
from k8scourse.analysis.access.effective_permissions import EffectivePermissions
from k8scourse.analysis.policies.lookup import AddressLookup, PodLookup
from k8scourse.analysis.policies.ports import verdict_on
from k8scourse.kube.networking.connectivity import find_endpoint
from k8scourse.kube.networking.policies import policy_index
from k8scourse.kube.networking.policies.behavior import alternatives
from k8scourse.views import access, policies

NAMESPACES = ("shop", "shop-2", "blog")
APPS = ("web", "api", "db")
RANGES = ("10.244.0.0/16", "10.244.1.0/24", "10.244.2.0/30", "10.96.0.0/17", "0.0.0.0/0", "fd00::/64")
RBAC = "rbac.authorization.k8s.io"
PERMISSIONS = (
    ("", "pods", ["create"]),
    ("", "pods", ["patch"]),
    ("", "pods/exec", ["create"]),
    ("", "pods/ephemeralcontainers", ["update"]),
    ("", "nodes/proxy", ["get"]),
    ("", "secrets", ["list"]),
    ("", "secrets", ["create", "get"]),
    ("", "serviceaccounts/token", ["create"]),
    ("", "serviceaccounts", ["impersonate"]),
    ("", "users", ["impersonate"]),
    ("", "groups", ["impersonate"]),
    ("apps", "deployments", ["update"]),
    (RBAC, "rolebindings", ["create"]),
    (RBAC, "rolebindings", ["patch"]),
    (RBAC, "roles", ["bind"]),
    (RBAC, "*", ["escalate", "update"]),
)
SEEDS = range(8)


def selector(rng):
    expression = {"key": "app", "operator": rng.choice(["In", "NotIn"]), "values": rng.sample(APPS, 2)}
    labels = [{"app": rng.choice(APPS)}, {"app": rng.choice(APPS)}, {"tier": "a"}, {"app": rng.choice(["wbe", "zzz"])}]
    return rng.choice([{}, {"matchExpressions": [expression]}, *({"matchLabels": one} for one in labels)])


def policy_rule(rng, peers_key):
    peers = []
    for _ in range(rng.randint(0, 2)):
        namespaces = rng.choice([{}, {"matchLabels": {"kubernetes.io/metadata.name": rng.choice(NAMESPACES)}}])
        both = {"podSelector": selector(rng), "namespaceSelector": namespaces}
        peers.append(
            rng.choice([{"podSelector": selector(rng)}, both, both, {"ipBlock": {"cidr": rng.choice(RANGES)}}])
        )
    return {peers_key: peers, "ports": [{"port": port} for port in rng.sample([80, 8080, "http"], rng.randint(0, 2))]}


def add_workloads(cluster, rng, namespace):
    for app in APPS:
        cluster.kubectl(f"create serviceaccount {app} -n {namespace}", check=True)
        cluster.kubectl(f"create service clusterip {app} -n {namespace} --tcp=80:{rng.choice([80, 8080])}", check=True)
        for number in range(rng.randint(0, 3)):
            ports = rng.choice([[], [{"containerPort": 80}], [{"containerPort": 8080, "name": "http"}]])
            spec = {"serviceAccountName": app, "containers": [{"name": "main", "image": "pause", "ports": ports}]}
            spec["hostNetwork"] = rng.random() < 0.1
            labels = {"app": app, "tier": rng.choice("ab")}
            metadata = {"name": f"{app}-{number}", "namespace": namespace, "labels": labels}
            cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    cluster.kubectl(f"create deployment {rng.choice(APPS)} -n {namespace} --image=nginx --replicas=0", check=True)
    metadata = {"name": "token", "namespace": namespace, "annotations": {"kubernetes.io/service-account.name": "db"}}
    cluster.create(
        {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": "kubernetes.io/service-account-token"}
    )


def add_policy(cluster, rng, metadata):
    spec = {"podSelector": selector(rng), "ingress": [policy_rule(rng, "from") for _ in range(rng.randint(0, 2))]}
    if rng.random() < 0.4:
        spec["egress"] = [policy_rule(rng, "to")]
    cluster.create({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": spec})


def add_grant(cluster, rng, metadata):
    kind = "Role" if "namespace" in metadata else "ClusterRole"
    rules = []
    for group, resource, verbs in rng.sample(PERMISSIONS, 2):
        names = ["web", "api-0", "role-0"] if rng.random() < 0.2 else []
        rules.append({"apiGroups": [group], "resources": [resource], "verbs": verbs, "resourceNames": names})
    account = {"kind": "ServiceAccount", "name": rng.choice(APPS), "namespace": rng.choice(NAMESPACES)}
    subject = rng.choice([account, {"kind": rng.choice(["User", "Group"]), "name": rng.choice("abcd")}])
    binding = {"roleRef": {"apiGroup": RBAC, "kind": kind, "name": metadata["name"]}, "subjects": [subject]}
    cluster.create({"apiVersion": f"{RBAC}/v1", "kind": kind, "metadata": metadata, "rules": rules})
    cluster.create({"apiVersion": f"{RBAC}/v1", "kind": f"{kind}Binding", "metadata": metadata, **binding})


@cache
def random_cluster(seed):
    rng = random.Random(seed)
    cluster = Cluster(nodes=2)
    for namespace in NAMESPACES:
        cluster.kubectl(f"create namespace {namespace}", check=True)
        add_workloads(cluster, rng, namespace)
        for number in range(3):
            add_policy(cluster, rng, {"name": f"policy-{number}", "namespace": namespace})
            add_grant(cluster, rng, {"name": f"role-{number}", "namespace": namespace})
    add_grant(cluster, rng, {"name": "everywhere"})
    cluster.kubectl("create clusterrolebinding root --clusterrole=cluster-admin --serviceaccount=blog:db", check=True)
    cluster.run("10s")
    return cluster


@pytest.mark.parametrize("seed", SEEDS)
def test_the_reachability_matrix_agrees_with_each_single_connection(seed):
    cluster = random_cluster(seed)
    network = cluster.view.network
    variants = [replace(network, behaviour=behavior) for _, behavior in alternatives(network.behaviour)]
    names = [*map(str, network.endpoints), "node/n1", "8.8.8.8", network.endpoints[0].address or "1.1.1.1"]
    endpoints = {name: find_endpoint(cluster.view.informers, network, name) for name in names}
    matrix = policies.matrix(cluster, *names, port=None if seed % 2 else 8080)
    for source, target in permutations(names, 2):
        question = endpoints[source], endpoints[target], matrix.ports[target], "TCP"
        is_allowed = verdict_on(network, *question).allowed
        differs = any(verdict_on(variant, *question).allowed != is_allowed for variant in variants)
        assert matrix.cell(source, target) == ("yes" if is_allowed else "no") + ("?" if differs else "")


@pytest.mark.parametrize("seed", SEEDS)
def test_the_linter_finds_the_same_without_its_indexes(seed, monkeypatch):
    warnings = policies.lint(random_cluster(seed)).to_dict()
    monkeypatch.setattr(PodLookup, "matching", lambda self, peer: list(filter(peer.match, self._pods)))
    monkeypatch.setattr(
        AddressLookup, "within", lambda self, block: [owner for address, owner in self._owners if block.match(address)]
    )
    monkeypatch.setattr(policy_index, "required_labels", lambda selector: [])
    assert warnings["warnings"]
    assert policies.lint(random_cluster(seed)).to_dict() == warnings


@pytest.mark.parametrize("seed", SEEDS)
def test_the_escalation_search_finds_the_same_if_it_visits_every_namespace(seed, monkeypatch):
    paths = access.who_could_become_admin(random_cluster(seed)).to_dict()
    monkeypatch.setattr(EffectivePermissions, "namespaces_for", lambda *_: None)
    assert any(path["reached"] for path in paths["escalations"])
    assert access.who_could_become_admin(random_cluster(seed)).to_dict() == paths


def test_the_search_does_not_bind_further_roles_for_the_administrator_of_a_namespace(monkeypatch):
    cluster = Cluster(nodes=1)
    cluster.kubectl("create rolebinding owner --clusterrole=cluster-admin --user=ann", check=True)
    visited = []
    actions = escalation_search.escalation_actions

    def recorded_actions(permissions):
        visited.append(permissions.actor)
        assert len(visited) < 10
        return actions(permissions)

    monkeypatch.setattr(escalation_search, "escalation_actions", recorded_actions)
    (path,) = access.who_could_become_admin(cluster, "ann").all
    assert path.reached == ("service account default/default",)
