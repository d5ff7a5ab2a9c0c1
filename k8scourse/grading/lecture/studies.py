"""What a sandboxed worker can be asked about a learner's work. The questions and the replies are JSON."""

import json
import time
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from k8scourse.authoring.misconceptions import known_result
from k8scourse.checking.checker import log_of
from k8scourse.checking.objects import stored_objects
from k8scourse.grading.lecture.example import authors_example, build_example
from k8scourse.grading.lecture.history import History, Log, read_history
from k8scourse.grading.lecture.invented_names import InventedNames
from k8scourse.grading.lecture.mistakes import Mistake, TooLongError, WorkState, replayed
from k8scourse.grading.lecture.names import NameFilter, given_text
from k8scourse.session.actions import Action, ActionError
from k8scourse.simulation.engine import gc_paused
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant


@gc_paused()
def study(task: Task, variant: Variant, question: Mapping[str, Any], content: bytes) -> dict[str, Any]:
    """Answer a question, which may be about the *content* of a log file. The reply also has its CPU `seconds`.

    | Question | Reply |
    |---|---|
    | `is_solved` | The `History` in the file |
    | `answers` | The history of an answer that has no log, which is only its final state |
    | `log`, and optionally `confirm` | The `mistakes` or only that one, the goals `met`, the `distance` to a solution |
    | `log`, `later`, `key`, `names`, `has_pictures` | The `example`, or None if it needs a name |
    | `wrong_answer`, `has_pictures` | The `example` of the task's wrong answer at that position |
    """
    # The whole class shares these results, so they do not count against one learner's time.
    for position in range(len(task.solution.wrong) if task.solution and "log" in question else 0):
        known_result(task, SELF_STUDY, position, cache=None)
    start = time.thread_time()
    reply = _reply(task, variant, question, content)
    return {**reply, "seconds": time.thread_time() - start}


def _reply(task: Task, variant: Variant, question: Mapping[str, Any], content: bytes) -> dict[str, Any]:
    try:
        match question:
            case {"is_solved": is_solved}:
                return {**read_history(content, task, is_solved=is_solved)}
            case {"answers": answers}:
                log = [action.to_json() for action in log_of(task, variant, answers)]
                return {**History(checked=[log], solved=None, help="")}
            case {"wrong_answer": position, "has_pictures": has_pictures}:
                return {"example": authors_example(task, variant, position, has_pictures=has_pictures)}
            case {"key": key, "log": log, "later": later, "names": names, "has_pictures": has_pictures}:
                nameless = _without_names(task, variant, [_actions(log), _actions(later)], names)
                return {"example": build_example(task, variant, key, *nameless, has_pictures=has_pictures)}
        return _mistakes(task, variant, _actions(question["log"]), question.get("confirm"))
    except (ActionError, TooLongError) as error:
        return {"error": str(error)}


def _actions(log: Log) -> list[Action]:
    return list(map(Action.from_json, log))


def _mistakes(task: Task, variant: Variant, log: Sequence[Action], tentative_key: str | None) -> dict[str, Any]:
    state = WorkState(replayed(task, variant, log))
    mistakes = state.mistakes
    if tentative_key:
        mistakes = list(filter(None, (state.confirm(one) for one in mistakes if one.key == tentative_key)))
    mistakes = without_invented_names(task, variant, log, mistakes)
    met = [goal.id for goal in state.evaluation.goals if goal.verdict == "passed"]
    return {"mistakes": mistakes, "met": met, "distance": state.distance}


def without_invented_names(
    task: Task, variant: Variant, log: Sequence[Action], mistakes: Sequence[Mistake]
) -> list[Mistake]:
    """Replace the names that the learner has made up in the texts of their mistakes, which become headlines."""
    if all(one.misconception or not one.text for one in mistakes):
        return list(mistakes)
    invented = InventedNames(log, partial(_known_text, task, variant))
    return [one if one.misconception else one._replace(text=invented.rename(one.text)) for one in mistakes]


def _without_names(
    task: Task, variant: Variant, logs: Sequence[Sequence[Action]], names: Sequence[str]
) -> list[list[Action]]:
    """Rename what the learner has typed, so that no output and no picture of its replay can have a name."""
    class_names = NameFilter(names, given_text(task, variant))
    invented = InventedNames([action for log in logs for action in log], partial(_known_text, task, variant))

    def renamed(action: Action) -> Action:
        if action.kind == "choose":
            return action
        text, target = (class_names.rename(invented.rename(one)) for one in (action.text, action.target))
        return action._replace(text=text, target=target)

    return [list(map(renamed, log)) for log in logs]


def _known_text(task: Task, variant: Variant) -> str:
    """Return what a learner can read in a task and in its cluster, and the wrong answers that its author foresaw."""
    objects = stored_objects(replayed(task, variant, ()).cluster)
    foreseen = [known.answer for known in task.solution.wrong] if task.solution else []
    text = json.dumps([objects, foreseen], default=str, ensure_ascii=False).replace("\\n", " ")
    return f"{given_text(task, variant)} {text}"
