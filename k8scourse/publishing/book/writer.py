"""Writes the book of the course that is in use."""

import json
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import chdir
from importlib import resources
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import jinja2

from k8scourse import __version__
from k8scourse.authoring.notebook_runner import run_notebook
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import ContentNotFoundError, content_dir, content_file
from k8scourse.content.loader import find_task
from k8scourse.content.notebook_files import notebook_files
from k8scourse.content.outline import START_PAGE, Outline
from k8scourse.content.questions import INTERVIEW_PAGE, course_questions, questions_on_path
from k8scourse.content.search_index import search_index
from k8scourse.content.syllabus import course_syllabus
from k8scourse.kube.machinery.version import RELEASE
from k8scourse.publishing.book.contents import PRACTICE_SECTION, Contents, Entry, Part, exercise_notebook, root_of
from k8scourse.publishing.book.downloads import archive, archive_path, lesson_files
from k8scourse.publishing.book.lessons import Body, sections_of
from k8scourse.publishing.book.listings import parse
from k8scourse.publishing.book.route_cards import route_cards
from k8scourse.publishing.book.still_figures import frames_file, frames_script
from k8scourse.publishing.book.stills import Still, record_stills
from k8scourse.publishing.book.tasks import exercise_section
from k8scourse.publishing.experiment_page import Recording, experiments_section
from k8scourse.publishing.pages import about, topic_figure
from k8scourse.views.drawing.markup import Html, element
from k8scourse.widgets.bundle import picture_styles

_DIFFERENCES_CELL = "differences"
"""The ID of the only cell of our start page that the cover has too. It has the whole of a teacher's start page."""
_PRIMER = "notebooks/primer.ipynb"
_SHOP_PICTURES = ("alps", "balloon", "city", "desert", "forest", "sunset")
_TEMPLATES = jinja2.Environment(
    loader=jinja2.PackageLoader(__package__ or "", "templates"),
    autoescape=True,
    trim_blocks=True,
    lstrip_blocks=True,
    undefined=jinja2.StrictUndefined,
)


def write_book(
    target: Path, recordings: Sequence[Recording], course_link: str = "", links: Mapping[str, str] | None = None
) -> None:
    """Write the book to the folder *target*.

    Args:
        target: The folder, which is created.
        recordings: Every experiment that a page of the course opens.
        course_link: What opens a notebook when its path is appended, relative to the cover, or "" without a site.
        links: Addresses for the header, relative to the cover, by their labels.

    Raises:
        ContentNotFoundError: If the package was built without JavaScript.
        OSError: If the folder cannot be written.
    """
    outline = course_outline()
    contents = Contents(outline, course_link)
    _copy_assets(target)
    files = {f"notebooks/{topic_figure(chapter.exercises)}" for chapter in outline.chapters}
    stills = record_stills([*outline.pages, *(entry.notebook for entry in contents.reference if entry.notebook)])
    for entry in contents.entries:
        own_stills = stills.get(entry.notebook.file, {}) if entry.notebook else {}
        page, needed = book_page(entry, contents, recordings, own_stills, links or {})
        (target / entry.path).parent.mkdir(exist_ok=True)
        (target / entry.path).write_text(page, "utf-8")
        for still in own_stills.values():
            if still.steps:
                (target / frames_file(entry.path, still)).write_text(frames_script(still), "ascii")
        files |= needed
        if entry.notebook and (zipped := archive(entry.notebook)):
            (target / archive_path(entry.notebook)).write_bytes(zipped)
    for file in files:
        name = file.removeprefix("notebooks/")
        if (source := content_file("notebooks", name)).is_file():  # Otherwise it is not published.
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(source, target / name)
    # A script, because a page that is opened from a disk may not fetch a file.
    index = json.dumps(list(_search_sections(outline, contents)), separators=(",", ":"))
    (target / "search-index.js").write_text(f"window.searchIndex={index}", "utf-8")


