"""The shop that enters the finale is the core learner's own work."""

import re
from pathlib import Path

import nbformat
import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_task, load_solution
from k8scourse.course import Attempt
from k8scourse.course.project.project_files import project_of

FINALE = find_task("project/finale")
CORE_PAGES = [page for chapter in course_outline().chapters for page in chapter.pages if page.core]


def manifest_lines(files: dict[str, str]) -> int:
    return sum(len(text.splitlines()) for path, text in files.items() if path.startswith("shop/"))


def test_the_finale_builds_on_exactly_the_milestones_of_the_core_path() -> None:
    on_path = [name for page in CORE_PAGES for name in page.tasks if name.startswith("project/")]
    assert on_path == [*project_of(FINALE).adds, FINALE.id]


def test_each_of_the_ten_chapters_ends_its_core_path_with_a_milestone() -> None:
    follows_its_milestone = "garbage-collection/finalizers"  # It became core later, and its path has to stay valid.
    for chapter in course_outline().chapters[:10]:
        last = [page for page in chapter.pages if page.core and page.tasks and page.name != follows_its_milestone][-1]
        assert last.tasks[-1].startswith("project/"), chapter.title


def test_a_core_learner_is_given_at_most_a_fifth_of_the_shop() -> None:
    given = sum(manifest_lines(project_of(find_task(name)).starters) for name in project_of(FINALE).adds)
    assert 0 < given <= manifest_lines(FINALE.raw["files"]) / 5


def test_every_kind_in_the_shop_is_named_in_a_core_lesson() -> None:
    lessons = ""
    for page in CORE_PAGES:
        notebook = nbformat.read(content_dir("notebooks") / page.file, as_version=4)
        lessons += "\n".join(cell.source for cell in notebook.cells)
    kinds = set(re.findall(r"^kind: (\w+)", "\n".join(FINALE.raw["files"].values()), re.M))
    assert {kind for kind in kinds if not re.search(rf"(kind: |\*\*){kind}\b", lessons)} == set()


@pytest.mark.slow
def test_an_optional_milestone_reaches_the_next_only_if_it_was_solved(tmp_path: Path) -> None:
    assert "shop/archive.yaml" not in Attempt.open("project/policies", tmp_path).session.files.texts()
    archive = Attempt.open("project/archive", tmp_path)
    solution = load_solution(archive.task).as_written
    for path, text in solution["files"].items():
        archive.write(path, text)
    archive.run(solution["run"])
    assert archive.check().complete
    attempt = Attempt.open("project/policies", tmp_path)
    assert "shop/archive.yaml" in attempt.session.files.texts()
    assert attempt.notices == []
