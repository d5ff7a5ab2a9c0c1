"""Validates an experiment: every setting of its controls, its wrong answers, and the mutants of a winning file."""

from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from k8scourse.authoring.harmful_mutants import wider_mutants
from k8scourse.authoring.mutants import mutants_of
from k8scourse.authoring.validation import ValidationReport
from k8scourse.checking.starting_state import BrokenTaskError
from k8scourse.course.experiments.controlled_file import Setting
from k8scourse.course.experiments.experiment import Experiment, Try
from k8scourse.host.encoding import read_text
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.tasks.model import AnswerPart, Task
from k8scourse.tasks.solution import goal_ids
from k8scourse.tasks.variants import SELF_STUDY

_ANSWERS = {True: "yes", False: "no", None: "not tested"}


def validate_experiment(task: Task, *, is_quick: bool = False) -> ValidationReport:
    """Return the errors of an experiment, and notes for the author to read. With *is_quick*, no mutants are played."""
    report = ValidationReport(task.id, 1)
    try:
        experiment = Experiment(task)
        tries = {setting: experiment.judge(text, is_edited=False) for setting, text in experiment.file.texts.items()}
        report.errors += _setting_errors(experiment, tries)
        report.errors += _reason_errors(experiment, tries)
    except (ValueError, BrokenTaskError) as error:
        report.errors.append(f"{task.file.name}: {error}")
        return report
    if not all("yes_with" in question.content for question in experiment.questions):
        report.notes += [f"{_name(experiment, setting)}: {_summary(result)}" for setting, result in tries.items()]
    winning = next((experiment.text_with(setting) for setting, result in tries.items() if result.is_won), None)
    if winning is None:
        report.errors.append("no setting answers every question with yes; correct a test, or add an option")
        return report
    content = read_documents(read_text(Path(task.file.name)))[0].value  # A Task has no answers.
    report.errors += _answer_errors(experiment, winning, content)
    if not is_quick:
        _play_mutants(experiment, winning, content.get("equivalent_mutants", ()), report)
    return report


def _name(experiment: Experiment, setting: Setting) -> str:
    chosen = zip(experiment.controls, setting, strict=True)
    return "; ".join(f"{control.label} = {control.labels[option]}" for control, option in chosen)


def _summary(result: Try) -> str:
    return ", ".join(_ANSWERS[outcome.is_met] for outcome in result.outcomes) or f"rejected ({result.problem})"


def _setting_errors(experiment: Experiment, tries: Mapping[Setting, Try]) -> Iterator[str]:
    for setting, result in tries.items():
        if result.problem:
            yield f"{_name(experiment, setting)}: {result.problem}"
        for question, outcome in zip(experiment.questions, result.outcomes, strict=False):
            expected = bool(outcome.is_met)
            if "yes_with" in question.content:
                expected = _is_listed(experiment, setting, question.content["yes_with"])
            if _is_listed(experiment, setting, question.content.get("not_tested_with", ())):
                expected = None
            if outcome.is_met != expected:
                key = "not_tested_with" if None in (expected, outcome.is_met) else "yes_with"
                yield (
                    f'{_name(experiment, setting)}: "{question.goal.text}" gets {_ANSWERS[outcome.is_met]} '
                    f"({outcome.sentence}); correct its test or its `{key}`"
                )
    for index, question in enumerate(experiment.questions):
        if len({result.outcomes[index].is_met for result in tries.values() if result.outcomes}) == 1:
            yield f'no control changes the answer to "{question.goal.text}"; correct its test, or add an option'


def _is_listed(experiment: Experiment, setting: Setting, entries: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether a setting has the options of any entry. Raises ValueError for an unknown name."""
    return any(experiment.file.has_options(setting, entry) for entry in entries)


def _reason_errors(experiment: Experiment, tries: Mapping[Setting, Try]) -> Iterator[str]:
    """Yield each of the `reasons_by_setting` that nobody would read, or that would stand beside different answers."""
    for index, question in enumerate(experiment.questions):
        answers: dict[str, set[bool | None]] = {}
        for setting, result in tries.items():
            if result.outcomes:
                answers.setdefault(experiment.reason_for(question, setting), set()).add(result.outcomes[index].is_met)
        for reason in question.content.get("reasons_by_setting", ()):
            if reason["text"] not in answers:
                yield f'no setting gets the reason "{reason["text"]}"; move it before the others, or remove it'
            elif len(answers[reason["text"]]) > 1:
                yield f'settings with different answers get the reason "{reason["text"]}"; correct its `with`'


def _answer_errors(experiment: Experiment, winning: str, content: Mapping[str, Any]) -> Iterator[str]:
    for key in ("alternatives", "wrong_answers"):
        for index, entry in enumerate(content.get(key, [])):
            old, new = entry.get("replace", ("", ""))
            if old not in winning:
                yield f"{key}[{index}].replace: its text is not in the first winning setting, which is:\n{winning}"
                continue
            result = experiment.judge(entry.get("answer") or winning.replace(old, new) + entry.get("append", ""))
            if result.is_won != (key == "alternatives") or not _fails_as_stated(experiment, result, entry):
                yield f"{key}[{index}] gets: {_summary(result)}; correct the entry or the tests"


def _fails_as_stated(experiment: Experiment, result: Try, entry: Mapping[str, Any]) -> bool:
    if entry.get("fails") == "rejected" or result.problem:
        return entry.get("fails") == "rejected" and bool(result.problem)
    if not entry.keys() & {"fails", "not_tested"}:
        return True
    goals = experiment.task.raw["goals"]
    failing = entry.get("fails", ())
    expected: dict[str, bool | None] = {goal.id: True for goal in experiment.instance.goals}
    expected |= dict.fromkeys(goal_ids(goals, [failing] if isinstance(failing, str) else failing), False)
    expected |= dict.fromkeys(goal_ids(goals, entry.get("not_tested", ())))
    return [outcome.is_met for outcome in result.outcomes] == list(expected.values())


def _play_mutants(
    experiment: Experiment, winning: str, equivalent: Sequence[Mapping[str, str]], report: ValidationReport
) -> None:
    """Report a file that grants more and still wins as an error. List the other mutants that win."""
    if experiment.file.is_manifest:
        part = AnswerPart("", "manifest")
    else:
        part = AnswerPart("", "shell" if experiment.path.endswith(".sh") else "dockerfile")
    wider = list(wider_mutants(winning)) if experiment.file.is_manifest else []
    for mutant in (*wider, *mutants_of(experiment.task, experiment.task.variant(SELF_STUDY), part, winning)):
        is_known = any(fnmatchcase(mutant.change, entry["mutation"].replace("[", "[[]")) for entry in equivalent)
        if is_known or not experiment.judge(mutant.text).is_won:
            continue
        if mutant in wider:
            report.errors.append(f'"{mutant.change}" still wins; test the whole claim, or add it to equivalent_mutants')
        else:
            report.notes.append(f"this change still wins, which is fine if it is harmless: {mutant.title}")
