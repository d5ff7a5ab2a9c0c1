"""`cluster.explain` accepts a Forbidden error in its original form."""

import pytest

from k8scourse import ApiError, Cluster
from k8scourse.kube.machinery.reasons import Code
from tests.support.analysis.policies import POLICY


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=1)
    made.apply(POLICY, source="policy.yaml")
    return made


def test_kubectls_output_is_explained_by_the_binding_and_its_rule(cluster: Cluster) -> None:
    found = cluster.explain(cluster.kubectl("get pods -n prod", user="ann", groups=()))
    assert found.headline.startswith("No: ann cannot list pods in namespace prod.")
    assert found.findings[0].has(Code.VERB_NOT_COVERED)
    assert (found.steps[0].component, str(found.steps[0].place)) == ("RoleBinding prod/deployers", "policy.yaml:9:3")
    assert '"list" is not one of its verbs (get, delete)' in found.steps[0].text


def test_an_account_of_the_same_name_elsewhere_is_distinguished(cluster: Cluster) -> None:
    cluster.kubectl("create role looker -n prod --verb=list --resource=pods")
    cluster.kubectl("create rolebinding looker -n prod --role=looker --serviceaccount=default:pipeline")
    refused = cluster.kubectl("get pods -n prod", user="system:serviceaccount:ci:pipeline")
    said = [step.text for step in cluster.explain(refused).steps if step.component == "RoleBinding prod/looker"]
    assert said == ["Role prod/looker, rule 1: would allow it, but applies to ServiceAccount default/pipeline"]


def test_so_is_an_error(cluster: Cluster) -> None:
    with pytest.raises(ApiError) as refused:
        cluster.delete("deployment", "web", namespace="prod", user="ann", groups=())
    assert "cannot delete deployments.apps" in cluster.explain(refused.value).headline


def test_other_errors_are_not_attributed_to_permissions(cluster: Cluster) -> None:
    assert '"ghost" not found' in cluster.explain(cluster.kubectl("get pod ghost")).headline
    with pytest.raises(ApiError, match="expected a Forbidden message"):
        cluster.explain(cluster.kubectl("get pods"))
