"""The files that a reader downloads for a lesson."""

from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import using_course
from k8scourse.content.outline import Page
from k8scourse.publishing.book.downloads import archive, lesson_files
from tests.support.own_course import LESSON, add_cell


def lesson(name: str) -> Page:
    [page] = [page for page in course_outline().pages if page.name == name]
    return page


def test_a_lesson_has_its_stage_and_each_task_before_and_after_its_solution() -> None:
    files = lesson_files(lesson("storage/access-modes"))
    assert "kind: Deployment" in files["web.yaml"]
    assert "Recreate" not in files["tasks/stuck-update/start/redis.yaml"]
    assert "Recreate" in files["tasks/stuck-update/solution/redis.yaml"]
    assert "$(memory)" not in files["tasks/stuck-update/solution/redis.yaml"]


def test_the_files_of_a_graded_task_are_left_out() -> None:
    page = lesson("troubleshooting/ship-it")
    assert page.tasks
    assert not any(name.startswith("tasks/") for name in lesson_files(page))


def test_no_version_of_a_file_is_lost_or_unpacked_outside_the_lessons_folder(course: Path) -> None:
    for cell in ("%%manifest a.yaml\nfirst", "%%manifest a.yaml\nsecond", "%%manifest ../../b.yaml\nthird"):
        add_cell(course / LESSON, cell)
    with using_course(course), ZipFile(BytesIO(archive(lesson("labs/first-lesson")))) as zipped:
        assert zipped.read("first-lesson/a.yaml") == b"first\n"
        assert zipped.read("first-lesson/version-2/a.yaml") == b"second\n"
        assert zipped.read("first-lesson/b.yaml") == b"third\n"