def book_page(
    entry: Entry,
    contents: Contents,
    recordings: Sequence[Recording],
    stills: Mapping[int, Still],
    links: Mapping[str, str],
) -> tuple[str, set[str]]:
    """Return the HTML file for a page, and the paths in the course of the files that it shows or links to."""
    root = root_of(entry)
    part = next((part for part in contents.parts if entry in part.entries), None)
    body = Body(entry, contents, _experiments(entry, contents, recordings), stills)
    if entry.notebook:
        body.add(_cells(entry.notebook.file))
        if entry.notebook.file == INTERVIEW_PAGE:
            body.add_text("\n\n".join(_interview_questions()))
    elif entry == contents.cover:
        cells = _cells(START_PAGE)
        body.add([cell for cell in cells if cell.get("id") == _DIFFERENCES_CELL] or cells)
    html, sections = body.html, body.sections
    if part and not entry.notebook:
        html = _exercises(part, contents, root)
        sections = sections_of(parse(html).select(".prose > h2"))
    template = _TEMPLATES.get_template("cover.html" if entry == contents.cover else "page.html")
    page = template.render(
        entry=entry,
        part=part,
        contents=contents,
        root=root,
        body=html,
        sections=sections,
        has_still=bool(stills),
        previous=contents.previous(entry),
        following=contents.following(entry),
        route=contents.route_of(entry),
        links=links,
        about=about,
        topic_figure=topic_figure,
        practice=PRACTICE_SECTION,
        start=f"notebooks/{START_PAGE}",
        version=RELEASE,
        edition=__version__,
        is_teachers=course_syllabus() is not None,
        routes=route_cards(course_outline(), contents) if entry == contents.cover else [],
        primer=contents.entry_of(_PRIMER),
        shop_pictures=_SHOP_PICTURES,
        download=archive_path(entry.notebook) if entry.notebook and lesson_files(entry.notebook) else "",
    )
    return page, body.files


def _experiments(entry: Entry, contents: Contents, recordings: Sequence[Recording]) -> dict[str, Html]:
    """Return the playable experiment of a page by its ID, if it has one."""
    link = contents.course_link and root_of(entry) + contents.course_link
    wanted = entry.notebook.experiment if entry.notebook else ""
    played = [recording for recording in recordings if recording.name == wanted]
    return {wanted: experiments_section(played, link, offers_lesson=False)} if played else {}


def _cells(file: str) -> list[dict[str, Any]]:
    """Return a notebook's cells. A teacher's are published without outputs, so their commands are run now."""
    notebook = json.loads(content_file("notebooks", file).read_bytes())
    commands = {
        number: cell
        for number, cell in enumerate(notebook["cells"], 1)
        if cell["cell_type"] == "code" and "".join(cell["source"]).startswith("%%shell") and not cell["outputs"]
    }
    if commands:
        with TemporaryDirectory() as folder, chdir(folder):
            transcripts = run_notebook(notebook).transcripts
        # Only the simulator's output is published. Python could print any file of this computer.
        for number, html in transcripts.items():
            if number in commands:
                commands[number]["outputs"] = [{"data": {"text/html": html}}]
    return notebook["cells"]


def _exercises(part: Part, contents: Contents, root: str) -> Html:
    names = part.chapter.exercise_ids
    addresses = {name: contents.in_course(exercise_notebook(name), root=root) for name in names}
    sections = [exercise_section(find_task(name), address) for name, address in addresses.items()]
    note = "Exercises can be assigned for a grade, so the book does not show their answers. The course checks yours."
    return element("div", element("p", note), sections, class_="prose")


def _interview_questions() -> Iterator[str]:
    """Yield the Markdown of the list that the extension adds to the interview page in JupyterLab."""
    questions = course_questions().values()
    for chapter in course_outline().chapters:
        on_path = questions_on_path(chapter, questions)
        if on_path:
            yield f"## {chapter.title}"
        for question in on_path:
            yield f"**Explain it:** {question.text}"
            yield "<details><summary>A good answer</summary>"
            yield question.good_answer
            yield f"From the lesson [{question.page.title}](<{question.page.file}>)."
            yield "</details>"


def _search_sections(outline: Outline, contents: Contents) -> Iterator[dict[str, str]]:
    for section in search_index(outline, notebook_files(content_dir("notebooks"), course_syllabus())):
        entry = contents.entry_of(section["path"])
        if entry and entry.notebook:
            yield {**section, "path": contents.address(section["path"]), "number": entry.number}


def _copy_assets(target: Path) -> None:
    static = resources.files("k8scourse.widgets").joinpath("static")
    if not static.joinpath("book.js").is_file():
        raise ContentNotFoundError("the book needs the JavaScript bundle; reinstall k8scourse without K8SCOURSE_NO_JS")
    target.mkdir(parents=True, exist_ok=True)
    for file in static.iterdir():
        if file.name.startswith("book") or file.name == "THIRD_PARTY.txt":
            (target / file.name).write_bytes(file.read_bytes())
    (target / "scenes.css").write_text(picture_styles(), "utf-8")
    shutil.copyfile(content_dir("docs/images/logo.svg"), target / "logo.svg")
    for name in _SHOP_PICTURES:
        picture = resources.files("k8scourse.shop").joinpath("photo_shop", "pictures", f"{name}.svg")
        (target / f"shop-{name}.svg").write_bytes(picture.read_bytes())
