"""What the task pane of a workbench shows: the goals, their feedback, and the help that the learner has asked for."""

from typing import TYPE_CHECKING

from k8scourse.checking.result import Diagnosis, TaskResult
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.help.goals import GoalView, goals_of, points_text, score_text
from k8scourse.course.help.walkthrough import INTRODUCTION
from k8scourse.messages.task import CardGoal, CardHint, CardSolution, CardWarning, ExamCard, GoalsCard
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.project import EARLIER, is_added_goal
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.widgets.check_scheduler import CheckRun, CheckScheduler, Purpose
from k8scourse.widgets.incident_card import exam_review, incident_card

if TYPE_CHECKING:
    from k8scourse.widgets.shop_picture import Finale

_FILES_COUNT = "Only your files count."
_MILESTONE_SUBJECT = f"{_FILES_COUNT} What worked before must keep working."


class TaskPane:
    """Describes an attempt for `js/src/workbench/task.js`, and keeps the fix and the solution once revealed."""

    def __init__(self, attempt: Attempt, checks: CheckScheduler, finale: Finale | None) -> None:
        self._attempt = attempt
        self._checks = checks
        self._finale = finale
        self._fix: Diagnosis | None = None
        self._solution: CardSolution | None = None

    def reveal_fix(self) -> None:
        """Show the steps that correct the mistake which Check names."""
        self._fix = self._attempt.reveal_fix()

    def reveal_solution(self) -> None:
        """Show the steps of the solution, if the learner may see them."""
        if steps := self._attempt.reveal_solution():
            self._solution = {
                "introduction": INTRODUCTION,
                "steps": [
                    {"title": step.title, "text": step.text, "delay": step.delay, "listings": step.listings}
                    for step in steps
                ],
            }

    def describe(self) -> GoalsCard | ExamCard:
        """Return the task as the checker knows it. The browser holds back what its frame does not show yet."""
        attempt = self._attempt
        if attempt.task.policy.is_timed:
            return _exam(attempt)
        result = self._checks.shown_result
        task = self._task(result)
        if self._finale is not None:
            task = self._finale_card(task, self._finale)
        if attempt.instance.follow_ups:
            task = incident_card(attempt, task, is_judged=self._checks.is_judged)
        run = self._checks.running
        if run is not None and run.purpose is Purpose.VERDICT:
            goals = [_interim_goal(goal, run) for goal in task["goals"]]
            return {**task, "goals": goals, "solved": False, "problems": [], "is_checking": True}
        if result is not None:
            task["scores"] = _scores(len(task["goals"]), result)
            task["points"] = points_text(attempt.instance, result)
        return task

    def _task(self, result: TaskResult | None) -> GoalsCard:
        attempt = self._attempt
        task = attempt.task
        instance = attempt.instance
        run = self._checks.running
        is_solved = result is not None and result.complete
        shows_problems = result is not None and (self._checks.shows_feedback or is_solved)
        problems = self._checks.problems if shows_problems else []
        saved = "**Solved.** Your progress is saved."
        if task.policy.has_notebook and attempt.variant.seed != SELF_STUDY:
            saved += " If this is assigned work, you must still hand it in."
        return {
            "id": attempt.key,
            "title": task.title,
            "text": instance.text,
            "has_own_text": attempt.variant.seed != SELF_STUDY and not task.policy.has_notebook,
            "rules": instance.text.removeprefix(task.definition(attempt.variant)["task"].strip()).strip(),
            "goals": self._goals(result),
            "subject": _subject(attempt),
            "solved": is_solved,
            "is_searching": run is not None and run.purpose is Purpose.DIAGNOSIS,
            "success": task.definition(attempt.variant).get("takeaway") or saved,
            "problems": [{"heading": problem.heading, "text": problem.text} for problem in problems],
            "warnings": _warnings(attempt),
            "hints": _hints(attempt),
            "has_hint": bool(attempt.hints.left),
            "can_show_fix": attempt.offers_fix,
            "retake": attempt.retake,
            "can_show_solution": attempt.offers_solution,
            "solution": self._solution,
        }

    def _goals(self, result: TaskResult | None) -> list[CardGoal]:
        """Return the goals with their feedback, their tests and their options."""
        instance = self._attempt.instance
        run = self._checks.running
        views = goals_of(instance, result, has_feedback=self._checks.shows_feedback)
        goals = [_goal_message(view, self._fix) for view in views]
        for goal, check in zip(goals, instance.goals, strict=False):
            if run and goal["verdict"] == "failed" and (observed := run.observations.get(goal["id"])):
                goal["feedback"] = (*goal["feedback"], observed)
            if is_added_goal(check.id):
                goal["is_folded"] = result is None or goal["verdict"] not in ("failed", "open")
            if check.test and goal["id"] == check.id:
                goal["test"] = check.test
            if check.question:
                goal["options"] = [{"name": option.name, "label": option.text} for option in check.options]
                goal["chosen"] = self._attempt.session.choices.get(check.id)
        return goals

    def _finale_card(self, task: GoalsCard, finale: Finale) -> GoalsCard:
        """Return one goal for each drill. Other goals appear only if they fail."""
        drills = finale.goal_ids.values()
        goals = [goal for goal in task["goals"] if goal["id"] in drills or goal["verdict"] == "failed"]
        return {
            **task,
            "goals": goals,
            "status": finale.progress if self._checks.running else "",
            "subject": _FILES_COUNT,
            "export_label": f"Download your {finale.play.subject}",
        }


