"""Turns the cells of a notebook into the body of its page."""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any
from urllib.parse import quote, urlsplit

from bs4 import BeautifulSoup, Tag

from k8scourse.content.loader import find_task
from k8scourse.content.outline import INCIDENT_TITLE, START_PAGE
from k8scourse.content.search_index import GLOSSARY_PAGE
from k8scourse.content.syllabus import course_syllabus
from k8scourse.publishing.book.contents import Contents, Entry, linked_file, root_of
from k8scourse.publishing.book.listings import file_listing, listing, parse, terminal
from k8scourse.publishing.book.prose import is_still, mark_definitions, typeset
from k8scourse.publishing.book.still_figures import repeats_the_picture, still_figure
from k8scourse.publishing.book.stills import Still, around_screenshot
from k8scourse.publishing.book.tasks import task_box
from k8scourse.publishing.pages import NAVIGATION
from k8scourse.tasks.incidents.incident import is_personal_incident
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.views.drawing.markup import Html, element, fragment

Cell = Mapping[str, Any]

_ANSI_COLOR = re.compile(r"\x1b\[[0-9;]*m")
_SETUP = re.compile(r"^%(reload_ext|load_ext|lesson|task|experiment|workbench)\b *(.*)\n?", re.M)
_VIEW_COMMENT = "# Simulator: "


def sections_of(headings: Iterable[Tag]) -> list[tuple[str, str]]:
    """Return the ID and the text of each heading."""
    return [(str(heading["id"]), heading.get_text()) for heading in headings]


