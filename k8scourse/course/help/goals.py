"""Turns a result into what the task panel and `course check` show: goals, feedback and problems, in Markdown."""

import json
import re
from collections.abc import Container, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Literal, NamedTuple

from k8scourse.analysis.explain.health import object_problems
from k8scourse.analysis.reasons.words import Severity
from k8scourse.api import Cluster
from k8scourse.checking.diagnosis.deleted_objects import deleted_objects, undo_offer
from k8scourse.checking.diagnosis.wording import sentence
from k8scourse.checking.feedback import NOTE_HEADINGS, PROBLEM_HEADINGS
from k8scourse.checking.objects import (
    WORKLOADS,
    as_manifest,
    manifest_objects,
    object_id,
    object_title,
    stored_objects,
)
from k8scourse.checking.rebuilding import changes_immutable_field, manifests_of, rebuild_commands
from k8scourse.checking.result import AnswerProblem, Diagnosis, GoalResult, TaskResult
from k8scourse.checking.rules.footprint import RECOVERY_TIME
from k8scourse.checking.task_session import TaskSession
from k8scourse.course.help.unapplied import unapplied_files
from k8scourse.course.project.project_files import UNPORTABLE, project_files, unportable_files
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.handout import Handout
from k8scourse.tasks.model import Goal, Task, TaskInstance
from k8scourse.tasks.project import EARLIER

_UNTRUSTED = (
    "The grader will test the goals that are written in Python. To test them here too, run `%trust {}` in a cell of "
    "the notebook, and select **Trust this code**."
)
_OWN_WORDS = ("remark", "unforeseen", "rule violation", "not simulated", "too long")
"""The kinds of problem whose text is our Markdown. The others quote a program, and are shown as they are."""


class GoalView(NamedTuple):
    """A requirement and its state. A goal that is not met is `open` until the learner asks for a check.

    It is `waiting` if it can be checked only after another goal is met.
    """

    id: str
    text: str
    verdict: Literal["passed", "failed", "open", "waiting", "hidden"]
    feedback: tuple[str, ...] = ()
    diagnosis: Diagnosis | None = None


class Problem(NamedTuple):
    """Something to know that is not about one goal, with any message of a program."""

    heading: str
    text: str = ""


def goals_of(instance: TaskInstance, result: TaskResult | None, *, has_feedback: bool) -> list[GoalView]:
    """Return the goals of a task. With *has_feedback*, the first one that fails and each question is explained."""
    if result is None:
        return _join_earlier(
            [GoalView(check.id, _text(check), "hidden" if check.is_withheld else "open") for check in instance.goals]
        )
    goals: list[GoalView] = []
    for check, outcome in zip(instance.goals, result.goals, strict=True):
        verdict, feedback = "open", ()
        if outcome.verdict in ("passed", "hidden"):
            verdict = outcome.verdict
            feedback = (outcome.sentence,) if check.question and outcome.sentence else ()
        elif outcome.verdict == "failed" and has_feedback:
            verdict = "failed"
            feedback = _choice_feedback(instance, outcome) if check.question else ()
        elif outcome.verdict == "pending" and result.problem is None:
            verdict = "waiting"
        elif outcome.verdict == "unanswered" and has_feedback and check.question:
            feedback = ("Choose an option.",)
        goals.append(GoalView(check.id, _text(check), verdict, feedback, outcome.diagnosis if has_feedback else None))
    return _join_earlier(goals)


def _join_earlier(goals: list[GoalView]) -> list[GoalView]:
    """Show the goals that a milestone takes over from earlier ones as a single goal."""
    earlier = [goal for goal in goals if goal.id.startswith(EARLIER)]
    if not earlier:
        return goals
    first = next((goal for goal in earlier if goal.verdict != "passed"), earlier[0])
    feedback = (f"This no longer holds: {first.text}",) if first.verdict == "failed" else ()
    own = goals[: -len(earlier)]
    return [
        *own,
        GoalView(EARLIER, "The goals of the earlier milestones still hold.", first.verdict, feedback, first.diagnosis),
    ]


