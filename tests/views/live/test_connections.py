"""The picture of one workload and its connections."""

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.views.live.connections import ConnectionSceneBuilder
from k8scourse.widgets import PolicyGraph
from tests.support.views.building import (
    box_named,
    cluster_after,
    labels_of,
    lines_of,
    observed,
    scene_of,
    wire_styles,
)
from tests.support.views.clusters import pods, policy
from tests.support.views.playing import assert_fits, play, wires


def center(picture: PolicyGraph) -> str:
    return picture.describe().partition(":")[0]


@pytest.fixture
def picture() -> PolicyGraph:
    cluster = Cluster(nodes=1, workspace=MemoryWorkspace())
    cluster.shell("for name in api blog db web; do kubectl run $name --image=nginx; done")
    return PolicyGraph(cluster, has_history=False, fields=["focus=db"])


def test_the_lesson_the_learner_and_a_new_policy_choose_the_workload_in_the_middle(picture):
    assert center(picture) == "db"
    assert 'data-focus="default/web"' in picture.present["scene"]
    picture.message_handlers()["focus"]({"name": "default/web"})
    play(picture, "sleep 5")
    assert center(picture) == "web"
    play(picture, policy("blog", ingress=[]))
    assert center(picture) == "blog"


@pytest.mark.parametrize("callers", [[], ["api"], ["api", "misspelled"]])
def test_an_isolated_side_has_a_door_for_each_rule_and_equal_peers_share_a_wire(picture, callers):
    play(picture, policy("db", ingress=[{"from": [pods(name)]} for name in callers]))
    assert len(wires(picture.present, "wall")) == len(callers) + 1
    assert wires(picture.present, "open") == ["Egress wall 0"]
    assert len(wires(picture.present, "broken")) == 1
    assert ("api → db is allowed" in picture.describe()) == bool(callers)


def test_a_connection_that_the_other_end_blocks_is_not_blamed_on_the_workload(picture):
    play(picture, policy("web", egress=[]))
    picture.message_handlers()["focus"]({"name": "default/db"})
    assert "web → db is blocked" in picture.describe()
    assert "isolated" not in picture.describe()
    assert "its egress" in picture.present["scene"]
    assert wires(PolicyGraph(picture.cluster, hides_causes=True, has_history=False).present, "wall") == []


@pytest.mark.slow
def test_many_workloads_and_rules_fit(picture):
    for count in (4, 8, 12):
        names = [f"pod-{number}" for number in range(count)]
        play(picture, "; ".join(f"kubectl run {name} --image=nginx" for name in names[-4:]))
        assert_fits(picture)
        play(picture, policy("db", ingress=[{"from": [pods(name)]} for name in names], egress=[]))
        assert_fits(picture)


def test_each_frame_has_the_policies_of_its_moment(picture):
    play(picture, f"kubectl create configmap early; sleep 1; {policy('db', ingress=[])}; kubectl delete netpol db")
    assert [bool(wires(step, "wall")) for step in picture.story] == [False, True, False]


@pytest.mark.parametrize(("protocol", "verdict"), [("UDP", "allowed"), ("TCP", "blocked")])
def test_dns_is_reached_over_udp(picture, protocol, verdict):
    play(picture, policy("db", egress=[{"ports": [{"port": 53, "protocol": protocol}]}]))
    assert f"db → DNS is {verdict}" in picture.describe()


def watching(script: str = "") -> tuple[ConnectionSceneBuilder, Cluster]:
    """Return a builder that has seen the Pods web and db, and the effects of a script."""
    cluster = cluster_after(f"kubectl run web --image=nginx; kubectl run db --image=nginx --port=80 --expose; {script}")
    builder = ConnectionSceneBuilder()
    observed(builder, cluster)
    scene_of(builder, cluster)
    return builder, cluster


def test_only_changed_connections_are_told_beginning_with_the_blocked_ones():
    builder, cluster = watching()
    assert observed(builder, cluster) == []
    assert observed(builder, cluster, policy("db", ingress=[])) == [
        "The network plugin now blocks web → db and Internet → db."
    ]
    [caption] = observed(builder, cluster, policy("db", ingress=[{"from": [pods("typo")]}]))
    assert caption.startswith("None of these connections changes.")
    assert observed(builder, cluster) == []
    script = f"{policy('db', ingress=[{'from': [pods('web')]}])}; {policy('web', ingress=[{'from': [pods('db')]}])}"
    assert observed(builder, cluster, script) == [
        "The network plugin now blocks Internet → web.",
        "The network plugin now allows web → db.",
    ]


