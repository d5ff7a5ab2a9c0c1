"""A learner has one working folder, however a notebook was opened."""

import subprocess
import sys
from contextlib import chdir
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.course import Attempt, new_cluster
from k8scourse.course.launcher.lab import sync_work_folder
from k8scourse.course.working_folder.course_source import course_around
from k8scourse.course.working_folder.folder_search import choose_working_folder
from k8scourse.course.working_folder.location import working_folder
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.host.locks import exclusive_lock

TASK = "taints/drain-while-open"
CLONE = ("notebooks/00-start.ipynb", "notebooks/sandbox.ipynb")
SOURCES = {
    "clone": CLONE,
    "teacher's course": ("course.yaml", "notebooks/labs/01-first.ipynb"),
    "built course": (".course/course.yaml", ".course/notebooks/labs/01-first.ipynb"),
}
MERGE = """
from k8scourse.course.working_folder import file_merge, opening
print("ready")
assert opening.open_working_folder() == []
"""


def create(folder: Path, *names: str) -> Path:
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).touch()
    return folder


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def namespaces(attempt: Attempt) -> set[str]:
    return {namespace["metadata"]["name"] for namespace in attempt.cluster.list("namespaces")}


@pytest.fixture
def clone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A clone, in whose second chapter a kernel has started."""
    folder = create(tmp_path / "clone", *CLONE, "notebooks/01-a/lesson.ipynb", "notebooks/02-b/lesson.ipynb")
    monkeypatch.chdir(folder / "notebooks/02-b")
    return folder


@pytest.mark.parametrize("kind", SOURCES)
def test_all_notebooks_of_a_source_share_a_folder_and_others_keep_their_own(tmp_path: Path, kind: str) -> None:
    source = create(tmp_path / "source", *SOURCES[kind])
    (tmp_path / "link").symlink_to(source)
    for place in ("", "notebooks", "notebooks/01-a", "exercises/a/b", ".course/notebooks/labs", "work"):
        assert working_folder(source / place) == working_folder(tmp_path / "link" / place) == source / "work"
    for other in (source / "submissions/ada", tmp_path / "notebooks/mine"):
        assert working_folder(other) == other


def test_a_notebook_in_a_source_finds_its_course_before_and_after_the_launcher_has_run(tmp_path: Path) -> None:
    teachers = create(tmp_path / "course", *SOURCES["teacher's course"])
    built = create(teachers / "public", *SOURCES["built course"])
    for launched in ((), ("work/course.json", "work/notebooks/.k8scourse.json")):
        assert course_around(create(teachers, *launched) / "notebooks/labs") == teachers
        assert course_around(create(built, *launched) / ".course/notebooks/labs") == built / ".course"


def test_the_tile_and_a_clone_on_a_hub_agree_whichever_came_first(clone: Path) -> None:
    home = clone.parent
    assert choose_working_folder(home, home) == working_folder() == clone / "work"
    create(home, "kubernetes-course/notebooks/.k8scourse.json")
    assert choose_working_folder(home, home) == working_folder() == home / "kubernetes-course"


def test_split_work_is_merged_once_and_nothing_is_deleted(clone: Path) -> None:
    Attempt.open(TASK, clone / "notebooks/01-a").run("kubectl create namespace first")
    Progress(clone / "exercises/a/b").merge({"a/b": {"solved": True}})
    before = contents(clone)
    attempt = Attempt.open(TASK)
    assert "first" in namespaces(attempt)
    assert Progress(clone / "work").read()["a/b"]["solved"]
    assert before.items() <= contents(clone).items()

    attempt.action_log.path.unlink()
    assert "first" not in namespaces(Attempt.open(TASK))
    Attempt.open(TASK, clone / "notebooks/01-a").run("kubectl create namespace in-a-kernel-that-still-ran")
    assert "in-a-kernel-that-still-ran" in namespaces(Attempt.open(TASK))


def test_a_task_that_was_done_in_two_places_keeps_both_and_says_so(clone: Path) -> None:
    Attempt.open(TASK, clone / "work").run("kubectl create namespace launcher")
    Attempt.open(TASK, clone / "notebooks/01-a").run("kubectl create namespace by-hand")
    attempt = Attempt.open(TASK)
    assert len(attempt.notices) == 1
    assert all(name in attempt.action_log.path.read_text("utf-8") for name in ("launcher", "by-hand"))


def test_a_damaged_file_or_a_link_does_not_stop_the_merge(clone: Path) -> None:
    Attempt.open(TASK, clone / "notebooks/01-a").run("kubectl create namespace first")
    (clone / "notebooks/01-a/my-work/progress.json").write_text("{")
    Progress(clone.parent / "classmate").merge({"a/b": {"solved": True}})
    (clone / "notebooks/my-work").symlink_to(clone.parent / "classmate/my-work")
    attempt = Attempt.open(TASK)
    assert "first" in namespaces(attempt)
    assert "a/b" not in attempt.progress.read()


def test_the_files_of_lessons_move_to_the_working_folder(clone: Path) -> None:
    create(clone, "notebooks/files/demo/mine.yaml")
    new_cluster("demo", nodes=1).terminal().run("cp mine.yaml copy.yaml")
    assert (clone / "work/notebooks/files/demo/copy.yaml").is_file()


def test_another_working_folder_gets_nothing(clone: Path) -> None:
    Progress(clone / "notebooks/01-a").merge({"a/b": {"solved": True}})
    other = create(clone / "second", "notebooks/.k8scourse.json")
    open_working_folder(other)
    assert Progress(other).read() == Progress(clone / "work").read() == {}


@pytest.mark.slow
@pytest.mark.parametrize("command", [None, ["progress"], ["work", "download", "mine.zip"]])
def test_the_launcher_and_the_commands_merge_too(clone: Path, command: list[str] | None) -> None:
    Progress(clone / "notebooks/01-a").merge({"a/b": {"solved": True}})
    with chdir(clone):
        assert not (main(command) if command else sync_work_folder(Path("work")))
    assert Progress(clone / "work").read()["a/b"]["solved"]


@pytest.mark.slow
def test_kernels_that_start_together_merge_in_turn(clone: Path) -> None:
    for number in range(20):
        Progress(clone / f"exercises/a/{number}").merge({f"a/{number}": {"solved": True}})
    with exclusive_lock(clone / "work/.k8scourse-lock"):
        kernels = [subprocess.Popen([sys.executable, "-uc", MERGE], stdout=subprocess.PIPE) for _ in range(3)]
        for kernel in kernels:
            assert kernel.stdout and kernel.stdout.readline()
        assert Progress(clone / "work").read() == {}
    for kernel in kernels:
        kernel.communicate()
        assert kernel.returncode == 0
    assert len(Progress(clone / "work").read()) == 20
