"""The book of the built-in course, and that of a teacher's."""

import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup

from k8scourse import __version__
from k8scourse.cli.publishing import material_of
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import PUBLISHED_FOLDER, using_course
from k8scourse.content.loader import find_task
from k8scourse.content.questions import course_questions, questions_on_path
from k8scourse.grading.classroom.course import load_course
from k8scourse.publishing.book.contents import Contents, page_path
from k8scourse.publishing.book.listings import parse
from k8scourse.publishing.book.writer import book_page, write_book
from k8scourse.publishing.experiment_page import Recording, course_experiments
from tests.support.own_course import EXERCISE, LESSON, add_cell

COURSE = "../lab/index.html?path="
ROLES = "06-rbac/01-roles-and-bindings"
CONTROLS = re.compile(r"\b(button|slider|widget|workbench|Course menu|next cell)s?\b|[Ss]elect <strong>")

pytestmark = pytest.mark.slow


def unplayed_experiments() -> list[Recording]:
    return [Recording(name, "") for name in course_experiments(course_outline().chapters)]


def page_at(path: str, course_link: str = COURSE) -> BeautifulSoup:
    contents = Contents(course_outline(), course_link)
    [entry] = [entry for entry in contents.entries if entry.path == f"{path}.html"]
    return parse(book_page(entry, contents, unplayed_experiments(), {}, {})[0])


def visible_text(page: BeautifulSoup) -> str:
    for folded in page.select("details"):
        folded.extract()
    return page.get_text()


def pages_in(book: Path) -> dict[Path, BeautifulSoup]:
    return {path: parse(path.read_text("utf-8")) for path in book.rglob("*.html")}


def unpacked(path: Path) -> bytes:
    if path.suffix != ".zip":
        return path.read_bytes()
    with ZipFile(path) as zipped:
        return b"".join(map(zipped.read, zipped.namelist()))


def broken_links(pages: dict[Path, BeautifulSoup]) -> Iterator[tuple[str, str]]:
    anchors = {path: {tag["id"] for tag in page.find_all(id=True)} | {""} for path, page in pages.items()}
    for path, page in pages.items():
        for link in {str(tag.get("href") or tag["src"]) for tag in page.find_all(href=True) + page.find_all(src=True)}:
            parts = urlsplit(link)
            if parts.scheme or "lab/index.html" in link:
                continue
            target = (path.parent / unquote(parts.path)).resolve() if parts.path else path
            if not target.is_file() or unquote(parts.fragment) not in anchors.get(target, {""}):
                yield path.name, link


@pytest.mark.fast
def test_only_an_output_that_answers_a_prediction_is_folded() -> None:
    page = page_at(ROLES)
    assert [output.get_text() for output in page.select(".terminal details pre")] == [
        "role.rbac.authorization.k8s.io/support created",
        "no",
    ]
    text = visible_text(page)
    assert "web    0/0" in text
    assert text.count("kubectl delete rolebinding ann-can-edit") == 1
    assert text.count("kubectl apply -f support.yaml") == 1


@pytest.mark.fast
def test_a_task_has_its_goals_with_folded_hints_and_leads_into_the_course() -> None:
    page = page_at(ROLES)
    assert page.select("h1")[0].get_text() == "6.1 Roles and RoleBindings"
    task = page.select(".task")[0]
    assert task.select("a.button")[0]["href"] == f"../{COURSE}notebooks/{ROLES}.ipynb&task=rbac/read-the-logs"
    assert "pods/log" in task.select(".goals details")[0].get_text()
    assert "Nobody gains any other permission." in visible_text(page)
    assert "pods/log" not in task.get_text()


@pytest.mark.parametrize("path", [ROLES, "06-rbac/04-project", "06-rbac/exercises", "real-cluster"])
def test_without_a_site_only_the_footer_leads_to_the_course(path: str) -> None:
    page = page_at(path, "")
    assert not page.select("main a.button, a[href='']")
    [link] = page.select("a[href$='#practice']")
    assert link.find_parent("footer")


def test_without_a_site_the_cover_says_how_to_start_the_course() -> None:
    assert "python3 start.py" in page_at("index", "").select("#practice")[0].parent.get_text()


def test_a_task_ends_with_the_changes_of_its_solution_and_its_takeaway() -> None:
    page = page_at("04-storage-classes/04-access-modes")
    ending = page.select(".task > details.ending:not([open])")[-1]
    assert [line.get_text().strip() for line in ending.select("ins")] == ["strategy:", "type: Recreate"]
    assert "Multi-Attach" in ending.select(".terminal")[0].get_text()
    assert ending.select(".takeaway")[0].get_text().strip() == find_task("storage/stuck-update").raw["takeaway"]


def test_a_project_has_the_reference_shop_and_no_section_for_its_incident() -> None:
    page = page_at("04-storage-classes/06-project")
    assert not page.select("#On-call")
    [task] = page.select(".task")
    files = {file.select("summary")[0].get_text(): file.get_text() for file in task.select(".reference > details")}
    assert "claimName" not in files["shop/redis.yaml"]
    assert "claimName: orders" in task.select(".ending")[0].get_text()


