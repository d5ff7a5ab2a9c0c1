"""The keywords that check what visitors experience."""

from dataclasses import replace

from k8scourse.checking.answer_cluster import UNKNOWN_RESPONSE, answer_backend
from k8scourse.cluster.config import VisitorsConfig
from k8scourse.cluster.power import cut_power
from k8scourse.kube.networking.connectivity import OUTSIDE
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.keywords import NotSimulatedError, UnmetExpectation, action, expectation
from k8scourse.scenario.schemas import COUNT, FLAG, NUMBER, choice, fields, matching
from k8scourse.scenario.wording import network
from k8scourse.scenario.wording.fields import Argument
from k8scourse.tasks.shop_stage import visitors_of

_URL = matching("^https?://[^/]")
_DRILLS = ("Node failure", "Releases", "Intruder", "Launch", "Data", "Password", "Break-in", "Release")
_SALE = fields("incident", incident=choice("Sale"), mean_wait_at_most=NUMBER, pod_hours_at_most=NUMBER)


@action(
    "start_visitors",
    "http://web",
    {**fields("url", "from", url=_URL, needs_pictures=FLAG), **_URL, "type": ["string", "object"]},
    is_customer=True,
)
def start_visitors(context: ScenarioContext, argument: str | Argument) -> None:
    """Starts new visitors, so that only later requests count.

    Those of a host under `.example` come from the internet, and `{url: URL, from: ADDRESS}` gives them an address
    there. With `needs_pictures: true`, a page without pictures is an outage.
    """
    options = {"url": argument} if isinstance(argument, str) else argument
    if "from" in options:
        config = VisitorsConfig(options["url"], f"{OUTSIDE}/{options['from']}")
    else:
        config = visitors_of(options["url"])
    config = replace(config, needs_pictures=bool(options.get("needs_pictures")))
    backend = answer_backend(context)
    # A picture shows the starting state and the recorded tests, but not the forks on which goals are checked.
    is_watched = backend.cluster is backend.start or backend.moments is not None
    config = replace(config, is_watched=is_watched, is_counted=backend.counts_visitors)
    backend.cluster.control.set_visitors(config)


@action("fail_node", "{of: app=web}", fields("of", "silent_for"))
def fail_node(context: ScenarioContext, argument: Argument) -> None:
    """Cuts the power of that Pod's node. With `silent_for: 1m`, it only interrupts the node's heartbeats."""
    cluster = answer_backend(context).cluster
    nodes = [pod["spec"].get("nodeName") for pod in cluster.list("pods", selector=argument["of"])]
    node = next(filter(None, nodes), None)
    if node is None:
        return  # The application is down already, which the goal's expectations will find.
    if "silent_for" not in argument:
        cut_power(cluster, node)
        return
    cluster.stop_kubelet(node)
    cluster.run(argument["silent_for"])
    cluster.start_kubelet(node)


@expectation(
    "failed_requests",
    "{at_most: 0}",
    fields("at_most", at_most=COUNT),
    needs_start=True,
    is_symptom=True,
    visits_shop=True,
    counts_requests=True,
    words=network.failed_requests,
    reasons={
        "no_request_answered": "no request of a visitor is answered",
        "requests_failed": "{failed} of the visitors' requests failed",
    },
)
def failed_requests(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """No more of the visitors' requests have failed since the starting state."""
    backend = answer_backend(context)
    visitors = backend.cluster.view.visitors
    answered, failed = visitors.counts(backend.cluster.now) if visitors else (0, 0)
    if visitors is not None and visitors.assumed_count(backend.cluster.now) > visitors.assumed_count(backend.start.now):
        raise NotSimulatedError(UNKNOWN_RESPONSE)
    if visitors is None or not answered:
        visits = backend.cluster.view.visits(backend.cluster.now)
        return UnmetExpectation(failure_reason("no_request_answered"), reason=visits[0].why if visits else None)
    failed -= visitors.counts(backend.start.now)[1]
    if failed <= argument["at_most"]:
        return None
    reason = visitors.main_reason(backend.start.now)
    return UnmetExpectation(failure_reason("requests_failed", failed=failed), reason=reason)


@expectation(
    "survives", "Releases", {"anyOf": [choice(*_DRILLS), _SALE]}, is_symptom=True, reasons={"drill_failed": ""}
)
def survives(context: ScenarioContext, argument: str | Argument) -> UnmetExpectation | None:
    """The answer passes this incident of the finale, or of a program that the learner ships."""
    from k8scourse.checking.finale import drill, scripts, shipping  # Only two tasks need these.

    backend = answer_backend(context)
    cluster = backend.deployed or backend.cluster.fork()
    title, limits = drill.stated_drill(argument)
    played = shipping.play(cluster, title) if title in shipping.SCRIPTS else scripts.play(cluster, title, limits)
    return UnmetExpectation(failure_reason("drill_failed", *played.problems)) if played.problems else None
