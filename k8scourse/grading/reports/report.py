"""A learner's report as a standalone HTML page, with learner input escaped and no scripts or external resources."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from importlib import resources
from typing import Any

from k8scourse.analysis.reasons.words import as_sentence
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.html import Html, document, element, prose, table
from k8scourse.grading.reports.embargo import LearnerView
from k8scourse.grading.reports.final_losses import Decisions, Loss, final_losses
from k8scourse.grading.reports.goal_row import VERDICT_LABELS, VERDICT_SYMBOLS, goal_row, problem_block
from k8scourse.grading.reports.task_and_answer import answer_key, answer_text, task_text
from k8scourse.grading.scores.final_grades import FinalGrades, score_text
from k8scourse.grading.scores.grades import Grade, LearnerGrades, RejectedFile
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.handout import public_variant
from k8scourse.tasks.model import Task
from k8scourse.views.drawing.style_sheets import minify

_Goals = Sequence[Mapping[str, Any]]


def report(view: LearnerView, person: Learner, exercises: Mapping[str, GradedItem]) -> str:
    """Render a learner's raw scores and final grades, using the titles of the *exercises*."""
    record, marks, decisions, _ = view
    named = person.name or person.id
    total = marks.state.capitalize() if marks.earned is None else f"{marks.earned:g} of {marks.points} points"
    is_partial = bool(view.withheld) and marks.state != "excused"
    if is_partial:
        total = "No total yet"
    note = ""
    is_adjusted = marks.state in ("pending", "final") and (marks.earned, marks.points) != (record.earned, record.points)
    if is_adjusted and not (record.pending or is_partial):
        note = f"; the latest answers, shown below, score {record.earned} of {record.points} points"
    answered = [grade for grade in record.grades if grade.status != "missing"]
    by_hand = _graded_by_hand(answered, marks, decisions)
    # The first section has the comment and the refusals of each loss, so the later ones leave them out.
    losses = final_losses(record, marks, decisions)
    commented = {loss.mark.exercise for loss in losses}
    results = [
        _limits(view, exercises) if view.is_limited else None,
        lost_points(record, exercises, marks, decisions),
        _overview(record.grades, marks, exercises, by_hand, commented) if record.grades else None,
        _rejected_files_section(record.rejected_files),
        [_section(_without_repeats(grade, losses), exercises, record.answers, by_hand) for grade in answered],
    ]
    return document(
        f"{named}: {total}",
        style(),
        element("h1", named),
        element("p", person.id, class_="facts") if person.name else None,
        element("p", element("strong", total), note),
        results if answered or marks.state != "excused" else None,
    )


def _without_repeats(grade: Grade, losses: Sequence[Loss]) -> Grade:
    """Return a grade without the commands and the reasons of its refusals, if one of the *losses* has them."""
    is_explained = any(loss.attempt and not loss.is_earlier for loss in losses if loss.latest is grade)
    if grade.result is None or not is_explained:
        return grade
    result = dict(grade.result)
    for key in ("goals", "notes"):
        result[key] = [
            {**item, "commands": [], "reason": ""} if item.get("is_accepted") is False else item for item in result[key]
        ]
    return replace(grade, result=result)


def _limits(view: LearnerView, exercises: Mapping[str, GradedItem]) -> list[Html]:
    text = "This report has only what Check shows you. Your instructor gives out the answers and any comments later"
    if not view.withheld:
        return [element("p", f"{text}.")]
    titles = [element("li", _title_of(name, exercises)) for name in view.withheld]
    return [element("p", f"{text}, together with your results for:"), element("ul", titles)]


def _graded_by_hand(grades: Sequence[Grade], marks: FinalGrades, decisions: Decisions) -> set[str]:
    """Return the exercises whose latest answer has no automatic score, but the instructor's points."""
    final = {mark.exercise for mark in marks.marks if mark.earned is not None}
    decided = {(name, entry.fingerprint) for name, entry in decisions.items() if entry.earned is not None}
    unscored = [grade for grade in grades if grade.earned is None]
    return final & {grade.exercise for grade in unscored if (grade.exercise, grade.fingerprint) in decided}


