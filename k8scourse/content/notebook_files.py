"""Find the notebooks that make up a course, both the built-in ones and a teacher's."""

import re
from pathlib import Path

from k8scourse.content.folders import (
    FILES_FOLDER,
    PUBLISHED_FOLDER,
)
from k8scourse.content.outline import (
    OVERVIEW_PAGE,
    Page,
)
from k8scourse.content.page_reader import read_page
from k8scourse.content.stray_notebooks import stray_reason
from k8scourse.content.syllabus import Syllabus


def course_notebooks(notebooks: Path) -> list[Path]:
    """Return the notebooks in the folder *notebooks* and in its chapter folders, in reading order."""
    nested = [path for path in notebooks.glob("[!.]*/*.ipynb") if path.parent.name != FILES_FOLDER]
    return sorted([*notebooks.glob("*.ipynb"), *nested])


def notebook_files(notebooks: Path, syllabus: Syllabus | None) -> dict[str, Path]:
    """Return the notebooks in reading order, by relative path. A teacher's replaces a built-in one of the same path.

    A teacher's folder that is neither listed nor that of a built-in chapter is a draft, and is not read. Neither are
    the `stray_notebooks`.
    """
    files = {path.relative_to(notebooks).as_posix(): path for path in course_notebooks(notebooks)}
    if syllabus and syllabus.chapters:
        strays = stray_notebooks(notebooks, syllabus)
        files |= {file: path for file, path in _own_files(notebooks, syllabus).items() if file not in strays}
    return {file: files[file] for file in sorted(files, key=_reading_order)}


def _own_files(notebooks: Path, syllabus: Syllabus) -> dict[str, Path]:
    files = {}
    names = [chapter.name for chapter in syllabus.chapters]
    for path in course_notebooks(syllabus.folder / "notebooks"):
        file = path.relative_to(syllabus.folder / "notebooks").as_posix()
        top = file.partition("/")[0]
        if (chapter_name(top) in names or (notebooks / top).exists()) and not path.name.startswith("."):
            files[file] = path
    return files


def stray_notebooks(notebooks: Path, syllabus: Syllabus) -> dict[str, str]:
    """Return why each of a teacher's notebooks is probably no lesson, by relative path, unless `lessons` lists it."""
    if syllabus.folder.name == PUBLISHED_FOLDER:
        return {}
    listed = {(chapter.name, slug) for chapter in syllabus.chapters for slug in chapter.lessons}
    strays = {}
    for file, path in _own_files(notebooks, syllabus).items():
        built_in = (notebooks / file).parent
        neighbors = sorted([*built_in.glob("*.ipynb"), *path.parent.glob("[!.]*.ipynb")])
        reason = stray_reason(path, neighbors)
        slugs = Page(file, "", ()).name, path.stem
        if reason and listed.isdisjoint((_name_in_syllabus(built_in), slug) for slug in slugs):
            strays[file] = reason
    return strays


def _name_in_syllabus(folder: Path) -> str:
    """Return the name of the chapter that has, or would have, this folder among the built-in notebooks."""
    if (folder / OVERVIEW_PAGE).is_file():
        return read_page(folder / OVERVIEW_PAGE, folder.name)[1]["chapter"]["exercises"]
    return chapter_name(folder.name)


def _reading_order(file: str) -> list[str]:
    """Sort lab-2 before lab-10."""
    return re.sub(r"\d+", lambda number: number[0].zfill(9), file).split("/")


def chapter_name(folder: str) -> str:
    """Return the name of a chapter's folder without its number."""
    return re.sub(r"^\d+-", "", folder)
