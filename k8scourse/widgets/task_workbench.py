"""The workbench of a task: a view of an attempt."""

from __future__ import annotations

import posixpath
import shlex
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict, replace
from typing import TYPE_CHECKING, Literal

from k8scourse.analysis.reasons.words import as_sentence
from k8scourse.course.checking.checker import Steps
from k8scourse.course.checking.result import TaskResult
from k8scourse.course.exam.generator import Exam
from k8scourse.course.learner.attempt import Attempt
from k8scourse.course.learner.goals import GoalView, goals_of, problems_of, summary_of
from k8scourse.course.learner.practice_exam import practice_exam_id, review
from k8scourse.course.learner.walkthrough import INTRODUCTION
from k8scourse.course.tasks.answer_cells import answer_cell, answer_source
from k8scourse.course.tasks.model import TaskInstance
from k8scourse.course.tasks.project import EARLIER
from k8scourse.kube.autoscaling.load.arrivals import Arrivals, read_arrivals
from k8scourse.kube.machinery.duration import MINUTE, parse_duration
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.session.journal import has_work
from k8scourse.session.session import FileUse, note
from k8scourse.simulation.engine import StepLimitError
from k8scourse.views.live.scene import News
from k8scourse.widgets.base import Message
from k8scourse.widgets.live_picture import LivePicture
from k8scourse.widgets.panels import PANELS, PANELS_FOR_KIND, LivePanel
from k8scourse.widgets.workbench import BaseWorkbench, Handler

if TYPE_CHECKING:
    from k8scourse.widgets.shop_picture import Finale

_INCIDENTS = "Incidents"
_Occasion = Literal["opened", "checked", "solved"]

_IDLE_FACTOR = 5
"""While only time passes, the goals are checked again after this many times as long as the last check took."""

_TERMINAL_CHECK_SECONDS = 1.0
"""After this time, `course check` returns the prompt and leaves the remaining steps to the background."""

_FILES_COUNT = "Only your files count."
_MILESTONE_SUBJECT = f"{_FILES_COUNT} A goal with a dashed circle waits for the others."


