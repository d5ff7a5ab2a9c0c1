"""Offers Undo if advice or a goal needs an object that the learner has deleted.

An object that the solution deletes too is offered only if the learner has yet to read something in it.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import islice
from typing import Any

from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import scalars
from k8scourse.checking.diagnosis.command_lines import only_reads
from k8scourse.checking.diagnosis.trials import Fix, Trial, Trials
from k8scourse.checking.diagnosis.wording import code, title
from k8scourse.checking.objects import as_manifest, object_id, stored_objects
from k8scourse.checking.result import Diagnosis, RemedyStep
from k8scourse.checking.task_session import CommandRecord, TaskSession
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object

_MAX_TRIED_OBJECTS = 4


def way_back(session: TaskSession, advice: str) -> str:
    """Return how to get back a deleted object of the starting state that a hint tells the learner to read, or ""."""
    for obj, command in _deletions(session):
        if _is_read_in(session, advice, obj):
            return str(undo_offer(session, obj, command))
    return ""


def tested_way_back(case: Case, trials: Trials, diagnosis: Diagnosis) -> RemedyStep | None:
    """Return the Undo for a deleted object of the starting state that a diagnosis or its goal needs."""
    session = case.answer.session
    advice = f"{diagnosis.summary} {diagnosis.lesson}"
    for obj, command in islice(_deletions(session), _MAX_TRIED_OBJECTS):
        # A fix has been tested without the object.
        if not diagnosis.fix and _had_lost_value(case, obj):
            return undo_offer(session, obj, command)
        is_needed = _is_read_in(session, advice, obj)
        if not is_needed and _solution_keeps(case, obj):
            is_needed = _is_named_in(session, advice, obj) or (not diagnosis.fix and _solution_fails_without(case, obj))
        if is_needed and _is_harmless(case, trials, obj):
            return undo_offer(session, obj, command)
    return None


def _is_harmless(case: Case, trials: Trials, obj: Object) -> bool:
    """Return whether the goals that are met stay so once an object is back."""
    trial = trials.fork()
    with suppress(K8sCourseError):
        trial.put(object_id(obj), as_manifest(obj))
        return Fix(case, (), trial).keeps_goals
    return False


def _had_lost_value(case: Case, obj: Object) -> bool:
    """Return whether an object had the value of a field that the goal checks, and the learner can find it nowhere."""
    expected = [step.value["field"].get("equals") for step in case.goal.expect if "field" in step.value]
    checked = _values_in(expected) & _values_in({**obj, "metadata": None})
    texts = " ".join([case.visible_text, *case.answer.files.values()])
    lost = {value for value in checked if value not in texts}
    return bool(lost) and not lost <= _values_in(list(case.stored.values()))


def _solution_keeps(case: Case, obj: Object) -> bool:
    """Return whether the solution ends with this very object, and not with none or with another of its name."""
    kept = stored_objects(case.reference.cluster).get(object_id(obj)) if case.reference else None
    return get_path(kept, "metadata.uid") == obj["metadata"].get("uid")


def _solution_fails_without(case: Case, obj: Object) -> bool:
    """Return whether the solution fails the goal if it deletes an object too, for which the learner has no other."""
    has_other = any(written.is_new and written.latest["kind"] == obj["kind"] for written in case.objects.values())
    if has_other or case.reference is None:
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


def undo_offer(session: TaskSession, obj: Object, command: CommandRecord) -> RemedyStep:
    """Return the step that brings back an object that a command has deleted."""
    count = sum(step.start >= command.start for step in session.changes)
    return RemedyStep("undo", command.text, count=max(1, count), restores=title(obj))


def _is_named_in(session: TaskSession, advice: str, obj: Object) -> bool:
    """Return whether a Markdown text has a name that only the deleted object had."""
    name = obj["metadata"]["name"]
    others = stored_objects(session.cluster).values()
    return code(name) in advice and all(other["metadata"]["name"] != name for other in others)


def _is_read_in(session: TaskSession, advice: str, obj: Object) -> bool:
    """Return whether a Markdown text has a command that only reads, and that fails without the deleted object."""
    name = obj["metadata"]["name"]
    for arguments in re.findall(r"`kubectl ([^`]+)`", advice):
        if name in arguments and only_reads(f"kubectl {arguments}"):
            with suppress(K8sCourseError):
                status = session.cluster.fork().kubectl(arguments.partition("|")[0]).status
                if get_path(status, "reason") == "NotFound" and get_path(status, "details.name") == name:
                    return True
    return False
