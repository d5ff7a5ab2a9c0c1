"""Open assignment: adds an instructor's file to a working folder."""

from dataclasses import replace
from pathlib import Path

from k8scourse.course.assignments.received import (
    describe_update,
)
from k8scourse.course.transfer.archive_merge import ArchiveMerge, Restored
from k8scourse.tasks.assignment_file import (
    MANIFEST,
    LearnerAssignment,
    normalized_id,
    read_assignment_file,
    read_manifest,
)
from k8scourse.upgrades.work import upgrade_working_folder


def open_assignment(
    content: bytes, learner: str, folder: Path, full_name: str = ""
) -> tuple[LearnerAssignment, Restored]:
    """Add an assignment to a working folder, or update it and keep the work.

    Args:
        content: The assignment file.
        learner: The learner's ID.
        folder: The working folder.
        full_name: The learner's name. If it is empty, the one that they gave for the same ID stays.

    Returns:
        The assignment, and what was written.

    Raises:
        AssignmentError: If the file is invalid, or is the personal file of somebody else.
        ArchiveError: If another file is in the way.
        OSError: If a file cannot be read or written.
    """
    upgrade_working_folder(folder)
    assignment = read_assignment_file(content, learner, " ".join(full_name.split()))
    merge = ArchiveMerge(folder, {})
    previous = read_manifest(merge.local(f"{assignment.folder}/{MANIFEST}"))
    if previous is None:
        note = f"Opened {assignment.name} for {assignment.learner}."
    elif normalized_id(previous.learner) != normalized_id(learner):
        assignment = replace(assignment, previous_learner=previous.learner)
        note = (
            f"{assignment.name} is now open for {assignment.learner}. Do its exercises again, with your own values. "
            f"The written answers and lesson tasks of {previous.learner} are kept, and your instructor sees both IDs. "
            "If that work is not yours, use another working folder or browser profile."
        )
    elif previous.issued >= assignment.issued:
        assignment = replace(previous, full_name=assignment.full_name or previous.full_name)
        note = f"You already have this version of {assignment.name}, or a newer one."
    else:
        name = assignment.full_name or previous.full_name
        assignment = replace(assignment, previous_learner=previous.previous_learner, full_name=name)
        note = describe_update(previous, assignment)
    merge.add_assignment(assignment)
    merge.save()
    return assignment, Restored(list(merge.writes), [note])
