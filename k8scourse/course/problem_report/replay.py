"""Replays a problem report. It may be hostile, so every cluster has its files in memory, and no Python is run."""

import json
from collections.abc import Iterator

from k8scourse import __version__
from k8scourse.checking.checker import EarlierChecks, check_session
from k8scourse.checking.goal_runner import finish
from k8scourse.checking.task_session import TaskSession
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_experiment, find_task
from k8scourse.course.assignments.received import MALFORMED
from k8scourse.course.attempts.answer_text import all_answers, file_answers
from k8scourse.course.attempts.course_command import describe_check
from k8scourse.course.attempts.trust import with_built_in_checks
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.course.help.goals import summary_of
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.course.on_call import next_incident
from k8scourse.course.problem_report.file_format import CELL, Report, ReportError
from k8scourse.course.project.project_files import project_files
from k8scourse.course.sandbox.sandbox_cluster import explain_command
from k8scourse.course.sandbox.saved_sandbox import sandbox_session
from k8scourse.errors import K8sCourseError
from k8scourse.host.build import build_id
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.session.actions import Action
from k8scourse.session.session import MAX_SESSION_STEPS, Session
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.views.transcript import Transcript

UNVERIFIED_GOALS = (
    "The task and its goals come from the learner's file, which can be edited. "
    "Only `k8scourse course grade` uses your own."
)


def replay(report: Report) -> Iterator[str]:
    """Repeat what a report describes.

    Args:
        report: The result of `parse_report`.

    Yields:
        Its fields, each command before it runs, its output, and the result of Check. All of this is untrusted text.

    Raises:
        K8sCourseError: If it names something that the course does not have, is damaged, or exceeds a limit.
    """
    fields = report.fields
    for name, value in fields.items():
        yield f"{name}: {value}"
    if (fields.get("Version"), fields.get("Build", build_id())) != (__version__, build_id()):
        yield f"This installation is different: version {__version__}, build {build_id()}. The results may differ too."
    yield "\n"
    if "handout" in report.spoilers:
        yield from _replay_handout(report)
    elif "Task" in fields:
        yield from _replay_task(report)
    elif "Experiment" in fields:
        yield from _replay_experiment(report)
    elif "Lesson" in fields or "Sandbox" in fields:
        session = _lesson_session(fields["Lesson"]) if "Lesson" in fields else sandbox_session([])
        for action in report.actions:
            yield from _run_cell(session, action.text) if action.kind == CELL else _perform(session, action)
    else:
        yield "This report has no log to replay."


def _perform(session: Session, action: Action) -> Iterator[str]:
    if action.kind == "line":
        yield session.terminal.prompt + action.text
    else:
        detail = f"{action.seconds}s" if action.seconds else action.target
        yield f"# {action.kind} {detail}".rstrip()
    yield session.apply(action)


def _replay_handout(report: Report) -> Iterator[str]:
    """A handout's goals fail only when they run. In the course's own tasks, such an error is a bug to be traced."""
    try:
        yield UNVERIFIED_GOALS
        yield from _replay_task(report)
        yield UNVERIFIED_GOALS
    except K8sCourseError:
        raise
    except MALFORMED as error:
        raise ReportError(f"its exercise does not run ({error!r}); ask for the file as it was saved") from error


def _replay_task(report: Report) -> Iterator[str]:
    try:
        session = _task_session(report)
        choices = [Action.from_json(["choose", *choice]) for choice in report.spoilers.get("choices", {}).items()]
    except (*MALFORMED, next_incident.LostDrawError) as error:
        raise ReportError(f"its task cannot be set up ({error}); try the version that saved the report") from error
    yield session.scrollback
    for action in (*report.actions, *choices):
        if action.kind != "carry":
            yield from _perform(session, action)
        while session.course_commands:
            yield _course_command(session, session.course_commands.pop(0))
    yield "\nCheck:"
    yield _check(session)


def _task_session(report: Report) -> TaskSession:
    name, _, seed = report.fields["Task"].partition(" ")
    spoilers = report.spoilers
    files = {action.target: action.text for action in report.actions if action.kind == "carry"}
    if "handout" in spoilers:
        task = with_built_in_checks(parse_handout(json.dumps(spoilers["handout"])))
    else:
        task = find_task(name)
    if isinstance(task, Incident) and task.policy.is_drawn:
        _, task = next_incident.resume(task, [*spoilers.get("draw", ()), files], spoilers.get("options"))
    carried = project_files(task, files) if files and task.policy.continues_project else None
    return TaskSession(task, task.variant(seed or SELF_STUDY), files=carried)


def _course_command(session: TaskSession, words: list[str]) -> str:
    """The other commands give the answer away, or use the working folder. What they have written is in the log."""
    if words[:1] == ["check"]:
        return _check(session, shows_details="--details" in words)
    if words[:1] == ["explain"] and not session.task.policy.hides_faults:
        return explain_command(session.cluster, words[1:])
    return "# A replay skips this command."


def _check(session: TaskSession, *, shows_details: bool = False) -> str:
    task = session.task
    answers = all_answers(task, session.actions, file_answers(task, session.instance, session))
    result = finish(check_session(session, answers, EarlierChecks(), diagnoses=task.policy.is_diagnosed))
    if task.policy.is_timed:
        return summary_of(session.instance, result)
    return describe_check(session, result, shows_details=shows_details, offers_fix=False)


def _replay_experiment(report: Report) -> Iterator[str]:
    experiment = Experiment(find_experiment(report.fields["Experiment"]))
    result = experiment.play(report.actions[-1].text if report.actions else experiment.text)
    yield result.problem
    for goal, outcome in zip(experiment.instance.goals, result.outcomes, strict=False):
        mark = {True: "x", False: " ", None: "?"}[outcome.is_met]
        yield f"[{mark}] {goal.text}\n      {outcome.sentence}"


def _lesson_session(name: str) -> Session:
    # The name becomes part of a path.
    if not any(page.name == name for chapter in course_outline().all_chapters for page in chapter.pages):
        raise ReportError(f'the course has no lesson "{name}"; read the log in the file instead')
    start = lesson_start(name, {})
    workspace = MemoryWorkspace({**start.stage.source, **start.stage.files})
    return Session(lesson_cluster(name, start._replace(options={**start.options, "workspace": workspace})))


def _run_cell(session: Session, source: str) -> Iterator[str]:
    magic, _, body = source.lstrip().partition("\n")
    match magic.split():
        case ["%%manifest", path]:
            yield from _perform(session, Action("write", body, path))
        case ["%%shell"]:
            used_steps = session.cluster.view.steps - session.first_step
            session.cluster.limit_steps(max(1, MAX_SESSION_STEPS - used_steps))
            yield str(Transcript(session.cluster.terminal().transcript(body)))
        case _:
            yield f"# A replay runs no Python, so it skips the cell that begins with: {magic}"
