"""A learner's work has one format version, whichever way it comes in."""

import base64
import io
import json
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.course import Attempt, new_cluster
from k8scourse.course.extension.replies import REPLIES
from k8scourse.course.launcher.lab import sync_work_folder
from k8scourse.course.sandbox.sandbox_copy import SavedCopy
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.assignment_file import Item, write_assignment_file
from k8scourse.upgrades import work
from k8scourse.upgrades.stamp import FORMAT, NewerDataError
from k8scourse.upgrades.work import PROGRESS_PATH
from tests.support.course.assignments import ASSIGNMENT
from tests.support.course.transfer import contents, zipped
from tests.support.earlier_work import recorded_file

TASK = "taints/drain-while-open"
OLD_PROGRESS = json.dumps({TASK: {"solved": True}}).encode()
NEWER_PROGRESS = json.dumps({"format": FORMAT + 1, TASK: {"solved": True}}).encode()
ASSIGNMENT_FILE = write_assignment_file([replace(ASSIGNMENT, items=(Item("question", "why", "Why"),))])


def with_progress(folder: Path, content: bytes) -> Path:
    (folder / PROGRESS_PATH).parent.mkdir(parents=True, exist_ok=True)
    (folder / PROGRESS_PATH).write_bytes(content)
    return folder


def stamp_of(folder: Path) -> object:
    return json.loads((folder / PROGRESS_PATH).read_bytes()).get("format")


def test_whatever_is_written_has_the_stamp(tmp_path: Path) -> None:
    Attempt.open(TASK, tmp_path / "task")
    open_sandbox(tmp_path / "sandbox")
    assert stamp_of(tmp_path / "task") == stamp_of(tmp_path / "sandbox") == FORMAT
    open_assignment(ASSIGNMENT_FILE, ASSIGNMENT.learner, tmp_path / "assigned")
    submission = hand_in(tmp_path / "assigned", ASSIGNMENT.name)
    for archive in (submission.archive, submission.archive_without_lesson_answers, pack_work(tmp_path / "assigned")[0]):
        assert json.loads(zipfile.ZipFile(io.BytesIO(archive)).read(PROGRESS_PATH))["format"] == FORMAT


@pytest.mark.parametrize("way", ["in place", "restored", "stray"])
@pytest.mark.parametrize("chosen", [None, "day"])
def test_work_from_before_the_routes_is_on_the_core_path_unless_another_is_chosen(tmp_path, way, chosen) -> None:
    folder = tmp_path / "work"
    folder.mkdir()
    if chosen:
        (folder / "preferences.json").write_text(json.dumps({"path": chosen}))
    if way == "in place":
        open_working_folder(with_progress(folder, OLD_PROGRESS))
    elif way == "restored":
        restore_work(zipped((PROGRESS_PATH, OLD_PROGRESS)), folder)
    else:
        (tmp_path / "course.yaml").touch()
        with_progress(tmp_path / "notebooks/labs", OLD_PROGRESS)
        open_working_folder(folder)
    assert stamp_of(folder) == FORMAT
    assert (Progress(folder).chosen_route, Progress(folder).read()) == (chosen or "core", json.loads(OLD_PROGRESS))


def test_a_hand_in_without_a_stamp_implies_no_route(tmp_path: Path) -> None:
    restore_work(recorded_file("0.8.0", "course/submissions/lessons/ada/lessons_ada.handin.zip"), tmp_path)
    assert Progress(tmp_path).read() and Progress(tmp_path).chosen_route is None


@pytest.mark.parametrize(("release", "route"), [("0.7.0", "core"), ("0.8.0", None)])
def test_a_download_implies_a_route_only_if_its_release_had_none(tmp_path: Path, release: str, route: str) -> None:
    restore_work(recorded_file(release, "work/ada.zip"), tmp_path)
    assert Progress(tmp_path).chosen_route == route


