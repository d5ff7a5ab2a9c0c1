"""Calls a keyword directly, without the cost of a task."""

from k8scourse.course.checking.answer_cluster import AnswerBackend
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import UnmetExpectation
from tests.support.course.answers import run, started

WEB = "kubectl create deployment web --image=nginx\nkubectl expose deployment web --port=80"


def context_after(setup: str, answer: str = "") -> ScenarioContext:
    """Return what a goal sees after two scripts: the task's and the learner's."""
    backend = AnswerBackend(started(setup)).fork()
    run(backend.cluster, answer)
    return ScenarioContext(backend)


def code_of(unmet: UnmetExpectation | None) -> str | None:
    """Return the code of the failure reason, or None if the expectation is met."""
    return None if unmet is None else unmet.found.code
