"""An incident asks for its cause only after the repair, and one question at a time."""

from k8scourse.widgets.incident_card import incident_card
from tests.support.small_tasks import create, goal, question, small_attempt

GOALS = [
    {"id": "a", "verdict": "open", "test": "Visit"},
    {"id": "b", "verdict": "waiting", "test": "Restart"},
    {"id": "where"},
    {"id": "why"},
]


def open_incident(folder, **secrecy):
    questions = question("where", after=["a"], **secrecy), question("why", after=["where"], **secrecy)
    parts = [{"type": "shell", "name": "repair"}, {"type": "choice", "name": "cause"}]
    return small_attempt(folder, goal("a"), goal("b"), *questions, type="assigned incident", parts=parts)


def asked(attempt, *, is_judged=True):
    attempt.check()
    questions = incident_card(attempt, {"goals": GOALS}, is_judged=is_judged)["goals"][2:]
    return [(shown["id"], shown["chosen"], shown["verdict"], bool(shown["feedback"])) for shown in questions]


def test_the_test_of_a_waiting_goal_is_withheld(tmp_path):
    card = incident_card(open_incident(tmp_path), {"goals": GOALS}, is_judged=False)
    assert [shown["test"] for shown in card["goals"]] == ["Visit", ""]
    assert card["subject"] == "This is the reference shop."


def test_a_question_needs_the_whole_repair_and_the_right_answer_to_the_one_before(tmp_path):
    attempt = open_incident(tmp_path)
    attempt.run(create("a"))
    assert asked(attempt) == []
    attempt.run(create("b"))
    assert asked(attempt) == [("where", None, "open", False)]
    attempt.choose("where", "wrong")
    assert asked(attempt, is_judged=False) == [("where", "wrong", "testing", False)]
    assert asked(attempt) == [("where", "wrong", "failed", True)]
    attempt.choose("where", "right")
    assert asked(attempt, is_judged=False) == [("where", "right", "passed", True), ("why", None, "open", False)]


def test_in_a_handout_any_answer_leads_to_the_next_question(tmp_path):
    attempt = open_incident(tmp_path, withheld=True)
    attempt.run(create("a", "b"))
    assert asked(attempt) == [("where", None, "hidden", False)]
    attempt.choose("where", "wrong")
    assert asked(attempt, is_judged=False) == [("where", "wrong", "hidden", False), ("why", None, "hidden", False)]
