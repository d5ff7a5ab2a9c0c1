"""The command that a click offers is about the selected object."""

import html

import pytest

from k8scourse import Cluster
from k8scourse.views.live.details import details
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.scene import Card, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from tests.support.views.reading import texts, values


@pytest.mark.parametrize(
    ("current_namespace", "key", "command"),
    [
        ("default", "ConfigMap/default/colors", "describe configmap colors"),
        ("default", "ConfigMap/shop/colors", "describe configmap colors -n shop"),
        ("shop", "ConfigMap/default/colors", "describe configmap colors -n default"),
        ("shop", "Node//n1", "describe node n1"),
        ("default", "User//Ann Lee", "auth can-i --list --as='Ann Lee'"),
        ("default", "Group//support", "auth can-i --list --as=someone --as-group=support"),
    ],
)
def test_the_offered_command_finds_its_subject_from_any_namespace(current_namespace, key, command):
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create namespace shop; kubectl create cm colors; kubectl create cm colors -n shop")
    cluster.kubectl(f"config set-context --current --namespace={current_namespace}")
    assert f'data-command="kubectl {command}"' in html.unescape(
        str(details(cluster, key, SceneBuilder(), Scene(), list))
    )


def test_a_pod_is_explained_in_its_own_namespace_unless_causes_are_hidden():
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create ns shop; kubectl run web --image=nginx; kubectl run web --image=nginx:typo -n shop")
    arguments = (cluster, "Pod/shop/web", SceneBuilder(), Scene(), list)
    headline, *facts = texts(details(*arguments), "p")
    assert headline.startswith("Pod shop/web")
    assert facts[:2] == ["Container web: nginx:typo", "Labels: run=web"]
    assert values(details(*arguments), "data-command").count("kubectl describe pod web -n shop") == 1
    assert "typo" not in details(*arguments, SymptomsOnly())


@pytest.mark.parametrize(
    ("key", "text", "commands"), [("b", "about b", ["show b"]), ("gone", "This object is not in the cluster now.", [])]
)
def test_a_card_that_is_no_object_brings_its_own_details(key, text, commands):
    layers = [Card(name, name, "Layer", name, details=[f"about {name}"], command=f"show {name}") for name in "ab"]
    scene = Scene(nodes=[Card("gone", "1", "Node", "gone", members=[None, *layers])])
    shown = details(Cluster(nodes=1), key, SceneBuilder(), scene, list)
    assert (texts(shown, "p"), values(shown, "data-command")) == ([text], commands)


@pytest.mark.parametrize(("fields", "labels"), [(["plain"], []), (["plain", "labels"], ["Labels: app=web"])])
def test_a_beginner_reads_what_a_pod_is_and_its_labels_only_if_the_picture_draws_them(fields, labels):
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment web --image=nginx:typo; sleep 30")
    name = cluster.kubectl("get pods -o jsonpath={.items[0].metadata.name}").stdout
    arguments = (cluster, f"Pod/default/{name}", SceneBuilder(fields), Scene(), list)
    purpose, state, *facts, symptom = texts(details(*arguments), "p")
    assert purpose == "A Pod is one copy of a program."
    assert state.startswith("This one is a copy of nginx:typo, on the node n1.")
    assert facts == labels
    assert symptom == f"The node cannot pull the image of the Pod {name}."
    assert "typo" not in details(*arguments, SymptomsOnly())
