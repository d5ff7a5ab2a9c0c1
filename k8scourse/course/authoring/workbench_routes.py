"""Solves a task at the workbench, directly and amid exploration. Neither reading nor waiting may change the score."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping

from k8scourse.course.checking.answers import is_empty, parse_commands
from k8scourse.course.checking.checker import check_answer, check_snapshots
from k8scourse.course.checking.evaluation import finish
from k8scourse.course.checking.result import TaskResult
from k8scourse.course.checking.task_session import TaskSession
from k8scourse.course.tasks.answer_cells import starting_answers
from k8scourse.course.tasks.model import AnswerPart, Task
from k8scourse.course.tasks.variants import Variant
from k8scourse.session.actions import Action, format_log
from k8scourse.session.journal import Journal
from k8scourse.session.recording import Recording

PAUSE_SECONDS = 900
"""Longer than the default toleration, stabilization window, cooldown period and progress deadline."""

_READING = ("kubectl get pods -A", "kubectl get deployment no-such-name")
_MAY_FAIL = re.compile(r"\b(can-i|diff|grep)\b|#.*\bfails\b")
"""Commands whose exit code is a result, and those with a comment that says that they fail."""


def workbench_errors(
    task: Task, variant: Variant, solution: Mapping[str, str], *, direct: bool = True
) -> Iterator[str]:
    """Yield how the workbench misjudges the opening state, or *solution* amid exploration and, with *direct*, alone."""
    if all(part.kind == "choice" for part in task.parts):
        return
    untouched = Walkthrough(task, variant)
    untouched.pause()
    if (result := untouched.check()).earned or any(note.kind == "rule violation" for note in result.notes):
        yield f"the opening state earns points or breaks a rule, at once or after waiting\n{result}"

    if direct and (errors := list(_direct_errors(task, variant, solution))):
        yield from errors
        return

    exploring = Walkthrough(task, variant)
    exploring.enter_amid_exploration(solution)
    if not (result := exploring.check()).complete:
        log = format_log(exploring.journal.actions).partition("\n")[2]
        yield f"at the workbench, exploring and waiting cost the solution points\n{result}\n\nThe actions were:\n{log}"


def _direct_errors(task: Task, variant: Variant, solution: Mapping[str, str]) -> Iterator[str]:
    direct = Walkthrough(task, variant)
    for part in task.parts:
        direct.enter(part, solution[part.name])
    for command, output in direct.failed_commands:
        yield f"at the workbench, a command of the solution fails; if it should, add `# fails`\n$ {command}\n{output}"
    if not (result := direct.check()).complete:
        yield f"at the workbench, the solution does not earn full points\n{result}"


class Walkthrough(Recording):
    """An unsaved attempt at a task.

    Attributes:
        failed_commands: The commands of the entered answers that failed unexpectedly, with their output.
    """

    session: TaskSession

    def __init__(self, task: Task, variant: Variant) -> None:
        self._task = task
        self._variant = variant
        self._instance = task.instance(variant)
        self._answers = starting_answers(task, self._instance)
        self.failed_commands: list[tuple[str, str]] = []
        super().__init__(lambda log: TaskSession(task, variant, log), Journal())

    def pause(self) -> None:
        """Let a long time pass, unless the task's clock starts paused."""
        if not self._task.starts_paused:
            self.do(Action("wait", seconds=PAUSE_SECONDS))

    def enter(self, part: AnswerPart, text: str) -> None:
        """Type a script, or save a file and apply it if it is a manifest."""
        self._answers[part.name] = text
        if part.kind == "shell":
            for command in parse_commands(part, text):
                self._run_expecting_success(command.text)
        elif part.file_name:
            self.write(part.file_name, text)
        if part.kind == "manifest" and not is_empty(text):
            path = shlex.quote(part.file_name)
            if self.run(f"kubectl apply -f {path}").exit_code:
                self._run_expecting_success(f"kubectl replace --force -f {path}")

    def enter_amid_exploration(self, answers: Mapping[str, str]) -> None:
        """Enter all parts between pauses, reading, failed commands and test Pods that are left behind."""
        script = "\n".join(answers.values())
        # A Pod without a controller stops a drain, as it does on a real cluster.
        self._explore(test_pod="" if "drain" in script else "client", script=script)
        for part in self._task.parts:
            self.enter(part, answers[part.name])
            self.pause()
        self._explore(test_pod="test", script=script)
        self.do(Action("wait", seconds=PAUSE_SECONDS))

    def check(self) -> TaskResult:
        """Return what Check would show."""
        answers = dict(self._answers)
        log = format_log(self.journal.actions)
        for part in self._task.parts:
            if part.is_about_cluster:
                answers[part.name] = log
                log = ""
        if snapshots := self.session.snapshots():
            return finish(check_snapshots(self._task, self._variant, answers, snapshots, {}))
        return check_answer(self._task, self._variant, answers)

    def _run_expecting_success(self, command: str) -> None:
        output = self.run(command)
        if output.exit_code and not _MAY_FAIL.search(command):
            self.failed_commands.append((command.strip(), output.stdout.strip()))

    def _explore(self, test_pod: str, script: str) -> None:
        for command in _READING:
            self.run(command)
        is_name_free = test_pod and not re.search(rf"(run|name:) {test_pod}(?![\w-])", script)
        if is_name_free and all(rules.allows_test_pods for rules in self._instance.restrictions.values()):
            self.run(f"kubectl run {test_pod} --image=busybox -- sleep 3600")
        self.pause()
