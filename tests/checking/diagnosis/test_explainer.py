"""Graded work gets the explanation that Check gives, for every failed goal, and nothing that may be false."""

from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import Diagnosis, TaskResult
from k8scourse.content.loader import find_task, load_solution
from k8scourse.course import Attempt
from k8scourse.grading.lecture.mistakes import mistakes_of
from k8scourse.grading.reports.goal_row import goal_row
from k8scourse.session.actions import format_log
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("error::RuntimeWarning")]


def wrong_answer(name: str, position: int) -> dict[str, str]:
    task = find_task(name)
    return as_answers(task, load_solution(task).wrong[position].answer, task.variant(SELF_STUDY))


def edited_solution(name: str, old: str, new: str, seed: str = SELF_STUDY) -> dict[str, str]:
    task = find_task(name)
    text = as_answers(task, load_solution(task).solution, task.variant(seed))[""]
    assert old in text
    return {"": text.replace(old, new)}


def checked(name: str, answers: dict[str, str], seed: str = SELF_STUDY, **effort: bool) -> TaskResult:
    task = find_task(name)
    return check_answer(task, task.variant(seed), answers, **effort)


def first_diagnosis(result: TaskResult) -> Diagnosis:
    return next(goal.diagnosis for goal in result.goals if goal.diagnosis)


@pytest.mark.parametrize(
    ("name", "position"), [("concepts/first-release", 3), ("rbac/read-the-logs", 0), ("storage/rebind-volumes", 1)]
)
def test_check_and_the_report_claim_the_same(name: str, position: int) -> None:
    answers = wrong_answer(name, position)
    told = first_diagnosis(checked(name, answers, diagnoses=True))
    graded = first_diagnosis(checked(name, answers, explains=True))
    assert graded.to_dict() == told.to_dict()
    assert not (graded.remedy or graded.fix)


def test_a_report_does_not_give_the_feedback_of_a_goal_as_the_reason() -> None:
    name = "rbac/close-escalation-path"
    report = "".join(map(goal_row, checked(name, wrong_answer(name, 1), explains=True).to_dict()["goals"]))
    assert "kubectl auth can-i" in report
    assert "lowercase plural" not in report.partition("About this goal")[0]


def test_feedback_is_labeled_as_background_and_a_reason_replaces_it() -> None:
    name = "concepts/first-release"
    untouched = first_diagnosis(checked(name, {"": "kubectl get pods"}, explains=True))
    assert f"About this goal: {find_task(name).raw['goals'][0]['feedback']}" in str(untouched)
    with_reason = first_diagnosis(checked(name, wrong_answer(name, 3), explains=True))
    assert "selects no Pod" in with_reason.reasons[0] and not with_reason.background


def test_a_log_gets_the_same_line_as_a_plain_file(tmp_path: Path) -> None:
    name = "network-policies/admit-the-uploaders"
    answers = wrong_answer(name, 0)
    attempt = Attempt.open(name, tmp_path)
    attempt.write("answer.yaml", answers[""])
    attempt.run("kubectl apply -f answer.yaml")
    plain = first_diagnosis(checked(name, answers, explains=True))
    logged = first_diagnosis(checked(name, {"": format_log(attempt.session.actions)}, explains=True))
    assert (logged.file, logged.line, logged.quoted) == ("answer.yaml", plain.line, "- namespaceSelector:")


def test_each_failed_goal_has_exactly_one_entry_among_the_mistakes() -> None:
    name = "storage/rebind-volumes"
    for answer, kinds in [({"": "kubectl get pv"}, ["not begun"] * 3), (wrong_answer(name, 0), ["goal"] * 3)]:
        mistakes = mistakes_of(checked(name, answer, explains=True))
        assert [(mistake.goal, mistake.kind) for mistake in mistakes] == list(
            zip(["freed", "pictures", "orders"], kinds, strict=True)
        )


def test_a_wrong_item_that_is_added_to_a_list_is_one_mistake_in_every_variant() -> None:
    name = "rbac/read-the-logs"
    keys = set()
    for seed in ("a", "b"):
        result = checked(name, edited_solution(name, "[pods/log]", "[pods, logs]", seed), seed, explains=True)
        [mistake] = mistakes_of(result)
        assert mistake.kind == "goal"
        keys.add(mistake.key)
    assert len(keys) == 1
