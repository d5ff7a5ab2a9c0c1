"""The workbench of a task: a view of an attempt."""

from __future__ import annotations

import posixpath
import shlex
import time
from base64 import b64encode
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING

from k8scourse.course.checking.checker import Steps
from k8scourse.course.checking.result import Diagnosis, TaskResult
from k8scourse.course.learner.attempt import EXAM_SETTINGS, Attempt
from k8scourse.course.learner.goals import GoalView, goals_of, problems_of
from k8scourse.course.learner.project_files import export
from k8scourse.course.learner.walkthrough import INTRODUCTION
from k8scourse.course.on_call.incident import Incident
from k8scourse.course.tasks.answer_cells import answer_cell, answer_source
from k8scourse.course.tasks.model import TaskInstance
from k8scourse.course.tasks.project import EARLIER, is_added_goal
from k8scourse.course.tasks.variants import SELF_STUDY
from k8scourse.kube.autoscaling.load.arrivals import Arrivals, read_arrivals
from k8scourse.kube.machinery.duration import MINUTE, parse_duration
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.session.action_log import has_work
from k8scourse.session.session import FileUse, note
from k8scourse.simulation.engine import StepLimitError, gc_paused
from k8scourse.widgets.base import Message
from k8scourse.widgets.frames import Marks
from k8scourse.widgets.incident_card import exam_review, incident_card
from k8scourse.widgets.panels import PANELS, PANELS_FOR_KIND, find_panels
from k8scourse.widgets.task_story import TaskStory
from k8scourse.widgets.workbench import BaseWorkbench, Handler

if TYPE_CHECKING:
    from k8scourse.widgets.shop_picture import Finale

_DRILLS = "Incidents"

_IDLE_FACTOR = 5
"""While only time passes, the goals are checked again after this many times as long as the last check took."""

_TERMINAL_CHECK_SECONDS = 1.0
"""After this time, `course check` returns the prompt and leaves the remaining steps to the background."""

