"""The result of checking an answer: points per goal, the first failure, and its location in the answer."""

import math
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import zip_longest
from typing import Any, Literal, NamedTuple, Protocol

from k8scourse.checking.wording.listings import Listing, edit_listing, without_margin, without_trailing_context
from k8scourse.tasks.model import Goal
from k8scourse.tasks.restrictions import DEFAULT_PENALTY

GoalStatus = Literal["passed", "failed", "pending", "unanswered", "hidden"]
""" "pending" means that a prerequisite goal has not passed, "unanswered" that the answer is missing, and "hidden" that
only the instructor can check the goal."""

UNFORESEEN_GROUND = "The task neither allows nor forbids this:"

_NOT_EVALUATED = {"pending": "Not checked.", "unanswered": "No answer."}
"""The messages of goals that were not checked, for which the task's failure message may be untrue."""

_UNREPORTED = ("sentence", "cause", "source", "field", "is_choice", "chosen", "symptom")
_REPORTED_OF_DIAGNOSIS = ("observed", "cause", "is_cause_enough", "rule", "background", "file", "line", "quoted")

ProblemKind = Literal[
    "unreadable",
    "missing",
    "rejected",
    "not built",
    "too long",
    "not simulated",
    "defect",
    "rule violation",
    "unforeseen",
    "remark",
]


