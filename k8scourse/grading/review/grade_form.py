"""The forms in which an instructor enters the points, the comment and the submission time of one answer."""

import math
from collections.abc import Mapping
from datetime import datetime, tzinfo

from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.written import WrittenQuestion
from k8scourse.grading.gradebook import history
from k8scourse.grading.html import Html, element, prose
from k8scourse.grading.numbers import format_number, parse_number
from k8scourse.grading.review.assignment import Answer
from k8scourse.grading.scores.final_grades import UNKNOWN_TIME, GradeOverride
from k8scourse.grading.timestamps import normalize_timestamp

Fields = Mapping[str, str]

_DEDUCT = "deduct "
"""The name of a reusable comment's checkbox continues with its text."""


class InvalidPointsError(K8sCourseError, ValueError):
    """The entered points do not fit the task."""


class InvalidTimeError(K8sCourseError, ValueError):
    """The entered time cannot be that of a submission."""


def saved_fields(answer: Answer) -> Fields:
    """Return the values with which the form opens."""
    override = answer.override
    fields = {"comment": override.comment, "extra_credit": "on" if override.extra_credit else ""}
    if override.earned is not None:
        fields["points"] = format_number(override.earned)
    if isinstance(answer.item, WrittenQuestion):
        scores, fields["comment"] = answer.item.split_comment(override.comment)
        fields |= {f"rubric-{name}": text for name, text in scores.items()}
        fields |= {f"{_DEDUCT}{text}": "on" for text in override.deductions}
    return fields


def typed_text(fields: Fields, name: str) -> str:
    """Return what was typed into a text area."""
    return fields.get(name, "").replace("\r\n", "\n").strip()


def parse_form(answer: Answer, fields: Fields, shared: Mapping[str, float]) -> GradeOverride:
    """Return what a form says, given the reusable comments. Raises InvalidPointsError or InvalidRubricScoreError."""
    item = answer.item
    comment = typed_text(fields, "comment")
    fingerprint = fields.get("fingerprint", "")
    if isinstance(item, WrittenQuestion):
        earned, lines = item.score([f"{one.name}={fields.get(f'rubric-{one.name}', '')}" for one in item.rubric])
        deductions = {text: points for text, points in shared.items() if fields.get(f"{_DEDUCT}{text}")}
        text, points = parse_deduction(fields)
        if text:
            deductions[text] = points
        elif points:
            raise InvalidPointsError("Enter the reusable comment that explains the deduction.")
        return GradeOverride(earned, "\n".join(filter(None, (lines, comment))), fingerprint, deductions=deductions)
    if not fields.get("points") and not _needs_points(answer):
        return GradeOverride(None, comment, fingerprint)
    points = parse_number(fields.get("points", ""))
    has_extra_credit = bool(fields.get("extra_credit"))
    if points is None or not math.isfinite(points) or points < 0 or (points > item.points and not has_extra_credit):
        raise InvalidPointsError(f"Enter between 0 and {item.points} points, or allow extra credit for more.")
    return GradeOverride(round(points, 2), comment, fingerprint, extra_credit=has_extra_credit)


def parse_deduction(fields: Fields) -> tuple[str, float]:
    """Return the text and the points of a new or changed reusable comment. Raises InvalidPointsError."""
    points = parse_number(fields.get("deduction_points") or "0")
    if points is None:
        raise InvalidPointsError("Enter the points to deduct as a number.")
    return " ".join(fields.get("deduction_text", "").split()), round(points, 2)


def deduction_forms(shared: Mapping[str, float], action: str) -> Html | None:
    """Render the forms that change a reusable comment on all answers."""
    if not shared:
        return None
    forms = []
    for text, points in shared.items():
        values = {"deduction_text": text, "deduction_points": format_number(points)}
        original = element("input", type="hidden", name="deduction", value=text)
        button = element("button", "Change for all", aria_label=f"Change for all: {text}")
        inputs = _deduction_inputs("Comment", values)
        forms.append(element("form", original, inputs, button, method="post", action=action))
    note = element("p", "An empty comment is removed from all answers.", class_="facts")
    return element("details", element("summary", "Change a reusable comment"), forms, note, id="deductions")


def _deduction_inputs(label: str, fields: Fields) -> Html:
    text = element("input", name="deduction_text", value=fields.get("deduction_text", ""))
    value = fields.get("deduction_points", "")
    points = element("input", type="number", name="deduction_points", min="0", step="any", value=value)
    return element("div", element("label", label, text), element("label", "Deduct", points), class_="deduction")


def _deduction_box(text: str, points: float, fields: Fields) -> Html:
    name = f"{_DEDUCT}{text}"
    box = element("input", type="checkbox", name=name, **({"checked": ""} if fields.get(name) else {}))
    return element("label", box, " ", element("b", f"−{points:g} ") if points else None, text)