class Body:
    """The text of one page. After `add`, `files` has the paths in the course of the pictures and files that it needs.

    Args:
        entry: The page.
        contents: The book.
        experiments: The HTML of each playable experiment, by its ID.
        stills: What `stills_of` has returned for the page.
    """

    def __init__(
        self, entry: Entry, contents: Contents, experiments: Mapping[str, Html], stills: Mapping[int, Still]
    ) -> None:
        self.files: set[str] = set()
        self.sections: list[tuple[str, str]] = []
        self._entry = entry
        self._contents = contents
        self._experiments = experiments
        self._stills = stills
        self._blocks: list[Html] = []
        self._has_title = False
        self._awaits_answer = False
        self._is_answer = False  # Whether the commands since the last text have answered a prediction.
        self._follows_experiment = False

    @property
    def html(self) -> Html:
        """The page without its title."""
        return fragment(self._blocks)

    def add(self, cells: Sequence[Cell]) -> None:
        """Append the cells of a notebook. Raises TaskNotFoundError."""
        played = {index for still in self._stills.values() if still.steps for index in still.commands}
        for index, cell in enumerate(cells):
            source = "".join(cell["source"])
            if still := self._stills.get(index):
                above, source = around_screenshot(source)
                if above:
                    self.add_text(above, cell.get("attachments"))
                self._add_still(still)
            if cell["cell_type"] == "markdown":
                self.add_text(source, cell.get("attachments"))
            elif cell["cell_type"] == "code":
                self._add_code(source.strip("\n"), cell["outputs"], is_played=index in played)
        if still := self._stills.get(len(cells)):
            self._add_still(still)

    def add_text(self, text: str, attachments: Mapping[str, Mapping[str, str]] | None = None) -> None:
        """Append Markdown, with the images that are attached to its cell."""
        soup = typeset(NAVIGATION.sub("", text))
        if not self._has_title and soup.h1:
            self._has_title = True
            soup.h1.decompose()
        is_screenshot = self._follows_experiment and soup.img and is_still(soup.img)
        self._follows_experiment = False
        self._is_answer = False
        if is_screenshot and soup.figure:
            soup.figure.decompose()
        # The next commands answer a prediction that ends its cell, unless a picture does, or the subject changes.
        if soup.select(".prediction, .still, h2"):
            self._awaits_answer = bool(soup.select(".prediction:last-child"))
        self._number_lessons(soup)
        if self._entry.notebook and self._entry.notebook.file == GLOSSARY_PAGE:
            mark_definitions(soup)
        self.sections += sections_of(soup.find_all("h2", recursive=False))
        for image in soup.select("img[src]"):
            self._place_image(image, attachments or {})
        for link in soup.select("a[href]"):
            link["href"] = self._address(str(link["href"]))
            if not link["href"]:  # It leads into a course that this book does not have.
                link.unwrap()
        self._append(Html(str(soup).strip()))

    def _append(self, html: Html) -> None:
        if html:
            self._blocks.append(element("div", html, class_="prose"))

    def _number_lessons(self, soup: BeautifulSoup) -> None:
        for link in soup.select("td:first-child > a[href]:only-child"):
            entry = self._contents.entry_of(linked_file(self._entry, str(link["href"])))
            if entry and "." in entry.number and link.get_text() == entry.title:
                number = soup.new_tag("span", attrs={"class": "number"}, string=f"{entry.number} ")
                link.insert_before(number)

    def _add_still(self, still: Still) -> None:
        screenshot = still.screenshot and self._address(still.screenshot)
        is_answer = self._is_answer or self._awaits_answer
        self._append(still_figure(still, self._entry.path, screenshot, is_answer=is_answer))
        self._awaits_answer = False
        self._is_answer = False

    def _place_image(self, image: Tag, attachments: Mapping[str, Mapping[str, str]]) -> None:
        source = str(image["src"])
        if attached := attachments.get(source.removeprefix("attachment:")):
            kind, data = next(iter(attached.items()))
            image["src"] = f"data:{kind},{quote(data)}" if "svg" in kind else f"data:{kind};base64,{data}"
        else:
            image["src"] = self._address(source)

    def _address(self, link: str) -> str:
        file = linked_file(self._entry, link)
        if file.endswith(".ipynb"):
            return self._contents.address(file, urlsplit(link).fragment, root_of(self._entry))
        if file.startswith("notebooks/"):
            self.files.add(file)
        elif file:
            return self._contents.in_course(file, root=root_of(self._entry))
        return link

    def _add_code(self, source: str, outputs: list[Cell], *, is_played: bool) -> None:
        magic, _, rest = source.partition("\n")
        if magic.startswith("%%manifest"):
            name = magic.split()[-1]
            self._append(element("figure", element("figcaption", name), file_listing(name, rest), class_="file"))
        elif magic.startswith("%%shell"):
            transcript = "".join(map(_html_of, outputs))
            is_replaced = is_played and repeats_the_picture(source)
            shown = terminal(transcript, is_answer=self._awaits_answer, is_replaced=is_replaced)
            self._append(shown if transcript else listing(rest, "sh"))
            self._is_answer |= self._awaits_answer
            self._awaits_answer = False
        elif magics := _SETUP.findall(source):
            self._add_python(_SETUP.sub("", source), [])
            for name, arguments in magics:
                self._add_magic(name, *arguments.split())
        else:
            self._add_python(source, outputs)

    def _add_magic(self, magic: str, name: str = "", seed: str = SELF_STUDY, *_: str) -> None:
        if magic == "experiment" and name not in self._experiments:  # Only a page's first one is recorded.
            link = element("a", "The course has another experiment here.", href=self._in_course() or None)
            self._append(element("p", link, class_="note"))
        elif magic == "experiment":
            self._blocks.append(element("div", self._experiments[name], class_="experiment"))
            self._follows_experiment = True
        elif magic == "task" and is_personal_incident(name) and self._blocks and _is_incident_section(self._blocks[-1]):
            self._blocks.pop()  # The text only announces an incident, which is chosen for each learner.
        elif magic == "task":
            self._awaits_answer = False
            self._append(self._task(name, seed))

    def _task(self, name: str, seed: str) -> Html:
        syllabus = course_syllabus()
        if syllabus and name in syllabus.unpublished:
            note = "A graded exercise belongs here. It opens in the course after your instructor has assigned it."
            return element("div", element("p", note), class_="task")
        return task_box(find_task(name), seed, self._in_course(name))

    def _in_course(self, task: str = "") -> str:
        file = self._entry.notebook.file if self._entry.notebook else START_PAGE
        return self._contents.in_course(f"notebooks/{file}", task, root_of(self._entry))

    def _add_python(self, source: str, outputs: list[Cell]) -> None:
        views = [element("div", Html(html), class_="view", tabindex=0) for html in map(_html_of, outputs) if html]
        if views and source.startswith(_VIEW_COMMENT):  # The code only opens the view, and teaches nothing.
            self._blocks += views
        elif source.strip():
            printed = "".join(_text_of(output) for output in outputs if not _html_of(output)).rstrip()
            result = element("pre", printed, class_="listing columns result", tabindex=0) if printed else None
            self._append(fragment(listing(source, "python"), result))
            self._blocks += views


def _is_incident_section(block: Html) -> bool:
    heading = parse(block).select_one(".prose > h2:first-child")
    return heading is not None and heading.get_text() == INCIDENT_TITLE


def _html_of(output: Cell) -> str:
    return "".join(output.get("data", {}).get("text/html", ""))


def _text_of(output: Cell) -> str:
    text = output.get("text") or output.get("data", {}).get("text/plain") or output.get("evalue", "")
    return _ANSI_COLOR.sub("", "".join(text))
