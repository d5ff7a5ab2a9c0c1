"""The kernel's side of our JupyterLab extension. It owns the state of the open lesson, which the page only draws."""

from functools import cached_property
from typing import TYPE_CHECKING, Any, cast

from IPython.core.error import UsageError

from k8scourse._lazy import import_without_gc
from k8scourse.api import Cluster
from k8scourse.course.extension.ordered_requests import OrderedRequests
from k8scourse.course.help.task_card import TaskCard
from k8scourse.course.launcher.real_clusters import hide_real_clusters
from k8scourse.course.lessons.cell_history import Cell, CellHistory
from k8scourse.course.magics.cluster_magics import ClusterMagics
from k8scourse.course.magics.task_magics import CourseMagics, NotAssignedError
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.course.working_folder.temporary_server import temporary_course
from k8scourse.messages.common import Empty, ErrorStatus
from k8scourse.messages.editor import ChangedLines, ChangesRequest, Diagnostics, DraftRequest
from k8scourse.messages.lesson import (
    AssistRequest,
    AssistRequests,
    CardRequest,
    CellPlan,
    ClusterStatus,
    Displayed,
    ExperimentEdit,
    ExperimentRequest,
    ExperimentState,
    LessonRequests,
    Opened,
    OpenRequest,
    PlanRequest,
    PredictionRequest,
    PredictionText,
    RecordedChoice,
    ReportBody,
    ReportRequest,
    TargetEditRequest,
    TargetRequest,
    TransferRequest,
    WarmUpRequest,
    WarmUpTaskRequest,
)
from k8scourse.session.action_log import ActionLog
from k8scourse.widgets.requests import REQUEST_LOCK
from k8scourse.widgets.warm_up import warm_up

if TYPE_CHECKING:
    from k8scourse.widgets.experiment import ExperimentWidget
    from k8scourse.widgets.lesson_editors import LessonEditors
    from k8scourse.widgets.lesson_workbench import LessonWorkbench
    from k8scourse.widgets.workbench import BaseWorkbench

COMM_TARGET = "k8scourse.lesson"


