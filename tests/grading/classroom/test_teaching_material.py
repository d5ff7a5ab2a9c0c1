"""The course plans, the slides and the demonstrations fit the lessons."""

import re
from html.parser import HTMLParser
from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.content.current_outline import course_outline
from k8scourse.content.questions import course_predictions
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.scaffold import PLANS, create_course
from k8scourse.publishing.slides import presentation
from tests.support.lesson_needs import unmet_needs

NOTES = Path(__file__).parents[3] / "docs" / "teaching-notes.md"
DEMONSTRATIONS = re.findall(r"^```sh\n(.*?)^```$", NOTES.read_text("utf-8"), re.M | re.S)


@pytest.mark.parametrize("plan", PLANS)
def test_a_plan_is_a_valid_course(plan, tmp_path) -> None:
    create_course(tmp_path, plan)
    assignments = load_course(tmp_path).assignments.values()
    chapters = {chapter for assignment in assignments for chapter in assignment.chapters}
    assert plan == "day" or chapters == set(course_outline().chapters)


@pytest.mark.parametrize("plan", PLANS)
def test_a_plan_assigns_every_lesson_that_its_lessons_need(plan, tmp_path) -> None:
    create_course(tmp_path, plan)
    pages = [page for chapter in course_outline().chapters for page in chapter.pages]
    assigned = []
    course = load_course(tmp_path)
    for assignment in course.assignments.values():
        assert not course.missing_lessons(assignment)
        tasks = {task.id for task in assignment.exercises}
        assigned += [page for page in pages if tasks.intersection(page.tasks)]
    assert assigned
    assert unmet_needs(assigned) == []


def test_the_plan_for_a_day_assigns_the_tasks_of_that_route(tmp_path) -> None:
    create_course(tmp_path, "day")
    outline = course_outline()
    route = next(route for route in outline.routes if route.name == "day")
    assigned = [task.id for assignment in load_course(tmp_path).assignments.values() for task in assignment.exercises]
    assert assigned == [task for page in outline.pages_on(route) for task in page.tasks]


@pytest.mark.slow
@pytest.mark.parametrize("chapter", course_outline().chapters, ids=lambda chapter: chapter.exercises)
def test_every_command_of_a_demonstration_works(chapter) -> None:
    cluster = Cluster.from_config({"addons": ["kubeadm"]} if chapter.exercises == "etcd" else SANDBOX_CLUSTER)
    output = cluster.shell(f"set -e\n{DEMONSTRATIONS[chapter.number - 1]}")
    assert (output.exit_code, output.unsupported) == (0, False), output.stderr


class Elements(HTMLParser):
    def __init__(self, text: str) -> None:
        super().__init__()
        self.attributes: list[dict[str, str | None]] = []
        self.feed(text)

    def handle_starttag(self, tag, attrs) -> None:
        self.attributes.append(dict(attrs))


def test_slides_have_a_prediction_of_each_lesson_and_need_no_other_file() -> None:
    chapter = course_outline().chapters[0]
    elements = Elements(presentation(chapter)).attributes
    lessons = {one.page for one in course_predictions().values() if one.page in chapter.pages}
    assert sum(one.get("class") == "answer fragment" for one in elements) == len(lessons)
    links = {one["href"] for one in elements if "href" in one and not one["href"].startswith("https:")}
    assert links == {f"#/{one['id']}" for one in elements if "id" in one}
    assert len(links) >= len(lessons)
    assert {one["src"].partition(",")[0] for one in elements if "src" in one} == {"data:image/svg+xml;base64"}
