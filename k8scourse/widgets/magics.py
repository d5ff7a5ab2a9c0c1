"""The magics that open a workbench: %task, %exercise, %handout and %workbench, and %experiment.

Our JupyterLab extension shows workbenches beside the notebook. A cell that it runs shows only a card that opens one.
In other applications, the cell shows the workbench itself, and `%lesson` shows that of the lesson's cluster.
"""

from typing import Any

import comm
from IPython.core.error import UsageError
from IPython.core.magic import Magics, line_magic, magics_class, no_var_expand
from IPython.display import display

from k8scourse.course.help.task_card import TaskCard
from k8scourse.course.magics.task_magics import CourseMagics, NotAssignedError, register_course_magics
from k8scourse.widgets.lesson_service import COMM_TARGET, LessonService

_WIDGET_VIEW = "application/vnd.jupyter.widget-view+json"


@magics_class
class WorkbenchMagics(Magics):
    """Opens workbenches. Widgets are imported on first use, so that loading the extension is fast."""

    def __init__(self, shell: Any, course: CourseMagics) -> None:
        super().__init__(shell)
        self._ipython = shell
        self._course = course
        self.service = LessonService(shell, course)
        comm.get_comm_manager().register_target(COMM_TARGET, self.service.connect)
        shell.magics_manager.registry["ClusterMagics"].after_lesson = self._show_lesson

    @line_magic
    def task(self, line: str) -> None:
        """%task chapter/slug [VARIANT]: show a lesson's task, or a practice exam such as on-call/exam-1."""
        try:
            self._show(self._course.select(line), has_text=True, target=" ".join(line.split()))
        except NotAssignedError as error:
            display(error.card(), raw=True)

    @line_magic
    def exercise(self, line: str) -> None:
        """%exercise chapter/slug [VARIANT]: open the exercise that the notebook describes."""
        self._open_exercise(self._course.select(line))

    @no_var_expand
    @line_magic
    def handout(self, line: str) -> None:
        """%handout JSON: open the exercise that an instructor's notebook contains."""
        self._open_exercise(self._course.select_handout(line))

    @no_var_expand
    @line_magic
    def trust(self, line: str) -> None:
        """%trust chapter/slug: show the Python checks of an assigned exercise, and a button that lets them run here."""
        from k8scourse.tasks.handout import Handout
        from k8scourse.widgets.trust_prompt import trust_prompt

        task, _ = self._course.task(self._course.select(line))
        if not (isinstance(task, Handout) and task.checks):
            raise UsageError(f"{task.id} has no Python checks from an assignment, so there is nothing to trust")
        display(trust_prompt(task, lambda: self._course.trust(task.id)))

    @line_magic
    def workbench(self, line: str) -> None:
        """%workbench [chapter/slug [VARIANT] | sandbox]: show a task's workbench, or the learner's saved sandbox.

        Without an argument, show a workbench for the notebook variable `cluster`.
        """
        display(self.service.workbench(line))

    @no_var_expand
    @line_magic
    def experiment(self, line: str) -> None:
        """%experiment chapter/slug [SETTING]: show an experiment. A setting such as 2,0 opens its editor."""
        display(self.service.experiment(line.strip()))

    def _open_exercise(self, name: str) -> None:
        self._show(name, has_text=False)
        self._course.provide_cluster(name)

    def _show_lesson(self) -> None:
        # Programs that run a notebook unattended, such as nbval and nbconvert, accept no input.
        is_attended = getattr(self._ipython, "parent_header", {}).get("content", {}).get("allow_stdin")
        if not is_attended or self.service.has_docks:
            return
        bundle, _ = self.service.workbench("")._repr_mimebundle_() or ({}, {})
        # Without text, the output makes no difference to nbval if the notebook is saved with it.
        display({_WIDGET_VIEW: bundle[_WIDGET_VIEW]}, raw=True)

    def _show(self, name: str, *, has_text: bool, target: str = "") -> None:
        task, variant = self._course.task(name)
        card = TaskCard(target or name, task, variant, has_text)
        if self.service.has_docks:
            display(card)
            return
        from k8scourse.widgets.task_workbench import TaskWorkbench

        # Without a kernel, as on GitHub, readers see the card in place of the widget.
        workbench = TaskWorkbench(self._course.attempt(name, is_opening=True))
        workbench.html = card.html()
        bundle, metadata = workbench._repr_mimebundle_() or ({}, {})
        display({**bundle, "text/plain": repr(card), "text/html": workbench.html}, raw=True, metadata=metadata)


def load_ipython_extension(shell: Any) -> None:
    """Register all magics of the course with *shell*. Repeated calls have no effect."""
    course = register_course_magics(shell)
    if WorkbenchMagics.__name__ not in shell.magics_manager.registry:
        shell.register_magics(WorkbenchMagics(shell, course))