class LessonService:
    """Performs the page's requests. What they contain is data, and is never run as Python."""

    def __init__(self, ipython: Any, course: CourseMagics) -> None:
        self._ipython = ipython
        self._course = course
        self._lesson: ClusterMagics = ipython.magics_manager.registry[ClusterMagics.__name__]
        self._workbenches: dict[str, BaseWorkbench] = {}
        self._editors: LessonEditors | None = None
        self._has_cluster_dock = False
        self._shown_experiment: ExperimentWidget | None = None
        self._cells = CellHistory()
        self._notebook: str | None = None
        self._client: str | None = None
        self._counted_lines: tuple[ActionLog | None, int] = None, 0
        self._cell_runs: list[tuple[ActionLog, int, str]] = []
        ipython.events.register("pre_run_cell", self._record_cell_run)
        ipython.events.register("pre_run_cell", self._leave_editor)
        ipython.events.register("post_run_cell", self._follow_cell)

    def connect(self, channel: Any, _message: object) -> None:
        """Serve a comm that a page has opened."""
        requests = OrderedRequests(self.perform)

        def respond(message: dict[str, Any]) -> None:
            if (response := requests.respond(message["content"]["data"])) is not None:
                channel.send(response)

        channel.on_msg(respond)

    def perform(self, kind: str, request: object) -> object:
        """Return the result of a request. Raises UsageError if it names something that does not exist."""
        handlers: LessonRequests = {
            "open": self._open,
            "plan": self._plan,
            "follow": self._follow,
            "card": self._card,
            "workbench": self._show_workbench,
            "experiment": self._show_experiment,
            "edit": self._save_edit,
            "save": self._save_logs,
            "assist": self._assist,
            "predicted": self._record_prediction,
            "recall": self._recall_prediction,
            "warm_up": self._warm_up,
            "warm_up_task": self._warm_up_task,
            "transfer": self._transfer,
            "report": self._report,
        }
        with REQUEST_LOCK:
            return handlers[kind](request)

    @property
    def has_docks(self) -> bool:
        """Whether the extension has sent the running cell. Another application may use the same kernel."""
        # The static site's kernel has no request headers, and only one client.
        header = getattr(self._ipython, "parent_header", {}).get("header", {})
        return self._client is not None and header.get("session", self._client) == self._client

    def workbench(self, target: str, *, is_new: bool = False) -> BaseWorkbench:
        """Return the workbench for `chapter/slug [VARIANT]`, for "sandbox", or for the lesson's cluster if it is "".

        If *is_new*, the result is a new widget with the work of the previous one, which is closed.

        Raises:
            UsageError: If there is no such task, or no cluster yet.
        """
        from k8scourse.course.sandbox.sandbox_copy import SavedCopy
        from k8scourse.course.sandbox.saved_sandbox import open_sandbox
        from k8scourse.widgets.lesson_workbench import LessonWorkbench
        from k8scourse.widgets.sandbox_workbench import SandboxWorkbench
        from k8scourse.widgets.task_workbench import TaskWorkbench

        name = self._course.select(target) if target.strip() else ""
        previous = self._workbenches.get(name)
        current = previous if name else self._lesson_workbench
        if name not in ("", "sandbox"):
            workbench = TaskWorkbench(self._course.attempt(name, is_opening=True))
        elif current and not is_new:
            return current
        elif isinstance(current, SandboxWorkbench):
            workbench = current.successor()
        elif name:
            workbench = SandboxWorkbench(open_sandbox(), SavedCopy())
        else:
            lesson = self._lesson
            workbench = LessonWorkbench(self._current_editors(), lesson.panels, hides_causes=lesson.hides_causes)
        if previous is not None:
            previous.close()
        self._workbenches[name] = workbench
        return workbench

    def editors_of(self, cluster: Cluster) -> LessonEditors | None:
        """Return where a `ManifestEditor` on *cluster* opens its file, or None if the page has no workbench for it."""
        is_lessons = cluster is self._lesson.find_cluster() and isinstance(cluster.workspace, LessonFolder)
        return self._current_editors() if is_lessons and self._has_cluster_dock and self.has_docks else None

    def _current_editors(self) -> LessonEditors:
        from k8scourse.widgets.lesson_editors import LessonEditors

        if self._editors is None or not self._editors.is_current:
            self._editors = LessonEditors(self._lesson.require_cluster(), self._lesson.find_cluster)
        return self._editors

    def experiment(self, line: str, edit: ExperimentEdit | None = None) -> ExperimentWidget:
        """Return a new widget for "chapter/slug", which a setting such as 2,0 may follow. Raises UsageError.

        Without a setting, it continues with the *edit*, unless the experiment's file has changed since.
        """
        from k8scourse.content.loader import TaskNotFoundError, find_experiment
        from k8scourse.course.experiments.experiment import Experiment
        from k8scourse.widgets.experiment import ExperimentWidget

        hide_real_clusters(self._ipython)
        name, _, setting = line.partition(" ")
        try:
            experiment = Experiment(find_experiment(name))
            text = edit["text"] if edit and edit["original"] == experiment.text else None
            return ExperimentWidget(experiment, experiment.file.parse_setting(setting), text)
        except (TaskNotFoundError, ValueError) as error:
            raise UsageError(str(error)) from None

    @property
    def _lesson_workbench(self) -> LessonWorkbench | None:
        """The workbench of the lesson's present cluster, if it has one."""
        workbench = cast("LessonWorkbench | None", self._workbenches.get(""))
        return workbench if workbench is not None and workbench.cluster is self._lesson.find_cluster() else None

    def _after_terminal(self, source: str) -> tuple[ActionLog, int, str]:
        """Return a cell with its place among the commands in the lesson's terminal, as `lesson_report` needs it."""
        workbench = self._lesson_workbench
        log = workbench.model.action_log if workbench else ActionLog()
        return log, len(log.actions), source

    def _record_cell_run(self, info: Any) -> None:
        cell = Cell("", info.raw_cell)
        if cell.is_setup:
            self._cell_runs = []
        elif cell.uses_cluster:
            self._cell_runs.append(self._after_terminal(cell.source))

    def _leave_editor(self, _info: object) -> None:
        if (workbench := self._lesson_workbench) is not None:
            with workbench.cluster.view.lock:
                workbench.leave_editor()

    def _follow_cell(self, result: Any) -> None:
        """Record a cell that has run, and play it by itself and at once, even if others are already waiting."""
        if result is not None and result.info is not None:
            self._cells.record(result.info.cell_id, result.info.raw_cell, has_succeeded=result.success)
        if (workbench := self._workbenches.get("")) is not None:
            with workbench.cluster.view.lock:
                workbench.end_preview()
                workbench.panels.update(workbench.cluster)

    # Requests

    def _open(self, request: OpenRequest) -> Opened:
        """Take a page into use. Its lesson starts, unless it is already running here."""
        self._client = request["client"]
        self._has_cluster_dock = bool(request.get("lesson"))
        is_new = request["notebook"] != self._notebook
        if is_new:
            self._notebook = request["notebook"]
            self._cells.start(None)
            self._cell_runs = []
            if line := request.get("lesson"):
                self._lesson.start_lesson(line)
                self._cells.start(request.get("setup"))
        if handout := request.get("handout"):
            self._course.select_handout(handout)
        if exercise := request.get("exercise"):
            if is_new:
                self._course.provide_cluster(self._course.select(exercise))
            if answers := request.get("answers"):
                self._course.recover_answer(exercise, answers)
        return {"is_new": is_new, "temporary_course": temporary_course()}

    def _plan(self, request: PlanRequest) -> CellPlan:
        if (workbench := self._lesson_workbench) is not None:
            action_log = workbench.model.action_log
            lines = workbench.model.session.successful_lines
            counted_action_log, count = self._counted_lines
            self._cells.add_typed(lines[count:] if action_log is counted_action_log else lines)
            self._counted_lines = action_log, len(lines)
        plan = self._cells.plan([Cell(cell["id"], cell["source"]) for cell in request["cells"]])
        return {"missing": plan.missing, "failed": plan.failed}

    def _follow(self, _request: Empty) -> ClusterStatus:
        """Say whether a cell has replaced the cluster that the lesson's workbench shows."""
        return {"has_new_cluster": self._lesson.find_cluster() is not None and self._lesson_workbench is None}

    def _card(self, request: CardRequest) -> Displayed:
        """Render the card of a `task`, or else the review."""
        if target := request.get("task"):
            try:
                card = TaskCard(target, *self._course.task(self._course.select(target)), has_text=True)
            except NotAssignedError as error:
                return {"data": error.card()}
        else:
            card = self._ipython.run_line_magic("review", "")
        return {"data": self._ipython.display_formatter.format(card)[0]}

    def _show_workbench(self, request: TargetRequest) -> Displayed:
        # The page may lack the previous widget's model, or have closed its comm.
        data, _ = self.workbench(request["target"], is_new=True)._repr_mimebundle_() or ({}, {})
        return {"data": data}

    def _show_experiment(self, request: ExperimentRequest) -> Displayed:
        if self._shown_experiment is not None:
            self._shown_experiment.close()  # The page has been reloaded.
        self._shown_experiment = self.experiment(request["name"], request.get("edit"))
        data, _ = self._shown_experiment._repr_mimebundle_() or ({}, {})
        return {"data": data}

    def _save_edit(self, request: TargetEditRequest) -> ErrorStatus:
        target = request["target"]
        if target in ("", "sandbox"):
            model = self.workbench(target).model
        else:
            model = self._course.attempt(self._course.select(target))
        return {"error": model.edits.receive(request["edit"])}

    def _save_logs(self, _request: Empty) -> ErrorStatus:
        """Write what is only in memory, also for tasks that the learner has left. Return the `error` if that fails."""
        models = [*self._course.attempts, *(workbench.model for workbench in self._workbenches.values())]
        for model in models:
            model.action_log.retry()
        return {"error": next((model.action_log.error for model in models if model.action_log.error), "")}

    def _assist(self, request: AssistRequest) -> object:
        """Answer the editor of a cell. The `draft` of a manifest is previewed in the lesson's picture."""
        from k8scourse.views import language_service

        cluster = self._lesson.find_cluster() or self._default_cluster

        def changes(file: ChangesRequest) -> ChangedLines:
            if isinstance(cluster.workspace, LessonFolder):
                file["earlier"][:0] = cluster.workspace.starting_files.items()
            return language_service.changes(file)

        def draft(file: DraftRequest) -> Diagnostics:
            if (workbench := self._lesson_workbench) is None:
                return language_service.lint(cluster, {**file})
            return workbench.preview(file["path"], file["text"])

        handlers: AssistRequests = {**language_service.handlers(lambda: cluster), "changes": changes, "draft": draft}
        with cluster.view.lock:
            return handlers[request["question"]](request)

    @cached_property
    def _default_cluster(self) -> Cluster:
        """Provides schemas until the notebook has a cluster."""
        return Cluster.from_config({"nodes": 1, "addons": ["keda"]})

    def _record_prediction(self, request: PredictionRequest) -> Empty:
        self._course.record_prediction(request["question"], request["options"], request["choice"])
        return {}

    def _recall_prediction(self, request: PredictionText) -> RecordedChoice:
        return {"index": self._course.recorded_choice(request["question"], request["options"])}

    def _warm_up(self, request: WarmUpRequest) -> Empty:
        """Prepare a kernel while the learner reads. A spare one also gets the arguments of its notebook's `%lesson`."""
        warm_up()
        if request["lesson"]:
            self._lesson.prepare_lesson(request["lesson"])
        return {}

    def _warm_up_task(self, request: WarmUpTaskRequest) -> Empty:
        """Simulate a task's starting state while the learner reads, and open nothing."""
        from k8scourse.checking.starting_state import starting_state

        import_without_gc("k8scourse.widgets.task_workbench")
        task, variant = self._course.task(request["task"].partition(" ")[0])
        starting_state(task, task.instance(variant))
        return {}

    def _report(self, request: ReportRequest) -> ReportBody:
        """Return the kernel's part of a problem report. If the page has lost its kernel, this is a new one."""
        from k8scourse.course.problem_report import collect
        from k8scourse.course.problem_report.file_format import Report, format_report
        from k8scourse.course.sandbox.saved_sandbox import LOG_FILE
        from k8scourse.course.working_folder.progress import Progress

        if handout := request.get("handout"):
            self._course.select_handout(handout)
        experiment: ExperimentState | None = request.get("experiment")
        if request.get("target") == "sandbox":
            report = Report({"Sandbox": "open"}, ActionLog(Progress().folder / LOG_FILE).actions)
        elif target := request.get("target"):
            name = self._course.select(target)
            report = collect.task_report(*self._course.task(name), self._course.action_log(name))
        elif experiment:
            report = collect.experiment_report(experiment["name"], experiment.get("text"))
        elif (lesson := request.get("lesson")) and self._notebook:
            report = collect.lesson_report(lesson, [*self._cell_runs, self._after_terminal("")])
        else:
            report = Report()
        return {"text": format_report(report), "contents": collect.describe_contents(report)}

    def _transfer(self, request: TransferRequest) -> object:
        from k8scourse.course.extension.replies import REPLIES

        if request["action"] not in REPLIES:
            raise UsageError("this page is older than the course: reload it")
        return REPLIES[request["action"]](request["arguments"])
