"""Parsing of answers, and the error messages for invalid ones."""

import pytest

from k8scourse.checking.answers import (
    MAX_ANSWER_LENGTH,
    AnswerParseError,
    is_empty,
    parse_choices,
    parse_commands,
    parse_documents,
)
from k8scourse.checking.result import AnswerProblem
from k8scourse.tasks.model import AnswerPart, Goal, Option, Task
from tests.support.checking.exercises import grade

MANIFEST = AnswerPart("", "manifest", kinds=("Pod", "Deployment"))
SHELL = AnswerPart("", "shell")
CHOICE = AnswerPart("", "choice")


def question(name: str, *options: str) -> Goal:
    shown = tuple(Option(option, option, "", (), ()) for option in options)
    return Goal(name, 1, "r", "w", (), "", (), (), "Which?", shown)


def problem(part: AnswerPart, text: str) -> AnswerProblem:
    with pytest.raises(AnswerParseError) as caught:
        (parse_documents if part is MANIFEST else parse_commands)(part, text)
    return caught.value.problem


def test_bad_yaml_is_one_sentence_with_the_line() -> None:
    found = problem(MANIFEST, "kind: Pod\nspec:\n  a: b: c\n")
    assert (found.kind, found.line) == ("unreadable", 3)
    assert "mapping values are not allowed" in found.text
    assert found.remedy


@pytest.mark.parametrize("text", ["", "# nothing\n", "---\n"])
def test_a_manifest_without_an_object_is_rejected(text: str) -> None:
    assert problem(MANIFEST, text).text == "the answer contains no objects"


def test_a_manifest_that_is_no_map_is_rejected() -> None:
    assert problem(MANIFEST, "just words\n").text == "this is not a Kubernetes object"


def test_a_script_is_split_into_commands_with_their_lines() -> None:
    text = "# first\nk get no\n\n$ k get po | wc -l\ncat <<EOF\n# data\nEOF\n"
    text += "# loop\nfor x in a; do\n  echo \\\n $x\ndone\nk get no\n"
    assert parse_commands(SHELL, text) == [
        (2, "k get no"),
        (4, "k get po | wc -l"),
        (5, "cat <<EOF\n# data\nEOF"),
        (9, "for x in a; do\n  echo \\\n $x\ndone"),
        (13, "k get no"),
    ]


@pytest.mark.parametrize("line", ["kubectl label nodes n1 'a=b", "if true; then", "done", "echo )"])
def test_a_syntax_error_is_reported_with_its_line(line: str) -> None:
    found = problem(SHELL, f"kubectl get nodes\n{line}\nkubectl get pods\n")
    assert (found.kind, found.line) == ("unreadable", 2)


def test_long_answers_are_rejected_before_they_are_read(small: Task) -> None:
    assert "the limit is" in grade(small, "#" * (MAX_ANSWER_LENGTH + 1)).problem.text
    assert "the limit is" in grade(small, "kubectl version\n" * MAX_ANSWER_LENGTH).problem.text


def test_choices_are_a_map_from_questions_to_options() -> None:
    questions = (question("a", "n1", "n2"), question("b", "y", "n"))
    chosen, lines, _ = parse_choices(CHOICE, "# mine\na: n2\nb: y\n", questions)
    assert chosen == {"a": "n2", "b": "y"}
    assert lines == {"a": 2, "b": 3}


def test_one_question_may_be_answered_by_the_option_alone() -> None:
    assert parse_choices(CHOICE, "n1\n", (question("a", "n1", "n2"),))[0] == {"a": "n1"}


@pytest.mark.parametrize(
    "word", ["yes", "no", "No", "on", "off", "y", "true", "null", "1", "1.0", "0x10", "1e3", "12:30"]
)
def test_a_choice_counts_as_it_is_written_whatever_yaml_makes_of_it(word: str) -> None:
    asked = (question(word, word, "other"), question("b", "x"))
    for written in (word, f"'{word}'", f'"{word}"'):
        assert parse_choices(CHOICE, f"{written}: {written}\n", asked)[0] == {word: word}
    assert parse_choices(CHOICE, word, asked[:1])[0] == {word: word}
    assert parse_choices(CHOICE, f"{{{word}: {word}}}", asked)[0] == {word: word}


def test_a_blank_option_counts_as_unanswered() -> None:
    assert parse_choices(CHOICE, "a: _\nb:\n", (question("a", "x"), question("b", "x")))[0] == {}


@pytest.mark.parametrize("line", ["bb: n 1", "bb: [n1", "bb n1", "cc: n1", "bb: a: b", "\tbb: n2", "bb: 'n1"])
def test_a_mistake_in_one_line_leaves_the_other_choices(line: str) -> None:
    questions = (question("aa", "n1"), question("bb", "n1"), question("dd", "n1"))
    found = parse_choices(CHOICE, f"aa: n1\n{line}\ndd: n1 # sure\n", questions)
    assert (found.chosen["aa"], found.chosen["dd"]) == ("n1", "n1")
    assert found.lines.get("bb") == 2 or [note.line for note in found.ignored] == [2]


@pytest.mark.parametrize(("text", "empty"), [("", True), ("  \n# x\n", True), ("a", False)])
def test_blank_lines_and_comments_are_no_answer(text: str, empty: bool) -> None:
    assert is_empty(text) is empty