@pytest.mark.parametrize(
    ("rule", "name", "ports", "words"),
    [
        ({"from": [pods("typo")]}, "run=typo", "any port", "from Pods with `run=typo` in the same namespace"),
        ({"ports": [{"port": 81, "endPort": 89}]}, "anyone", "81–89/TCP", "from anywhere on 81–89/TCP"),
        (
            {"from": [{"namespaceSelector": {}}], "ports": [{"port": "dns", "protocol": "UDP"}]},
            "all Pods",
            "dns/UDP",
            "from all Pods in any namespace on dns/UDP",
        ),
        (
            {"from": [{"namespaceSelector": {"matchLabels": {"team": "a"}}}, {"ipBlock": {"cidr": "192.0.2.0/24"}}]},
            "team=a, 192.0.2.0/24",
            "any port",
            "from all Pods in namespaces with `team=a` or `192.0.2.0/24`",
        ),
    ],
)
def test_a_rule_that_no_connection_uses_says_whom_it_would_allow(rule, name, ports, words):
    scene = scene_of(*watching(policy("db", ingress=[rule])))
    assert box_named(scene, name).relation == f"The policy db allows connections {words}."
    assert labels_of(scene) == ["Callers", ports, "Destinations"]


def test_the_most_blocked_workload_stands_between_its_callers_and_its_destinations():
    scene = scene_of(*watching(policy("web", ingress=[{"from": [pods("db")], "ports": [{"port": 80}]}])))
    assert lines_of(scene) == [
        "web: run=web, port 80",
        "Ingress is isolated: by web",
        "db: db → web is allowed",
        "Internet: Internet → web is blocked",
        "Egress is open: no policy restricts it",
        "db: web → db is allowed",
        "DNS: web → DNS is allowed",
        "Internet: web → Internet is allowed",
    ]
    assert labels_of(scene) == ["Callers", "80", "Destinations"]
    assert box_named(scene, "web").note.details[0].startswith("Internet → web is blocked on port 80.")
    assert [pair for pair, is_allowed in scene.connections.items() if not is_allowed] == [("Internet", "web")]
    assert wire_styles(scene.from_outside(lambda *_: False)) == ["allowed", "broken", "allowed"]


def test_a_blocked_connection_is_blamed_on_the_side_that_denies_it():
    builder, cluster = watching(policy("web", egress=[{}]))
    cluster.shell(policy("db", ingress=[]))
    [caption] = builder.observe(cluster)
    assert "no ingress rule" in caption.cause
    assert "egress" not in caption.cause


@pytest.mark.parametrize(
    ("rules", "verdict", "result"), [([{}], "allowed", "got through"), ([], "blocked", "timed out")]
)
def test_a_request_marks_its_own_connection_until_the_next_command(rules, verdict, result):
    namesakes = "kubectl create ns test; kubectl run web --image=nginx -n test; kubectl run db --image=nginx -n test"
    builder, cluster = watching(f"{policy('db', ingress=rules)}; {namesakes}")
    assert observed(builder, cluster, "kubectl exec web -- curl -m 1 db") == [
        f"web tried to connect to db, which is {verdict}."
    ]
    scene = scene_of(builder, cluster)
    assert {f"web: {result}, web → db is {verdict}", f"web: in test, web → db is {verdict}"} <= set(lines_of(scene))
    assert scene.connections["test/web", "default/db"] == bool(rules)
    builder.begin_story()
    assert observed(builder, cluster) == []
    assert f"web: web → db is {verdict}" in lines_of(scene_of(builder, cluster))


def test_an_addon_is_drawn_only_as_a_blocked_caller_or_behind_a_rule():
    cluster = cluster_after(
        "kubectl run db --image=nginx; kubectl create ingress db --rule=/=db:80", addons=["ingress-nginx"]
    )
    builder = ConnectionSceneBuilder()
    for script, verdicts in [
        ("", []),
        (policy("db", ingress=[], egress=[]), ["blocked"]),
        (policy("db", ingress=[{}]), ["allowed"]),
    ]:
        observed(builder, cluster, script)
        lines = lines_of(scene_of(builder, cluster))
        assert [line.split()[-1] for line in lines if line.startswith("ingress-nginx")] == verdicts


def test_a_change_is_told_at_its_own_time_although_other_pods_change_later(picture):
    start = picture.present["seconds"]
    later = "sleep 20; kubectl annotate pod web note=later; sleep 5"
    play(picture, f"kubectl annotate pod web note-; sleep 10; {policy('db', ingress=[])}; {later}")
    [change] = [step for step in picture.story if "network plugin" in step["caption"]]
    assert change["seconds"] == start + 10
    assert change is not picture.story[-1]


def test_a_policy_for_every_pod_returns_to_the_lessons_workload_unless_the_learner_has_chosen_one(picture):
    play(picture, policy("blog", egress=[]))
    assert center(picture) == "blog"
    everyone = """kubectl patch netpol blog --type=merge -p '{"spec": {"podSelector": null}}'"""
    picture.message_handlers()["focus"]({"name": "default/web"})
    play(picture, everyone)
    assert center(picture) == "web"
    play(picture, "kubectl delete netpol blog")
    assert center(picture) == "db"
