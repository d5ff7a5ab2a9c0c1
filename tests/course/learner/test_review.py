"""What comes back for review, when, and in which order."""

from __future__ import annotations

from datetime import date, timedelta
from pathlib import Path

from k8scourse.course import Attempt
from k8scourse.course.learner.predictions import course_predictions
from k8scourse.course.learner.progress import Progress
from k8scourse.course.learner.review import todays_review
from k8scourse.course.learner.review_schedule import due_items, record_answer, review_seed
from k8scourse.course.outline import course_outline

DAY_0 = date(2026, 3, 1)
LATER = date(9000, 1, 1)
TASK = "concepts/first-pod"


def days_until_due(progress: Progress, today: date) -> int | None:
    return next((days for days in range(100) if due_items(progress, today + timedelta(days))), None)


def solve(folder: Path, *, hints: int, **variant: str) -> None:
    attempt = Attempt.open(TASK, folder, **variant)
    attempt.run("course hint\n" * hints + f"kubectl run {attempt.variant.values['name']} --image=nginx:1.27")
    assert attempt.check().complete


def test_intervals_grow_with_each_success_and_a_miss_comes_back_the_next_day(tmp_path: Path) -> None:
    progress, today = Progress(tmp_path), DAY_0
    intervals = []
    for is_right in (False, True, False, True, True, True):
        record_answer(progress, "prediction/a", is_right=is_right, today=today)
        record_answer(progress, "prediction/a", is_right=not is_right, today=today)  # Reading the other options
        intervals.append(days_until_due(progress, today))
        today += timedelta(intervals[-1] or 0)
    assert intervals == [1, 3, 1, 7, 21, None]


def test_what_was_right_or_solved_without_hints_does_not_come_back(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    record_answer(progress, "prediction/a", is_right=True)
    record_answer(progress, "prediction/a", is_right=False)
    solve(tmp_path, hints=0)
    assert due_items(progress, LATER) == {}


def test_a_task_that_needed_a_hint_comes_back_as_a_new_attempt(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    solve(tmp_path, hints=1)
    assert due_items(progress) == {}
    seed = review_seed(due_items(progress, LATER)[TASK])
    assert f'data-k8s-task="{TASK} {seed}"' in todays_review(progress, LATER)._repr_html_()
    assert Attempt.open(TASK, tmp_path, seed=seed).cluster.list("pods") == []
    solve(tmp_path, hints=0, seed=seed)
    assert progress.read()[TASK]["passes"] == 1
    assert review_seed(progress.read()[TASK]) != seed


def test_a_review_takes_five_minutes_mixes_chapters_and_skips_what_no_longer_exists(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    for key in (*course_predictions(), "prediction/removed", "concepts/removed"):
        record_answer(progress, key, is_right=False, today=DAY_0)
    review = todays_review(progress, LATER)
    assert len({item.chapter for item in review.items}) == len(review.items) == 5
    assert review.left == len(course_predictions()) - 5
    assert due_items(progress, LATER).keys() == course_predictions().keys()


def test_the_exam_covers_the_finished_chapters(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    assert "Open the exam" not in todays_review(progress)._repr_html_()
    progress.merge({task: {"solved": True} for task in course_outline().chapters[0].task_ids})
    exam = todays_review(progress).exam
    assert len(Attempt.open(exam, tmp_path).instance.goals) == 1
    progress.merge({exam: {"best": 1}})
    assert todays_review(progress).exam == "practice/exam-2+concepts"
