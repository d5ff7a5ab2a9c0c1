"""A `ManifestEditor` in a lesson, driven by cells and by the requests that the lesson's workbench gets."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from k8scourse import load_ipython_extension
from k8scourse.authoring.notebook_runner import temporary_shell
from k8scourse.widgets.base import update_all
from tests.support.widgets.workbench import View

SETUP = "%lesson demo {nodes: 1, start_delays: false}"
TEXT = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
"""
POLICY = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny}\nspec: {podSelector: {}}\n"
CONTROLS = 'controls=[Control("Replicas", "spec.replicas", [1, 2, 3])]'
APPLY = "kubectl apply -f web.yaml"


class Lesson:
    """A kernel, and the page that shows its lesson's workbench."""

    def __init__(self, shell: Any) -> None:
        self.shell = shell
        self.service = shell.magics_manager.registry["WorkbenchMagics"].service
        self.service.perform("open", {"client": "lab", "notebook": "a.ipynb", "lesson": SETUP.partition(" ")[2]})
        shell.push({"TEXT": TEXT, "POLICY": POLICY})
        self.reload()

    def reload(self) -> None:
        self.view = View(self.service.workbench("", is_new=True))

    def run(self, cell: str) -> None:
        self.shell.run_cell(cell).raise_error()
        self.view.send("state")

    def editor(self, arguments: str = f'cluster, TEXT, path="web.yaml", {CONTROLS}') -> Any:
        self.run(f"editor = ManifestEditor({arguments})")
        return self.shell.user_ns["editor"]

    def send(self, kind: str, **content: Any) -> None:
        self.view.send(kind, **content)
        update_all()

    def type(self, command: str) -> None:
        self.send("act", action=["line", command])

    @property
    def manifests(self) -> Any:
        self.view.send("state")
        return self.view.state.get("lesson_manifests")

    @property
    def previewed_pods(self) -> int | None:
        self.view.send("update")
        preview = self.view.workbench.panels.previewer.preview
        return len(preview.cluster.list("pods")) if preview else None


@pytest.fixture
def lesson(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Lesson]:
    monkeypatch.chdir(tmp_path)
    with temporary_shell() as shell:
        load_ipython_extension(shell)
        monkeypatch.setattr("k8scourse.widgets.manifest_editor.get_ipython", lambda: shell)
        yield Lesson(shell)


def test_the_lessons_workbench_gets_the_file_its_controls_and_its_preview(lesson: Lesson) -> None:
    editor = lesson.editor()
    assert editor.get_state()["_renderer"] == "fileCard"
    [file] = lesson.view.state["files"]
    assert (file["path"], file["text"], file["command"]) == ("web.yaml", TEXT, APPLY)
    assert [control["id"] for control in lesson.manifests["files"][0]["controls"]] == [editor.controls[0].model_id]
    assert lesson.previewed_pods == 1

    editor.controls[0].value = 3
    assert lesson.previewed_pods == 3
    assert editor.cluster.list("pods") == []
    lesson.type(APPLY)
    assert len(editor.cluster.list("pods")) == 3
    assert lesson.previewed_pods is None
    lesson.send("undo")
    assert (editor.cluster.list("pods"), editor.controls[0].value) == ([], 3)
    lesson.send("redo")
    assert len(editor.cluster.list("pods")) == 3


def test_python_hears_of_typing_and_of_each_apply_and_uses_the_same_terminal(lesson: Lesson) -> None:
    editor = lesson.editor()
    texts: list[str] = []
    results: list[str] = []
    editor.observe(lambda change: texts.append(change.new), "value")
    editor.on_apply(lambda editor: results.append(editor.result.stdout.split()[-1]))
    edited = TEXT.replace("replicas: 1", "replicas: 2")
    lesson.send("edit", edit={"writer": "page", "number": 1, "path": "web.yaml", "text": edited, "bases": [TEXT]})
    assert (texts, editor.controls[0].value) == ([edited], 2)
    for _ in range(3):
        lesson.type(APPLY)
    assert editor.apply().ok
    assert results == ["created", "unchanged", "unchanged", "unchanged"]
    assert lesson.view.workbench.describe().count(APPLY) == 4


