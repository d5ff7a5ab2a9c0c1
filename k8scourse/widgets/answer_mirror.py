"""Keeps the `%%answer` cells of an exercise's notebook equal to the work in its workbench."""

from k8scourse.course.attempts.attempt import Attempt
from k8scourse.messages.workbench import AnswerCells
from k8scourse.session.action_log import has_work
from k8scourse.tasks.answer_cells import answer_cell, answer_source
from k8scourse.widgets.check_scheduler import work_signature


class AnswerMirror:
    """The text of an attempt's answer cells, which is prepared in the background.

    Attributes:
        message: The cells with their starters and a version, or None if there is nothing to write.
    """

    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt
        self._prepared_for: object = None
        self.message: AnswerCells | None = None

    @property
    def is_stale(self) -> bool:
        """Whether the learner has done something since the last `update`."""
        return self._prepared_for != self._signature()

    def update(self) -> None:
        """Prepare the answer cells for the views. A cell keeps its starter until the learner does something."""
        attempt = self._attempt
        self._prepared_for = self._signature()
        if not attempt.has_answer_cells or not (has_work(attempt.action_log.actions) or attempt.action_log.earlier):
            return
        answers = attempt.answers()
        attempt.remember_cells(answers)
        cells = [answer_source(attempt.task, part, text).removesuffix("\n") for part, text in answers.items()]
        starters = [answer_cell(attempt.task, attempt.instance, part).rstrip("\n") for part in attempt.task.parts]
        self.message = {"cells": cells, "starters": starters, "version": str(hash(tuple(cells)))}

    def _signature(self) -> object:
        # A command that changes nothing is part of the log too.
        entries = sum(action.kind != "wait" for action in self._attempt.action_log.actions)
        return work_signature(self._attempt), self._attempt.signature, entries
