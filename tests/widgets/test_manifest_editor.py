"""The editor's marks and previews, driven by the requests that a view sends."""

from __future__ import annotations

from pathlib import Path

import pytest

import k8scourse
from k8scourse import Cluster, MemoryWorkspace
from k8scourse.widgets import ManifestEditor, Workbench
from tests.support.analysis.shops import policy
from tests.support.documents import ROOT, fences
from tests.support.widgets.manifests import ROLE
from tests.support.widgets.workbench import View, open_task

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: new}\nspec: {containers: [{name: a, image: nginx}]}"
SERVICE = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: wbe}, ports: [port: 80]}"
SCALER = """# fixed Pods: 40
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web}
spec:
  scaleTargetRef: {name: web}
  maxReplicaCount: 60
  triggers:
  - type: rabbitmq
    metadata: {host: "http://rabbitmq", queueName: orders, mode: QueueLength, value: "10"}
"""


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1, start_delays=True, workspace=MemoryWorkspace())
    cluster.shell("kubectl run web --image=nginx -l app=web; kubectl run db --image=nginx -l app=db; sleep 10")
    return cluster


def type_into(view: View, text: str, path: str = "manifest.yaml") -> list[dict]:
    return view.send("draft", path=path, text=text, language="yaml")["diagnostics"]


def preview(view: View) -> dict:
    return view.workbench.panels.shown.preview


def test_the_example_in_the_readme_previews_and_applies_an_edit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    [example] = fences((ROOT / "README.md").read_text(encoding="utf-8"), "python")
    *statements, last_line = example.splitlines()
    names: dict = {}
    exec("\n".join(statements), names)
    editor = eval(last_line, names)
    view = View(editor)
    edited = editor.text.replace("replicas: 1", "replicas: 3")
    assert type_into(view, edited) == []
    assert preview(view)["scene"].count('data-key="Pod/default/web-') == 3
    editor.text = edited
    assert editor.apply().ok
    assert len(names["cluster"].list("pods")) == 3


def test_typing_changes_nothing_and_apply_does_what_was_previewed(cluster: Cluster) -> None:
    editor = ManifestEditor(cluster)
    view = View(editor)
    before = cluster.revision, cluster.now, cluster.view.steps
    assert type_into(view, POD) == []
    assert "Pod/default/new" in preview(view)["scene"]
    assert "ready on <b>n1</b>" in preview(view)["caption"]
    assert (cluster.revision, cluster.now, cluster.view.steps) == before
    view.send("act", action=["write", "manifest.yaml", POD])
    assert editor.apply().ok
    view.send("state")
    view.send("update")
    assert preview(view) is None
    assert cluster.get("pod", "new")["spec"]["nodeName"] == "n1"


def test_an_object_of_the_preview_can_be_selected_for_its_reason(cluster: Cluster) -> None:
    cluster.kubectl("taint node n1 gpu:NoSchedule")
    view = View(ManifestEditor(cluster))
    type_into(view, POD)
    details = view.workbench.panels.shown.message_handlers()["details"]
    assert "taint" in details({"key": "Pod/default/new", "is_preview": True})["html"]
    assert "taint" not in details({"key": "Pod/default/new"})["html"]


def test_invalid_yaml_is_marked_at_the_error(cluster: Cluster) -> None:
    text = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web: x: y\nspec: {}\n"
    [diagnostic] = type_into(View(ManifestEditor(cluster)), text)
    assert (diagnostic["severity"], diagnostic["line"]) == ("error", 4)


def test_the_last_valid_preview_stays_while_the_text_has_an_error(cluster: Cluster) -> None:
    view = View(ManifestEditor(cluster))
    type_into(view, POD)
    valid = preview(view)
    assert type_into(view, f"{POD}\nx")
    assert preview(view) == {**valid, "is_outdated": True}
    type_into(view, POD)
    assert preview(view) == valid


