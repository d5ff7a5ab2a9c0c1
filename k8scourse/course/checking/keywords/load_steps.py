"""The actions that generate load, and the expectation `load_report`, which checks its cost (see docs/tasks.md)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8scourse.course.checking.answer_cluster import AnswerBackend, answer_backend
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, action, expectation

_LOAD_PARAMETERS = {"rate": "orders", "service_time": "service"}


def _prepare_for_load(context: ScenarioContext) -> AnswerBackend:
    """Return the backend after applying its pending polling phase."""
    backend = answer_backend(context)
    backend.apply_pending_phase()
    return backend


@action("generate_load")
def generate(context: ScenarioContext, argument: Mapping[str, Any]) -> None:
    """Generate requests for a workload's pods."""
    options = {_LOAD_PARAMETERS.get(key, key): value for key, value in argument.items()}
    _prepare_for_load(context).cluster.load.generate(**options)


@action("enqueue")
def deliver(context: ScenarioContext, argument: Mapping[str, Any]) -> None:
    """Enqueue messages for the Jobs of a ScaledJob."""
    _prepare_for_load(context).cluster.load.deliver(**argument)


@expectation("load_report")
def load_report(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Check a workload's cost and request wait times."""
    load = answer_backend(context).cluster.load
    statistics = load.statistics(argument["target"], namespace=argument.get("namespace", "default"))
    measured = {
        "pod_minutes_at_most": (statistics.pod_seconds / 60, "pod-minutes"),
        "mean_wait_at_most": (statistics.mean_wait, "seconds of mean wait time per request"),
        "queue_at_most": (statistics.peak, "requests in the queue at its peak"),
        "interrupted_at_most": (statistics.interrupted, "interrupted requests"),
    }
    for name, (value, words) in measured.items():
        if value > argument.get(name, value):
            return UnmetExpectation(failure_reason("load_exceeds", amount=value, unit=words))
    return None