def test_the_work_of_a_newcomer_leaves_the_chosen_route(tmp_path: Path) -> None:
    open_sandbox(tmp_path / "binder")
    (tmp_path / "home").mkdir()
    (tmp_path / "home/preferences.json").write_text('{"path": "day"}')
    restore_work(pack_work(tmp_path / "binder")[0], tmp_path / "home")
    assert Progress(tmp_path / "home").chosen_route == "day"


@pytest.mark.parametrize("step", ["exclusive_lock", "write_new_file", "atomic_write"])
def test_an_upgrade_that_cannot_write_lets_the_work_open_and_is_repeated(tmp_path, monkeypatch, step) -> None:
    def refuse(*_: object) -> None:
        raise PermissionError

    with_progress(tmp_path, OLD_PROGRESS)
    with monkeypatch.context() as patch:
        patch.setattr(work, step, refuse)
        assert Progress(tmp_path).read() == json.loads(OLD_PROGRESS)
    assert stamp_of(tmp_path) is None
    assert (Progress(tmp_path).chosen_route, stamp_of(tmp_path)) == ("core", FORMAT)


def test_hints_in_a_log_that_recorded_no_help_count_as_help(tmp_path: Path) -> None:
    Attempt.open(TASK, tmp_path).remember("revealed", ["a hint"])
    assert Attempt.open(TASK, tmp_path).had_help


@pytest.fixture(scope="module")
def launched(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("launched")
    sync_work_folder(folder)
    open_assignment(ASSIGNMENT_FILE, ASSIGNMENT.learner, folder)
    (folder / "notebooks/00-start.ipynb").unlink()
    return with_progress(folder, NEWER_PROGRESS)


WAYS_IN = {
    "launcher": lambda: sync_work_folder(Path()),
    "task": lambda: Attempt.open(TASK),
    "lesson": lambda: new_cluster("demo", nodes=1),
    "sandbox": open_sandbox,
    "copy of a cluster": SavedCopy,
    "tile": lambda: REPLIES["copy"]({"shown": "", "last_used": None}),
    "download": lambda: REPLIES["download"]({}),
    "backup": lambda: REPLIES["keep"]({}),
    "hand in": lambda: REPLIES["hand_in"]({"name": ASSIGNMENT.name}),
    "update": lambda: REPLIES["update"]({"name": "notebooks/sandbox.ipynb"}),
}


@pytest.mark.slow
def test_a_newer_working_folder_is_refused_and_left_untouched(launched, monkeypatch, capsys, tmp_path) -> None:
    monkeypatch.chdir(launched)
    before = contents(launched)
    for enter in WAYS_IN.values():
        with pytest.raises(NewerDataError, match="newer release"):
            enter()
    learner = {"learner": "x", "full_name": "X"}
    for name, content, more in (("restore", zipped(("a.md", b"a")), {}), ("open", ASSIGNMENT_FILE, learner)):
        assert "newer release" in REPLIES[name]({"encoded": base64.b64encode(content).decode(), **more})["error"]
    for words in (["lab", "."], ["progress"], ["work", "download", "mine.zip"], ["work", "hand-in", ASSIGNMENT.name]):
        assert main(words) == 1
        assert "newer release of k8scourse; update your installation" in capsys.readouterr().err
    assert contents(launched) == before


def test_a_running_kernel_does_not_replace_the_summary_of_a_newer_release(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    with_progress(tmp_path, NEWER_PROGRESS)
    with pytest.raises(NewerDataError):
        progress.merge({"a/b": {"solved": True}})
    assert (tmp_path / PROGRESS_PATH).read_bytes() == NEWER_PROGRESS


@pytest.mark.parametrize("member", [("a.md", b"a"), ("unknown/format.bin", b"a"), ("preferences.json", b"[]")])
def test_a_newer_archive_is_refused_as_such_whatever_else_it_has(tmp_path: Path, member: tuple[str, bytes]) -> None:
    with pytest.raises(NewerDataError, match="the file was written by a newer release"):
        restore_work(zipped(member, (PROGRESS_PATH, NEWER_PROGRESS)), tmp_path)
    assert contents(tmp_path) == {}
