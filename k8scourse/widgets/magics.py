"""The magics that open a workbench: %task, %exercise, %handout and %workbench.

Our JupyterLab extension shows workbenches beside the notebook, and sets `k8scourse_docks` on the shell to its client
ID. A cell that it runs shows only a card that opens one. In other applications, the cell shows the workbench itself.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from IPython.core.error import UsageError
from IPython.core.magic import Magics, line_magic, magics_class, no_var_expand
from IPython.display import display

from k8scourse._lazy import import_without_gc
from k8scourse.api import Cluster
from k8scourse.course.learner.magics import CourseMagics, register_course_magics
from k8scourse.course.learner.task_card import TaskCard

if TYPE_CHECKING:
    from k8scourse.widgets.workbench import BaseWorkbench


@magics_class
class WorkbenchMagics(Magics):
    """Opens workbenches. Widgets are imported on first use, so that loading the extension is fast."""

    def __init__(self, shell: Any, course: CourseMagics) -> None:
        super().__init__(shell)
        self._ipython = shell
        self._course = course
        self._docked: dict[str, BaseWorkbench] = {}
        shell.events.register("post_run_cell", self._follow_cell)
        shell.magics_manager.registry["ClusterMagics"].editor_handlers["draft"] = self._check_draft

    def _follow_cell(self, _result: object) -> None:
        """Play each cell by itself and at once, even if others are already waiting."""
        if (workbench := self._docked.get("")) is not None:
            with workbench.cluster.view.lock:
                workbench.end_preview()
                workbench.panels.update(workbench.cluster)

    def _check_draft(self, cluster: Cluster, request: Mapping[str, Any]) -> dict[str, Any]:
        """Preview a manifest cell in the lesson's picture."""
        workbench = self._docked.get("")
        if workbench is None or workbench.cluster is not cluster:
            from k8scourse.views.language_service import lint

            return lint(cluster, request)
        return workbench.preview(request["path"], request["text"])

    @line_magic
    def task(self, line: str) -> None:
        """%task chapter/slug [VARIANT]: show a lesson's task, or a practice exam such as practice/exam-1."""
        self._show(self._course.select(line), has_text=True, target=" ".join(line.split()))

    @line_magic
    def exercise(self, line: str) -> None:
        """%exercise chapter/slug [VARIANT]: open the exercise that the notebook describes."""
        self._show(self._course.select(line), has_text=False)

    @no_var_expand
    @line_magic
    def handout(self, line: str) -> None:
        """%handout JSON: open the exercise that an instructor's notebook contains."""
        self._show(self._course.select_handout(line), has_text=False)

    @line_magic
    def workbench(self, line: str) -> None:
        """%workbench [chapter/slug [VARIANT] | sandbox]: show a task's workbench, or the learner's saved sandbox.

        Without an argument, show a workbench for the notebook variable `cluster`.
        """
        from k8scourse.course.learner.sandbox import open_sandbox
        from k8scourse.widgets.sandbox_workbench import SandboxWorkbench
        from k8scourse.widgets.task_workbench import TaskWorkbench
        from k8scourse.widgets.workbench import Workbench

        name = self._course.select(line) if line.strip() else ""
        previous = self._docked.pop(name, None)
        cluster = self._ipython.user_ns.get("cluster")
        if name == "sandbox":
            workbench = previous or SandboxWorkbench(open_sandbox())
        elif name:
            workbench = TaskWorkbench(self._course.attempt(name))
        elif not isinstance(cluster, Cluster):
            raise UsageError("this notebook has no cluster yet: run the first code cell of the lesson")
        elif previous is not None and previous.cluster is cluster:
            workbench = previous  # It has the terminal's content.
        else:
            lesson = self._ipython.magics_manager.registry["ClusterMagics"]
            workbench = Workbench(cluster, panels=lesson.panels, hides_causes=lesson.hides_causes)
        if previous is not None and previous is not workbench:
            previous.close()
        self._docked[name] = workbench
        display(workbench)

    @no_var_expand
    @line_magic
    def warm_up(self, line: str) -> None:
        """%warm_up [ARGUMENTS OF %lesson]: prepare a kernel that is waiting for its notebook."""
        for module in ("sandbox_workbench", "task_workbench", "live_picture"):
            import_without_gc(f"k8scourse.widgets.{module}")
        # This loads what a lesson's first commands need.
        cluster = Cluster.from_config({"nodes": 1})
        cluster.terminal().transcript("kubectl create deployment web --image=nginx\nkubectl get pods")
        if line.strip():
            self._ipython.magics_manager.registry["ClusterMagics"].prepare_lesson(line)

    @no_var_expand
    @line_magic
    def warm_up_task(self, line: str) -> None:
        """%warm_up_task chapter/slug: simulate a task's starting state while the learner reads, and open nothing."""
        from k8scourse.course.checking.starting_state import starting_state

        import_without_gc("k8scourse.widgets.task_workbench")
        task, variant = self._course.task(line.partition(" ")[0])
        starting_state(task, task.instance(variant))

    def _client_has_docks(self) -> bool:
        """Return whether the extension has sent this cell. Another application may use the same kernel."""
        client_with_docks = getattr(self._ipython, "k8scourse_docks", None)
        # The static site's kernel has no request headers, and only one client.
        header = getattr(self._ipython, "parent_header", {}).get("header", {})
        return bool(client_with_docks) and header.get("session", client_with_docks) == client_with_docks

    def _show(self, name: str, *, has_text: bool, target: str = "") -> None:
        task, variant = self._course.task(name)
        card = TaskCard(target or name, task, variant, has_text)
        if self._client_has_docks():
            display(card)
            return
        from k8scourse.widgets.task_workbench import TaskWorkbench

        # Without a kernel, as on GitHub, readers see the card in place of the widget.
        bundle, metadata = TaskWorkbench(self._course.attempt(name))._repr_mimebundle_() or ({}, {})
        display(
            {**bundle, "text/plain": repr(card), "text/html": card.html(has_button=False)}, raw=True, metadata=metadata
        )


def load_ipython_extension(shell: Any) -> None:
    """Register all magics of the course with *shell*. Repeated calls have no effect."""
    course = register_course_magics(shell)
    if WorkbenchMagics.__name__ not in shell.magics_manager.registry:
        shell.register_magics(WorkbenchMagics(shell, course))
