"""Turns an evaluation into a result that points to the lines of the learner's own text. It changes no score."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Any

from k8scourse import __version__
from k8scourse.analysis.manifests.schema_errors import field_error
from k8scourse.analysis.manifests.yaml_text import with_documents
from k8scourse.api import Cluster
from k8scourse.checking.answer_log import ParsedAnswer, TypedCommand, TypedManifest
from k8scourse.checking.objects import documents_of, is_object, object_id
from k8scourse.checking.result import (
    AnswerProblem,
    Diagnosis,
    Evaluation,
    GoalResult,
    ProblemKind,
    RemedyStep,
    TaskResult,
)
from k8scourse.checking.rules.exemptions import allow_entry
from k8scourse.checking.rules.footprint import Violation
from k8scourse.checking.starting_state import starting_state
from k8scourse.cluster.manifests import items_of
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.error_locations import invalid_fields, position_of
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, Path, format_path, get_path, parse_path
from k8scourse.kube.machinery.yaml import Document
from k8scourse.session.actions import Action
from k8scourse.tasks.model import Goal, Task
from k8scourse.tasks.variants import Variant

MAX_NOTES = 5
"""The maximum number of notes of each kind."""
MAX_ERROR_LENGTH = 8000
"""The maximum number of characters of a failed command's output that feedback includes."""
MAX_QUOTE_LENGTH = 120

_PATCH_LISTING = re.compile(r'error when applying patch:\n.*\nto:\n.*\n.*\nfor: "[^"]*": ')
"""kubectl prints the whole patch before the reason for which it was rejected."""


def violation_note(violation: Violation) -> AnswerProblem:
    """Return the note that reports a violation."""
    without_penalty: ProblemKind = "unforeseen" if violation.is_unforeseen else "remark"
    return AnswerProblem(
        "rule violation" if violation.costs_points else without_penalty,
        violation.sentence,
        exemption=allow_entry(violation),
        step=violation.step,
        source=violation.subject,
        fields=(format_path(violation.path),),
        rule=violation.rule,
    )


def failed_command(output: Output, step: int) -> AnswerProblem:
    """Return the note that reports a failed command."""
    # kubectl's own positions are left out, because they refer to the normalized answer.
    text = "\n".join(failure.message for failure in output.failures).strip() or output.stderr.strip()
    text = _PATCH_LISTING.sub("", text)
    if len(text) > MAX_ERROR_LENGTH:
        text = f"…{text[-MAX_ERROR_LENGTH:]}"
    if not output.failures:
        return AnswerProblem("rejected", text, step=step)
    return AnswerProblem("rejected", text, step=step, source=output.failures[0].name, fields=output.failures[0].fields)


def located_result(
    task: Task, variant: Variant, answers: Mapping[str, str], parsed: ParsedAnswer, evaluation: Evaluation
) -> TaskResult:
    """Return the result for an answer, given its text, its entries and their evaluation."""
    notes: list[AnswerProblem] = []
    for note in (*parsed.notes, *evaluation.notes):
        similar = [other for other in notes if (other.kind, other.case) == (note.kind, note.case)]
        is_repeated = bool(note.rule) and note.text in (other.text for other in similar)
        if len(similar) < MAX_NOTES and not is_repeated:
            notes.append(_quoting(answers, _located_note(task, variant, parsed, note)))
    goals = []
    for goal, result in zip(task.instance(variant).goals, evaluation.goals, strict=True):
        located = _located_goal(parsed, notes, goal, replace(result, text=goal.title or goal.text))
        if located.diagnosis is not None:
            diagnosis = _located_diagnosis(task, answers, parsed, located.diagnosis)
            steps = tuple(_in_typed_layout(task, answers, parsed, step) for step in diagnosis.remedy)
            located = replace(located, diagnosis=replace(diagnosis, remedy=steps))
        goals.append(_quoting(answers, located))
    problem = evaluation.problem or _main_problem(parsed, evaluation, notes)
    return TaskResult(
        task=task.id,
        version=task.version,
        variant=variant.seed,
        simulator=__version__,
        goals=tuple(goals),
        problem=problem and _quoting(answers, problem),
        notes=tuple(note for note in notes if note is not problem),
        values=variant.values,
        title=task.title,
        penalty_share=task.penalty,
    )


def _main_problem(parsed: ParsedAnswer, evaluation: Evaluation, notes: Sequence[AnswerProblem]) -> AnswerProblem | None:
    """Return the note that explains a result better than its goals do, if there is one."""
    for note in notes:
        # What is not simulated matters only if it may have cost points. The grade is then pending.
        if note.kind == "not simulated" and any(goal.verdict == "failed" for goal in evaluation.goals):
            return note
    manifests = [entry.part.name for entry in parsed.entries if isinstance(entry, TypedManifest)]
    for note in notes:
        if note.kind in ("unreadable", "rejected") and note.part in manifests and not evaluation.earned:
            return note
    return None


def _quoting[Located: (AnswerProblem, GoalResult)](answers: Mapping[str, str], located: Located) -> Located:
    if located.line is None:
        return located
    return replace(located, quoted=_line_text(answers.get(located.part, ""), located.line))


def _line_text(text: str, line: int) -> str:
    return "".join(text.splitlines()[line - 1 : line]).strip()[:MAX_QUOTE_LENGTH]


