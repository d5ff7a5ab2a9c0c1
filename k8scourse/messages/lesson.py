"""What the JupyterLab extension asks a kernel. js/src/labextension/kernels/protocol.js is the other side."""

from collections.abc import Callable, Mapping, Sequence
from typing import NotRequired, TypedDict

from k8scourse.messages.common import Empty, ErrorStatus
from k8scourse.messages.editor import Diagnostics, DraftRequest, FileEdit, LanguageRequests
from k8scourse.messages.transfer import NameRequest


class NumberedMessage(TypedDict):
    """A request or its response. The content is JSON text, because Pyodide would convert `null` and tuples."""

    number: int
    kind: str
    json: str


class OpenRequest(TypedDict):
    """What the kernel needs to know of a notebook."""

    client: str
    notebook: str
    lesson: NotRequired[str]
    """The arguments of `%lesson`."""
    setup: NotRequired[str]
    """The ID of the cell that has only that line."""
    handout: NotRequired[str]
    exercise: NotRequired[str]
    answers: NotRequired[Sequence[str]]


class Opened(TypedDict):
    """Whether the kernel has started the lesson just now, and whether its files last."""

    is_new: bool
    temporary_course: str
    """What the server was started from, if it deletes its files when it stops, or else ""."""


class CellSource(TypedDict):
    """A code cell."""

    id: str
    source: str


class PlanRequest(TypedDict):
    """The cells up to the one that is to run."""

    cells: Sequence[CellSource]


class CellPlan(TypedDict):
    """The IDs of the earlier cells that have not run, or have failed."""

    missing: Sequence[str]
    failed: Sequence[str]


class ClusterStatus(TypedDict):
    """Whether a cell has replaced the cluster that the lesson's workbench shows."""

    has_new_cluster: bool


class CardRequest(TypedDict):
    """Asks for the card of a task, or else for the review."""

    task: NotRequired[str]


class Displayed(TypedDict):
    """An output, by MIME type."""

    data: Mapping[str, object]


class TargetRequest(TypedDict):
    """Names a workbench: a task, "sandbox", or "" for the lesson's cluster."""

    target: str


class TargetEditRequest(TargetRequest):
    """An edit for a workbench that may have no view."""

    edit: FileEdit


class PredictionText(TypedDict):
    """A prediction as the page shows it."""

    question: str
    options: Sequence[str]


class PredictionRequest(PredictionText):
    """The learner's first answer to a prediction."""

    choice: str


class RecordedChoice(TypedDict):
    """The position of the option that the learner's progress has for a prediction."""

    index: int | None


class WarmUpRequest(TypedDict):
    """The arguments of the next notebook's `%lesson`, or ""."""

    lesson: str


class WarmUpTaskRequest(TypedDict):
    """The task that the learner will reach first."""

    task: str


class ExperimentState(TypedDict):
    """An experiment, with its file if the learner has changed it."""

    name: str
    text: NotRequired[str]


class ExperimentEdit(TypedDict):
    """The `text` that a learner has made of an experiment's `original` file."""

    original: str
    text: str


class ExperimentRequest(NameRequest):
    """Also has the edit that the browser has kept from an earlier visit."""

    edit: NotRequired[ExperimentEdit]


class ReportRequest(TypedDict):
    """What the learner sees while they report a problem."""

    lesson: NotRequired[str]
    handout: NotRequired[str]
    target: NotRequired[str]
    experiment: NotRequired[ExperimentState]


class ReportBody(TypedDict):
    """The kernel's part of a problem report, and sentences that say what it contains."""

    text: str
    contents: Sequence[str]


class AssistRequest(TypedDict):
    """One of the `AssistRequests`, whose fields are added to this one."""

    question: str


class TransferRequest(TypedDict):
    """One of the `TransferRequests`."""

    action: str
    arguments: object


class AssistRequests(LanguageRequests):
    """The questions of a cell's editor."""

    draft: Callable[[DraftRequest], Diagnostics]


class LessonRequests(TypedDict):
    """A request that fails is answered with an `ErrorStatus` instead."""

    open: Callable[[OpenRequest], Opened]
    plan: Callable[[PlanRequest], CellPlan]
    follow: Callable[[Empty], ClusterStatus]
    card: Callable[[CardRequest], Displayed]
    workbench: Callable[[TargetRequest], Displayed]
    experiment: Callable[[ExperimentRequest], Displayed]
    edit: Callable[[TargetEditRequest], ErrorStatus]
    save: Callable[[Empty], ErrorStatus]
    assist: Callable[[AssistRequest], object]
    predicted: Callable[[PredictionRequest], Empty]
    recall: Callable[[PredictionText], RecordedChoice]
    warm_up: Callable[[WarmUpRequest], Empty]
    warm_up_task: Callable[[WarmUpTaskRequest], Empty]
    transfer: Callable[[TransferRequest], object]
    report: Callable[[ReportRequest], ReportBody]