@cache
def style() -> str:
    """Return the style sheet shared by all grading pages."""
    folder = resources.files("k8scourse.grading.reports")
    return "".join(minify(folder.joinpath(name).read_text("utf-8")) for name in ("tokens.css", "report.css"))


# Lost points


def lost_points(
    record: LearnerGrades, exercises: Mapping[str, GradedItem], marks: FinalGrades, decisions: Decisions
) -> Html | None:
    """Render why the final grades lost points, the largest loss first, or return None if they lost none."""
    entries = [list(_loss(loss, exercises)) for loss in final_losses(record, marks, decisions)]
    return element("section", element("h2", "Where you lost points"), entries) if entries else None


def _loss(loss: Loss, exercises: Mapping[str, GradedItem]) -> Iterator[Html]:
    mark, attempt = loss.mark, loss.attempt
    yield element("h3", _link(loss.latest, exercises), f": {score_text(mark)} points")
    if loss.is_withdrawn:
        yield element("p", "Your instructor has withdrawn your latest answer, so it does not count.")
    if loss.is_earlier:
        yield element("p", "An earlier attempt counts for this grade, and not your latest answer.")
    if loss.decided is not None:
        differs = loss.latest.status == "graded" and loss.latest.earned != loss.decided
        scored = f" The automatic score of your latest answer is {_points(loss.latest)}." if differs else ""
        yield element("p", f"Your instructor gave {loss.decided:g} of {mark.points} points.{scored}")
    if mark.is_late:
        cost = "points" if loss.late_cost is None else f"{loss.late_cost:g} point{'' if loss.late_cost == 1 else 's'}"
        yield element("p", f"Handing in late cost {cost} ({mark.notes[0]}).")
    if attempt and (attempt.result is None or attempt.reason_code == "untouched"):
        yield element("p", prose(as_sentence(attempt.reason or "no answer")))
    elif attempt and attempt.result:
        yield from _causes(attempt, attempt.result, exercises.get(attempt.exercise))
    if mark.comment:
        yield _comment(mark.comment)


def _causes(grade: Grade, result: Mapping[str, Any], item: GradedItem | None) -> Iterator[Html]:
    if result["problem"]:
        yield problem_block(result["problem"])
        return
    missed = [goal for goal in result["goals"] if goal["verdict"] in ("failed", "unanswered")]
    rows = [goal_row(goal) for goal in missed]
    if waiting := [goal for goal in result["goals"] if goal["verdict"] == "pending"]:
        rows.append(_waiting_row(waiting, _awaited(missed, waiting, grade, item)))
    if rows:
        yield table("Goals that are not met", ("Goal", "Verdict", "Points"), rows)
    if result["penalty"]:
        yield element("p", f"A broken rule cost {pluralize(result['penalty'], 'point')}.")
    yield from (problem_block(note) for note in result["notes"] if note["kind"] != "remark")


def _awaited(missed: _Goals, waiting: _Goals, grade: Grade, item: GradedItem | None) -> _Goals:
    """Return the missed goals for which others wait."""
    waiting_ids = {goal["id"] for goal in waiting}
    goals = item.instance(item.variant(grade.variant)).goals if isinstance(item, Task) else ()
    prerequisites = {name for goal in goals if goal.id in waiting_ids for name in goal.after}
    return [goal for goal in missed if goal["id"] in prerequisites]


def _waiting_row(waiting: _Goals, awaited: _Goals) -> Html:
    count = pluralize(len(waiting), "more goal")
    names = [[" ", element("q", prose(goal.get("text") or goal["id"]))] for goal in awaited]
    return element(
        "tr",
        element("td", f"{count} can be checked only after", names or " an earlier goal is met.", class_="goal"),
        element("td", f"{VERDICT_SYMBOLS['pending']} {VERDICT_LABELS['pending']}", class_="short"),
        element("td", f"0 of {sum(goal['points'] for goal in waiting)}", class_="number"),
    )


# Overview


