"""The lines of a task's file that would settle an error of validation."""

import json

import yaml

from k8scourse.checking.result import TaskResult
from k8scourse.tasks.variants import Variant, escape_variables, substitute_variables, without_variant


def if_correct(change: str, variant: Variant) -> str:
    """Return the end of an error about a mutant, with the entry that accepts it in every variant."""
    pattern = without_variant(escape_variables(change), variant)
    try:
        is_same = substitute_variables(pattern, variant.values) == change
    except LookupError:
        is_same = False
    quoted = json.dumps(pattern if is_same else escape_variables(change), ensure_ascii=False)
    entry = f"- {{mutation: {quoted}, reason: Why it is correct.}}"
    return f". If it is correct too, add:\nequivalent_mutants:\n{entry}"


def limit_lines(result: TaskResult) -> str:
    """Return an entry of `rules.limits` for each unforeseen change of an answer, after a colon."""
    entries = dict.fromkeys(note.exemption for note in result.notes if note.exemption)
    limits = [{"says": "The words of your task", **yaml.safe_load(entry)} for entry in entries]
    lines = [
        f"\n- {yaml.safe_dump(limit, default_flow_style=True, sort_keys=False, width=1000).strip()}" for limit in limits
    ]
    return ":" + "".join(lines) if lines else ""
