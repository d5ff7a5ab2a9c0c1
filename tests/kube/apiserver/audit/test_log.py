"""The content of the audit log. Source: kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/filters/audit_test.go"""

import json
from typing import Any

import pytest

from k8scourse.api import Cluster

MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "m"}, "data": {"a": "1"}}


@pytest.fixture
def cluster() -> Cluster:
    return Cluster(nodes=0)


def kept(level: str, **rule: Any) -> dict[str, Any]:
    """A policy that keeps this much of what happens to ConfigMaps."""
    rules = [{"level": level, "resources": [{"resources": ["configmaps"]}], **rule}]
    return {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": rules}


def test_the_audit_log_is_off_by_default(cluster: Cluster):
    cluster.create(MAP)
    assert len(cluster.audit_log) == 0


def test_a_request_is_reported_when_it_comes_and_when_it_is_answered(cluster: Cluster):
    cluster.audit(kept("Metadata"))
    cluster.create(MAP)
    received, complete = cluster.audit_log
    assert (received["stage"], complete["stage"]) == ("RequestReceived", "ResponseComplete")
    assert received["auditID"] == complete["auditID"]
    assert "responseStatus" not in received
    assert complete["verb"] == "create"
    assert complete["objectRef"] == {"resource": "configmaps", "namespace": "default", "name": "m", "apiVersion": "v1"}
    assert complete["responseStatus"] == {"metadata": {}, "code": 201}
    assert "requestObject" not in complete


def test_a_watch_and_an_exec_are_also_reported_when_the_answer_begins(cluster: Cluster):
    cluster.audit(kept("Metadata", omitStages=["RequestReceived"]))
    cluster.kubectl("get configmaps --watch --request-timeout=1s")
    stages = [(event["verb"], event["stage"]) for event in cluster.audit_log]
    assert stages[-2:] == [("watch", "ResponseStarted"), ("watch", "ResponseComplete")]


def test_levels_say_whether_bodies_are_kept(cluster: Cluster):
    for number, (level, request, response) in enumerate(
        [("None", None, None), ("Metadata", False, False), ("Request", True, False), ("RequestResponse", True, True)]
    ):
        cluster.audit(kept(level))
        cluster.create({**MAP, "metadata": {"name": f"m{number}"}})
        last = cluster.audit_log[-1] if len(cluster.audit_log) else {}
        assert ("requestObject" in last, "responseObject" in last) == (bool(request), bool(response)), level


def test_the_decision_and_its_reason_are_annotations(cluster: Cluster):
    cluster.kubectl("create clusterrolebinding v --clusterrole=view --user=ann")
    cluster.audit(kept("Metadata", omitStages=["RequestReceived"]))
    cluster.kubectl("get configmaps", user="ann")
    cluster.kubectl("delete configmap kube-root-ca.crt", user="ann")
    allowed, forbidden = (event["annotations"] for event in cluster.audit_log)
    assert allowed == {
        "authorization.k8s.io/decision": "allow",
        "authorization.k8s.io/reason": 'RBAC: allowed by ClusterRoleBinding "v" of ClusterRole "view" to User "ann"',
    }
    assert forbidden["authorization.k8s.io/decision"] == "forbid"
    assert cluster.audit_log[-1]["responseStatus"]["code"] == 403


def test_an_impersonating_user_is_still_logged(cluster: Cluster):
    cluster.audit(kept("Metadata"))
    cluster.kubectl("get configmaps --as=ann --as-group=devs")
    event = cluster.audit_log[-1]
    assert event["user"]["username"] == "kubernetes-admin"
    assert event["impersonatedUser"] == {"username": "ann", "groups": ["devs", "system:authenticated"]}
    assert event["authenticationMetadata"] == {"impersonationConstraint": "impersonate:user-info"}


def test_a_bad_token_leaves_one_event_without_a_user(cluster: Cluster):
    cluster.audit()
    cluster.kubectl("get configmaps --token=abc")
    (event,) = cluster.audit_log
    assert (event["stage"], event["user"], event["responseStatus"]["code"]) == ("ResponseStarted", {}, 401)


def test_the_token_that_was_issued_can_be_found_again_where_it_is_used(cluster: Cluster):
    cluster.audit()
    token = cluster.kubectl("create token default").stdout
    cluster.kubectl("get configmaps", user="x")
    cluster.kubectl(f"get configmaps --token={token}")
    issued = [
        event["annotations"].get("authentication.kubernetes.io/issued-credential-id") for event in cluster.audit_log
    ]
    used = cluster.audit_log[-1]["user"]["extra"]["authentication.kubernetes.io/credential-id"]
    assert used == [one for one in issued if one]


def test_the_text_of_the_log_is_json_line_by_line(cluster: Cluster):
    cluster.audit()
    cluster.create(MAP)
    assert [json.loads(line) for line in str(cluster.audit_log).splitlines()] == list(cluster.audit_log)


def test_a_fork_goes_on_with_a_log_of_its_own(cluster: Cluster):
    cluster.audit()
    cluster.create(MAP)
    fork, before = cluster.fork(), len(cluster.audit_log)
    fork.delete("configmap", "m")
    assert (len(cluster.audit_log), len(fork.audit_log)) == (before, before + 1)