def _overview(
    grades: Sequence[Grade],
    marks: FinalGrades,
    exercises: Mapping[str, GradedItem],
    by_hand: set[str],
    commented: set[str],
) -> Html:
    finals = {mark.exercise: mark for mark in marks.marks}
    rows = []
    for grade in grades:
        mark = finals[grade.exercise]
        notes = "; ".join(filter(None, [*mark.notes, _reason(grade) if mark.earned in (None, grade.earned) else ""]))
        has_comment = mark.comment and grade.exercise not in commented
        cells = (
            element("th", _link(grade, exercises), scope="row"),
            element("td", _status(grade, by_hand), class_="short"),
            element("td", score_text(mark), class_="number"),
            element("td", prose(notes), _comment(mark.comment) if has_comment else None),
        )
        rows.append(element("tr", cells))
    return table("All exercises", ("Exercise", "Latest answer", "Grade", "Notes"), rows)


def _reason(grade: Grade) -> str:
    """Return why a grade is missing. The first section explains the others."""
    return "" if grade.status in ("written", "graded") else grade.reason


def _comment(text: str) -> Html:
    return element("div", element("b", "From your instructor:"), element("pre", prose(text), class_="written"))


def _link(grade: Grade, exercises: Mapping[str, GradedItem]) -> Html | str:
    title = _title_of(grade.exercise, exercises)
    return title if grade.status == "missing" else element("a", title, href=f"#{_anchor(grade)}")


def _anchor(grade: Grade) -> str:
    return grade.exercise.replace("/", "-")


def _title_of(name: str, exercises: Mapping[str, GradedItem]) -> str:
    exercise = exercises.get(name)
    return exercise.title if exercise else name


def _status(grade: Grade, by_hand: set[str]) -> Html:
    if grade.exercise in by_hand:
        return element("span", "graded by your instructor")
    if grade.earned is None:
        return element("span", "○ pending", class_="pending")
    if grade.status == "missing":
        return element("span", "○ missing", class_="failed")
    if grade.earned == grade.points:
        return element("span", "✔ complete", class_="passed")
    return element("span", "◐ partly correct" if grade.earned else "✘ incorrect", class_="failed")


def _points(grade: Grade) -> str:
    return f"{grade.earned} of {grade.points}"


def _rejected_files_section(rejected_files: Sequence[RejectedFile]) -> Html | None:
    if not rejected_files:
        return None
    items = [
        element("li", element("code", rejected.file) if rejected.file else None, " ", prose(rejected.reason))
        for rejected in rejected_files
    ]
    return element(
        "section",
        element("h2", "Submission problems", id="problems"),
        element("ul", items),
        aria_labelledby="problems",
    )


# Exercise details


def _section(
    grade: Grade, exercises: Mapping[str, GradedItem], answers: Mapping[str, Mapping[str, str]], by_hand: set[str]
) -> Html:
    anchor = _anchor(grade)
    item, answer = exercises.get(grade.exercise), answers.get(grade.exercise)
    details = element(
        "details",
        element("summary", "The task, your answer and its results"),
        [element("h3", "Task"), task_text(item, grade.variant)] if item else None,
        [element("h3", "Submitted answer"), answer_text(item, answer)] if item and answer else None,
        list(result_details(grade.result)) if grade.result else None,
        answer_key(item, grade.variant) if item else None,
        element("p", _format_metadata(grade), class_="facts"),
        **({} if grade.earned == grade.points else {"open": ""}),
    )
    return element(
        "section",
        element("h2", _title_of(grade.exercise, exercises), id=anchor),
        None if grade.earned is None else element("p", _status(grade, by_hand), f", {_points(grade)} points"),
        element("p", prose(as_sentence(grade.reason))) if grade.result is None and grade.reason else None,
        element("p", prose(grade.remark)) if grade.remark else None,
        details,
        aria_labelledby=anchor,
    )


def _format_metadata(grade: Grade) -> str:
    simulator = f", k8scourse {grade.result['simulator']}" if grade.result else ""
    variant = public_variant(grade.variant)
    return f"{grade.upload_name}: {grade.exercise}, version {grade.version}, variant {variant}{simulator}"


def result_details(result: Mapping[str, Any], *, has_ids: bool = False) -> Iterator[Html]:
    """Render the problems of an answer, and its goals. An instructor needs their IDs for `course.yaml`."""
    for problem in [*filter(None, [result["problem"]]), *result["notes"]]:
        yield problem_block(problem)
    if result["problem"]:
        return
    yield table("Goals", ("Goal", "Verdict", "Points"), [goal_row(goal, has_ids) for goal in result["goals"]])
