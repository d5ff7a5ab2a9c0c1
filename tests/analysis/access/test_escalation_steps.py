"""Each technique needs all of its permissions, for the right object and in the right namespace."""

from itertools import combinations

import pytest

from k8scourse import Cluster
from tests.support.analysis.escalation import OPERATOR, way_of
from tests.support.analysis.policies import binding, role

TARGETS = """
{apiVersion: v1, kind: Pod, metadata: {name: op, namespace: prod},
  spec: {serviceAccountName: operator, containers: [{name: c, image: nginx}]}}
---
{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
  metadata: {name: op, namespace: prod, annotations: {kubernetes.io/service-account.name: operator}}}
"""


def rule(verb: str, resource: str, name: str = "") -> str:
    return f"{{apiGroups: ['*'], resources: [{resource}], resourceNames: [{name}], verbs: [{verb}]}}"


def steps(cluster: Cluster, *rules: str, namespace: str = "") -> list[str]:
    manifest = role("r", ", ".join(rules), "") + binding("ClusterRole/r", "User/eve", namespace)
    return [step.text for step in way_of(cluster, manifest, "eve").steps]


@pytest.mark.parametrize(
    ("verb", "resource", "name", "text"),
    [
        ("patch", "pods", "op", "change the image of pod prod/op"),
        ("update", "pods/ephemeralcontainers", "op", "add a container to pod prod/op"),
        ("get", "secrets", "op", "read the token of service account prod/operator"),
        ("watch", "secrets", "", "read the token of service account prod/operator"),
        ("get", "nodes/proxy", "", "ask the kubelet"),
        ("patch", "deployments", "op", "change the pod template of deployments.apps prod/op"),
        ("create", "pods", "", "create a pod"),
    ],
)
def test_a_permission_must_cover_the_object_with_the_token(cluster, verb, resource, name, text) -> None:
    cluster.apply(OPERATOR + TARGETS)
    cluster.kubectl("create deployment op -n prod --image=nginx --replicas=0")
    cluster.run("10s")
    assert steps(cluster, rule(verb, resource, name), namespace="default") == []
    assert steps(cluster, rule(verb, resource, "other")) == []
    [step] = steps(cluster, rule(verb, resource, name))
    assert step.startswith(text)


@pytest.mark.parametrize(
    ("rules", "text"),
    [
        ([rule("create", "secrets"), rule("list", "secrets")], "create a token Secret"),
        ([rule("patch", "clusterroles", "r"), rule("escalate", "clusterroles", "r")], "add a wildcard rule"),
        ([rule("patch", "clusterrolebindings"), rule("bind", "clusterroles")], "bind ClusterRole cluster-admin"),
        (
            [
                rule("create", "certificatesigningrequests"),
                rule("update", "certificatesigningrequests/approval"),
                rule("approve", "signers", "kubernetes.io/*"),
            ],
            "approve a client certificate for service account prod/operator",
        ),
    ],
)
def test_a_technique_needs_every_one_of_its_permissions(cluster, rules, text) -> None:
    [step] = steps(cluster, *rules)
    assert step.startswith(text)
    for fewer in combinations(rules, len(rules) - 1):
        assert steps(cluster, *fewer) == []
