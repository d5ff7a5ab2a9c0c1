"""Feedback mentions the problems of the object in question, and of no other."""

import pytest

from k8scourse.analysis.explain.health import describe_pod, object_problems
from tests.support.checking.answers import started

SETUP = "kubectl run web --image=nginx; kubectl run web --image=nginx:1.277 -n kube-public"


@pytest.mark.parametrize(("namespace", "is_broken"), [("default", False), ("kube-public", True), ("missing", False)])
def test_only_the_broken_one_of_two_namesakes_has_a_problem(namespace, is_broken):
    cluster = started(SETUP).fork()
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": namespace}}
    assert bool(object_problems(cluster, pod)) == is_broken
    assert ("1.277" in describe_pod(cluster, namespace, "web")) == is_broken


def test_a_wrong_api_group_does_not_hide_a_wrong_resource():
    cluster = started().fork()
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "reader"}}
    cluster.create({**role, "rules": [{"apiGroups": ["core"], "resources": ["podz"], "verbs": ["get"]}]})
    [finding] = object_problems(cluster, role)
    assert "core" in finding.text
    assert "podz" in finding.text
