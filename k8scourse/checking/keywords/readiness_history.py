"""An expectation about the number of ready pods over time."""

from collections.abc import Iterator

from k8scourse.checking.answer_cluster import AnswerBackend, answer_backend
from k8scourse.checking.objects import is_gone
from k8scourse.kube.apiserver.storage import key_prefix
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.machinery.labels import Selector, parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import COUNT, fields
from k8scourse.scenario.wording import objects
from k8scourse.scenario.wording.fields import Argument


@expectation(
    "ready_pods",
    "{selector: app=db, at_least: 2}",
    fields("selector", "namespace", at_least=COUNT, at_most=COUNT),
    needs_start=True,
    is_symptom=True,
    words=objects.ready_pods,
    reasons={"ready_pods_out_of_bounds": "the number of ready Pods was {count} at one point"},
)
def ready_pods(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The number of ready Pods was `at_least` and `at_most` this at every moment since the answer began."""
    selector = parse_selector(argument["selector"])
    backend = answer_backend(context)
    for count, revision in _ready_counts(backend, argument.get("namespace", "default"), selector):
        if not argument.get("at_least", 0) <= count <= argument.get("at_most", count):
            reason = backend.cluster.view.reason_of(revision) if revision else None
            # A controller's count of its Pods would only repeat the number.
            reason = reason if reason and reason.subject[0] == "Pod" else None
            return UnmetExpectation(failure_reason("ready_pods_out_of_bounds", count=count), reason=reason)
    return None


def _ready_counts(backend: AnswerBackend, namespace: str, selector: Selector) -> Iterator[tuple[int, int]]:
    """Yield the number of matching ready Pods at the start of the answer, and after every change with its revision."""
    prefix = f"{key_prefix('pods')}{namespace}/"
    ready = {key for key, record in backend.start.view.store.range(prefix) if _counts(record.value, selector)}
    yield len(ready), 0
    for change in backend.cluster.view.store.changes(backend.start.revision):
        if change.key.startswith(prefix) and change.record is not None and _counts(change.record.value, selector):
            ready.add(change.key)
        else:
            ready.discard(change.key)
        yield len(ready), change.revision


def _counts(pod: Object, selector: Selector) -> bool:
    return is_pod_ready(pod) and not is_gone(pod) and selector.matches(pod["metadata"].get("labels") or {})
