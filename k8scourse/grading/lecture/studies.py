"""What a sandboxed worker can be asked about a learner's work. The questions and the replies are JSON."""

import json
import time
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from k8scourse.checking.checker import check_answer, explainer_of, log_of
from k8scourse.checking.objects import stored_objects
from k8scourse.grading.lecture.example import Example, build_example
from k8scourse.grading.lecture.history import History, Log, read_history
from k8scourse.grading.lecture.invented_names import InventedNames
from k8scourse.grading.lecture.mistakes import Mistake, TooLongError, mistakes_of, replayed
from k8scourse.grading.lecture.names import NameFilter, given_text
from k8scourse.session.actions import Action, ActionError
from k8scourse.simulation.engine import gc_paused
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import WrongAnswer
from k8scourse.tasks.variants import Variant, substitute_variables


@gc_paused()
def study(task: Task, variant: Variant, question: Mapping[str, Any], content: bytes) -> dict[str, Any]:
    """Answer a question, which may be about the *content* of a log file. The reply also has its CPU `seconds`.

    | Question | Reply |
    |---|---|
    | `is_solved` | The `History` in the file |
    | `answers` | The history of an answer that has no log, which is only its final state |
    | `log` | The `mistakes` that Check has shown, and the goals that are `met` |
    | `log`, `text` | The `text` without the names that the learner has made up |
    | `log`, `key`, `names` | The `example`, or None if it needs a name |
    | `wrong_answer` | The `key` of the first mistake in the task's wrong answer at that position |
    | `wrong_answer`, `key` | Its `example` |
    """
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
            case {"wrong_answer": position, "key": key}:
                return {"example": _authors_example(task, variant, wrong_answers(task)[position], key)}
            case {"wrong_answer": position}:
                answers = as_answers(task, wrong_answers(task)[position].answer, variant)
                mistakes = mistakes_of(check_answer(task, variant, answers, compares=True))
                return {"key": mistakes[0].key if mistakes else ""}
            case {"log": log, "key": key, "names": names}:
                nameless = _without_names(task, variant, _actions(log), names)
                return {"example": build_example(replayed(task, variant, nameless), key)}
            case {"log": log, "text": text}:
                return {"text": _invented_names(task, variant, _actions(log)).rename(text)}
        return _at_check(task, variant, _actions(question["log"]))
    except (ActionError, TooLongError) as error:
        return {"error": str(error)}


def wrong_answers(task: Task) -> Sequence[WrongAnswer]:
    """Return the wrong answers that a task's author has written."""
    return task.solution.wrong if task.solution else ()


def _actions(log: Log) -> list[Action]:
    return list(map(Action.from_json, log))


def _at_check(task: Task, variant: Variant, log: Sequence[Action]) -> dict[str, Any]:
    explainer = explainer_of(replayed(task, variant, log))
    # Check explains one goal at a time. In work that goes on, the later ones are only waiting for their turn.
    waiting = [] if task.policy.has_independent_goals else list(explainer.cases)[1:]
    mistakes: list[Mistake] = [one for one in mistakes_of(explainer.compared) if one.goal not in waiting]
    met = [goal.id for goal in explainer.evaluation.goals if goal.verdict == "passed"]
    return {"mistakes": mistakes, "met": met}


def _authors_example(task: Task, variant: Variant, wrong: WrongAnswer, key: str) -> Example | None:
    log = log_of(task, variant, as_answers(task, wrong.answer, variant))
    example = build_example(replayed(task, variant, log), key)
    if example:
        example["belief"] = substitute_variables(wrong.misconception, variant.values)
        if wrong.outcome:
            example["evidence"].append(substitute_variables(wrong.outcome, variant.values))
    return example


def _without_names(task: Task, variant: Variant, log: Sequence[Action], names: Sequence[str]) -> list[Action]:
    """Rename what the learner has typed, so that no output of its replay can have a name."""
    class_names = NameFilter(names, given_text(task, variant))
    invented = _invented_names(task, variant, log)

    def renamed(action: Action) -> Action:
        if action.kind == "choose":
            return action
        text, target = (class_names.rename(invented.rename(one)) for one in (action.text, action.target))
        return action._replace(text=text, target=target)

    return list(map(renamed, log))


def _invented_names(task: Task, variant: Variant, log: Sequence[Action]) -> InventedNames:
    return InventedNames(log, partial(_known_text, task, variant))


def _known_text(task: Task, variant: Variant) -> str:
    """Return what a learner can read in a task and in its cluster, and the wrong answers that its author foresaw."""
    objects = stored_objects(replayed(task, variant, ()).cluster)
    foreseen = [known.answer for known in wrong_answers(task)]
    text = json.dumps([objects, foreseen], default=str, ensure_ascii=False).replace("\\n", " ")
    return f"{given_text(task, variant)} {text}"
