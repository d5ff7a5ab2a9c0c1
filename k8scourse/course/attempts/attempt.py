"""A learner's attempt at a task: the task's starting state and a saved log of what they did."""

import hashlib
import json
import re
import secrets
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from itertools import count
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8scourse import __version__
from k8scourse.checking.answer_log import actions_for, parse_answer
from k8scourse.checking.checker import (
    EarlierChecks,
    Steps,
    best_work,
    check_session,
    log_of,
    observations,
)
from k8scourse.checking.diagnosis.deleted_objects import way_back
from k8scourse.checking.goal_runner import GoalRunner, finish
from k8scourse.checking.result import Diagnosis, Evaluation, TaskResult
from k8scourse.checking.task_session import TaskSession
from k8scourse.content.loader import find_task
from k8scourse.course.attempts.answer_text import all_answers, answers_digest, file_answers
from k8scourse.course.attempts.course_command import run_course_command
from k8scourse.course.attempts.trust import trust, with_trust
from k8scourse.course.help.hints import Hint, Hints, current_hints, is_followed
from k8scourse.course.help.walkthrough import WalkthroughStep, walkthrough_of
from k8scourse.course.on_call import next_incident
from k8scourse.course.on_call.review_schedule import record_incident
from k8scourse.course.project.project_files import (
    carried_files,
    missing_starters,
    project_files,
    read_files,
    valid_files,
)
from k8scourse.course.working_folder.location import working_folder
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.course.working_folder.progress import FILES_SUFFIX, Entry, Progress, progress_key
from k8scourse.course.working_folder.sync_conflicts import merge_conflict_files
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id
from k8scourse.host.filenames import is_portable
from k8scourse.session.action_log import START_OVER, ActionLog, has_work, setting
from k8scourse.session.actions import Action, is_log
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.session.snapshots import Snapshots
from k8scourse.tasks.answer_cells import as_answers, starting_answers
from k8scourse.tasks.assignment_file import FOLDER as ASSIGNMENTS
from k8scourse.tasks.assignment_file import MANIFEST, read_manifest
from k8scourse.tasks.handout import Handout, parse_handout
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.model import Task
from k8scourse.tasks.receipt import Check
from k8scourse.tasks.solution import has_files
from k8scourse.tasks.variants import SELF_STUDY, Variant, substitute_variables
from k8scourse.upgrades.work import missing_settings

if TYPE_CHECKING:
    from k8scourse.session.session import Session

EXAM_SETTINGS = ("started", "finished", "flags")
"""The settings of one sitting of an exam."""
REQUESTED_CHECK = "asked"
"""The setting whose place in a log tells an instructor's page when the learner asked for Check."""
_HELP_SETTINGS = ("helped", "revealed", "solution", "missed")
_EARLIER_INCIDENT_IS_KEPT = "Your score stays, and Undo brings back your earlier commands and edits."


