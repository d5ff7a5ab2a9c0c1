"""The expectations that follow from an exam's healthy objects."""

import pytest

from k8scourse.tasks.exams.requirements import grants, guards, readiness


def make(kind, namespace="shop", **fields):
    return {"kind": kind, "metadata": {"name": "a", "namespace": namespace}, **fields}


def test_only_workloads_that_keep_running_must_be_ready():
    idle = [make("Pod", spec={"restartPolicy": "Never"}), make("Deployment", spec={"replicas": 0}), make("Job")]
    target = {"kind": "Deployment", "name": "a", "namespace": "shop"}
    assert list(readiness([*idle, make("Pod", spec={}), make("Deployment", spec={"replicas": 3})])) == [
        {"condition": {**target, "kind": "Pod", "type": "Ready"}},
        {"field": {**target, "path": "status.readyReplicas", "greater_than": 2}},
        {"field": {**target, "path": "status.updatedReplicas", "greater_than": 2}},
        {"field": {**target, "path": "status.unavailableReplicas", "absent": True}},
    ]


@pytest.mark.parametrize(
    ("fault", "free"),
    [(None, []), ({"set": {"a": 1}, "unset": ["b"]}, ["a", "b"]), ({"set": {"a": 1}, "operator": "port"}, [])],
)
def test_only_an_instructors_own_fault_frees_its_fields(fault, free):
    [guard] = guards({"objects": []}, fault, [], [])
    assert guard["same_application"]["free_fields"] == free


def test_a_goal_does_not_judge_the_policies_of_other_goals():
    dns = [{"ports": [{"port": 53}]}]
    own = make("NetworkPolicy", "own", spec={"egress": dns})
    shared = make("NetworkPolicy", "shared", spec={"policyTypes": ["Egress"]})
    _, guard = guards({"objects": [own]}, None, [shared], [make("NetworkPolicy", "other", spec={})])
    assert guard["connections"]["permitted"] == [
        {"namespace": "own", "podSelector": {}, "ingress": [], "egress": dns},
        {"namespace": "shared", "podSelector": {}, "egress": []},
        {"namespace": "other", "podSelector": {}, "ingress": [{}]},
    ]


def test_a_binding_grants_the_role_of_its_own_namespace():
    objects = [
        make("Role", "other", rules=["foreign"]),
        make("Role", rules=["own"]),
        make("RoleBinding", roleRef={"kind": "Role", "name": "a"}, subjects=[{"kind": "ServiceAccount", "name": "ci"}]),
        make(
            "ClusterRoleBinding",
            roleRef={"kind": "ClusterRole", "name": "view"},
            subjects=[{"kind": "Group", "name": "dev"}],
        ),
    ]
    assert list(grants(objects)) == [
        {"subject": "service account shop/ci", "namespaces": ["shop"], "rules": ["own"]},
        {"subject": "group dev", "cluster_role": "view"},
    ]
