"""Finds the Services, Ingresses and routes that stop answering. Their clients may be outside the cluster."""

from collections.abc import Collection, Iterator
from functools import partial
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.traffic import Probe, probes_of, send
from k8scourse.analysis.what_if.impact import CLIENTS, ConnectionChange
from k8scourse.analysis.what_if.refusals import finding_text
from k8scourse.analysis.what_if.settings import configured_ports, declared_ports
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.workloads import is_in_service
from k8scourse.kube.component_helpers.endpoints import find_port, selects
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.objects import HTTP_ROUTES, INGRESSES
from k8scourse.kube.networking.request_trace import RequestTrace

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

EXPOSED_TYPES = ("LoadBalancer", "NodePort")


def closed_entrances(earlier: Side, later: Side, namespaces: Collection[str]) -> Iterator[ConnectionChange]:
    """Yield the entrances in *namespaces* through which a request got before the change, and fails after it."""
    before, after = earlier.cluster, later.cluster
    for namespace in sorted(namespaces):
        for service in earlier.objects("services", namespace):
            for port in service["spec"].get("ports") or ():
                url = f"{port['protocol'].lower()}://{service['metadata']['name']}.{namespace}:{port['port']}"
                if port["protocol"] != "SCTP":
                    yield from _compare(after, service, port["port"], before.view.trace(url), after.view.trace(url))
                if cause := _wrong_port(before, after, service, port):
                    yield ConnectionChange(CLIENTS, subject_of(service), port["port"], is_open=False, cause=cause)
            if cause := _withdrawal(after, service):
                yield ConnectionChange(CLIENTS, subject_of(service), None, is_open=False, cause=cause)
        for resource, probes in ((INGRESSES, _ingress_probes), (HTTP_ROUTES, partial(probes_of, before))):
            for obj in before.view.informers.list(resource, namespace):
                for probe in probes(obj):
                    old, new = (next(iter(send(cluster, probe, 1)), None) for cluster in (before, after))
                    yield from _compare(after, obj, None, old, new)
        yield from _lost_routes(before, after, namespace)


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
    old_pod, new_pod = _backend(before, service), _backend(after, changed) if new_port else None
    if not (old_pod and new_pod and new_port):
        return ""
    old, new = old_pod["spec"]["containers"], new_pod["spec"]["containers"]
    target = find_port(new_pod, new_port)
    if target in configured_ports(new) or all(after.view.servers.ports(one) is not None for one in new):
        return ""
    if target in configured_ports(old) and configured_ports(new):
        return (
            f"The Service forwards to port {target}, but the program is now told to use {min(configured_ports(new))}."
        )
    if target and target != find_port(old_pod, port) and target not in declared_ports(new):
        return f"Its `targetPort` is now {target}, and no setting of its Pods suggests that they listen there."
    return ""


def _backend(cluster: BaseCluster, service: Object) -> Object | None:
    pods = reversed(cluster.view.informers.list("pods", service["metadata"]["namespace"]))
    return next((pod for pod in pods if selects(service, pod["metadata"].get("labels")) and is_in_service(pod)), None)


def _lost_routes(before: BaseCluster, after: BaseCluster, namespace: str) -> Iterator[ConnectionChange]:
    """Compare the rules of Ingresses, because no request can be traced without a host or a simulated controller."""
    remaining = {
        route for ingress in after.view.informers.list(INGRESSES, namespace) for route in _routes(after, ingress)
    }
    for ingress in before.view.informers.list(INGRESSES, namespace):
        for _, route in [route for route in _routes(before, ingress) if route not in remaining][:1]:
            cause = f"No Ingress of its class would have {route} any more."
            yield ConnectionChange(CLIENTS, subject_of(ingress), None, is_open=False, cause=cause)


def _routes(cluster: BaseCluster, ingress: Object) -> Iterator[tuple[str | None, str]]:
    """Yield the class of an Ingress with each thing that it offers, and for which the Service or the Secret exists."""
    spec, namespace = ingress["spec"], ingress["metadata"]["namespace"]
    backends = [("other requests", spec.get("defaultBackend") or {})]
    for rule in spec.get("rules") or ():
        paths = (rule.get("http") or {}).get("paths") or ()
        backends += [(f"`{rule.get('host', '')}{path.get('path') or '/'}`", path["backend"]) for path in paths]
    for requests, backend in backends:
        target = backend.get("service") or {}
        service = cluster.view.informers.get("services", target.get("name", ""), namespace)
        for port in service["spec"].get("ports") or () if service else ():
            if target["port"] in ({"number": port["port"]}, {"name": port.get("name")}):
                yield spec.get("ingressClassName"), f"a working rule for {requests}"
    for entry in spec.get("tls") or ():
        if cluster.view.informers.get("secrets", entry.get("secretName", ""), namespace):
            yield from (
                (spec.get("ingressClassName"), f"a certificate for `{host}`") for host in entry.get("hosts") or ()
            )


def _ingress_probes(ingress: Object) -> Iterator[Probe]:
    for rule in ingress["spec"].get("rules") or ():
        for path in (rule.get("http") or {}).get("paths") or () if rule.get("host") else ():
            yield Probe(f"http://{rule['host'].replace('*', 'www')}{path.get('path') or '/'}", {})


def _compare(
    after: BaseCluster, obj: Object, port: int | None, old: RequestTrace | None, new: RequestTrace | None
) -> Iterator[ConnectionChange]:
    # A Service is tried by a client without labels, which a policy is not expected to admit.
    ignored = (Code.ENDPOINT_STALE, Code.POLICY_DROPS) if port else (Code.ENDPOINT_STALE,)
    was_open, is_open = (trace is not None and (not trace.why or trace.why.code in ignored) for trace in (old, new))
    if was_open and not is_open:
        why = None if new is None else new.why
        cause = finding_text(cause_of(follow(after, why))) if why else "Its Gateway has no address."
        yield ConnectionChange(CLIENTS, subject_of(obj), port, is_open=False, cause=cause)
