"""Text and HTML feedback have the same content, and answers are escaped."""

from html.parser import HTMLParser
from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.checking.feedback import headline
from k8scourse.checking.result import AnswerProblem, GoalResult, TaskResult
from k8scourse.content.loader import find_task, load_solution
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from tests.support.checking.exercises import POD, grade, make_exercise
from tests.support.course.goals import result_of


def result(
    *goals: GoalResult, problem: AnswerProblem | None = None, notes: tuple[AnswerProblem, ...] = ()
) -> TaskResult:
    return TaskResult("taints/x", "abc", "1", "0.1.0", goals, problem, notes)


PASSED = GoalResult("lands", "passed", 3, "It lands.", text="It lands.")
FAILED = GoalResult(
    "stays",
    "failed",
    2,
    "It leaves.",
    "exists: {kind: Pod}",
    "there is no Pod p",
    "evicted\n  by n1",
    "",
    7,
    "A myth.",
    "- key: a",
    text="It stays.",
)
PENDING = GoalResult("later", "pending", 1, "Not seen.", text="It is seen.")


class Tags(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.open: list[str] = []
        self.seen: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.open.append(tag)
        self.seen.append(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag


def test_the_text_names_the_first_thing_that_fails() -> None:
    assert str(result(PASSED, FAILED, PENDING)) == (
        "taints/x: 3 of 6 points\n"
        "  ✔ 3/3 It lands.\n"
        "  ✘ 0/2 It stays.\n"
        "      About this goal: It leaves.\n"
        "  ○ 0/1 It is seen.\n"
        "      Not checked yet. It depends on another goal, which must pass first.\n"
        "\n"
        "First thing to fix: It stays.\n"
        "  location: line 7 (`- key: a`)\n"
        "  expected: exists: {kind: Pod}\n"
        "  found:    there is no Pod p\n"
        "  reason:   evicted\n"
        "              by n1"
    )


def test_a_problem_is_reported_instead_of_checks() -> None:
    problem = AnswerProblem("unreadable", "mapping values", "node", 3, "quote it")
    assert str(result(PENDING, problem=problem)) == (
        "taints/x: 0 of 1 points\nThe answer cannot be read, line 3 of part node:\n  mapping values (quote it)"
    )


def test_what_to_do_follows_a_problem_of_several_lines() -> None:
    problem = AnswerProblem("rejected", "a\nb", "", 3, "quote it", "- key a")
    assert str(result(PENDING, problem=problem)).endswith(
        "The API server rejected the answer, line 3 (`- key a`):\n  a\n  b\n  (quote it)"
    )


def test_a_prediction_is_reported_beside_what_happened() -> None:
    check = GoalResult("a", "failed", 1, "No.", "It stays.", "it is on n1", labels=("you predicted", "actual"))
    assert str(result(check)).endswith("  you predicted: It stays.\n  actual:        it is on n1")
    assert "You predicted: </strong>It stays." in result(check)._repr_html_()


def test_notes_follow_the_checks() -> None:
    notes = (
        AnswerProblem("rejected", "error: a\nmore", "", 2),
        AnswerProblem("missing", "this part has no answer yet", "pod"),
    )
    assert str(result(PASSED, notes=notes)).endswith(
        "A command failed, line 2:\n  error: a\n  more\n\nA part is missing, part pod:\n  this part has no answer yet"
    )


def test_the_html_is_well_formed_and_says_verdicts_in_words() -> None:
    html = result(PASSED, FAILED, PENDING)._repr_html_()
    tags = Tags()
    tags.feed(html)
    assert tags.open == []
    assert html.startswith('<section role="status" aria-label="taints/x: 3 of 6 points">')
    for words in (
        "<strong>passed</strong>, 3 of 3",
        "<strong>failed</strong>, 0 of 2",
        "<strong>not checked yet</strong>",
    ):
        assert words in html


def test_the_html_shows_the_title_and_the_goals_instead_of_ids(small: Task) -> None:
    html = grade(small, POD.replace("gpu", "x").replace("fpga", "x"))._repr_html_()
    assert "The small one" in html and "It lands on n1." in html and "It stays." in html
    assert small.id not in html and ">lands<" not in html


@pytest.mark.parametrize("is_stated", [True, False])
def test_feedback_shows_an_expected_value_only_if_the_task_states_it(tmp_path: Path, is_stated: bool) -> None:
    scenario = "{setup: [{kubectl: create configmap c --from-literal=k=old}]}"
    value = "Do" if is_stated else "secret"
    task = make_exercise(tmp_path, scenario, f"field: {{kind: ConfigMap, name: c, path: data.k, equals: {value}}}")
    failure = grade(task, "true").goals[0]
    assert (value in failure.expected, "old" in failure.found) == (is_stated, True)


def test_a_role_without_effect_gets_other_feedback_than_no_role() -> None:
    task = find_task("rbac/restrict-to-one-secret")
    solution = as_answers(task, load_solution(task).solution, task.variant("1"))[""]
    answer = solution.replace('[""]', '["v1"]').replace('"secrets"', "secret")
    feedback = str(check_answer(task, task.variant("1"), {"": answer}, diagnoses=True))
    assert "No role that is bound here has a rule" in feedback and "resources: [secret]" in feedback


@pytest.mark.parametrize(
    ("right", "wrong"), [("image: photo-shop:2.0", "image:photo-shop"), ("targetPort:", "targetport:")]
)
def test_a_typo_in_one_of_two_objects_is_reported_on_its_line(right: str, wrong: str) -> None:
    task = find_task("concepts/adapt-a-tutorial")
    solution = as_answers(task, load_solution(task).solution, task.variant("1"))[""]
    result = grade(task, solution.replace(right, wrong))
    assert (result.problem or result.notes[0]).quoted.startswith(wrong)


def test_words_between_backticks_are_code_in_html() -> None:
    check = GoalResult("a", "failed", 1, "Is `kubectl get` <refused>?", "`x` succeeds", "no", "", "", 7, "", "rules:")
    remedy = AnswerProblem("rejected", "error: `as it is`", "", 1, "write `a: b`", "a b")
    html = result(check, notes=(remedy,))._repr_html_()
    for words in (
        "Is <code>kubectl get</code> &lt;refused&gt;?",
        "<code>x</code> succeeds",
        "line 7 (<code>rules:</code>)",
        "write <code>a: b</code>",
        "error: `as it is`",
    ):
        assert words in html


def test_nothing_of_an_answer_becomes_markup() -> None:
    evil = "<script>alert(1)</script>\"'&"
    check = GoalResult("a", "failed", 1, evil, evil, evil, evil, evil, 1, evil)
    for shown in (
        result(check, notes=(AnswerProblem("rejected", evil, evil, 1, evil),))._repr_html_(),
        result(check, problem=AnswerProblem("rejected", evil, evil, 1, evil))._repr_html_(),
    ):
        assert "<script" not in shown
        assert "&lt;script&gt;" in shown


def test_results_show_as_their_feedback_in_a_notebook() -> None:
    class Printer:
        shown = ""

        def text(self, words: str) -> None:
            self.shown += words

    printer = Printer()
    found = result(PASSED)
    found._repr_pretty_(printer, False)
    assert printer.shown == str(found)


@pytest.mark.parametrize(
    ("verdicts", "note", "text"),
    [
        ("passed failed", "rule violation", "0.5 of 2 points (0.5 deducted for breaking a rule)"),
        ("passed failed failed hidden hidden", "remark", "1 of 3 points; your instructor checks 2 more"),
        ("hidden", "remark", "your instructor checks this answer for 1 point"),
    ],
)
def test_the_headline_sets_hidden_points_and_the_penalty_apart(verdicts: str, note: str, text: str) -> None:
    assert headline(result_of(*verdicts.split(), notes=(AnswerProblem(note, ""),)), "Small") == f"Small: {text}"
