"""Work from version 0.2.0 is kept, and can be continued.

That version wrote `work-0.2.0.zip` for Download my work. Its learner edited a lesson, solved or began five tasks,
solved the milestones `front-page`, `print-orders`, `https` and `backup`, and began `gpu-node`. They gave `web`
a comment and a third replica.
"""

from __future__ import annotations

from itertools import islice
from pathlib import Path

import pytest

from k8scourse.course import Attempt
from k8scourse.course.learner.archive import restore_work
from k8scourse.course.learner.progress import Progress
from k8scourse.course.learner.project_files import carried_files, read_files, updated_files
from k8scourse.course.loader import find_task, task_ids
from k8scourse.course.outline import course_outline, outline_data

ARCHIVE = Path(__file__).with_name("work-0.2.0.zip")
COMMENT = "# Ada's front page\n"


@pytest.fixture
def work(tmp_path: Path) -> Path:
    restore_work(ARCHIVE.read_bytes(), tmp_path)
    return tmp_path


def test_each_task_is_still_in_the_course_or_is_listed_as_replaced(work: Path) -> None:
    gone = Progress(work).read().keys() - set(task_ids())
    assert "concepts/fix-an-image" in gone
    assert gone <= outline_data(course_outline())["replaced"].keys()
    assert "My own note" in (work / "notebooks/02-annotations/03-deployments.ipynb").read_text("utf-8")


@pytest.mark.slow
def test_a_task_that_is_still_in_the_course_continues_where_it_was_left(work: Path) -> None:
    assert Attempt.open("concepts/first-pod", work).check().complete
    assert Attempt.open("concepts/fix-a-crash", work).session.files.texts()["mine.yaml"] == "# half done\n"


@pytest.mark.slow
def test_an_unfinished_milestone_keeps_its_edits_and_can_be_finished(work: Path) -> None:
    attempt = Attempt.open("project/gpu-node", work)
    assert attempt.session.files.texts()["shop/worker.yaml"].startswith("# TODO")
    assert "HTTPS" in attempt.notices[1]
    attempt.apply_solution()
    assert attempt.check().complete
    files, notices = carried_files(find_task("project/volumes"), Progress(work))
    assert files["shop/web.yaml"].startswith(COMMENT)
    assert notices == []


def test_an_update_of_a_milestone_that_stopped_between_two_files_is_completed_later(work: Path) -> None:
    task = find_task("project/own-image")
    files = read_files(Progress(work).folder / "project/backup.files.json")
    writes, _ = updated_files(task, files, "earlier 0.2.0")
    assert len(writes) > 1
    for count in range(1, len(writes) + 1):
        partly_updated = files | dict(islice(writes.items(), count))
        remaining, _ = updated_files(task, partly_updated, "earlier 0.2.0")
        assert partly_updated | remaining == files | writes


@pytest.mark.slow
def test_the_next_milestone_gets_the_learners_files_with_what_earlier_goals_now_ask_for(work: Path) -> None:
    attempt = Attempt.open("project/own-image", work)
    files = attempt.session.files.texts()
    assert files["shop/web.yaml"].startswith(COMMENT)
    assert "replicas: 3" in files["shop/web.yaml"]
    assert "shop/archive.yaml" in files
    assert "Velero" in attempt.notices[0]
    attempt.apply_solution()
    assert attempt.check().complete


def test_a_milestone_that_has_moved_does_not_replace_the_files_of_those_that_followed_it(work: Path) -> None:
    files, _ = carried_files(find_task("project/gateway"), Progress(work))
    assert "shop/archive.yaml" in files
    assert "shop-tls" in files["shop/routes.yaml"]
