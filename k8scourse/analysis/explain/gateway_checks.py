"""Health checks for Gateways and HTTPRoutes."""

from __future__ import annotations

from collections.abc import Iterator
from http import HTTPStatus
from typing import TYPE_CHECKING

from k8scourse.analysis import traffic
from k8scourse.analysis.explain.network_checks import check_service
from k8scourse.analysis.explain.problem import ObjectProblem
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.gateway import attachment
from k8scourse.kube.networking.objects import GATEWAY_CLASSES, GATEWAYS

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_SUGGESTIONS = {
    "NoMatchingParent": "check sectionName and port in spec.parentRefs",
    "NotAllowedByListeners": "check allowedRoutes in the Gateway, and the labels of the route's namespace",
    "NoMatchingListenerHostname": "compare spec.hostnames with the hostname of the listener",
    "RefNotPermitted": "create a ReferenceGrant in the namespace of the target",
}


def check_gateway(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check that a controller serves a Gateway and that its listeners are valid."""
    objects = cluster.view.informers
    if not attachment.is_served(objects, obj):
        classes = [
            one for one in objects.list(GATEWAY_CLASSES) if one["spec"]["controllerName"] == attachment.CONTROLLER
        ]
        names = ", ".join(one["metadata"]["name"] for one in classes) or "none"
        text = f"no controller serves the GatewayClass {obj['spec']['gatewayClassName']}"
        yield ObjectProblem(text, f"available classes: {names}")
        return
    if attachment.proxy_pod(objects) is None:
        yield ObjectProblem("no Pod of its controller is running", "check the namespace gateway-system")
    for listener in obj["spec"]["listeners"]:
        if problem := attachment.programming_problem(objects, obj, listener) or attachment.kinds_problem(listener):
            yield _as_object_problem(f"listener {listener['name']} is invalid", problem)


def check_http_route(cluster: BaseCluster, obj: Object) -> Iterator[ObjectProblem]:
    """Check an HTTPRoute's parents and backends, and then send requests for each of its matches."""
    problems = [*_check_parents(cluster, obj), *_check_backends(cluster, obj)]
    yield from problems
    for probe in () if problems else traffic.probes_of(cluster, obj)[: traffic.MAX_PROBES]:
        traces = traffic.send(cluster, probe)
        if failed := [trace for trace in traces if (trace.code or 500) >= HTTPStatus.INTERNAL_SERVER_ERROR]:
            yield ObjectProblem(f"{len(failed)} of {len(traces)} requests for {probe.url} fail: {failed[0].cause}")


def _check_parents(cluster: BaseCluster, route: Object) -> Iterator[ObjectProblem]:
    objects, references = cluster.view.informers, route["spec"].get("parentRefs")
    gateways = f"available Gateways: {', '.join(map(key_of, objects.list(GATEWAYS))) or 'none'}"
    if not references:
        yield ObjectProblem("it has no spec.parentRefs, so no Gateway uses it", gateways)
    for reference in references or ():
        gateway = attachment.parent_of(objects, route, reference)
        if (reference["group"], reference["kind"]) != (attachment.GROUP, "Gateway"):
            kind = attachment.kind_name(reference)
            yield ObjectProblem(f"its parent is a {kind}, and only Gateways are simulated as parents", gateways)
        elif gateway is None:
            place = f"namespace {attachment.namespace_of(reference, route)}"
            yield ObjectProblem(
                f"its parent does not exist: there is no Gateway {reference['name']} in {place}", gateways
            )
        elif problem := attachment.attach(objects, route, reference, gateway).problem:
            yield _as_object_problem("it is not accepted", problem)
        else:
            for found in check_gateway(cluster, gateway):
                yield ObjectProblem(f"Gateway {key_of(gateway)}: {found.text}", found.suggestion)


def _check_backends(cluster: BaseCluster, route: Object) -> Iterator[ObjectProblem]:
    for number, rule in enumerate(route["spec"]["rules"], 1):
        for backend in rule.get("backendRefs", ()):
            service = attachment.resolve_backend(cluster.view.informers, route, backend)
            if isinstance(service, attachment.Problem):
                yield _as_object_problem(f"rule {number} has an invalid backend", service)
            elif backend["weight"]:
                for found in check_service(cluster, service):
                    text = f"rule {number} routes to Service {backend['name']}: {found.text}"
                    yield ObjectProblem(text, found.suggestion, pending=found.pending)


def _as_object_problem(subject: str, problem: attachment.Problem) -> ObjectProblem:
    return ObjectProblem(f"{subject} ({problem.reason}): {problem.message}", _SUGGESTIONS.get(problem.reason, ""))
