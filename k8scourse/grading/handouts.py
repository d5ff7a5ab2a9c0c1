"""Writes the file that hands out an assignment. It has each learner's variant, without solutions or seeds."""

__lazy_modules__ = ["k8scourse.checking.checker"]  # It imports the simulator.

import io
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from k8scourse.checking.checker import tolerated_keys
from k8scourse.content.outline import Chapter
from k8scourse.course.assignments.received import assignment_files
from k8scourse.grading.classroom.accounts import Account, match_accounts
from k8scourse.grading.classroom.assigned import write_deadlines, write_record, write_task_list
from k8scourse.grading.classroom.course import Assignment, Course
from k8scourse.grading.classroom.csv_tables import format_csv
from k8scourse.grading.classroom.roster import InvalidRosterError, Learner, variant_for
from k8scourse.grading.classroom.written import GradedItem, WrittenQuestion
from k8scourse.grading.grade_sheet import GradeSheet
from k8scourse.grading.lms import moodle
from k8scourse.grading.sanitize import escape_formula, file_name
from k8scourse.host.encoding import encode_for_spreadsheets, read_text
from k8scourse.host.filenames import is_portable
from k8scourse.host.output import OutputFolder
from k8scourse.simulation.engine import gc_paused
from k8scourse.tasks.assignment_file import (
    ANYONE,
    SUFFIX,
    Item,
    LearnerAssignment,
    normalized_id,
    read_assignment_file,
    write_assignment_file,
)
from k8scourse.tasks.handout import serialize_handout, variant_id
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant, derive_seed

PREVIEW_FOLDER = "preview"
RECIPIENTS = "recipients.csv"
MOODLE_UPLOAD = "moodle-upload.zip"

_MAX_NAME_BYTES = 200

_Tolerated = Callable[[Task, Variant], Sequence[str] | None]


@gc_paused()
def hand_out(course: Course, assignment: Assignment, tolerated: _Tolerated | None = None) -> list[Path]:
    """Record what each learner is asked, and write the assignment with a preview of the first learner's notebooks.

    Args:
        course: The course.
        assignment: One of its assignments.
        tolerated: Returns the result of `tolerated_keys`, which takes a simulation unless it is remembered.

    Returns:
        The file for the class followed by one for each learner with an extension, or one for each learner.

    Raises:
        K8sCourseError: If learners could not open the file, or a file of the instructor's is in the way.
        OSError: If a file cannot be written.
    """
    tolerated = tolerated or tolerated_keys
    learners = course.learners or [Learner(ANYONE)]
    _check_ids(course)
    course_id = derive_seed(course.secret or course.title, "", "course")
    reading = tuple(map(_reading, assignment.chapters))

    def part_of(learner: Learner, issued: str) -> LearnerAssignment:
        graded = (*assignment.exercises, *assignment.questions)
        items = tuple(_item(one, learner, course, assignment, tolerated) for one in graded)
        return LearnerAssignment(course.title.strip(), course_id, assignment.name, issued, learner.id, reading, items)

    files: dict[str, bytes] = {}
    recipients: dict[str, Learner] = {}
    is_shared = not (assignment.has_separate_files and course.learners)
    if is_shared:
        issued = _now()
        parts = [part_of(replace(learner, more={}), issued) for learner in learners]  # These have no extensions.
        files[f"{assignment.name}{SUFFIX}"] = write_assignment_file(parts, course.secret or "")
    issued = _now()  # A personal file is the newer one, so that it replaces the file for the class.
    for learner in learners:
        if not is_shared or assignment.policy.deadline(learner).is_extended:
            name = _personal_name(assignment, learner)
            recipients[name] = learner
            files[name] = write_assignment_file([part_of(learner, issued)], is_personal=True)
    names = list(files)
    files |= _distribution_files(assignment, learners, recipients, files)
    first = read_assignment_file(files[names[0]], learners[0].id or "anyone")
    for name, content in assignment_files(first, lambda _: None).items():
        if name.endswith(".ipynb"):
            files[PREVIEW_FOLDER + name.removeprefix(first.folder)] = content
    target = course.folder / "handouts" / assignment.name
    with OutputFolder(target, "k8scourse course assign", course.folder).rebuild() as staging:
        for name, content in files.items():
            (staging / name).parent.mkdir(parents=True, exist_ok=True)
            (staging / name).write_bytes(content)
        _record(course, assignment, learners, list(recipients.values()))
    return [target / name for name in names]


