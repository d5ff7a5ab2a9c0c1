"""The permissions and explanations that the RBAC widgets show."""

import pytest

from k8scourse import Cluster
from k8scourse.widgets import AccessMatrix, EscalationGraph, WhoCan
from k8scourse.widgets.base import update_all
from tests.support.analysis.policies import POLICY, binding


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=1)
    made.apply(POLICY, source="policy.yaml")
    return made


def test_the_text_forms_are_stable(cluster: Cluster) -> None:
    assert repr(AccessMatrix(cluster, namespace="prod")) == "<AccessMatrix namespace prod, 3 subjects>"
    assert repr(AccessMatrix(cluster, "ann", namespace=None)) == "<AccessMatrix whole cluster, 1 subject>"
    assert repr(WhoCan(cluster, "get", "deploy", namespace="prod")) == (
        "<WhoCan get deployments.apps in namespace prod: user ann, group devs, service account prod/bot>"
    )


def test_the_chosen_cell_shows_binding_role_rule_and_line(cluster: Cluster) -> None:
    matrix = AccessMatrix(cluster, namespace="prod", cell=("ann", "delete", "pods"))
    chain = ["RoleBinding prod/deployers", "Role prod/deployer", "1: get, delete on pods", "policy.yaml:11:16"]
    assert "".join(f"<td>{part}</td>" for part in chain) in matrix.answer
    matrix._handle_cell_selection({"row": "user ann pods", "column": "list"})
    assert "ann cannot list pods in namespace prod." in matrix.answer
    matrix._handle_cell_selection({"row": "user ann pods/log", "column": "list"})
    assert "list is not supported by pods/log" in matrix.answer


def test_a_cell_is_named_as_kubectl_names_resources(cluster: Cluster) -> None:
    matrix = AccessMatrix(cluster, namespace="prod", cell=("ann", "patch", "deploy"))
    assert matrix.chosen == ["user ann deployments.apps", "patch"]
    assert "user ann, only web" in matrix.answer


def test_the_matrix_shows_what_its_fields_ask_for(cluster: Cluster) -> None:
    matrix = AccessMatrix(cluster, namespace="prod")
    matrix._handle_form_change({"namespace": "prod", "who": "group devs", "resources": "secrets"})
    assert matrix.summary.startswith("1 subject, 1 row.")
    assert 'data-row="group devs secrets"' in matrix.html
    matrix._handle_form_change({"namespace": "", "who": "", "resources": ""})
    assert repr(matrix) == "<AccessMatrix whole cluster, 3 subjects>"


@pytest.mark.slow
def test_the_matrix_follows_the_cluster(cluster: Cluster) -> None:
    matrix = AccessMatrix(cluster, namespace="prod")
    cluster.apply(binding("ClusterRole/edit", "User/kim"))
    update_all()
    assert "user kim" in matrix.html
    assert ["user kim", "user kim"] in matrix.fields[1]["options"]


def test_who_can_follows_the_cluster(cluster: Cluster) -> None:
    widget = WhoCan(cluster, "delete", "pods", namespace="prod")
    cluster.kubectl("create rolebinding kims -n prod --role=deployer --user=kim")
    update_all()
    assert "user kim" in widget.get_state()["summary"]


def test_who_can_explains_a_missing_permission(cluster: Cluster) -> None:
    widget = WhoCan(cluster, "delete", "pods", namespace="prod", user="service account prod/bot")
    assert widget.summary == "user ann, group devs can delete pods in namespace prod."
    assert "system:serviceaccount:prod:bot cannot delete pods" in widget.answer
    assert "but not `delete`" in widget.describe()


def test_who_can_asks_for_a_single_name(cluster: Cluster) -> None:
    widget = WhoCan(cluster, "patch", "deployments", namespace="prod", name="web")
    assert widget.summary.startswith("user ann, group devs can patch")
    widget._handle_form_change({"name": "api"})
    assert widget.summary.startswith("Only administrators and system components can patch")


def test_words_that_mean_nothing_are_reported_not_raised(cluster: Cluster) -> None:
    widget = WhoCan(cluster)
    widget._handle_form_change({"verb": "exec", "user": "service account bot"})
    assert "use create on pods/exec" in widget.answer
    assert "has no namespace" in widget.answer


def test_for_a_misspelt_resource_the_correction_comes_first(cluster: Cluster) -> None:
    widget = WhoCan(cluster, "get", "podz", namespace="prod", user="ann")
    assert widget.answer_first
    assert widget.answer == "<p>the resource &quot;podz&quot; does not exist; did you mean pods?</p>"
    assert widget.static_html().startswith(widget.answer)
    assert widget.describe().startswith('the resource "podz" does not exist; did you mean pods?\n')


@pytest.mark.parametrize(
    ("widget_type", "search"),
    [
        (EscalationGraph, "k8scourse.widgets.escalation_graph.who_could_become_admin"),
        (AccessMatrix, "k8scourse.views.access.matrix"),
    ],
)
def test_a_widget_searches_again_only_after_a_change_that_matters(widget_type, search, monkeypatch):
    cluster = Cluster(nodes=1)
    widget = widget_type(cluster)
    with monkeypatch.context() as patch:
        patch.delattr(search)
        cluster.kubectl("create configmap unrelated")
        cluster.run("1m")
        widget.refresh()
    cluster.kubectl("create clusterrolebinding ann --clusterrole=cluster-admin --user=ann")
    widget.refresh()
    assert "ann" in widget.describe()
    widget.close()
