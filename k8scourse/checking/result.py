"""The result of checking an answer: points per goal, the first failure, and its location in the answer."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from itertools import zip_longest
from typing import Any, Literal, NamedTuple, Protocol

from k8scourse.checking.wording.listings import (
    Line,
    Listing,
    command_listing,
    edit_listing,
    without_margin,
    without_trailing_context,
)
from k8scourse.tasks.model import Goal
from k8scourse.tasks.restrictions import DEFAULT_PENALTY

GoalStatus = Literal["passed", "failed", "pending", "unanswered", "hidden"]
""" "pending" means that a prerequisite goal has not passed, "unanswered" that the answer is missing, and "hidden" that
only the instructor can check the goal."""

UNFORESEEN_GROUND = "The task neither allows nor forbids this:"

_NOT_EVALUATED = {"pending": "Not checked.", "unanswered": "No answer."}
"""The messages of goals that were not checked, for which the task's failure message may be untrue."""

_UNREPORTED = (
    "sentence",
    "cause",
    "source",
    "field",
    "is_choice",
    "chosen",
    "commands",
    "is_accepted",
    "reason",
    "earlier_case",
)
_UNREPORTED_OF_DIAGNOSIS = ("fix", "source", "field", "hint", "grouping")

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
    commands: tuple[str, ...] = ()
    """The learner's commands that made the change."""
    is_accepted: bool | None = None
    """The instructor's ruling on the case, if there is one."""
    reason: str = ""
    """The instructor's reason for it."""
    earlier_case: str = ""
    """The case under which an earlier release may have stored a ruling."""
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
        return {name: getattr(self, name) for name in names} | _about_case(self)


def _about_case(item: AnswerProblem | GoalResult) -> dict[str, Any]:
    """Return the fields that a report has only for a case, or only once that has a ruling."""
    ruling = {} if item.is_accepted is None else {"is_accepted": item.is_accepted, "reason": item.reason}
    return {"commands": list(item.commands), "earlier_case": item.earlier_case, **ruling} if item.case else {}


@dataclass(frozen=True)
class RemedyStep:
    """One thing that was done in a trial, and that the learner can do too.

    | Kind | Meaning |
    |---|---|
    | `edit` | Change `file` from `previous` to `text` |
    | `run` | Run the command `text` |
    | `undo` | Select Undo `count` times, which takes back the command `text` and the commands and edits after it |
    | `back` | The same in a report: start again from before the command `text` |

    `restores` names the deleted object that an Undo brings back.
    """

    kind: Literal["edit", "run", "undo", "back"]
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
        if self.kind in ("undo", "back"):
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
        if self.kind == "back":
            return f"Go back to before `{command}`."
        if self.restores:
            way = f"select **Undo** until `{command}` is taken back"
            return f"You have deleted the {self.restores}. To get it back, {way}."
        if self.count == 1:
            return f"Select **Undo** to take back `{command}`."
        return f"Select **Undo** {self.count} times, to go back to before `{command}`."


class Grouping(NamedTuple):
    """Where a failed goal belongs among those of a class. It hides nothing, so it is only for the teacher.

    Attributes:
        kind: A failed `goal`, a `slip`, a `refusal` of the API server, or work that is `not begun`.
        key: What the same failure has in common in any variant. It is empty only if the work is not begun.
        text: What was observed.
    """

    kind: Literal["goal", "slip", "refusal", "not begun"]
    key: Sequence[str] = ()
    text: str = ""


