"""Work that a sync service has set aside is not lost."""

import shutil

import pytest

from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from tests.support.small_tasks import create, small_attempt


def conflict(tmp_path, suffix, *, shares_start=True):
    """Return a working folder with a renamed log from another computer, on which the task was solved."""
    desk = tmp_path / "desk"
    laptop = tmp_path / "laptop"
    small_attempt(desk).run("kubectl get nodes")
    if shares_start:
        shutil.copytree(desk, laptop)
    solved = small_attempt(laptop)
    solved.run(create("a"))
    assert solved.check().earned
    [log] = laptop.rglob("*.jsonl")
    small_attempt(desk).run(create("other"))
    shutil.copy2(log, (desk / log.relative_to(laptop)).with_stem(log.stem + suffix))
    return desk


@pytest.mark.parametrize(
    "suffix", [" (Ada's conflicted copy 2030-01-02)", ".sync-conflict-20300102-ABC", " 2", "-DESKTOP-4F", "-laptop"]
)
def test_a_conflicting_copy_is_merged_once_and_both_versions_are_kept(tmp_path, suffix):
    desk = conflict(tmp_path, suffix)
    attempt = small_attempt(desk)
    assert attempt.check().earned
    assert any(suffix in notice for notice in attempt.notices)
    assert attempt.action_log.earlier[-1][-1].text == create("other")
    attempt.start_over()
    reopened = small_attempt(desk)
    assert (reopened.check().earned, list(reopened.notices)) == (0, [])


@pytest.mark.parametrize(
    ("suffix", "is_copy"),
    [(" (1)", True), ("-LAPTOP", True), ("-again", False), ("-again (1)", False), ("-2", False), ("@2", False)],
)
def test_the_log_of_another_task_or_variant_is_no_copy(tmp_path, suffix, is_copy):
    assert bool(small_attempt(conflict(tmp_path, suffix, shares_start=False)).check().earned) == is_copy


def test_a_download_has_the_work_of_a_copy(tmp_path):
    restore_work(pack_work(conflict(tmp_path, " (1)"))[0], tmp_path / "new")
    assert small_attempt(tmp_path / "new").check().earned