@dataclass(frozen=True)
class AnswerProblem:
    """A note about an answer, such as a failed command or a broken rule, or the reason that it was not checked.

    ``line`` is the 1-based line in the answer part, or None if no single line is responsible. ``quoted`` is the text of
    that line.
    """

    kind: ProblemKind
    text: str
    part: str = ""
    line: int | None = None
    remedy: str = ""
    quoted: str = ""
    exemption: str = ""
    """For the author: the entry of `rules.allow` that would permit a violation. Learners do not see it."""
    step: int | None = None
    """The index of the responsible action or entry. With `source` and `fields`, it leads to the line."""
    source: str = ""
    fields: tuple[str, ...] = ()
    rule: str = ""
    """The name of the rule that a violation breaks."""
    key: tuple[str, ...] = ()
    """What the same problem has in common in any variant. Only a check that `compares` sets it."""
    case: str = ""
    """For an unforeseen change, an ID that equal answers share, so that one decision covers them."""
    doubt: str = ""
    """What that change is, as a clause."""
    changes: str = ""
    """The learner's net change as a diff. The first note of a case has it."""
    traceback: str = ""
    """For the author: where a goal's Python function has stopped without a verdict. Learners do not see it."""

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict for reports."""
        of_case = ("case", "doubt", "changes") if self.case else ()
        names = (
            "kind",
            "text",
            "part",
            "line",
            "quoted",
            "remedy",
            *of_case,
            *(["traceback"] if self.traceback else []),
        )
        return {name: getattr(self, name) for name in names}


@dataclass(frozen=True)
class RemedyStep:
    """One thing that was done in a trial, and that the learner can do too.

    | Kind | Meaning |
    |---|---|
    | `edit` | Change `file` from `previous` to `text` |
    | `run` | Run the command `text` |
    | `undo` | Select Undo `count` times, which takes back the command `text` and the commands and edits after it |

    `restores` names the deleted object that an Undo brings back.
    """

    kind: Literal["edit", "run", "undo"]
    text: str
    file: str = ""
    previous: str = ""
    count: int = 1
    restores: str = ""

    @property
    def line(self) -> int:
        """The first line that an edit changes, or the one after which it only adds."""
        old = self.previous.splitlines()
        new = self.text.splitlines()
        kept = next((index for index, pair in enumerate(zip_longest(old, new)) if pair[0] != pair[1]), 0)
        is_insertion = len(new) > len(old) and old[kept:] == new[len(new) - len(old) + kept :]
        return max(1, kept if is_insertion else kept + 1)

    @property
    def listing(self) -> Listing | None:
        """The diff of an edit, or the command to run."""
        if self.kind == "undo":
            return None
        if self.kind == "run":
            return Listing("command", self.text, ())
        listing = edit_listing(self.file, self.previous, self.text, context=0)
        roles = [line.role for line in listing.lines]
        # Only the line above shows where new lines go, and which of several places is meant.
        if roles.count("added") != roles.count("removed") or "gap" in roles:
            listing = without_trailing_context(edit_listing(self.file, self.previous, self.text, context=1))
        return without_margin(listing)

    def __str__(self) -> str:
        if self.listing is not None:
            return str(self.listing)
        command = self.text.partition("\n")[0]
        if self.restores:
            way = f"select **Undo** until `{command}` is taken back"
            return f"You have deleted the {self.restores}. To get it back, {way}."
        if self.count == 1:
            return f"Select **Undo** to take back `{command}`."
        return f"Select **Undo** {self.count} times, to go back to before `{command}`."


class Grouping(NamedTuple):
    """Where a failed goal belongs among those of a class. It hides nothing, so it is only for the teacher.

    Attributes:
        kind: A mistake in a `goal`, a `slip` or a `refusal` of the API server. Work without a mistake that is known to
            be the learner's is `not begun`, or else `other`.
        key: What the same mistake has in common in any variant, and however it was typed. Teachers' comments are
            stored under its digest, so it never has one of our sentences.
        text: What was observed and why.
        rule: The general statement behind it, or "".
        step: The step of the test that fails, if that has to stand in for an unknown fix.
        follows: The ID of an earlier goal whose fix also meets this one, or "".
    """

    kind: Literal["goal", "slip", "refusal", "not begun", "other"]
    key: Sequence[str] = ()
    text: str = ""
    rule: str = ""
    step: str | None = None
    follows: str = ""


@dataclass(frozen=True)
class Diagnosis:
    """The one explanation of a failed goal, which Check, reports and the class's page render. The texts are Markdown.

    Apart from `grouping`, it has only what the task lets the learner know.

    Attributes:
        cause: What a recorded reason or a tested fix has shown to be wrong, or "".
        observed: What the goal's test has measured.
        is_cause_enough: Whether the cause begins with its own symptom, so that the summary needs no observation.
        is_explained: Whether it has a cause or a place, or has observed the wrong setting itself.
        remedy: The steps that are shown at once: the edit for a slip, or an Undo that the learner cannot avoid.
        fix: All steps that have repaired the mistake on a fork, if the learner has to ask for them.
        rule: The general statement behind the cause, which would also be true in another cluster.
        background: The goal's `feedback`, which may have nothing to do with this answer. A reason replaces it.
        evidence: What the test did, and the whole chain of reasons. It is shown on request.
        file: The file that has the mistake.
        line: The 1-based line in that file.
        quoted: The text of that line, or of the responsible command.
        command: A command that would reveal the mistake on a real cluster.
        source: The object in the file, as Kind/namespace/name.
        field: The field of that object.
        hint: What a milestone leaves to the goal's last hint: the name of a missing field.
        grouping: How it compares with the mistakes of others. Only a check that `explains` sets it.
    """

    cause: str = ""
    observed: str = ""
    is_cause_enough: bool = False
    is_explained: bool = False
    remedy: tuple[RemedyStep, ...] = ()
    fix: tuple[RemedyStep, ...] = ()
    rule: str = ""
    background: str = ""
    evidence: tuple[str, ...] = ()
    file: str = ""
    line: int | None = None
    quoted: str = ""
    command: str = ""
    source: str = ""
    field: str = ""
    hint: str = ""
    grouping: Grouping | None = None

    @property
    def summary(self) -> str:
        """What was observed, and why."""
        return self.cause if self.is_cause_enough else f"{self.observed} {self.cause}".strip()

    @property
    def lesson(self) -> str:
        """The rule behind the cause, or else the background, with a label that keeps it from reading as the cause."""
        return self.rule or as_background(self.background)

    def to_dict(self) -> dict[str, Any]:
        """Return the fields that a report may show."""
        return {name: getattr(self, name) for name in _REPORTED_OF_DIAGNOSIS}

    def with_fix(self) -> Diagnosis:
        """Return what a learner sees after asking for the fix."""
        shown = replace(self, remedy=self.fix or self.remedy, fix=())
        if not self.fix or self.fix[0].kind != "edit":
            return shown
        edit = self.fix[0]
        quoted = "".join(edit.previous.splitlines()[edit.line - 1 : edit.line]).strip()
        return replace(shown, file=edit.file, line=edit.line, quoted=quoted)

    @property
    def place(self) -> str:
        """The file and line, or the words that introduce a quoted command, unless the remedy names it."""
        if self.line is not None:
            return f"{self.file}, line {self.line}" if self.file else f"Line {self.line}"
        is_undone = any(step.kind == "undo" and step.text.startswith(self.quoted.rstrip("…")) for step in self.remedy)
        return "You ran" if self.quoted and not is_undone else ""

    @property
    def starts_with_diff(self) -> bool:
        """Whether the remedy begins with a diff at the place, which makes the quoted line unnecessary."""
        return bool(self.remedy and self.line and self.file and self.remedy[0].file == self.file)

    @property
    def details(self) -> list[str]:
        """The evidence, and the sentence with the command."""
        return [*self.evidence, *([f"To see it, run `{self.command}`."] if self.command else [])]

    def __str__(self) -> str:
        lines = list(filter(None, [self.summary, self.lesson]))
        steps = list(self.remedy)
        if self.starts_with_diff and (diff := steps.pop(0).listing):
            lines.append(str(diff._replace(title=self.place)))
        elif self.place:
            lines.append(f"{self.place}: `{self.quoted}`")
        for index, step in enumerate(steps):
            if step.kind == "run" and (index == 0 or steps[index - 1].kind != "run"):
                lines.append("Run:" if step is self.remedy[0] else "Then run:")
            lines.append(str(step))
        return "\n".join(lines)


def as_background(feedback: str) -> str:
    """Return a goal's `feedback` with its label, or "" if there is none."""
    return feedback and f"About this goal: {feedback}"