class TaskWorkbench(BaseWorkbench):
    """A task with its goals, hints, files, terminal and picture. Everything that the learner does is saved.

    Args:
        task: The ID of a task, as chapter/slug, or an attempt.

    Raises:
        TaskNotFoundError: If the task does not exist.

    Example:
        >>> from tempfile import TemporaryDirectory
        >>> from k8scourse.course import Attempt
        >>> with TemporaryDirectory() as folder:
        ...     TaskWorkbench(Attempt.open("taints/dedicated-pool", folder))
        <TaskWorkbench taints/dedicated-pool>
    """

    def __init__(self, task: str | Attempt) -> None:
        self.attempt = attempt = Attempt.open(task) if isinstance(task, str) else task
        self._is_timed = attempt.task.is_timed
        # A terminal would give away a prediction, and live goals would give away the answer to any question.
        self._has_terminal = attempt.task.has_terminal
        is_secret = all(goal.is_withheld for goal in attempt.instance.goals)
        self._finale = _finale_of(attempt)
        self._is_live = not (self._is_timed or is_secret or attempt.instance.questions or self._finale)
        self._starts_paused = attempt.task.starts_paused
        self._has_feedback = False
        self._search: Steps[TaskResult] | None = None
        self._observations: dict[str, str] = {}
        self._live_check: Steps[TaskResult] | None = None
        self._checked_work: object = None
        self._check_seconds = 0.0
        self._next_idle_check = 0.0
        self._problems: list[Message] = []
        self._solution: Message | None = None
        self._answer: Message | None = None
        self._answer_signature: object = None
        # A new task shows its problem at once, and every task shows the recovery when it is solved.
        self._due_test: _Occasion | None = None if has_work(attempt.journal.actions) else "opened"
        self._was_solved = attempt.setting("solved", bool)
        attempt.terminal_check = self._check_for_terminal
        if attempt.setting("solved", bool) and not self._is_timed:
            self._check({})
            self._has_feedback = False
            self._due_test = None
        known = {**PANELS, _INCIDENTS: self._finale} if self._finale else PANELS
        panels = {title: known[title] for title in self._panel_titles() if title in known}
        hides_causes = attempt.instance.is_diagnosis or attempt.task.is_timed
        for title, panel in panels.items():
            if isinstance(panel, LivePanel):
                # The commands that set the task up are not the learner's, and may plant its fault.
                panels[title] = replace(panel, has_history=False, hides_causes=hides_causes)
        self._load = _load_of(attempt.instance)
        super().__init__(attempt, panels, attempt.key, hides_causes=hides_causes)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.attempt.key}>"

    def describe_state(self, known: Mapping[str, object]) -> Message:
        attempt = self.attempt
        state = super().describe_state(known)
        state["task"] = self._exam() if self._is_timed else self._task()
        if self._finale is not None:
            state["task"] |= self._finale_card(state["task"], self._finale)
        state["progress"] = f"{attempt.setting('best', int)} {attempt.setting('solved', bool)}"
        state["stale"] |= self._needs_live_check() or self._is_test_due()
        state["stale"] |= self._answer_signature != self._cell_signature()
        state["versions"]["answer"] = self._answer and self._answer["version"]
        if self._answer is not None and known.get("answer") != self._answer["version"]:
            state["answer"] = self._answer
        return state

    def _requests(self) -> dict[str, Handler]:
        attempt = self.attempt
        shared = {**super()._requests(), "remove": self._remove}
        if self._is_timed:
            return {
                **shared,
                "start_exam": lambda message: attempt.remember("started", int(message["time"])),
                "flag": self._toggle_flag,
                "finish_exam": self._finish_exam,
            }
        return {
            **shared,
            "check": self._start_finale if self._finale else self._check,
            "hint": self._hint,
            "solution": self._reveal_solution,
        }

    def _is_paused_by_default(self) -> bool:
        return self._starts_paused

    def _file_command(self, path: str) -> tuple[FileUse, str]:
        use, command = super()._file_command(path)
        folder = posixpath.dirname(path)
        if self.attempt.task.project and use is FileUse.APPLY and folder:
            # A milestone is checked with all its files applied, and the picture should show the same.
            return use, shlex.join(["kubectl", "apply", "-f", f"{self.attempt.session.relative_path(folder)}/"])
        return use, command

    def _companions(self, path: str) -> tuple[str, ...]:
        folder = posixpath.dirname(path)
        if not (self.attempt.task.project and folder):
            return ()
        files = sorted(self.attempt.session.files.texts().items())
        others = [(name, text) for name, text in files if name != path and posixpath.dirname(name) == folder]
        return tuple(text for name, text in others if name.endswith((".yaml", ".yml")))

    def _panel_titles(self) -> list[str]:
        task = self.attempt.task
        if "panels" in task.raw:
            return task.raw["panels"]
        # An exam is taken with kubectl alone.
        if self._is_timed or not self._has_terminal:
            return []
        view = self.attempt.cluster.view
        if "kube-apiserver" not in view.config.components:
            return ["Raft"] if view.consensus else []
        if any(path.endswith("Dockerfile") for path in self.attempt.session.files.texts()):
            return ["Layers", "Cluster"]
        kinds = [
            kind for kind in PANELS_FOR_KIND if task.mentions(kind) or (kind == "Role" and task.mentions("permissions"))
        ]
        titles = [*dict.fromkeys(title for kind in kinds for title in PANELS_FOR_KIND[kind]), "Cluster"]
        # The chart is empty until the autoscaler has decided something.
        titles.sort(key=lambda title: title == "Scaling")
        if task.id.startswith("annotations/") and not self.attempt.instance.is_diagnosis:
            titles.insert(0, "Metadata")
        # The picture of roles would show where a chain is broken.
        if "Roles" in titles and self.attempt.instance.is_diagnosis:
            titles.remove("Roles")
        return titles

    # Checks

    def _work_signature(self) -> object:
        """Return a value that changes with the learner's work, but not with time."""
        session = self.attempt.session
        return session, len(session.changes), session.files.version, dict(session.choices)

    def _needs_live_check(self) -> bool:
        attempt = self.attempt
        if not self._is_live:
            is_wanted = self._finale is not None or self._checked_work == self._work_signature()
            return self._live_check is not None and is_wanted
        if attempt.task.project and self._draft():
            # Only files count, but a milestone that is solved before Apply would end without anything to see.
            return self._live_check is not None and self._checked_work == self._work_signature()
        if self._live_check is not None or self._checked_work != self._work_signature():
            return True
        is_solved = attempt.result is not None and attempt.result.complete
        return not (attempt.is_result_current or is_solved) and time.monotonic() >= self._next_idle_check

    def _update_in_background(self) -> None:
        if self.panels.is_stale(self.cluster):
            super()._update_in_background()
        elif self._is_test_due():
            self._play_test()
        elif self._needs_live_check():
            self._continue_live_check()
        else:
            self._update_answer()

    def _is_test_due(self) -> bool:
        return self._due_test is not None and self.attempt.result is not None

    def _play_test(self) -> None:
        occasion, self._due_test = self._due_test, None
        if self._checked_work != self._work_signature():
            return  # A test of earlier work would report a failure after the command that has fixed it.
        picture = self.panels.widget
        if not isinstance(picture, LivePicture) or self._is_timed or not (test := self.attempt.record_test()):
            return
        if occasion == "opened" and test.goal.only_looks:
            return
        verdict = News("**This goal is met.**", cause=test.goal.text)
        if test.result.verdict == "failed":
            # This caption stays beside the present state, which may look healthy.
            found = test.result.found if test.goal.only_looks else f"on a copy of your cluster, {test.result.found}"
            verdict = News("**The test failed.**", cause=as_sentence(found))
        picture.play_test(test.moments, verdict, interrupts=occasion == "checked")

    def _continue_live_check(self) -> None:
        if self._live_check is None or self._checked_work != self._work_signature():
            self._live_check = self._check_in_steps()
            self._checked_work = self._work_signature()
            self._check_seconds = 0
        steps = self._live_check
        self._live_check = None
        start = time.monotonic()
        is_finished = next(steps, True)
        self._check_seconds += time.monotonic() - start
        if is_finished:
            self._next_idle_check = time.monotonic() + _IDLE_FACTOR * self._check_seconds
            self._show_result()
        else:
            self._live_check = steps

    def _start_finale(self, _message: Message) -> None:
        self._has_feedback = True
        self.attempt.result = None
        self._continue_live_check()

    def _check_in_steps(self) -> Steps[TaskResult]:
        if self._finale is not None:
            # The check below reports these errors, and otherwise finds the incidents already played.
            with suppress(NotSimulatedError, StepLimitError):
                yield from self._finale.simulate(self.attempt.session.files.texts())
                self.panels.close()
                self.panels.select(_INCIDENTS, self.cluster)
                self.panels.update(self.cluster)
                yield from self._finale.simulate_reference()
                if self.panels.widget is not None:
                    self.panels.widget.refresh()
        return (yield from self.attempt.check_in_steps(diagnoses=self._has_feedback))

    def _check(self, _message: Message) -> None:
        self._live_check = None
        self._checked_work = self._work_signature()
        self._has_feedback = True
        self._due_test = "checked"
        result = self.attempt.check()
        goals = zip(self.attempt.instance.goals, result.goals, strict=True)
        if not self._is_timed and any(outcome.verdict == "failed" and not goal.question for goal, outcome in goals):
            # The search for the cause runs between the learner's requests, so that the terminal stays usable.
            self._live_check = self._search = self.attempt.check_in_steps(diagnoses=True)
            self._observations = self.attempt.observations()
        self._show_result()

    def _check_for_terminal(self) -> TaskResult | None:
        deadline = time.monotonic() + _TERMINAL_CHECK_SECONDS
        self._has_feedback = True
        self._live_check = None
        self._continue_live_check()
        while self._live_check is not None and time.monotonic() < deadline:
            self._continue_live_check()
        return self.attempt.result if self._live_check is None else None

    def _show_result(self) -> None:
        attempt = self.attempt
        if attempt.result is not None:
            problems = problems_of(attempt.task, attempt.session, attempt.result)
            self._problems = [problem._asdict() for problem in problems]
            if attempt.result.complete and not self._was_solved:
                self._due_test = self._due_test or "solved"
            self._was_solved = attempt.result.complete
        self._update_answer()

    def _start_over(self, _message: Message) -> None:
        super()._start_over(_message)
        self._has_feedback = False
        self.attempt.result = None
        for name in ("started", "finished", "flags") if self._is_timed else ():
            self.attempt.remember(name, None)

    def _hint(self, _message: Message) -> None:
        self.attempt.next_hint()
        self._show_result()

    def _reveal_solution(self, _message: Message) -> None:
        if steps := self.attempt.reveal_solution():
            self._solution = {"introduction": INTRODUCTION, "steps": [asdict(step) for step in steps]}

    def _remove(self, message: Message) -> None:
        for violation in self.attempt.session.violations:
            if violation.step == message["step"] and (step := self.attempt.session.step_of(violation)):
                self.attempt.remove(step)
                self.attempt.session.print(note(f"Undone: {step.title}"))
                return

    # Answer cells

    def _cell_signature(self) -> object:
        # A command that changes nothing is part of the log too.
        entries = sum(action.kind != "wait" for action in self.attempt.journal.actions)
        return self._work_signature(), self.attempt.signature, entries

    def _update_answer(self) -> None:
        """Prepare the answer cells for the views. A cell keeps its starter until the learner does something."""
        attempt = self.attempt
        self._answer_signature = self._cell_signature()
        if not attempt.has_answer_cells or not (has_work(attempt.journal.actions) or attempt.journal.earlier):
            return
        answers = attempt.answers()
        attempt.remember_cells(answers)
        cells = [answer_source(attempt.task, part, text).removesuffix("\n") for part, text in answers.items()]
        starters = [answer_cell(attempt.task, attempt.instance, part).rstrip("\n") for part in attempt.task.parts]
        self._answer = {"cells": cells, "starters": starters, "version": str(hash(tuple(cells)))}

    # What the task pane shows

    def _hints(self) -> list[Message]:
        hints = []
        latest = self.attempt.setting("revealed", list)[-1:]
        for hint in self.attempt.hints.shown:
            goal = EARLIER if hint.goal.id.startswith(EARLIER) else hint.goal.id
            hints.append({"goal": goal, "title": hint.title, "text": hint.text, "is_latest": hint.key in latest})
        return hints

    def _warnings(self) -> list[Message]:
        return [
            {"text": violation.sentence, "step": self.attempt.session.step_of(violation) and violation.step}
            for violation in self.attempt.session.violations
        ]

    def _task(self) -> Message:
        attempt = self.attempt
        task, instance = attempt.task, attempt.instance
        result = attempt.result if self._is_live or attempt.is_result_current else None
        if self._finale and attempt.result is not None and not attempt.result.complete:
            result = attempt.result  # The learner needs the feedback while editing.
        goals = [_goal_message(goal) for goal in goals_of(instance, result, has_feedback=self._has_feedback)]
        is_searching = self._search is not None and self._search is self._live_check
        for goal, check in zip(goals, instance.goals, strict=False):
            if is_searching and goal["verdict"] == "failed" and (observed := self._observations.get(goal["id"])):
                goal["feedback"] = (*goal["feedback"], observed)
            if check.question:
                goal["options"] = [{"name": option.name, "label": option.text} for option in check.options]
                goal["chosen"] = attempt.session.choices.get(check.id)
        files = [part.file_name for part in task.parts if part.file_name and not part.is_about_cluster]
        subject = " ".join(f"The goals check the file `{name}`, as it is in the editor." for name in files)
        is_solved = result is not None and result.complete
        return {
            "id": attempt.key,
            "title": task.title,
            "text": instance.text,
            "rules": instance.text.removeprefix(task.definition(attempt.variant)["task"].strip()).strip(),
            "goals": goals,
            "subject": _MILESTONE_SUBJECT if task.project else subject,
            "summary": "" if result is None else summary_of(attempt.instance, result),
            "solved": is_solved,
            "is_test_due": self._is_test_due(),
            "is_searching": is_searching,
            "success": task.definition(attempt.variant).get("takeaway") or "**Solved.** Your progress is saved.",
            "problems": self._problems if result is not None and (self._has_feedback or is_solved) else [],
            "warnings": self._warnings(),
            "hints": self._hints(),
            "has_hint": bool(attempt.hints.left),
            "can_show_solution": attempt.offers_solution,
            "solution": self._solution,
        }

    def _finale_card(self, task: Message, finale: Finale) -> Message:
        """Return one goal for each incident, and their score. Other goals appear only if they fail."""
        incidents = {goal.id: goal.expect[0].value.get("survives") for goal in self.attempt.instance.goals}
        goals = [{**goal, "incident": incidents.get(goal["id"])} for goal in task["goals"]]
        goals = [goal for goal in goals if goal["incident"] or goal["verdict"] == "failed"]
        summary = task["summary"]
        if self._live_check is not None:
            summary = finale.progress
        elif self.attempt.result is not None and summary:
            summary = summary_of(self.attempt.instance, self.attempt.result, among=[goal["id"] for goal in goals])
        return {"goals": goals, "summary": summary, "subject": _FILES_COUNT, "play": finale.count}

    def _exam(self) -> Message:
        attempt = self.attempt
        task = attempt.task
        is_finished = attempt.setting("finished", bool)
        rules = attempt.instance.text.rstrip().rpartition("\n\n")[2]
        return {
            "id": attempt.key,
            "title": task.title,
            "goals": [
                {"id": goal.id, "title": goal.title, "text": goal.text, "points": goal.points}
                for goal in attempt.instance.goals
            ],
            "warnings": [] if is_finished else self._warnings(),
            "exam": {
                "introduction": f"{task.definition(attempt.variant)['task']}\n\n{rules}",
                "minutes": task.minutes,
                "started": attempt.setting("started", int),
                "flags": [goal.id for goal in attempt.instance.goals if goal.id in attempt.setting("flags", list)],
                "finished": is_finished,
                "review": self._review() if is_finished else "",
            },
        }

    def _review(self) -> str:
        attempt = self.attempt
        if not isinstance(attempt.task, Exam):
            return "<p><strong>Finished.</strong> Choose Hand in, and submit the file to your instructor.</p>"
        return review(attempt.task, attempt.variant, attempt.result or attempt.check())

    def _toggle_flag(self, message: Message) -> None:
        flags = self.attempt.setting("flags", list)
        goal = message["goal"]
        self.attempt.remember("flags", [flag for flag in flags if flag != goal] if goal in flags else [*flags, goal])

    def _finish_exam(self, _message: Message) -> None:
        self.attempt.remember("finished", True)
        self._check({})


