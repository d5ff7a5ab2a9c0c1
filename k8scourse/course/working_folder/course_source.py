"""Finds the teacher's course from which a working folder was copied."""

import os
from pathlib import Path

from k8scourse.content.folders import COURSE_FILE, PUBLISHED_FOLDER
from k8scourse.course.working_folder.course_files import OUTLINE_FILE
from k8scourse.course.working_folder.location import source_around, working_folder
from k8scourse.host.atomic import atomic_write

_SOURCE_FILE = ".k8scourse-source"


def published_course(learners_folder: Path) -> Path | None:
    """Return the course in a folder that `k8scourse course build` wrote, or None for any other folder."""
    course = learners_folder.absolute() / PUBLISHED_FOLDER
    return course if os.access(course / COURSE_FILE, os.R_OK) else None


def course_of(work: Path) -> Path | None:
    """Return the course of a working folder: the one beside it, or else the one that it was last copied from."""
    if beside := published_course(work.resolve().parent):
        return beside
    record = work / _SOURCE_FILE
    return Path(record.read_text("utf-8")) if record.is_file() else None


def record_course(work: Path, course: Path) -> None:
    """Let the kernels of a working folder find its course, also if that is somewhere else."""
    work.mkdir(parents=True, exist_ok=True)
    with atomic_write(work / _SOURCE_FILE) as file:
        file.write(str(course.resolve()))


def course_around(start: Path) -> Path | None:
    """Return the course for a notebook in the folder *start*, which is in a working folder or in a teacher's source."""
    work = working_folder(start)
    source = source_around(start.resolve())
    is_in_work = start.resolve().is_relative_to(work.resolve())
    if source and not is_in_work and (source / COURSE_FILE).is_file():
        return source
    if (work / OUTLINE_FILE).is_file():
        return course_of(work)
    return published_course(source) if source else None
