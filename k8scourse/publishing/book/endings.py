"""Shows a reader how a lesson's task ends: the steps of its solution, and its takeaway."""

from k8scourse.checking.wording.listings import Line, Listing
from k8scourse.course.help.walkthrough import WalkthroughStep, walkthrough_of
from k8scourse.publishing.book.listings import command_with_output, file_listing, markdown, wrapping_lines
from k8scourse.tasks.model import Task
from k8scourse.views.drawing.markup import Child, Html, element

_VISIBLE_COLUMNS = 72
"""The characters of a table that a laptop shows without scrolling."""
_CHANGE_TAGS = {"added": "ins", "removed": "del"}


def has_public_solution(task: Task) -> bool:
    """Return whether the book may show a task's solution."""
    return task.solution is not None and task.policy.has_public_solution


def ending(task: Task, seed: str) -> Html | None:
    """Render the folded ending of the variant *seed*, which is solved for that, or None if it is not public."""
    if not has_public_solution(task):
        return None
    steps = element("ol", map(_step, walkthrough_of(task, seed)))
    text = task.definition(task.variant(seed)).get("takeaway")
    takeaway = element("div", markdown(text), class_="takeaway") if text else None
    return element("details", element("summary", "How it ends"), steps, takeaway, class_="ending")


def _step(step: WalkthroughStep) -> Html:
    title = f"{step.title}, {step.delay}" if step.delay else step.title
    blocks: list[Html] = []
    commands: list[Child] = []
    for listing, following in zip(step.listings, [*step.listings[1:], None], strict=False):
        if listing.kind == "edit":
            blocks.append(_edit(listing))
            continue
        commands.append(_command(listing))
        if following is None or following.kind == "edit":
            blocks.append(element("div", commands, class_="terminal"))
            commands = []
    return element("li", element("p", title, class_="step-title"), markdown(step.text), blocks)


def _command(listing: Listing) -> Html:
    """Render a command. A table wraps if what the step is about would otherwise be out of sight."""
    is_in_sight = all(line.span[1] <= _VISIBLE_COLUMNS for line in listing.lines)
    output = "\n".join(line.text for line in listing.lines)
    return command_with_output(listing.title, output, is_table=listing.kind == "table" and is_in_sight)


def _edit(listing: Listing) -> Html:
    """Render a new file as it is, and a changed one as a diff."""
    if all(line.role == "added" for line in listing.lines):
        content = file_listing(listing.title, "\n".join(line.text for line in listing.lines))
    else:
        content = element("pre", map(_diff_line, listing.lines), class_="diff")
    return element("figure", element("figcaption", listing.title), content, class_="file")


def _diff_line(line: Line) -> Html:
    return element(_CHANGE_TAGS.get(line.role, "span"), wrapping_lines(line.text or " "))
