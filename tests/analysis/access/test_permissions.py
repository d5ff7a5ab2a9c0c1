"""Explanations of authorization decisions."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.access.permissions import BindingCheck, Permission
from k8scourse.kube.machinery.reasons import Code
from k8scourse.views import access
from tests.support.analysis.policies import binding, role


def trial_of(permission: Permission, name: str) -> BindingCheck:
    """The trial of one binding."""
    return next(trial for trial in permission.trials if trial.binding[2] == name)


@pytest.mark.parametrize(
    ("verb", "resource", "name", "failed", "text"),
    [
        ("list", "pods", "", "verb", '"list" is not one of its verbs (get, delete)'),
        ("get", "pods/log", "", "resource", "pods does not cover pods/log"),
        ("patch", "deploy", "api", "name", '"api" is not among web'),
        ("get", "secrets", "", "resource", "secrets is not one of its resources (pods)"),
        ("delete", "pods", "", "", "allows it"),
    ],
)
def test_the_first_failing_test_is_that_of_the_nearest_rule(
    cluster: Cluster, verb: str, resource: str, name: str, failed: str, text: str
) -> None:
    answer = cluster.can_i(verb, resource, user="ann", namespace="prod", name=name)
    trial = trial_of(answer, "deployers")
    assert bool(answer) == (not failed)
    assert trial.failed == failed
    assert text in trial.text


def test_a_binding_elsewhere_fails_at_its_scope(cluster: Cluster) -> None:
    trial = trial_of(cluster.can_i("delete", "pods", user="ann"), "deployers")
    assert (trial.failed, trial.index) == ("scope", None)


def test_a_role_binding_never_allows_what_has_no_namespace(cluster: Cluster) -> None:
    cluster.apply(role("nodes", "{apiGroups: [''], resources: [nodes], verbs: [list]}", ""))
    cluster.apply(binding("ClusterRole/nodes", "User/ann"))
    answer = cluster.can_i("list", "nodes", user="ann", namespace="prod")
    assert not answer
    assert trial_of(answer, "nodes-ann").failed == "scope"


def test_a_missing_role_is_the_reason(cluster: Cluster) -> None:
    cluster.apply(binding("Role/gone", "User/ann"))
    assert trial_of(cluster.can_i("list", "pods", user="ann", namespace="prod"), "gone-ann").failed == "role"


def test_a_binding_of_others_that_would_do_is_shown(cluster: Cluster) -> None:
    trial = trial_of(cluster.can_i("list", "pods", user="ann", namespace="prod"), "viewers")
    assert trial.failed == "subject"
    assert "would allow it, but applies to ServiceAccount bot" in trial.text


def test_members_of_a_group_have_its_permissions(cluster: Cluster) -> None:
    assert cluster.can_i("delete", "pods", user="joe", groups=("devs",), namespace="prod")
    assert not cluster.can_i("delete", "pods", user="joe", namespace="prod")


def test_without_a_user_the_administrator_is_asked_about() -> None:
    assert Cluster(nodes=0).can_i("educate", "dolphins")


def test_only_a_denial_has_a_cause(cluster: Cluster) -> None:
    cause = access.why(cluster, "list", "pods", user="ann", namespace="prod").cause
    assert cause is not None
    assert cause.code == Code.VERB_NOT_COVERED
    assert access.why(cluster, "delete", "pods", user="ann", namespace="prod").cause is None


def test_a_rejection_of_kubectl_is_explained(cluster: Cluster) -> None:
    output = cluster.kubectl("get pods/web -n prod -o yaml --as=system:serviceaccount:default:x")
    answer = access.why_denied(cluster, output)
    assert (answer.user, answer.question) == ("system:serviceaccount:default:x", 'get pods "web" in namespace prod')
    assert answer.cause


def test_other_messages_are_not_parsed_as_forbidden_errors(cluster: Cluster) -> None:
    with pytest.raises(ValueError, match="expected a Forbidden message"):
        access.why_denied(cluster, 'Error from server (NotFound): pods "web" not found')


def test_a_rejected_path_is_explained(cluster: Cluster) -> None:
    answer = access.why_denied(cluster, 'forbidden: User "ann" cannot get path "/metrics"')
    assert answer.question == "get /metrics"
    assert not answer


def test_a_misspelt_resource_is_corrected_and_no_role_is_blamed() -> None:
    answer = access.why(Cluster(nodes=0), "get", "podz", user="bob")
    assert str(answer).startswith('the resource "podz" does not exist; did you mean pods?\nNo: bob cannot get podz')
    assert answer.cause is None
    assert answer._repr_html_().index("did you mean pods") < answer._repr_html_().index("No: bob")
