"""The actions that generate load, and the expectation `load_report`, which checks its cost."""

from k8scourse.checking.answer_cluster import AnswerBackend, answer_backend
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, action, expectation
from k8scourse.scenario.schemas import COUNT, FLAG, MAPPING, NUMBER, POSITIVE, fields
from k8scourse.scenario.wording import objects
from k8scourse.scenario.wording.fields import Argument

_BOUNDS = ("pod_minutes_at_most", "mean_wait_at_most", "queue_at_most", "interrupted_at_most")
_LOAD_PARAMETERS = {"rate": "orders", "service_time": "service"}


def _prepare_for_load(context: ScenarioContext) -> AnswerBackend:
    """Return the backend after applying its pending polling phase."""
    backend = answer_backend(context)
    backend.apply_pending_phase()
    return backend


@action(
    "generate_load",
    '{target: deployment/shop, rate: "00:05 2/s"}',
    fields(
        "target rate",
        "namespace service_time cpu",
        queue=MAPPING,
        count_unacknowledged=FLAG,
        prefetch=POSITIVE,
        auto_ack=FLAG,
    ),
    is_load=True,
)
def generate(context: ScenarioContext, argument: Argument) -> None:
    """Sends requests to a workload, as `Cluster.load.generate` does."""
    options = {_LOAD_PARAMETERS.get(key, key): value for key, value in argument.items()}
    _prepare_for_load(context).cluster.load.generate(**options)


@action(
    "enqueue",
    "{scaled_job: invoices, messages: 3}",
    fields("scaled_job messages", "namespace", messages=POSITIVE, trigger=COUNT),
    is_load=True,
)
def deliver(context: ScenarioContext, argument: Argument) -> None:
    """Adds messages to the queue of a ScaledJob."""
    _prepare_for_load(context).cluster.load.deliver(**argument)


@expectation(
    "load_report",
    "{target: deployment/shop, pod_minutes_at_most: 70}",
    {**fields("target", "namespace", **dict.fromkeys(_BOUNDS, NUMBER)), "minProperties": 2},
    is_symptom=True,
    words=objects.load_report,
    reasons={"load_exceeds": "the load results in {amount:.0f} {unit}"},
)
def load_report(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The load stays within this cost, or within `mean_wait_at_most`, `queue_at_most` or `interrupted_at_most`."""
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
