"""What a learner leaves in the cluster or the shell does not disturb a goal's test."""

import pytest

from k8scourse.checking.answer_cluster import answer_backend
from k8scourse.kube.apiserver.storage import object_key
from tests.support.checking.contexts import context_after


@pytest.mark.parametrize(
    ("command", "is_replaced"), [("get pod client", False), ("label pod client a=b", True), ("delete pod client", True)]
)
def test_a_test_pod_is_restored_only_if_it_was_changed(command, is_replaced):
    backend = answer_backend(context_after("kubectl run client --image=nginx", f"kubectl {command}"))
    original = backend.start.view.informers.get("pods", "client", "default")["metadata"]
    backend.restore_pod("client", "default")
    restored = backend.cluster.get("pods", "client")["metadata"]
    assert restored["labels"] == original["labels"]
    assert (restored["uid"] != original["uid"]) == is_replaced


@pytest.mark.parametrize(
    ("learners", "users"), [(["test"], {"test": "bob", "test-of-yours": "ann"}), ([], {"test": "ann"})]
)
def test_only_the_learners_binding_is_renamed_to_make_room_for_that_of_a_goal(learners, users):
    bind = "kubectl create rolebinding test --clusterrole=view"
    backend = answer_backend(context_after("", f"{bind} --user=ann"))
    resource = "rolebindings.rbac.authorization.k8s.io"
    backend.learners_keys = frozenset(object_key(resource, "default", name) for name in learners)
    fork = backend.fork()
    fork.shell(f"{bind} --user=bob")
    assert {obj["metadata"]["name"]: obj["subjects"][0]["name"] for obj in fork.cluster.list(resource)} == users
