"""The `course` command in a task's terminal, which does what the task panel does."""

from itertools import groupby
from typing import TYPE_CHECKING, Protocol

from k8scourse.course.help.goals import goals_of, problems_of, remedy_for_rule, summary_of
from k8scourse.course.help.walkthrough import INTRODUCTION
from k8scourse.course.project.project_files import UNPORTABLE, carried_files, export, project_of, unportable_files
from k8scourse.course.sandbox.sandbox_cluster import explain_command
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.simulation.engine import StepLimitError
from k8scourse.views.course_program import EXPLAIN_USAGE, status_command

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from k8scourse.api import Cluster
    from k8scourse.checking.result import Diagnosis, TaskResult
    from k8scourse.checking.task_session import TaskSession
    from k8scourse.course.help.hints import Hint, Hints
    from k8scourse.course.help.walkthrough import WalkthroughStep
    from k8scourse.course.working_folder.progress import Progress
    from k8scourse.tasks.model import Task, TaskInstance
    from k8scourse.tasks.variants import Variant

USAGE = f"""Usage:
  course check [--details]               Check the goals of this task. --details adds what was tested
  course hint                            Show a hint for the first goal that is not met
  course fix                             Show the edit for the mistake that the check names
  course solution [STEP]                 Show a step of the solution, after the hints
{EXPLAIN_USAGE}
In a milestone of the project, and in "Ship it":
  course import [--reference]            Copy your files from the earlier milestones, or the reference files
  course export                          Save your work as a folder that runs on a real cluster
  course report                          After incidents, print the report"""

_MARKS = {"passed": "[x]", "failed": "[ ]", "open": "[ ]", "waiting": "[ ]", "hidden": "[?]"}


class OpenTask(Protocol):
    """What the command may use of the `Attempt` in whose terminal it runs."""

    task: Task
    variant: Variant
    instance: TaskInstance
    session: TaskSession
    progress: Progress
    result: TaskResult | None
    terminal_check: Callable[[], TaskResult | None]

    @property
    def cluster(self) -> Cluster: ...
    @property
    def is_result_current(self) -> bool: ...
    @property
    def is_repaired(self) -> bool: ...
    @property
    def hints(self) -> Hints: ...
    @property
    def offers_solution(self) -> bool: ...
    @property
    def offers_fix(self) -> bool: ...
    def record_help(self) -> None: ...
    def next_hint(self) -> Hint | None: ...
    def reveal_fix(self) -> Diagnosis | None: ...
    def reveal_solution(self) -> Sequence[WalkthroughStep]: ...
    def write(self, path: str, text: str) -> None: ...


def run_course_command(attempt: OpenTask, words: list[str]) -> str:
    """Run `course` with the arguments *words*, and return its output."""
    if attempt.task.project and words == ["export"]:
        return _export(attempt)
    if attempt.task.policy.plays_drills and words == ["report"]:
        return _report(attempt)
    if attempt.task.policy.continues_project and words in (["import"], ["import", "--reference"]):
        return _import(attempt, is_reference=len(words) > 1)
    has_status = attempt.cluster.view.config.copy is not None and not attempt.task.policy.hides_faults
    if has_status and (status := status_command(attempt.cluster, words)):
        return status
    if words[:1] not in (["check"], ["hint"], ["fix"], ["solution"], ["explain"]):
        return USAGE
    if attempt.task.policy.is_timed:
        return f"`course {words[0]}` is not available in an exam."
    if words[0] == "check":
        return _check(attempt, shows_details="--details" in words)
    if words[0] == "solution":
        return _solution(attempt, words[1:])
    if words[0] == "hint":
        return _hint(attempt)
    return _fix(attempt) if words[0] == "fix" else _explain(attempt, words[1:])


def _explain(attempt: OpenTask, words: list[str]) -> str:
    is_incident = attempt.task.policy.is_from_pool
    if is_incident and not ((attempt.is_result_current or attempt.terminal_check()) and attempt.is_repaired):
        return "In an incident, `course explain` is available once your repair has passed. Try `course hint`."
    explanation = explain_command(attempt.cluster, words)
    if explanation and attempt.task.policy.hides_faults:
        attempt.record_help()
    return explanation or USAGE


def _check(attempt: OpenTask, *, shows_details: bool) -> str:
    result = attempt.terminal_check()
    if result is None:
        return "This check takes longer, so it continues in the background. The task panel will show its result."
    return describe_check(attempt.session, result, shows_details=shows_details, offers_fix=attempt.offers_fix)