@dataclass(frozen=True)
class Symptom:
    """How a goal fails, as data that is the same in every variant.

    Attributes:
        step: The place in the goal's test at which it fails.
        reason: The code of the recorded reason, or "".
        departures: The fields, flags or lines in which the answer differs from the solution.
        own: Those of them that are the learner's doing, and were not so at the start.
        written: The fields that the answer has set in the objects that lack something.
        done: What its requests have set, removed, created or deleted, even if a later one took that back.
        has_wrong_value: Whether the learner has written a value where the solution has another.
        is_begun: Whether it is more than work that remains to be done.
    """

    step: str
    reason: str
    departures: tuple[str, ...]
    own: tuple[str, ...]
    written: tuple[str, ...]
    done: tuple[str, ...]
    has_wrong_value: bool
    is_begun: bool

    def repeats(self, known: Symptom, *, is_harmful: bool) -> bool:
        """Return whether this answer has the mistake of a *known* one. It may have others too.

        A known answer that does lasting harm is never just unfinished work.
        """
        is_alike = (self.step, self.reason) == (known.step, known.reason)
        # Whoever has written what the known answer has written has begun, whatever else remains to be done.
        is_begun = is_harmful or (known.is_begun and (self.is_begun or bool(known.written)))
        return is_alike and is_begun and self._has_acted_like(known) and set(known.departures) <= set(self.departures)

    def _has_acted_like(self, known: Symptom) -> bool:
        if known.own:
            return set(known.own) <= set(self.own)
        if known.written:
            return set(known.written) <= set(self.written)
        # Idle work and other mistakes end in such a state too, so only the way there shows the belief.
        return bool(known.done) and set(known.done) <= set(self.done) and not self.has_wrong_value


