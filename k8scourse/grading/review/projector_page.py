"""One row of the class's page as a slide. The teacher first sees all of it, and then presents it part by part."""

from collections.abc import Sequence

from k8scourse.grading.html import Html, element, prose
from k8scourse.grading.lecture.example import Part
from k8scourse.grading.review.assignment import AssignmentReview
from k8scourse.grading.review.class_page import diff, question_for_class
from k8scourse.grading.review.class_study import ClassResults
from k8scourse.grading.review.layout import Site
from k8scourse.grading.review.overview import answers_form
from k8scourse.grading.review.survey import Group, Shown
from k8scourse.views.drawing.markup import Child

_ASSETS = ("class.css", "projector.js")


def page_before_answers(site: Site, review: AssignmentReview) -> str:
    """Render what stands in for every slide until the answers come out."""
    back = element("a", "Back", href=site.url("statistics"), data_key="o")
    content = element("h1", "A slide gives the answer away"), answers_form(site, review, back="class"), back
    return site.page("Show the class", element("div", *content, class_="message"))


def projector_page(site: Site, results: ClassResults, group: Group, shown: Shown | None, own_headline: str) -> str:
    """Render a group's example. No class sees anything before the teacher selects Present."""
    back = element("a", "Back", href=f"{site.url('statistics')}#{group.anchor}", data_key="o", class_="secondary")
    if shown is None:
        text = "No learner's work fails in this way once the names are taken out, or its replay exceeds a limit."
        message = element("div", element("h1", "There is no example"), element("p", text), back, class_="message")
        return site.page("Show the class", message)
    source = "This example is from the task's author, and is nobody's work."
    if not shown.is_authors:
        source = "This is a learner's work without names. Classmates may still recognize it."
    bar = element(
        "div",
        element("h1", group.task.title),
        element("span", source, class_="facts"),
        back,
        _link_to_next(site, results, group),
        element("button", "▶ Present", id="present", data_key="p", class_="primary"),
        class_="bar",
    )
    # The row's headline has gaps where its learners differ, and the example's own observation has none.
    observed = group.headline if group.mistake.kind == "choice" else str(shown.example["evidence"][0])
    slide = _slide(results, group, shown, own_headline or observed)
    buttons = [element("button", text, data_move=move) for text, move in (("‹ Previous", "-1"), ("Next ›", "1"))]
    controls = element("nav", element("button", "Exit", id="exit"), buttons, aria_label="Slide", class_="presenter")
    content = _editor(group, own_headline, observed), slide, controls
    return site.page("Show the class", bar, *content, assets=_ASSETS)


def _editor(group: Group, headline: str, default: str) -> Html:
    field = element("label", "Your headline", element("input", name="headline", value=headline, placeholder=default))
    save = element("button", "Save", class_="secondary")
    another = element("button", "Another example", name="another", class_="secondary")
    return element("form", field, save, another if len(group.sources) > 1 else None, method="post", class_="editor")


def _link_to_next(site: Site, results: ClassResults, group: Group) -> Html | None:
    ranked = results.findings.ranked
    if group not in ranked[:-1]:
        return None
    following = ranked[ranked.index(group) + 1]
    address = site.url("show", task=following.task.id, mistake=following.mistake.key)
    return element("a", "Next mistake", href=address, data_key="n", class_="secondary")


def _slide(results: ClassResults, group: Group, shown: Shown, headline: str) -> Html:
    example = shown.example
    # The author's example fails the same test as the learners' work, but maybe by another mistake.
    count = "" if shown.is_authors else f"{len(group.learners)} of {results.graded.handed_in}"
    goal = [count and " · ", group.goal_label, prose(example["goal"])] if example["goal"] else None
    title = element("div", element("h2", prose(headline)), element("p", count, goal, class_="context"), class_="title")
    who = "An example from the task's author" if shown.is_authors else "What one of you did"
    done = _part(who, example["done"] or ["Nothing was changed."])
    # The first sentence of the evidence may be the headline itself, but a command's output is no finding without it.
    rest = [part for part in example["evidence"] if part != headline]
    has_only_listings = bool(rest) and not any(isinstance(part, str) for part in rest)
    evidence = _part("What the test saw", example["evidence"] if has_only_listings else rest)
    question = element("section", question_for_class(example), class_="part") if example["belief"] else None
    answer = element("div", question, evidence, _part("A tested fix", example["fix"]))
    return element("article", title, element("div", done), answer, class_="slide", tabindex="0", aria_label="Slide")


def _part(title: str, parts: Sequence[Part]) -> Html | None:
    return element("section", element("h3", title), map(_rendered, parts), class_="part") if parts else None


def _rendered(part: Part) -> Child:
    if isinstance(part, str):
        return element("p", prose(part))
    kind, title, lines = part  # It has come through JSON.
    if kind == "edit":
        return [element("p", title, class_="file") if title else None, diff(lines)]
    return element("div", diff([("command", f"$ {title}", None), *lines]), class_="output")
