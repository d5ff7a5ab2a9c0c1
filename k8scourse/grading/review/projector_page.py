"""One mistake in three steps. The teacher first sees them side by side, and then presents them one at a time."""

import json
from collections.abc import Sequence

from k8scourse.checking.wording.listings import Listing
from k8scourse.grading.html import Html, element, prose
from k8scourse.grading.lecture.example import Example
from k8scourse.grading.review.class_page import diff
from k8scourse.grading.review.class_study import ClassResults
from k8scourse.grading.review.layout import Site
from k8scourse.grading.review.survey import Group
from k8scourse.kube.machinery.text import pluralize
from k8scourse.messages.picture import StoryStep
from k8scourse.views.drawing.markup import Child

_ASSETS = ("projector.css", "class.css", "projector.js")
_SOURCES = {
    "tested edit": "Tested on this example.",
    "own correction": "The learner's own correction.",
    "solution": "From the task's solution.",
}


def projector_page(site: Site, results: ClassResults, group: Group, own_headline: str) -> str:
    """Render a group's example. No class sees anything before the teacher selects Present."""
    example = group.example
    back = element("a", "Back", href=f"{site.url('statistics')}#{group.anchor}", data_key="o", class_="secondary")
    if example is None:
        text = "No learner's work has this mistake once the names are taken out, or its replay exceeds a limit."
        buttons = element("form", back, _another_example(group), method="post")
        message = element("div", element("h1", "There is no example"), element("p", text), buttons, class_="message")
        return site.page("Show the class", message)
    caution = "Names are replaced, but classmates may still recognize this work."
    bar = element(
        "div",
        element("h1", group.task.title),
        element("span", caution if group.mistake.wrong_answer is None else None, class_="facts"),
        back,
        _link_to_next(site, results, group),
        element("button", "▶ Present", id="present", data_key="p", class_="primary"),
        class_="bar",
    )
    done = _done(results, group, example)
    steps = element("div", done, _happened(group, example, own_headline), _fixed(example), class_="steps")
    editor = _editor(group, own_headline or default_headline(group))
    buttons = [element("button", text, data_move=move) for text, move in (("‹ Previous", "-1"), ("Next ›", "1"))]
    controls = element("nav", element("button", "Exit", id="exit"), buttons, aria_label="Steps", class_="presenter")
    return site.page("Show the class", bar, _open_work(results, group), editor, steps, controls, assets=_ASSETS)


def default_headline(group: Group) -> str:
    """Return what the second step begins with, until the teacher edits it."""
    return group.mistake.misconception or (group.example["observed"] if group.example else "")


def _editor(group: Group, headline: str) -> Html:
    field = element(
        "label",
        "False belief" if group.mistake.misconception else "Headline",
        element("input", name="headline", value=headline),
    )
    save = element("button", "Save", class_="secondary")
    return element("form", field, save, _another_example(group), method="post", class_="editor")


def _another_example(group: Group) -> Html | None:
    if group.mistake.wrong_answer is not None or len(group.candidates) < 2:
        return None
    return element("button", "Another example", name="another", class_="secondary")


def _link_to_next(site: Site, results: ClassResults, group: Group) -> Html | None:
    ranked = results.findings.ranked
    if group not in ranked[:-1]:
        return None
    following = ranked[ranked.index(group) + 1]
    address = site.url("show", task=following.task.id, mistake=following.mistake.key)
    return element("a", "Next mistake", href=address, data_key="n", class_="secondary")


def _open_work(results: ClassResults, group: Group) -> Html | None:
    if not (count := results.graded.may_continue[group.task.id]):
        return None
    text = f"This gives away a part of the answer, and {pluralize(count, 'learner')} can still hand in this task."
    return element("p", element("b", "The work is still open. "), text, class_="warning", role="alert")


def _step(number: int, title: str, *content: Child) -> Html:
    heading = element("h2", element("span", number, aria_hidden="true"), title)
    return element("section", heading, *content, class_="step", tabindex="0", aria_label=title)


def _done(results: ClassResults, group: Group, example: Example) -> Html:
    count = len(group.learners)
    is_choice = group.mistake.kind == "choice"
    goal = element("p", element("b", "The question: " if is_choice else "The goal: "), prose(example["goal"]))
    question = element("p", "Why is this wrong?" if is_choice else "What will happen?", class_="question")
    who = f"{count} of you" if count > 1 else "One of you"
    if any(map(group.may_be_hidden_in, results.findings.stories)):
        who = f"At least {who.lower()}"
    # Only a choice is the same for everyone who is counted.
    title = f"{who} chose this" if is_choice else f"{who} did something like this"
    situation = element("p", prose(example["situation"].replace("**", "")), class_="situation")
    source = "An example from the task's author, and not anyone's work."
    note = element("p", source, class_="situation") if group.mistake.wrong_answer is not None else None
    return _step(1, title, element("div", situation, goal, question, note, class_="words"), _listings(example["done"]))


def _happened(group: Group, example: Example, own_headline: str) -> Html:
    belief = group.mistake.misconception
    headline = prose(own_headline or default_headline(group))
    marked = ["Not true: ", element("q", headline)] if belief else headline
    sentences = element("p", marked, class_="cause"), element("p", prose(example["observed"])) if belief else None
    return _step(2, "What happened", element("div", sentences, class_="words"), _picture(example["frames"]))


def _fixed(example: Example) -> Html:
    if not example["fix"]:
        text = element("p", "No tested fix is known for this example. What would you change?")
        return _step(3, "What would fix it?", element("div", text, class_="words"))
    source = element("p", _SOURCES[example["fix_source"]], class_="facts")
    words = element("div", _listings(example["fix"]), source, class_="words")
    return _step(3, "What fixed it", words, _picture(example["fixed_frames"]))


def _listings(listings: Sequence[Listing]) -> Html:
    parts = [[element("h3", title) if title else None, diff(lines)] for _, title, lines in listings]
    return element("div", parts, class_="listings")


def _picture(frames: Sequence[StoryStep]) -> Html | None:
    return element("div", class_="picture", data_frames=json.dumps(frames)) if frames else None
