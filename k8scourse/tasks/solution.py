"""The answers in a task's file: its solution, other correct answers and typical wrong ones."""

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

SOLUTION_KEYS = (
    "solution",
    "walkthrough",
    "alternatives",
    "no_alternatives_reason",
    "wrong_answers",
    "equivalent_mutants",
    "unsafe_detours",
)


@dataclass(frozen=True, slots=True)
class WrongAnswer:
    """A typical wrong answer, the goals that must catch it, and the misconception behind it."""

    answer: Any
    caught_by: tuple[str, ...]
    """All goals that fail, or the problem kind, such as "rejected". Empty if any loss of points will do."""
    misconception: str
    is_timing_dependent: bool = False
    """Whether it earns full points for some timings of the KEDA and HPA control loops."""
    lasting_harm: str = ""
    """Why the solution no longer works after this answer was taken back by hand, if that is so.

    Such an answer counts as a mistake even if it otherwise looks like unfinished work.
    """
    outcome: str = ""
    """What happens, in the author's words for a slide. Without it, the slide has the cause that Check gives."""


@dataclass(frozen=True, slots=True)
class Solution:
    """The reference answers used to validate a task, with variables not yet substituted."""

    solution: Any
    alternatives: tuple[tuple[str, Any], ...]
    """Other correct answers, as (rationale, answer) pairs."""
    no_alternatives_reason: str
    wrong: tuple[WrongAnswer, ...]
    equivalent: tuple[str, ...]
    """Patterns for the names of the mutants that are correct too."""
    as_written: Any = None
    """The solution before its `files` and `run` are joined into one script."""
    unsafe_detours: tuple[str, ...] = ()
    """The detours after which the solution cannot be expected to work."""
    walkthrough: Sequence[Mapping[str, Any]] = ()
    """The steps that a learner is shown, if the file has any."""


def parse_solution(content: Mapping[str, Any]) -> Solution:
    """Return the answers in the content of a task's file."""
    solution = as_text(content["solution"])
    alternatives = []
    for number, entry in enumerate(content.get("alternatives", ()), 1):
        alternatives.append((entry.get("description", f"number {number}"), _answer_of(entry, solution)))
    wrong = []
    for entry in content.get("wrong_answers", ()):
        fails = entry.get("fails", [])
        caught_by = goal_ids(content["goals"], [fails] if isinstance(fails, str) else fails)
        answer = _answer_of(entry, solution)
        is_timing_dependent = entry.get("timing_dependent", False)
        remarks = entry.get("lasting_harm", ""), entry.get("outcome", "")
        wrong.append(WrongAnswer(answer, caught_by, entry["misconception"], is_timing_dependent, *remarks))
    equivalent = []
    for entry in content.get("equivalent_mutants", ()):
        equivalent.append(f"{entry['part']}: {entry['mutation']}" if "part" in entry else entry["mutation"])
    return Solution(
        solution=solution,
        alternatives=tuple(alternatives),
        no_alternatives_reason=content.get("no_alternatives_reason", ""),
        wrong=tuple(wrong),
        equivalent=tuple(equivalent),
        as_written=content["solution"],
        unsafe_detours=tuple(content.get("unsafe_detours", ())),
        walkthrough=tuple(content.get("walkthrough", ())),
    )


def goal_id(goals: Sequence[Mapping[str, Any]], number: int) -> str:
    """Return the ID of the goal with a number, counted from 1."""
    return goals[number - 1].get("id", f"goal-{number}")


def goal_ids(goals: Sequence[Mapping[str, Any]], references: Sequence[str | int]) -> tuple[str, ...]:
    """Return the IDs of the goals that a file refers to by ID or by number."""
    return tuple(goal_id(goals, one) if isinstance(one, int) else one for one in references)


def has_files(answer: Any) -> bool:
    """Return whether an answer is written as `files` to save and commands to `run`."""
    return isinstance(answer, Mapping) and "files" in answer


def as_text(answer: Any) -> Any:
    """Return an answer as a text, or as a text for each part. Files become the commands that save them."""
    if not has_files(answer):
        return answer
    script = ""
    for path, text in answer["files"].items():
        script += f"cat > {shlex.quote(path)} <<'EOF'\n{text.rstrip()}\nEOF\n"
    return script + answer.get("run", "")


def _answer_of(entry: Mapping[str, Any], solution: Any) -> Any:
    """Return the answer of an alternative or a wrong answer, which may be an edit of the *solution*.

    `replace` changes every occurrence in every part, and `append` adds lines to the last part.
    """
    if "answer" in entry:
        return as_text(entry["answer"])
    parts = dict(solution) if isinstance(solution, Mapping) else {"": solution}
    if "replace" in entry:
        parts = {name: text.replace(*entry["replace"]) for name, text in parts.items()}
    if "append" in entry:
        last = list(parts)[-1]
        parts[last] = f"{parts[last].rstrip()}\n{entry['append']}"
    return parts if isinstance(solution, Mapping) else parts[""]