def summary_of(instance: TaskInstance, result: TaskResult) -> str:
    """Return the state of a task in a few words."""
    goals = goals_of(instance, result, has_feedback=False)
    verdicts = [goal.verdict for goal in goals if goal.verdict != "hidden"]
    state = "Solved" if result.complete else score_text(verdicts.count("passed"), len(verdicts), result)
    return " · ".join(filter(None, [state, points_text(instance, result)]))


def points_text(instance: TaskInstance, result: TaskResult) -> str:
    """Return what an exercise earns. The tasks in lessons are only solved or not, so they get ""."""
    hidden = sum(goal.points for goal in result.goals if goal.verdict == "hidden")
    if not instance.policy.has_notebook or hidden == result.points:
        return ""
    text = f"{result.earned:g} of {pluralize(result.points, 'point')}"
    return f"{text}, with {hidden} still to be graded" if hidden else text


def score_text(passed: int, total: int, result: TaskResult) -> str:
    """Return the summary of an unsolved task, of whose *total* goals *passed* are ticked."""
    summary = f"{passed} of {pluralize(total, 'goal')}"
    return f"{summary}, but a rule is broken" if result.has_violation else summary


def problems_of(task: Task, session: TaskSession, result: TaskResult) -> list[Problem]:
    """Return why goals could not be checked, and where the files and the cluster differ."""
    problems = [_problem(PROBLEM_HEADINGS[result.problem.kind], result.problem)] if result.problem else []
    if isinstance(task, Handout) and task.untrusted_goals:
        problems.append(Problem(_UNTRUSTED.format(task.id)))
    # While Check points to a mistake, a remark would repeat it, or distract from it.
    has_mistake = any(goal.diagnosis and goal.diagnosis.quoted for goal in result.goals)
    left_out = ("missing", "remark") if has_mistake else ("missing",)
    for note in result.notes:
        if note.kind not in left_out and all(note.text != violation.sentence for violation in session.violations):
            problems.append(_problem(NOTE_HEADINGS[note.kind], replace(note, remedy=_remedy_for(session, note))))
    if task.project:
        return [*problems, *_milestone_problems(task, session, result)]
    if result.first_failure is None:
        return problems
    if extras := [object_title(obj) for obj in session.checkpoints()[-1].extras if obj["kind"] != "Pod"]:
        problems.append(Problem(f"The task does not ask for {', '.join(extras)}, so the goals ignore that."))
    return problems


def _remedy_for(session: TaskSession, note: AnswerProblem) -> str:
    if note.kind != "rule violation":
        return note.remedy
    # Health is judged by the final state alone, and Undo would also take back the work that meets the goals.
    if note.rule == "health" and note.source in stored_objects(session.cluster):
        return "To clear it, correct the setting that causes it."
    return remedy_for_rule(session, None, note.source)


def remedy_for_rule(session: TaskSession, step: int | None, source: str = "") -> str:
    """Return how to get rid of a broken rule, given the step that broke it or the ID of the object."""
    if session.task.project:
        return "Take that back in your files."
    for edit in session.edits() if step is None else ():
        steps = [write.step for write in edit.writes if write.step >= 0]
        # Any of the writes may be the one, so only the state before the first is certain to keep the rule.
        if steps and object_id(edit.writes[-1].new or edit.writes[-1].old or {}) == source:
            step = steps[0]
    command = next((command for command in session.commands if command.start == step), None)
    if command is None:
        return "To clear it, select Undo until this note is gone, or Start over."
    return f"To clear it, select Undo until `{command.text.splitlines()[0]}` is taken back."


