"""Renders a task result as deterministic text and accessible HTML."""

from collections.abc import Iterator
from textwrap import indent

from k8scourse.checking.result import AnswerProblem, Diagnosis, GoalResult, TaskResult, as_background
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import Child, Html, element, fragment, prose, prose_with_buttons

_STATUS_LABELS = {"passed": "passed", "failed": "failed", "pending": "not checked yet", "unanswered": "no answer"}
_STATUS_SYMBOLS = {"passed": "✔", "failed": "✘", "pending": "○", "unanswered": "○"}
_COLORS = {"passed": "var(--jp-success-color1, #2e7d32)", "failed": "var(--jp-error-color1, #c62828)"}
_NEUTRAL_COLOR = "var(--jp-border-color1, #9e9e9e)"

NOTE_HEADINGS = {
    "rejected": "A command failed",
    "missing": "A part is missing",
    "unreadable": "A line was ignored",
    "not simulated": "A command uses a feature that is not simulated",
    "rule violation": "The answer breaks a rule of the task",
    "unforeseen": "In graded work, your instructor decides whether this counts",
    "remark": "A remark that costs no points",
}
PROBLEM_HEADINGS = {
    "unreadable": "The answer cannot be read",
    "rejected": "The API server rejected the answer",
    "not built": "The image cannot be built",
    "too long": "The answer exceeds a limit of the simulator",
    "not simulated": "The answer uses a feature that is not simulated",
    "defect": "The simulator could not run this answer; this is not your mistake",
}


def headline(result: TaskResult, name: str = "") -> str:
    """Return one line with the score, after *name* or else the task's ID."""
    name = name or result.task
    penalty = f" ({result.penalty} deducted for breaking a rule)" if result.penalty else ""
    if not (hidden := sum(goal.points for goal in result.goals if goal.verdict == "hidden")):
        return f"{name}: {result.earned} of {result.points} points{penalty}"
    if hidden == result.points:
        return f"{name}: your instructor checks this answer for {pluralize(hidden, 'point')}"
    public = f"{result.earned} of {result.points - hidden} points{penalty}"
    return f"{name}: {public}; your instructor checks {hidden} more"


def as_text(result: TaskResult) -> str:
    """Render the full feedback as plain text."""
    lines = [headline(result)]
    if result.problem is not None:
        return "\n".join([*lines, *_problem(result.problem, PROBLEM_HEADINGS[result.problem.kind])])
    lines += [_goal_line(goal) for goal in result.goals if goal.verdict != "hidden"]
    for note in result.notes:
        lines += ["", *_problem(note, NOTE_HEADINGS[note.kind])]
    first = result.first_failure
    if first is not None and first.verdict == "failed":
        lines += ["", *details(first)]
    return "\n".join(lines)


def format_location(part: str, line: int | None, quoted: str = "") -> str:
    """Format a location, such as "line 3 of part nodes (`- key: a`)" or "part nodes", or return "".

    *line* is 1-based within the answer text. As in the editors, the `%%answer` line is not counted.
    """
    if line is None:
        return f"part {part}" if part else ""
    shown = f"line {line}" + (f" of part {part}" if part else "")
    return f"{shown} (`{quoted}`)" if quoted else shown


def _problem(problem: AnswerProblem, heading: str) -> list[str]:
    if where := format_location(problem.part, problem.line, problem.quoted):
        heading += f", {where}"
    text = problem.text
    if problem.remedy:
        text += f"\n({problem.remedy})" if "\n" in text else f" ({problem.remedy})"
    return [f"{heading}:", indent(text, "  ")]


def _goal_line(goal: GoalResult) -> str:
    line = f"  {_STATUS_SYMBOLS[goal.verdict]} {goal.earned}/{goal.points} {_goal(goal)}"
    message = _goal_message(goal)
    return line if message in ("", _goal(goal)) else f"{line}\n      {message}"


def _goal(goal: GoalResult) -> str:
    return " ".join((goal.text or goal.sentence).split())


