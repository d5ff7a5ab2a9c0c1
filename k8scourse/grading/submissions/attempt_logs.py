"""Turns the saved log of an attempt into the answer that its answer cells would hold.

The log is untrusted. Its scores never become a grade: they only say which state to replay, and whether to doubt a
replay that earns less.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from k8scourse.checking.checker import log_of
from k8scourse.checking.replay import Replay
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort
from k8scourse.course.attempts.answer_text import all_answers, file_answers
from k8scourse.course.help.unapplied import applying, files_to_try
from k8scourse.course.project.project_files import project_files, valid_files
from k8scourse.grading.sanitize import printable
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError
from k8scourse.session.action_log import ActionLog, has_work
from k8scourse.session.actions import MAX_ACTIONS, Action, ActionError, check_limits
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import Task
from k8scourse.tasks.receipt import log_checksum
from k8scourse.tasks.variants import Variant

MAX_DISCARDED_LOGS = 3

_BEST_SCORE = re.compile(rb'^\[\d+,"set","best",', re.MULTILINE)


def read_attempt(content: bytes, task: Task, variant: Variant) -> dict[str, Any]:
    """Read a log. Files and choices are found by replaying it.

    Args:
        content: The log file.
        exercise: The task that it is named after.
        variant: The values with which it was written.

    Returns:
        `answers`, the text of each part for the states that can count, which is empty if the learner did nothing;
        the last `discarded` answers from before Start over, if no Check has shown their score; `has_more_discarded`;
        the `version` of the task; the `recorded` score; the digests of the answer `cells` that the log includes;
        its random `id`; the `checksum` of the file; its `lineage`; and the number of `damaged` lines.

    Raises:
        UnreadableNotebookError: If nothing in the file is readable, or the log exceeds a limit.
    """
    action_log = ActionLog.from_bytes(content)
    if not (action_log.actions or action_log.earlier) and (action_log.damaged or not action_log.settings):
        raise UnreadableNotebookError("is not the log of an attempt, or is damaged")
    logs = [action_log.actions] if has_work(action_log.actions) or action_log.earlier else []
    counts_best = not task.policy.has_notebook
    if counts_best and (ends := [match.start() for match in _BEST_SCORE.finditer(content)]):
        # The Course menu keeps showing a task as solved when the learner experiments or starts over.
        best = ActionLog.from_bytes(content[: ends[-1]]).actions
        logs = [best, *logs] if has_work(best) and best not in logs else logs
    discarded = _discarded(task, action_log)
    settings = action_log.settings
    recorded, cells = settings.get("best" if counts_best else "earned"), settings.get("cells")
    return {
        "answers": [_answers(task, variant, [*carried_actions(task, settings), *log]) for log in logs],
        "discarded": [all_answers(task, log, {}) for log in discarded[-MAX_DISCARDED_LOGS:]],
        "has_more_discarded": len(discarded) > MAX_DISCARDED_LOGS,
        "version": printable(str(settings.get("version", "")).partition(" ")[0][:20]),
        "recorded": recorded if isinstance(recorded, int | float) and 0 <= recorded <= task.points else 0,
        "cells": [cell for cell in cells[-100:] if isinstance(cell, str)] if isinstance(cells, list) else [],
        "id": str(settings.get("id", ""))[:100],
        "checksum": log_checksum(content),
        "damaged": action_log.damaged,
        "lineage": action_log.lineage()[-MAX_ACTIONS:],
    }


def with_saved_files(
    task: Task, variant: Variant, answers: Mapping[str, str]
) -> list[tuple[list[str], dict[str, str]]]:
    """Return the answer as it would be after applying all files that are only saved, and after applying each one."""
    replay = Replay(task, variant, log_of(task, variant, answers), Effort())
    session = replay.session
    paths = [] if replay.is_too_long else files_to_try(session)
    selections = [[path] for path in paths] + ([paths[::-1]] if len(paths) > 1 else [])
    trials = []
    for selection in selections:
        with suppress(ActionError, StepLimitError):
            log = [*session.actions, *applying(session, selection)]
            trials.append((selection, all_answers(task, log, answers)))
    return trials


def _discarded(task: Task, action_log: ActionLog) -> list[list[Action]]:
    if not (task.has_hidden_goals and all(part.is_about_cluster for part in task.parts)):
        return []
    return list(filter(has_work, action_log.earlier))


def carried_actions(task: Task, settings: Mapping[str, Any]) -> list[Action]:
    """Return the actions that give a milestone the files with which the learner began it."""
    files = project_files(task, valid_files(settings.get("files"))) if task.policy.continues_project else {}
    return [Action.from_json(["carry", path, text]) for path, text in files.items()]


def _answers(task: Task, variant: Variant, log: list[Action]) -> dict[str, str]:
    files: dict[str, str] = {}
    try:
        check_limits(log)
        if not all(part.is_about_cluster for part in task.parts):
            session = TaskSession(task, variant, log)
            for action in log:
                session.apply(action)
            files = file_answers(task, task.instance(variant), session)
    except (ActionError, StepLimitError) as error:
        raise UnreadableNotebookError(f"cannot be replayed: {error}") from error
    return all_answers(task, log, files)
