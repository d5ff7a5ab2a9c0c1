"""Renders one goal or problem of a stored result. It only shows what the check has found, and explains nothing."""

from collections.abc import Mapping
from typing import Any

from k8scourse.checking.feedback import diagnosis_html, format_location
from k8scourse.checking.result import Diagnosis
from k8scourse.grading.html import Html, element, prose

VERDICT_SYMBOLS = {"passed": "✔", "partial": "◐", "failed": "✘", "pending": "○", "unanswered": "○", "doubted": "○"}
VERDICT_LABELS = {
    "passed": "passed",
    "partial": "partly met",
    "failed": "failed",
    "pending": "not checked",
    "unanswered": "no answer",
    "doubted": "the instructor decides",
}


def problem_block(problem: Mapping[str, Any]) -> Html:
    """Render a note about an answer, or the reason that it was not checked."""
    # `_ruling` quotes all the commands that a ruling is about.
    where = _format_location({**problem, "quoted": ""} if "is_accepted" in problem else problem)
    return element(
        "div",
        element("p", element("strong", f"{problem['kind'].capitalize()}{', ' if where else ''}", prose(where))),
        element("pre", problem["text"]),
        element("p", prose(problem["remedy"])) if problem["remedy"] else None,
        _ruling(problem),
    )


def _ruling(doubted: Mapping[str, Any]) -> list[Html]:
    """Render the commands behind a change on which the instructor has ruled, and the instructor's reason."""
    parts = []
    if "is_accepted" in doubted and doubted.get("commands"):
        parts += [element("p", "You ran:"), element("pre", "\n".join(doubted["commands"]), class_="code")]
        if doubted["commands"][1:]:
            parts.append(element("p", "The decision is about these commands together."))
    if doubted.get("reason"):
        reason = element("pre", prose(doubted["reason"]), class_="written")
        parts.append(element("div", element("b", "Your instructor's reason:"), reason))
    return parts


def _format_location(item: Mapping[str, Any]) -> str:
    return "" if item["line"] is None else format_location(item["part"], item["line"], item.get("quoted", ""))


def goal_row(goal: Mapping[str, Any], has_id: bool = False) -> Html:
    """Render a goal as a table row. One that *has_id* is for the instructor, who also gets the test's raw values."""
    verdict = "partial" if goal["verdict"] == "failed" and goal["earned"] else goal["verdict"]
    diagnosis = Diagnosis.from_dict(goal["diagnosis"]) if goal["diagnosis"] and goal["verdict"] == "failed" else None
    # A diagnosis stands in for the message, unless that tells what the instructor has decided about a repair.
    has_message = goal["verdict"] in ("passed", "failed") and (not diagnosis or "is_accepted" in goal)
    message = goal["message"] if has_message else ""
    if goal.get("case") and "is_accepted" not in goal:
        verdict = "doubted"
        message = "\n".join(goal["doubts"])
    word = element(
        "span",
        f"{VERDICT_SYMBOLS[verdict]} {VERDICT_LABELS[verdict]}",
        class_="passed" if verdict == "passed" else "failed",
    )
    text = goal["text"]
    name = element("code", goal["id"], class_="facts") if has_id or not text else None
    details: list[Html | None] = [*diagnosis_html(diagnosis)] if diagnosis else []
    if goal["verdict"] == "failed":
        details.append(_failure_details(goal, has_values=has_id or not diagnosis))
    advice = [element("p", prose(line)) for line in message.splitlines() if message != text]
    return element(
        "tr",
        element("td", element("div", prose(text), " ", name), details, advice, _ruling(goal), class_="goal"),
        element("td", word, class_="short"),
        element("td", f"{goal['earned']} of {goal['points']}", class_="number"),
    )


def _failure_details(goal: Mapping[str, Any], *, has_values: bool) -> Html | None:
    shown = [("Repaired", goal.get("repaired"))]
    if has_values:
        labels = [label.capitalize() for label in goal.get("labels", ("expected", "found"))]
        shown.append(("Location", "" if goal["diagnosis"] else _format_location(goal)))
        shown += zip(labels, (goal["expected"], goal["found"]), strict=True)
        shown.append(("Why", "" if goal["diagnosis"] else goal.get("why")))
    terms = [[element("dt", label), element("dd", _render_text(text.rstrip()))] for label, text in shown if text]
    return element("dl", terms) if terms else None


def _render_text(text: str) -> Html:
    """Render text, using a preformatted block if it has several lines or aligned columns."""
    return element("pre", text) if "\n" in text or "  " in text else prose(text)
