"""How a result becomes the goals, the score and the problems that a learner sees."""

import pytest

from k8scourse.checking.result import AnswerProblem, Diagnosis
from k8scourse.course import Attempt
from k8scourse.course.help.goals import goals_of, problems_of, remedy_for_rule, summary_of
from tests.support.course.goals import instance_of, result_of
from tests.support.small_tasks import create, goal, manifest, question, small_attempt


@pytest.mark.parametrize(
    ("verdict", "problem", "before_check", "after_check"),
    [
        ("passed", None, "passed", "passed"),
        ("hidden", None, "hidden", "hidden"),
        ("failed", None, "open", "failed"),
        ("unanswered", None, "open", "open"),
        ("pending", None, "waiting", "waiting"),
        ("pending", AnswerProblem("too long", ""), "open", "open"),
    ],
)
def test_a_goal_fails_and_has_its_diagnosis_only_after_check(verdict, problem, before_check, after_check):
    diagnosis = Diagnosis("Cause.")
    result = result_of(verdict, problem=problem, diagnosis=diagnosis)
    assert goals_of(instance_of(), result, has_feedback=False) == [("a", "`a` exists.", before_check, (), None)]
    assert goals_of(instance_of(), result, has_feedback=True) == [("a", "`a` exists.", after_check, (), diagnosis)]


@pytest.mark.parametrize(
    ("kind", "verdict", "has_feedback", "feedback"),
    [
        ("practice", "passed", False, ("Tip.",)),
        ("practice", "failed", False, ()),
        ("practice", "failed", True, ("Tip.", "Found: none", "Why.")),
        ("diagnosis", "failed", True, ("Tip.",)),
        ("practice", "unanswered", False, ()),
        ("practice", "unanswered", True, ("Choose an option.",)),
    ],
)
def test_a_question_is_explained_unless_that_would_reveal_a_fault(kind, verdict, has_feedback, feedback):
    [view] = goals_of(instance_of(question("a"), type=kind), result_of(verdict), has_feedback=has_feedback)
    assert view.feedback == feedback


@pytest.mark.parametrize(
    ("verdicts", "verdict", "feedback"),
    [
        (("passed", "passed"), "passed", ()),
        (("passed", "pending"), "waiting", ()),
        (("passed", "failed"), "failed", ("This no longer holds: `earlier-c` exists.",)),
        (("failed", "failed"), "failed", ("This no longer holds: `earlier-b` exists.",)),
    ],
)
def test_the_earlier_goals_appear_as_the_first_of_them_that_is_not_met(verdicts, verdict, feedback):
    instance = instance_of(goal("a"), goal("earlier-b"), goal("earlier-c"))
    own, earlier = goals_of(instance, result_of("failed", *verdicts), has_feedback=True)
    assert (own.id, earlier.verdict, earlier.feedback) == ("a", verdict, feedback)


@pytest.mark.parametrize(
    ("second", "note", "summary"),
    [
        ("passed", "remark", "Solved"),
        ("pending", "remark", "1 of 2 goals"),
        ("hidden", "remark", "1 of 1 goal"),
        ("passed", "rule violation", "2 of 2 goals, but a rule is broken"),
    ],
)
def test_the_summary_counts_the_visible_goals(second, note, summary):
    result = result_of("passed", second, notes=(AnswerProblem(note, ""),))
    assert summary_of(instance_of(goal("a"), goal("b")), result) == summary


REMARK = ("A remark that costs no points. Remark.", "")
REJECTION = ("A command failed.", "rejected")


@pytest.mark.parametrize(("quoted", "shown"), [("", [REMARK, REJECTION]), ("name: b", [REJECTION])])
def test_a_remark_waits_while_check_points_to_a_mistake(tmp_path, quoted, shown):
    attempt = small_attempt(tmp_path)
    notes = tuple(AnswerProblem(kind, kind) for kind in ("missing", "remark", "rejected"))
    problem = AnswerProblem("not built", "No base.", line=2, remedy="Add FROM.")
    result = result_of("failed", problem=problem, notes=notes, diagnosis=Diagnosis("", quoted=quoted))
    first, *others = problems_of(attempt.task, attempt.session, result)
    assert first == ("The image cannot be built (line 2).", "No base.\nAdd FROM.")
    assert others == shown


def test_a_remark_is_markdown_so_that_its_values_are_shown_as_code(tmp_path):
    attempt = small_attempt(tmp_path)
    result = result_of("failed", notes=(AnswerProblem("remark", "the image is now `web:2`"),))
    [problem] = problems_of(attempt.task, attempt.session, result)
    assert problem == ("A remark that costs no points. The image is now `web:2`.", "")


def test_ignored_objects_other_than_pods_are_named_while_a_goal_fails(tmp_path):
    attempt = small_attempt(tmp_path, parts=[{"type": "manifest", "kinds": ["ConfigMap"]}])
    attempt.run(f"kubectl create serviceaccount extra; kubectl run client --image=nginx; {create('b')}")
    [problem] = problems_of(attempt.task, attempt.session, result_of("failed"))
    assert problem.heading == "The task does not ask for ServiceAccount extra, so the goals ignore that."
    assert problems_of(attempt.task, attempt.session, result_of("passed")) == []


def test_a_rule_is_cleared_by_undoing_its_step_or_else_the_first_write_to_its_object(tmp_path):
    attempt = small_attempt(tmp_path)
    for command in (create("a"), create("b"), "kubectl label configmap b x=y", create("c")):
        attempt.run(command)
    assert create("b") in remedy_for_rule(attempt.session, None, "ConfigMap//b")
    assert create("a") in remedy_for_rule(attempt.session, 0, "ConfigMap//b")
    assert "Start over" in remedy_for_rule(attempt.session, None, "ConfigMap/shop/b")


def test_a_milestone_names_the_work_that_will_not_count(tmp_path):
    attempt = Attempt.open("project/front-page", tmp_path)
    files = {
        "shop/good.yaml": manifest("a"),
        "shop/dump.yaml": "  resourceVersion: '1'",
        "outside.yml": "  resourceVersion: '1'",
        "empty.yaml": "\n",
        "notes.txt": "text",
    }
    for path, text in files.items():
        attempt.write(path, text)
    attempt.run("kubectl apply -f shop/good.yaml")
    attempt.run(create("b"))
    dump, outside, typed = problems_of(attempt.task, attempt.session, result_of("failed"))
    assert dump.heading.startswith("`shop/dump.yaml` has fields that the cluster added")
    assert outside.heading.startswith("`outside.yml` is outside")
    assert typed.text == create("b")
    assert problems_of(attempt.task, attempt.session, result_of("passed")) == [dump, outside]
