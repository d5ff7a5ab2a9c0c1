"""Work from earlier releases is kept, and can be continued.

Each release wrote `work-RELEASE.zip` for Download my work. The first two learners edited lessons, worked on tasks,
and gave `web` a comment and a third replica.

The learner of 0.2.0 solved the milestones `front-page`, `print-orders`, `https` and `backup`, and began `gpu-node`.
The learner of 0.3.0 solved `print-orders`, `staff-page` and `gpu-node`, and began `volumes`. They also needed hints in
the chapters 1 and 3, missed six predictions, used the Sandbox, and began an assignment.
The learner of 0.4.0 only solved an incident, with which tests/tasks/incidents/test_options.py continues.
"""

import base64
from datetime import date
from pathlib import Path

import pytest

from k8scourse.content.loader import TaskNotFoundError, exercise_ids, find_task, task_ids
from k8scourse.content.questions import course_predictions
from k8scourse.course import Attempt
from k8scourse.course.extension.replies import restore_reply
from k8scourse.course.on_call.review import todays_review
from k8scourse.course.on_call.review_schedule import due_items
from k8scourse.course.project.project_files import project_of
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.progress import Progress
from k8scourse.upgrades.replaced_tasks import replaced_tasks
from tests.support.earlier_work import download_of
from tests.support.grading.downloads import open_attempt

LATER = date(9000, 1, 1)

both_releases = pytest.mark.parametrize("release", ["0.2.0", "0.3.0"])
from_0_3_0 = pytest.mark.parametrize("release", ["0.3.0"])


@pytest.fixture
def release() -> str:
    return "0.2.0"


@pytest.fixture
def work(tmp_path: Path, release: str) -> Path:
    restore_work(download_of(release), tmp_path)
    return tmp_path


@both_releases
def test_each_task_is_still_in_the_course_or_is_listed_as_replaced(work: Path) -> None:
    tasks = {key.partition(" ")[0] for key in Progress(work).read() if not key.startswith("prediction/")}
    gone = tasks - {*task_ids(), *exercise_ids()}
    assert gone
    assert gone <= replaced_tasks().keys()
    with pytest.raises(TaskNotFoundError, match="replaced"):
        Attempt.open(min(gone), work)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "name", "text"),
    [
        ("0.2.0", "02-annotations/03-deployments.ipynb", "My own note"),
        ("0.3.0", "02-annotations/03-configuring-tools.restored.ipynb", "my own command"),
    ],
)
def test_an_edited_lesson_comes_back_on_the_static_site_and_is_named(release: str, name: str, text: str) -> None:
    reply = restore_reply(base64.b64encode(download_of(release)).decode(), stored={})
    assert text in base64.b64decode(reply["files"][f"notebooks/{name}"]).decode()
    assert any(Path(name).name in note for note in reply["notes"])


@pytest.mark.slow
@both_releases
def test_a_task_that_is_still_in_the_course_continues_where_it_was_left(work: Path) -> None:
    assert Attempt.open("concepts/first-pod", work).check().complete
    assert Attempt.open("concepts/fix-a-crash", work).session.files.texts()["mine.yaml"] == "# half done\n"


@pytest.mark.slow
def test_an_unfinished_milestone_keeps_its_edits(work: Path) -> None:
    attempt = Attempt.open("project/gpu-node", work)
    assert attempt.session.files.texts()["shop/worker.yaml"].startswith("# TODO")


@pytest.mark.slow
@from_0_3_0
def test_an_unfinished_milestone_gets_a_starter_that_an_update_has_added(
    work: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    starters = project_of(find_task("project/volumes")).starters
    monkeypatch.setitem(starters, "shop/new.yaml", "# New\n")
    files = Attempt.open("project/volumes", work).session.files.texts()
    assert files["shop/new.yaml"] == "# New\n"
    assert files["shop/storage.yaml"].startswith("# TODO")


@pytest.mark.slow
@from_0_3_0
def test_the_sandbox_keeps_its_files_and_objects_and_says_once_that_it_was_replayed(work: Path) -> None:
    sandbox = open_sandbox(work)
    assert sandbox.session.files.texts()["notes.txt"] == "my text"
    assert sandbox.cluster.get("configmap", "mine")
    assert len(sandbox.notices) == 1
    assert open_sandbox(work).notices == []


@from_0_3_0
def test_a_removed_item_is_no_longer_due_for_review(work: Path) -> None:
    progress = Progress(work)
    assert todays_review(progress, LATER).predictions
    assert due_items(progress, LATER).keys() <= course_predictions().keys()


@pytest.mark.slow
@from_0_3_0
def test_an_open_assignment_can_be_continued_and_handed_in(work: Path) -> None:
    attempt = open_attempt(work, "taints/pending-replica")
    assert attempt.session.files.texts()["mine.yaml"] == "# half done\n"
    assert attempt.run("kubectl get pods").ok
    items = hand_in(work, "homework").items
    assert [item.state for item in items] == ["done", "done", "started", "empty", "started", "done"]
    assert [item.title for item in items if "replaced" in item.detail] == [item.title for item in items[1:4]]
