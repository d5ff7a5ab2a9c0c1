"""The workbench of a task: a view of an attempt."""

import posixpath
import shlex
import time
from base64 import b64encode
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Unpack

from k8scourse.checking.result import TaskResult
from k8scourse.course.attempts.attempt import EXAM_SETTINGS, Attempt
from k8scourse.course.help.unapplied import files_to_offer
from k8scourse.course.project.project_files import export
from k8scourse.kube.autoscaling.load.arrivals import Arrivals, read_arrivals
from k8scourse.kube.machinery.duration import MINUTE, parse_duration
from k8scourse.kube.shell.process_record import ShownField
from k8scourse.messages.common import Empty
from k8scourse.messages.task import GoalsCard, Unapplied
from k8scourse.messages.workbench import (
    Exported,
    GoalRequest,
    RemoveRequest,
    Versions,
    WorkbenchRequests,
    WorkbenchState,
)
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.session.session import FileUse, note
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import TaskInstance
from k8scourse.views.live.disclosure import AUTHORED
from k8scourse.views.live.object_keys import key_of
from k8scourse.widgets.answer_mirror import AnswerMirror
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.check_scheduler import CheckScheduler, Purpose
from k8scourse.widgets.frames import Marks
from k8scourse.widgets.panels import PANELS, find_panels, panel_names
from k8scourse.widgets.task_pane import TaskPane
from k8scourse.widgets.task_story import TaskStory
from k8scourse.widgets.workbench import BaseWorkbench

if TYPE_CHECKING:
    from k8scourse.widgets.shop_picture import Finale

_DRILLS = "Incidents"

_TERMINAL_CHECK_SECONDS = 1.0
"""After this time, `course check` returns the prompt and leaves the remaining steps to the background."""


