"""What the card of an incident has besides its goals: the reports, the questions after the repair, and the debrief."""

from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.help.debrief import debriefs_of, distraction_note, own_commands
from k8scourse.course.help.goals import goals_of
from k8scourse.messages.task import CardDebrief, CardGoal, GoalsCard
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.views.drawing.markup import Html, element, fragment, prose

_OWN_SHOP = "This is your shop on a test cluster. Nothing here changes the files of your milestones."
_REFERENCE_SHOP = "This is the reference shop."


def incident_card(attempt: Attempt, task: GoalsCard, *, is_judged: bool) -> GoalsCard:
    """Return a task's card with the changes for an incident.

    Args:
        attempt: The work on an incident.
        task: Its card, with all goals.
        is_judged: Whether the latest result is that of the present work.
    """
    is_solved = attempt.result is not None and attempt.result.complete
    return {
        **task,
        "reports": attempt.instance.reports,
        "goals": [
            *map(_without_early_test, task["goals"][: -len(attempt.instance.follow_ups)]),
            *_questions(attempt, is_judged),
        ],
        "subject": _OWN_SHOP if attempt.draw and attempt.draw.files else _REFERENCE_SHOP,
        "success": "**Solved.** This is what happened.",
        "debrief": _debrief(attempt) if is_solved else None,
    }


def _without_early_test(goal: CardGoal) -> CardGoal:
    """Withhold the test for workarounds until the symptom is gone, because its failure would say where to look."""
    return {**goal, "test": ""} if goal["verdict"] == "waiting" else goal


def _questions(attempt: Attempt, is_judged: bool) -> list[CardGoal]:
    """Return the questions that the learner has reached. The others do not leave the kernel."""
    views = {view.id: view for view in goals_of(attempt.instance, attempt.result, has_feedback=True)}
    choices = attempt.session.choices
    done = {name for name, view in views.items() if view.verdict == "passed"}
    done |= {name for name in choices if views.get(name) and views[name].verdict == "hidden"}
    questions: list[CardGoal] = []
    for goal in attempt.instance.follow_ups:
        if not (attempt.is_repaired and done.issuperset(goal.after)):
            break
        view = views[goal.id]
        question: CardGoal = {
            "id": view.id,
            "text": view.text,
            "verdict": view.verdict,
            "feedback": view.feedback,
            "diagnosis": None,
            "chosen": choices.get(goal.id),
            "is_follow_up": True,
        }
        question["options"] = [{"name": option.name, "label": option.text} for option in goal.options]
        if goal.id not in choices:
            question["feedback"] = ()
        elif not is_judged and view.verdict not in ("passed", "hidden"):
            question = {**question, "verdict": "testing", "feedback": ()}
        questions.append(question)
    return questions


def _debrief(attempt: Attempt) -> CardDebrief | None:
    incident = attempt.task
    if not isinstance(incident, Incident):
        return None  # A handout has no answers. The instructor's report has them.
    return {
        "faults": [
            {
                "chain": fault.chain,
                "commands": fault.commands,
                "repair": fault.repair,
                "lesson": fault.lesson,
                "path": fault.path,
            }
            for fault in debriefs_of(incident, attempt.variant.seed)
        ],
        "distraction": distraction_note(incident),
        "own_commands": own_commands(attempt.session),
    }


def exam_review(attempt: Attempt, incident: Incident) -> Html:
    """Render the score of a practice exam, and for each fault its cause, its evidence, its repair and its lesson."""
    result = attempt.result or attempt.check()
    items = []
    debriefs = debriefs_of(incident, attempt.variant.seed)
    faults = incident.faults(attempt.variant)
    for goal, outcome, fault, debrief in zip(attempt.instance.goals, result.goals, faults, debriefs, strict=True):
        title = f"{'✔' if outcome.verdict == 'passed' else '✘'} {goal.title}: {outcome.earned} of {outcome.points}"
        commands = ["# Diagnose", *(command for command, _ in debrief.commands), "# Repair", debrief.repair]
        items.append(
            element(
                "details",
                element("summary", title),
                element("p", prose(fault.cause)),
                element("pre", "\n".join(commands)),
                element("p", f'See the lesson "{debrief.lesson}".'),
            )
        )
    problems = [element("pre", problem.text) for problem in (result.problem, *result.notes) if problem]
    return fragment(element("p", element("strong", f"{result.earned} of {result.points} points")), problems, items)