def _goal_message(goal: GoalResult) -> str:
    if goal.verdict == "pending":
        return "Not checked yet. It depends on another goal, which must pass first."
    if goal.verdict == "failed" and not goal.is_question:
        return "" if goal.diagnosis or not goal.text else as_background(goal.sentence)
    return "No answer." if goal.verdict == "unanswered" else goal.sentence


def _rows(goal: GoalResult) -> Iterator[tuple[str, str]]:
    where = format_location(goal.part, goal.line, goal.quoted)
    # The line of a chosen option says nothing that the option's text does not.
    if where and not goal.is_choice:
        yield "location", where
    if goal.expected:
        yield goal.labels[0], goal.expected
    yield goal.labels[1], goal.found
    if goal.why:
        yield "reason", goal.why


def details(goal: GoalResult) -> list[str]:
    """Return the location, expected and actual values, and known cause of a goal's first failure."""
    lines = [f"First thing to fix: {_goal(goal)}"]
    if goal.diagnosis is not None:
        return [*lines, indent("\n".join(map(str, goal.diagnosis.parts(has_details=True))), "  ")]
    rows = list(_rows(goal))
    width = max(len(label) for label, _ in rows) + 1
    for label, text in rows:
        first, *rest = text.rstrip().split("\n")
        lines += [f"  {label + ':':<{width}} {first}", *(f"{' ' * (width + 3)}{line}" for line in rest)]
    return lines


def as_html(result: TaskResult) -> str:
    """Render the feedback as HTML. Results use words and symbols, never color alone."""
    title = headline(result, result.title)
    parts: list[Child] = [element("p", element("strong", "Solved. " if result.complete else "", title))]
    if result.problem is not None:
        parts.append(_html_problem(result.problem, PROBLEM_HEADINGS[result.problem.kind]))
    else:
        goals = [goal for goal in result.goals if goal.verdict != "hidden"]
        items = [_html_goal(goal, has_details=goal is result.first_failure) for goal in goals]
        parts.append(element("ul", items, style="list-style: none; padding-left: 0"))
        parts += [_html_problem(note, NOTE_HEADINGS[note.kind]) for note in result.notes]
    return element("section", parts, role="status", aria_label=title)


def _html_goal(goal: GoalResult, *, has_details: bool) -> Html:
    color = _COLORS.get(goal.verdict, _NEUTRAL_COLOR)
    is_failed = goal.verdict == "failed" and goal.diagnosis is None
    return element(
        "li",
        element("span", _STATUS_SYMBOLS[goal.verdict], aria_hidden="true", style=f"color: {color}"),
        " ",
        prose(goal.text or goal.sentence),
        " (",
        element("strong", _STATUS_LABELS[goal.verdict]),
        f", {goal.earned} of {goal.points})",
        diagnosis_html(goal.diagnosis) if goal.diagnosis else None,
        element("div", prose(_goal_message(goal))) if is_failed and goal.text else None,
        [_html_row(*row) for row in _rows(goal)] if is_failed and has_details else None,
        style=f"border-left: 4px solid {color}; padding: 2px 8px; margin: 4px 0",
    )


def diagnosis_html(diagnosis: Diagnosis) -> list[Html]:
    """Render a diagnosis with its details."""
    parts = diagnosis.parts(has_details=True)
    return [
        element("p", prose_with_buttons(one)) if isinstance(one, str) else element("pre", str(one)) for one in parts
    ]


def _html_problem(problem: AnswerProblem, words: str) -> Html:
    where = format_location(problem.part, problem.line, problem.quoted)
    return fragment(
        element("p", element("strong", words, prose(f", {where}" if where else ""))),
        element("pre", problem.text),
        element("p", prose(problem.remedy)) if problem.remedy else None,
    )


def _html_row(label: str, text: str) -> Html:
    caption = element("strong", f"{label.capitalize()}: ")
    return element("div", caption, prose(text.rstrip()), style="white-space: pre-wrap")
