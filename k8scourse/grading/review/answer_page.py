"""The page of one answer: the task, the submission with its replay, and the grade."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from k8scourse.grading.classroom.written import WrittenQuestion
from k8scourse.grading.html import Html, element, prose
from k8scourse.grading.reports.report import result_details
from k8scourse.grading.reports.task_and_answer import answer_key, answer_text, listing, task_text
from k8scourse.grading.review.assignment import Answer, AssignmentReview, Place
from k8scourse.grading.review.exam_goals import DECISION_KEYS, diff_listing, goal_cards
from k8scourse.grading.review.grade_form import (
    Fields,
    deduction_forms,
    grade_form,
    saved_fields,
    settle_form,
    time_form,
)
from k8scourse.grading.review.layout import Site, display_name
from k8scourse.grading.scores.final_grades import points_text, score_text
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.model import Task
from k8scourse.views.drawing.markup import fragment

_MAX_NAMES = 8
_MAX_EQUAL = 3
_KEYS = (
    ("Enter", "next field, then save"),
    ("f", "full points"),
    ("c", "comment"),
    ("Ctrl Enter", "save"),
    ("j k", "next, previous"),
    ("u", "back to the last saved"),
    ("r", "submission or replay"),
    ("h l", "replay steps"),
    ("o", "overview"),
)


def neighbors(review: AssignmentReview, place: Place, *, in_queue: bool) -> tuple[Place | None, Place | None]:
    """Return the previous and the next answer, or pending answer. The order wraps around."""
    places = review.places()
    index = places.index(place)
    wanted = set(review.places(pending=in_queue))
    others = [other for other in (*places[index + 1 :], *places[:index]) if other in wanted]
    return (others[-1], others[0]) if others else (None, None)


def answer_page(
    site: Site,
    review: AssignmentReview,
    answer: Answer,
    *,
    in_queue: bool,
    saved: bool = False,
    rejected: tuple[Fields, str] | None = None,
) -> str:
    """Render the page.

    Args:
        site: The addresses.
        review: The assignment.
        answer: The answer to show.
        in_queue: Whether saving and the links lead to the next pending answer.
        saved: Whether to confirm the points that were entered last.
        rejected: The values of a form that was not saved, and the reason.
    """
    fields, error = rejected or ({}, "")
    if "comment" not in fields:  # Another form was rejected, or none.
        fields = saved_fields(answer)
    shared = review.deductions(answer.item.id)
    form = grade_form(
        answer,
        fields,
        shared,
        site.answer_url(answer.place, in_queue=in_queue),
        label="Save and go on" if in_queue else "Save",
        can_clear=review.has_override(answer.place),
    )
    attempts = _attempts(review, answer, site.answer_url(answer.place, in_queue=in_queue))
    problem = element("p", f"Not saved: {error}", role="alert", class_="warning") if error else None
    unsettled = len(review.unsettled(answer.person.id))
    settle = settle_form(answer, unsettled, site.answer_url(answer.place, in_queue=in_queue)) if unsettled > 1 else None
    changes = deduction_forms(shared, site.answer_url(answer.place, in_queue=in_queue))
    rules = review.settings.rules
    can_be_late = rules.general.late and answer.grade.upload
    time = time_form(answer, rules.zone, site.answer_url(answer.place, in_queue=in_queue)) if can_be_late else None
    status = list(_status(review, answer))
    panes = (
        element("section", element("h2", "Task"), task_text(answer.item, answer.grade.variant), tabindex="0"),
        _work(site, answer, goal_cards(review, answer, site.answer_url(answer.place, in_queue=in_queue))),
        element("section", element("h2", "Grade"), status, time, settle, problem, form, attempts, changes),
    )
    return site.page(
        f"{answer.person.name or answer.person.id}: {answer.item.title}",
        _bar(site, review, answer, in_queue),
        saved_notice(site, review, in_queue=in_queue) if saved else None,
        element("div", panes, class_="answer"),
        keys=(*DECISION_KEYS, *_KEYS) if answer.undecided else _KEYS,
    )


def saved_notice(site: Site, review: AssignmentReview, *, in_queue: bool = True) -> Html | None:
    """Confirm the grade that was entered last, with a link back to it."""
    if review.last_saved is None or review.last_saved not in review.places():
        return None
    answer = review.answer(review.last_saved)
    final = answer.final
    score = score_text(final) + "".join(f" ({note})" for note in final.notes)
    if final.state == "not due" and answer.grade.earned is not None:
        score = f"{answer.grade.earned:g} of {final.points} so far"
    back = element("a", "Change it", href=site.answer_url(answer.place, in_queue=in_queue), data_key="u")
    text = [display_name(answer.person), f", {answer.item.title}: {score}. "]
    return element("p", "✔ ", _what_was_saved(review, answer), text, back, role="status", class_="saved")


def _what_was_saved(review: AssignmentReview, answer: Answer) -> list[Html | str]:
    if review.last_ruling is None:
        return ["Saved. "]
    case, is_accepted = review.last_ruling
    others = [name for name in review.learners_with(answer.item.id, case) if name != answer.person.id]
    parts: list[Html | str] = ["Accepted" if is_accepted else "Refused"]
    for number, name in enumerate(others[:_MAX_NAMES]):
        parts += [", " if number else ", also for ", display_name(review.people[name])]
    return [*parts, f" and {len(others) - _MAX_NAMES} more. " if len(others) > _MAX_NAMES else ". "]


def _bar(site: Site, review: AssignmentReview, answer: Answer, in_queue: bool) -> Html:
    previous, following = neighbors(review, answer.place, in_queue=in_queue)
    links = [
        element("a", label, href=site.answer_url(place, in_queue=in_queue), data_key=key, class_="secondary")
        for label, key, place in (("Previous", "k", previous), ("Skip" if in_queue else "Next", "j", following))
        if place is not None
    ]
    return element(
        "div",
        element("h1", display_name(answer.person), element("small", " · ", answer.item.title)),
        element("span", f"{len(review.places(pending=True))} pending" if in_queue else "", class_="facts"),
        links,
        element("a", "Overview", href=site.url(), data_key="o", class_="secondary"),
        class_="bar",
    )


def _status(review: AssignmentReview, answer: Answer) -> Iterator[Html]:
    final, grade = answer.final, answer.grade
    if final.earned is None:
        yield element("p", final.state.capitalize(), class_="score pending")
    else:
        yield element("p", score_text(final), class_="score")
    reasons = [
        final.attention,
        grade.reason if grade.earned is None and grade.status != "written" else "",
        grade.other_id and f"The assignment was opened with the ID {grade.other_id}.",
        grade.remark,
        *review.observations(answer.place),
    ]
    if others := review.logs.others_with(grade):
        reasons.append(
            f"This log and that of {', '.join(others)} are copies of one file. No points were deducted for this."
        )
    yield from (element("p", prose(text), class_="warning") for text in reasons if text)
    if equal := review.equal_answers(answer):
        yield _equal_answers(equal)
    facts = [f"−{points:g}: {reason}" for reason, points in review.losses(answer.place).items()]
    facts += final.notes
    if final.earned is None and (check := review.own_check(answer.place)) and set(check.goals) != {None}:
        hidden = ", without the hidden goals" if None in check.goals else ""
        facts.append(f"the hand-in says that Check showed {pluralize(check.earned, 'point')}{hidden}")
    due = review.settings.rules.deadline(answer.person, answer.record.standing.extension).due
    if grade.at:
        submitted = datetime.fromisoformat(grade.at)
        facts.append(f"submitted {submitted.astimezone(review.settings.rules.zone):%Y-%m-%d %H:%M}")
        if due and submitted > due:
            facts.append(f"after the deadline of {due.astimezone(review.settings.rules.zone):%Y-%m-%d %H:%M}")
    elif grade.late:
        facts.append("late, according to the LMS")
    if facts:
        yield element("p", "; ".join(facts), class_="facts")


def _equal_answers(equal: Sequence[Answer]) -> Html:
    """Render the classmates who wrote the same, beginning with those who have their points."""
    listed = sorted(equal, key=lambda other: other.override.earned is None)[:_MAX_EQUAL]
    others = [element("li", display_name(other.person), f": {_given_points(other)}") for other in listed]
    rest = element("li", f"{len(equal) - len(listed)} more") if len(equal) > len(listed) else None
    return element("div", element("p", "These learners wrote the same:"), element("ul", others, rest))


def _given_points(answer: Answer) -> str:
    """Return what the instructor has given a written answer, before any late penalty."""
    entered = answer.override
    if entered.earned is None:
        return "not graded yet"
    return f"you gave {max(0, entered.earned - sum(entered.deductions.values())):g} of {answer.item.points}"


def _attempts(review: AssignmentReview, answer: Answer, action: str) -> Html | None:
    attempts = [attempt for attempt in review.attempts(answer.place) if attempt.grade.status != "missing"]
    if not attempts:
        return None
    entries: list[Html] = []
    for number, (_, grade, is_withdrawn) in enumerate(attempts, 1):
        at = datetime.fromisoformat(grade.at).astimezone(review.settings.rules.zone) if grade.at else None
        text = f"{number}: {points_text(grade)} of {grade.points}" + (f", {at:%Y-%m-%d %H:%M} " if at else " ")
        label = f"Withdraw attempt {number}"
        button = element("button", "Withdraw", name="withdraw", value=grade.fingerprint, aria_label=label)
        entries.append(element("p", text, element("strong", "withdrawn") if is_withdrawn else button))
        if len(attempts) > 1 and grade.notebook:
            entries.append(element("p", grade.notebook, class_="facts"))
    has_withdrawn = any(attempt.is_withdrawn for attempt in attempts)
    undo = element("button", "Count all attempts again", name="withdraw", value="") if has_withdrawn else None
    note = element("p", "A withdrawn attempt does not count. Use this for work that was misfiled.", class_="facts")
    form = element("form", entries, undo, note, method="post", action=action)
    is_open = {"open": ""} if has_withdrawn or answer.final.attention else {}
    return element("details", element("summary", pluralize(len(attempts), "attempt")), form, id="attempts", **is_open)


# Submission and replay


def _work(site: Site, answer: Answer, cards: Sequence[Html]) -> Html:
    item, grade = answer.item, answer.grade
    texts = answer.record.answers.get(item.id, {})
    submission = [element("p", "No answer was found.")]
    if texts:
        submission = [*cards, element("p", grade.upload_name, class_="facts"), *answer_text(item, texts)]
    if answer.final.state == "pending" and grade.status != "written":
        for name, text in answer.record.excerpts.items():
            submission += [element("h3", f"Also submitted: {name}"), listing(text)]
    if grade.result:
        submission += result_details(grade.result, has_ids=True)
    submission += answer_key(item, grade.variant)
    if isinstance(item, WrittenQuestion) or not _has_replay(item, texts):
        return element("section", element("h2", "Submission"), submission, tabindex="0")
    tabs = [
        element("button", "Submission", type="button", data_tab="submission", aria_pressed="true"),
        element("button", "Replay", type="button", data_tab="replay", aria_pressed="false"),
    ]
    source = site.url("replay", learner=answer.person.id, task=item.id)
    return element(
        "section",
        element("h2", tabs, class_="tabs"),
        element("div", submission, id="submission", tabindex="0"),
        element("div", _replay_controls(), element("div", id="step"), id="replay", data_source=source, hidden=""),
        class_="work",
    )


def _has_replay(item: Task, texts: Mapping[str, str]) -> bool:
    """Return whether an answer does anything to a cluster."""
    return any(part.is_about_cluster and part.name in texts for part in item.parts)


def _replay_controls() -> Html:
    return element(
        "div",
        element("button", "‹", type="button", aria_label="Previous step", data_key="h", data_step="-1"),
        element("input", type="range", min="0", max="0", aria_label="Step"),
        element("button", "›", type="button", aria_label="Next step", data_key="l", data_step="1"),
        element("output", "Replaying…"),
        class_="controls",
    )


def replay_step(steps: Sequence[Mapping[str, Any]], index: int) -> Html:
    """Render the terminal up to a step of `replay`, with the cluster after that step."""
    step = steps[index]
    earlier = "".join(one["output"] for one in steps[max(0, index - 50) : index])
    terminal = element(
        "pre", element("span", earlier), element("mark", step["output"]), class_="terminal", tabindex="0"
    )
    changes = [
        element("details", element("summary", title), diff_listing(diff)) if diff else element("p", title)
        for title, diff in step["changes"]
    ]
    # The picture comes from our own view, which escapes the names of objects.
    return fragment(terminal, element("div", changes, Html(step["picture"]), class_="cluster", tabindex="0"))
