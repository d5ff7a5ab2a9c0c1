"""Offers Undo if advice or a goal needs an object that the learner has deleted."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import islice
from typing import Any

from k8scourse.checking.diagnosis.changes import scalars
from k8scourse.checking.diagnosis.command_lines import only_reads
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.trials import Fix, Trial
from k8scourse.checking.diagnosis.wording import code, title
from k8scourse.checking.objects import object_id, stored_objects
from k8scourse.checking.task_session import CommandRecord, TaskSession
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object

_MAX_TRIED_OBJECTS = 4


def way_back(session: TaskSession, advice: str) -> str:
    """Return how to get back a deleted object of the starting state that a Markdown text needs, or ""."""
    quotations = re.findall(r"`([^`]+)`", advice)
    for obj, command in _deletions(session):
        if any(_needs(session, text, obj) for text in quotations):
            return undo_offer(obj, command)
    return ""


def way_back_for_goal(case: Case) -> str:
    """Return how to get back a deleted object of the starting state that a failed goal needs, or ""."""
    for obj, command in islice(_deletions(case.answer.session), _MAX_TRIED_OBJECTS):
        if _had_lost_value(case, obj) or _solution_fails_without(case, obj):
            return undo_offer(obj, command)
    return ""


def _had_lost_value(case: Case, obj: Object) -> bool:
    """Return whether an object had a value that the goal checks, and that the learner can find nowhere else."""
    checked = _values_in([step.value for step in case.goal.expect]) & _values_in({**obj, "metadata": None})
    texts = " ".join([case.visible_text, *case.answer.files.values()])
    lost = {value for value in checked if value not in texts}
    return bool(lost) and not lost <= _values_in(list(case.stored.values()))


def _solution_fails_without(case: Case, obj: Object) -> bool:
    """Return whether the solution fails the goal if it deletes an object too, for which the learner has no other."""
    has_other = any(written.is_new and written.latest["kind"] == obj["kind"] for written in case.objects.values())
    if has_other or case.reference is None or object_id(obj) not in stored_objects(case.reference.cluster):
        return False
    trial = Trial(case.reference.session.fork())
    with suppress(K8sCourseError):
        trial.delete(obj)
        return Fix(case, (), trial).result.verdict == "failed"
    return False


def _values_in(data: Any) -> set[str]:
    return {value for _, value in scalars(data) if isinstance(value, str)}


def _deletions(session: TaskSession) -> Iterable[tuple[Object, CommandRecord]]:
    """Return the deletions that can matter to a goal. Those of a milestone run on a new cluster."""
    return () if session.task.project else deleted_objects(session)


def deleted_objects(session: TaskSession) -> Iterator[tuple[Object, CommandRecord]]:
    """Yield the objects of the starting state that are gone, each with the command that removed it."""
    commands = {command.start: command for command in session.commands}
    for edit in session.edits():
        command = commands.get(edit.writes[-1].step)
        if edit.original and command and not edit.current:
            yield edit.original, command


def undo_offer(obj: Object, command: CommandRecord) -> str:
    """Say that a command has deleted an object, and how to get it back."""
    deletion = code(command.text.partition("\n")[0])
    return f"You have deleted the {title(obj)}. To get it back, select **Undo** until {deletion} is taken back."


def _needs(session: TaskSession, quotation: str, obj: Object) -> bool:
    """Return whether a quotation is a name that only the deleted object had, or a command that fails without it."""
    name = obj["metadata"]["name"]
    if quotation == name:
        return all(other["metadata"]["name"] != name for other in stored_objects(session.cluster).values())
    program, _, arguments = quotation.partition(" ")
    if program != "kubectl" or name not in arguments or not only_reads(quotation):
        return False
    with suppress(K8sCourseError):
        status = session.cluster.fork().kubectl(arguments.partition("|")[0]).status
        return get_path(status, "reason") == "NotFound" and get_path(status, "details.name") == name
    return False