@dataclass(frozen=True)
class Diagnosis:
    """The one explanation of a failed goal, which Check, reports and the class's page render. The texts are Markdown.

    Apart from `grouping`, it has only what the task lets the learner know.

    Attributes:
        observed: What the test has found, or what has kept the learner's work from reaching the cluster.
        steps: What the test did before that.
        command: A command that shows it after those steps. It is empty for a script of the task.
        output: What that command or script prints.
        folds_listing: Whether these two are shown only on request, like the steps.
        reasons: What the simulator has recorded about it, as paragraphs.
        cause: What an author's tested `causes` or a tested fix have shown to be wrong.
        rule: The general statement behind the reasons, which would also be true in another cluster.
        background: The goal's `feedback`, which may have nothing to do with this answer.
        remedy: The steps that are shown at once: the edit for a slip, or an Undo that the learner cannot avoid.
        is_correction: Whether the remedy is a whole fix instead, in a report that withholds nothing.
        fix: All steps that have repaired the mistake on a fork, if the learner has to ask for them.
        file: The file that has the mistake.
        line: The 1-based line in that file.
        last_line: The end of the rule that begins at that line, if the place is a whole rule.
        quoted: The text of the line or the command that a fix changes.
        source: The object in the file, as Kind/namespace/name.
        field: The field of that object.
        hint: What a milestone leaves to the goal's last hint: the name of a missing field.
        grouping: How it compares with the failures of others. Only a check that `compares` or `explains` sets it.
    """

    observed: str = ""
    steps: tuple[str, ...] = ()
    command: str = ""
    output: str = ""
    folds_listing: bool = False
    reasons: tuple[str, ...] = ()
    cause: str = ""
    rule: str = ""
    background: str = ""
    remedy: tuple[RemedyStep, ...] = ()
    is_correction: bool = False
    fix: tuple[RemedyStep, ...] = ()
    file: str = ""
    line: int | None = None
    last_line: int | None = None
    quoted: str = ""
    source: str = ""
    field: str = ""
    hint: str = ""
    grouping: Grouping | None = None

    @classmethod
    def from_dict(cls, stored: Mapping[str, Any]) -> Diagnosis:
        """Return the diagnosis that `to_dict` or `dataclasses.asdict` has turned into JSON."""
        fields: dict[str, Any] = {name: tuple(one) if isinstance(one, list) else one for name, one in stored.items()}
        for name in fields.keys() & {"remedy", "fix"}:
            fields[name] = tuple(RemedyStep(**step) for step in fields[name])
        if fields.get("grouping"):
            kind, key, text = fields["grouping"]
            fields["grouping"] = Grouping(kind, tuple(key), text)
        return cls(**fields)

    def to_dict(self) -> dict[str, Any]:
        """Return the fields that a report may show."""
        shown = {name: value for name, value in vars(self).items() if name not in _UNREPORTED_OF_DIAGNOSIS}
        lists = {"steps": list(self.steps), "reasons": list(self.reasons), "remedy": list(map(asdict, self.remedy))}
        return shown | lists

    def at(self, place: Diagnosis) -> Diagnosis:
        """Return this diagnosis with the place of another."""
        names = ("file", "line", "last_line", "quoted", "source", "field")
        return replace(self, **{name: getattr(place, name) for name in names})

    def with_fix(self) -> Diagnosis:
        """Return what a learner sees after asking for the fix."""
        shown = replace(self, remedy=self.fix or self.remedy, fix=())
        if not self.fix or self.fix[0].kind != "edit":
            return shown
        edit = self.fix[0]
        quoted = "".join(edit.previous.splitlines()[edit.line - 1 : edit.line]).strip()
        return replace(shown, file=edit.file, line=edit.line, last_line=None, quoted=quoted)

    @property
    def listing(self) -> Listing | None:
        """The command with its output."""
        if not (self.command or self.output):
            return None
        lines = [Line("plain", text) for text in self.output.expandtabs().splitlines() or ["(no output)"]]
        if not self.command:
            return Listing("edit", "The script of the test prints", lines)
        return command_listing(self.command, self.output)._replace(lines=lines)

    @property
    def summary(self) -> str:
        """What was observed, and why."""
        return " ".join(filter(None, [self.observed, *self.reasons, self.cause]))

    @property
    def lesson(self) -> str:
        """The rule behind the reasons, or else the background, with a label that keeps it from reading as the cause."""
        return self.rule or as_background(self.background)

    @property
    def explanation(self) -> list[str]:
        """The paragraphs that follow the observation."""
        causes = [*self.reasons, self.cause] if len(self.reasons) > 1 else [" ".join([*self.reasons, self.cause])]
        return [text.strip() for text in (*causes, self.lesson) if text.strip()]

    @property
    def place(self) -> str:
        """The file and line, or the words that introduce a quoted command, unless the remedy names it."""
        if self.line is not None:
            is_range = (self.last_line or 0) > self.line
            lines = f"lines {self.line} to {self.last_line}" if is_range else f"line {self.line}"
            where = f"{self.file}, {lines}" if self.file else lines.capitalize()
            return f"The rule that allows it is in {where}" if self.last_line else where
        is_undone = any(step.kind == "undo" and step.text.startswith(self.quoted.rstrip("…")) for step in self.remedy)
        return "You ran" if self.quoted and not is_undone else ""

    @property
    def starts_with_diff(self) -> bool:
        """Whether the remedy begins with a diff at the place, which makes the quoted line unnecessary."""
        is_at_place = self.remedy and self.line and self.file and self.remedy[0].file == self.file
        return bool(is_at_place) and not self.is_correction

    def parts(self, *, has_details: bool = False) -> Iterator[str | Listing]:
        """Yield the paragraphs and listings in their order. The steps, and a folded listing, are its details."""
        yield self.observed
        if has_details and self.steps:
            yield f"Before that: {' '.join(self.steps)}"
        if (listing := self.listing) and (has_details or not self.folds_listing):
            yield listing
        yield from self.explanation
        steps = list(self.remedy)
        if self.starts_with_diff and (diff := steps.pop(0).listing):
            yield diff._replace(title=self.place)
        elif self.place:
            yield f"{self.place}: `{self.quoted}`" if self.quoted else f"{self.place}."
        if self.is_correction:
            yield "With this change, the goal is met:"
        for index, step in enumerate(steps):
            if step.kind == "run" and (steps[index - 1].kind != "run" if index else not self.is_correction):
                yield "Run:" if step is self.remedy[0] else "Then run:"
            yield step.listing or str(step)

    def __str__(self) -> str:
        return "\n".join(map(str, self.parts()))


