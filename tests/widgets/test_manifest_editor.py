"""The editor's marks and previews, driven by the requests that a view sends."""

from pathlib import Path

import ipywidgets
import pytest

import k8scourse
from k8scourse import Cluster, MemoryWorkspace
from k8scourse.widgets import ManifestEditor, Workbench
from k8scourse.widgets.base import update_all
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
    example = fences((ROOT / "README.md").read_text(encoding="utf-8"), "python")[0]
    *statements, last_line = example.splitlines()
    names: dict = {}
    exec("\n".join(statements), names)
    editor = eval(last_line, names)
    view = View(editor)
    edited = editor.text.replace("replicas: 1", "replicas: 3")
    assert type_into(view, edited, editor.path) == []
    assert preview(view)["scene"].count('data-key="Pod/default/web-') == 3
    editor.text = edited
    assert editor.apply().ok
    assert len(names["cluster"].list("pods")) == 3
    exec("\n".join(statements), names)
    assert eval(last_line, names).value == edited
    assert [path.name for path in tmp_path.iterdir()] == [editor.path]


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
    view = View(ManifestEditor(cluster, "manifest.yaml"))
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


def test_the_preview_waits_for_a_delayed_readiness_probe(cluster: Cluster) -> None:
    view = View(ManifestEditor(cluster))
    type_into(view, POD.replace("nginx", "nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 25}"))
    assert "ready on <b>n1</b>" in preview(view)["caption"]


def save(view: View, text: str, number: int = 1) -> dict:
    file = view.state["files"][0]
    edit = {"writer": "page", "number": number, "path": file["path"], "text": text, "bases": [file["text"]]}
    return view.send("edit", edit=edit)


@pytest.mark.parametrize("name", ["value", "text"])
def test_each_change_of_the_text_is_observed_once(cluster: Cluster, name: str) -> None:
    editor = ManifestEditor(cluster, "a: 0", path="a.yaml")
    view = View(editor)
    changes = []
    editor.observe(lambda change: changes.append(change.old[-1] + change.new[-1]), name)
    save(view, "a: 1")
    save(view, "a: 1")
    view.run("sed -i s/1/2/ a.yaml")
    view.send("undo")
    editor.text = "a: 3"
    with editor.hold_trait_notifications():
        editor.value = "a: 4"
    cluster.workspace.write_text("a.yaml", "a: 5")
    update_all()
    assert changes == ["01", "12", "21", "13", "34", "45"]


def test_link_and_interact_work_and_typing_is_not_sent_back(cluster: Cluster) -> None:
    editor = ManifestEditor(cluster, POD)
    area = ipywidgets.Textarea()
    ipywidgets.link((editor, "value"), (area, "value"))
    form = ipywidgets.interactive(lambda manifest: len(manifest), manifest=editor)
    view = View(editor)
    sent = editor.get_state()
    save(view, SERVICE)
    assert (area.value, form.result) == (SERVICE, len(SERVICE))
    assert editor.get_state() == sent
    area.value = POD
    assert editor.get_state() != sent
    assert view.send("state")["files"][0]["text"] == POD


def test_a_failing_observer_does_not_keep_an_edit_from_being_acknowledged(cluster: Cluster) -> None:
    editor = ManifestEditor(cluster, POD)
    editor.observe(lambda change: 1 / 0, "value")
    assert save(View(editor), SERVICE)["error"] == ""
    assert editor.text == SERVICE


def test_a_rejection_is_in_standard_error_as_for_kubectl(cluster: Cluster) -> None:
    editor = ManifestEditor(cluster, POD.replace("containers", "container"))
    result = editor.apply()
    assert result is editor.result
    assert (result.stdout, "spec.container" in result.stderr) == ("", True)


def test_each_apply_is_reported_but_no_dry_run_or_replay(cluster: Cluster) -> None:
    editor = ManifestEditor(cluster, POD)
    view = View(editor)
    results = []
    editor.on_apply(lambda editor: results.append(editor.result.ok))
    view.run("kubectl apply --dry-run=client -f manifest.yaml")
    view.run("cat manifest.yaml | k create -f -")
    assert "pod/new created" in editor.result.stdout
    view.run("kubectl delete pod db --wait=false")
    view.send("undo")
    for text in ("a: b: c", "", SERVICE):
        editor.value = text
        editor.apply()
    assert results == [True, False, False, True]


def test_editors_of_text_share_nothing_and_write_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    files = {"manifest.yaml": "mine", "kustomization.yaml": "resources: []"}
    for name, text in files.items():
        Path(name).write_text(text, encoding="utf-8")
    cluster = Cluster()
    first, second = (k8scourse.ManifestEditor(cluster, POD) for _ in range(2))
    save(View(second), SERVICE)
    View(second).run("mkdir a; cd a")
    assert (first.apply().stdout, second.apply().stdout) == ("pod/new created\n", "service/web created\n")
    assert first.initial["storage_key"] != second.initial["storage_key"]
    assert {path.name: path.read_text(encoding="utf-8") for path in tmp_path.iterdir()} == files


@pytest.mark.parametrize("name", ["./a.yaml", "new/a b.yml", "../a.yaml", "../new/deep/a.json"])
@pytest.mark.parametrize("form", [str, Path, lambda name: Path(name).resolve()])
def test_a_file_is_saved_applied_and_resumed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, form) -> None:
    (tmp_path / "here").mkdir()
    monkeypatch.chdir(tmp_path / "here")
    editor = ManifestEditor(Cluster(), form(name))
    save(View(editor), POD)
    assert Path(name).read_text(encoding="utf-8") == POD
    assert editor.apply().ok
    again = ManifestEditor(Cluster(), SERVICE, path=form(name))
    assert (again.value, again.initial["files"][0]["original"]) == (POD, SERVICE)
    assert again.initial["storage_key"] == editor.initial["storage_key"]


def test_the_still_picture_follows_the_text(cluster: Cluster) -> None:
    editor = ManifestEditor(cluster, POD)
    view = View(editor)
    assert save(view, POD.replace("new", "typed"))["stale"]
    assert not view.send("update")["stale"]
    text, picture = editor.html.split("</pre>")
    assert "typed" in text
    assert "typed" in picture


@pytest.mark.parametrize(
    "arguments",
    [{"path": "."}, {"manifest": "https://example.com/a.yaml"}, {"manifest": POD, "value": POD}, {"panels": "Roles"}],
)
def test_an_argument_that_cannot_work_is_named(cluster: Cluster, arguments: dict) -> None:
    with pytest.raises((TypeError, ValueError), match=next(iter(arguments))):
        ManifestEditor(cluster, **arguments)
