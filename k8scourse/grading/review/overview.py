"""The overview of an assignment: learners by task, the ATTENTION items and the grade files."""

from collections.abc import Iterator

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.html import Html, element, prose
from k8scourse.grading.numbers import format_number
from k8scourse.grading.reports.class_scores import MEAN_NOTE
from k8scourse.grading.reports.exports import FINAL_GRADES_FILE
from k8scourse.grading.reports.output_folder import FEEDBACK, SHEETS
from k8scourse.grading.review.answer_page import saved_notice
from k8scourse.grading.review.assignment import AssignmentReview, Place
from k8scourse.grading.review.layout import Site, display_name
from k8scourse.grading.scores.final_grades import FinalGrade
from k8scourse.grading.scores.grades import Grade
from k8scourse.kube.machinery.text import pluralize

GRADE_FILES = (FINAL_GRADES_FILE, *SHEETS.values(), FEEDBACK)

_KEYS = (
    ("q", "grade the pending answers"),
    ("s", "what the class found hard"),
    ("/", "find a learner"),
    ("← ↑ ↓ →", "move in the table"),
    ("Enter", "open"),
    ("", "In the table: ? pending, – no answer, * by hand, L late, struck out if dropped"),
)
_MAX_OPEN_ITEMS = 4


def overview_page(site: Site, review: AssignmentReview, *, saved: bool = False) -> str:
    """Render the overview. If *saved* is true, it confirms the points that were entered last."""
    if not review.people:
        text = "This assignment has not been graded yet. Put the submissions where `course.yaml` expects them."
        message = element("h1", review.name), element("p", prose(text)), grade_button(site, "Grade the submissions")
        return site.page(review.name, element("div", *message, class_="message"))
    queue = review.places(pending=True)
    counts = f"{pluralize(len(review.people), 'learner')}, {pluralize(len(review.items), 'task')}"
    start = element("span", "✔ No grade is pending", class_="passed")
    if queue:
        label = f"Grade {pluralize(len(queue), 'pending answer')}"
        start = element("a", label, href=site.answer_url(queue[0], in_queue=True), class_="primary", data_key="q")
    search = element("input", type="search", placeholder="Find a learner", aria_label="Find a learner", data_key="/")
    statistics = element(
        "a", "What the class found hard", href=site.url("statistics"), class_="secondary", data_key="s"
    )
    bar = element(
        "div",
        element("h1", review.name),
        element("span", counts, class_="facts"),
        search,
        statistics,
        start,
        class_="bar",
    )
    sections = _files(site, review), _answers(site, review), _attention(site, review), _release(site, review)
    side = element("aside", *sections, aria_label="Files and ATTENTION")
    panes = element("div", element("div", _table(site, review), class_="grid"), side, class_="overview")
    return site.page(review.name, bar, saved_notice(site, review) if saved else None, panes, keys=_KEYS)


def grade_button(site: Site, label: str, style: str = "primary") -> Html:
    """Render the button that grades the submissions and writes the grade files."""
    progress = element("progress", hidden="", aria_label="Grading")
    return element("form", element("button", label, class_=style), progress, method="post", action=site.url("grade"))


# Table


def _table(site: Site, review: AssignmentReview) -> Html:
    items = list(review.items.values())
    header = [element("th", text, scope="col") for text in ("Learner", "Total")]
    header += [
        element("th", element("span", item.title), element("small", f"of {item.points}"), scope="col", title=item.id)
        for item in items
    ]
    rows = [_row(site, review, person) for person in review.people.values()]
    means = [element("td", "" if one.mean is None else f"{one.mean:.1f}") for one in review.statistics()]
    is_open = any(mark.state in ("not due", "pending") for final in review.finals.values() for mark in final.marks)
    label = element("th", "Mean so far" if is_open else "Mean", scope="row", colspan="2", title=MEAN_NOTE)
    footer = element("tr", label, means)
    parts = element("thead", element("tr", header)), element("tbody", rows), element("tfoot", footer)
    return element("table", *parts, class_="many" if len(items) > 7 else "few")


def _row(site: Site, review: AssignmentReview, person: Learner) -> Html:
    final = review.finals[person.id]
    marks = {mark.exercise: mark for mark in final.marks}
    grades = {grade.exercise: grade for grade in review.record(person.id).grades}
    name = element("a", display_name(person), href=site.url("report", learner=person.id), title="Open the report")
    total = format_number(final.earned) if final.earned is not None else "?" if final.state == "pending" else "–"
    cells = [
        _cell(site, review, Place(person.id, task), marks[task], grades.get(task)) if task in marks else element("td")
        for task in review.items
    ]
    return element(
        "tr",
        element("th", name, " ", element("small", person.id) if person.name else None, scope="row"),
        element("td", element("strong", total), element("small", f" / {final.points}"), class_="total"),
        cells,
    )