def _milestone_problems(task: Task, session: TaskSession, result: TaskResult) -> Iterator[Problem]:
    files = session.files.texts()
    counted = project_files(task, files)
    unportable = unportable_files(task, files)
    for path, text in files.items():
        if path in unportable:
            yield Problem(f"`{path}` will be left out of the next milestone and of an export. {UNPORTABLE}")
        elif path in counted and re.search(r"^ +resourceVersion:", text, re.M):
            yield Problem(
                f"`{path}` has fields that the cluster added. Remove `resourceVersion`, `uid`, `creationTimestamp` "
                "and `status`, or applying the file will fail later."
            )
        elif path not in counted and path.endswith((".yaml", ".yml")) and text.strip():
            yield Problem(f"`{path}` is outside the project's folders, so the goals ignore it.")
    for title, command in () if result.complete else session.changes_outside(*counted):
        yield Problem(f"You changed {title} with a command. The change counts only if it is also in a file.", command)
    if task.policy.continues_project and (problem := _cluster_behind(session, result)):
        yield problem


def _cluster_behind(session: TaskSession, result: TaskResult) -> Problem | None:
    """Offer to rebuild a milestone's cluster if Apply cannot bring it to the state of the files."""
    manifests = manifests_of(session)
    unapplied = [manifests[path] for path in unapplied_files(session) if path in manifests]
    if changes_immutable_field(session.cluster, unapplied):
        obstacle = "Apply cannot change an immutable field of an existing object"
    elif result.complete and _stays_broken(session.cluster, manifests.values(), unapplied):
        for obj, command in deleted_objects(session):
            # Rebuilding from the files would not bring back what the task has provided.
            if not _stays_broken(session.cluster, manifests.values(), [json.dumps(as_manifest(obj)), *unapplied]):
                offer = undo_offer(session, obj, command)
                return Problem(f"Your files are right, but your cluster does not work. {offer}")
        obstacle = "an earlier mistake has left objects there that do not recover"
    else:
        return None
    state = (
        "Your files are right, but your cluster is behind" if result.complete else "Your cluster is behind your files"
    )
    offer = (
        "These commands rebuild the shop from your files. It loses its stored data, so never do this to a real shop."
    )
    return Problem(f"{state}: {obstacle}. {offer}", "\n".join(rebuild_commands(session)))


def _stays_broken(cluster: Cluster, manifests: Iterable[str], unapplied: Iterable[str]) -> bool:
    """Return whether an object of the manifests fails or is stuck in deletion, and neither Apply nor time ends that."""
    described = set()
    for text in manifests:
        described |= {(obj["kind"], obj["metadata"].get("name")) for obj in manifest_objects(text)}
    if not _has_broken(cluster, described):
        return False
    later = cluster.fork()
    later.control.set_visitors(None)
    with suppress(StepLimitError):
        for text in unapplied:
            later.kubectl("apply -f -", text)
        later.run(RECOVERY_TIME)
    return _has_broken(later, described)


def _has_broken(cluster: Cluster, described: Container[tuple[str, str]]) -> bool:
    for obj in stored_objects(cluster).values():
        if (obj["kind"], obj["metadata"]["name"]) in described:
            findings = object_problems(cluster, obj) if obj["kind"] in WORKLOADS else []
            if "deletionTimestamp" in obj["metadata"] or any(one.severity is Severity.ERROR for one in findings):
                return True
    return False


def _text(goal: Goal) -> str:
    return goal.text or "A further requirement of the task."


def _choice_feedback(instance: TaskInstance, outcome: GoalResult) -> tuple[str, ...]:
    if instance.policy.hides_faults and outcome.sentence:
        return (outcome.sentence,)
    found = f"{outcome.labels[1].capitalize()}: {outcome.found}"
    lines = outcome.sentence, found, "" if instance.policy.hides_faults else outcome.why
    return tuple(line.strip() for line in lines if line.strip())


def _problem(heading: str, problem: AnswerProblem) -> Problem:
    where = f" (line {problem.line})" if problem.line is not None else ""
    parts = [part for part in (problem.text, problem.remedy) if part]
    if problem.kind in _OWN_WORDS:
        return Problem(" ".join([f"{heading}{where}.", *map(sentence, parts)]))
    return Problem(f"{heading}{where}.", "\n".join(parts))
