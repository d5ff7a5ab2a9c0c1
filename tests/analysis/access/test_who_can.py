"""`who_can` lists the authorized subjects and the source location of each rule."""

from k8scourse import Cluster
from k8scourse.views import access
from tests.support.analysis.policies import binding, role


def test_the_answer_names_binding_role_rule_and_line(cluster: Cluster) -> None:
    ann = access.who_can(cluster, "delete", "pods", namespace="prod").holders[0]
    assert str(ann.subject) == "user ann"
    assert ann.matches[0].binding == ("RoleBinding", "prod", "deployers")
    assert ann.matches[0].role == ("Role", "prod", "deployer")
    assert ann.matches[0].index == 0
    assert str(ann.matches[0].place) == "policy.yaml:11:16"


def test_the_line_is_that_of_the_verb(cluster: Cluster) -> None:
    found = access.who_can(cluster, "patch", "deploy", namespace="prod", name="web")
    assert str(found.holders[0].matches[0].place) == "policy.yaml:17:5"


def test_groups_and_the_superusers_are_named(cluster: Cluster) -> None:
    found = access.who_can(cluster, "delete", "pods", namespace="prod")
    assert found.subjects[:3] == ("user ann", "group devs", "group system:masters")
    assert "has full access and bypasses RBAC" in str(found)


def test_a_binding_in_one_namespace_says_nothing_about_another(cluster: Cluster) -> None:
    assert "user ann" not in access.who_can(cluster, "delete", "pods").subjects
    assert "user ann" not in access.who_can(cluster, "delete", "pods", namespace=None).subjects


def test_who_may_do_it_to_some_objects_only_is_reported_with_their_names(cluster: Cluster) -> None:
    ann = access.who_can(cluster, "get", "deploy", namespace="prod").holders[0]
    assert (str(ann.subject), ann.resource_names) == ("user ann", ("web",))
    assert "user ann" not in access.who_can(cluster, "get", "deploy", namespace="prod", name="api").subjects


def test_a_rule_of_an_aggregated_role_is_followed_to_the_role_where_it_was_written(cluster: Cluster) -> None:
    bot = next(
        one for one in access.who_can(cluster, "list", "pods", namespace="prod").holders if one.subject.name == "bot"
    )
    assert bot.matches[0].role == ("ClusterRole", "", "view")
    assert bot.matches[0].written_in == ("ClusterRole", "", "system:aggregate-to-view")


def test_a_changed_rule_has_no_line_in_the_old_manifest(cluster: Cluster) -> None:
    rules = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["delete"]}]
    cluster.patch("role", "deployer", {"rules": rules}, namespace="prod", type="merge")
    assert access.who_can(cluster, "delete", "pods", namespace="prod").holders[0].matches[0].place is None


def test_every_holder_is_really_allowed_it_and_nobody_else(cluster: Cluster) -> None:
    cluster.apply(role("wide", "{apiGroups: ['*'], resources: ['*/log', 'pods'], verbs: ['*']}", ""))
    cluster.apply(binding("ClusterRole/wide", "User/eve", ""))
    for verb, resource in [("get", "pods/log"), ("delete", "pods"), ("list", "secrets"), ("get", "nodes")]:
        found = access.who_can(cluster, verb, resource, namespace="prod").subjects
        for user in ("ann", "eve", "system:serviceaccount:prod:bot"):
            can = bool(cluster.can_i(verb, resource, user=user, namespace="prod"))
            assert can == (str(access.parse_subject(user)) in found), (verb, resource, user)


def test_the_answer_shows_as_text_table_and_page(cluster: Cluster) -> None:
    found = access.who_can(cluster, "delete", "pods", namespace="prod")
    assert str(found).startswith(
        "Who can delete pods in namespace prod:\n  user ann\n    RoleBinding prod/deployers -> "
    )
    assert found.to_table()[1][0] == "user ann"
    assert 'aria-label="Who can delete pods in namespace prod"' in found._repr_html_()
    assert found.to_dict()["holders"][0]["matches"][0]["rule"] == 1