@dataclass(frozen=True)
class GoalResult:
    """The result of one goal. ``expected``, ``found``, ``why`` and ``line`` describe its first failure.

    ``sentence`` is the task's feedback, and ``misconception`` explains a wrong choice. ``line`` is the 1-based line
    in ``part`` (None if no single line is responsible), and ``quoted`` is its text. ``labels`` are the captions for
    ``expected`` and ``found``, which for a question hold the learner's choice and the actual outcome. ``cause``
    identifies the binding that allowed a request, without its learner-chosen name; it is used to compare answers and is
    not reported.
    """

    id: str
    verdict: GoalStatus
    points: int
    sentence: str
    expected: str = ""
    found: str = ""
    why: str = ""
    part: str = ""
    line: int | None = None
    misconception: str = ""
    quoted: str = ""
    labels: tuple[str, str] = ("expected", "found")
    cause: str = ""
    source: str = ""
    """The object that the failure refers to, as Kind/namespace/name, or ""."""
    field: str = ""
    """The responsible field of that object, if it is known exactly."""
    text: str = ""
    """The requirement or the question."""
    diagnosis: Diagnosis | None = None
    """A check that `diagnoses` sets it for the first failed goal, and one that `explains` for each."""
    repaired: str = ""
    """Which faults of an exam's failed goal are repaired."""
    partial_points: int = 0
    changes: str = ""
    """The learner's net change as a diff, for an exam's goal that has not passed."""
    doubts: tuple[str, ...] = ()
    """How an answer that works differs from what the goal states. The instructor decides whether it counts."""
    case: str = ""
    """An ID that the answers with the same doubts share, so that one decision covers them."""
    points_if_accepted: int = 0
    is_choice: bool = False
    """Whether `expected` is the option that the learner chose."""
    chosen: str = ""
    """The name of that option."""
    symptom: Symptom | None = None
    """Only a check that `compares` or `explains` sets it."""

    @property
    def is_question(self) -> bool:
        """Whether it is the result of a wrong choice, whose feedback was written for exactly that case."""
        return self.labels[0] != "expected"

    @property
    def earned(self) -> int:
        """The goal's points if it passed, otherwise those for its repaired faults."""
        return self.points if self.verdict == "passed" else self.partial_points

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict for reports."""
        reported = {name: value for name, value in vars(self).items() if name not in _UNREPORTED}
        message = _NOT_EVALUATED.get(self.verdict, str(self.diagnosis or self.sentence))
        if self.verdict == "failed" and not (self.diagnosis or self.is_question):
            message = ""  # The feedback is about the goal, and may not be true of this answer.
        reported["diagnosis"] = self.diagnosis and self.diagnosis.to_dict()
        lists = {"labels": list(self.labels), "doubts": list(self.doubts)}
        return {**reported, **lists, "earned": self.earned, "message": message}


@dataclass(frozen=True)
class Evaluation:
    """The verdicts and notes for a log, before they are located in the text of an answer."""

    goals: tuple[GoalResult, ...]
    notes: tuple[AnswerProblem, ...] = ()
    problem: AnswerProblem | None = None

    @property
    def earned(self) -> int:
        """The points of the goals that are met."""
        return sum(goal.earned for goal in self.goals)

    @property
    def if_accepted(self) -> Evaluation:
        """The evaluation if the instructor accepts every doubtful repair."""
        goals = []
        for goal in self.goals:
            verdict = "passed" if goal.points_if_accepted == goal.points else goal.verdict
            goals.append(replace(goal, verdict=verdict, partial_points=goal.points_if_accepted) if goal.case else goal)
        return replace(self, goals=tuple(goals))

    @property
    def is_solved(self) -> bool:
        """Whether every goal is met."""
        return self.is_solved_without(())

    def is_solved_without(self, questions: Iterable[Goal]) -> bool:
        """Return whether every goal is met, apart from some questions."""
        ignored = {question.id for question in questions}
        return all(goal.verdict == "passed" or goal.id in ignored for goal in self.goals)


@dataclass(frozen=True, slots=True)
class TaskResult:
    """The result of checking an answer, with the versions and variant used. Equal inputs produce identical results."""

    task: str
    version: str
    variant: str
    """The seed of the variant."""
    simulator: str
    """The version of k8scourse."""
    goals: tuple[GoalResult, ...]
    problem: AnswerProblem | None = None
    notes: tuple[AnswerProblem, ...] = ()
    """Non-fatal problems: unanswered parts, failed commands and rule violations. The goals were still checked."""
    values: Mapping[str, Any] = field(default_factory=dict)
    """The variant's values."""
    title: str = ""
    penalty_share: float = DEFAULT_PENALTY

    @property
    def points(self) -> int:
        """The maximum number of points."""
        return sum(goal.points for goal in self.goals)

    @property
    def earned(self) -> float:
        """The number of points earned, after the penalty."""
        return as_points(sum(goal.earned for goal in self.goals) - self.penalty)

    @property
    def has_violation(self) -> bool:
        """Whether a rule is broken."""
        return any(note.kind == "rule violation" for note in self.notes)

    @property
    def is_unforeseen(self) -> bool:
        """Whether the answer has a change about which the instructor of graded work decides."""
        return any(note.kind == "unforeseen" for note in self.notes)

    @property
    def penalty(self) -> float:
        """The points deducted for breaking any number of rules: a share of what the goals awarded."""
        return penalty_on(sum(goal.earned for goal in self.goals), self.penalty_share) if self.has_violation else 0

    @property
    def complete(self) -> bool:
        """Whether all points were earned."""
        return self.earned == self.points

    @property
    def is_accepted(self) -> bool:
        """Whether all points were earned, and need nobody's decision."""
        return self.complete and not self.is_unforeseen

    @property
    def first_failure(self) -> GoalResult | None:
        """The first goal that did not pass, or None."""
        return next((goal for goal in self.goals if goal.verdict not in ("passed", "hidden")), None)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict for reports and gradebooks."""
        return {
            "exercise": self.task,
            "version": self.version,
            "variant": self.variant,
            "values": dict(self.values),
            "simulator": self.simulator,
            "points": self.points,
            "earned": self.earned,
            "penalty": self.penalty,
            "penalty_share": self.penalty_share,
            "problem": self.problem.to_dict() if self.problem else None,
            "notes": [note.to_dict() for note in self.notes],
            "goals": [goal.to_dict() for goal in self.goals],
        }

    def __str__(self) -> str:
        from k8scourse.checking.feedback import as_text

        return as_text(self)

    def _repr_html_(self) -> str:
        from k8scourse.checking.feedback import as_html

        return as_html(self)

    def _repr_pretty_(self, printer: Any, cycle: bool) -> None:
        """Provide the plain-text feedback that IPython stores in the notebook."""
        printer.text(str(self))


def penalty_on(points: int, share: float) -> float:
    """Return what a broken rule takes from the points of the goals, rounded down to a hundredth of a point."""
    return as_points(math.floor(round(points * share * 100, 6)) / 100)


def as_points(value: float) -> float:
    """Return a score with at most two decimals. A whole number becomes an `int`, which is printed without any."""
    rounded = round(value, 2)
    return int(rounded) if rounded == int(rounded) else rounded


class ResultCache(Protocol):
    """A key-value cache of serialized results.

    Entries may be evicted, so callers must be able to recompute them.
    """

    def get(self, key: str) -> str | None:
        """Return the value for *key*, or None."""
        ...

    def put(self, key: str, text: str) -> None:
        """Store *text* under *key*."""
        ...