def _goal_message(goal: GoalView) -> Message:
    message = goal._asdict()
    if (diagnosis := goal.diagnosis) is not None:
        message["diagnosis"] = {**vars(diagnosis), "place": diagnosis.place, "advice": diagnosis.advice}
    return message


def _load_of(instance: TaskInstance) -> Arrivals | None:
    """Return the load that a goal sends to the workload, unless that goal is hidden from the learner."""
    for goal in instance.goals:
        match [step.value for step in goal.do]:
            case [{"generate_load": {"rate": str(rate)}}, {"run": str(duration)}] if not goal.is_hidden:
                hours, minutes = divmod(parse_duration(duration) // MINUTE, 60)
                return read_arrivals(f"{rate}, {hours:02}:{minutes:02} 0/s")
    return None


def _finale_of(attempt: Attempt) -> Finale | None:
    if not attempt.task.is_finale:
        return None
    from k8scourse.widgets.shop_picture import Finale  # Only two tasks need this.

    return Finale(attempt.task, attempt.variant)


class PracticeExam(TaskWorkbench):
    """A troubleshooting exam with a timer. Finishing it shows the score for each task and explains the faults.

    Args:
        number: Selects the names and the faults. Use another number for a new exam.
        *topics: The topics, named after the chapters' exercise folders. The default is all of them.

    Raises:
        ValueError: If a topic does not exist.
    """

    def __init__(self, number: int, *topics: str) -> None:
        super().__init__(practice_exam_id(number, topics))
