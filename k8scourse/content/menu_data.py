"""Convert the outline to the JSON data from which the Course menu is built."""

from pathlib import Path
from typing import Any

from k8scourse.content.loader import find_task
from k8scourse.content.outline import (
    INCIDENT_TITLE,
    Outline,
    Page,
)
from k8scourse.upgrades.replaced_tasks import replaced_tasks


def outline_data(outline: Outline, exercises: Path | None = None) -> dict[str, Any]:
    """Return the outline as JSON data for the Course menu, with paths relative to the working folder.

    Args:
        outline: The outline.
        exercises: The folder in which its tasks are defined. Defaults to those of the course that is in use.

    Raises:
        TaskNotFoundError: If a task or an exercise does not exist.
    """

    def page_data(page: Page) -> dict[str, Any]:
        tasks = [{"id": task, "title": find_task(task, exercises).title} for task in page.tasks]
        incidents = [{"id": name, "title": INCIDENT_TITLE, "is_incident": True} for name in page.incidents]
        facts = {"minutes": page.minutes, "core": page.core, "part": page.part, "experiment": page.experiment}
        facts["is_overview"] = page.is_overview
        facts["ends_essentials"] = outline.ends_essentials(page)
        return {"path": f"notebooks/{page.file}", "title": page.title, **facts, "tasks": [*tasks, *incidents]}

    def exercise_data(name: str) -> dict[str, Any]:
        exercise = find_task(name, exercises)
        path = f"exercises/{name}/{name.partition('/')[2]}.ipynb"
        return {"id": name, "path": path, "title": exercise.title, "minutes": exercise.minutes}

    chapters = [
        {
            "number": chapter.number,
            "title": chapter.title,
            "about": chapter.about,
            "topic": chapter.exercises,
            "needs": [page.title for page in outline.lessons_needed(chapter)],
            "minutes": chapter.minutes,
            "pages": [page_data(page) for page in chapter.pages],
            "exercises": [exercise_data(name) for name in chapter.exercise_ids],
        }
        for chapter in outline.chapters
    ]
    files = {page.file for page in outline.pages}
    exercise_ids = [name for chapter in outline.chapters for name in chapter.exercise_ids]
    routes = [
        {
            "name": route.name,
            "title": route.title,
            "about": route.about,
            "duration": outline.duration(route),
            "pages": [f"notebooks/{page.file}" for page in outline.pages_on(route)],
            "built": route.built,
        }
        for route in outline.routes
    ]
    hidden = [page_data(page) for page in outline.endings if page not in outline.offered_endings]
    for chapter in outline.all_chapters:
        hidden += [{**page_data(page), "chapter": chapter.number} for page in chapter.pages if page.file not in files]
        hidden += [{**exercise_data(name), "tasks": []} for name in chapter.exercise_ids if name not in exercise_ids]
    return {
        "start": page_data(outline.start) if outline.start else None,
        "chapters": chapters,
        "routes": routes,
        "endings": [page_data(page) for page in outline.offered_endings],
        "title": outline.title,
        "hidden": hidden,
        "reference": [page_data(page) for page in outline.reference],
        "glossary": dict(outline.glossary),
        "replaced": dict(replaced_tasks()),
    }
