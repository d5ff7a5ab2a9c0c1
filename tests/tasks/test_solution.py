"""Other answers can be written as edits of the solution."""

from k8scourse.tasks.solution import WrongAnswer, parse_solution


def test_an_edit_replaces_in_every_part_and_appends_to_the_last():
    edit = {"replace": ["x", "y"], "append": "x", "fails": [1, 2], "misconception": "Why."}
    solution = parse_solution(
        {"goals": [{"id": "first"}, {}], "solution": {"a": "x x", "b": "x\n"}, "wrong_answers": [edit]}
    )
    assert solution.wrong == (WrongAnswer({"a": "y y", "b": "y\nx"}, ("first", "goal-2"), "Why."),)
