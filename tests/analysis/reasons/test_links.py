"""`explain` and the pictures lead from a symptom to the component that decided, and blame nothing else."""

from pathlib import Path

import pytest

from k8scourse import Cluster, Explanation
from k8scourse.analysis.reasons.links import Finding, distinct
from k8scourse.analysis.reasons.words import Severity
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.journal import Reason
from k8scourse.widgets import LivePicture, RoleGraph
from tests.support.analysis.manifests import codes
from tests.support.reasons.auditing import Auditor
from tests.support.views.playing import play

SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"
SCALER = """
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: office-hours}
spec:
  scaleTargetRef: {name: web}
  cooldownPeriod: 30
  triggers: [{type: cron, metadata: {timezone: UTC, start: 2 * * * *, end: 4 * * * *, desiredReplicas: "1"}}]
"""
POLICIES = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: front-out}
spec:
  podSelector: {matchLabels: {app: front}}
  policyTypes: [Egress]
  egress: [{to: [{podSelector: {matchLabels: {app: api}}}]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api-in}
spec:
  podSelector: {matchLabels: {app: api}}
  ingress: [{from: [{podSelector: {matchLabels: {app: %s}}}]}]
"""


def audited(cluster: Cluster, explanation: Explanation) -> Explanation:
    auditor = Auditor()
    auditor.audit(cluster, "test")
    assert not auditor.problems
    return explanation


def test_a_probe_that_fails_is_not_assumed_to_succeed() -> None:
    cluster = Cluster(nodes=1)
    for name, address in (("local", "127.0.0.1"), ("open", "0.0.0.0")):
        command = ["python", "-m", "http.server", "5000", "--bind", address]
        container = {"name": "main", "image": "python:3.12", "command": command}
        container |= {"readinessProbe": {"httpGet": {"port": 5000}}}
        cluster.create(
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [container]}}
        )
    cluster.run("20s")
    failing = cluster.explain("pod/local")
    assert Code.PROBE_FAILED in codes(failing)
    assert not any("readinessProbe" in note for note in failing.unchecked)
    assert any("readinessProbe" in note for note in cluster.explain("pod/open").unchecked)


def test_a_deployment_at_zero_leads_to_the_closed_window_of_its_trigger(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.shell("kubectl create deploy web --image=nginx --dry-run=client -o yaml | kubectl apply -f -")
    cluster.workspace.write_text("scaler.yaml", SCALER)
    assert "2 * * * *" in play(LivePicture(cluster, has_history=False), "kubectl apply -f scaler.yaml")
    for duration, code in (("1s", Code.NEVER_ACTIVE), ("1m", Code.IDLE_AT_ZERO), ("2m", None)):
        cluster.run(duration)
        explanation = audited(cluster, cluster.explain("deployment/web"))
        assert codes(explanation) == ([Code.SCALED_TO_ZERO, code] if code else [])
        assert ("2 * * * *" in explanation.headline) == ("minReplicaCount: 0" in explanation.headline) == bool(code)
        assert "keda-hpa" not in explanation.headline


def test_without_a_quorum_a_valid_manifest_is_not_blamed() -> None:
    cluster = Cluster.from_config({"nodes": 1, "etcd": {"members": 3}})
    cluster.etcd.stop(3)
    cluster.etcd.cut(1, 2)
    with pytest.raises(ApiError) as error:
        cluster.apply(SETTINGS)
    assert error.value.code == 500
    for target in (SETTINGS, "node/n1", cluster.kubectl("get pods")):
        explanation = cluster.explain(target)
        assert codes(explanation) == [Code.NO_QUORUM]
        assert all(f"etcd-{number}" in explanation.headline for number in (1, 2, 3))
    audited(cluster, explanation)
    cluster.etcd.heal()
    assert cluster.explain(SETTINGS).result == "passed"


def test_an_alarm_that_outlives_its_cause_is_the_reason_for_a_rejection() -> None:
    cluster = Cluster.from_config({"nodes": 1, "etcd": {"quota_bytes": 1_000_000}})
    assert not all(cluster.etcdctl(["put", "big", "x" * 200_000]).ok for _ in range(10))
    cluster.etcdctl("del big")
    cluster.shell(f"etcdctl compact {cluster.revision}; etcdctl defrag")
    assert "NOSPACE" in play(LivePicture(cluster, has_history=False), "kubectl create configmap settings")
    explanation = audited(cluster, cluster.explain(SETTINGS))
    assert codes(explanation) == [Code.ETCD_FULL]
    assert cluster.shell(explanation.notes[0].split("`")[1]).ok
    assert cluster.explain(SETTINGS).result == "passed"


@pytest.mark.parametrize(
    ("resource", "expected"),
    [("deployments", [Code.SUBJECT_ELSEWHERE, Code.GROUP_NOT_COVERED]), ("secrets", [Code.NO_BINDING])],
)
def test_a_binding_with_two_mistakes_is_named_only_if_it_comes_close(resource: str, expected: list[Code]) -> None:
    cluster = Cluster(nodes=1)
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "reader"}}
    cluster.create(role | {"rules": [{"apiGroups": [""], "resources": ["deployments"], "verbs": ["list"]}]})
    cluster.kubectl("create rolebinding readers --role=reader --serviceaccount=default:bot")
    request = f"get {resource} --as=system:serviceaccount:ci:bot"
    captions = play(RoleGraph(cluster, has_history=False), f"kubectl {request}")
    assert ("readers" in captions) == (len(expected) > 1)
    assert codes(audited(cluster, cluster.explain(cluster.kubectl(request)))) == expected


@pytest.mark.parametrize(("allowed", "second"), [("frontend", [Code.POLICY_DROPS]), ("front", [])])
def test_a_policy_behind_blocked_dns_is_traced_from_the_real_client(allowed: str, second: list[Code]) -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run api --image=nginx -l app=api; kubectl expose pod api --port=80")
    cluster.kubectl("run front --image=nginx -l app=front")
    cluster.apply(POLICIES % allowed)
    explanation = audited(cluster, cluster.explain("service/api"))
    assert codes(explanation) == [Code.POLICY_DROPS_DNS, *second]
    assert ("app=frontend" in explanation.headline) == bool(second)
    assert not set(explanation.warnings) & set(explanation.notes)


def test_a_rule_that_opens_dns_only_over_tcp_is_shown_with_its_protocol() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run api --image=nginx; kubectl expose pod api --port=80; kubectl run front --image=nginx")
    rules = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"ports": [{"port": 53}]}]}
    cluster.create(
        {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "dns"}, "spec": rules}
    )
    assert "opens only port 53/TCP" in str(audited(cluster, cluster.explain("service/api")))


def finding(name: str, namespace: str = "default", kind: str = "Pod", **facts: str) -> Finding:
    return Finding(Severity.ERROR, (Reason(Code.EVICTION_REFUSED, (kind, namespace, name), facts),))


@pytest.mark.parametrize(
    "other",
    [
        finding("db-1"),
        finding("web-2", "shop"),
        finding("web-2", container="proxy"),
        finding("web-2", image="v2"),
        finding("web-2", kind="Job"),
    ],
)
def test_a_problem_is_told_once_for_all_replicas_and_at_most_twice_in_all(other: Finding) -> None:
    first = finding("web-1")
    assert distinct([first, finding("web-2"), other, finding("api-1")]) == [first, other]
    assert distinct([finding("web-2"), other], known=[first]) == [other]
