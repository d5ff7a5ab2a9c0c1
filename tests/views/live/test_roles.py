"""The picture of roles."""

import pytest

from k8scourse import Cluster
from k8scourse.views.live.diagram import Match
from k8scourse.views.live.roles import RoleSceneBuilder
from k8scourse.widgets import RoleGraph
from tests.support.views.building import (
    box_named,
    cluster_after,
    lines_of,
    observed,
    scene_of,
    wire_styles,
)
from tests.support.views.playing import assert_fits, line_of, play, wires

ROLE = "kubectl create role reader --verb=list --resource=deployments"
BINDING = "kubectl create rolebinding readers --role=reader --user=ann"
REQUEST = "kubectl get deployments --as=ann"
CORE_GROUP = (
    """kubectl patch role reader --type=json -p '[{"op": "add", "path": "/rules/0/apiGroups", "value": [""]}]'"""
)


@pytest.fixture
def picture() -> RoleGraph:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create namespace shop")
    return RoleGraph(cluster, has_history=False)


@pytest.mark.parametrize(
    ("script", "link", "fact"),
    [
        (ROLE, "subject", "No binding"),
        (f"{ROLE}; {BINDING.replace('--user', '--group')}", "subject", "as a Group"),
        (f"{ROLE} -n shop; {BINDING}", "role", "does not exist"),
        (f"{ROLE.replace('list', 'get')}; {BINDING}", "target", "verbs [get] lack list"),
        (f"{ROLE.replace('deployments', 'replicasets')}; {BINDING}", "target", "lack deployments"),
        (f"{ROLE}; {BINDING}; {CORE_GROUP}", "target", "lack apps"),
        (f"{ROLE} --resource-name=web; {BINDING}", "target", "resourceNames [web] lack"),
        (f"{ROLE} -n shop; {BINDING} -n shop", "target", "only in shop"),
    ],
)
def test_exactly_the_link_that_fails_is_marked_unless_it_is_to_be_found(picture, script, link, fact):
    play(picture, f"{script}; {REQUEST}")
    assert "Forbidden" in line_of(picture, "May ann")
    assert wires(picture.present, "broken") == [link]
    assert fact in picture.describe()
    assert_fits(picture)
    diagnosis = RoleGraph(picture.cluster, has_history=False, hides_causes=True)
    assert wires(diagnosis.present, "broken") == ["target"]
    assert "reader" not in diagnosis.present["scene"]


def test_the_last_request_is_asked_again_when_the_roles_change(picture):
    play(picture, REQUEST)
    play(picture, f"{ROLE}; {BINDING}")
    assert "Now allowed" in line_of(picture, "May ann")
    assert wires(picture.present, "allowed") == ["subject", "role", "target"]


def test_a_fork_of_the_cluster_shows_the_request_that_a_test_has_sent(picture):
    play(picture, f"{ROLE}; {BINDING}; {CORE_GROUP}; {REQUEST}")
    assert "lack apps" in RoleGraph(picture.cluster.fork()).describe()


def test_a_binding_to_a_role_in_another_namespace_leads_nowhere(picture):
    play(picture, f"kubectl run web --image=nginx; {ROLE}; {BINDING} -n shop")
    assert picture.describe().splitlines() == [
        "Namespace default",
        "No binding",
        "Role reader: list: deployments.apps",
        "Namespace shop",
        "ann: User",
        "RoleBinding readers",
        "Role reader: does not exist",
    ]
    assert not any("scheduler" in step["caption"] for step in picture.story)
    details = picture.message_handlers()["details"]
    assert "can-i --list --as=ann" in details({"key": "User//ann"})["html"]
    assert "kubectl describe rolebinding readers -n shop" in details({"key": "RoleBinding/shop/readers"})["html"]


def test_the_roles_of_addons_are_left_out():
    assert RoleGraph(Cluster(nodes=1, addons=["keda", "ingress-nginx"])).describe() == ""


def test_a_pod_leads_to_the_role_of_its_service_account(picture):
    script = """
        kubectl create serviceaccount installer
        kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:installer
        kubectl run plain --image=nginx
        kubectl run borrow --image=nginx --overrides='{"spec": {"serviceAccountName": "installer"}}'
    """
    play(picture, script + REQUEST)
    assert "borrow → installer → ClusterRole cluster-admin" in line_of(picture, "Also: Pod")


