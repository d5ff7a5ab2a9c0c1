"""What `course check` finds out about a teacher's chapters, lessons and experiments."""

import json
from collections.abc import Iterator
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from k8scourse.authoring.notebook_runner import run_notebook
from k8scourse.content.folders import using_course
from k8scourse.content.outline import Outline, Page
from k8scourse.publishing.material import Material


def prerequisite_warnings(outline: Outline) -> Iterator[str]:
    """Yield a sentence for each chapter or route that builds on lessons which it leaves out, or has only later."""
    known = {page.name: page for chapter in outline.all_chapters for page in chapter.pages}
    listed = {page.name for page in outline.pages}
    taught: set[str] = set()
    for chapter in outline.chapters:
        missing: dict[str, Page] = {}
        for page in chapter.pages:
            for name in page.needs:
                if name not in known:
                    yield f'notebooks/{page.file} needs the lesson "{name}", which does not exist.'
                elif name not in taught:
                    missing[name] = known[name]
            taught.add(page.name)
        if left_out := [page for name, page in missing.items() if name not in listed]:
            remedy = "Add them to `chapters`, or teach them yourself."
            yield f"{chapter.exercises} uses lessons that are left out: {_named(left_out)}. {remedy}"
        if later := [page for name, page in missing.items() if name in listed]:
            yield f"{chapter.exercises} uses lessons that come later: {_named(later)}. Change the order."
    yield from _route_warnings(outline)


def _route_warnings(outline: Outline) -> Iterator[str]:
    listed = {page.name: page for page in outline.pages}
    for route in outline.routes:
        needs = dict.fromkeys(name for page in outline.pages_on(route) for name in page.needs)
        if omitted := [listed[name] for name in needs if name in listed and name not in route.lessons]:
            yield f"The route {route.name} builds on lessons that it omits: {_named(omitted)}. Add them to it."


def _named(pages: list[Page]) -> str:
    return ", ".join(f'"{page.title}" ({page.name})' for page in pages)


def run_lessons(material: Material) -> Iterator[tuple[str, list[str], list[str]]]:
    """Run each of the teacher's notebooks with only the published files. Yield its path, errors and failed commands."""
    for name in material.lessons:
        with TemporaryDirectory() as folder:
            material.write(Path(folder))
            with using_course(Path(folder)), chdir(Path(folder, name).parent):
                run = run_notebook(json.loads(material.files[name]))
        yield name, run.errors, run.failed_commands
