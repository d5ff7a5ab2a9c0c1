"""Finds the Services, Ingresses and routes that stop answering. Their clients may be outside the cluster."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import replace
from enum import IntEnum
from functools import cache, partial
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.traffic import ingress_requests, probes_of, send
from k8scourse.analysis.what_if.impact import CLIENTS, ConnectionChange
from k8scourse.analysis.what_if.refusals import finding_text
from k8scourse.analysis.what_if.settings import configured_ports, declared_ports
from k8scourse.analysis.workloads import lost_nodes, serving_pods
from k8scourse.kube.component_helpers.endpoints import find_port
from k8scourse.kube.component_helpers.http_messages import HttpRequest
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.addresses import balancer_addresses
from k8scourse.kube.networking.ingress_entry import controller_of, controller_pods, has_own_certificate
from k8scourse.kube.networking.ingress_routing import class_of
from k8scourse.kube.networking.nginx_settings import CONTROLLER
from k8scourse.kube.networking.objects import HTTP_ROUTES, INGRESSES
from k8scourse.kube.networking.request import OUTSIDE, Tracer
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.kube.networking.service_routing import targets_of, turns_to_workloads, usable
from k8scourse.simulation.journal import Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

EXPOSED_TYPES = ("LoadBalancer", "NodePort")


class _Progress(IntEnum):
    """How far a request gets. One that had an error before can still be stopped earlier."""

    NOWHERE = 0
    DROPPED = 1
    ERROR_PAGE = 2
    SUCCESS = 3


class Entrances:
    """Sends the same requests to every entrance of the cluster before a change, and of the one after it."""

    def __init__(self, before: BaseCluster, after: BaseCluster) -> None:
        self._before = before
        self._after = after
        self._had_controller, self._has_controller = (
            bool(serving_pods(controller_pods(side.view.informers), lost_nodes(side))) for side in (before, after)
        )
        self.tested: dict[Subject, bool] = {}
        """For each Service behind an Ingress, whether requests show if the policies admit its real controller."""
        self.foreign: dict[Subject, bool] = defaultdict(bool)
        """For each Service whose Ingress controller is not simulated, whether a policy newly drops its stand-in."""

    def closed(self) -> Iterator[ConnectionChange]:
        """Yield the entrances through which a request gets less far with the change."""
        before, after = self._before, self._after
        for service in before.view.informers.list("services"):
            ports = [port for port in service["spec"].get("ports") or () if port["protocol"] != "SCTP"]
            causes = [(port["port"], self._of_port(service, port)) for port in ports]
            for port, cause in (*causes, (None, _withdrawal(after, service))):
                if cause:
                    yield ConnectionChange(CLIENTS, subject_of(service), port, is_open=False, cause=cause)
        for resource, probe in ((INGRESSES, self._of_ingress), (HTTP_ROUTES, self._of_route)):
            # A new rule can take requests away from one that worked.
            objects = {id(obj): obj for side in (before, after) for obj in side.view.informers.list(resource)}
            for obj in objects.values():
                if cause := next(filter(None, probe(obj)), ""):
                    yield ConnectionChange(CLIENTS, subject_of(obj), None, is_open=False, cause=cause)

    def _compare(self, request: Callable[[BaseCluster], list[RequestTrace]]) -> str:
        """Return why a request gets less far with the change, or ""."""
        new = min(request(self._after), key=_progress, default=None)
        if _progress(new) is _Progress.SUCCESS or _progress(new) >= min(map(_progress, request(self._before) or [new])):
            return ""
        if new is None or new.why is None:
            return "It no longer has that address."
        return finding_text(cause_of(follow(self._after, new.why)))

    def _of_port(self, service: Object, port: Object) -> str:
        _, namespace, name = subject_of(service)

        def from_inside(cluster: BaseCluster) -> list[RequestTrace]:
            url = f"{port['protocol'].lower()}://{name}.{namespace}:{port['port']}"
            traces = []
            for turn in turns_to_workloads(cluster.view.informers, namespace, name):
                trace = cluster.view.trace(url, attempt=turn)
                response = trace.server and cluster.view.servers.respond(*trace.server, HttpRequest("GET", "/"))
                traces.append(replace(trace, why=response.why) if response else trace)
            # This client has no labels, so a policy is not expected to admit it.
            return [replace(one, why=None) if _progress(one) is _Progress.DROPPED else one for one in traces]

        def from_outside(cluster: BaseCluster) -> list[RequestTrace]:
            addresses = balancer_addresses(cluster.view.informers.get("services", name, namespace) or service)
            return [cluster.view.trace(f"tcp://{address}:{port['port']}", OUTSIDE) for address in addresses[:1]]

        cause = _wrong_port(self._before, self._after, service, port) or self._compare(from_inside)
        return cause or (self._compare(from_outside) if balancer_addresses(service) else "")

    def _of_route(self, route: Object) -> Iterator[str]:
        return (self._compare(partial(send, probe=probe)) for probe in probes_of(self._before, route))

    def _of_ingress(self, ingress: Object) -> Iterator[str]:
        before, after = self._before, self._after
        controller = controller_of(before.view.informers, ingress)
        is_simulated = controller == CONTROLLER and self._had_controller
        if is_simulated and not self._has_controller:
            yield "No Pod of its controller can serve."
        for url, backend in ingress_requests(ingress):
            service = "Service", subject_of(ingress)[1], backend.get("service", {}).get("name", "")
            # A real controller may serve an Ingress that has no class.
            request = cache(partial(_through_ingress, service, class_of(ingress) if controller is None else None))
            is_tested = bool(url) and is_simulated and any(request(url, side)[0].server for side in (before, after))
            self.tested[service] = all((is_tested, self.tested.get(service, True)))
            # The second request shows whether a rule still covers the pages below its path.
            for page in (url, f"{url.rstrip('/')}/page") if url else ():
                new, cause = request(page, after)[0], self._compare(partial(request, page))
                is_assumed = _progress(new) is _Progress.DROPPED and not is_simulated
                if not is_simulated:
                    self.foreign[service] |= is_assumed & bool(cause)
                yield "" if is_assumed else cause
                first, last = request(page, before)[0].backend, new.backend
                # An unknown program would seem to answer the requests that fall to it from a deleted rule.
                if first and last and first.service == service[2] != last.service and first.rule != last.rule:
                    yield f"Another rule would send {page} to the Service {last.service} in place of {first.service}."
            host = urlsplit(url).netloc
            if has_own_certificate(before.view.informers, host) and not has_own_certificate(after.view.informers, host):
                yield f"No Ingress would have a certificate for `{host}` any more."


def _progress(trace: RequestTrace | None) -> _Progress:
    if trace is None:
        return _Progress.NOWHERE
    # A preview may end in the moment in which the proxies still have a Pod that has just stopped.
    if trace.why is None or trace.why.code == Code.ENDPOINT_STALE:
        return _Progress.SUCCESS
    if trace.server or trace.code in (401, 403):
        return _Progress.ERROR_PAGE
    return _Progress.DROPPED if trace.why.code == Code.POLICY_DROPS else _Progress.NOWHERE


def _through_ingress(service: Subject, assumed_class: str | None, url: str, cluster: BaseCluster) -> list[RequestTrace]:
    view = cluster.view
    tracer = partial(Tracer, view.informers, view.servers, OUTSIDE, url, assumed_class=assumed_class)
    return [tracer(network=view.network, turn=one).trace() for one in turns_to_workloads(view.informers, *service[1:])]


def _withdrawal(after: BaseCluster, service: Object) -> str:
    _, namespace, name = subject_of(service)
    changed = after.view.informers.get("services", name, namespace) or service
    old, new = service["spec"].get("type"), changed["spec"].get("type")
    if old in EXPOSED_TYPES and new not in (old, "LoadBalancer"):
        return f"With the type {new} in place of {old}, clients outside the cluster lose its address."
    return ""


def _wrong_port(before: BaseCluster, after: BaseCluster, service: Object, port: Object) -> str:
    """Return why a Service would miss a program that the simulator assumes to listen on every port, or ""."""
    _, namespace, name = subject_of(service)
    changed = after.view.informers.get("services", name, namespace) or {"spec": {}}
    new_port = next((one for one in changed["spec"].get("ports") or () if one["port"] == port["port"]), None)
    old_pod, new_pod = _backend(before, service, port), new_port and _backend(after, changed, new_port)
    if not (old_pod and new_pod and new_port):
        return ""
    old, new = old_pod["spec"]["containers"], new_pod["spec"]["containers"]
    target = find_port(new_pod, new_port)
    if target in configured_ports(new) or all(after.view.servers.ports(one) is not None for one in new):
        return ""
    if target in configured_ports(old) and configured_ports(new):
        return f"The Service forwards to port {target}, but its program is told to use {min(configured_ports(new))}."
    if target and target != find_port(old_pod, port) and target not in declared_ports(new):
        return f"Its `targetPort` is now {target}, and no setting of its Pods suggests that they listen there."
    return ""


def _backend(cluster: BaseCluster, service: Object, port: Object) -> Object | None:
    pods = [target.pod for target in usable(targets_of(cluster.view.informers, service, port)) if target.pod]
    return cluster.view.informers.get("pods", pods[-1][1], pods[-1][0]) if pods else None
