"""The addresses and the common frame of the review's pages."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.html import Html, element
from k8scourse.grading.review.assignment import Place
from k8scourse.views.drawing.markup import Child


@dataclass(frozen=True, slots=True)
class Site:
    """The course, seen from one assignment."""

    title: str
    token: str
    assignments: Sequence[str]
    current: str

    def url(self, page: str = "", **query: str | int) -> str:
        """Return the path of one of the assignment's pages. Empty parameters are left out."""
        parameters = urlencode({key: value for key, value in query.items() if value != ""})
        return f"/{self.token}/{self.current}/{page}{'?' if parameters else ''}{parameters}"

    def answer_url(self, place: Place, *, in_queue: bool = False, saved: bool = False) -> str:
        """Return the path of an answer's page."""
        flags = {"queue": "1" if in_queue else "", "saved": "1" if saved else ""}
        return self.url("answer", learner=place.learner, task=place.task, **flags)

    def page(self, title: str, *body: Child, keys: Sequence[tuple[str, str]] = (), assets: Sequence[str] = ()) -> str:
        """Return a whole page. *keys* lists the keyboard shortcuts with their effects.

        *assets* names further style sheets and scripts.
        """
        links = [
            element("a", name, href=f"/{self.token}/{name}/", aria_current="true" if name == self.current else "false")
            for name in self.assignments
        ]
        head = (
            element("meta", charset="utf-8"),
            element("meta", name="viewport", content="width=device-width, initial-scale=1"),
            element("title", f"{title} · {self.title}"),
            map(self._asset, ("review.css", "review.js", *assets)),
        )
        header = element("header", element("strong", self.title), element("nav", links, aria_label="Assignments"))
        hints = [element("span", element("kbd", key) if key else None, " ", effect) for key, effect in keys]
        content = element("body", header, element("main", *body), element("footer", hints) if keys else None)
        return f"<!DOCTYPE html>\n{element('html', element('head', *head), content, lang='en')}\n"

    def _asset(self, name: str) -> Html:
        if name.endswith(".css"):
            return element("link", rel="stylesheet", href=f"/{self.token}/{name}")
        return element("script", src=f"/{self.token}/{name}", type="module")


def display_name(person: Learner) -> Html:
    """Render a name so that right-to-left text does not reorder what follows it."""
    return element("bdi", person.name or person.id)