def test_what_a_cell_has_run_is_not_taken_for_a_result_of_the_terminal(lesson: Lesson) -> None:
    editor = lesson.editor()
    lesson.run(f"%%shell\n{APPLY}\nkubectl get podz")
    lesson.type("kubectl get pods")
    assert editor.result is None
    lesson.run("%%shell\nkubectl get podz")
    lesson.type(APPLY)
    assert (editor.result.ok, editor.result.stderr) == (True, "")


@pytest.mark.parametrize("path", ["", ', path="web.yaml"', ', path="./app/web.json"'])
def test_edits_outlast_the_cell_and_the_cluster_and_revert_has_the_cells_text(lesson: Lesson, path: str) -> None:
    arguments = f"cluster, TEXT{path}, {CONTROLS}"
    first = lesson.editor(arguments)
    first.controls[0].value = 3
    assert lesson.editor(arguments).value == first.value != TEXT
    assert len(lesson.manifests["files"]) == 1

    lesson.run(SETUP)
    assert first.message_handlers()["open_file"]({})["error"]
    editor = lesson.editor(arguments)
    assert lesson.service.perform("follow", {})["has_new_cluster"]
    lesson.reload()
    [file] = lesson.view.state["files"]
    assert (file["original"], file["action"], editor.controls[0].value) == (TEXT, "Apply", 3)
    assert lesson.previewed_pods == 3
    assert Path("files/demo", editor.path).read_text("utf-8") == first.value


def test_a_changed_cell_replaces_its_file_unless_the_learner_has_edited_that(lesson: Lesson) -> None:
    lesson.editor()
    editor = lesson.editor('cluster, POLICY, path="web.yaml"')
    assert (editor.value, lesson.view.state["notices"]) == (POLICY, [])
    editor.value += "# mine\n"
    assert lesson.editor('cluster, TEXT, path="web.yaml"').value == f"{POLICY}# mine\n"
    assert len(lesson.view.state["notices"]) == 1


def test_two_editors_keep_their_own_files_and_the_button_brings_one_back(lesson: Lesson) -> None:
    first = lesson.editor(f"cluster, TEXT, {CONTROLS}")
    second = lesson.editor("cluster, POLICY")
    assert (first.value, second.value, lesson.manifests["opened"]) == (TEXT, POLICY, second.path)
    openings = lesson.manifests["openings"]
    assert first.message_handlers()["open_file"]({}) == {"error": ""}
    assert (lesson.manifests["opened"], lesson.manifests["openings"]) == (first.path, openings + 1)
    first.close()
    assert [file["path"] for file in lesson.manifests["files"]] == [second.path]


def test_the_next_cell_ends_the_preview_and_returns_to_the_lessons_picture(lesson: Lesson) -> None:
    lesson.editor("cluster, POLICY")
    panels = lesson.view.state["panels"]
    assert (panels["titles"], panels["selected"]) == (["Cluster", "Connections"], "Connections")
    lesson.run("%%shell\nkubectl get pods")
    assert (lesson.view.state["panels"]["selected"], lesson.previewed_pods) == ("Cluster", None)


def test_a_saved_notebook_has_the_manifest_and_the_text_of_a_run_without_the_extension(lesson: Lesson) -> None:
    docked, inline = lesson.editor("cluster, TEXT"), lesson.editor("cluster.fork(), TEXT")
    bundle, _ = docked._repr_mimebundle_()
    assert bundle["text/plain"] == repr(inline)
    assert "kind: Deployment" in bundle["text/html"]


@pytest.mark.parametrize("place", ["a fork", "another application", "a notebook without %lesson"])
def test_elsewhere_the_editor_is_a_workbench_of_its_own(lesson: Lesson, place: str) -> None:
    if place == "another application":
        lesson.shell.parent_header = {"header": {"session": "code"}}
    if place == "a notebook without %lesson":
        lesson.service.perform("open", {"client": "lab", "notebook": "b.ipynb"})
    editor = lesson.editor("cluster.fork(), TEXT" if place == "a fork" else "cluster, TEXT")
    assert (editor.get_state()["_renderer"], editor.path, lesson.manifests) == ("workbench", None, None)
    assert list(Path("files/demo").iterdir()) == []