def test_a_policy_turns_to_the_picture_of_connections_unless_another_was_chosen(cluster: Cluster) -> None:
    text = policy("p", "{podSelector: {matchLabels: {app: db}}}").replace("shop", "default")
    view = View(Workbench(cluster, "manifest.yaml", panels=["Cluster", "Connections"]))
    type_into(view, text)
    assert view.state["panels"]["selected"] == "Connections"
    assert "web → db" in preview(view)["caption"]
    assert "db → web" not in preview(view)["caption"]
    view.send("panel", title="Cluster")
    type_into(view, f"{text}\n# more")
    assert view.state["panels"]["selected"] == "Cluster"


@pytest.mark.parametrize("title", ["Roles", "Permissions"])
def test_a_binding_is_previewed_in_both_pictures_of_access(cluster: Cluster, title: str) -> None:
    view = View(ManifestEditor(cluster, panels=[title]))
    type_into(view, ROLE)
    shown = view.workbench.panels.shown
    assert "annabel" in (shown.preview["scene"] if title == "Roles" else shown.html)


@pytest.mark.parametrize("hides_causes", [False, True])
def test_what_does_not_fit_the_cluster_is_marked_unless_it_is_to_be_found(cluster: Cluster, hides_causes: bool) -> None:
    view = View(Workbench(cluster, "manifest.yaml", hides_causes=hides_causes))
    assert bool(type_into(view, SERVICE)) != hides_causes
    assert ("wbe" in str(preview(view))) != hides_causes
    assert bool(type_into(view, POD.replace("name: new", "name: web"))) != hides_causes
    assert type_into(view, SERVICE.replace("ports", "prots"))


def test_a_file_that_the_learner_has_not_edited_gets_neither_a_warning_nor_a_preview(cluster: Cluster) -> None:
    cluster.workspace.write_text("manifest.yaml", SERVICE)
    view = View(Workbench(cluster, "manifest.yaml"))
    assert type_into(view, SERVICE) == []
    assert preview(view) is None


@pytest.mark.slow
def test_a_forecast_follows_the_marks_and_compares_the_file_with_the_cluster() -> None:
    cluster = Cluster(addons=["keda"], workspace=MemoryWorkspace({"manifest.yaml": SCALER}))
    cluster.shell("kubectl create deployment web --image=nginx; kubectl apply -f manifest.yaml")
    view = View(ManifestEditor(cluster))
    view.send("update")
    card = view.workbench.panels.shown
    assert "from 0 to 60" in card.html
    assert "40 all day" in card.html
    type_into(view, SCALER.replace("60", "30"))
    assert view.state["stale"]
    assert 'data-outdated="true"' in card.html
    assert not view.send("update")["stale"]
    assert "from 0 to 60" in card.html
    assert "from 0 to 30" in card.html
    type_into(view, f"# orders: often\n{SCALER}")
    view.send("update")
    assert "often" in card.html


@pytest.mark.slow
def test_a_milestone_previews_its_whole_folder(tmp_path: Path) -> None:
    view = open_task("project/front-page", tmp_path)
    view.send("preview", is_on=True)
    manifest = Cluster().kubectl("create deployment web --image=photo-shop:1.0 --replicas=2 --dry-run=client -o yaml")
    type_into(view, manifest.stdout, "shop/web.yaml")
    assert "Service/shop/web" in preview(view)["scene"]
    assert not preview(view)["traffic"]["error"]
    assert not view.workbench.cluster.kubectl("get service web -n shop").ok


def test_a_manifest_in_place_of_a_path_is_opened_and_overwrites_nothing(cluster: Cluster) -> None:
    cluster.workspace.write_text("manifest.yaml", SERVICE)
    editors = [k8scourse.ManifestEditor(cluster, POD) for _ in range(2)]
    assert [(editor.path, editor.text) for editor in editors] == [("manifest-2.yaml", POD)] * 2
    assert cluster.workspace.read_text("manifest.yaml") == SERVICE


def test_the_preview_waits_for_a_delayed_readiness_probe(cluster: Cluster) -> None:
    view = View(ManifestEditor(cluster))
    type_into(view, POD.replace("nginx", "nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 25}"))
    assert "ready on <b>n1</b>" in preview(view)["caption"]