_FILES_COUNT = "Only your files count."
_MILESTONE_SUBJECT = f"{_FILES_COUNT} What worked before must keep working."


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
        ...     TaskWorkbench(Attempt.open("taints/one-replica-per-node", folder))
        <TaskWorkbench taints/one-replica-per-node>
    """

    _has_preview_switch = True

    def __init__(self, task: str | Attempt) -> None:
        self.attempt = attempt = Attempt.open(task) if isinstance(task, str) else task
        self._is_timed = attempt.task.policy.is_timed
        # A terminal would give away a prediction, and live goals would give away the answer to any question.
        self._has_terminal = attempt.task.has_terminal
        is_secret = all(goal.is_withheld for goal in attempt.instance.goals)
        self._finale = _finale_of(attempt)
        is_quiz = bool(attempt.instance.questions) and not attempt.instance.follow_ups
        self._is_live = not (self._is_timed or is_secret or is_quiz or self._finale)
        self._starts_paused = attempt.task.starts_paused
        self._has_feedback = False
        self._search: Steps[TaskResult] | None = None
        self._observations: dict[str, str] = {}
        self._live_check: Steps[TaskResult] | None = None
        self._earlier_check: Steps[TaskResult] | None = None
        self._checked_work: object = None
        self._check_seconds = 0.0
        self._next_idle_check = 0.0
        self._problems: list[Message] = []
        self._fix: Diagnosis | None = None
        self._solution: Message | None = None
        self._answer: Message | None = None
        self._answer_signature: object = None
        self._judged_activity: object = None
        self._story = TaskStory(attempt)
        attempt.terminal_check = self._check_for_terminal
        if attempt.setting("solved", bool) and not self._is_timed:
            self._judge()
            if self._is_complete:
                self._story.resume_solved()
        hides_causes = attempt.task.policy.pictures_hide_causes
        # An assignment from another version of the course may name other pictures.
        names = [name for name in self._panel_titles() if name.partition("+")[0] in PANELS]
        # The commands that set the task up are not the learner's.
        panels = find_panels(names, hides_causes=hides_causes, has_history=False)
        if self._finale:
            panels = {_DRILLS: self._finale, **panels}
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
        if self._is_checking_earlier_goals:
            state["task"] |= _interim_card(state["task"]["goals"])
        if attempt.instance.follow_ups:
            state["task"] |= incident_card(attempt, state["task"]["goals"], is_judged=self._is_judged)
        state["progress"] = f"{attempt.setting('best', int)} {attempt.setting('solved', bool)}"
        state["stale"] |= self._needs_live_check() or self._is_success_due()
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
            "test": self._test,
            "export": self._export,
            "hint": self._hint,
            "fix": self._reveal_fix,
            "solution": self._reveal_solution,
        }

    def _is_paused_by_default(self) -> bool:
        return self._starts_paused

    def _marks(self) -> Marks:
        return self._story.look()

    def _applied_paths(self, path: str) -> list[str]:
        """Return what Apply applies while a manifest is open: that file, and all that Check would miss otherwise."""
        session = self.attempt.session
        folder = self._project_folder(path)
        others = session.unapplied_files()
        if folder:
            others = [name for name in session.files.texts() if posixpath.dirname(name) == folder]
        return sorted({path, *(name for name in others if session.file_command(name)[0] is FileUse.APPLY)})

    def _project_folder(self, path: str) -> str:
        """Return the folder of a milestone's file, which the goals apply as a whole, or ""."""
        return posixpath.dirname(path) if self.attempt.task.project else ""

    def _file_command(self, path: str) -> tuple[FileUse, str]:
        use, command = super()._file_command(path)
        if use is not FileUse.APPLY:
            return use, command
        relative_path = self.attempt.session.relative_path
        if folder := self._project_folder(path):
            return use, shlex.join(["kubectl", "apply", "-f", f"{relative_path(folder)}/"])
        options = [word for name in self._applied_paths(path) for word in ("-f", relative_path(name))]
        return use, shlex.join(["kubectl", "apply", *options])

    def _companions(self, path: str) -> tuple[str, ...]:
        files = self.attempt.session.files.texts()
        return tuple(files[name] for name in self._applied_paths(path) if name != path)

    def _unapplied(self) -> Message | None:
        """Return the files that Check would judge differently from the cluster, and the commands that apply them."""
        attempt = self.attempt
        paths = attempt.session.unapplied_files() if attempt.task.is_about_cluster and not self._finale else []
        # An image must exist before a manifest can use it.
        buttons = sorted(map(self._file_command, paths), key=lambda button: button[0] is not FileUse.BUILD)
        commands = list(dict.fromkeys(command for _, command in buttons))
        return {"paths": paths, "commands": commands, "action": buttons[0][0].value} if paths else None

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
        titles.sort(key=lambda title: title == "Chart")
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
        return not (attempt.is_result_current or attempt.is_repaired) and time.monotonic() >= self._next_idle_check

    def _update_in_background(self) -> None:
        if self.panels.is_stale(self.cluster):
            super()._update_in_background()
            self._story.look()
        elif self._is_success_due():
            self._play_success()
        elif self._needs_live_check():
            self._continue_live_check()
        else:
            self._update_answer()

    @property
    def _is_judged(self) -> bool:
        """Whether the latest result is that of the present work."""
        return self._live_check is None and self._checked_work == self._work_signature()

    @property
    def _is_complete(self) -> bool:
        """Whether the present work has been found to leave nothing to do in the cluster."""
        return self.attempt.is_repaired and self._is_judged

    def _is_success_due(self) -> bool:
        return not (self._story.has_ended or self._is_timed) and self._is_complete and not self._awaits_apply()

    def _awaits_apply(self) -> bool:
        """Return whether a milestone's files, which alone count, are ahead of the cluster in the picture."""
        return bool(self.attempt.task.project and self._unapplied())

    def _play_success(self) -> None:
        self._story.play_success(self.panels)
        # What the story did in the terminal is not new work.
        self._checked_work = self._work_signature()
        self._judged_activity = self._activity()

    def _activity(self) -> object:
        return self.attempt.session, self.attempt.session.activity()

    def _continue_live_check(self) -> None:
        if self._live_check is None or self._checked_work != self._work_signature():
            self._live_check = self._check_in_steps()
            self._checked_work = self._work_signature()
            self._check_seconds = 0
        steps = self._live_check
        self._live_check = None
        start = time.monotonic()
        is_finished = next(steps, True) is True
        self._check_seconds += time.monotonic() - start
        if is_finished:
            self._next_idle_check = time.monotonic() + _IDLE_FACTOR * self._check_seconds
            self._show_result()
            if steps is self._earlier_check:
                self._conclude_check()
        else:
            self._live_check = steps

    def _start_finale(self, _message: Message) -> None:
        self._has_feedback = True
        self.attempt.result = None
        self._continue_live_check()

    def _check_in_steps(self) -> Steps[TaskResult]:
        if self._finale is not None:
            # The check below reports these errors, and otherwise finds the drills already played.
            with suppress(NotSimulatedError, StepLimitError):
                yield from self._finale.simulate(self.attempt.session.files.texts())
                self.panels.close()
                self.panels.select(_DRILLS, self.cluster)
                self.panels.update(self.cluster)
                yield from self._finale.simulate_reference()
                if self.panels.widget is not None:
                    self.panels.widget.refresh()
        return (yield from self.attempt.check_in_steps(diagnoses=self._has_feedback))

    def _judge(self) -> None:
        """Check the present work at once."""
        self._live_check = None
        self._checked_work = self._work_signature()
        self.attempt.check()
        self._show_result()

    def _test(self, message: Message) -> None:
        self._judge()
        self._story.play_test(self.panels, str(message["goal"]))

    def _check(self, _message: Message) -> None:
        self._has_feedback = True
        self._live_check = None
        self._checked_work = self._work_signature()
        steps = self.attempt.check_in_steps()
        if _run_until_earlier_goals(steps, self.attempt.instance):
            # There are dozens of them, so they run between the learner's requests.
            self._live_check = self._earlier_check = steps
            self._check_seconds = 0
        else:
            self._show_result()
            self._conclude_check()

    @property
    def _is_checking_earlier_goals(self) -> bool:
        is_running = self._earlier_check is not None and self._earlier_check is self._live_check
        return is_running and self._checked_work == self._work_signature()

    def _conclude_check(self) -> None:
        """Play the outcome of a check that the learner has asked for, and look for the cause of a failure."""
        result = self.attempt.result
        goals = zip(self.attempt.instance.goals, result.goals, strict=True) if result else ()
        if any(outcome.verdict == "failed" and not goal.question for goal, outcome in goals):
            # The search for the cause runs between the learner's requests, so that the terminal stays usable.
            self._live_check = self._search = self.attempt.check_in_steps(diagnoses=True)
            self._observations = self.attempt.observations()
        if self.attempt.is_repaired and not self._awaits_apply():
            self._play_success()
        elif not self.attempt.is_repaired and (self.attempt.task.project or not self._unapplied()):
            self._story.play_failure(self.panels)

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
        self._judged_activity = self._activity()
        self._story.forget_failed()
        self._story.look()
        self._update_answer()

    def _start_over(self, _message: Message) -> None:
        super()._start_over(_message)
        self._has_feedback = False
        self.attempt.result = None
        self._story.forget_failed()
        for name in EXAM_SETTINGS if self._is_timed else ():
            self.attempt.remember(name, None)

    def _hint(self, _message: Message) -> None:
        self.attempt.next_hint()
        if self._has_feedback and self._is_live:
            # After time has passed, a hint needs a new check, which would otherwise lack its diagnosis.
            self.attempt.check(diagnoses=True)
        self._show_result()

    def _reveal_fix(self, _message: Message) -> None:
        self._fix = self.attempt.reveal_fix()
        self._show_result()

    def _reveal_solution(self, _message: Message) -> None:
        if steps := self.attempt.reveal_solution():
            self._solution = {"introduction": INTRODUCTION, "steps": [asdict(step) for step in steps]}

    def _export(self, _message: Message) -> Message:
        """Return what `course export` saves, as a ZIP file for the browser to download."""
        files = self.attempt.session.files.texts()
        with TemporaryDirectory() as parent:
            folder = export(self.attempt.task, files, Path(parent), self.cluster.view.config.program)
            archive = folder.with_suffix(".zip")
            return {"download": {"name": archive.name, "content": b64encode(archive.read_bytes()).decode()}}

    def _remove(self, message: Message) -> None:
        for violation in self.attempt.session.violations:
            if violation.step == message["step"] and (step := self.attempt.session.step_of(violation)):
                self.attempt.remove(step)
                self.attempt.session.print(note(f"Undone: {step.title}"))
                return

    # Answer cells

    def _cell_signature(self) -> object:
        # A command that changes nothing is part of the log too.
        entries = sum(action.kind != "wait" for action in self.attempt.action_log.actions)
        return self._work_signature(), self.attempt.signature, entries

    def _update_answer(self) -> None:
        """Prepare the answer cells for the views. A cell keeps its starter until the learner does something."""
        attempt = self.attempt
        self._answer_signature = self._cell_signature()
        if not attempt.has_answer_cells or not (has_work(attempt.action_log.actions) or attempt.action_log.earlier):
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

    def _shown_result(self) -> TaskResult | None:
        """Return the latest result, unless it is about earlier work and must not be shown."""
        if self._is_checking_earlier_goals:
            return None
        result = self.attempt.result
        if self._finale and result is not None and not result.complete:
            return result  # The learner needs the feedback while editing.
        return result if self._is_live or self.attempt.is_result_current else None

    def _goals(self, result: TaskResult | None, *, has_feedback: bool, is_searching: bool) -> list[Message]:
        """Return the goals with their feedback, their tests and their options."""
        instance = self.attempt.instance
        goals = [_goal_message(goal, self._fix) for goal in goals_of(instance, result, has_feedback=has_feedback)]
        for goal, check in zip(goals, instance.goals, strict=False):
            if is_searching and goal["verdict"] == "failed" and (observed := self._observations.get(goal["id"])):
                goal["feedback"] = (*goal["feedback"], observed)
            if is_added_goal(check.id):
                goal["is_folded"] = result is None or goal["verdict"] not in ("failed", "open")
            if check.test and goal["id"] == check.id:
                goal["test"] = check.test
            if check.question:
                goal["options"] = [{"name": option.name, "label": option.text} for option in check.options]
                goal["chosen"] = self.attempt.session.choices.get(check.id)
        return goals

    def _subject(self) -> str:
        """Say what the goals check, if that is not the cluster."""
        task = self.attempt.task
        if task.project:
            return _MILESTONE_SUBJECT
        files = [part.file_name for part in task.parts if part.file_name and not part.is_about_cluster]
        return " ".join(f"The goals check the file `{name}`, as it is in the editor." for name in files)

    def _task(self) -> Message:
        attempt = self.attempt
        task = attempt.task
        instance = attempt.instance
        result = self._shown_result()
        # A failure of earlier work would stand beside the command that has fixed it.
        has_feedback = self._has_feedback and (self._finale is not None or self._judged_activity == self._activity())
        is_searching = self._search is not None and self._search is self._live_check
        is_solved = result is not None and result.complete
        offers_apply = self._awaits_apply() and not self._story.has_ended if is_solved else self._has_feedback
        return {
            "id": attempt.key,
            "title": task.title,
            "text": instance.text,
            "has_own_text": attempt.variant.seed != SELF_STUDY and not task.policy.has_notebook,
            "rules": instance.text.removeprefix(task.definition(attempt.variant)["task"].strip()).strip(),
            "goals": self._goals(result, has_feedback=has_feedback, is_searching=is_searching),
            "subject": self._subject(),
            "is_checked": result is not None,
            "has_violation": result is not None and result.has_violation,
            "solved": is_solved,
            "met": sorted(self._story.marks.met),
            "unapplied": self._unapplied() if offers_apply else None,
            "is_searching": is_searching,
            "success": task.definition(attempt.variant).get("takeaway") or "**Solved.** Your progress is saved.",
            "problems": self._problems if result is not None and (has_feedback or is_solved) else [],
            "warnings": self._warnings(),
            "hints": self._hints(),
            "has_hint": bool(attempt.hints.left),
            "can_show_fix": attempt.offers_fix,
            "retake": attempt.retake,
            "can_show_solution": attempt.offers_solution,
            "solution": self._solution,
        }

    def _finale_card(self, task: Message, finale: Finale) -> Message:
        """Return one goal for each drill. Other goals appear only if they fail."""
        drills = finale.goal_ids.values()
        goals = [goal for goal in task["goals"] if goal["id"] in drills or goal["verdict"] == "failed"]
        return {
            "goals": goals,
            "status": finale.progress if self._live_check else "",
            "subject": _FILES_COUNT,
            "export_label": f"Download your {finale.play.subject}",
        }

    def _exam(self) -> Message:
        attempt = self.attempt
        task = attempt.task
        is_finished = attempt.setting("finished", bool)
        rules = attempt.instance.text.rstrip().rpartition("\n\n")[2] if task.policy.is_strict else ""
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
        if not isinstance(attempt.task, Incident):
            return "<p><strong>Finished.</strong> Choose Hand in, and submit the file to your instructor.</p>"
        return exam_review(attempt, attempt.task)

    def _toggle_flag(self, message: Message) -> None:
        flags = self.attempt.setting("flags", list)
        goal = message["goal"]
        self.attempt.remember("flags", [flag for flag in flags if flag != goal] if goal in flags else [*flags, goal])

    def _finish_exam(self, _message: Message) -> None:
        self.attempt.remember("finished", True)
        self._judge()


