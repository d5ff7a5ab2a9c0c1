"""The widgets on the copy of a real cluster."""

import pytest

from k8scourse import Cluster
from k8scourse.widgets import (
    EscalationGraph,
    LivePicture,
    ManifestEditor,
    ObjectGraph,
    PolicyGraph,
    RoleGraph,
    StorageMap,
    WhoCan,
)
from tests.support.exports import exported, load, original, pick
from tests.support.widgets.workbench import View

DENY = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: blog}, spec: {}}"


@pytest.fixture
def copy() -> Cluster:
    """A copy with problems in `shop`, and none in `blog`."""
    cluster = original()
    cluster.kubectl("create namespace blog")
    cluster.kubectl("create deployment posts --image=nginx -n blog")
    cluster.kubectl("create deployment proxy --image=nginx -n kube-system")
    cluster.run("1m")
    return load(exported(cluster))


def test_the_picture_shows_one_namespace_and_begins_where_something_is_wrong(copy):
    picture = LivePicture(copy)
    assert ("mailer" in picture.describe(), "posts" in picture.describe()) == (True, False)
    picture.message_handlers()["namespace"]({"name": "blog"})
    assert ("mailer" in picture.describe(), "posts" in picture.describe()) == (False, True)
    picture.show_namespace("kube-system")
    assert "Deployment kube-system/proxy" in picture.describe()


def test_a_lesson_can_choose_the_first_namespace(copy):
    assert LivePicture(copy, fields=["focus=blog"]).namespace == "blog"


def test_the_picture_follows_a_change_and_marks_only_the_new_pod_as_assumed(copy):
    picture = LivePicture(copy)
    copy.kubectl("scale deployment posts --replicas=2 -n blog")
    copy.run("1m")
    picture.refresh()
    assert picture.namespace == "blog"
    assert picture.present["scene"].count("data-assumed") == 1
    assert picture.story


def test_of_many_nodes_only_those_of_the_namespace_are_drawn():
    cluster = Cluster(nodes=20)
    cluster.kubectl("create deployment web --image=nginx --replicas=2")
    assert LivePicture(load(exported(cluster))).present["scene"].count('data-key="Node//') == 2


def test_stand_ins_and_owners_that_were_not_exported_are_marked():
    items = exported(kinds="nodes,all")
    owner = {"apiVersion": "example.com/v1", "kind": "Database", "name": "main", "uid": "1", "controller": True}
    pick(items, "StatefulSet", "db")["metadata"]["ownerReferences"] = [owner]
    copy = load(items)
    assert StorageMap(copy).present["scene"].count("data-assumed") == 2  # The claim and its volume.
    owners = ObjectGraph(copy).present["scene"]
    assert owners.count("data-assumed") == 1
    assert '"loss"' not in owners
    assert 'data-state="terminating"' not in owners


def test_the_pictures_of_connections_and_roles_say_what_is_unknown():
    copy = load(exported(kinds="nodes,all"))
    connections = PolicyGraph(copy).present
    assert connections["heading"].count("which NetworkPolicies exist") == 1
    assert "is allowed" not in connections["scene"]
    assert "which Roles, RoleBindings" in RoleGraph(copy).present["heading"]
    assert "is unknown" in WhoCan(copy).summary
    assert "which Roles, RoleBindings" in EscalationGraph(copy).html


def test_an_edit_is_previewed_in_its_namespace_with_what_applying_would_note(copy):
    editor = ManifestEditor(copy, DENY)
    View(editor).send("update")
    picture = editor.panels.live
    assert picture.namespace == "blog"
    assert "posts" in picture.preview["caption"]
    notes = copy.fork().kubectl("apply -f -", DENY).notes
    assert notes
    assert all(note.rpartition("'")[2] in picture.preview["heading"] for note in notes)


@pytest.mark.parametrize("widget", [LivePicture, PolicyGraph, StorageMap, lambda copy: ManifestEditor(copy, "")])
def test_a_notebook_saves_no_picture_of_a_copy(copy, widget):
    data, _ = widget(copy)._repr_mimebundle_()
    assert "db" in widget(copy).static_html()
    assert "db" not in data["text/html"] + data["text/plain"]