def as_background(feedback: str) -> str:
    """Return a goal's `feedback` with its label, or "" if there is none."""
    return feedback and f"About this goal: {feedback}"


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
    """A check that `diagnoses` sets it for the first failed goal, and one that `compares` or `explains` for each."""
    repaired: str = ""
    """Which faults of an exam's failed goal are repaired."""
    partial_points: int = 0
    changes: str = ""
    """The learner's net change as a diff, for an exam's goal that has not passed."""
    doubts: tuple[str, ...] = ()
    """How an answer that works differs from what the goal states. The instructor decides whether it counts."""
    case: str = ""
    """An ID that the answers with the same net change share, so that one ruling covers them."""
    points_if_accepted: int = 0
    """What it earns if its doubts are accepted, or those of the goal that it waits for."""
    commands: tuple[str, ...] = ()
    """The commands of the learner's whole net change, in the last note of a case."""
    is_accepted: bool | None = None
    """The instructor's ruling on the case, if there is one."""
    reason: str = ""
    """The instructor's reason for it."""
    earlier_case: str = ""
    """The case under which an earlier release may have stored a ruling."""
    is_choice: bool = False
    """Whether `expected` is the option that the learner chose."""
    chosen: str = ""
    """The name of that option."""

    @property
    def is_question(self) -> bool:
        """Whether it is the result of a wrong choice, whose feedback was written for exactly that case."""
        return self.labels[0] != "expected"

    @property
    def earned(self) -> int:
        """The goal's points if it passed, otherwise those for its repaired faults."""
        return self.points if self.verdict == "passed" else self.partial_points

    @property
    def if_accepted(self) -> GoalResult:
        """The result if the instructor accepts every doubt that has no ruling yet."""
        if self.is_accepted is not None or self.points_if_accepted <= self.earned:
            return self
        verdict = "passed" if self.points_if_accepted == self.points else "failed"
        return replace(self, verdict=verdict, partial_points=self.points_if_accepted)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict for reports."""
        reported = {name: value for name, value in vars(self).items() if name not in _UNREPORTED}
        message = _NOT_EVALUATED.get(self.verdict, str(self.diagnosis or self.sentence))
        if self.verdict == "failed" and not (self.diagnosis or self.is_question):
            message = ""  # The feedback is about the goal, and may not be true of this answer.
        if self.is_accepted is not None:
            verb = "accepted" if self.is_accepted else "refused"
            message = f"The instructor has {verb} this repair: {'. '.join(self.doubts)}."
        reported["diagnosis"] = self.diagnosis and self.diagnosis.to_dict()
        lists = {"labels": list(self.labels), "doubts": list(self.doubts)}
        return {**reported, **lists, **_about_case(self), "earned": self.earned, "message": message}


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
        """The evaluation if the instructor accepts every doubt that has no ruling yet."""
        return replace(self, goals=tuple(goal.if_accepted for goal in self.goals))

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