def test_many_bindings_fit(picture):
    for name in "abcde":
        play(picture, f"kubectl create ns {name}; kubectl create rolebinding r -n {name} --clusterrole=view --user=ann")
        assert_fits(picture)
    play(picture, REQUEST)
    assert_fits(picture)


def scene_after(script: str):
    cluster = cluster_after(script)
    builder = RoleSceneBuilder()
    observed(builder, cluster)
    return scene_of(builder, cluster)


def test_each_request_is_told_once_with_its_subject_its_object_and_its_scope():
    cluster = cluster_after(f"{ROLE}; {BINDING}")
    builder = RoleSceneBuilder()
    logs = "kubectl auth can-i get pods/web --subresource=log --as=system:serviceaccount:shop:bot"
    assert observed(builder, cluster, f"{REQUEST}; {REQUEST}; {REQUEST} -A; {logs}") == [
        "The API server allows the user ann to list deployments.apps in default.",
        "The API server forbids the user ann to list deployments.apps cluster-wide.",
        "The API server forbids the ServiceAccount shop:bot to get pods/log web in default.",
    ]
    assert observed(builder, cluster) == []
    assert lines_of(scene_of(builder, cluster)) == [
        "May bot get pods/log “web” in default? Forbidden",
        "bot: ServiceAccount, in shop",
        "pods: /log, web, API: core",
        "Namespace default",
        "No binding: gives a role, to bot",
        "Also: ann → Role reader, in default",
    ]
    assert observed(builder.fork(), cluster, "kubectl get pods --as=bob") == []


@pytest.mark.parametrize(
    ("kind", "boundaries"),
    [
        ("RoleBinding", ["Namespace default", "Shared by all namespaces"]),
        ("ClusterRoleBinding", ["Cluster-wide", "Namespace default"]),
    ],
)
def test_a_group_reaches_a_cluster_role_through_either_kind_of_binding(kind, boundaries):
    scene = scene_after(
        f"kubectl create {kind.lower()} team --clusterrole=view --user=bob --group=devs; {REQUEST} --as-group=devs"
    )
    assert lines_of(scene)[:-1] == [
        "May ann list deployments in default? Allowed",
        "ann: User in group, devs",
        "deployments: API: apps",
        *boundaries,
        f"{kind} team: group devs",
    ]
    assert box_named(scene, "view").rows[0] == Match("verbs", "list, get, watch", "list", True)
    assert wire_styles(scene) == ["allowed"] * 3
    assert wire_styles(scene.from_outside(lambda *_: False)) == ["plain", "allowed"]


def test_a_service_account_of_another_namespace_breaks_the_first_link():
    binding = "kubectl create rolebinding readers --role=reader --user=bob --serviceaccount=shop:bot"
    scene = scene_after(f"{ROLE}; {binding}; kubectl get deployments --as=system:serviceaccount:default:bot")
    assert box_named(scene, "readers").text == "RoleBinding readers: names bot, in shop, not default"
    assert wire_styles(scene) == ["broken", "faint", "faint"]


def test_the_closest_role_is_compared_by_its_rule_for_the_same_resource():
    rule = '{"apiGroups": ["apps"], "resources": ["deployments"], "verbs": ["get"]}'
    scene = scene_after(f"""kubectl create role near --verb=list --resource=replicasets
        kubectl patch role near --type=json -p '[{{"op": "add", "path": "/rules/-", "value": {rule}}}]'
        for name in a b; do kubectl create role $name --verb=delete --resource=pods; done; {REQUEST}""")
    assert [match.key for match in box_named(scene, "near").rows if not match.fits] == ["verbs"]
    assert lines_of(scene)[-2:] == ["Also: Role b has no binding", "Also: Role a has no binding"]


def test_the_overview_draws_the_latest_three_bindings_and_marks_a_missing_account():
    scene = scene_after(f"""{ROLE} --resource-name=web; kubectl create serviceaccount bot
        kubectl create rolebinding a --role=typo --user=old
        kubectl create rolebinding b --role=reader --user=ann --serviceaccount=keda:agent
        kubectl create rolebinding c --role=reader --serviceaccount=default:bot
        kubectl create rolebinding d --role=reader --serviceaccount=shop:bot""")
    assert lines_of(scene)[1::3] == [
        "ann: User, and agent",
        "bot: ServiceAccount, in default",
        "bot: in shop, does not exist",
        "Also: old → Role typo (missing), in default",
    ]
    assert lines_of(scene)[3] == "Role reader: list: deployments.apps named web"
    assert scene.from_outside(lambda *_: False).is_empty
