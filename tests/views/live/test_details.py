"""The command that a click offers is about the selected object."""

import html

import pytest

from k8scourse import Cluster
from k8scourse.views.live.details import details
from k8scourse.views.live.scene import Scene, SceneBuilder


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
