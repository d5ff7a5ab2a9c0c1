"""The card of a task. Its texts are Markdown."""

from collections.abc import Sequence
from typing import Literal, NotRequired, TypedDict

ListingLine = tuple[Literal["plain", "decisive", "added", "removed", "gap"], str, tuple[int, int]]
"""The role, the text, and the range of the decisive characters."""
CardListing = tuple[Literal["command", "table", "edit"], str, Sequence[ListingLine]]
"""The kind, the title and the lines."""


class CardDiagnosis(TypedDict):
    """Why a goal has failed."""

    observed: str
    listing: CardListing | None
    folds_listing: bool
    explanation: Sequence[str]
    place: str
    file: str
    line: int | None
    quoted: str
    remedy: Sequence[CardListing | str]
    has_fix: bool
    steps: Sequence[str]


class CardOption(TypedDict):
    """An answer to a question."""

    name: str
    label: str


class CardGoal(TypedDict):
    """A goal or a question."""

    id: str
    text: str
    verdict: Literal["passed", "failed", "open", "waiting", "hidden", "testing"]
    feedback: Sequence[str]
    diagnosis: CardDiagnosis | None
    is_folded: NotRequired[bool]
    test: NotRequired[str]
    options: NotRequired[Sequence[CardOption]]
    chosen: NotRequired[str | None]
    is_follow_up: NotRequired[bool]


class CardProblem(TypedDict):
    """What a result says apart from the goals."""

    heading: str
    text: str


class CardWarning(TypedDict):
    """A broken rule, with the step that Undo can remove."""

    text: str
    step: int | None


class CardHint(TypedDict):
    """A hint that the learner has asked for."""

    goal: str
    title: str
    text: str
    is_latest: bool


class SolutionStep(TypedDict):
    """One page of a solution."""

    title: str
    text: str
    delay: str
    listings: Sequence[CardListing]


class CardSolution(TypedDict):
    """The solution, once it is revealed."""

    introduction: str
    steps: Sequence[SolutionStep]


IncidentReport = TypedDict("IncidentReport", {"from": str, "text": str})


class CardFault(TypedDict):
    """One fault of an incident."""

    chain: Sequence[str]
    commands: Sequence[tuple[str, str]]
    repair: str
    lesson: str
    path: str


class CardDebrief(TypedDict):
    """What happened in an incident."""

    faults: Sequence[CardFault]
    distraction: str
    own_commands: Sequence[str]


class Unapplied(TypedDict):
    """The files that are ahead of the cluster, and the commands that apply them."""

    paths: Sequence[str]
    commands: Sequence[str]
    action: str


class Instructions(TypedDict):
    """A task without goals."""

    title: str
    text: str


class GoalsCard(Instructions):
    """A task as the checker knows it. The page holds back what its frame does not show yet."""

    id: str
    has_own_text: bool
    rules: str
    goals: Sequence[CardGoal]
    subject: str
    solved: bool
    is_searching: bool
    success: str
    problems: Sequence[CardProblem]
    warnings: Sequence[CardWarning]
    hints: Sequence[CardHint]
    has_hint: bool
    can_show_fix: bool
    retake: str
    can_show_solution: bool
    solution: CardSolution | None
    met: NotRequired[Sequence[str]]
    unapplied: NotRequired[Unapplied | None]
    is_checking: NotRequired[bool]
    scores: NotRequired[Sequence[Sequence[str]]]
    """By the number of goals that a frame shows, and then by the number that it ticks."""
    points: NotRequired[str]
    """What the result earns in an exercise, as text."""
    status: NotRequired[str]
    export_label: NotRequired[str]
    reports: NotRequired[Sequence[IncidentReport]]
    debrief: NotRequired[CardDebrief | None]


class ExamGoal(TypedDict):
    """A goal whose result is not shown."""

    id: str
    title: str
    text: str
    points: int


class ExamStatus(TypedDict):
    """How far an exam has come."""

    introduction: str
    minutes: int
    started: int
    """In milliseconds since 1970, or 0."""
    flags: Sequence[str]
    finished: bool
    review: str
    """HTML."""


class ExamCard(TypedDict):
    """A timed task."""

    id: str
    title: str
    goals: Sequence[ExamGoal]
    warnings: Sequence[CardWarning]
    exam: ExamStatus
