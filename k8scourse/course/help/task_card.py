"""What a `%task` cell shows in the notebook: the situation, the goals and a button that opens the workbench."""

import re
from dataclasses import dataclass

from k8scourse.course.help.goals import GoalView, goals_of
from k8scourse.tasks.model import Task
from k8scourse.tasks.project import is_added_goal
from k8scourse.tasks.variants import Variant
from k8scourse.views.drawing.markup import Html, element, fragment, prose

# Inline styles, because the card is also read on GitHub and in exported notebooks.
_CARD_STYLE = (
    "margin:4px 0;padding:8px 14px;border:1px solid var(--jp-border-color2,#d5dae0);border-radius:6px;"
    "border-left:4px solid var(--jp-brand-color1,#1a62c5);font-size:14px;line-height:1.5"
)
_PARAGRAPH_STYLE = "margin:4px 0"


def task_button(target: str, label: str, instruction: str = "") -> Html:
    """Render how to open `chapter/slug [VARIANT]` in any application. Our JupyterLab extension makes it a button."""
    text = prose(instruction or f"To start, run `%task {target}` in a new cell.")
    return element("span", element("em", text), data_k8s_task=target, data_k8s_label=label)


def _inline(text: str) -> Html:
    return Html(re.sub(r"\*\*(\w[\w ]*)\*\*", r"<strong>\1</strong>", prose(text)))


def _block(paragraph: str) -> Html:
    """Render a paragraph, which may end with a list."""
    text, *items = re.split(r"(?m)^- ", paragraph)
    listed = element("ul", [element("li", _inline(item)) for item in items], style=_PARAGRAPH_STYLE)
    return fragment(element("p", _inline(text), style=_PARAGRAPH_STYLE) if text else None, listed if items else None)


@dataclass(frozen=True, slots=True, repr=False)
class TaskCard:
    """A task in a notebook. Without *has_text*, it has only the button, because the notebook describes the task."""

    name: str
    task: Task
    variant: Variant
    has_text: bool

    def __repr__(self) -> str:
        if not self.has_text:
            return f"<Workbench {self.name}>"
        goals = "\n".join(f"- [ ] {goal.text}" for goal in self.goals)
        return "\n\n".join(filter(None, (f"Your turn: {self.task.title}", *self.paragraphs, goals)))

    def _repr_html_(self) -> str:
        if self.has_text:
            return self.html()
        return element("p", task_button(self.name, "Start", "To start, run the first code cell and then this one."))

    def html(self, *, has_button: bool = False) -> Html:
        """Render the card. A `%task` cell stores it without a button everywhere, and our extension adds one."""
        if not self.has_text:
            return element("p", element("em", "The workbench opens here."))
        return element(
            "div",
            element("p", element("strong", f"Your turn: {self.task.title}"), style=_PARAGRAPH_STYLE),
            map(_block, self.paragraphs),
            element("ul", [element("li", _inline(goal.text)) for goal in self.goals], style=_PARAGRAPH_STYLE),
            task_button(self.name, "Start") if has_button else self._files(),
            class_="k8s-task-card",
            style=_CARD_STYLE,
        )

    def _files(self) -> list[Html]:
        """Render the files for a reader who has no editor."""
        return [
            element("details", element("summary", element("code", path)), element("pre", text))
            for path, text in self.files.items()
        ]

    @property
    def files(self) -> dict[str, str]:
        """The files with which the task opens, except for empty ones."""
        # A milestone and an incident start with the learner's own files.
        if self.task.project or not self.task.policy.has_preview:
            return {}
        return {path: text for path, text in self.task.instance(self.variant).files.items() if text.strip()}

    @property
    def paragraphs(self) -> list[str]:
        """The situation, in Markdown."""
        return self.task.definition(self.variant)["task"].strip().split("\n\n")

    @property
    def goals(self) -> list[GoalView]:
        """The goals that are known before the task is opened."""
        if not self.task.policy.has_preview:
            return []
        goals = goals_of(self.task.instance(self.variant), None, has_feedback=False)
        return [goal for goal in goals if not is_added_goal(goal.id)]