class Attempt(EventSourcedSession):
    """The work on one task. It is saved after every action, and replayed when the task is opened again.

    Use `open` for a task of the course. The constructor also accepts a handout or an exam.

    Args:
        task: The task.
        variant: Its values.
        folder: The working folder. The default is the one that contains the current directory.
        name: The name under which the attempt is saved. The default is the task's ID.

    Attributes:
        draw: The shop and the faults that were chosen for an incident, or None in any other task.
        result: The result of the latest check, which may be out of date; see `is_result_current`.
        summary: Its entry in the learner's progress, as last saved.
        terminal_check: Computes the result for `course check`. A workbench returns None if it is still at work.

    Raises:
        BrokenTaskError: If the task's own steps fail.
        OSError: If the saved attempt cannot be read.

    Example:
        >>> from tempfile import TemporaryDirectory
        >>> with TemporaryDirectory() as folder:
        ...     attempt = Attempt.open("taints/drain-while-open", folder)
        ...     print(attempt.run("kubectl cordon n1"), end="")
        ...     Attempt.open("taints/drain-while-open", folder).cluster.get("node", "n1")["spec"]["unschedulable"]
        node/n1 cordoned
        True
    """

    session: TaskSession

    def __init__(self, task: Task, variant: Variant, folder: str | PathLike[str] | None = None, name: str = "") -> None:
        self.key = name or progress_key(task.id, variant.seed)
        merge_notices = open_working_folder() if folder is None else []
        self.progress = Progress(None if folder is None else Path(folder))
        path = self.progress.folder / attempt_path(self.key)
        log_path = path.with_name(f"{path.name}.jsonl")
        sync_notices = merge_conflict_files(log_path)
        action_log = ActionLog(log_path)
        self.draw: next_incident.Draw | None = None
        draw_notices: list[str] = []
        if isinstance(task, Incident) and task.policy.is_drawn:
            self.draw, task, draw_notices = self._drawn(task, action_log)
            variant = task.variant(SELF_STUDY)
        self.task = task
        self.variant = variant
        self.instance = task.instance(variant)
        self.result: TaskResult | None = None
        self.summary: Entry = {}
        self.terminal_check: Callable[[], TaskResult | None] = partial(self.check, diagnoses=True)
        self._result_signature: object = None
        self._checks = EarlierChecks()
        self._saved_files: object = None
        self._files_path = path.with_name(f"{path.name}{FILES_SUFFIX}")
        self._starting_files, file_notices = self._carry_files(action_log)
        super().__init__(self._new_session, action_log)
        for missing, value in missing_settings(action_log.settings).items():
            self.remember(missing, value)
        if self._starting_files is not None:
            self.remember("files", self._starting_files)
        if self.draw is not None:
            self.remember("draw", list(self.draw))
            options = task.drawn_options(variant)
            self.remember("options", {question: list(map(list, own)) for question, own in options.items()})
        self.notices.extend([*merge_notices, *sync_notices, *draw_notices, *file_notices])
        self._compare_with_recorded()
        self._report()

    @classmethod
    def open(cls, task_id: str, folder: str | PathLike[str] | None = None, *, seed: str = SELF_STUDY) -> Attempt:
        """Create or resume an attempt.

        Args:
            task_id: A task or an exercise as chapter/slug, an incident such as "on-call/incident-1", or a practice
                exam such as "on-call/exam-1". In a teacher's course folder, it can be one of their own.
            folder: The working folder. The attempt is saved in its subfolder `my-work`.
            seed: The variant. That of an assignment which is opened in the folder gives the assigned exercise.

        Returns:
            The attempt, in the state in which it was left.

        Raises:
            TaskNotFoundError: If there is no such task.
            OSError: If the saved attempt cannot be read.
        """
        task = _assigned_task(task_id, seed, folder) or find_task(task_id)
        return cls(task, task.variant(seed), folder)

    def __repr__(self) -> str:
        return f"<Attempt {self.key}>"

    # Working

    def do(self, action: Action) -> str:
        self.sync()
        if has_work([action]) and not has_work(self.action_log.actions):
            self.remember("version", self._version)
        output = super().do(action)
        for words in self._take_course_commands():
            output += super().do(Action("note", run_course_command(self, words)))
        self._save_files()
        if has_work([action]):
            self._identify_log()
            if action.kind != "poll":  # A page polls by itself while a command is running.
                self._report_work()
        return output

    def choose(self, question: str, option: str) -> None:
        """Answer a multiple-choice question.

        Args:
            question: The ID of the question.
            option: The name of the option.
        """
        self.do(Action("choose", option, question))

    def apply_solution(self) -> None:
        """Perform the reference solution in the present state, as a learner would: save files, and type commands.

        Raises:
            LookupError: If the task comes without its solution, as a handout does.
        """
        solutions = self.task.correct_answers(self.variant)
        if not solutions:
            raise LookupError(f"{self.task.id} has no reference solution here")
        self.sync()
        answer = self.task.solution.as_written if self.task.solution else solutions[0]
        if has_files(answer):
            for path, text in substitute_variables(answer["files"], self.variant.values).items():
                self.write(path, text)
            answer = answer.get("run", "")
        for entry in parse_answer(self.task, self.instance, as_answers(self.task, answer, self.variant)).entries:
            for action in actions_for(entry, self.session):
                self.do(action)

    def adopt(self, answers: Mapping[str, str]) -> bool:
        """Continue with what the learner has put in the answer cells by hand. Undo leads back to the earlier work.

        Text that the workbench wrote, or that was adopted before, is ignored: the notebook may be older than the log.

        Args:
            answers: The text of each part.

        Returns:
            Whether the text has replaced the work.
        """
        self.sync()
        digest = answers_digest(answers)
        is_from_workbench = any(map(is_log, answers.values())) or digest in self.setting("cells", list)
        is_untouched = digest == answers_digest(starting_answers(self.task, self.instance))
        if is_untouched or (is_from_workbench and has_work(self.action_log.actions)):
            return False
        self.replace(log_of(self.task, self.variant, answers))
        self.remember("version", self._version)
        self.remember_cells(answers)
        self._identify_log()
        self._report_work()
        return True

    def remember_cells(self, answers: Mapping[str, str]) -> None:
        """Note that the answer cells have had this text, so that running them later does not replace newer work."""
        known = self.setting("cells", list)
        if not any(map(is_log, answers.values())) and answers_digest(answers) not in known:
            self.remember("cells", [*known[-19:], answers_digest(answers)])

    def setting(self, name: str, kind: type) -> Any:
        """Return a value that `remember` saved, or `kind()` if there is none of that type."""
        value = self.action_log.settings.get(name)
        return value if isinstance(value, kind) else kind()

    # Help

    @property
    def had_help(self) -> bool:
        """Whether a hint, a fix, the solution or the explanation of a hidden fault came before the first success."""
        return self.setting("helped", bool)

    def record_help(self) -> None:
        """Note that the learner has got help, unless they have solved the task. Undo does not take this back."""
        self.remember("helped", self.had_help or not self.setting("solved", bool))
        self._report()

    @property
    def retake(self) -> str:
        """The key of a fresh variant of a lesson's task that was solved with help, or ""."""
        if not self.task.policy.has_retakes or isinstance(self.task, Handout):
            return ""
        if not (self.had_help and self.setting("solved", bool)):
            return ""
        entries = self.progress.read()
        keys = (progress_key(self.task.id, str(number)) for number in count(2))
        return next(key for key in keys if not entries.get(key, {}).get("solved"))

    @property
    def hints(self) -> Hints:
        """The hints of the goals that were open at the latest check."""
        revealed = self.setting("revealed", list)
        is_done = partial(is_followed, session=self.session)
        shown, left = current_hints(self.instance, self.result, revealed, self.session.choices, is_done)
        return Hints(list(map(self._with_addition, shown)), left)

    def _with_addition(self, hint: Hint) -> Hint:
        """Add what Check has left to a goal's last hint, and offer Undo if the hint needs a deleted object."""
        results = self.result.goals if self.result and hint.is_last else ()
        additions = [goal.diagnosis.hint for goal in results if goal.id == hint.goal.id and goal.diagnosis]
        additions.append(way_back(self.session, hint.own_text))
        return hint._replace(addition=" ".join(filter(None, additions)))

    def next_hint(self) -> Hint | None:
        """Reveal a hint for the first goal that is not met now and has one left.

        Returns:
            The hint, or None if there is none.
        """
        self._check_for_help()
        if not (left := self.hints.left):
            return None
        self.record_help()
        self.remember("revealed", [*self.setting("revealed", list), left[0].key])
        return self._with_addition(left[0])

    @property
    def _is_past_hints(self) -> bool:
        """Whether the learner has solved the task, or is stuck: a goal is still open after its last hint."""
        shown, left = self.hints
        is_stuck = not left or any(hint.is_last for hint in shown)
        return is_stuck or self.setting("solved", bool) or self.setting("solution", bool)

    @property
    def offers_fix(self) -> bool:
        """Whether the learner may ask for a fix. Where the task is to find something out, the hints come first."""
        policy = self.task.policy
        return policy.shows_edits and (not policy.hides_faults or self._is_past_hints)

    def reveal_fix(self) -> Diagnosis | None:
        """Check the present work, and reveal the tested steps for the mistake that Check names.

        Returns:
            The diagnosis with those steps as its remedy, or None if it has none or `offers_fix` is false.
        """
        diagnosis = next((goal.diagnosis for goal in self.check(diagnoses=True).goals if goal.diagnosis), None)
        if not (self.offers_fix and diagnosis and (diagnosis.fix or diagnosis.remedy)):
            return None
        if diagnosis.fix:
            self.record_help()
        return diagnosis.with_fix()

    @property
    def offers_solution(self) -> bool:
        """Whether the learner may ask for the solution, which comes after the last hint of a goal."""
        return self.task.solution is not None and not self.task.policy.is_timed and self._is_past_hints

    def reveal_solution(self) -> Sequence[WalkthroughStep]:
        """Replay the solution on a fork of the starting state.

        Returns:
            Its steps, or none unless `offers_solution` is true.
        """
        if not self.offers_solution:
            self._check_for_help()
        if not self.offers_solution:
            return []
        self.remember("solution", True)
        self.record_help()
        return walkthrough_of(self.task, self.variant.seed)

    def _check_for_help(self) -> None:
        self.sync()
        # A check would tell whether the chosen options are right, which the learner has not asked for.
        if not (self.is_result_current or self.task.has_only_questions):
            self.check()

    # Checking

    @property
    def has_answer_cells(self) -> bool:
        """Whether the task has a notebook of its own, which can be handed in."""
        return self.task.policy.has_notebook and self.key.partition(" ")[0] == self.task.id

    def answers(self) -> dict[str, str]:
        """Return the text of the answer cells by part. `check` gives the result that a grader gives this text."""
        self.sync()
        return all_answers(self.task, self.action_log.actions, self._file_answers())

    def check(self, *, diagnoses: bool = False) -> TaskResult:
        """Check the goals on forks of the present state, and record the score.

        Args:
            diagnoses: Also search for the mistake behind the first failed goal, unless this is an exam. The log
                then records a Check that the learner has asked for.

        Returns:
            The result for each goal, with the broken rules.
        """
        if diagnoses:
            self.note_requested_check()
        return finish(self.check_in_steps(diagnoses=diagnoses))

    def trust(self) -> None:
        """Let Check run the Python goals of an assigned exercise on this computer. Until then, only the grader does.

        That code can do anything that you can, so call this only for an assignment from your instructor.
        """
        if isinstance(self.task, Handout) and self.task.untrusted_goals:
            self.task = trust(self.task)
            self.instance = self.task.instance(self.variant)
            self.result = None
            self._checks = EarlierChecks()
            self._snapshots = Snapshots()
            self._replay()

    def note_requested_check(self) -> None:
        """Mark the present work in the log as one that the learner has asked to check, unlike a live tick."""
        self.sync()
        if has_work(self.action_log.actions):
            self.remember(REQUESTED_CHECK, work_digest(self.action_log.actions))

    def check_in_steps(self, *, diagnoses: bool = False) -> Steps[TaskResult]:
        """Do the work of `check`, pausing after each goal. Actions during a pause do not affect the result."""
        answers = self.answers()
        signature = self.signature
        work = work_digest(self.action_log.actions)
        diagnoses = diagnoses and self.task.policy.is_diagnosed
        result = yield from check_session(self.session, answers, self._checks, diagnoses=diagnoses)
        self.result = result
        self._result_signature = signature
        self._record(result, work)
        return result

    def observations(self) -> dict[str, str]:
        """Return what the latest check observed, which is known before a diagnosis.

        Returns:
            A sentence, or "", by the ID of each failed goal that would get a diagnosis.
        """
        if self.task.policy.is_timed or not self._checks.works:
            return {}
        return observations(self.session, best_work(self._checks.works.values()))

    @property
    def runner(self) -> GoalRunner | None:
        """What ran the goals of the latest check, if they are about a cluster. It can run their tests again."""
        return best_work(self._checks.works.values()).runner if self._checks.works else None

    @property
    def signature(self) -> object:
        """A value that changes when a check may have a different result."""
        has_cluster_goals = any(part.is_about_cluster for part in self.task.parts)
        return self.session.signature if has_cluster_goals else None, self._file_answers()

    @property
    def is_repaired(self) -> bool:
        """Whether the latest result lacks nothing, or only the answers to an incident's questions."""
        result, questions = self.result, self.instance.follow_ups
        if result is None or not questions:
            return result is not None and result.complete
        return Evaluation(result.goals).is_solved_without(questions) and not result.has_violation

    @property
    def is_result_current(self) -> bool:
        """Whether nothing has changed since `result` was computed."""
        return self.result is not None and self._result_signature == self.signature

    def _file_answers(self) -> dict[str, str]:
        return file_answers(self.task, self.instance, self.session)

    # Saving

    def _new_session(self, log: list[Action]) -> Session:
        return TaskSession(self.task, self.variant, log, self._starting_files)

    def _drawn(self, task: Incident, action_log: ActionLog) -> tuple[next_incident.Draw, Incident, list[str]]:
        """Return an incident with its shop and its faults, and notices about them. The first action fixes them."""
        if not (has_work(action_log.actions) or action_log.earlier or action_log.settings.get("started")):
            return *next_incident.draw(task, self.progress), []
        try:
            return *next_incident.resume(task, action_log.settings.get("draw"), action_log.settings.get("options")), []
        except next_incident.LostDrawError as error:
            replacement = next_incident.draw(task, self.progress)
            # The commands, the help and the timer were about another fault.
            action_log.append(START_OVER)
            for name in (*_HELP_SETTINGS, *EXAM_SETTINGS):
                action_log.append(setting(name, None))
            return *replacement, [f"{error} This is a new one. {_EARLIER_INCIDENT_IS_KEPT}"]

    def _carry_files(self, action_log: ActionLog) -> tuple[dict[str, str] | None, list[str]]:
        """Return the starting files of a milestone, and notices about them. The first action fixes them."""
        if not self.task.policy.continues_project:
            return None, []
        if "files" in action_log.settings and (has_work(action_log.actions) or action_log.earlier):
            return project_files(self.task, valid_files(action_log.settings["files"])), []
        return carried_files(self.task, self.progress)

    def _replay(self) -> None:
        super()._replay()
        self._take_course_commands()  # Their output is already in the log.

    def _continue(self, actions: list[Action]) -> None:
        super()._continue(actions)
        self._take_course_commands()

    def _take_course_commands(self) -> list[list[str]]:
        commands = self.session.course_commands
        self.session.course_commands = []
        return commands

    def _identify_log(self) -> None:
        """Record the build, and a random ID by which a grader recognizes a duplicate even after it was continued."""
        self.remember("build", build_id())
        if not self.setting("id", str):
            self.remember("id", secrets.token_hex(8))
            if isinstance(self.task, Handout):
                self._report(answered=True)

    @property
    def _version(self) -> str:
        return f"{self.task.version} {__version__}"

    def _record(self, result: TaskResult, work: str) -> None:
        """Save the result for the log with the digest *work*. Only new work on this version can lower it."""
        if has_work(self.action_log.actions):
            is_new_work = work != self.setting("checked work", str) and self.setting("version", str) == self._version
            if is_new_work or result.earned >= self.action_log.score("earned"):
                self.remember("earned", result.earned)
                self.remember("check", list(check_of(result)))
                self.remember("checked work", work)
            self.remember("best", max(result.earned, self.action_log.score("best")))
            self._note_wrong_answer(result)
            if result.complete and not self.setting("solved", bool):
                self.remember("solved", True)
                self._schedule_review()
            self._report()

    def _note_wrong_answer(self, result: TaskResult) -> None:
        """Remember that a cause was named wrongly, which Undo must not take back."""
        asked = {goal.id for goal in self.instance.follow_ups}
        if any(goal.verdict == "failed" and goal.id in asked for goal in result.goals):
            self.remember("missed", True)

    def _schedule_review(self) -> None:
        if isinstance(self.task, Incident) and self.instance.follow_ups:
            had_help = self.had_help or self.setting("missed", bool)  # The reply to a wrong cause rules it out.
            with suppress(OSError):  # As in `_report`.
                record_incident(self.progress, self.task.shop_faults(self.variant), had_help=had_help)

    def _report(self, **more: object) -> None:
        """Copy the scores from the log, which is the original, to the summary."""
        best = self.action_log.score("best")
        entry = {"best": best, "solved": self.setting("solved", bool), "helped": self.had_help}
        with suppress(OSError):  # The log is in the same folder, and a failure to save it is reported.
            entries = self.progress.merge({self.key: {**entry, "points": self.task.points, **more}})
            self.summary = entries.get(self.key, {})

    def _report_work(self) -> None:
        """Make this the task to which Continue leads."""
        self._report(worked=datetime.now(UTC).isoformat(timespec="milliseconds"))

    def _save_files(self) -> None:
        """Save the files too, for the day on which a newer course replays the log differently."""
        state = self.session, self.session.files.version
        if state != self._saved_files and self.session.files.version and not self.action_log.error:
            self._saved_files = state
            with suppress(OSError), atomic_write(self._files_path, durable=False) as file:
                json.dump(self.session.files.texts(), file, indent=1)

    def _compare_with_recorded(self) -> None:
        """If the task or the simulator has changed since the log was written, keep what the replay would lose."""
        # "version" is that on which the log was begun, which tells the grader what the learner was asked.
        recorded = self.setting("opened version", str) or self.setting("version", str)
        if recorded not in ("", self._version) and has_work(self.action_log.actions):
            earned = self.action_log.score("earned")
            message = "The course was updated since you worked on this task, so your actions were repeated on it."
            present = self.session.files.texts()
            lost = {path: text for path, text in read_files(self._files_path).items() if present.get(path) != text}
            for path, text in lost.items():
                super().do(Action("write", text, f"previous/{path}"))
            if lost:
                message += " Your files as you left them are in the folder `previous`."
            if self.task.policy.continues_project and not self.setting("solved", bool):
                for path, text in missing_starters(self.task, present).items():
                    super().do(Action("write", text, path))
            if not self.task.policy.is_timed and self.check().earned < earned:
                message += " The result is lower than before, but your recorded score stays."
            self.notices.insert(0, message)
        self.remember("opened version", self._version)


