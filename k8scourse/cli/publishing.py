"""The verbs of `k8scourse course` that concern the lessons: preview and build, and their part of check."""

import argparse
import importlib.util
from collections.abc import Iterable, Iterator
from pathlib import Path

from k8scourse.cli.grade import UsageError
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir, using_course
from k8scourse.content.loader import task_ids
from k8scourse.content.outline import Chapter
from k8scourse.content.syllabus import course_syllabus
from k8scourse.grading.classroom.course import EXERCISES_FOLDER, Course, load_course
from k8scourse.host.installation import install_hint
from k8scourse.kube.machinery.text import pluralize
from k8scourse.publishing.checks import prerequisite_warnings, run_lessons
from k8scourse.publishing.data_files import added_files
from k8scourse.publishing.learners_folder import new_files, write_learners_folder
from k8scourse.publishing.material import Material, public_material
from k8scourse.publishing.preview import Preview
from k8scourse.tasks.model import Task


def material_of(course: Course) -> Material:
    """Return the public part of a course. Raises OutlineError or InvalidScenarioFileError."""
    private = [path for path in (course.roster_file, course.secret_file) if path]
    with using_course(course.folder):
        syllabus = course_syllabus()
        return public_material(syllabus, course_outline(), private) if syllabus else Material()


def build(course: Course, args: argparse.Namespace) -> int:
    """Write the learners' folder, and the static site if it is asked for."""
    if args.site and importlib.util.find_spec("jupyterlite_core") is None:
        raise UsageError(f"--site needs JupyterLite; {install_hint('lite')}")
    if added := added_files(content_dir("exercises").parent):
        problem = "These files were added to k8scourse itself, so learners would get them, with any solutions:"
        remedy = f"Move them to your course folder, {course.folder.resolve()}, or delete them."
        raise UsageError("\n".join([problem, *(f"  {path}" for path in added), remedy]))
    material = material_of(course)
    target = args.out or course.folder / "public"
    new = new_files(target, material)
    archive = write_learners_folder(course.folder, target, course.title, material)
    if new is not None:
        print("New since the last build:" if new else "No file is new since the last build.", *new, sep="\n    ")
    chapters = course_outline().chapters
    print(f"Wrote {target}, with {pluralize(len(chapters), 'chapter')}: {', '.join(one.title for one in chapters)}.")
    _print_list("Your notebooks and their files", [*material.lessons, *sorted(material.attachments)])
    _print_list("Your experiments", material.experiments)
    _print_list("Your practice tasks, with their solutions", material.tasks)
    _print_list("Not included, and only handed out by `course assign`", course.own_exercises)
    strays = [f"{name}: {reason}" for name, reason in material.left_out.items()]
    _print_list("Left out, unless you list them under `lessons`", strays)
    print(f"Post {archive}, or make {target} a Git repository. Learners open it with `python3 start.py`.", flush=True)
    if args.site:
        from k8scourse.publishing.static_site import SiteError, build_course_site

        site = course.folder / "site"
        print("Building the static site. The first time, this takes a few minutes.", flush=True)
        try:
            build_course_site(site, material, course.folder / ".cache")
        except SiteError as error:
            raise UsageError(str(error)) from None
        print(f"Wrote {site}. Upload it to any web server, or try it with `python3 -m http.server -d {site}`.")
    return 0


def _print_list(heading: str, names: Iterable[str]) -> None:
    if lines := [f"    {name}" for name in names]:
        print(f"  {heading}:", *lines, sep="\n")


def preview(folder: Path, options: list[str]) -> int:
    """Open the course as a learner gets it, and return JupyterLab's exit code."""

    def collect() -> tuple[Material, list[Task]]:
        course = load_course(folder)
        return material_of(course), list(course.own_exercises.values())

    return Preview(folder, collect).open(options)


def check_lessons(course: Course, material: Material) -> bool:
    """Print what the course leaves out, run the teacher's notebooks, and return whether all of them ran."""
    outline = course_outline()
    syllabus = course_syllabus()
    if outline.chapters != outline.all_chapters or (syllabus and syllabus.routes):
        for warning in (*prerequisite_warnings(outline), *_assigned_but_hidden(course)):
            print(f"Warning: {warning}")
    for path in sorted(course.folder.glob("notebooks/[!.]*/*.ipynb")):
        name = path.relative_to(course.folder).as_posix()
        if name not in material.lessons:
            reason = material.left_out.get(name, "`chapters` does not list it")
            print(f"Note: learners do not get {path}, because {reason}.")
    has_passed = True
    for name, errors, notes in run_lessons(material):
        print(f"{'FAIL' if errors else 'ok  '} {name}", *errors[:1], *notes, sep="\n    ")
        has_passed &= not errors
    return has_passed


def _assigned_but_hidden(course: Course) -> Iterator[str]:
    outline = course_outline()
    listed = {chapter.exercises for chapter in outline.chapters}
    hidden_tasks = {task for chapter in outline.all_chapters for task in chapter.task_ids}
    hidden_tasks.update(task_ids(course.folder / EXERCISES_FOLDER))
    hidden_tasks -= {task for page in outline.pages for task in page.tasks}
    hidden_tasks -= {task for chapter in outline.chapters for task in chapter.task_ids}
    for assignment in course.assignments.values():
        chapters = [chapter.exercises for chapter in assignment.chapters if isinstance(chapter, Chapter)]
        names = [name for name in dict.fromkeys([*chapters, *assignment.incident_topics]) if name not in listed]
        names += [task.source_id for task in assignment.exercises if task.source_id in hidden_tasks]
        if names:
            yield f"the assignment {assignment.name} uses what `chapters` leaves out: {', '.join(names)}."
