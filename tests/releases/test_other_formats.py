"""The formats that no recorded term has, as release 0.8.0 wrote them. `other-formats-0.8.0.zip` holds:

exam/                a graded course with an accepted repair in repairs.yaml
lesson/              a graded course with a comment on a mistake in comments.yaml
work/                a Sandbox log, and the saved copy of a cluster with some work on it
problem-report.txt   a report from a solved task
backup.json          what the kernel gave the browser to keep as its backup of that working folder
expected.json        what that release showed for them
"""

import csv
import json
import shutil
from pathlib import Path

import pytest

from k8scourse.cli import grade as grade_command
from k8scourse.course import Attempt
from k8scourse.course.extension.replies import restore_reply
from k8scourse.course.problem_report.file_format import parse_report
from k8scourse.course.problem_report.replay import replay
from k8scourse.course.sandbox.sandbox_copy import SavedCopy
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.grading.gradebook.comments_file import read_comments, write_comments
from k8scourse.grading.review import class_study
from k8scourse.session.event_sourcing import EventSourcedSession
from tests.support.grading.in_process import HereWorkers
from tests.support.grading.reviewing import reviewing
from tests.support.term import run

pytestmark = pytest.mark.slow

TASK = "taints/drain-while-open"
COMMENT = "Compare the labels with the selector."


@pytest.fixture
def expected(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict:
    """Unpack the files, go into their folder, and return what release 0.8.0 showed."""
    shutil.unpack_archive(Path(__file__).with_name("other-formats-0.8.0.zip"), tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(grade_command, "WorkerPool", HereWorkers)
    monkeypatch.setattr(class_study, "WorkerPool", HereWorkers)
    return json.loads(Path("expected.json").read_text())


def names(model: EventSourcedSession, what: str) -> list[str]:
    return str(model.session.cluster.terminal().run(f"kubectl get {what} -o name")).split()


def assert_has_sandbox(folder: Path, expected: dict) -> None:
    sandbox = open_sandbox(folder)
    assert not sandbox.action_log.damaged
    assert names(sandbox, "pods") == expected["sandbox pods"]
    assert "configmap/prices" in names(sandbox, "configmaps")
    assert "namespace/undone" not in names(sandbox, "namespaces")
    assert "tea: '3'" in sandbox.session.cluster.workspace.read_text("prices.yaml")


def test_a_sandbox_log_is_replayed(expected: dict) -> None:
    assert_has_sandbox(Path("work"), expected)


def test_a_saved_copy_of_a_cluster_opens_with_the_work_on_it(expected: dict) -> None:
    saved = SavedCopy(Path("work"))
    assert (saved.name, saved.is_open) == ("production.yaml", True)
    for _ in range(2):
        model = saved.open()
        assert names(model, "pods -n shop") == expected["copy pods"]
        assert model.session.cluster.get("configmap", "settings", namespace="shop")["data"] == {"mode": "live"}


def test_a_browsers_backup_is_restored(expected: dict, monkeypatch: pytest.MonkeyPatch) -> None:
    backup = json.loads(Path("backup.json").read_text())
    Path("new").mkdir()
    monkeypatch.chdir("new")
    assert any("unsaved/1-pod.yaml" in note for note in restore_reply(backup["archive"])["notes"])
    assert_has_sandbox(Path.cwd(), expected)
    attempt = Attempt.open(TASK)
    assert (attempt.check().earned, attempt.had_help) == (expected["points"], True)
    assert Path("notes.md").read_text() == "Cordon first, then drain.\n"


def test_a_problem_report_is_replayed(expected: dict) -> None:
    output = list(replay(parse_report(Path("problem-report.txt").read_bytes())))
    assert any("node/n1 drained" in text for text in output)
    assert "[x]" in output[-1] and "[ ]" not in output[-1]


def test_an_accepted_repair_stays_accepted(expected: dict, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir("exam")
    written = Path("repairs.yaml").read_bytes()
    shutil.rmtree("grades")  # Only the file knows the decision now.
    run("course", "grade", "homework", "--jobs", "1")
    with Path("grades/homework/final-grades.csv").open(encoding="utf-8-sig") as table:
        assert {row["learner"]: row["earned"] for row in csv.DictReader(table)}["ada"] == "16"
    assert Path("repairs.yaml").read_bytes() == written


class RecordedCourse:
    """Runs commands in the current folder, for `reviewing`."""

    run = staticmethod(run)


def test_a_comment_stays_with_its_mistake_and_reaches_its_learners(expected, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir("lesson")
    run("course", "grade", "homework", "--jobs", "1", "--give-out-answers")
    assert {path.stem for path in Path("grades").rglob("*.html") if COMMENT in path.read_text()} == {"ada", "bob"}
    with reviewing(RecordedCourse()) as client:
        page = client.request(client.site.url("statistics")).text
    comments = read_comments(Path("comments.yaml"))
    assert page.count(COMMENT) == 1
    assert page.index('class="tally"') < page.index(COMMENT) and "earlier comment" not in page
    write_comments(Path("comments.yaml"), comments)
    assert "not kept" not in Path("comments.yaml").read_text()
