"""Generated hostile notebooks are graded deterministically and affect no other learner."""

import pytest

from k8scourse.grading.reports.embargo import LearnerView
from k8scourse.grading.reports.report import report
from k8scourse.grading.sanitize import canonical_json
from tests.support.effort import seeds
from tests.support.grading.classes import (
    PLACE_ID,
    answer,
    place,
    right_pod,
    with_final_grades,
    write,
)
from tests.support.grading.hostile import hostile
from tests.support.grading.in_process import grader, submit


@pytest.mark.slow
def test_no_notebook_does_more_than_lose_its_own_points(tmp_path, root, here) -> None:
    exercise = place(root)
    solution = right_pod(exercise, "self-study")
    judge, again, titles = grader(root), grader(root), {exercise.id: exercise}
    for seed in seeds(200):
        entry = submit(tmp_path / "s", learner="eve")
        write(entry.submission.notebooks[0], hostile(seed, solution))
        grades = judge.grade(entry, here)
        assert grades.final, seed
        for grade in grades.grades:
            defect = grade.earned is None and "defect" in grade.reason
            assert not defect, f"{seed}: {grade.reason}"
            assert 0 <= (grade.earned or 0) <= grade.points, seed
        told = canonical_json(grades.to_dict())
        page = report(LearnerView(*with_final_grades([grades])[0], {}), entry.learner, titles)
        assert "<script" not in page and page.replace("\n", "").isprintable(), seed
        page.encode()
        if seed % 10 == 0:
            assert canonical_json(again.grade(entry, here).to_dict()) == told, seed
    good = submit(tmp_path / "good", answer(PLACE_ID, solution))
    assert judge.grade(good, here).earned == 3