class TaskWorkbench(BaseWorkbench):
    """A task with its goals, hints, files, terminal and picture. Everything that the learner does is saved.

    Args:
        task: The ID of a task, as chapter/slug, or an attempt.
        **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.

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
    _has_what_if = False

    @checked
    def __init__(self, task: str | Attempt, **options: Unpack[WidgetOptions]) -> None:
        self.attempt = attempt = Attempt.open(task) if isinstance(task, str) else task
        self._has_terminal = attempt.task.has_terminal
        self._finale = _finale_of(attempt)
        self._counts_requests = bool(self._finale) or any(goal.counts_requests for goal in attempt.instance.goals)
        self._checks = CheckScheduler(attempt, self._play_drills)
        self._pane = TaskPane(attempt, self._checks, self._finale)
        self._answers = AnswerMirror(attempt)
        self._story = TaskStory(attempt)
        self._is_revealed = False
        attempt.terminal_check = self._check_for_terminal
        if attempt.setting("solved", bool) and not attempt.task.policy.is_timed:
            self._judge()
            if self._checks.is_complete:
                self._story.resume_solved()
        hides_causes = attempt.task.policy.pictures_hide_causes
        # An assignment from another version of the course may name other pictures.
        names = [name for name in panel_names(attempt.session) if name.partition("+")[0] in PANELS]
        # The commands that set the task up are not the learner's.
        panels = find_panels(names, hides_causes=hides_causes, has_history=False)
        if self._finale:
            panels = {_DRILLS: self._finale, **panels}
        self._load = _load_of(attempt.instance)
        super().__init__(attempt, panels, attempt.key, hides_causes=hides_causes, **options)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.attempt.key}>"

    def describe_state(self, known: Versions) -> WorkbenchState:
        attempt = self.attempt
        state = super().describe_state(known)
        task = state["task"] = self._pane.describe()
        if "exam" not in task:
            task["met"] = sorted(self._story.marks.met)
            task["unapplied"] = self._unapplied() if self._offers_apply(task) else None
        state["hides_editor"] = attempt.task.raw.get("editor") == "closed"
        state["hides_totals"] = not self._counts_requests
        state["progress"] = {"key": attempt.key, "entry": attempt.summary}
        state["stale"] |= self._is_check_due() or self._is_success_due() or self._answers.is_stale
        answer = self._answers.message
        state["versions"]["answer"] = answer and answer["version"]
        if answer is not None and known.get("answer") != answer["version"]:
            state["answer"] = answer
        return state

    def _requests(self) -> WorkbenchRequests:
        attempt = self.attempt
        shared: WorkbenchRequests = {**super()._requests(), "remove": self._remove}
        if attempt.task.policy.is_timed:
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
            "solution": lambda _: self._pane.reveal_solution(),
        }

    def _is_paused_by_default(self) -> bool:
        return self.attempt.task.starts_paused

    def _marks(self) -> Marks:
        return self._story.look()

    def _known_fields(self) -> frozenset[ShownField] | None:
        # After an incident's repair, its cause is still to be named.
        self._is_revealed = self._story.has_ended and (self._is_revealed or self._is_solved)
        if self._is_revealed or not self.attempt.task.policy.pictures_hide_causes:
            return None
        session = self.attempt.session
        return session.shown | {ShownField(key_of(obj), AUTHORED) for obj in session.authored()}

    @property
    def _is_solved(self) -> bool:
        return self.attempt.result is not None and self.attempt.result.complete

    # Apply

    def _applied_paths(self, path: str) -> list[str]:
        """Return what Apply applies while a manifest is open: that file, and all that Check would miss otherwise."""
        session = self.attempt.session
        folder = self._project_folder(path)
        others = files_to_offer(session)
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

    def _unapplied(self) -> Unapplied | None:
        """Return the files that Check would judge differently from the cluster, and the commands that apply them."""
        attempt = self.attempt
        paths = files_to_offer(attempt.session) if attempt.task.is_about_cluster and not self._finale else []
        # An image must exist before a manifest can use it.
        buttons = sorted(map(self._file_command, paths), key=lambda button: button[0] is not FileUse.BUILD)
        commands = list(dict.fromkeys(command for _, command in buttons))
        return {"paths": paths, "commands": commands, "action": buttons[0][0].value} if paths else None

    def _awaits_apply(self) -> bool:
        """Return whether a milestone's files, which alone count, are ahead of the cluster in the picture."""
        return bool(self.attempt.task.project and self._unapplied())

    def _offers_apply(self, task: GoalsCard) -> bool:
        if task["solved"]:
            return self._awaits_apply() and not self._story.has_ended
        return self._checks.wants_feedback

    # Checks

    def _update_in_background(self) -> None:
        if self.panels.is_stale(self.cluster):
            super()._update_in_background()
            self._story.look()
        elif self._is_success_due():
            self._play_success()
        elif self._is_check_due():
            self._advance_check()
        else:
            self._answers.update()

    def _is_check_due(self) -> bool:
        return self._checks.is_due(has_draft=self._draft() is not None)

    def _is_success_due(self) -> bool:
        if self._story.has_ended or self.attempt.task.policy.is_timed:
            return False
        return self._checks.is_complete and not self._awaits_apply()

    def _check(self, _message: Empty) -> None:
        self._checks.request(Purpose.VERDICT)
        self._advance_check()

    def _start_finale(self, _message: Empty) -> None:
        self._checks.reset()
        self._checks.request(Purpose.REFRESH)  # The drills show their verdicts themselves.
        self._advance_check()

    def _check_for_terminal(self) -> TaskResult | None:
        deadline = time.monotonic() + _TERMINAL_CHECK_SECONDS
        self._checks.request(Purpose.REFRESH)
        self._advance_check()
        while self._checks.running and time.monotonic() < deadline:
            self._advance_check()
        return self.attempt.result if self._checks.is_judged else None

    def _test(self, message: GoalRequest) -> None:
        self._judge()
        self._story.play_test(self.panels, str(message["goal"]))

    def _judge(self) -> None:
        self._checks.check_now()
        self._show_result()

    def _advance_check(self) -> None:
        finished = self._checks.advance()
        if finished is not None:
            self._show_result()
        if finished is Purpose.VERDICT:
            self._play_verdict()

    def _show_result(self) -> None:
        self._checks.note_result()
        self._story.forget_failed()
        self._story.look()
        self._answers.update()

    def _play_verdict(self) -> None:
        if self.attempt.is_repaired and not self._awaits_apply():
            self._play_success()
        elif not self.attempt.is_repaired and (self.attempt.task.project or not self._unapplied()):
            self._story.play_failure(self.panels)

    def _play_success(self) -> None:
        if self._is_solved:
            self.panels.shown_fields = None  # The last frame of a test may stay on the screen.
        self._story.play_success(self.panels)
        self._checks.keep_result()  # What the story did in the terminal is not new work.

    def _play_drills(self) -> Iterator[None]:
        if self._finale is None:
            return
        # The check that follows reports these errors, and otherwise finds the drills already played.
        with suppress(NotSimulatedError, StepLimitError):
            yield from self._finale.simulate(self.attempt.session.files.texts())
            self.panels.close()
            self.panels.select(_DRILLS, self.cluster)
            self.panels.update(self.cluster)
            yield from self._finale.simulate_reference()
            if self.panels.widget is not None:
                self.panels.widget.refresh()

    # Other requests

    def _start_over(self, _message: Empty) -> None:
        super()._start_over(_message)
        self._checks.reset()
        self._story.forget_failed()
        for name in EXAM_SETTINGS if self.attempt.task.policy.is_timed else ():
            self.attempt.remember(name, None)

    def _hint(self, _message: Empty) -> None:
        self.attempt.next_hint()
        if self._checks.wants_feedback and self._checks.is_live:
            # After time has passed, a hint needs a new check, which would otherwise lack its diagnosis.
            self.attempt.check(diagnoses=True)
        self._show_result()

    def _reveal_fix(self, _message: Empty) -> None:
        self._pane.reveal_fix()
        self._show_result()

    def _export(self, _message: Empty) -> Exported:
        """Return what `course export` saves, as a ZIP file for the browser to download."""
        files = self.attempt.session.files.texts()
        with TemporaryDirectory() as parent:
            folder = export(self.attempt.task, files, Path(parent), self.cluster.view.config.program)
            archive = folder.with_suffix(".zip")
            return {"download": {"name": archive.name, "content": b64encode(archive.read_bytes()).decode()}}

    def _remove(self, message: RemoveRequest) -> None:
        for violation in self.attempt.session.violations:
            if violation.step == message["step"] and (step := self.attempt.session.step_of(violation)):
                self.attempt.remove(step)
                self.attempt.session.print(note(f"Undone: {step.title}"))
                return

    def _toggle_flag(self, message: GoalRequest) -> None:
        flags = self.attempt.setting("flags", list)
        goal = message["goal"]
        self.attempt.remember("flags", [flag for flag in flags if flag != goal] if goal in flags else [*flags, goal])

    def _finish_exam(self, _message: Empty) -> None:
        self.attempt.remember("finished", True)
        self._judge()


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