def _located_note(task: Task, variant: Variant, parsed: ParsedAnswer, note: AnswerProblem) -> AnswerProblem:
    if note.step is not None:
        part, line = parsed.origins[note.step]
        note = replace(note, part=part, line=line)
    if note.kind == "rejected" and note.part in parsed.documents:
        cluster = starting_state(task, task.instance(variant)).cluster
        line, remedy = _rejected_line(cluster, parsed.documents[note.part], note)
        return replace(note, line=line, remedy=remedy)
    if note.line is None and note.fields and (place := _field_line(parsed, note.source, note.fields[0])):
        return replace(note, part=place[0], line=place[1])
    return note


def _located_goal(parsed: ParsedAnswer, notes: Sequence[AnswerProblem], goal: Goal, result: GoalResult) -> GoalResult:
    """Add the line of the chosen option, of the field that a failed goal refers to, or of a failed command."""
    for entry, (part, line) in zip(parsed.entries, parsed.origins, strict=True):
        if isinstance(entry, Action) and entry.kind == "choose" and entry.target == goal.id:
            return replace(result, part=part, line=line)
    if result.verdict != "failed":
        return result
    if (goal.field or result.field) and (place := _field_line(parsed, result.source, result.field, goal.field)):
        return replace(result, part=place[0], line=place[1])
    for note in notes:
        if note.kind in ("rejected", "missing"):
            return replace(result, part=note.part, line=note.line)
    return result


def _located_diagnosis(task: Task, answers: Mapping[str, str], parsed: ParsedAnswer, diagnosis: Diagnosis) -> Diagnosis:
    """Point to the text of a typed manifest, which was replayed without its comments and layout, or of a script."""
    if diagnosis.quoted and not diagnosis.file:
        return replace(diagnosis, line=_command_line(parsed, diagnosis.quoted))
    if not any(part.file_name == diagnosis.file and part.name in parsed.documents for part in task.parts):
        return diagnosis
    if (place := _field_line(parsed, diagnosis.source, diagnosis.field)) is None:
        return replace(diagnosis, line=None, last_line=None, quoted="")
    part, line = place
    if diagnosis.last_line:
        return replace(diagnosis, line=line, last_line=_block_end(answers[part], line))
    return replace(diagnosis, line=line, quoted=_line_text(answers[part], line))


def _in_typed_layout(task: Task, answers: Mapping[str, str], parsed: ParsedAnswer, step: RemedyStep) -> RemedyStep:
    """Return an edit of a replayed manifest as an edit of the text that the learner has typed."""
    for part in task.parts:
        if step.kind == "edit" and part.file_name == step.file and part.name in parsed.documents:
            typed = answers[part.name]
            values = [document.value for document in documents_of(step.text)]
            return replace(step, previous=typed, text=with_documents(typed, values))
    return step


def _block_end(text: str, first: int) -> int:
    """Return the last line of the YAML block that begins at a line."""
    lines = text.splitlines()
    margin = len(lines[first - 1]) - len(lines[first - 1].lstrip())
    inner = list(takewhile(lambda line: line.startswith(" " * (margin + 1)), lines[first:]))
    return first + len(inner)


def _command_line(parsed: ParsedAnswer, quoted: str) -> int | None:
    """Return the line of the command that begins with a quotation, if an answer's only script has exactly one."""
    parts = set()
    lines = []
    for entry, (part, line) in zip(parsed.entries, parsed.origins, strict=True):
        parts.add(part)
        if isinstance(entry, TypedCommand) and " ".join(entry.text.split()).startswith(quoted.removesuffix("…")):
            lines.append(line)
    return lines[0] if len(lines) == len(parts) == 1 else None


def _field_line(parsed: ParsedAnswer, source: str, field: str, fallback: str = "") -> tuple[str, int] | None:
    """Return the part and line of *field* in the object *source*, or else of the best match for *fallback*."""
    named = None
    best = None
    best_depth = -1
    for part, documents in parsed.documents.items():
        for document in documents:
            for index, obj in enumerate(items_of(document.value)):
                is_source = is_object(obj) and object_id(obj) == source
                path = _path(field if is_source and field else fallback)
                within = () if obj is document.value else ("items", index)
                place = part, document.positions.nearest((*within, *path)).line
                if is_source:
                    named = place  # A later document replaces an earlier one with the same name.
                elif fallback and _existing_depth(obj, path) > best_depth:
                    best = place
                    best_depth = _existing_depth(obj, path)
    return named or best


def _path(text: str) -> Path:
    try:
        return parse_path(text)
    except FieldPathError:
        return ()


def _existing_depth(obj: Any, path: Path) -> int:
    return sum(get_path(obj, path[:length]) is not MISSING for length in range(1, len(path) + 1))


def _rejected_line(cluster: Cluster, documents: Sequence[Document], note: AnswerProblem) -> tuple[int, str]:
    """Return the line of the field that the API server rejected, and a remedy."""
    for document in documents:
        if (error := field_error(cluster, document.value)) is not None:
            return document.positions.nearest(error.path).line, error.text

    def depth(document: Document) -> int:
        errors = invalid_fields(document.value, note.text, note.fields)
        return sum(_existing_depth(document.value, error.path) for error in errors)

    # A decoding error has no name, and a Deployment and its Service often share one.
    named = [document for document in documents if get_path(document.value, "metadata.name") == note.source]
    document = max(named or documents, key=depth)
    errors = invalid_fields(document.value, note.text, note.fields)
    if not errors:
        return document.line, ""
    first = next((error for error in errors if error.name), errors[0])
    return position_of(document.positions, first.path, name=first.name).line, ""
