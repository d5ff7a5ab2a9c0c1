"""The built-in routes keep their promises, and a teacher can name their own."""

import json
import re
from itertools import pairwise
from pathlib import Path

import pytest
import yaml

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir, using_course
from k8scourse.content.menu_data import outline_data
from k8scourse.content.outline import Outline
from k8scourse.content.routes import Route, duration_text
from k8scourse.publishing.checks import prerequisite_warnings
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from tests.support.lesson_needs import unmet_needs

OUTLINE = course_outline()
ROUTES = {route.name: route for route in OUTLINE.routes}
each_route = pytest.mark.parametrize("route", OUTLINE.routes, ids=ROUTES)


def minutes_of(name: str) -> int:
    return sum(page.minutes for page in OUTLINE.pages_on(ROUTES[name]))


def source_of(file: str) -> str:
    cells = json.loads((content_dir("notebooks") / file).read_bytes())["cells"]
    return "\n".join("".join(cell["source"]) for cell in cells)


@each_route
def test_no_lesson_needs_one_that_its_route_omits(route: Route) -> None:
    assert unmet_needs(OUTLINE.pages_on(route)) == [], "Correct the lesson's `needs`, or notebooks/routes.yaml."


def test_each_route_contains_the_one_before_it() -> None:
    for shorter, longer in pairwise(OUTLINE.routes):
        assert set(shorter.lessons) < set(longer.lessons)


def test_the_routes_fit_the_time_that_they_promise() -> None:
    assert minutes_of("evening") <= 145, "The start page takes another five minutes."
    assert OUTLINE.duration(ROUTES["day"]) == "7 hours"
    assert minutes_of("core") <= 1435, "Make another lesson or task optional."


@each_route
def test_an_ending_credits_only_what_its_route_teaches(route: Route) -> None:
    *lessons, ending = OUTLINE.pages_on(route)
    assert route.built in [task for page in lessons for task in page.tasks]
    abilities = source_of(ending.file).partition("## What this route teaches")[2].partition("##")[0]
    files = re.findall(r"\]\((?:\.\./)?(.*?)\)", abilities)
    assert files
    assert [file for file in files if not any(page.file.endswith(file) for page in lessons)] == []


@each_route
def test_an_ending_speaks_of_the_learners_work_only_on_a_condition(route: Route) -> None:
    text = source_of(OUTLINE.pages_on(route)[-1].file)
    conditional = r'<span class="k8s-course-only k8s-if-(finished|built)">.*?</span>'
    assert "k8s-if-finished" in text
    claim = r"(?i)\b(you (have(?! never)|can do|began|built|wrote)|now you|your (shop|work|manifests)|ready for your)\b"
    assert re.findall(claim, re.sub(conditional, "", text)) == []


@pytest.mark.parametrize(
    "command", ["config get-contexts", "exec -it", "logs -f", r"logs .* -c ", "get pods -w", "helm install"]
)
def test_the_day_shows_the_tools_of_a_first_day_at_work(command: str) -> None:
    assert any(re.search(command, source_of(page.file)) for page in OUTLINE.pages_on(ROUTES["day"]))


def test_the_routes_part_where_the_evening_ends() -> None:
    services = next(page for page in OUTLINE.pages if page.name == "concepts/services")
    following = {page.name: [route.name for route in routes] for page, routes in OUTLINE.following(services).items()}
    assert following == {"first-release": ["evening"], "concepts/requests-and-limits": ["day", "core", "complete"]}


@pytest.mark.parametrize(
    ("minutes", "text"), [(45, "45 minutes"), (61, "1½ hours"), (120, "2 hours"), (140, "2½ hours"), (395, "7 hours")]
)
def test_a_short_time_is_rounded_up(minutes: int, text: str) -> None:
    assert duration_text(minutes) == text


def teachers_outline(folder: Path, **settings: object) -> Outline:
    (folder / "course.yaml").write_text(yaml.safe_dump({"title": "Ours", **settings}, sort_keys=False))
    with using_course(folder):
        return course_outline()


def test_a_teacher_names_routes_and_the_complete_course_follows_them(tmp_path: Path) -> None:
    routes = {
        "taste": {"title": "A taste", "lessons": ["concepts/services", "concepts/first-application"]},
        "access": {"title": "Access", "includes": "taste", "lessons": ["rbac/*"]},
    }
    outline = teachers_outline(tmp_path, routes=routes)
    taste, access, complete = outline.routes
    assert taste.lessons == ("concepts/first-application", "concepts/services")
    assert set(access.lessons) == {*taste.lessons, *(name for name in complete.lessons if name.startswith("rbac/"))}
    assert outline_data(outline)["endings"] == []


def test_a_teacher_is_told_what_their_route_lacks(tmp_path: Path) -> None:
    outline = teachers_outline(tmp_path, routes={"ours": {"title": "Ours", "lessons": ["concepts/pods-and-manifests"]}})
    [warning] = prerequisite_warnings(outline)
    assert "concepts/first-application" in warning


def test_a_choice_of_chapters_keeps_its_core_path(tmp_path: Path) -> None:
    core, complete = teachers_outline(tmp_path, chapters=["rbac"]).routes
    assert core.lessons == tuple(name for name in ROUTES["core"].lessons if name.startswith("rbac/"))
    assert set(core.lessons) < set(complete.lessons)


@pytest.mark.parametrize(
    ("entry", "error"),
    [
        ({"lessons": ["rbac/rule"]}, r'course.yaml:\d+.*routes.ours.lessons\[0\].*no lesson "rbac/rule".*rbac/rules'),
        ({"lessons": ["rbac/*"], "includes": "ours"}, "routes.ours.includes.*not an earlier route"),
    ],
)
def test_a_mistake_in_a_route_is_reported_with_its_place(tmp_path: Path, entry: dict, error: str) -> None:
    with pytest.raises(InvalidScenarioFileError, match=error):
        teachers_outline(tmp_path, routes={"ours": {"title": "Ours", **entry}})
