"""A handout has one variant, and nothing that gives a hidden goal away."""

from k8scourse.tasks.handout import parse_handout, serialize_handout
from tests.support.small_tasks import goal, question, small_task


def test_hidden_goals_keep_their_points_and_wording_but_not_their_tests():
    secret = goal("SECRET")["expect"]
    task = small_task(
        goal("a"),
        goal("b", hidden=True, expect=secret, points=2, hints=["Look."]),
        {"after": ["b"], "expect": secret, "hints": ["SECRET"], "explanation": "SECRET"},
        question("d", hidden=True, options={"yes": {"text": "Yes.", "expect": secret, "misconception": "SECRET"}}),
        type="exercise",
        takeaway="SECRET",
        rules={"penalty": 1},
    )
    text = serialize_handout(task.with_penalty(0), task.variant("SECRET"))
    assert "SECRET" not in text
    handout = parse_handout(text)
    assert (handout.version, handout.points, handout.penalty) == (task.version, 5, 0)
    assert [(item.is_withheld, item.text, item.hints) for item in handout.instance(handout.variant("1")).goals] == [
        (False, "`a` exists.", ()),
        (True, "`b` exists.", ("Look.",)),
        (True, "", ()),
        (True, "Does n1 exist?", ()),
    ]