def _record(course: Course, assignment: Assignment, learners: Sequence[Learner], recipients: Sequence[Learner]) -> None:
    """Record the tasks, the variants, and the deadlines of the class and of the *recipients* of personal files."""
    for task in assignment.exercises:
        write_record(task, course.folder, learners, course.secret)
    deadlines = {one.id: assignment.policy.deadline(one).due for one in (Learner(ANYONE), *recipients)}
    write_deadlines(course.folder, assignment.name, deadlines)
    sources = {task.id: task.source_id for task in assignment.exercises}
    write_task_list(course.folder, assignment.name, sources | {one.id: one.id for one in assignment.questions})
    if assignment.selections:
        assignment.selections.save()


def _personal_name(assignment: Assignment, learner: Learner) -> str:
    name = f"{assignment.name}-{learner.id}{SUFFIX}"
    is_usable = is_portable(name) and len(name.encode()) <= _MAX_NAME_BYTES
    return name if is_usable else f"{assignment.name}-{file_name(learner.id)}{SUFFIX}"


def _distribution_files(
    assignment: Assignment, learners: Sequence[Learner], recipients: Mapping[str, Learner], files: Mapping[str, bytes]
) -> dict[str, bytes]:
    """Return the list of who gets each personal file, and the archive that sends them through Moodle."""
    if not recipients:
        return {}
    accounts: dict[str, Account] = {}
    sheet = _moodle_worksheet(assignment)
    if sheet is not None and not sheet.has_groups:
        accounts = {learner.id: account for account, learner in match_accounts(sheet.accounts, learners).owners.items()}
    rows = [["learner", "name", "email", "file", "in Moodle archive"]]
    uploads = []
    for name, learner in recipients.items():
        cells = [learner.id, learner.name, learner.email, name, "yes" if learner.id in accounts else "no"]
        rows.append(list(map(escape_formula, cells)))
        if learner.id in accounts:
            uploads.append((accounts[learner.id], name, files[name]))
    extra = {RECIPIENTS: encode_for_spreadsheets(format_csv(rows))}
    if uploads:
        archive = io.BytesIO()
        moodle.pack_feedback(archive, uploads)
        extra[MOODLE_UPLOAD] = archive.getvalue()
    return extra


def moodle_refusal(assignment: Assignment) -> str:
    """Return why the assignment's Moodle worksheet cannot be used to send personal files, or ""."""
    sheet = _moodle_worksheet(assignment)
    if sheet is None or not sheet.has_groups:
        return ""
    return (
        f"There is no {MOODLE_UPLOAD}, because in a group assignment Moodle gives each file to a whole group. Send the "
        f"personal files with {RECIPIENTS}, or use the worksheet of a Moodle assignment without group submission."
    )


def _moodle_worksheet(assignment: Assignment) -> GradeSheet | None:
    if assignment.worksheet is None or not assignment.worksheet.is_file():
        return None
    sheet = GradeSheet(assignment.worksheet, assignment.canvas_assignment)
    return sheet if sheet.system == moodle.SYSTEM else None


def _now() -> str:
    return datetime.now(UTC).isoformat(timespec="microseconds")


def _reading(chapter: Chapter | Path) -> Item:
    if isinstance(chapter, Chapter):
        return Item("chapter", str(chapter.number or chapter.exercises), chapter.title)
    slug = re.sub("[^a-z0-9]+", "-", f"reading-{file_name(chapter.stem).lower()}")[:63]
    return Item("page", slug, chapter.stem, content=read_text(chapter))


def _item(item: GradedItem, learner: Learner, course: Course, assignment: Assignment, tolerated: _Tolerated) -> Item:
    deadline = assignment.policy.deadline(learner).due
    due = deadline.isoformat() if deadline else ""
    title = item.title.strip() + (" (extra credit)" if item.id in assignment.policy.extra_credit else "")
    if isinstance(item, WrittenQuestion):
        return Item("question", item.id, title, item.points, item.points, due, content=item.question)
    if not item.policy.has_notebook:
        return Item("task", item.id, title, item.points, due=due)
    variant = variant_for(item, learner.variant_owners(item)[0], course.secret)
    content = serialize_handout(item, variant, tolerated(item, variant))
    hidden_points = sum(item.withheld_goals.values())
    return Item("exercise", item.id, title, item.points, hidden_points, due, variant_id(variant.seed), content)


def _check_ids(course: Course) -> None:
    if course.learners == []:
        raise InvalidRosterError(f"{course.roster_file}: has no learners; add one line for each")
    seen: dict[str, str] = {}
    for learner in course.learners or ():
        if (other := seen.setdefault(normalized_id(learner.id), learner.id)) != learner.id:
            raise InvalidRosterError(f"{course.roster_file}: {other} and {learner.id} differ only in case; change one")
