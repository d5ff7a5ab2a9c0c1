"""Renders a task or an exercise for a reader: its situation, goals, hints, files and ending, and a link to it."""

from collections.abc import Iterator, Sequence

from k8scourse.course.help.hints import hint_texts
from k8scourse.course.help.task_card import TaskCard
from k8scourse.publishing.book.contents import exercise_anchor
from k8scourse.publishing.book.endings import ending
from k8scourse.publishing.book.listings import file_listing, markdown
from k8scourse.publishing.book.prose import typeset
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.views.drawing.markup import Html, element, fragment, prose


def task_box(task: Task, seed: str, address: str) -> Html:
    """Render a lesson's task in the variant *seed*. *address* opens it in the course, and is "" without one."""
    if task.policy.is_drawn and not task.policy.is_timed:
        note = "The incident is only in the course, which chooses a fault for each learner's own shop."
        link = element("a", "Open the incident", href=address) if address else None
        return element("p", note, " ", link, class_="note")
    heading = element("p", element("small", "Your turn, in the course"), " ", prose(task.title), class_="task-title")
    box = heading, _body(task, seed), _link("Open this task", address), ending(task, seed)
    return element("div", box, class_="task")


def exercise_section(task: Task, address: str) -> Html:
    """Render an exercise under a heading of its own. *address* opens it in the course."""
    heading = element("h2", prose(task.title), id=exercise_anchor(task.id))
    facts = element("small", f"In the course · {task.minutes} minutes")
    box = element("p", facts, class_="task-title"), _body(task, SELF_STUDY), _link("Open this exercise", address)
    return fragment(heading, element("div", box, class_="task"))


def _link(label: str, address: str) -> Html | None:
    if not address:
        return None
    return element("p", element("a", label, href=address, class_="button"), class_="task-link")


def _body(task: Task, seed: str) -> Html:
    card = TaskCard(task.id, task, task.variant(seed), has_text=True)
    goals = list(_goals(card))
    files = [
        element("details", element("summary", "In the editor: ", element("code", name)), file_listing(name, text))
        for name, text in _files(card).items()
    ]
    if task.policy.continues_project:
        files = [_reference_shop(card)]
    listed = element("ul", goals, class_="goals", aria_label="Goals") if goals else None
    return fragment(Html(typeset("\n\n".join(card.paragraphs), has_html=False)), listed, files)


def _reference_shop(card: TaskCard) -> Html:
    """Render the files with which a milestone starts for someone who has no shop of their own."""
    texts = card.task.instance(card.variant).files
    files = [
        element("details", element("summary", element("code", name)), file_listing(name, texts[name]))
        for name in sorted(texts)
        if texts[name].strip()
    ]
    return element("details", element("summary", "The reference shop before this task"), files, class_="reference")


def _files(card: TaskCard) -> dict[str, str]:
    """Return the files with which a task opens. Those of an exercise include the beginning of each answer."""
    if not card.task.policy.has_notebook or not card.goals:
        return card.files
    starter = card.task.instance(card.variant).starter
    parts = [part for part in card.task.parts if part.file_name and starter.get(part.name, "").strip()]
    return {part.file_name: starter[part.name] for part in parts} | card.files


def _goals(card: TaskCard) -> Iterator[Html]:
    if not card.goals:
        return
    instance = card.task.instance(card.variant)
    definitions = {goal.id: goal for goal in instance.goals}
    given: set[str] = set()
    for shown in card.goals:
        goal = definitions.get(shown.id)
        if goal is None or goal.is_withheld:
            yield element("li", markdown(shown.text))
        elif goal not in instance.follow_ups:  # Such a question would give away the answer before it.
            options = [element("li", markdown(option.text)) for option in goal.options]
            hints = [text for text in hint_texts(goal) if text not in given]
            given.update(hints)
            choices = element("ol", options, type="A") if options else None
            yield element("li", markdown(shown.text), choices, _ladder(hints))


def _ladder(hints: Sequence[str], label: str = "Hint") -> Html | None:
    """Fold each hint into the one before it, so that they are read one at a time."""
    if not hints:
        return None
    return element("details", element("summary", label), markdown(hints[0]), _ladder(hints[1:], "Next hint"))
