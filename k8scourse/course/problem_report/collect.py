"""Collects what goes into a problem report. Nothing is replayed, because the replay may be the problem."""

from collections.abc import Iterable

from k8scourse.content.loader import find_experiment
from k8scourse.course.attempts.trust import needs_trust
from k8scourse.course.problem_report.file_format import CELL, Report
from k8scourse.course.project.project_files import valid_files
from k8scourse.course.sandbox.private_work import has_added_files
from k8scourse.course.working_folder.progress import progress_key
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.tasks.handout import Handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant


def task_report(task: Task, variant: Variant, log: ActionLog) -> Report:
    """Return the report for an attempt, without the ID, the times and the scores that its log also has."""
    report = Report({"Task": progress_key(task.id, variant.seed)})
    files = log.settings.get("files")
    match log.settings.get("draw"):
        case [chapters, faults, distraction, files]:
            report.spoilers = {"draw": [chapters, faults, distraction], "options": log.settings.get("options")}
    if isinstance(task, Handout):
        report.spoilers["handout"] = task.without_code() if needs_trust(task) else task.raw
    # The name of an option can tell whether it is the right one.
    if choices := {action.target: action.text for action in log.actions if action.kind == "choose"}:
        report.spoilers["choices"] = choices
    carried = [Action("carry", text, path) for path, text in valid_files(files).items()]
    report.actions = [*carried, *log.actions]
    return report


def lesson_report(lesson: str, cells: Iterable[tuple[ActionLog, int, str]]) -> Report:
    """Return the report for a lesson's cluster.

    Args:
        lesson: The arguments of its `%lesson` line.
        cells: For each cell that has run: the terminal's log before it, the length that this had, and the cell's
            source. A cell that changes the cluster begins a new log.
    """
    actions: list[Action] = []
    taken: dict[ActionLog, int] = {}
    for log, length, source in cells:
        actions += log.actions[taken.get(log, 0) : length]
        taken[log] = length
        if source:
            actions.append(Action(CELL, source.removesuffix("\n") + "\n"))
    return Report({"Lesson": lesson}, actions)


def experiment_report(name: str, text: str | None) -> Report:
    """Return the report for an experiment, with the *text* of its file if the learner has changed it."""
    [path] = find_experiment(name).raw["files"]
    return Report({"Experiment": name}, [] if text is None else [Action("write", text, path)])


def describe_contents(report: Report) -> list[str]:
    """Tell the learner what a report contains, beyond the page's fields."""
    fields = report.fields
    has_added = "Sandbox" in fields and has_added_files(report.actions)
    sentences = {
        "Your commands and edits in the open task, except those that you have undone.": "Task" in fields,
        "Your cells, commands and edits in the lesson's cluster. For a task, open it first.": "Lesson" in fields,
        "Your commands and edits in the Sandbox.": "Sandbox" in fields and not has_added,
        "Your commands in the Sandbox, but not the files that you added, or any edit since then.": has_added,
        "The experiment's file, if you have changed it.": "Experiment" in fields,
        "Your shop's files from earlier milestones.": any(action.kind == "carry" for action in report.actions),
        "The incident's fault and questions, encoded so that reading gives nothing away.": "draw" in report.spoilers,
        "The options that you have chosen, encoded.": "choices" in report.spoilers,
        "The exercise as your instructor handed it out, encoded.": "handout" in report.spoilers,
    }
    return [sentence for sentence, applies in sentences.items() if applies]
