"""What an author may leave out of exercise.yaml and solution.yaml."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.scenario.diagnostics import Violation

_ANSWER_LISTS = ("alternatives", "wrong_answers")


def with_defaults(task: Mapping[str, Any]) -> dict[str, Any]:
    """Return the content of an exercise.yaml with every optional key."""
    checks = [
        {**check, **{key: value for key, value in _check_defaults(check).items() if key not in check}}
        for check in task["checks"]
    ]
    defaults = {"objectives": [task["title"]], "hints": [], "points": sum(check["points"] for check in checks)}
    return {**task, "checks": checks, **{key: value for key, value in defaults.items() if key not in task}}


def _check_defaults(check: Mapping[str, Any]) -> dict[str, Any]:
    return {"success_message": check.get("goal", "Correct."), "failure_message": "This goal is not met."}


def answer_of(entry: Mapping[str, Any], solution: Any) -> Any:
    """Return the answer of an alternative or a wrong answer, which may be an edit of the *solution*.

    `replace` changes every occurrence in every part, and `append` adds lines to the last part.
    """
    if "answer" in entry:
        return entry["answer"]
    parts = dict(solution) if isinstance(solution, Mapping) else {"": solution}
    if "replace" in entry:
        parts = {name: text.replace(*entry["replace"]) for name, text in parts.items()}
    if "append" in entry:
        last = list(parts)[-1]
        parts[last] = f"{parts[last].rstrip()}\n{entry['append']}"
    return parts if isinstance(solution, Mapping) else parts[""]


def edit_violations(raw: Mapping[str, Any]) -> Iterator[Violation]:
    """Yield the entries of a solution.yaml that have no answer, two of them, or an edit that does not apply."""
    solution = raw["solution"]
    texts = solution.values() if isinstance(solution, Mapping) else [solution]
    for key in _ANSWER_LISTS:
        for index, entry in enumerate(raw.get(key, ())):
            if ("answer" in entry) == ("replace" in entry or "append" in entry):
                yield Violation(
                    (key, index), False, "has no single answer; expected `answer`, or `replace` or `append`"
                )
            elif "replace" in entry and not any(entry["replace"][0] in text for text in texts):
                text = "does not occur in the solution; expected its exact text, with the same spaces"
                yield Violation((key, index, "replace", 0), False, text)