def describe_check(session: TaskSession, result: TaskResult, *, shows_details: bool, offers_fix: bool) -> str:
    """Return what `course check` prints for a result."""
    lines: list[str] = []
    for goal in goals_of(session.instance, result, has_feedback=True):
        note = " (not checked yet)" if goal.verdict == "waiting" else ""
        lines += [f"{_MARKS[goal.verdict]} {goal.text}{note}", *(f"      {line}" for line in goal.feedback)]
        for part in goal.diagnosis.parts(has_details=shows_details) if goal.diagnosis else ():
            lines += [f"      {line}" for line in str(part).splitlines()]
        if goal.diagnosis and goal.diagnosis.fix and offers_fix:
            lines.append("      `course fix` shows the fix.")
    for violation in session.violations:
        lines.append(f"Warning: {violation.sentence} {remedy_for_rule(session, violation.step)}")
    lines += [f"{problem.heading} {problem.text}".strip() for problem in problems_of(session.task, session, result)]
    return "\n".join([*lines, summary_of(session.instance, result)])


def _hint(attempt: OpenTask) -> str:
    hint = attempt.next_hint()
    if hint is not None:
        lines = [f"Goal: {hint.goal.text}", f"{hint.title}: {hint.text}"]
    elif attempt.result is not None and attempt.is_result_current and attempt.result.complete:
        lines = ["The task is solved."]
    else:
        lines = []
        for goal, hints in groupby(attempt.hints.shown, key=lambda shown: shown.goal.text):
            lines += [f"Goal: {goal}", *(f"{shown.title}: {shown.text}" for shown in hints)]
        lines.append("There is no further hint. `course check` shows what is missing.")
    if attempt.offers_solution:
        lines.append("`course solution` shows the solution step by step.")
    return "\n".join(lines)


def _fix(attempt: OpenTask) -> str:
    if not attempt.task.policy.shows_edits:
        return "This task does not show fixes. `course check` says what is wrong."
    if diagnosis := attempt.reveal_fix():
        return str(diagnosis)
    if attempt.result is not None and attempt.result.complete:
        return "The task is solved."
    if not attempt.offers_fix:
        return "This task is about finding something out, so the fix comes after the hints. Try `course hint` first."
    return "The check has found no single edit that helps here. Try `course hint`."


def _solution(attempt: OpenTask, words: list[str]) -> str:
    if attempt.task.solution is None:
        return "This task comes without its solution."
    steps = attempt.reveal_solution()
    if not steps:
        return "The solution is offered after the last hint of a goal. Try `course hint` first."
    numbers = {str(number): number for number in range(1, len(steps) + 1)}
    number = numbers.get(" ".join(words) or "1")
    if number is None:
        return f"STEP must be a number from 1 to {len(steps)}."
    lines = [INTRODUCTION] if number == 1 else []
    lines.append(f"Step {number} of {len(steps)}. {steps[number - 1]}")
    if number < len(steps):
        lines.append(f"Continue on your own, or with `course solution {number + 1}`.")
    return "\n".join(lines)


def _report(attempt: OpenTask) -> str:
    from k8scourse.course.project.finale_report import report_text  # Only needed here.

    try:
        return report_text(attempt.task, attempt.variant, attempt.session.files.texts())
    except (NotSimulatedError, StepLimitError) as error:
        return f"Cannot play the incidents: {error}"


def _export(attempt: OpenTask) -> str:
    files = attempt.session.files.texts()
    try:
        folder = export(attempt.task, files, attempt.progress.folder.parent, attempt.cluster.view.config.program)
    except OSError as error:
        return f"Cannot save the folder: {error.strerror}"
    warnings = [f"Warning: {path} is left out. {UNPORTABLE}" for path in unportable_files(attempt.task, files)]
    return "\n".join([f"Saved your work in {folder}", "Its README.md says how to run it on a real cluster.", *warnings])


def _import(attempt: OpenTask, *, is_reference: bool) -> str:
    files = attempt.instance.files if is_reference else carried_files(attempt.task, attempt.progress)[0]
    present, starters = attempt.session.files.texts(), project_of(attempt.task).starters
    changed = [path for path, text in files.items() if present.get(path) != text and path not in starters]
    try:
        for path in changed:
            attempt.write(path, files[path])
    except OSError as error:
        return str(error)
    return (
        f"Replaced {', '.join(changed)}. Undo brings back your files." if changed else "You already have these files."
    )