@gc_paused()
def _run_until_earlier_goals(steps: Steps[TaskResult], instance: TaskInstance) -> bool:
    """Run a check to its end, or return True once only the goals of earlier milestones have yet to pass."""
    left = {goal.id for goal in instance.goals}
    for result in steps:
        if result is not None and result.verdict == "passed":
            left.discard(result.id)
        if left and all(name.startswith(EARLIER) for name in left):
            return True
    return False


def _interim_card(goals: list[Message]) -> Message:
    """Return what a milestone's card shows while only the earlier goals are left to check."""
    marked = [{**goal, "verdict": "testing" if goal["id"] == EARLIER else "passed"} for goal in goals]
    return {"goals": marked, "status": "The new goals pass. Checking the earlier ones…"}


def _goal_message(goal: GoalView, revealed: Diagnosis | None) -> Message:
    message = goal._asdict()
    if (diagnosis := goal.diagnosis) is not None:
        if revealed is not None and revealed.remedy == diagnosis.fix:
            diagnosis = diagnosis.with_fix()
        message["diagnosis"] = {
            "cause": diagnosis.cause,
            "rule": diagnosis.rule,
            "place": diagnosis.place,
            "file": diagnosis.file,
            "line": diagnosis.line,
            "quoted": "" if diagnosis.starts_with_diff else diagnosis.quoted,
            # The text of a whole file stays in the kernel.
            "remedy": [step.listing or str(step) for step in diagnosis.remedy],
            "has_fix": bool(diagnosis.fix),
            "details": diagnosis.details,
        }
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
    if not attempt.task.policy.plays_drills:
        return None
    from k8scourse.widgets.shop_picture import Finale  # Only two tasks need this.

    return Finale(attempt.task, attempt.variant)