def parse_percent(answer: Answer, fields: Fields) -> float:
    """Return the percentage in the form of `settle_form`. Raises InvalidPointsError."""
    percent = parse_number(fields["percent"])
    if percent is None or fields.get("fingerprint") != answer.grade.fingerprint:
        raise InvalidPointsError("The submission has changed, or the percentage is not a number. Check both.")
    return percent


def settle_form(answer: Answer, count: int, action: str) -> Html:
    """Render the form that decides all *count* pending answers of a learner."""
    percent = element("input", type="number", name="percent", min="0", max="100", value="0", required="")
    controls = (
        element("input", type="hidden", name="fingerprint", value=answer.grade.fingerprint),
        element("label", element("span", "Share of the points"), percent, element("small", "%"), class_="points"),
        element("label", "Note for the learner", element("input", name="note"), class_="wide"),
        element("button", f"Settle {count} answers"),
    )
    summary = element("summary", f"Settle all {count} pending answers of this learner")
    return element("details", summary, element("form", controls, method="post", action=action), id="settle")


def parse_time_form(fields: Fields, zone: tzinfo) -> str:
    """Return the time in the form of `time_form`. Raises InvalidTimeError."""
    time = normalize_timestamp(fields["received"], zone)
    if not time or datetime.fromisoformat(time) > history.clock():
        raise InvalidTimeError("Enter the date and the time at which the file arrived, which must be in the past.")
    return fields["received"]


def time_form(answer: Answer, zone: tzinfo, action: str) -> Html:
    """Render the form for the time of a learner's latest upload. It is open if the grade waits for that time."""
    is_awaited = answer.final.attention == UNKNOWN_TIME
    known = f"{datetime.fromisoformat(answer.grade.at).astimezone(zone):%Y-%m-%dT%H:%M}" if answer.grade.at else ""
    time = element("input", type="datetime-local", name="received", value=known, required="")
    controls = (
        element("label", f"Handed in at ({zone})", time, class_="wide"),
        element("p", "This applies to all answers in the learner's latest upload.", class_="facts"),
        element("button", "Save the time", class_="primary" if is_awaited else "secondary"),
        element("progress", hidden="", aria_label="Grading"),
    )
    summary = element("summary", "Correct the submission time" if known else "Enter the submission time")
    form = element("form", controls, method="post", action=action)
    return element("details", summary, form, id="time", **({"open": ""} if is_awaited else {}))


def _needs_points(answer: Answer) -> bool:
    return answer.final.state == "pending" or answer.override.earned is not None


def grade_form(
    answer: Answer, fields: Fields, shared: Mapping[str, float], action: str, *, label: str, can_clear: bool
) -> Html:
    """Render the form with the values *fields*, the reusable comments *shared*, and *label* on its main button."""
    item = answer.item
    if isinstance(item, WrittenQuestion):
        inputs = [
            _points_input(
                f"rubric-{one.name}", prose(one.description), one.points, fields, max=str(one.points), required=""
            )
            for one in item.rubric
        ]
        inputs += [_deduction_box(text, points, fields) for text, points in shared.items()]
        inputs.append(_deduction_inputs("New reusable comment", fields))
        if answer.grade.status != "written":
            inputs.append(element("p", "No late penalty is deducted from these points.", class_="facts"))
    else:
        required = {"required": ""} if _needs_points(answer) else {}
        checked = {"checked": ""} if fields.get("extra_credit") else {}
        inputs = [
            _points_input("points", "Points", item.points, fields, **required),
            element("p", "These points replace the score and any late penalty.", class_="facts"),
            element("label", element("input", type="checkbox", name="extra_credit", **checked), " Allow extra credit"),
        ]
    saved = saved_fields(answer)["comment"]
    comment = element("textarea", fields.get("comment", ""), name="comment", rows="3", data_key="c", data_saved=saved)
    reason = element("input", name="reason", value=fields.get("reason", ""))
    clear = element("button", "Clear", name="clear", value="1", formnovalidate="", class_="secondary")
    return element(
        "form",
        element("input", type="hidden", name="fingerprint", value=answer.grade.fingerprint),
        inputs,
        element("label", "Comment for the learner", comment, class_="wide"),
        element("label", "Reason, for the history (optional)", reason, class_="wide"),
        element("p", element("button", label, class_="primary"), clear if can_clear else None, class_="buttons"),
        method="post",
        action=action,
        id="grade",
        autocomplete="off",
    )


def _points_input(name: str, text: str, maximum: int, fields: Fields, **limits: str) -> Html:
    value = fields.get(name, "")
    field = element(
        "input", type="number", name=name, min="0", step="any", value=value, data_full=str(maximum), **limits
    )
    return element("label", element("span", text), field, element("small", f"of {maximum}"), class_="points")
