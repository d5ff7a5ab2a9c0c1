"""Finds the damage that no object's state shows and that no visitor meets."""

from http import HTTPStatus
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.explain.checks import find_problems
from k8scourse.analysis.reasons.words import Severity
from k8scourse.kube.kubelet.runtime import ClientRequest
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.shell.machine import CLOSED, DNS_TIMEOUT, REFUSED, TIMED_OUT, UNKNOWN

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_FAILURES = {
    REFUSED: "was refused",
    TIMED_OUT: "timed out",
    CLOSED: "got no response",
    UNKNOWN: "failed, because the name was not found",
    DNS_TIMEOUT: "failed, because DNS did not respond",
}
_ROUTES = {"Ingress": "ingresses.networking.k8s.io", "HTTPRoute": "httproutes.gateway.networking.k8s.io"}
_MAX_ROUTES = 4
ORDER_REQUEST = "/orders#method=POST&body=picture%3Dalps"
_MAX_ERROR_LENGTH = 44


class Refusal(NamedTuple):
    """A write that the API server has rejected at a `time` in nanoseconds, with its error if that is short."""

    time: int
    namespace: str
    request: str
    error: str


def refusal_since(cluster: BaseCluster, first_decision: int) -> Refusal | None:
    """Return the latest rejected write of a client, among the journal's entries from an index onward."""
    for decision in reversed(list(cluster.view.journal.since(first_decision))):
        reason = decision.reason
        if reason.code == Code.REQUEST_REJECTED and not decision.component:
            error = reason.facts["error"] if len(reason.facts["error"]) <= _MAX_ERROR_LENGTH else ""
            return Refusal(decision.time, reason.subject[1], reason.facts["request"], error)
    return None


def broken_routes(cluster: BaseCluster) -> dict[str, str]:
    """Return what `explain` says about each route that has an error, by the route's key."""
    routes = [(kind, route) for kind, resource in _ROUTES.items() for route in cluster.view.informers.list(resource)]
    if not routes:
        return {}
    fork = cluster.fork()  # Explaining sends requests.
    problems = {}
    for kind, route in routes[:_MAX_ROUTES]:
        errors = [one for one in find_problems(fork, _ROUTES[kind], route) if one.severity is Severity.ERROR]
        if errors:
            problems[f"{kind}/{route['metadata']['namespace']}/{route['metadata']['name']}"] = errors[0].text
    return problems


def failed_request(request: ClientRequest) -> str:
    """Return the caption for a request that a command has sent without success."""
    result = (
        f"got the status {request.reply.code}" if request.reply.code else _FAILURES.get(request.reply.outcome, "failed")
    )
    return f"A request to `{request.url.partition('#')[0]}` {result}."


def orders_fail(cluster: BaseCluster) -> bool:
    """Return whether the shop would refuse an order now. Tracing it changes nothing."""
    trace = cluster.view.trace_visit(ORDER_REQUEST, 0)
    return trace is not None and trace.code is not None and trace.code >= HTTPStatus.INTERNAL_SERVER_ERROR
