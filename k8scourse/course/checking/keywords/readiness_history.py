"""An exercise-only expectation about the number of ready pods over time.

Example: ``ready_pods: {selector: app=db, at_least: 2}``. It also accepts `at_most` and `namespace`.

Every revision since the answer started is checked, so a temporary outage also fails.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.course.checking.answer_cluster import AnswerBackend, answer_backend
from k8scourse.kube.apiserver.storage import key_prefix
from k8scourse.kube.machinery.labels import Selector, parse_selector
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.objects import condition_of


@expectation("ready_pods")
def ready_pods(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    backend = answer_backend(context)
    least, maximum = argument.get("at_least", 0), argument.get("at_most")
    for names in _ready_pod_history(
        backend, argument.get("namespace", "default"), parse_selector(argument["selector"])
    ):
        if len(names) < least or (maximum is not None and len(names) > maximum):
            return UnmetExpectation(f"{pluralize(len(names), 'ready Pod')} at one point")
    return None


def _ready_pod_history(backend: AnswerBackend, namespace: str, selector: Selector) -> Iterator[set[str]]:
    """Yield the names of the matching ready pods at the start of the answer and after every change."""
    prefix = f"{key_prefix('pods')}{namespace}/"
    store = backend.cluster.view.store
    ready = {
        key for key, record in store.at(backend.answered_at).range(prefix) if _is_ready_match(record.value, selector)
    }
    yield {_name(key) for key in ready}
    for change in store.changes(backend.answered_at):
        if not change.key.startswith(prefix):
            continue
        if change.record is not None and _is_ready_match(change.record.value, selector):
            ready = ready | {change.key}
        else:
            ready = ready - {change.key}
        yield {_name(key) for key in ready}


def _name(key: str) -> str:
    return key.rpartition("/")[2]


def _is_ready_match(pod: Mapping[str, Any], selector: Selector) -> bool:
    """Return whether a pod matches the selector, is ready, and is not terminating."""
    metadata = pod["metadata"]
    ready = condition_of(pod, "Ready") or {}
    return (
        ready.get("status") == "True"
        and "deletionTimestamp" not in metadata
        and selector.matches(metadata.get("labels") or {})
    )
