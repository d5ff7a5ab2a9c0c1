"""What an answer opens on: its unforeseen changes, and each goal of an exam that is in doubt or not met."""

from k8scourse.grading.html import Html, element, prose
from k8scourse.grading.reports.task_and_answer import listing
from k8scourse.grading.review.assignment import Answer, AssignmentReview
from k8scourse.grading.scores.rulings import UNFORESEEN, GoalData, doubted_goals
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.model import Goal, Task

DECISION_KEYS = (("a x", "accept, refuse"),)


def goal_cards(review: AssignmentReview, answer: Answer, action: str) -> list[Html]:
    """Render what the instructor may have to decide. The form of a decision is sent to *action*."""
    changes = [goal for goal in (*answer.undecided, *doubted_goals(answer.grade)) if goal["id"] == UNFORESEEN]
    cards = [_unforeseen_card(review, answer, goal, action) for goal in changes[:1]]
    others = _goal_cards(review, answer, action)
    is_first = all(goal["id"] == UNFORESEEN for goal in answer.undecided[:1])
    return [*cards, *others] if is_first else [*others, *cards]


def _unforeseen_card(review: AssignmentReview, answer: Answer, changes: GoalData, action: str) -> Html:
    return element(
        "article",
        element("h3", "A change that the task neither allows nor forbids"),
        [element("p", prose(text), class_="warning") for text in _observations(changes)],
        _commands(changes),
        _decision(review, answer, changes, action),
        diff_listing(changes["changes"]) if changes["changes"] else None,
        class_="goal",
    )


def _goal_cards(review: AssignmentReview, answer: Answer, action: str) -> list[Html]:
    """Render the goals that have doubts, starting with those that wait, and the other failed goals of an exam."""
    task = answer.item
    if not isinstance(task, Task) or answer.grade.result is None:
        return []
    waiting = answer.undecided
    is_exam = isinstance(task, PrivateExam)
    goals = answer.grade.result["goals"]
    others = [goal for goal in goals if goal.get("case") or (is_exam and goal["verdict"] == "failed")]
    if not (waiting or others):
        return []
    stated = {goal.id: goal for goal in task.instance(task.variant(answer.grade.variant)).goals}
    cards = []
    for goal in [*waiting, *(goal for goal in others if goal not in waiting)]:
        if goal["id"] not in stated:
            continue  # It stands for unforeseen changes, or the exam was edited after the latest run.
        cards.append(_goal_card(review, answer, goal, stated[goal["id"]], action, is_waiting=goal in waiting))
    return cards


def _goal_card(
    review: AssignmentReview, answer: Answer, goal: GoalData, stated: Goal, action: str, *, is_waiting: bool
) -> Html:
    points = f"{goal['earned']} or {goal['points_if_accepted']}" if is_waiting else goal["earned"]
    title = stated.title or "Another way to a goal"
    return element(
        "article",
        element("h3", title, element("small", f" · {points} of {goal['points']} points")),
        element("p", prose(stated.text)),
        [element("p", prose(text), class_="warning") for text in _observations(goal)],
        _commands(goal),
        _decision(review, answer, goal, action) if is_waiting or "is_accepted" in goal else None,
        diff_listing(goal["changes"]) if goal.get("changes") else None,
        element("p", "The learner has not changed its objects.") if goal.get("changes") == "" else None,
        class_="goal",
    )


def _commands(goal: GoalData) -> list[Html]:
    commands = [f"$ {command}" for command in goal.get("commands", ())]
    if not commands:
        return []
    scope = [element("p", "Your decision covers these commands together:")] if commands[1:] else []
    return [*scope, listing("\n".join(commands))]


def diff_listing(diff: str) -> Html:
    """Render a diff with colors for its added and removed lines."""
    styles = {"+": "passed", "-": "failed"}
    lines = [element("span", f"{line}\n", class_=styles.get(line[:1], "context")) for line in diff.splitlines()]
    return element("pre", lines)


def _observations(goal: GoalData) -> list[str]:
    if goal.get("case"):
        return [f"{doubt}." for doubt in goal["doubts"]]
    found = f"Expected: {goal['expected']}. Found: {goal['found']}" if goal["expected"] else goal["found"]
    return [found, *goal["why"].splitlines()[:1]]


def _decision(review: AssignmentReview, answer: Answer, goal: GoalData, action: str) -> Html:
    answers = pluralize(len(review.learners_with(answer.item.id, goal["case"])), "answer")
    has_keys = answer.undecided[:1] == [goal]
    what, note = "repair", f"It works, but not as the goal expects. This decides {answers}."
    if goal["id"] == UNFORESEEN:
        what, note = "change", f"If you refuse it, it counts as a broken rule. This decides {answers}."
    buttons = []
    for label, key, is_accepted in (("Accept", "a", True), ("Refuse", "x", False)):
        shortcut = {"data_key": key, "aria_keyshortcuts": key} if has_keys else {}
        text = "Save the reason" if goal.get("is_accepted") is is_accepted else f"{label} the {what}"
        buttons.append(element("button", text, name="repair", value=label.lower(), **shortcut))
    if "is_accepted" in goal:
        note = f"You have {'accepted' if goal['is_accepted'] else 'refused'} it for {answers}."
    case = element("input", type="hidden", name="case", value=goal["case"])
    field = element("textarea", goal.get("reason", ""), name="reason", rows="2")
    reason = element("label", "Your reason, for the report of everyone who did this (optional)", field, class_="wide")
    return element("form", case, reason, buttons, element("span", note, class_="facts"), method="post", action=action)
