"""The picture of one workload and its connections."""

import json

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.widgets import PolicyGraph
from tests.views.live.playing import assert_fits, play, wires


def pods(name: str) -> dict:
    return {"podSelector": {"matchLabels": {"run": name}}}


def policy(name: str, **rules: list) -> str:
    spec = {**pods(name), "policyTypes": [direction.capitalize() for direction in rules], **rules}
    manifest = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name}, "spec": spec}
    return f"echo '{json.dumps(manifest)}' | kubectl apply -f -"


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