def _scores(goal_count: int, result: TaskResult) -> list[list[str]]:
    """Return the score for any frame, by the number of goals that it shows and then by the number that it ticks."""
    scores = []
    for total in range(goal_count + 1):
        scores.append([score_text(passed, total, result) for passed in range(total + 1)])
    return scores


def _interim_goal(goal: CardGoal, run: CheckRun) -> CardGoal:
    """Return a goal during a check. A failure is final only at the end, because a later run of the goals may pass."""
    if goal["verdict"] == "hidden" or goal.get("is_follow_up"):
        return goal
    verdict = "passed" if run.verdicts.get(goal["id"], goal["verdict"]) == "passed" else "testing"
    return {**goal, "verdict": verdict, "feedback": (), "diagnosis": None}


def _goal_message(goal: GoalView, revealed: Diagnosis | None) -> CardGoal:
    message: CardGoal = {
        "id": goal.id,
        "text": goal.text,
        "verdict": goal.verdict,
        "feedback": goal.feedback,
        "diagnosis": None,
    }
    if (diagnosis := goal.diagnosis) is not None:
        if revealed is not None and revealed.remedy == diagnosis.fix:
            diagnosis = diagnosis.with_fix()
        message["diagnosis"] = {
            "observed": diagnosis.observed,
            "listing": diagnosis.listing,
            "folds_listing": diagnosis.folds_listing,
            "explanation": diagnosis.explanation,
            "place": diagnosis.place,
            "file": diagnosis.file,
            "line": diagnosis.line,
            "quoted": "" if diagnosis.starts_with_diff else diagnosis.quoted,
            # The text of a whole file stays in the kernel.
            "remedy": [step.listing or str(step) for step in diagnosis.remedy],
            "has_fix": bool(diagnosis.fix),
            "steps": diagnosis.steps,
        }
    return message


def _subject(attempt: Attempt) -> str:
    """Say what the goals check, if that is not the cluster."""
    task = attempt.task
    if task.project:
        return _MILESTONE_SUBJECT
    files = [part.file_name for part in task.parts if part.file_name and not part.is_about_cluster]
    return " ".join(f"The goals check the file `{name}`, as it is in the editor." for name in files)


def _hints(attempt: Attempt) -> list[CardHint]:
    hints: list[CardHint] = []
    latest = attempt.setting("revealed", list)[-1:]
    for hint in attempt.hints.shown:
        goal = EARLIER if hint.goal.id.startswith(EARLIER) else hint.goal.id
        hints.append({"goal": goal, "title": hint.title, "text": hint.text, "is_latest": hint.key in latest})
    return hints


def _warnings(attempt: Attempt) -> list[CardWarning]:
    return [
        {"text": violation.sentence, "step": attempt.session.step_of(violation) and violation.step}
        for violation in attempt.session.violations
    ]


def _exam(attempt: Attempt) -> ExamCard:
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
        "warnings": [] if is_finished else _warnings(attempt),
        "exam": {
            "introduction": f"{task.definition(attempt.variant)['task']}\n\n{rules}",
            "minutes": task.minutes,
            "started": attempt.setting("started", int),
            "flags": [goal.id for goal in attempt.instance.goals if goal.id in attempt.setting("flags", list)],
            "finished": is_finished,
            "review": _review(attempt) if is_finished else "",
        },
    }


def _review(attempt: Attempt) -> str:
    if not isinstance(attempt.task, Incident):
        return "<p><strong>Finished.</strong> Choose Hand in, and submit the file to your instructor.</p>"
    return exam_review(attempt, attempt.task)