@pytest.mark.parametrize("path", ["06-rbac/exercises", "12-troubleshooting/04-ship-it"])
def test_graded_work_has_no_ending(path: str) -> None:
    page = page_at(path)
    assert page.select(".task")
    assert not page.select(".ending")


def test_a_diagram_has_a_caption() -> None:
    [figure] = page_at("01-core-concepts/10-services").select("figure:has(> img)")
    assert "target port" in figure.select("figcaption")[0].get_text()


def test_the_cover_lists_each_lesson_under_the_first_route_that_has_it() -> None:
    outline = course_outline()
    cards = page_at("index").select(".routes > section")
    for route, card in zip(outline.routes, cards, strict=True):
        assert card.select("h3")[0].get_text() == f"{route.title} {outline.duration(route)}"
        lessons = [page for chapter in outline.chapters for page in chapter.lessons]
        added = [page_path(page.file) for page in lessons if outline.shortest_route(page) == route]
        assert [link["href"] for link in card.select("li a")] == added


def test_an_overview_has_its_experiment_instead_of_the_screenshot() -> None:
    page = page_at("06-rbac/00-overview")
    assert [panel["data-experiment"] for panel in page.select("[data-experiment]")] == [
        "rbac/release-without-passwords"
    ]
    assert not page.select(".still")


def test_the_interview_page_has_every_question_of_the_core_path() -> None:
    questions = course_questions().values()
    on_path = [one for chapter in course_outline().chapters for one in questions_on_path(chapter, questions)]
    assert len(page_at("interview").select(".question > details li:first-child")) == len(on_path)


@pytest.mark.long
def test_the_whole_book_has_every_task_and_refers_to_nothing_that_it_lacks(tmp_path: Path) -> None:
    write_book(tmp_path, unplayed_experiments(), COURSE)
    pages = pages_in(tmp_path)
    assert list(broken_links(pages)) == []
    mentions = []
    titles = set()
    for path, whole in pages.items():
        [page] = whole.find_all("main")
        titles |= {heading.get_text() for heading in page.select("h2")}
        titles |= {
            heading.get_text().removeprefix("Your turn, in the course ") for heading in page.select(".task-title")
        }
        assert __version__ in whole.select("body > footer")[0].get_text(), path.name
        assert len(page.select(".still")) == len(page.select(".still > [data-state]")), path.name
        for text in map(str, page.select(".prose > p, .prose > ul > li")):
            lacks_view = "live view" in text and not page.select(".still")
            if (CONTROLS.search(text) or lacks_view) and "course" not in text and "exam" not in path.name:
                mentions.append((path.name, text))
    assert mentions == []
    for lesson in (lesson for chapter in course_outline().chapters for lesson in chapter.lessons):
        public = [name for name in lesson.tasks if not find_task(name).policy.has_notebook]
        assert len(pages[tmp_path / page_path(lesson.file)].select(".ending > ol:has(li)")) == len(public), lesson.file
    assert {find_task(name).title for chapter in course_outline().chapters for name in chapter.task_ids} <= titles


@pytest.mark.fast
def test_a_teachers_book_has_their_published_lessons_and_nothing_private(course: Path, tmp_path: Path) -> None:
    stored = [{"output_type": "stream", "name": "stdout", "text": "PRIVATE output"}]
    add_cell(course / LESSON, "%%shell\necho $((6 * 7))", outputs=stored)
    add_cell(course / LESSON, "%time print('PRIV' + 'ATE')")
    add_cell(course / LESSON, "![Our campus](campus.svg) and [Helm](../11-releasing-and-routing/02-helm.ipynb)")
    add_cell(course / "notebooks/labs/00-overview.ipynb", "%experiment rbac/release-without-passwords")
    add_cell(course / "notebooks/00-start.ipynb", "# Welcome\n\nWe meet on Mondays.")
    (course / "notebooks/labs/campus.svg").write_text("<svg/>")
    (course / "notebooks/labs/notes.txt").write_text("PRIVATE notes")
    add_cell(course / "notebooks/draft/01-next-year.ipynb", "# PRIVATE draft")
    with using_course(course):
        graded = find_task(EXERCISE).title
    material_of(load_course(course)).write(tmp_path / PUBLISHED_FOLDER)
    book = tmp_path / "book"
    with using_course(tmp_path / PUBLISHED_FOLDER):
        write_book(book, unplayed_experiments(), COURSE)

    page = parse((book / "labs/01-first-lesson.html").read_text("utf-8"))
    assert page.select("h1")[0].get_text().startswith("2.1 ")
    assert page.select(".terminal pre")[-1].get_text() == "42"
    assert "Give the API an address" in page.get_text()
    assert (
        page.find_all("a", string="Helm")[0]["href"] == f"../{COURSE}notebooks/11-releasing-and-routing/02-helm.ipynb"
    )
    assert "We meet on Mondays." in (book / "index.html").read_text("utf-8")
    assert not (book / "09-etcd").exists()
    assert list(broken_links(pages_in(book))) == []
    for path in filter(Path.is_file, book.rglob("*")):
        content = unpacked(path)
        assert b"PRIVATE" not in content and graded.encode() not in content, path