def _assigned_task(task_id: str, seed: str, folder: str | PathLike[str] | None) -> Task | None:
    """Return an assignment's version of an exercise. Its values do not follow from its seed."""
    if seed == SELF_STUDY:
        return None
    for path in sorted(Path(folder or working_folder()).glob(f"{ASSIGNMENTS}/*/{MANIFEST}")):
        assignment = read_manifest(path.read_bytes())
        for item in assignment.items if assignment else ():
            if (item.kind, item.id, item.variant) == ("exercise", task_id, seed):
                return with_trust(parse_handout(item.content))
    return None


def work_digest(actions: Sequence[Action]) -> str:
    """Return a digest of a log that does not change while time passes."""
    work = [action for action in actions if has_work([action])]
    return hashlib.sha256(ascii(work).encode()).hexdigest()[:12]


def check_of(result: TaskResult) -> Check:
    """Return what a hand-in says about a result."""
    goals = [None if goal.verdict == "hidden" else goal.earned for goal in result.goals]
    return Check(result.version, goals, result.earned, result.has_violation)


def attempt_path(key: str) -> Path:
    """Return the relative path of an attempt's files, without a suffix. The key may come from a hostile handout."""
    chapter, _, slug = key.replace(" ", "@").partition("/")
    if all(re.fullmatch(r"\w[\w@+.-]{0,99}", name, re.ASCII) and is_portable(name) for name in (chapter, slug)):
        return Path(chapter, slug)
    return Path("other", hashlib.sha256(ascii(key).encode()).hexdigest()[:16])
