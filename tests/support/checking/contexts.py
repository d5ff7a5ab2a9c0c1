"""Calls a keyword directly, without the cost of a task."""

from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.starting_state import prepare
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import UnmetExpectation
from k8scourse.tasks.model import Task
from tests.support.checking.answers import run, started
from tests.support.checking.exercises import make_exercise

WEB = "kubectl create deployment web --image=nginx\nkubectl expose deployment web --port=80"
UNKNOWN_SERVER = """kubectl create deployment web --image=university/api --port=80
kubectl expose deployment web --port=80"""


def context_after(setup: str, answer: str = "", *addons: str) -> ScenarioContext:
    """Return what a goal sees after two scripts: the task's and the learner's."""
    backend = AnswerBackend(started(setup, *addons)).fork()
    run(backend.cluster, answer)
    return ScenarioContext(backend)


def context_of_stage(stage: str, answer: str = "") -> ScenarioContext:
    """Return what a goal sees after a learner has run a script on a stage of the shop."""
    task = _task_on(stage)
    backend = prepare(task, task.variant("1"))
    run(backend.cluster, answer)
    return ScenarioContext(backend)


@cache
def _task_on(stage: str) -> Task:
    with TemporaryDirectory() as folder:
        return make_exercise(Path(folder), f"{{stage: {stage}, cluster: {{nodes: 1}}}}", "gallery: 6")


def code_of(unmet: UnmetExpectation | None) -> str | None:
    """Return the code of the failure reason, or None if the expectation is met."""
    return None if unmet is None else unmet.found.code
