"""What the kernel does for our JupyterLab extension, and for applications without it."""

import base64
import io
import json
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from IPython.core.interactiveshell import InteractiveShell

from k8scourse import load_ipython_extension
from k8scourse.content.current_outline import course_outline
from k8scourse.course import Attempt
from k8scourse.course.extension.ordered_requests import OrderedRequests
from k8scourse.widgets.base import open_widgets
from k8scourse.widgets.lesson_service import LessonService

OPEN = {"client": "lab", "notebook": "a.ipynb", "lesson": "demo {nodes: 1}", "setup": "setup"}
CELLS = [
    {"id": "setup", "source": "%lesson demo {nodes: 1}"},
    {"id": "create", "source": "%%shell\nkubectl create namespace shop"},
    {"id": "look", "source": "%%shell\nkubectl get namespace shop"},
]


@pytest.fixture
def shell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path / "ipython"))
    shell = InteractiveShell()
    load_ipython_extension(shell)
    yield shell
    if shell.history_manager is not None:
        shell.history_manager.end_session()


@pytest.fixture
def service(shell: Any) -> LessonService:
    return shell.magics_manager.registry["WorkbenchMagics"].service


@given(st.lists(st.tuples(st.integers(0, 3), st.booleans())))
def test_a_request_is_performed_once_however_messages_are_delayed_lost_or_repeated(
    deliveries: list[tuple[int, bool]],
) -> None:
    performed: list[int] = []

    def perform(_kind: str, request: Any) -> Any:
        performed.append(request["value"])
        if request["value"] % 3 == 0:
            raise OSError("the disk is full")
        return request

    requests = OrderedRequests(perform)
    awaited = 1
    for age, is_response_lost in deliveries:
        number = max(1, awaited - age)
        response = requests.respond({"number": number, "kind": "echo", "json": json.dumps({"value": number})})
        if number == awaited and not is_response_lost:
            assert response is not None
            assert json.loads(response["json"]) == ({"value": number} if number % 3 else {"error": "the disk is full"})
            awaited += 1
    assert performed in (list(range(1, awaited)), list(range(1, awaited + 1)))


def test_a_reloaded_page_finds_the_cells_that_ran_and_not_those_that_were_cancelled(
    shell: Any, service: LessonService
) -> None:
    service.perform("open", OPEN)
    service.perform("plan", {"cells": CELLS})
    assert service.perform("plan", {"cells": CELLS})["missing"] == ["create"]
    shell.run_cell(CELLS[1]["source"])
    assert service.perform("open", {**OPEN, "client": "reloaded"})["is_new"] is False
    assert service.perform("plan", {"cells": CELLS})["missing"] == []
    assert shell.user_ns["cluster"].get("namespace", "shop")


def test_a_command_in_the_lessons_terminal_stands_in_for_its_cell(shell: Any, service: LessonService) -> None:
    service.perform("open", OPEN)
    service.workbench("").model.run("kubectl create namespace shop")
    assert service.perform("plan", {"cells": CELLS})["missing"] == []
    assert not service.perform("follow", {})["has_new_cluster"]
    shell.run_cell(CELLS[0]["source"])
    assert service.perform("follow", {})["has_new_cluster"]


def test_a_command_that_failed_does_not_stand_in_for_its_cell(service: LessonService) -> None:
    service.perform("open", OPEN)
    command = "kubectl label namespace shop team=prints"
    cells = [*CELLS[:2], {"id": "label", "source": f"%%shell\n{command}"}, *CELLS[2:]]
    assert not service.workbench("").model.run(command).ok
    assert service.perform("plan", {"cells": cells})["missing"] == ["create", "label"]


def test_an_edit_is_saved_without_a_workbench(service: LessonService, tmp_path: Path) -> None:
    task = "concepts/pod-from-nothing"
    edit = {"writer": "page", "number": 1, "path": "pod.yaml", "text": "kind: Pod", "bases": [""]}
    assert service.perform("edit", {"target": task, "edit": edit}) == {"error": ""}
    assert Attempt.open(task, tmp_path).session.files.texts()["pod.yaml"] == "kind: Pod"


def test_the_commands_of_a_task_that_was_left_are_written_when_that_is_possible_again(
    service: LessonService, tmp_path: Path
) -> None:
    task, command = "concepts/pod-from-nothing", "kubectl create namespace kept"
    attempt = service.workbench(task).model
    service.workbench("concepts/rejected-manifest")
    assert attempt.action_log.path is not None
    attempt.action_log.path.unlink(missing_ok=True)
    attempt.action_log.path.symlink_to(tmp_path / "unplugged/log")
    attempt.run(command)
    assert service.perform("save", {})["error"]
    attempt.action_log.path.unlink()
    assert service.perform("save", {}) == {"error": ""}
    assert command in Attempt.open(task, tmp_path).action_log.history


def test_a_download_has_the_edits_that_could_not_be_saved(service: LessonService) -> None:
    reply = service.perform("transfer", {"action": "download", "arguments": {"unsaved": [["../a.yaml", "typed"]]}})
    with zipfile.ZipFile(io.BytesIO(base64.b64decode(reply["archive"]))) as archive:
        assert archive.read("unsaved/1-a.yaml") == b"typed"
    assert reply["notes"]


