"""A story names who acted, in causal order, and ends in the present state."""

import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse import Cluster
from k8scourse.views.live.drawing import to_text
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import MAX_STEPS, Step, before_last_command, objects_at, steps_since
from k8scourse.widgets.panels import find_panels
from tests.support.views.building import (
    unmarked,
)
from tests.support.views.playing import assert_in_order, play

COMMANDS = [
    "kubectl delete pods --all",
    "kubectl drain n1 --force; kubectl uncordon n1",
    "kubectl expose deployment web --port=80",
    "kubectl rollout restart deployment web",
    "kubectl run crash --image=busybox -- false",
    "kubectl scale deployment web --replicas=6",
    "kubectl taint node n2 a:NoExecute",
    "kubectl delete deployment web",
    "etcdctl put note text",
    "sleep 40",
]


def story(script: str) -> tuple[Cluster, list[Step]]:
    cluster = Cluster(nodes=2, start_delays=True)
    cluster.shell("kubectl create deployment web --image=nginx --replicas=3; sleep 10")
    revision = cluster.revision
    cluster.shell(script)
    return cluster, steps_since(cluster, revision, SceneBuilder())


def actors(steps: list[Step]) -> list[str]:
    return [re.findall(r"\*\*(.+?)\*\*", step.caption)[0] for step in steps]


def test_a_repair_shows_the_pods_go_and_their_replacements_arrive():
    _, steps = story("kubectl delete pods --all; sleep 5")
    assert actors(steps) == ["You", "kubelet", "ReplicaSet controller", "scheduler", "kubelet"]
    scenes = [SceneBuilder().scene(step.objects, {}) for step in steps]
    assert [len(scene.unscheduled) for scene in scenes] == [0, 0, 3, 0, 0]
    assert [sum(badge.is_ready for badge in scene.owners[0].badges) for scene in scenes] == [0, 0, 0, 0, 3]


def test_a_rollout_never_shows_fewer_ready_pods_than_it_had():
    _, steps = story("kubectl set image deployment/web nginx=httpd; sleep 30")
    owners = [SceneBuilder().scene(step.objects, {}).owners[0] for step in steps]
    assert {sum(badge.is_ready for badge in owner.badges) for owner in owners} == {3, 4}


@pytest.mark.parametrize(
    ("script", "actor"),
    [
        ("kubectl create quota q --hard=pods=3; kubectl scale deploy web --replicas=4", "ReplicaSet controller"),
        ("kubectl cordon n1 n2; kubectl run late --image=nginx", "scheduler"),
    ],
)
def test_a_story_ends_with_the_component_that_cannot_go_on(script, actor):
    assert actors(story(script)[1])[-1] == actor


@pytest.mark.slow
@settings(max_examples=25)
@given(st.lists(st.sampled_from(COMMANDS), max_size=5))
def test_any_story_is_short_and_ends_in_the_present(commands):
    cluster, steps = story("\n".join(["kubectl create configmap first", *commands]))
    assert len(steps) <= MAX_STEPS
    assert [step.time for step in steps] == sorted(step.time for step in steps)
    told, present = (
        to_text(SceneBuilder().scene(objects, {}))
        for objects in (steps[-1].objects, SceneBuilder().objects_of(cluster))
    )
    assert sorted(told.splitlines()) == sorted(present.splitlines())


def test_a_long_story_skips_no_cause_of_a_failure():
    cluster = Cluster(nodes=1)
    revision = cluster.revision
    for number in range(2 * MAX_STEPS):
        cluster.shell(f"kubectl create configmap c{number}; sleep 1")
        if number in (5, 9):
            cluster.kubectl(f"run p{number} --image=nginx:1.27{number}")
    steps = steps_since(cluster, revision, SceneBuilder())
    causes = " ".join(step.cause for step in steps)
    assert "nginx:1.275" in causes and "nginx:1.279" in causes
    assert len(steps) <= MAX_STEPS
    assert steps[-1].objects.items() >= SceneBuilder().objects_of(cluster).items()


def test_a_plain_story_names_no_component() -> None:
    cluster = Cluster(nodes=2, start_delays=True)
    [panel] = find_panels(["Cluster+plain"]).values()
    script = "kubectl create deployment web --image=nginx:none; sleep 20"
    captions = play(panel(cluster), script)
    assert_in_order(captions, "Kubernetes counted too few Pods", "The node cannot pull the image")
    assert not re.search("kubelet|scheduler|controller|ReplicaSet", captions)


def test_requests_of_one_moment_share_a_step_and_each_step_highlights_its_actor():
    _, steps = story(
        "kubectl create cm a; kubectl create cm b; sleep 1; kubectl cordon n1; kubectl run c --image=nginx; sleep 5"
    )
    assert unmarked(steps[0].caption) == "You created the ConfigMap a and the ConfigMap b."
    assert [(step.keys, step.is_command) for step in steps[2:]] == [
        (["Pod/default/c", "Program//kubectl"], True),
        (["Pod/default/c", "Program//kube-scheduler"], False),
        (["Pod/default/c", "Program//kubelet of n2"], False),
    ]
    assert [step.is_main for step in (steps[2], steps[-1])] == [True, False]
    assert ["Pod/default/c" in step.objects for step in steps[:3]] == [False, False, True]


def test_a_cause_is_given_once_and_again_after_a_new_command():
    cluster = Cluster(nodes=2)
    revision = cluster.revision
    cluster.shell("kubectl cordon n1; sleep 1; kubectl cordon n2")
    first, second = steps_since(cluster, revision, SceneBuilder())
    assert first.cause and not second.cause
    assert steps_since(cluster, revision, SceneBuilder(), told=[first.cause])[0].cause == first.cause


@pytest.mark.parametrize(("count", "fourth"), [(MAX_STEPS, "ConfigMap/default/c3"), (MAX_STEPS + 1, "")])
def test_only_a_story_that_is_too_long_skips_its_middle(count, fourth):
    cluster = Cluster(nodes=1)
    revision = cluster.revision
    cluster.shell("; sleep 1; ".join(f"kubectl create configmap c{number}" for number in range(count)))
    keys = [f"ConfigMap/default/c{number}" for number in range(count)]
    assert [step.keys[0] for step in steps_since(cluster, revision, SceneBuilder())] == [*keys[:3], fourth, *keys[-8:]]


def test_the_last_command_and_an_earlier_moment_are_found_in_the_history():
    cluster = Cluster(nodes=1, start_delays=True)
    assert before_last_command(cluster) == cluster.revision
    start = cluster.now
    cluster.shell("kubectl create cm a; sleep 1")
    revision = cluster.revision
    cluster.shell("kubectl delete cm a; kubectl run b --image=nginx; sleep 5; kubectl create cm c -n kube-system")
    assert before_last_command(cluster) == revision
    earlier = objects_at(cluster, SceneBuilder(), cluster.view.initial_revision, start)
    assert "ConfigMap/default/a" in earlier
    assert "Pod/default/b" not in earlier
