"""Complete exams, practice exams and incidents."""

from pathlib import Path

import pytest

from k8scourse.course import Incident
from k8scourse.course.authoring.exam_validation import exam_errors
from k8scourse.course.learner.practice_exam import practice_exam
from k8scourse.widgets import PracticeExam


@pytest.mark.slow
@pytest.mark.parametrize("number", [1, pytest.param(2, marks=pytest.mark.long)])
def test_all_topics_are_independent(number: int) -> None:
    assert list(exam_errors(*practice_exam(number))) == []


def test_variants_differ_in_their_faults_but_not_in_their_points() -> None:
    exam, _ = practice_exam(1)
    variants = [exam.variant(str(seed)) for seed in range(30)]
    assert len({tuple(fault.id for fault in exam.faults(variant)) for variant in variants}) == 30
    assert len({tuple(goal.points for goal in exam.instance(variant).goals) for variant in variants}) == 1


def test_finishing_a_practice_exam_scores_each_topic(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    widget = PracticeExam(3, "taints", "rbac")
    exam, variant = practice_exam(3, ["taints", "rbac"])
    widget.attempt.run(exam.faults(variant)[0].fix)
    response = widget.message_handlers()["finish_exam"]({})
    assert response is not None
    review = response["task"]["exam"]["review"]
    assert "Face search: 4 of 4" in review
    assert ": 0 of 6" in review and "Review chapter 6, RBAC" in review


def test_health_checks_follow_the_cluster_without_changing_it() -> None:
    incident, (exam, variant) = Incident(1, "taints"), practice_exam(1, ["taints"])
    goal, cluster = incident.goals["Face search"], incident.cluster
    assert not goal(cluster)
    cluster.shell(exam.faults(variant)[0].fix)
    revision = cluster.revision
    assert goal(cluster) and cluster.revision == revision