def _cell(site: Site, review: AssignmentReview, place: Place, mark: FinalGrade, latest: Grade | None) -> Html:
    is_manual = review.has_points(place)
    is_missing = latest is not None and latest.status == "missing"
    if mark.state == "not due" and latest and latest.earned is not None and not is_missing:
        style, text, description = "partial", f"{latest.earned} so far", f"{latest.earned} of {mark.points} so far"
    elif mark.state in ("not due", "excused"):
        style, text, description = "absent", mark.state, mark.state
    elif mark.earned is None:
        style, text, description = "waiting", "?", "pending"
    elif is_missing and not is_manual:
        style, text, description = "absent", "–", "no answer"
    else:
        style = "full" if mark.earned >= mark.points else "partial" if mark.earned else "zero"
        text = f"{format_number(mark.earned)}{'*' if is_manual else ''}{' L' if mark.is_late else ''}"
        description = f"{format_number(mark.earned)} of {mark.points}"
    title = "; ".join([f"{review.items[place.task].title}: {description}", *mark.notes])
    link = element("a", text if mark.counts else element("s", text), href=site.answer_url(place), title=title)
    return element("td", link, class_=style)


# Sidebar


def _files(site: Site, review: AssignmentReview) -> Html:
    if reason := review.why_outdated():
        text = f"{reason} Update them before you use them."
        content = [element("p", text, class_="warning"), grade_button(site, "Update the grade files")]
    else:
        names = [name for name in GRADE_FILES if (review.settings.out / name).is_file()]
        links = [element("li", element("a", name, href=site.url("file", name=name))) for name in names]
        content = [element("ul", links, class_="files"), grade_button(site, "Grade new submissions", "secondary")]
    if review.messages:
        output = element("pre", review.messages, tabindex="0", class_="terminal")
        content.append(element("details", element("summary", "Messages of the latest run"), output))
    return element("section", element("h2", "Grade files"), content)


def _answers(site: Site, review: AssignmentReview) -> Html:
    is_out = element("p", "✔ The answers are out. Later work raises a grade only if you set its points.")
    return element(
        "section", element("h2", "Answers"), is_out if review.are_answers_out else answers_form(site, review)
    )


def answers_form(site: Site, review: AssignmentReview, back: str = "") -> Html:
    """Render the button that gives out the answers. It leads to the overview, or *back* to the class's page."""
    state = f"The answers are not out, so learners get only what their Check shows. {review.describe_chances()}"
    effect = "This cannot be undone. Later work then raises a grade only if you set its points."
    return element(
        "form",
        element("p", prose(state)),
        element("button", "Give out the answers", class_="secondary"),
        element("progress", hidden="", aria_label="Grading"),
        element("p", effect, class_="facts"),
        method="post",
        action=site.url("answers", back=back),
    )


def _release(site: Site, review: AssignmentReview) -> Html | None:
    boxes = [
        element("p", element("label", element("input", type="checkbox", name="task", value=item.id), " ", item.title))
        for item in review.unreleased()
    ]
    if not boxes:
        return None
    text = element("p", "The LMS gets no grades before these are released, which cannot be undone.", class_="facts")
    controls = element("button", "Release the selected tasks"), element("progress", hidden="", aria_label="Grading")
    form = element("form", boxes, *controls, method="post", action=site.url("release"))
    return element("section", element("h2", "Release"), text, form)


def _attention(site: Site, review: AssignmentReview) -> Html:
    groups = list(_attention_groups(site, review))
    return element("section", element("h2", "ATTENTION"), groups or element("p", "Nothing needs your attention."))


def _attention_groups(site: Site, review: AssignmentReview) -> Iterator[Html]:
    places = {f"{place.learner}, {place.task}": place for place in review.places()}
    for problem, items in review.attention().items():
        entries: list[Html] = []
        for item in items:
            about, separator, reason = item.partition(": ")
            link = element("a", about, href=site.answer_url(places[about])) if about in places else None
            entries.append(element("li", [link, separator, prose(reason)] if link else prose(item)))
        summary = element("summary", element("b", len(items)), " ", prose(problem[:1].upper() + problem[1:]))
        is_open = {"open": ""} if len(items) <= _MAX_OPEN_ITEMS else {}
        yield element("details", summary, element("ul", entries), **is_open)