def test_only_a_server_with_binders_variables_is_temporary(service: LessonService, monkeypatch) -> None:
    assert service.perform("open", OPEN)["temporary_course"] == ""
    monkeypatch.setenv("BINDER_REPO_URL", "repository")
    assert service.perform("open", OPEN)["temporary_course"] == "repository"


@pytest.mark.slow
def test_the_browsers_backup_is_the_download_and_belongs_to_one_working_folder(service, tmp_path, monkeypatch) -> None:
    def transfer(action: str) -> Any:
        return service.perform("transfer", {"action": action, "arguments": {}})

    (tmp_path / "first").mkdir()
    monkeypatch.chdir("first")
    attempt = Attempt.open("concepts/break-the-shop", Path.cwd())
    opened = transfer("keep")
    attempt.run("kubectl get pods")
    used = transfer("keep")
    assert (opened["has_work"], used["has_work"]) == (False, True)
    assert (used["archive"], used["folder_id"]) == (transfer("download")["archive"], opened["folder_id"])
    monkeypatch.chdir(tmp_path)
    assert transfer("keep")["folder_id"] != used["folder_id"]


@pytest.mark.slow
def test_an_experiment_continues_with_an_edit_unless_its_file_has_changed(service: LessonService) -> None:
    name = course_outline().chapters[0].pages[0].experiment
    original = service.experiment(name).experiment.text
    text = f"# mine\n{original}"
    for edited, expected in ((original, text), ("an earlier version", original)):
        initial = service.experiment(name, {"original": edited, "text": text}).initial
        assert (initial["bound"]["text"], initial["shows_editor"]) == (expected, expected == text)


@pytest.mark.parametrize(("client", "is_attended", "count"), [("code", True, 1), ("nbval", False, 0), ("lab", True, 0)])
def test_a_lesson_shows_its_picture_to_a_reader_without_the_extension(
    shell: Any, service: LessonService, monkeypatch: pytest.MonkeyPatch, client: str, is_attended: bool, count: int
) -> None:
    shown: list[Any] = []
    monkeypatch.setattr("k8scourse.widgets.magics.display", lambda content, **_: shown.append(content))
    service.perform("open", {"client": "lab", "notebook": "a.ipynb"})
    request = {"header": {"session": client}, "content": {"allow_stdin": is_attended}}
    monkeypatch.setattr(shell, "parent_header", request, raising=False)
    shell.run_line_magic("lesson", OPEN["lesson"])
    # nbval ignores this type, and would compare any other with the stored notebook.
    assert [list(bundle) for bundle in shown] == [["application/vnd.jupyter.widget-view+json"]] * count


def test_another_notebook_gets_a_new_cluster_and_a_reloaded_one_keeps_its_terminal(service: LessonService) -> None:
    assert not service.has_docks
    assert service.perform("follow", {}) == {"has_new_cluster": False}
    service.perform("open", OPEN)
    assert service.has_docks
    first = service.workbench("")
    first.model.run("kubectl create namespace shop")
    assert service.perform("plan", {"cells": CELLS})["missing"] == []
    service.perform("open", OPEN)
    assert service.workbench("") is first
    assert first.comm is not None

    assert service.perform("open", {**OPEN, "notebook": "b.ipynb"})["is_new"] is True
    assert service.perform("plan", {"cells": CELLS})["missing"] == ["create"]
    assert service.workbench("").model.run("kubectl create namespace shop").ok
    assert service.perform("plan", {"cells": CELLS})["missing"] == []
    assert first.comm is None


@pytest.mark.parametrize("target", ["", "sandbox", "concepts/rejected-manifest"])
def test_the_page_always_gets_a_new_widget_with_the_earlier_work(service: LessonService, target: str) -> None:
    def request_workbench() -> Any:
        data = service.perform("workbench", {"target": target})["data"]
        model_id = data["application/vnd.jupyter.widget-view+json"]["model_id"]
        return next(widget for widget in open_widgets() if widget.model_id == model_id)

    service.perform("open", OPEN)
    first = request_workbench()
    first.model.run("kubectl create namespace kept")
    second = request_workbench()
    assert first.comm is None
    assert "namespace/kept created" in second.describe()
    assert second.model.run("kubectl get namespace kept").ok


def test_the_draft_of_a_cell_is_previewed_until_a_cell_runs(shell: Any, service: LessonService) -> None:
    service.perform("open", OPEN)
    draft = {"question": "draft", "path": "a.yaml", "text": "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}"}
    assert service.perform("assist", {**draft, "text": "kind: ["})["diagnostics"]
    picture = service.workbench("").panels.live
    assert service.perform("assist", draft) == {"diagnostics": []}
    assert picture.preview
    shell.run_cell("%%shell\nkubectl run web --image=nginx")
    assert not picture.preview
    assert "web" in picture.describe()


def test_a_report_has_the_commands_since_the_lesson_last_started_in_their_order(
    shell: Any, service: LessonService
) -> None:
    service.perform("open", OPEN)
    for source in ("%%shell\necho forgotten", CELLS[0]["source"], "%%shell\necho first"):
        shell.run_cell(source)
    service.workbench("").model.run("echo second")
    shell.run_cell("%%shell\necho third")
    text = service.perform("report", {"lesson": OPEN["lesson"]})["text"]
    assert [line.split()[-1] for line in text.splitlines() if "echo" in line] == ["first", "second", "third"]
